//! **sessions**: a client reads its own writes and does not read backwards.
//!
//! Always: a get that a client began after its own put succeeded covers the put. This is guaranteed
//! if their quorums must overlap (`causes/reads.rs`), and counted with its cause otherwise.
//!
//! A get also covers what earlier answers returned to the client. For a put that had not succeeded,
//! only a strict read of all replicas guarantees that. Judged at every answer.

use dynamo_core::collections::{Map, Set};
use dynamo_core::{ClientId, Key, RequestId, Shared};
use dynamo_sim::trace::{Ended, Started};
use dynamo_sim::{Finding, Status, Time, TraceEvent};
use dynamo_words::missed as say;

use crate::causes::Evidence;
use crate::check::property::{Property, Step, Verdict};
use crate::known::Known;
use crate::oracle::{PutSet, writers};

/// The name in run texts and links.
pub const NAME: &str = "sessions";

/// What a client has seen of a key.
#[derive(Clone, Debug, Default)]
struct Session {
    /// Own puts that succeeded.
    written: PutSet,
    read: PutSet,
}

/// The check.
#[derive(Clone, Debug, Default)]
pub struct Sessions {
    sessions: Map<(ClientId, Key), Shared<Session>>,
    /// What the client of each open request had seen when it began.
    open: Map<RequestId, Shared<Session>>,
    has_breach: bool,
}

impl Sessions {
    fn session(&mut self, of: (ClientId, Key)) -> &mut Session {
        Shared::make_mut(self.sessions.entry(of).or_default())
    }

    fn judge(&mut self, get: &Started, open: &Session, found: &Set<RequestId>, step: &mut Step) {
        let (known, puts) = (step.known, &step.known.oracle.puts);
        let Session { written, read } = open;
        let [own, read] = [written, read].map(|it| puts.uncovered(it, found, &get.key));
        let mut missed = read.iter().chain(&own).copied().rev();
        let evidence = |put| Evidence::missed(put, get, known);
        let Some((put, evidence)) = Evidence::weakest(&mut missed, &evidence) else { return };
        self.has_breach = true;
        let why = if evidence.is_none() { say::BUG } else { "" };
        let detail = Some(match own.contains(&put) {
            true => say::own_write(get.request, put, &get.key, why),
            false => say::earlier_read(get.request, put, &get.key, why),
        });
        let breach = Finding { missed_by: Some(get.request), detail, ..step.breach_of(put) };
        step.report(evidence, breach);
    }

    fn end(&mut self, request: RequestId, ended: &Ended, step: &mut Step) {
        let Some(open) = self.open.remove(&request) else { return };
        let Some(started) = step.known.oracle.operation(request) else { return };
        let (of, puts) = ((request.client, started.key.clone()), &step.known.oracle.puts);
        match ended {
            Ended::Stored => {
                // Dropped first, so that a session that is not shared changes in place.
                drop(open);
                puts.add_to(&mut self.session(of).written, request);
            }
            Ended::Found { siblings } => {
                let found = writers(siblings);
                self.judge(started, &open, &found, step);
                drop(open);
                let read = &mut self.session(of).read;
                found.iter().for_each(|put| puts.add_to(read, *put));
            }
            Ended::Failed(_) | Ended::Unknown(_) => {}
        }
    }
}

impl Property for Sessions {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        match &step.record.event {
            TraceEvent::OperationStarted(started) => {
                let of = (started.request.client, started.key.clone());
                let before = self.sessions.entry(of).or_default().clone();
                self.open.insert(started.request, before);
            }
            TraceEvent::OperationEnded { request, ended } => self.end(*request, ended, step),
            _ => {}
        }
    }

    fn eventually(&self, _: Time, known: &Known) -> Option<Verdict> {
        let skipped = Some(known.activity.failed).filter(|it| *it > 0 && !self.has_breach)?;
        let detail = Some(say::incomplete(skipped));
        Some(Finding { detail, ..Finding::plain(NAME, Status::Holds) }.into())
    }
}
