//! What a check has reported so far.

use dynamo_core::RequestId;
use dynamo_sim::trace::{Ended, EventId, Record};
use dynamo_sim::{Finding, Moment, Status, TraceEvent};

use crate::causes::{Evidence, Known};

/// How many events a finding names at most.
const MOST_GUILTY: usize = 16;

/// What the statement of a finding names. Its result puts the rest in front.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Named {
    Nothing,
    Node,
    All,
    /// A custom check gives only its text.
    Unknown,
}

/// A finding before its cause is put into words.
#[derive(Clone, Debug)]
pub(crate) struct Breach {
    pub(crate) found: Finding,
    pub(crate) named: Named,
    /// Why it is no violation.
    pub(crate) evidence: Option<Evidence>,
    /// When it happened. None for a property that must hold eventually.
    pub(crate) at: Option<Moment>,
    /// The read or failed request whose response it is.
    pub(crate) response: Option<RequestId>,
}

impl Breach {
    pub(crate) fn new(found: Finding, named: Named) -> Self {
        Breach { found, named, evidence: None, at: None, response: None }
    }

    /// Whether a finding of the same check is about the same request, key or change.
    pub(crate) fn concerns(&self, other: &Finding) -> bool {
        let request = |it: &Finding| it.missed_by.or(it.request);
        request(&self.found) == request(other)
            && self.found.key == other.key
            && self.found.change == other.change
    }
}

/// The first breach of each severity.
#[derive(Clone)]
pub(crate) struct Breaches {
    pub(crate) check: &'static str,
    violated: Option<Breach>,
    excused: Option<Breach>,
    counted: Option<Breach>,
    /// The events of all that were counted.
    events: Vec<EventId>,
    /// How many cases the check has left out.
    pub(crate) skipped: u32,
    /// In a replay, breaches are ignored unless they repeat this one.
    pub(crate) only: Option<Breach>,
}

impl Breaches {
    pub(crate) fn new(check: &'static str) -> Self {
        Breaches {
            check,
            violated: None,
            excused: None,
            counted: None,
            events: Vec::new(),
            skipped: 0,
            only: None,
        }
    }

    /// Adds a breach with the request and key that its event implies. It is a violation unless
    /// there is evidence.
    pub(super) fn report(
        &mut self,
        evidence: Option<Evidence>,
        Breach { mut found, named, .. }: Breach,
        at: &Record,
        known: &Known,
    ) {
        let mut response = None;
        if let TraceEvent::OperationEnded { request, ended } = &at.event {
            response = (*ended != Ended::Stored).then_some(*request);
            found.request.get_or_insert(*request);
        }
        let started = found.request.and_then(|it| known.oracle.operation(it));
        found.key = found.key.take().or_else(|| started.map(|it| it.key.clone()));
        if self.only.as_ref().is_some_and(|it| !it.concerns(&found)) {
            return;
        }
        let (first, status) = match evidence {
            None => (&mut self.violated, Status::Violated),
            Some(evidence) if evidence.excuses() => (&mut self.excused, Status::Excused),
            Some(_) => {
                self.events.extend(found.guilty.first().copied());
                (&mut self.counted, Status::Counted(0))
            }
        };
        first.get_or_insert(Breach {
            found: Finding { status, ..found },
            named,
            evidence,
            at: Some(at.moment),
            response,
        });
    }

    pub(crate) fn is_violated(&self) -> bool {
        self.violated.is_some()
    }

    /// The first of the most severe breaches.
    pub(crate) fn first(&self) -> Option<&Breach> {
        self.violated.as_ref().or(self.excused.as_ref()).or(self.counted.as_ref())
    }

    /// The first of the most severe breaches. A counted one also has the number of cases and their
    /// latest events.
    pub(crate) fn worst(&self) -> Option<Breach> {
        let mut worst = self.first()?.clone();
        if let Status::Counted(cases) = &mut worst.found.status {
            *cases = self.events.len() as u32;
            worst.found.guilty = self.events.iter().rev().take(MOST_GUILTY).copied().collect();
        }
        Some(worst)
    }
}
