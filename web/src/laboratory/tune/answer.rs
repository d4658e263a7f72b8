//! "Choose N, R and W": the recommendation, its alternatives and the grid of failures.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::tune::{Advice, Configuration, Inputs, Pick, Role, Tone, Tuning};
use yew::prelude::*;

use super::candidates::Candidates;
use super::table::table;
use crate::kit::tag;
use crate::laboratory::open::{Opener, open};
use crate::state::store::use_dispatch;

/// The props of [`Answer`].
#[derive(Properties)]
pub(crate) struct AnswerProps {
    pub tuning: Rc<RefCell<Tuning>>,
    /// How many trials are finished.
    pub trials: usize,
    /// What it is for. The candidates change without a new `tuning`.
    pub inputs: Inputs,
    /// As in [`Candidates`].
    pub on_add: Callback<String, Option<String>>,
    pub on_remove: Callback<Configuration>,
    /// Whether the table of all configurations is open.
    pub has_all: bool,
    /// Called to open or close it.
    pub on_all: Callback<MouseEvent>,
    /// While the form has other inputs than the answer: called to answer those.
    pub on_update: Option<Callback<MouseEvent>>,
    /// Called before an example run is opened.
    pub on_open: Callback<()>,
}

impl PartialEq for AnswerProps {
    /// The answer is not computed again while runs execute, or while the current run plays.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.tuning, &other.tuning)
            && (self.trials, self.has_all) == (other.trials, other.has_all)
            && self.inputs == other.inputs
            && self.on_update.is_some() == other.on_update.is_some()
    }
}

/// The answer so far.
#[component]
pub(crate) fn Answer(props: &AnswerProps) -> Html {
    let order = use_state_eq(|| 0usize);
    let on_open = props.on_open.clone();
    let dispatch = use_dispatch();
    let opener: Opener = Rc::new(move |run, example, title| {
        on_open.emit(());
        open(run, example, title, &dispatch);
    });
    let tuning = props.tuning.borrow();
    let advice = tuning.advice();
    html! {
        <>
            { props.on_update.clone().map_or_else(|| verdict(advice.as_ref()), outdated) }
            <div class="advice-details">
                if let Some(advice) = &advice {
                    { cards(&advice.picks) }
                    <div class="advice-comparison">
                        <Candidates inputs={props.inputs.clone()} on_add={&props.on_add} on_remove={&props.on_remove} />
                        { grid(advice, &props.tuning, &opener) }
                    </div>
                    // Below the controls that add them, so that those stay in place.
                    if !advice.candidates.is_empty() { { cards(&advice.candidates) } }
                    <div class="advice-more">
                        { tag::fold("Conditions and method", html! {
                            <>
                                { note("Conditions. ", &advice.conditions) }
                                { note("Where the model differs. ", &advice.differences) }
                                { note("What was simulated. ", &[&tuning.description()]) }
                            </>
                        }) }
                        <button type="button" class="fold-button" aria-expanded={props.has_all.to_string()} onclick={&props.on_all}>{ "All configurations" }</button>
                    </div>
                    if props.has_all { { table(&tuning, &order, &opener) } }
                }
            </div>
        </>
    }
}

fn verdict(advice: Option<&Advice>) -> Html {
    let is_open = advice.is_some_and(|it| it.picks[0].role != Role::Recommended || it.is_tie);
    html! {
        <p class={classes!("advice-reason", is_open.then_some("is-open"))}>
            if let Some(advice) = advice {
                <b>{ &advice.headline }{ ". " }</b>{ &advice.reason }
            } else {
                { "Simulating the configurations…" }
            }
        </p>
    }
}

/// It replaces the verdict, because the form's own button may be out of view.
fn outdated(on_update: Callback<MouseEvent>) -> Html {
    html! {
        <p class="advice-reason is-open">
            <b>{ "The inputs have changed. " }</b>{ "Any figures below are for the previous ones. " }
            { tag::button("link", "Simulate the new inputs", on_update) }
        </p>
    }
}

fn note(title: &'static str, sentences: &[&str]) -> Option<Html> {
    (!sentences.is_empty()).then(|| html! { <p><b>{ title }</b>{ sentences.join(" ") }</p> })
}

fn cards(picks: &[Pick]) -> Html {
    let card = |pick: &Pick| {
        let is_winner = pick.role == Role::Recommended;
        html! {
            <article class={classes!("advice-pick", is_winner.then_some("is-best"))}>
                <h3><small>{ pick.role.title() }</small>{ " " }{ pick.configuration.to_string() }</h3>
                <p class="mono">{ &pick.terms }</p>
                <p class="advice-latency">{ &pick.latency }</p>
                <ul class="plain">
                    { for pick.weaknesses.iter().map(|(text, breaks)| html! { <li class={breaks.then_some("is-unmet")}>{ text }</li> }) }
                </ul>
            </article>
        }
    };
    html! { <div class="advice-picks">{ for picks.iter().map(card) }</div> }
}

/// Keeps a narrow cell from wrapping in the middle of a latency.
fn unbroken(latency: &str) -> String {
    latency.replace(" ms", "\u{a0}ms").replace("writes ", "writes\u{a0}")
}

fn grid(advice: &Advice, tuning: &Rc<RefCell<Tuning>>, opener: &Opener) -> Html {
    let cell = |pick: &Pick, index: usize| {
        let name = pick.configuration.to_string();
        let Some(outcome) = &pick.outcomes[index] else {
            return html! { <td class="hint" data-column={name}>{ "…" }</td> };
        };
        let class = match outcome.tone {
            Tone::Holds => "is-ok",
            Tone::Possible => "is-possible",
            Tone::Slow | Tone::Stale => "is-stale",
            Tone::Failed => "is-failed",
            Tone::Lost => "is-lost",
        };
        let title = format!("{name}, {}", advice.failures[index].to_lowercase());
        let (tuning, opener, trial, example) =
            (tuning.clone(), opener.clone(), outcome.trial, outcome.example);
        let onclick = move |_| {
            let run = tuning.borrow().trials()[trial].result.run.clone();
            if let Some(example) = example {
                opener(&run, example, &title);
            }
        };
        html! {
            <td data-column={name}><button type="button" {class} {onclick}>
                <span><b>{ &outcome.text }</b>if !outcome.detail.is_empty() { { ", " }{ &outcome.detail } }</span>
                { " " }<small>{ unbroken(&outcome.latency) }</small>
            </button></td>
        }
    };
    html! {
        <table class="advice-grid" aria-label="Under each failure">
            <caption class="hint">{ "Select a cell to watch it. “Possible”: not observed, but not ruled out. " }{ advice.grid_note.unwrap_or_default() }</caption>
            <thead><tr>
                <td />
                { for advice.columns().map(|it| html! { <th scope="col">{ it.role.title() }{ " " }<small>{ it.configuration.to_string() }</small></th> }) }
            </tr></thead>
            <tbody>
                { for advice.failures.iter().enumerate().map(|(index, failure)| html! {
                    <tr><th scope="row">{ *failure }</th>{ for advice.columns().map(|it| cell(it, index)) }</tr>
                }) }
            </tbody>
        </table>
    }
}
