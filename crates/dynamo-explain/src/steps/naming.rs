//! What a sentence calls the versions of a key.

use dynamo_analysis::letters::{Letters, is_own_label};
use dynamo_core::collections::Map;
use dynamo_core::{Key, RequestId, Sibling, Value, Versions};
use dynamo_sim::trace::{Access, Started};
use dynamo_sim::{View, english};

use crate::phrases::{Names, key_words, shortened};

/// More versions than this are counted: beside a picture, and without one.
const MOST_NAMED: usize = 3;
const MOST_IN_FULL: usize = 6;
/// The most characters of a value.
const VALUE_SHOWN: usize = 60;

/// How much is said about a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// `B and C`, where it does not matter what they are.
    Letters,
    /// `tombstone B and C`.
    Tombstones,
    /// `tombstone B and version C`, in an explanation.
    Nouns,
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

    /// The versions that these puts wrote.
    pub fn name(self, key: &Key, puts: &[RequestId]) -> String {
        let minted = self.view.minted.get(key).map_or(&[][..], |puts| puts);
        let numbers = numbers(minted, puts);
        let version = |put: &RequestId| Version {
            put: *put,
            number: numbers.get(put).copied().flatten(),
            value: self.view.requests.get(put).and_then(|put| value(&put.started)),
        };
        let versions: Vec<Version<'_>> = puts.iter().map(version).collect();
        match (name(Names::of(self.view), self.style, &versions), self.focus) {
            (None, _) => "nothing".into(),
            (Some(text), Some(focus)) if focus != key => format!("{text} of {}", key_words(key)),
            (Some(text), _) => text,
        }
    }

    /// The version of one put, whatever its key.
    pub fn of_put(self, put: RequestId) -> String {
        match self.view.requests.get(&put) {
            Some(request) => self.name(&request.started.key, &[put]),
            None => format!("put {put}"),
        }
    }
}

/// The positions of some puts among all of a key, in one pass, because there can be hundreds of
/// siblings. It starts with the newest, which are named most often.
fn numbers(minted: &[RequestId], puts: &[RequestId]) -> Map<RequestId, Option<usize>> {
    let mut numbers: Map<_, _> = puts.iter().map(|put| (*put, None)).collect();
    let mut left = numbers.len();
    for (index, put) in minted.iter().enumerate().rev() {
        if left == 0 {
            break;
        }
        if let Some(number @ None) = numbers.get_mut(put) {
            *number = Some(index);
            left -= 1;
        }
    }
    numbers
}

/// What the name of a version is made of.
pub(crate) struct Version<'a> {
    pub put: RequestId,
    /// A put has none until a disk has stored it.
    pub number: Option<usize>,
    /// A tombstone has none.
    pub value: Option<&'a Value>,
}

impl<'a> Version<'a> {
    pub(crate) fn all(
        letters: &Letters,
        siblings: &mut dyn Iterator<Item = &'a Sibling>,
    ) -> Vec<Self> {
        let version = |Sibling { request, value }: &'a Sibling| Version {
            put: *request,
            number: letters.index(*request),
            value: value.as_ref(),
        };
        siblings.map(version).collect()
    }

    pub(crate) fn stored(letters: &Letters, versions: &'a Versions) -> Vec<Self> {
        Version::all(letters, &mut versions.siblings().map(|(_, sibling)| sibling))
    }
}

/// The value that a request writes.
pub(crate) fn value(request: &Started) -> Option<&Value> {
    let Access::Put { value, .. } = &request.access else { return None };
    value.as_ref()
}

/// Names versions of one key. Those without a number are known only by their value or their count.
pub(crate) fn name(names: Names<'_>, style: Style, versions: &[Version<'_>]) -> Option<String> {
    let mut numbers: Vec<usize> = versions.iter().filter_map(|it| it.number).collect();
    numbers.sort_unstable();
    numbers.dedup();
    let is_full = matches!(style, Style::Nouns | Style::Values);
    match (numbers.len(), versions) {
        (0, [only]) if is_full => return Some(only.value.map_or("a tombstone".into(), quoted)),
        (0, [_, ..]) if is_full => return Some(english::counted(versions.len(), "version")),
        (0, _) => return None,
        (count, _) if count > if is_full { MOST_IN_FULL } else { MOST_NAMED } => {
            return Some(english::counted(count, "version"));
        }
        _ => {}
    }
    let version = |number: &usize| versions.iter().find(|it| it.number == Some(*number));
    let value = |number: &usize| version(number)?.value;
    let is_tombstone = |number: &usize| style != Style::Letters && value(number).is_none();
    // A bare number would read as a count.
    let is_number = names.has_numbered_versions() && names.label(versions[0].put).is_none();
    let has_noun = style == Style::Nouns || is_number;
    let shares_noun = has_noun && numbers.len() > 1 && !numbers.iter().any(is_tombstone);
    let each = numbers.iter().filter_map(|number| {
        let mut name = names.version(version(number)?.put, *number);
        if is_tombstone(number) {
            return Some(format!("tombstone {name}"));
        }
        let value = value(number).filter(|value| !is_own_label(&name, value.as_str()));
        if has_noun && !shares_noun {
            name = format!("version {name}");
        }
        Some(match value {
            Some(value) if style == Style::Values => format!("{name} {}", quoted(value)),
            _ => name,
        })
    });
    let all = english::listed(&each.collect::<Vec<_>>());
    Some(if shares_noun { format!("versions {all}") } else { all })
}

fn quoted(value: &Value) -> String {
    let start: String = value.as_str().chars().take(VALUE_SHOWN + 1).collect();
    format!("“{}”", shortened(&start.replace('\n', "\\n"), VALUE_SHOWN))
}
