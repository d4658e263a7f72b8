//! The ring of a trial. Its tokens lie between the keys so that all nodes get equal shares of them,
//! and the share of requests that a fault affects follows from N and the number of nodes.

use dynamo_core::Key;
use dynamo_core::ring::Position;

/// The number of positions on the ring.
pub(super) const SCALE: u32 = 1_000_000;

/// The token of each node, for the keys `k1`, `k2` and so on of a workload.
pub(super) fn between_keys(nodes: u16, keys: u16) -> Vec<u64> {
    let position = |number| Some(Position::of(&Key::new(format!("k{number}")).ok()?));
    let mut sorted: Vec<u64> =
        (1..=keys).filter_map(position).map(|position| position.on_scale(SCALE).into()).collect();
    sorted.sort_unstable();
    // The gap after the last key ends at the first one, a turn later.
    sorted.push(sorted[0] + u64::from(SCALE));

    let nodes = u64::from(nodes);
    let keys = u64::from(keys);
    let token = |node: u64| {
        // The rank counts keys in steps of 1 / (2 * nodes). It is odd, so it never falls on a key.
        let rank = 2 * node * keys + 1;
        let gap = (rank / (2 * nodes)) as usize;
        let width = sorted[gap + 1] - sorted[gap];
        (sorted[gap] + width * (rank % (2 * nodes)) / (2 * nodes)) % u64::from(SCALE)
    };
    (0..nodes).map(token).collect()
}
