//! The disk operations, with the rules for dots, retries and contexts. Every engine uses them.
//!
//! An operation writes at most once, after all its reads, so it is atomic if that write is.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use core::ops::Bound;

use super::{Operation, Outcome, Removal, Slot, Store};
use crate::clock::{Actor, CausalContext};
use crate::id::{Boot, Key, NodeId};
use crate::membership::History;
use crate::shared::Shared;
use crate::time::LocalTime;
use crate::versions::{Sibling, Versioning, Versions};
use crate::wire::{BadContext, Hash};

/// What the rules need from an engine. It is typed, so that simulated disks need not serialize.
pub(crate) trait Slots {
    type Error;

    fn load(&self, slot: &Slot) -> Result<Option<Versions>, Self::Error>;

    /// Replaces the versions of a slot, or empties it.
    fn save(&mut self, slot: &Slot, content: Option<&Versions>) -> Result<(), Self::Error>;

    /// The occupied slots from this bound on, in order.
    fn range(&self, from: Bound<&Slot>) -> impl Iterator<Item = Result<Slot, Self::Error>>;

    /// The slots that hold a hint of this key, in order.
    fn hints_of(&self, key: &Key) -> impl Iterator<Item = Result<Slot, Self::Error>>;

    fn save_history(&mut self, history: &History) -> Result<(), Self::Error>;

    /// Empties the write buffer, and returns the number of slots that it held.
    fn flush(&mut self) -> u32;
}

/// The state that one process keeps above its slots.
#[derive(Clone, Debug)]
pub(crate) struct Rules {
    boot: Boot,
    /// For every key that this process wrote: the creation, and the last counter that it issued.
    issued: BTreeMap<Key, (u32, u64)>,
    creations: u32,
    versioning: Versioning,
    clock_pairs: u16,
    /// The membership history that was saved last.
    pub(crate) history: Option<Shared<History>>,
}

impl Rules {
    pub(crate) fn new(versioning: Versioning, clock_pairs: u16, boot: Boot) -> Self {
        Rules {
            boot,
            issued: BTreeMap::default(),
            creations: 0,
            versioning,
            clock_pairs,
            history: None,
        }
    }

    /// The rules for the next process of the node.
    pub(super) fn restarted(self, boot: Boot) -> Self {
        Rules { boot, issued: BTreeMap::default(), creations: 0, ..self }
    }

    pub(crate) fn apply<S: Slots>(
        &mut self,
        slots: &mut S,
        now: LocalTime,
        operation: &Operation,
    ) -> Result<Outcome, S::Error> {
        match operation {
            Operation::Update { slot, context, value, request } => {
                let sibling = Sibling { value: value.clone(), request: *request };
                self.update(slots, now, slot, context, sibling)
            }
            Operation::Merge { slot, versions } => merge(slots, slot, versions),
            Operation::Read { key } => read(slots, key).map(Outcome::Read),
            Operation::Examine { key } => examine(slots, key),
            Operation::ScanHints { after, limit } => {
                let first = first_hint();
                scan(slots, after.as_ref().map_or(Bound::Included(&first), Bound::Excluded), *limit)
            }
            Operation::ScanAll { after, limit } => {
                scan(slots, after.as_ref().map_or(Bound::Unbounded, Bound::Excluded), *limit)
            }
            Operation::Keep { history } => {
                slots.save_history(history)?;
                self.history = Some(history.clone());
                Ok(Outcome::Kept)
            }
            Operation::Remove { slot, expected, .. } => {
                remove(slots, slot, *expected).map(Outcome::Removal)
            }
            Operation::ReadSlot { slot } => {
                Ok(Outcome::Read(slots.load(slot)?.unwrap_or_default()))
            }
            Operation::ScanKeys { after, limit } => scan_keys(slots, after.as_ref(), *limit),
            Operation::Sync => Ok(Outcome::Synced { entries: slots.flush() }),
        }
    }

    fn update<S: Slots>(
        &mut self,
        slots: &mut S,
        now: LocalTime,
        slot: &Slot,
        context: &CausalContext,
        sibling: Sibling,
    ) -> Result<Outcome, S::Error> {
        let mut versions = slots.load(slot)?.unwrap_or_default();
        if let Some(dot) = versions.dot_of(sibling.request) {
            return Ok(Outcome::Updated { dot, versions });
        }
        if self.is_ahead(context, &slot.key) || is_beyond(context, versions.context()) {
            return Ok(Outcome::Rejected(BadContext::Ahead));
        }
        let before = versions.clone();
        let named = Actor::named(self.boot.node);
        let dot = match self.versioning {
            Versioning::Dotted => {
                let actor = self.actor_for(&slot.key, &versions);
                let dot = versions.write(context, actor, sibling);
                self.issued.insert(slot.key.clone(), (actor.creation, dot.counter));
                dot
            }
            Versioning::Clocks => {
                versions.write_clock(context, named, sibling, now, self.clock_pairs.into())
            }
            Versioning::Newest => versions.write_stamped(named, sibling, now),
        };
        if versions != before {
            slots.save(slot, Some(&versions))?;
        }
        Ok(Outcome::Updated { dot, versions })
    }

    /// Whether a context names dots of this process that it has not issued.
    fn is_ahead(&self, context: &CausalContext, key: &Key) -> bool {
        let (current, counter) = self.issued.get(key).copied().unwrap_or((0, 0));
        context.actors().iter().any(|actor| {
            let newest = actor.creation == current && context.highest(actor) > counter;
            actor.boot == self.boot && (newest || actor.creation > self.creations)
        })
    }

    /// The actor for a write. If the key is not found, or is older than what this process has
    /// issued for it, a new actor begins. The old one would repeat its counters (P10, P11).
    fn actor_for(&mut self, key: &Key, versions: &Versions) -> Actor {
        if let Some((creation, counter)) = self.issued.get(key) {
            let actor = Actor { boot: self.boot, creation: *creation };
            if versions.context().highest(&actor) == *counter {
                return actor;
            }
        }
        self.creations += 1;
        Actor { boot: self.boot, creation: self.creations }
    }
}

/// A context may name up to this many writes more than the disk knows of. Real nodes never make so
/// many, and counters never run out by it.
const MAX_LEAD: u64 = u32::MAX as u64;

/// Whether a client forged the context: it names far more writes than any node can have made.
fn is_beyond(context: &CausalContext, known: &CausalContext) -> bool {
    let loose = context.loose().map(|dot| (&dot.actor, dot.counter));
    let mut large = context.vector().iter().chain(loose).filter(|(_, it)| *it > MAX_LEAD);
    large.any(|(actor, counter)| counter.saturating_sub(known.highest(actor)) > MAX_LEAD)
}

fn main_slot(key: &Key) -> Slot {
    Slot { store: Store::Main, key: key.clone() }
}

/// The lowest slot that can hold a hint. Hints are sorted after the main store.
pub(super) fn first_hint() -> Slot {
    Slot { store: Store::Hints(NodeId(0)), key: Key::default() }
}

fn merge<S: Slots>(slots: &mut S, slot: &Slot, incoming: &Versions) -> Result<Outcome, S::Error> {
    let mut versions = slots.load(slot)?.unwrap_or_default();
    let changed = !versions.includes(incoming);
    if changed {
        versions.merge(incoming);
        slots.save(slot, Some(&versions))?;
    }
    Ok(Outcome::Merged { versions, changed })
}

fn read<S: Slots>(slots: &S, key: &Key) -> Result<Versions, S::Error> {
    let mut all = slots.load(&main_slot(key))?.unwrap_or_default();
    for slot in slots.hints_of(key) {
        if let Some(versions) = slots.load(&slot?)? {
            all.merge(&versions);
        }
    }
    Ok(all)
}

fn examine<S: Slots>(slots: &S, key: &Key) -> Result<Outcome, S::Error> {
    let own = slots.load(&main_slot(key))?.map(|versions| versions.fingerprint());
    let hinted = slots.hints_of(key).next().transpose()?.is_some();
    Ok(Outcome::Examined { own, hinted })
}

fn scan<S: Slots>(slots: &S, from: Bound<&Slot>, limit: u16) -> Result<Outcome, S::Error> {
    let mut found = Vec::new();
    let mut range = slots.range(from);
    for slot in range.by_ref().take(limit.into()) {
        let slot = slot?;
        if let Some(versions) = slots.load(&slot)? {
            found.push((slot, versions));
        }
    }
    Ok(Outcome::Hints { found, more: range.next().transpose()?.is_some() })
}

fn scan_keys<S: Slots>(slots: &S, after: Option<&Key>, limit: u16) -> Result<Outcome, S::Error> {
    let (mut found, mut tombstones) = (Vec::new(), Vec::new());
    let after = after.map(main_slot);
    let mut range = slots
        .range(after.as_ref().map_or(Bound::Unbounded, Bound::Excluded))
        .take_while(|slot| !matches!(slot, Ok(Slot { store: Store::Hints(_), .. })));
    for slot in range.by_ref().take(limit.into()) {
        let slot = slot?;
        if let Some(versions) = slots.load(&slot)? {
            let hash = versions.fingerprint();
            if versions.is_deleted() {
                tombstones.push((slot.key.clone(), hash));
            }
            found.push((slot.key, hash));
        }
    }
    Ok(Outcome::Keys { found, tombstones, more: range.next().transpose()?.is_some() })
}

fn remove<S: Slots>(slots: &mut S, slot: &Slot, expected: Hash) -> Result<Removal, S::Error> {
    Ok(match slots.load(slot)? {
        None => Removal::Absent,
        Some(versions) if versions.fingerprint() == expected => {
            slots.save(slot, None)?;
            Removal::Removed
        }
        Some(_) => Removal::Changed,
    })
}
