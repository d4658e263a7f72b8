//! Whether the nodes that a coordinator reaches form a quorum, by the core's own [`Round`].

use dynamo_core::node::coordinator::Round;
use dynamo_core::quorum::{Demand, Standing};
use dynamo_core::ring::{PreferenceList, Replica};
use dynamo_core::{Key, NodeId, NotFound, Strictness};

use super::is_running;
use crate::view::View;

/// The nodes that a request for a key can use before its deadline: the primaries, then one round of
/// fallbacks after each timeout.
pub struct Walk<'a> {
    view: &'a View,
    list: PreferenceList,
    strictness: Strictness,
}

impl<'a> Walk<'a> {
    /// The walk of a key.
    pub fn of(view: &'a View, key: &Key) -> Self {
        let strictness = match view.settings.strictness {
            mode @ (Strictness::Sloppy | Strictness::Primaries(_))
                if view.settings.config.hinted_handoff =>
            {
                mode
            }
            _ => Strictness::Strict,
        };
        Walk { view, list: view.ring.preference(key, view.founding.n()), strictness }
    }

    /// The primaries of the key.
    pub fn primaries(&self) -> &[NodeId] {
        self.list.primaries()
    }

    /// Whether the settings allow fallbacks.
    pub fn is_sloppy(&self) -> bool {
        self.strictness != Strictness::Strict
    }

    /// How many primaries and fallbacks respond, if only the nodes on one side are reachable.
    pub fn responses(&self, is_on_side: &dyn Fn(NodeId) -> bool) -> [usize; 2] {
        let mut counts = [0; 2];
        for replica in self.play(1, is_on_side).iter().flat_map(|(_, responded)| responded) {
            counts[usize::from(replica.hint().is_some())] += 1;
        }
        counts
    }

    /// Whether a side can form a quorum of this size.
    pub fn has_quorum(&self, needed: u8, is_on_side: &dyn Fn(NodeId) -> bool) -> bool {
        self.play(needed, is_on_side).is_some_and(|(standing, _)| standing == Standing::Met)
    }

    /// How a request stands at its deadline, and the replicas that have responded.
    fn play(
        &self,
        needed: u8,
        is_on_side: &dyn Fn(NodeId) -> bool,
    ) -> Option<(Standing, Vec<Replica>)> {
        let demand = Demand { needed, strictness: self.strictness, not_found: NotFound::Counts };
        let mut round = Round::plan(self.list.clone(), demand, |_| false).ok()?;
        let responds = |node| is_on_side(node) && is_running(self.view, node);
        let mut responded = Vec::new();
        let config = &self.view.settings.config;
        let wait = config.answer_within.as_micros().max(1);
        // The last round counts if half a timeout is left for its responses.
        let rounds =
            ((config.deadline.as_micros() + wait / 2) / wait).min(self.view.nodes.len() as u64);
        let (mut asked, mut silent): (Vec<Replica>, _) = (round.replicas().collect(), Vec::new());
        for _ in 0..rounds.max(2) {
            for replica in std::mem::take(&mut asked) {
                if responds(replica.node) {
                    round.answer(replica.node);
                    responded.push(replica);
                } else {
                    silent.push(replica.node);
                    asked.extend(round.substitute(replica, |node| silent.contains(&node)));
                }
            }
        }
        Some((round.standing(), responded))
    }
}
