//! What the user has chosen in the merge table.

use dynamo_scene::json::{Reading, quoted, unquoted};

/// The readings of an array, with their names in browser storage.
const READINGS: [(Reading, &str); 3] =
    [(Reading::Field, "field"), (Reading::Item, "item"), (Reading::Position, "position")];

/// Where a cell of the result, or all of it, comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum Choice {
    /// The sibling in this column.
    Sibling(usize),
    /// The keyboard.
    Typed(String),
}

/// The user's choices.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    /// A hash of the versions that they apply to, because branches reuse request IDs.
    pub conflict: u64,
    /// The value to start from, in place of the proposal.
    pub whole: Option<Choice>,
    /// Later choices, each with its row.
    pub rows: Vec<(usize, Choice)>,
    /// How to compare the arrays with these labels.
    pub readings: Vec<(String, Reading)>,
    /// Whether the result is edited as one text.
    pub is_text: bool,
    /// Whether the table shows only what a client knows.
    pub hides_ancestor: bool,
}

impl Draft {
    /// The draft after a choice for a row, or for the whole value.
    pub fn with(&self, row: Option<usize>, choice: Choice) -> Draft {
        let mut next = self.clone();
        next.rows.retain(|it| row.is_some_and(|row| it.0 != row));
        match row {
            Some(row) => next.rows.push((row, choice)),
            None => next.whole = Some(choice),
        }
        next
    }

    /// The choice that was made for a row.
    pub fn choice(&self, row: usize) -> Option<&Choice> {
        self.rows.iter().find(|it| it.0 == row).map(|it| &it.1)
    }

    /// The whole value, if it was typed.
    pub fn typed(&self) -> Option<&str> {
        if let Some(Choice::Typed(text)) = &self.whole { Some(text) } else { None }
    }

    /// The draft as lines of text, for browser storage.
    pub fn print(&self) -> String {
        let mut text = format!("{}\n{}\n{}", self.conflict, self.is_text, self.hides_ancestor);
        let rows = self.rows.iter().map(|(row, choice)| (row.to_string(), choice));
        for (row, choice) in self.whole.iter().map(|it| ("all".into(), it)).chain(rows) {
            text += &match choice {
                Choice::Sibling(column) => format!("\n{row} {column}"),
                Choice::Typed(typed) => format!("\n{row} {}", quoted(typed)),
            };
        }
        for (array, reading) in &self.readings {
            let name = READINGS.iter().find(|it| it.0 == *reading).map_or("", |it| it.1);
            text += &format!("\n{name} {}", quoted(array));
        }
        text
    }

    /// The inverse of [`Draft::print`].
    pub fn parse(text: &str) -> Option<Draft> {
        let mut lines = text.lines();
        let mut draft = Draft { conflict: lines.next()?.parse().ok()?, ..Draft::default() };
        (draft.is_text, draft.hides_ancestor) = (lines.next()? == "true", lines.next()? == "true");
        for line in lines {
            let (row, choice) = line.split_once(' ')?;
            if let Some((reading, _)) = READINGS.iter().find(|it| it.1 == row) {
                draft.readings.push((unquoted(choice), *reading));
                continue;
            }
            let typed = |_| Choice::Typed(unquoted(choice));
            draft =
                draft.with(row.parse().ok(), choice.parse().map_or_else(typed, Choice::Sibling));
        }
        Some(draft)
    }
}
