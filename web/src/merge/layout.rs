//! How the cards of a merge are arranged in the room that they have.

use dynamo_merge::CardLine;

/// The narrowest card for a sibling, and one whose head has room for Keep; in pixels.
const NARROWEST: usize = 136;
const ROOMY: usize = 215;
/// What a choice needs besides its text, and for each character of a word.
const FRAME: usize = 64;
const CHARACTER: usize = 8;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Layout {
    /// All cards are side by side.
    SecondRun { is_roomy: bool },
    /// The siblings are side by side, above the result.
    Below,
    /// Each line lists its choices and its result.
    Stacked,
}

impl Layout {
    /// The layout with the most columns in which the siblings' words stay whole.
    pub(crate) fn of(lines: &[CardLine], siblings: usize, width: usize) -> Layout {
        let mut card = NARROWEST;
        for line in lines {
            for side in line.sides.iter().flatten() {
                let longest = side.value.split(' ').map(str::len).max().unwrap_or(0);
                card = card.max(FRAME + CHARACTER * (longest + 2 * line.depth)).min(ROOMY);
            }
        }
        let is_flat = lines.iter().all(|line| line.depth == 0);
        // The width is 0 until it has been measured.
        if width == 0 || width >= card * siblings + ROOMY + FRAME {
            Layout::SecondRun { is_roomy: width == 0 || width >= ROOMY * (siblings + 1) + FRAME }
        } else if is_flat && width >= card * siblings {
            Layout::Below
        } else {
            Layout::Stacked
        }
    }

    /// Whether Keep is in the head of each sibling, and not among the other rules.
    pub(crate) fn has_keep_in_heads(self) -> bool {
        self == Layout::SecondRun { is_roomy: true }
    }

    pub(crate) fn class(self) -> &'static str {
        match self {
            Layout::SecondRun { .. } => "is-beside",
            Layout::Below => "is-below",
            Layout::Stacked => "is-stacked",
        }
    }
}
