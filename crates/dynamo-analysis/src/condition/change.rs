//! The membership change that is unfinished, and what blocks it.

use dynamo_core::membership::Membership;
use dynamo_core::{Change, History, NodeId, Store};
use dynamo_sim::script::FaultKind;
use dynamo_sim::{View, reach};

use super::faults::{is_active, refuses_writes, write_obstacle};
use super::members::has_departed;

/// The change that no node has completed. One that a node has only missed or forgotten is over.
pub fn unfinished(view: &View) -> Option<&Change> {
    let newest = view.newest();
    let pending = newest.pending.as_ref()?;
    let has_completed =
        |known: &Membership| known.pending.is_none() && known.history.len() >= newest.history.len();
    (!view.nodes.keys().any(|node| has_completed(view.membership(*node))))
        .then_some(&pending.change)
}

/// A membership change that cannot finish until a fault ends.
#[derive(Clone, Debug, PartialEq)]
pub struct Stall {
    /// The change.
    pub change: Change,
    /// The nodes that it waits for.
    pub missing: Vec<NodeId>,
    /// The node that cannot send them its keys, and why. Without one, gossip cannot reach them.
    pub transfer: Option<(NodeId, FaultKind)>,
}

impl Stall {
    /// The stall of the unfinished membership change, if a fault blocks it.
    pub fn of(view: &View) -> Option<Stall> {
        let (change, mut missing) = (unfinished(view)?.clone(), reach::unreachable(view));
        if missing.is_empty() {
            return Stall::of_transfer(view);
        }
        missing.retain(|node| !has_departed(view, *node));
        (!missing.is_empty()).then_some(Stall { change, missing, transfer: None })
    }

    /// Gossip takes any route, but keys need the direct link and a disk that stores them.
    fn of_transfer(view: &View) -> Option<Stall> {
        let mut refusals = FaultKind::ALL.into_iter().filter(|kind| refuses_writes(*kind));
        if reach::are_all_open(&view.links) && !refusals.any(|kind| is_active(view, kind)) {
            return None;
        }
        let agreed = once_all_have_heard(view);
        let pending = agreed.agreed()?;
        let mut open = pending.moves.keys().filter(|(giver, _)| !pending.given.contains(giver));
        open.find_map(|&(giver, receiver)| {
            let obstacle = write_obstacle(view, giver, receiver)?;
            // A disk that refuses writes still accepts an empty range.
            let slots = view.nodes.get(&giver)?.disk.keys();
            let mut replicas = slots.filter(|slot| slot.store == Store::Main);
            let blocks = !refuses_writes(obstacle)
                || replicas.any(|slot| agreed.new_owners(giver, &slot.key).contains(&receiver));
            blocks.then(|| Stall {
                change: pending.change.clone(),
                missing: Vec::from([receiver]),
                transfer: Some((giver, obstacle)),
            })
        })
    }
}

/// The membership that gossip alone leads to. Only that says who has to send keys to whom.
fn once_all_have_heard(view: &View) -> Membership {
    let newest = view.newest();
    let (mut history, participants) = (History::clone(&newest.history), newest.participants());
    for node in participants.iter() {
        history.merge(&view.membership(*node).history);
    }
    for node in participants.iter() {
        history.see(*node);
    }
    newest.with(history)
}
