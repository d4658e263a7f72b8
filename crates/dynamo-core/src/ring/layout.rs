//! Textbook rings: token and key positions that are chosen instead of hashed, and display names.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::{Member, Position, Range};
use crate::collections::Set;
use crate::id::{Key, NodeId};

/// Ranges whose sizes differ by less than this are equal but for rounding.
const ROUNDING: u128 = 1 << 70;

/// Chosen positions and names. The default chooses nothing: every position is an MD5 hash.
///
/// Chosen token positions replace a node's first hashed tokens in strategies 1 and 2. If any are
/// chosen, a member without one splits the largest range.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Layout {
    /// Whether founding member i of S is at i/S of the ring.
    pub even: bool,
    /// The number of positions that `tokens` and `keys` count in; 100 if none.
    pub scale: Option<u32>,
    /// Token positions, including those of nodes that join later.
    pub tokens: Vec<(NodeId, u32)>,
    /// Key positions. Other keys are hashed.
    pub keys: Vec<(Key, u32)>,
    /// The display names of n1, n2, ...
    pub names: Vec<String>,
}

/// The tokens of a ring's members that are not hashed.
pub(super) type Pinned = Vec<(NodeId, Position)>;

impl Layout {
    /// The number of positions on the scale.
    pub fn size(&self) -> u32 {
        self.scale.unwrap_or(100)
    }

    /// Whether token positions are chosen.
    pub fn places_tokens(&self) -> bool {
        self.even || !self.tokens.is_empty()
    }

    /// The display name of a node, or else its ID, such as `n3`.
    pub fn name(&self, node: NodeId) -> String {
        let name = self.names.get(usize::from(node.0).wrapping_sub(1));
        name.cloned().unwrap_or_else(|| node.to_string())
    }

    /// The position of a key: the chosen one, or else its hash.
    pub fn position(&self, key: &Key) -> Position {
        match self.keys.iter().find(|(it, _)| it == key) {
            Some((_, at)) => self.at(*at),
            None => Position::of(key),
        }
    }

    pub(super) fn uses_scale(&self) -> bool {
        self.scale.is_some() || !self.tokens.is_empty() || !self.keys.is_empty()
    }

    fn at(&self, at: u32) -> Position {
        Position::from_scale(at, self.size())
    }

    /// The pinned tokens of these members. Members of the previous ring keep theirs.
    pub(super) fn pin(&self, members: &[Member], previous: &Pinned) -> Pinned {
        let mut pinned = Pinned::new();
        if !self.places_tokens() {
            return pinned;
        }
        let mut unplaced = Vec::new();
        for (number, &Member { node, .. }) in (1..).zip(members) {
            let before = pinned.len();
            for (_, at) in self.tokens.iter().filter(|(it, _)| *it == node) {
                pinned.push((node, self.at(*at)));
            }
            match previous.iter().find(|(it, _)| *it == node) {
                _ if pinned.len() > before => {}
                Some(kept) => pinned.push(*kept),
                None if self.even && previous.is_empty() => {
                    pinned.push((node, Position::from_scale(number, members.len() as u32)));
                }
                None => unplaced.push(node),
            }
        }
        for node in unplaced {
            pinned.push((node, self.split(largest_range(&pinned))));
        }
        pinned
    }

    /// The middle of a range: a whole number on the scale if one is free there, and never the
    /// position of a node that may join later.
    fn split(&self, range: Range) -> Position {
        let middle = Position(range.start.0.wrapping_add(range.half()));
        if !self.uses_scale() {
            return middle;
        }
        let whole = Position(middle.0.wrapping_sub(ROUNDING)).on_scale(self.size());
        let is_free = |at: &Position| {
            let is_reserved = self.tokens.iter().any(|(_, it)| self.at(*it) == *at);
            range.contains(*at) && *at != range.end && !is_reserved
        };
        let near = [whole, whole + 1].map(|at| self.at(at));
        // Positions on the scale are even, so an odd one is free.
        near.into_iter().find(is_free).unwrap_or(Position(middle.0 | 1))
    }
}

/// The largest range between tokens; of several, the first that starts clockwise from 0.
fn largest_range(pinned: &Pinned) -> Range {
    let tokens: Set<Position> = pinned.iter().map(|(_, at)| *at).collect();
    let ends = tokens.iter().skip(1).chain(tokens.iter());
    let ranges = tokens.iter().zip(ends).map(|(start, end)| Range { start: *start, end: *end });
    ranges
        .reduce(|most, it| if it.half() > most.half() + ROUNDING { it } else { most })
        .unwrap_or(Range { start: Position(0), end: Position(0) })
}
