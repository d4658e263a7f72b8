//! Arranges a history in levels: each version is below all that it replaced.

/// A place in a level.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cell {
    /// The index of a version.
    pub version: usize,
    /// Whether only that version's line passes through, to a descendant further down.
    pub is_line: bool,
    /// The cells of the level above that lead to it.
    pub above: Vec<usize>,
}

/// The levels, from the top. `parents` has the versions that each one replaced, which precede it.
pub(crate) fn levels(parents: &[&[usize]]) -> Vec<Vec<Cell>> {
    let mut depths: Vec<usize> = Vec::new();
    // The level of each version's lowest child.
    let mut reach = vec![0; parents.len()];
    for own in parents {
        let depth = own.iter().map(|it| depths[*it] + 1).max().unwrap_or(0);
        own.iter().for_each(|it| reach[*it] = depth.max(reach[*it]));
        depths.push(depth);
    }
    let mut levels: Vec<Vec<Cell>> = Vec::new();
    for depth in 0..depths.iter().max().map_or(0, |it| it + 1) {
        let previous = levels.last().map_or(&[][..], Vec::as_slice);
        let mut level: Vec<Cell> = Vec::new();
        for (version, own) in depths.iter().enumerate() {
            let is_line = *own < depth && depth < reach[version];
            if is_line || *own == depth {
                let leads = |it: &Cell| {
                    if is_line {
                        it.version == version
                    } else {
                        parents[version].contains(&it.version)
                    }
                };
                let above = (0..previous.len()).filter(|at| leads(&previous[*at])).collect();
                level.push(Cell { version, is_line, above });
            }
        }
        level.sort_by(|a, b| centre(a).total_cmp(&centre(b)));
        levels.push(level);
    }
    levels
}

/// Cells are ordered by the mean position of those above them, so that few lines cross.
fn centre(cell: &Cell) -> f64 {
    cell.above.iter().sum::<usize>() as f64 / cell.above.len().max(1) as f64
}

#[cfg(test)]
mod tests {
    use itertools::Itertools;

    use super::*;

    /// Each cell as its version, `|` for a line, and the positions above it.
    fn drawn(parents: &[&[usize]]) -> Vec<String> {
        let cell = |it: &Cell| {
            format!("{}{}{:?}", it.version, if it.is_line { "|" } else { "" }, it.above)
        };
        levels(parents).iter().map(|level| level.iter().map(cell).join(" ")).collect()
    }

    #[test]
    fn siblings_are_side_by_side_and_their_merge_is_below_both() {
        assert_eq!(drawn(&[&[], &[0], &[0], &[1, 2]]), ["0[]", "1[0] 2[0]", "3[0, 1]"]);
    }

    #[test]
    fn a_line_passes_beside_the_longer_branch_without_crossing_it() {
        let levels = drawn(&[&[], &[0], &[0], &[1], &[2, 3]]);
        assert_eq!(levels, ["0[]", "1[0] 2[0]", "3[0] 2|[1]", "4[0, 1]"]);
    }
}
