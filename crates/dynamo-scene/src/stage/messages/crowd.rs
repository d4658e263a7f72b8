//! A crowd: so many messages that one cannot be told from the other. They are dots without ways,
//! signs and words; thousands are only counted.

use dynamo_analysis::pick::Pick;
use dynamo_core::collections::Map;
use dynamo_core::{Endpoint, Message};
use dynamo_sim::View;

use super::flight::{direction, part};
use crate::layout::Size;
use crate::layout::plan::Plan;
use crate::mark::{drawn_hint, outline};
use crate::palette::hue;
use crate::shape::{Anchor, Item, Point, Shape, push_place};
use crate::stage::parts::scene::Scene;

/// More messages than this are a crowd.
const MOST_WAYS: usize = 80;
/// With more messages than this, only their number on every link is drawn.
const MOST_FLIGHTS: usize = 1_000;
/// The most links whose messages are counted in the picture.
const MOST_COUNTS: usize = 120;
/// The hue of what carries no version of the key in focus.
const PLAIN: &str = "plain";
/// How wide the rim of a hollow dot is.
const RIM: f64 = 1.75;

/// Whether there are so many messages that one cannot be told from the other.
pub fn is_crowd(view: &View) -> bool {
    view.flights.len() > MOST_WAYS
}

/// Whether that is so even without heartbeats and other periodic messages.
pub(in crate::stage) fn is_busy(view: &View) -> bool {
    view.flights.values().filter(|it| !it.message.is_background()).nth(MOST_WAYS).is_some()
}

/// Whether there are so many that not even dots can be told apart.
pub(in crate::stage) fn is_countless(view: &View) -> bool {
    view.flights.len() > MOST_FLIGHTS
}

/// The messages of a crowd. All of one look are one shape: hundreds of elements that all move cost
/// more than a frame.
#[derive(Default)]
pub(in crate::stage) struct Crowd(Map<Look, String>);

/// How a message of a crowd looks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Look {
    form: Form,
    direction: &'static str,
    /// The hue of the version that it carries.
    hue: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Form {
    /// What goes on for ever.
    Point,
    /// What carries no versions.
    Disc,
    /// What carries versions.
    Square,
    /// A square in a frame.
    Hint,
}

impl Form {
    fn name(self) -> &'static str {
        match self {
            Form::Point => "point",
            Form::Disc => "disc",
            Form::Square => "square",
            Form::Hint => "hint",
        }
    }
}

impl Crowd {
    /// Adds a message at a place, with the number of the version that it carries.
    pub(crate) fn add(&mut self, message: &Message, at: Point, version: Option<usize>) {
        let form = match outline(message.kind(), at, 1.0) {
            _ if drawn_hint(message).is_some() => Form::Hint,
            Shape::Rectangle { .. } => Form::Square,
            _ if message.is_background() => Form::Point,
            _ => Form::Disc,
        };
        let look = Look { form, direction: direction(message), hue: version.map_or(PLAIN, hue) };
        // Closer than anybody sees; shorter is sooner read.
        let tenths = |value: f64| (value * 10.0).round() / 10.0;
        let d = self.0.entry(look).or_default();
        d.push('M');
        push_place(d, Point::new(tenths(at.x), tenths(at.y)));
        d.push_str("h0");
    }

    pub(crate) fn paint(self, items: &mut Vec<Item>) {
        for (look, d) in self.0 {
            let size = look.size();
            let hollow = [("rim", size), ("face", size - 2.0 * RIM)];
            let rings = match (look.form, look.direction) {
                (Form::Hint, _) => [&hollow[..], &[("core", size * 0.5)]].concat(),
                (_, "reply") => hollow.into(),
                _ => [("rim", size)].into(),
            };
            let Look { form, direction, hue } = look;
            let form = form.name();
            for (ring, size) in rings {
                let shape = Shape::Dots { d: d.clone(), size };
                let class = format!("dots {form} {direction} {hue} {ring}");
                let id = format!("crowd.{form}.{direction}.{hue}.{ring}");
                items.push(Item::new(id, class, shape));
            }
        }
    }
}

impl Look {
    fn size(self) -> f64 {
        match (self.form, self.hue) {
            (Form::Point, _) => 5.0,
            (Form::Hint, _) => 13.0,
            (_, PLAIN) => 8.0,
            _ => 13.0,
        }
    }
}

/// The message of a crowd that is nearest to a place, within reach.
pub fn in_crowd(view: &View, size: Size, place: Point, reach: f64) -> Option<Pick> {
    if !is_crowd(view) || is_countless(view) {
        return None;
    }
    let plan = Plan::of(view, size);
    let mut nearest = None;
    for (id, flight) in &view.flights {
        let Some(way) = plan.way(flight.name.from, flight.name.to) else { continue };
        let distance = way.at(part(flight, view.moment.time)).distance(place);
        if distance <= reach && nearest.is_none_or(|(least, _)| distance < least) {
            nearest = Some((distance, *id));
        }
    }
    nearest.map(|(_, id)| Pick::Message(id))
}

/// Draws how many messages are on every link.
pub(in crate::stage) fn paint_counts(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let mut links: Map<(Endpoint, Endpoint), usize> = Map::new();
    for flight in scene.view.flights.values() {
        *links.entry((flight.name.from, flight.name.to)).or_default() += 1;
    }
    let ranked = links.into_iter().map(|(link, count)| (std::cmp::Reverse(count), link));
    let mut ranked: Vec<_> = ranked.collect();
    ranked.sort_unstable();
    let mut busiest: Vec<((Endpoint, Endpoint), usize)> =
        ranked.into_iter().map(|(count, link)| (link, count.0)).collect();
    let all = busiest.len();
    busiest.truncate(MOST_COUNTS);
    let mut text = format!("{} messages in flight", scene.view.flights.len());
    if all > MOST_COUNTS {
        text.push_str(&format!(" on {all} links"));
    }
    let shape = Shape::Text { at: scene.plan.centre, text, size: 14.0, anchor: Anchor::Middle };
    items.push(Item::new("flights.note", "note", shape));
    for ((from, to), count) in busiest {
        let Some(way) = scene.plan.way(from, to) else { continue };
        let at = way.at(0.5);
        let text = count.to_string();
        let id = format!("link.{from}.{to}");
        let (width, height) = (10.0 + 8.0 * text.len() as f64, 18.0);
        let badge = Shape::Rectangle { at, width, height, corner: 9.0 };
        let title = format!("{count} messages from {from} to {to}");
        items.push(Item::new(id.clone(), "count", badge).titled(title));
        let shape = Shape::Text { at, text, size: 12.0, anchor: Anchor::Middle };
        items.push(Item::new(format!("{id}.number"), "count-number", shape));
    }
}
