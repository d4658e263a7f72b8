//! Whether a request has its quorum, and the nodes that count toward it (4.5).

use dynamo_core::effect::Refusal;
use dynamo_core::{Endpoint, NodeId, Strictness};
use dynamo_sim::View;
use dynamo_sim::trace::Ended;
use dynamo_sim::view::RequestView;

use crate::account::{Account, End};

/// How far a request has come.
pub struct Standing {
    /// Whether it has its quorum.
    pub progress: Progress,
    /// The nodes that count.
    pub voters: Vec<NodeId>,
    /// What explains the progress, if the voters do not.
    pub reason: Option<Reason>,
}

/// Whether a request has its quorum.
#[derive(Clone, Copy, PartialEq)]
pub enum Progress {
    /// Not yet.
    Waiting,
    /// It has.
    Met,
    /// It has ended without one.
    Failed,
}

/// What explains the progress of a request.
#[derive(Clone, Copy)]
pub enum Reason {
    /// Its client has no result yet.
    Waiting,
    /// It has its quorum, but not all voters are known.
    Reached,
    /// A get has found no value.
    NotFound,
    /// No result came in time.
    TimedOut,
    /// During a membership change, it has its quorum on one ring but not on another.
    ShortRing {
        /// Whether that is the new ring.
        is_new: bool,
        /// How many nodes count on it.
        counted: usize,
    },
    /// Enough nodes have responded, but too few of them are primaries.
    TooFewPrimaries {
        /// How many count.
        counted: usize,
        /// How many must.
        required: u8,
    },
    /// The coordinator has rejected it.
    Rejected(Refusal),
}

/// What a coordinator has counted and decided, even if its client never learns it.
pub fn at_coordinator(view: &View, account: &Account, at: Endpoint) -> Option<Standing> {
    let attempt = account.latest().filter(|attempt| attempt.coordinator == at)?;
    let (started, needed) = (&account.started, usize::from(account.started.needed));
    let mut voters: Vec<NodeId> = account.quorum(attempt).iter().map(|it| it.node).collect();
    // Only a quorum on several rings has more slots than R or W.
    voters.truncate(if attempt.rings() > 1 { usize::MAX } else { needed });
    let rings = account.rings(attempt).filter(|rings| rings.iter().any(|ring| ring.is_met));
    let short = rings
        .into_iter()
        .flatten()
        .find(|ring| !ring.is_met)
        .map(|ring| Reason::ShortRing { is_new: ring.is_new, counted: ring.counted.len() });
    let required = started.strictness.primaries(started.needed);
    let lacks_primaries = (voters.len() == needed || attempt.responders().len() >= needed)
        && matches!(started.strictness, Strictness::Primaries(_))
        && voters.len() < required.into();
    let primaries =
        lacks_primaries.then_some(Reason::TooFewPrimaries { counted: voters.len(), required });
    let has_timer = |node: NodeId| {
        let deadline = dynamo_core::Timer::Deadline(started.request);
        view.nodes.get(&node).is_some_and(|it| it.timers.contains_key(&deadline))
    };
    let is_waiting =
        account.ended.is_none() || matches!(at, Endpoint::Node(node) if has_timer(node));
    let (progress, reason) = match attempt.end.map(|(_, end)| end) {
        None | Some(End::Crashed) if is_waiting => (Progress::Waiting, None),
        None | Some(End::Crashed) => (Progress::Failed, Some(Reason::TimedOut)),
        Some(End::Met) => (Progress::Met, (voters.len() < needed).then_some(Reason::Reached)),
        Some(End::NotFound) => (Progress::Met, Some(Reason::NotFound)),
        Some(End::Missed) => (Progress::Failed, short.or(primaries)),
        Some(End::Rejected(why)) => (Progress::Failed, Some(Reason::Rejected(why))),
    };
    Some(Standing { progress, voters, reason })
}

/// Without a trace, only the client's result is known.
pub fn at_client(request: &RequestView) -> Option<Standing> {
    let (progress, reason) = match request.ended.as_ref().map(|(_, ended, _)| ended) {
        None | Some(Ended::Unknown(_) | Ended::Failed(Refusal::NoAnswer))
            if request.replicas.is_empty() =>
        {
            return None;
        }
        None => (Progress::Waiting, Reason::Waiting),
        Some(Ended::Stored | Ended::Found { .. }) => (Progress::Met, Reason::Reached),
        Some(Ended::Failed(why)) => (Progress::Failed, Reason::Rejected(*why)),
        Some(Ended::Unknown(_)) => (Progress::Failed, Reason::TimedOut),
    };
    Some(Standing { progress, voters: Vec::new(), reason: Some(reason) })
}
