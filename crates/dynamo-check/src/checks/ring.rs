//! **ring**: every ring is sound, and all nodes end with one membership.
//!
//! Always: the ranges of a ring that a node goes by tile the key space, and each has N distinct
//! nodes. Judged at every new ring.
//!
//! Eventually: all members know one history of changes, and no change is under way. Judged once all
//! members are up, all links whole and nothing is lost by chance, after some rounds of gossip
//! without news (`quiescence.rs`).

use dynamo_core::collections::Set;
use dynamo_core::{NodeId, Ring};
use dynamo_sim::{Finding, Setup, Status, Time};

use crate::causes::Known;
use crate::check::property::{Property, Step, Verdict};

/// The name in run texts and links.
pub(crate) const NAME: &str = "ring";

/// The check.
#[derive(Clone, Debug)]
pub(crate) struct RingCheck {
    n: u8,
    /// The epoch of the newest ring that was judged.
    judged: u32,
}

impl RingCheck {
    /// The check for runs with this setup.
    pub(crate) fn new(setup: &Setup) -> Self {
        RingCheck { n: setup.quorum.n(), judged: 0 }
    }
}

/// Whether the ranges of a ring tile it, and each has N distinct nodes.
fn is_sound(ring: &Ring, n: u8) -> bool {
    let mut end = None;
    ring.partitions().all(|(partition, _)| {
        let range = ring.range(partition);
        let joins = end.is_none_or(|end| end == range.start);
        end = Some(range.end);
        let nodes: Set<NodeId> =
            ring.preference_of(partition, n).primaries().iter().copied().collect();
        joins && nodes.len() == usize::from(n)
    })
}

impl Property for RingCheck {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        let Some(node) = step.known.new_membership else { return };
        let ring = &step.known.cluster.memberships.of(node).ring;
        if ring.epoch() <= self.judged {
            return;
        }
        self.judged = ring.epoch();
        if !is_sound(ring, ring.replicas(self.n)) {
            step.violate(Finding { node: Some(node), ..step.breach() });
        }
    }

    fn eventually(&self, now: Time, known: &Known) -> Option<Verdict> {
        let node = known.cluster.unsettled()?;
        let quiet = now.since(known.cluster.last_disturbance());
        let bound = known.cluster.membership_bound(known.oracle.puts.keys().count());
        let status = known.cluster.not_yet_due(quiet, bound).unwrap_or(Status::Violated);
        Some(Finding { node: Some(node), ..Finding::plain(NAME, status) }.into())
    }
}
