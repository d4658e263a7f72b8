//! Keeps the faults of a diagnosis that replays confirm, and drops the others from its events.

use dynamo_analysis::causality::{ChainRole, ChainStep};
use dynamo_core::id::Subject;
use dynamo_core::{Fact, Key};
use dynamo_sim::script::Setting;
use dynamo_sim::sliced::Slicer;
use dynamo_sim::trace::{EventId, Started};
use dynamo_sim::{Command, Moment, TraceEvent, reach};

use super::{Cause, Diagnosis, Inquiry, Symptom};
use crate::causes::{Causes, Source, is_fault};

impl Inquiry<'_> {
    /// Replays the run up to the result at this moment.
    pub(super) async fn test(&mut self, at: Moment, slicer: &Slicer) -> Causes {
        match &mut self.symptom {
            None => Causes::default(),
            // An ordinary event needs no replay, unless its history includes a fault.
            Some(Symptom::Event(..) | Symptom::Stores(..)) if self.proposed.is_empty() => {
                Causes::default()
            }
            Some(symptom) => {
                let until = symptom.patience().map_or(at, |it| Moment::end_of(at.time + it));
                let mut script = self.run.script().clone();
                reach::pin_entries(&mut script, self.run.trace(), self.view);
                let span = (self.run.trace().count_until(at), until);
                Causes::find(&script, self.known, &self.proposed, span, symptom, slicer).await
            }
        }
    }

    pub(super) fn is_harmless(&self, source: Option<Source>) -> bool {
        let fault = source.and_then(|it| self.known.faults.origin(it));
        fault.zip(self.confirmed.as_ref()).is_some_and(|(fault, causes)| !causes.contains(fault))
    }

    /// False once the replays have shown that no membership change is a cause.
    pub(super) fn may_blame_ring(&self) -> bool {
        let Some(causes) = &self.confirmed else { return true };
        self.known.faults.all.iter().any(|fault| {
            matches!(fault.command, Command::Membership { .. }) && causes.contains(fault.origin)
        })
    }

    pub(super) fn conclude(mut self, mut steps: Vec<ChainStep>) -> Diagnosis {
        steps.retain(|it| it.role == ChainRole::Outcome || !self.is_harmless(self.source(it.id)));
        let key = steps
            .last()
            .and_then(|outcome| self.request_of(outcome.id))
            .map(|started| &started.key);
        steps.retain(|step| key.is_none_or(|key| !self.is_other_traffic(step.id, key)));
        let (all, causes) = (&self.known.faults.all, self.confirmed.unwrap_or_default());
        let (mut faults, mut possible) = (Vec::new(), Vec::new());
        for (index, fault) in all.iter().enumerate().filter(|(_, it)| causes.contains(it.origin)) {
            let is_possible = causes.possible.contains(&fault.origin);
            // A command is shown by its last effect, and a crash by all of them.
            let is_crash = matches!(fault.command, Command::Crash(_) | Command::CrashZone(_));
            let is_last = all.get(index + 1).is_none_or(|it| it.origin != fault.origin);
            if fault.line.is_some() && (is_last || is_crash && index != fault.origin) {
                faults.push(fault.event);
                possible.extend(is_possible.then_some(fault.event));
            } else if let Command::Set(Setting::Loss(rate)) = fault.command {
                self.causes.insert(0, Cause::RandomLoss { rate, is_possible });
            }
        }
        for id in faults.iter().copied().chain(self.events) {
            if let Err(at) = steps.binary_search_by_key(&id, |step| step.id) {
                steps.insert(at, ChainStep { id, role: ChainRole::Cause, messages: Vec::new() });
            }
        }
        Diagnosis { faults, possible, causes: self.causes, steps }
    }

    /// The request that an event begins or ends, or whose message it sends or loses.
    fn request_of(&self, id: EventId) -> Option<&Started> {
        let trace = self.run.trace();
        let subject = match &trace.get(id)?.event {
            TraceEvent::OperationStarted(Started { request, .. })
            | TraceEvent::OperationEnded { request, .. }
            | TraceEvent::Noted { fact: Fact::Coordinates { request, .. }, .. } => {
                &Subject::Request(*request)
            }
            TraceEvent::MessageSent { name, .. } => &name.subject,
            TraceEvent::MessageLost { sent, .. } => &trace.message(*sent)?.0.subject,
            _ => return None,
        };
        let Subject::Request(request) = subject else { return None };
        Some(&self.view.requests.get(request)?.started)
    }

    /// Whether an event belongs to a workload's request for another key. Whichever came first after a
    /// fault has raised a suspicion, so it tells nothing that the fault does not.
    fn is_other_traffic(&self, id: EventId, key: &Key) -> bool {
        self.request_of(id).is_some_and(|started| {
            let mut scripted =
                self.run.script().lines.iter().filter_map(|line| line.command.request());
            started.key != *key && scripted.all(|request| request != started.request)
        })
    }

    /// The fault that an event is, or that lost its message or raised its suspicion.
    pub(super) fn source(&self, id: EventId) -> Option<Source> {
        let (trace, faults) = (self.run.trace(), &self.known.faults);
        let record = trace.get(id)?;
        match record.event {
            TraceEvent::MessageLost { sent, why } => {
                faults.lost(trace.message(sent)?.0, why, (sent, id))
            }
            TraceEvent::Noted { node: by, fact: Fact::Suspected { node, .. } } => {
                let last = self.known.trails.suspicions.get(&(by.into(), node))?;
                last.cause.filter(|_| last.since == record.moment.time)
            }
            TraceEvent::CommandApplied { ref command, .. }
                if !is_fault(command, &self.run.script().setup) =>
            {
                None
            }
            _ => faults.at(id),
        }
    }
}
