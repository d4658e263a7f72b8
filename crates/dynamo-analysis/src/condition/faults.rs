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

/// What a write needs. Where several of these fail, the first is given as the reason.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Barrier {
    Process,
    Link,
    Disk,
}

fn symptoms(kind: FaultKind) -> Symptoms {
    let hinders = |place| Symptoms { place, barrier: None, spreads: false };
    let blocks = |barrier, place| Symptoms { place, barrier: Some(barrier), spreads: false };
    let spreads = |place| Symptoms { place, barrier: None, spreads: true };
    match kind {
        FaultKind::Crash => blocks(Barrier::Process, Place::Node(|node| !node.is_up())),
        // A write can have moved to another node before it was lost there.
        FaultKind::DataLoss | FaultKind::BadSector => spreads(Place::Nowhere),
        FaultKind::DiskFull => blocks(Barrier::Disk, Place::Node(|node| node.machine.full)),
        FaultKind::Pause => blocks(Barrier::Process, Place::Node(|node| node.machine.paused)),
        FaultKind::Slow => hinders(Place::Node(|node| node.machine.slow > 1)),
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
