//! The nodes that the clockwise walk from the focused key meets: its preference list (4.3, 4.6).

use dynamo_core::ring::{Position, PreferenceList};
use dynamo_core::{Key, NodeId};
use dynamo_sim::View;
use dynamo_sim::view::RequestView;

use crate::replicas::{self, NodeRole};

/// How many possible fallbacks the walk reaches while the key is selected.
const OTHERS: usize = 2;

/// What the walk makes of a node.
#[derive(Clone, Copy, PartialEq)]
pub enum Choice {
    /// It is one of the first N.
    Primary,
    /// It replaces this primary, or would in the next request.
    Fallback(NodeId),
    /// Passed before the last primary, because its zone has a replica already.
    SameZone,
    /// It comes after the primaries, and replaces none.
    Unused,
}

/// A node on the walk.
pub struct WalkStep {
    /// The node.
    pub node: NodeId,
    /// Its position in the preference list, from 1.
    pub rank: usize,
    /// Its part for the key.
    pub choice: Choice,
    /// The token at which it is met.
    pub token: Position,
}

/// The walk from one key.
pub struct Walk {
    /// The nodes that it can meet.
    pub list: PreferenceList,
    /// The position of the key.
    pub position: Position,
    /// The nodes up to the last one that matters.
    pub steps: Vec<WalkStep>,
}

impl Walk {
    /// The walk with the fallbacks of a request. That from a selected key goes on to possible ones.
    pub fn of(view: &View, key: &Key, request: Option<&RequestView>, is_selected: bool) -> Self {
        let (ring, position) = (&view.ring, view.ring.position(key));
        let list = ring.preference(key, view.founding.n());
        let n = list.primaries().len();
        let fallbacks = fallbacks(view, key, &list, request, is_selected);
        let is_shown = |node: &NodeId| {
            fallbacks.iter().any(|(it, _)| it == node)
                || is_selected && list.others().iter().take(OTHERS).any(|it| it == node)
        };
        let others_to_show = list.others().iter().rposition(is_shown).map_or(0, |last| last + 1);
        let mut steps = Vec::new();
        let mut primaries_met = 0;
        let mut others_met = 0;
        for (token, node) in ring.met_from(key) {
            let (rank, choice) = if list.primaries().contains(&node) {
                primaries_met += 1;
                (primaries_met, Choice::Primary)
            } else if primaries_met < n || others_met < others_to_show {
                others_met += 1;
                let passed = if primaries_met < n { Choice::SameZone } else { Choice::Unused };
                let owner = fallbacks.iter().find(|(it, _)| *it == node);
                (n + others_met, owner.map_or(passed, |(_, owner)| Choice::Fallback(*owner)))
            } else {
                break;
            };
            steps.push(WalkStep { node, rank, choice, token });
        }
        Walk { list, position, steps }
    }

    /// The rank of a primary, from 1.
    pub fn primary_rank(&self, node: NodeId) -> Option<usize> {
        self.list.primaries().iter().position(|it| *it == node).map(|index| index + 1)
    }

    /// Whether a node is one of the first that could become a fallback.
    pub fn is_possible_fallback(&self, node: NodeId) -> bool {
        self.list.others().iter().take(OTHERS).any(|other| *other == node)
    }

    /// The step at which it meets a node.
    pub fn step(&self, node: NodeId) -> Option<&WalkStep> {
        self.steps.iter().find(|step| step.node == node)
    }
}

/// Fallbacks with the primaries that they replace: those in use, and while the key is selected also
/// those that the next request would need.
fn fallbacks(
    view: &View,
    key: &Key,
    list: &PreferenceList,
    request: Option<&RequestView>,
    is_selected: bool,
) -> Vec<(NodeId, NodeId)> {
    let used = view.nodes.iter().filter_map(|(node, state)| {
        match replicas::role(*node, state, key, list, request)? {
            NodeRole::Fallback { owner } => Some((*node, owner)),
            NodeRole::Primary { .. } | NodeRole::NotReplica => None,
        }
    });
    if !is_selected {
        return used.collect();
    }
    // A strict request on the screen must not seem to have a fallback.
    let strict =
        request.map(|it| it.started.strictness).filter(|it| *it == dynamo_core::Strictness::Strict);
    let needed =
        list.replicas(strict.unwrap_or(view.settings.strictness), |node| is_down(view, node));
    used.chain(needed.iter().filter_map(|it| Some((it.node, it.hint()?)))).collect()
}

/// Whether a node exists and has no process.
pub fn is_down(view: &View, node: NodeId) -> bool {
    view.nodes.get(&node).is_some_and(|it| !it.is_up())
}
