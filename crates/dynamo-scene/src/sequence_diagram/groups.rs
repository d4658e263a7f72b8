//! The lanes of each data centre stand together, on a band with its name.

use std::ops::Range;

use dynamo_core::{Endpoint, Zone};
use dynamo_sim::data_centres::DataCentres;

use super::paint::Frame;
use crate::canvas::{Canvas, TEXT, cut};
use crate::shape::{Anchor, Point};

/// The height of a data centre's name.
pub(super) const HEADING: f64 = 16.0;
/// The distance between two bands.
const GAP: f64 = 4.0;

/// The lanes of one data centre.
pub(crate) struct Group {
    pub zone: Zone,
    pub lanes: Range<usize>,
}

/// Sorts the lanes by data centre, with its clients before its nodes. Clients without one come first.
pub(super) fn gather(lanes: &mut [Endpoint], centres: &DataCentres) -> Vec<Group> {
    let all = centres.all();
    if all.is_empty() {
        return Vec::new();
    }
    let is_node = |lane: &Endpoint| matches!(lane, Endpoint::Node(_));
    lanes.sort_by_key(|lane| {
        let index = all.iter().position(|centre| centre.has(*lane));
        // A node that is no member any more comes last.
        (index.or(is_node(lane).then_some(all.len())), is_node(lane))
    });
    let mut groups = Vec::new();
    for centre in all {
        let Some(first) = lanes.iter().position(|lane| centre.has(*lane)) else { continue };
        let count = lanes.iter().filter(|lane| centre.has(**lane)).count();
        groups.push(Group { zone: centre.zone.clone(), lanes: first..first + count });
    }
    groups
}

/// Draws the bands and their names.
pub(super) fn paint(frame: &Frame, canvas: &mut Canvas) {
    for Group { zone, lanes } in &frame.groups {
        let [first, last] = [lanes.start, lanes.end - 1].map(|index| frame.lane_at(index));
        let heading = if frame.is_across { HEADING } else { 0.0 };
        let from = first - frame.step / 2.0 - heading + GAP / 2.0;
        let to = last + frame.step / 2.0 - GAP / 2.0;
        let length = if frame.is_across { frame.size.0 } else { frame.size.1 };
        let band = frame.band(2.0, length - 2.0, f64::midpoint(from, to), to - from);
        canvas.add("lane-group", band.shape(8.0)).id = format!("group.{zone}");
        let (at, anchor, room) = match frame.is_across {
            true => (Point::new(12.0, from + HEADING / 2.0 + 1.0), Anchor::Start, length / 2.0),
            false => {
                (Point::new(band.at.x, 3.0 + HEADING / 2.0), Anchor::Middle, band.width + 10.0)
            }
        };
        canvas.text("lane-group-name", at, &cut(zone.as_str(), room), TEXT, anchor);
    }
}
