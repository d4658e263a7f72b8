//! Compares plain texts by their items, or by their lines and fields.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools;

use super::{Entries, Path, Reading, Shape, Table, cells};
use crate::evidence::{self, Evidence};
use crate::json::{JsonEntry, Matching, Notation};
use crate::plain;
use crate::plain::{FIELDS, ITEMS};
use crate::row::{Doubt, Heading, RowKind};
use crate::separators::{Field, Style, lines};

/// If so many fields do not tell a line of a table from the others, it is matched as a whole.
const MOST_KEY_FIELDS: usize = 3;

/// What decides how plain texts are read, unless the user does.
#[derive(Clone, PartialEq)]
pub(crate) enum TextRule {
    /// The ancestor if one is visible, and otherwise the looks of the texts.
    ByAncestor,
    /// Only their looks.
    ByLooks,
    /// This matching, with a separator wherever a comma between bare digits may be one.
    Split(Matching),
}

impl Table {
    /// Adds the rows of a whole value that is not JSON.
    pub(super) fn text(&mut self, texts: &[Option<&str>], path: &Path) -> Shape {
        let values = self.sources.iter().filter_map(|it| texts[*it]).collect_vec();
        let earlier = texts[self.sources.len()..].iter().flatten().copied().collect_vec();
        let has_lines = |texts: &[&str]| texts.iter().any(|text| lines(text).len() > 1);
        let is_multiline = has_lines(&values) || has_lines(&earlier);
        self.styles = self.comma_styles(texts);
        let mut offered = plain::matchings(&values, &earlier);
        // The lines of a table are matched as items already.
        let is_table = is_multiline && offered[0] == FIELDS;
        if let TextRule::Split(matching) = &self.text_rule {
            offered = vec![matching.clone()];
        } else if self.text_rule == TextRule::ByAncestor && !is_table {
            self.evidence = evidence::weigh(texts, &self.styles, &self.forks);
        }
        if self.evidence == Evidence::Items {
            offered.sort_by_key(|matching| *matching != ITEMS);
        }
        let matching = self.lists.text(self.rows.len(), offered);
        if self.lists.chosen.contains(&(String::new(), matching.clone())) {
            self.evidence = Evidence::None;
        }
        let entries = if matching == FIELDS && is_multiline {
            self.keyed_lines(texts, path)
        } else if matching == FIELDS {
            let entries = self.fields(texts, path);
            self.mark_ambiguous(&entries);
            entries
        } else if matching == ITEMS && has_lines(&values) {
            self.whole_lines(texts, path)
        } else if matching == ITEMS {
            self.items(texts, path)
        } else {
            self.words(earlier.last().unwrap_or(&values[0]), texts, path);
            return Shape::Cells;
        };
        Shape::Entries(Box::new(entries))
    }

    /// How each column writes its commas. `2,3` does not show that, but its ancestor `1,2,3` does.
    fn comma_styles(&self, texts: &[Option<&str>]) -> Vec<Style> {
        let earlier = self.sources.len()..texts.len();
        // A typed value has the last say, so that typing changes no sibling that is clear without it.
        let sources = self.sources.iter().copied().sorted_by_key(|at| *at >= self.siblings);
        let common = match self.text_rule {
            TextRule::Split(_) => Some(Style::Tight),
            TextRule::ByAncestor if !self.forks.is_empty() => {
                earlier.chain(sources).find_map(|at| Style::shown_by(texts[at]?))
            }
            TextRule::ByAncestor | TextRule::ByLooks => None,
        };
        texts.iter().map(|text| Style::among(text.unwrap_or_default(), common)).collect()
    }

    fn items(&mut self, texts: &[Option<&str>], path: &Path) -> Entries {
        let fields = texts.iter().zip(&self.styles).map(|(text, style)| items_of(*text, *style));
        let fields = fields.collect_vec();
        let lists =
            fields.iter().map(|line| line.iter().map(|it| entry(it.text, it.text)).collect());
        let lists: Vec<Vec<JsonEntry<'_>>> = lists.collect();
        self.limit_stable_row_indices(texts, &lists);
        let mut entries = self.entries(Notation::Commas, Some(ITEMS), &lists, texts, path);
        let items = fields[..self.sources.len()].iter().flatten().collect_vec();
        if entries.punctuation[1] == "," && need_spaces(&items) {
            entries.punctuation[1].push(' ');
        }
        self.mark_unclear(&entries, &fields);
        entries
    }

    fn whole_lines(&mut self, texts: &[Option<&str>], path: &Path) -> Entries {
        let list = |text: &Option<_>| {
            lines(text.unwrap_or_default()).into_iter().map(|line| entry(line, line)).collect()
        };
        let lists: Vec<Vec<JsonEntry<'_>>> = texts.iter().map(list).collect();
        self.limit_stable_row_indices(texts, &lists);
        self.entries(Notation::Commas, Some(ITEMS), &lists, texts, path)
    }

    /// Adds the lines of a table. Each is matched by as few leading fields as tell it from the others.
    fn keyed_lines(&mut self, texts: &[Option<&str>], path: &Path) -> Entries {
        let tables = texts.iter().map(|text| lines(text.unwrap_or_default())).zip(&self.styles);
        let tables = tables.collect_vec();
        let mut ambiguous = BTreeSet::new();
        for (lines, style) in &tables {
            for count in 1..=MOST_KEY_FIELDS {
                let mut seen = BTreeSet::new();
                let keys = lines.iter().map(|line| leading_fields(line, **style, count));
                ambiguous.extend(keys.filter(|key| !seen.insert(key.clone())));
            }
        }
        let key = |line: &str, style: Style| {
            let mut keys = (1..=MOST_KEY_FIELDS).map(|count| leading_fields(line, style, count));
            let unique = keys.find(|key| !ambiguous.contains(key));
            unique.unwrap_or_else(|| leading_fields(line, style, usize::MAX))
        };
        let lists = tables.iter().map(|(lines, style)| {
            lines.iter().map(|line| entry(&key(line, **style), line)).collect()
        });
        let lists: Vec<Vec<JsonEntry<'_>>> = lists.collect();
        let path = Path { reading: Reading::Line, ..path.clone() };
        let mut entries = self.entries(Notation::Commas, Some(FIELDS), &lists, texts, &path);
        // No sibling shows the separator if each has a single line.
        if !entries.punctuation[1].contains('\n') {
            entries.punctuation[1] = "\n".into();
        }
        entries
    }

    /// Adds one line of a table. `is_missing` says that a sibling lacks it.
    pub(super) fn line(&mut self, texts: &[Option<&str>], path: &Path, is_missing: bool) -> Shape {
        if let Ok(line) = texts.iter().flatten().all_equal_value() {
            let path = Path { label: line.to_string(), name: line.to_string(), ..path.clone() };
            self.row(RowKind::Item, &path, cells(texts, |_| String::new()));
            return Shape::Cells;
        }
        // A removal contradicts a change of any field, so the line is chosen as a whole.
        if is_missing {
            self.row(RowKind::Field, path, cells(texts, str::to_owned));
            return Shape::Cells;
        }
        let Path { label, name, depth, within, .. } = path.clone();
        let heading = Some(Heading { label, name, depth, within });
        Shape::Entries(Box::new(Entries { heading, ..self.fields(texts, path) }))
    }

    fn fields(&mut self, lines: &[Option<&str>], path: &Path) -> Entries {
        let fields = self.split(lines);
        let lists = fields.iter().map(|line| {
            let numbered = line.iter().zip(1..);
            numbered.map(|(field, number)| entry(&format!("field {number}"), field.text)).collect()
        });
        let lists: Vec<Vec<JsonEntry<'_>>> = lists.collect();
        let path = Path { reading: Reading::Field, ..path.clone() };
        let entries = self.entries(Notation::Commas, Some(FIELDS), &lists, lines, &path);
        self.mark_unclear(&entries, &fields);
        entries
    }

    /// The fields of one line in each column.
    fn split<'a>(&self, lines: &[Option<&'a str>]) -> Vec<Vec<Field<'a>>> {
        let fields =
            lines.iter().zip(&self.styles).map(|(line, style)| Some(style.fields((*line)?)));
        fields.map(Option::unwrap_or_default).collect()
    }

    fn mark_unclear(&mut self, entries: &Entries, fields: &[Vec<Field<'_>>]) {
        for (order, line) in entries.orders.iter().zip(fields) {
            for (at, _) in order.iter().zip(line).filter(|(_, field)| field.is_unclear) {
                let (_, part) = &entries.parts[*at];
                self.rows[part.rows.start].doubt = Some(Doubt::Comma);
            }
        }
    }

    /// Marks the columns into which siblings wrote the same text, if the values may also be items.
    fn mark_ambiguous(&mut self, entries: &Entries) {
        if self.evidence != Evidence::Undecided {
            return;
        }
        let mut rows_by_text: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
        for (_, part) in &entries.parts {
            for text in self.rows[part.rows.start].cells[..self.siblings].iter().flatten() {
                rows_by_text.entry(text.clone()).or_default().insert(part.rows.start);
            }
        }
        for row in rows_by_text.into_values().filter(|rows| rows.len() > 1).flatten() {
            self.rows[row].doubt.get_or_insert(Doubt::Reading);
        }
    }

    /// Earlier releases split at every comma. Their row numbers hold only if that gives these items.
    fn limit_stable_row_indices(&mut self, texts: &[Option<&str>], lists: &[Vec<JsonEntry<'_>>]) {
        let is_unchanged = texts.iter().zip(lists).all(|(text, list)| {
            let released = Notation::Commas.entries(text.unwrap_or_default()).unwrap_or_default();
            released.iter().map(|it| it.value).eq(list.iter().map(|it| it.value))
        });
        if !is_unchanged {
            self.lists.unchanged = self.lists.unchanged.min(self.rows.len());
        }
    }
}

/// The items of a list. An ancestor may have had a line for each.
fn items_of(text: Option<&str>, style: Style) -> Vec<Field<'_>> {
    let mut items = Vec::new();
    for line in lines(text.unwrap_or_default()) {
        items.extend(style.fields(line));
        // A list may end with a comma.
        items.pop_if(|last| last.text.is_empty());
    }
    items
}

/// Whether a list of these items could be misread without a space after each separator.
fn need_spaces(items: &[&Field<'_>]) -> bool {
    let has_decimal_comma =
        |it: &&Field<'_>| it.text.contains(',') && !it.is_unclear && !it.text.starts_with('"');
    // Side by side, `milk 2` and `3 eggs` would have the amount 2,3.
    let any = |holds: &dyn Fn(&str) -> bool| items.iter().any(|item| holds(item.text));
    let is_one_field = |line: String| Style::Tight.fields(&line).len() == 1;
    let fuses_with_next = any(&|item| is_one_field(format!("{item},0")))
        && any(&|item| item.starts_with(char::is_numeric));
    let fuses_with_previous = any(&|item| is_one_field(format!("0,{item}")))
        && any(&|item| item.ends_with(char::is_numeric));
    items.iter().any(has_decimal_comma) || fuses_with_next || fuses_with_previous
}

fn leading_fields(line: &str, style: Style, count: usize) -> String {
    style.fields(line).iter().take(count).map(|field| field.text).join(",")
}

fn entry<'a>(name: &str, value: &'a str) -> JsonEntry<'a> {
    JsonEntry { name: name.into(), prefix: "", value }
}
