//! A request as the fixed steps of the paper's algorithm, each with what happened in it.
//!
//! ```text
//! put   hash, coordinate, new clock, send, fallbacks, W acknowledgements, handoff
//! get   hash, coordinate and ask, fallbacks, R replies, compare clocks, read repair
//! ```
//!
//! It is written from the request's account, and needs no replay. So its answer names the faults that
//! the request met before its coordinator decided. A [`Story`] has the same kind of steps, but
//! follows confirmed causes in the order of time.

mod answer;
mod cause;
mod common;
mod get;
mod line;
mod put;
pub mod sources;
mod story;

use std::cell::RefCell;

use dynamo_analysis::account::{Account, Attempt, Claim, End, Origin, Statement};
use dynamo_analysis::quorums::{Counted, Quorums};
use dynamo_check::audit::Audit;
use dynamo_core::{Endpoint, NodeId, RequestId, Timer};
use dynamo_sim::trace::{EventId, Started, Trace};
use dynamo_sim::{Moment, View};

use line::Chips;
pub use line::{Part, WhyLine};
use sources::Sources;
pub use story::Story;

use crate::claims::Words;
use crate::steps::explanation::delay::Delay;

/// The steps of one request, up to some moment.
#[derive(Clone, Debug)]
pub struct Walkthrough {
    /// The request.
    pub started: Started,
    /// The record in which its client got the result.
    pub result: Option<EventId>,
    /// Why it ended as it did: the cause, and then the mechanism.
    pub answer: String,
    /// How it ended, as a clause that names no fault: `the put succeeded because …`.
    pub outcome: String,
    /// The faults that the answer names.
    pub faults: Vec<Origin>,
    /// Its steps, in the order of the algorithm. They can happen in another one.
    pub steps: Vec<WhyStep>,
    /// Its quorum, and for a get that of the put which it returned.
    pub quorums: Quorums,
}

/// One step of an explanation.
#[derive(Clone, Debug)]
pub struct WhyStep {
    /// What the algorithm does, or in a story what happens.
    pub title: String,
    /// How far the request has come with it.
    pub state: State,
    /// What happened.
    pub lines: Vec<WhyLine>,
    /// The record that it is about.
    pub record: Option<EventId>,
    /// What the ring shows for it.
    pub picture: Highlight,
    /// In a story, the request whose own steps it sums up.
    pub request: Option<RequestId>,
}

/// What the ring shows for a step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlight {
    /// The moment. A step that has not happened has none.
    pub moment: Option<Moment>,
    /// The caption, in place of the run's own.
    pub caption: Option<String>,
    /// The request whose messages are drawn.
    pub request: Option<RequestId>,
    /// The nodes that are outlined.
    pub quorums: Quorums,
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

impl Walkthrough {
    /// The walkthrough of a request, or `None` if the request has not begun in the view.
    pub fn of(sources: &Sources<'_>, view: &View, request: RequestId) -> Option<Self> {
        let Sources { run, audit, outages, .. } = *sources;
        let trace = run.trace();
        let account = &Account::of(trace, view, request)?;
        let writer = Writer::new(trace, view, audit, account);
        let own = account.success().and_then(|_| Counted::of(trace, view, request));
        let quorums = match account.is_get() {
            true => Quorums { write: writer.write_quorum(), read: own },
            false => Quorums { write: own, read: None },
        };
        let mut steps = match account.is_get() {
            true => writer.get(&quorums),
            false => writer.put(&quorums, outages),
        };
        for step in &mut steps {
            step.picture.moment = step.record.and_then(|id| Some(trace.get(id)?.moment));
        }
        let started = account.started.clone();
        let outcome = writer.outcome(run);
        let (answer, faults) = writer.opening(&outcome);
        let result = writer.result();
        Some(Walkthrough {
            started,
            result,
            answer,
            outcome: outcome.clause,
            faults,
            steps,
            quorums,
        })
    }
}

impl WhyStep {
    /// Whether the request has ended before it. A step that was not needed has a line that says why.
    pub fn is_unreached(&self) -> bool {
        self.state == State::Skipped && self.lines.is_empty()
    }

    fn say(&mut self, template: &str, parts: &[WhyLine]) {
        self.lines.push(WhyLine::of(template, parts));
    }

    /// The step with a state, and a last line that says why.
    fn ending(mut self, state: State, reason: &str) -> Self {
        self.lines.push(WhyLine::text(reason));
        WhyStep { state, ..self }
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
    /// The causes of the client's result, if the request did not succeed.
    causes: Vec<Statement>,
    /// What made it wait or count a fallback, if it succeeded.
    delay: Option<Delay<'a>>,
    chips: Chips<'a>,
    /// The deviations so far. Each belongs to the first step that runs into it.
    said: RefCell<Vec<String>>,
}

impl<'a> Writer<'a> {
    fn new(trace: &'a Trace, view: &'a View, audit: &'a Audit, account: &'a Account) -> Self {
        let failure = account.failure(trace, view).unwrap_or_default();
        let attempt = account.decisive();
        let mut chips = Chips::of(trace, view, &account.started.key);
        chips.own = attempt.map(|attempt| (account.started.request, attempt));
        let statements = failure.all.iter().chain(&failure.causes);
        Writer {
            trace,
            view,
            audit,
            account,
            attempt,
            primaries: account.primaries(trace, view),
            failure: statements.map(|statement| statement.claim.clone()).collect(),
            causes: failure.causes,
            delay: Delay::of(trace, view, account),
            chips,
            said: RefCell::default(),
        }
    }

    /// A step that the request has not reached. Its caption is the rule of the algorithm.
    fn step(&self, title: &str, rule: &str) -> WhyStep {
        let goes_on = self.account.ended.is_none() || self.is_active();
        let request = Some(self.account.started.request);
        WhyStep {
            title: title.into(),
            state: if goes_on { State::Open } else { State::Skipped },
            lines: Vec::new(),
            record: None,
            picture: Highlight { caption: Some(rule.into()), request, ..Highlight::default() },
            request: None,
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
        Words::of(self.account, self.view).verb()
    }
}
