//! The cluster's status: what matters most with its remedy, and a list of everything on request.

mod fit;

use std::rc::Rc;

use dynamo_session::session::{Action, UserInput};
use dynamo_session::status::{ClusterProblem, ClusterStatus, Concern, Remedy};
use fit::use_fitting;
use yew::prelude::*;

use crate::kit::fields::is_within;
use crate::kit::hooks::{use_media, use_window_event};
use crate::kit::icons::Icon;
use crate::kit::lock::for_command;
use crate::state::store::use_dispatch;

/// Matches if the column of controls has room for the status.
const HAS_COLUMN: &str = "(width >= 64rem) and (height >= 40rem)";
/// The room for remedies beside "Recover all", and the padding of each, in characters.
const ROW: usize = 20;
const PADDING: usize = 2;

/// Where a status is mounted. The page has two places, of which the window's size fills one.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Place {
    /// A card at the end of the controls.
    Column,
    /// A line below the stage.
    Stage,
    /// A card in an embed's More.
    Embed,
}

/// The props of [`StatusPanel`].
#[derive(PartialEq, Properties)]
pub(crate) struct StatusProps {
    /// The status, if the session has one.
    pub status: Option<Rc<ClusterStatus>>,
    /// Where it is mounted.
    pub place: Place,
}

/// The status, if this is its place.
#[component]
pub(crate) fn StatusPanel(StatusProps { status, place }: &StatusProps) -> Html {
    let has_column = use_media(HAS_COLUMN);
    let is_its_place = match place {
        Place::Column => has_column,
        Place::Stage => !has_column,
        Place::Embed => true,
    };
    html! { if status.is_some() && is_its_place { <Summary status={status.clone()} place={*place} /> } }
}

/// As many whole sentences as fit. The room that it takes does not depend on what it says.
#[component]
fn Summary(StatusProps { status, place }: &StatusProps) -> Html {
    let open = use_state_eq(|| false);
    // The list covers other controls, so it closes when the user turns to them.
    let close_outside = {
        let open = open.setter();
        move |event: &Event| {
            if !is_within(event, ".status") {
                open.set(false);
            }
        }
    };
    use_window_event("pointerdown", close_outside.clone());
    use_window_event("focusin", close_outside);
    // Otherwise the next problem would open it again by itself.
    let is_healthy = status.as_ref().is_none_or(|status| status.problems.is_empty());
    let close = open.setter();
    use_effect_with(is_healthy, move |is_healthy| {
        if *is_healthy {
            close.set(false);
        }
    });
    let dispatch = use_dispatch();
    let sentences = status.as_ref().map(|status| status.sentences()).unwrap_or_default();
    let (fitting, ruler) = use_fitting(&sentences);
    let Some(status) = status else { return html! {} };

    let problems = &status.problems;
    let is_open = *open && !problems.is_empty();
    let set_open = open.setter().to_callback();
    let close = open.setter();
    let give = Callback::from(move |action: Action| {
        dispatch.dispatch(action);
        close.set(false);
    });
    let onkeydown = set_open.reform(move |event: KeyboardEvent| {
        let closes = is_open && event.key() == "Escape";
        if closes {
            event.prevent_default();
        }
        is_open && !closes
    });
    let recover = status.offers_recovery.then(|| recover_button(&give));
    let sentence =
        |(index, text): (usize, &&str)| html! { <>if index > 0 { { " " } }<p>{ *text }</p></> };
    let shape = if *place == Place::Stage { "is-line" } else { "is-card" };
    let class = classes!(
        "status",
        shape,
        status.pictured.first().map_or("is-healthy", tone),
        is_open.then_some("is-open")
    );
    html! {
        <div {class} role="group" aria-label="Status" {onkeydown}>
            <div class="status-bar">
                <div class="status-text" data-say="text">{ for sentences.iter().take(fitting).enumerate().map(sentence) }</div>
                { ruler }
                <div class="status-remedies">
                    <>{ for bar_remedies(problems).map(|remedy| remedy_button(remedy, &remedy.label, &give)) }</>
                    { recover.clone().unwrap_or_default() }
                </div>
                if !problems.is_empty() { { toggle(status.unsaid(fitting), is_open, &set_open) } }
                if is_open { { list(problems, recover, &give) } }
            </div>
        </div>
    }
}

/// The button that opens the list. It counts the problems that have no sentence.
fn toggle(unsaid: usize, is_open: bool, set_open: &Callback<bool>) -> Html {
    let more = (unsaid > 0).then(|| format!("+{unsaid}"));
    let name =
        more.as_ref().map_or("Status details".into(), |more| format!("Status details, {more}"));
    html! {
        <button type="button" class="link status-toggle" aria-label={name} aria-expanded={is_open.to_string()}
            onclick={set_open.reform(move |_| !is_open)}>{ more }{ Icon::Unfold.html() }</button>
    }
}

/// Every problem with all of its remedies. "Recover all" is shown here if the bar has no room for it.
fn list(problems: &[ClusterProblem], recover: Option<Html>, give: &Callback<Action>) -> Html {
    let entry = |problem: &ClusterProblem| {
        let remedies =
            problem.remedies.iter().map(|remedy| remedy_button(remedy, &remedy.name, give));
        html! {
            <li class={tone(problem)}>
                <p><b>{ &problem.headline }</b>{ " " }{ &problem.detail }</p>
                <div class="status-remedies">{ for remedies }</div>
            </li>
        }
    };
    html! {
        <div class="status-list" role="group" tabindex="0" aria-label="Problems">
            <ul class="plain">{ for problems.iter().map(entry) }</ul>
            <div class="status-remedies">{ recover }</div>
        </div>
    }
}

fn remedy_button(remedy: &Remedy, text: &str, give: &Callback<Action>) -> Html {
    let action = Action::of_remedy(remedy);
    for_command(html! {
        <button key={remedy.command.to_string()} type="button" class={classes!("link", remedy.opens_merge.then_some("is-merge"))} aria-label={remedy.name.clone()}
            title={remedy.name.clone()} onclick={give.reform(move |_| action.clone())}>{ text }</button>
    })
}

fn recover_button(give: &Callback<Action>) -> Html {
    for_command(html! {
        <button type="button" class="link is-main" onclick={give.reform(|_| Action::InTurn(UserInput::Recover))}
            title="End every fault, let hints arrive, then repair what still differs">{ "Recover all" }</button>
    })
}

/// The remedies beside the sentences: those of the faults, which sort first, or else of the first
/// problem. It has one, and further ones up to a number of characters.
fn bar_remedies(problems: &[ClusterProblem]) -> impl Iterator<Item = &Remedy> {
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

fn tone(problem: &ClusterProblem) -> &'static str {
    match problem.concern {
        Concern::Fault => "is-fault",
        Concern::Changing => "is-busy",
        _ => "is-damage",
    }
}
