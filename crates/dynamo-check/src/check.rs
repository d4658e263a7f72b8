//! What a check is: a fold over the events of a run that judges one property.

mod breaches;
pub(crate) mod names;
pub(crate) mod property;

use dynamo_core::Key;
use dynamo_sim::{EventId, Finding, Record, Status, Time};

use crate::causes::Evidence;
use crate::clients::ClientHistory;
use crate::known::Known;
use crate::severity::{Exception, Fault, Severity};
pub(crate) use breaches::{Breach, Breaches, Grounds, Named};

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

    /// The same before its cause is put into words.
    #[doc(hidden)]
    fn verdict(&self, now: Time, known: &Known) -> Option<Breach> {
        self.eventually(now, known).map(|found| Breach::new(found, Named::Unknown))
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
    pub(crate) clients: &'a ClientHistory,
    pub(crate) breaches: &'a mut Breaches,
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
        let breach = Breach::new(breach, Named::Unknown);
        let evidence = match known.conditions.exception(self.breaches.exceptions, fault) {
            Some(exception) if !exception.needs_model => {
                let grounds = fault.map_or(Grounds::None, Grounds::Exception);
                return self.breaches.add(exception.severity, breach, grounds, record, known);
            }
            Some(_) => match (put, &breach.found.key) {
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
        let breach = Breach::new(breach, Named::Unknown);
        self.breaches.add(Severity::Counted, breach, Grounds::None, self.record, self.known);
    }

    /// How severe a breach for this key would be.
    pub fn severity(&self, key: Option<&Key>, fault: Option<Fault>) -> Severity {
        self.known.conditions.severity(self.breaches.exceptions, key, fault)
    }
}
