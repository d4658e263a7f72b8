//! The quorum arithmetic that "Choose N, R and W" and "What can go wrong?" share.

/// More than half of so many replicas.
pub fn majority(replicas: u8) -> u8 {
    replicas / 2 + 1
}

/// The quorums of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorums {
    /// The replicas whose responses count.
    pub n: u8,
    /// The responses that a get waits for.
    pub r: u8,
    /// The acknowledgements that a put waits for.
    pub w: u8,
    /// The other nodes that can count in place of a replica. A strict quorum has none.
    pub fallbacks: u8,
}

/// What it takes for a get to miss a confirmed put.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Staleness {
    /// R + W ≤ N: the get can ask only replicas that the write has not reached.
    SlowMessages,
    /// With fallbacks, there are enough nodes for two separate quorums.
    Fallbacks,
    /// The quorums share a node, but it can be a fallback that hands off its hint during the get.
    Handoff,
    /// Every get hears from a replica that confirmed the put.
    Never,
}

impl Quorums {
    /// How many replicas that confirmed a put every get hears from. A fallback weakens both quorums:
    /// it can confirm the put, hand off its hint, and then reply to the get without it.
    pub(crate) fn overlap(self) -> u8 {
        (self.r + self.w).saturating_sub(self.n + 2 * self.fallbacks)
    }

    /// What a stale read takes, if no disk is lost.
    pub fn staleness(self) -> Staleness {
        match self.r + self.w {
            _ if self.overlap() > 0 => Staleness::Never,
            both if both <= self.n => Staleness::SlowMessages,
            both if both <= self.candidates() => Staleness::Fallbacks,
            _ => Staleness::Handoff,
        }
    }

    /// The nodes that can be part of a quorum.
    pub fn candidates(self) -> u8 {
        self.n + self.fallbacks
    }

    /// The fewest lost disks that lose a confirmed write.
    pub(crate) fn disks_to_lose(self) -> u8 {
        self.w
    }

    /// The fewest nodes down that leave too few for a quorum of this size.
    pub(crate) fn nodes_to_block(self, quorum: u8) -> u8 {
        (self.candidates() + 1).saturating_sub(quorum)
    }
}
