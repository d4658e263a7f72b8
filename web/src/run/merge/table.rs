//! Compares versions of a value as a table, and writes a value from one cell of each row.

use std::ops::Range;

use dynamo_scene::json::{Entry, Notation, Reading, canonical, syntax_error, unquoted};

use super::arrays::{Array, Arrays};
use super::order::{Matched, arranged, arranged_in_place, matched, moved};
use super::prose;
use super::row::{Cell, Kind, Row, shortened};
use crate::kit::sort::InOrder;

/// Values that are nested deeper than this are chosen as a whole.
const DEEPEST: usize = 8;

/// A row for each part of a value, and a column for each version.
pub struct Table {
    pub rows: Vec<Row>,
    /// The union, if the values are lists.
    pub union: Option<String>,
    /// The arrays that can be compared in several ways.
    pub arrays: Vec<Array>,
    /// How the user wants them compared.
    readings: Vec<(String, Reading)>,
    /// How many of the sources are siblings. A typed value follows them.
    siblings: usize,
    /// The columns from which a result can be made. They are ordered by their texts, so that the
    /// order of the siblings has no effect.
    sources: Vec<usize>,
    root: Option<Part>,
}

struct Part {
    /// As each source has written it.
    texts: Vec<Cell>,
    rows: Range<usize>,
    shape: Shape,
}

enum Shape {
    /// The cells of its rows, one after the other.
    Cells,
    /// Its first row says whether it exists.
    Optional(Box<Part>),
    Entries {
        punctuation: [String; 3],
        /// Each with its prefix.
        parts: Vec<(String, Part)>,
        /// The order of the parts in each column.
        orders: Vec<Vec<usize>>,
        order_row: Option<usize>,
        notation: Notation,
    },
}

/// Where a part is within the value.
#[derive(Clone, Default)]
struct Path {
    label: String,
    depth: usize,
    /// How the array is read of which it is an item. The items of a plain list are read by value.
    reading: Option<Reading>,
    within: Option<usize>,
    unites: bool,
}

impl Table {
    /// Compares texts; `None` is a tombstone. The first `sources` decide what kind of value it is,
    /// and the others are earlier versions, newest first.
    pub fn of(
        texts: &[Option<&str>],
        siblings: usize,
        sources: usize,
        readings: &[(String, Reading)],
    ) -> Table {
        let mut table = Table {
            rows: Vec::new(),
            union: None,
            arrays: Vec::new(),
            readings: readings.into(),
            siblings,
            sources: (0..sources).in_order(|it| texts[*it]).collect(),
            root: None,
        };
        table.root = Some(table.part(texts, &Path::default(), true));
        table
    }

    fn row(&mut self, kind: Kind, path: &Path, cells: Vec<Cell>) -> usize {
        let Path { label, within, unites, .. } = path.clone();
        self.rows.push(Row { label, kind, cells, within, unites });
        self.rows.len() - 1
    }

    fn part(&mut self, texts: &[Option<&str>], path: &Path, may_be_absent: bool) -> Part {
        let first = self.rows.len();
        let shape = self.shape(texts, path, may_be_absent);
        let texts = cells(&texts[..self.sources.len()], |it| it.into());
        Part { texts, rows: first..self.rows.len(), shape }
    }

    fn shape(&mut self, texts: &[Option<&str>], path: &Path, may_be_absent: bool) -> Shape {
        let values: Vec<&str> = self.sources.iter().filter_map(|it| texts[*it]).collect();
        let fits = |it: &Notation| {
            path.depth < DEEPEST && values.iter().all(|value| it.entries(value).is_some())
        };
        let nested = [Notation::Object, Notation::Array].into_iter().find(fits);
        let is_missing = may_be_absent
            && self.sources.iter().any(|it| {
                texts[*it].is_none() && path.within.is_none_or(|at| self.rows[at].has(*it))
            });
        let is_root = path.depth == 0;
        let is_item = matches!(path.reading, Some(Reading::Field | Reading::Item));
        let are_equal = |all: &[&str]| {
            all.windows(2).all(|it| it[0] == it[1] || canonical(it[0]) == canonical(it[1]))
        };
        if is_missing && (is_root || nested.is_some() && !are_equal(&values)) {
            let within = Some(self.row(Kind::Presence, path, cells(texts, |_| String::new())));
            let inner = Path { within, unites: false, ..path.clone() };
            return Shape::Optional(Box::new(self.part(texts, &inner, false)));
        }
        if is_item && are_equal(&texts.iter().flatten().copied().collect::<Vec<_>>()) {
            self.row(Kind::Item, path, cells(texts, canonical));
        } else if let Some(notation) = nested.filter(|_| !is_missing) {
            return self.entries(notation, texts, path);
        } else if !is_root || values.iter().all(|it| syntax_error(it).is_none()) {
            let is_string = texts.iter().flatten().all(|it| it.starts_with('"'));
            self.row(
                if is_string { Kind::String } else { Kind::Json },
                path,
                cells(texts, canonical),
            );
        } else {
            if fits(&Notation::Commas) {
                let has_many =
                    |it: &&str| Notation::Commas.entries(it).is_some_and(|it| it.len() > 1);
                if values.iter().any(has_many) {
                    return self.entries(Notation::Commas, texts, path);
                }
                // Single words may be lists, but amounts are not.
                let mut names = values.clone();
                names.dedup();
                let are_names = names.iter().all(|it| it.starts_with(char::is_alphabetic));
                self.union = (are_names && names.len() > 1).then(|| names.join(", "));
            }
            let oldest = texts[self.sources.len()..].iter().flatten().next_back();
            self.words(oldest.unwrap_or(&values[0]), texts, path);
        }
        Shape::Cells
    }

    fn words(&mut self, reference: &str, texts: &[Option<&str>], path: &Path) {
        let runs = prose::runs(reference, texts);
        let mut place = String::from(if runs.len() > 1 { "the start" } else { "" });
        for cells in runs {
            let mut all = cells.iter().flatten();
            let label = match all.next().filter(|first| all.all(|it| it == *first)) {
                Some(equal) => {
                    let words = prose::words(equal);
                    let end = words[words.len().saturating_sub(3)..].concat();
                    place = format!("after “{}”", shortened(&end));
                    format!("“{}”", shortened(equal))
                }
                None => place.clone(),
            };
            self.row(Kind::Words, &Path { label, ..path.clone() }, cells);
        }
    }

    fn entries(&mut self, notation: Notation, texts: &[Option<&str>], path: &Path) -> Shape {
        let lists = texts.iter().map(|it| it.and_then(|it| notation.entries(it)));
        let mut lists: Vec<Vec<Entry<'_>>> = lists.map(Option::unwrap_or_default).collect();
        let mut reading = (notation == Notation::Commas).then_some(Reading::Item);
        if notation == Notation::Array {
            let arrays = Arrays::of(texts, &self.sources, self.siblings);
            let chosen = self.readings.iter().find(|it| it.0 == path.label).map(|it| it.1);
            reading = arrays.reading(chosen, path.reading);
            self.arrays.extend(arrays.offer(&path.label, self.rows.len(), reading));
            let Some(reading) = reading else {
                self.row(
                    Kind::Array,
                    &Path { unites: false, ..path.clone() },
                    cells(texts, canonical),
                );
                return Shape::Cells;
            };
            lists = arrays.entries(reading);
        }
        let is_tuple = reading == Some(Reading::Position);
        let columns: Vec<usize> =
            self.sources.iter().copied().chain(self.sources.len()..texts.len()).collect();
        let (all, orders) = matched(&lists, &columns);
        let holders = |it: &Matched<'_>| self.sources.iter().filter_map(|at| it.1[*at]).count();
        // "Smith, Anna" and "Jones, Ben" did not grow from one list.
        let unites = notation == Notation::Array && !is_tuple
            || notation == Notation::Commas && all.iter().any(|it| holders(it) > 1);
        let longest = self.sources.iter().copied().max_by_key(|it| lists[*it].len()).unwrap_or(0);
        let punctuation = notation.punctuation(texts[longest].unwrap_or(""), &lists[longest]);
        let name = |at: usize| match unquoted(&all[at].0.name) {
            name if name.is_empty() => "\"\"".into(),
            name => name,
        };
        let joint = if notation == Notation::Object { "." } else { ": " };
        let child = |name: String, unites| Path {
            label: match path.depth {
                _ if is_tuple => format!("{}[{name}]", path.label),
                0 => name,
                _ => format!("{}{joint}{name}", path.label),
            },
            depth: path.depth + 1,
            reading,
            within: path.within,
            unites,
        };
        let mut parts = Vec::new();
        for (at, (entry, texts)) in all.iter().enumerate() {
            parts.push((entry.prefix.into(), self.part(texts, &child(name(at), unites), true)));
        }
        let mut order_row = None;
        if notation != Notation::Object {
            let moved = moved(&all, &orders[..self.sources.len()]);
            let cell = |(order, text): (&Vec<usize>, &Option<&str>)| {
                let names = order.iter().filter(|it| moved[**it]).map(|it| name(*it));
                text.map(|_| names.collect::<Vec<_>>().join(", "))
            };
            if moved.contains(&true) {
                let cells = orders.iter().zip(texts).map(cell).collect();
                order_row = Some(self.row(Kind::Order, &child("order".into(), false), cells));
            }
        }
        if notation == Notation::Commas {
            let items = arranged(&orders, &self.sources).into_iter().map(name);
            self.union = Some(items.collect::<Vec<_>>().join(&punctuation[1]));
        }
        Shape::Entries { punctuation, parts, orders, order_row, notation }
    }

    /// The value with these cells, formatted like the `model` column if there is one.
    pub fn write(&self, cells: &[Cell], model: Option<usize>) -> Cell {
        let columns: Vec<usize> = model.into_iter().chain(self.sources.iter().copied()).collect();
        self.write_part(self.root.as_ref()?, cells, &columns)
    }

    fn write_part(&self, part: &Part, cells: &[Cell], columns: &[usize]) -> Cell {
        let agrees = |column: usize, row: usize| self.rows[row].cells[column] == cells[row];
        let mut equal = columns.iter().filter(|it| part.rows.clone().all(|row| agrees(**it, row)));
        if let Some(text) = equal.find_map(|it| part.texts[*it].clone()) {
            return Some(text);
        }
        match &part.shape {
            Shape::Cells => cells[part.rows.clone()].iter().map(Option::as_deref).collect(),
            Shape::Optional(inner) => {
                cells[part.rows.start].as_ref().and_then(|_| self.write_part(inner, cells, columns))
            }
            Shape::Entries {
                punctuation: [open, comma, close],
                parts,
                orders,
                order_row,
                notation,
            } => {
                let lead = columns.iter().find(|it| order_row.is_none_or(|row| agrees(**it, row)));
                let ranked: Vec<usize> = lead.into_iter().chain(columns).copied().collect();
                let arrange =
                    if *notation == Notation::Array { arranged_in_place } else { arranged };
                let written = arrange(orders, &ranked).into_iter().filter_map(|at| {
                    Some(parts[at].0.clone() + &self.write_part(&parts[at].1, cells, columns)?)
                });
                Some(format!("{open}{}{close}", written.collect::<Vec<_>>().join(comma)))
            }
        }
    }
}

fn cells(texts: &[Option<&str>], cell: fn(&str) -> String) -> Vec<Cell> {
    texts.iter().map(|it| it.map(cell)).collect()
}
