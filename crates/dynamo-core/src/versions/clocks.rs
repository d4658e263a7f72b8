//! Plain vector clocks, as in the paper (4.4): every version has its own clock, with a counter for
//! each node that has coordinated a write.
//!
//! This mode is for comparison. If two clients write with the same context through one coordinator,
//! the second clock covers the first, and an acknowledged value is lost (P1). The same happens
//! after a coordinator has lost its counters (P10). Truncation makes descendants look concurrent
//! (P4).

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::Sibling;
use crate::clock::{Actor, CausalContext, Causality, Dot, Times, VectorClock};
use crate::time::LocalTime;

/// The versions, none of which descends from another.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clocks {
    /// The pointwise maximum of all clocks.
    pub(super) context: CausalContext,
    // Invariant: sorted, and no version outranks another.
    pub(super) versions: Vec<Version>,
}

/// One version. It never changes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Version {
    /// The coordinator and its counter.
    pub(super) dot: Dot,
    pub(super) sibling: Sibling,
    pub(super) clock: Clock,
}

/// A vector clock, and for each of its pairs the time of the node's last update, by the node's own
/// clock. Only truncation reads the times.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Clock {
    pub(super) vector: VectorClock,
    #[serde(deserialize_with = "crate::collections::read_map")]
    stamps: Times,
}

impl Version {
    /// Whether its clock covers its own dot.
    pub(super) fn is_in_its_clock(&self) -> bool {
        self.clock.vector.counter(&self.dot.actor) >= self.dot.counter
    }

    /// Whether this version makes the other one redundant.
    fn covers(&self, other: &Version) -> bool {
        self == other || self.outranks(other)
    }

    /// Whether this one descends from the other. Two versions with equal clocks cannot be told
    /// apart, so all nodes keep the same one of them.
    fn outranks(&self, other: &Version) -> bool {
        match self.clock.vector.compare(&other.clock.vector) {
            Causality::After => true,
            Causality::Equal => self > other,
            Causality::Before | Causality::Concurrent => false,
        }
    }
}

impl Clock {
    /// The events that it covers, with their times.
    pub(super) fn context(&self) -> CausalContext {
        CausalContext::from(self.vector.clone()).with_times(self.stamps.clone())
    }

    fn stamp(&self, actor: &Actor) -> LocalTime {
        self.stamps.get(actor).copied().unwrap_or_default()
    }

    /// Drops the oldest pairs until `most` are left, but never that of the version's coordinator.
    /// The order of actors decides between equal times (INV-K1, INV-K3).
    fn truncate(&mut self, own: Actor, most: usize) {
        while self.vector.len() > most.max(1) {
            let others = self.vector.iter().map(|(actor, _)| *actor).filter(|it| *it != own);
            let Some(oldest) = others.min_by_key(|actor| (self.stamp(actor), *actor)) else {
                return;
            };
            self.vector.forget(&oldest);
            self.stamps.remove(&oldest);
        }
    }
}

impl Clocks {
    /// Adds a version whose clock covers what the writer has read and one new event of the
    /// coordinator.
    pub(super) fn write(
        &mut self,
        seen: &CausalContext,
        actor: Actor,
        sibling: Sibling,
        now: LocalTime,
        most_pairs: usize,
    ) -> Dot {
        let known = seen.highest(&actor).max(self.context.highest(&actor));
        // The counter may be the largest possible one, if a peer sent malformed versions.
        let counter = known.saturating_add(1);
        let mut clock = Clock::default();
        for seen_actor in &seen.actors() {
            clock.vector.raise(*seen_actor, seen.highest(seen_actor));
            // The times are in the writer's context, since this node may not know the pair.
            // Contexts of earlier releases lack them.
            let known = self.versions.iter().map(|version| version.clock.stamp(seen_actor)).max();
            let brought = seen.times().get(seen_actor).copied();
            clock.stamps.insert(*seen_actor, brought.or(known).unwrap_or_default());
        }
        clock.vector.raise(actor, counter);
        clock.stamps.insert(actor, now);
        clock.truncate(actor, most_pairs);
        let dot = Dot { actor, counter };
        self.take_in(Version { dot, sibling, clock });
        self.join_clocks();
        dot
    }

    pub(super) fn merge(&mut self, other: &Clocks) {
        for version in &other.versions {
            self.take_in(version.clone());
        }
        self.join_clocks();
    }

    /// Whether merging the other set would change nothing.
    pub(super) fn includes(&self, other: &Clocks) -> bool {
        let is_known = |version: &Version| self.versions.iter().any(|held| held.covers(version));
        other.versions.iter().all(is_known)
    }

    fn take_in(&mut self, version: Version) {
        if self.versions.iter().any(|held| held.covers(&version)) {
            return;
        }
        self.versions.retain(|held| !version.outranks(held));
        let at = self.versions.partition_point(|held| *held < version);
        self.versions.insert(at, version);
    }

    fn join_clocks(&mut self) {
        self.context = CausalContext::default();
        for version in &self.versions {
            self.context.absorb(&version.clock.context());
        }
    }

    pub(super) fn of(versions: Vec<Version>) -> Clocks {
        let mut set = Clocks::default();
        for version in versions {
            set.take_in(version);
        }
        set.join_clocks();
        set
    }

    /// The clock of the version with this dot.
    pub(super) fn clock_of(&self, dot: &Dot) -> Option<&Clock> {
        let version = self.versions.iter().find(|version| version.dot == *dot)?;
        Some(&version.clock)
    }
}
