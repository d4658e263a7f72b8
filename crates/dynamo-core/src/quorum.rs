//! Quorums: N, R and W, and the count of the answers to one request (paper 4.5).

use core::fmt;

use serde::{Deserialize, Serialize};
use strum::VariantArray;

use crate::collections::Set;
use crate::id::NodeId;

/// N replicas of every key, R answers to a read, W acknowledgements of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "(u8, u8, u8)", into = "(u8, u8, u8)")]
pub struct Quorum {
    // Invariant: 1 <= r <= n and 1 <= w <= n.
    n: u8,
    r: u8,
    w: u8,
}

/// N is 0, or R or W is not between 1 and N.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{which} is {given}, expected a number from 1 to {most}")]
pub struct BadQuorum {
    /// `n`, `r` or `w`.
    pub which: &'static str,
    /// Its value.
    pub given: u8,
    /// The largest accepted value.
    pub most: u8,
}

impl Quorum {
    /// The paper's usual choice (6): 3, 2, 2.
    pub const USUAL: Quorum = Quorum { n: 3, r: 2, w: 2 };

    /// Accepts the three numbers if R and W are from 1 to N.
    pub fn new(n: u8, r: u8, w: u8) -> Result<Self, BadQuorum> {
        for (which, given, most) in [("n", n, u8::MAX), ("r", r, n), ("w", w, n)] {
            if given == 0 || given > most {
                return Err(BadQuorum { which, given, most });
            }
        }
        Ok(Quorum { n, r, w })
    }

    /// Replicas of every key.
    pub fn n(self) -> u8 {
        self.n
    }

    /// The answers that a read needs.
    pub fn r(self) -> u8 {
        self.r
    }

    /// The acknowledgements that a write needs.
    pub fn w(self) -> u8 {
        self.w
    }
}

impl TryFrom<(u8, u8, u8)> for Quorum {
    type Error = BadQuorum;
    fn try_from((n, r, w): (u8, u8, u8)) -> Result<Self, BadQuorum> {
        Quorum::new(n, r, w)
    }
}

impl From<Quorum> for (u8, u8, u8) {
    fn from(quorum: Quorum) -> Self {
        (quorum.n, quorum.r, quorum.w)
    }
}

/// Whether fallbacks may answer in place of unreachable primaries (4.6).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Strictness {
    /// Sloppy: the first N healthy nodes of the preference list answer.
    Sloppy,
    /// Strict: only the N primaries answer.
    Strict,
    /// Sloppy, but at least this many answers must come from primaries: Riak's PR and PW.
    Primaries(u8),
    /// Only the primaries in the coordinator's zone count: Cassandra's `LOCAL_QUORUM`, with R and W
    /// in place of a majority. Writes still go to all zones.
    Local,
}

impl fmt::Display for Strictness {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Strictness::Sloppy => f.write_str("sloppy"),
            Strictness::Strict => f.write_str("strict"),
            Strictness::Local => f.write_str("local-quorum"),
            Strictness::Primaries(count) => write!(f, "primaries-{count}"),
        }
    }
}

impl Strictness {
    /// How many primaries must answer, if `needed` answers are needed in all.
    pub fn primaries(self, needed: u8) -> u8 {
        match self {
            Strictness::Sloppy => 0,
            Strictness::Strict | Strictness::Local => needed,
            Strictness::Primaries(count) => count,
        }
    }
}

/// What it means for a read that a replica has nothing. The paper does not say.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    VariantArray,
)]
pub enum NotFound {
    /// It counts toward R: Riak's `notfound_ok`.
    #[default]
    Counts,
    /// It does not count. The key is not found once so many replicas have nothing that fewer than R
    /// can have something.
    Waits,
    /// It does not count. The key is not found once a majority of the N replicas has nothing:
    /// Riak's `basic_quorum`.
    Majority,
}

impl fmt::Display for NotFound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            NotFound::Counts => "counts",
            NotFound::Waits => "waits",
            NotFound::Majority => "majority",
        })
    }
}

/// What a request needs to succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Demand {
    /// R or W.
    pub needed: u8,
    /// Whose answers count.
    pub strictness: Strictness,
    /// What the answer of a replica that has nothing means.
    pub not_found: NotFound,
}

/// The state of a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// Too few answers so far.
    Waiting,
    /// Enough places of the preference list have answered.
    Met,
    /// Enough places have nothing: the key is not found.
    Nothing,
    /// The quorum cannot be reached any more, whatever the remaining places answer.
    Impossible,
}

/// A node that answered, and the place of the preference list that it fills. Made from a
/// `Replica`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Responder {
    /// The node that answered.
    pub node: NodeId,
    /// The primary of the place: the node itself, or the one that a fallback replaces.
    pub place: NodeId,
}

/// Counts the answers to one request. An answer counts for a place of the preference list, and a
/// place is named by its primary. So a repeated answer counts once, and so do a primary and its
/// fallback.
#[derive(Clone, Debug)]
pub(crate) struct Tally {
    demand: Demand,
    /// N.
    all: u8,
    places: Set<NodeId>,
    /// The places whose own primaries answered.
    primaries: Set<NodeId>,
    /// The places that have nothing, where that does not count as an answer.
    empty: Set<NodeId>,
    /// The primaries that have nothing, including those whose fallback has something.
    empty_primaries: Set<NodeId>,
}

impl Tally {
    /// Begins a count over `all` places.
    pub(crate) fn new(demand: Demand, all: u8) -> Self {
        Tally {
            demand,
            all,
            places: Set::new(),
            primaries: Set::new(),
            empty: Set::new(),
            empty_primaries: Set::new(),
        }
    }

    /// Counts an answer of a replica that has something.
    pub(crate) fn answered(&mut self, by: impl Into<Responder>) -> Standing {
        let Responder { node, place } = by.into();
        self.count(place, node)
    }

    /// Counts the answer of a replica that has nothing.
    pub(crate) fn answered_nothing(&mut self, by: impl Into<Responder>) -> Standing {
        let Responder { node, place } = by.into();
        self.count_nothing(place, node)
    }

    /// As [`Tally::answered`], which cannot confuse the two arguments.
    pub(crate) fn count(&mut self, place: NodeId, by: NodeId) -> Standing {
        self.places.insert(place);
        self.empty.remove(&place);
        if by == place {
            self.primaries.insert(place);
        }
        self.standing()
    }

    /// As [`Tally::answered_nothing`], which cannot confuse the two arguments.
    pub(crate) fn count_nothing(&mut self, place: NodeId, by: NodeId) -> Standing {
        if self.demand.not_found == NotFound::Counts {
            return self.count(place, by);
        }
        if by == place {
            self.empty_primaries.insert(place);
        }
        if !self.places.contains(&place) {
            self.empty.insert(place);
        }
        self.standing()
    }

    /// The state of the quorum.
    pub(crate) fn standing(&self) -> Standing {
        let Demand { needed, strictness, not_found } = self.demand;
        let (full, empty) = (self.counted(), self.empty.len() as u8);
        let (primaries, own) = (self.primaries.len() as u8, strictness.primaries(needed));
        // With this many empty places, fewer than R can still have something.
        let most_empty = self.all.saturating_sub(needed) + 1;
        let enough = if not_found == NotFound::Majority { self.all / 2 + 1 } else { most_empty };
        let empty_primaries = self.empty_primaries.len() as u8;
        let out_of_reach = empty >= most_empty || self.all.saturating_sub(empty_primaries) < own;
        if full >= needed && primaries >= own {
            Standing::Met
        } else if full == 0 && empty >= enough.max(needed) && empty_primaries >= own {
            Standing::Nothing
        } else if full > 0 && out_of_reach {
            Standing::Impossible
        } else {
            Standing::Waiting
        }
    }

    /// The number of places whose answer counts.
    pub(crate) fn counted(&self) -> u8 {
        self.places.len() as u8
    }

    /// The number of places that have nothing, where that does not count as an answer.
    pub(crate) fn empty(&self) -> u8 {
        self.empty.len() as u8
    }

    /// The unmet condition: the answers so far, and the answers needed.
    pub(crate) fn shortfall(&self) -> (u8, u8) {
        let Demand { needed, strictness, .. } = self.demand;
        if self.counted() < needed {
            return (self.counted(), needed);
        }
        (self.primaries.len() as u8, strictness.primaries(needed))
    }

    /// What the request needs.
    pub(crate) fn demand(&self) -> Demand {
        self.demand
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::format;
    use alloc::vec::Vec;
    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::sample::select;

    #[test]
    fn r_and_w_run_from_1_to_n() {
        assert!(Quorum::new(3, 3, 1).is_ok());
        for (n, r, w, which) in [(3, 0, 2, "r"), (3, 2, 4, "w"), (0, 1, 1, "n"), (1, 2, 1, "r")] {
            assert_eq!(Quorum::new(n, r, w).unwrap_err().which, which);
        }
        let most = Quorum::new(4, 3, 2).unwrap();
        assert_eq!((most.n(), most.r(), most.w()), (4, 3, 2));
        assert_eq!(Quorum::try_from(<(u8, u8, u8)>::from(most)), Ok(most));
        let refused = Quorum::new(3, 4, 2).unwrap_err();
        assert_eq!(format!("{refused}"), "r is 4, expected a number from 1 to 3");
    }

    #[test]
    fn p38_a_repeated_answer_counts_once() {
        let mut tally = tally(2, Strictness::Sloppy, NotFound::Counts);
        assert_eq!(tally.count(NodeId(1), NodeId(1)), Standing::Waiting);
        assert_eq!(tally.count(NodeId(1), NodeId(1)), Standing::Waiting);
        assert_eq!(tally.count(NodeId(2), NodeId(2)), Standing::Met);
    }

    fn tally(needed: u8, strictness: Strictness, not_found: NotFound) -> Tally {
        Tally::new(Demand { needed, strictness, not_found }, 3)
    }

    proptest! {
        #[test]
        fn a_count_stands_where_the_answers_for_its_places_say(
            all in 3u8..6, needed in 1u8..4, own in 0u8..3,
            not_found in select(NotFound::VARIANTS),
            steps in vec((1u16..6, any::<bool>(), any::<bool>()), 0..14),
        ) {
            let demand = Demand { needed, strictness: Strictness::Primaries(own), not_found };
            let mut tally = Tally::new(demand, all);
            let mut answers: Vec<(u16, bool, bool)> = Vec::new();
            for (place, is_own, has_something) in steps {
                let is_repeated = answers.iter().any(|it| (it.0, it.1) == (place, is_own));
                if is_repeated || place > all.into() {
                    continue;
                }
                let by = NodeId(if is_own { place } else { place + 10 });
                let standing = match has_something {
                    true => tally.count(NodeId(place), by),
                    false => tally.count_nothing(NodeId(place), by),
                };
                answers.push((place, is_own, has_something || not_found == NotFound::Counts));
                let places = |with: &dyn Fn(&(u16, bool, bool)) -> bool| {
                    let of = |place: &u16| answers.iter().any(|it| it.0 == *place && with(it));
                    (1..=all.into()).filter(of).count() as u8
                };
                let full = places(&|it| it.2);
                let own_full = places(&|it| it.1 && it.2);
                let own_empty = places(&|it| it.1 && !it.2);
                let empty = places(&|_| true) - full;
                let believed = match not_found {
                    NotFound::Majority => [2, 3, 3][usize::from(all) - 3],
                    NotFound::Waits | NotFound::Counts => all - needed + 1,
                };
                let expected = if full >= needed && own_full >= own {
                    Standing::Met
                } else if full == 0 && empty >= believed && empty >= needed && own_empty >= own {
                    Standing::Nothing
                } else if full > 0 && (all - empty < needed || all - own_empty < own) {
                    Standing::Impossible
                } else {
                    Standing::Waiting
                };
                prop_assert_eq!(standing, expected, "{:?}", answers);
                prop_assert_eq!((tally.counted(), tally.empty()), (full, empty));
                let short = if full < needed { (full, needed) } else { (own_full, own) };
                prop_assert_eq!(tally.shortfall(), short);
            }
        }
    }

    #[test]
    fn a_substitute_fills_a_place_and_is_no_primary() {
        let mut tally = tally(2, Strictness::Primaries(2), NotFound::Counts);
        tally.count(NodeId(1), NodeId(1));
        assert_eq!(tally.count(NodeId(2), NodeId(4)), Standing::Waiting);
        assert_eq!(tally.shortfall(), (1, 2));
        assert_eq!(tally.count(NodeId(2), NodeId(2)), Standing::Met);
    }

    #[test]
    fn p19_nothing_counts_or_waits_or_is_believed_of_a_majority() {
        let after = |not_found, needed: u8, empty: u16| {
            let mut tally = tally(needed, Strictness::Sloppy, not_found);
            let each = (1..=empty).map(|node| tally.count_nothing(NodeId(node), NodeId(node)));
            each.last().unwrap()
        };
        assert_eq!(after(NotFound::Counts, 1, 1), Standing::Met);
        assert_eq!(after(NotFound::Waits, 1, 2), Standing::Waiting);
        assert_eq!(after(NotFound::Waits, 1, 3), Standing::Nothing);
        assert_eq!(after(NotFound::Majority, 1, 1), Standing::Waiting);
        assert_eq!(after(NotFound::Majority, 1, 2), Standing::Nothing);
        assert_eq!(after(NotFound::Majority, 3, 2), Standing::Waiting);
    }

    #[test]
    fn a_read_that_can_no_longer_find_enough_is_known_at_once() {
        let mut tally = tally(2, Strictness::Sloppy, NotFound::Waits);
        tally.count_nothing(NodeId(1), NodeId(1));
        tally.count(NodeId(2), NodeId(2));
        assert_eq!(tally.count_nothing(NodeId(3), NodeId(3)), Standing::Impossible);
        assert_eq!(tally.count(NodeId(3), NodeId(4)), Standing::Met);
    }

    #[test]
    fn a_read_that_lacks_primaries_is_known_to_fail_at_once_whatever_comes_first() {
        for full in 1..=3 {
            let mut tally = tally(1, Strictness::Primaries(2), NotFound::Waits);
            for primary in (1..=3).map(NodeId) {
                match primary == NodeId(full) {
                    true => tally.count(primary, primary),
                    false => tally.count_nothing(primary, primary),
                };
            }
            assert_eq!(tally.standing(), Standing::Impossible, "n{full} has it");
            assert_eq!(tally.shortfall(), (1, 2));
        }
    }

    #[test]
    fn a_fallback_counts_for_the_slot_of_its_primary() {
        let (n1, n2, n4) = (NodeId(1), NodeId(2), NodeId(4));
        let demand =
            Demand { needed: 2, strictness: Strictness::Sloppy, not_found: NotFound::Counts };
        let mut tally = Tally::new(demand, 3);
        assert_eq!(tally.answered(Responder { node: n1, place: n1 }), Standing::Waiting);
        // n4 is the fallback of n2.
        assert_eq!(tally.answered(Responder { node: n4, place: n2 }), Standing::Met);
    }
}
