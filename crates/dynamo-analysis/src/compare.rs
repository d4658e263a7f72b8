//! Two runs at one moment: in what they differ.
//!
//! A put is the same in both if it has the same name and wrote the same; dots do not count, as a
//! process that starts once more often names them otherwise.

use std::mem::discriminant;

use dynamo_core::collections::Set;
use dynamo_core::{Endpoint, Key, NodeId, RequestId, Sibling, Store, Versions};
use dynamo_sim::View;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;

use crate::pick::Pick;

/// Something that each of two runs has, and in which they can differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Aspect {
    /// A setting, by its number among all.
    Setting(usize),
    /// Which links carry messages.
    Links,
    /// Whether a node runs.
    Process(NodeId),
    /// How its machine is.
    Machine(NodeId),
    /// Whom it believes to be down.
    Opinions(NodeId),
    /// What it has heard of joins and leaves.
    Members(NodeId),
    /// What it holds of a key.
    Replica(NodeId, Key),
    /// What it keeps of a key for another node.
    Hint(NodeId, NodeId, Key),
    /// What has become of an operation.
    Operation(RequestId),
}

/// In what two runs differ, seen at one place in time: settings and links first, then node by
/// node, then the operations.
pub fn differences(one: &View, other: &View) -> Vec<Aspect> {
    let mut all = Vec::new();
    let both = one.settings.all().into_iter().zip(other.settings.all()).enumerate();
    all.extend(both.filter(|(_, (a, b))| a != b).map(|(at, _)| Aspect::Setting(at)));
    if one.links != other.links {
        all.push(Aspect::Links);
    }
    let nodes: Set<NodeId> = one.nodes.keys().chain(other.nodes.keys()).copied().collect();
    for node in nodes {
        of_node(one, other, node, &mut all);
    }
    let begun = one.requests.keys().chain(other.requests.keys());
    let begun: Set<RequestId> = begun.collect();
    let ends_alike =
        |request: &RequestId| match (one.requests.get(request), other.requests.get(request)) {
            (Some(a), Some(b)) => alike(a, b),
            _ => false,
        };
    all.extend(begun.into_iter().filter(|it| !ends_alike(it)).map(Aspect::Operation));
    all
}

fn of_node(one: &View, other: &View, node: NodeId, all: &mut Vec<Aspect>) {
    let nobody = Default::default();
    let a = one.nodes.get(&node).unwrap_or(&nobody);
    let b = other.nodes.get(&node).unwrap_or(&nobody);
    if a.is_up() != b.is_up() {
        all.push(Aspect::Process(node));
    }
    if a.machine != b.machine {
        all.push(Aspect::Machine(node));
    }
    if !a.suspects.keys().eq(b.suspects.keys()) {
        all.push(Aspect::Opinions(node));
    }
    if one.membership(node).history != other.membership(node).history {
        all.push(Aspect::Members(node));
    }
    let only_there = b.disk.keys().filter(|slot| !a.disk.contains_key(slot));
    for slot in a.disk.keys().chain(only_there) {
        let (here, there) = (a.disk.get(slot), b.disk.get(slot));
        if !hold_alike(here, there) {
            let key = slot.key.clone();
            all.push(match slot.store {
                Store::Main => Aspect::Replica(node, key),
                Store::Hints(owner) => Aspect::Hint(node, owner, key),
            });
        }
    }
}

/// Whether all that stands beside each other in a slot was written by the same, and is the same.
fn hold_alike(one: Option<&Versions>, other: Option<&Versions>) -> bool {
    let (Some(one), Some(other)) = (one, other) else { return one.is_none() && other.is_none() };
    let has = |sibling: &Sibling| other.siblings().any(|(_, it)| it == sibling);
    one == other
        || (one.siblings().count() == other.siblings().count()
            && one.siblings().all(|(_, sibling)| has(sibling)))
}

/// Whether an operation is the same in both runs, and so is what became of it.
fn alike(one: &RequestView, other: &RequestView) -> bool {
    let end = |it: &RequestView| it.ended.as_ref().map(|(_, ended, _)| ended.clone());
    let is_same_access = match (&one.started.access, &other.started.access) {
        (Access::Put { value: a, .. }, Access::Put { value: b, .. }) => a == b,
        (a, b) => discriminant(a) == discriminant(b),
    };
    is_same_access
        && one.started.key == other.started.key
        && match (end(one), end(other)) {
            (Some(Ended::Found { siblings: a }), Some(Ended::Found { siblings: b })) => {
                a.len() == b.len() && a.iter().all(|it| b.contains(it))
            }
            (a, b) => a.as_ref().map(discriminant) == b.as_ref().map(discriminant),
        }
}

impl Aspect {
    /// What can be picked to see more of it.
    pub fn pick(&self) -> Option<Pick> {
        match self {
            Aspect::Operation(request) => Some(Pick::Request(*request)),
            Aspect::Replica(_, key) => Some(Pick::Key(key.clone())),
            other => match other.at() {
                Some(Endpoint::Node(node)) => Some(Pick::Node(node)),
                _ => None,
            },
        }
    }

    /// The node or the client at which it is marked.
    pub fn at(&self) -> Option<Endpoint> {
        match self {
            Aspect::Setting(_) | Aspect::Links => None,
            Aspect::Process(node)
            | Aspect::Machine(node)
            | Aspect::Opinions(node)
            | Aspect::Members(node)
            | Aspect::Replica(node, _)
            | Aspect::Hint(node, ..) => Some(Endpoint::Node(*node)),
            Aspect::Operation(request) => Some(Endpoint::Client(request.client)),
        }
    }
}
