//! The root cause of a result: the faults, fallbacks and settings that led to it.
//!
//! [`dynamo_analysis::causality::explain`] lists the events of the request in question. A root cause often lies in
//! another request, such as the write that a read missed, so this module starts from the flags of
//! an [`Audit`]. The trace proposes faults, and the same replays as for the checks confirm them.

mod cause;
mod evidence;
mod faults;
mod flags;
mod results;
mod symptom;

use dynamo_analysis::account::Account;
use dynamo_analysis::causality::{ChainStep, Question, explain};
use dynamo_core::id::Subject;
use dynamo_core::ring::Replica;
use dynamo_core::{Endpoint, NodeId, RequestId};
use dynamo_sim::sliced::{Slicer, at_once};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Run, View};

use crate::audit::{Audit, Flag};
use crate::causes::{Causes, Known, PHASE, STEP, Source, source_of};
pub use cause::{Cause, Conflict};
use symptom::Symptom;

/// The most fallbacks that are explained for one request.
const MOST_FALLBACKS: usize = 3;

/// Why something happened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnosis {
    /// The partitions, crashes and other faults that caused it, in order.
    pub faults: Vec<EventId>,
    /// The suspected faults that could not be tested within the budget for replays.
    pub possible: Vec<EventId>,
    /// How they, the fallbacks and the settings produced the result.
    pub causes: Vec<Cause>,
    /// The chain of events, including those faults and fallbacks.
    pub steps: Vec<ChainStep>,
}

/// Answers a question about a run that the audit has followed.
pub fn diagnose(run: &Run, audit: &Audit, question: &Question) -> Diagnosis {
    at_once(async |slicer| diagnose_in_slices(run, audit, question, slicer).await)
}

/// Answers a question about a run. Like [`diagnose`], but pauses between slices of work.
pub async fn diagnose_in_slices(
    run: &Run,
    audit: &Audit,
    question: &Question,
    slicer: &Slicer,
) -> Diagnosis {
    let trace = run.trace();
    let (records, moment) = match question {
        Question::Event(id) => {
            (id.0 as usize + 1, trace.get(*id).map(|it| it.moment).unwrap_or_default())
        }
        Question::Replica { at, .. } => (trace.count_until(*at), *at),
    };
    let mut known = Known::new(&run.script().setup);
    // Reading a record takes a fraction of the time that replaying it does.
    let step = 3 * STEP;
    for first in (0..records).step_by(step) {
        if first > 0 {
            slicer.pause(PHASE, 0, 1).await;
        }
        trace.show(first, records.min(first + step), |id, record| known.see(id, record));
    }
    let view = &run.view_at(moment);
    let mut inquiry = Inquiry::new(run, audit, (view, &known), EventId(records as u32));
    let steps = explain(trace, question);
    steps.iter().for_each(|it| inquiry.blame(inquiry.source(it.id)));
    inquiry.examine(question);
    inquiry.confirmed = Some(inquiry.test(moment, slicer).await);
    // The causes are found again, without the faults that turned out to be harmless.
    inquiry.causes.clear();
    inquiry.events.clear();
    inquiry.examine(question);
    inquiry.conclude(steps)
}

/// The causes of a flag, given the state after its event. This needs no replays.
pub fn causes_of_flag(run: &Run, audit: &Audit, state: (&View, &Known), flag: &Flag) -> Vec<Cause> {
    let mut inquiry = Inquiry::new(run, audit, state, EventId(flag.event.0 + 1));
    inquiry.flagged(flag);
    inquiry.causes
}

/// A diagnosis in progress.
struct Inquiry<'a> {
    run: &'a Run,
    audit: &'a Audit,
    /// The state at the time in question.
    view: &'a View,
    known: &'a Known,
    /// Records from here on are not causes.
    end: EventId,
    symptom: Option<Symptom<'a>>,
    proposed: Vec<Source>,
    /// The faults that the replays blame. `None` until then.
    confirmed: Option<Causes>,
    causes: Vec<Cause>,
    /// Further events for the chain.
    events: Vec<EventId>,
}

impl<'a> Inquiry<'a> {
    fn new(
        run: &'a Run,
        audit: &'a Audit,
        (view, known): (&'a View, &'a Known),
        end: EventId,
    ) -> Self {
        Inquiry {
            run,
            audit,
            view,
            known,
            end,
            symptom: None,
            proposed: Vec::new(),
            confirmed: None,
            causes: Vec::new(),
            events: Vec::new(),
        }
    }

    fn examine(&mut self, question: &'a Question) {
        match question {
            Question::Event(id) => self.event(*id),
            Question::Replica { node, key, .. } => self.replica(*node, key),
        }
    }

    fn state(&mut self, cause: Cause) {
        self.causes.push(cause);
    }

    /// Proposes a cause.
    fn blame(&mut self, source: Option<Source>) {
        self.proposed.extend(source);
    }

    fn account(&self, request: RequestId) -> Option<Account> {
        Account::of(self.run.trace(), self.view, request)
    }

    /// The nodes whose responses had arrived when a request got its result.
    fn responders(&self, request: RequestId) -> Vec<Replica> {
        let account = self.account(request);
        let attempt = account.as_ref().and_then(Account::decisive);
        attempt.iter().flat_map(|it| it.responders()).map(|contact| contact.replica).collect()
    }

    /// The nodes that were asked in the attempt behind a request's result.
    fn contacts(&self, request: RequestId) -> Vec<Replica> {
        let account = self.account(request);
        let attempt = account.as_ref().and_then(Account::decisive);
        attempt.iter().flat_map(|it| &it.contacts).map(|contact| contact.replica).collect()
    }

    /// Adds what kept a request from its replicas, or from one of them: lost and late messages, and
    /// the faults for which its coordinators passed over a node.
    fn blame_request(&mut self, request: RequestId, only: Option<NodeId>) {
        let (known, concerns) =
            (self.known, |end: Endpoint| only.is_none_or(|it| end == it.into()));
        let lost = known.trails.of(request).into_iter().flat_map(|it| &it.lost);
        let began = known.requests.began(request);
        for ((_, to), source) in lost.filter(|((_, to), _)| concerns(*to)) {
            self.blame(Some(*source));
            // Its receiver may have been down as well.
            self.blame(known.faults.halted(*to, (began, began)));
        }
        for name in known.io.flights.values().map(|it| &it.name) {
            if let (true, Endpoint::Node(to)) =
                (name.subject == Subject::Request(request) && concerns(name.to), name.to)
            {
                self.blame(known.trails.silence(name.from, to, &name.subject, known));
            }
        }
        let fallbacks = known.requests.rounds(request).iter().flat_map(|it| &it.asked);
        let fallbacks = fallbacks.filter(|(it, _)| {
            it.hint().is_some_and(|of| concerns(of.into()) || concerns(it.node.into()))
        });
        self.events.extend(fallbacks.clone().take(MOST_FALLBACKS).map(|(_, event)| *event));
        let is_replaced = |node| fallbacks.clone().any(|(it, _)| it.place() == node);
        let missed = known.trails.missed(request).iter();
        missed
            .filter(|it| concerns(it.1.into()) || is_replaced(it.1))
            .for_each(|it| self.blame(Some(it.2)));
    }

    /// Adds the faults that took a put from disks, or from one disk. Returns whether there are any.
    fn blame_disks(&mut self, put: RequestId, only: Option<NodeId>) -> bool {
        let known = self.known;
        let mut losses = known.losses.taken(put, &known.oracle);
        losses.retain(|(_, it)| only.is_none_or(|node| node == it.node));
        losses.iter().for_each(|(_, it)| self.blame(source_of(*it, known)));
        !losses.is_empty()
    }
}
