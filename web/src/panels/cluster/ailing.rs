//! The buttons for nodes that are down or slow, and the membership change that is in progress.

use dynamo_core::{Key, NodeId};
use dynamo_scene::members::change_named;
use dynamo_scene::words::Names;
use dynamo_session::commands::offers::obstacle;
use dynamo_session::commands::presets::Preset;
use dynamo_session::shown::Shown;
use dynamo_session::trace::cluster::{is_changing, is_running, unreachable};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::{Command, View};
use dynamo_words as say;
use itertools::Itertools;

use super::offer::{Offer, Press};
use crate::kit::prelude::*;
use crate::state::store::use_dispatch;
use crate::words;

/// A verb, the name of a node, and what the button does.
type Remedy = (&'static str, String, Press);

#[derive(Clone, PartialEq, Properties)]
pub struct AilingProps {
    remedies: Vec<Remedy>,
    change: String,
}

impl AilingProps {
    /// `removable` has a Remove button already.
    pub fn of(
        shown: &Shown,
        key: &Key,
        removable: Option<NodeId>,
        on_screen: &View,
    ) -> AilingProps {
        let (view, change) = (&shown.view, change_status(&shown.view));
        let remedies = view.nodes.iter().filter_map(|(&id, node)| {
            let (verb, command) = match node.is_up() {
                false => (say::faults::RESTART, Command::Restart(id)),
                true if node.machine.slow > 1 => {
                    ("Speed up", Command::Machine(id, MachineFault::Slow(1)))
                }
                true => return None,
            };
            Some((verb, view.name(id), Press::Do(command)))
        });
        let mut remedies: Vec<Remedy> = remedies.collect();
        // A change goes on once the nodes that it waits for are restarted or removed.
        let can_go = |id: &NodeId| {
            !is_running(view, *id)
                && obstacle(&shown.run, view, key, Preset::RemoveNode(*id)).is_none()
        };
        let blocker = change.as_ref().and_then(|_| unreachable(view).into_iter().rfind(can_go));
        if let Some(id) = blocker.filter(|_| blocker != removable) {
            remedies.push(("Remove", view.name(id), Press::Preset(Preset::RemoveNode(id))));
        }
        AilingProps { remedies, change: change_status(on_screen).unwrap_or_default() }
    }
}

/// The membership change in progress, and what blocks it.
fn change_status(view: &View) -> Option<String> {
    let newest = view.newest();
    let (_, last) = newest.history.iter().next_back().filter(|_| is_changing(view))?;
    let change = change_named(
        newest.pending.as_ref().map_or(&last.change, |it| &it.change),
        Names::of(view),
    );
    let missing = unreachable(view).into_iter().map(|node| view.name(node)).join(", ");
    Some(match missing.is_empty() {
        true => say::controls::in_progress(change),
        false => say::controls::blocked(words::capital(&change), missing),
    })
}

#[component]
pub fn Ailing(AilingProps { remedies, change }: &AilingProps) -> Html {
    let dispatch = use_dispatch();
    // New buttons go to the end, so that a further crash moves none.
    let order = use_mut_ref(Vec::<Remedy>::new);
    let mut order = order.borrow_mut();
    order.retain(|it| remedies.contains(it));
    for remedy in remedies {
        if !order.contains(remedy) {
            order.push(remedy.clone());
        }
    }
    let mut previous = "";
    let buttons = order.iter().map(|(verb, node, press)| {
        let offer = Offer::new(&format!("{verb} {node}"), press.clone());
        let is_repeated = std::mem::replace(&mut previous, verb) == *verb;
        let offer = if is_repeated { offer.shortened(node) } else { offer };
        html! { <key={offer.name.clone()}>{ offer.html(&dispatch) }</> }
    });
    // A low panel has room only for the first sentence.
    let (state, advice) = change.split_at(change.find(". ").map_or(change.len(), |it| it + 1));
    html! {
        <>
            <div class="cluster-down">{ for buttons }</div>
            <p class="cluster-status" data-say="text">if !state.is_empty() { { state }<span>{ advice }</span> }</p>
        </>
    }
}
