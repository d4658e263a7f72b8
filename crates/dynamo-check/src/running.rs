//! A check that follows a run, and its result in words.

use dynamo_sim::trace::{EventId, Record};
use dynamo_sim::{Finding, Status, Time};

use crate::causes::{Causes, Evidence, Known};
use crate::check::property::{Property, Step, Verdict};
use crate::check::{Breach, Breaches, Named};
use crate::clients::ClientHistory;
use crate::reasons::{self, Candidates, Remedy, Wording};

#[derive(Clone)]
pub(crate) struct Running {
    check: Box<dyn Property>,
    pub(crate) breaches: Breaches,
}

impl Running {
    pub(crate) fn new(check: Box<dyn Property>) -> Self {
        Running { breaches: Breaches::new(check.name()), check }
    }

    pub(crate) fn see(
        &mut self,
        id: EventId,
        record: &Record,
        known: &Known,
        clients: &ClientHistory,
    ) {
        self.check.see(&mut Step::new(id, record, known, clients, &mut self.breaches));
    }

    /// What must hold eventually, unless an event has violated the property.
    pub(crate) fn verdict(&self, now: Time, known: &Known) -> Option<Breach> {
        if self.breaches.is_violated() {
            return None;
        }
        self.check.eventually(now, known).map(Verdict::into_breach)
    }

    /// The breach that its result names, if any.
    pub(crate) fn breach(&self, now: Time, known: &Known) -> Option<Breach> {
        self.verdict(now, known).or_else(|| self.breaches.worst())
    }

    pub(crate) fn finding(&self, now: Time, known: &Known, tested: &[Citation]) -> Finding {
        let holds =
            || Breach::new(Finding::plain(self.breaches.check, Status::Holds), Named::Nothing);
        let mut breach = self.breach(now, known).unwrap_or_else(holds);
        let citation = tested.iter().find(|it| it.is_for(&breach, known));
        if let Some(citation) = citation {
            breach.evidence = Some(citation.evidence);
        }
        let evidence = breach.evidence;
        let candidates = evidence.and_then(|it| Candidates::of(it, &breach.found, known));
        let mut detail = Wording::new(&breach, known).sentence(self.breaches.skipped);
        if let (Some(detail), Some(Evidence { source, .. })) = (&mut detail, evidence) {
            let untested = Causes::untested(source, known);
            *detail.statement.to_mut() +=
                &reasons::cite(source, citation.map_or(&untested, |it| &it.causes), known);
            if let (Some(candidates), Some(remedy)) = (candidates, &mut detail.remedy) {
                let tested = citation.map_or(&Remedy::Untested, |it| &it.remedy);
                *remedy = candidates.recommend(tested, remedy).into();
            }
        }
        reasons::finding(breach, detail)
    }
}

/// What replays have shown about a breach.
#[derive(Clone)]
pub(crate) struct Citation {
    pub(crate) breach: Breach,
    /// How many faults the run had by then.
    pub(crate) faults: usize,
    pub(crate) evidence: Evidence,
    pub(crate) causes: Causes,
    pub(crate) remedy: Remedy,
}

impl Citation {
    /// What must hold eventually has to be tested again after each command.
    pub(crate) fn is_for(&self, breach: &Breach, known: &Known) -> bool {
        let (own, other) = (&self.breach.found, &breach.found);
        (own.check, own.status.name(), self.breach.at)
            == (other.check, other.status.name(), breach.at)
            && self.breach.concerns(other)
            && (breach.at.is_some()
                || self.faults == known.faults.all.len() && own.guilty == other.guilty)
    }
}
