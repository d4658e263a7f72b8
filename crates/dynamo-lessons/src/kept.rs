//! Whether a merged value keeps what the author's merge kept. Values are split into fields and items
//! as in the merge table, so their order and spacing do not matter.

use std::ops::Range;

use dynamo_merge::json;
use dynamo_merge::json::{
    JsonEntry, Matched, Matching, Notation, canonical, syntax_error, unquoted,
};

/// Values that are nested deeper are compared as a whole.
const DEEPEST: usize = 8;
const ANSWER: usize = 0;
const MODEL: usize = 1;
const FIRST_SIBLING: usize = 2;

/// The values against which a student's merge is judged.
pub(crate) struct Conflict<'a> {
    /// The author's merged value.
    pub model: &'a str,
    /// Each sibling, with the versions that it descends from.
    pub siblings: Vec<(&'a str, Vec<&'a str>)>,
    /// The versions in the author's run. A student who creates the conflict may write others.
    pub known: Vec<&'a str>,
}

/// A field, an item or a word, with its content in each version that has it.
struct Row {
    label: String,
    cells: Vec<Option<String>>,
}

/// The rows of a JSON value.
struct Splitter {
    siblings: Range<usize>,
    /// The versions in the author's run follow the siblings, and end at this column.
    known: usize,
    rows: Vec<Row>,
    /// A record of which the answer keeps two versions, and the author one.
    doubled: Option<String>,
}

impl Conflict<'_> {
    /// The first thing that is wrong with a merged value, as a sentence.
    pub(crate) fn flaw(&self, answer: &str) -> Option<String> {
        let mut texts = vec![Some(answer), Some(self.model)];
        texts.extend(self.siblings.iter().map(|it| Some(it.0)));
        let siblings = FIRST_SIBLING..texts.len();
        texts.extend(self.known.iter().copied().map(Some));
        let known = siblings.end..texts.len();
        let mut ancestors = Vec::new();
        for (_, earlier) in &self.siblings {
            ancestors.push(texts.len()..texts.len() + earlier.len());
            texts.extend(earlier.iter().copied().map(Some));
        }

        let (mut doubled, mut advice) = (None, "");
        let rows;
        if syntax_error(self.model).is_none() {
            if let Some(error) = syntax_error(answer) {
                return Some(format!("The merged value is not valid JSON: {error}."));
            }
            let mut splitter = Splitter {
                siblings: siblings.clone(),
                known: known.end,
                rows: Vec::new(),
                doubled,
            };
            splitter.split(String::new(), &texts, DEEPEST);
            (rows, doubled) = (splitter.rows, splitter.doubled);
        } else {
            let mut deciding = texts[MODEL..siblings.end].iter().flatten();
            let is_list = deciding.all(|it| Notation::is_plain_list(it));
            rows = plain_rows(&texts, is_list);
            advice = if is_list { " Separate the items with commas only." } else { "" };
        }

        let is_same_conflict = self.siblings.iter().all(|it| self.known.contains(&it.0));
        if let Some(label) = doubled.filter(|_| is_same_conflict) {
            return Some(format!("The merged value has “{label}” twice."));
        }
        rows.iter().find_map(|Row { label, cells }| {
            let has = |columns: &Range<usize>| cells[columns.clone()].iter().any(Option::is_some);
            let mut histories = siblings.clone().zip(&ancestors);
            let was_removed = histories.any(|(at, earlier)| cells[at].is_none() && has(earlier));
            let is_decided = is_same_conflict || cells[siblings.clone()].contains(&cells[MODEL]);
            Some(match (&cells[ANSWER], &cells[MODEL]) {
                // Nobody can guess what the author has added.
                _ if !has(&siblings) => return None,
                (None, model) if model.is_some() || !has(&known) => {
                    let advice = if answer.to_lowercase().contains(label) { advice } else { "" };
                    format!("The merged value loses “{label}”.{advice}")
                }
                (Some(_), None) if was_removed => {
                    format!("The merged value brings back “{label}”, which a client removed.")
                }
                (Some(own), Some(model)) if own != model && is_decided => match label.as_str() {
                    "" => "The merged value loses an update.".into(),
                    _ => format!("The merged value loses an update of “{label}”."),
                },
                _ => return None,
            })
        })
    }
}

/// The items of lists, or else the words of texts, ignoring case.
fn plain_rows(texts: &[Option<&str>], is_list: bool) -> Vec<Row> {
    let entries = texts.iter().flatten().map(|text| {
        let names: Vec<&str> = match is_list {
            true if !Notation::is_plain_list(text) => Vec::new(),
            true => Notation::Commas.entries(text).iter().flatten().map(|it| it.value).collect(),
            false => text.split(|it: char| !it.is_alphanumeric()).collect(),
        };
        let entry = |it: &&str| JsonEntry { name: it.to_lowercase(), prefix: "", value: "" };
        names.iter().filter(|it| !it.is_empty()).map(entry).collect()
    });
    let row = |it: Matched<'_>| Row { label: it.0.name.clone(), cells: cells(&it.1, canonical) };
    matched(&entries.collect::<Vec<_>>()).into_iter().map(row).collect()
}

impl Splitter {
    /// Adds a JSON value and its parts.
    fn split(&mut self, label: String, texts: &[Option<&str>], depth: usize) {
        let first = texts[MODEL..self.siblings.end].iter().flatten().next().filter(|_| depth > 0);
        let is_object = first.is_some_and(|it| json::fields(it).is_some());
        if !is_object && first.is_none_or(|it| json::items(it).is_none()) {
            return self.rows.push(Row { label, cells: cells(texts, canonical) });
        }
        let matching = (!is_object).then(|| self.authors_matching(texts));
        let entries = texts.iter().map(|text| match &matching {
            Some(matching) => Some(matching.entries(&json::items((*text)?)?)),
            None => json::fields((*text)?),
        });
        let mut entries: Vec<Vec<JsonEntry<'_>>> = entries.map(Option::unwrap_or_default).collect();
        let joint = if is_object { "." } else { ": " };
        let within = |name: &str| match label.as_str() {
            "" => unquoted(name),
            _ => format!("{label}{joint}{}", unquoted(name)),
        };
        if let Some(Matching::Field(_)) = matching {
            let versions = entries[MODEL..self.siblings.end].iter().flatten();
            let versions: Vec<String> = versions.map(|it| canonical(it.value)).collect();
            // Records that the student has added come last, so that they match no other.
            let (mut answer, added): (Vec<_>, Vec<_>) =
                entries[ANSWER].drain(..).partition(|it| versions.contains(&canonical(it.value)));
            let count = |name: &String| answer.iter().filter(|it| it.name == *name).count();
            let doubled = entries[MODEL].iter().find(|it| count(&it.name) > 1);
            self.doubled = self.doubled.take().or(doubled.map(|it| within(&it.name)));
            answer.extend(added);
            entries[ANSWER] = answer;
        }
        // A lost item says more than the name of its array, and an object more than its first field.
        let place = self.rows.len();
        for (entry, texts) in matched(&entries) {
            self.split(within(&entry.name), &texts, depth - 1);
        }
        let own = Row { label, cells: cells(texts, |_| String::new()) };
        self.rows.insert(if is_object { place } else { self.rows.len() }, own);
    }

    /// The first matching under which the author took the most items from the siblings' cells.
    fn authors_matching(&self, texts: &[Option<&str>]) -> Matching {
        let arrays = |columns: Range<usize>| -> Vec<Vec<&str>> {
            texts[columns].iter().filter_map(|it| json::items((*it)?)).collect()
        };
        let parts = |value: &str| match json::fields(value) {
            Some(fields) => {
                fields.iter().map(|it| it.name.clone() + &canonical(it.value)).collect()
            }
            None => vec![canonical(value)],
        };
        let unexplained = |matching: &Matching| {
            let entries = |columns| -> Vec<JsonEntry<'_>> {
                arrays(columns).iter().flat_map(|it| matching.entries(it)).collect()
            };
            let sources = entries(self.siblings.clone());
            let is_explained = |entry: &JsonEntry<'_>| {
                let same = sources.iter().filter(|it| it.name == entry.name);
                let available: Vec<String> = same.flat_map(|it| parts(it.value)).collect();
                parts(entry.value).iter().all(|it| available.contains(it))
            };
            entries(MODEL..MODEL + 1).iter().filter(|it| !is_explained(it)).count()
        };
        let offered = Matching::offered(&arrays(MODEL..self.known), &[]);
        offered.into_iter().min_by_key(unexplained).unwrap_or(Matching::Whole)
    }
}

fn cells(texts: &[Option<&str>], cell: fn(&str) -> String) -> Vec<Option<String>> {
    texts.iter().map(|it| it.map(cell)).collect()
}

fn matched<'a>(columns: &'a [Vec<JsonEntry<'a>>]) -> Vec<Matched<'a>> {
    json::matched(columns, &Vec::from_iter(0..columns.len())).0
}
