//! The state of a request at its coordinator: R or W, and the nodes that count toward it, itself included (4.5).
//! Success and failure are the coordinator's own verdicts.

mod row;

use dynamo_analysis::requests::standing::{self, Progress, Standing};
use dynamo_analysis::requests::trail::Trail;
use dynamo_core::{Endpoint, RequestId, Strictness};
use dynamo_explain::phrases::quorum::{self, reason_label};
use dynamo_sim::View;
use dynamo_sim::trace::Access;

/// The state of one request at its coordinator.
pub(in crate::stage) struct Quorum {
    pub request: RequestId,
    /// The coordinator, which may be a client's library, or the node that rejected the request.
    pub at: Endpoint,
    letter: char,
    needed: u8,
    /// Whether it asked for a strict quorum in a cluster that uses sloppy ones.
    is_strict: bool,
    /// The names of the nodes that count.
    voters: Vec<String>,
    state: Progress,
    /// What is shown in place of the voters, if they do not explain the result.
    reason: Option<String>,
}

impl Quorum {
    /// None until the request has reached a coordinator.
    pub(crate) fn of(view: &View, trail: &Trail) -> Option<Self> {
        let request = view.requests.get(&trail.request?)?;
        let started = &request.started;
        let node = request.coordinator.or(started.via);
        let at = node.map_or(started.request.client.into(), Endpoint::Node);
        let Standing { progress, voters, reason } = match &trail.account {
            Some(account) => standing::at_coordinator(view, account, at)?,
            None => standing::at_client(request)?,
        };
        Some(Quorum {
            request: started.request,
            at,
            letter: if matches!(started.access, Access::Get { .. }) { 'R' } else { 'W' },
            needed: started.needed,
            is_strict: started.strictness == Strictness::Strict
                && view.settings.strictness == Strictness::Sloppy,
            voters: voters.into_iter().map(|it| view.name(it)).collect(),
            state: progress,
            reason: reason.map(reason_label),
        })
    }

    /// A sentence such as `W = 2: n1 and n4 ✓`.
    pub(crate) fn words(&self) -> String {
        let reason = self.reason.as_deref();
        quorum::sentence(self.letter, self.needed, self.state, &self.voters, reason)
    }
}
