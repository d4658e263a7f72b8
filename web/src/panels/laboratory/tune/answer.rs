//! "Choose N, R and W": the recommendation, its alternatives, the grid of failures and the plot.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::tune::{Advice, Pick, Role, Tone, Tuning};
use dynamo_scene::chart::sign;
use dynamo_scene::shape::{Item, Point};

use super::table::table;
use crate::kit::hooks::use_size;
use crate::kit::prelude::*;
use crate::kit::shapes::element;
use crate::kit::tag;
use crate::panels::laboratory::chart::{Frame, points};
use crate::panels::laboratory::open::{Opener, open};
use crate::state::store::use_dispatch;

const PLOT_HEIGHT: f64 = 226.0;

/// The props of [`Answer`].
#[derive(Properties)]
pub(crate) struct AnswerProps {
    pub tuning: Rc<RefCell<Tuning>>,
    /// How many trials are finished.
    pub trials: usize,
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
            && self.on_update.is_some() == other.on_update.is_some()
    }
}

/// The answer so far.
#[component]
pub(crate) fn Answer(props: &AnswerProps) -> Html {
    let order = use_state_eq(|| 0usize);
    let room = use_node_ref();
    let (width, _) = use_size(&room);
    let at = use_state_eq(|| 0usize);
    let frame = Frame { room: room.clone(), width, at, dispatch: use_dispatch() };
    let (on_open, dispatch) = (props.on_open.clone(), frame.dispatch.clone());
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
                <div class="advice-picks">{ advice.as_ref().map(picks) }</div>
                if let Some(advice) = &advice { { grid(advice, &props.tuning, &opener) } }
                <div ref={room} class="advice-plot chart">{ plot(&props.tuning, &frame, &opener) }</div>
                if let Some(advice) = &advice {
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
                { "Simulating the candidates…" }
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

/// The marker of a pick in the plot.
fn marker(index: usize) -> Html {
    let item =
        Item::new("", format!("chart-point series-{index}"), sign(index, Point::new(7.0, 7.0)));
    html! { <svg width="14" height="14" aria-hidden="true">{ element(&item) }</svg> }
}

fn picks(advice: &Advice) -> Html {
    let card = |(index, pick): (usize, &Pick)| {
        let is_winner = pick.role == Role::Recommended;
        html! {
            <article class={classes!("advice-pick", is_winner.then_some("is-best"))}>
                <h3><small>{ marker(index) }{ pick.role.title() }</small>{ " " }{ pick.configuration.to_string() }</h3>
                <p class="mono">{ &pick.terms }</p>
                <p class="advice-latency">{ &pick.latency }</p>
                <ul class="plain">
                    { for pick.weaknesses.iter().map(|(text, breaks)| html! { <li class={breaks.then_some("is-unmet")}>{ text }</li> }) }
                </ul>
            </article>
        }
    };
    advice.picks.iter().enumerate().map(card).collect()
}

fn grid(advice: &Advice, tuning: &Rc<RefCell<Tuning>>, opener: &Opener) -> Html {
    let cell = |pick: &Pick, index: usize| {
        let Some(outcome) = &pick.outcomes[index] else {
            return html! { <td class="hint">{ "…" }</td> };
        };
        let class = match outcome.tone {
            Tone::Holds => "is-ok",
            Tone::Possible => "is-possible",
            Tone::Slow | Tone::Stale => "is-stale",
            Tone::Failed => "is-failed",
            Tone::Lost => "is-lost",
        };
        let title = format!("{}, {}", pick.configuration, advice.failures[index].to_lowercase());
        let (tuning, opener, trial, example) =
            (tuning.clone(), opener.clone(), outcome.trial, outcome.example);
        let onclick = move |_| {
            let run = tuning.borrow().trials()[trial].result.run.clone();
            if let Some(example) = example {
                opener(&run, example, &title);
            }
        };
        html! {
            <td><button type="button" {class} {onclick}><b>{ &outcome.text }</b>{ " " }<small>{ &outcome.detail }</small></button></td>
        }
    };
    html! {
        <table class="advice-grid" aria-label="Under each failure">
            <caption class="hint">{ "Select a cell to watch it. “Possible”: not observed, but not ruled out." }</caption>
            <thead><tr>
                <td />
                { for advice.picks.iter().enumerate().map(|(index, it)| html! { <th scope="col">{ marker(index) }{ it.role.title() }</th> }) }
            </tr></thead>
            <tbody>
                { for advice.failures.iter().enumerate().map(|(index, failure)| html! {
                    <tr><th scope="row">{ *failure }</th>{ for advice.picks.iter().map(|it| cell(it, index)) }</tr>
                }) }
            </tbody>
        </table>
    }
}

fn plot(tuning: &Rc<RefCell<Tuning>>, frame: &Frame, opener: &Opener) -> Option<Html> {
    let plot = tuning.borrow().plot()?;
    let items = plot.chart.scatter(frame.width, PLOT_HEIGHT);
    let (tuning, opener) = (tuning.clone(), opener.clone());
    let open = move |point: usize| {
        let (trial, example) = plot.examples[point];
        let result = tuning.borrow().trials()[trial].result.clone();
        opener(&result.run, example, &dynamo_lab::experiment::name(&result.cell));
    };
    Some(points(frame, &items, PLOT_HEIGHT, Rc::new(open)))
}
