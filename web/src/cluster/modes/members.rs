//! The buttons of All keys and Gossip that add and remove nodes.

use dynamo_analysis::pick::Pick;
use dynamo_core::{Key, NodeId};
use dynamo_session::commands::offers::removable;
use dynamo_session::commands::presets::Preset;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use super::Place;
use crate::cluster::offer::{Offer, Press};
use crate::state::store::Dispatch;

pub(crate) fn nodes(shown: &Shown, key: &Key, dispatch: &Dispatch, place: Place) -> Html {
    place.group("Membership", buttons(shown, key, dispatch, place, true))
}

pub(crate) fn nodes_and_keys(shown: &Shown, key: &Key, dispatch: &Dispatch, place: Place) -> Html {
    // With fewer keys than nodes, a join has next to nothing to move.
    let has_keys = shown.view.minted.len() > shown.view.nodes.len();
    let mut all = buttons(shown, key, dispatch, place, has_keys);
    if place.has(true) {
        all.insert(0, add_keys().main_if(!has_keys).html(dispatch));
    }
    place.group("Keys and nodes", all)
}

pub(crate) fn add_keys() -> Offer {
    Offer::new("Add keys", Press::AddKeys)
}

/// The member that is selected, or else the newest.
pub(crate) fn chosen(shown: &Shown) -> Option<NodeId> {
    let selected = if let Some(Pick::Node(node)) = shown.pick { Some(node) } else { None };
    removable(&shown.view, selected)
}

fn buttons(
    shown: &Shown,
    key: &Key,
    dispatch: &Dispatch,
    place: Place,
    is_main: bool,
) -> Vec<Html> {
    let mut all = Vec::new();
    if place.has(true) {
        let add = Offer::preset("Add node", shown, key, Preset::AddNode);
        all.push(add.main_if(is_main).html(dispatch));
    }
    if let Some(node) = chosen(shown).filter(|_| place.has(false)) {
        let name = format!("Remove {}", shown.view.name(node));
        all.push(Offer::preset(&name, shown, key, Preset::RemoveNode(node)).html(dispatch));
    }
    all
}
