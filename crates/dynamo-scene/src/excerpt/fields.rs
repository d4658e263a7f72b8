//! Labels a JSON document by the fields that its put changed: `plan: pro`, `cart: +mug`.
//!
//! A label needs only the boundaries of fields, so the text is split and not validated.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{RequestId, Value};
use dynamo_sim::View;
use dynamo_sim::trace::Access;

/// Objects that are nested deeper are compared as a whole.
const DEEPEST: usize = 4;
/// No chip has room for more fields.
const MOST: usize = 8;

/// The fields that tell a document from the versions that it replaced.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Fields(Vec<Field>);

#[derive(Clone, Debug, PartialEq)]
struct Field {
    path: String,
    text: String,
    before: Option<Value>,
}

impl Fields {
    /// Those of a put, if it wrote a JSON object. One that replaced nothing is compared with its
    /// neighbour in the key's history.
    pub fn of(view: &View, put: RequestId) -> Option<Fields> {
        let document = |put: &RequestId| match &view.requests.get(put)?.started.access {
            Access::Put { value: Some(value), replaces, .. } => {
                Some((value.as_str().trim(), replaces)).filter(|it| it.0.starts_with('{'))
            }
            _ => None,
        };
        let (own, parents) = document(&put)?;
        let key = &view.requests.get(&put)?.started.key;
        let all = view.minted.get(key).map_or(&[][..], |it| it);
        let others = match all.iter().position(|it| *it == put).unwrap_or(all.len()) {
            _ if !parents.is_empty() => parents,
            0 => &all[all.len().min(1)..all.len().min(3)],
            at => &all[at - 1..at],
        };
        let others: Vec<_> = others.iter().take(3).filter_map(|it| Some(document(it)?.0)).collect();
        Fields::between(own, &others, !parents.is_empty())
    }

    fn between(own: &str, others: &[&str], is_edit: bool) -> Option<Fields> {
        let (own, mut fields) = (compact(own), Fields::default());
        others.iter().for_each(|it| fields.compare(&[], &own, &compact(it), is_edit));
        if fields.0.is_empty() {
            fields.compare(&[], &own, "", false);
        }
        (!fields.0.is_empty()).then_some(fields)
    }

    /// An absent value is empty. Only an edit adds and removes.
    fn compare(&mut self, path: &[&str], new: &str, old: &str, is_edit: bool) {
        if new == old || self.0.len() == MOST {
            return;
        }
        if let Some(own) = members(new).filter(|_| path.len() < DEEPEST) {
            let mut before = members(old).unwrap_or_default();
            for (name, value) in own {
                let old = before.iter().position(|it| it.0 == name).map(|at| before.remove(at).1);
                self.compare(&[path, &[name]].concat(), value, old.unwrap_or(""), is_edit);
            }
            for (name, old) in before.into_iter().filter(|_| is_edit) {
                self.compare(&[path, &[name]].concat(), "", old, is_edit);
            }
            return;
        }
        let mut text = if new.is_empty() { "removed".into() } else { plain(new) };
        if let (Some(mut added), Some(mut removed), true) = (items(new), items(old), is_edit) {
            added.retain(|it| {
                removed.iter().position(|old| old == it).map(|at| removed.remove(at)).is_none()
            });
            let mut changes = Vec::new();
            for (sign, all) in [('+', added), ('−', removed)] {
                changes.extend(all.iter().map(|it| format!("{sign}{}", plain(it))));
            }
            text = if changes.is_empty() { text } else { changes.join(" ") };
        }
        let path = path.join(".");
        if !path.is_empty() && self.0.iter().all(|it| it.path != path) {
            self.0.push(Field { path, text, before: Value::new(plain(old).as_str()).ok() });
        }
    }

    /// As many fields as fit. A single one loses its path, then part of its value, then its name.
    pub fn fitted(&self, fits: &dyn Fn(&str) -> bool) -> String {
        let all: Vec<_> = self.0.iter().map(|it| format!("{}: {}", it.path, it.text)).collect();
        let first = |count| all[..count].join(", ") + if count < all.len() { "…" } else { "" };
        let whole = (1..=all.len()).rev().map(first).find(|it| fits(it));
        let (None, Some(field)) = (&whole, self.0.first()) else {
            return whole.unwrap_or_default();
        };
        let name = format!("{}: ", field.path.rsplit('.').next().unwrap_or_default());
        let has_room = fits(&format!("{name}{}", field.text)) || fits(&format!("{name}…abc…"));
        let name = if has_room { name.as_str() } else { "" };
        let fits = |text: &str| fits(&[name, text].concat());
        [name, &super::of(&field.text, field.before.as_slice(), &fits)].concat()
    }
}

/// Each character with its offset, and whether it is outside all strings.
fn scan(text: &str) -> impl Iterator<Item = (usize, char, bool)> {
    let (mut is_quoted, mut is_escaped) = (false, false);
    text.char_indices().map(move |(at, c)| {
        is_quoted ^= c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        (at, c, !is_quoted)
    })
}

fn compact(text: &str) -> String {
    let kept =
        scan(text).filter(|(_, c, is_outside)| !(c.is_control() || *is_outside && *c == ' '));
    kept.map(|it| it.1).collect()
}

/// Splits at a separator that is outside strings and brackets.
fn split(text: &str, separator: char) -> Vec<&str> {
    let (mut parts, mut start, mut depth) = (Vec::new(), 0, 0);
    for (at, c, _) in scan(text).filter(|it| it.2) {
        depth += i32::from(matches!(c, '{' | '[')) - i32::from(matches!(c, '}' | ']'));
        if c == separator && depth == 0 {
            parts.push(&text[start..at]);
            start = at + 1;
        }
    }
    parts.extend((start < text.len()).then(|| &text[start..]));
    parts
}

fn unquoted(text: &str) -> Option<&str> {
    text.strip_prefix('"')?.strip_suffix('"')
}

fn members(text: &str) -> Option<Vec<(&str, &str)>> {
    let member = |text| match split(text, ':')[..] {
        [name, value] => Some((unquoted(name)?, value)),
        _ => None,
    };
    split(text.strip_prefix('{')?.strip_suffix('}')?, ',').into_iter().map(member).collect()
}

fn items(text: &str) -> Option<Vec<&str>> {
    Some(split(text.strip_prefix('[')?.strip_suffix(']')?, ','))
}

fn plain(value: &str) -> String {
    match unquoted(value) {
        Some("") => value.into(),
        Some(text) => text.replace("\\\"", "\""),
        None => value.replace('"', ""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::excerpt::within_characters;

    const OLD: &str = r#"{"name":"A, \"B\"}","plan":"free","home":{"city":"Rome"},"cart":["rug"]}"#;

    #[test]
    fn a_label_names_what_changed() {
        for (from, to, room, expected) in [
            (r#""free""#, "\n \"pro\"", 40, "plan: pro"),
            ("free", "pro", 5, "pro"),
            ("Rome", "São Paulo", 40, "home.city: São Paulo"),
            ("Rome", "Oslo", 12, "city: Oslo"),
            ("rug", "mug", 40, "cart: +mug −rug"),
            (r#""plan":"free","#, "", 40, "plan: removed"),
            (r#""free""#, r#"1,"age":30"#, 40, "plan: 1, age: 30"),
            ("", "", 16, r#"name: A, "B"}…"#),
        ] {
            let fields = Fields::between(&OLD.replace(from, to), &[OLD], true).expect(to);
            assert_eq!(fields.fitted(&within_characters(room)), expected);
        }
    }

    #[test]
    fn other_text_has_no_fields() {
        for text in ["{", "{milk, tea}", r#"{"a":1"#, r#"{"a"}"#] {
            assert_eq!(Fields::between(text, &[OLD], true), None, "{text}");
        }
    }
}
