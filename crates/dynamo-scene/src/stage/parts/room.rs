//! The room that tiles and arrows leave for labels. Each takes the first of its places that covers
//! nothing.

use std::f64::consts::TAU;

use dynamo_core::Endpoint;

use crate::layout::area::Area;
use crate::layout::plan::{Plan, Region};
use crate::layout::{Way, around};
use crate::shape::{Item, Point, Shape};
use crate::text::text_width;

/// The size of a finger.
pub(in crate::stage) const FINGER: (f64, f64) = (44.0, 44.0);
/// The least distance between a label and anything else.
const CLEAR: f64 = 2.0;

/// The least distance between a label and a line, which leaves room for arrow heads and crosses.
const OFF_LINE: f64 = 6.5;

/// What is in the picture already.
#[derive(Clone, Default)]
pub(in crate::stage) struct Taken {
    areas: Vec<Area>,
    /// Each way, as its ends and points on it.
    lines: Vec<([Endpoint; 2], [Point; 13])>,
}

#[derive(Clone)]
pub(in crate::stage) struct Room<'a> {
    plan: &'a Plan,
    taken: Taken,
}

impl<'a> Room<'a> {
    pub(crate) fn new(plan: &'a Plan, areas: Vec<Area>) -> Self {
        Room::with(plan, Taken { areas, lines: Vec::new() })
    }

    pub(crate) fn with(plan: &'a Plan, taken: Taken) -> Self {
        Room { plan, taken }
    }

    pub(crate) fn into_taken(self) -> Taken {
        self.taken
    }

    /// Reserves every way that has been drawn.
    pub(crate) fn reserve_ways(&mut self) {
        let points = |way: Way| std::array::from_fn(|step| way.at(step as f64 / 12.0));
        self.taken.lines =
            self.plan.ways().into_iter().map(|(ends, it)| (ends, points(it))).collect();
    }

    pub(crate) fn is_free(&self, area: &Area) -> bool {
        self.is_apart(area, CLEAR, OFF_LINE, &[])
    }

    /// Whether an area is free for a message, which may cover the ways between its sender and its
    /// receiver.
    pub(crate) fn is_free_between(&self, area: &Area, ends: [Endpoint; 2]) -> bool {
        self.is_apart(area, 0.5, OFF_LINE, &ends)
    }

    fn is_apart(&self, area: &Area, gap: f64, off_line: f64, own: &[Endpoint]) -> bool {
        let mut others =
            self.taken.lines.iter().filter(|it| !it.0.iter().all(|it| own.contains(it)));
        self.plan.size.shows(area)
            && !self.taken.areas.iter().any(|it| it.overlaps(&area.grown(gap)))
            && !others.any(|(_, line)| area.grown(off_line).is_crossed_by(line))
    }

    /// The nearest free place for a message that has no room on its way, in sight of a point on it.
    pub(crate) fn near(&self, at: Point, size: (f64, f64), ends: [Endpoint; 2]) -> Option<Area> {
        nearby(at, size).find(|area| self.is_free_between(area, ends) && self.is_seen(at, area))
    }

    /// Takes the nearest place for a text that a short line can connect with a point.
    pub(crate) fn take_in_sight(&mut self, at: Point, size: (f64, f64)) -> Option<Area> {
        let places = nearby(at, size).take(144).filter(|area| self.is_seen(at, area));
        self.take_clear(places.collect::<Vec<_>>())
    }

    fn is_seen(&self, from: Point, area: &Area) -> bool {
        let mut tiles = self.taken.areas.iter().filter(|tile| tile.distance(from) > 0.0);
        !tiles.any(|tile| tile.is_crossed_by(&[from, area.at]))
    }

    /// The first free place for the name of a way: beside one of these parts of it, and farther
    /// from the ways of other nodes.
    pub(crate) fn beside_way(
        &self,
        ends: [Endpoint; 2],
        parts: &[f64],
        size: (f64, f64),
    ) -> Option<Area> {
        let way = self.plan.way(ends[0], ends[1])?;
        for side in [0, 1] {
            for (index, gap) in (0..2 * parts.len()).map(|it| (it / 2, [1.0, 7.0][it % 2])) {
                let area = way.beside(parts[index], size, OFF_LINE + gap)[side];
                if self.is_open(&area) && self.is_apart(&area, CLEAR, 1.8 * OFF_LINE, &ends) {
                    return Some(area);
                }
            }
        }
        None
    }

    /// Whether an area is free, and leaves the boundaries of a partition visible.
    pub(crate) fn is_open(&self, area: &Area) -> bool {
        let is_crossed = |it: &Region| area.grown(3.0).is_crossed_by(&it.boundary);
        self.is_free(area) && !self.plan.regions.iter().any(is_crossed)
    }

    /// Reserves a rank, a token or the number of a token.
    pub(crate) fn reserve_mark(&mut self, item: &Item) {
        match &item.shape {
            Shape::Circle { at, radius } => {
                self.reserve(Area::new(*at, (1.7 * radius, 1.7 * radius)))
            }
            Shape::Text { at, text, size, .. } => {
                self.reserve(Area::new(*at, (text_width(text, *size), *size)))
            }
            _ => {}
        }
    }

    pub(crate) fn reserve(&mut self, area: Area) {
        self.taken.areas.push(area);
    }

    /// Takes the first place that is free.
    pub(crate) fn take(&mut self, places: impl IntoIterator<Item = Area>) -> Option<Area> {
        self.take_first(&mut places.into_iter(), &|_| true)
    }

    /// One compiled instance serves every list of places.
    fn take_first(
        &mut self,
        places: &mut dyn Iterator<Item = Area>,
        is_good: &dyn Fn(&Area) -> bool,
    ) -> Option<Area> {
        let area = places.filter(is_good).find(|it| self.is_free(it))?;
        self.reserve(area);
        Some(area)
    }

    /// Takes the first place that is free for bare text, which must not overlap the ring, a
    /// boundary or the edge of a box either.
    pub(crate) fn take_clear(&mut self, places: impl IntoIterator<Item = Area>) -> Option<Area> {
        self.take_off_ring(&mut places.into_iter())
    }

    fn take_off_ring(&mut self, places: &mut dyn Iterator<Item = Area>) -> Option<Area> {
        let plan = self.plan;
        if let Some(boxes) = &plan.boxes {
            return self.take_first(places, &|area| {
                let is_on_edge = |frame: Area| frame.overlaps(area) && !frame.holds(area);
                let is_on_link = boxes.links.iter().any(|link| area.is_crossed_by(&link.line));
                !is_on_link && !boxes.sites.iter().any(|site| is_on_edge(site.frame))
            });
        }
        let outer = plan.walk().max(plan.band + plan.half);
        self.take_first(places, &|area| {
            let farthest =
                area.corners().map(|it| it.distance(plan.centre)).into_iter().fold(0.0, f64::max);
            (area.distance(plan.centre) > outer + 1.0 || farthest < plan.band - plan.half - 1.0)
                && !plan.regions.iter().any(|it| area.grown(3.0).is_crossed_by(&it.boundary))
        })
    }
}

/// Places on ever larger circles around a point.
fn nearby(at: Point, size: (f64, f64)) -> impl Iterator<Item = Area> {
    (0..256_u16).map(move |step| {
        Area::new(around(at, TAU * f64::from(step) / 16.0, 9.0 * f64::from(step / 16 + 1)), size)
    })
}

/// The area of some size that touches a circle around the centre at an angle: from outside if `side`
/// is 1, from inside if it is -1.
pub(in crate::stage) fn touching(
    plan: &Plan,
    angle: f64,
    radius: f64,
    side: f64,
    size: (f64, f64),
) -> Area {
    let (sin, cos) = (libm::sin(angle).abs(), libm::cos(angle).abs());
    // From inside, its corners meet the circle before its edge does.
    let across = (size.0 * cos + size.1 * sin) / 2.0;
    let radius = if side < 0.0 {
        libm::sqrt((radius * radius - across * across / 2.0).max(0.0))
    } else {
        radius
    };
    Area::new(plan.polar(angle, radius + side * (size.0 * sin + size.1 * cos) / 2.0), size)
}

/// Places around an area: below, above, to the right and to the left of it.
pub(in crate::stage) fn beside(area: Area, size: (f64, f64), gap: f64) -> [Area; 4] {
    let (x, y) = ((area.width + size.0) / 2.0 + gap, (area.height + size.1) / 2.0 + gap);
    [(0.0, y), (0.0, -y), (x, 0.0), (-x, 0.0)].map(|(x, y)| Area::new(area.at.shifted(x, y), size))
}

/// Places on the way from a point to the centre, and to both sides of it.
pub(in crate::stage) fn inward(
    plan: &Plan,
    from: Point,
    size: (f64, f64),
) -> impl Iterator<Item = Area> {
    let (angle, radius) = (plan.bearing(from), from.distance(plan.centre));
    let radii = (2..).map(move |step| radius - 14.0 * f64::from(step)).take_while(|it| *it > -30.0);
    radii.flat_map(move |radius| {
        [0.0, 0.2, -0.2, 0.45, -0.45]
            .map(|shift| Area::new(plan.polar(angle + shift, radius), size))
    })
}

/// Places along the edge of the picture: the lower corners first, then the upper ones, the middles
/// and the sides.
pub(in crate::stage) fn edges(plan: &Plan, size: (f64, f64)) -> impl Iterator<Item = Area> {
    let (width, height) = (plan.size.width - size.0 - 16.0, plan.size.height - size.1 - 10.0);
    let at = move |x: f64, y: f64| Area::from_corner(8.0 + x * width, 5.0 + y * height, size);
    let line = (size.1 + CLEAR + 1.0) / height;
    let corners = [1.0, 1.0 - line, 1.0 - 2.0 * line, 0.0]
        .into_iter()
        .flat_map(move |y| [at(0.0, y), at(1.0, y)]);
    let middles = [0.0, line, 1.0]
        .into_iter()
        .flat_map(move |y| [0.5, 0.35, 0.65, 0.2, 0.8].map(|x| at(x, y)));
    let sides =
        (1..10).flat_map(move |step| [0.0, 1.0].map(|x| at(x, 1.0 - f64::from(step) / 10.0)));
    corners.chain(middles).chain(sides)
}

/// Takes some width from the right end of a line.
pub(in crate::stage) fn take_end(line: &mut Area, width: f64) -> Area {
    let area = Area::from_corner(line.right() - width, line.top(), (width, line.height));
    *line = Area::from_corner(line.left(), line.top(), (line.width - width - 4.0, line.height));
    area
}
