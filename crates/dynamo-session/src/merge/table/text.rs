//! Compares plain texts by their items, or by their lines and fields.

use dynamo_scene::json::{Entry, Notation};
use itertools::Itertools;

use super::{Entries, Path, Reading, Shape, Table, cells};
use crate::merge::plain::{self, FIELDS, ITEMS};
use crate::merge::row::{Doubt, Heading, Kind};
use crate::merge::separators::{Field, Style, lines};

/// If so many fields do not tell the lines of a table apart, whole lines are matched.
const MOST_KEY_FIELDS: usize = 3;

impl Table {
    /// Adds the rows of a whole value that is not JSON.
    pub(super) fn text(&mut self, texts: &[Option<&str>], path: &Path) -> Shape {
        let values = self.sources.iter().filter_map(|it| texts[*it]).collect_vec();
        let earlier = texts[self.sources.len()..].iter().flatten().copied().collect_vec();
        let matching = self.lists.text(self.rows.len(), plain::matchings(&values, &earlier));
        self.styles = texts.iter().map(|text| Style::of(text.unwrap_or_default())).collect();
        let has_lines = |texts: &[&str]| texts.iter().any(|text| lines(text).len() > 1);
        let entries = if matching == FIELDS && (has_lines(&values) || has_lines(&earlier)) {
            self.keyed_lines(texts, path)
        } else if matching == FIELDS {
            self.fields(texts, path)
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

    fn items(&mut self, texts: &[Option<&str>], path: &Path) -> Entries {
        let mut fields = self.split(texts);
        for line in &mut fields {
            // A list may end with a comma, and an empty text has no items.
            line.pop_if(|last| last.text.is_empty());
        }
        let lists =
            fields.iter().map(|line| line.iter().map(|it| entry(it.text, it.text)).collect());
        let lists: Vec<Vec<Entry<'_>>> = lists.collect();
        self.check_released_numbers(texts, &lists);
        let mut entries = self.entries(Notation::Commas, Some(ITEMS), &lists, texts, path);
        // Without a space after each separator, a decimal comma would become unclear.
        let has_decimal_comma =
            |it: &Field<'_>| it.text.contains(',') && !it.is_unclear && !it.text.starts_with('"');
        let mut all = fields[..self.sources.len()].iter().flatten();
        if entries.punctuation[1] == "," && all.any(has_decimal_comma) {
            entries.punctuation[1].push(' ');
        }
        self.mark_unclear(&entries, &fields);
        entries
    }

    fn whole_lines(&mut self, texts: &[Option<&str>], path: &Path) -> Entries {
        let list = |text: &Option<_>| {
            lines(text.unwrap_or_default()).into_iter().map(|line| entry(line, line)).collect()
        };
        let lists: Vec<Vec<Entry<'_>>> = texts.iter().map(list).collect();
        self.check_released_numbers(texts, &lists);
        self.entries(Notation::Commas, Some(ITEMS), &lists, texts, path)
    }

    /// Adds the lines of a table. They are matched by as few leading fields as tell them apart.
    fn keyed_lines(&mut self, texts: &[Option<&str>], path: &Path) -> Entries {
        let keyed_by = |count: usize| -> Vec<Vec<Entry<'_>>> {
            let list = |(text, style): (&Option<_>, &Style)| {
                let keyed = |line| {
                    let key = style.fields(line).iter().take(count).map(|it| it.text).join(",");
                    entry(&key, line)
                };
                lines(text.unwrap_or_default()).into_iter().map(keyed).collect()
            };
            texts.iter().zip(&self.styles).map(list).collect()
        };
        let are_unique = |list: &Vec<Entry<'_>>| {
            list.iter().map(|it| &it.name).sorted().dedup().count() == list.len()
        };
        let mut candidates = (1..=MOST_KEY_FIELDS).map(keyed_by);
        let unique = candidates.find(|lists| lists.iter().all(are_unique));
        let lists = unique.unwrap_or_else(|| keyed_by(usize::MAX));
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
            self.row(Kind::Item, &path, cells(texts, |_| String::new()));
            return Shape::Cells;
        }
        // A removal contradicts a change of any field, so the line is chosen as a whole.
        if is_missing {
            self.row(Kind::Field, path, cells(texts, str::to_owned));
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
        let lists: Vec<Vec<Entry<'_>>> = lists.collect();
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

    /// Earlier releases split at every comma. Their row numbers hold only if that gives these items.
    fn check_released_numbers(&mut self, texts: &[Option<&str>], lists: &[Vec<Entry<'_>>]) {
        let is_unchanged = texts.iter().zip(lists).all(|(text, list)| {
            let released = Notation::Commas.entries(text.unwrap_or_default()).unwrap_or_default();
            released.iter().map(|it| it.value).eq(list.iter().map(|it| it.value))
        });
        if !is_unchanged {
            self.lists.unchanged = self.lists.unchanged.min(self.rows.len());
        }
    }
}

fn entry<'a>(name: &str, value: &'a str) -> Entry<'a> {
    Entry { name: name.into(), prefix: "", value }
}
