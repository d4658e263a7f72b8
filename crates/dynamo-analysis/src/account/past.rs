//! The state of nodes and links just before a record, each with the record that caused it.

use std::borrow::Cow;

use dynamo_core::config::Detector;
use dynamo_core::membership::Membership;
use dynamo_core::node_setting::NodeSetting;
use dynamo_core::{Change, Endpoint, Fact, History, Message, NodeId, Operation};
use dynamo_sim::links::Links;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{FaultChange, FaultKind, Setting};
use dynamo_sim::trace::landmarks::Topic;
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{Command, Time, TraceEvent, View};

/// How many records of a wiped node's wait for the ring are searched for the replies to it.
const LONGEST_FETCH: u32 = 100_000;

/// A trace, and a view at or after the records in question.
#[derive(Clone, Copy)]
pub(super) struct Past<'a> {
    pub trace: &'a Trace,
    pub view: &'a View,
}

fn command(event: &TraceEvent) -> Option<&Command> {
    if let TraceEvent::CommandApplied { command, .. } = event { Some(command) } else { None }
}

fn fault(event: &TraceEvent) -> Option<MachineFault> {
    if let Command::Machine(_, fault) = command(event)? { Some(*fault) } else { None }
}

fn is_crash(event: &TraceEvent) -> bool {
    matches!(event, TraceEvent::NodeCrashed { .. })
}

impl<'a> Past<'a> {
    pub(crate) fn time(self, id: EventId) -> Time {
        self.trace.get(id).map_or(self.view.moment.time, |record| record.moment.time)
    }

    /// The record that began a state which still holds. `sets` tells whether a record begins or
    /// ends it.
    fn state(
        self,
        topic: Topic,
        at: EventId,
        sets: &dyn Fn(&TraceEvent) -> Option<bool>,
    ) -> Option<EventId> {
        let (id, record) = self.trace.last_about(topic, at, &|event| sets(event).is_some())?;
        sets(&record.event)?.then_some(id)
    }

    /// The record that began a state of a node's process which still holds. `sets` tells whether a
    /// record begins or ends the state, and a crash always ends it.
    fn process(
        self,
        node: NodeId,
        at: EventId,
        sets: &dyn Fn(&TraceEvent) -> Option<bool>,
    ) -> Option<EventId> {
        self.state(Topic::Process(node), at, &|it| {
            if is_crash(it) { Some(false) } else { sets(it) }
        })
    }

    /// The start of a node's running process.
    pub(crate) fn started(self, node: NodeId, at: EventId) -> Option<EventId> {
        self.process(node, at, &|it| matches!(it, TraceEvent::NodeStarted { .. }).then_some(true))
    }

    /// The last crash of a node.
    pub(crate) fn crash(self, node: NodeId, at: EventId) -> Option<EventId> {
        self.trace.last_about(Topic::Process(node), at, &is_crash).map(|(id, _)| id)
    }

    /// The last pause of a node, unless it had ended before a time.
    pub(crate) fn pause(self, node: NodeId, since: Time, at: EventId) -> Option<EventId> {
        // Each search ends as early as it can, because it unpacks the records that it passes.
        let is_pause = |event: &TraceEvent| fault(event) == Some(MachineFault::Pause);
        let pause = self.process(node, at, &|event| is_pause(event).then_some(true))?;
        let is_change =
            |event: &TraceEvent| is_pause(event) || fault(event) == Some(MachineFault::Resume);
        let (last, record) = self.trace.last_about(Topic::Process(node), at, &is_change)?;
        (last == pause || record.moment.time > since).then_some(pause)
    }

    /// The command that has slowed a node down.
    pub(crate) fn slowdown(self, node: NodeId, at: EventId) -> Option<EventId> {
        self.start_of(FaultKind::Slow, node, at)
    }

    /// The command that has started a fault of a machine, unless another has ended it.
    pub(crate) fn start_of(self, kind: FaultKind, node: NodeId, at: EventId) -> Option<EventId> {
        let sets = |event: &TraceEvent| match command(event)?.fault_change()? {
            FaultChange::Starts(started) => (started == kind).then_some(true),
            FaultChange::Ends(ended) => (ended == kind).then_some(false),
        };
        self.state(Topic::Process(node), at, &sets)
    }

    /// The links that are blocked.
    pub(crate) fn links(self, at: EventId) -> Links {
        let mut commands = Vec::new();
        let mut before = at;
        while let Some((id, record)) = self.trace.last_about(Topic::Links, before, &|_| true)
            && let Some(change) = command(&record.event).filter(|it| **it != Command::Heal)
        {
            commands.push(change);
            before = id;
        }
        let mut links = Links::default();
        commands.into_iter().rev().for_each(|change| links.apply(change));
        links
    }

    /// When a wiped node began to fetch the ring, if it does not have it yet.
    pub(crate) fn fetch(self, node: NodeId, at: EventId) -> Option<EventId> {
        self.process(node, at, &|event| event.fact().map(|(_, fact)| *fact == Fact::FetchesRing))
    }

    /// The nodes whose replies a fetching node lacks, and the change for which it needs them all.
    pub(crate) fn awaited(
        self,
        node: NodeId,
        since: EventId,
        at: EventId,
    ) -> (Vec<NodeId>, Option<Change>) {
        let (mut asked, mut replied, mut empty) = (Vec::new(), Vec::new(), Vec::from([node]));
        let (mut history, mut is_over) = (History::default(), at.0 - since.0 > LONGEST_FETCH);
        let (mut boot, end) = (None, if is_over { since } else { at });
        self.trace.show(since.0 as usize, end.0 as usize, |_, record| match &record.event {
            TraceEvent::MessageSent { name, message, .. }
                if let Message::Gossip(digest) = &**message =>
            {
                match (name.from, name.to) {
                    (from, Endpoint::Node(to)) if from == node.into() && !asked.contains(&to) => {
                        asked.push(to);
                        boot = Some(digest.task.boot);
                    }
                    // That node was wiped too, and has nothing to tell.
                    (Endpoint::Node(from), to) if to == node.into() && digest.history.0 == 0 => {
                        empty.push(from)
                    }
                    _ => {}
                }
            }
            TraceEvent::MessageArrived { sent } => {
                if let Some((name, Message::History(news))) = self.trace.message(*sent)
                    && let (Endpoint::Node(from), true) = (name.from, name.to == node.into())
                {
                    history.merge(&news.history);
                    replied.extend((Some(news.task.boot) == boot).then_some(from));
                }
            }
            TraceEvent::DiskAsked { node: by, operation: Operation::Keep { .. }, .. } => {
                is_over |= *by == node;
            }
            _ => {}
        });
        let known = self.view.founding.with(history);
        let members = known.participants();
        let has_heard = replied.iter().any(|peer| members.contains(peer));
        let mut awaited = if has_heard { members.iter().copied().collect() } else { asked };
        awaited.retain(|peer| !is_over && !replied.contains(peer) && !empty.contains(peer));
        let change = known.pending.as_ref().filter(|_| has_heard && !awaited.is_empty());
        (awaited, change.map(|pending| pending.change.clone()))
    }

    /// The command that blocks a link: a partition, or else a hold.
    pub(crate) fn block(
        self,
        link: (Endpoint, Endpoint),
        is_cut: bool,
        at: EventId,
    ) -> Option<EventId> {
        self.state(Topic::Links, at, &|event| {
            let (links, begins) = match command(event)? {
                Command::Cut(links) if is_cut => (links, true),
                Command::Clog(links) if !is_cut => (links, true),
                Command::HealLinks(links) => (links, false),
                Command::Heal => return Some(false),
                _ => return None,
            };
            let mut all = Links::default();
            all.apply(&Command::Cut(links.clone()));
            all.cuts.holds_back(link.0, link.1).then_some(begins)
        })
    }

    /// The record since which an endpoint suspects a node.
    pub(crate) fn suspicion(self, by: Endpoint, node: NodeId, at: EventId) -> Option<EventId> {
        let sets = |event: &TraceEvent| Some(matches!(event.fact()?.1, Fact::Suspected { .. }));
        let since = self.state(Topic::Suspicion(by, node), at, &sets)?;
        match by {
            Endpoint::Node(by) => (self.crash(by, at) < Some(since)).then_some(since),
            Endpoint::Client(_) => Some(since),
        }
    }

    /// Whether an endpoint's detector is wrong on purpose. `None` if only a later one is known.
    pub(crate) fn has_wrong_detector(self, by: Endpoint, at: EventId) -> Option<bool> {
        let last = |before| self.trace.last_about(Topic::Detector, before, &|_| true);
        let now = EventId(self.trace.count_until(self.view.moment) as u32);
        let detector = match (by, last(at).and_then(|(_, record)| command(&record.event))) {
            (Endpoint::Client(_), _) => Detector::Timeouts,
            (_, Some(Command::Set(Setting::NodeSetting(NodeSetting::Detector(detector))))) => {
                *detector
            }
            _ if last(now).is_some() => return None,
            _ => self.view.settings.config.detector,
        };
        Some(matches!(detector, Detector::Contrary | Detector::Erratic))
    }

    /// The membership history that a node uses, and the record in which its disk stored that.
    pub(crate) fn history(self, node: NodeId, at: EventId) -> Option<(EventId, &'a History)> {
        let last = |before| self.trace.last_about(Topic::Ring(node.into()), before, &|_| true);
        let (mut kept, mut record) = last(at)?;
        // It takes effect when the process learns of it, which a pause can delay.
        let takes_effect = |(_, later): (EventId, &dynamo_sim::trace::Record)| match later.event {
            TraceEvent::DiskAnswered { completed, .. } => completed == kept,
            TraceEvent::NodeStarted { boot } => boot.node == node,
            _ => false,
        };
        if !self.trace.iter_from(kept.0 as usize).take((at.0 - kept.0) as usize).any(takes_effect) {
            (kept, record) = last(kept)?;
        }
        match self.trace.operation(record.cause?)? {
            Operation::Keep { history } => Some((kept, history)),
            _ => None,
        }
    }

    pub(crate) fn membership(self, node: NodeId, at: EventId) -> Cow<'a, Membership> {
        let now = self.view.membership(node);
        match self.history(node, at) {
            None => Cow::Borrowed(&self.view.founding),
            Some((_, history)) if *now.history == *history => Cow::Borrowed(now),
            Some((_, history)) => Cow::Owned(now.with(history.clone())),
        }
    }

    /// The node whose ring a client library uses, and the record in which it sent that.
    pub(crate) fn ring_source(self, client: Endpoint, at: EventId) -> Option<(NodeId, EventId)> {
        let (_, record) = self.trace.last_about(Topic::Ring(client), at, &|_| true)?;
        match (record.event.fact()?.1, &self.trace.get(record.cause?)?.event) {
            (Fact::RingReceived { from, .. }, TraceEvent::MessageArrived { sent }) => {
                Some((*from, *sent))
            }
            _ => None,
        }
    }
}
