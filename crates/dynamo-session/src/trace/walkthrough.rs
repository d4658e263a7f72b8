//! A request as the fixed steps of the paper's algorithm, each with what happened in it.
//!
//! ```text
//! put   hash, coordinate, new clock, send, fallbacks, W acknowledgements, handoff
//! get   hash, coordinate and ask, fallbacks, R replies, compare clocks, read repair
//! ```
//!
//! It is written from the request's account, and needs no replay. So it reports the faults that the
//! request ran into, and its answer names only a rule of the algorithm as the cause.

mod answer;
mod common;
mod get;
mod line;
mod put;

use std::cell::RefCell;

use dynamo_check::audit::Audit;
use dynamo_core::{Endpoint, NodeId, RequestId, Timer};
use dynamo_scene::replicas::Notation;
use dynamo_scene::stage::{Counted, Quorums};
use dynamo_sim::account::{Account, Attempt, Claim, End};
use dynamo_sim::trace::Started;
use dynamo_sim::{EventId, Trace, View};

use crate::trace::shared::SharedRun;
pub use line::{Line, Part};

/// The steps of one request, up to some moment.
#[derive(Clone, Debug)]
pub struct Walkthrough {
    /// The request.
    pub started: Started,
    /// The record in which its client got the result.
    pub result: Option<EventId>,
    /// Why it ended as it did, in one sentence.
    pub answer: String,
    /// Its steps, in the order of the algorithm. They can happen in another one.
    pub steps: Vec<Step>,
    /// Its quorum, and for a get that of the put which it returned.
    pub quorums: Quorums,
}

/// One step of the algorithm.
#[derive(Clone, Debug)]
pub struct Step {
    /// What the algorithm does.
    pub title: String,
    /// How it does that, as a caption.
    pub rule: &'static str,
    /// How far this request has come with it.
    pub state: State,
    /// What happened.
    pub lines: Vec<Line>,
    /// The record whose picture shows that.
    pub record: Option<EventId>,
    /// What that picture highlights.
    pub highlight: Highlight,
}

/// How far a request has come with a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// It has happened.
    Done,
    /// It was needed, and did not succeed.
    Failed,
    /// It can still happen.
    Open,
    /// It is not needed, or the request ended before it.
    Skipped,
}

/// What the picture of a step highlights.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Highlight {
    /// The messages of the request.
    Messages,
    /// Its messages and the quorums.
    Quorums,
    /// What the cluster does long after the request.
    Aftermath,
}

impl Walkthrough {
    /// That of a request in a view of a run, unless it has not begun.
    pub fn of(shared: &SharedRun, view: &View, request: RequestId) -> Option<Self> {
        let (run, audit) = (shared.get(), shared.audit());
        let trace = run.trace();
        let account = &Account::of(trace, view, request)?;
        let failure = account.failure(trace, view).unwrap_or_default();
        let writer = Writer {
            trace,
            view,
            audit: &audit,
            account,
            attempt: account.decisive(),
            primaries: account.primaries(trace, view),
            failure: failure
                .all
                .into_iter()
                .chain(failure.causes)
                .map(|statement| statement.claim)
                .collect(),
            notation: Notation::of(trace, view, &account.started.key),
            said: RefCell::default(),
        };
        let own = account.success().and_then(|_| Counted::of(trace, view, request));
        let (steps, quorums) = if account.is_get() {
            let quorums = Quorums { write: writer.write_quorum(), read: own };
            (writer.get(&quorums), quorums)
        } else {
            (writer.put(&shared.index().outages), Quorums { write: own, read: None })
        };
        let (started, result) = (account.started.clone(), writer.result());
        Some(Walkthrough { started, result, answer: writer.answer(), steps, quorums })
    }
}

impl Step {
    fn say(&mut self, template: &str, parts: &[Line]) {
        self.lines.push(Line::of(template, parts));
    }

    /// The step with a state, and a last line that says why.
    fn ending(mut self, state: State, reason: &str) -> Self {
        self.lines.push(Line::text(reason));
        Step { state, ..self }
    }
}

/// What the steps are written from.
struct Writer<'a> {
    trace: &'a Trace,
    view: &'a View,
    audit: &'a Audit,
    account: &'a Account,
    /// The attempt behind the result.
    attempt: Option<&'a Attempt>,
    primaries: Vec<NodeId>,
    /// What went wrong and the faults behind that, if the request did not succeed.
    failure: Vec<Claim>,
    notation: Notation<'a>,
    /// The deviations so far. Each belongs to the first step that runs into it.
    said: RefCell<Vec<String>>,
}

impl Writer<'_> {
    /// A step that the request has not reached.
    fn step(&self, title: &str, rule: &'static str) -> Step {
        let goes_on = self.account.ended.is_none() || self.is_active();
        Step {
            title: title.into(),
            rule,
            state: if goes_on { State::Open } else { State::Skipped },
            lines: Vec::new(),
            record: None,
            highlight: Highlight::Messages,
        }
    }

    /// Whether the coordinator still waits for a node, which it also does after its response.
    fn is_active(&self) -> bool {
        let (Some(attempt), request) = (self.attempt, self.account.started.request) else {
            return false;
        };
        match (attempt.coordinator, attempt.end) {
            (Endpoint::Node(node), _) => self.view.nodes.get(&node).is_some_and(|node| {
                let timers = [Timer::Deadline, Timer::Silence, Timer::Stragglers];
                timers.iter().any(|timer| node.timers.contains_key(&timer(request)))
            }),
            // A view does not have the timers of a client's library.
            (_, Some((end, End::Met | End::NotFound))) => {
                let wait = self.view.settings.config.stragglers;
                let until = self.trace.get(end).map(|record| record.moment.time + wait);
                Some(self.view.moment.time) < until
                    && attempt.contacts.iter().any(|contact| contact.response.is_none())
            }
            _ => self.account.ended.is_none(),
        }
    }

    /// The record in which the client got its result.
    fn result(&self) -> Option<EventId> {
        self.account.ended.as_ref().map(|(id, _)| *id)
    }

    fn verb(&self) -> &'static str {
        self.account.words(self.view).verb()
    }
}
