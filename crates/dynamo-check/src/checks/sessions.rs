//! **sessions**: a client reads its own writes and does not read backwards.
//!
//! Always: a get that a client began after its own put succeeded covers the put. This is guaranteed
//! if their quorums must overlap (`causes/reads.rs`), and counted with its cause otherwise.
//!
//! A get also covers what earlier answers returned to the client. For a put that had not succeeded,
//! only a strict read of all replicas guarantees that. Judged at every answer.

use dynamo_core::RequestId;
use dynamo_sim::trace::{Access, Ended, Started};
use dynamo_sim::{Finding, Status, Time, TraceEvent, english};

use crate::causes::{Evidence, Known};
use crate::check::Named;
use crate::check::property::{Property, Step, Verdict};
use crate::checks::overlap::MUST_OVERLAP;
use crate::oracle::{Witnessed, writers};

/// The name in run texts and links.
pub(crate) const NAME: &str = "sessions";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sessions {
    /// Each client's own puts that succeeded.
    written: Witnessed,
    read: Witnessed,
    has_breach: bool,
}

impl Sessions {
    fn judge(&mut self, get: &Started, own: &[RequestId], read: &[RequestId], step: &mut Step) {
        let known = step.known;
        let mut missed = read.iter().chain(own).copied().rev();
        let evidence = |put| Evidence::missed(put, get, known);
        let Some((put, evidence)) = Evidence::weakest(&mut missed, &evidence) else { return };
        self.has_breach = true;
        let why = if evidence.is_none() { MUST_OVERLAP } else { "" };
        let statement = Some(match own.contains(&put) {
            true => {
                format!("{} missed its client's own write {put} of {} {why}", get.request, get.key)
            }
            false => format!(
                "{} missed the write {put} of {}, which its client had read before, {why}",
                get.request, get.key
            ),
        });
        let breach = Finding { missed_by: Some(get.request), statement, ..step.breach_of(put) };
        step.report_naming(Named::All, evidence, breach);
    }

    fn end(&mut self, request: RequestId, ended: &Ended, step: &mut Step) {
        let Some(started) = step.known.oracle.operation(request) else { return };
        let (scope, puts) = ((Some(request.client), started.key.clone()), &step.known.oracle.puts);
        let found =
            if let Ended::Found { siblings } = ended { Some(writers(siblings)) } else { None };
        let [own, read] = [&mut self.written, &mut self.read]
            .map(|it| it.end(request, &started.key, found.as_ref(), puts));
        self.judge(started, &own, &read, step);
        found.iter().flatten().for_each(|put| self.read.add(&scope, *put, puts));
        if *ended == Ended::Stored {
            self.written.add(&scope, request, puts);
        }
    }
}

impl Property for Sessions {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        match &step.record.event {
            TraceEvent::OperationStarted(Started {
                request,
                key,
                access: Access::Get { .. },
                ..
            }) => {
                let scope = (Some(request.client), key.clone());
                self.written.begin(*request, &scope);
                self.read.begin(*request, &scope);
            }
            TraceEvent::OperationEnded { request, ended } => self.end(*request, ended, step),
            _ => {}
        }
    }

    fn eventually(&self, _: Time, known: &Known) -> Option<Verdict> {
        let skipped = Some(known.activity.failed).filter(|it| *it > 0 && !self.has_breach)?;
        let requests = english::counted(skipped, "request");
        let statement = Some(format!("skipped {requests} that failed or timed out"));
        Some(Finding { statement, ..Finding::plain(NAME, Status::Holds) }.into())
    }
}
