//! Textbook rings: token and key positions that are chosen instead of hashed, and display names.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::encoded_layout::EncodedLayout;
use super::{Member, Position, Range, Scale};
use crate::collections::Set;
use crate::id::{Key, NodeId};

/// Ranges whose sizes differ by less than this are equal but for rounding.
const ROUNDING: u128 = 1 << 70;

/// Chosen positions and names. The default chooses nothing: every position is an MD5 hash.
///
/// Chosen token positions replace a node's first hashed tokens in strategies 1 and 2. If any are
/// chosen, a member without one splits the largest range.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "EncodedLayout", into = "EncodedLayout")]
pub struct Layout {
    /// Whether the S initial members are evenly spaced: member i, counted from 1, is at i/S of the
    /// ring, so the last one is at 0. A member that is listed in `tokens` uses those instead.
    pub even: bool,
    /// The numbers in which positions are written.
    pub scale: ScaleSetting,
    /// One (node, position on the scale) pair per chosen token, including those of nodes that join
    /// later. The pairs of one node are adjacent.
    pub tokens: Vec<(NodeId, i64)>,
    /// One (key, position on the scale) pair per chosen key. Other keys are hashed.
    pub keys: Vec<(Key, i64)>,
    /// The display names of n1, n2 and so on, in that order. Further nodes are shown by their IDs.
    pub names: Vec<String>,
}

/// How a script gives the scale of a ring.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ScaleSetting {
    /// 0 to 99, or a range that contains all chosen positions.
    #[default]
    Auto,
    /// The number of positions: 360 means 0 to 359, clockwise from the top.
    Size(u32),
    /// The lowest and the highest position, as in `-8..7`.
    Range(i64, i64),
}

/// The tokens of a ring's members that are not hashed.
pub(super) type Pinned = Vec<(NodeId, Position)>;

impl Layout {
    /// The number of positions on the scale.
    pub fn size(&self) -> u32 {
        self.bounds().size().try_into().unwrap_or(u32::MAX)
    }

    /// The scale: the given one, or else one that contains all chosen positions.
    pub fn bounds(&self) -> Scale {
        self.given_bounds().unwrap_or_else(|| Scale::containing(self.numbers()))
    }

    /// The scale, unless it follows from the positions.
    pub fn given_bounds(&self) -> Option<Scale> {
        match self.scale {
            ScaleSetting::Auto => None,
            ScaleSetting::Size(size) => Some(Scale { first: 0, last: i64::from(size.max(1)) - 1 }),
            ScaleSetting::Range(first, last) => Some(Scale { first, last }),
        }
    }

    /// All chosen positions as they were written: those of tokens, then those of keys.
    pub fn numbers(&self) -> impl Iterator<Item = i64> {
        let tokens = self.tokens.iter().map(|(_, at)| *at);
        tokens.chain(self.keys.iter().map(|(_, at)| *at))
    }

    /// The length of the longest list of token positions; at least 1.
    pub fn most_tokens(&self) -> u16 {
        let lists = self.tokens.chunk_by(|a, b| a.0 == b.0);
        lists.map(|list| list.len() as u16).max().unwrap_or(1)
    }

    /// By how many tokens the list of a node is shorter than the longest; 0 if it has no list.
    pub(super) fn fewer_tokens(&self, node: NodeId) -> u16 {
        match self.tokens.iter().filter(|(it, _)| *it == node).count() as u16 {
            0 => 0,
            listed => self.most_tokens().saturating_sub(listed),
        }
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
        self.given_bounds().is_some() || !self.tokens.is_empty() || !self.keys.is_empty()
    }

    fn at(&self, number: i64) -> Position {
        self.bounds().position(number)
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
        let scale = self.bounds();
        let whole = scale.number(Position(middle.0.wrapping_sub(ROUNDING)));
        let is_free = |at: &Position| {
            let is_reserved = self.tokens.iter().any(|(_, it)| self.at(*it) == *at);
            range.contains(*at) && *at != range.end && !is_reserved
        };
        let near = [whole, whole.wrapping_add(1)].map(|at| scale.position(at));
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
