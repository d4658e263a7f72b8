//! Splits a JSON object, a JSON array or a plain list into its entries. They are copied as written,
//! so numbers keep their digits and documents their indentation.

use std::fmt;

use serde::Deserializer;
use serde::de::{MapAccess, Visitor};
use serde_json::value::RawValue;

/// An item of a plain list has at most this many words. More are probably prose.
const MOST_WORDS: usize = 4;
const COMMAS: [char; 4] = [',', '、', '，', '،'];
/// Fields that identify an object in an array, in order of preference.
const IDENTIFIERS: [&str; 6] = ["id", "_id", "sku", "key", "item", "name"];

/// A notation for values that consist of entries.
#[derive(Clone, Copy, PartialEq)]
pub enum Notation {
    Object,
    Array,
    /// Short names with commas between them: `milk, brown eggs`.
    Commas,
}

/// A field or an item.
pub struct Entry<'a> {
    /// What identifies it in another version.
    pub name: String,
    /// The name and colon of a field.
    pub prefix: &'a str,
    pub value: &'a str,
}

impl Notation {
    /// The entries of a text, if it is in this notation.
    pub fn entries(self, text: &str) -> Option<Vec<Entry<'_>>> {
        let item = |name, value| Entry { name, prefix: "", value };
        match self {
            Notation::Object => fields(text),
            Notation::Array => {
                let items: Vec<&RawValue> = serde_json::from_str(text).ok()?;
                Some(items.iter().map(|it| item(compact(it.get()), it.get())).collect())
            }
            Notation::Commas => {
                let items = text.split(COMMAS).map(str::trim).filter(|it| !it.is_empty());
                let is_syntax = |c: char| c.is_control() || "{}[]()<>\"=:;.!?。！？".contains(c);
                let is_grouped = |it: &[u8]| matches!(it, [b'0'..=b'9', b',', b'0'..=b'9']);
                let is_list = !text.contains(is_syntax)
                    && !text.as_bytes().windows(3).any(is_grouped)
                    && items.clone().all(|it| it.split_whitespace().count() <= MOST_WORDS);
                is_list.then(|| items.map(|it| item(it.into(), it)).collect())
            }
        }
    }

    /// What a text has before, between and after its entries.
    pub fn punctuation(self, text: &str, entries: &[Entry<'_>]) -> [String; 3] {
        let start = |it: &Entry<'_>| offset(text, it.value) - it.prefix.len();
        let end = |it: &Entry<'_>| offset(text, it.value) + it.value.len();
        let mut all = match self {
            Notation::Object => ["{", ",", "}"],
            Notation::Array => ["[", ",", "]"],
            Notation::Commas => ["", ", ", ""],
        };
        if let [first, second, ..] = entries {
            let last = &entries[entries.len() - 1];
            all = [&text[..start(first)], &text[end(first)..start(second)], &text[end(last)..]];
        }
        all.map(String::from)
    }
}

/// Names the objects in these arrays by a field such as `id`, if that is unique in each array. An
/// edited object is then one item, and not a removal and an addition.
pub fn identify(arrays: &mut [Vec<Entry<'_>>], deciding: usize) {
    for field in IDENTIFIERS {
        let id = |item: &Entry<'_>| {
            Some(compact(fields(item.value)?.iter().find(|it| it.name == field)?.value))
        };
        let is_unique = |array: &Vec<Entry<'_>>| {
            let ids: Option<Vec<String>> = array.iter().map(id).collect();
            ids.is_some_and(|ids| (0..ids.len()).all(|at| !ids[..at].contains(&ids[at])))
        };
        if arrays[..deciding].iter().all(is_unique) {
            for item in arrays.iter_mut().flatten() {
                item.name = id(item).unwrap_or_else(|| item.name.clone());
            }
            return;
        }
    }
}

fn offset(text: &str, part: &str) -> usize {
    part.as_ptr().addr() - text.as_ptr().addr()
}

/// The fields of an object, in their order. A map would reorder them and hide duplicates.
fn fields(text: &str) -> Option<Vec<Entry<'_>>> {
    struct InOrder<'a>(&'a str);
    impl<'a> Visitor<'a> for InOrder<'a> {
        type Value = Vec<Entry<'a>>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("an object")
        }

        fn visit_map<M: MapAccess<'a>>(self, mut map: M) -> Result<Self::Value, M::Error> {
            let mut fields = Vec::new();
            while let Some((name, value)) = map.next_entry::<&RawValue, &RawValue>()? {
                let (name, value) = (name.get(), value.get());
                let prefix = &self.0[offset(self.0, name)..offset(self.0, value)];
                fields.push(Entry { name: unquoted(name), prefix, value });
            }
            Ok(fields)
        }
    }
    let mut parser = serde_json::Deserializer::from_str(text);
    parser.deserialize_map(InOrder(text)).ok().filter(|_| parser.end().is_ok())
}

/// The content of a JSON string, or any other text as it is.
pub fn unquoted(text: &str) -> String {
    serde_json::from_str(text).unwrap_or_else(|_| text.into())
}

/// A text as a JSON string.
pub fn quoted(text: &str) -> String {
    serde_json::to_string(text).unwrap_or_default()
}

/// JSON without the white space between its tokens.
pub fn compact(json: &str) -> String {
    let (mut is_string, mut is_escaped) = (false, false);
    let matters = |c: &char| {
        is_string ^= *c == '"' && !is_escaped;
        is_escaped = *c == '\\' && !is_escaped;
        is_string || !c.is_ascii_whitespace()
    };
    json.chars().filter(matters).collect()
}

/// Why a text is not JSON.
pub fn syntax_error(text: &str) -> Option<String> {
    serde_json::from_str::<&RawValue>(text).err().map(|error| error.to_string())
}
