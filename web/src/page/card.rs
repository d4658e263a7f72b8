//! The card with the selection or an explanation.

use dynamo_core::NodeId;
use dynamo_scene::Pick;
use dynamo_session::selection::tool::Tool;
use dynamo_session::session::{Action, Select};
use dynamo_session::shown::Shown;
use dynamo_sim::Command;
use dynamo_words as say;
use wasm_bindgen::JsCast;

use crate::kit::fields::keeps_all_keys;
use crate::kit::hooks::{WIDE, find, focus_first, use_media, use_window_event};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::panels::explanation::Explanation;
use crate::panels::inspector::Inspector;
use crate::platform::shortcuts;
use crate::state::store::{Dispatch, use_dispatch};

/// The props of [`Card`].
#[derive(Clone, PartialEq, Properties)]
pub struct CardProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The open tool.
    pub tool: Option<Tool>,
}

/// The card, with a button to close it.
#[component]
pub fn Card(props: &CardProps) -> Html {
    let shown = props.shown.clone();
    let dispatch = use_dispatch();
    // On a phone the card covers everything else, so it closes after a command or when a tool is
    // opened. Beside the health chart it covers the tool.
    let has_chart = shown.open_chart().is_some();
    let is_narrow = !use_media(WIDE);
    let now = (shown.tree.clone(), props.tool);
    let before = use_mut_ref(|| now.clone());
    use_effect_with(now, {
        let dispatch = dispatch.clone();
        move |now| {
            let before = before.replace(now.clone());
            if before != *now && is_narrow || has_chart && now.1.is_some() && before.1 != now.1 {
                dispatch.dispatch(Select::CloseWhy);
                dispatch.dispatch(Select::Pick(None));
            }
        }
    });
    let node = match shown.pick {
        Some(Pick::Node(node)) if shown.why.is_none() => Some(node),
        _ => None,
    };
    use_crash_key(&dispatch, &shown.in_turn(), node);
    // The focus follows the selection of a node, so that Crash is the next tab stop. It stays in the
    // diagram and the log, which select as the user steps, and a link or an embed does not take it.
    let follows =
        *use_memo(node, |_| find(":focus:not(.ladder-field, .ladder-field *, .log-row)").is_some());
    use_effect_with(node, move |node| {
        if node.is_some() && follows {
            focus_first(".inspector-head h2");
        }
    });
    let (close, label) = match shown.why {
        Some(_) => (Action::Select(Select::CloseWhy), say::why::WHY),
        None => (Action::Select(Select::Pick(None)), say::room::SELECTED),
    };
    html! {
        <section class="pane" aria-label={label}><div class="pane-body card-room">
            { tag::button("button is-small is-quiet is-close", say::common::CLOSE, dispatch.callback::<MouseEvent>(close)) }
            // Keyed, because Orca keeps saying the old name of a heading that is reused.
            if shown.why.is_some() { <Explanation {shown} /> } else { <Inspector key={node.map_or(0, |it| usize::from(it.0))} {shown} /> }
        </div></section>
    }
}

/// K crashes or restarts the selected node, wherever the focus is.
#[hook]
fn use_crash_key(dispatch: &Dispatch, shown: &Shown, node: Option<NodeId>) {
    let command = node.and_then(|id| {
        let is_up = shown.view.nodes.get(&id)?.is_up();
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
