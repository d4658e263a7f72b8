//! Rectangles and polygons.

use super::{CENTRE, FIELD, WIDTH};
use crate::shape::{Point, Shape};

/// An upright rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Area {
    /// Its centre.
    pub at: Point,
    pub width: f64,
    pub height: f64,
}

impl Area {
    pub const fn new(at: Point, (width, height): (f64, f64)) -> Self {
        Area { at, width, height }
    }

    pub fn left(&self) -> f64 {
        self.at.x - self.width / 2.0
    }

    pub fn top(&self) -> f64 {
        self.at.y - self.height / 2.0
    }

    pub fn shape(&self, corner: f64) -> Shape {
        Shape::Rectangle { at: self.at, width: self.width, height: self.height, corner }
    }

    pub fn grown(&self, by: f64) -> Area {
        Area::new(self.at, (self.width + 2.0 * by, self.height + 2.0 * by))
    }

    /// Its upper part, of at most this height.
    pub fn upper(&self, height: f64) -> Area {
        let height = height.min(self.height);
        Area::new(Point::new(self.at.x, self.top() + height / 2.0), (self.width, height))
    }

    /// One cell of a grid over it, counted in reading order.
    pub fn cell(&self, index: usize, (columns, rows): (usize, usize)) -> Area {
        let (width, height) = (self.width / columns as f64, self.height / rows as f64);
        let (column, row) = ((index % columns) as f64 + 0.5, (index / columns) as f64 + 0.5);
        Area::new(
            Point::new(self.left() + column * width, self.top() + row * height),
            (width, height),
        )
    }

    pub fn corners(&self) -> [Point; 4] {
        [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)]
            .map(|(x, y)| self.at.shifted(x * self.width, y * self.height))
    }

    /// The horizontal and the vertical gap to another area. Both are negative if they overlap.
    pub fn gaps(&self, other: &Area) -> (f64, f64) {
        (
            (self.at.x - other.at.x).abs() - (self.width + other.width) / 2.0,
            (self.at.y - other.at.y).abs() - (self.height + other.height) / 2.0,
        )
    }

    pub fn overlaps(&self, other: &Area) -> bool {
        let (x, y) = self.gaps(other);
        x < 0.0 && y < 0.0
    }

    /// Its point that is nearest to another.
    pub fn nearest(&self, to: Point) -> Point {
        let within = |offset: f64, size: f64| offset.min(size / 2.0).max(-size / 2.0);
        self.at.shifted(within(to.x - self.at.x, self.width), within(to.y - self.at.y, self.height))
    }

    /// Whether a line through these points crosses it.
    pub fn is_crossed_by(&self, line: &[Point]) -> bool {
        line.windows(2).any(|ends| {
            let (x, y) = (ends[1].x - ends[0].x, ends[1].y - ends[0].y);
            let bounds = Area::new(ends[0].shifted(x / 2.0, y / 2.0), (x.abs(), y.abs()));
            let offset = x * (self.at.y - ends[0].y) - y * (self.at.x - ends[0].x);
            self.overlaps(&bounds)
                && 2.0 * offset.abs() < self.width * y.abs() + self.height * x.abs()
        })
    }

    /// The area of some size that touches a circle around the centre from outside, at an angle.
    pub fn touching(radius: f64, angle: f64, size: (f64, f64)) -> Area {
        let (sin, cos) = (libm::sin(angle), libm::cos(angle));
        let (x, y, a, b) = (sin.abs(), cos.abs(), size.0 / 2.0, size.1 / 2.0);
        // Its centre is on a rounded rectangle: on a side, on the top or bottom, or on a corner.
        let distance = if (a + radius) * y <= b * x {
            (a + radius) / x
        } else if (b + radius) * x <= a * y {
            (b + radius) / y
        } else {
            let along = a * x + b * y;
            along + libm::sqrt(radius * radius - a * a - b * b + along * along)
        };
        Area::new(CENTRE.shifted(distance * sin, -distance * cos), size)
    }

    /// The area of some size at the edge of the picture. Coordinates run from -1 to 1.
    pub fn at_edge((x, y): (f64, f64), size: (f64, f64)) -> Area {
        let room = ((WIDTH - size.0) / 2.0 - 5.0, (FIELD - size.1) / 2.0 - 5.0);
        Area::new(CENTRE.shifted(x * room.0, y * room.1), size)
    }
}

/// Whether a polygon contains a point: a ray from there crosses it an odd number of times.
pub(crate) fn contains(polygon: &[Point], at: Point) -> bool {
    let ends = polygon.iter().zip(polygon.iter().cycle().skip(1));
    let crosses = |(from, to): &(&Point, &Point)| {
        let is_beside = (from.y > at.y) != (to.y > at.y);
        is_beside && at.x < from.x + (at.y - from.y) / (to.y - from.y) * (to.x - from.x)
    };
    ends.filter(crosses).count() % 2 == 1
}
