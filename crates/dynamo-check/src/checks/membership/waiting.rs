//! What a pending membership change waits for, and whether it is overdue.

use dynamo_core::collections::Set;
use dynamo_core::config::Detector;
use dynamo_core::membership::{Membership, Stamp};
use dynamo_core::{Duration, NodeId};
use dynamo_sim::trace::Wait;
use dynamo_sim::{Finding, Status, Time};

use super::NAME;
use crate::causes::Known;
use crate::check::Named;
use crate::detail::Detail;

/// The status of a change that has not taken effect.
pub(super) fn status(now: Time, is_healthy: bool, known: &Known) -> Status {
    let cluster = &known.cluster;
    if !is_healthy {
        return Status::NotYetDue(Wait::Mending);
    }
    let gossip = cluster.membership_bound(known.oracle.puts.keys().count()).as_micros();
    let bound = gossip + cluster.handoff_bound().as_micros();
    match bound.saturating_sub(now.since(cluster.stable_since()).as_micros()) {
        0 => Status::Violated,
        more => Status::NotYetDue(Wait::Quiet(Duration::micros(more))),
    }
}

/// The result for the pending change of a membership. `givers` are transferring ranges.
pub(super) fn pending(
    now: Time,
    stamp: &Stamp,
    membership: &Membership,
    givers: &Set<NodeId>,
    known: &Known,
) -> (Finding, Named) {
    let cluster = &known.cluster;
    let name = |node| cluster.setup().name(node);
    let result = |status, node, detail: Detail| {
        detail.describe(Finding { node, ..Finding::plain(NAME, status) })
    };
    let blocked = |node, detail| result(Status::NotYetDue(Wait::Mending), node, detail);
    // Nobody waits for a node that is being removed or replaced.
    let members = cluster.members();
    let first = |test: &dyn Fn(NodeId) -> bool| {
        members.iter().copied().find(|node| !membership.is_removed(*node) && test(*node))
    };
    if let Some(node) = first(&|node| cluster.is_down(node)) {
        let name = name(node);
        let detail = Detail::new(
            format!("the change waits for {name}, which is down"),
            format!("restart {name}, or give it up with `remove {name}`"),
        );
        return (blocked(Some(node), detail), Named::Node);
    }
    let giver = first(&|node| givers.contains(&node));
    let unaware = first(&|node| cluster.memberships.of(node).history.get(stamp).is_none());
    let Some(faulty) = cluster.faulty() else {
        let detail = Detail::new(
            "the change is held up by blocked links or lost messages",
            "heal the links and stop the loss",
        );
        return (blocked(giver.or(unaware), detail), Named::Nothing);
    };
    if let Some(node) = first(&|node| faulty.contains(&node)) {
        let name = name(node);
        let detail = Detail::new(
            format!("the change waits for {name}, which is paused, slow, full or partitioned"),
            "end that fault",
        );
        return (blocked(Some(node), detail), Named::Node);
    }
    let status = status(now, cluster.setup().config.detector != Detector::Contrary, known);
    let statement: String = match (status, giver, unaware) {
        (Status::Violated, Some(_), _) => {
            "the range transfer did not finish although the cluster is healthy".into()
        }
        (Status::Violated, None, Some(_)) => {
            "gossip did not deliver the change although the cluster is healthy".into()
        }
        (Status::Violated, None, None) => {
            "the change did not complete although every member knows it and is healthy".into()
        }
        (_, Some(node), _) => {
            format!("the change waits for {}, which is transferring its ranges", name(node))
        }
        (_, None, Some(node)) => {
            format!("the change waits for {}, which has not heard of it yet", name(node))
        }
        (_, None, None) => "the members have not all confirmed the change yet".into(),
    };
    let (detail, named) = match status {
        Status::Violated => (statement.into(), Named::Nothing),
        _ => (Detail::new(statement, "run longer"), Named::Node),
    };
    (result(status, giver.or(unaware), detail), named)
}
