//! The laboratory: a question, many runs, and the curve that grows meanwhile. A press on a
//! point opens the run that shows it.

mod chart;
mod export;
mod numbers;
mod open;
mod runner;

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use dynamo_lab::cluster::cluster;
use dynamo_lab::picture::picture;
use dynamo_lab::questions::question;
use dynamo_lab::study::Study;
use dynamo_lab::{Axis, Experiment, Measure, QUESTIONS, Question, Shows, csv};
use dynamo_sim::Script;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::fields::{Choice, Field, on_submit, on_type};
use crate::kit::hooks::use_size;
use crate::run::shown::{PanelProps, Shown};
use crate::run::store::use_dispatch;
use crate::words::search::thousands;
use chart::{Frame, chart};
use numbers::{numbers, published};
use runner::Runner;

/// Runs of each combination when somebody asks about the shown run.
const SEEDS: u64 = 200;
/// The choice that asks about the shown run.
const THIS_RUN: &str = "this-run";

/// What can be drawn of any run.
const DRAWN: [(&str, &str, Shows); 12] = [
    ("stale", say::lab::DRAW_STALE, Shows::Staleness),
    ("gets", say::lab::DRAW_GETS, Shows::Percentiles(Measure::Get)),
    ("puts", say::lab::DRAW_PUTS, Shows::Percentiles(Measure::Put)),
    ("gets-failed", say::lab::GETS_FAILED, Shows::Failed(Measure::Get)),
    ("puts-failed", say::lab::PUTS_FAILED, Shows::Failed(Measure::Put)),
    ("lost", say::lab::DRAW_LOST, Shows::Lost),
    ("hints", say::lab::DRAW_HINTS, Shows::UpTo(Measure::Hint)),
    ("spread", say::lab::DRAW_SPREAD, Shows::UpTo(Measure::Spread)),
    ("balance", say::lab::DRAW_BALANCE, Shows::Balance),
    ("siblings", say::lab::SIBLINGS, Shows::Mean(Measure::Siblings)),
    ("resurrected", say::lab::RESURRECTED, Shows::Mean(Measure::Resurrected)),
    ("moved", say::lab::MOVED, Shows::Mean(Measure::Moved)),
];

/// What is asked.
#[derive(Clone, PartialEq)]
struct Form {
    /// The name of a question, or [`THIS_RUN`].
    question: String,
    vary: String,
    drawn: String,
}

/// A run, and what varies in it as it is written.
type Asked = (Script, String);

/// The runs of a question so far.
struct Running {
    study: Rc<RefCell<Study>>,
    /// The run that was asked about, and what varies in it.
    asked: Asked,
    title: String,
    question: Option<&'static Question>,
    /// How many runs of each combination are played.
    seeds: u64,
}

/// The state of the runs.
#[derive(Clone, PartialEq)]
enum Seen {
    Nothing,
    Wrong(String),
    Going,
    Stopped,
}

/// The question, its chart, and what stands beside it.
#[component]
pub fn Laboratory(props: &PanelProps) -> Html {
    let form = use_state_eq(|| Form {
        question: QUESTIONS[0].name.into(),
        vary: "r=1..3".into(),
        drawn: DRAWN[1].0.into(),
    });
    let running = use_mut_ref(|| None::<Running>);
    let seen = use_state_eq(|| begin(&props.shown, &form, &running));
    let room = use_node_ref();
    let (width, _) = use_size(&room);
    let at = use_state_eq(|| 0usize);
    let frame = Frame { room: room.clone(), width, at, dispatch: use_dispatch() };
    let redraw = use_force_update();
    let work = running.borrow().as_ref().map(|it| (it.study.clone(), it.seeds));
    let work = work.filter(|_| *seen == Seen::Going);
    use_effect_with(work.as_ref().map(|(study, seeds)| (Rc::as_ptr(study), *seeds)), {
        let seen = seen.setter();
        let on_progress = Callback::from(move |is_finished| match is_finished {
            true => seen.set(Seen::Stopped),
            false => redraw.force_update(),
        });
        move |_| {
            let runner = work.map(|(study, seeds)| Runner::start(study, seeds, on_progress));
            move || drop(runner)
        }
    });
    let choose = {
        let (form, seen, running, shown) =
            (form.clone(), seen.clone(), running.clone(), props.shown.clone());
        Callback::from(move |question: String| {
            let next = Form { question, ..(*form).clone() };
            running.replace(None);
            // A ready question begins at once; one's own has to be written first.
            let begins = next.question != THIS_RUN;
            seen.set(if begins { begin(&shown, &next, &running) } else { Seen::Nothing });
            form.set(next);
        })
    };
    let titles = QUESTIONS.iter().map(|question| (question.name, question.title()));
    let of = titles.chain([(THIS_RUN, say::lab::THIS_RUN)]).collect::<Vec<_>>();
    let asked = asked(&props.shown, &form);
    let is_same = running.borrow().as_ref().is_some_and(|it| Ok(&it.asked) == asked.as_ref());
    let now = match &*seen {
        // Another run, or other values: they begin anew.
        Seen::Stopped if !is_same => Seen::Nothing,
        now => now.clone(),
    };
    let press = {
        let (form, seen, now) = (form.clone(), seen.clone(), now.clone());
        let (running, shown) = (running.clone(), props.shown.clone());
        move || seen.set(pressed(&shown, &form, &now, &running))
    };
    let is_over = running.borrow().as_ref().is_some_and(|it| it.study.borrow().seeds() >= it.seeds);
    let button = match &now {
        Seen::Going => say::lab::STOP,
        Seen::Stopped if is_over => say::lab::MORE,
        Seen::Stopped => say::lab::GO_ON,
        Seen::Nothing | Seen::Wrong(_) => say::lab::START,
    };
    let error = match &now {
        Seen::Wrong(wrong) => Some(wrong.as_str()),
        _ => None,
    };
    let field = Field { id: "lab-question", label: say::lab::QUESTION, ..Field::default() };
    html! {
        <form class="form laboratory" onsubmit={on_submit(press)}>
            <p class="hint">{ say::lab::ABOUT }</p>
            { field.around(html! {
                <Choice id="lab-question" {of} now={form.question.clone()} on_choose={choose} />
            }) }
            if let Ok((script, axes)) = &asked {
                // What is still being typed does not vary yet.
                <p class="hint">{ cluster(script, &read(axes).unwrap_or_default()) }</p>
            }
            if form.question == THIS_RUN { { own(&form, error) } }
            <div class="actions">
                <button type="submit" class="button is-main">{ button }</button>
                { progress(&now, running.borrow().as_ref()) }
            </div>
            <div ref={room}>
                if let Some(running) = &*running.borrow() { { results(running, shows(&form), &frame) } }
            </div>
        </form>
    }
}

/// What varies in the shown run, and what is drawn of it.
fn own(form: &UseStateHandle<Form>, error: Option<&str>) -> Html {
    let vary = Field {
        id: "lab-vary",
        label: say::lab::VARY,
        error,
        hint: say::lab::VARY_HINT,
        ..Field::default()
    };
    let drawn = Field { id: "lab-drawn", label: say::lab::DRAW, ..Field::default() };
    let oninput = on_type({
        let form = form.clone();
        move |vary| form.set(Form { vary, ..(*form).clone() })
    });
    let draw = {
        let form = form.clone();
        Callback::from(move |drawn| form.set(Form { drawn, ..(*form).clone() }))
    };
    let of: Vec<_> = DRAWN.iter().map(|(name, title, _)| (*name, *title)).collect();
    html! {
        <>
            { vary.around(html! {
                <input id="lab-vary" class="input" autocomplete="off" spellcheck="false" autocapitalize="none"
                    aria-describedby="lab-vary-more" value={form.vary.clone()} {oninput} />
            }) }
            { drawn.around(html! { <Choice id="lab-drawn" {of} now={form.drawn.clone()} on_choose={draw} /> }) }
        </>
    }
}

/// A screen reader is told when it stops, not at every update.
fn progress(seen: &Seen, running: Option<&Running>) -> Html {
    let Some(Running { study, seeds, .. }) = running else {
        return html! { <p role="status"></p> };
    };
    let study = study.borrow();
    let (played, cells) = (study.seeds(), study.results().len());
    let count = |number: u64| thousands(u32::try_from(number).unwrap_or(u32::MAX));
    let runs = played * cells as u64;
    let over = match seen {
        Seen::Stopped if played >= *seeds => say::lab::ended(count(runs)),
        Seen::Stopped => say::lab::PAUSED.into(),
        _ => String::new(),
    };
    html! {
        <>
            if let Seen::Going = seen {
                <div class="search">
                    <progress max={seeds.to_string()} value={played.to_string()} aria-label={say::lab::PROGRESS} />
                    <p class="hint">{ say::lab::progress(count(played), count(*seeds), cells) }</p>
                </div>
            }
            <p role="status">{ over }</p>
        </>
    }
}

fn shows(form: &Form) -> Shows {
    let drawn = DRAWN.iter().find(|(name, ..)| *name == form.drawn).unwrap_or(&DRAWN[0]);
    question(&form.question).map_or(drawn.2, |question| question.shows)
}

fn results(running: &Running, shows: Shows, frame: &Frame) -> Html {
    let study = running.study.borrow();
    let results = study.results();
    let theirs = running.question.map_or(&[][..], |question| question.published);
    let picture = Rc::new(picture(shows, results, theirs));
    let runs = Rc::new(results.iter().map(|it| it.run.clone()).collect::<Vec<_>>());
    let about = running.question.and_then(Question::about);
    let download = |label: &str, ending: &'static str, text: Box<dyn Fn() -> String>| {
        let (title, dispatch) = (running.title.clone(), frame.dispatch.clone());
        let onclick = move |_| dispatch.dispatch(export::save(&title, ending, &text()));
        html! { <button type="button" class="button" {onclick}>{ label }</button> }
    };
    let svg = {
        let (picture, title) = (picture.clone(), running.title.clone());
        let cluster = cluster(&running.asked.0, &read(&running.asked.1).unwrap_or_default());
        move || export::svg(&picture, &title, &cluster)
    };
    let csv = {
        let (picture, results) = (picture.clone(), results.to_vec());
        move || csv::points(shows, &picture, &results)
    };
    html! {
        <>
            if let Some(failed) = &picture.failed { <p>{ failed }</p> }
            { chart(frame, &picture, &runs, &running.title) }
            <p class="hint">{ say::lab::BAND }</p>
            <div class="actions" role="group" aria-label={say::lab::DOWNLOAD}>
                { download(say::lab::SAVE_SVG, "svg", Box::new(svg)) }
                { download(say::lab::SAVE_CSV, "csv", Box::new(csv)) }
            </div>
            { published(results, theirs) }
            if let Some(about) = about { <p class="hint">{ about }</p> }
            { numbers(&picture) }
        </>
    }
}

/// The one button: it begins, stops, goes on, or plays as many runs again.
fn pressed(shown: &Shown, form: &Form, seen: &Seen, running: &RefCell<Option<Running>>) -> Seen {
    match seen {
        Seen::Nothing | Seen::Wrong(_) => begin(shown, form, running),
        Seen::Going => Seen::Stopped,
        Seen::Stopped => {
            if let Some(running) = &mut *running.borrow_mut()
                && running.study.borrow().seeds() >= running.seeds
            {
                running.seeds *= 2;
            }
            Seen::Going
        }
    }
}

fn begin(shown: &Shown, form: &Form, running: &RefCell<Option<Running>>) -> Seen {
    match prepare(shown, form) {
        Ok(ready) => {
            running.replace(Some(ready));
            Seen::Going
        }
        Err(wrong) => Seen::Wrong(wrong),
    }
}

fn asked(shown: &Shown, form: &Form) -> Result<Asked, String> {
    match question(&form.question) {
        Some(question) => {
            let script = question.run.parse::<Script>().map_err(|error| error.to_string())?;
            Ok((script, question.axes.join(" ")))
        }
        None => Ok((shown.run.get().script().clone(), form.vary.clone())),
    }
}

/// A repeated value counts once: its runs would be the same.
fn read(axes: &str) -> Result<Vec<Axis>, String> {
    let distinct = |mut axis: Axis| {
        let mut seen = BTreeSet::new();
        axis.values.retain(|value| seen.insert(value.clone()));
        axis
    };
    axes.split_whitespace().map(|axis| axis.parse().map(distinct)).collect()
}

fn prepare(shown: &Shown, form: &Form) -> Result<Running, String> {
    let asked = asked(shown, form)?;
    let study = Study::new(Experiment::new(&asked.0, &read(&asked.1)?)?);
    let title = asked.0.title().unwrap_or(say::lab::NAME).to_string();
    let question = question(&form.question);
    let seeds = question.map_or(SEEDS, |question| question.seeds);
    Ok(Running { study: Rc::new(RefCell::new(study)), asked, title, question, seeds })
}
