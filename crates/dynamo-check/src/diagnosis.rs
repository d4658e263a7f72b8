//! The root cause of a result: the faults, fallbacks and settings that led to it.
//!
//! [`dynamo_sim::explain`] lists the events of the request in question. A root cause often lies in
//! another request, such as the write that a read missed, so this module starts from the flags of
//! an [`Audit`].

mod evidence;
mod results;

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::collections::{Set, sorted};
use dynamo_core::{Endpoint, Fact, Key, NodeId, RequestId, Store};
use dynamo_sim::explain::{Question, Role, Step, explain};
use dynamo_sim::trace::Loss;
use dynamo_sim::{Command, EventId, Run, TraceEvent, View};
use dynamo_words::root_cause as say;

use crate::audit::Audit;
use evidence::{Evidence, Trail};

/// The most faults that are named. The latest are kept.
const MOST_FAULTS: usize = 5;
/// The most fallbacks that are explained for one request.
const MOST_FALLBACKS: usize = 3;

/// Why something happened.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Diagnosis {
    /// The partitions, crashes and other faults involved, in order.
    pub faults: Vec<EventId>,
    /// How they, the fallbacks and the settings produced the result.
    pub notes: Vec<String>,
    /// The chain of events, including those faults and fallbacks.
    pub steps: Vec<Step>,
}

/// Answers a question about a run that the audit has followed. `version` names the version that a
/// put wrote.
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
    let key = key_of(run, audit, question);
    let evidence = Evidence::of(trace, key.as_ref(), records);
    let mut inquiry = Inquiry {
        run,
        audit,
        view: &run.view_at(moment),
        evidence: &evidence,
        version,
        end: EventId(records as u32),
        faults: Set::new(),
        notes: Vec::new(),
        events: Vec::new(),
    };
    let mut steps = explain(trace, question);
    match question {
        Question::Event(id) => inquiry.event(*id, &steps),
        Question::Replica { node, key, .. } => inquiry.replica(*node, key, &steps),
    }
    let Inquiry { faults, notes, events, .. } = inquiry;
    let faults: Vec<EventId> =
        faults.iter().copied().skip(faults.len().saturating_sub(MOST_FAULTS)).collect();
    for id in sorted(faults.iter().copied().chain(events).collect()) {
        if let Err(at) = steps.binary_search_by_key(&id, |step| step.id) {
            steps.insert(at, Step { id, role: Role::Cause, messages: Vec::new() });
        }
    }
    Diagnosis { faults, notes, steps }
}

/// The key that a question is about.
fn key_of(run: &Run, audit: &Audit, question: &Question) -> Option<Key> {
    let id = match question {
        Question::Replica { key, .. } => return Some(key.clone()),
        Question::Event(id) => *id,
    };
    if let Some(flag) = audit.flags().iter().find(|flag| flag.event == id) {
        return Some(flag.key.clone());
    }
    match &run.trace().get(id)?.event {
        TraceEvent::OperationEnded { request, .. } => {
            audit.oracle().operation(*request).map(|it| it.key.clone())
        }
        TraceEvent::DiskChanged { slots, .. } => {
            let hint = slots.iter().find(|(slot, _)| slot.store != Store::Main);
            hint.or(slots.first()).map(|(slot, _)| slot.key.clone())
        }
        _ => None,
    }
}

/// A diagnosis in progress.
struct Inquiry<'a> {
    run: &'a Run,
    audit: &'a Audit,
    /// The state at the time in question.
    view: &'a View,
    evidence: &'a Evidence<'a>,
    version: &'a dyn Fn(RequestId) -> String,
    /// Records from here on are not causes.
    end: EventId,
    faults: Set<EventId>,
    notes: Vec<String>,
    /// Further events for the chain.
    events: Vec<EventId>,
}

impl<'a> Inquiry<'a> {
    fn note(&mut self, note: impl Into<String>) {
        let note = note.into();
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }

    fn trail(&self, request: RequestId) -> Option<&'a Trail> {
        self.evidence.trails.get(&request)
    }

    /// Adds the faults that a chain of events shows or implies.
    fn blame_steps(&mut self, steps: &[Step]) {
        for step in steps {
            let Some(record) = self.run.trace().get(step.id) else { continue };
            match &record.event {
                TraceEvent::MessageLost { sent, .. } => self.blame_message(*sent),
                TraceEvent::MessageSent { .. } if step.role == Role::UnderWay => {
                    self.blame_message(step.id);
                }
                TraceEvent::NodeCrashed { .. } | TraceEvent::DiskChanged { .. } => {
                    self.faults.insert(step.id);
                }
                // Which of several partitions matters follows from the messages.
                TraceEvent::CommandApplied { command: Command::Cut(_), .. } => {}
                TraceEvent::CommandApplied { .. } if step.role != Role::Outcome => {
                    self.faults.insert(step.id);
                }
                TraceEvent::Noted { fact: Fact::SeemsDown { node, .. }, .. } => {
                    self.faults.extend(self.evidence.slowed((*node).into(), step.id));
                }
                _ => {}
            }
        }
    }

    /// Adds why a message was lost or late.
    fn blame_message(&mut self, sent: EventId) {
        if let Some(fault) = self.evidence.blame(sent, self.end) {
            self.faults.insert(fault);
        } else if let Some((_, Loss::Dropped)) = self.evidence.losses.get(&sent) {
            self.note(say::random_loss(self.run.script().setup.loss));
        }
    }

    /// Adds what kept a request from its replicas, or from one of them: undelivered messages, and
    /// the faults for which its coordinator used fallbacks.
    fn blame_request(&mut self, request: RequestId, only: Option<NodeId>) {
        let Some(trail) = self.trail(request) else { return };
        for (sent, to) in trail.undelivered.iter() {
            if only.is_none_or(|node| *to == Endpoint::Node(node)) {
                self.blame_message(*sent);
            }
        }
        let concerns = |primary, fallback| only.is_none_or(|it| it == primary || it == fallback);
        let fallbacks = trail.fallbacks.iter().filter(|it| concerns(it.primary, it.node));
        for fallback in fallbacks.take(MOST_FALLBACKS) {
            self.blame_steps(&explain(self.run.trace(), &Question::Event(fallback.event)));
            self.events.push(fallback.event);
        }
    }

    /// Adds the faults that changed the key on disks since a put began, or on one disk.
    fn blame_disks(&mut self, put: RequestId, only: Option<NodeId>) -> bool {
        let since = self.audit.oracle().puts.began(put);
        let faults = self.evidence.disk_faults.iter();
        let faults =
            faults.filter(|(id, node, _)| *id > since && only.is_none_or(|it| it == *node));
        let faults: Vec<EventId> = faults.map(|(id, ..)| *id).collect();
        let has_any = !faults.is_empty();
        self.faults.extend(faults);
        has_any
    }

    /// Nodes by name, each fallback of the request with its primary.
    fn nodes(&self, nodes: &mut dyn Iterator<Item = NodeId>, trail: &Trail) -> String {
        let name = |node| match trail.fallbacks.iter().find(|it| it.node == node) {
            Some(it) => say::fallback_for(self.view.name(node), self.view.name(it.primary)),
            None => self.view.name(node),
        };
        let mut names: Vec<String> = nodes.map(name).collect();
        match names.pop() {
            Some(last) if !names.is_empty() => dynamo_words::common::and(names.join(", "), last),
            last => last.unwrap_or_default(),
        }
    }
}
