//! Which reading of a JSON array the table uses, and which others it offers.

use dynamo_scene::json::{self, Entry, Matching, Reading};

/// An array that can be compared in several ways.
#[derive(Debug)]
pub struct Array {
    /// Its path, by which a draft refers to it. Empty for the whole value.
    pub label: String,
    /// Its first row.
    pub row: usize,
    /// The field that can identify its objects.
    pub field: Option<String>,
    /// `None` until the user has chosen one.
    pub reading: Option<Reading>,
}

impl Array {
    /// The readings that the user can choose.
    pub fn offered(&self) -> &'static [Reading] {
        &[Reading::Field, Reading::Item, Reading::Position][usize::from(self.field.is_none())..]
    }
}

/// The versions of one array.
pub(super) struct Arrays<'a> {
    /// The items in each column.
    columns: Vec<Vec<&'a str>>,
    /// Only the siblings decide it, so that neither typing nor an ancestor changes a proposal.
    matching: Matching,
    differs: bool,
    /// Whether there is a typed value, which is the result however the array is read.
    is_typed: bool,
    /// Whether all versions are equally long, including typed and earlier ones.
    has_fixed_length: bool,
}

impl<'a> Arrays<'a> {
    pub fn of(texts: &[Option<&'a str>], sources: &[usize], siblings: usize) -> Self {
        let columns: Vec<_> = texts.iter().map(|it| json::items((*it)?)).collect();
        let deciding = || sources.iter().filter(|it| **it < siblings);
        let arrays: Vec<_> = deciding().filter_map(|it| columns[*it].clone()).collect();
        let values: Vec<_> = deciding().filter_map(|it| texts[*it]).map(json::canonical).collect();
        let mut lengths = columns.iter().flatten().map(Vec::len);
        let first = lengths.next();
        Arrays {
            matching: Matching::of(&arrays),
            differs: values.iter().any(|it| *it != values[0]),
            is_typed: sources.len() > siblings,
            has_fixed_length: lengths.all(|it| Some(it) == first),
            columns: columns.into_iter().map(Option::unwrap_or_default).collect(),
        }
    }

    /// `None` if the user has to choose. `outer` is the reading of the array that contains this one.
    pub fn reading(&self, chosen: Option<Reading>, outer: Option<Reading>) -> Option<Reading> {
        let Matching { reading, has_one_length, .. } = self.matching;
        // The rows of a grid are compared like the grid.
        let is_row = outer == Some(Reading::Position) && has_one_length;
        let inherited = (is_row && reading != Some(Reading::Field)).then_some(Reading::Position);
        // Here the reading does not change the result, but only how changes are described.
        let harmless = (self.is_typed || !self.differs).then_some(if self.has_fixed_length {
            Reading::Position
        } else {
            Reading::Item
        });
        chosen.or(inherited).or(reading).or(harmless)
    }

    /// The choice that the table shows, unless the array is plainly a list.
    pub fn offer(&self, label: &str, row: usize, reading: Option<Reading>) -> Option<Array> {
        let Matching { field, reading: likely, has_one_length } = &self.matching;
        let is_plain = *likely == Some(Reading::Item)
            && reading == *likely
            && !has_one_length
            && field.is_none();
        let array = Array { label: label.into(), row, field: field.clone(), reading };
        (self.differs && !is_plain).then_some(array)
    }

    /// The items in each column, named so that they match in a reading.
    pub fn entries(&self, reading: Reading) -> Vec<Vec<Entry<'a>>> {
        self.columns.iter().map(|items| self.matching.entries(reading, items)).collect()
    }
}
