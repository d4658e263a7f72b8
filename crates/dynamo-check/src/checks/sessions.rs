//! **sessions**: a client reads its own writes and does not read backwards.
//!
//! Always: a get that a client began after its own put succeeded covers the put. This is guaranteed
//! if their quorums must overlap (`sessions/quorums.rs`), and counted with its cause otherwise.
//!
//! A get also covers what earlier answers returned to the client. This is only counted: a read would
//! have to wait for its repair to guarantee it. Judged at every answer.

pub(super) mod quorums;

use alloc::vec::Vec;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{ClientId, Key, RequestId, Shared};
use dynamo_sim::trace::{Ended, Started};
use dynamo_sim::{EventId, Finding, Status, Time, TraceEvent};
use dynamo_words::missed as say;

use crate::check::{Check, Step};
use crate::known::Known;
use crate::severity::{Exception, FORGED_CONTEXT, VERSIONS_WITHOUT_DOTS};
use quorums::{Quorums, why_missed};

/// The name in run texts and links.
pub const NAME: &str = "sessions";

/// The cases in which a breach is no violation.
const EXCEPTIONS: &[Exception] = &[FORGED_CONTEXT, VERSIONS_WITHOUT_DOTS];

/// What a client has seen of a key.
#[derive(Clone, Debug, Default)]
struct Session {
    /// Own puts that succeeded.
    written: Set<RequestId>,
    read: Set<RequestId>,
}

/// An operation that has not ended.
#[derive(Clone, Debug)]
struct Open {
    began: EventId,
    /// What its client had seen then.
    before: Shared<Session>,
}

/// The check.
#[derive(Clone, Debug, Default)]
pub struct Sessions {
    sessions: Map<(ClientId, Key), Shared<Session>>,
    open: Map<RequestId, Open>,
    quorums: Quorums,
    /// The number of requests that failed or timed out.
    skipped: u32,
    has_breach: bool,
}

impl Sessions {
    fn session(&mut self, of: (ClientId, Key)) -> &mut Session {
        Shared::make_mut(self.sessions.entry(of).or_default())
    }

    fn judge(&mut self, get: &Started, open: &Open, found: &Set<RequestId>, step: &mut Step) {
        let (known, puts) = (step.known, &step.known.oracle.puts);
        let is_missed = |put: &RequestId| !puts.is_erased(*put) && !puts.is_covered(*put, found);
        let Session { written, read } = &*open.before;
        let Some(last) = read.iter().chain(written).copied().rfind(is_missed) else { return };
        self.has_breach = true;
        let gap = |put| self.quorums.gap(put, get, open.began, known);
        let breach = |put| {
            let why = why_missed(put, get, gap(put), known);
            let detail = Some(match written.contains(&put) {
                true => say::own_write(get.request, put, &get.key, why),
                false => say::earlier_read(get.request, put, &get.key, why),
            });
            let (missed_by, key) = (Some(get.request), Some(get.key.clone()));
            Finding { request: Some(put), missed_by, key, detail, ..step.breach() }
        };
        let broken = written.iter().copied().filter(|put| is_missed(put) && gap(*put).is_none());
        let breaches: Vec<_> = broken.map(|put| (None, breach(put))).collect();
        if breaches.is_empty() {
            step.count(breach(last));
        } else {
            step.report_worst(breaches);
        }
    }

    fn end(&mut self, request: RequestId, ended: &Ended, step: &mut Step) {
        let Some(open) = self.open.remove(&request) else { return };
        let Some(started) = step.known.oracle.operation(request) else { return };
        let of = (request.client, started.key.clone());
        match ended {
            Ended::Stored => {
                // Dropped first, so that a session that is not shared changes in place.
                drop(open);
                self.session(of).written.insert(request);
            }
            Ended::Found { siblings } => {
                let found = siblings.iter().map(|sibling| sibling.request).collect();
                self.judge(started, &open, &found, step);
                drop(open);
                self.session(of).read.extend(found);
            }
            Ended::Failed(_) | Ended::Unknown(_) => self.skipped += 1,
        }
    }
}

impl Check for Sessions {
    fn name(&self) -> &'static str {
        NAME
    }

    fn exceptions(&self) -> &'static [Exception] {
        EXCEPTIONS
    }

    fn see(&mut self, step: &mut Step) {
        match &step.record.event {
            TraceEvent::OperationStarted(started) => {
                let of = (started.request.client, started.key.clone());
                let before = self.sessions.entry(of).or_default().clone();
                self.open.insert(started.request, Open { began: step.id, before });
            }
            TraceEvent::OperationEnded { request, ended } => self.end(*request, ended, step),
            _ => {}
        }
        self.quorums.see(&step.record.event, step.known);
    }

    fn eventually(&self, _: Time, _: &Known) -> Option<Finding> {
        (self.skipped > 0 && !self.has_breach).then(|| Finding {
            detail: Some(say::incomplete(self.skipped)),
            ..Finding::plain(NAME, Status::Holds)
        })
    }
}
