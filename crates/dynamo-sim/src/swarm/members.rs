//! Draws changes of the members and of the ring.

use dynamo_core::{Change, Duration, Member, NodeId, Strategy, Zone};

use super::draw::Draw;
use crate::script::{Command, Script};
use crate::time::{Moment, Time};

/// In a quarter of the runs, up to three nodes join, leave or are removed, at any time and by any node.
/// Returns those that may have joined.
pub(super) fn change_members(draw: &mut Draw, script: &mut Script, end: Time) -> Vec<NodeId> {
    let mut joined = Vec::new();
    if !draw.percent(25) {
        return joined;
    }
    script.setup.config.gossip_every = Duration::millis(draw.pick(&[100, 300, 300, 1_000]));
    let nodes = script.setup.nodes;
    for number in 1..=draw.between(1, 3) as u16 {
        let any = |draw: &mut Draw| NodeId(draw.between(1, nodes.into()) as u16);
        let change = match draw.below(10) {
            0..=5 => {
                let node = NodeId(nodes + number);
                joined.push(node);
                let weight = draw.pick(&[1, 1, 2]);
                let zones: Vec<Zone> = script.setup.zones.values().cloned().collect();
                let zone = zones.get(draw.below(zones.len().max(1) as u64) as usize).cloned();
                Change::Join(Member { node, weight, zone: zone.unwrap_or_default() })
            }
            6..=8 => Change::Leave(any(draw)),
            _ => Change::Remove(any(draw)),
        };
        let own = matches!(change, Change::Join(_)) && draw.percent(15);
        let via = if own { change.node() } else { draw.percent(50).then(|| any(draw)) };
        let at = Time(draw.below(end.as_micros() + 1));
        let order = Command::Membership { change, via };
        if draw.percent(10) {
            // Told again before the first is stored.
            script.insert(Moment::at(at + Duration::micros(100)), order.clone());
        }
        script.insert(Moment::at(at), order);
    }
    joined
}

/// In a few runs, N or the strategy changes once or twice.
pub(super) fn change_ring(draw: &mut Draw, script: &mut Script, end: Time) {
    if !draw.percent(5) {
        return;
    }
    script.setup.config.gossip_every = Duration::millis(draw.pick(&[100, 300]));
    let nodes = u64::from(script.setup.nodes);
    for _ in 0..draw.between(1, 2) {
        let strategy = match draw.between(1, 3) {
            1 => Strategy::RandomRanges { tokens: draw.pick(&[1, 4, 16]) },
            2 => Strategy::RandomOwners { tokens: draw.pick(&[1, 4]), partitions: 64 },
            _ => Strategy::EqualShares { partitions: draw.pick(&[32, 128]) },
        };
        let change = match draw.percent(50) {
            true => Change::Strategy(strategy),
            false => Change::Replicas(draw.between(1, nodes.min(5)) as u8),
        };
        let via = draw.percent(50).then(|| NodeId(draw.between(1, nodes) as u16));
        let at = Moment::at(Time(draw.below(end.as_micros() + 1)));
        script.insert(at, Command::Membership { change, via });
    }
}

/// In a fifth of the runs, an operator repairs some nodes.
pub(super) fn repairs(draw: &mut Draw, script: &mut Script, end: Time) {
    for _ in 0..draw.pick(&[0, 0, 0, 0, 3]) {
        let node = NodeId(draw.between(1, script.setup.nodes.into()) as u16);
        script.insert(Moment::at(Time(draw.below(end.as_micros() + 1))), Command::Repair(node));
    }
}
