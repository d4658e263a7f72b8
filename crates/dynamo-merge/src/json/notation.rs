//! Splits a JSON object, a JSON array or a plain list into its entries.

use crate::json::{self, JsonEntry, offset};

/// An item of a plain list has at most this many words. More are probably prose.
const MOST_WORDS: usize = 4;
const COMMAS: [char; 4] = [',', '、', '，', '،'];

/// A notation for values that consist of entries.
#[derive(Clone, Copy, PartialEq)]
pub enum Notation {
    /// A JSON object.
    Object,
    /// A JSON array.
    Array,
    /// Any text, split at its commas: `milk, brown eggs`.
    Commas,
}

impl Notation {
    /// The entries of a text, if it is in this notation.
    pub fn entries(self, text: &str) -> Option<Vec<JsonEntry<'_>>> {
        let item = |name, value| JsonEntry { name, prefix: "", value };
        match self {
            Notation::Object => json::fields(text),
            // Their names depend on how the array is read.
            Notation::Array => {
                Some(json::items(text)?.iter().map(|it| item(String::new(), it)).collect())
            }
            Notation::Commas => {
                let items = text.split(COMMAS).map(str::trim).filter(|it| !it.is_empty());
                Some(items.map(|it| item(it.into(), it)).collect())
            }
        }
    }

    /// Whether a text looks like a list of short names, and not like prose or a grouped number.
    pub fn is_plain_list(text: &str) -> bool {
        let is_syntax = |c: char| c.is_control() || "{}[]()<>\"=:;.!?。！？".contains(c);
        let is_grouped = |it: &[u8]| matches!(it, [b'0'..=b'9', b',', b'0'..=b'9']);
        !text.contains(is_syntax)
            && !text.as_bytes().windows(3).any(is_grouped)
            && text.split(COMMAS).all(|it| it.split_whitespace().count() <= MOST_WORDS)
    }

    /// What a text has before, between and after its entries.
    pub(crate) fn punctuation(self, text: &str, entries: &[JsonEntry<'_>]) -> [String; 3] {
        let start = |it: &JsonEntry<'_>| offset(text, it.value) - it.prefix.len();
        let end = |it: &JsonEntry<'_>| offset(text, it.value) + it.value.len();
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
