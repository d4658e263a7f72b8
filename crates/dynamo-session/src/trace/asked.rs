//! What a question of "Why?" is about.

use dynamo_check::audit::Flag;
use dynamo_core::{ClientId, Key, RequestId};
use dynamo_sim::TraceEvent;
use dynamo_sim::explain::Question;
use dynamo_sim::trace::Ended;

use crate::trace::shared::SharedRun;

/// What is wrong with the result in question.
pub(crate) fn flag(run: &SharedRun, question: &Question) -> Option<Flag> {
    run.audit().flags().iter().rfind(|flag| *question == Question::Event(flag.event)).cloned()
}

/// The request whose result a question is about, and the puts whose versions it returned.
pub(crate) fn result(run: &SharedRun, question: &Question) -> Option<(RequestId, Vec<RequestId>)> {
    let Question::Event(id) = question else { return None };
    match &run.get().trace().get(*id)?.event {
        TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } } => {
            Some((*request, siblings.iter().map(|sibling| sibling.request).collect()))
        }
        TraceEvent::OperationEnded { request, .. } => Some((*request, Vec::new())),
        _ => None,
    }
}

/// The request whose result is in question, or whose write was lost.
pub fn request(run: &SharedRun, question: &Question) -> Option<RequestId> {
    match flag(run, question) {
        Some(flag) => Some(flag.request),
        None => Some(result(run, question)?.0),
    }
}

/// The request with a name such as `c1.2`.
pub fn request_named(name: &str) -> Option<RequestId> {
    let (client, operation) = name.strip_prefix('c')?.split_once('.')?;
    Some(RequestId { client: ClientId(client.parse().ok()?), operation: operation.parse().ok()? })
}

/// The key of that request.
pub(crate) fn key(run: &SharedRun, question: &Question) -> Option<Key> {
    run.index().key_of(request(run, question)?).cloned()
}
