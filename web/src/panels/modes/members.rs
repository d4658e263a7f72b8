//! The buttons of All keys and Gossip that add and remove nodes.

use dynamo_core::{Key, NodeId};
use dynamo_scene::Pick;
use dynamo_session::commands::offers::removable;
use dynamo_session::commands::presets::Preset;
use dynamo_session::shown::Shown;
use dynamo_words as say;

use super::row;
use crate::kit::prelude::*;
use crate::panels::cluster::group;
use crate::panels::cluster::offer::{Offer, Press};
use crate::state::store::Dispatch;

pub fn nodes(shown: &Shown, key: &Key, dispatch: &Dispatch) -> Html {
    group("Membership", Html::default(), row(buttons(shown, key, dispatch, true)))
}

pub fn nodes_and_keys(shown: &Shown, key: &Key, dispatch: &Dispatch) -> Html {
    // With fewer keys than nodes, a join has next to nothing to move.
    let has_keys = shown.view.minted.len() > shown.view.nodes.len();
    let mut all = buttons(shown, key, dispatch, has_keys);
    all.insert(0, Offer::new("Add keys", Press::AddKeys).main_if(!has_keys).html(dispatch));
    group("Keys and nodes", Html::default(), row(all))
}

/// The member that is selected, or else the newest.
pub fn chosen(shown: &Shown) -> Option<NodeId> {
    let selected = if let Some(Pick::Node(node)) = shown.pick { Some(node) } else { None };
    removable(&shown.view, selected)
}

fn buttons(shown: &Shown, key: &Key, dispatch: &Dispatch, is_main: bool) -> Vec<Html> {
    let add = Offer::preset(say::controls::ADD_NODE, shown, key, Preset::AddNode);
    let mut all = vec![add.main_if(is_main).html(dispatch)];
    if let Some(node) = chosen(shown) {
        let name = format!("Remove {}", shown.view.name(node));
        all.push(Offer::preset(&name, shown, key, Preset::RemoveNode(node)).html(dispatch));
    }
    all
}
