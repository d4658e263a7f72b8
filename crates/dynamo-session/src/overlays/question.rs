//! A question of "Why?" by a name that also holds in another simulation of the script. An `EventId`
//! is valid in one run only.

use dynamo_analysis::causality::Question;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_explain::walkthrough::sources;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, TraceEvent};

use crate::trace::shared::SharedRun;

/// What a question is about.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum QuestionName {
    /// The result of a request.
    Result(RequestId),
    /// What the audit has found later, such as the loss of a write.
    Flag(RequestId),
    /// A replica at a moment.
    Replica { node: NodeId, key: Key, at: Moment },
    /// Any other event, by its index among those of its moment.
    Event { at: Moment, index: usize },
}

impl QuestionName {
    /// The name of a question about this run.
    pub(crate) fn of(run: &SharedRun, question: &Question) -> Option<QuestionName> {
        let event = match question.clone() {
            Question::Event(event) => event,
            Question::Replica { node, key, at } => {
                return Some(QuestionName::Replica { node, key, at });
            }
        };
        if let Some((request, _)) = sources::result(&run.get(), question) {
            return Some(QuestionName::Result(request));
        }
        if let Some(flag) = sources::flag(&run.audit(), question)
            && flagged_event(run, flag.request) == Some(event)
        {
            return Some(QuestionName::Flag(flag.request));
        }
        let run = run.get();
        let at = run.trace().get(event)?.moment;
        Some(QuestionName::Event { at, index: event.0 as usize - run.trace().count_before(at) })
    }

    /// The question of this name, if the run has what it is about.
    pub(crate) fn find(&self, run: &SharedRun) -> Option<Question> {
        match self.clone() {
            QuestionName::Result(request) => result_event(run, request).map(Question::Event),
            QuestionName::Flag(request) => flagged_event(run, request).map(Question::Event),
            QuestionName::Replica { node, key, at } => {
                let has_node = run.get().view_at(at).nodes.contains_key(&node);
                has_node.then_some(Question::Replica { node, key, at })
            }
            QuestionName::Event { at, index } => {
                let run = run.get();
                let mut events = run.trace().iter_from(run.trace().count_before(at));
                let (event, record) = events.nth(index)?;
                (record.moment == at).then_some(Question::Event(event))
            }
        }
    }
}

fn result_event(run: &SharedRun, request: RequestId) -> Option<EventId> {
    let run = run.get();
    let mut found = None;
    run.trace().show(0, run.trace().len(), |event, record| {
        if matches!(record.event, TraceEvent::OperationEnded { request: ended, .. } if ended == request)
        {
            found = Some(event);
        }
    });
    found
}

fn flagged_event(run: &SharedRun, request: RequestId) -> Option<EventId> {
    run.audit().flags().iter().rfind(|flag| flag.request == request).map(|flag| flag.event)
}
