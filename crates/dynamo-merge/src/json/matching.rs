//! The ways in which the items of an array can correspond in its versions. JSON does not say whether
//! `[8, 47]` is a list of two IDs or one point, so this only ranks them.

use dynamo_core::collections::Map;

use super::{JsonEntry, canonical, fields, is_number};

/// Fields that usually identify a record, in order of preference.
const IDENTIFIERS: [&str; 6] = ["id", "_id", "sku", "key", "item", "name"];
/// The endings of the names of other fields that usually identify a record.
const ENDINGS: [&str; 4] = ["Id", "ID", "_id", "-id"];

/// What makes items of two arrays the same item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Matching {
    /// This field, as in a table.
    Field(String),
    /// Their whole values, as in a set.
    Whole,
    /// Their index, as in a tuple.
    Position,
}

impl Matching {
    /// All matchings that suit `arrays`, the likeliest first. Further versions of the array, in
    /// `others`, affect only that order.
    pub fn offered(arrays: &[Vec<&str>], others: &[Vec<&str>]) -> Vec<Matching> {
        let all = [arrays, others].concat();
        let has_one_length = all.iter().all(|it| it.len() == all[0].len());
        let mut offered = vec![Matching::Whole];
        offered.insert(usize::from(!has_one_length || are_names(&all)), Matching::Position);
        let first = arrays.iter().flatten().next().and_then(|it| fields(it)).unwrap_or_default();
        let mut ranked = Vec::new();
        for (at, JsonEntry { name, .. }) in first.iter().enumerate() {
            let ids = |array: &Vec<&str>| array.iter().map(|it| id(it, name)).collect();
            if !arrays.iter().map(ids).all(|it: Option<Vec<_>>| it.is_some_and(are_unique)) {
                continue;
            }
            let mut seen: Vec<_> = all.iter().filter_map(ids).flatten().collect();
            seen.sort_unstable();
            let count = seen.len();
            seen.dedup();
            let shared = count - seen.len();
            let known = IDENTIFIERS.iter().rev().position(|it| it == name);
            let is_named = known.is_some() || ENDINGS.iter().any(|it| name.ends_with(it));
            let is_text = seen.iter().all(|it| it.starts_with('"'));
            // Two points may share a coordinate by chance.
            let is_serial = seen.iter().all(|it| is_number(it))
                && (!has_one_length || seen.len() == all[0].len());
            let is_likely = is_named || shared > 0 && (is_text || is_serial);
            ranked.push((is_likely, known, is_named, shared, is_text, first.len() - at));
        }
        ranked.sort_unstable();
        for (is_likely, .., from_end) in ranked {
            let field = Matching::Field(first[first.len() - from_end].name.clone());
            offered.insert(if is_likely { 0 } else { 2 }, field);
        }
        offered
    }

    /// Whether every release so far has matched these arrays in this way without asking.
    pub(crate) fn is_conventional(&self, arrays: &[Vec<&str>]) -> bool {
        match self {
            Matching::Field(name) => IDENTIFIERS.contains(&name.as_str()),
            Matching::Whole => are_names(arrays),
            Matching::Position => false,
        }
    }

    /// The items of one version, with the names that match them.
    pub fn entries<'a>(&self, items: &[&'a str]) -> Vec<JsonEntry<'a>> {
        let entry = |(index, &value): (usize, &&'a str)| {
            let name = match self {
                Matching::Field(field) => id(value, field),
                Matching::Whole => None,
                Matching::Position => Some(index.to_string()),
            };
            JsonEntry { name: name.unwrap_or_else(|| canonical(value)), prefix: "", value }
        };
        items.iter().enumerate().map(entry).collect()
    }
}

/// An entry, and its value in each column.
pub type Matched<'a> = (&'a JsonEntry<'a>, Vec<Option<&'a str>>);

/// The distinct entries of all lists, and their order in each. A repeated item counts each time.
pub fn matched<'a>(
    lists: &'a [Vec<JsonEntry<'a>>],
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

fn id(record: &str, field: &str) -> Option<String> {
    Some(canonical(fields(record)?.iter().find(|it| it.name == field)?.value))
}

fn are_unique(mut names: Vec<String>) -> bool {
    names.sort_unstable();
    names.windows(2).all(|it| it[0] != it[1])
}

/// Whether the arrays look like sets of strings. In a tuple, several positions differ and nothing moves.
fn are_names(arrays: &[Vec<&str>]) -> bool {
    let arrays: Vec<Vec<String>> =
        arrays.iter().map(|array| array.iter().map(|it| canonical(it)).collect()).collect();
    let Some(last) = arrays.last() else { return true };
    let is_name = |it: &String| it.starts_with('"') && it.len() > 2;
    let differs = |at: &usize| arrays.iter().any(|it| it[*at] != last[*at]);
    let mut places = arrays.iter().flat_map(|it| it.iter().enumerate());
    arrays.iter().all(|it| it.iter().all(is_name) && are_unique(it.clone()))
        && (arrays.iter().any(|it| it.len() != last.len())
            || places.any(|(at, item)| last[at] != *item && last.contains(item))
            || (0..last.len()).filter(differs).count() < 2)
}
