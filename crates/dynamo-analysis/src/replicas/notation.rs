//! How the versions of a key are written: as the paper's vector clocks (4.4) while those order them
//! correctly, and otherwise as dots with their contexts.
//!
//! The plain clock of a dotted version counts each node's writes of the key, across restarts. It has
//! the latest write of each node that the version has seen, and the version itself.

use dynamo_core::clock::{Actor, CausalContext, Dot};
use dynamo_core::collections::Map;
use dynamo_core::{Key, NodeId, RequestId, Versions};
use dynamo_sim::View;
use dynamo_sim::trace::Trace;

use super::clocks::{Clock, ClockEntry, Clocks, Dotted};
use crate::inspect::history::{Past, born};

/// Every pair of versions is compared, so a key with more writes than this keeps its dots.
const MOST_WRITES: usize = 256;

/// The notation of one key at one simulation time.
pub struct Notation<'a> {
    clocks: Clocks<'a>,
    /// The plain clocks of dotted versions; empty if they are not used.
    plain: Map<Dot, Clock>,
    misordered: Option<[RequestId; 2]>,
}

struct Write<'a> {
    put: RequestId,
    dot: Dot,
    seen: &'a CausalContext,
    clock: Clock,
}

impl<'a> Notation<'a> {
    /// Plain clocks if they agree with the dots on every pair of versions so far.
    pub fn of(trace: &Trace, view: &'a View, key: &Key) -> Self {
        let mut notation = Notation::stored(view, key);
        let mut writes: Vec<Write<'_>> = Vec::new();
        let events = || view.dot_events.get(key).into_iter().flat_map(|events| events.iter());
        if events().count() > view.minted.get(key).map_or(0, |puts| puts.len()) {
            let births = events().filter_map(|event| born(trace, *event));
            notation.clocks.births = births.map(|(put, birth, _)| (put, birth.dot)).collect();
        }
        for event in events() {
            let Some((put, _, Past::Context(seen, dot))) = born(trace, *event) else { continue };
            if writes.iter().any(|it| it.dot == dot) {
                continue;
            }
            let new = Write { put, dot, seen, clock: plain_clock(view, &writes, seen, dot) };
            let agrees =
                |a: &Write<'_>, b: &Write<'_>| a.clock.includes(&b.clock) == a.seen.covers(&b.dot);
            let wrong = writes.iter().rfind(|old| !agrees(&new, old) || !agrees(old, &new));
            notation.misordered = wrong.map(|old| [old.put, put]);
            if wrong.is_some() || writes.len() == MOST_WRITES {
                return notation;
            }
            writes.push(new);
        }
        notation.plain = writes.into_iter().map(|it| (it.dot, it.clock)).collect();
        notation
    }

    /// What the nodes store: dotted versions keep their dots.
    pub fn stored(view: &'a View, key: &Key) -> Self {
        Notation { clocks: Clocks::of(view, key), plain: Map::new(), misordered: None }
    }

    /// The first two puts that plain clocks would order wrongly, the earlier one first.
    pub fn misordered(&self) -> Option<[RequestId; 2]> {
        self.misordered
    }

    /// The clock of the version with this dot.
    pub fn clock(&self, versions: &Versions, dot: &Dot) -> Clock {
        self.plain.get(dot).cloned().unwrap_or_else(|| self.clocks.clock(versions, dot))
    }

    /// Its dot and context, if it is written that way.
    pub fn dotted(&self, versions: &Versions, dot: &Dot) -> Option<Dotted> {
        let clock = (!self.plain.contains_key(dot)).then(|| self.clocks.clock(versions, dot))?;
        Dotted::of(&clock, versions, dot)
    }
}

fn plain_clock(view: &View, earlier: &[Write<'_>], seen: &CausalContext, dot: Dot) -> Clock {
    // For each node: how many writes it has coordinated, and the latest that was seen.
    let mut counters: Map<NodeId, (u64, u64)> = Map::new();
    let writes = earlier.iter().map(|it| (it.dot, seen.covers(&it.dot)));
    for (dot, is_seen) in writes.chain([(dot, true)]) {
        let (count, latest) = counters.entry(dot.actor.node()).or_default();
        *count += 1;
        if is_seen {
            *latest = *count;
        }
    }
    let entries =
        counters.iter().filter(|(_, (_, latest))| *latest > 0).map(|(node, (_, latest))| {
            ClockEntry {
                actor: Actor::named(*node),
                name: view.name(*node),
                counter: *latest,
                beyond: Vec::new(),
            }
        });
    Clock { entries: entries.collect(), timestamp: None }
}
