//! Preference lists: the walk clockwise from a key, spread over zones (paper 4.3, 4.6).

use alloc::vec;
use alloc::vec::Vec;

use smallvec::SmallVec;

use super::{Partition, Position, PreferenceList, Ring, Token};
use crate::id::{Key, NodeId};

impl Ring {
    /// Every member once, at its first token on the walk clockwise from the end of the partition.
    fn walk(&self, partition: Partition) -> impl Iterator<Item = Token> {
        let (before, after) = self.tokens.split_at(self.first_token(partition));
        // Every request walks the ring, so usual cluster sizes avoid an allocation.
        let mut is_met = SmallVec::<bool, 64>::new();
        is_met.resize(self.members.len(), false);
        let tokens = after.iter().chain(before).copied();
        tokens
            .filter(move |token| !core::mem::replace(&mut is_met[usize::from(token.member)], true))
            .take(self.members.len())
    }

    fn node_of(&self, token: Token) -> NodeId {
        self.members[usize::from(token.member)].node
    }

    fn has_one_zone(&self) -> bool {
        self.zones.iter().all(|zone| *zone == 0)
    }

    /// Whether a node is a primary of a key. `usual` is as for [`Ring::preference`].
    pub(crate) fn is_primary(&self, node: NodeId, key: &Key, usual: u8) -> bool {
        if !self.has_one_zone() {
            return self.preference(key, usual).primaries().contains(&node);
        }
        self.met_from(key).take(self.replicas(usual).into()).any(|(_, met)| met == node)
    }

    /// The first token of each node on the walk from a key, in order.
    pub fn met_from(&self, key: &Key) -> impl Iterator<Item = (Position, NodeId)> {
        let walk = self.walk(self.partition_of(self.position(key)));
        walk.map(|token| (self.at(token), self.node_of(token)))
    }

    /// The preference list of a key: the distinct nodes on the walk clockwise from it (4.3). Its
    /// first N are the primaries. The list does not depend on which nodes are up (INV-L2).
    ///
    /// `usual` is the N of the nodes' configuration. It counts only until a membership change has
    /// set another ([`Ring::replicas`]). [`Ring::preference_with`] uses the N that it is given.
    ///
    /// ```
    /// use dynamo_core::{Key, Member, NodeId, Ring, Strategy};
    ///
    /// let members: Vec<Member> = (1..=5).map(|node| NodeId(node).into()).collect();
    /// let ring = Ring::new(&members, Strategy::EqualShares { partitions: 64 })?;
    /// let key = Key::new("cart")?;
    /// assert_eq!(ring.preference(&key, 3).primaries().len(), 3);
    ///
    /// let changed = ring.with_replicas(2);
    /// assert_eq!(changed.preference(&key, 3).primaries().len(), 2);
    /// assert_eq!(changed.preference_with(&key, 3).primaries().len(), 3);
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn preference(&self, key: &Key, usual: u8) -> PreferenceList {
        self.preference_with(key, self.replicas(usual))
    }

    /// The preference list of a key with exactly this N, or with all members if there are fewer.
    pub fn preference_with(&self, key: &Key, n: u8) -> PreferenceList {
        self.list(self.partition_of(self.position(key)), n)
    }

    /// The preference list of all keys of a partition. `usual` is as for [`Ring::preference`].
    pub fn preference_of(&self, partition: Partition, usual: u8) -> PreferenceList {
        self.list(partition, self.replicas(usual))
    }

    /// The primaries are spread over the zones (4.6). They are chosen in rounds: each round takes
    /// from every zone the next node on the walk, until there are N. With one zone these are the
    /// first N nodes.
    fn list(&self, partition: Partition, n: u8) -> PreferenceList {
        let mut nodes = Vec::with_capacity(self.members.len());
        if self.has_one_zone() {
            nodes.extend(self.walk(partition).map(|token| self.node_of(token)));
        } else {
            let walk: Vec<Token> = self.walk(partition).collect();
            let is_primary = self.spread(&walk, n.into());
            for wanted in [true, false] {
                let of = walk.iter().zip(&is_primary).filter(|(_, it)| **it == wanted);
                nodes.extend(of.map(|(token, _)| self.node_of(*token)));
            }
        }
        let primaries = nodes.len().min(n.into());
        PreferenceList::new(nodes, primaries)
    }

    /// Which nodes of the walk are primaries.
    fn spread(&self, walk: &[Token], wanted: usize) -> Vec<bool> {
        let mut of_zone = vec![0; self.members.len()];
        let round_of = |token: &Token| {
            let met = &mut of_zone[usize::from(self.zones[usize::from(token.member)])];
            *met += 1;
            *met
        };
        let rounds: Vec<usize> = walk.iter().map(round_of).collect();
        let mut is_primary = vec![false; walk.len()];
        let mut left = wanted;
        for round in 1..=walk.len().min(wanted) {
            for (own_round, is_primary) in rounds.iter().zip(&mut is_primary) {
                if left > 0 && *own_round == round {
                    *is_primary = true;
                    left -= 1;
                }
            }
        }
        is_primary
    }
}
