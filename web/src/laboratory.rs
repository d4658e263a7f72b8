//! The laboratory. Each question draws a chart that grows while the runs execute, and whose points
//! open a run.

mod chart;
mod export;
mod needs;
mod numbers;
mod open;
pub(crate) mod phase;
pub(crate) mod runner;

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_core::collections::Set;
use dynamo_lab::cluster::cluster;
use dynamo_lab::csv;
use dynamo_lab::experiment::{Axis, Experiment};
use dynamo_lab::measure::Measure;
use dynamo_lab::picture::{
    GETS_FAILED, MOVED, NO_SAMPLES, PUTS_FAILED, RESURRECTED, SIBLINGS, picture,
};
use dynamo_lab::questions::{LabQuestion, Published, QUESTIONS, Shows, question};
use dynamo_lab::study::Sweep;
use dynamo_session::shown::Shown;
use dynamo_sim::Script;
use dynamo_sim::script::half_width;
use yew::prelude::*;

use crate::adapters::files;
use crate::kit::fields::{Choice, Field, on_submit, on_type, switch};
use crate::kit::hooks::use_size;
use crate::kit::tag;
use crate::laboratory::export::ABOUT_THE_BAND;
use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;
use crate::words::USE_CLUSTER;
use chart::{Frame, chart};
use needs::missing_request;
use numbers::{numbers, published};
use phase::Phase;
use runner::use_runner;

const ABOUT: &str = "Each experiment repeats a simulation with many random seeds. Select a data \
    point to open one of its runs.";

/// Runs of each combination when somebody asks about the shown run.
const SEEDS: u64 = 200;
/// A chart that is still empty after this many runs of each combination gives way to the reason.
const ENOUGH_SEEDS: u64 = 30;
/// The choice that asks about the shown run.
const THIS_RUN: &str = "this-run";
/// What varies until the user types something else.
const VARY_R: &str = "r=1..3";

/// What can be drawn of any run.
const DRAWN: [(&str, &str, Shows); 12] = [
    ("stale", "Stale reads", Shows::Staleness),
    ("gets", "Read latency", Shows::Percentiles(Measure::Get)),
    ("puts", "Write latency", Shows::Percentiles(Measure::Put)),
    ("gets-failed", GETS_FAILED, Shows::Failed(Measure::Get)),
    ("puts-failed", PUTS_FAILED, Shows::Failed(Measure::Put)),
    ("lost", "Lost writes", Shows::Lost),
    ("hints", "Hint delivery time", Shows::UpTo(Measure::Hint)),
    ("spread", "Replication lag", Shows::UpTo(Measure::Spread)),
    ("balance", "Load distribution", Shows::Balance),
    ("siblings", SIBLINGS, Shows::Mean(Measure::Siblings)),
    ("resurrected", RESURRECTED, Shows::Mean(Measure::Resurrected)),
    ("moved", MOVED, Shows::Mean(Measure::Moved)),
];

/// What is asked.
#[derive(Clone, PartialEq)]
struct Form {
    /// The name of a question, or [`THIS_RUN`].
    question: String,
    /// Whether a built-in question is asked about the current cluster.
    own_cluster: bool,
    vary: String,
    drawn: String,
}

/// A run, and what varies in it as it is written.
type Asked = (Script, String);

/// The runs of a question so far.
struct Running {
    study: Rc<RefCell<Sweep>>,
    /// The run that was asked about, and what varies in it.
    asked: Asked,
    title: String,
    about: Option<&'static str>,
    published: &'static [Published],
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
pub(crate) fn Laboratory(props: &PanelProps) -> Html {
    let form = use_state_eq(|| Form {
        question: QUESTIONS[0].name.into(),
        own_cluster: false,
        vary: VARY_R.into(),
        drawn: DRAWN[1].0.into(),
    });
    let running = use_mut_ref(|| None::<Running>);
    let seen = use_state_eq(|| Seen::Nothing);
    let room = use_node_ref();
    let (width, _) = use_size(&room);
    let at = use_state_eq(|| 0usize);
    let frame = Frame { room: room.clone(), width, at, dispatch: use_dispatch() };
    let work = running.borrow().as_ref().map(|it| (it.study.clone(), it.seeds));
    let stop = seen.setter().to_callback().reform(|()| Seen::Stopped);
    use_runner(work.clone().filter(|_| *seen == Seen::Going), stop);
    let ask = {
        let (form, seen, running, shown) =
            (form.clone(), seen.clone(), running.clone(), props.shown.clone());
        Callback::from(move |next: Form| {
            let next = fitted(next, shown.run.get().script());
            running.replace(None);
            // A built-in question begins at once; one's own has to be written first.
            let begins = question(&next.question).is_some();
            seen.set(if begins { begin(&shown, &next, &running) } else { Seen::Nothing });
            form.set(next);
        })
    };
    let (now, toggled) =
        ((*form).clone(), Form { own_cluster: !form.own_cluster, ..(*form).clone() });
    let choose = ask.reform(move |question| Form { question, ..now.clone() });
    let titles = QUESTIONS.iter().map(|question| (question.name, question.title()));
    let of = titles.chain([(THIS_RUN, "Experiment on the current run")]).collect::<Vec<_>>();
    // Fitting a question to a cluster is too slow for every event of a playing run.
    let Shown { run, view, .. } = &props.shown;
    let inputs = ((*form).clone(), run.clone(), view.settings.clone(), view.age);
    let asked = use_memo(inputs, |(form, ..)| asked(&props.shown, form));
    let asked = &*asked;
    let is_same = running.borrow().as_ref().is_some_and(|it| Ok(&it.asked) == asked.as_ref());
    let now = match &*seen {
        // Another run, or other values: they begin anew.
        Seen::Stopped if !is_same => Seen::Nothing,
        now => now.clone(),
    };
    let missing = missing(&form, run.get().script());
    let press = {
        let (form, seen, now) = (form.clone(), seen.clone(), now.clone());
        let (running, shown) = (running.clone(), props.shown.clone());
        move || {
            if missing.is_none() || now == Seen::Going {
                seen.set(pressed(&shown, &form, &now, &running));
            }
        }
    };
    let error = match &now {
        Seen::Wrong(wrong) => Some(wrong.as_str()),
        _ => None,
    };
    let field = Field { id: "lab-question", label: "Question", ..Field::default() };
    let phase = match (&now, &work) {
        (Seen::Going, Some((study, seeds))) => Phase::Going(study, *seeds),
        (Seen::Stopped, Some((study, seeds))) => Phase::Stopped(study, *seeds),
        _ => Phase::Ready,
    };
    html! {
        <div class="form laboratory">
            { field.around(html! {
                <Choice id="lab-question" {of} now={form.question.clone()} on_choose={choose} />
            }) }
            <form class="form" onsubmit={on_submit(press)}>
                if question(&form.question).is_some_and(LabQuestion::fits_any_cluster) {
                    { switch(USE_CLUSTER, form.own_cluster, ask.reform(move |_| toggled.clone())) }
                }
                if let Ok((script, axes)) = asked {
                    // What is still being typed does not vary yet.
                    { tag::hint(cluster(script, &read(axes).unwrap_or_default())) }
                }
                if form.question == THIS_RUN {
                    { own(&form, error, missing) }
                } else if let Some(error) = error {
                    <p class="error" role="alert">{ error }</p>
                }
                <div class="actions" hidden={missing.is_some() && now != Seen::Going}>{ phase.button("Run experiment") }{ phase.progress("") }</div>
            </form>
            <div class="lab-results" ref={room}>
                if let Some(running) = &*running.borrow() {
                    { results(running, shows(&form), &frame) }
                } else {
                    { tag::hint(ABOUT) }
                }
            </div>
        </div>
    }
}

/// What varies in the shown run, and what is drawn of it.
fn own(form: &UseStateHandle<Form>, error: Option<&str>, missing: Option<&str>) -> Html {
    let vary = Field {
        id: "lab-vary",
        label: "Parameters to vary",
        error,
        hint: "Setup fields, settings or workload fields, separated by spaces. Examples: r=1..3, \
               loss=0,1%,5% or latency=constant-5ms,exponential-5ms.",
        ..Field::default()
    };
    let drawn = Field { id: "lab-drawn", label: "Metric", error: missing, ..Field::default() };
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
                <input id="lab-vary" class="input" autocomplete="off" spellcheck="false" autocapitalize="none" autocorrect="off"
                    aria-describedby="lab-vary-more" value={form.vary.clone()} {oninput} />
            }) }
            { drawn.around(html! { <Choice id="lab-drawn" {of} now={form.drawn.clone()} on_choose={draw} /> }) }
        </>
    }
}

/// Why the shown run cannot have the chosen metric. A varied share of reads may supply its requests.
fn missing(form: &Form, script: &Script) -> Option<&'static str> {
    let varies_reads = read(&form.vary).is_ok_and(|axes| axes.iter().any(|it| it.name == "reads"));
    missing_request(shows(form), script).filter(|_| form.question == THIS_RUN && !varies_reads)
}

/// Asks about the writes of a run that has no reads.
fn fitted(mut form: Form, script: &Script) -> Form {
    let (writes, _, write_latency) = DRAWN[2];
    if missing(&form, script).is_some() && missing_request(write_latency, script).is_none() {
        form.drawn = writes.into();
        if form.vary == VARY_R {
            form.vary = "w=1..3".into();
        }
    }
    form
}

fn shows(form: &Form) -> Shows {
    let drawn = DRAWN.iter().find(|(name, ..)| *name == form.drawn).unwrap_or(&DRAWN[0]);
    question(&form.question).map_or(drawn.2, |question| question.shows)
}

fn results(running: &Running, shows: Shows, frame: &Frame) -> Html {
    let study = running.study.borrow();
    let results = study.results();
    let theirs = running.published;
    let picture = Rc::new(picture(shows, results, theirs));
    if study.seeds() >= ENOUGH_SEEDS.min(running.seeds) && picture.places.iter().all(Vec::is_empty)
    {
        let reason = match (shows, &picture.failed) {
            (Shows::Mean(_), Some(reason)) => reason.clone(),
            (_, Some(failed)) => format!("{} {failed}", NO_SAMPLES),
            (_, None) => NO_SAMPLES.into(),
        };
        return tag::hint(reason);
    }
    let runs = Rc::new(results.iter().map(|it| it.run.clone()).collect::<Vec<_>>());
    let download = |label: &str, ending: &'static str, text: Box<dyn Fn() -> String>| {
        let (title, dispatch) = (running.title.clone(), frame.dispatch.clone());
        let onclick = move |_| dispatch.dispatch(files::save_text(&title, ending, &text()));
        tag::button("button", label, onclick)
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
    let method = [running.about, Some(ABOUT_THE_BAND)].into_iter().flatten().map(tag::hint);
    html! {
        <>
            { chart(frame, &picture, &runs, &running.title) }
            <div>
                if let Some(failed) = &picture.failed { <p>{ failed }</p> }
                { tag::hint(ABOUT) }
            </div>
            { published(results, theirs) }
            <div class="actions" role="group" aria-label="Download">
                { download("Chart (SVG)", "svg", Box::new(svg)) }
                { download("Data (CSV)", "csv", Box::new(csv)) }
            </div>
            { tag::fold("Method and data table", method.chain([numbers(&picture)]).collect()) }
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
        Some(question) if form.own_cluster && question.fits_any_cluster() => {
            let (script, axes) =
                question.about_cluster(&shown.run.get().script().setup, &shown.view)?;
            Ok((script, axes.iter().map(Axis::to_string).collect::<Vec<_>>().join(" ")))
        }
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
        let mut seen = Set::new();
        axis.values.retain(|value| seen.insert(value.clone()));
        axis
    };
    half_width(axes).split_whitespace().map(|axis| axis.parse().map(distinct)).collect()
}

fn prepare(shown: &Shown, form: &Form) -> Result<Running, String> {
    let asked = asked(shown, form)?;
    let study = Sweep::new(Experiment::new(&asked.0, &read(&asked.1)?)?);
    let title = asked.0.title().unwrap_or("Laboratory").to_string();
    let question = question(&form.question);
    let seeds = question.map_or(SEEDS, |question| question.seeds);
    let about = question.and_then(LabQuestion::about);
    let published = question.map_or(&[][..], |question| question.published);
    Ok(Running { study: Rc::new(RefCell::new(study)), asked, title, about, published, seeds })
}
