//! Reads the shapes of a picture as a person would.

use dynamo_core::{Key, NodeId};
use dynamo_scene::layout::Size;
use dynamo_scene::shape::{Anchor, Item, Point, Shape};
use dynamo_session::session::Session;
use dynamo_session::shown::ring_data::{Frame, RingData};

pub fn has(item: &Item, class: &str) -> bool {
    item.class.split(' ').any(|it| it == class)
}

/// Left, top, right and bottom.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bounds(pub [f64; 4]);

impl Bounds {
    /// Text is measured as in a narrow font; the browser tests measure the real one.
    pub fn of(item: &Item) -> Bounds {
        let (at, width, height) = match &item.shape {
            Shape::Rectangle { at, width, height, .. } => (*at, *width, *height),
            Shape::Circle { at, radius } => (*at, 2.0 * radius, 2.0 * radius),
            Shape::Text { at, text, size, anchor } => {
                let width: f64 =
                    text.chars().map(|c| size * if c < '\u{3000}' { 0.42 } else { 1.0 }).sum();
                (
                    at.shifted(
                        width
                            * match anchor {
                                Anchor::Start => 0.5,
                                Anchor::Middle => 0.0,
                                Anchor::End => -0.5,
                            },
                        0.0,
                    ),
                    width,
                    *size,
                )
            }
            other => panic!("{}: {other:?}", item.id),
        };
        Bounds([at.x - width / 2.0, at.y - height / 2.0, at.x + width / 2.0, at.y + height / 2.0])
    }

    pub fn width(self) -> f64 {
        self.0[2] - self.0[0]
    }

    pub fn shrunk(self, by: f64) -> Bounds {
        let by = by.min(self.width() / 2.5);
        Bounds([self.0[0] + by, self.0[1] + by, self.0[2] - by, self.0[3] - by])
    }

    pub fn centre(self) -> Point {
        Point::new((self.0[0] + self.0[2]) / 2.0, (self.0[1] + self.0[3]) / 2.0)
    }

    pub fn distance(self, to: Point) -> f64 {
        Point::new(to.x.clamp(self.0[0], self.0[2]), to.y.clamp(self.0[1], self.0[3])).distance(to)
    }

    pub fn overlaps(self, Bounds(other): Bounds) -> bool {
        (0..2).all(|axis| self.0[axis] < other[axis + 2] && other[axis] < self.0[axis + 2])
    }

    pub fn contains(self, Bounds(other): Bounds) -> bool {
        (0..2).all(|axis| self.0[axis] <= other[axis] && other[axis + 2] <= self.0[axis + 2])
    }
}

/// The polylines of a path.
fn lines(item: &Item) -> Vec<Vec<Point>> {
    let point = |text: &str| {
        let (x, y) = text.trim_end_matches('Z').split_once(' ').expect("a point");
        Point::new(x.parse().expect("x"), y.parse().expect("y"))
    };
    item.shape.path().split('M').skip(1).map(|line| line.split('L').map(point).collect()).collect()
}

fn is_inside(polygon: &[Point], at: Point) -> bool {
    let edges = polygon.iter().zip(polygon.iter().cycle().skip(1));
    let crossed = edges.filter(|(a, b)| {
        (a.y > at.y) != (b.y > at.y) && at.x < a.x + (at.y - a.y) / (b.y - a.y) * (b.x - a.x)
    });
    crossed.count() % 2 == 1
}

pub struct Picture {
    pub items: Vec<Item>,
    pub size: Size,
}

impl Picture {
    /// The stage of a session with `basket` in focus.
    pub fn of(session: &Session, size: Size) -> Self {
        let focus = Key::new("basket").ok();
        let sight = RingData { focus, pick: None, ..RingData::of(session, session.playhead()) };
        Picture { items: sight.items(Frame { size, has_power: true }), size }
    }

    pub fn find(&self, id: &str) -> Option<&Item> {
        self.items.iter().find(|item| item.id == id)
    }

    pub fn bounds(&self, id: &str) -> Bounds {
        Bounds::of(self.find(id).unwrap_or_else(|| panic!("{id} is not drawn")))
    }

    pub fn node(&self, node: NodeId) -> Point {
        self.bounds(&format!("node.{node}")).centre()
    }

    /// The colour of the side at a point; empty without a partition.
    pub fn side(&self, at: Point) -> &str {
        let is_here = |it: &&Item| match has(it, "island") {
            true => Bounds::of(it).distance(at) == 0.0,
            false => is_inside(&lines(it)[0], at),
        };
        let region = self.items.iter().rev().filter(|it| has(it, "side")).find(is_here);
        region.and_then(|it| it.class.rsplit(' ').next()).unwrap_or_default()
    }

    /// Points every few pixels along the boundaries of a partition.
    pub fn boundary(&self) -> Vec<Point> {
        let mut points = Vec::new();
        for line in self.find("cut.tear").map(lines).unwrap_or_default() {
            for ends in line.windows(2) {
                let steps = (ends[0].distance(ends[1]) / 4.0).ceil().max(1.0);
                let (x, y) = ((ends[1].x - ends[0].x) / steps, (ends[1].y - ends[0].y) / steps);
                points.extend(
                    (0..=steps as u32).map(f64::from).map(|it| ends[0].shifted(x * it, y * it)),
                );
            }
        }
        points
    }

    pub fn diameter(&self) -> f64 {
        let range = self.find("vnode.0").expect("a range").shape.path();
        let radius = range.split('A').nth(1).and_then(|it| it.split(' ').next()).expect("an arc");
        2.0 * radius.parse::<f64>().expect("a radius")
    }
}
