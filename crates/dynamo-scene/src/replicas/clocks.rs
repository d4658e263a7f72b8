//! The clock of a version, labelled with node names (4.4).
//!
//! `n1:3` stands for the first three writes that n1 coordinated. A dotted version may have seen
//! only some of them, and then lists them: `n1:{1,3}`. So one version descends from another exactly
//! if its clock includes the other's. A node that restarts counts from 1 again, as `n1'2`.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;

use dynamo_core::collections::Set;
use dynamo_core::versions::Mark;
use dynamo_core::{Actor, CausalContext, Dot, Key, RequestId, Versions};
use dynamo_sim::trace::Access;
use dynamo_sim::view::RequestView;
use dynamo_sim::{Time, View};
use dynamo_words as say;

use crate::words::instant;

/// The clock of one version. It displays as `[n1:2, n3:1]`, or as a timestamp.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clock {
    /// The entries, ordered by node; none under last-write-wins.
    pub entries: Vec<Entry>,
    /// The coordinator's timestamp under last-write-wins.
    pub timestamp: Option<Time>,
}

/// The writes of one coordinator that a version includes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The coordinator.
    pub actor: Actor,
    /// Its display name, numbered as in transcripts if the node had earlier actors: `n1'2`.
    pub name: String,
    /// All writes up to this one are included.
    pub counter: u64,
    /// Included writes after a gap, ascending.
    pub beyond: Vec<u64>,
}

impl Entry {
    /// The included writes: `2`, or `{1–3,5}` if there is a gap.
    pub fn events(&self) -> String {
        let start = match self.counter {
            counter if self.beyond.is_empty() => return counter.to_string(),
            0 => String::new(),
            1 => "1,".into(),
            counter => format!("1–{counter},"),
        };
        let beyond: Vec<String> = self.beyond.iter().map(u64::to_string).collect();
        format!("{{{start}{}}}", beyond.join(","))
    }

    /// Whether it includes every write of another entry of the same actor.
    pub fn includes(&self, other: &Entry) -> bool {
        let has = |write: &u64| *write <= self.counter || self.beyond.contains(write);
        other.counter <= self.counter && other.beyond.iter().all(has)
    }
}

impl Clock {
    /// The entry of an actor.
    pub fn entry(&self, actor: &Actor) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.actor == *actor)
    }

    /// Whether it equals or descends from another clock; for timestamps, whether it is not older.
    pub fn includes(&self, other: &Clock) -> bool {
        let has = |theirs: &Entry| self.entry(&theirs.actor).is_some_and(|it| it.includes(theirs));
        self.timestamp >= other.timestamp && other.entries.iter().all(has)
    }
}

impl fmt::Display for Clock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(time) = self.timestamp {
            return f.write_str(&say::ring_label::timestamp(instant(time)));
        }
        let entry = |entry: &Entry| format!("{}:{}", entry.name, entry.events());
        write!(f, "[{}]", self.entries.iter().map(entry).collect::<Vec<_>>().join(", "))
    }
}

/// The clock of the version with this dot in a stored set of versions of a key.
pub fn clock(view: &View, key: &Key, versions: &Versions, dot: &Dot) -> Clock {
    Clocks::of(view, key).clock(versions, dot)
}

/// What the clocks of one key have in common.
pub(crate) struct Clocks<'a> {
    view: &'a View,
    /// The stored puts of the key, oldest first.
    puts: Vec<&'a RequestView>,
    /// Their actors in order of first use, so that a name never changes.
    actors: Vec<Actor>,
}

impl<'a> Clocks<'a> {
    pub fn of(view: &'a View, key: &Key) -> Self {
        let (mut puts, mut actors) = (Vec::new(), Vec::new());
        for put in view.minted.get(key).map_or(&[][..], |puts| puts) {
            let Some(put) = view.requests.get(put) else { continue };
            puts.push(&**put);
            actors.extend(put.dot.map(|dot| dot.actor).filter(|it| !actors.contains(it)));
        }
        Clocks { view, puts, actors }
    }

    pub fn clock(&self, versions: &Versions, dot: &Dot) -> Clock {
        match versions.mark(dot) {
            Mark::Stamp(dot) => Clock { entries: Vec::new(), timestamp: Some(Time(dot.counter)) },
            Mark::Clock(clock) => self.labelled(&clock.clone().into()),
            Mark::Dot(_) if versions.siblings().len() == 1 => self.labelled(versions.context()),
            Mark::Dot(dot) => self.labelled(&self.ancestry(versions, dot)),
        }
    }

    /// Dotted siblings share one context. The part of it that belongs to one of them is its dot and
    /// the dots of the puts that it replaced, transitively.
    fn ancestry(&self, versions: &Versions, dot: &Dot) -> CausalContext {
        let own = versions.siblings().filter(|(it, _)| *it == dot);
        let mut open: Set<RequestId> = own.map(|(_, sibling)| sibling.request).collect();
        let is_replaced = |dot: &Dot| {
            versions.context().covers(dot) && versions.siblings().all(|(it, _)| it != dot)
        };
        let mut dots = Vec::from([*dot]);
        for put in self.puts.iter().rev() {
            if let Access::Put { replaces, .. } = &put.started.access
                && open.remove(&put.started.request)
            {
                open.extend(replaces.iter().copied());
                dots.extend(put.dot.filter(is_replaced));
            }
        }
        dots.into_iter().rev().collect()
    }

    fn labelled(&self, context: &CausalContext) -> Clock {
        let mut entries: Vec<Entry> = Vec::new();
        // A view records only the last dot of a retried put, so an actor may be missing.
        let mut actors = self.actors.clone();
        actors.extend(context.actors().into_iter().filter(|it| !self.actors.contains(it)));
        for (index, actor) in actors.iter().enumerate().filter(|(_, it)| context.highest(it) > 0) {
            let earlier = actors[..index].iter().filter(|it| it.node() == actor.node()).count();
            let beyond = context.loose().filter(|dot| dot.actor == *actor);
            let name = self.view.name(actor.node());
            let entry = Entry {
                actor: *actor,
                name: if earlier == 0 { name } else { format!("{name}'{}", earlier + 1) },
                counter: context.vector().counter(actor),
                beyond: beyond.map(|dot| dot.counter).collect(),
            };
            entries.insert(entries.partition_point(|it| it.actor.node() <= actor.node()), entry);
        }
        Clock { entries, timestamp: None }
    }
}
