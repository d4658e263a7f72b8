//! The places of the boxes, of the corridor between them, and of their links.

use dynamo_sim::data_centres::DataCentre;

use super::fit::{Arrangement, FLANK, Fit, LEAST_CORRIDOR, LEAST_GAP, LEAST_LANE, PADDING};
use super::members::Members;
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::layout::nodes::inset;
use crate::layout::sites::{Boxes, Link, Site, edge};
use crate::layout::{MARGIN, Size};
use crate::shape::Point;

/// The room of a delay on one line.
pub(super) const LABEL: (f64, f64) = (50.0, 16.0);
/// The distance between two boxes side by side, where there is room for it.
const GAP: f64 = LABEL.0 + 12.0;
/// How much of the spare height each lane takes, and the most that it grows by.
const LANE_SHARE: f64 = 0.16;
const MOST_LANE_GROWTH: f64 = 30.0;
const MOST_CORRIDOR: f64 = 110.0;
/// Boxes get this width before the gaps between them widen.
const ROOMY: f64 = 200.0;
/// A box is no wider than this, unless its nodes need more.
const WIDEST: f64 = 460.0;
/// The distance of a vertical link from the side of its upper box.
const LINK_INSET: f64 = 12.0;

/// The room of the line that names the key. The boxes are at most as wide.
pub(super) fn key_line(size: Size) -> Area {
    let side = MARGIN + inset(size);
    let (top, height) = if inset(size) > 0.0 { (3.0, 26.0) } else { (1.0, 22.0) };
    Area::from_corner(side, top, ((size.width - 2.0 * side).max(1.0), height))
}

/// The heights of the parts of a box.
#[derive(Clone, Copy)]
struct Heights {
    header: f64,
    lane: f64,
    row: f64,
}

impl Heights {
    fn total(self) -> f64 {
        PADDING + self.header + self.row + 2.0 * self.lane
    }
}

/// The boxes without the widths of their names, which depend on their clients.
pub(super) fn place(members: &[Members], fit: &Fit, size: Size) -> Boxes {
    let line = key_line(size);
    let spare = fit.spare_height(members, size);
    let growth = (spare * LANE_SHARE).min(MOST_LANE_GROWTH);
    let heights = Heights {
        header: fit.header_height(members),
        lane: LEAST_LANE + growth,
        row: fit.row_height(),
    };
    let lanes = if fit.arrangement == Arrangement::Facing { 4.0 } else { 2.0 };
    let free = LEAST_CORRIDOR + spare - lanes * growth;
    let corridor_height = free.min(MOST_CORRIDOR);
    let top = line.bottom() + 2.0 + fit.above_row(members) + (free - corridor_height) / 2.0;
    let width = line.width - fit.outskirt(members);
    let corridor = Area::from_corner(line.left(), top + heights.total(), (width, corridor_height));

    let (upper, lower) = members.split_at(fit.upper_count(members));
    let mut needs: Vec<f64> = upper.iter().map(|group| fit.box_width(group, members)).collect();
    let lower_need = lower.first().map_or(0.0, |group| fit.box_width(group, members));
    // Stacked boxes are equally wide.
    if let [only] = &mut needs[..] {
        *only = only.max(lower_need);
    }
    let (widths, gap) = divide_width(&needs, width, lower_need / 2.0 + FLANK);
    let taken = widths.iter().map(|width| width + gap).sum::<f64>() - gap;
    let mut left = corridor.at.x - taken / 2.0;
    let mut sites = Vec::new();
    for (group, width) in upper.iter().zip(&widths) {
        let frame = Area::from_corner(left, top, (*width, heights.total()));
        sites.push(site(group, frame, heights, 1.0));
        left += width + gap;
    }
    if let [group] = lower {
        let usual = widths.iter().sum::<f64>() / widths.len() as f64;
        let usual = if upper.len() > 1 { usual.min(width - 2.0 * FLANK) } else { usual };
        let width = usual.max(lower_need);
        let left = corridor.at.x - width / 2.0;
        let frame = Area::from_corner(left, corridor.bottom(), (width, heights.total()));
        sites.push(site(group, frame, heights, -1.0));
    }
    Boxes {
        links: links(&sites, line),
        outskirts: outskirts(&sites, corridor, size),
        sites,
        corridor,
    }
}

/// The widths of boxes side by side, as equal as their needs allow, and the gap between them.
/// Where there is room, each gets at least the `wanted` width.
fn divide_width(needs: &[f64], width: f64, wanted: f64) -> (Vec<f64>, f64) {
    let gaps = (needs.len() - 1) as f64;
    let widest = needs.iter().copied().fold(0.0, f64::max);
    let has_wide_gaps = widest.max(ROOMY) * needs.len() as f64 + GAP * gaps <= width;
    let gap = if has_wide_gaps { GAP } else { LEAST_GAP };
    let mut descending = needs.to_vec();
    descending.sort_by(|one, other| other.total_cmp(one));
    // Each box that needs more than an equal share gets that, and the others share the rest.
    let mut rest = width - gap * gaps;
    let mut equal = 0.0;
    for (index, need) in descending.iter().enumerate() {
        equal = rest / (needs.len() - index) as f64;
        if *need <= equal {
            break;
        }
        rest -= need;
    }
    let usual = equal.min(WIDEST.max(1.25 * widest).max(wanted));
    (needs.iter().map(|need| need.max(usual)).collect(), gap)
}

fn site(group: &Members, frame: Area, heights: Heights, facing: f64) -> Site {
    let band = |offset: f64, height: f64| {
        let y = edge(&frame, -facing) + facing * (offset + height / 2.0);
        Area::new(Point::new(frame.at.x, y), (frame.width - 2.0 * PADDING, height))
    };
    Site {
        centre: DataCentre {
            zone: group.zone.clone(),
            nodes: group.nodes.iter().map(|(node, _)| *node).collect(),
            clients: group.clients.clone(),
        },
        frame,
        header: band(PADDING, heights.header),
        name: Area::default(),
        row: band(PADDING + heights.header + heights.lane, heights.row),
        facing,
    }
}

/// The link of each pair, where no message travels.
fn links(sites: &[Site], key_line: Area) -> Vec<Link> {
    let mut links = Vec::new();
    for (first, one) in sites.iter().enumerate() {
        for (second, other) in sites.iter().enumerate().skip(first + 1) {
            let (line, label) = match (other.facing > 0.0, second - first) {
                (true, 1) => across_gap(one, other),
                (true, _) => above(one, other),
                (false, _) if sites.len() == 2 => across_corridor(one, other),
                (false, _) => around_corner(one, other, key_line),
            };
            links.push(Link { ends: [first, second], line, label });
        }
    }
    links
}

fn across_gap(left: &Site, right: &Site) -> (Vec<Point>, Area) {
    let [from, to] = [left.frame.right(), right.frame.left()].map(|x| Point::new(x, left.row.at.y));
    let gap = to.x - from.x;
    let size = if gap >= GAP - 1.0 { LABEL } else { (gap - 2.0, 2.0 * LABEL.1 - 4.0) };
    (vec![from, to], Area::new(from.shifted(gap / 2.0, 0.0), size))
}

fn above(left: &Site, right: &Site) -> (Vec<Point>, Area) {
    let [from, to] = [left, right].map(|site| Point::new(site.frame.at.x, site.frame.top()));
    let rise = -LABEL.1 / 2.0 - 1.0;
    let label = Area::new(from.shifted((to.x - from.x) / 2.0, rise), LABEL);
    (vec![from, from.shifted(0.0, rise), to.shifted(0.0, rise), to], label)
}

fn across_corridor(upper: &Site, lower: &Site) -> (Vec<Point>, Area) {
    let x = upper.frame.left() + LABEL.0 / 2.0 - 4.0;
    let [from, to] = [upper.frame.bottom(), lower.frame.top()].map(|y| Point::new(x, y));
    (vec![from, to], Area::new(from.shifted(0.0, (to.y - from.y) / 2.0), LABEL))
}

/// Down the outer side of an upper box, and along to the header of the lower one.
fn around_corner(upper: &Site, lower: &Site, key_line: Area) -> (Vec<Point>, Area) {
    let outward = if upper.frame.at.x < key_line.at.x { -1.0 } else { 1.0 };
    let side = |site: &Site| site.frame.at.x + outward * site.frame.width / 2.0;
    let x = side(upper) - outward * LINK_INSET;
    let corner = Point::new(x, lower.frame.bottom() - LABEL.1);
    let end = Point::new(side(lower), corner.y);
    let middle = f64::midpoint(side(upper), end.x);
    let label = Area::new(Point::new(middle, corner.y), LABEL);
    (vec![Point::new(x, upper.frame.bottom()), corner, end], label)
}

/// The rooms for clients that belong to no box. The corridor is the last resort, since they are in
/// the way of messages there.
fn outskirts(sites: &[Site], corridor: Area, size: Size) -> Vec<Area> {
    let between = |left: f64, top: f64, right: f64, bottom: f64| {
        Area::from_corner(left, top, ((right - left).max(0.0), (bottom - top).max(0.0)))
    };
    let first = &sites[0];
    let last = &sites[sites.len() - 1];
    let left = MARGIN;
    let right = size.width - MARGIN;
    let name_top = corridor.bottom() - Detail::Number.size().1;
    if last.facing > 0.0 {
        let top = name_top.min(corridor.top() + 0.6 * corridor.height);
        return vec![between(left, top, right, size.height - 2.0)];
    }
    let mut rooms = match sites.len() {
        2 => vec![between(last.frame.right() + 8.0, first.row.top(), right, last.row.bottom())],
        _ => {
            let top = last.frame.top() + 2.0;
            let bottom = last.frame.bottom() - 1.5 * LABEL.1 - 2.0;
            let clear = LINK_INSET + 3.0;
            vec![
                between(last.frame.right() + 3.0, top, sites[1].frame.right() - clear, bottom),
                between(first.frame.left() + clear, top, last.frame.left() - 3.0, bottom),
            ]
        }
    };
    // In the corridor, a client is only a name.
    rooms.push(between(corridor.at.x, name_top, corridor.right(), corridor.bottom()));
    rooms
}
