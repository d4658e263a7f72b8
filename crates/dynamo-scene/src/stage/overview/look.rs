//! The mark of one replica in All keys. Its shape tells its state without colour.

use dynamo_analysis::overview::Risk;
use dynamo_analysis::overview::inventory::State;

use crate::layout::area::Area;
use crate::palette::risk_class;
use crate::shape::{Item, Point, Shape, number, place};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::stage) struct Look {
    pub state: State,
    /// Whether it is selected, or has just moved.
    pub is_strong: bool,
    /// Whether its node is down or out of the client's reach.
    pub is_down: bool,
    /// The risk of its key. During a fault, that decides the colour instead of the node.
    pub risk: Option<Risk>,
    /// Whether it is part of an arc of many keys.
    pub is_lane: bool,
}

/// The class of a state.
pub(in crate::stage) fn name(state: State) -> &'static str {
    ["current", "sibling", "stale", "updating", "missing", "awaited", "hint"][state as usize]
}

impl Look {
    pub(crate) fn of(state: State) -> Self {
        Look { state, is_strong: false, is_down: false, risk: None, is_lane: false }
    }

    /// The end of the ID of all marks with this look.
    pub(crate) fn id(self) -> String {
        let id = format!("{}.{}", name(self.state), u8::from(self.is_strong));
        match self.risk {
            Some(risk) => {
                format!("{id}.{}.{}", if self.is_down { "down" } else { "up" }, risk_class(risk))
            }
            None => id,
        }
    }

    pub(crate) fn class(self) -> String {
        let mut class = String::from(if self.is_lane { "lane " } else { "bead " });
        class += if self.is_down { "down" } else { name(self.state) };
        class += if self.is_strong { " strong" } else { "" };
        if let Some(risk) = self.risk {
            class = class + " risk " + risk_class(risk);
        }
        class
    }

    pub(crate) fn outline(self, at: Point, radius: f64) -> String {
        match self.state {
            _ if self.is_down => {
                let half = (radius * 0.62).clamp(1.6, 5.0);
                let [r, d] = [half, 2.0 * half].map(number);
                format!("M{}m-{r} -{r}l{d} {d}m0 -{d}l-{d} {d}", place(at))
            }
            State::Hint => Area::new(at, (1.8 * radius, 1.8 * radius)).shape(0.0).path(),
            State::Sibling => {
                let r = number(radius * 1.2);
                format!("M{}m-{r} 0l{r} -{r}l{r} {r}l-{r} {r}Z", place(at))
            }
            _ => Shape::Circle { at, radius }.path(),
        }
    }

    /// The width of an arc in a lane. An ordinary one is narrow, because a pale one would lack contrast.
    pub(crate) fn width(self, lane: f64) -> f64 {
        let is_ordinary = matches!(self.state, State::Current | State::Updating | State::Awaited);
        if is_ordinary && !self.is_strong && self.risk.is_none() { lane * 0.4 } else { lane }
    }

    /// A mark with this look, for a legend.
    pub(crate) fn sample(self, id: String, at: Point) -> Item {
        let shape = match self.is_lane {
            true => Shape::Dots { d: format!("M{}m-5.5 0h11", place(at)), size: self.width(7.0) },
            false => Shape::Path { d: self.outline(at, 4.5) },
        };
        Item::new(id, self.class(), shape)
    }
}
