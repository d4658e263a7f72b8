//! A version as a chip: its name and value on its colour, on a disk, in a message or at a client.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Shared, Value};
use dynamo_words as say;

use super::text::{REGULAR, SMALLEST, centred, ending, starting, text_width, wrapped};
use crate::excerpt;
use crate::layout::area::Area;
use crate::phrases::isolated;
use crate::shape::{Item, Point};

/// The space before a chip's name, and between two chips without values.
const PAD: f64 = 6.0;
const GAP: f64 = 2.0;
/// The distance between the lines of a value.
const LINE: f64 = 14.0;

/// The height of a chip whose value has so many lines.
pub(in crate::stage) fn height(lines: usize) -> f64 {
    LINE * lines as f64 + 5.0
}

/// A text in lines of a width, if it needs at most so many.
fn broken(mut text: &str, size: f64, width: f64, most: usize) -> Option<Vec<&str>> {
    let mut lines = Vec::new();
    while lines.len() + 1 < most && !text.is_empty() {
        let (line, rest) = wrapped(text, size, width);
        lines.push(line);
        text = rest;
    }
    lines.extend((lines.is_empty() || !text.is_empty()).then_some(text));
    (text_width(text, size) <= width + 1e-9).then_some(lines)
}

#[derive(Clone, Debug, PartialEq)]
pub(in crate::stage) struct Chip {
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
    /// The space around its name in a row of chips that is too long for the usual one.
    pub padding: Option<f64>,
    /// Whether no later version was written. If it is superseded anyway, it is lost and not old.
    pub is_newest: bool,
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
            padding: None,
            is_newest: false,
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
        let width = text_width(&self.name, SMALLEST);
        self.padding.map_or((width + 4.0).max(20.0), |it| width + it)
    }

    /// The space after it in a row.
    fn gap(&self) -> f64 {
        self.padding.map_or(GAP, |it| it / 2.0)
    }

    fn plate(&self, id: &str, area: Area) -> Item {
        // A tombstone has round ends.
        let corner =
            if self.value.is_none() { area.height / 2.0 } else { (area.width / 3.3).min(6.0) };
        Item::new(id, self.class("chip"), area.shape(corner))
    }

    /// As much of the value as fits.
    fn lines(&self, width: f64, font: f64, most: usize) -> Vec<String> {
        let (size, room) = (font * REGULAR, width - self.indent(font) - 2.0);
        let fits = |text: &str| broken(text, size, room, most).is_some();
        let text = match &self.fields {
            Some(fields) => fields.fitted(&fits),
            None => excerpt::of(self.text(), &self.others, &fits),
        };
        let lines = broken(&text, size, room, most).unwrap_or_else(|| Vec::from([&*text]));
        match lines[..] {
            // The mark of an excerpt is not worth a line.
            [_, "…}"] => self.lines(width, font, 1),
            _ => lines.into_iter().map(String::from).collect(),
        }
    }

    /// How many of `most` lines it uses at a width. An excerpt needs no more than two.
    pub fn line_count(&self, width: f64, most: usize) -> usize {
        let room = width - self.indent(SMALLEST) - 2.0;
        let whole = broken(self.text(), SMALLEST * REGULAR, room, most);
        let is_brief = |it: &excerpt::Fields| text_width(&it.brief(), SMALLEST * REGULAR) <= room;
        let excerpt = || if self.fields.as_ref().is_some_and(is_brief) { 1 } else { most.min(2) };
        whole.map_or_else(excerpt, |lines| lines.len())
    }

    /// The plate, then the name and as much of the value as fits: in smaller type before it is shortened.
    pub fn items(&self, id: &str, area: Area, font: f64) -> Vec<Item> {
        let most = (2..=4).rfind(|lines| height(*lines) <= area.height).unwrap_or(1);
        let font = if most > 1 || self.width(font) > area.width + 4.0 { SMALLEST } else { font };
        let at = |x: f64| Point::new(area.left() + x, area.at.y);
        let mut items = Vec::from([self.plate(id, area)]);
        if !self.name.is_empty() {
            let name = starting(at(PAD), self.name.clone(), font);
            items.push(Item::new(format!("{id}.letter"), self.class("chip-letter"), name));
        }
        let lines = self.lines(area.width, font, most);
        for (index, line) in lines.iter().enumerate() {
            let y = LINE * (index as f64 - (lines.len() - 1) as f64 / 2.0);
            let line = starting(at(self.indent(font)).shifted(0.0, y), isolated(line), font);
            let id = format!("{id}.value{}", ".rest".repeat(index));
            items.push(Item::new(id, self.class("value"), line));
        }
        let tag = if self.is_newest { "lost" } else { "old" };
        let has_room = self.width(font) + text_width(tag, SMALLEST) + 3.0 <= area.width;
        if self.is_superseded && has_room && lines.len() == 1 {
            let word = ending(at(area.width - PAD), tag.into(), SMALLEST);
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
pub(in crate::stage) fn row_width(chips: &[Chip]) -> f64 {
    chips.iter().map(|it| it.short_width() + it.gap()).sum::<f64>()
        - chips.last().map_or(GAP, Chip::gap)
}

/// The chips that fit side by side. If some do not, the last one says how many.
pub(in crate::stage) fn shortened_row(chips: &[Chip], width: f64) -> Vec<Chip> {
    for count in (0..=chips.len().min(8)).rev() {
        let mut row = chips[..count].to_vec();
        row.extend((count < chips.len()).then(|| Chip::plain(format!("+{}", chips.len() - count))));
        for padding in [None, Some(4.0), Some(1.0)] {
            row.iter_mut().for_each(|it| it.padding = padding);
            if row_width(&row) <= width {
                return row;
            }
        }
    }
    let more = Chip { padding: Some(4.0), ..Chip::plain("+".into()) };
    if chips.is_empty() { Vec::new() } else { Vec::from([more]) }
}

/// Chips without values from a point at their left, each with its two items.
pub(in crate::stage) fn row_items(id: &str, chips: &[Chip], left: Point, height: f64) -> Vec<Item> {
    let (mut x, mut items) = (0.0, Vec::new());
    for (index, chip) in chips.iter().enumerate() {
        let width = chip.short_width();
        let area = Area::new(left.shifted(x + width / 2.0, 0.0), (width, height));
        items.extend(chip.short_items(&format!("{id}{index}"), area));
        x += width + chip.gap();
    }
    items
}
