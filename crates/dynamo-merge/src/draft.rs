//! What the user has chosen in the merge table.

use super::row::MergeRow;
use crate::json::{Matching, items, quoted, unquoted};

/// A way to merge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// Takes the sibling in this column.
    Keep(usize),
    /// Keeps every item and field that any sibling has.
    Union,
    /// Takes each change that no other sibling contradicts.
    ThreeWay,
}

/// Where a cell of the result comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum Choice {
    /// The sibling in this column.
    Sibling(usize),
    /// The keyboard.
    Typed(String),
}

/// Where the rest of the result comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum Start {
    /// A rule.
    Rule(Rule),
    /// A whole value that was typed.
    Typed(String),
}

/// The user's choices.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    /// A hash of the versions that they apply to, because branches reuse request IDs.
    pub conflict: u64,
    /// What fills the rows without a choice.
    pub start: Option<Start>,
    /// Later choices, each with the ID of its row.
    pub rows: Vec<(u64, Choice)>,
    /// How to compare the lists with these labels.
    pub matchings: Vec<(String, Matching)>,
    /// Whether the result is edited as one text.
    pub is_text: bool,
    /// Whether the table shows only what a client knows.
    pub hides_ancestor: bool,
    /// Whether the choices were made in rows that the ancestor had no say in, as up to 0.3.0. It is
    /// not stored, because [`migrated`](crate::migrated) can tell from the IDs of the rows.
    pub keeps_released_rows: bool,
    /// Whether the ancestor was shown or hidden after choices in the rows of this release. Those
    /// that have no row now would otherwise pass for choices of an earlier release.
    pub has_switched_views: bool,
}

impl Draft {
    /// The draft after a new start, which replaces the choices.
    pub fn starting(&self, start: Start) -> Draft {
        Draft {
            start: Some(start),
            rows: Vec::new(),
            keeps_released_rows: false,
            has_switched_views: false,
            ..self.clone()
        }
    }

    /// The draft after the switch "Show the common ancestor". The choices of both views are kept.
    pub fn toggling_ancestor(&self) -> Draft {
        Draft {
            hides_ancestor: !self.hides_ancestor,
            has_switched_views: !self.rows.is_empty() && !self.keeps_released_rows,
            ..self.clone()
        }
    }

    /// The draft after a choice for the row with this ID.
    pub fn with(&self, row: u64, choice: Choice) -> Draft {
        let mut next = self.clone();
        next.rows.retain(|it| it.0 != row);
        next.rows.push((row, choice));
        next
    }

    /// The draft after the user has said how to compare a list.
    pub fn matching(&self, list: &str, matching: Matching) -> Draft {
        let mut next = self.clone();
        next.matchings.retain(|it| it.0 != list);
        next.matchings.push((list.into(), matching));
        next
    }

    /// The choice that was made for a row.
    pub fn choice(&self, row: &MergeRow) -> Option<&Choice> {
        self.rows.iter().find(|it| it.0 == row.id).map(|it| &it.1)
    }

    /// The whole value, if it was typed.
    pub fn typed(&self) -> Option<&str> {
        if let Some(Start::Typed(text)) = &self.start { Some(text) } else { None }
    }

    /// The draft as lines of text, for browser storage.
    pub fn print(&self) -> String {
        let mut text = format!("{}\n{}\n{}", self.conflict, self.is_text, self.hides_ancestor);
        text.extend(self.start.iter().map(|start| match start {
            Start::Rule(Rule::Keep(column)) => format!("\nall {column}"),
            Start::Rule(Rule::Union) => "\nall union".into(),
            Start::Rule(Rule::ThreeWay) => "\nall three-way".into(),
            Start::Typed(typed) => format!("\nall {}", quoted(typed)),
        }));
        text.extend(self.rows.iter().map(|(row, choice)| match choice {
            Choice::Sibling(column) => format!("\n{row} {column}"),
            Choice::Typed(typed) => format!("\n{row} {}", quoted(typed)),
        }));
        text.extend(self.matchings.iter().map(|(list, matching)| match matching {
            Matching::Field(name) => format!("\nfield [{},{}]", quoted(list), quoted(name)),
            Matching::Whole => format!("\nitem {}", quoted(list)),
            Matching::Position => format!("\nposition {}", quoted(list)),
        }));
        if self.has_switched_views {
            text += "\nviews switched";
        }
        text
    }

    /// The inverse of [`Draft::print`].
    pub fn parse(text: &str) -> Option<Draft> {
        let mut lines = text.lines();
        let mut draft = Draft { conflict: lines.next()?.parse().ok()?, ..Draft::default() };
        (draft.is_text, draft.hides_ancestor) = (lines.next()? == "true", lines.next()? == "true");
        for line in lines {
            let (head, rest) = line.split_once(' ')?;
            let (column, text) = (rest.parse().ok(), unquoted(rest));
            draft = match (head, rest) {
                ("all", "union") => draft.starting(Start::Rule(Rule::Union)),
                ("all", "three-way") => draft.starting(Start::Rule(Rule::ThreeWay)),
                ("all", _) => draft
                    .starting(column.map_or(Start::Typed(text), |it| Start::Rule(Rule::Keep(it)))),
                ("views", "switched") => Draft { has_switched_views: true, ..draft },
                ("item", _) => draft.matching(&text, Matching::Whole),
                ("position", _) => draft.matching(&text, Matching::Position),
                ("field", _) => match items(rest).as_deref() {
                    Some([list, name]) => {
                        draft.matching(&unquoted(list), Matching::Field(unquoted(name)))
                    }
                    // Earlier releases did not store which field it was.
                    _ => draft,
                },
                _ => draft
                    .with(head.parse().ok()?, column.map_or(Choice::Typed(text), Choice::Sibling)),
            };
        }
        Some(draft)
    }
}
