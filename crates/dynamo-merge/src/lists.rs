//! The parts of a value that can be compared in several ways, and the way that applies at first.

use std::ops::Range;

use crate::json::Matching;

/// What a list consists of.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Content {
    /// JSON objects.
    Records,
    /// Other JSON values.
    Values,
    /// Plain text. `plain.rs` names its matchings.
    Text,
}

/// An array or a text, which can be compared in several ways.
#[derive(Clone, Debug, PartialEq)]
pub struct List {
    /// Its path, by which a draft refers to it. Empty for the whole value.
    pub label: String,
    /// Its rows.
    pub rows: Range<usize>,
    /// What it consists of.
    pub content: Content,
    /// The ways to compare it, the likeliest first.
    pub offered: Vec<Matching>,
    /// The one in use.
    pub matching: Matching,
}

/// The lists of a table, in the order of their rows.
pub(crate) struct Lists {
    pub all: Vec<List>,
    /// So many rows have the numbers that they had in earlier releases.
    pub unchanged: usize,
    /// How the user wants lists compared.
    pub chosen: Vec<(String, Matching)>,
}

impl Lists {
    pub(crate) fn new(chosen: &[(String, Matching)]) -> Lists {
        Lists { all: Vec::new(), unchanged: usize::MAX, chosen: chosen.into() }
    }

    /// Begins a plain text at a row.
    pub(crate) fn text(&mut self, row: usize, offered: Vec<Matching>) -> Matching {
        self.begin(row, "", Content::Text, offered)
    }

    /// Begins a JSON array at a row, given its items in the siblings and in earlier versions.
    pub(crate) fn array(
        &mut self,
        row: usize,
        label: &str,
        [siblings, earlier]: [Vec<Vec<&str>>; 2],
    ) -> Matching {
        let are_records = siblings.iter().flatten().all(|it| it.starts_with('{'));
        let content = if are_records { Content::Records } else { Content::Values };
        let matching = self.begin(row, label, content, Matching::offered(&siblings, &earlier));
        let is_chosen = self.chosen.contains(&(label.into(), matching.clone()));
        // Earlier releases compared the arrays within a tuple as tuples.
        if !is_chosen && (label.ends_with(']') || !matching.is_conventional(&siblings)) {
            self.unchanged = self.unchanged.min(row);
        }
        matching
    }

    /// Returns the matching that the user has chosen, or else the first.
    fn begin(
        &mut self,
        row: usize,
        label: &str,
        content: Content,
        offered: Vec<Matching>,
    ) -> Matching {
        let chosen = self.chosen.iter().find(|it| it.0 == label && offered.contains(&it.1));
        let matching = chosen.map_or(&offered[0], |it| &it.1).clone();
        self.all.push(List {
            label: label.into(),
            rows: row..row,
            content,
            offered,
            matching: matching.clone(),
        });
        matching
    }
}
