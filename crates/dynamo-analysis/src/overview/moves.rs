//! Which replicas membership changes have moved, from the steps that the nodes have taken.

use dynamo_core::collections::Map;
use dynamo_core::membership::Stamp;
use dynamo_core::ring::Position;
use dynamo_core::{Key, NodeId, Ring, Shared};
use dynamo_sim::View;
use dynamo_sim::trace::EventId;

use super::chronicle::{Chronicle, Step};

/// For each replica, the steps that copied it to its node or dropped it there, in order. An empty
/// list means that a write or a repair has brought it there.
type ReplicaSteps<'a> = Map<(NodeId, &'a Key), Vec<&'a Step>>;

/// How far some changes have come.
pub(super) struct Progress<'a> {
    /// The record from which all nodes knew the first of them.
    pub agreed: Option<EventId>,
    /// The last copy, or else the last step up to the agreement.
    pub last: Option<EventId>,
    pub steps: ReplicaSteps<'a>,
}

impl<'a> Progress<'a> {
    /// Reads the steps of these changes in the first `events` records.
    pub(super) fn read(chronicle: &'a Chronicle, changes: &'a [Stamp], events: usize) -> Self {
        let mut agreed = None;
        let mut last = None;
        let mut steps = ReplicaSteps::new();
        for (id, step) in chronicle.steps_of_all(changes, events) {
            // Nodes go on learning of a change long after its keys have moved.
            if agreed.is_none() || matches!(step, Step::Copied { .. }) {
                last = Some(id);
            }
            match step {
                Step::Copied { to: node, key, .. } | Step::Dropped(node, key) => {
                    steps.entry((*node, key)).or_default().push(step);
                }
                Step::Advanced => agreed = agreed.or(Some(id)),
                Step::Learned { .. } => {}
            }
        }
        Progress { agreed, last, steps }
    }
}

/// The net effect of the steps that copied or dropped replicas. `Rebalance` describes the fields.
#[derive(Default)]
pub(super) struct Moves {
    pub moved: Vec<(NodeId, Key)>,
    pub flows: Map<(NodeId, NodeId), u32>,
    pub last_transfers: Map<(NodeId, NodeId), EventId>,
    pub dropped: Map<NodeId, u32>,
}

impl Moves {
    /// `began` is the submission of the first change.
    pub(super) fn count(
        replicas: &ReplicaSteps,
        view: &View,
        rings: &[Shared<Ring>; 2],
        began: Option<EventId>,
    ) -> Moves {
        let arrived = keys_with_arrivals(replicas);
        // A key that is put during the change can go to both owners. Where no new owner counts it as
        // a gain, the old one has no loss.
        let has_come_by_put = |key: &Key| {
            let last_put = view.dot_events.get(key).and_then(|puts| puts.last()).copied();
            last_put > began
                && arrived.binary_search(&key).is_err()
                && !new_owners(view, rings, rings[1].position(key)).is_empty()
        };
        let mut moves = Moves::default();
        for (&(node, key), steps) in replicas.iter() {
            match (steps.first(), steps.last()) {
                (None, _) => moves.moved.push((node, key.clone())),
                // A key that is written during its transfer is copied twice, but moves once.
                (Some(Step::Copied { from, sent, .. }), Some(Step::Copied { .. })) => {
                    moves.moved.push((node, key.clone()));
                    *moves.flows.entry((*from, node)).or_default() += 1;
                    let last = moves.last_transfers.entry((*from, node)).or_insert(*sent);
                    *last = (*last).max(*sent);
                }
                (Some(Step::Dropped(..)), Some(Step::Dropped(..))) if !has_come_by_put(key) => {
                    *moves.dropped.entry(node).or_default() += 1;
                }
                // A replica that has left a node and returned, or the reverse, has not moved.
                _ => {}
            }
        }
        moves
    }
}

/// The keys of which a replica has reached a new owner, sorted.
fn keys_with_arrivals<'a>(replicas: &ReplicaSteps<'a>) -> Vec<&'a Key> {
    let is_copy = |step: &&Step| matches!(step, Step::Copied { .. });
    let arrived =
        replicas.iter().filter(|(_, steps)| steps.is_empty() || steps.iter().any(is_copy));
    let mut keys: Vec<&Key> = arrived.map(|((_, key), _)| *key).collect();
    keys.sort_unstable();
    keys
}

/// The nodes that store a position on the second ring, but not on the first.
pub(super) fn new_owners(
    view: &View,
    rings: &[Shared<Ring>; 2],
    position: Position,
) -> Vec<NodeId> {
    let owners = |ring: &Ring| {
        let n = ring.replicas(view.founding.n());
        ring.preference_of(ring.partition_of(position), n).primaries().to_vec()
    };
    let old = owners(&rings[0]);
    let mut new = owners(&rings[1]);
    new.retain(|node| !old.contains(node));
    new
}
