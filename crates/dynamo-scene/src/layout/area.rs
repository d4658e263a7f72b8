//! Rectangles and polygons.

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
    pub(crate) const fn new(at: Point, (width, height): (f64, f64)) -> Self {
        Area { at, width, height }
    }

    pub(crate) fn left(&self) -> f64 {
        self.at.x - self.width / 2.0
    }

    pub(crate) fn top(&self) -> f64 {
        self.at.y - self.height / 2.0
    }

    pub(crate) fn right(&self) -> f64 {
        self.at.x + self.width / 2.0
    }

    pub(crate) fn bottom(&self) -> f64 {
        self.at.y + self.height / 2.0
    }

    pub(crate) fn shape(&self, corner: f64) -> Shape {
        Shape::Rectangle { at: self.at, width: self.width, height: self.height, corner }
    }

    pub(crate) fn grown(&self, by: f64) -> Area {
        Area::new(self.at, (self.width + 2.0 * by, self.height + 2.0 * by))
    }

    /// Its upper part, of at most this height.
    pub(crate) fn upper(&self, height: f64) -> Area {
        let height = height.min(self.height);
        Area::new(Point::new(self.at.x, self.top() + height / 2.0), (self.width, height))
    }

    /// The area of some size with this upper left corner.
    pub(crate) fn from_corner(left: f64, top: f64, size: (f64, f64)) -> Area {
        Area::new(Point::new(left + size.0 / 2.0, top + size.1 / 2.0), size)
    }

    /// This area, grown around its centre to at least a size.
    pub(crate) fn at_least(&self, (width, height): (f64, f64)) -> Area {
        Area::new(self.at, (self.width.max(width), self.height.max(height)))
    }

    pub(crate) fn corners(&self) -> [Point; 4] {
        [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)]
            .map(|(x, y)| self.at.shifted(x * self.width, y * self.height))
    }

    /// The horizontal and the vertical gap to another area. Both are negative if they overlap.
    pub(crate) fn gaps(&self, other: &Area) -> (f64, f64) {
        (
            (self.at.x - other.at.x).abs() - (self.width + other.width) / 2.0,
            (self.at.y - other.at.y).abs() - (self.height + other.height) / 2.0,
        )
    }

    pub(crate) fn overlaps(&self, other: &Area) -> bool {
        let (x, y) = self.gaps(other);
        x < 0.0 && y < 0.0
    }

    /// The distance to another area if both have round corners, as tiles do; negative if they overlap.
    pub(crate) fn gap(&self, other: &Area) -> f64 {
        let corner = |it: &Area| (it.width.min(it.height) / 2.0).min(9.0);
        let (corners, (x, y)) = (corner(self) + corner(other), self.gaps(other));
        let (x, y) = (x + corners, y + corners);
        // Up to 2% short of the exact distance. A square root would be most of the time of routing.
        let (far, near) = if x > y { (x, y) } else { (y, x) };
        (if near > 0.0 { far.max(0.92 * far + 0.38 * near).max(0.707 * (far + near)) } else { far })
            - corners
    }

    /// The distance to a point, given round corners; negative if the point is inside.
    pub(crate) fn clearance(&self, at: Point) -> f64 {
        self.gap(&Area::new(at, (0.0, 0.0)))
    }

    /// Its point that is nearest to another.
    pub(crate) fn nearest(&self, to: Point) -> Point {
        let within = |offset: f64, size: f64| offset.min(size / 2.0).max(-size / 2.0);
        self.at.shifted(within(to.x - self.at.x, self.width), within(to.y - self.at.y, self.height))
    }

    /// Whether a line through these points crosses it.
    pub(crate) fn is_crossed_by(&self, line: &[Point]) -> bool {
        line.windows(2).any(|ends| {
            let (x, y) = (ends[1].x - ends[0].x, ends[1].y - ends[0].y);
            let bounds = Area::new(ends[0].shifted(x / 2.0, y / 2.0), (x.abs(), y.abs()));
            let offset = x * (self.at.y - ends[0].y) - y * (self.at.x - ends[0].x);
            self.overlaps(&bounds)
                && 2.0 * offset.abs() < self.width * y.abs() + self.height * x.abs()
        })
    }

    pub(crate) fn holds(&self, other: &Area) -> bool {
        (self.at.x - other.at.x).abs() <= (self.width - other.width) / 2.0
            && (self.at.y - other.at.y).abs() <= (self.height - other.height) / 2.0
    }

    pub(crate) fn distance(&self, to: Point) -> f64 {
        self.nearest(to).distance(to)
    }

    /// The distance from its centre to its edge in a direction.
    pub(crate) fn reach(&self, x: f64, y: f64) -> f64 {
        libm::hypot(x, y) / (2.0 * x.abs() / self.width).max(2.0 * y.abs() / self.height).max(1e-9)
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
