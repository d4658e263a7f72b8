//! The two values that "Create a conflict" proposes: the key's value with a different edit each.

use std::ops::Range;

use dynamo_analysis::replicas::merged;
use dynamo_core::{Key, Value};
use dynamo_merge::json::{Notation, fields, items, offset, syntax_error};
use dynamo_sim::View;

use crate::commands::proposal::{is_shopping_list, written};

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
    let mut unused = GROCERIES.iter().filter(|it| is_shopping_list(value) && !value.contains(**it));
    let is_json = syntax_error(value).is_none();
    let mut numbered =
        (1..u16::MAX).map(|number| format!("edit {number}")).filter(|it| !value.contains(it));
    [1, 2].map(|side| {
        let edited = match unused.next() {
            Some(item) => Some(format!("{value}, {item}")),
            None if is_json => edit_json(value, side),
            // A list stays a list, so that Union can merge it.
            None if Notation::is_plain_list(value) => {
                numbered.next().map(|item| format!("{value}, {item}"))
            }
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
    let (mut all, mut open) = (Vec::new(), vec![json.trim()]);
    while let Some(part) = open.pop() {
        let values = || Some(fields(part)?.iter().map(|it| it.value).collect());
        match items(part).or_else(values) {
            Some(inner) => open.extend(inner.into_iter().rev()),
            None if part == "null" => {}
            None => all.push(offset(json, part)..offset(json, part) + part.len()),
        }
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
            ("Alice", "Alice, edit 1", "Alice, edit 2"),
            ("pen, edit 1", "pen, edit 1, edit 2", "pen, edit 1, edit 3"),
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
