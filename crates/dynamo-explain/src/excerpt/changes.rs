//! The parts in which a JSON document differs from other versions.

use dynamo_merge::json;
use dynamo_merge::json::Matching;

/// Values that are nested deeper are compared as a whole.
const DEEPEST: usize = 4;
/// No more differences from one version are collected.
const MOST: usize = 16;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Kind {
    /// A field has another value.
    Set,
    /// A field is absent.
    Unset,
    /// An array has an item that the other lacks.
    Added,
    /// It lacks an item of the other.
    Removed,
}

/// Something that is true of a document and false of some other versions.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Change {
    pub path: String,
    pub kind: Kind,
    /// The value or the item.
    pub text: String,
    /// A bit for each other version of which the change is false.
    pub rivals: u32,
    /// What they have instead.
    pub before: Vec<String>,
}

/// The differences from all these versions, those from the first one first.
pub(super) fn between(own: &str, others: &[&str]) -> Vec<Change> {
    let mut all: Vec<Change> = Vec::new();
    for (index, other) in others.iter().enumerate() {
        let mut found = Vec::new();
        compare("", 0, own, other, &mut found);
        for (path, kind, text, before) in found {
            let same =
                all.iter().position(|it| it.path == path && it.kind == kind && it.text == text);
            let at = same.unwrap_or_else(|| {
                all.push(Change { path, kind, text, rivals: 0, before: Vec::new() });
                all.len() - 1
            });
            all[at].rivals |= 1 << index;
            all[at].before.push(before);
        }
    }
    all
}

/// An absent value is empty.
fn compare(
    path: &str,
    depth: usize,
    new: &str,
    old: &str,
    found: &mut Vec<(String, Kind, String, String)>,
) {
    if new == old || found.len() >= MOST {
        return;
    }
    let (mut reading, mut entries, count) = (None, None, found.len());
    if let Some(own) = json::fields(new).filter(|it| !it.is_empty() || depth == 0) {
        entries = Some((own, json::fields(old).unwrap_or_default()));
    } else if let Some((own, before)) = json::items(new).zip(json::items(old)) {
        let arrays = [own, before];
        let matching = Matching::offered(&arrays, &[]).swap_remove(0);
        entries = Some((matching.entries(&arrays[0]), matching.entries(&arrays[1])));
        reading = Some(matching);
    }
    if let Some((own, mut before)) = entries.filter(|_| depth < DEEPEST) {
        let mut entry = |name: &str, new: &str, old: &str| {
            let inner = match reading {
                Some(Matching::Position) => format!("{path}[{name}]"),
                Some(_) if new.is_empty() || old.is_empty() => {
                    let kind = if old.is_empty() { Kind::Added } else { Kind::Removed };
                    let item = || (path.into(), kind, plain(name), String::new());
                    return found.extend((found.len() < MOST).then(item));
                }
                Some(_) => format!("{path}.{}", plain(name)),
                None if depth == 0 => one_line(name),
                None => format!("{path}.{}", one_line(name)),
            };
            compare(&inner, depth + 1, new, old, found);
        };
        for new in own {
            let old = before.iter().position(|it| it.name == new.name).map(|at| before.remove(at));
            entry(&new.name, new.value, old.map_or("", |it| it.value));
        }
        before.iter().for_each(|old| entry(&old.name, "", old.value));
        // An array can still differ in its order.
        if reading.is_none() || found.len() > count {
            return;
        }
    }
    let [new, old] = [new, old].map(json::canonical);
    if new != old {
        let kind = if new.is_empty() { Kind::Unset } else { Kind::Set };
        found.push((path.into(), kind, plain(&new), plain(&old)));
    }
}

/// A value without its quotes, unless it would then look like another value.
fn plain(value: &str) -> String {
    let text = json::unquoted(value);
    if !value.starts_with('"') {
        one_line(&value.replace('"', ""))
    } else if text.trim().is_empty() || json::syntax_error(&text).is_none() {
        value.into()
    } else {
        one_line(&text)
    }
}

fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}
