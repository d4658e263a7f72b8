//! Messages that were lost or late, and nodes that were therefore believed to be down.

use dynamo_core::id::Subject;
use dynamo_core::{Endpoint, Fact, NodeId, RequestId};
use dynamo_sim::links::Links;
use dynamo_sim::script::MessageFault;
use dynamo_sim::trace::{EventId, Loss};
use dynamo_sim::{Command, TraceEvent};

use super::chain::{Chain, ChainRole};

/// The most silent nodes that explain one decision.
const MOST_SILENT: usize = 3;

impl Chain<'_> {
    /// The event in which a message arrived or was lost, and whether it arrived.
    pub(super) fn end_of_message(&self, sent: EventId) -> Option<(EventId, bool)> {
        self.from(sent).find_map(|(id, record)| match &record.event {
            TraceEvent::MessageArrived { sent: it } if *it == sent => Some((id, true)),
            TraceEvent::MessageLost { sent: it, .. } if *it == sent => Some((id, false)),
            _ => None,
        })
    }

    /// Follows why a message was lost: a crash, a cut, or a command about the message.
    pub(super) fn cause_of_loss(&mut self, lost: EventId) {
        let Some(record) = self.record(lost) else { return };
        let TraceEvent::MessageLost { sent, why } = &record.event else { return };
        let Some((name, _)) = self.trace.message(*sent) else { return };
        let to = name.to;
        let cause = self.before(lost).find(|(_, record)| match (&record.event, why) {
            (TraceEvent::NodeCrashed { node }, Loss::ReceiverDown) => Endpoint::Node(*node) == to,
            (TraceEvent::CommandApplied { command: cut @ Command::Cut(_), .. }, Loss::Cut) => {
                let mut links = Links::default();
                links.apply(cut);
                links.cuts.holds_back(name.from, to)
            }
            (
                TraceEvent::CommandApplied {
                    command: Command::Message(it, MessageFault::Lose),
                    ..
                },
                Loss::Taken,
            ) => (it.from, it.to) == (name.from, to) && name.subject == it.request.into(),
            _ => false,
        });
        if let Some((id, _)) = cause {
            self.follow(id);
        }
    }

    /// Adds why an endpoint heard nothing from a node about a subject.
    pub(super) fn silence(&mut self, id: EventId, by: Endpoint, node: NodeId, about: &Subject) {
        let asked = self.before(id).find(|(_, record)| match &record.event {
            TraceEvent::MessageSent { name, .. } => {
                name.from == by && name.to == Endpoint::Node(node) && name.subject == *about
            }
            _ => false,
        });
        // Or else about anything.
        let asked = asked.or_else(|| {
            self.before(id).find(|(_, record)| match &record.event {
                TraceEvent::MessageSent { name, .. } => {
                    name.from == by && name.to == Endpoint::Node(node)
                }
                _ => false,
            })
        });
        let Some((sent, _)) = asked else { return };
        self.unanswered(sent, node);
    }

    /// Adds why a message to a node was not answered in time.
    pub(super) fn unanswered(&mut self, sent: EventId, node: NodeId) {
        match self.end_of_message(sent) {
            Some((lost, false)) => {
                self.add(lost, ChainRole::Cause, &[sent]);
                self.cause_of_loss(lost);
            }
            None => {
                self.add(sent, ChainRole::UnderWay, &[]);
                self.down_since(sent, node);
            }
            Some((arrived, true)) => {
                let answer = self.from(arrived).find(|(_, record)| match &record.event {
                    TraceEvent::MessageSent { name, .. } => {
                        name.from == Endpoint::Node(node)
                            && self.trace.message(sent).is_some_and(|(asked, _)| {
                                asked.subject == name.subject && asked.from == name.to
                            })
                    }
                    TraceEvent::NodeCrashed { node: it } => *it == node,
                    _ => false,
                });
                match answer {
                    Some((id, record))
                        if matches!(record.event, TraceEvent::NodeCrashed { .. }) =>
                    {
                        self.follow(id);
                    }
                    Some((answer, _)) => match self.end_of_message(answer) {
                        Some((lost, false)) => {
                            self.add(lost, ChainRole::Cause, &[answer]);
                            self.cause_of_loss(lost);
                        }
                        _ => self.add(answer, ChainRole::UnderWay, &[sent]),
                    },
                    None => self.add(sent, ChainRole::UnderWay, &[]),
                }
            }
        }
    }

    /// Follows why a node is down, if it is.
    pub(super) fn down_since(&mut self, id: EventId, node: NodeId) {
        let life = self.before(id).find(|(_, record)| match &record.event {
            TraceEvent::NodeCrashed { node: it } => *it == node,
            TraceEvent::NodeStarted { boot } => boot.node == node,
            _ => false,
        });
        if let Some((crash, record)) = life
            && matches!(record.event, TraceEvent::NodeCrashed { .. })
        {
            self.follow(crash);
        }
    }

    /// Follows why an endpoint believed, when it decided, that nodes are down: one node, or any.
    pub(super) fn suspicions(&mut self, id: EventId, by: Endpoint, only: Option<NodeId>) {
        let mut settled: Vec<NodeId> = Vec::new();
        let mut found: Vec<EventId> = Vec::new();
        for (event, record) in self.before(id) {
            let (from, fact) = match &record.event {
                TraceEvent::Noted { node, fact } => (Endpoint::Node(*node), fact),
                TraceEvent::ClientNoted { client, fact } => (Endpoint::Client(*client), fact),
                TraceEvent::NodeStarted { boot } if by == Endpoint::Node(boot.node) => break,
                _ => continue,
            };
            let (node, is_down) = match fact {
                Fact::Suspected { node, .. } => (*node, true),
                Fact::SuspicionCleared { node } => (*node, false),
                _ => continue,
            };
            if from != by || only.is_some_and(|only| only != node) {
                continue;
            }
            if !settled.contains(&node) {
                settled.push(node);
                found.extend(is_down.then_some(event));
            }
            if found.len() == MOST_SILENT || only.is_some() {
                break;
            }
        }
        found.into_iter().for_each(|event| self.follow(event));
    }

    /// Adds why a request got too few answers: the replicas that gave none.
    pub(super) fn silences(&mut self, id: EventId, by: Endpoint, request: RequestId) {
        let Some(account) = self.account(request, id) else { return };
        let Some(attempt) = account.attempts.iter().rfind(|it| it.coordinator == by) else {
            return;
        };
        let silent = attempt.contacts.iter().filter(|contact| contact.is_silent());
        let others = silent.map(|contact| contact.replica.node).filter(|node| by != (*node).into());
        let asked = others.filter_map(|node| Some((account.message_to(by, node)?, node)));
        for (sent, node) in asked.take(MOST_SILENT) {
            self.unanswered(sent, node);
        }
    }
}
