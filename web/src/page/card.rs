//! The card with the selection or an explanation.

use dynamo_analysis::overview::Tab;
use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_session::overlays::Panel;
use dynamo_session::overlays::why::WhySubject;
use dynamo_session::session::{Action, Select, Session};
use dynamo_session::shown::Shown;
use dynamo_sim::Command;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::regions::{Part, Regions, Wanted};
use crate::explanation::Explanation;
use crate::inspector::Inspector;
use crate::inspector::selected::selection_bar;
use crate::kit::fields::keeps_all_keys;
use crate::kit::hooks::{WIDE, find, focus_first, use_media, use_window_event};
use crate::parts::enlarge::{Size, size_button};
use crate::platform::shortcuts;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

/// The card, if it has a region. `size` is the room that it can take.
pub(crate) fn card(
    session: &Session,
    shown: &Shown,
    regions: &Regions,
    wanted: Wanted,
    size: Option<Size>,
) -> Html {
    if regions.corner.is_some() {
        return selection_bar(shown, false);
    }
    let is_beside = regions.side == Some(Part::Card);
    let subject = session.overlays.why().map(|asked| &asked.subject);
    let is_in_story = matches!(subject, Some(WhySubject::Request { story: Some(_), .. }));
    let beneath = match session.overlays.panels(&session.selection).nth(1) {
        _ if is_in_story => Some("Explanation"),
        Some(Panel::Inspector) => None,
        _ if is_beside && wanted.is_staged => Some("Ring"),
        Some(Panel::Tool(tool)) if regions.find(|part| matches!(part, Part::Tool(_))).is_none() => {
            Some(tool.name())
        }
        _ if is_beside || session.overlays.has_whole_view() => wanted.view.map(Tab::label),
        _ => None,
    };
    html! { if wanted.has_card() { <Card shown={shown.clone()} {beneath} {size} /> } }
}

#[derive(Clone, PartialEq, Properties)]
struct CardProps {
    shown: Shown,
    /// The name of what it covers.
    beneath: Option<&'static str>,
    size: Option<Size>,
}

#[component]
fn Card(props: &CardProps) -> Html {
    let shown = props.shown.clone();
    let dispatch = use_dispatch();
    // On a phone the card covers the controls and their result, so it closes after a command.
    let is_narrow = !use_media(WIDE);
    let before = use_mut_ref(|| shown.tree.clone());
    use_effect_with(shown.tree.clone(), {
        let dispatch = dispatch.clone();
        move |now| {
            if before.replace(now.clone()) != *now && is_narrow {
                dispatch.dispatch(Select::CloseWhy);
                dispatch.dispatch(Select::Pick(None));
            }
        }
    });
    let key = inspector_key(&shown);
    // The focus follows the selection, so that its first action is the next tab stop. It stays in the
    // diagram and the log, which select as the user steps, and a link or an embed does not take it.
    let inspected = shown.pick.clone().filter(|_| shown.why.is_none());
    let follows = *use_memo(inspected.clone(), |_| {
        find(":focus:not(.ladder-field, .ladder-field *, .log-row)").is_some()
    });
    use_effect_with(inspected, move |inspected| {
        if inspected.is_some() {
            find(".card-room").inspect(|room| room.set_scroll_top(0));
        }
        if inspected.is_some() && follows && !focus_first(".card-room h2[tabindex]") {
            focus_first(".card-head button");
        }
    });
    let label = if shown.is_explained() { "Why?" } else { "Selected" };
    let back = props.beneath.map_or("Back".into(), |name| format!("Back to {name}"));
    html! {
        <section class="pane" aria-label={label}><div class="pane-body card-room">
            <div class="card-head">
                <button type="button" class="link" aria-label={back} onclick={dispatch.callback::<MouseEvent>(Select::Close)}>{ "‹ " }{ props.beneath.unwrap_or("Back") }</button>
                if let Some(size) = props.size { { size_button(&dispatch, size) } }
            </div>
            // Keyed, because Orca keeps saying the old name of a heading that is reused.
            if shown.is_explained() { <Explanation {shown} /> } else { <Inspector {key} {shown} /> }
        </div></section>
    }
}

fn inspector_key(shown: &Shown) -> String {
    match shown.pick.as_ref().filter(|_| shown.why.is_none()) {
        Some(Pick::Node(node)) => node.to_string(),
        Some(Pick::DataCentre(zone)) => format!("zone {zone}"),
        _ => String::new(),
    }
}

fn selected_node(shown: &Shown) -> Option<NodeId> {
    match shown.pick {
        Some(Pick::Node(node)) if shown.why.is_none() => Some(node),
        _ => None,
    }
}

/// K crashes or restarts the selected node, wherever the focus is.
#[hook]
pub(crate) fn use_crash_key(dispatch: &Dispatch, shown: &Shown, surface: Surface) {
    let command = selected_node(shown).filter(|_| surface.commands).and_then(|id| {
        let is_up = shown.in_turn().view.nodes.get(&id)?.is_up();
        Some(if is_up { Command::Crash(id) } else { Command::Restart(id) })
    });
    let dispatch = dispatch.clone();
    use_window_event("keydown", move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        let is_plain = !(event.ctrl_key() || event.meta_key() || event.alt_key() || event.repeat());
        if is_plain
            && shortcuts::key(event) == "k"
            && !keeps_all_keys(event)
            && let Some(command) = command.clone()
        {
            dispatch.dispatch(Action::in_turn(command));
        }
    });
}
