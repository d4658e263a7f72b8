//! The two values that "Create a conflict" proposes: the key's value with a different edit each.

use std::ops::Range;

use dynamo_core::{Key, Value};
use dynamo_scene::replicas::merged;
use dynamo_sim::View;

use crate::run::proposal::{is_shopping_list, written};

/// What the two clients add to a shopping list.
const GROCERIES: [&str; 10] =
    ["eggs", "bread", "tea", "jam", "rice", "figs", "salt", "oats", "nuts", "milk"];

/// The key's present value as each side of a conflict has edited it.
pub fn conflicting_values(view: &View, key: &Key) -> [String; 2] {
    let (current, puts) = (merged(view, key), view.minted.get(key).map_or(&[][..], |it| it));
    let mut newest = puts.iter().rev().filter(|it| current.dot_of(**it).is_some());
    edits(newest.find_map(|it| written(view, *it)).filter(|it| !it.is_empty()).unwrap_or("milk"))
}

/// Two edits of a value. One stays unedited if it has nothing to change, or no room.
fn edits(value: &str) -> [String; 2] {
    let mut items = GROCERIES.iter().filter(|it| is_shopping_list(value) && !value.contains(**it));
    let is_json = serde_json::from_str::<&serde_json::value::RawValue>(value).is_ok();
    [1, 2].map(|side| {
        let edited = match items.next() {
            Some(item) => Some(format!("{value}, {item}")),
            None if is_json => edit_json(value, side),
            None => Some(format!("{value} (edit {side})")),
        };
        edited.filter(|it| Value::new(it.as_str()).is_ok()).unwrap_or_else(|| value.into())
    })
}

/// Each side changes one of the last two values of a document, as the first is often its ID.
fn edit_json(json: &str, side: u8) -> Option<String> {
    let all = scalars(json);
    let place = all.get(all.len().saturating_sub(3 - usize::from(side)))?;
    let new = match &json[place.clone()] {
        "true" | "false" if all.len() == 1 && side == 1 => return None,
        "true" => "false".into(),
        "false" => "true".into(),
        text => match (text.strip_suffix('"'), text.parse::<i64>()) {
            (Some(open), _) => format!("{open} (edit {side})\""),
            (None, Ok(number)) => number.checked_add(side.into())?.to_string(),
            // A further digit keeps a fraction or an exponent valid.
            (None, Err(_)) => format!("{text}{side}"),
        },
    };
    Some([&json[..place.start], &new, &json[place.end..]].concat())
}

/// Where valid JSON has its strings, numbers and booleans, apart from the names of fields.
fn scalars(json: &str) -> Vec<Range<usize>> {
    let (bytes, mut all, mut start) = (json.as_bytes(), Vec::new(), 0);
    let is_word = |at: usize| bytes.get(at).is_some_and(|it| !b"{}[],: \t\r\n".contains(it));
    while start < bytes.len() {
        let mut end = start + 1;
        if bytes[start] == b'"' {
            while bytes.get(end).is_some_and(|it| *it != b'"') {
                end += 1 + usize::from(bytes[end] == b'\\');
            }
        }
        while is_word(start) && is_word(end) {
            end += 1;
        }
        let is_name = json[end..].trim_start().starts_with(':');
        if is_word(start) && !is_name && &json[start..end] != "null" {
            all.push(start..end);
        }
        start = end;
    }
    all
}

#[cfg(test)]
mod tests {
    use super::edits;

    #[test]
    fn each_side_makes_its_own_edit_and_json_stays_json() {
        for (value, one, other) in [
            ("milk", "milk, eggs", "milk, bread"),
            ("Alice", "Alice (edit 1)", "Alice (edit 2)"),
            ("{'a': 1}", "{'a': 1} (edit 1)", "{'a': 1} (edit 2)"),
            ("41", "42", "43"),
            ("[1.5, null]", "[1.51, null]", "[1.52, null]"),
            (r#"{"on": true}"#, r#"{"on": true}"#, r#"{"on": false}"#),
            (
                r#"{"id": 7, "a\"": "Zoë: \\", "n" : [-1]}"#,
                r#"{"id": 7, "a\"": "Zoë: \\ (edit 1)", "n" : [-1]}"#,
                r#"{"id": 7, "a\"": "Zoë: \\", "n" : [1]}"#,
            ),
            ("{}", "{}", "{}"),
        ] {
            assert_eq!(edits(value), [one, other]);
        }
        let full = "x".repeat(4096);
        assert_eq!(edits(&full), [full.as_str(); 2]);
    }
}
