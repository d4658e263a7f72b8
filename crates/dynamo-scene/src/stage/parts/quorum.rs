//! The state of a request at its coordinator: R or W, and the nodes that count toward it, itself included (4.5).
//! Success and failure are the coordinator's own verdicts.

mod row;

use std::fmt::Display;

use dynamo_analysis::account::{Account, End};
use dynamo_core::effect::Refusal;
use dynamo_core::{Endpoint, NodeId, RequestId, Strictness};
use dynamo_explain::phrases::listed;
use dynamo_sim::View;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;

use super::trail::Trail;

/// Whether a request has its quorum.
#[derive(Clone, Copy, PartialEq)]
enum Progress {
    Waiting,
    Met,
    Failed,
}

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
        let (state, voters, reason) = match &trail.account {
            Some(account) => standing(view, account, at)?,
            None => result(request)?,
        };
        Some(Quorum {
            request: started.request,
            at,
            letter: if matches!(started.access, Access::Get { .. }) { 'R' } else { 'W' },
            needed: started.needed,
            is_strict: started.strictness == Strictness::Strict
                && view.settings.strictness == Strictness::Sloppy,
            voters: voters.into_iter().map(|it| view.name(it)).collect(),
            state,
            reason,
        })
    }

    /// A sentence such as `W = 2: n1 and n4 ✓`.
    pub(crate) fn words(&self) -> String {
        let voters = || if self.voters.is_empty() { "nobody".into() } else { listed(&self.voters) };
        let end = match self.state {
            Progress::Met => " ✓",
            Progress::Failed => " ✗",
            Progress::Waiting => " so far",
        };
        format!(
            "{} = {}: {}{end}",
            self.letter,
            self.needed,
            self.reason.clone().unwrap_or_else(voters)
        )
    }
}

/// The state of the bar, the nodes that count, and the text that replaces them.
type Standing = (Progress, Vec<NodeId>, Option<String>);

/// What a coordinator has counted and decided, even if its client never learns it.
fn standing(view: &View, account: &Account, at: Endpoint) -> Option<Standing> {
    let attempt = account.latest().filter(|attempt| attempt.coordinator == at)?;
    let (started, needed) = (&account.started, usize::from(account.started.needed));
    let mut voters: Vec<NodeId> = account.quorum(attempt).iter().map(|it| it.node).collect();
    // Only a quorum on several rings has more slots than R or W.
    voters.truncate(if attempt.rings() > 1 { usize::MAX } else { needed });
    let rings = account.rings(attempt).filter(|rings| rings.iter().any(|ring| ring.is_met));
    let short = rings.into_iter().flatten().find(|ring| !ring.is_met).map(|ring| {
        format!("{} ring: {}", if ring.is_new { "new" } else { "old" }, ring.counted.len())
    });
    let required = started.strictness.primaries(started.needed);
    let lacks_primaries = (voters.len() == needed || attempt.responders().len() >= needed)
        && matches!(started.strictness, Strictness::Primaries(_))
        && voters.len() < required.into();
    let primaries = lacks_primaries.then(|| primaries_label(voters.len(), required));
    let has_timer = |node: NodeId| {
        let deadline = dynamo_core::Timer::Deadline(started.request);
        view.nodes.get(&node).is_some_and(|it| it.timers.contains_key(&deadline))
    };
    let is_waiting =
        account.ended.is_none() || matches!(at, Endpoint::Node(node) if has_timer(node));
    let (state, reason) = match attempt.end.map(|(_, end)| end) {
        None | Some(End::Crashed) if is_waiting => (Progress::Waiting, None),
        None | Some(End::Crashed) => (Progress::Failed, Some("timed out".into())),
        Some(End::Met) => (Progress::Met, (voters.len() < needed).then(|| "reached".into())),
        Some(End::NotFound) => (Progress::Met, Some("not found".into())),
        Some(End::Missed) => (Progress::Failed, short.or(primaries)),
        Some(End::Rejected(why)) => (Progress::Failed, Some(rejection(why))),
    };
    Some((state, voters, reason))
}

fn rejection(why: Refusal) -> String {
    match why {
        Refusal::TooFewReachable { reachable, .. } => format!("{reachable} reachable"),
        Refusal::TooFewPrimaries { reachable, needed } => primaries_label(reachable, needed),
        Refusal::TooFewAnswers { .. } | Refusal::NoAnswer => "timed out".into(),
        Refusal::BadContext(_) | Refusal::NoRoom => "rejected".into(),
    }
}

/// Without a trace, only the client's result is known.
fn result(request: &RequestView) -> Option<Standing> {
    let (state, reason) = match request.ended.as_ref().map(|(_, ended, _)| ended) {
        None | Some(Ended::Unknown(_) | Ended::Failed(Refusal::NoAnswer))
            if request.replicas.is_empty() =>
        {
            return None;
        }
        None => (Progress::Waiting, "waiting".into()),
        Some(Ended::Stored | Ended::Found { .. }) => (Progress::Met, "reached".into()),
        Some(Ended::Failed(why)) => (Progress::Failed, rejection(*why)),
        Some(Ended::Unknown(_)) => (Progress::Failed, "timed out".into()),
    };
    Some((state, Vec::new(), Some(reason)))
}

fn primaries_label(count: impl Display, needed: impl Display) -> String {
    format!("{count} of {needed} primaries")
}
