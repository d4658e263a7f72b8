//! A line that runs across the cards of a merge: what each sibling and the result say in it.

use super::row::{Cell, MergeRow, RowKind};

/// One line of every card.
#[derive(Clone, Default)]
pub struct CardLine {
    /// The index of its row. Headings and unchanged text have none.
    pub row: Option<usize>,
    /// How far it is indented.
    pub depth: usize,
    /// One for each sibling; `None` if that lacks what contains the line.
    pub sides: Vec<Option<Phrase>>,
    /// `None` if the result lacks what contains the line.
    pub result: Option<Phrase>,
    /// Whether the user chooses among the sides.
    pub is_choice: bool,
    /// The side that the result is taken from.
    pub chosen: Option<usize>,
    /// Whether its row has no result yet.
    pub is_open: bool,
    /// The sum of the changes, unless the result or a warning has it already.
    pub total: Option<String>,
    /// What its result loses.
    pub warnings: Vec<Warning>,
    /// The values that would settle it, if it is open because the texts can be read in several ways.
    pub readings: Vec<Reading>,
    /// The index of the list that it heads, if the matching of that list matters.
    pub list: Option<usize>,
    /// Whether another line has the result of its row, because the siblings order it differently.
    pub is_continuation: bool,
    /// Whether it shows a difference or heads one, so that it is never folded.
    pub(super) is_essential: bool,
}

/// What one card says in a line.
#[derive(Clone, Default)]
pub struct Phrase {
    /// The name of a field, or the start of a sentence.
    pub before: String,
    /// The part in which cards can differ.
    pub value: String,
    /// The rest of the sentence.
    pub after: String,
    /// Whose words the value is.
    pub wording: Wording,
    /// How the value came about, such as "added".
    pub note: String,
}

/// Whose words a value is.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Wording {
    /// The user's text.
    #[default]
    Literal,
    /// The page's words, such as "no tea".
    Description,
}

/// One way to read the siblings.
#[derive(Clone)]
pub struct Reading {
    /// What it takes their parts for, such as "items".
    pub name: &'static str,
    /// The whole merged value that follows from it.
    pub value: String,
}

/// Something that a result loses.
#[derive(Clone)]
pub struct Warning {
    /// What it is.
    pub sentence: String,
    /// The label of the remedy.
    pub label: String,
    /// What avoids it.
    pub remedy: Remedy,
}

/// What the button of a warning does.
#[derive(Clone)]
pub enum Remedy {
    /// Chooses this sibling in the line.
    Choose(usize),
    /// Enters this sum of the changes.
    AddUp(String),
}

impl CardLine {
    pub(super) fn phrases(&mut self) -> impl Iterator<Item = &mut Phrase> {
        self.sides.iter_mut().chain([&mut self.result]).flatten()
    }
}

impl Phrase {
    pub(super) fn literal(value: &str) -> Phrase {
        Phrase { value: value.into(), ..Phrase::default() }
    }

    fn description(value: &str) -> Phrase {
        Phrase { wording: Wording::Description, ..Phrase::literal(value) }
    }

    /// A cell as its card shows it.
    pub(super) fn of(row: &MergeRow, cell: &Cell) -> Phrase {
        let name = &row.name;
        match (row.kind, cell, row.show(cell)) {
            (_, None, _) if name.is_empty() => Phrase::description("key deleted"),
            (_, None, _) => Phrase::description(&format!("no {name}")),
            _ if row.is_key() => Phrase::description("key kept"),
            (RowKind::Presence, ..) => Phrase::literal(&format!("{name}:")),
            (RowKind::Item, _, None) => Phrase::literal(name),
            (RowKind::Item, _, Some(fields)) => Phrase::literal(&format!("{name}: {fields}")),
            (_, _, Some(text)) => Phrase::literal(&text).placed(row, cell),
            (_, _, None) => Phrase::description("(nothing)").placed(row, cell),
        }
    }

    /// The result of a row that is open.
    pub(super) fn open(row: &MergeRow) -> Phrase {
        match row.is_editable() {
            true => Phrase::description("choose or type").placed(row, &None),
            false if row.is_key() => Phrase::description("kept or deleted?"),
            false => Phrase::description(&format!("{}?", row.name)),
        }
    }

    /// Puts the name of its field before a value, or the white space before its words.
    fn placed(mut self, row: &MergeRow, cell: &Cell) -> Phrase {
        if !row.name.is_empty() {
            self.before = format!("{}: ", row.name);
        } else if let Some(words) =
            [cell].into_iter().chain(&row.cells).flatten().find(|words| !words.is_empty())
        {
            self.before = words[..words.len() - words.trim_start().len()].into();
        }
        self
    }

    /// Puts spaces between a description and the user's words around it.
    pub(super) fn set_apart(&mut self) {
        if self.wording == Wording::Literal {
            return;
        }
        if self.before.ends_with(|c: char| !c.is_whitespace()) {
            self.before.push(' ');
        }
        if self.after.starts_with(char::is_alphanumeric) {
            self.after.insert(0, ' ');
        }
    }

    /// All of its text, without the note.
    pub fn text(&self) -> String {
        format!("{}{}{}", self.before, self.value, self.after)
    }
}
