//! Vector clocks, their comparison, and causal contexts (paper 4.4).
//!
//! A plain [`VectorClock`] means "all events of this actor up to here". It cannot mean "the first
//! and the third, but not the second". A client knows just that after two puts of its own, if
//! another client wrote between them. A [`CausalContext`] can say it: it is a vector clock plus a
//! dot cloud.

use serde::{Deserialize, Deserializer, Serialize};

use crate::collections::{Map, Set, read_map};
use crate::id::{Boot, NodeId};
use crate::time::LocalTime;

/// The issuer of dots: a process of a node, and the number of the key that it created.
///
/// The name of the node is not enough. A node that lost its disk, was restored from a backup or
/// created a key again must never repeat a dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Actor {
    /// The process.
    pub boot: Boot,
    /// Counts the keys that this process created, from 1. Each actor writes one key only.
    pub creation: u32,
}

impl Actor {
    /// The actor of a plain vector clock or a timestamp: the node alone, without its process.
    pub fn named(node: NodeId) -> Self {
        Actor { boot: Boot { node, nonce: 0 }, creation: 0 }
    }

    /// The node.
    pub fn node(&self) -> NodeId {
        self.boot.node
    }
}

/// The name of one write: its actor, and the actor's number for it, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Dot {
    /// The issuer.
    pub actor: Actor,
    /// The number of the write among those of this actor.
    pub counter: u64,
}

/// How two clocks compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Causality {
    /// Both have the same events.
    Equal,
    /// The right one descends from the left one.
    Before,
    /// The left one descends from the right one.
    After,
    /// Each has an event that the other lacks.
    Concurrent,
}

impl Causality {
    fn of(left_within_right: bool, right_within_left: bool) -> Self {
        match (left_within_right, right_within_left) {
            (true, true) => Causality::Equal,
            (true, false) => Causality::Before,
            (false, true) => Causality::After,
            (false, false) => Causality::Concurrent,
        }
    }
}

/// For every actor, how many of its events are known, without gaps (paper 4.4).
///
/// ```
/// use dynamo_core::NodeId;
/// use dynamo_core::clock::{Actor, Causality, VectorClock};
///
/// let [x, y] = [1, 2].map(|node| Actor::named(NodeId(node)));
/// let older = VectorClock::from_iter([(x, 2)]);
/// let newer = VectorClock::from_iter([(x, 2), (y, 1)]);
/// assert_eq!(older.compare(&newer), Causality::Before);
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct VectorClock {
    // Invariant: no counter is 0.
    #[serde(deserialize_with = "read_counters")]
    counters: Map<Actor, u64>,
}

impl FromIterator<(Actor, u64)> for VectorClock {
    /// If an actor occurs twice, the higher counter wins.
    fn from_iter<I: IntoIterator<Item = (Actor, u64)>>(pairs: I) -> Self {
        let mut clock = VectorClock::default();
        pairs.into_iter().for_each(|(actor, counter)| clock.raise(actor, counter));
        clock
    }
}

/// Drops counters of 0, which only untrusted bytes contain.
fn read_counters<'de, D: Deserializer<'de>>(reader: D) -> Result<Map<Actor, u64>, D::Error> {
    let mut counters = read_map(reader)?;
    counters.retain(|_, counter| *counter > 0);
    Ok(counters)
}

impl VectorClock {
    /// The number of known events of this actor.
    pub fn counter(&self, actor: &Actor) -> u64 {
        self.counters.get(actor).copied().unwrap_or(0)
    }

    /// Adds all events of this actor up to `counter`.
    pub fn raise(&mut self, actor: Actor, counter: u64) {
        if counter > self.counter(&actor) {
            self.counters.insert(actor, counter);
        }
    }

    /// Removes an actor, to truncate the clock (4.4).
    pub fn forget(&mut self, actor: &Actor) {
        self.counters.remove(actor);
    }

    /// Every known actor with its counter, in the order of actors.
    pub fn iter(&self) -> impl Iterator<Item = (&Actor, u64)> {
        self.counters.iter().map(|(actor, counter)| (actor, *counter))
    }

    /// The number of known actors.
    pub fn len(&self) -> usize {
        self.counters.len()
    }

    /// Whether the clock is empty.
    pub fn is_empty(&self) -> bool {
        self.counters.is_empty()
    }

    /// Whether the other clock has every event of this one. Both are sorted by actor, so one pass
    /// is enough.
    fn is_within(&self, other: &VectorClock) -> bool {
        let mut theirs = other.iter();
        self.iter().all(|(actor, counter)| {
            let next = theirs.find(|(it, _)| *it >= actor);
            next.is_some_and(|(it, most)| it == actor && counter <= most)
        })
    }

    /// Compares two clocks as the paper does.
    pub fn compare(&self, other: &VectorClock) -> Causality {
        Causality::of(self.is_within(other), other.is_within(self))
    }
}

/// When each node last updated an item, by its own clock. Only truncation reads it (4.4).
pub(crate) type Times = Map<Actor, LocalTime>;

/// All events that are known to have happened to a key: a vector clock plus the dots beyond its
/// gaps, the dot cloud.
///
/// ```
/// use dynamo_core::NodeId;
/// use dynamo_core::clock::{Actor, CausalContext, Dot};
///
/// let actor = Actor::named(NodeId(1));
/// let dot = |counter| Dot { actor, counter };
/// let seen = CausalContext::from_iter([dot(1), dot(3)]);
/// assert!(seen.covers(&dot(3)) && !seen.covers(&dot(2)));
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Encoded")]
pub struct CausalContext {
    vector: VectorClock,
    // Invariant: no dot here is within the vector or directly follows it, so equal sets are equal
    // values.
    loose: Set<Dot>,
    /// The update times of a plain vector clock. They are part of a client's context, and of no
    /// other encoding.
    // Invariant: it names only actors of the vector.
    #[serde(skip)]
    times: Times,
}

/// A context as it is encoded. Untrusted bytes may break its invariants.
#[derive(Deserialize)]
struct Encoded {
    vector: VectorClock,
    loose: Set<Dot>,
}

impl From<Encoded> for CausalContext {
    fn from(Encoded { vector, loose }: Encoded) -> Self {
        let mut context = CausalContext { vector, loose, times: Times::new() };
        context.compact();
        context
    }
}

impl From<VectorClock> for CausalContext {
    fn from(vector: VectorClock) -> Self {
        CausalContext { vector, loose: Set::new(), times: Times::new() }
    }
}

impl FromIterator<Dot> for CausalContext {
    fn from_iter<I: IntoIterator<Item = Dot>>(dots: I) -> Self {
        let mut context = CausalContext::new();
        dots.into_iter().for_each(|dot| context.insert(dot));
        context
    }
}

impl CausalContext {
    /// The empty context.
    pub const fn new() -> Self {
        let vector = VectorClock { counters: Map::new() };
        CausalContext { vector, loose: Set::new(), times: Times::new() }
    }

    /// This context with the given update times. Times of actors that the vector lacks are dropped.
    pub(crate) fn with_times(mut self, times: Times) -> Self {
        self.times = times;
        let vector = &self.vector;
        self.times.retain(|actor, _| vector.counter(actor) > 0);
        self
    }

    /// When the pairs of the vector were last updated, where that is known.
    pub(crate) fn times(&self) -> &Times {
        &self.times
    }

    /// Whether the context has this event.
    pub fn covers(&self, dot: &Dot) -> bool {
        dot.counter <= self.vector.counter(&dot.actor) || self.loose.contains(dot)
    }

    /// Whether the context has every event of `other`.
    pub fn includes(&self, other: &CausalContext) -> bool {
        // A single dot never directly follows the vector, so it cannot help to cover another
        // vector.
        other.vector.is_within(&self.vector) && other.loose.iter().all(|dot| self.covers(dot))
    }

    /// Adds an event.
    pub fn insert(&mut self, dot: Dot) {
        if !self.covers(&dot) {
            self.loose.insert(dot);
            self.compact();
        }
    }

    /// Adds every event of `other`.
    pub fn absorb(&mut self, other: &CausalContext) {
        for (actor, counter) in other.vector.iter() {
            self.vector.raise(*actor, counter);
        }
        for (actor, time) in other.times.iter() {
            let latest = self.times.entry(*actor).or_insert(*time);
            *latest = (*latest).max(*time);
        }
        self.loose.extend(other.loose.iter().copied());
        self.compact();
    }

    fn compact(&mut self) {
        // Dots are sorted by actor and counter, so one pass closes every gap that can be closed.
        let vector = &mut self.vector;
        self.loose.retain(|dot| {
            let next = vector.counter(&dot.actor).saturating_add(1);
            if dot.counter == next {
                vector.raise(dot.actor, dot.counter);
            }
            dot.counter > next
        });
    }

    /// The highest known counter of this actor, gaps or not; 0 if there is none.
    pub fn highest(&self, actor: &Actor) -> u64 {
        let of_actor = self.loose.iter().filter(|dot| dot.actor == *actor);
        let loose = of_actor.map(|dot| dot.counter).max().unwrap_or(0);
        loose.max(self.vector.counter(actor))
    }

    /// Every actor with a known event, in order.
    pub fn actors(&self) -> Set<Actor> {
        let vector = self.vector.iter().map(|(actor, _)| *actor);
        vector.chain(self.loose.iter().map(|dot| dot.actor)).collect()
    }

    /// The part without gaps.
    pub fn vector(&self) -> &VectorClock {
        &self.vector
    }

    /// The dot cloud: the events beyond a gap, in order.
    pub fn loose(&self) -> impl Iterator<Item = &Dot> {
        self.loose.iter()
    }

    /// Whether the context is empty.
    pub fn is_empty(&self) -> bool {
        self.vector.is_empty() && self.loose.is_empty()
    }

    /// Compares two contexts.
    pub fn compare(&self, other: &CausalContext) -> Causality {
        Causality::of(other.includes(self), self.includes(other))
    }
}

#[cfg(test)]
pub(crate) mod tests;
