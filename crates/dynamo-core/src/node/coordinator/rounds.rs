//! The quorums of one write. Usually there is one. During a membership change there is one for
//! every ring that coordinators may read by, and the write succeeds when each has W answers (paper
//! 4.9, `membership.rs`).

use alloc::vec::Vec;

use super::{Answer, Round};
use crate::id::NodeId;
use crate::message::Refusal;
use crate::quorum::{Demand, Standing};
use crate::ring::{PreferenceList, Replica, Role};

/// The replicas of a write by every ring. A node gets the write once, and its answer counts for
/// every ring.
#[derive(Clone, Debug)]
pub(crate) struct Rounds {
    demand: Demand,
    /// By the ring in effect.
    first: Round,
    others: Vec<Round>,
}

impl Rounds {
    /// Chooses the replicas by every list. Fails if too few nodes seem up (P46). The first list is
    /// that of the ring in effect.
    pub(crate) fn plan(
        first: PreferenceList,
        others: impl IntoIterator<Item = PreferenceList>,
        demand: Demand,
        seems_down: impl Fn(NodeId) -> bool,
    ) -> Result<Rounds, Refusal> {
        let first = Round::plan(first, demand, &seems_down)?;
        let others = others.into_iter().map(|list| Round::plan(list, demand, &seems_down));
        Ok(Rounds { demand, first, others: others.collect::<Result<_, _>>()? })
    }

    /// Adds these lists, since another ring became known. Returns the replicas that do not have the
    /// write yet.
    pub(crate) fn widen(
        &mut self,
        lists: Vec<PreferenceList>,
        seems_down: impl Fn(NodeId) -> bool,
    ) -> Vec<Replica> {
        let mut new = Vec::new();
        for list in lists {
            if self.all().any(|round| round.is_of(&list)) {
                continue;
            }
            let replicas = list.replicas(self.demand.strictness, &seems_down);
            let mut round = Round::ask(list, self.demand, replicas);
            for replica in round.replicas().collect::<Vec<_>>() {
                match self.replica(replica.node) {
                    None => new.push(replica),
                    Some(_) if self.has_answered(replica.node) => {
                        round.answer(replica.node);
                    }
                    Some(_) => {}
                }
            }
            self.others.push(round);
        }
        new
    }

    /// What the write needs by every ring.
    pub(crate) fn demand(&self) -> Demand {
        self.demand
    }

    fn all(&self) -> impl Iterator<Item = &Round> {
        core::iter::once(&self.first).chain(&self.others)
    }

    fn all_mut(&mut self) -> impl Iterator<Item = &mut Round> {
        core::iter::once(&mut self.first).chain(&mut self.others)
    }

    /// The replicas that some ring names, each once, in the order of the lists.
    fn each<'a, I: Iterator<Item = Replica> + 'a>(
        &'a self,
        of: impl Fn(&'a Round) -> I + 'a,
    ) -> impl Iterator<Item = Replica> + 'a {
        self.all().enumerate().flat_map(move |(index, round)| {
            let is_new = move |it: &Replica| {
                self.all().take(index).all(|earlier| earlier.replica(it.node).is_none())
            };
            of(round).filter(is_new).map(|it| self.replica(it.node).unwrap_or(it))
        })
    }

    /// The replicas that have got the write.
    pub(crate) fn replicas(&self) -> impl Iterator<Item = Replica> {
        self.each(Round::replicas)
    }

    /// The first replica on the clockwise walk that has got the write and whose response counts.
    pub(crate) fn first(&self) -> NodeId {
        self.first.first()
    }

    /// Whether a node has got the write and its answer would count, so that it may coordinate.
    pub(crate) fn may_coordinate(&self, node: NodeId) -> bool {
        self.replica(node).is_some() && self.first.counts(node)
    }

    /// The role of this node, if it has got the write. A node that is an owner by any ring stores
    /// the write as its own replica.
    pub(crate) fn replica(&self, node: NodeId) -> Option<Replica> {
        let mut found = self.all().filter_map(|round| round.replica(node));
        let first = found.next()?;
        Some(found.find(|replica| replica.role == Role::Primary).unwrap_or(first))
    }

    /// The primaries by the ring in effect.
    pub(crate) fn primaries(&self) -> &[NodeId] {
        self.first.primaries()
    }

    fn has_answered(&self, node: NodeId) -> bool {
        self.all().any(|round| round.has_answered(node))
    }

    /// Counts an answer for every ring.
    pub(crate) fn answer(&mut self, node: NodeId) -> Answer {
        let mut counted = false;
        for round in self.all_mut() {
            counted |= round.answer(node) != Answer::Ignored;
        }
        if counted { Answer::Counted(self.standing()) } else { Answer::Ignored }
    }

    /// The quorum is met when it is met by every ring.
    pub(crate) fn standing(&self) -> Standing {
        let is_met = self.all().all(|round| round.standing() == Standing::Met);
        if is_met { Standing::Met } else { Standing::Waiting }
    }

    /// The replicas that have not answered.
    pub(crate) fn silent(&self) -> impl Iterator<Item = Replica> {
        self.each(Round::silent)
    }

    /// Notes that a node does not own the key. False if it has answered before.
    pub(crate) fn decline(&mut self, node: NodeId) -> bool {
        let mut is_new = false;
        for round in self.all_mut() {
            is_new |= round.decline(node).is_some();
        }
        is_new
    }

    /// Chooses a fallback for a node by every ring that needs one. Returns the fallbacks that do
    /// not have the write yet.
    pub(crate) fn substitute(
        &mut self,
        silent: NodeId,
        seems_down: impl Fn(NodeId) -> bool,
    ) -> Vec<Replica> {
        let mut told = Vec::new();
        for index in 0..=self.others.len() {
            let Some(round) = self.all_mut().nth(index) else { break };
            let Some(replica) = round.replica(silent) else { continue };
            let Some(fallback) = round.substitute(replica, &seems_down) else { continue };
            let node = fallback.node;
            let elsewhere = || self.all().enumerate().filter(|(other, _)| *other != index);
            let slots = elsewhere().filter_map(|(_, round)| round.replica(node));
            let has_copy = |it: Replica| it.role == Role::Primary || it == fallback;
            if !slots.into_iter().any(has_copy) {
                told.push(fallback);
            } else if elsewhere().any(|(_, round)| round.has_answered(node))
                && let Some(round) = self.all_mut().nth(index)
            {
                round.answer(node);
            }
        }
        told
    }

    /// The number of places that have answered, by the ring with the fewest.
    pub(crate) fn answers(&self) -> u8 {
        self.all().map(Round::answers).min().unwrap_or_default()
    }

    /// The unmet condition: the answers so far, and the answers needed.
    pub(crate) fn shortfall(&self) -> (u8, u8) {
        let open = self.all().find(|round| round.standing() != Standing::Met);
        open.unwrap_or(&self.first).shortfall()
    }

    /// The primaries, by any ring, for which no replica has answered.
    pub(crate) fn open_places(&self) -> Vec<NodeId> {
        let mut open = self.first.open_places();
        for place in self.others.iter().flat_map(Round::open_places) {
            if !open.contains(&place) {
                open.push(place);
            }
        }
        open
    }
}
