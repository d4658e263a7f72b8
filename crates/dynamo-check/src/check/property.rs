//! The interface of the built-in checks. It offers no way to a `counted` or `excused` result
//! without [`Evidence`].

use dynamo_core::{Operation, RequestId};
use dynamo_sim::trace::{EventId, Record};
use dynamo_sim::{Finding, Moment, Status, Time};

use super::{Breach, Breaches, Named};
use crate::causes::{Evidence, Known};
use crate::clients::{ClientHistory, Rule};

/// A built-in check. The methods are those of [`super::Check`].
pub(crate) trait Property: CloneProperty {
    fn name(&self) -> &'static str;

    fn see(&mut self, step: &mut Step);

    fn eventually(&self, _now: Time, _known: &Known) -> Option<Verdict> {
        None
    }
}

/// Clones a boxed property, for checkpoints.
pub(crate) trait CloneProperty {
    fn clone_property(&self) -> Box<dyn Property>;
}

impl<P: Property + Clone + 'static> CloneProperty for P {
    fn clone_property(&self) -> Box<dyn Property> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Property> {
    fn clone(&self) -> Self {
        (**self).clone_property()
    }
}

/// The result of a property that must hold eventually.
#[derive(Clone, Debug)]
pub(crate) struct Verdict(Breach);

impl Verdict {
    /// This many breaches, of which the finding describes the first.
    pub(crate) fn exempt(evidence: Evidence, cases: u32, first: Finding, _: &Known) -> Self {
        let status = if evidence.excuses() { Status::Excused } else { Status::Counted(cases) };
        let breach = Breach::new(Finding { status, ..first }, Named::Nothing);
        Verdict(Breach { evidence: Some(evidence), ..breach })
    }

    pub(crate) fn naming(self, named: Named) -> Self {
        Verdict(Breach { named, ..self.0 })
    }

    pub(crate) fn into_breach(self) -> Breach {
        self.0
    }
}

impl From<Finding> for Verdict {
    /// Without evidence, a broken property is violated.
    fn from(finding: Finding) -> Self {
        let found = match finding.status {
            Status::Counted(_) | Status::Excused => Finding { status: Status::Violated, ..finding },
            _ => finding,
        };
        Verdict(Breach::new(found, Named::Nothing))
    }
}

/// A stale read that broke no guarantee. It holds no key, so that its check stays `Send`.
#[derive(Clone, Debug)]
pub(crate) struct Note {
    check: &'static str,
    put: Option<RequestId>,
    get: Option<RequestId>,
    statement: Option<String>,
    remedy: Option<String>,
    evidence: Option<Evidence>,
    id: EventId,
    at: Moment,
}

impl Note {
    /// An `ok` with these words before the statement.
    pub(crate) fn after(&self, words: String, known: &Known) -> Verdict {
        let found = Finding {
            guilty: vec![self.id],
            request: self.put,
            missed_by: self.get,
            key: self.put.and_then(|it| known.oracle.puts.key_of(it).cloned()),
            statement: self.statement.as_ref().map(|it| words + it),
            remedy: self.remedy.clone(),
            ..Finding::plain(self.check, Status::Holds)
        };
        Verdict(Breach {
            found,
            named: Named::All,
            evidence: self.evidence,
            at: Some(self.at),
            response: self.get,
        })
    }
}

/// One event of a run, as a built-in check sees it.
pub(crate) struct Step<'a> {
    pub(crate) id: EventId,
    pub(crate) record: &'a Record,
    pub(crate) known: &'a Known,
    clients: &'a ClientHistory,
    pub(super) breaches: &'a mut Breaches,
}

impl<'a> Step<'a> {
    pub(crate) fn new(
        id: EventId,
        record: &'a Record,
        known: &'a Known,
        clients: &'a ClientHistory,
        breaches: &'a mut Breaches,
    ) -> Self {
        Step { id, record, known, clients, breaches }
    }

    /// The disk operation that this event is about.
    pub(crate) fn operation(&self) -> Option<&'a Operation> {
        self.known.io.disks.get(&self.id).map(|it| &it.operation)
    }

    /// A finding that blames this event; to be filled in and reported.
    pub(crate) fn breach(&self) -> Finding {
        Finding { guilty: vec![self.id], ..Finding::plain(self.breaches.check, Status::Violated) }
    }

    /// A finding that blames this event, and states the rule that it broke.
    pub(crate) fn broken(&self, rule: &str) -> Finding {
        Finding { statement: Some(rule.into()), ..self.breach() }
    }

    /// A finding that blames this event, and names a put and its key.
    pub(crate) fn breach_of(&self, put: RequestId) -> Finding {
        let key = self.known.oracle.puts.key_of(put).cloned();
        Finding { request: Some(put), key, ..self.breach() }
    }

    /// Reports a breach, which is a violation unless there is evidence.
    pub(crate) fn report(&mut self, evidence: Option<Evidence>, breach: Finding) {
        self.report_naming(Named::Nothing, evidence, breach);
    }

    /// Reports a breach whose statement has names in it.
    pub(crate) fn report_naming(
        &mut self,
        named: Named,
        evidence: Option<Evidence>,
        breach: Finding,
    ) {
        self.breaches.report(evidence, Breach::new(breach, named), self.record, self.known);
    }

    /// Reports a breach that nothing exempts.
    pub(crate) fn violate(&mut self, breach: Finding) {
        self.report(None, breach);
    }

    /// Reports that this event broke a rule of client histories, if it did.
    pub(crate) fn enforce(&mut self, rule: Rule) {
        let Some(breach) = self.clients.breach.filter(|it| it.rule == rule) else { return };
        self.violate(Finding {
            request: Some(breach.write),
            missed_by: Some(breach.read),
            key: self.known.oracle.key_of_get(breach.read).cloned(),
            statement: Some(rule.violation().into()),
            ..self.breach()
        });
    }

    /// Whether this run only tests a cause.
    pub(crate) fn is_replay(&self) -> bool {
        self.breaches.only.is_some()
    }

    /// An `ok` that explains a read which broke no guarantee. A replay looks for it as for a breach.
    pub(crate) fn note(&mut self, evidence: Option<Evidence>, found: Finding) -> Note {
        if self.is_replay() {
            self.report(evidence, found.clone());
        }
        let Finding { check, request: put, missed_by: get, statement, remedy, .. } = found;
        Note { check, put, get, statement, remedy, evidence, id: self.id, at: self.record.moment }
    }

    /// Notes cases that the check leaves out, so that an `ok` can say so.
    pub(crate) fn skip(&mut self, cases: usize) {
        self.breaches.skipped += cases as u32;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_exemption_without_evidence_is_a_violation() {
        for status in [Status::Counted(1), Status::Excused] {
            let Verdict(Breach { found, .. }) = Finding::plain("ring", status).into();
            assert_eq!(found.status, Status::Violated);
        }
    }
}
