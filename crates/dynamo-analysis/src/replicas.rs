//! The replicas of one key: each node's role, what it stores, and whether that is current (4.3 to
//! 4.6).

mod clocks;
pub mod duplicates;
mod notation;

use dynamo_core::ring::PreferenceList;
use dynamo_core::{Key, NodeId, RequestId, Value, Versions};
use dynamo_sim::View;
use dynamo_sim::view::{NodeView, RequestView};

use crate::condition::{Copies, has_departed, has_siblings, stored, stores_superseded};
use crate::letters::{Letters, letter};
use crate::requests::latest_request;
use clocks::Clocks;
pub use clocks::{Clock, ClockEntry, Dotted, clock, stopped_clock};
pub use notation::Notation;

/// One node's part in storing a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaRow {
    /// The node.
    pub node: NodeId,
    /// Its role for the key.
    pub role: NodeRole,
    /// Whether it coordinated the latest request for the key.
    pub is_coordinator: bool,
    /// Whether it is running.
    pub is_up: bool,
    /// How its data compares with that of all other nodes.
    pub status: ReplicaStatus,
    /// The versions of its replica, then those of its hints, each oldest first.
    pub versions: Vec<Version>,
}

/// The role of a node for a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeRole {
    /// One of the first N nodes of the preference list.
    Primary {
        /// Its position in the list, from 1.
        rank: usize,
    },
    /// It stores a hint, or a request in progress uses it in place of a primary.
    Fallback {
        /// That primary.
        owner: NodeId,
    },
    /// It stores the key although the current ring does not assign the key to it.
    NotReplica,
}

/// How a node's data compares with the merge of all replicas and hints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaStatus {
    /// It stores the only latest version.
    Current,
    /// It stores a version that has been superseded.
    Stale,
    /// It stores some or all of several concurrent versions.
    Sibling,
    /// It stores the key only as a hint.
    Hint,
    /// It does not store the key.
    Empty,
}

/// A stored version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// The put that wrote it.
    pub put: RequestId,
    /// Its number, as [`Letters`] gives it.
    pub number: usize,
    /// Its value; none for a tombstone.
    pub value: Option<Value>,
    /// Its clock.
    pub clock: Clock,
    /// The intended replica, if this is a hint.
    pub hint_for: Option<NodeId>,
    /// Whether some node stores a version that replaces it.
    pub is_superseded: bool,
}

impl Version {
    /// Its letter.
    pub fn letter(&self) -> String {
        letter(self.number)
    }
}

/// The primaries of a key, its fallbacks in use and every other node that stores it, in the order
/// of the clockwise walk. Nodes that are not members come last, and a removed node's disk does not
/// count.
pub fn rows(view: &View, key: &Key) -> Vec<ReplicaRow> {
    let (letters, latest) = (Letters::of(view, Some(key)), merged(view, key));
    let clocks = Clocks::of(view, key);
    let mut rows = statuses(view, key);
    for row in &mut rows {
        let Some(node) = view.nodes.get(&row.node) else { continue };
        for (hint_for, versions) in stored(node, key) {
            for (dot, sibling) in versions.siblings() {
                let (put, value) = (sibling.request, sibling.value.clone());
                let Some(number) = letters.index(put) else { continue };
                let order = |it: &Version| (it.hint_for, it.number);
                // A put that two coordinators stored has two dots, but is one version.
                if let Err(at) = row.versions.binary_search_by_key(&(hint_for, number), order) {
                    let clock = clocks.clock(versions, dot);
                    let is_superseded = latest.dot_of(put).is_none();
                    let version = Version { put, number, value, clock, hint_for, is_superseded };
                    row.versions.insert(at, version);
                }
            }
        }
    }
    rows
}

/// The replica rows of a key. Like [`rows`], but without the versions, which is cheaper for a table
/// of many keys.
pub fn statuses(view: &View, key: &Key) -> Vec<ReplicaRow> {
    let list = view.ring.preference(key, view.founding.n());
    let (request, latest) = (latest_request(view, key), merged(view, key));
    let members = view.ring.met_from(key).map(|(_, node)| node);
    let others = view.nodes.keys().copied().filter(|node| view.ring.member(*node).is_none());
    let others = others.filter(|node| !has_departed(view, *node));
    let row = |node: NodeId| {
        let state = view.nodes.get(&node)?;
        Some(ReplicaRow {
            node,
            role: role(node, state, key, &list, request)?,
            is_coordinator: request.is_some_and(|it| it.coordinator == Some(node)),
            is_up: state.is_up(),
            status: status(state, key, &latest),
            versions: Vec::new(),
        })
    };
    members.chain(others).filter_map(row).collect()
}

/// The role of a node for a key.
pub fn role(
    node: NodeId,
    state: &NodeView,
    key: &Key,
    list: &PreferenceList,
    request: Option<&RequestView>,
) -> Option<NodeRole> {
    if let Some(index) = list.primaries().iter().position(|it| *it == node) {
        return Some(NodeRole::Primary { rank: index + 1 });
    }
    let running = request.filter(|it| it.ended.is_none());
    let asked = || running?.replicas.iter().find(|it| it.node == node)?.hint();
    match stored(state, key).find_map(|(owner, _)| owner).or_else(asked) {
        Some(owner) => Some(NodeRole::Fallback { owner }),
        None => state.replica(key).map(|_| NodeRole::NotReplica),
    }
}

/// The status of a node, given the [`merged`] versions of the key.
pub fn status(node: &NodeView, key: &Key, latest: &Versions) -> ReplicaStatus {
    match stored(node, key).next() {
        None => ReplicaStatus::Empty,
        Some((Some(_), _)) => ReplicaStatus::Hint,
        Some((_, own)) if stores_superseded(own, latest) => ReplicaStatus::Stale,
        Some(_) if has_siblings(latest) => ReplicaStatus::Sibling,
        Some(_) => ReplicaStatus::Current,
    }
}

/// What all replicas of a key converge to if no data is lost.
pub fn merged(view: &View, key: &Key) -> Versions {
    Copies::of(view, key).latest
}
