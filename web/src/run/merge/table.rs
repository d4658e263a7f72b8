//! Compares versions of a value as a table, and writes a value from one cell of each row.

use std::ops::Range;

use dynamo_core::collections::Map;

use super::entries::{Entry, Notation, compact, identify, syntax_error, unquoted};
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
    },
}

/// Where a part is within the value.
#[derive(Clone, Default)]
struct Path {
    label: String,
    depth: usize,
    parent: Option<Notation>,
    within: Option<usize>,
    unites: bool,
}

impl Table {
    /// Compares texts; `None` is a tombstone. The first `sources` decide what kind of value it is,
    /// and the others are earlier versions, newest first.
    pub fn of(texts: &[Option<&str>], sources: usize) -> Table {
        let sources = (0..sources).in_order(|it| texts[*it]).collect();
        let mut table = Table { rows: Vec::new(), union: None, sources, root: None };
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
        let (is_root, is_item) = (path.depth == 0, path.parent != Some(Notation::Object));
        let are_equal = |all: &[&str]| all.iter().all(|it| compact(it) == compact(all[0]));
        if is_missing && (is_root || nested.is_some() && !are_equal(&values)) {
            let within = Some(self.row(Kind::Presence, path, cells(texts, |_| String::new())));
            let inner = Path { within, unites: false, ..path.clone() };
            return Shape::Optional(Box::new(self.part(texts, &inner, false)));
        }
        if !is_root && is_item && are_equal(&texts.iter().flatten().copied().collect::<Vec<_>>()) {
            self.row(Kind::Item, path, cells(texts, compact));
        } else if let Some(notation) = nested.filter(|_| !is_missing) {
            return self.entries(notation, texts, path);
        } else if !is_root || values.iter().all(|it| syntax_error(it).is_none()) {
            let is_string = texts.iter().flatten().all(|it| it.starts_with('"'));
            let cell = |it: &str| syntax_error(it).map_or_else(|| compact(it), |_| it.into());
            self.row(if is_string { Kind::String } else { Kind::Json }, path, cells(texts, cell));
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
        if notation == Notation::Array {
            identify(&mut lists, self.sources.len());
        }
        let columns: Vec<usize> =
            self.sources.iter().copied().chain(self.sources.len()..texts.len()).collect();
        let (all, orders) = matched(&lists, &columns);
        let holders = |it: &Matched<'_>| self.sources.iter().filter_map(|at| it.1[*at]).count();
        // "Smith, Anna" and "Jones, Ben" did not grow from one list.
        let unites = notation == Notation::Array
            || notation == Notation::Commas && all.iter().any(|it| holders(it) > 1);
        let longest = self.sources.iter().copied().max_by_key(|it| lists[*it].len()).unwrap_or(0);
        let punctuation = notation.punctuation(texts[longest].unwrap_or(""), &lists[longest]);
        let name = |at: usize| match unquoted(&all[at].0.name) {
            name if name.is_empty() => "\"\"".into(),
            name => name,
        };
        let joint = if notation == Notation::Object { "." } else { ": " };
        let child = |name: String, unites| Path {
            label: if path.depth == 0 { name } else { format!("{}{joint}{name}", path.label) },
            depth: path.depth + 1,
            parent: Some(notation),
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
        Shape::Entries { punctuation, parts, orders, order_row }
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
            Shape::Entries { punctuation: [open, comma, close], parts, orders, order_row } => {
                let lead = columns.iter().find(|it| order_row.is_none_or(|row| agrees(**it, row)));
                let ranked: Vec<usize> = lead.into_iter().chain(columns).copied().collect();
                let written = arranged(orders, &ranked).into_iter().filter_map(|at| {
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

/// An entry, and its value in each column.
type Matched<'a> = (&'a Entry<'a>, Vec<Option<&'a str>>);

/// The distinct entries of all lists, and their order in each. A repeated item counts each time.
fn matched<'a>(
    lists: &'a [Vec<Entry<'a>>],
    columns: &[usize],
) -> (Vec<Matched<'a>>, Vec<Vec<usize>>) {
    let (mut all, mut orders) = (Vec::<Matched<'a>>::new(), vec![Vec::new(); lists.len()]);
    let mut by_name: Map<&str, Vec<usize>> = Map::new();
    for &column in columns {
        for entry in &lists[column] {
            let same = by_name.entry(&entry.name).or_default();
            let repeats = same.partition_point(|it| all[*it].1[column].is_some());
            if repeats == same.len() {
                same.push(all.len());
                all.push((entry, vec![None; lists.len()]));
            }
            all[same[repeats]].1[column] = Some(entry.value);
            orders[column].push(same[repeats]);
        }
    }
    (all, orders)
}

/// For each item, whether two lists disagree on its place among the items that both have.
fn moved(all: &[Matched<'_>], orders: &[Vec<usize>]) -> Vec<bool> {
    let mut moved = vec![false; all.len()];
    let shared = |one: usize, other: usize| {
        orders[one].iter().filter(move |it| all[**it].1[other].is_some())
    };
    for one in 0..orders.len() {
        for other in 0..one {
            for (mine, theirs) in shared(one, other).zip(shared(other, one)) {
                moved[*mine] |= mine != theirs;
            }
        }
    }
    moved
}

/// The entries of the first column, with those of the others inserted before their successors.
fn arranged(orders: &[Vec<usize>], columns: &[usize]) -> Vec<usize> {
    let mut all = Vec::new();
    for column in columns {
        let mut next = all.len();
        for entry in orders[*column].iter().rev() {
            match all.iter().position(|it| it == entry) {
                Some(at) => next = at,
                None => all.insert(next, *entry),
            }
        }
    }
    all
}
