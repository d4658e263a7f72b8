//! **resurrection**: what was deleted and erased does not come back.
//!
//! Always: once a node has erased a tombstone, no disk takes in and no answer returns a value that
//! the tombstone covered. The tombstone itself may spread once more from where it was not erased
//! yet. Judged at every change of a disk and every answer.
//!
//! A put that was sent again may have a second dot, which the client that deleted it had not seen.
//! On disks such a put is judged dot by dot. Answers do not tell dots, so there it is not judged.
//!
//! A value is only counted if something is known to have carried that very put past its tombstone.

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::collections::{Map, Set};
use dynamo_core::node::get::{GetOutcome, GetReply};
use dynamo_core::{Duration, Endpoint, Message, NodeId, RequestId};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::trace::{Access, DiskFault, Ended};
use dynamo_sim::{Command, EventId, Finding, Record, Setup, Time, TraceEvent};
use dynamo_words::reason;

use crate::check::{Check, Step};
use crate::known::Known;
use crate::oracle::{Cause, Change, puts_in};
use crate::severity::{Exception, FORGED_CONTEXT, Fault};

/// The name in run texts and links.
pub const NAME: &str = "resurrection";

/// The cases in which a breach is no violation.
const EXCEPTIONS: &[Exception] = &[
    Exception::counted(|_, fault| match fault {
        Some(Fault::Disk(fault)) => fault.brings_back(),
        Some(
            Fault::OldWrite
            | Fault::ShortTombstoneLife
            | Fault::FormerMember
            | Fault::GraceExpired(_),
        ) => true,
        _ => false,
    }),
    FORGED_CONTEXT,
];

/// The check.
#[derive(Clone, Debug, Default)]
pub struct Resurrection {
    /// Writes in flight: when they were sent, and their puts.
    writes: Map<EventId, (Time, Set<RequestId>)>,
    /// What may bring each put back.
    faults: Map<RequestId, Fault>,
    /// Puts that a collected tombstone covers.
    erased: Set<RequestId>,
    /// When each delete began.
    deletes: Map<RequestId, Time>,
    /// Whether a clock was set, so that nodes may misjudge the age of a tombstone.
    has_skew: bool,
}

fn cause(fault: Fault, setup: &Setup) -> Option<String> {
    Some(match fault {
        Fault::Disk(_) => reason::BACKUP.into(),
        Fault::OldWrite => reason::OLD_WRITE.into(),
        Fault::ShortTombstoneLife => reason::SHORT_LIFE.into(),
        Fault::FormerMember => reason::FORMER_MEMBER.into(),
        Fault::GraceExpired(Some(node)) => reason::grace_expired(setup.name(node)),
        Fault::GraceExpired(None) => reason::GRACE_AFTER_FAULT.into(),
        Fault::ForgedContext | Fault::ForgottenRefusal => return None,
    })
}

/// How long a tombstone lives at least.
fn life(known: &Known) -> Duration {
    known.cluster.setup().config.gc_grace.unwrap_or(known.conditions.tombstone_life())
}

/// Whether the cluster collects tombstones without this node.
fn is_fenced(node: NodeId, known: &Known) -> bool {
    known.transitions.membership().history.is_fenced(node)
}

impl Resurrection {
    fn report(&self, puts: Vec<RequestId>, step: &mut Step) {
        let breach = |put: RequestId| {
            let fault = self.faults.get(&put).copied();
            let (key, detail) = (
                step.known.oracle.puts.key_of(put).cloned(),
                fault.and_then(|it| cause(it, step.known.cluster.setup())),
            );
            (fault, Finding { request: Some(put), key, detail, ..step.breach() })
        };
        let breaches: Vec<_> = puts.into_iter().map(breach).collect();
        step.report_worst(breaches);
    }

    fn blame(&mut self, fault: Fault, puts: impl IntoIterator<Item = RequestId>) {
        for put in puts {
            self.faults.insert(put, fault);
        }
    }

    /// Looks for writes that are in flight for longer than tombstones live, and for values that a
    /// fenced node gives to clients, which know of no fences.
    fn follow_messages(&mut self, id: EventId, record: &Record, known: &Known) {
        let now = record.moment.time;
        match &record.event {
            TraceEvent::MessageSent { name, message, .. } => {
                if let Some(write) = message.as_write() {
                    self.writes.insert(id, (now, puts_in(&write.versions)));
                } else if let (Endpoint::Node(node), Endpoint::Client(_)) = (name.from, name.to)
                    && is_fenced(node, known)
                    && !known.cluster.memberships.knows_its_fence(node)
                {
                    self.blame(Fault::FormerMember, returned_by(message));
                }
            }
            TraceEvent::MessageCopied { original, .. } => {
                if let Some(write) = self.writes.get(original).cloned() {
                    self.writes.insert(id, write);
                }
            }
            TraceEvent::MessageArrived { sent } => match self.writes.remove(sent) {
                Some((then, puts)) if now.since(then) > life(known) => {
                    self.blame(Fault::OldWrite, puts);
                }
                _ => {}
            },
            TraceEvent::OperationStarted(started)
                if matches!(started.access, Access::Put { value: None, .. }) =>
            {
                self.deletes.insert(started.request, now);
            }
            TraceEvent::CommandApplied {
                command: Command::Machine(_, MachineFault::Clock(_)),
                ..
            } => {
                self.has_skew = true;
            }
            TraceEvent::MessageLost { sent, .. } => {
                self.writes.remove(sent);
            }
            _ => {}
        }
    }

    /// A node has collected a tombstone. Older faults of its puts end, unless a disk has the value.
    fn collected(&mut self, now: Time, change: &Change, known: &Known) {
        let (oracle, cluster, key) = (&known.oracle, &known.cluster, &change.key);
        let deleted = change.offered.iter().filter_map(|put| self.deletes.get(put)).min();
        let expired = deleted.copied().filter(|deleted| {
            let grace = cluster.setup().config.gc_grace;
            grace.is_some_and(|grace| self.has_skew || now.since(*deleted) >= grace)
        });
        let was_disturbed = |deleted| !cluster.is_healthy() || cluster.stable_since() >= deleted;
        for put in oracle.puts.of_key(key).filter(|put| oracle.puts.is_erased(*put)) {
            if !self.erased.insert(put) {
                continue;
            }
            let mut holders = oracle.places(key).filter(|(_, it)| puts_in(it).contains(&put));
            let holder = holders.next().map(|((node, _), _)| *node);
            if expired.is_some_and(|deleted| holder.is_some() || was_disturbed(deleted)) {
                self.faults.insert(put, Fault::GraceExpired(holder));
            } else if life(known) < cluster.setup().shortest_tombstone_life() {
                self.faults.insert(put, Fault::ShortTombstoneLife);
            } else if holder.is_none() {
                self.faults.remove(&put);
            }
        }
    }

    fn disk_changed(&mut self, change: &Change, step: &mut Step) {
        let (known, oracle) = (step.known, &step.known.oracle);
        match change.cause {
            Cause::Fault(fault) if fault.brings_back() => {
                self.blame(Fault::Disk(fault), change.held.iter().copied());
            }
            // A write buffer may hold the tombstone for longer than the grace period.
            Cause::Fault(DiskFault::BufferLost)
                if known.cluster.setup().config.gc_grace.is_some() =>
            {
                let erased = change.held.iter().filter(|put| oracle.puts.is_erased(**put));
                self.blame(Fault::GraceExpired(Some(change.place.0)), erased.copied());
            }
            Cause::Erasure => self.collected(step.record.moment.time, change, known),
            _ => {}
        }
        // What a fenced node stores is given up, and matters only if it gets out.
        if is_fenced(change.place.0, known) {
            return;
        }
        let held = oracle.at(&change.key, &change.place);
        let held = held.into_iter().flat_map(|versions| versions.siblings());
        let back = held
            .filter(|(dot, it)| it.value.is_some() && oracle.puts.is_dot_erased(it.request, dot));
        self.report(back.map(|(_, sibling)| sibling.request).collect(), step);
    }
}

/// The puts in the response to a read.
fn returned_by(message: &Message) -> Set<RequestId> {
    match message {
        Message::ReadReply(reply) => puts_in(&reply.versions),
        Message::GetReply(GetReply { outcome: GetOutcome::Found { siblings, .. }, .. }) => {
            siblings.iter().map(|sibling| sibling.request).collect()
        }
        _ => Set::new(),
    }
}

impl Check for Resurrection {
    fn name(&self) -> &'static str {
        NAME
    }

    fn exceptions(&self) -> &'static [Exception] {
        EXCEPTIONS
    }

    fn see(&mut self, step: &mut Step) {
        let known = step.known;
        self.follow_messages(step.id, step.record, known);
        for change in &known.changes {
            self.disk_changed(change, step);
        }
        if let TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. } =
            &step.record.event
        {
            let puts = &known.oracle.puts;
            let values = siblings.iter().filter(|it| it.value.is_some()).map(|it| it.request);
            let back = values.filter(|put| puts.is_erased(*put) && !puts.has_two_dots(*put));
            self.report(back.collect(), step);
        }
    }
}
