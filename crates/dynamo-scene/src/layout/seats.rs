//! The seats of the cards. Each touches a circle around the ring, in the direction of its node.

use alloc::vec::Vec;
use core::f64::consts::TAU;

use super::area::Area;
use super::{BAND, CENTRE, spread_around};

/// The least distance between two seats, through which a boundary can pass.
pub(super) const GAP: f64 = 8.0;
/// The height of a dock, and its distance from the card.
const DOCK: (f64, f64) = (25.0, 3.0);
/// The most rounds in which overlapping seats push each other apart.
const ROUNDS: usize = 400;

/// The measures of the picture, which depend on the number of nodes.
#[derive(Debug, PartialEq)]
pub(crate) struct Size {
    /// The radius of the ring.
    pub band: f64,
    /// The radius of a node.
    pub radius: f64,
    /// The radius of the circle that cards stay out of.
    pub clear: f64,
    pub card: (f64, f64),
    pub client: (f64, f64),
    /// The lines of a card, and their font size.
    pub rows: usize,
    pub font: f64,
    /// The least angle between two seats: enough for two nodes inside the ring.
    angle: f64,
}

const FULL: Size = Size {
    band: 140.0,
    radius: 25.0,
    clear: 172.0,
    card: (172.0, 92.0),
    client: (172.0, 92.0),
    rows: 4,
    font: 18.0,
    angle: 0.58,
};
const COMPACT: Size = Size {
    band: BAND,
    radius: 20.0,
    clear: 194.0,
    card: (140.0, 68.0),
    client: (118.0, 68.0),
    rows: 3,
    font: 16.0,
    angle: 0.38,
};

impl Size {
    pub fn of(nodes: usize) -> &'static Size {
        if nodes <= 8 { &FULL } else { &COMPACT }
    }

    /// Whether there is room for a card at every node, not only at those that matter.
    pub fn is_full(&self) -> bool {
        *self == FULL
    }

    /// The radius of the circle for nodes that are inside the ring.
    pub fn inner(&self) -> f64 {
        self.band - self.radius - 15.0
    }
}

/// The room for one card.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Seat {
    /// It ascends from seat to seat, and may be outside the first turn.
    pub angle: f64,
    /// The card and its dock together.
    pub area: Area,
}

impl Seat {
    fn at(angle: f64, size: &Size) -> Seat {
        let whole = (size.card.0, size.card.1 + DOCK.0 + DOCK.1);
        Seat { angle, area: Area::touching(size.clear, angle, whole) }
    }

    /// 1 in the lower half of the picture, -1 in the upper half.
    fn outward(&self) -> f64 {
        if self.area.at.y < CENTRE.y - 1.0 { -1.0 } else { 1.0 }
    }

    pub fn card(&self) -> Area {
        let Area { at, width, height } = self.area;
        let dock = DOCK.0 + DOCK.1;
        Area::new(at.shifted(0.0, -self.outward() * dock / 2.0), (width, height - dock))
    }

    /// One line beyond the card. It guarantees that every region has room for its name and its
    /// clients, however narrow it is.
    pub fn dock(&self) -> Area {
        let Area { at, width, height } = self.area;
        Area::new(at.shifted(0.0, self.outward() * (height - DOCK.0) / 2.0), (width, DOCK.0))
    }
}

/// The seats nearest to ascending angles at which they do not overlap.
pub(super) fn place(angles: &[f64], size: &Size) -> Vec<Seat> {
    let mut seats: Vec<Seat> =
        spread_around(angles, size.angle).into_iter().map(|it| Seat::at(it, size)).collect();
    for _ in 0..if seats.len() > 1 { ROUNDS } else { 0 } {
        let mut is_clear = true;
        for index in 0..seats.len() {
            let next = (index + 1) % seats.len();
            let (x, y) = seats[index].area.gaps(&seats[next].area);
            let apart = seats[next].angle - seats[index].angle + if next == 0 { TAU } else { 0.0 };
            let missing = ((GAP - x.max(y)) / (size.clear * 1.5)).max(size.angle - apart);
            if missing > 1e-6 {
                // Pushing a little too far ends the rounds sooner.
                let push = missing / 2.0 + 0.002;
                seats[index] = Seat::at(seats[index].angle - push, size);
                seats[next] = Seat::at(seats[next].angle + push, size);
                is_clear = false;
            }
        }
        if is_clear {
            break;
        }
    }
    seats
}
