//! What tokens and weights do to the nodes' shares of the ring (4.2).

use dynamo_core::collections::Map;
use dynamo_core::{Change, Member, NodeId, Ring, Strategy};

use super::Rebalance;

/// With this many tokens, shares follow the weights closely.
pub const MANY_TOKENS: u16 = 128;

/// The most tokens that the setup lists for one node.
pub fn most_listed(ring: &Ring) -> usize {
    let of_each_node = ring.layout().tokens.chunk_by(|one, next| one.0 == next.0);
    of_each_node.map(<[_]>::len).max().unwrap_or(0)
}

/// Whether hashing has placed tokens. Chance then decides the shares, so they are the point of the
/// ring, and the stored keys are only a small sample of them.
pub fn has_hashed_tokens(ring: &Ring) -> bool {
    let Strategy::RandomRanges { tokens } = ring.strategy() else { return false };
    usize::from(tokens) > most_listed(ring).max(ring.layout().even.into())
}

/// Rings of this ring's members with one hashed token each, and with virtual nodes.
pub fn alternatives(ring: &Ring) -> Vec<Ring> {
    let with_tokens = |tokens| ring.with_strategy(Strategy::RandomRanges { tokens }).ok();
    [with_one_hashed_token(ring), with_tokens(8), with_tokens(MANY_TOKENS)]
        .into_iter()
        .flatten()
        .collect()
}

/// The member with the highest weight, unless all are equal. Shares are then not meant to be even.
pub fn heaviest(ring: &Ring) -> Option<&Member> {
    let heaviest = ring.members().iter().max_by_key(|member| member.weight)?;
    ring.members().iter().any(|member| member.weight < heaviest.weight).then_some(heaviest)
}

/// A ring of this ring's members without virtual nodes. Dynamo never had evenly spaced tokens, so
/// this is what virtual nodes improve on.
pub fn with_one_hashed_token(ring: &Ring) -> Option<Ring> {
    Ring::new(ring.members(), Strategy::RandomRanges { tokens: 1 }).ok()
}

/// What a node's further tokens have added to its share, in millionths, if that is less than a
/// quarter of what its weight calls for and more tokens would help.
pub fn poor_gain(ring: &Ring, member: &Member) -> Option<u32> {
    let (Strategy::RandomRanges { tokens: ..MANY_TOKENS }, 2..) = (ring.strategy(), member.weight)
    else {
        return None;
    };
    let plain = ring.with_member(Member { weight: 1, ..member.clone() }).ok()?;
    let gain = ring.share(member.node).saturating_sub(plain.share(member.node));
    (4 * gain < fair_share(ring, member.weight) - fair_share(&plain, 1)).then_some(gain)
}

/// The percentage of all keys that each member stores, as their owner or as a further replica. Zones
/// can make it very different from N times its share of the ring.
pub fn stored_shares(ring: &Ring, founding_n: u8) -> Map<NodeId, u32> {
    let mut held: Map<NodeId, Vec<_>> = Map::new();
    let mut primaries = ring.primaries(founding_n);
    for (partition, _) in ring.partitions() {
        for node in primaries.of(partition) {
            held.entry(*node).or_default().push(partition);
        }
    }
    let percent = |partitions| (ring.share_of(partitions) + 5_000) / 10_000;
    held.into_iter().map(|(node, partitions)| (node, percent(partitions))).collect()
}

/// The share that a weight calls for, in millionths.
pub fn fair_share(ring: &Ring, weight: u8) -> u32 {
    let total: u32 = ring.members().iter().map(|member| u32::from(member.weight)).sum();
    1_000_000 * u32::from(weight) / total
}

/// Whose share a change of tokens or of a weight is about.
#[derive(Clone, Copy)]
pub enum Shares<'a> {
    /// All nodes, whose weights are equal.
    All,
    /// A node with another weight.
    Of(&'a Member),
}

impl<'a> Shares<'a> {
    /// Nothing for other changes, and until it is in effect.
    pub fn after(rebalance: &'a Rebalance) -> Option<Self> {
        match &rebalance.change {
            _ if !rebalance.is_done => None,
            Change::Join(member) if member.weight > 1 || rebalance.is_rejoin => {
                Some(Shares::Of(member))
            }
            Change::Strategy(_) => {
                Some(heaviest(&rebalance.rings[1]).map_or(Shares::All, Shares::Of))
            }
            _ => None,
        }
    }
}
