//! A sequence of scenes as one animated SVG. A shape is written once, with the times at which it is
//! visible, and a message is written once with the points that it passes.

use crate::layout::Size;
use crate::shape::{Anchor, Item, Point, Shape, number, place};
use crate::svg::{element, escaped};
use crate::text::text_width;

/// The height of the caption's two lines, and their font size.
pub const CAPTION: f64 = 52.0;
const FONT: f64 = 17.0;
/// With this many shapes the file is large enough.
const MOST_SHAPES: usize = 2_500;
/// How long the last scene stays before the film starts again, in seconds.
const REST: f64 = 2.5;

/// The rule that shows a still picture to people who prefer reduced motion. The page has its own.
pub const STYLE: &str = "@media (prefers-reduced-motion: reduce) { \
                         #film-moving { display: none } #film-still { display: inline } }";

/// The scenes so far.
#[derive(Default)]
pub struct Film {
    /// The time of each scene, in seconds.
    times: Vec<f64>,
    /// From the back to the front, each with the scenes that contain it.
    shapes: Vec<(Item, Vec<usize>)>,
    messages: Vec<Flight>,
    last: Vec<Item>,
    /// A second film with the same times, and how far down it begins.
    pub below: Option<(Box<Film>, f64)>,
}

/// A message: its shapes where it first appears, and its position in each scene from there on.
struct Flight {
    items: Vec<Item>,
    first: usize,
    points: Vec<Point>,
}

fn centre(item: &Item) -> Point {
    match item.shape {
        Shape::Circle { at, .. } | Shape::Rectangle { at, .. } => at,
        _ => Point::default(),
    }
}

impl Film {
    /// Whether no further scene should be added.
    pub fn is_full(&self) -> bool {
        self.shapes.len() + 4 * self.messages.len() > MOST_SHAPES
            || self.below.as_ref().is_some_and(|it| it.0.is_full())
    }

    /// Adds the next scene.
    pub fn push(&mut self, seconds: f64, items: Vec<Item>) {
        let scene = self.times.len();
        self.times.push(seconds);
        let plain = |item| Item { title: None, touch: None, ..item };
        // Timers and crowds would be new shapes in every scene.
        let is_kept =
            |it: &Item| !it.is_stop && !it.id.starts_with("timer.") && !it.id.starts_with("crowd.");
        self.last = items.into_iter().filter(is_kept).map(plain).collect();
        let (mut cursor, mut is_new) = (0, false);
        for item in &self.last {
            if let Some(rest) = item.id.strip_prefix("message.") {
                if !rest.contains('.') {
                    let known = self.messages.iter_mut().rev().find(|it| it.items[0].id == item.id);
                    is_new = known.is_none();
                    match known {
                        Some(flight) => flight.points.push(centre(item)),
                        None => self.messages.push(Flight {
                            items: Vec::new(),
                            first: scene,
                            points: Vec::from([centre(item)]),
                        }),
                    }
                }
                self.messages
                    .last_mut()
                    .filter(|_| is_new)
                    .into_iter()
                    .for_each(|it| it.items.push(item.clone()));
                continue;
            }
            // Searching on from the last shape keeps the order of every scene.
            match self.shapes[cursor..].iter().position(|(it, _)| it == item) {
                Some(offset) => cursor += offset,
                None => self.shapes.insert(cursor, (item.clone(), Vec::new())),
            }
            self.shapes[cursor].1.push(scene);
            cursor += 1;
        }
    }

    /// The SVG document, with the classes of the page.
    pub fn document(&self, size: Size, title: &str) -> String {
        let (width, height, title) = (number(size.width), number(size.height), escaped(title));
        let mut text = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage standalone\" role=\"img\" \
             width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" aria-label=\"{title}\">\n\
             <rect class=\"paper\" width=\"{width}\" height=\"{height}\"/>\n<g id=\"film-moving\">\n"
        );
        let with_below = |part: fn(&Film) -> String| match &self.below {
            Some((film, y)) => format!(
                "{}<g transform=\"translate(0 {})\">{}</g>",
                part(self),
                number(*y),
                part(film)
            ),
            None => part(self),
        };
        text += &with_below(Film::moving);
        text += "</g>\n<g id=\"film-still\" display=\"none\">";
        text += &with_below(|it| it.last.iter().map(without_id).collect());
        text + "</g>\n</svg>\n"
    }

    fn moving(&self) -> String {
        let mut text = String::new();
        for group in self.shapes.chunk_by(|one, other| one.1 == other.1) {
            let items = group.iter().map(|(item, _)| item);
            text += &self.group(items, &group[0].1, "");
        }
        for Flight { items, first, points } in &self.messages {
            let scenes: Vec<usize> = (*first..first + points.len()).collect();
            let offset = |at: &Point| place(at.shifted(-points[0].x, -points[0].y));
            let mut steps = Vec::from([(0.0, offset(&points[0]))]);
            steps.extend(
                scenes.iter().zip(points).map(|(scene, at)| (self.times[*scene], offset(at))),
            );
            steps.push((self.length(), offset(&points[points.len() - 1])));
            let motion = self.animation(
                "animateTransform attributeName=\"transform\" type=\"translate\"",
                &steps,
            );
            text += &self.group(items.iter(), &scenes, &motion);
        }
        text
    }

    fn length(&self) -> f64 {
        self.times.last().unwrap_or(&0.0) + REST
    }

    /// Shapes that are visible in some scenes. A program that does not animate shows the last one.
    fn group<'a>(
        &self,
        items: impl Iterator<Item = &'a Item>,
        scenes: &[usize],
        motion: &str,
    ) -> String {
        let shapes: String = items.map(without_id).collect();
        if scenes.len() == self.times.len() && motion.is_empty() {
            return shapes + "\n";
        }
        let state =
            |scene: usize| if scenes.binary_search(&scene).is_ok() { "visible" } else { "hidden" };
        let mut steps: Vec<(f64, String)> = self
            .times
            .iter()
            .enumerate()
            .map(|(scene, time)| (*time, state(scene).into()))
            .collect();
        steps.dedup_by(|later, earlier| later.1 == earlier.1);
        let shown =
            self.animation("animate attributeName=\"visibility\" calcMode=\"discrete\"", &steps);
        format!("<g visibility=\"{}\">{shown}{motion}{shapes}</g>\n", state(self.times.len() - 1))
    }

    fn animation(&self, start: &str, steps: &[(f64, String)]) -> String {
        let share = |time: f64| match (time / self.length() * 10_000.0).round() as u32 {
            10_000.. => "1".into(),
            share => format!("0.{share:04}"),
        };
        let times: Vec<String> = steps.iter().map(|(time, _)| share(*time)).collect();
        let values: Vec<&str> = steps.iter().map(|(_, value)| value.as_str()).collect();
        let (length, times, values) = (number(self.length()), times.join(";"), values.join(";"));
        format!(
            "<{start} dur=\"{length}s\" repeatCount=\"indefinite\" keyTimes=\"{times}\" values=\"{values}\"/>"
        )
    }
}

/// An ID recurs in several scenes, so it cannot be that of an element.
fn without_id(item: &Item) -> String {
    element(&Item { id: String::new(), ..item.clone() }).replacen(" id=\"\"", "", 1)
}

/// A caption below a picture, on one or two lines.
pub fn caption(text: &str, picture: Size) -> Vec<Item> {
    let is_long = text_width(text, FONT * 0.88) > picture.width - 24.0;
    let spaces = text.match_indices(' ').map(|(at, _)| at).filter(|_| is_long);
    let lines = match spaces.min_by_key(|at| at.abs_diff(text.len() / 2)) {
        Some(at) => Vec::from([(&text[..at], 13.0), (&text[at + 1..], 35.0)]),
        None => Vec::from([(text, 22.0)]),
    };
    let line = |(text, y): (&str, f64)| {
        let at = Point::new(picture.width / 2.0, picture.height + y);
        Item::new(
            "caption",
            "film-caption",
            Shape::Text { at, text: text.into(), size: FONT, anchor: Anchor::Middle },
        )
    };
    lines.into_iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn disc(id: &str, x: f64) -> Item {
        Item::new(id, id, Shape::Circle { at: Point::new(x, 0.0), radius: 1.0 })
    }

    #[test]
    fn a_shape_is_written_once_and_a_message_moves() {
        let mut film = Film::default();
        film.push(0.0, Vec::from([disc("ring", 0.0), disc("top", 0.0)]));
        film.push(
            1.0,
            Vec::from([
                disc("ring", 0.0),
                disc("chip", 0.0),
                disc("top", 0.0),
                disc("message.7", 5.0),
            ]),
        );
        film.push(
            2.0,
            Vec::from([
                disc("ring", 0.0),
                disc("chip", 0.0),
                disc("top", 0.0),
                disc("message.7", 25.0),
            ]),
        );
        film.push(2.5, Vec::from([disc("ring", 0.0), disc("top", 0.0)]));
        let text = film.document(Size::default(), "<A>");
        let moving = text.split("film-still").next().expect("two parts");
        let order: Vec<&str> = moving
            .split("<circle class=\"")
            .skip(1)
            .filter_map(|it| it.split('"').next())
            .collect();
        assert_eq!(order, ["ring", "chip", "top", "message.7"]);
        assert_eq!(
            moving
                .matches("keyTimes=\"0.0000;0.2000;0.5000\" values=\"hidden;visible;hidden\"")
                .count(),
            2
        );
        assert!(
            moving.contains("keyTimes=\"0.0000;0.2000;0.4000;1\" values=\"0 0;0 0;20 0;20 0\""),
            "{moving}"
        );
        assert!(!text.contains("<A>"));
    }
}
