//! The cluster's status: what matters most with its remedy, and a list of everything on request.

use std::rc::Rc;

use dynamo_session::session::{Action, Input};
use dynamo_session::status::{Concern, Problem, Remedy, Status};
use web_sys::Element;

use crate::kit::hooks::{use_media, use_window_event};
use crate::kit::icons::Icon;
use crate::kit::prelude::*;
use crate::state::store::use_dispatch;

/// Matches if the column of controls has room for the status.
const HAS_COLUMN: &str = "(width >= 64rem) and (height >= 40rem)";
/// The room for remedies beside "Recover all", and the padding of each, in characters.
const ROW: usize = 20;
const PADDING: usize = 2;

/// Where a status is mounted. The page has two places, of which the window's size fills one.
#[derive(Clone, Copy, PartialEq)]
pub enum Place {
    /// A card at the end of the controls.
    Column,
    /// A line below the stage.
    Stage,
    /// A card in an embed's More.
    Embed,
}

/// The props of [`ClusterStatus`].
#[derive(PartialEq, Properties)]
pub struct StatusProps {
    /// The status, if the session has one.
    pub status: Option<Rc<Status>>,
    /// Where it is mounted.
    pub place: Place,
}

/// The status, if this is its place. Its size does not depend on what it says.
#[component]
pub fn ClusterStatus(StatusProps { status, place }: &StatusProps) -> Html {
    let (dispatch, open) = (use_dispatch(), use_state_eq(|| false));
    let unused = if use_media(HAS_COLUMN) { Place::Stage } else { Place::Column };
    // The list covers other controls, so it closes when the user turns to them.
    let close_outside = {
        let open = open.setter();
        move |event: &Event| {
            let target = event.target_dyn_into::<Element>();
            if target.and_then(|it| it.closest(".status").ok()?).is_none() {
                open.set(false);
            }
        }
    };
    use_window_event("pointerdown", close_outside.clone());
    use_window_event("focusin", close_outside);
    let Some(status) = status.as_ref().filter(|_| *place != unused) else { return html! {} };

    let (problems, set_open) = (&status.problems, open.setter().to_callback());
    let is_open = *open && !problems.is_empty();
    let give = |action: Action| {
        let dispatch = dispatch.clone();
        set_open.reform(move |_: MouseEvent| {
            dispatch.dispatch(action.clone());
            false
        })
    };
    let button = |remedy: &Remedy| {
        let Remedy { name, label, .. } = remedy.clone();
        html! {
            <button type="button" class="link" aria-label={name.clone()} title={name.clone()}
                onclick={give(Action::of_remedy(remedy))}>{ if is_open { name.clone() } else { label } }</button>
        }
    };
    let entry = |problem: &Problem| {
        html! {
            <li class={tone(problem)}>
                <p><b>{ &problem.headline }</b>{ " " }{ &problem.detail }</p>
                <div class="status-remedies">{ for problem.remedies.iter().map(button) }</div>
            </li>
        }
    };
    let onkeydown = set_open.reform(move |event: KeyboardEvent| {
        let closes = is_open && event.key() == "Escape";
        if closes {
            event.prevent_default();
        }
        is_open && !closes
    });
    let [headline, sequel] = status.summary();
    let more =
        problems.len().checked_sub(2).filter(|more| *more > 0).map(|more| format!("+{more}"));
    let name =
        more.as_ref().map_or("Status details".into(), |more| format!("Status details, {more}"));
    let shape = if *place == Place::Stage { "is-line" } else { "is-card" };
    html! {
        <div class={classes!("status", shape, problems.first().map_or("is-healthy", tone))} role="group" aria-label="Status" {onkeydown}>
            <div class="status-text" data-say="text"><p>{ headline }</p>{ " " }<p>{ sequel }</p></div>
            <div class="status-remedies">
                if !is_open { { for first_remedies(problems).map(button) } }
                if status.offers_recovery {
                    <button type="button" class="link is-main" onclick={give(Action::InTurn(Input::Recover))}
                        title="End every fault, let hints arrive, then repair what still differs">{ "Recover all" }</button>
                }
            </div>
            if !problems.is_empty() {
                <button type="button" class="link status-toggle" aria-label={name} aria-expanded={is_open.to_string()}
                    onclick={set_open.reform(move |_| !is_open)}>{ more }{ Icon::Unfold.html() }</button>
            }
            if is_open { <ul class="status-list" tabindex="0" aria-label="Problems">{ for problems.iter().map(entry) }</ul> }
        </div>
    }
}

/// The remedies that need no opening: as many as fit, of the faults or else of the first problem.
fn first_remedies(problems: &[Problem]) -> impl Iterator<Item = &Remedy> {
    let faults = problems.iter().filter(|problem| problem.concern == Concern::Fault).count();
    let mut used = 0;
    problems.iter().take(faults.max(1)).flat_map(|problem| &problem.remedies).take_while(
        move |remedy| {
            let is_first = used == 0;
            used += remedy.label.chars().count() + PADDING;
            is_first || used <= ROW
        },
    )
}

fn tone(problem: &Problem) -> &'static str {
    match problem.concern {
        Concern::Fault => "is-fault",
        Concern::Changing => "is-busy",
        _ => "is-damage",
    }
}
