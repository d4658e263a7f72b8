//! The versions of one key (paper 4.4), told apart in one of three ways.
//!
//! | mode | a version is named by | of two concurrent writes |
//! |---|---|---|
//! | `Dotted` | its dot; all versions share one context | both always survive |
//! | `Clocks` | its own vector clock | both survive, unless they had the same coordinator |
//! | `Newest` | a timestamp of its coordinator | one survives |
//!
//! A set of versions changes only by a new write or by [`Versions::merge`], and replicas only
//! merge. All nodes of a cluster use the same mode, so sets of two modes never meet. The empty set
//! is the same in all modes.

mod bytes;
mod clocks;
mod dotted;
mod newest;
#[cfg(test)]
pub(crate) mod tests;

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};
use strum::VariantArray;

use clocks::{Clocks, Version};
use dotted::Dotted;
use newest::Newest;

use crate::clock::{Actor, CausalContext, Dot, VectorClock};
use crate::collections::Map;
use crate::id::{RequestId, Value};
use crate::shared::Shared;
use crate::time::LocalTime;
use crate::wire::{self, Hash};

/// How a cluster tells versions apart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, VariantArray)]
pub enum Versioning {
    /// Dotted version vector sets.
    #[default]
    Dotted,
    /// Plain vector clocks, truncated.
    Clocks,
    /// Last write wins.
    Newest,
}

impl fmt::Display for Versioning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Versioning::Dotted => "dotted",
            Versioning::Clocks => "clocks",
            Versioning::Newest => "lww",
        })
    }
}

/// A value, and the put that wrote it. A deletion is a put, too, and leaves a tombstone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Sibling {
    /// The value; none for a tombstone.
    pub value: Option<Value>,
    /// The put. If two coordinators stored one put, both copies have its name.
    pub request: RequestId,
}

impl Sibling {
    /// The text of the value; none for a tombstone.
    pub fn text(&self) -> Option<&str> {
        self.value.as_ref().map(Value::as_str)
    }
}

/// All versions of one key that no other version descends from, and all events that are known to
/// have happened to it. Cheap to clone.
///
/// ```
/// use dynamo_core::clock::{Actor, CausalContext, Dot};
/// use dynamo_core::{ClientId, NodeId, RequestId, Sibling, Value, Versions};
///
/// let dot = |node| Dot { actor: Actor::named(NodeId(node)), counter: 1 };
/// let sibling = |text, operation| -> Result<Sibling, dynamo_core::id::TooLong> {
///     let request = RequestId { client: ClientId(1), operation };
///     Ok(Sibling { value: Some(Value::new(text)?), request })
/// };
/// let mut here = Versions::from_dots(CausalContext::new(), [(dot(1), sibling("milk", 1)?)]);
/// let there = Versions::from_dots(CausalContext::new(), [(dot(2), sibling("bread", 2)?)]);
/// here.merge(&there);
/// assert_eq!(here.siblings().len(), 2, "neither write knew the other");
///
/// // The writer of this value had read both.
/// let seen = here.context().clone();
/// here.merge(&Versions::from_dots(seen, [(dot(3), sibling("both", 3)?)]));
/// assert_eq!(here.siblings().len(), 1);
/// # Ok::<(), dynamo_core::id::TooLong>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Versions {
    /// With dots. The empty set of every mode is one of these.
    Dotted(Shared<Dotted>),
    /// With vector clocks; not empty.
    Clocks(Shared<Clocks>),
    /// The newest write.
    Newest(Shared<Newest>),
}

/// The name of a version, in the notation of its mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark<'a> {
    /// Its dot.
    Dot(&'a Dot),
    /// Its vector clock.
    Clock(&'a VectorClock),
    /// Its coordinator and timestamp.
    Stamp(&'a Dot),
}

impl Default for Versions {
    fn default() -> Self {
        Versions::Dotted(Shared::default())
    }
}

static NOTHING: CausalContext = CausalContext::new();

impl Versions {
    /// A set with dots: these values, and a context of other events that have happened.
    pub fn from_dots(
        mut context: CausalContext,
        siblings: impl IntoIterator<Item = (Dot, Sibling)>,
    ) -> Self {
        let siblings = Map::from_iter(siblings);
        siblings.keys().for_each(|dot| context.insert(*dot));
        Versions::Dotted(Shared::new(Dotted { context, siblings }))
    }

    /// Whether there are no versions, and none have ever been known.
    pub fn is_empty(&self) -> bool {
        matches!(self, Versions::Dotted(set) if set.context.is_empty())
    }

    /// All events that are known to have happened to the key. It covers every dot of the set
    /// (INV-V5). With timestamps nothing is known.
    pub fn context(&self) -> &CausalContext {
        match self {
            Versions::Dotted(set) => &set.context,
            Versions::Clocks(set) => &set.context,
            Versions::Newest(_) => &NOTHING,
        }
    }

    /// The values, in the order of their dots.
    pub fn siblings(&self) -> Siblings<'_> {
        Siblings { of: self, next: 0 }
    }

    fn sibling(&self, index: usize) -> Option<(&Dot, &Sibling)> {
        match self {
            Versions::Dotted(set) => set.siblings.get_indexed(index),
            Versions::Clocks(set) => {
                set.versions.get(index).map(|version| (&version.dot, &version.sibling))
            }
            Versions::Newest(set) => (index == 0).then_some((&set.dot, &set.sibling)),
        }
    }

    fn len(&self) -> usize {
        match self {
            Versions::Dotted(set) => set.siblings.len(),
            Versions::Clocks(set) => set.versions.len(),
            Versions::Newest(_) => 1,
        }
    }

    /// The name of the version with this dot.
    pub fn mark<'a>(&'a self, dot: &'a Dot) -> Mark<'a> {
        match self {
            Versions::Dotted(_) => Mark::Dot(dot),
            Versions::Clocks(set) => {
                set.clock_of(dot).map_or(Mark::Dot(dot), |it| Mark::Clock(&it.vector))
            }
            Versions::Newest(_) => Mark::Stamp(dot),
        }
    }

    /// The dot of the version that this put wrote, if it is here.
    pub fn dot_of(&self, request: RequestId) -> Option<Dot> {
        self.siblings().find(|(_, sibling)| sibling.request == request).map(|(dot, _)| *dot)
    }

    /// A new write with a dot. It replaces the versions that the writer has read.
    ///
    /// The new dot follows the highest known dot of `actor`.
    pub fn write(&mut self, seen: &CausalContext, actor: Actor, sibling: Sibling) -> Dot {
        let mut set = match self {
            Versions::Dotted(set) => set.as_ref().clone(),
            Versions::Clocks(_) | Versions::Newest(_) => Dotted::default(),
        };
        let dot = set.write(seen, actor, sibling);
        *self = Versions::Dotted(Shared::new(set));
        dot
    }

    /// A new write with a vector clock of at most `most_pairs` pairs. It replaces all versions that
    /// its clock covers, even if the writer has not read them.
    pub(crate) fn write_clock(
        &mut self,
        seen: &CausalContext,
        actor: Actor,
        sibling: Sibling,
        now: LocalTime,
        most_pairs: usize,
    ) -> Dot {
        let mut set = match self {
            Versions::Clocks(set) => set.as_ref().clone(),
            Versions::Dotted(_) | Versions::Newest(_) => Clocks::default(),
        };
        let dot = set.write(seen, actor, sibling, now, most_pairs);
        *self = Versions::Clocks(Shared::new(set));
        dot
    }

    /// A new write with a timestamp. It is dropped if a later one is here.
    pub fn write_stamped(&mut self, actor: Actor, sibling: Sibling, now: LocalTime) -> Dot {
        let written = Newest::stamped(actor, sibling, now);
        let dot = written.dot;
        self.merge(&Versions::Newest(Shared::new(written)));
        dot
    }

    /// Merges another set. Replicas write in no other way.
    ///
    /// The operation is associative, commutative and idempotent (INV-V1).
    pub fn merge(&mut self, other: &Versions) {
        if self.includes(other) {
            return;
        }
        if other.includes(self) {
            // The other set has everything, so both can share it.
            *self = other.clone();
            return;
        }
        match (self, other) {
            (Versions::Dotted(set), Versions::Dotted(other)) => Shared::make_mut(set).merge(other),
            (Versions::Clocks(set), Versions::Clocks(other)) => Shared::make_mut(set).merge(other),
            // Of two timestamps one includes the other, and a cluster has one mode.
            _ => {}
        }
    }

    /// Whether the key is deleted: all versions are tombstones.
    pub fn is_deleted(&self) -> bool {
        let mut siblings = self.siblings();
        siblings.len() > 0 && siblings.all(|(_, sibling)| sibling.value.is_none())
    }

    /// Whether merging `other` would change nothing.
    pub fn includes(&self, other: &Versions) -> bool {
        match (self, other) {
            (_, other) if other.is_empty() => true,
            (Versions::Dotted(set), Versions::Dotted(other)) => {
                Shared::ptr_eq(set, other) || set.includes(other)
            }
            (Versions::Clocks(set), Versions::Clocks(other)) => set.includes(other),
            (Versions::Newest(set), Versions::Newest(other)) => set >= other,
            _ => false,
        }
    }

    /// The context that the writer gets back for its write with this dot: what it sent plus the new
    /// write and nothing else, as far as the mode can express it.
    pub(crate) fn seen_by_writer(&self, sent: &CausalContext, dot: Dot) -> CausalContext {
        match self {
            Versions::Dotted(_) => {
                let mut seen = sent.clone();
                seen.insert(dot);
                seen
            }
            Versions::Clocks(set) => {
                set.clock_of(&dot).map_or_else(|| sent.clone(), |clock| clock.context())
            }
            Versions::Newest(_) => CausalContext::default(),
        }
    }

    /// The pairs of the sent context that truncation dropped from the clock of the new write.
    pub fn truncated(&self, sent: &CausalContext, dot: &Dot) -> Vec<Dot> {
        let Versions::Clocks(set) = self else { return Vec::new() };
        let Some(clock) = set.clock_of(dot) else { return Vec::new() };
        let pairs = sent.vector().iter().map(|(actor, counter)| Dot { actor: *actor, counter });
        pairs.filter(|pair| clock.vector.counter(&pair.actor) < pair.counter).collect()
    }

    /// Whether this put lost against a later timestamp.
    pub fn overrules(&self, put: RequestId) -> bool {
        matches!(self, Versions::Newest(set) if set.sibling.request != put)
    }

    /// A hash of the versions and their dots or clocks. The times in clocks are left out, since
    /// equal replicas may have different ones (P28).
    pub fn fingerprint(&self) -> Hash {
        match self {
            Versions::Dotted(_) | Versions::Newest(_) => wire::hash(self),
            Versions::Clocks(set) => {
                let causal = |it: &Version| (it.dot, it.sibling.clone(), it.clock.vector.clone());
                wire::hash(&set.versions.iter().map(causal).collect::<Vec<_>>())
            }
        }
    }
}

/// The values of a set.
#[derive(Clone, Debug)]
pub struct Siblings<'a> {
    of: &'a Versions,
    next: usize,
}

impl<'a> Iterator for Siblings<'a> {
    type Item = (&'a Dot, &'a Sibling);

    fn next(&mut self) -> Option<Self::Item> {
        let found = self.of.sibling(self.next)?;
        self.next += 1;
        Some(found)
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        let left = self.of.len() - self.next;
        (left, Some(left))
    }
}

impl ExactSizeIterator for Siblings<'_> {}
