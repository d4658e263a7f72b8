//! The answer: the verdict, the table, and each configuration with what it gives up.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::tune::{Advice, Pick, Role, Tuning};
use dynamo_session::document::advice_page::AdvicePage;
use yew::prelude::*;

use super::candidates::Candidates;
use super::simulation::Simulation;
use super::table::{self, Selected};
use super::{Controls, configurations};
use crate::kit::hooks::reveal;
use crate::kit::tag;

/// Whether an answer is for the inputs in the form.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Currency {
    Current,
    /// The form has changes that were not submitted.
    Edited,
    /// The submitted inputs are being simulated.
    BeingReplaced,
}

/// The props of [`Answer`].
#[derive(Properties)]
pub(super) struct AnswerProps {
    pub tuning: Rc<RefCell<Tuning>>,
    /// How many of its trials are finished.
    pub trials: usize,
    /// The inputs of the page, which an earlier `tuning` is not for, and the table that is shown.
    pub page: Rc<AdvicePage>,
    pub currency: Currency,
    /// Whether the table of all configurations is open.
    pub lists_all: bool,
    pub controls: Controls,
}

impl PartialEq for AnswerProps {
    /// The answer is not computed again while runs execute, or while the current run plays.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.tuning, &other.tuning)
            && self.trials == other.trials
            && self.page == other.page
            && self.currency == other.currency
            && self.lists_all == other.lists_all
    }
}

/// The answer so far.
#[component]
pub(super) fn Answer(props: &AnswerProps) -> Html {
    let AnswerProps { page, controls, .. } = props;
    let order = use_state_eq(|| 0usize);
    let selected = use_state_eq(|| None::<Selected>);
    use_effect_with(Rc::as_ptr(&props.tuning), {
        let selected = selected.setter();
        move |_| selected.set(None)
    });
    // The counts of a cell may cover that cell.
    use_effect_with(*selected, |_| reveal(".advice-grid [aria-expanded=true]"));
    let tuning = props.tuning.borrow();
    let Some(advice) = tuning.advice() else {
        return html! { <p class="advice-reason">{ "Simulating the configurations…" }</p> };
    };
    let on_watch = {
        let tuning = props.tuning.clone();
        let controls = controls.clone();
        Callback::from(move |(trial, aspect)| {
            let sample = tuning.borrow().sample(trial, aspect);
            if let Some(sample) = sample {
                controls.watch(sample);
            }
        })
    };
    let on_add = {
        let controls = controls.clone();
        Callback::from(move |text: String| controls.add_candidate(&text))
    };
    let on_remove = {
        let controls = controls.clone();
        Callback::from(move |candidate| controls.remove_candidate(candidate))
    };
    let shown = table::Shown { tuning: &props.tuning, advice: &advice, aspect: page.aspect };
    html! {
        <>
            { verdict(&advice, props.currency, controls) }
            <div class="advice-details">
                <div class="advice-comparison">
                    <p class="advice-premises">{ tuning.premises() }</p>
                    { shown.toolbar(controls) }
                    { shown.table(&selected, &on_watch) }
                </div>
                <Candidates inputs={page.inputs.clone()} {on_add} {on_remove} />
                { cards(&advice) }
                <div class="advice-more">
                    { tag::fold("Conditions and method", html! {
                        <>
                            { note("Conditions. ", &advice.conditions) }
                            { note("Where the model differs. ", &advice.differences) }
                            { note("What was simulated. ", &[&tuning.description()]) }
                        </>
                    }) }
                    <button type="button" class="fold-button" aria-expanded={props.lists_all.to_string()}
                        onclick={controls.on_simulation(Simulation::toggle_all)}>{ "All configurations" }</button>
                </div>
                if props.lists_all { { configurations::table(&tuning, &order, &on_watch) } }
            </div>
        </>
    }
}

/// The headline with its reason. An outdated one says so instead, because the form's own button may
/// be out of view.
fn verdict(advice: &Advice, currency: Currency, controls: &Controls) -> Html {
    let is_open = advice.picks[0].role != Role::Recommended || advice.is_tie;
    let reason = match currency {
        Currency::Current => html! { { &advice.reason } },
        Currency::Edited => {
            let controls = controls.clone();
            let update = tag::button("link", "Simulate the new inputs", move |_| controls.submit());
            html! { <><em>{ "The inputs have changed. This result is for the previous ones. " }</em>{ update }</> }
        }
        Currency::BeingReplaced => {
            html! { <em>{ "This result is for the previous inputs. The new one replaces it when it is complete." }</em> }
        }
    };
    html! {
        <p class={classes!("advice-reason", is_open.then_some("is-open"))}>
            <b>{ &advice.headline }{ ". " }</b>{ reason }
        </p>
    }
}

fn note(title: &'static str, sentences: &[&str]) -> Option<Html> {
    (!sentences.is_empty()).then(|| html! { <p><b>{ title }</b>{ sentences.join(" ") }</p> })
}

fn cards(advice: &Advice) -> Html {
    let card = |pick: &Pick| {
        let is_winner = pick.role == Role::Recommended;
        html! {
            <article class={classes!("advice-pick", is_winner.then_some("is-best"))}>
                <h3><small>{ pick.role.title() }</small>{ " " }{ &pick.name }</h3>
                <p class="mono">{ &pick.terms }</p>
                <p class="advice-latency">{ &pick.latency }</p>
                <ul class="plain">
                    { for pick.weaknesses.iter().map(|(text, breaks)| html! { <li class={breaks.then_some("is-unmet")}>{ text }</li> }) }
                </ul>
            </article>
        }
    };
    html! { <div class="advice-picks">{ for advice.columns().map(card) }</div> }
}
