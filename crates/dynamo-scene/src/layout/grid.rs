//! Nodes with many ranges have no single position on the ring, so they appear in rows inside it.

use dynamo_core::NodeId;
use dynamo_core::collections::{Map, map};
use dynamo_sim::View;

use super::{CENTRE, Spot, bearing};

/// The greatest distance between neighbours.
const PITCH: f64 = 180.0;

/// The positions of the nodes in reading order, and their radius.
pub(super) fn place(view: &View) -> (Map<NodeId, Spot>, f64) {
    let count = view.nodes.len().max(1);
    let columns = if count <= 3 { count } else { (count - 1).isqrt() + 1 };
    let rows = count.div_ceil(columns);
    // A few rows are raised to make room for the labels below them.
    let (width, height, raised, largest) = match rows {
        1 | 2 => (304.0, 170.0, 18.0, 36.0),
        3 => (290.0, 240.0, 0.0, 30.0),
        _ => (284.0, 284.0, 0.0, 22.0),
    };
    let pitch = |span: f64, count: usize| (span / (count.max(2) - 1) as f64).min(PITCH);
    let (across, down) = (pitch(width, columns), pitch(height, rows));
    let centred = |index: usize, count: usize| index as f64 - (count - 1) as f64 / 2.0;
    let spot = |(index, node): (usize, &NodeId)| {
        let (row, column) = (index / columns, index % columns);
        let x = centred(column, columns.min(count - row * columns)) * across;
        let at = CENTRE.shifted(x, centred(row, rows) * down - raised);
        (*node, Spot { at, angle: bearing(at) })
    };
    (map(view.nodes.keys().enumerate().map(spot)), (across * 0.52).min(largest))
}
