//! What a check is: a fold over the events of a run that judges one property.

pub(crate) mod property;

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use dynamo_core::Key;
use dynamo_sim::{EventId, Finding, Record, Status, Time, TraceEvent};

use crate::causes::Evidence;
use crate::known::Known;
use crate::reasons;
use crate::severity::{Exception, Fault, Severity};

/// A check of one property. The built-in checks declare no exceptions: each of their exemptions
/// needs evidence from the run.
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
        let (record, known, puts) = (self.record, self.known, &self.known.oracle.puts);
        let put = breach.request.filter(|it| puts.key_of(*it).is_some());
        let evidence = match known.conditions.exception(self.breaches.exceptions, fault) {
            Some(exception) if !exception.needs_model => {
                let explain = |it: &Finding| {
                    let cause =
                        reasons::fault(fault.filter(|_| it.detail.is_none())?, it.check, known);
                    Some(reasons::because(it, &cause, known))
                };
                return self.breaches.add(exception.severity, breach, record, known, &explain);
            }
            Some(_) => match (put, &breach.key) {
                (Some(put), _) => Evidence::model_loss(put, known),
                (_, Some(key)) => puts.of_key(key).find_map(|it| Evidence::model_loss(it, known)),
                _ => None,
            },
            None => None,
        };
        let allows_forgery = self.severity(None, Some(Fault::ForgedContext)) != Severity::Violated;
        let forgery = || Evidence::forgery(put.filter(|_| allows_forgery)?, known);
        self.breaches.report(evidence.or_else(forgery), breach, record, known);
    }

    /// Reports something that is never more than counted.
    pub fn count(&mut self, breach: Finding) {
        self.breaches.add(Severity::Counted, breach, self.record, self.known, &|_| None);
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
    /// How many cases the check has left out.
    skipped: u32,
}

impl Breaches {
    /// Whether a breach of this severity would be the one that the result names.
    fn is_first(&self, severity: Severity) -> bool {
        match severity {
            Severity::Violated => self.violated.is_none(),
            Severity::Excused => self.excused.is_none(),
            Severity::Counted => self.counted.is_none(),
        }
    }

    fn report(&mut self, evidence: Option<Evidence>, breach: Finding, at: &Record, known: &Known) {
        let severity = match evidence {
            None => Severity::Violated,
            Some(it) if it.excuses() => Severity::Excused,
            Some(_) => Severity::Counted,
        };
        self.add(severity, breach, at, known, &|breach| Some(evidence?.sentence(breach, known)));
    }

    /// The breach that the result names gets the request and key that its event implies, and the
    /// sentence that `explain` gives it.
    fn add(
        &mut self,
        severity: Severity,
        mut breach: Finding,
        at: &Record,
        known: &Known,
        explain: &dyn Fn(&Finding) -> Option<String>,
    ) {
        if self.is_first(severity) {
            if let TraceEvent::OperationEnded { request, .. } = &at.event {
                breach.request.get_or_insert(*request);
            }
            let started = breach.request.and_then(|it| known.oracle.operation(it));
            breach.key = breach.key.take().or_else(|| started.map(|it| it.key.clone()));
            breach.detail = explain(&breach).or(breach.detail);
        }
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
        let breaches = Breaches {
            check: name,
            exceptions,
            violated: None,
            excused: None,
            counted: None,
            skipped: 0,
        };
        Running { check, breaches }
    }

    pub(crate) fn see(&mut self, id: EventId, record: &Record, known: &Known) {
        self.check.see(&mut Step { id, record, known, breaches: &mut self.breaches });
    }

    pub(crate) fn finding(&self, now: Time, known: &Known) -> Finding {
        let eventually = if self.is_violated() { None } else { self.check.eventually(now, known) };
        let found = eventually.or_else(|| self.breaches.worst());
        let mut found = found.unwrap_or_else(|| Finding::plain(self.breaches.check, Status::Holds));
        found.detail = reasons::sentence(&found, self.breaches.skipped, known);
        found
    }

    pub(crate) fn is_violated(&self) -> bool {
        self.breaches.violated.is_some()
    }
}
