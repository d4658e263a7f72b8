//! The root cause of a result: the faults, fallbacks and settings that led to it.
//!
//! [`dynamo_sim::explain`] lists the events of the request in question. A root cause often lies in
//! another request, such as the write that a read missed, so this module starts from the flags of
//! an [`Audit`]. The trace proposes faults, and the same replays as for the checks confirm them.

mod faults;
mod flags;
pub mod grounds;
mod results;
mod symptom;

use dynamo_analysis::account::Account;
use dynamo_analysis::causality::{ChainStep, Question, explain};
use dynamo_core::id::Subject;
use dynamo_core::ring::Replica;
use dynamo_core::{Endpoint, NodeId, RequestId};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Run, View, english};

use crate::audit::{Audit, Flag};
use crate::causes::{Causes, Source, source_of};
use crate::known::Known;
pub use grounds::Ground;
use symptom::Symptom;

/// The most fallbacks that are explained for one request.
const MOST_FALLBACKS: usize = 3;

/// Why something happened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnosis {
    /// The partitions, crashes and other faults that caused it, in order.
    pub faults: Vec<EventId>,
    /// Those of them that could not be tested within the budget for replays.
    pub possible: Vec<EventId>,
    /// How they, the fallbacks and the settings produced the result.
    pub notes: Vec<String>,
    /// The chain of events, including those faults and fallbacks.
    pub steps: Vec<ChainStep>,
    /// The notes on a wrong result, as values.
    pub grounds: Vec<Ground>,
    quorum_notes: Vec<String>,
}

impl Diagnosis {
    /// Whether a note only names the two quorums, or says that they are sloppy.
    pub fn is_about_quorums(&self, note: &String) -> bool {
        self.quorum_notes.contains(note)
    }
}

/// Answers a question about a run that the audit has followed. `version` names the version that a
/// put wrote, with its noun: `version A`, `tombstone B`.
pub fn diagnose(
    run: &Run,
    audit: &Audit,
    question: &Question,
    version: &dyn Fn(RequestId) -> String,
) -> Diagnosis {
    let trace = run.trace();
    let (records, moment) = match question {
        Question::Event(id) => {
            (id.0 as usize + 1, trace.get(*id).map(|it| it.moment).unwrap_or_default())
        }
        Question::Replica { at, .. } => (trace.count_until(*at), *at),
    };
    let mut known = Known::new(&run.script().setup);
    trace.show(0, records, |id, record| known.see(id, record));
    let view = &run.view_at(moment);
    let mut inquiry = Inquiry::new(run, audit, (view, &known), version, EventId(records as u32));
    let steps = explain(trace, question);
    steps.iter().for_each(|it| inquiry.blame(inquiry.source(it.id)));
    inquiry.examine(question);
    inquiry.causes = Some(inquiry.test(moment));
    // The notes are written again, without the faults that turned out to be harmless.
    (inquiry.notes, inquiry.grounds, inquiry.events) = Default::default();
    inquiry.examine(question);
    inquiry.conclude(steps)
}

/// The reasons for a flagged event, given the state after it. This needs no replays.
pub fn grounds(run: &Run, audit: &Audit, state: (&View, &Known), id: EventId) -> Vec<Ground> {
    let mut inquiry = Inquiry::new(run, audit, state, &|_| String::new(), EventId(id.0 + 1));
    inquiry.event(id);
    inquiry.grounds
}

/// The notes of [`diagnose`] on a flag, given the state after its event. This needs no replays.
pub fn notes(
    run: &Run,
    audit: &Audit,
    state: (&View, &Known),
    flag: &Flag,
    version: &dyn Fn(RequestId) -> String,
) -> Vec<String> {
    let mut inquiry = Inquiry::new(run, audit, state, version, EventId(flag.event.0 + 1));
    inquiry.flagged(flag);
    inquiry.notes
}

/// A diagnosis in progress.
struct Inquiry<'a> {
    run: &'a Run,
    audit: &'a Audit,
    /// The state at the time in question.
    view: &'a View,
    known: &'a Known,
    version: &'a dyn Fn(RequestId) -> String,
    /// Records from here on are not causes.
    end: EventId,
    symptom: Option<Symptom<'a>>,
    proposed: Vec<Source>,
    /// `None` until the replays.
    causes: Option<Causes>,
    notes: Vec<String>,
    /// Those of the notes that explain a wrong result, as values.
    grounds: Vec<Ground>,
    /// See [`Diagnosis::is_about_quorums`].
    quorum_notes: Vec<String>,
    /// Further events for the chain.
    events: Vec<EventId>,
}

impl<'a> Inquiry<'a> {
    fn new(
        run: &'a Run,
        audit: &'a Audit,
        (view, known): (&'a View, &'a Known),
        version: &'a dyn Fn(RequestId) -> String,
        end: EventId,
    ) -> Self {
        let (symptom, causes, proposed, notes, grounds, events) = Default::default();
        Inquiry {
            run,
            audit,
            view,
            known,
            version,
            end,
            symptom,
            causes,
            proposed,
            notes,
            grounds,
            quorum_notes: Vec::new(),
            events,
        }
    }

    fn examine(&mut self, question: &'a Question) {
        match question {
            Question::Event(id) => self.event(*id),
            Question::Replica { node, key, .. } => self.replica(*node, key),
        }
    }

    fn note(&mut self, note: impl Into<String>) {
        let note = note.into();
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }

    /// The version of a put at the beginning of a sentence.
    fn opening(&self, put: RequestId) -> String {
        english::capitalized(&(self.version)(put))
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

    /// Replicas by name, each fallback with its primary.
    fn nodes(&self, replicas: &[Replica]) -> String {
        let name = |it: Replica| match it.hint() {
            Some(primary) => {
                format!("{} (fallback for {})", self.view.name(it.node), self.view.name(primary))
            }
            None => self.view.name(it.node),
        };
        let mut replicas = replicas.to_vec();
        replicas.sort_unstable();
        let names: Vec<String> = replicas.into_iter().map(name).collect();
        english::listed(&names)
    }
}
