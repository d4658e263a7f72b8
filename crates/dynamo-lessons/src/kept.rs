//! Whether a merged value keeps what the author's merge kept. Values are split into fields and items
//! as in the merge table, so their order and spacing do not matter.

use dynamo_scene::json::{self, Matching, Notation, canonical, syntax_error, unquoted};

/// Values that are nested deeper are compared as a whole.
const DEEPEST: usize = 8;
const ANSWER: usize = 0;
const MODEL: usize = 1;
const FIRST_SIBLING: usize = 2;

/// The values against which a student's merge is judged.
pub struct Conflict<'a> {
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

impl Conflict<'_> {
    /// The first thing that is wrong with a merged value, as a sentence.
    pub fn flaw(&self, answer: &str) -> Option<String> {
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

        let (mut rows, mut advice) = (Vec::new(), "");
        if syntax_error(self.model).is_none() {
            if let Some(error) = syntax_error(answer) {
                return Some(format!("The merged value is not valid JSON: {error}."));
            }
            json_rows(String::new(), &texts, siblings.end, DEEPEST, &mut rows);
        } else {
            let mut deciding = texts[MODEL..siblings.end].iter().flatten();
            let is_list = deciding.all(|it| Notation::Commas.entries(it).is_some());
            rows = plain_rows(&texts, is_list);
            advice = if is_list { " Separate the items with commas only." } else { "" };
        }

        let is_same_conflict = self.siblings.iter().all(|it| self.known.contains(&it.0));
        rows.iter().find_map(|Row { label, cells }| {
            let has = |columns: &std::ops::Range<usize>| {
                cells[columns.clone()].iter().any(Option::is_some)
            };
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
            true => Notation::Commas.entries(text).iter().flatten().map(|it| it.value).collect(),
            false => text.split(|it: char| !it.is_alphanumeric()).collect(),
        };
        names.iter().filter(|it| !it.is_empty()).map(|it| (it.to_lowercase(), "")).collect()
    });
    let rows = matched(entries.collect()).into_iter();
    rows.map(|(label, texts)| Row { label, cells: cells(&texts, canonical) }).collect()
}

/// Adds a JSON value and its parts. The model and the siblings, which end at column `deciding`,
/// determine how it is split.
fn json_rows(
    label: String,
    texts: &[Option<&str>],
    deciding: usize,
    depth: usize,
    rows: &mut Vec<Row>,
) {
    let first = texts[MODEL..deciding].iter().flatten().next().filter(|_| depth > 0);
    let is_object = first.is_some_and(|it| json::fields(it).is_some());
    if !is_object && first.is_none_or(|it| json::items(it).is_none()) {
        return rows.push(Row { label, cells: cells(texts, canonical) });
    }
    let matching = |first: usize| {
        let arrays = texts[first..deciding].iter().filter_map(|it| json::items((*it)?));
        Matching::of(&arrays.collect::<Vec<_>>())
    };
    // Where the table asks how to read an array, the author's result shows the choice.
    let matching = Some(matching(FIRST_SIBLING))
        .filter(|it| it.reading.is_some())
        .unwrap_or_else(|| matching(MODEL));
    let entries = texts.iter().map(|text| {
        let entries = text.and_then(|text| match is_object {
            true => json::fields(text),
            false => Some(matching.entries(matching.guess(), &json::items(text)?)),
        });
        entries.into_iter().flatten().map(|it| (it.name, it.value)).collect()
    });
    let own = Row { label: label.clone(), cells: cells(texts, |_| String::new()) };
    // A lost item says more than the name of its array, and an object more than its first field.
    let place = rows.len();
    for (name, texts) in matched(entries.collect()) {
        let joint = if label.is_empty() {
            ""
        } else if is_object {
            "."
        } else {
            ": "
        };
        json_rows(format!("{label}{joint}{}", unquoted(&name)), &texts, deciding, depth - 1, rows);
    }
    rows.insert(if is_object { place } else { rows.len() }, own);
}

fn cells(texts: &[Option<&str>], cell: fn(&str) -> String) -> Vec<Option<String>> {
    texts.iter().map(|it| it.map(cell)).collect()
}

/// Each name with its value in every column. A repeated item counts each time.
fn matched(columns: Vec<Vec<(String, &str)>>) -> Vec<(String, Vec<Option<&str>>)> {
    let (count, mut all) = (columns.len(), Vec::<(String, Vec<_>)>::new());
    for (column, entries) in columns.into_iter().enumerate() {
        for (name, value) in entries {
            let free = all.iter().position(|it| it.0 == name && Option::is_none(&it.1[column]));
            let row = free.unwrap_or(all.len());
            if free.is_none() {
                all.push((name, vec![None; count]));
            }
            all[row].1[column] = Some(value);
        }
    }
    all
}
