//! The steps of an explanation, and the records that they are taken from.

use dynamo_core::{Fact, RequestId};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{EventId, Record, Trace};

/// The most steps of an explanation.
pub const MAX_STEPS: usize = 14;

/// One step of an explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChainStep {
    /// The event.
    pub id: EventId,
    /// What it has to do with the outcome.
    pub role: ChainRole,
    /// The messages between it and the next step.
    pub messages: Vec<EventId>,
}

/// What an event has to do with the outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChainRole {
    /// It is a cause.
    Cause,
    /// A replica answered with all that it held.
    Answered,
    /// This put had succeeded before the read began, and the read did not find it.
    Missed {
        /// The read.
        by: RequestId,
    },
    /// Its client had not seen these puts, so that neither replaces the other.
    Unseen {
        /// The other puts.
        others: Vec<RequestId>,
    },
    /// This message had not arrived yet. It would have changed the outcome.
    UnderWay,
    /// It is the event in question.
    Outcome,
}

/// The steps that were found so far.
pub(super) struct Chain<'a> {
    pub trace: &'a Trace,
    /// Records from here on are no causes.
    pub end: usize,
    /// In the order of time.
    pub steps: Vec<ChainStep>,
    /// The events from which causes were already followed.
    pub followed: Vec<EventId>,
    /// Causes that stay when the explanation is shortened.
    pub essential: Vec<EventId>,
}

impl<'a> Chain<'a> {
    /// Adds a step, or messages to a step that is there.
    pub(crate) fn add(&mut self, id: EventId, role: ChainRole, messages: &[EventId]) {
        let at = self.steps.partition_point(|step| step.id < id);
        if self.steps.get(at).is_none_or(|step| step.id != id) {
            self.steps.insert(at, ChainStep { id, role, messages: Vec::new() });
        }
        let step = &mut self.steps[at];
        for message in messages.iter().filter(|message| **message != id) {
            if !step.messages.contains(message) {
                step.messages.push(*message);
            }
        }
    }

    /// Adds the event in question.
    pub(crate) fn outcome(&mut self, id: EventId) {
        self.add(id, ChainRole::Outcome, &[]);
        if let Some(step) = self.steps.iter_mut().find(|step| step.id == id) {
            step.role = ChainRole::Outcome;
        }
    }

    /// A record, if it can be a cause.
    pub(crate) fn record(&self, id: EventId) -> Option<&'a Record> {
        self.trace.get(id).filter(|_| (id.0 as usize) < self.end)
    }

    /// The records from one on that can be causes.
    pub(crate) fn from(
        &self,
        id: EventId,
    ) -> impl Iterator<Item = (EventId, &'a Record)> + use<'a> {
        let (first, trace) = (id.0 as usize, self.trace);
        trace.iter_from(first).take(self.end.saturating_sub(first))
    }

    /// The records before one, the last first.
    pub(crate) fn before(
        &self,
        id: EventId,
    ) -> impl Iterator<Item = (EventId, &'a Record)> + use<'a> {
        let trace = self.trace;
        (0..id.0).rev().filter_map(move |id| Some((EventId(id), trace.get(EventId(id))?)))
    }

    /// The steps in the order of time. If there are too many, the least important are left out.
    pub(crate) fn shortened(mut self) -> Vec<ChainStep> {
        while self.steps.len() > MAX_STEPS {
            let least = self.steps.iter().min_by_key(|step| (self.importance(step), step.id));
            let Some(id) = least.map(|step| step.id) else { break };
            self.steps.retain(|step| step.id != id);
        }
        self.steps
    }

    fn importance(&self, step: &ChainStep) -> u8 {
        match (&step.role, self.trace.get(step.id).map(|record| &record.event)) {
            (ChainRole::Outcome, _) => 9,
            _ if self.essential.contains(&step.id) => 8,
            (ChainRole::Missed { .. } | ChainRole::Unseen { .. }, _) => 8,
            (ChainRole::UnderWay, _) | (_, Some(TraceEvent::MessageLost { .. })) => 5,
            (_, Some(TraceEvent::NodeCrashed { .. } | TraceEvent::CommandApplied { .. })) => 7,
            (_, Some(TraceEvent::OperationStarted(_))) => 6,
            (ChainRole::Answered, _) => 4,
            (_, Some(TraceEvent::Noted { fact: Fact::Coordinates { .. }, .. })) => 1,
            (_, Some(TraceEvent::DiskCompleted { .. })) => 2,
            (ChainRole::Cause, _) => 3,
        }
    }
}
