//! The nodes whose responses gave a request its result.

use dynamo_core::{NodeId, RequestId};
use dynamo_sim::View;
use dynamo_sim::trace::Trace;

use crate::account::Account;

/// The nodes that counted toward a request's R or W.
#[derive(Clone, Debug, PartialEq)]
pub struct Counted {
    /// The request.
    pub request: RequestId,
    /// R or W.
    pub needed: u8,
    /// The nodes.
    pub nodes: Vec<NodeId>,
}

impl Counted {
    /// The nodes that counted toward a request's quorum, or `None` if none did. The view must
    /// include the response.
    pub fn of(trace: &Trace, view: &View, request: RequestId) -> Option<Self> {
        let (needed, nodes) =
            (view.requests.get(&request)?.started.needed, counted(trace, view, request));
        (!nodes.is_empty()).then_some(Counted { request, needed, nodes })
    }
}

/// The quorums that a picture outlines.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Quorums {
    /// The write quorum of a put.
    pub write: Option<Counted>,
    /// The read quorum of a get.
    pub read: Option<Counted>,
}

/// The nodes whose responses gave a request its result, in a view that includes that.
pub fn counted(trace: &Trace, view: &View, request: RequestId) -> Vec<NodeId> {
    let account = Account::of(trace, view, request);
    let quorum = account.as_ref().and_then(|account| Some(account.quorum(account.decisive()?)));
    quorum.iter().flatten().map(|replica| replica.node).collect()
}
