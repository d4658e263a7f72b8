//! When a manual repair of a node ends with success, every primary of the node's keys has all that
//! any of them had when it began.

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Fact, Key, NodeId, RequestId, Store, Versioning};
use dynamo_sim::trace::{DiskFault, EventId};
use dynamo_sim::{Finding, TraceEvent};

use crate::causes::Known;
use crate::check::Named;
use crate::check::property::Step;
use crate::detail::Detail;
use crate::oracle::StoreCause;

#[derive(Clone, Debug, Default)]
pub(super) struct ManualRepairs {
    /// For each repair in progress, the puts that it must spread.
    running: Map<NodeId, Map<Key, Set<RequestId>>>,
    /// The nodes whose last repair has not ended with a checked success, and why.
    unchecked: Map<NodeId, Unchecked>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Unchecked {
    Running,
    Abandoned,
    FailedAt(NodeId),
    RingChanged,
}

impl ManualRepairs {
    pub(super) fn see(&mut self, step: &mut Step) {
        let known = step.known;
        if known.new_membership.is_some() {
            self.running.clear();
        }
        for change in known.changes.iter().filter(|it| it.cause != StoreCause::Write) {
            self.running.iter_mut().for_each(|(_, keys)| drop(keys.remove(&change.key)));
        }
        if let TraceEvent::NodeCrashed { node } = &step.record.event
            && self.unchecked.get(node) == Some(&Unchecked::Running)
        {
            self.unchecked.insert(*node, Unchecked::Abandoned);
        }
        let TraceEvent::Noted { node, fact } = &step.record.event else { return };
        match fact {
            Fact::RepairStarted { .. } => self.begin(*node, known),
            Fact::RepairEnded { failed, .. } => {
                let due = self.running.remove(node).filter(|_| failed.is_none());
                let has_dots = known.cluster.setup().config.versions == Versioning::Dotted;
                match failed {
                    Some(at) => self.unchecked.insert(*node, Unchecked::FailedAt(*at)),
                    None if due.is_none() && has_dots => {
                        self.unchecked.insert(*node, Unchecked::RingChanged)
                    }
                    None => self.unchecked.remove(node),
                };
                due.into_iter().flatten().for_each(|(key, puts)| judge(*node, key, &puts, step));
            }
            _ => {}
        }
    }

    /// Names a repair that was left out, why, and the remedy.
    pub(super) fn left_out(&self, known: &Known) -> Option<Detail> {
        let name = |node| known.cluster.setup().name(node);
        let (node, why) = self.unchecked.iter().next()?;
        let node = name(*node);
        Some(match why {
            Unchecked::Running => Detail::new(
                format!("the repair of {node} was not checked, because it is still running"),
                "run longer",
            ),
            Unchecked::Abandoned => Detail::new(
                format!("the repair of {node} was not checked, because a crash interrupted it"),
                format!("repeat `repair {node}`"),
            ),
            Unchecked::FailedAt(at) => {
                let at = name(*at);
                Detail::new(
                    format!("the repair of {node} was not checked, because it failed at {at}"),
                    format!("repeat `repair {node}` once {at} is healthy"),
                )
            }
            Unchecked::RingChanged => Detail::new(
                format!(
                    "the result of the repair of {node} was not checked, because the membership \
                     changed meanwhile"
                ),
                format!("repeat `repair {node}`"),
            ),
        })
    }

    fn begin(&mut self, node: NodeId, known: &Known) {
        self.unchecked.insert(node, Unchecked::Running);
        let membership = known.transitions.membership();
        // Other kinds of versions drop writes when they merge.
        if known.cluster.setup().config.versions != Versioning::Dotted
            || *known.cluster.memberships.of(node).ring != *membership.ring
        {
            self.running.remove(&node);
            return;
        }
        let mut due = Map::new();
        for key in known.oracle.keys() {
            let owners = membership.owners(key);
            // The tree of a peer does not show a bad sector until it is repaired.
            let is_rotten = known.losses.removed(key, EventId(0)).any(|(it, ..)| {
                it.cause == StoreCause::Fault(DiskFault::Rotten)
                    && known.oracle.at(key, &it.place).is_none()
            });
            if owners.contains(&node) && !is_rotten {
                let held = |owner| known.oracle.puts_at(key, &(owner, Store::Main));
                due.insert(key.clone(), owners.into_iter().flat_map(held).collect());
            }
        }
        self.running.insert(node, due);
    }
}

fn judge(repairer: NodeId, key: Key, due: &Set<RequestId>, step: &mut Step) {
    let (known, puts) = (step.known, &step.known.oracle.puts);
    for node in known.transitions.membership().owners(&key) {
        let held = known.oracle.puts_at(&key, &(node, Store::Main));
        let is_missing =
            |put: &&RequestId| !puts.is_covered(**put, &held) && !puts.is_victim_of_forgery(**put);
        if let Some(put) = due.iter().find(is_missing) {
            let setup = known.cluster.setup();
            let statement = format!(
                "the repair of {} reported success although {} still lacks the write",
                setup.name(repairer),
                setup.name(node)
            );
            let (key, statement) = (Some(key.clone()), Some(statement));
            step.report_naming(
                Named::Node,
                None,
                Finding { key, node: Some(node), statement, ..step.breach_of(*put) },
            );
        }
    }
}
