//! Writes a value from one cell of each row, and lists the rows in the order of that value.

use itertools::Itertools;

use super::{Entries, Part, Shape, Table};
use crate::json::Notation;
use crate::order::{arranged, arranged_by_index, arranged_in_places};
use crate::row::{Cell, Heading};

/// What a line of the cards shows.
pub(crate) enum Place<'a> {
    Heading(&'a Heading),
    Row(usize),
}

impl Table {
    /// The value with these cells, formatted like the `model` column if there is one.
    pub(crate) fn write(&self, cells: &[Cell], model: Option<usize>) -> Cell {
        self.write_part(self.root.as_ref()?, cells, &self.preferring(model))
    }

    /// All headings and rows, in the order in which [`Table::write`] writes them.
    pub(crate) fn places(&self, cells: &[Cell], model: Option<usize>) -> Vec<Place<'_>> {
        let Some(root) = &self.root else { return Vec::new() };
        self.places_of(root, cells, &self.preferring(model))
    }

    fn preferring(&self, model: Option<usize>) -> Vec<usize> {
        model.into_iter().chain(self.sources.iter().copied()).collect()
    }

    fn write_part(&self, part: &Part, cells: &[Cell], columns: &[usize]) -> Cell {
        if let Some(column) = self.original(part, cells, columns) {
            return part.texts[column].clone();
        }
        match &part.shape {
            Shape::Cells => cells[part.rows.clone()].iter().map(Option::as_deref).collect(),
            Shape::Optional(inner) => {
                cells[part.rows.start].as_ref().and_then(|_| self.write_part(inner, cells, columns))
            }
            Shape::Entries(entries) => {
                let [open, comma, close] = &entries.punctuation;
                let written = self.order(entries, cells, columns).into_iter().filter_map(|at| {
                    let (prefix, part) = &entries.parts[at];
                    Some(prefix.clone() + &self.write_part(part, cells, columns)?)
                });
                Some(format!("{open}{}{close}", written.collect_vec().join(comma)))
            }
        }
    }

    fn places_of<'a>(&self, part: &'a Part, cells: &[Cell], columns: &[usize]) -> Vec<Place<'a>> {
        let original = self.original(part, cells, columns);
        let columns = if original.is_some() { original.as_slice() } else { columns };
        let mut places = Vec::new();
        match &part.shape {
            Shape::Cells => places.extend(part.rows.clone().map(Place::Row)),
            Shape::Optional(inner) => {
                places.push(Place::Row(part.rows.start));
                places.extend(self.places_of(inner, cells, columns));
            }
            Shape::Entries(entries) => {
                places.extend(entries.heading.as_ref().map(Place::Heading));
                for at in self.shown_order(entries, cells, columns) {
                    let (_, part) = &entries.parts[at];
                    places.extend(self.places_of(part, cells, columns));
                }
                places.extend(entries.order_row.map(Place::Row));
            }
        }
        places
    }

    /// The first column that has exactly these cells in a part, and whose text is therefore copied.
    fn original(&self, part: &Part, cells: &[Cell], columns: &[usize]) -> Option<usize> {
        columns.iter().copied().find(|column| {
            part.texts[*column].is_some()
                && part.rows.clone().all(|row| self.rows[row].cells[*column] == cells[row])
        })
    }

    /// The order in which entries are written.
    fn order(&self, entries: &Entries, cells: &[Cell], columns: &[usize]) -> Vec<usize> {
        let lead = columns.iter().find(|column| {
            entries.order_row.is_none_or(|row| self.rows[row].cells[**column] == cells[row])
        });
        let ranked = lead.into_iter().chain(columns).copied().collect_vec();
        let Entries { orders, places, parts, .. } = entries;
        let is_tuple = match entries.notation {
            Notation::Object => return arranged(orders, &ranked),
            Notation::Array => true,
            // Without an ancestor, a result as long as its siblings is the only sign of replacements.
            Notation::Commas => {
                let kept = parts.iter().filter(|(_, part)| cells[part.rows.start].is_some());
                self.forks.is_empty() && kept.count() == orders[ranked[0]].len()
            }
        };
        if is_tuple && let Some(order) = arranged_by_index(orders, &ranked) {
            return order;
        }
        // The ancestors relate the entries that only one side has kept.
        let bases = self.forks.iter().map(|fork| fork.base).dedup();
        let ranked = ranked[..1].iter().copied().chain(bases).chain(columns.iter().copied());
        arranged_in_places(orders, &ranked.collect_vec(), places)
    }

    /// The entries of all versions. So that a choice moves as few lines as possible, they have fixed
    /// places, and only those of the result exchange theirs.
    fn shown_order(&self, entries: &Entries, cells: &[Cell], columns: &[usize]) -> Vec<usize> {
        let mut written = self.order(entries, cells, columns);
        written.retain(|at| {
            let (_, part) = &entries.parts[*at];
            self.write_part(part, cells, columns).is_some()
        });
        let earlier = self.sources.len()..entries.orders.len();
        let versions = self.sources.iter().copied().chain(earlier).collect_vec();
        let mut shown = arranged_in_places(&entries.orders, &versions, &entries.places);
        let mut is_written = vec![false; entries.parts.len()];
        for at in &written {
            is_written[*at] = true;
        }
        for (place, entry) in shown.iter_mut().filter(|at| is_written[**at]).zip(&written) {
            *place = *entry;
        }
        shown
    }
}
