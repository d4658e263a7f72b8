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
mod layout;
mod position;
mod preference;
mod scale;
mod shares;
mod strategy;
#[cfg(test)]
mod tests;
mod walk;

use alloc::vec::Vec;

pub use copy::RingCopy;
pub use layout::Layout;
use layout::Pinned;
pub use position::{Partition, Position, Range};
pub use preference::{PreferenceList, Replica, Role};
#[doc(hidden)]
pub use scale::Scale;
pub use strategy::{BadRing, MAX_RANGES, Member, Strategy};

use crate::id::{Key, NodeId};
use crate::shared::Shared;
use crate::wire::{self, Hash};

/// A position of a node on the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Token {
    at: Position,
    /// The index of the node among the members.
    member: u16,
}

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
    ends: Vec<Position>,
    // Invariant: ascending. Of two tokens at one position, the one of the smaller name comes first.
    tokens: Vec<Token>,
    /// N, if a membership change has set it. Otherwise the configuration of the nodes has it.
    replicas: Option<u8>,
    layout: Shared<Layout>,
    /// Kept under every strategy, so that a return to one token per node restores the positions.
    pinned: Pinned,
    /// Pairs of nodes that have swapped their tokens by a replacement, oldest first.
    swaps: Vec<(NodeId, NodeId)>,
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
        let is_chosen =
            move |token: &&Token| has_tokens && self.pinned.iter().any(|(_, at)| *at == token.at);
        let tokens = self.tokens.iter().filter(is_chosen);
        tokens.map(|token| (token.at, self.members[usize::from(token.member)].node))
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
        (0..self.ends.len()).map(|index| {
            let partition = Partition(index as u16);
            let owner = self.tokens[self.first_token(partition)].member;
            (partition, self.members[usize::from(owner)].node)
        })
    }

    /// Every partition that a node replicates. `usual` is as for [`Ring::preference`].
    pub fn held_by(&self, node: NodeId, usual: u8) -> Vec<Partition> {
        let holds = |it: &Partition| self.preference_of(*it, usual).primaries().contains(&node);
        self.partitions().map(|(partition, _)| partition).filter(holds).collect()
    }

    /// The tokens of a node. With strategy 3 these are the ends of the partitions that it owns.
    pub fn marks_of(&self, node: NodeId) -> impl Iterator<Item = Position> {
        let index = self.index(node);
        let own = move |token: &&Token| index == Some(token.member.into());
        self.tokens.iter().filter(own).map(|token| token.at)
    }

    /// The part of the ring that a node owns, in millionths.
    pub fn share(&self, node: NodeId) -> u32 {
        let owned = self.partitions().filter(|(_, owner)| *owner == node);
        let half: u128 = owned.map(|(partition, _)| self.range(partition).half()).sum();
        (((half >> 64) * 1_000_000) >> 63) as u32
    }

    /// The position at which a partition ends. It belongs to the partition.
    pub fn token(&self, partition: Partition) -> Position {
        self.ends[usize::from(partition.0)]
    }

    /// The positions of a partition.
    pub fn range(&self, partition: Partition) -> Range {
        let index = usize::from(partition.0);
        let before = index.checked_sub(1).unwrap_or(self.ends.len() - 1);
        Range { start: self.ends[before], end: self.ends[index] }
    }

    /// The partition of a position.
    pub fn partition_of(&self, position: Position) -> Partition {
        let index = self.ends.partition_point(|end| *end < position);
        Partition((index % self.ends.len()) as u16)
    }

    /// The index of the first token on the walk for this partition.
    fn first_token(&self, partition: Partition) -> usize {
        let end = self.token(partition);
        self.tokens.partition_point(|token| token.at < end) % self.tokens.len()
    }
}
