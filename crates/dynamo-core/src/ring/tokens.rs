//! Where the tokens of a ring are (paper 4.2, 6.2).
//!
//! Every node makes a ring for every membership change, and most tokens stay where they were. So a
//! ring shares their positions with the ring before it, and only hashes and sorts the new ones.

use alloc::vec;
use alloc::vec::Vec;

use super::{Member, Position, Ring, Strategy};
use crate::shared::Shared;
use crate::work;

/// A position of a node on the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Token {
    /// The index of the node among the members.
    pub member: u16,
    /// The index among that member's positions. With strategy 3, the partition.
    pub number: u16,
}

impl Ring {
    /// The position of a token.
    pub(super) fn at(&self, token: Token) -> Position {
        let positions = self.positions.get(usize::from(token.member));
        positions.map_or(&self.ends[..], |it| it)[usize::from(token.number)]
    }

    /// Sets the partitions and tokens. `owners` are the owners of the partitions in strategy 3.
    /// `previous` only saves work.
    pub(super) fn set_tokens(&mut self, owners: &[u16], previous: Option<&Ring>) {
        self.ends = Vec::new();
        if let Strategy::RandomOwners { partitions, .. } | Strategy::EqualShares { partitions } =
            self.strategy
        {
            // The ring has 2^128 positions, which is too large a number. Q is a power of two, so
            // both can be halved.
            let step = (1u128 << 127) / (u128::from(partitions) / 2);
            let end = |index: u16| Position(step.wrapping_mul(index.into()));
            self.ends = (0..partitions).map(end).collect();
        }
        match self.strategy {
            Strategy::RandomRanges { tokens } | Strategy::RandomOwners { tokens, .. } => {
                self.set_random_tokens(tokens, previous);
            }
            Strategy::EqualShares { .. } => {
                let owned = owners.iter().zip(0..);
                self.tokens = owned.map(|(&member, number)| Token { member, number }).collect();
            }
        }
        // Two tokens at one position end one partition.
        let coincide = |pair: &[Token]| self.at(pair[0]) == self.at(pair[1]);
        if self.ends.is_empty() && self.tokens.windows(2).any(coincide) {
            self.ends = self.tokens.iter().map(|token| self.at(*token)).collect();
            self.ends.dedup();
        }
    }

    /// The work of making this ring from the previous one.
    pub(crate) fn work_since(&self, previous: &Ring) -> u64 {
        let mut new = 0;
        for (member, positions) in self.members.iter().zip(&self.positions) {
            let old = previous.index(member.node).and_then(|it| previous.positions.get(it));
            new += if old.is_some_and(|old| Shared::ptr_eq(old, positions)) {
                0
            } else {
                positions.len()
            };
        }
        let searched = (self.pinned.len() + self.swaps.len()) as u64 * work::ENTRY;
        self.search.0
            + new as u64 * work::NEW_TOKEN
            + self.tokens.len().max(self.ends.len()) as u64 * work::KEPT_TOKEN
            + self.members.len() as u64 * (work::MEMBER + searched)
    }

    fn set_random_tokens(&mut self, each: u16, previous: Option<&Ring>) {
        // The new index of each previous member whose tokens stay.
        let mut kept = vec![None; previous.map_or(0, |ring| ring.members.len())];
        let (mut all, mut added) = (Vec::new(), Vec::new());
        for (member, index) in self.members.iter().zip(0..=u16::MAX) {
            let count = self.token_count(member, each);
            let unchanged = previous.and_then(|ring| {
                let old = ring.index(member.node)?;
                let positions = ring.positions.get(old)?;
                let is_same = positions.len() == count as usize
                    && ring.token_name(member.node) == self.token_name(member.node)
                    && ring.pinned_of(member).eq(self.pinned_of(member));
                is_same.then_some((old, positions))
            });
            if let Some((old, positions)) = unchanged {
                kept[old] = Some(index);
                all.push(positions.clone());
            } else {
                let positions = self.positions_of(member, count);
                let numbered = positions.iter().zip(0..);
                added.extend(numbered.map(|(at, number)| (*at, Token { member: index, number })));
                all.push(Shared::from(positions));
            }
        }
        let mut tokens = Vec::with_capacity(all.iter().map(|it| it.len()).sum());
        self.positions = all;
        added.sort_unstable();
        let mut added = added.into_iter().peekable();
        for old in previous.map_or(&[][..], |ring| &ring.tokens) {
            let Some(member) = kept[usize::from(old.member)] else { continue };
            let token = Token { member, ..*old };
            while let Some(new) = added.peek().filter(|new| **new < (self.at(token), token)) {
                tokens.push(new.1);
                added.next();
            }
            tokens.push(token);
        }
        tokens.extend(added.map(|(_, token)| token));
        self.tokens = tokens;
    }

    /// The number of a member's tokens: T times its weight. A node that lists fewer positions than
    /// others has that many fewer.
    fn token_count(&self, member: &Member, each: u16) -> u32 {
        let fewer = self.layout.fewer_tokens(self.token_name(member.node));
        (u32::from(each) * u32::from(member.weight)).saturating_sub(fewer.into()).max(1)
    }

    fn pinned_of(&self, member: &Member) -> impl Iterator<Item = Position> {
        let name = self.token_name(member.node);
        self.pinned.iter().filter(move |(node, _)| *node == name).map(|(_, at)| *at)
    }

    /// First the pinned positions, then MD5 of the node's ID and a number.
    fn positions_of(&self, member: &Member, count: u32) -> Vec<Position> {
        let (name, mut pinned) = (self.token_name(member.node), self.pinned_of(member));
        let position = |number| pinned.next().unwrap_or_else(|| Position::of_token(name, number));
        (0..count).map(position).collect()
    }
}
