//! Which common lines of a merge are folded.

use std::ops::Range;

use super::line::CardLine;

/// A run of common lines is folded if it would take more lines than this on a card.
const LONGEST_RUN: usize = 4;
/// About so many bytes fit into a line of a card.
const LINE: usize = 48;

/// Keeps the headings of every difference in view. Other lists need no choice of their matching.
pub(super) fn mark_headings(lines: &mut [CardLine]) {
    let mut depth = 0;
    for line in lines.iter_mut().rev() {
        line.is_essential |= line.depth < depth;
        if line.is_essential {
            depth = line.depth;
        } else {
            line.list = None;
        }
    }
}

/// The long runs of common lines. A short first line stays, to show what a run is about.
pub fn folds(lines: &[CardLine]) -> Vec<Range<usize>> {
    let height = |line: &CardLine| {
        1 + line.sides.iter().flatten().next().map_or(0, |side| side.text().len() / LINE)
    };
    let (mut folds, mut start) = (Vec::new(), 0);
    for run in lines.split(|line| line.is_essential) {
        if run.iter().map(height).sum::<usize>() > LONGEST_RUN {
            folds.push(start + usize::from(height(&run[0]) <= 2)..start + run.len());
        }
        start += run.len() + 1;
    }
    folds
}
