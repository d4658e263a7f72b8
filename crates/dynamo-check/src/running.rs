//! A check that follows a run, and its result in words.

use alloc::boxed::Box;

use dynamo_sim::{EventId, Finding, Record, Status, Time};

use crate::causes::{Causes, Evidence};
use crate::check::property::{self, Property, Verdict};
use crate::check::{Breach, Breaches, Check, Grounds, Step};
use crate::clients::ClientHistory;
use crate::known::Known;
use crate::reasons::{self, Candidates, Detail, Remedy};

impl<P: Property + Clone + 'static> Check for P {
    fn name(&self) -> &'static str {
        Property::name(self)
    }

    fn see(&mut self, step: &mut Step) {
        Property::see(self, &mut property::Step::of(step));
    }

    fn eventually(&self, now: Time, known: &Known) -> Option<Finding> {
        Some(reasons::explained(self.verdict(now, known)?, known))
    }

    fn verdict(&self, now: Time, known: &Known) -> Option<Breach> {
        Property::eventually(self, now, known).map(Verdict::into_breach)
    }
}

#[derive(Clone)]
pub(crate) struct Running {
    check: Box<dyn Check>,
    pub(crate) breaches: Breaches,
}

impl Running {
    pub(crate) fn new(check: Box<dyn Check>) -> Self {
        Running { breaches: Breaches::of(&*check), check }
    }

    pub(crate) fn see(
        &mut self,
        id: EventId,
        record: &Record,
        known: &Known,
        clients: &ClientHistory,
    ) {
        self.check.see(&mut Step { id, record, known, clients, breaches: &mut self.breaches });
    }

    /// What must hold eventually, unless an event has violated the property.
    pub(crate) fn verdict(&self, now: Time, known: &Known) -> Option<Breach> {
        if self.breaches.is_violated() { None } else { self.check.verdict(now, known) }
    }

    /// The breach that its result names, if any.
    pub(crate) fn breach(&self, now: Time, known: &Known) -> Option<Breach> {
        self.verdict(now, known).or_else(|| self.breaches.worst())
    }

    pub(crate) fn finding(&self, now: Time, known: &Known, tested: &[Citation]) -> Finding {
        let holds = || Breach::plain(Finding::plain(self.breaches.check, Status::Holds));
        let mut breach = self.breach(now, known).unwrap_or_else(holds);
        let citation = tested.iter().find(|it| it.is_for(&breach, known));
        if let Some(citation) = citation {
            breach.grounds = Grounds::Evidence(citation.evidence);
        }
        let evidence = breach.evidence();
        let candidates = evidence.and_then(|it| Candidates::of(it, &breach.found, known));
        let mut found = reasons::explained(breach, known);
        found.detail = reasons::sentence(&found, self.breaches.skipped, known);
        if let (Some(sentence), Some(Evidence { source, .. })) = (&mut found.detail, evidence) {
            let untested = Causes::untested(source, known);
            let mut detail = Detail::of(sentence);
            detail.statement +=
                &reasons::cite(source, citation.map_or(&untested, |it| &it.causes), known);
            if let (Some(candidates), Some(remedy)) = (candidates, &mut detail.remedy) {
                *remedy = candidates
                    .recommend(citation.map_or(&Remedy::Untested, |it| &it.remedy), remedy);
            }
            *sentence = detail.text();
        }
        found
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
