//! An embed's row of actions, and the panel under its More.

use std::rc::Rc;

use dynamo_session::session::{Select, Session};
use dynamo_session::shown::Shown;
use dynamo_session::store::HostCall;
use dynamo_session::tool::Tool;
use yew::prelude::*;

use super::fit::is_exercise;
use super::layout::{Layout, Situation};
use crate::adapters::address;
use crate::cluster;
use crate::cluster::bar::Width;
use crate::cluster::modes::{ModeControls, Modes, Place};
use crate::cluster::{ClusterProps, Part};
use crate::kit::tag;
use crate::lesson::exercise;
use crate::page::embed::chosen::ChosenControls;
use crate::page::regions;
use crate::page::shell::region;
use crate::request::{ActionRow, Write};
use crate::state::store::Dispatch;

/// Whether More is open.
///
/// It makes way for a card or a tool. Where it covers the ring, it also closes at any action.
#[hook]
pub(crate) fn use_more(session: &Session, shown: &Shown, width: Width) -> UseStateHandle<bool> {
    let is_open = use_state_eq(|| false);
    let covers_ring = width < Width::Fields;
    let covered = covers_ring.then_some((Rc::as_ptr(&shown.tree), session.selection.topic()));
    let panels = (shown.pick.clone(), session.panel());
    let close = is_open.setter();
    use_effect_with((covered, panels), move |_| close.set(false));
    let close = is_open.setter();
    use_effect_with(covers_ring && session.player.is_playing(), move |hides_playback| {
        if *hides_playback {
            close.set(false);
        }
    });
    is_open
}

/// The row of actions as the request form gets it.
#[hook]
pub(crate) fn use_row(layout: &Layout, is_open: UseStateHandle<bool>) -> ActionRow {
    let of_more = layout.regions.find(|part| part == regions::Part::More);
    // A new callback would render the form again in every frame.
    let place = use_callback((region_of_row(layout), of_more), |(row, more), (of_row, of_more)| {
        html! { <>{ region(*of_row, row) }{ region(*of_more, more) }</> }
    });
    ActionRow { bar: layout.bar, is_open, place }
}

fn region_of_row(layout: &Layout) -> Option<&'static str> {
    layout.has_actions.then_some("actions")
}

/// The controls of free play, or those of an exercise.
pub(crate) fn actions(
    situation: Situation<'_>,
    layout: &Layout,
    row: ActionRow,
    dispatch: &Dispatch,
) -> Html {
    let Situation { session, shown, surface, .. } = situation;
    if let Some(controls) = surface.chosen {
        let faults = html! { <ChosenControls shown={shown.in_turn()} {controls} /> };
        // With the key, Reset also clears the errors of the last press.
        return html! { <Write key={session.document.opened} shown={shown.clone()} form={session.form().clone()} {row} chosen={controls} {faults} /> };
    }
    if surface.action_bar {
        return free_play(situation, row, dispatch);
    }
    if !is_exercise(session) {
        return Html::default();
    }
    let controls =
        html! { <div class="action-row">{ exercise::controls(session, shown, dispatch) }</div> };
    region(region_of_row(layout), controls)
}

fn free_play(situation: Situation<'_>, row: ActionRow, dispatch: &Dispatch) -> Html {
    let Situation { session, shown, surface, .. } = situation;
    let topic = session.selection.topic();
    let bar = row.bar;
    let cluster = |part| {
        let props =
            ClusterProps { shown: shown.clone(), can_reset: false, part, topic, bar: Some(bar) };
        cluster::controls(&props, session)
    };
    let faults = html! {
        <>
            <ModeControls shown={shown.in_turn()} topic={bar.topic} place={Place::Bar} has_tokens={bar.has_tokens} />
            { cluster(Part::Faults) }
        </>
    };
    let place = if surface.modes { Place::More } else { Place::Column };
    html! {
        <Write key={session.visit()} shown={shown.clone()} form={session.form().clone()} {row} {faults}>
            <Modes {topic} />
            <ModeControls shown={shown.in_turn()} {topic} {place} has_tokens={!bar.has_tokens} />
            { cluster(Part::Rest) }
            <div class="actions">
                { quiet_button(Tool::All.name(), dispatch.callback(Select::Tool(Some(Tool::All)))) }
                { quiet_button("Reset", reset(dispatch)) }
            </div>
        </Write>
    }
}

pub(crate) fn quiet_button(text: &str, onclick: Callback<MouseEvent>) -> Html {
    tag::button("button is-small is-quiet", text, onclick)
}

/// Returns to what the address opens.
pub(crate) fn reset(dispatch: &Dispatch) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| _ = dispatch.send(HostCall::Reopen(Box::new(address::location()))))
}
