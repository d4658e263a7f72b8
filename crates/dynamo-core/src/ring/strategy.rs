//! The members of a ring and its partitioning strategy (paper 6.2).

use core::fmt;

use serde::{Deserialize, Serialize};

use crate::id::{NodeId, Zone};

/// A member of a ring.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Member {
    /// The node.
    pub node: NodeId,
    /// The node's share: weight 2 takes twice as much as weight 1 (4.2, 6.2: "the heterogeneity in
    /// the physical infrastructure"). At least 1.
    pub weight: u8,
    /// The node's zone (4.6).
    pub zone: Zone,
}

impl From<NodeId> for Member {
    /// A member of weight 1 in the default zone.
    fn from(node: NodeId) -> Self {
        Member { node, weight: 1, zone: Zone::default() }
    }
}

/// The partitioning strategy (6.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Strategy {
    /// Strategy 1: T random tokens for each node, and a partition ends at each token.
    RandomRanges {
        /// T, for each unit of weight.
        tokens: u16,
    },
    /// Strategy 2: T random tokens for each node, and Q equal partitions.
    RandomOwners {
        /// T, for each unit of weight.
        tokens: u16,
        /// Q.
        partitions: u16,
    },
    /// Strategy 3: Q equal partitions, Q/S of them for each of S nodes.
    EqualShares {
        /// Q.
        partitions: u16,
    },
}

/// The most partitions, and the most tokens of all nodes together.
const MAX_RANGES: u32 = 32_768;

/// Why a ring is not possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadRing {
    /// Q is not a power of two from 2 to `MAX_RANGES`.
    #[error("{0} partitions, expected a power of two from 2 to {MAX_RANGES}")]
    Partitions(u16),
    /// There are no members.
    #[error("no node, expected at least one")]
    Nobody,
    /// This member has weight 0.
    #[error("{0} has weight 0, expected at least 1")]
    Weightless(NodeId),
    /// This node is not a member.
    #[error("{0} is no member of the ring")]
    NoMember(NodeId),
    /// There are no tokens, or more than `MAX_RANGES` in all.
    #[error("{0} tokens of all nodes together, expected from 1 to {MAX_RANGES}")]
    Tokens(u32),
    /// Strategy 3 needs at least one partition for each unit of weight.
    #[error("{partitions} partitions, expected at least the sum of weights, {weights}")]
    TooFewPartitions {
        /// Q.
        partitions: u16,
        /// The sum of the weights.
        weights: u32,
    },
}

impl fmt::Display for Strategy {
    /// As in scripts: `2 tokens=16 partitions=64`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Strategy::RandomRanges { tokens } => write!(f, "1 tokens={tokens}"),
            Strategy::RandomOwners { tokens, partitions } => {
                write!(f, "2 tokens={tokens} partitions={partitions}")
            }
            Strategy::EqualShares { partitions } => write!(f, "3 partitions={partitions}"),
        }
    }
}

impl Strategy {
    /// Checks whether the strategy works for nodes with this total weight.
    pub fn judge(self, weights: u32) -> Result<(), BadRing> {
        let is_count = |q: u16| q.is_power_of_two() && q >= 2;
        match self {
            Strategy::RandomOwners { partitions, .. } | Strategy::EqualShares { partitions }
                if !is_count(partitions) =>
            {
                return Err(BadRing::Partitions(partitions));
            }
            _ => {}
        }
        match self {
            Strategy::RandomRanges { tokens } | Strategy::RandomOwners { tokens, .. } => {
                let all = weights.saturating_mul(tokens.into());
                if (1..=MAX_RANGES).contains(&all) { Ok(()) } else { Err(BadRing::Tokens(all)) }
            }
            Strategy::EqualShares { partitions } if weights > partitions.into() => {
                Err(BadRing::TooFewPartitions { partitions, weights })
            }
            Strategy::EqualShares { .. } => Ok(()),
        }
    }
}
