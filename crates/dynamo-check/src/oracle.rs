//! The test oracle: what really happened in a run, which no node knows. It follows what clients
//! asked for and what every disk holds.

mod puts;
mod reads;
mod witnessed;

use dynamo_core::clock::{CausalContext, Dot, VectorClock};
use dynamo_core::collections::{Map, Set};
use dynamo_core::storage::Removal;
use dynamo_core::versions::Mark;
use dynamo_core::{Key, NodeId, Operation, Outcome, RequestId, Shared, Slot, Store, Versions};
use dynamo_sim::links::Links;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::ContextChoice;
use dynamo_sim::trace::{Access, DiskFault, Ended, EventId, Record, Started};
use dynamo_sim::{Command, Time, TraceEvent};

use crate::by_request::ByRequest;
use puts::Stamp;
pub(crate) use puts::{Overruled, PutSet, Puts, puts_in, set_of};
pub use reads::Read;
pub(crate) use reads::{Ack, writers};
pub(crate) use witnessed::Witnessed;

/// A place that holds a key: one of the stores of a node.
pub type Place = (NodeId, Store);

/// Why a place holds something else.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoreCause {
    /// It took in a write.
    Write,
    /// The node removed what it held.
    Removal,
    /// The node erased a tombstone for good.
    Erasure,
    /// A disk fault.
    Fault(DiskFault),
}

/// A place holds something else of a key.
#[derive(Clone, Debug)]
pub struct StoreChange {
    /// The place.
    pub place: Place,
    /// The key.
    pub key: Key,
    /// The puts that it held before, and those that were offered to it.
    pub offered: Set<RequestId>,
    /// The puts that it holds now.
    pub held: Set<RequestId>,
    /// Why.
    pub cause: StoreCause,
    /// Dots of puts with two dots that were held before or offered, and are not held now.
    pub dropped: Vec<(Dot, RequestId)>,
}

/// A coordinator has given a put a plain vector clock or a timestamp.
#[derive(Clone, Debug)]
pub(crate) struct Written {
    pub(crate) put: RequestId,
    pub(crate) dot: Dot,
    pub(crate) scheme: Scheme,
}

#[derive(Clone, Debug)]
pub(crate) enum Scheme {
    Clock {
        clock: VectorClock,
        /// What the client sent.
        context: CausalContext,
        /// The coordinator's highest counter in the versions that it held.
        counter: u64,
    },
    Timestamp {
        /// Whether it is the true time, or the script has set the coordinator's clock.
        is_possible: bool,
    },
}

/// What an operation offers to a place.
#[derive(Clone, Copy, Debug)]
enum Offered<'a> {
    Put(RequestId),
    Versions(Option<&'a Versions>),
}

/// What a place holds of a key.
#[derive(Clone, Debug)]
struct Held {
    versions: Versions,
    /// The puts among them. Checks ask for these far more often than they change.
    puts: Shared<Set<RequestId>>,
}

/// What really happened so far.
#[derive(Clone, Debug, Default)]
pub struct Oracle {
    /// The puts, and which had seen which.
    pub puts: Puts,
    /// The operations of clients, as they began.
    operations: ByRequest<Shared<Started>>,
    /// What disks were asked and have not completed.
    asked: Map<EventId, (NodeId, Operation, Time)>,
    contents: Map<Key, Map<Place, Held>>,
    ignored: Option<StoreChange>,
    /// The versions without dots that the last event created.
    pub(crate) written: Vec<Written>,
    acks: Map<Key, Shared<Vec<Ack>>>,
    /// For each open read, how many writes of its key were acknowledged before it began.
    open_reads: Map<RequestId, usize>,
    /// The read that the last event ended, and how many writes of its key were acknowledged before
    /// it began.
    ended_read: Option<(RequestId, usize)>,
    /// The nodes whose clocks the script has set.
    skewed: Set<NodeId>,
    links: Links,
    now: Time,
    event: u32,
}

impl Oracle {
    /// Takes the next event; returns what it changed on disks.
    pub fn see(&mut self, id: EventId, record: &Record) -> Vec<StoreChange> {
        (self.ignored, self.ended_read, self.now) = (None, None, record.moment.time);
        self.event = id.0;
        self.written.clear();
        match &record.event {
            TraceEvent::CommandApplied {
                command: Command::Machine(node, MachineFault::Clock(_)),
                ..
            } => {
                self.skewed.insert(*node);
            }
            TraceEvent::CommandApplied { command, .. } => self.links.apply(command),
            TraceEvent::OperationStarted(started) => {
                self.operations.insert(started.request, Shared::new(started.clone()));
                if let Access::Put { value, replaces, context, .. } = &started.access {
                    self.puts.begin(id, started.request, &started.key, replaces, value.is_none());
                    if *context == ContextChoice::Forged {
                        self.puts.forge(started.request);
                    }
                } else {
                    self.open_reads.insert(started.request, self.acks(&started.key).len());
                }
            }
            // Without checksums, a flipped bit can turn the reply to a get into that of a put.
            TraceEvent::OperationEnded { request, ended: Ended::Stored }
                if !self.open_reads.contains_key(request) =>
            {
                self.puts.acknowledge(id, *request);
                if let Some(started) = self.operations.get(request) {
                    let is_delete = matches!(started.access, Access::Put { value: None, .. });
                    let acks = Shared::make_mut(self.acks.entry(started.key.clone()).or_default());
                    acks.push(Ack { write: *request, time: self.now, is_delete });
                }
            }
            TraceEvent::OperationEnded { request, .. } => {
                self.ended_read = self.open_reads.remove(request).map(|acks| (*request, acks));
            }
            TraceEvent::DiskAsked { node, operation, .. } => {
                self.asked.insert(id, (*node, operation.clone(), self.now));
            }
            TraceEvent::DiskCompleted { asked, outcome, .. } => {
                if let Some((node, operation, since)) = self.asked.remove(asked) {
                    return self.complete(node, operation, since, outcome).into_iter().collect();
                }
            }
            TraceEvent::NodeStarted { boot } => {
                self.asked.retain(|_, (node, ..)| *node != boot.node);
            }
            TraceEvent::DiskChanged { node, fault, slots } => {
                let changes = slots.iter().filter_map(|(slot, now)| {
                    let cause = match fault {
                        DiskFault::Finished => self.finish(*node, slot, now.as_ref()),
                        DiskFault::BufferLost
                        | DiskFault::Wiped
                        | DiskFault::Rotten
                        | DiskFault::Restored
                        | DiskFault::Outdated => StoreCause::Fault(*fault),
                    };
                    let (place, offered) = ((*node, slot.store), Offered::Versions(now.as_ref()));
                    self.change(place, slot.key.clone(), offered, now.as_ref(), cause)
                });
                return changes.collect();
            }
            _ => {}
        }
        Vec::new()
    }

    fn complete(
        &mut self,
        node: NodeId,
        operation: Operation,
        since: Time,
        outcome: &Outcome,
    ) -> Option<StoreChange> {
        let (slot, offered, now, cause) = match (&operation, outcome) {
            (
                Operation::Update { slot, request, context, .. },
                Outcome::Updated { dot, versions },
            ) => {
                self.store((node, slot), since, *request, *dot, context.clone(), versions);
                (slot, Offered::Put(*request), Some(versions), StoreCause::Write)
            }
            (Operation::Merge { slot, versions }, Outcome::Merged { versions: now, .. }) => {
                (slot, Offered::Versions(Some(versions)), Some(now), StoreCause::Write)
            }
            (Operation::Remove { slot, for_good, .. }, Outcome::Removal(Removal::Removed)) => {
                let cause = self.remove(node, &slot.key, *for_good);
                (slot, Offered::Versions(None), None, cause)
            }
            _ => return None,
        };
        self.change((node, slot.store), slot.key.clone(), offered, now, cause)
    }

    /// A coordinator gives a put a dot, and holds these versions afterwards. It asked its disk at
    /// the time `since`.
    fn store(
        &mut self,
        (node, slot): (NodeId, &Slot),
        since: Time,
        put: RequestId,
        dot: Dot,
        context: CausalContext,
        now: &Versions,
    ) {
        let (key, is_new) = (&slot.key, !self.puts.has_dot(put, dot));
        if let (Mark::Clock(clock), true) = (now.mark(&dot), is_new) {
            let held = self.at(key, &(node, slot.store));
            let counter = held.map_or(0, |it| it.context().highest(&dot.actor));
            let scheme = Scheme::Clock { clock: clock.clone(), context: context.clone(), counter };
            self.written.push(Written { put, dot, scheme });
        }
        if matches!(now, Versions::Newest(_)) && is_new {
            let is_exact = (since.as_micros()..=self.now.as_micros().max(1)).contains(&dot.counter);
            let is_skewed = !is_exact && self.skewed.contains(&node);
            let scheme = Scheme::Timestamp { is_possible: is_exact || is_skewed };
            self.written.push(Written { put, dot, scheme });
            let (cuts, here) = (&self.links.cuts, dot.actor.node().into());
            let places = self.contents.get(key);
            let hidden = |other| {
                let holders =
                    places.into_iter().flatten().filter(|(_, it)| it.puts.contains(&other));
                let mut holders = holders.map(|((node, _), _)| *node);
                let is_cut = |it: NodeId| {
                    cuts.holds_back(here, it.into()) || cuts.holds_back(it.into(), here)
                };
                holders.clone().next().filter(|_| holders.all(is_cut))
            };
            let (at, event, is_in_partition) = (self.now, EventId(self.event), !cuts.is_empty());
            let stamp = Stamp { put, dot, at, event, is_in_partition, is_exact, is_skewed };
            let live = self.live(key);
            self.puts.stamp(key, stamp, &live, &hidden);
        }
        self.puts.store(put, dot, context);
    }

    /// A node removes what it holds of a key; what it erases for good must not come back.
    fn remove(&mut self, node: NodeId, key: &Key, for_good: bool) -> StoreCause {
        if !for_good {
            return StoreCause::Removal;
        }
        if let Some(tombstone) = self.at(key, &(node, Store::Main)).cloned() {
            self.puts.erase(key, &tombstone);
        }
        StoreCause::Erasure
    }

    /// A crash came after the disk had finished an operation and before the process heard of it.
    /// It is the first that the process had asked for in this slot.
    fn finish(&mut self, node: NodeId, slot: &Slot, now: Option<&Versions>) -> StoreCause {
        let mut asked = self.asked.values().filter(|(asker, ..)| *asker == node);
        let finished = asked.find(|(_, operation, _)| {
            matches!(operation, Operation::Update { slot: of, .. } | Operation::Merge { slot: of, .. }
                | Operation::Remove { slot: of, .. } if of == slot)
        });
        match finished.cloned() {
            Some((_, Operation::Update { request, context, .. }, since)) => {
                if let Some((dot, now)) = now.and_then(|it| it.dot_of(request)).zip(now) {
                    self.store((node, slot), since, request, dot, context, now);
                }
                StoreCause::Write
            }
            Some((_, Operation::Remove { for_good, .. }, _)) => {
                self.remove(node, &slot.key, for_good)
            }
            _ => StoreCause::Write,
        }
    }

    /// A place holds this now.
    fn change(
        &mut self,
        place: Place,
        key: Key,
        offered: Offered,
        now: Option<&Versions>,
        cause: StoreCause,
    ) -> Option<StoreChange> {
        // An exchange may offer an empty set: to hold that is to hold nothing.
        let now = now.filter(|versions| !versions.is_empty());
        let places = self.contents.entry(key.clone()).or_default();
        let before = places.get(&place).cloned();
        let is_same = before.as_ref().map(|it| &it.versions) == now;
        let (put, versions) = match offered {
            Offered::Put(put) => (Some(put), None),
            Offered::Versions(versions) => (None, versions),
        };
        let (mut dropped, mut others) = (Vec::new(), Vec::from_iter(put));
        missing(versions, now, &mut dropped, &mut others);
        if is_same && dropped.is_empty() {
            return None;
        }
        let (old, mut gone, mut added) =
            (before.as_ref().map(|it| &it.versions), Vec::new(), Vec::new());
        missing(old, now, &mut dropped, &mut gone);
        dropped.retain(|(_, put)| self.puts.has_two_dots(*put));
        let mut offered = before.as_ref().map(|it| Set::clone(&it.puts)).unwrap_or_default();
        // Most writes to a key with many siblings only add one.
        let held = if gone.is_empty() {
            missing(now, old, &mut Vec::new(), &mut added);
            let mut held = offered.clone();
            held.extend(added);
            held
        } else {
            now.map(puts_in).unwrap_or_default()
        };
        missing(versions, old, &mut Vec::new(), &mut others);
        offered.extend(others);
        match now {
            Some(now) => {
                places.insert(place, Held { versions: now.clone(), puts: held.clone().into() })
            }
            None => places.remove(&place),
        };
        let change = StoreChange { place, key, offered, held, cause, dropped };
        if is_same {
            self.ignored = Some(change);
            return None;
        }
        Some(change)
    }

    /// What the last event offered to a disk that ignored it, taking it for known.
    pub fn ignored(&self) -> Option<&StoreChange> {
        self.ignored.as_ref()
    }

    /// An operation of a client, as it began.
    pub fn operation(&self, request: RequestId) -> Option<&Started> {
        self.operations.get(&request).map(Shared::as_ref)
    }

    /// The key of a get.
    pub(crate) fn key_of_get(&self, get: RequestId) -> Option<&Key> {
        let started = self.operation(get)?;
        matches!(started.access, Access::Get { .. }).then_some(&started.key)
    }

    /// The node whose disk was asked to store a put for the first time and has not answered.
    pub(crate) fn writer_of(&self, put: RequestId) -> Option<NodeId> {
        let is_it = |operation: &Operation| matches!(operation, Operation::Update { request, .. } if *request == put);
        self.asked.values().find(|(_, operation, _)| is_it(operation)).map(|(node, ..)| *node)
    }

    /// Every key that a disk has ever held.
    pub fn keys(&self) -> impl Iterator<Item = &Key> {
        self.contents.keys()
    }

    /// Every place that holds a key, and what it holds.
    pub fn places(&self, key: &Key) -> impl Iterator<Item = (&Place, &Versions)> {
        self.contents.get(key).into_iter().flatten().map(|(place, held)| (place, &held.versions))
    }

    /// Every place that holds a key, and the puts that it holds.
    pub fn holdings(&self, key: &Key) -> impl Iterator<Item = (&Place, &Set<RequestId>)> {
        self.contents.get(key).into_iter().flatten().map(|(place, held)| (place, &*held.puts))
    }

    /// What a place holds of a key.
    pub fn at(&self, key: &Key, place: &Place) -> Option<&Versions> {
        Some(&self.contents.get(key)?.get(place)?.versions)
    }

    /// The puts that a place holds of a key.
    pub fn puts_at(&self, key: &Key, place: &Place) -> Set<RequestId> {
        let held = self.contents.get(key).and_then(|places| places.get(place));
        held.map(|it| Set::clone(&it.puts)).unwrap_or_default()
    }

    /// The puts that any disk holds of a key.
    pub fn live(&self, key: &Key) -> Set<RequestId> {
        let mut live = Set::new();
        let mut last = None;
        // Replicas that agree usually share their versions, which makes them quick to compare.
        let places = self.contents.get(key).into_iter().flatten().map(|(_, held)| held);
        for Held { puts: held, .. } in
            places.filter(|it| last.replace(&it.versions) != Some(&it.versions))
        {
            let new: Vec<RequestId> = held.difference(&live).copied().collect();
            live.extend(new);
        }
        live
    }

    /// The acknowledged puts of a key that are *lost*, oldest first: no disk holds them or a put that
    /// supersedes them. With last write wins, an ordinary overwrite supersedes a put; one from the
    /// other side of a partition, or an earlier one with a higher timestamp, does not.
    pub fn lost(&self, key: &Key) -> Vec<RequestId> {
        self.puts.lost(&self.live(key), key)
    }

    /// The acknowledged puts of a key that survive, but on none of these nodes.
    pub fn stranded(&self, key: &Key, members: &Set<NodeId>) -> Vec<RequestId> {
        let places = self.places(key).filter(|((node, _), _)| members.contains(node));
        let held = places.flat_map(|(_, versions)| puts_in(versions)).collect();
        let mut missing = self.puts.missing_from(&held, key);
        missing.retain(|put| !self.nodes_with(*put, key).is_empty());
        missing
    }

    /// The nodes whose disks cover a put.
    pub(crate) fn nodes_with(&self, put: RequestId, key: &Key) -> Set<NodeId> {
        let places = self.holdings(key).filter(|(_, held)| self.puts.is_covered(put, held));
        places.map(|((node, _), _)| *node).collect()
    }
}

/// Lists the versions whose dot `other` lacks, and the puts that it does not hold under their dot.
/// Both sets are in the order of their dots, so one pass is enough.
fn missing(
    versions: Option<&Versions>,
    other: Option<&Versions>,
    dots: &mut Vec<(Dot, RequestId)>,
    puts: &mut Vec<RequestId>,
) {
    let Some(versions) = versions.filter(|it| Some(*it) != other) else { return };
    let mut others = other.into_iter().flat_map(Versions::siblings);
    let mut next = others.next();
    for (dot, sibling) in versions.siblings() {
        while next.is_some_and(|(it, _)| it < dot) {
            next = others.next();
        }
        let same = next.filter(|(it, _)| *it == dot);
        if same.is_none() {
            dots.push((*dot, sibling.request));
        }
        if same.is_none_or(|(_, it)| it.request != sibling.request) {
            puts.push(sibling.request);
        }
    }
}
