//! Which ranges a change moves, and between which nodes (paper 4.9).

use alloc::vec::Vec;

use crate::collections::{Map, Set};
use crate::id::NodeId;
use crate::ring::{Partition, Position, Ring};

/// The number of ranges that each old owner copies to each new one. A piece ends where either ring
/// ends a range, so all keys of a piece have the same old and new owners.
pub(super) fn moves(
    old: &Ring,
    next: &Ring,
    removed: &Set<NodeId>,
    n: u8,
    work: &mut u64,
) -> Map<(NodeId, NodeId), u32> {
    let (mut before, mut after) = (old.primaries(n), next.primaries(n));
    let (old_count, next_count) = (old.partitions().len(), next.partitions().len());
    let mut moves: Map<(NodeId, NodeId), u32> = Map::new();
    let (mut i, mut j) = (0, 0);
    while i < old_count || j < next_count {
        // What follows the last end of a ring belongs to its first partition.
        let partition = |index, count| Partition(if index < count { index as u16 } else { 0 });
        let (from, to) = (partition(i, old_count), partition(j, next_count));
        let owners = [before.of(from), after.of(to)];
        if owners[0] != owners[1] {
            for pair in pairs(old, next, removed, owners) {
                *moves.entry(pair).or_default() += 1;
            }
        }
        let order = (i == old_count, old.token(from)).cmp(&(j == next_count, next.token(to)));
        i += usize::from(order.is_le());
        j += usize::from(order.is_ge());
    }
    *work += before.work + after.work;
    moves
}

/// The (old owner, new owner) pairs at one position. A new owner copies from an owner of its own zone
/// that it replaces. If there is none, or that one was removed, all old owners send their copies. So
/// the number of owners that lack a write never grows, in the cluster or in any zone, and quorums
/// that overlapped before the change still do.
pub(super) fn moves_at(
    old: &Ring,
    next: &Ring,
    removed: &Set<NodeId>,
    n: u8,
    at: Position,
) -> Vec<(NodeId, NodeId)> {
    let list = |ring: &Ring| ring.preference_of(ring.partition_of(at), n);
    pairs(old, next, removed, [list(old).primaries(), list(next).primaries()])
}

fn pairs(
    old: &Ring,
    next: &Ring,
    removed: &Set<NodeId>,
    [before, after]: [&[NodeId]; 2],
) -> Vec<(NodeId, NodeId)> {
    let mut leaving: Vec<&NodeId> = before.iter().filter(|node| !after.contains(node)).collect();
    let mut pairs = Vec::new();
    for taker in after.iter().filter(|node| !before.contains(node)) {
        let zone = next.member(*taker).map(|it| &it.zone);
        let is_local = |node: &&NodeId| old.member(**node).map(|it| &it.zone) == zone;
        let source = leaving.iter().position(is_local).map(|index| leaving.remove(index));
        if removed.contains(taker) {
            continue;
        }
        match source.filter(|source| !removed.contains(source)) {
            Some(source) => pairs.push((*source, *taker)),
            None => {
                let others = before.iter().filter(|node| !removed.contains(node));
                pairs.extend(others.map(|source| (*source, *taker)));
            }
        }
    }
    pairs
}
