//! A row of the merge table, and its cells as the user reads and types them.

use dynamo_core::collections::Set;

use crate::json::{canonical, compact, quoted, syntax_error, unquoted};

/// What a version has in a row, if anything.
pub(crate) type Cell = Option<String>;

/// What a row compares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowKind {
    /// Whether the key, an object or an array exists. Its content has rows of its own.
    Presence,
    /// Whether a list has an item. Its cells summarize a record.
    Item,
    /// The order of a list's items, one on each line.
    Order,
    /// A JSON string.
    String,
    /// Any JSON value.
    Json,
    /// A run of words.
    Words,
    /// A comma-separated field, or a whole line of them.
    Field,
}

/// Why a rule must leave a row open although it could fill it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Doubt {
    /// It has a comma that can be read as a separator and as part of a number.
    Comma,
    /// Its item is one of several replacements for one item, or replaces several items.
    Place,
    /// Another sibling wrote its field into another column. As an item, it would be kept only once.
    Reading,
}

/// A part of the value.
#[derive(Debug)]
pub struct MergeRow {
    /// A hash of its label and of the siblings' cells, so that a choice never moves to another row.
    pub id: u64,
    /// Empty for the whole value.
    pub(super) label: String,
    /// Whether the label names the words before it, and not the row itself.
    pub(super) follows_words: bool,
    /// The last part of the label: a field, an index or an item. Words have none.
    pub(super) name: String,
    /// How many objects and lists contain it.
    pub(super) depth: usize,
    /// How much of the label names a list.
    pub(super) indent: usize,
    /// What it compares.
    pub kind: RowKind,
    /// One for each column. The siblings come first.
    pub cells: Vec<Cell>,
    /// The `Presence` row of what contains it.
    pub(super) within: Option<usize>,
    pub(super) doubt: Option<Doubt>,
}

/// The name of a nested object or array. Its fields are those of a [`MergeRow`].
pub(crate) struct Heading {
    pub label: String,
    pub name: String,
    pub depth: usize,
    pub within: Option<usize>,
}

impl MergeRow {
    pub(super) fn has(&self, column: usize) -> bool {
        self.cells[column].is_some()
    }

    /// Whether two cells say the same. Two orders do if the items that both have are in one order.
    pub(super) fn agree(&self, one: &Cell, other: &Cell) -> bool {
        let shared = |own: &str, with: &str| -> String {
            let with: Set<&str> = with.lines().collect();
            own.lines().filter(|item| with.contains(item)).collect()
        };
        match (self.kind, one, other) {
            (RowKind::Order, Some(one), Some(other)) if one != other => {
                shared(one, other) == shared(other, one)
            }
            _ => one == other,
        }
    }

    /// Whether it chooses between a tombstone and a value.
    pub(crate) fn is_key(&self) -> bool {
        self.kind == RowKind::Presence && self.label.is_empty()
    }

    /// Its heading.
    pub fn label(&self) -> &str {
        match self.label.as_str() {
            "" if self.is_key() => "the key",
            "" => "the value",
            label => label,
        }
    }

    /// Its name in a sentence.
    pub fn subject(&self) -> String {
        match self.kind {
            RowKind::Words if self.follows_words => format!("the text {}", self.label),
            RowKind::Words => self.label().into(),
            RowKind::Item => shortened(&self.label[self.indent..]),
            _ => shortened(self.label()),
        }
    }

    /// Whether a result can be typed.
    pub fn is_editable(&self) -> bool {
        matches!(self.kind, RowKind::String | RowKind::Json | RowKind::Words | RowKind::Field)
    }

    /// The user's text in a cell, if there is any.
    pub(super) fn show(&self, cell: &Cell) -> Option<String> {
        let text = cell.as_ref()?;
        let looks_equal = |it: &String| it != text && it.trim() == text.trim();
        let text = match self.kind {
            RowKind::Order => text.replace('\n', ", "),
            RowKind::String => unquoted(text),
            RowKind::Words if self.cells.iter().flatten().any(looks_equal) => {
                text.replace(' ', "␣").replace('\n', "↵")
            }
            RowKind::Words => text.trim_start().into(),
            RowKind::Json | RowKind::Item | RowKind::Presence | RowKind::Field => text.clone(),
        };
        (!text.is_empty()).then_some(text)
    }

    /// What stands for an open row in a text. A value leaves a gap, so that nothing moves into its
    /// place, and an item is left out.
    pub(super) fn gap(&self) -> Cell {
        match self.kind {
            RowKind::Words => {
                let words = self.cells.iter().flatten().find(|it| !it.is_empty())?;
                Some(words[..words.len() - words.trim_start().len()].into())
            }
            _ => (self.is_editable() || self.is_key()).then(String::new),
        }
    }

    /// Whether a typed field has a comma, unlike the row of a whole line or of a decimal comma.
    fn would_split(&self, typed: &str) -> bool {
        let has_bare_comma = |text: &str| text.contains(',') && !text.starts_with('"');
        has_bare_comma(typed) && !self.cells.iter().flatten().any(|cell| has_bare_comma(cell))
    }

    /// The cell for a typed text. `None` if it must be JSON and is not.
    pub(super) fn parse(&self, typed: &str) -> Option<String> {
        let respelled = Some(canonical(typed));
        match self.kind {
            RowKind::String => Some(quoted(typed)),
            // Unquoted, it would move the later fields into other columns.
            RowKind::Field if self.would_split(typed) => {
                Some(format!("\"{}\"", typed.replace('"', "\"\"")))
            }
            RowKind::Field => Some(typed.into()),
            RowKind::Json if self.cells.contains(&respelled) => respelled,
            RowKind::Words if typed.is_empty() || typed.starts_with(['␣', '↵']) => {
                Some(typed.replace('␣', " ").replace('↵', "\n"))
            }
            RowKind::Words => {
                let model = self.cells.iter().flatten().find(|it| !it.is_empty())?;
                Some(format!("{}{typed}", &model[..model.len() - model.trim_start().len()]))
            }
            _ if self.label.is_empty() => Some(typed.into()),
            _ => syntax_error(typed).is_none().then(|| compact(typed)),
        }
    }
}

/// The start of a text, short enough for a sentence.
pub(crate) fn shortened(text: &str) -> String {
    let text = text.trim();
    text.char_indices().nth(40).map_or_else(|| text.into(), |(at, _)| format!("{}…", &text[..at]))
}
