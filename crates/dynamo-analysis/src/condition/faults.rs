//! Which faults are active, where they are, and what they do to a write.

use dynamo_core::NodeId;
use dynamo_sim::script::FaultKind;
use dynamo_sim::view::NodeView;
use dynamo_sim::{View, hold, reach};

use super::members::has_departed;

/// How a kind of fault shows in the state of the cluster.
struct Symptoms {
    place: Place,
    /// Where it stops a write, if it does.
    barrier: Option<Barrier>,
    /// Whether its node does all its work, but late.
    delays: bool,
    /// Whether it can harm a request in which its node takes no part.
    spreads: bool,
}

/// Where a fault is, with the test of whether it is active there.
enum Place {
    Node(fn(&NodeView) -> bool),
    Network(fn(&View) -> bool),
    /// It is over at once, and only its damage remains.
    Nowhere,
}

/// Where a write is stopped. If it meets several, the first is given as the reason.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Barrier {
    Process,
    Link,
    Disk,
}

fn symptoms(kind: FaultKind) -> Symptoms {
    let hinders = |place| Symptoms { place, barrier: None, delays: false, spreads: false };
    let blocks = |barrier, place| Symptoms { barrier: Some(barrier), ..hinders(place) };
    let delays = |place| Symptoms { delays: true, ..hinders(place) };
    let spreads = |place| Symptoms { spreads: true, ..hinders(place) };
    match kind {
        FaultKind::Crash => blocks(Barrier::Process, Place::Node(|node| !node.is_up())),
        // A write can have moved to another node before it was lost there.
        FaultKind::DataLoss | FaultKind::BadSector => spreads(Place::Nowhere),
        FaultKind::DiskFull => blocks(Barrier::Disk, Place::Node(|node| node.machine.full)),
        FaultKind::Pause => blocks(Barrier::Process, Place::Node(|node| node.machine.paused)),
        FaultKind::Slow => delays(Place::Node(|node| node.machine.slow > 1)),
        // The rival of a write can have another coordinator.
        FaultKind::Clock => spreads(Place::Node(|node| !node.machine.clock.is_right())),
        FaultKind::ReusedIdentity => hinders(Place::Node(|node| node.machine.reuses)),
        FaultKind::Partition => {
            blocks(Barrier::Link, Place::Network(|view| !view.links.cuts.is_empty()))
        }
        FaultKind::HeldLinks => {
            blocks(Barrier::Link, Place::Network(|view| !view.links.clogs.is_empty()))
        }
        FaultKind::BadLink => hinders(Place::Network(|view| view.links.are_degraded())),
        FaultKind::Message => hinders(Place::Network(|view| hold::held(view).next().is_some())),
    }
}

/// Whether a machine has a fault, in the cluster or not.
pub fn has_fault(state: &NodeView, kind: FaultKind) -> bool {
    match symptoms(kind).place {
        Place::Node(is_active) => is_active(state),
        Place::Network(_) | Place::Nowhere => false,
    }
}

/// Whether a node has a fault. One that has departed and is down has none.
pub fn is_affected(view: &View, node: NodeId, kind: FaultKind) -> bool {
    let Some(state) = view.nodes.get(&node) else { return false };
    has_fault(state, kind) && (state.is_up() || !has_departed(view, node))
}

/// The nodes that have a fault.
pub fn affected_nodes(view: &View, kind: FaultKind) -> Vec<NodeId> {
    view.nodes.keys().copied().filter(|node| is_affected(view, *node, kind)).collect()
}

/// Whether a fault is active anywhere.
pub(super) fn is_active(view: &View, kind: FaultKind) -> bool {
    match symptoms(kind).place {
        Place::Node(_) => view.nodes.keys().any(|node| is_affected(view, *node, kind)),
        Place::Network(is_active) => is_active(view),
        Place::Nowhere => false,
    }
}

/// Whether a fault keeps writes from nodes, which must catch up when it ends.
pub fn blocks_writes(kind: FaultKind) -> bool {
    symptoms(kind).barrier.is_some()
}

/// Whether a fault leaves its node running and reachable, but makes its disk refuse writes.
pub fn refuses_writes(kind: FaultKind) -> bool {
    symptoms(kind).barrier == Some(Barrier::Disk)
}

/// The fault for which a machine's disk refuses writes.
pub fn write_refusal(state: &NodeView) -> Option<FaultKind> {
    FaultKind::ALL.into_iter().find(|kind| refuses_writes(*kind) && has_fault(state, *kind))
}

/// Whether a node with this fault does all its work, but late.
pub(crate) fn only_delays(kind: FaultKind) -> bool {
    symptoms(kind).delays
}

/// Whether a machine has a fault that only delays its work.
pub fn is_delayed(state: &NodeView) -> bool {
    FaultKind::ALL.into_iter().any(|kind| only_delays(kind) && has_fault(state, kind))
}

/// Whether a fault can harm a request in which its node takes no part.
pub fn harms_other_nodes(kind: FaultKind) -> bool {
    symptoms(kind).spreads
}

/// Why one node cannot have another store something. The sender may be the receiver, and its own
/// faults are ignored. Ties go by `FaultKind::ALL`, so a held link counts as a partition.
pub fn write_obstacle(view: &View, from: NodeId, to: NodeId) -> Option<FaultKind> {
    let receiver = view.nodes.get(&to)?;
    let is_separated = from != to && !reach::are_linked(&view.links, from.into(), to.into());
    let is_in_the_way = |kind: &FaultKind| match symptoms(*kind).barrier {
        Some(Barrier::Process | Barrier::Disk) => has_fault(receiver, *kind),
        Some(Barrier::Link) => is_separated,
        None => false,
    };
    FaultKind::ALL.into_iter().filter(is_in_the_way).min_by_key(|kind| symptoms(*kind).barrier)
}

/// Whether a link is cut or held, or a member is down, paused or full.
pub(crate) fn has_outage(view: &View) -> bool {
    let mut members = view.ring.members().iter().map(|member| member.node);
    !reach::are_all_open(&view.links)
        || members.any(|node| write_obstacle(view, node, node).is_some())
}

#[cfg(test)]
mod tests {
    use dynamo_sim::{Moment, Run, Time};

    use super::*;

    #[test]
    fn only_a_full_disk_refuses_writes_and_only_a_slow_node_is_delayed() {
        let script = "setup nodes=5\nat 1s fill n1\nat 1s slow n2 10\nat 1s pause n3\n\
            at 1s crash n4\nuntil 3s\n";
        let run = Run::new(script.parse().expect("a script"));
        let view = run.view_at(Moment::at(Time(2_000_000)));

        let refusals = Vec::from_iter(view.nodes.values().map(|node| write_refusal(node)));
        assert_eq!(refusals, [Some(FaultKind::DiskFull), None, None, None, None]);
        let delays = Vec::from_iter(view.nodes.values().map(|node| is_delayed(node)));
        assert_eq!(delays, [false, true, false, false, false]);
    }
}
