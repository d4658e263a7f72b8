//! Compares versions of a value as a table.

mod result;
mod text;

use std::collections::BTreeMap;
use std::ops::Range;

use dynamo_core::collections::Set;
use itertools::Itertools;
pub(crate) use result::{Outline, Place};
pub(crate) use text::TextRule;

use super::evidence::Evidence;
use super::fingerprint;
use super::lists::Lists;
use super::order::moved;
use super::prose::{self, Run};
use super::replacements::{self, Fork};
use super::row::{Cell, Doubt, Heading, MergeRow, RowKind, shortened};
use super::separators::Style;
use crate::json;
use crate::json::{JsonEntry, Matching, Notation, canonical, syntax_error, unquoted};

/// Values that are nested deeper than this are chosen as a whole.
const DEEPEST: usize = 8;

/// A row for each part of a value, and a column for each version.
pub(crate) struct Table {
    pub rows: Vec<MergeRow>,
    pub lists: Lists,
    pub text_rule: TextRule,
    /// What the ancestor shows, if the value is a plain text and the user has not said how to read it.
    pub evidence: Evidence,
    ids: Set<u64>,
    /// How many of the sources are siblings. A typed value follows them.
    siblings: usize,
    /// The columns from which a result can be made. They are ordered by their texts, so that the
    /// order of the siblings has no effect.
    sources: Vec<usize>,
    forks: Vec<Fork>,
    /// How each column writes its commas, if the value is a plain text.
    styles: Vec<Style>,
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
    Entries(Box<Entries>),
}

/// The fields of an object, or the items of a list.
struct Entries {
    heading: Option<Heading>,
    punctuation: [String; 3],
    /// Each with its prefix.
    parts: Vec<(String, Part)>,
    /// The order of the parts in each column.
    orders: Vec<Vec<usize>>,
    /// For each part that replaced another, that other part.
    places: BTreeMap<usize, usize>,
    order_row: Option<usize>,
    notation: Notation,
}

/// Where a part is within the value.
#[derive(Clone, Default)]
struct Path {
    label: String,
    name: String,
    depth: usize,
    indent: usize,
    /// How the list is matched of which it is an item.
    matching: Option<Matching>,
    within: Option<usize>,
    reading: Reading,
}

/// What the text of a part is.
#[derive(Clone, Copy, Default, PartialEq)]
enum Reading {
    /// The text itself shows it.
    #[default]
    Any,
    /// A line of comma-separated fields.
    Line,
    /// One field of a comma-separated line.
    Field,
}

impl Table {
    /// Compares texts; `None` is a tombstone. The first `sources` decide what kind of value it is,
    /// and the others are earlier versions, newest first.
    pub(crate) fn of(
        texts: &[Option<&str>],
        siblings: usize,
        sources: usize,
        forks: Vec<Fork>,
        matchings: &[(String, Matching)],
        text_rule: TextRule,
    ) -> Table {
        let mut table = Table {
            rows: Vec::new(),
            lists: Lists::new(matchings),
            text_rule,
            evidence: Evidence::None,
            ids: Set::new(),
            siblings,
            sources: (0..sources).sorted_by_cached_key(|it| texts[*it]).collect(),
            forks,
            styles: Vec::new(),
            root: None,
        };
        table.root = Some(table.part(texts, &Path::default(), true));
        table
    }

    fn row(&mut self, kind: RowKind, path: &Path, cells: Vec<Cell>) -> usize {
        let Path { label, name, depth, indent, within, .. } = path.clone();
        let id = fingerprint::of_row(&label, &cells[..self.siblings], &self.ids);
        self.ids.insert(id);
        self.rows.push(MergeRow {
            id,
            label,
            follows_words: false,
            name,
            depth,
            indent,
            kind,
            cells,
            within,
            doubt: None,
        });
        self.rows.len() - 1
    }

    fn part(&mut self, texts: &[Option<&str>], path: &Path, may_be_absent: bool) -> Part {
        let (first, list) = (self.rows.len(), self.lists.all.len());
        let shape = self.shape(texts, path, may_be_absent);
        let own =
            self.lists.all.get_mut(list).filter(|it| it.rows.is_empty() && it.label == path.label);
        own.into_iter().for_each(|it| it.rows.end = self.rows.len());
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
        match path.reading {
            Reading::Line => return self.line(texts, path, is_missing),
            Reading::Field => {
                self.row(RowKind::Field, path, cells(texts, str::to_owned));
                return Shape::Cells;
            }
            Reading::Any => {}
        }
        let is_root = path.depth == 0;
        let is_item = path.matching.as_ref().is_some_and(|it| *it != Matching::Position);
        let are_equal = |all: &[&str]| {
            all.windows(2).all(|it| it[0] == it[1] || canonical(it[0]) == canonical(it[1]))
        };
        if is_missing && (is_root || nested.is_some() && !are_equal(&values)) {
            let within = Some(self.row(RowKind::Presence, path, cells(texts, |_| String::new())));
            let inner = Path { within, ..path.clone() };
            return Shape::Optional(Box::new(self.part(texts, &inner, false)));
        }
        let all = texts.iter().flatten().copied().collect_vec();
        if is_item && are_equal(&all) {
            let rest = match (&path.matching, all.first()) {
                (Some(Matching::Field(name)), Some(record)) => summary(record, Some(name)),
                _ => None,
            };
            let cells = texts.iter().map(|it| it.map(|_| rest.clone().unwrap_or_default()));
            self.row(RowKind::Item, path, cells.collect());
        } else if let Some(notation) = nested.filter(|_| !is_missing) {
            // An optional part is headed by the row that says whether it exists.
            let heading = (may_be_absent && !is_root).then(|| {
                let Path { label, name, depth, within, .. } = path.clone();
                Heading { label, name, depth, within }
            });
            let matching = (notation == Notation::Array).then(|| self.array(texts, path));
            let lists = json_entries(matching.as_ref(), texts);
            let entries = self.entries(notation, matching, &lists, texts, path);
            return Shape::Entries(Box::new(Entries { heading, ..entries }));
        } else if !is_root || values.iter().all(|it| syntax_error(it).is_none()) {
            let is_string = texts.iter().flatten().all(|it| it.starts_with('"'));
            self.row(
                if is_string { RowKind::String } else { RowKind::Json },
                path,
                cells(texts, canonical),
            );
        } else {
            return self.text(texts, path);
        }
        Shape::Cells
    }

    fn array(&mut self, texts: &[Option<&str>], path: &Path) -> Matching {
        let items = |column: usize| json::items(texts[column]?);
        // A typed value has no say, so that the table does not change with every letter.
        let siblings = self.sources.iter().filter(|it| **it < self.siblings);
        let earlier = (self.sources.len()..texts.len()).filter_map(items).collect();
        let versions = [siblings.filter_map(|it| items(*it)).collect(), earlier];
        self.lists.array(self.rows.len(), &path.label, versions)
    }

    fn words(&mut self, reference: &str, texts: &[Option<&str>], path: &Path) {
        let runs = prose::runs(reference, texts);
        let start = String::from(if runs.len() > 1 { "the start" } else { "" });
        let mut place = [start.clone(), start];
        let after = |words: Vec<&str>| {
            format!("after “{}”", shortened(&words[words.len().saturating_sub(3)..].concat()))
        };
        let has_time = |text: &String| prose::words(text) != prose::released_words(text);
        let mut has_common_words = false;
        for Run { cells, is_joined } in runs {
            // Earlier releases had several rows here.
            if is_joined {
                self.lists.unchanged = self.lists.unchanged.min(self.rows.len());
            }
            let mut all = cells.iter().flatten();
            let common = all.next().filter(|first| all.all(|it| it == *first));
            let follows_words = has_common_words && common.is_none();
            has_common_words |= common.is_some();
            let [label, released] = match common {
                Some(equal) => {
                    place = [prose::words(equal), prose::released_words(equal)].map(after);
                    let quoted = format!("“{}”", shortened(equal));
                    [quoted.clone(), quoted]
                }
                None => {
                    // A part of that time may have been in the previous row.
                    if cells.iter().flatten().any(has_time) {
                        let previous = self.rows.len().saturating_sub(1);
                        self.lists.unchanged = self.lists.unchanged.min(previous);
                    }
                    place.clone()
                }
            };
            // The ID is derived from the released label, so that stored choices find their row.
            let row = self.row(RowKind::Words, &Path { label: released, ..path.clone() }, cells);
            self.rows[row].label = label;
            self.rows[row].follows_words = follows_words;
        }
    }

    fn entries(
        &mut self,
        notation: Notation,
        matching: Option<Matching>,
        lists: &[Vec<JsonEntry<'_>>],
        texts: &[Option<&str>],
        path: &Path,
    ) -> Entries {
        let columns: Vec<usize> =
            self.sources.iter().copied().chain(self.sources.len()..texts.len()).collect();
        let (all, orders) = json::matched(lists, &columns);
        let longest = self.sources.iter().copied().max_by_key(|it| lists[*it].len()).unwrap_or(0);
        let punctuation = notation.punctuation(texts[longest].unwrap_or(""), &lists[longest]);
        let name = |at: usize| match unquoted(&all[at].0.name) {
            name if name.is_empty() => "\"\"".into(),
            name if matching == Some(Matching::Whole) => {
                summary(all[at].0.value, None).unwrap_or(name)
            }
            name => name,
        };
        let child = |name: String| {
            let (joint, name) = match &matching {
                Some(Matching::Position) => ("", format!("[{name}]")),
                _ if path.depth == 0 => ("", name),
                Some(_) => (": ", name),
                None => (".", name),
            };
            let begins_list = matching.is_some() && path.indent == 0;
            Path {
                label: format!("{}{joint}{name}", path.label),
                name,
                depth: path.depth + 1,
                indent: if begins_list { path.label.len() + joint.len() } else { path.indent },
                matching: matching.clone(),
                within: path.within,
                reading: path.reading,
            }
        };
        let mut parts = Vec::new();
        for (at, (entry, texts)) in all.iter().enumerate() {
            parts.push((entry.prefix.into(), self.part(texts, &child(name(at)), true)));
        }
        let mut order_row = None;
        let mut places = BTreeMap::new();
        if notation != Notation::Object {
            places = replacements::places(&orders, self.sources.len(), &self.forks);
            for at in replacements::contested(&orders, &self.forks) {
                let (_, part): &(String, Part) = &parts[at];
                // An empty object or array has no row.
                if !part.rows.is_empty() {
                    self.rows[part.rows.start].doubt = Some(Doubt::Place);
                }
            }
            let moved = moved(&all, &orders[..self.sources.len()]);
            let cell = |(order, text): (&Vec<usize>, &Option<&str>)| {
                let names = order.iter().filter(|it| moved[**it]).map(|it| name(*it));
                text.map(|_| names.collect_vec().join("\n"))
            };
            if moved.contains(&true) {
                let cells = orders.iter().zip(texts).map(cell).collect();
                order_row = Some(self.row(RowKind::Order, &child("order".into()), cells));
            }
        }
        Entries { heading: None, punctuation, parts, orders, places, order_row, notation }
    }
}

/// The items of each array if there is a `matching`, and otherwise the fields of each object.
fn json_entries<'a>(
    matching: Option<&Matching>,
    texts: &[Option<&'a str>],
) -> Vec<Vec<JsonEntry<'a>>> {
    let lists = texts.iter().map(|text| match matching {
        Some(matching) => Some(matching.entries(&json::items((*text)?)?)),
        None => json::fields((*text)?),
    });
    lists.map(Option::unwrap_or_default).collect()
}

/// The fields of a record, except one, without the punctuation of JSON.
fn summary(record: &str, omitted: Option<&String>) -> Option<String> {
    let fields = json::fields(record)?.into_iter().filter(|it| Some(&it.name) != omitted);
    let text =
        fields.map(|it| format!("{} {}", it.name, unquoted(&canonical(it.value)))).join(", ");
    Some(text).filter(|it| !it.is_empty())
}

fn cells(texts: &[Option<&str>], cell: fn(&str) -> String) -> Vec<Cell> {
    texts.iter().map(|it| it.map(cell)).collect()
}
