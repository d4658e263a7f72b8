//! A change is agreed only once every member has stored it, and a transfer ends only once every key
//! is acknowledged. A wiped node keeps all that its peers tell it, and waits for no member that is
//! down unless a change is in progress.

use dynamo_core::Endpoint::Node;
use dynamo_core::collections::{Map, Set};
use dynamo_core::id::{Subject, Task, TaskKind};
use dynamo_core::{Fact, History, Key, Message, NodeId, Operation, Store, Timer};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Finding, TraceEvent};

use crate::causes::Known;
use crate::check::property::Step;

#[derive(Clone, Debug, Default)]
pub(super) struct Stages {
    /// The keys that old owners owe or have sent to new ones, without an acknowledgement.
    unacknowledged: Set<(NodeId, NodeId, Key)>,
    fetching: Map<NodeId, Fetch>,
}

#[derive(Clone, Debug, Default)]
struct Fetch {
    nonce: u64,
    /// All replies so far.
    history: History,
    /// The first reply of a member with the whole history, and whether a timeout has followed.
    answered: Option<(EventId, bool)>,
}

fn transfer(subject: &Subject) -> Option<(NodeId, NodeId, Key)> {
    let Subject::Task(Task { boot, kind: TaskKind::Transfer { to, key }, .. }) = subject else {
        return None;
    };
    Some((boot.node, *to, key.clone()))
}

impl Stages {
    pub(super) fn see(&mut self, step: &mut Step) -> Option<()> {
        let (id, known) = (step.id, step.known);
        let (transitions, memberships) = (&known.transitions, &known.cluster.memberships);
        let (node, rule) = match &step.record.event {
            TraceEvent::Noted { node, fact: Fact::ChangeAgreed { .. } } => {
                let membership = memberships.of(*node);
                let (change, faults) = (membership.agreed()?, &known.faults);
                let founders = memberships.founding().ring.members().iter().map(|it| it.node);
                let staying = founders.filter(|it| !transitions.departed.contains(it));
                let moving = change.change.node().filter(|_| change.next != membership.ring);
                let unaware = staying.chain(moving).find(|node| {
                    let is_given_up = faults.order(&|it| it.dead_node() == Some(*node)).is_some();
                    let has_stored = memberships.of(*node).history.get(&change.stamp).is_some();
                    !has_stored && !is_given_up && faults.wipe(*node).is_none()
                });
                (unaware?, "a change was agreed before this member had stored it")
            }
            TraceEvent::Noted { node, fact: Fact::RangesTransferred { .. } } => {
                // A key that the old owner has lost meanwhile need not be sent again.
                let is_kept =
                    |key| known.losses.removed(key, EventId(0)).all(|it| it.0.place.0 != *node);
                let open = self.unacknowledged.iter().find(|it| it.0 == *node && is_kept(&it.2))?;
                (open.1, "a transfer ended although a key had not been acknowledged")
            }
            TraceEvent::TimerFired { node, timer: Timer::Gossip } => {
                let fetch = self.fetching.get_mut(node)?;
                let (since, is_late) = fetch.answered.take()?;
                let is_stable = transitions.is_settled() && !transitions.changed_since(since);
                fetch.answered = is_stable.then_some((since, true));
                let is_whole = fetch.history == *transitions.membership().history;
                let node = (is_late && is_stable && is_whole).then_some(*node)?;
                (node, "a wiped node kept waiting although a member had sent it the ring")
            }
            TraceEvent::DiskAsked { node, operation: Operation::Keep { history }, .. } => {
                let mut all = self.fetching.remove(node)?.history;
                all.merge(history);
                let node = (all != **history).then_some(*node)?;
                (node, "a wiped node stored less than its peers had sent it")
            }
            event => return self.follow(id, event, known),
        };
        step.violate(Finding { node: Some(node), ..step.broken(rule) });
        None
    }

    fn follow(&mut self, id: EventId, event: &TraceEvent, known: &Known) -> Option<()> {
        let landed = known.io.landed.as_ref().map(|it| (&*it.message, it.name.from, it.name.to));
        match (event, landed) {
            (TraceEvent::MessageSent { name, message, .. }, _) if message.as_write().is_some() => {
                self.unacknowledged.insert(transfer(&name.subject)?);
            }
            (TraceEvent::MessageArrived { .. }, Some((Message::WriteAck(ack), ..))) => {
                self.unacknowledged.remove(&transfer(&ack.subject)?);
            }
            (TraceEvent::Noted { node, fact: Fact::RangesOffered { .. } }, _) => {
                self.unacknowledged.retain(|it| it.0 != *node);
                let is_stored = |key: &&Key| known.oracle.at(key, &(*node, Store::Main)).is_some();
                for key in known.oracle.keys().filter(is_stored) {
                    for to in known.cluster.memberships.of(*node).new_owners(*node, key) {
                        self.unacknowledged.insert((*node, to, key.clone()));
                    }
                }
            }
            (TraceEvent::NodeStarted { boot }, _)
                if known.cluster.memberships.has_lost_ring(boot.node) =>
            {
                self.fetching.insert(boot.node, Fetch { nonce: boot.nonce, ..Fetch::default() });
            }
            (
                TraceEvent::MessageArrived { .. },
                Some((Message::History(reply), Node(from), Node(to))),
            ) => {
                let (fetch, all) = (self.fetching.get_mut(&to)?, known.transitions.membership());
                fetch.history.merge(&reply.history);
                all.ring.member(from).filter(|_| !known.transitions.departed.contains(&from))?;
                if reply.task.boot.nonce == fetch.nonce && reply.history == all.history {
                    fetch.answered.get_or_insert((id, false));
                }
            }
            _ => {}
        }
        None
    }
}
