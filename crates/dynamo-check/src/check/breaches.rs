//! What a check has reported so far.

use dynamo_core::RequestId;
use dynamo_sim::trace::Ended;
use dynamo_sim::{EventId, Finding, Moment, Record, Status, TraceEvent};

use super::Check;
use crate::causes::Evidence;
use crate::known::Known;
use crate::severity::{Exception, Fault, Severity};

/// How many events a finding names at most.
const MOST_GUILTY: usize = 16;

/// Why a breach is no violation.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Grounds {
    None,
    /// An exception of a custom check allows this fault.
    Exception(Fault),
    Evidence(Evidence),
}

/// What the detail of a finding names. Its result puts the rest in front.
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
pub struct Breach {
    pub(crate) found: Finding,
    pub(crate) named: Named,
    pub(crate) grounds: Grounds,
    /// When it happened. None for a property that must hold eventually.
    pub(crate) at: Option<Moment>,
    /// The read or failed request whose response it is.
    pub(crate) response: Option<RequestId>,
}

impl Breach {
    pub(crate) fn new(found: Finding, named: Named) -> Self {
        Breach { found, named, grounds: Grounds::None, at: None, response: None }
    }

    /// Whether a finding of the same check is about the same request, key or change.
    pub(crate) fn concerns(&self, other: &Finding) -> bool {
        let request = |it: &Finding| it.missed_by.or(it.request);
        request(&self.found) == request(other)
            && self.found.key == other.key
            && self.found.change == other.change
    }

    pub(crate) fn evidence(&self) -> Option<Evidence> {
        if let Grounds::Evidence(it) = self.grounds { Some(it) } else { None }
    }
}

/// The first breach of each severity.
#[derive(Clone)]
pub(crate) struct Breaches {
    pub(crate) check: &'static str,
    pub(super) exceptions: &'static [Exception],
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
    pub(crate) fn of(check: &dyn Check) -> Self {
        Breaches {
            check: check.name(),
            exceptions: check.exceptions(),
            violated: None,
            excused: None,
            counted: None,
            events: Vec::new(),
            skipped: 0,
            only: None,
        }
    }

    pub(super) fn report(
        &mut self,
        evidence: Option<Evidence>,
        found: Breach,
        at: &Record,
        known: &Known,
    ) {
        let severity = match evidence {
            None => Severity::Violated,
            Some(it) if it.excuses() => Severity::Excused,
            Some(_) => Severity::Counted,
        };
        self.add(severity, found, evidence.map_or(Grounds::None, Grounds::Evidence), at, known);
    }

    /// Adds a breach with the request and key that its event implies.
    pub(super) fn add(
        &mut self,
        severity: Severity,
        Breach { mut found, named, .. }: Breach,
        grounds: Grounds,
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
        let (first, status) = match severity {
            Severity::Violated => (&mut self.violated, Status::Violated),
            Severity::Excused => (&mut self.excused, Status::Excused),
            Severity::Counted => {
                self.events.extend(found.guilty.first().copied());
                (&mut self.counted, Status::Counted(0))
            }
        };
        first.get_or_insert(Breach {
            found: Finding { status, ..found },
            named,
            grounds,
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

    /// The same with the number and the latest events of counted ones.
    pub(crate) fn worst(&self) -> Option<Breach> {
        let mut worst = self.first()?.clone();
        if let Status::Counted(cases) = &mut worst.found.status {
            *cases = self.events.len() as u32;
            worst.found.guilty = self.events.iter().rev().take(MOST_GUILTY).copied().collect();
        }
        Some(worst)
    }
}
