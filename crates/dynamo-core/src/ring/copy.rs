//! A ring in a message.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::encoded_layout::{EncodedLayout, Wide};
use super::{BadRing, Layout, Member, Ring, Strategy};
use crate::shared::Shared;
use crate::wire;

/// The data from which a ring can be rebuilt. The owners of strategy 3 are part of it, since they
/// depend on earlier rings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RingCopy {
    /// The epoch of the ring.
    pub epoch: u32,
    /// The partitioning strategy.
    pub strategy: Strategy,
    /// Sorted by name.
    pub members: Vec<Member>,
    /// With strategy 3, the owner of each partition, as an index into the members. A ring with a
    /// [`Layout`] appends its bytes, so other rings keep their released encoding.
    pub owners: Vec<u16>,
    /// N, if a membership change has set it.
    pub replicas: Option<u8>,
}

impl RingCopy {
    /// Copies a ring.
    pub fn of(ring: &Ring) -> Self {
        let mut owners = match ring.strategy {
            Strategy::EqualShares { .. } => ring.tokens.iter().map(|token| token.member).collect(),
            _ => Vec::new(),
        };
        owners.extend(ring.encoded_layout());
        let (epoch, strategy) = (ring.epoch, ring.strategy);
        let (members, replicas) = (ring.members.clone(), ring.replicas);
        RingCopy { epoch, strategy, members, owners, replicas }
    }
}

impl Ring {
    /// The bytes of the layout, the pinned tokens and the swaps; none if all are default.
    pub(super) fn encoded_layout(&self) -> Vec<u16> {
        if *self.layout == Layout::default() && self.swaps.is_empty() {
            return Vec::new();
        }
        let EncodedLayout { even, scale, tokens, keys, names, wide } =
            Layout::clone(&self.layout).into();
        let mut bytes = wire::bytes(&(even, scale, tokens, keys, names, &self.pinned, &self.swaps));
        // Left out if possible, so that released scripts keep their traces.
        if wide != Wide::default() {
            bytes.extend(wire::bytes(&wide));
        }
        bytes.into_iter().map(u16::from).collect()
    }
}

impl TryFrom<RingCopy> for Ring {
    type Error = BadRing;

    fn try_from(copy: RingCopy) -> Result<Ring, BadRing> {
        Ring::from_copy(copy, None)
    }
}

impl Ring {
    /// The ring of a copy. A similar ring saves work.
    pub(crate) fn from_copy(copy: RingCopy, similar: Option<&Ring>) -> Result<Ring, BadRing> {
        let RingCopy { epoch, strategy, members, owners, replicas } = copy;
        let mut ring = Ring::without_tokens(&members, strategy, epoch)?;
        ring.replicas = replicas;
        let partitions = match strategy {
            Strategy::EqualShares { partitions } => usize::from(partitions),
            _ => 0,
        };
        let known = |owner: &u16| usize::from(*owner) < ring.members.len();
        let (owners, layout) = owners.split_at_checked(partitions).ok_or(BadRing::Nobody)?;
        if !owners.iter().all(known) {
            return Err(BadRing::Nobody);
        }
        if !layout.is_empty() {
            let mut bytes: Vec<u8> = layout.iter().map(|byte| *byte as u8).collect();
            // This is read only if the copy has none of its own.
            bytes.extend(wire::bytes(&Wide::default()));
            let (even, scale, tokens, keys, names, pinned, swaps, wide) =
                wire::read(&bytes).ok_or(BadRing::Nobody)?;
            let layout = Layout::from(EncodedLayout { even, scale, tokens, keys, names, wide });
            (ring.layout, ring.pinned, ring.swaps) = (Shared::new(layout), pinned, swaps);
        }
        ring.set_tokens(owners, similar);
        Ok(ring)
    }
}
