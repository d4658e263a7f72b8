//! A change takes effect only after each new primary has got its keys from a primary that it
//! displaces, or else from all old primaries that were not removed.

use dynamo_core::collections::Set;
use dynamo_core::membership::{Membership, Stage, Stamp};
use dynamo_core::{Fact, Key, NodeId, Ring, Shared, Store};
use dynamo_sim::{Finding, TraceEvent};

use crate::causes::Known;
use crate::check::property::Step;

const RULE: &str = "a change took effect before this primary had transferred the key";

#[derive(Clone, Debug, Default)]
pub(super) struct Transfers {
    /// The senders that have finished, with the memberships that told them what to send.
    finished: Vec<(NodeId, Shared<Membership>)>,
    /// The changes that have taken effect. A sender may still finish later, or again after a wipe.
    done: Set<Stamp>,
}

impl Transfers {
    pub(super) fn see(&mut self, step: &mut Step) -> Option<()> {
        let (known, memberships) = (step.known, &step.known.cluster.memberships);
        if let TraceEvent::Noted { node, fact: Fact::RangesTransferred { .. } } = step.record.event
        {
            let own = memberships.shared(node);
            if !self.done.contains(&own.agreed()?.stamp) {
                self.finished.push((node, own.clone()));
            }
        }
        let now = memberships.of(known.new_membership?);
        let in_effect = now.history.iter().filter(|(_, it)| it.stage == Stage::InEffect);
        self.done.extend(in_effect.map(|(stamp, _)| *stamp));
        let (before, change) = self.finished.iter().rev().find_map(|(_, it)| {
            let change = it.agreed()?;
            self.done.contains(&change.stamp).then_some((it, change))
        })?;
        for key in known.oracle.keys() {
            if let node @ Some(_) = self.debtor(key, before, &change.next, known) {
                step.violate(Finding { node, key: Some(key.clone()), ..step.broken(RULE) });
            }
        }
        let stamp = change.stamp;
        self.finished.retain(|(_, it)| it.agreed().is_some_and(|it| it.stamp != stamp));
        None
    }

    /// An old primary that stores a key and still owes it to a new one.
    fn debtor(&self, key: &Key, before: &Membership, next: &Ring, known: &Known) -> Option<NodeId> {
        let (old, new) = (before.owners(key), next.preference(key, before.n()));
        let stays = |node| known.faults.order(&|it| it.dead_node() == Some(node)).is_none();
        new.primaries().iter().filter(|to| !old.contains(to) && stays(**to)).find_map(|to| {
            let has_sent = |from: NodeId| {
                let mut own = self.finished.iter().filter(|it| it.0 == from);
                own.any(|it| it.1.new_owners(from, key).contains(to))
            };
            if old.iter().any(|it| !new.primaries().contains(it) && has_sent(*it)) {
                return None;
            }
            let stores = |node| known.oracle.at(key, &(node, Store::Main)).is_some();
            old.iter().copied().find(|it| stays(*it) && stores(*it) && !has_sent(*it))
        })
    }
}
