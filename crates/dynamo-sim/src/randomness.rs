//! Randomness, hashed from the seed and the name of what happens, not drawn from a shared stream. So a line
//! that is removed from a run changes the chance of nothing else.

use dynamo_core::wire;
use serde::{Deserialize, Serialize};

/// The root of all chance of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seed(pub u64);

impl Seed {
    /// The number for this purpose and name.
    #[inline]
    pub fn draw<T: Serialize + ?Sized>(self, purpose: &'static str, name: &T) -> RandomBits {
        RandomBits(wire::hash(&(self.0, purpose, name)).0)
    }
}

/// A drawn number, from which more can be made for the same event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RandomBits(u64);

impl RandomBits {
    /// 64 random bits.
    pub fn bits(self) -> u64 {
        self.0
    }

    /// The next number for the same event (splitmix64).
    pub fn next(self) -> RandomBits {
        RandomBits(mix(self.0.wrapping_add(0x9e37_79b9_7f4a_7c15)))
    }

    /// A further number for the same event, independent of those that [`RandomBits::next`] gives.
    pub fn aside(self) -> RandomBits {
        RandomBits(mix(!self.0))
    }

    /// A number below `bound`, or 0 if the bound is 0.
    pub fn below(self, bound: u64) -> u64 {
        ((u128::from(self.0) * u128::from(bound)) >> 64) as u64
    }

    /// A fraction between 0 and 1, never either.
    pub(crate) fn fraction(self) -> f64 {
        ((self.0 >> 12) as f64 + 0.5) / (1u64 << 52) as f64
    }
}

fn mix(mut z: u64) -> u64 {
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
