//! What a check is: a fold over the events of a run that judges one property.

use alloc::boxed::Box;
use alloc::vec;
use alloc::vec::Vec;

use dynamo_core::Key;
use dynamo_sim::{EventId, Finding, Record, Status, Time};

use crate::known::Known;
use crate::reasons::reason;
use crate::severity::{Exception, Fault, Severity};

/// A check of one property.
pub trait Check: CloneCheck {
    /// Its name in run texts and links.
    fn name(&self) -> &'static str;

    /// The cases in which a breach is no violation. The first that applies decides.
    fn exceptions(&self) -> &'static [Exception] {
        &[]
    }

    /// Takes the next event and reports every breach in it.
    fn see(&mut self, step: &mut Step);

    /// Judges at this time, which is not before the last event, what must hold eventually. `None`
    /// if nothing is missing. Not asked once an event has violated the property.
    fn eventually(&self, _now: Time, _known: &Known) -> Option<Finding> {
        None
    }
}

/// Clones a boxed check, for checkpoints. Every check that is `Clone` has it.
pub trait CloneCheck {
    /// A copy in a box of its own.
    fn clone_box(&self) -> Box<dyn Check>;
}

impl<C: Check + Clone + 'static> CloneCheck for C {
    fn clone_box(&self) -> Box<dyn Check> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Check> {
    fn clone(&self) -> Self {
        (**self).clone_box()
    }
}

/// One event of a run, as a check sees it.
pub struct Step<'a> {
    /// The number of the event.
    pub id: EventId,
    /// The event.
    pub record: &'a Record,
    /// What is known of the run, this event included.
    pub known: &'a Known,
    breaches: &'a mut Breaches,
}

impl Step<'_> {
    /// A finding that blames this event; to be filled in and reported.
    pub fn breach(&self) -> Finding {
        let guilty = vec![self.id];
        Finding { guilty, ..Finding::plain(self.breaches.check, Status::Violated) }
    }

    /// Reports a breach. The check's exceptions decide how severe it is; `fault` is what happened
    /// to the put before.
    pub fn report(&mut self, fault: Option<Fault>, breach: Finding) {
        self.report_worst([(fault, breach)]);
    }

    /// Reports the most severe of several breaches, so that an exempt one hides no other.
    pub(crate) fn report_worst(&mut self, all: impl IntoIterator<Item = (Option<Fault>, Finding)>) {
        let rank = |(severity, _): &(Severity, Finding)| match severity {
            Severity::Violated => 0,
            Severity::Excused => 1,
            Severity::Counted => 2,
        };
        let all = all.into_iter().map(|(fault, breach)| self.assess(fault, breach));
        if let Some((severity, breach)) = all.min_by_key(rank) {
            self.breaches.add(severity, breach);
        }
    }

    fn assess(&self, fault: Option<Fault>, breach: Finding) -> (Severity, Finding) {
        let severity = self.severity(breach.key.as_ref(), fault);
        let is_forged = |put| self.known.oracle.puts.is_victim_of_forgery(put);
        if severity == Severity::Violated
            && breach.request.is_some_and(is_forged)
            && self.severity(breach.key.as_ref(), Some(Fault::ForgedContext)) != severity
        {
            let detail = Some(dynamo_words::reason::FORGED.into());
            return (Severity::Counted, Finding { detail, ..breach });
        }
        (severity, breach)
    }

    /// Reports a breach to which none of the check's exceptions applies.
    pub(crate) fn violate(&mut self, breach: Finding) {
        self.breaches.add(Severity::Violated, breach);
    }

    /// Reports something that is never more than counted.
    pub fn count(&mut self, breach: Finding) {
        self.breaches.add(Severity::Counted, breach);
    }

    /// How severe a breach for this key would be.
    pub fn severity(&self, key: Option<&Key>, fault: Option<Fault>) -> Severity {
        self.known.conditions.severity(self.breaches.exceptions, key, fault)
    }
}

/// How many events a finding names at most.
const MOST_GUILTY: usize = 16;

/// The breaches of one property so far.
#[derive(Clone)]
struct Breaches {
    check: &'static str,
    exceptions: &'static [Exception],
    violated: Option<Finding>,
    excused: Option<Finding>,
    /// The first that was counted, and the events of all.
    counted: Option<(Finding, Vec<EventId>)>,
}

impl Breaches {
    fn add(&mut self, severity: Severity, breach: Finding) {
        match severity {
            Severity::Violated => {
                self.violated.get_or_insert(Finding { status: Status::Violated, ..breach });
            }
            Severity::Excused => {
                self.excused.get_or_insert(Finding { status: Status::Excused, ..breach });
            }
            Severity::Counted => {
                let event = breach.guilty.first().copied();
                let (_, events) = self.counted.get_or_insert_with(|| (breach, vec![]));
                events.extend(event);
            }
        }
    }

    /// The worst finding; none if nothing was broken.
    fn worst(&self) -> Option<Finding> {
        let counted = self.counted.as_ref().map(|(first, events)| Finding {
            guilty: events.iter().rev().take(MOST_GUILTY).copied().collect(),
            status: Status::Counted(events.len() as u32),
            ..first.clone()
        });
        self.violated.clone().or_else(|| self.excused.clone()).or(counted)
    }
}

/// A check that follows a run, and the breaches that it has reported.
#[derive(Clone)]
pub(crate) struct Running {
    check: Box<dyn Check>,
    breaches: Breaches,
}

impl Running {
    pub(crate) fn new(check: Box<dyn Check>) -> Self {
        let (name, exceptions) = (check.name(), check.exceptions());
        let breaches =
            Breaches { check: name, exceptions, violated: None, excused: None, counted: None };
        Running { check, breaches }
    }

    pub(crate) fn see(&mut self, id: EventId, record: &Record, known: &Known) {
        self.check.see(&mut Step { id, record, known, breaches: &mut self.breaches });
    }

    pub(crate) fn finding(&self, now: Time, known: &Known) -> Finding {
        let eventually = if self.is_violated() { None } else { self.check.eventually(now, known) };
        let found = eventually.or_else(|| self.breaches.worst());
        let mut found = found.unwrap_or_else(|| Finding::plain(self.breaches.check, Status::Holds));
        found.detail = found.detail.take().or_else(|| reason(&found, &known.cluster));
        found
    }

    pub(crate) fn is_violated(&self) -> bool {
        self.breaches.violated.is_some()
    }
}
