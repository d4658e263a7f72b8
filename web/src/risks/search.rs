//! The search for a counterexample: random runs are played until one reaches a goal, such as a lost
//! write. It works in slices, so that the page stays responsive.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_analysis::causality::Question;
use dynamo_lab::goal::Goal;
use dynamo_lab::search::{CounterexampleSearch, Found, SearchStatus};
use dynamo_session::session::{Action, Explain, Navigate, Select};
use dynamo_session::shown::Shown;
use dynamo_session::tool::Tool;
use dynamo_sim::history::{Bookmark, PickName, Saved};
use dynamo_sim::script::half_width;
use dynamo_sim::swarm::FaultGroup;
use strum::VariantArray;
use yew::prelude::*;

use crate::kit::fields::{Field, on_submit, on_type};
use crate::kit::slices::{Job, Then};
use crate::kit::tag;
use crate::state::shown::PanelProps;
use crate::state::store::{Dispatch, use_dispatch};
use crate::words::search as words;

/// How many events a slice plays. That takes a few milliseconds.
const SLICE: u32 = 8_000;

/// What the form contains.
#[derive(Clone, PartialEq)]
struct Form {
    goal: Goal,
    troubles: Vec<FaultGroup>,
    bound: String,
}

/// A search and when it began, in milliseconds of the browser's clock.
struct Search {
    finder: CounterexampleSearch,
    goal: Goal,
    bound: u32,
    begun: f64,
}

/// What the page shows of a search.
#[derive(Clone, PartialEq)]
enum Seen {
    Nothing,
    Wrong(String),
    Going { tried: u32, bound: u32, rate: u32, is_found: bool },
    Over(String),
}

type Running = Rc<RefCell<Option<Search>>>;

/// The form, the progress and the result.
#[component]
pub(crate) fn FindCounterexample(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let goal = Goal::StaleRead;
    let form = use_state_eq(|| Form {
        goal,
        troubles: goal.usual_troubles().to_vec(),
        bound: "10000".into(),
    });
    let seen = use_state_eq(|| Seen::Nothing);
    let running: Running = use_mut_ref(|| None);
    let is_going = matches!(*seen, Seen::Going { .. });
    use_effect_with(is_going, {
        let (seen, running, dispatch) = (seen.setter(), running.clone(), dispatch.clone());
        move |is_going| {
            let step = move || {
                if running.borrow().is_none() {
                    return Then::Stop;
                }
                seen.set(slice(&running, &dispatch));
                Then::Yield
            };
            let job = is_going.then(|| Job::start(step, || ()));
            move || drop(job)
        }
    });
    let start = {
        let (shown, form, seen, running) =
            (shown.clone(), form.clone(), seen.clone(), running.clone());
        move || seen.set(begin(&shown, &form, &running))
    };
    // One button for both, so that it keeps the keyboard focus.
    let (kind, name) = if is_going { ("button", "Stop") } else { ("submit", "Search") };
    let stop = {
        let (seen, running, dispatch) = (seen.clone(), running.clone(), dispatch.clone());
        Callback::from(move |event: MouseEvent| {
            if is_going {
                // The button is about to become a submit button, and this click would start a new
                // search.
                event.prevent_default();
                seen.set(stopped(&running, &dispatch));
            }
        })
    };
    let error = match &*seen {
        Seen::Wrong(wrong) => Some(wrong.as_str()),
        _ => None,
    };
    let bound = Field {
        id: "search-bound",
        label: "Maximum runs",
        error,
        hint: "From 1 to 100,000.",
        ..Field::default()
    };
    let oninput = on_type({
        let form = form.clone();
        move |bound| form.set(Form { bound, ..(*form).clone() })
    });
    html! {
        <form class="form" onsubmit={on_submit(start)}>
            { tag::hint("Choose an anomaly. The search simulates random runs with your settings \
                         until it occurs, then minimizes that script and opens it at the anomaly.") }
            { goals(&form) }
            <details open={error.is_some()}>
                <summary>{ words::means(&form.troubles, &form.bound) }</summary>
                { troubles(&form) }
                { bound.around(html! {
                    <input id="search-bound" class="input" inputmode="numeric" autocomplete="off"
                        aria-describedby="search-bound-more" value={form.bound.clone()} {oninput} />
                }) }
            </details>
            <div class="actions">
                <button type={kind} class="button is-main" onclick={stop}>{ name }</button>
            </div>
            { progress(&seen) }
        </form>
    }
}

fn goals(form: &UseStateHandle<Form>) -> Html {
    html! {
        <fieldset class="cards">
            <legend>{ "Goal" }</legend>
            { for Goal::VARIANTS.iter().map(|goal| {
                let (goal, is_chosen) = (*goal, *goal == form.goal);
                let (title, sentence) = words::goal(goal);
                let form = form.clone();
                let choose = Callback::from(move |_: Event| {
                    let troubles = goal.usual_troubles().to_vec();
                    form.set(Form { goal, troubles, ..(*form).clone() });
                });
                html! {
                    <label key={goal.name()} class={classes!("card", "goal", is_chosen.then_some("is-chosen"))}>
                        <input type="radio" name="search-goal" value={goal.name()} checked={is_chosen} onchange={choose} />
                        <span>{ title }<span class="hint">{ sentence }</span></span>
                    </label>
                }
            }) }
        </fieldset>
    }
}

fn troubles(form: &UseStateHandle<Form>) -> Html {
    html! {
        <fieldset class="troubles">
            <legend>{ "Faults to inject" }</legend>
            { for FaultGroup::VARIANTS.iter().map(|trouble| {
                let (title, sentence) = words::trouble(*trouble);
                let is_chosen = form.troubles.contains(trouble);
                let form = form.clone();
                let toggle = Callback::from(move |_: Event| {
                    let mut troubles = form.troubles.clone();
                    troubles.retain(|other| other != trouble);
                    if !is_chosen {
                        troubles.push(*trouble);
                    }
                    form.set(Form { troubles, ..(*form).clone() });
                });
                html! {
                    <label key={title} class="check">
                        <input type="checkbox" checked={is_chosen} onchange={toggle} />
                        <span>{ title }<span class="hint">{ format!(" – {sentence}") }</span></span>
                    </label>
                }
            }) }
        </fieldset>
    }
}

/// Screen readers hear the result, not every slice.
fn progress(seen: &Seen) -> Html {
    let over = match seen {
        Seen::Over(over) => over.as_str(),
        _ => "",
    };
    html! {
        <>
            if let Seen::Going { tried, bound, rate, is_found, .. } = seen {
                <div class="search">
                    <progress max={bound.to_string()} value={tried.to_string()} aria-label="Runs tried" />
                    { tag::hint(if *is_found { "Found. Minimizing the script.".to_string() } else { words::progress(*tried, *bound, *rate) }) }
                </div>
            }
            <p role="status">{ over }</p>
        </>
    }
}

fn begin(shown: &Shown, form: &Form, running: &Running) -> Seen {
    let setup = shown.view.settings.over(&shown.run.get().script().setup);
    let bound = half_width(&form.bound)
        .trim()
        .parse()
        .ok()
        .filter(|bound| (1..=words::MOST).contains(bound));
    let Some(bound) = bound else {
        return Seen::Wrong("Expected a whole number from 1 to 100000.".into());
    };
    let goal = form.goal;
    if goal.is_void_in(&setup) {
        return Seen::Over(words::void(setup.quorum));
    }
    let finder = CounterexampleSearch::new(goal, setup, form.troubles.clone(), bound);
    let begun = js_sys::Date::now();
    running.replace(Some(Search { finder, goal, bound, begun }));
    Seen::Going { tried: 0, bound, rate: 0, is_found: false }
}

/// Runs one more slice, and returns what to show.
fn slice(running: &Running, dispatch: &Dispatch) -> Seen {
    let mut running = running.borrow_mut();
    let Some(Search { finder, goal, bound, begun }) = &mut *running else { return Seen::Nothing };
    finder.step(SLICE);
    let (tried, bound) = (finder.tried(), *bound);
    let status = finder.status();
    if let SearchStatus::Ended(found) = status {
        let goal = *goal;
        *running = None;
        return ended(found, goal, tried, words::not_found(bound), dispatch);
    }
    let seconds = (js_sys::Date::now() - *begun) / 1_000.0;
    let rate = if seconds > 0.0 { f64::from(tried) / seconds } else { 0.0 } as u32;
    Seen::Going { tried, bound, rate, is_found: status == SearchStatus::Shrinking }
}

fn stopped(running: &Running, dispatch: &Dispatch) -> Seen {
    let Some(Search { mut finder, goal, .. }) = running.take() else { return Seen::Nothing };
    finder.stop();
    let SearchStatus::Ended(found) = finder.status() else { return Seen::Nothing };
    ended(found, goal, finder.tried(), words::stopped(finder.tried()), dispatch)
}

/// Opens the run that was found. If there is none, shows `nothing`.
fn ended(
    found: Option<Box<Found>>,
    goal: Goal,
    tried: u32,
    nothing: String,
    dispatch: &Dispatch,
) -> Seen {
    let Some(found) = found else { return Seen::Over(nothing) };
    open(*found, goal, dispatch);
    dispatch.dispatch(Action::Say(words::found(tried)));
    Seen::Over(words::found(tried))
}

/// Opens a run at the event that reaches the goal, and explains that event.
fn open(found: Found, goal: Goal, dispatch: &Dispatch) {
    let Found { mut script, event } = found;
    script.about = vec![words::title(goal)];
    let pick = event.request.and_then(|request| PickName::new(&request.to_string()));
    let (moment, key) = (event.moment, Some(event.key));
    let bookmark = Some(Bookmark { moment, key, pick, viewed_node: None });
    dispatch.dispatch_together(vec![
        Navigate::Open(Box::new(Saved { bookmark, ..script.into() })).into(),
        // The way back from the explanation leads here, and not to the inspector of the request.
        Select::Tool(Some(Tool::Risks)).into(),
        Explain::Why(Question::Event(event.id)).into(),
    ]);
}
