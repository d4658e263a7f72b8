//! What a view has forgotten: who copied which key, who told whom, and why a node changed its mind.

use dynamo_core::collections::Map;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::membership::{Stage, Stamp};
use dynamo_core::{
    Duration, Endpoint, Fact, History, Key, Message, NodeId, Operation, Outcome, Store,
};
use dynamo_sim::trace::{DiskFault, EventId, Record, Trace};
use dynamo_sim::{Command, Moment, Time, TraceEvent};

use super::acknowledged::Puts;
use super::hop::GossipHop;
use crate::condition::Tombstones;

/// How many records are searched for the message that timed out.
const MOST_SEARCHED: usize = 4_000;
/// Requests that follow each other this closely are a batch, and not about one key.
const BATCH: Duration = Duration::millis(10);

/// Events of a run, in order. It only grows, so it answers for any earlier time as well.
#[derive(Clone, Debug, Default)]
pub struct Chronicle {
    /// The commands, except for settings.
    commands: Vec<(EventId, Time, Option<Key>)>,
    /// Everything that a membership change has caused, with that change.
    pub(super) changes: Vec<(EventId, Stamp, Step)>,
    /// Suspicions and crashes.
    pub(super) suspicions: Vec<Suspicion>,
    /// In the order of their ends. Of the lost ones, only the first to each node is kept.
    hops: Vec<GossipHop>,
    pub(super) puts: Puts,
    /// The tombstones, and when they were collected.
    pub tombstones: Tombstones,
    nodes: Map<NodeId, Knowledge>,
}

/// A step of a membership change.
#[derive(Clone, Debug)]
pub(super) enum Step {
    /// A node has stored the change, which another told it. The first node was told by a command.
    Learned { node: NodeId, from: Option<(NodeId, EventId)>, at: Time },
    /// A node has seen the change advance to a stage at which data moves.
    Advanced,
    /// A node has stored data that it lacked.
    Copied { from: NodeId, to: NodeId, key: Key, sent: EventId },
    /// A node has deleted a replica that is no longer its own.
    Dropped(NodeId, Key),
}

/// A node has changed its mind about another. If both are the same, it has crashed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Suspicion {
    pub id: EventId,
    pub by: NodeId,
    pub about: NodeId,
    pub is_down: bool,
    /// The message that timed out, or the one that ended the suspicion.
    pub message: Option<EventId>,
}

#[derive(Clone, Debug, Default)]
struct Knowledge {
    stored: Vec<Stamp>,
    /// The changes that have arrived and are not stored yet, with their senders and messages.
    arrived: Vec<(Stamp, (NodeId, EventId))>,
    /// The change for which the node moves data, and whether it is in effect.
    working: Option<(Stamp, bool)>,
}

impl Chronicle {
    /// Reads the next record.
    pub fn see(&mut self, trace: &Trace, id: EventId, record: &Record) {
        let now = record.moment.time;
        self.tombstones.see(trace, id, record);
        match &record.event {
            TraceEvent::CommandApplied { command, .. } => match command {
                Command::Set(_) | Command::Gossip(..) => {}
                Command::Operation(it) => self.commands.push((id, now, Some(it.key.clone()))),
                _ => self.commands.push((id, now, None)),
            },
            TraceEvent::MessageLost { sent, .. } => {
                self.hops.extend(self.lost_hop(trace, *sent, record.moment))
            }
            TraceEvent::MessageArrived { sent } => {
                if let Some((name, Message::History(news))) = trace.message(*sent)
                    && let (Endpoint::Node(from), Endpoint::Node(to)) = (name.from, name.to)
                {
                    let known = self.nodes.entry(to).or_default();
                    let stamps = news.history.iter().map(|it| (*it.0, (from, *sent)));
                    known.arrived.extend(stamps.filter(|it| !known.stored.contains(&it.0)));
                }
            }
            TraceEvent::DiskCompleted { asked, node, outcome } => {
                match (trace.operation(*asked), outcome) {
                    (Some(Operation::Keep { history }), _) => {
                        self.store(trace, id, record.moment, *node, history)
                    }
                    (
                        Some(Operation::Update { request, .. }),
                        Outcome::Updated { versions, .. },
                    ) => self.puts.add(id, *request, versions),
                    (Some(Operation::Merge { .. }), Outcome::Merged { changed: true, .. }) => {
                        _ = self.copy(trace, id, *asked, *node);
                    }
                    _ => {}
                }
            }
            TraceEvent::DiskChanged { node, fault: DiskFault::Wiped, .. } => {
                self.nodes.remove(node);
            }
            TraceEvent::NodeCrashed { node } => {
                self.nodes.entry(*node).or_default().arrived.clear();
                self.believe(id, [*node; 2], true, None);
            }
            TraceEvent::Noted { node, fact } => match fact {
                Fact::ReplicaDropped { key, .. } => {
                    _ = self.work(id, *node, Step::Dropped(*node, key.clone()))
                }
                Fact::SuspicionCleared { node: about } => {
                    let reply = record.cause.and_then(|it| arrived(trace, it));
                    self.believe(id, [*node, *about], false, reply);
                }
                Fact::Suspected { node: about, because } => {
                    let asked = last_sent(trace, id, [*node, *about], because);
                    self.believe(id, [*node, *about], true, asked);
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn believe(
        &mut self,
        id: EventId,
        nodes: [NodeId; 2],
        is_down: bool,
        message: Option<EventId>,
    ) {
        self.suspicions.push(Suspicion { id, by: nodes[0], about: nodes[1], is_down, message });
    }

    fn lost_hop(&self, trace: &Trace, message: EventId, end: Moment) -> Option<GossipHop> {
        let (name, Message::Gossip(_) | Message::History(_)) = trace.message(message)? else {
            return None;
        };
        let (Endpoint::Node(from), Endpoint::Node(to)) = (name.from, name.to) else { return None };
        let stamp = *self.nodes.get(&from)?.stored.iter().max()?;
        let knows = self.nodes.get(&to).is_some_and(|known| known.stored.contains(&stamp));
        if knows || self.hops.iter().any(|hop| hop.stamp == stamp && hop.to == to) {
            return None;
        }
        let start = trace.get(message)?.moment;
        Some(GossipHop { stamp, from, to, message, start, end, is_lost: true })
    }

    fn store(&mut self, trace: &Trace, id: EventId, end: Moment, node: NodeId, history: &History) {
        let known = self.nodes.entry(node).or_default();
        let mut working = None;
        for (stamp, entry) in history.iter() {
            if !known.stored.contains(stamp) {
                let from = known.arrived.iter().find(|it| it.0 == *stamp).map(|it| it.1);
                known.stored.push(*stamp);
                known.arrived.retain(|it| it.0 != *stamp);
                self.changes.push((id, *stamp, Step::Learned { node, from, at: end.time }));
                if let Some((from, message)) = from
                    && let Some(sent) = trace.get(message)
                {
                    let (stamp, start) = (*stamp, sent.moment);
                    self.hops.push(GossipHop {
                        stamp,
                        from,
                        to: node,
                        message,
                        start,
                        end,
                        is_lost: false,
                    });
                }
            }
            if !matches!(entry.stage, Stage::Announced(_)) && !matches!(working, Some((_, false))) {
                working = Some((*stamp, entry.stage == Stage::InEffect));
            }
        }
        if std::mem::replace(&mut known.working, working) != working {
            self.work(id, node, Step::Advanced);
        }
    }

    /// Notes a merge that has changed a disk, if it was part of a membership change.
    fn copy(&mut self, trace: &Trace, id: EventId, asked: EventId, to: NodeId) -> Option<()> {
        let sent = transfer_behind(trace, asked)?;
        let (name, message) = trace.message(sent)?;
        let Endpoint::Node(from) = name.from else { return None };
        let slot = &message.as_write()?.slot;
        let key = (slot.store == Store::Main).then(|| slot.key.clone())?;
        self.work(id, from, Step::Copied { from, to, key, sent })
    }

    /// Notes a step of the change that a node works on.
    fn work(&mut self, id: EventId, node: NodeId, step: Step) -> Option<()> {
        let (stamp, _) = self.nodes.get(&node)?.working?;
        self.changes.push((id, stamp, step));
        Some(())
    }

    /// The steps of a change among the first records.
    pub(super) fn steps(&self, of: Stamp, events: usize) -> impl Iterator<Item = (EventId, &Step)> {
        let until = self.changes.partition_point(|it| is_among(it.0, events));
        self.changes[..until].iter().filter(move |it| it.1 == of).map(|it| (it.0, &it.2))
    }

    /// The steps of several changes, in the order in which they happened.
    pub(super) fn steps_of_all<'a>(
        &'a self,
        changes: &[Stamp],
        events: usize,
    ) -> impl Iterator<Item = (EventId, &'a Step)> {
        let until = self.changes.partition_point(|it| is_among(it.0, events));
        let steps = self.changes[..until].iter().filter(|(_, stamp, _)| changes.contains(stamp));
        steps.map(|(id, _, step)| (*id, step))
    }

    /// Whether a change had yet to be agreed, or to move some of its data, at a record.
    pub(super) fn was_unfinished(&self, change: Stamp, at: EventId, events: usize) -> bool {
        let steps = || self.steps(change, events);
        let was_agreed = steps().any(|(id, step)| id < at && matches!(step, Step::Advanced));
        let moves_data = |step: &Step| matches!(step, Step::Copied { .. } | Step::Dropped(..));
        !was_agreed || steps().any(|(id, step)| id > at && moves_data(step))
    }

    /// The last command among the first records.
    pub fn last_command(&self, events: usize) -> Option<EventId> {
        Some(self.commands.iter().rfind(|it| is_among(it.0, events))?.0)
    }

    /// The key of the last command among the first records, if it is a request of its own.
    pub fn requested(&self, events: usize) -> Option<&Key> {
        let at = self.commands.iter().rposition(|it| is_among(it.0, events))?;
        let (_, time, key) = &self.commands[at];
        let near = &self.commands[at.saturating_sub(1)..self.commands.len().min(at + 2)];
        let is_batch = near.iter().any(|(_, other, of)| {
            of.is_some() && of != key && time.0.abs_diff(other.0) <= BATCH.as_micros()
        });
        key.as_ref().filter(|_| !is_batch)
    }

    /// The last record that copies or drops a replica for the change that a record has advanced.
    pub fn end_of_change(&self, id: EventId) -> Option<EventId> {
        let advanced =
            self.changes.iter().rfind(|it| it.0 <= id && matches!(it.2, Step::Advanced))?;
        let moves_data = |it: &Step| matches!(it, Step::Copied { .. } | Step::Dropped(..));
        Some(self.changes.iter().rfind(|it| it.1 == advanced.1 && moves_data(&it.2))?.0.max(id))
    }

    /// The hops of all membership changes.
    pub fn hops(&self) -> &[GossipHop] {
        &self.hops
    }

    /// The node about which a message changes another's mind, by timing out or by arriving.
    pub fn evidence_about(&self, message: EventId) -> Option<NodeId> {
        Some(self.suspicions.iter().rfind(|belief| belief.message == Some(message))?.about)
    }
}

pub(super) fn is_among(id: EventId, events: usize) -> bool {
    (id.0 as usize) < events
}

/// The message that arrives in a record.
fn arrived(trace: &Trace, id: EventId) -> Option<EventId> {
    if let TraceEvent::MessageArrived { sent } = trace.get(id)?.event { Some(sent) } else { None }
}

/// The transfer whose arrival caused a disk operation.
pub(crate) fn transfer_behind(trace: &Trace, asked: EventId) -> Option<EventId> {
    let sent = arrived(trace, trace.get(asked)?.cause?)?;
    is_transfer(&trace.message(sent)?.0.subject).then_some(sent)
}

/// Whether a message copies a key to a new owner.
pub fn is_transfer(subject: &Subject) -> bool {
    let Subject::Task(task) = subject else { return false };
    matches!(task.kind, TaskKind::Transfer { .. } | TaskKind::Return { .. })
}

/// The last message about a subject that the first node sent the second.
pub(super) fn last_sent(
    trace: &Trace,
    before: EventId,
    ends: [NodeId; 2],
    about: &Subject,
) -> Option<EventId> {
    (0..before.0).rev().take(MOST_SEARCHED).map(EventId).find(|id| {
        matches!(trace.get(*id).map(|it| &it.event), Some(TraceEvent::MessageSent { name, .. })
            if [name.from, name.to] == ends.map(Endpoint::Node) && name.subject == *about)
    })
}
