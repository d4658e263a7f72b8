//! The two values that a demonstration writes: the user's own, made different from every version.

use dynamo_core::{ClientId, Key, Value};
use dynamo_merge::json::syntax_error;
use dynamo_session::commands::conflict::conflicting_values;
use dynamo_session::commands::proposal;
use dynamo_session::shown::written;
use dynamo_sim::View;

/// A value is new if this many of the key's last versions differ from it.
const MOST_SEARCHED: usize = 50;
/// The field that tells two versions of a JSON object apart.
const FIELD: &str = "\"edit\":";

/// Two new values, based on the text in the form.
pub(crate) fn values(view: &View, key: &Key, typed: &str) -> Option<[Value; 2]> {
    let puts = view.minted.get(key).map_or(&[][..], |it| it.as_slice());
    let recent = puts.iter().rev().take(MOST_SEARCHED);
    let mut used: Vec<String> = recent.filter_map(|put| written(view, *put)).collect();
    let is_proposed = typed.is_empty()
        || (1..=3).any(|client| proposal::value(view, key, ClientId(client)) == typed);
    // A proposal depends on what the form's client has read, so it may not extend the latest list.
    let own = (!is_proposed || used.is_empty()).then(|| typed.to_string());
    let is_list = is_proposed && proposal::is_shopping_list(typed);
    let lists = is_list.then(|| conflicting_values(view, key)).into_iter().flatten();
    let edits = (1..=MOST_SEARCHED + 2).map(|number| edited(typed, number));
    // A value of the greatest length has no room for an edit.
    let numbers = (1..=MOST_SEARCHED + 2).map(|number| number.to_string());
    let mut new = own.into_iter().chain(lists).chain(edits).chain(numbers).filter_map(|text| {
        let value = Value::new(text.as_str()).ok();
        let value = value.filter(|_| !text.is_empty() && !used.contains(&text));
        used.push(text);
        value
    });
    Some([new.next()?, new.next()?])
}

/// The text with a number in it. JSON stays JSON.
fn edited(text: &str, number: usize) -> String {
    let text = text.trim();
    let is_digit = |letter: char| letter.is_ascii_digit();
    if syntax_error(text).is_some() {
        let plain = text.trim_end_matches(is_digit).strip_suffix(", edit ").unwrap_or(text);
        return format!("{plain}, edit {number}");
    }
    if let Some((before, after)) = text.split_once(FIELD)
        && after.trim_start().starts_with(is_digit)
    {
        return format!(
            "{before}{FIELD} {number}{}",
            after.trim_start().trim_start_matches(is_digit)
        );
    }
    // JSON starts with an ASCII character.
    let (first, rest) = text.split_at(1);
    let comma = if rest.trim_start().len() > 1 { ", " } else { "" };
    match first {
        "{" => format!("{{{FIELD} {number}{comma}{rest}"),
        "[" => format!("[{{{FIELD} {number}}}{comma}{rest}"),
        "\"" => format!("\"edit {number}: {rest}"),
        _ => text.parse().unwrap_or(0u64).wrapping_add(number as u64).to_string(),
    }
}

#[cfg(test)]
mod tests {
    use dynamo_sim::{Moment, Run};

    use super::*;

    /// The values for a key that stores one.
    fn after(stored: &str, typed: &str) -> [String; 2] {
        let mut run = Run::begin("dynamo 1\nsetup nodes=3\n".parse().unwrap());
        if !stored.is_empty() {
            run.act(format!("c1 put basket {stored:?}").parse().unwrap()).unwrap();
        }
        let view = run.view_at(Moment::end_of(run.known_until()));
        values(&view, &Key::new("basket").unwrap(), typed).unwrap().map(|it| it.as_str().into())
    }

    #[test]
    fn values_extend_the_shopping_list_or_edit_what_was_typed() {
        assert_eq!(after("", "milk"), ["milk", "milk, eggs"]);
        assert_eq!(after("milk", "tea"), ["milk, eggs", "milk, bread"]);
        assert_eq!(after("milk", "Ada"), ["Ada", "Ada, edit 1"]);
        assert_eq!(after("Ada, edit 1", "Ada, edit 1"), ["Ada, edit 2", "Ada, edit 3"]);
        let edited = r#"{"edit": 1, "a": 1}"#;
        assert_eq!(after("", r#"{"a": 1}"#), [r#"{"a": 1}"#, edited]);
        assert_eq!(after(edited, edited)[0], r#"{"edit": 2, "a": 1}"#);
    }

    #[test]
    fn json_stays_json_and_differs() {
        for json in [
            "{}",
            "{ }",
            "[]",
            "[1]",
            r#"{"a": [1]}"#,
            r#"{"edit":7}"#,
            r#""é""#,
            "7",
            "1.5",
            "null",
        ] {
            let parsed = |text: &str| serde_json::from_str::<serde_json::Value>(text).expect(text);
            let (stored, [one, other]) = (parsed(json), after(json, json).map(|it| parsed(&it)));
            assert!(stored != one && one != other && other != stored, "{json}");
        }
    }
}
