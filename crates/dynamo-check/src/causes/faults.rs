//! From a message, a node or a link to its command.
//! Nothing here comes from what nodes report about each other.

use std::mem::discriminant;
use std::ops::Range;

use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;
use dynamo_core::node_setting::NodeSetting;
use dynamo_core::{Change, Duration, Endpoint, Fact, NodeId, RequestId};
use dynamo_sim::machine::MachineFault::{self, Clock, Fill, Free, Pause, Resume};
use dynamo_sim::rate::Rate;
use dynamo_sim::script::{Cut, MessageFault, Setting};
use dynamo_sim::trace::{EventId, Loss, Record};
use dynamo_sim::{Command, Setup, Time, TraceEvent};

use crate::conditions::is_wrong_on_purpose;
use crate::model::departing;

/// The end of a span that is still open.
pub(crate) const NOW: EventId = EventId(u32::MAX);

/// From one event to another.
type Span = (EventId, EventId);
pub(crate) type Link = (Endpoint, Endpoint);
type Sets = fn(MachineFault) -> Option<bool>;

/// Where in the script a cause comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// The fault with this index.
    Fault(usize),
    /// The simulator delayed a message or disk operation by this much.
    Delay(Duration),
    /// A setting or a request that the cause itself names.
    Named,
}

/// A command, a crash or disk fault with its command, or a setting of the setup.
#[derive(Clone, Debug)]
pub(crate) struct Fault {
    pub(crate) command: Command,
    pub(crate) event: EventId,
    /// None for a setting of the setup.
    pub(crate) time: Option<Time>,
    pub(crate) line: Option<u32>,
    /// The index of its command, which is its own unless it is a crash or disk fault.
    pub(crate) origin: usize,
    is_effect: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Faults {
    /// In the order of their events.
    pub(crate) all: Vec<Fault>,
    /// When a node was down, or waited for the ring after a wipe.
    outages: Vec<(NodeId, Span, Source)>,
}

impl Faults {
    pub(crate) fn new(setup: &Setup) -> Self {
        let detector = Setting::NodeSetting(NodeSetting::Detector(setup.config.detector));
        let settings = [detector, Setting::Loss(setup.loss), Setting::Copies(setup.copies)];
        let fault = |origin: usize| Fault {
            command: Command::Set(settings[origin]),
            event: EventId(0),
            time: None,
            line: None,
            origin,
            is_effect: false,
        };
        Faults { all: (0..settings.len()).map(fault).collect(), outages: Vec::new() }
    }

    pub(crate) fn see(&mut self, event: EventId, record: &Record) {
        if let TraceEvent::NodeCrashed { .. } | TraceEvent::DiskChanged { .. } = record.event
            && let Some(Source::Fault(index)) = record.cause.and_then(|it| self.at(it))
        {
            self.all.push(Fault { event, is_effect: true, ..self.all[index].clone() });
        }
        let (node, outage) = match &record.event {
            TraceEvent::CommandApplied { command, line } if command.request().is_none() => {
                let (command, time) = (command.clone(), Some(record.moment.time));
                let (line, origin) = (Some(*line), self.all.len());
                return self.all.push(Fault {
                    command,
                    event,
                    time,
                    line,
                    origin,
                    is_effect: false,
                });
            }
            TraceEvent::NodeCrashed { node } => (*node, self.at(event)),
            TraceEvent::Noted { node, fact: Fact::FetchesRing } => (*node, self.wipe(*node)),
            TraceEvent::Noted { node, fact: Fact::RingFetched { .. } } => (*node, None),
            TraceEvent::NodeStarted { boot } => (boot.node, None),
            _ => return,
        };
        if let Some((_, (_, end), _)) = self.outages.iter_mut().rfind(|it| it.0 == node) {
            *end = event.min(*end);
        }
        self.outages.extend(outage.map(|it| (node, (event, NOW), it)));
    }

    /// The command of this event, or the one that caused this crash or disk fault.
    pub(crate) fn at(&self, event: EventId) -> Option<Source> {
        self.within((event, event))
            .rfind(|index| self.all[*index].time.is_some())
            .map(Source::Fault)
    }

    /// The indices of the faults in a span.
    fn within(&self, (from, to): Span) -> Range<usize> {
        self.all.partition_point(|it| it.event < from)
            ..self.all.partition_point(|it| it.event <= to)
    }

    /// The index of the command or setting behind a source.
    pub(crate) fn origin(&self, source: Source) -> Option<usize> {
        let Source::Fault(index) = source else { return None };
        Some(self.all[index].origin)
    }

    /// The last command in a span that passes a test.
    pub(crate) fn last(&self, span: Span, test: &dyn Fn(&Command) -> bool) -> Option<Source> {
        let fits = |it: &Fault| !it.is_effect && test(&it.command);
        self.within(span).rfind(|index| fits(&self.all[*index])).map(Source::Fault)
    }

    pub(crate) fn ever(&self, test: &dyn Fn(&Command) -> bool) -> Option<Source> {
        self.last((EventId(0), NOW), test)
    }

    /// The command that began a state which held at some time in a span. `sets` tells whether a
    /// command begins or ends that state.
    fn state(&self, (from, to): Span, sets: &dyn Fn(&Command) -> Option<bool>) -> Option<Source> {
        let mut cause = None;
        for (index, it) in self.all.iter().enumerate().rev().filter(|(_, it)| it.event <= to) {
            match sets(&it.command) {
                Some(true) => cause = Some(Source::Fault(index)),
                Some(false) if cause.is_some() || it.event < from => break,
                _ => {}
            }
        }
        cause
    }

    /// The command that began a fault of a machine which held at some time in a span. `sets` tells
    /// whether a command begins or ends that fault.
    fn machine(&self, end: Endpoint, span: Span, sets: Sets) -> Option<Source> {
        self.state(span, &|command| match *command {
            Command::Machine(node, fault) if end == node.into() => sets(fault),
            // A new process is not paused.
            Command::Restart(node) if end == node.into() => sets(Resume),
            _ => None,
        })
    }

    pub(crate) fn outage(&self, end: Endpoint, (from, to): Span) -> Option<Source> {
        let mut all = self.outages.iter();
        all.find(|(node, span, _)| end == (*node).into() && span.0 <= to && span.1 > from)
            .map(|it| it.2)
    }

    /// What kept a process from running.
    pub(crate) fn halted(&self, end: Endpoint, span: Span) -> Option<Source> {
        self.outage(end, span).or_else(|| self.pause(end, span))
    }

    fn pause(&self, end: Endpoint, span: Span) -> Option<Source> {
        self.machine(end, span, |it| matches!(it, Pause | Resume).then_some(it == Pause))
    }

    pub(crate) fn full(&self, end: Endpoint, span: Span) -> Option<Source> {
        self.machine(end, span, |it| matches!(it, Fill | Free).then_some(it == Fill))
    }

    /// What cut a link, or also what clogged it.
    fn blocked(&self, from: Endpoint, to: Endpoint, span: Span, or_clog: bool) -> Option<Source> {
        let has_link = |cut: &Cut| match cut {
            Cut::Groups(groups) => {
                let side = |end| groups.iter().position(|it| it.contains(&end));
                side(from).zip(side(to)).is_some_and(|(one, other)| one != other)
            }
            Cut::OneWay(senders, receivers) => senders.contains(&from) && receivers.contains(&to),
            Cut::Zones(_) => false,
        };
        self.state(span, &|command| match command {
            Command::Cut(cut) => has_link(cut).then_some(true),
            Command::Clog(cut) => (or_clog && has_link(cut)).then_some(true),
            Command::HealLinks(cut) => has_link(cut).then_some(false),
            Command::Heal => Some(false),
            _ => None,
        })
    }

    pub(crate) fn partition(&self, one: Endpoint, other: Endpoint, span: Span) -> Option<Source> {
        self.blocked(one, other, span, false).or_else(|| self.blocked(other, one, span, false))
    }

    /// What stopped all exchange between two endpoints.
    pub(crate) fn obstacle(&self, by: Endpoint, peer: Endpoint, span: Span) -> Option<Source> {
        self.halted(peer, span)
            .or_else(|| self.blocked(by, peer, span, true))
            .or_else(|| self.blocked(peer, by, span, true))
            .or_else(|| self.halted(by, span))
    }

    /// What may have kept a message waiting at the end of a link: a pause, or a held link.
    pub(crate) fn stall(&self, (from, to): Link, span: Span) -> Option<Source> {
        self.pause(to, span).or_else(|| self.blocked(from, to, span, true))
    }

    /// The command that delays, duplicates or loses a message of a request on a link.
    pub(crate) fn tampered(&self, of: RequestId, link: Link, how: MessageFault) -> Option<Source> {
        self.ever(&|command| {
            matches!(command, Command::Message(it, fault)
                if it.request == of && (it.from, it.to) == link && discriminant(fault) == discriminant(&how))
        })
    }

    /// What set the loss or duplication of a link at this event: its own rule, or else a setting.
    fn rate(&self, link: Link, at: EventId, is_loss: bool) -> Option<Source> {
        let is_rule = |it: &Command| matches!(it, Command::Link(it) if (it.from, it.to) == link);
        if let Some(rule @ Source::Fault(index)) = self.last((EventId(0), at), &is_rule)
            && let Command::Link(own) = self.all[index].command
            && (if is_loss { own.loss } else { own.copies }).is_some()
        {
            return Some(rule);
        }
        self.last((EventId(0), at), &|command| match command {
            Command::Set(Setting::Loss(_)) => is_loss,
            Command::Set(Setting::Copies(_)) => !is_loss,
            _ => false,
        })
    }

    /// Why a message was lost, given the events that sent and lost it.
    pub(crate) fn lost(&self, name: &MessageName, why: Loss, (sent, at): Span) -> Option<Source> {
        let link = (name.from, name.to);
        let is_set = |command: &Command| match (command, why) {
            (Command::Set(Setting::Corruption(rate)), Loss::Corrupt) => *rate != Rate::NEVER,
            (Command::Set(Setting::Capacity(most)), Loss::Overflow) => *most > 0,
            _ => false,
        };
        match (why, &name.subject) {
            (Loss::Cut, _) => self.blocked(name.from, name.to, (at, at), false),
            (Loss::ReceiverDown, _) => self.outage(name.to, (at, at)),
            (Loss::Taken, Subject::Request(it)) => self.tampered(*it, link, MessageFault::Lose),
            (Loss::Dropped, _) => self.rate(link, sent, true),
            _ => self.last((EventId(0), sent), &is_set),
        }
    }

    /// What duplicates a message of a request on a link now.
    pub(crate) fn copied(&self, of: RequestId, link: Link) -> Option<Source> {
        let how = MessageFault::Copy(Duration::ZERO);
        self.tampered(of, link, how).or_else(|| self.rate(link, NOW, false))
    }

    /// What had set a node's clock at this event.
    pub(crate) fn clock(&self, node: NodeId, at: EventId) -> Option<Source> {
        let sets_it = |it: &Command| matches!(it, Command::Machine(of, Clock(_)) if *of == node);
        self.last((EventId(0), at), &sets_it)
    }

    /// Whether a clock was set, so that nodes may misjudge the age of a tombstone.
    pub(crate) fn has_skew(&self) -> bool {
        self.ever(&|it| matches!(it, Command::Machine(_, Clock(_)))).is_some()
    }

    /// What made the failure detector wrong on purpose since this event.
    pub(crate) fn wrong_detector(&self, since: EventId) -> Option<Source> {
        self.state((since, NOW), &|command| match command {
            Command::Set(Setting::NodeSetting(NodeSetting::Detector(it))) => {
                Some(is_wrong_on_purpose(*it))
            }
            _ => None,
        })
    }

    /// Whether a coordinator may have stopped, or changed its timers, since this event.
    pub(crate) fn interrupts(&self, end: Endpoint, since: EventId) -> bool {
        let is_node_setting = |it: &Command| matches!(it, Command::Set(Setting::NodeSetting(_)));
        self.halted(end, (since, NOW))
            .or_else(|| self.last((since, NOW), &is_node_setting))
            .is_some()
    }

    pub(crate) fn wipe(&self, node: NodeId) -> Option<Source> {
        self.ever(&|it| *it == Command::Wipe(node))
    }

    /// The last order of a membership change that passes a test.
    pub(crate) fn order(&self, test: &dyn Fn(&Change) -> bool) -> Option<Source> {
        self.ever(&|it| matches!(it, Command::Membership { change, .. } if test(change)))
    }

    /// What took a node out of the ring. Losing the members that knew of its join does that too.
    pub(crate) fn departure(&self, node: NodeId) -> Option<Source> {
        self.order(&|it| departing(it) == Some(node))
            .or_else(|| self.ever(&|it| matches!(it, Command::Wipe(_))))
            .or_else(|| self.order(&|it| it.dead_node().is_some()))
    }
}
