//! A check that follows a run, and its result in words.

use alloc::boxed::Box;

use dynamo_sim::{EventId, Finding, Record, Status, Time};

use crate::check::property::{self, Property, Verdict};
use crate::check::{Breach, Breaches, Check, Step};
use crate::clients::ClientHistory;
use crate::known::Known;
use crate::reasons;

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

    pub(crate) fn finding(&self, now: Time, known: &Known) -> Finding {
        let mut found = match self.verdict(now, known).or_else(|| self.breaches.worst()) {
            Some(breach) => reasons::explained(breach, known),
            None => Finding::plain(self.breaches.check, Status::Holds),
        };
        found.detail = reasons::sentence(&found, self.breaches.skipped, known);
        found
    }
}
