//! After its command, a membership change is two steps: it spreads, and it takes effect.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Change, Fact, NodeId, Operation};
use dynamo_sim::TraceEvent;

use super::narrator::Narrator;
use super::timeline::{At, Kind, Timeline};
use crate::gossip;
use crate::words::members::change_named;

#[derive(Clone, Debug, Default)]
pub(super) struct Changes {
    /// The nodes that have heard of a change and not stored it yet.
    storing: Vec<NodeId>,
    /// Whether the latest rebalance has had a caption for its transfers, and for the new ring.
    told: [bool; 2],
}

impl Changes {
    pub fn see(&mut self, line: &mut Timeline, at: &At<'_>) {
        match &at.record.event {
            // The caption of the command covers the node that receives it.
            TraceEvent::Noted { node, fact: Fact::ChangeHeard { .. } }
                if line.command.is_none_or(|it| it.1.time < at.record.moment.time) =>
            {
                self.storing.push(*node);
                let (step, is_new) = line.carry_on(at, Kind::Gossip, "gossip");
                step.record = at.id;
                if is_new {
                    line.cue(at);
                }
            }
            TraceEvent::Noted { fact: Fact::RangesGiven { keys: 1.. }, .. } => {
                self.rebalance(line, at, 0);
            }
            TraceEvent::Noted { fact: Fact::ChangeInEffect { .. }, .. } => {
                self.rebalance(line, at, 1);
            }
            TraceEvent::Noted { fact: Fact::ReplicaDropped { .. } | Fact::Emptied, .. } => {
                line.extend(&|it| it.kind == Kind::Rebalance);
            }
            TraceEvent::DiskCompleted { node, asked, .. }
                if matches!(at.trace.operation(*asked), Some(Operation::Keep { .. })) =>
            {
                let has_heard = self.storing.contains(node);
                self.storing.retain(|it| it != node);
                line.extend(&|it| {
                    it.kind == Kind::Rebalance || it.kind == Kind::Gossip && has_heard
                });
            }
            _ => {}
        }
    }

    fn rebalance(&mut self, line: &mut Timeline, at: &At<'_>, part: usize) {
        let (step, is_new) = line.carry_on(at, Kind::Rebalance, "new ring");
        self.told = self.told.map(|it| it && !is_new);
        step.record = at.id;
        if part == 0 {
            step.label = "keys move".into();
        }
        if !core::mem::replace(&mut self.told[part], true) {
            line.cue(at);
        }
    }
}

pub(super) fn caption(it: &Narrator<'_>) -> Option<String> {
    let (view, name) = (it.view, |node: &NodeId| it.names.node(*node));
    Some(match it.fact()?.1 {
        Fact::ChangeHeard { change } => {
            let spread = gossip::latest(view).filter(|it| it.change == *change);
            match (
                spread.is_some_and(|it| it.uninformed.is_empty()),
                change_named(change, it.names),
            ) {
                (true, change) => format!("Gossip has told every node of {change}."),
                (false, change) => format!("Gossip spreads {change}."),
            }
        }
        Fact::ChangeInEffect { change, .. } => {
            let ring = match change {
                Change::Join(member) => format!("the ring with {}", name(&member.node)),
                Change::Leave(node) | Change::Remove(node) => {
                    format!("the ring without {}", name(node))
                }
                Change::Replace { new, .. } => format!("the ring with {}", name(new)),
                Change::Replicas(n) => format!("N = {n}"),
                Change::Strategy(_) => "the new tokens".into(),
            };
            match view.ring.members().iter().all(|it| view.membership(it.node).age() == view.age) {
                true => format!("Every node now uses {ring}."),
                false => format!("Nodes switch to {ring}, one by one."),
            }
        }
        _ => return None,
    })
}
