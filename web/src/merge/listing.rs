//! Which lines the cards list, on all of their pages. The footer counts and finds warnings and open
//! rows here, so that it misses none on another page.

use dynamo_merge::{CardLine, folds};

/// A page has about this many cells, each of which takes ten elements.
const CELLS_PER_PAGE: usize = 96;
const FEWEST_PER_PAGE: usize = 4;

/// How many entries a page has beside so many siblings.
pub(crate) fn page_size(siblings: usize) -> usize {
    (CELLS_PER_PAGE / (siblings + 1)).max(FEWEST_PER_PAGE)
}

/// A line, or the button of a fold.
pub(crate) struct Entry<'a> {
    /// The index of the line. A fold has that of its first line.
    pub at: usize,
    pub line: &'a CardLine,
    /// For a fold, its number of lines.
    pub folded: Option<usize>,
}

/// The entries of the table. `unfolded` has the first line of each fold that is open.
pub(crate) fn of_table<'a>(lines: &'a [CardLine], unfolded: &[usize]) -> Vec<Entry<'a>> {
    let mut folds = folds(lines).into_iter().peekable();
    let mut hidden = 0..0;
    let mut entries = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        if let Some(fold) = folds.next_if(|fold| fold.start == at) {
            entries.push(Entry { at, line, folded: Some(fold.len()) });
            if !unfolded.contains(&at) {
                hidden = fold;
            }
        }
        if !hidden.contains(&at) {
            entries.push(Entry { at, line, folded: None });
        }
    }
    entries
}

/// The entries of "Edit as text", which shows only the warnings of the lines.
pub(crate) fn of_text(lines: &[CardLine]) -> Vec<Entry<'_>> {
    let warned = lines.iter().enumerate().filter(|(_, line)| !line.warnings.is_empty());
    warned.map(|(at, line)| Entry { at, line, folded: None }).collect()
}

/// For each warning, the index of its entry. No line with a warning is in a fold.
pub(crate) fn warnings(entries: &[Entry<'_>]) -> Vec<usize> {
    let indexed = entries.iter().enumerate();
    indexed.flat_map(|(index, entry)| entry.line.warnings.iter().map(move |_| index)).collect()
}
