//! How a check names what a breach is about.

use dynamo_core::RequestId;
use dynamo_sim::Finding;
use dynamo_sim::trace::Access;

use crate::causes::Known;

/// A request with its kind, such as `put c1.2`.
pub(crate) fn name(request: RequestId, known: &Known) -> String {
    match known.oracle.operation(request).map(|it| &it.access) {
        Some(Access::Get { .. }) => format!("get {request}"),
        Some(Access::Put { value: None, .. }) => format!("delete {request}"),
        _ => format!("put {request}"),
    }
}

/// The request or key of a breach.
pub(crate) fn subject(breach: &Finding, known: &Known) -> String {
    match (breach.request.map(|it| name(it, known)), &breach.key) {
        (Some(request), Some(key)) => format!("{request} of key {key}"),
        (None, Some(key)) => format!("key {key}"),
        (request, None) => request.unwrap_or_else(|| "a replica".into()),
    }
}
