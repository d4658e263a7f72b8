//! The sentences that appear when the pointer rests on a part of the picture.

use dynamo_analysis::preference::{Choice, WalkStep, is_down};
use dynamo_analysis::replicas::NodeRole;
use dynamo_core::{Duration, Endpoint, Key, NodeId, RequestId};
use dynamo_sim::{View, english};

use super::replicas::role_words;
use super::{Names, length, shortened};

/// The line from a key to the first token.
pub const WALK_START: &str = "The walk starts at the end of the key’s partition";

/// A further token of a node that the walk has met.
pub const ALREADY_LISTED: &str = "Skipped: this node is already in the preference list";

/// A node whose zone has a replica already.
pub const SKIPPED_ZONE: &str = "skipped, to spread the replicas across zones";

/// A node on the walk.
pub fn walk_step(view: &View, step: &WalkStep) -> String {
    let role = match step.choice {
        Choice::Primary => role_words(NodeRole::Primary { rank: step.rank }, view),
        Choice::Fallback(owner) => role_words(NodeRole::Fallback { owner }, view),
        Choice::SameZone => SKIPPED_ZONE.into(),
        Choice::Unused if is_down(view, step.node) => "skipped, because it is down".into(),
        Choice::Unused => "a possible fallback".into(),
    };
    format!("{}: {role}", view.name(step.node))
}

/// A node's replica, given the names of its versions.
pub fn replica(view: &View, node: NodeId, key: &Key, versions: &str, is_unflushed: bool) -> String {
    let buffered = if is_unflushed { ", not flushed" } else { "" };
    format!("{} stores {versions} of {key}{buffered}", view.name(node))
}

/// A node's hints of one key.
pub fn hints_of_key(view: &View, node: NodeId, key: &Key, owners: &[NodeId]) -> String {
    let owners = Names::of(view).nodes(owners);
    format!("Hint: {} stores {} for {owners}", view.name(node), shortened(key.as_str(), 24))
}

/// A node's hints of other keys.
pub fn other_hints(view: &View, node: NodeId, count: usize, owners: &[NodeId]) -> String {
    format!("Hints: {} stores {count} keys for {}", view.name(node), Names::of(view).nodes(owners))
}

/// The timer of a request.
pub fn request_timer(view: &View, node: NodeId, request: RequestId) -> String {
    format!("{request} times out on {} when this timer expires", view.name(node))
}

/// A periodic timer, given what its node then does.
pub fn periodic_timer(view: &View, node: NodeId, action: &str) -> String {
    format!("{} {action} when this timer expires", view.name(node))
}

/// The line from a node to one that it suspects.
pub fn suspicion(view: &View, node: NodeId, suspect: NodeId) -> String {
    format!("{} suspects that {} is down", view.name(node), view.name(suspect))
}

/// A link that loses its messages.
pub fn cut_link(names: Names<'_>, from: Endpoint, to: Endpoint) -> String {
    format!("Messages are dropped from {} to {}.", names.endpoint(from), names.endpoint(to))
}

/// A link that holds its messages back.
pub fn held_link(names: Names<'_>, from: Endpoint, to: Endpoint) -> String {
    format!("Messages are held back from {} to {}.", names.endpoint(from), names.endpoint(to))
}

/// The keys that a membership change has moved between two nodes.
pub fn moved_keys(view: &View, from: NodeId, to: NodeId, count: u32) -> String {
    format!("{} sent {} to {}", view.name(from), english::counted(count, "key"), view.name(to))
}

/// The gossip from which a node has learned of a change.
pub fn told(view: &View, from: NodeId, to: NodeId, after: Duration) -> String {
    format!("{} told {} after {}", view.name(from), view.name(to), length(after))
}

/// The reply for which a node believes that another is up.
pub fn replied(view: &View, from: NodeId, to: NodeId) -> String {
    format!("{} replied to {}", view.name(from), view.name(to))
}

/// The timeout for which a node suspects another.
pub fn no_reply(view: &View, node: NodeId, suspect: NodeId, waited: Option<Duration>) -> String {
    let time = waited.map(|waited| format!(" in {}", length(waited))).unwrap_or_default();
    format!("{} got no reply{time} from {}", view.name(node), view.name(suspect))
}
