//! Writes a value from one cell of each row, and lists the rows in the order of that value.

use std::ops::Range;

use itertools::Itertools;

use super::{Entries, Part, Shape, Table};
use crate::json::Notation;
use crate::order::{arranged, arranged_by_index, arranged_in_places};
use crate::row::{Cell, Heading};

/// What a line of the cards shows.
pub(crate) enum Place<'a> {
    Heading(&'a Heading),
    MergeRow(usize),
}

/// All headings and rows of a table.
pub(crate) struct Outline<'a> {
    /// In the order in which [`Table::write`] writes them.
    pub places: Vec<Place<'a>>,
    /// For each sibling, the indices of the places in its own order.
    pub orders: Vec<Vec<usize>>,
}

impl<'a> Outline<'a> {
    fn extend(&mut self, places: impl IntoIterator<Item = Place<'a>>) {
        for place in places {
            for order in &mut self.orders {
                order.push(self.places.len());
            }
            self.places.push(place);
        }
    }

    /// Gives the items of the list that was added last the order that each sibling has for them.
    /// They were added as `shown`, and `spans` has the places of each.
    fn reorder_items(&mut self, list: &Entries, shown: &[usize], spans: &[Range<usize>]) {
        let Some(first) = shown.first() else { return };
        for (order, own) in self.orders.iter_mut().zip(&list.orders) {
            let mut items = shown.to_vec();
            rearrange(&mut items, own);
            let places = items.iter().flat_map(|item| &order[spans[*item].clone()]);
            let places = places.copied().collect_vec();
            order[spans[*first].start..].copy_from_slice(&places);
        }
    }
}

impl Table {
    /// The value with these cells, formatted like the `model` column if there is one.
    pub(crate) fn write(&self, cells: &[Cell], model: Option<usize>) -> Cell {
        self.write_part(self.root.as_ref()?, cells, &self.preferring(model))
    }

    /// The outline of the value with these cells.
    pub(crate) fn outline(&self, cells: &[Cell], model: Option<usize>) -> Outline<'_> {
        let mut outline = Outline { places: Vec::new(), orders: vec![Vec::new(); self.siblings] };
        if let Some(root) = &self.root {
            self.outline_part(root, cells, &self.preferring(model), &mut outline);
        }
        outline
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

    fn outline_part<'a>(
        &self,
        part: &'a Part,
        cells: &[Cell],
        columns: &[usize],
        outline: &mut Outline<'a>,
    ) {
        let original = self.original(part, cells, columns);
        let columns = if original.is_some() { original.as_slice() } else { columns };
        match &part.shape {
            Shape::Cells => outline.extend(part.rows.clone().map(Place::MergeRow)),
            Shape::Optional(inner) => {
                outline.extend([Place::MergeRow(part.rows.start)]);
                self.outline_part(inner, cells, columns, outline);
            }
            Shape::Entries(entries) => {
                outline.extend(entries.heading.as_ref().map(Place::Heading));
                let shown = self.shown_order(entries, cells, columns);
                let mut spans = vec![0..0; entries.parts.len()];
                for &at in &shown {
                    let (_, part) = &entries.parts[at];
                    let start = outline.places.len();
                    self.outline_part(part, cells, columns, outline);
                    spans[at] = start..outline.places.len();
                }
                // The order of an object's fields means nothing, so they stay aligned.
                if entries.notation != Notation::Object {
                    outline.reorder_items(entries, &shown, &spans);
                }
                outline.extend(entries.order_row.map(Place::MergeRow));
            }
        }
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
        rearrange(&mut shown, &written);
        shown
    }
}

/// Puts some of `all` entries in this `order`, in the positions that they had between them.
fn rearrange(all: &mut [usize], order: &[usize]) {
    let mut is_included = vec![false; all.len()];
    for entry in order {
        is_included[*entry] = true;
    }
    for (position, entry) in all.iter_mut().filter(|entry| is_included[**entry]).zip(order) {
        *position = *entry;
    }
}
