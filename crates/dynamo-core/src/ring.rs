//! Which nodes replicate a key: the ring, its partitions and preference lists (paper 4.2, 4.3, 6.2).
//!
//! A ring has partitions and tokens. A token is the position of a node. The walk for a key begins
//! at the end of its partition and goes clockwise from token to token. The three strategies of 6.2
//! differ only in where partitions end and where tokens are:
//!
//! | strategy | partitions end at | tokens |
//! |---|---|---|
//! | 1 | the tokens | T random ones for each node |
//! | 2 | Q equal steps | T random ones for each node |
//! | 3 | Q equal steps | one at the end of each partition, evenly shared |
//!
//! A partition is (previous end, end], so a key exactly at an end belongs to it. A [`Layout`]
//! replaces hashed positions with chosen ones.

mod build;
mod copy;
mod encoded_layout;
mod layout;
mod position;
mod preference;
mod primaries;
mod scale;
mod shares;
mod strategy;
#[cfg(test)]
mod tests;
mod tokens;
mod walk;

use alloc::vec::Vec;

pub use copy::RingCopy;
use layout::Pinned;
pub use layout::{Layout, ScaleSetting};
pub use position::{Partition, Position, Range};
pub use preference::{PreferenceList, Replica, Role};
use scale::Scale;
pub use strategy::{BadRing, Member, Strategy};
use tokens::Token;

use crate::id::{Key, NodeId};
use crate::shared::Shared;
use crate::wire::{self, Hash};
use crate::work::Spent;

/// The nodes and what each owns. A ring never changes; a membership change makes the next one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ring {
    epoch: u32,
    strategy: Strategy,
    /// Sorted by name.
    members: Vec<Member>,
    /// The zone of each member, numbered in the order in which members first name them.
    zones: Vec<u16>,
    // Invariant: ascending and distinct, so the partitions between them cover the ring (INV-P1).
    // Empty if every token ends one partition.
    ends: Vec<Position>,
    /// The positions of each member's tokens, unless the strategy is 3. Successive rings share them.
    positions: Vec<Shared<[Position]>>,
    // Invariant: ascending. Of two tokens at one position, the one of the smaller name comes first.
    tokens: Vec<Token>,
    /// N, if a membership change has set it. Otherwise the configuration of the nodes has it.
    replicas: Option<u8>,
    layout: Shared<Layout>,
    /// Kept under every strategy, so that a return to one token per node restores the positions.
    pinned: Pinned,
    /// Pairs of nodes that have swapped their tokens by a replacement, oldest first.
    swaps: Vec<(NodeId, NodeId)>,
    /// The work of choosing the owners in strategy 3.
    search: Spent,
}

impl Ring {
    /// The chosen positions and display names. All rings of a cluster share them.
    pub fn layout(&self) -> &Shared<Layout> {
        &self.layout
    }

    /// The position of a key: the chosen one, or else its hash.
    pub fn position(&self, key: &Key) -> Position {
        self.layout.position(key)
    }

    /// Whether the position of a key was chosen instead of hashed.
    pub fn is_key_placed(&self, key: &Key) -> bool {
        self.layout.keys.iter().any(|(it, _)| it == key)
    }

    /// The number of a position as the script writes them, if the layout uses a scale.
    #[doc(hidden)]
    pub fn number(&self, position: Position) -> Option<i64> {
        self.layout.uses_scale().then(|| self.layout.bounds().number(position))
    }

    /// The tokens that are not hashed, with their nodes.
    #[doc(hidden)]
    pub fn chosen_tokens(&self) -> impl Iterator<Item = (Position, NodeId)> {
        let has_tokens = !matches!(self.strategy, Strategy::EqualShares { .. });
        let is_chosen = move |token: &&Token| {
            has_tokens && self.pinned.iter().any(|(_, at)| *at == self.at(**token))
        };
        let tokens = self.tokens.iter().filter(is_chosen);
        tokens.map(|token| (self.at(*token), self.members[usize::from(token.member)].node))
    }

    /// The scale for [`Position::on_scale`], if the layout uses one: 100 means 0 to 99.
    pub fn scale(&self) -> Option<u32> {
        self.layout.uses_scale().then(|| self.layout.size())
    }

    /// N: as a membership change has set it, or else `usual`, the N of the configuration.
    pub fn replicas(&self, usual: u8) -> u8 {
        self.replicas.unwrap_or(usual)
    }

    fn index(&self, node: NodeId) -> Option<usize> {
        self.members.binary_search_by_key(&node, |member| member.node).ok()
    }

    /// The number of membership changes since the first ring.
    pub fn epoch(&self) -> u32 {
        self.epoch
    }

    /// A hash of everything that decides which nodes replicate a key.
    pub fn fingerprint(&self) -> Hash {
        let owners = self.tokens.iter().map(|token| token.member);
        let mut owners: Vec<u16> = owners.collect();
        owners.extend(self.encoded_layout());
        match self.replicas {
            None => wire::hash(&(self.strategy, &self.members, owners)),
            Some(n) => wire::hash(&(self.strategy, &self.members, owners, n)),
        }
    }

    /// The partitioning strategy.
    pub fn strategy(&self) -> Strategy {
        self.strategy
    }

    /// Every member, sorted by name.
    pub fn members(&self) -> &[Member] {
        &self.members
    }

    /// The member with this name.
    pub fn member(&self, node: NodeId) -> Option<&Member> {
        self.index(node).map(|index| &self.members[index])
    }

    /// Every partition with its owner, the first node of its walk, clockwise.
    pub fn partitions(&self) -> impl ExactSizeIterator<Item = (Partition, NodeId)> {
        (0..self.partition_count()).map(|index| {
            let partition = Partition(index as u16);
            let owner = self.tokens[self.first_token(partition)].member;
            (partition, self.members[usize::from(owner)].node)
        })
    }

    /// Every partition that a node replicates. `usual` is as for [`Ring::preference`].
    pub fn held_by(&self, node: NodeId, usual: u8) -> Vec<Partition> {
        let mut primaries = self.primaries(usual);
        let holds = |it: &Partition| primaries.of(*it).contains(&node);
        self.partitions().map(|(partition, _)| partition).filter(holds).collect()
    }

    /// The tokens of a node. With strategy 3 these are the ends of the partitions that it owns.
    pub fn marks_of(&self, node: NodeId) -> impl Iterator<Item = Position> {
        let index = self.index(node);
        let own = move |token: &&Token| index == Some(token.member.into());
        self.tokens.iter().filter(own).map(|token| self.at(*token))
    }

    /// The part of the ring that a node owns, in millionths.
    pub fn share(&self, node: NodeId) -> u32 {
        let owned = self.partitions().filter(|(_, owner)| *owner == node);
        self.share_of(owned.map(|(partition, _)| partition))
    }

    /// The share of the ring that these partitions cover, in millionths.
    #[doc(hidden)]
    pub fn share_of(&self, partitions: impl IntoIterator<Item = Partition>) -> u32 {
        let half: u128 = partitions.into_iter().map(|partition| self.range(partition).half()).sum();
        (((half >> 64) * 1_000_000) >> 63) as u32
    }

    /// The position at which a partition ends. It belongs to the partition.
    pub fn token(&self, partition: Partition) -> Position {
        let index = usize::from(partition.0);
        if self.ends.is_empty() { self.at(self.tokens[index]) } else { self.ends[index] }
    }

    fn partition_count(&self) -> usize {
        if self.ends.is_empty() { self.tokens.len() } else { self.ends.len() }
    }

    /// The positions of a partition.
    pub fn range(&self, partition: Partition) -> Range {
        let before = partition.0.checked_sub(1).unwrap_or((self.partition_count() - 1) as u16);
        Range { start: self.token(Partition(before)), end: self.token(partition) }
    }

    /// The partition of a position.
    pub fn partition_of(&self, position: Position) -> Partition {
        let index = match self.ends.is_empty() {
            true => self.tokens.partition_point(|token| self.at(*token) < position),
            false => self.ends.partition_point(|end| *end < position),
        };
        Partition((index % self.partition_count()) as u16)
    }

    /// The index of the first token on the walk for this partition.
    fn first_token(&self, partition: Partition) -> usize {
        if self.ends.is_empty() || self.positions.is_empty() {
            return partition.0.into();
        }
        let end = self.token(partition);
        self.tokens.partition_point(|token| self.at(*token) < end) % self.tokens.len()
    }
}
