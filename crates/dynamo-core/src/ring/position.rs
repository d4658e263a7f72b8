//! Positions on the ring and the ranges between them (paper 4.2).

use alloc::format;
use core::fmt;

use md5::{Digest, Md5};
use serde::{Deserialize, Serialize};

use crate::id::{Key, NodeId};

/// A position on the ring: 128 bits, wrapping around.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position(pub u128);

impl Position {
    /// The hash of a key: MD5 of its bytes, most significant byte first (4.2).
    /// [`Ring::position`](super::Ring::position) also respects chosen positions.
    pub fn of(key: &Key) -> Self {
        Position::of_text(key.as_str())
    }

    /// Position `at` of a ring with the positions 0 to `scale - 1`.
    pub fn from_scale(at: u32, scale: u32) -> Self {
        Position(((u128::from(at) << 64) / u128::from(scale.max(1))) << 64)
    }

    /// This position on a scale from 0 to `scale - 1`. It is rounded up, so a key just past the
    /// token at 45 reads 46 and the numbers still tell its owner.
    pub fn on_scale(self, scale: u32) -> u32 {
        ((self.0 >> 64) * u128::from(scale)).div_ceil(1 << 64) as u32 % scale.max(1)
    }

    /// The token of a node with this number, from 0.
    pub(super) fn of_token(node: NodeId, number: u32) -> Self {
        Position::of_text(&format!("{node}.{number}"))
    }

    fn of_text(text: &str) -> Self {
        Position(u128::from_be_bytes(Md5::digest(text.as_bytes()).into()))
    }
}

impl fmt::Display for Position {
    /// The first 32 bits.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:08x}", (self.0 >> 96) as u32)
    }
}

/// The number of a partition, clockwise. The last position of the ring is in partition 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Partition(pub u16);

/// The positions after `start` up to and including `end`, clockwise. If both are equal, it is the
/// whole ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Range {
    /// The end of the range before.
    pub start: Position,
    /// The last position.
    pub end: Position,
}

impl Range {
    /// Whether the position is in the range.
    pub fn contains(&self, position: Position) -> bool {
        let behind = |it: Position| it.0.wrapping_sub(self.start.0).wrapping_sub(1);
        behind(position) <= behind(self.end)
    }

    /// Half the number of its positions, rounded up. The number of all, 2^128, does not fit.
    pub(super) fn half(&self) -> u128 {
        (self.end.0.wrapping_sub(self.start.0).wrapping_sub(1) >> 1) + 1
    }
}
