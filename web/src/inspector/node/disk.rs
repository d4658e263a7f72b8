//! What a node stores: the key in focus first, then its hints and its other keys.

use dynamo_core::storage::EngineKind;
use dynamo_core::{NodeId, Slot, Store, Versions};
use dynamo_session::shown::Shown;
use dynamo_session::shown::phrase::{Detail, Phrase};
use dynamo_sim::view::NodeView;
use dynamo_sim::{Command, english};
use yew::prelude::*;

use crate::inspector::layout;
use crate::kit::pager::Pager;
use crate::kit::tag;
use crate::parts::{act_button, hint, key, phrase, versions};
use crate::state::store::Dispatch;

/// How many replicas, and how many hints, are listed before "Show all".
const FEW: usize = 3;
const ROWS_PER_PAGE: usize = 50;

pub(crate) fn rows(
    shown: &Shown,
    dispatch: &Dispatch,
    id: NodeId,
    node: &NodeView,
    shows_all: &UseStateHandle<bool>,
    pager: &Pager,
) -> Vec<Html> {
    let is_whole = **shows_all;
    let row = |slot: &Slot, set: &Versions| {
        let can_rot = shown.view.engine == EngineKind::Log && slot.store == Store::Main;
        let content = html! {
            <>
                { versions(shown, &slot.key, set) }
                if node.unflushed.contains(slot) { { tag::hint("not flushed: lost if the node crashes") } }
                if can_rot {
                    { act_button(dispatch, "Corrupt", format!("Corrupt {} on {id}", slot.key), Command::Rot(id, slot.key.clone())) }
                }
            </>
        };
        let row = layout::slot(key(dispatch, &slot.key), content);
        match slot.store {
            Store::Main => row,
            Store::Hints(owner) => hint(format!("hint for {}", shown.view.name(owner)).into(), row),
        }
    };
    let (mut focused, mut hints, mut replicas) = (Vec::new(), Vec::new(), Vec::new());
    for (slot, set) in node.disk.iter() {
        let group = match slot.store {
            _ if shown.focus.as_ref() == Some(&slot.key) => &mut focused,
            Store::Hints(_) => &mut hints,
            Store::Main => &mut replicas,
        };
        if is_whole || group.len() < FEW {
            group.push((slot, set));
        }
    }
    let others = [hints, replicas].concat();
    let listed = focused.len() + others.len();
    let page = pager.page(others.len(), ROWS_PER_PAGE);
    let mut rows: Vec<Html> = focused.iter().map(|(slot, set)| row(slot, set)).collect();
    rows.extend(lacking(shown, id));
    if others.len() > ROWS_PER_PAGE {
        rows.push(page.head("Rows"));
    }
    rows.extend(others[page.rows.clone()].iter().map(|(slot, set)| row(slot, set)));
    if page.rows.end < others.len() {
        rows.push(page.foot());
    }
    if is_whole || listed < node.disk.len() {
        let hints = node.hints().count();
        let keys = english::counted(node.disk.len() - hints, "key");
        let name = match hints {
            _ if is_whole => "Show fewer".into(),
            0 => format!("Show all {keys}"),
            _ => format!("Show all: {keys} and {}", english::counted(hints, "hint")),
        };
        let toggle = shows_all.setter().to_callback().reform(move |_: MouseEvent| !is_whole);
        rows.push(tag::button("link", name, toggle));
    }
    rows
}

/// The current versions of the key in focus that a primary replica does not have.
fn lacking(shown: &Shown, id: NodeId) -> Option<Html> {
    let key = shown.focus.as_ref().filter(|key| shown.view.primaries(key).contains(&id))?;
    let lack = shown.run.copies(&shown.view, key).lack(id).filter(|lack| !lack.puts.is_empty())?;
    let text = Phrase::new("It lacks ").puts(shown, key, &lack.puts, Detail::Value);
    Some(layout::discrepancy(phrase(&text)))
}
