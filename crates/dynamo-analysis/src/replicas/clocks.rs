//! The clock of a version, labelled with node names (4.4).
//!
//! `n1:3` stands for the first three writes that n1 coordinated. A dotted version may have seen
//! only some of them, and then lists them: `n1:{1,3}`. So one version descends from another exactly
//! if its clock includes the other's. A node that restarts counts from 1 again, as `n1'2`.
//!
//! `[n1:2]` and `[n1:{3}]` look ordered although they are concurrent, so the page then shows a dotted
//! version as its dot and its context. See `notation.rs`.

use std::cell::RefCell;

use dynamo_core::clock::{Actor, CausalContext, Dot};
use dynamo_core::collections::{Map, Set};
use dynamo_core::versions::Mark;
use dynamo_core::{Key, NodeId, RequestId, Versioning, Versions};
use dynamo_sim::trace::Access;
use dynamo_sim::view::RequestView;
use dynamo_sim::{Time, View};

/// The most writes that are listed after a gap. A forged context can claim billions.
const MOST_LISTED: usize = 10_000;

/// The clock of one version.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clock {
    /// The entries, ordered by node; none under last-write-wins.
    pub entries: Vec<ClockEntry>,
    /// The coordinator's timestamp under last-write-wins.
    pub timestamp: Option<Time>,
}

/// The writes of one coordinator that a version includes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClockEntry {
    /// The coordinator.
    pub actor: Actor,
    /// Its display name, numbered as in transcripts if the node had earlier actors: `n1'2`.
    pub name: String,
    /// All writes up to this one are included.
    pub counter: u64,
    /// Included writes after a gap, ascending.
    pub beyond: Vec<u64>,
}

impl ClockEntry {
    /// Whether it includes every write of another entry of the same actor.
    pub fn includes(&self, other: &ClockEntry) -> bool {
        let has = |write: &u64| *write <= self.counter || self.beyond.contains(write);
        other.counter <= self.counter && other.beyond.iter().all(has)
    }
}

impl Clock {
    /// The entry of an actor.
    pub fn entry(&self, actor: &Actor) -> Option<&ClockEntry> {
        self.entries.iter().find(|entry| entry.actor == *actor)
    }

    /// Whether it equals or descends from another clock; for timestamps, whether it is not older.
    pub fn includes(&self, other: &Clock) -> bool {
        let has =
            |theirs: &ClockEntry| self.entry(&theirs.actor).is_some_and(|it| it.includes(theirs));
        self.timestamp >= other.timestamp && other.entries.iter().all(has)
    }
}

/// A dotted version: the write itself, and the writes that its client had seen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dotted {
    /// The dot, with the name of its coordinator: `n1:3`.
    pub name: String,
    dot: Dot,
    /// The clock without the dot.
    pub context: Clock,
}

impl Dotted {
    /// Splits the clock of the version with this dot. None unless the versions are dotted.
    pub fn of(clock: &Clock, versions: &Versions, dot: &Dot) -> Option<Dotted> {
        let Mark::Dot(_) = versions.mark(dot) else { return None };
        let mut context = clock.clone();
        let entry = context.entries.iter_mut().find(|it| it.actor == dot.actor)?;
        let name = format!("{}:{}", entry.name, dot.counter);
        if dot.counter <= entry.counter {
            let later = (dot.counter..entry.counter).map(|it| it + 1).take(MOST_LISTED);
            entry.beyond = later.chain(entry.beyond.iter().copied()).collect();
            entry.counter = dot.counter.saturating_sub(1);
        }
        entry.beyond.retain(|it| *it != dot.counter);
        context.entries.retain(|it| it.counter > 0 || !it.beyond.is_empty());
        Some(Dotted { name, dot: *dot, context })
    }

    /// Whether its context covers the dot of another version, which it then replaces.
    pub fn has_seen(&self, other: &Dotted) -> bool {
        let Dot { actor, counter } = &other.dot;
        self.context
            .entry(actor)
            .is_some_and(|it| *counter <= it.counter || it.beyond.contains(counter))
    }
}

/// The clock of the version with this dot in a stored set of versions of a key.
pub fn clock(view: &View, key: &Key, versions: &Versions, dot: &Dot) -> Clock {
    Clocks::of(view, key).clock(versions, dot)
}

/// The coordinator of a put whose timestamp is zero because a clock that is behind stops there.
pub fn stopped_clock(view: &View, put: RequestId) -> Option<NodeId> {
    if view.settings.config.versions != Versioning::Newest {
        return None;
    }
    let put = view.requests.get(&put)?;
    // A dot cannot have the counter zero, so that timestamp is stored as one microsecond.
    let dot = put.dot.filter(|dot| dot.counter == 1)?;
    let node = dot.actor.node();
    // At the very start of a run, a correct clock shows zero too.
    let was_behind = put.at > Time(1) || view.nodes.get(&node)?.machine.clock.drift().ahead < 0;
    was_behind.then_some(node)
}

/// What the clocks of one key have in common.
pub(crate) struct Clocks<'a> {
    view: &'a View,
    /// The stored puts of the key, oldest first.
    puts: Vec<&'a RequestView>,
    /// Their actors in order of first use, so that a name never changes.
    actors: Vec<Actor>,
    /// The clocks of dotted siblings, which are costly and the same on every replica.
    siblings: RefCell<Map<Dot, Clock>>,
    /// Every dot of every put, if some put has several. A view records only the last one.
    pub(super) births: Vec<(RequestId, Dot)>,
}

impl<'a> Clocks<'a> {
    pub(crate) fn of(view: &'a View, key: &Key) -> Self {
        let (mut puts, mut actors) = (Vec::new(), Vec::new());
        for put in view.minted.get(key).map_or(&[][..], |puts| puts) {
            let Some(put) = view.requests.get(put) else { continue };
            puts.push(&**put);
            actors.extend(put.dot.map(|dot| dot.actor).filter(|it| !actors.contains(it)));
        }
        Clocks { view, puts, actors, siblings: RefCell::default(), births: Vec::new() }
    }

    pub(crate) fn clock(&self, versions: &Versions, dot: &Dot) -> Clock {
        match versions.mark(dot) {
            Mark::Stamp(dot) => Clock { entries: Vec::new(), timestamp: Some(Time(dot.counter)) },
            Mark::Clock(clock) => self.labelled(&clock.clone().into(), &[]),
            Mark::Dot(_) if versions.siblings().len() == 1 => {
                self.labelled(versions.context(), &[])
            }
            Mark::Dot(dot) => {
                let compute = || self.labelled(versions.context(), &self.unseen(versions, dot));
                self.siblings.borrow_mut().entry(*dot).or_insert_with(compute).clone()
            }
        }
    }

    /// Dotted siblings share one context. One of them has seen all of it, except for the other
    /// siblings and the puts that it did not replace, directly or transitively.
    fn unseen(&self, versions: &Versions, dot: &Dot) -> Vec<Dot> {
        let own = versions.siblings().filter(|(it, _)| *it == dot);
        let mut open: Set<RequestId> = own.map(|(_, sibling)| sibling.request).collect();
        let mut unseen: Vec<Dot> =
            versions.siblings().map(|(it, _)| *it).filter(|it| it != dot).collect();
        for put in self.puts.iter().rev() {
            match &put.started.access {
                Access::Put { replaces, .. } if open.contains(&put.started.request) => {
                    open.extend(replaces.iter().copied());
                }
                _ => unseen.extend(put.dot),
            }
        }
        unseen.extend(self.births.iter().filter(|(put, _)| !open.contains(put)).map(|it| it.1));
        unseen
    }

    fn labelled(&self, context: &CausalContext, unseen: &[Dot]) -> Clock {
        let mut entries: Vec<ClockEntry> = Vec::new();
        // A view records only the last dot of a retried put, so an actor may be missing.
        let mut actors = self.actors.clone();
        actors.extend(context.actors().into_iter().filter(|it| !self.actors.contains(it)));
        for (index, actor) in actors.iter().enumerate().filter(|(_, it)| context.highest(it) > 0) {
            let earlier = actors[..index].iter().filter(|it| it.node() == actor.node()).count();
            let own = |dot: Dot| (dot.actor == *actor).then_some(dot.counter);
            let gaps: Set<u64> = unseen.iter().copied().filter_map(own).collect();
            let contiguous = context.vector().counter(actor);
            let counter = gaps.iter().fold(contiguous, |least, gap| least.min(gap - 1));
            let after_gap = (counter..contiguous).map(|it| it + 1).take(MOST_LISTED);
            let later = after_gap.chain(context.loose().copied().filter_map(own));
            let beyond: Vec<u64> = later.filter(|it| !gaps.contains(it)).collect();
            if counter == 0 && beyond.is_empty() {
                continue;
            }
            let name = self.view.name(actor.node());
            let entry = ClockEntry {
                actor: *actor,
                name: if earlier == 0 { name } else { format!("{name}'{}", earlier + 1) },
                counter,
                beyond,
            };
            entries.push(entry);
        }
        entries.sort_by_cached_key(|it| it.actor.node());
        Clock { entries, timestamp: None }
    }
}
