//! The lines of a card. Text that does not fit is cut or left out; the card never grows.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::chip::{Copies, Look};
use super::text::{REGULAR, centred, fitted, text_width};
use crate::layout::area::Area;
use crate::pick::Pick;
use crate::shape::{Anchor, Item, Point, Shape};

/// The margin inside a card, and the space between two spans.
const PAD: f64 = 6.0;
pub(super) const SPACE: f64 = 7.0;

/// A piece of a line: the letters of some versions, then a text.
#[derive(Clone, Default)]
pub(super) struct Span {
    /// The last part of its id.
    pub name: String,
    pub class: &'static str,
    pub text: String,
    /// The numbers of the versions, each with the classes of its state.
    pub chips: Vec<(usize, &'static str)>,
    pub title: Option<String>,
    /// Whether it may be left out without a sign that there is more.
    pub is_optional: bool,
}

impl Span {
    pub fn new(name: impl Into<String>, class: &'static str, text: impl Into<String>) -> Self {
        Span { name: name.into(), class, text: text.into(), ..Span::default() }
    }

    pub fn titled(self, title: String) -> Self {
        Span { title: Some(title), ..self }
    }

    pub fn optional(self) -> Self {
        Span { is_optional: true, ..self }
    }

    /// Names and values have the card's font size; everything else is smaller.
    fn size(&self, font: f64) -> f64 {
        if matches!(self.class, "holder" | "client-name" | "value") { font } else { font * 0.92 }
    }

    /// The font size at which a bold text is as wide as this one.
    fn measure(&self, font: f64) -> f64 {
        let is_regular = matches!(self.class, "value" | "role" | "remark" | "vector" | "belief");
        self.size(font) * if is_regular { REGULAR } else { 1.0 }
    }

    fn numbers(&self) -> Vec<usize> {
        self.chips.iter().map(|(number, _)| *number).collect()
    }

    fn indent(&self, font: f64) -> f64 {
        if self.chips.is_empty() {
            0.0
        } else {
            Copies::new(&self.numbers(), font + 1.0).width() + 5.0
        }
    }

    pub fn width(&self, font: f64) -> f64 {
        self.indent(font) + text_width(&self.text, self.measure(font))
    }
}

/// The width that a card has for text.
pub(super) fn room(area: &Area) -> f64 {
    area.width - 2.0 * PAD
}

/// Puts each span in the first of at most `most` lines that has room for it, the optional ones
/// last. Also returns whether one that is not optional was left out.
pub(super) fn flow(spans: Vec<Span>, most: usize, width: f64, font: f64) -> (Vec<Vec<Span>>, bool) {
    let (mut lines, mut used, mut is_cut) = (Vec::<Vec<Span>>::new(), Vec::<f64>::new(), false);
    let (optional, essential): (Vec<_>, Vec<_>) = spans.into_iter().partition(|it| it.is_optional);
    for span in essential.into_iter().chain(optional) {
        let needed = span.width(font);
        match used.iter().position(|it| it + needed <= width) {
            Some(line) => {
                used[line] += needed + SPACE;
                lines[line].push(span);
            }
            None if lines.len() < most => {
                used.push(needed + SPACE);
                lines.push(Vec::from([span]));
            }
            None => is_cut |= !span.is_optional,
        }
    }
    (lines, is_cut)
}

/// A card that is ready to be drawn.
pub(super) struct Card {
    pub id: String,
    pub area: Area,
    pub font: f64,
    /// The height of a line.
    pub row: f64,
    pub pick: Pick,
}

impl Card {
    fn middle(&self, line: usize) -> f64 {
        match self.area.height < 2.0 * self.row {
            true => self.area.at.y,
            false => self.area.top() + 4.0 + self.row * (line as f64 + 0.5),
        }
    }

    pub fn paint_lines(&self, lines: Vec<Vec<Span>>, items: &mut Vec<Item>) {
        for (line, spans) in lines.into_iter().enumerate() {
            let mut at = Point::new(self.area.left() + PAD, self.middle(line));
            for span in spans {
                let left = self.area.left() + PAD + room(&self.area) - at.x;
                let width = span.width(self.font);
                self.paint_span(span, at, left, items);
                at.x += width + SPACE;
            }
        }
    }

    fn paint_span(&self, span: Span, at: Point, room: f64, items: &mut Vec<Item>) {
        let (id, indent) = (format!("{}.{}", self.id, span.name), span.indent(self.font));
        if !span.chips.is_empty() {
            let numbers = span.numbers();
            let copies = Copies::new(&numbers, self.font + 1.0);
            let state = |number| span.chips.iter().find(|it| it.0 == number).map_or("", |it| it.1);
            let (title, pick) = (span.title.clone(), self.pick.clone());
            let look = Look { classes: ("chip", "chip-letter"), state: &state, title, pick };
            copies.paint(&id, at.shifted(copies.width() / 2.0, 0.0), &look, items);
        }
        // A slightly smaller font is better than an ellipsis, except for values of any length.
        let least = if span.class == "value" { 1.0 } else { 0.78 };
        let whole = text_width(&span.text, span.measure(self.font));
        let font = self.font * ((room - indent) / whole.max(1.0)).clamp(least, 1.0);
        let text = fitted(&span.text, span.measure(font), room - indent + 0.01);
        if !text.is_empty() && room - indent > self.font {
            let (at, size) = (at.shifted(indent, 0.0), span.size(font));
            let shape = Shape::Text { at, text, size, anchor: Anchor::Start };
            let item = Item::new(id, format!("detail {}", span.class), shape);
            items.push(match span.title {
                Some(title) => item.titled(title).picking(self.pick.clone()),
                None => item,
            });
        }
    }

    /// Draws a request's quorum count across a line.
    pub fn paint_quorum(
        &self,
        line: usize,
        (text, class): (String, &'static str),
        request: Pick,
        items: &mut Vec<Item>,
    ) {
        let at = Point::new(self.area.at.x, self.middle(line) + 1.0);
        let plate = Area::new(at, (self.area.width - 8.0, self.row - 1.0));
        let size = (self.font * 0.92).min((plate.width - 8.0) / text_width(&text, 1.0));
        items.push(Item::new("quorum.plate", class, plate.shape(5.0)).picking(request));
        items.push(Item::new("quorum", class, centred(at, text, size)));
    }

    /// Draws the sign that something was left out.
    pub fn paint_more(&self, items: &mut Vec<Item>) {
        let at = self.area.at.shifted(self.area.width / 2.0 - 12.0, 3.0 - self.area.height / 2.0);
        items.push(Item::new(
            format!("{}.more", self.id),
            "detail more",
            centred(at, "…".into(), 16.0),
        ));
    }
}
