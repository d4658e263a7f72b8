//! Label placement: each label takes the nearest position that covers nothing placed before it.

use alloc::vec::Vec;

use crate::layout::{BOX, CENTRE, CLIENT, CLIENTS, Layout, WIDTH, bearing, clockwise};
use crate::shape::{Point, Shape};

/// Distances at which a label reads as part of its subject, and those that need a line to it.
pub(super) const NEAR: &[f64] = &[9.0, 20.0, 34.0];
pub(super) const FAR: &[f64] = &[50.0, 68.0, 88.0, 110.0, 135.0, 160.0, 190.0, 230.0, 280.0];
/// The least distance between two areas.
const CLEAR: f64 = 3.0;
/// The cosine and sine of 15°, the step between directions, and the steps in half a turn.
const TURN: (f64, f64) = (0.965_925_826, 0.258_819_045);
const TURNS: usize = 12;

/// A rectangle with rounded corners, or a circle.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Area {
    pub at: Point,
    pub width: f64,
    pub height: f64,
    pub corner: f64,
}

impl Area {
    pub fn new(at: Point, (width, height): (f64, f64)) -> Self {
        Area { at, width, height, corner: 0.0 }
    }

    pub fn circle(at: Point, radius: f64) -> Self {
        Area { at, width: 2.0 * radius, height: 2.0 * radius, corner: radius }
    }

    /// What a node at this position covers.
    pub fn node(layout: &Layout, at: Point) -> Self {
        let side = 2.0 * BOX * layout.radius;
        match layout.is_on_ring() {
            true => Area::circle(at, layout.radius),
            false => Area { corner: side * 0.16, ..Area::new(at, (side, side)) },
        }
    }

    pub fn shape(&self, corner: f64) -> Shape {
        Shape::Rectangle { at: self.at, width: self.width, height: self.height, corner }
    }

    pub fn is_within(&self, distance: f64, other: &Area) -> bool {
        let round = self.corner + other.corner;
        let x = (self.at.x - other.at.x).abs() - (self.width + other.width) / 2.0;
        let y = (self.at.y - other.at.y).abs() - (self.height + other.height) / 2.0;
        x < distance && y < distance && {
            let (x, y) = ((x + round).max(0.0), (y + round).max(0.0));
            x * x + y * y < (round + distance) * (round + distance)
        }
    }

    /// The point of its outline that is nearest to a point outside.
    pub fn nearest(&self, to: Point) -> Point {
        let within = |offset: f64, size: f64| {
            offset.min(size / 2.0 - self.corner).max(self.corner - size / 2.0)
        };
        let (x, y) = (within(to.x - self.at.x, self.width), within(to.y - self.at.y, self.height));
        let core = self.at.shifted(x, y);
        let part = self.corner / core.distance(to).max(1.0);
        core.shifted((to.x - core.x) * part, (to.y - core.y) * part)
    }

    /// The shortest line to another area.
    pub fn line_to(&self, other: &Area) -> Shape {
        let to = other.nearest(self.at);
        Shape::Line { from: self.nearest(to), to }
    }

    /// Whether another area is close enough to belong to this one without a line.
    pub fn adjoins(&self, other: &Area) -> bool {
        self.is_within(12.0, other)
    }

    /// An area of some size at a distance in a direction, given as a unit vector.
    pub fn beside(&self, size: (f64, f64), toward: Point, gap: f64) -> Area {
        let offset = |part: f64, both: f64| {
            part * (self.corner + gap) + (both / 2.0 - self.corner) * (part * 1.6).clamp(-1.0, 1.0)
        };
        let (x, y) =
            (offset(toward.x, self.width + size.0), offset(toward.y, self.height + size.1));
        Area::new(self.at.shifted(x, y), size)
    }
}

/// The unit vector that points away from the centre at an angle of the ring.
pub(super) fn outward(angle: f64) -> Point {
    Point::new(libm::sin(angle), -libm::cos(angle))
}

/// What is taken on the stage.
#[derive(Clone)]
pub(super) struct Space {
    areas: Vec<Area>,
    /// The inner and outer radius of the ring with its keys.
    ring: (f64, f64),
    /// The radius, first angle and sweep of the walk.
    pub walk: Option<(f64, f64, f64)>,
}

impl Space {
    pub fn of(layout: &Layout) -> Self {
        let areas = layout.nodes.values().map(|spot| Area::node(layout, spot.at)).collect();
        Space { areas, ring: (layout.band() - 14.0, layout.band() + 13.0), walk: None }
    }

    pub fn take(&mut self, area: Area) -> Area {
        self.areas.push(area);
        area
    }

    pub fn is_free(&self, area: &Area) -> bool {
        let (x, y) = (area.width / 2.0, area.height / 2.0);
        let (dx, dy) = ((area.at.x - CENTRE.x).abs(), (area.at.y - CENTRE.y).abs());
        let crosses = |(inner, outer): (f64, f64)| {
            (dx + x) * (dx + x) + (dy + y) * (dy + y) > inner * inner
                && area.is_within(outer, &Area::circle(CENTRE, 0.0))
        };
        let crosses_walk = |(radius, from, sweep): (f64, f64, f64)| {
            let on =
                |(x, y): &(f64, f64)| clockwise(from, bearing(area.at.shifted(*x, *y))) < sweep;
            crosses((radius - CLEAR, radius + CLEAR))
                && [(x, y), (x, -y), (-x, y), (-x, -y), (0.0, 0.0)].iter().any(on)
        };
        dx + x < WIDTH / 2.0
            && area.at.y > y
            && area.at.y + y < CLIENTS - CLIENT.1 / 2.0 - 10.0
            && !crosses(self.ring)
            && !self.areas.iter().rev().any(|other| area.is_within(CLEAR, other))
            && !self.walk.is_some_and(crosses_walk)
    }

    /// Takes the free area nearest to a subject, preferring a direction.
    pub fn place(
        &mut self,
        size: (f64, f64),
        subject: &Area,
        toward: Point,
        gaps: &[f64],
    ) -> Option<Area> {
        let turned = |it: Point, sin: f64| {
            Point::new(it.x * TURN.0 - it.y * sin, it.x * sin + it.y * TURN.0)
        };
        for gap in gaps {
            let mut sides = [toward; 2];
            for _ in 0..=TURNS {
                let mut areas = sides.iter().map(|side| subject.beside(size, *side, *gap));
                if let Some(area) = areas.find(|area| self.is_free(area)) {
                    return Some(self.take(area));
                }
                sides = [turned(sides[0], TURN.1), turned(sides[1], -TURN.1)];
            }
        }
        None
    }

    /// The same at any distance. On a full stage the label goes into a corner.
    pub fn place_anywhere(&mut self, size: (f64, f64), subject: &Area, toward: Point) -> Area {
        let free = [NEAR, FAR].iter().find_map(|gaps| self.place(size, subject, toward, gaps));
        free.unwrap_or_else(|| self.place_in_corner(size))
    }

    /// Takes a free corner of the stage.
    pub fn place_in_corner(&mut self, size: (f64, f64)) -> Area {
        let (x, top) = ((WIDTH - size.0) / 2.0 - 6.0, size.1 / 2.0 + 6.0);
        let bottom = CLIENTS - CLIENT.1 + 10.0 - top;
        let corners = [(x, top), (-x, top), (x, bottom), (-x, bottom)]
            .map(|(x, y)| Area::new(Point::new(CENTRE.x + x, y), size));
        self.take(corners.into_iter().find(|area| self.is_free(area)).unwrap_or(corners[0]))
    }
}
