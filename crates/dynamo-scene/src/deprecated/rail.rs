//! A history of versions as lines beside a list: one row a version, the older above. Lines that
//! run down lead from a version to those that are newer; a conflict is a broken line on the right.

use alloc::vec;
use alloc::vec::Vec;

use crate::inspect::history::History;

/// The most broken lines beside each other; what has no line is still said in words.
pub const TRACKS: usize = 5;

/// The lines of one row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// The lane in which the version stands.
    pub lane: usize,
    /// Lanes with a line from the row's top to its middle.
    pub above: Vec<usize>,
    /// Lanes with a line from the row's middle to its bottom.
    pub below: Vec<usize>,
    /// Lanes that a line in the middle joins to the version.
    pub across: Vec<usize>,
    /// The same for conflicts, in tracks to the right of all lanes.
    pub conflict: Conflict,
}

/// The broken lines of one row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Conflict {
    /// Tracks with a line from the row's top to its middle.
    pub above: Vec<usize>,
    /// Tracks with a line from the row's middle to its bottom.
    pub below: Vec<usize>,
    /// Tracks that a line in the middle joins to the version.
    pub across: Vec<usize>,
}

/// A history as lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rail {
    /// One row for each version.
    pub rows: Vec<Row>,
    /// How many lanes there are.
    pub lanes: usize,
    /// How many tracks there are.
    pub tracks: usize,
}

/// Draws a history.
pub fn rail(history: &History) -> Rail {
    let mut rows = vec![Row::default(); history.versions.len()];
    let lanes = lay_lanes(history, &mut rows);
    let tracks = lay_tracks(history, &mut rows);
    Rail { rows, lanes, tracks }
}

/// From the last row up: every lane in use waits for a version further up.
fn lay_lanes(history: &History, rows: &mut [Row]) -> usize {
    let mut waits: Vec<Option<usize>> = Vec::new();
    for (at, version) in history.versions.iter().enumerate().rev() {
        let row = &mut rows[at];
        row.below = used(&waits);
        let mine: Vec<usize> = (0..waits.len()).filter(|it| waits[*it] == Some(at)).collect();
        for lane in &mine {
            waits[*lane] = None;
        }
        row.lane = mine.first().copied().unwrap_or_else(|| free(&mut waits));
        row.across = mine.iter().copied().filter(|lane| *lane != row.lane).collect();
        // Its own lane stays its own until all lines have theirs.
        let mut own = Some(row.lane);
        waits[row.lane] = Some(at);
        for older in &version.newer_than {
            let same = waits.iter().position(|it| *it == Some(*older));
            let lane = own.take().or(same).unwrap_or_else(|| free(&mut waits));
            waits[lane] = Some(*older);
            if lane != row.lane && !row.across.contains(&lane) {
                row.across.push(lane);
            }
        }
        if own.is_some() {
            waits[row.lane] = None;
        }
        row.above = used(&waits);
    }
    waits.len()
}

fn used(waits: &[Option<usize>]) -> Vec<usize> {
    (0..waits.len()).filter(|lane| waits[*lane].is_some()).collect()
}

fn free(waits: &mut Vec<Option<usize>>) -> usize {
    waits.iter().position(Option::is_none).unwrap_or_else(|| {
        waits.push(None);
        waits.len() - 1
    })
}

/// Every version leads all its conflicts with those above through one track.
fn lay_tracks(history: &History, rows: &mut [Row]) -> usize {
    // The row from which on a track is free.
    let mut taken: Vec<usize> = Vec::new();
    for (at, version) in history.versions.iter().enumerate() {
        let others: Vec<usize> =
            version.in_conflict.iter().copied().filter(|other| *other < at).collect();
        let Some(first) = others.first().copied() else { continue };
        let free = taken.iter().position(|until| *until <= first);
        let track = free.unwrap_or(taken.len());
        if track == TRACKS {
            continue;
        }
        if track == taken.len() {
            taken.push(0);
        }
        taken[track] = at;
        for (row, lines) in rows.iter_mut().enumerate().take(at + 1).skip(first) {
            let lines = &mut lines.conflict;
            if row > first {
                lines.above.push(track);
            }
            if row < at {
                lines.below.push(track);
            }
            if row == at || others.contains(&row) {
                lines.across.push(track);
            }
        }
    }
    taken.len()
}
