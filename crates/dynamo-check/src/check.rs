//! What a check is: a fold over the events of a run that judges one property.

mod breaches;
pub(crate) mod names;
pub(crate) mod property;

use dynamo_sim::trace::{EventId, Record};
use dynamo_sim::{Finding, Status, Time};

use crate::causes::Known;
pub(crate) use breaches::{Breach, Breaches, Named};
use property::{Property, Verdict};

/// A custom check of one property. Every breach that it reports is a violation.
pub trait Check: CloneCheck {
    /// Its name in run texts and links.
    fn name(&self) -> &'static str;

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

    /// Reports a violation. The `remedy` says what prevents it, and ends the finding's sentence.
    pub fn report(&mut self, remedy: Option<&str>, mut breach: Finding) {
        if let Some(remedy) = remedy {
            breach.remedy = Some(remedy.to_string());
        }
        self.breaches.report(None, Breach::new(breach, Named::Unknown), self.record, self.known);
    }
}

/// A custom check runs like a built-in one that never has evidence.
impl Property for Box<dyn Check> {
    fn name(&self) -> &'static str {
        Check::name(&**self)
    }

    fn see(&mut self, step: &mut property::Step) {
        let property::Step { id, record, known, .. } = *step;
        Check::see(&mut **self, &mut Step { id, record, known, breaches: step.breaches });
    }

    fn eventually(&self, now: Time, known: &Known) -> Option<Verdict> {
        let finding = Check::eventually(&**self, now, known)?;
        Some(Verdict::from(finding).naming(Named::Unknown))
    }
}
