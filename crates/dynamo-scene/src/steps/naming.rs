//! What a sentence calls the versions of a key.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::collections::sorted;
use dynamo_core::{Key, RequestId};
use dynamo_sim::View;
use dynamo_sim::trace::Access;
use dynamo_words::{self as say, listed};

use crate::phrases::{Names, key_words, shortened};

/// More versions than this are counted: beside a picture, and without one.
const MOST_NAMED: usize = 3;
const MOST_WITH_VALUES: usize = 6;
/// The most characters of a value.
const VALUE_SHOWN: usize = 60;

/// How much is said about a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// `B and C`, where it does not matter what they are.
    Letters,
    /// `tombstone B and C`.
    Tombstones,
    /// `tombstone B and C “eggs”`, for a reader who has no picture.
    Values,
}

/// Names the versions in a view.
#[derive(Clone, Copy)]
pub struct Naming<'a> {
    /// The state, which has given out the letters.
    pub view: &'a View,
    /// How much is said.
    pub style: Style,
    /// The key whose letters the reader has in mind. The versions of another one get its name.
    pub focus: Option<&'a Key>,
}

impl<'a> Naming<'a> {
    /// For a sentence whose key is clear.
    pub fn new(view: &'a View, style: Style) -> Self {
        Naming { view, style, focus: None }
    }

    /// The versions that these puts wrote. A put has no letter until a disk has stored it.
    pub fn name(self, key: &Key, puts: &[RequestId]) -> String {
        let minted = self.view.minted.get(key).map_or(&[][..], |puts| puts);
        let number = |put: &RequestId| minted.iter().rposition(|other| other == put);
        let mut numbers: Vec<usize> = sorted(puts.iter().filter_map(number).collect());
        numbers.dedup();
        let has_values = self.style == Style::Values;
        let text = match (numbers.len(), puts) {
            (0, [put]) if has_values => self.value(*put).unwrap_or_else(|| "a tombstone".into()),
            (0, _) => return "nothing".into(),
            (count, _) if count > if has_values { MOST_WITH_VALUES } else { MOST_NAMED } => {
                say::number::versions(count)
            }
            _ => self.list(minted, &numbers),
        };
        match self.focus {
            Some(focus) if focus != key => format!("{text} of {}", key_words(key)),
            _ => text,
        }
    }

    fn list(self, minted: &[RequestId], numbers: &[usize]) -> String {
        let names = Names::of(self.view);
        let is_tombstone =
            |number: &usize| self.style != Style::Letters && self.value(minted[*number]).is_none();
        // A bare number would read as a count.
        let shares_noun =
            names.has_numbered_versions() && numbers.len() > 1 && !numbers.iter().any(is_tombstone);
        let each = numbers.iter().map(|number| {
            let mut name = names.version(*number);
            if is_tombstone(number) {
                return format!("tombstone {name}");
            }
            if names.has_numbered_versions() && !shares_noun {
                name = say::why::version(name);
            }
            match self.value(minted[*number]) {
                Some(value) if self.style == Style::Values => format!("{name} {value}"),
                _ => name,
            }
        });
        let all = listed(&each.collect::<Vec<_>>());
        if shares_noun { say::why::versions(all) } else { all }
    }

    /// The value of a put in quotes. A delete has none.
    fn value(self, put: RequestId) -> Option<String> {
        let Access::Put { value, .. } = &self.view.requests.get(&put)?.started.access else {
            return None;
        };
        let start: String = value.as_ref()?.as_str().chars().take(VALUE_SHOWN + 1).collect();
        Some(format!("“{}”", shortened(&start.replace('\n', "\\n"), VALUE_SHOWN)))
    }
}
