//! Details of a node: what it believes, what is on its disk and what it waits for.

mod actions;
mod beliefs;
mod disk;

use dynamo_analysis::overview::share;
use dynamo_core::storage::EngineKind;
use dynamo_core::{NodeId, Strategy};
use dynamo_explain::phrases::descriptions::zone_term;
use dynamo_explain::phrases::machines::signs;
use dynamo_explain::phrases::members::standing;
use dynamo_session::shown::Shown;
use dynamo_session::shown::node::{timers, waits};
use dynamo_sim::english;
use dynamo_sim::view::NodeView;
use yew::prelude::*;

use super::layout::{facts, list, section, title};
use crate::kit::pager::{Pager, use_pager};
use crate::kit::tag;
use crate::kit::text::fact;
use crate::parts::phrase;
use crate::state::store::Dispatch;

/// What the user has opened in a node's inspector.
pub(crate) struct Opened {
    menu: UseStateHandle<bool>,
    all_keys: UseStateHandle<bool>,
    key_pager: Pager,
}

#[hook]
pub(crate) fn use_opened() -> Opened {
    let menu = use_state_eq(|| false);
    let all_keys = use_state_eq(|| false);
    let key_pager = use_pager(*all_keys, 0);
    Opened { menu, all_keys, key_pager }
}

pub(crate) fn inspect(shown: &Shown, dispatch: &Dispatch, id: NodeId, open: &Opened) -> Html {
    let mut name = shown.view.name(id);
    // Scripts and transcripts also know a named node by its number.
    if name != id.to_string() {
        name = format!("{name} ({id})");
    }
    let title = |remark: String| title(format!("Node {name}"), &name, remark.into());
    let Some(node) = shown.view.nodes.get(&id) else {
        return title("does not exist at this time".into());
    };
    let state = if node.is_up() { "up" } else { "down" };
    let remark = match standing(&shown.view, id) {
        Some(standing) => format!("is {state} ({standing})"),
        None => format!("is {state}, and owns {}% of the ring", share(&shown.view.ring, id)),
    };
    let conditions =
        signs(node).into_iter().map(|sign| Html::from(english::capitalized(&sign.said) + "."));
    Html::from_iter([
        title(remark),
        actions::actions(shown, dispatch, id, &open.menu),
        section("Machine", conditions.collect()),
        beliefs::beliefs(shown, dispatch, id, node),
        section(
            "On its disk",
            disk::rows(shown, dispatch, id, node, &open.all_keys, &open.key_pager),
        ),
        beliefs::membership(shown, dispatch, id, node),
        section("Waiting for", waits(shown, id, node).iter().map(phrase).collect()),
        tag::fold("Tokens, storage engine and timers", internals(shown, id, node)),
    ])
}

fn internals(shown: &Shown, id: NodeId, node: &NodeView) -> Html {
    let (ring, known) = (&shown.view.ring, &shown.view.membership(id).ring);
    let mut all = Vec::new();
    let mut add = |term, text: String| all.push(fact(term, text.into()));
    if shown.view.name(id) != id.to_string() {
        add("ID", id.to_string());
    }
    if let Some(member) = ring.member(id) {
        let owned = ring.marks_of(id).count();
        match ring.strategy() {
            Strategy::EqualShares { partitions } => {
                add("Partitions", format!("{owned} of {partitions}"))
            }
            _ => add("Tokens", owned.to_string()),
        }
        if ring.members().iter().any(|other| other.weight != member.weight) {
            add("Weight", member.weight.to_string());
        }
        if ring.members().iter().any(|other| other.zone != member.zone) {
            add(zone_term(&shown.view), member.zone.to_string());
        }
    }
    add(
        "Ring view",
        format!("epoch {}, {}", known.epoch(), english::counted(known.members().len(), "member")),
    );
    add("Storage", engine(shown.view.engine, node));
    add("Started", english::counted(node.boots as usize, "time"));
    let timers: Vec<Html> = timers(shown, node).iter().map(phrase).collect();
    if !timers.is_empty() {
        all.push(fact("Timers", list(timers)));
    }
    facts(all)
}

/// The state of the storage engine.
fn engine(kind: EngineKind, view: &NodeView) -> String {
    match (kind, &view.recovered) {
        (EngineKind::Memory, _) => "memory, write-through".to_string(),
        (EngineKind::Buffered, _) => {
            let waiting = english::counted_as(view.unflushed.len(), "entry", "entries");
            format!("{waiting} not yet flushed")
        }
        (EngineKind::Log, found) => {
            let records = english::counted(view.records as usize, "record");
            match found.as_ref().and_then(dynamo_explain::phrases::recovery_found) {
                Some(found) => format!("log of {records}; recovery {found}"),
                None => format!("log of {records}"),
            }
        }
    }
}
