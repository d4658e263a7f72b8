//! The serialized form of a [`Layout`]. Its bytes are part of ring fingerprints and of messages, so
//! traces depend on them.

use alloc::string::String;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::{Layout, ScaleSetting};
use crate::id::{Key, NodeId};

/// A layout with 32-bit positions. If any position does not fit, all are indices into `wide`.
#[derive(Serialize, Deserialize)]
pub(super) struct EncodedLayout {
    pub even: bool,
    pub scale: Option<u32>,
    pub tokens: Vec<(NodeId, u32)>,
    pub keys: Vec<(Key, u32)>,
    pub names: Vec<String>,
    #[serde(default)]
    pub wide: Wide,
}

/// The negative and 64-bit numbers of a layout.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Wide {
    /// The lowest and the highest position, if the scale is given as a range.
    range: Option<(i64, i64)>,
    /// All chosen positions, if one of them is no `u32`.
    numbers: Vec<i64>,
}

impl From<Layout> for EncodedLayout {
    fn from(layout: Layout) -> Self {
        let (scale, range) = match layout.scale {
            ScaleSetting::Auto => (None, None),
            ScaleSetting::Size(size) => (Some(size), None),
            ScaleSetting::Range(first, last) => (None, Some((first, last))),
        };
        let is_wide = layout.numbers().any(|number| u32::try_from(number).is_err());
        let mut numbers = Vec::new();
        let mut encode = |number: i64| {
            if !is_wide {
                return number as u32;
            }
            numbers.push(number);
            numbers.len() as u32 - 1
        };
        let tokens = layout.tokens.into_iter().map(|(node, at)| (node, encode(at))).collect();
        let keys = layout.keys.into_iter().map(|(key, at)| (key, encode(at))).collect();
        let wide = Wide { range, numbers };
        EncodedLayout { even: layout.even, scale, tokens, keys, names: layout.names, wide }
    }
}

impl From<EncodedLayout> for Layout {
    fn from(encoded: EncodedLayout) -> Self {
        let EncodedLayout { even, scale, tokens, keys, names, wide } = encoded;
        let scale = match (scale, wide.range) {
            (Some(size), _) => ScaleSetting::Size(size),
            (None, Some((first, last))) => ScaleSetting::Range(first, last),
            (None, None) => ScaleSetting::Auto,
        };
        let decode = |at: u32| wide.numbers.get(at as usize).copied().unwrap_or(at.into());
        let tokens = tokens.into_iter().map(|(node, at)| (node, decode(at))).collect();
        let keys = keys.into_iter().map(|(key, at)| (key, decode(at))).collect();
        Layout { even, scale, tokens, keys, names }
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec;

    use super::*;
    use crate::wire;

    #[test]
    fn positions_become_indices_only_in_the_bytes() {
        for (position, bytes) in [
            (7, &[0, 0, 2, 1, 5, 2, 7, 0, 0, 0, 0][..]),
            (-7, &[0, 0, 2, 1, 0, 2, 1, 0, 0, 0, 2, 10, 13][..]),
        ] {
            let tokens = vec![(NodeId(1), 5), (NodeId(2), position)];
            let layout = Layout { tokens, ..Layout::default() };
            assert_eq!(wire::bytes(&layout), bytes);
            assert_eq!(wire::read(bytes), Some(layout));
        }
    }
}
