//! Confirms the cause of a check's result: replays run the same check and look for the same breach.

use alloc::vec::Vec;

use dynamo_core::Node;
use dynamo_sim::{EventId, Finding, Moment, Record, Run, Script, Status, Time, TraceEvent};

use crate::causes::{Causes, Evidence, Observer, PATIENCE, Source};
use crate::check::Breach;
use crate::checks::Checks;
use crate::known::Known;
use crate::running::Citation;

/// The results of one run whose causes have been tested.
#[derive(Clone, Default)]
pub(crate) struct Citations(Vec<Citation>);

impl Citations {
    /// What each check finds. A cause that has not been tested is called possible.
    pub(crate) fn findings(&self, checks: &Checks, now: Time) -> Vec<Finding> {
        checks.checks.iter().map(|it| it.finding(now, &checks.known, &self.0)).collect()
    }

    /// Tests the cause of one more result. `None` if none is left.
    pub(crate) fn test_next(&mut self, run: &Run, checks: &Checks, now: Time) -> Option<()> {
        let known = &checks.known;
        let (breach, proposed) = checks.checks.iter().find_map(|check| {
            let breach = check.breach(now, known)?;
            let evidence = breach.evidence().filter(|it| it.source != Source::Named)?;
            (!self.0.iter().any(|it| it.is_for(&breach, known))).then_some((breach, evidence))
        })?;
        let until = Moment::end_of(breach.at.map_or(now, |it| it.time + PATIENCE));
        let span = (breach.at.unwrap_or(until), until);
        let mut observer = Recurrence { breach: &breach, now, checks: None, evidence: None };
        let causes = Causes::find(run, known, &[proposed.source], span, &mut observer);
        // If the trace blamed a harmless fault, its explanation is wrong too.
        let is_refuted =
            known.faults.origin(proposed.source).is_some_and(|it| !causes.contains(it));
        let evidence = observer.evidence.filter(|_| is_refuted).unwrap_or(proposed);
        self.0.push(Citation { breach, faults: known.faults.all.len(), evidence, causes });
        Some(())
    }
}

struct Recurrence<'a> {
    breach: &'a Breach,
    now: Time,
    checks: Option<Checks>,
    /// From the last replay with the breach, which has none of the harmless faults.
    evidence: Option<Evidence>,
}

impl Observer for Recurrence<'_> {
    fn begin(&mut self, script: &Script) {
        self.checks = Checks::one::<Node>(script, self.breach.found.check);
        if let Some(it) = &mut self.checks {
            it.checks[0].breaches.only = Some(self.breach.clone());
        }
    }

    fn see(&mut self, id: EventId, record: &Record, known: &Known) -> Option<bool> {
        let Checks { checks, clients, .. } = self.checks.as_mut()?;
        checks[0].see(id, record, known, clients);
        if let Some(again) = checks[0].breaches.first() {
            self.evidence = again.evidence();
            return Some(true);
        }
        let TraceEvent::OperationEnded { request, .. } = record.event else { return None };
        (self.breach.response == Some(request)).then_some(false)
    }

    fn end(&mut self, known: &Known) -> bool {
        let checks = self.checks.as_ref().filter(|_| self.breach.at.is_none());
        let again = checks.and_then(|it| it.checks[0].verdict(self.now, known));
        let again =
            again.filter(|it| it.found.status != Status::Holds && self.breach.concerns(&it.found));
        again.inspect(|it| self.evidence = it.evidence()).is_some()
    }
}
