//! Decides which items of an array correspond to each other in its versions. JSON does not say
//! whether `[8, 47]` is a list of two IDs or one point.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::{Entry, canonical, fields};

/// Fields that identify an object in an array, in order of preference.
const IDENTIFIERS: [&str; 6] = ["id", "_id", "sku", "key", "item", "name"];
/// The endings of other such fields.
const ENDINGS: [&str; 4] = ["Id", "ID", "_id", "-id"];

/// The last words of fields that say who made an entry of a log, when, or what it says.
const OF_LOGS: &str = "from by author sender date time timestamp ts at message msg comment";

/// What makes items of two arrays the same item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    /// An identifying field, as in a table.
    Field,
    /// Their values, as in a set.
    Item,
    /// Their index, as in a tuple.
    Position,
}

/// How some versions of an array can be read.
pub struct Matching {
    /// A field that is unique in each version.
    pub field: Option<String>,
    /// `None` if several readings are plausible, or if nothing identifies an item.
    pub reading: Option<Reading>,
    /// Whether all versions are equally long, as those of a tuple are.
    pub has_one_length: bool,
}

impl Matching {
    /// Examines the items of each version.
    pub fn of(arrays: &[Vec<&str>]) -> Matching {
        let has_one_length = arrays.iter().all(|it| it.len() == arrays[0].len());
        let (field, reading) = match identifier(arrays) {
            found if is_log(arrays, found.as_ref().map(|it| it.0.as_str())) => {
                (found.map(|it| it.0), Some(Reading::Item))
            }
            // A number that two points share by chance does not identify them.
            Some((field, true)) if has_one_length => (Some(field), None),
            Some((field, _)) => (Some(field), Some(Reading::Field)),
            None => (None, is_list(arrays, has_one_length).then_some(Reading::Item)),
        };
        Matching { field, reading, has_one_length }
    }

    /// Whether the last word of a name such as `user.updatedAt` or `view_count` is one of these.
    pub fn is_called(name: &str, words: &str) -> bool {
        let last =
            name.split(|c: char| !c.is_alphabetic()).rfind(|it| !it.is_empty()).unwrap_or("");
        let stem = last.trim_end_matches(char::is_lowercase).trim_end_matches(char::is_uppercase);
        words.split(' ').any(|word| word.eq_ignore_ascii_case(&last[stem.len()..]))
    }

    /// The likelier reading, for where nobody can be asked.
    pub fn guess(&self) -> Reading {
        self.reading.unwrap_or(if self.has_one_length { Reading::Position } else { Reading::Item })
    }

    /// The items of one version, with the names that match them in a reading.
    pub fn entries<'a>(&self, reading: Reading, items: &[&'a str]) -> Vec<Entry<'a>> {
        let entry = |(index, &value): (usize, &&'a str)| {
            let name = match (reading, &self.field) {
                (Reading::Position, _) => Some(index.to_string()),
                (Reading::Field, Some(field)) => fields(value).and_then(|it| id(&it, field)),
                _ => None,
            };
            Entry { name: name.unwrap_or_else(|| canonical(value)), prefix: "", value }
        };
        items.iter().enumerate().map(entry).collect()
    }
}

fn id(object: &[Entry<'_>], field: &str) -> Option<String> {
    Some(canonical(object.iter().find(|it| it.name == field)?.value))
}

fn is_unique(names: &[String]) -> bool {
    (0..names.len()).all(|at| !names[..at].contains(&names[at]))
}

/// The field that identifies the objects best, and whether it may do so only by chance.
fn identifier(arrays: &[Vec<&str>]) -> Option<(String, bool)> {
    let mut versions: Vec<Vec<Vec<Entry<'_>>>> = Vec::new();
    for array in arrays {
        versions.push(array.iter().map(|it| fields(it)).collect::<Option<_>>()?);
    }
    let rated = |field: &str| {
        let (mut seen, mut shared) = (Vec::new(), 0);
        for objects in &versions {
            let ids: Vec<String> = objects.iter().map(|it| id(it, field)).collect::<Option<_>>()?;
            if !is_unique(&ids) {
                return None;
            }
            for id in ids {
                if seen.contains(&id) { shared += 1 } else { seen.push(id) }
            }
        }
        let known = IDENTIFIERS.iter().rev().position(|it| *it == field);
        let is_named = known.is_some() || ENDINGS.iter().any(|it| field.ends_with(it));
        let is_text = seen.iter().all(|it| it.starts_with('"'));
        let is_shared = shared > 0 && (is_text || seen.iter().all(|it| is_number(it)));
        let is_doubtful = !is_named && !is_text && seen.len() > versions[0].len();
        (is_named || is_shared).then_some(((known, is_named, shared, is_text), is_doubtful))
    };
    // Among equals, the first field wins.
    let candidates = versions.iter().flatten().next()?.iter().rev();
    let rated = candidates.filter_map(|it| Some((rated(&it.name)?, &it.name)));
    rated.max_by_key(|it| it.0.0).map(|((_, is_doubtful), name)| (name.clone(), is_doubtful))
}

/// Whether the versions have appended different entries to the same log. Two entries may then share
/// a sender or a date without being the same entry.
fn is_log(arrays: &[Vec<&str>], field: Option<&str>) -> bool {
    let Some(first) = arrays.iter().flatten().next().and_then(|it| fields(it)) else {
        return false;
    };
    let items: Vec<Vec<String>> =
        arrays.iter().map(|array| array.iter().map(|it| canonical(it)).collect()).collect();
    let is_common = |at: &usize| items.iter().all(|it| it.get(*at) == items[0].get(*at));
    let common = (0..items[0].len()).take_while(is_common).count();
    let added: Vec<String> = items.iter().flat_map(|it| &it[common..]).cloned().collect();
    let is_id = field.is_some_and(|field| {
        let is_person = ["user", "author", "sender"].iter().any(|it| field.starts_with(it));
        IDENTIFIERS.contains(&field) || !is_person && ENDINGS.iter().any(|it| field.ends_with(it))
    });
    let is_free_text = |entry: &Entry<'_>| {
        let all = items[0][..common].iter().chain(&added);
        let texts: Option<Vec<String>> = all.map(|it| id(&fields(it)?, &entry.name)).collect();
        entry.value.starts_with('"') && texts.is_some_and(|it| is_unique(&it))
    };
    let is_of_log = |name: &str| Matching::is_called(name, OF_LOGS);
    let looks_like_one = match common {
        0 => field.is_some_and(is_of_log),
        _ => first.iter().any(|it| {
            is_of_log(&it.name) || field.is_some_and(|field| field != it.name) && is_free_text(it)
        }),
    };
    !is_id && looks_like_one && is_unique(&added)
}

fn is_number(json: &str) -> bool {
    json.starts_with(|c: char| c == '-' || c.is_ascii_digit())
}

/// Whether the arrays are clearly lists, in which an item is identified by its value.
fn is_list(arrays: &[Vec<&str>], has_one_length: bool) -> bool {
    let arrays: Vec<Vec<String>> =
        arrays.iter().map(|array| array.iter().map(|it| canonical(it)).collect()).collect();
    let Some(longest) = arrays.iter().max_by_key(|it| it.len()) else { return true };
    let are_ids = |is_id: fn(&str) -> bool| {
        arrays.iter().all(|array| is_unique(array) && array.iter().all(|it| is_id(it)))
    };
    let are_names = are_ids(|it| it.starts_with('"') && it.len() > 2);
    if has_one_length {
        // In a tuple of strings, several positions differ and nothing moves.
        let differs = |at: &usize| arrays.iter().any(|it| it[*at] != longest[*at]);
        let mut places = arrays.iter().flat_map(|it| it.iter().enumerate());
        let has_moved = places.any(|(at, item)| longest[at] != *item && longest.contains(item));
        return are_names && (has_moved || (0..longest.len()).filter(differs).count() < 2);
    }
    // If one version contains all others, the union is that version and invents nothing.
    let is_contained = |array: &Vec<String>| {
        let mut rest = longest.iter();
        array.iter().all(|item| rest.any(|it| it == item))
    };
    are_names
        || are_ids(|it| it.bytes().all(|byte| byte.is_ascii_digit()))
        || arrays.iter().all(is_contained)
}
