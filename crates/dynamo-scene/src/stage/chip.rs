//! A version as a chip: its name and value on its colour, on a disk, in a message or at a client.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Shared, Value};
use dynamo_words as say;

use super::text::{REGULAR, SMALLEST, centred, starting, text_width, wrapped};
use crate::excerpt;
use crate::layout::area::Area;
use crate::phrases::isolated;
use crate::shape::{Anchor, Item, Point, Shape};

const OLD: &str = "old";
/// The space before a chip's name, and between two chips without values.
const PAD: f64 = 6.0;
const GAP: f64 = 2.0;
/// The height of a chip whose value has two lines.
pub(super) const TWO_LINES: f64 = 33.0;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Chip {
    /// Empty for a value that no disk stores.
    pub name: String,
    /// The class of its colour.
    pub hue: &'static str,
    /// None for a tombstone.
    pub value: Option<String>,
    /// The values that a shortened one must differ from.
    pub others: Shared<[Value]>,
    /// What is shown in place of a JSON document.
    pub fields: Option<excerpt::Fields>,
    pub is_superseded: bool,
    pub is_unflushed: bool,
}

impl Chip {
    /// A chip that is no version.
    pub fn plain(name: String) -> Self {
        let (value, others) = (Some(String::new()), Shared::from([]));
        Chip {
            name,
            hue: "plain",
            value,
            others,
            fields: None,
            is_superseded: false,
            is_unflushed: false,
        }
    }

    pub fn class(&self, part: &str) -> String {
        let flag = |is: bool, class| if is { class } else { "" };
        format!(
            "{part} {}{}{}{}",
            self.hue,
            flag(self.is_superseded, " old"),
            flag(self.value.is_none(), " tombstone"),
            flag(self.is_unflushed, " unflushed")
        )
    }

    fn text(&self) -> &str {
        self.value.as_deref().unwrap_or(say::ring_label::DELETED)
    }

    /// The width before the value.
    fn indent(&self, font: f64) -> f64 {
        PAD + if self.name.is_empty() { 0.0 } else { text_width(&self.name, font) + 0.35 * font }
    }

    /// The width that shows its whole value.
    pub fn width(&self, font: f64) -> f64 {
        self.indent(font) + text_width(self.text(), font * REGULAR) + PAD
    }

    /// The width without its value.
    pub fn short_width(&self) -> f64 {
        (text_width(&self.name, SMALLEST) + 4.0).max(20.0)
    }

    fn plate(&self, id: &str, area: Area) -> Item {
        // A tombstone has round ends.
        let corner = if self.value.is_none() { area.height / 2.0 } else { 6.0 };
        Item::new(id, self.class("chip"), area.shape(corner))
    }

    /// The plate, then the name and as much of the value as fits: in smaller type before it is shortened.
    pub fn items(&self, id: &str, area: Area, font: f64) -> Vec<Item> {
        let font = if self.width(font) > area.width + 4.0 { SMALLEST } else { font };
        let at = |x: f64| Point::new(area.left() + x, area.at.y);
        let mut items = Vec::from([self.plate(id, area)]);
        if !self.name.is_empty() {
            let name = starting(at(PAD), self.name.clone(), font);
            items.push(Item::new(format!("{id}.letter"), self.class("chip-letter"), name));
        }
        let (size, room) = (font * REGULAR, area.width - self.indent(font) - 2.0);
        let is_tall = area.height >= TWO_LINES;
        let fits = |text: &str| {
            text_width(if is_tall { wrapped(text, size, room).1 } else { text }, size)
                <= room + 1e-9
        };
        let text = match &self.fields {
            Some(fields) => fields.fitted(&fits),
            None => excerpt::of(self.text(), &self.others, &fits),
        };
        let (first, second) = if is_tall { wrapped(&text, size, room) } else { (&*text, "") };
        let shift = if second.is_empty() { 0.0 } else { 7.0 };
        for (name, line, y) in [("value", first, -shift), ("value.rest", second, shift)] {
            if name == "value" || !line.is_empty() {
                let line = starting(at(self.indent(font)).shifted(0.0, y), isolated(line), font);
                items.push(Item::new(format!("{id}.{name}"), self.class("value"), line));
            }
        }
        if self.is_superseded && self.width(font) + text_width(OLD, SMALLEST) + 3.0 <= area.width {
            let (at, anchor) = (at(area.width - PAD), Anchor::End);
            let word = Shape::Text { at, text: OLD.into(), size: SMALLEST, anchor };
            items.push(Item::new(format!("{id}.old"), "stale", word));
        }
        items
    }

    /// The plate and the name.
    pub fn short_items(&self, id: &str, area: Area) -> [Item; 2] {
        let name = centred(area.at, self.name.clone(), SMALLEST);
        [self.plate(id, area), Item::new(format!("{id}.letter"), self.class("chip-letter"), name)]
    }
}

/// The width of chips without values, side by side.
pub(super) fn row_width(chips: &[Chip]) -> f64 {
    chips.iter().map(|it| it.short_width() + GAP).sum::<f64>() - GAP
}

/// The chips that fit side by side. If some do not, the last one says how many.
pub(super) fn shortened_row(chips: &[Chip], width: f64) -> Vec<Chip> {
    let first = |count: usize| {
        let mut row = chips[..count].to_vec();
        row.extend((count < chips.len()).then(|| Chip::plain(format!("+{}", chips.len() - count))));
        row
    };
    let mut rows = (1..=chips.len().min(8)).rev().map(first);
    rows.find(|row| row_width(row) <= width).unwrap_or_else(|| first(0))
}

/// Chips without values from a point at their left, each with its two items.
pub(super) fn row_items(id: &str, chips: &[Chip], left: Point, height: f64) -> Vec<Item> {
    let (mut x, mut items) = (0.0, Vec::new());
    for (index, chip) in chips.iter().enumerate() {
        let width = chip.short_width();
        let area = Area::new(left.shifted(x + width / 2.0, 0.0), (width, height));
        items.extend(chip.short_items(&format!("{id}{index}"), area));
        x += width + GAP;
    }
    items
}
