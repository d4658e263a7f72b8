//! Reads JSON values for chips and for the merge table. Parts are slices of the text as written, so
//! numbers keep their digits and documents their indentation.

mod matching;
mod notation;

use std::fmt;

use serde::Deserializer;
use serde::de::{MapAccess, Visitor};
use serde_json::value::RawValue;

pub use matching::{Matched, Matching, matched};
pub use notation::Notation;

/// Values that are nested deeper are compared as written, which bounds the recursion.
const DEEPEST: usize = 24;

/// A field or an item.
pub struct JsonEntry<'a> {
    /// What identifies it in another version.
    pub name: String,
    /// The name and colon of a field, as written.
    pub prefix: &'a str,
    /// Its value, as written.
    pub value: &'a str,
}

/// The position of a slice in its text.
pub fn offset(text: &str, part: &str) -> usize {
    part.as_ptr().addr() - text.as_ptr().addr()
}

/// The fields of an object, in their order. A map would reorder them and hide duplicates.
pub fn fields(text: &str) -> Option<Vec<JsonEntry<'_>>> {
    struct InOrder<'a>(&'a str);
    impl<'a> Visitor<'a> for InOrder<'a> {
        type Value = Vec<JsonEntry<'a>>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("an object")
        }

        fn visit_map<M: MapAccess<'a>>(self, mut map: M) -> Result<Self::Value, M::Error> {
            let mut fields = Vec::new();
            while let Some((name, value)) = map.next_entry::<&RawValue, &RawValue>()? {
                let (name, value) = (name.get(), value.get());
                let prefix = &self.0[offset(self.0, name)..offset(self.0, value)];
                fields.push(JsonEntry { name: unquoted(name), prefix, value });
            }
            Ok(fields)
        }
    }
    // The parser would spend time on an error message.
    text.trim_start().strip_prefix('{')?;
    let mut parser = serde_json::Deserializer::from_str(text);
    parser.deserialize_map(InOrder(text)).ok().filter(|_| parser.end().is_ok())
}

/// The items of an array.
pub fn items(text: &str) -> Option<Vec<&str>> {
    text.trim_start().strip_prefix('[')?;
    let items: Vec<&RawValue> = serde_json::from_str(text).ok()?;
    Some(items.iter().map(|it| it.get()).collect())
}

/// The content of a JSON string, or any other text as it is.
pub fn unquoted(text: &str) -> String {
    serde_json::from_str(text).unwrap_or_else(|_| text.into())
}

/// A text as a JSON string.
pub(crate) fn quoted(text: &str) -> String {
    serde_json::to_string(text).unwrap_or_default()
}

/// JSON without the white space between its tokens.
pub(crate) fn compact(json: &str) -> String {
    let (mut is_string, mut is_escaped) = (false, false);
    let matters = |c: &char| {
        is_string ^= *c == '"' && !is_escaped;
        is_escaped = *c == '\\' && !is_escaped;
        is_string || !c.is_ascii_whitespace()
    };
    json.chars().filter(matters).collect()
}

/// One spelling for all texts of a JSON value, whatever their white space, escapes and order of
/// fields. Numbers keep their digits. Any other text stays as it is.
pub fn canonical(text: &str) -> String {
    if syntax_error(text).is_some() { text.into() } else { respelled(text.trim(), DEEPEST) }
}

fn respelled(json: &str, depth: usize) -> String {
    if depth == 0 {
        return compact(json);
    }
    let mut parts = Vec::new();
    if let Some(fields) = fields(json) {
        // Of two fields with one name, readers take the last, so those keep their order.
        let mut order: Vec<_> = fields.iter().map(|it| it.name.as_str()).zip(0_usize..).collect();
        order.sort_unstable();
        for (name, at) in order {
            parts.push(format!("{}:{}", quoted(name), respelled(fields[at].value, depth - 1)));
        }
        format!("{{{}}}", parts.join(","))
    } else if let Some(items) = items(json) {
        parts.extend(items.iter().map(|it| respelled(it, depth - 1)));
        format!("[{}]", parts.join(","))
    } else if json.contains('\\') {
        serde_json::from_str(json).map_or_else(|_| json.into(), |it: String| quoted(&it))
    } else {
        json.into()
    }
}

/// Whether a text is a JSON number.
pub(crate) fn is_number(text: &str) -> bool {
    text.starts_with(|c: char| c == '-' || c.is_ascii_digit()) && syntax_error(text).is_none()
}

/// Why a text is not JSON.
pub fn syntax_error(text: &str) -> Option<String> {
    serde_json::from_str::<&RawValue>(text).err().map(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_value_decides_the_canonical_form() {
        for (one, other, is_equal) in [
            (
                r#"{"b":[{"y":1,"x":2}],"a":"é/"}"#,
                r#" {"\u0061":"\u00E9\/","b":[{"x":2,"y":1}]}"#,
                true,
            ),
            (r#""🛒\n""#, r#""\ud83d\uded2\u000a""#, true),
            ("[1,2]", "[2,1]", false),
            ("9007199254740993", "9007199254740992", false),
            (r#""1""#, "1", false),
            (r#""a b""#, r#""ab""#, false),
            (r#"{"a":1,"a":2}"#, r#"{"a":2,"a":1}"#, false),
            (r#""\ud800""#, r#""\ud801""#, false),
            ("a b", "ab", false),
        ] {
            assert_eq!(canonical(one) == canonical(other), is_equal, "{one} and {other}");
        }
    }
}
