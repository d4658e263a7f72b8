//! A version as a chip: its name and value on its colour, on a disk, in a message or at a client.

use dynamo_core::{RequestId, Value};
use dynamo_explain::excerpt;
use dynamo_explain::phrases::text::isolated;

use crate::layout::area::Area;
use crate::shape::{Item, Point};
use crate::text::{REGULAR, SMALLEST, centred, ending, starting, text_width, wrapped};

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
        let (line, rest) = wrapped(text, size, width)?;
        lines.push(line);
        text = rest;
    }
    lines.extend((lines.is_empty() || !text.is_empty()).then_some(text));
    (text_width(text, size) <= width + 1e-9).then_some(lines)
}

/// The room that a tile has for a chip.
#[derive(Clone, Copy)]
pub(in crate::stage) struct Space {
    pub width: f64,
    pub lines: usize,
}

/// The put that a chip stands for.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::stage) struct Source {
    pub put: RequestId,
    /// None for a tombstone.
    pub value: Option<Value>,
    /// What is shown in place of a long JSON document.
    pub fields: Option<excerpt::Fields>,
}

/// The text that was chosen for each version in a picture. One without a text shows its letter.
pub(in crate::stage) type Texts = Vec<(RequestId, String)>;

#[derive(Clone, Debug, PartialEq)]
pub(in crate::stage) struct Chip {
    /// Empty for a value that no disk stores.
    pub name: String,
    /// The class of its colour.
    pub hue: &'static str,
    pub source: Option<Source>,
    /// The most that any chip shows of its value, on one line.
    pub longest: String,
    /// Its text in this picture. None while the tiles are being measured.
    pub chosen: Option<String>,
    pub is_superseded: bool,
    pub is_unflushed: bool,
    /// The space around its name in a row of chips that is too long for the usual one.
    pub padding: Option<f64>,
    /// Whether no later version was written. If it is superseded anyway, it is lost and not old.
    pub is_newest: bool,
}

impl Chip {
    /// A chip that is no version.
    pub(crate) fn plain(name: String) -> Self {
        Chip {
            name,
            hue: "plain",
            source: None,
            longest: String::new(),
            chosen: None,
            is_superseded: false,
            is_unflushed: false,
            padding: None,
            is_newest: false,
        }
    }

    pub(crate) fn class(&self, part: &str) -> String {
        let flag = |is: bool, class| if is { class } else { "" };
        format!(
            "{part} {}{}{}{}",
            self.hue,
            flag(self.is_superseded, " old"),
            flag(self.is_tombstone(), " tombstone"),
            flag(self.is_unflushed, " unflushed")
        )
    }

    pub(crate) fn put(&self) -> Option<RequestId> {
        self.source.as_ref().map(|source| source.put)
    }

    pub(crate) fn is_tombstone(&self) -> bool {
        self.source.as_ref().is_some_and(|source| source.value.is_none())
    }

    /// Takes the text of its version.
    pub(crate) fn choose(&mut self, texts: &Texts) {
        let own = texts.iter().find(|(put, _)| Some(*put) == self.put());
        self.chosen = Some(own.map(|(_, text)| text.clone()).unwrap_or_default());
    }

    pub(crate) fn text(&self) -> &str {
        self.chosen.as_deref().unwrap_or(&self.longest)
    }

    /// The word at the end of a superseded version.
    fn tag(&self) -> Option<&'static str> {
        self.is_superseded.then_some(if self.is_newest { "lost" } else { "old" })
    }

    fn tag_width(&self) -> f64 {
        self.tag().map_or(0.0, |tag| text_width(tag, SMALLEST) + 3.0)
    }

    /// An excerpt is always in small type.
    fn font(&self, usual: f64) -> f64 {
        if self.text() == self.longest { usual } else { SMALLEST }
    }

    /// The width before the value.
    fn indent(&self, font: f64) -> f64 {
        PAD + if self.name.is_empty() { 0.0 } else { text_width(&self.name, font) + 0.35 * font }
    }

    /// The width that shows its text on one line.
    pub(crate) fn width(&self, font: f64) -> f64 {
        let font = self.font(font);
        self.indent(font) + text_width(self.text(), font * REGULAR) + self.tag_width() + PAD
    }

    /// The width without its value.
    pub(crate) fn short_width(&self) -> f64 {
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
            if self.is_tombstone() { area.height / 2.0 } else { (area.width / 3.3).min(6.0) };
        Item::new(id, self.class("chip"), area.shape(corner))
    }

    /// The lines of a text between its name and its tag, if they fit.
    pub(crate) fn lines<'a>(&self, text: &'a str, space: Space) -> Option<Vec<&'a str>> {
        let room = space.width - self.indent(SMALLEST) - self.tag_width() - 2.0;
        broken(text, SMALLEST * REGULAR, room.max(0.0), space.lines)
    }

    /// How many lines of a space it uses. None if its chosen text does not fit.
    pub(crate) fn line_count(&self, space: Space) -> Option<usize> {
        let whole = self.lines(self.text(), space).map(|lines| lines.len());
        if whole.is_some() || self.chosen.is_some() {
            return whole;
        }
        // An excerpt needs no more than two lines.
        let fields = self.source.as_ref().and_then(|source| source.fields.as_ref());
        let line = Space { lines: 1, ..space };
        let is_brief = fields.is_some_and(|fields| self.lines(&fields.brief(), line).is_some());
        Some(if is_brief { 1 } else { space.lines.min(2) })
    }

    /// The plate, the name, the text and the tag.
    pub(crate) fn items(&self, id: &str, area: Area, font: f64) -> Vec<Item> {
        let most = (2..=4).rfind(|lines| height(*lines) <= area.height).unwrap_or(1);
        let is_tight = most > 1 || self.width(font) > area.width + 4.0;
        let font = if is_tight { SMALLEST } else { self.font(font) };
        let at = |x: f64| Point::new(area.left() + x, area.at.y);
        let mut items = Vec::from([self.plate(id, area)]);
        if !self.name.is_empty() {
            let name = starting(at(PAD), self.name.clone(), font);
            items.push(Item::new(format!("{id}.letter"), self.class("chip-letter"), name));
        }
        let lines =
            self.lines(self.text(), Space { width: area.width, lines: most }).unwrap_or_default();
        for (index, line) in lines.iter().enumerate() {
            let y = LINE * (index as f64 - (lines.len() - 1) as f64 / 2.0);
            let line = starting(at(self.indent(font)).shifted(0.0, y), isolated(line), font);
            let id = format!("{id}.value{}", ".rest".repeat(index));
            items.push(Item::new(id, self.class("value"), line));
        }
        if let Some(tag) = self.tag() {
            let word = ending(at(area.width - PAD + 1.0), tag.into(), SMALLEST);
            items.push(Item::new(format!("{id}.old"), "stale", word));
        }
        items
    }

    /// The plate and the name.
    pub(crate) fn short_items(&self, id: &str, area: Area) -> [Item; 2] {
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
