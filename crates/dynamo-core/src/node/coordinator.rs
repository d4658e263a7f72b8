//! The replicas of one request and their answers (paper 4.5, 4.6, 5). Reads and writes share this
//! part of a coordinator. It sends nothing itself.

mod rounds;

use alloc::vec::Vec;

use crate::id::NodeId;
use crate::message::Refusal;
use crate::quorum::{Demand, Standing, Strictness, Tally};
use crate::ring::{PreferenceList, Replica, Role};

pub(crate) use self::rounds::Rounds;

/// The effect of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// It counts. This is the state of the quorum now.
    Counted(Standing),
    /// It is ignored: this node was not asked, or has answered before.
    Ignored,
}

/// The replicas of one request and their answers.
#[derive(Clone, Debug)]
pub struct Round {
    list: PreferenceList,
    /// In the order of the preference list. A fallback follows the primary that it replaces.
    // Invariant: not empty, since R and W are at least 1.
    asked: Vec<Asked>,
    tally: Tally,
    /// Fallbacks that have nothing. They do not count yet.
    empty_fallbacks: Vec<Replica>,
}

/// A replica that was asked.
#[derive(Clone, Copy, Debug)]
struct Asked {
    replica: Replica,
    said: Said,
}

/// What a replica has answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Said {
    Nothing,
    /// An answer that counts.
    Answer,
    /// It does not own the key.
    NotMine,
}

impl Round {
    /// Chooses the replicas. Fails if too few nodes seem up (P46).
    pub fn plan(
        list: PreferenceList,
        demand: Demand,
        seems_down: impl Fn(NodeId) -> bool,
    ) -> Result<Round, Refusal> {
        let Demand { needed, strictness, .. } = demand;
        let replicas = list.replicas(strictness, seems_down);
        let counted = || replicas.iter().filter(|replica| list.counts(replica.node));
        let reachable = counted().count() as u8;
        if reachable < needed {
            return Err(Refusal::TooFewReachable { reachable, needed });
        }
        let primaries = counted().filter(|replica| replica.role == Role::Primary);
        let (reachable, needed) = (primaries.count() as u8, strictness.primaries(needed));
        if reachable < needed {
            return Err(Refusal::TooFewPrimaries { reachable, needed });
        }
        Ok(Round::ask(list, demand, replicas))
    }

    fn ask(list: PreferenceList, demand: Demand, replicas: Vec<Replica>) -> Round {
        let asked = replicas.into_iter().map(|replica| Asked { replica, said: Said::Nothing });
        let tally = Tally::new(demand, list.primaries().len() as u8);
        Round { asked: asked.collect(), list, tally, empty_fallbacks: Vec::new() }
    }

    /// Whether this list has the same primaries as the list of the request.
    pub fn is_of(&self, list: &PreferenceList) -> bool {
        self.list.has_primaries_of(list)
    }

    /// What the request needs.
    pub(crate) fn demand(&self) -> Demand {
        self.tally.demand()
    }

    /// The replicas that were asked, in the order of the preference list.
    pub fn replicas(&self) -> impl Iterator<Item = Replica> {
        self.asked.iter().map(|it| it.replica)
    }

    /// The first asked replica on the clockwise walk whose response counts. A fallback has the slot
    /// of the primary that it replaces, but the walk reaches it only after all primaries.
    pub fn first(&self) -> NodeId {
        let counting = self.replicas().filter(|replica| self.counts(replica.node));
        let first = counting.min_by_key(|replica| replica.role != Role::Primary);
        first.unwrap_or(self.asked[0].replica).node
    }

    /// Whether the answer of this node would count. With a local quorum, those of other zones do not.
    pub(crate) fn counts(&self, node: NodeId) -> bool {
        self.list.counts(node)
    }

    fn who_said(&self, said: Said) -> impl Iterator<Item = Replica> {
        self.asked.iter().filter(move |it| it.said == said).map(|it| it.replica)
    }

    /// The role of this node, if it was asked.
    pub fn replica(&self, node: NodeId) -> Option<Replica> {
        self.replicas().find(|replica| replica.node == node)
    }

    /// The primaries of the key.
    pub fn primaries(&self) -> &[NodeId] {
        self.list.primaries()
    }

    /// Counts an answer, once for each place of the preference list.
    pub fn answer(&mut self, node: NodeId) -> Answer {
        let Some(replica) = self.first_answer(node) else { return Answer::Ignored };
        if self.counts(node) {
            self.tally.answered(replica);
        }
        self.count_empty_handed();
        Answer::Counted(self.standing())
    }

    /// Counts the answer of a replica that has nothing. A fallback has nothing unless it keeps a
    /// hint, so its answer does not count while a primary may still answer.
    pub fn answer_nothing(&mut self, node: NodeId) -> Answer {
        let Some(replica) = self.first_answer(node) else { return Answer::Ignored };
        match replica.role {
            Role::Primary => {
                self.tally.answered_nothing(replica);
            }
            Role::Fallback { .. } => self.empty_fallbacks.push(replica),
        }
        self.count_empty_handed();
        Answer::Counted(self.standing())
    }

    fn count_empty_handed(&mut self) {
        if !self.empty_fallbacks.is_empty() && self.silent().next().is_none() {
            self.wait_no_longer();
        }
    }

    /// No other replica will answer, so the fallbacks that have nothing count now. Not so for a
    /// primary that has declined: its data is on a new owner, not in a hint.
    pub fn wait_no_longer(&mut self) {
        for replica in core::mem::take(&mut self.empty_fallbacks) {
            if self.declined().all(|it| it.node != replica.place()) {
                self.tally.answered_nothing(replica);
            }
        }
    }

    /// The role of the node, if this is its first answer.
    fn first_answer(&mut self, node: NodeId) -> Option<Replica> {
        let asked = self.asked.iter_mut().find(|it| it.replica.node == node)?;
        let is_first = asked.said != Said::Answer;
        asked.said = Said::Answer;
        is_first.then_some(asked.replica)
    }

    /// Whether this node has answered.
    pub(crate) fn has_answered(&self, node: NodeId) -> bool {
        self.who_said(Said::Answer).any(|replica| replica.node == node)
    }

    /// The replicas that have not answered.
    pub fn silent(&self) -> impl Iterator<Item = Replica> {
        self.who_said(Said::Nothing)
    }

    /// The replicas that do not own the key.
    pub(crate) fn declined(&self) -> impl Iterator<Item = Replica> {
        self.who_said(Said::NotMine)
    }

    /// Notes that a node does not own the key. Returns its role if it had not answered before.
    pub(crate) fn decline(&mut self, node: NodeId) -> Option<Replica> {
        let asked = self.asked.iter_mut().find(|it| it.replica.node == node)?;
        let is_new = asked.said == Said::Nothing;
        if is_new {
            asked.said = Said::NotMine;
        }
        is_new.then_some(asked.replica)
    }

    /// Chooses a fallback for a replica that is silent or does not own the key: the next healthy
    /// node of the preference list.
    pub fn substitute(
        &mut self,
        silent: Replica,
        seems_down: impl Fn(NodeId) -> bool,
    ) -> Option<Replica> {
        let missing = silent.place();
        if self.demand().strictness == Strictness::Strict || !self.list.has_fallback_for(missing) {
            return None;
        }
        let is_held = |it: &Asked| match it.said {
            Said::Answer => true,
            Said::Nothing => !seems_down(it.replica.node),
            Said::NotMine => false,
        };
        let of_place = |it: &Asked| it.replica.place() == missing;
        if self.asked.iter().any(|it| of_place(it) && is_held(it)) {
            return None;
        }
        let free = |node: &&NodeId| self.replica(**node).is_none() && !seems_down(**node);
        let node = *self.list.others().iter().find(free)?;
        let replica = Replica { node, role: Role::Fallback { missing } };
        let behind = self.asked.iter().rposition(of_place).map_or(self.asked.len(), |it| it + 1);
        self.asked.insert(behind, Asked { replica, said: Said::Nothing });
        Some(replica)
    }

    /// The state of the quorum.
    pub fn standing(&self) -> Standing {
        self.tally.standing()
    }

    /// The number of places that have answered.
    pub fn answers(&self) -> u8 {
        self.tally.counted()
    }

    /// The number of places that have nothing.
    pub(crate) fn empty_places(&self) -> u8 {
        self.tally.empty()
    }

    /// The unmet condition: the answers so far, and the answers needed.
    pub fn shortfall(&self) -> (u8, u8) {
        self.tally.shortfall()
    }

    /// The primaries for which no replica has answered.
    pub fn open_places(&self) -> Vec<NodeId> {
        let answered =
            |place: &NodeId| self.who_said(Said::Answer).any(|replica| replica.place() == *place);
        self.primaries().iter().filter(|place| !answered(place)).copied().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::id::Key;
    use crate::quorum::NotFound;
    use crate::ring::{Member, Ring, Strategy};
    use alloc::vec;

    fn demand(strictness: Strictness) -> Demand {
        Demand { needed: 2, strictness, not_found: NotFound::Counts }
    }

    fn list() -> PreferenceList {
        let members: Vec<Member> = (1..=5).map(|node| NodeId(node).into()).collect();
        let ring = Ring::new(&members, Strategy::EqualShares { partitions: 64 }).unwrap();
        ring.preference(&Key::new("cart").unwrap(), 3)
    }

    #[test]
    fn p46_a_request_that_cannot_succeed_is_refused_before_anyone_is_told() {
        let primaries = list().primaries().to_vec();
        let refused =
            |strictness| Round::plan(list(), demand(strictness), |it| primaries[..2].contains(&it));
        let too_few = Refusal::TooFewReachable { reachable: 1, needed: 2 };
        assert_eq!(refused(Strictness::Strict).unwrap_err(), too_few);
        let too_few = Refusal::TooFewPrimaries { reachable: 1, needed: 2 };
        assert_eq!(refused(Strictness::Primaries(2)).unwrap_err(), too_few);
        assert!(refused(Strictness::Primaries(1)).is_ok());
    }

    #[test]
    fn the_first_replica_is_the_first_healthy_node_of_the_walk() {
        let walk = [list().primaries(), list().others()].concat();
        for crashed in (0u8..32).filter(|set| set.count_ones() <= 3) {
            let is_down = |node: NodeId| crashed & (1 << (node.0 - 1)) != 0;
            let round = Round::plan(list(), demand(Strictness::Sloppy), is_down).unwrap();
            assert_eq!(Some(&round.first()), walk.iter().find(|node| !is_down(**node)));
        }
    }

    #[test]
    fn p49_a_slow_primary_and_its_substitute_count_for_one_place() {
        let primaries = list().primaries().to_vec();
        let mut round = Round::plan(list(), demand(Strictness::Sloppy), |_| false).unwrap();
        let slow = round.replica(primaries[0]).unwrap();
        let fallback = round.substitute(slow, |node| node == slow.node).unwrap();
        assert_eq!(round.answer(fallback.node), Answer::Counted(Standing::Waiting));
        assert_eq!(round.answer(slow.node), Answer::Counted(Standing::Waiting));
        assert_eq!(round.answer(primaries[1]), Answer::Counted(Standing::Met));
        assert_eq!(round.answer(primaries[1]), Answer::Ignored);
        assert_eq!(round.open_places(), vec![primaries[2]]);
    }

    fn round() -> (Round, Vec<NodeId>) {
        let round = Round::plan(list(), demand(Strictness::Sloppy), |_| false).unwrap();
        (round, list().primaries().to_vec())
    }

    #[test]
    fn exactly_as_many_as_are_needed_are_enough() {
        let primaries = list().primaries().to_vec();
        let plan = |strictness| Round::plan(list(), demand(strictness), |it| it == primaries[0]);
        assert_eq!(plan(Strictness::Strict).unwrap().replicas().count(), 2);
        assert!(plan(Strictness::Primaries(2)).is_ok());
        assert!(plan(Strictness::Primaries(3)).is_err());
    }

    #[test]
    fn all_who_are_asked_are_told_in_the_order_of_the_list_fallbacks_behind_their_primaries() {
        let (mut round, primaries) = round();
        let names = |round: &Round| -> Vec<NodeId> {
            round.replicas().map(|replica| replica.node).collect()
        };
        assert_eq!(names(&round), primaries);
        let silent = round.replica(primaries[1]).unwrap();
        let fallback = round.substitute(silent, |node| node == silent.node).unwrap();
        let all = [primaries[0], primaries[1], fallback.node, primaries[2]];
        assert_eq!(names(&round), all);
        assert_eq!(round.primaries(), primaries);
        assert_eq!(round.replica(NodeId(99)), None);
    }

    #[test]
    fn who_declines_is_neither_silent_nor_counted() {
        let (mut round, primaries) = round();
        let silent = |round: &Round| round.silent().map(|it| it.node).collect::<Vec<_>>();
        round.answer(primaries[0]);
        assert_eq!(round.decline(primaries[0]), None, "it has answered");
        assert_eq!(round.decline(NodeId(99)), None, "it was not asked");
        let declined = round.decline(primaries[1]).unwrap();
        assert_eq!(declined.node, primaries[1]);
        assert_eq!(round.decline(primaries[1]), None, "it has said so");
        assert_eq!(silent(&round), [primaries[2]]);
        assert_eq!(round.declined().collect::<Vec<_>>(), [declined]);
        assert_eq!((round.answers(), round.empty_places()), (1, 0));
        // A node that does not own the key holds no place, though it seems up.
        let fallback = round.substitute(declined, |_| false).unwrap();
        assert_eq!(round.answer(fallback.node), Answer::Counted(Standing::Met));
        assert_eq!(round.open_places(), [primaries[2]]);
    }

    #[test]
    fn a_place_that_is_answered_for_or_held_by_somebody_needs_no_fallback() {
        let (mut round, primaries) = round();
        let slow = round.replica(primaries[0]).unwrap();
        assert_eq!(round.substitute(slow, |_| false), None, "it does not seem down");
        round.answer(primaries[0]);
        assert_eq!(round.substitute(slow, |node| node == slow.node), None, "it has answered");
        let silent = round.replica(primaries[1]).unwrap();
        let first = round.substitute(silent, |node| node == silent.node).unwrap();
        let again = |round: &mut Round, down: &[NodeId]| {
            round.substitute(silent, |node| down.contains(&node)).map(|it| it.node)
        };
        assert_eq!(again(&mut round, &[silent.node]), None, "its fallback holds the place");
        let second = again(&mut round, &[silent.node, first.node]).unwrap();
        assert!(![silent.node, first.node].contains(&second));
        let all: Vec<NodeId> = (1..=5).map(NodeId).collect();
        assert_eq!(again(&mut round, &all), None, "nobody is left");
    }

    #[test]
    fn an_answer_that_nothing_is_there_is_taken_once() {
        let demand = Demand { not_found: NotFound::Waits, ..demand(Strictness::Sloppy) };
        let mut round = Round::plan(list(), demand, |_| false).unwrap();
        let primaries = round.primaries().to_vec();
        assert_eq!(round.answer_nothing(primaries[0]), Answer::Counted(Standing::Waiting));
        assert_eq!(round.answer_nothing(primaries[0]), Answer::Ignored);
        assert_eq!(round.answer_nothing(NodeId(99)), Answer::Ignored);
        assert_eq!((round.answers(), round.empty_places()), (0, 1));
        assert_eq!(round.answer_nothing(primaries[1]), Answer::Counted(Standing::Nothing));
        assert_eq!((round.standing(), round.empty_places()), (Standing::Nothing, 2));
        assert_eq!(round.shortfall(), (0, 2));
    }

    #[test]
    fn a_fallback_without_a_hint_does_not_outrun_the_owners() {
        let primaries = list().primaries().to_vec();
        let one = Demand { needed: 1, ..demand(Strictness::Sloppy) };
        let plan = || Round::plan(list(), one, |node| node == primaries[0]).unwrap();
        let mut round = plan();
        let fallback = round.replicas().next().unwrap().node;
        assert!(!primaries.contains(&fallback));
        assert_eq!(round.answer_nothing(fallback), Answer::Counted(Standing::Waiting));
        assert_eq!(round.answer(primaries[1]), Answer::Counted(Standing::Met));
        // If no other replica answers, this is all that is known.
        let mut round = plan();
        round.answer_nothing(fallback);
        round.wait_no_longer();
        assert_eq!(round.standing(), Standing::Met);
    }

    #[test]
    fn a_strict_request_has_no_fallbacks() {
        let mut round = Round::plan(list(), demand(Strictness::Strict), |_| false).unwrap();
        let silent = round.silent().next().unwrap();
        assert_eq!(round.substitute(silent, |node| node == silent.node), None);
    }
}
