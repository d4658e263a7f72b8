//! Text that names versions and requests as the ring does: by letter, colour and value.

use std::fmt;

use dynamo_core::{Key, RequestId, Versions};
use dynamo_explain::excerpt;
use dynamo_scene::palette::hue;
use dynamo_sim::trace::{Access, Started};
use itertools::Itertools;

use super::Shown;
use crate::words::text;

/// The characters of a value that fit on a line of the log, beside its letter.
const MOST_CHARACTERS: usize = 32;
/// Further siblings are only counted.
const MOST_VERSIONS: usize = 8;

/// Words and versions, in reading order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Phrase {
    /// Its parts, which include the spaces between them.
    pub parts: Vec<Part>,
}

/// A part of a [`Phrase`].
#[derive(Clone, Debug, PartialEq)]
pub enum Part {
    /// Plain text.
    Words(String),
    /// A version.
    Version {
        /// Its letter or number.
        name: String,
        /// The class of its colour. Only the key in focus has colours.
        hue: Option<&'static str>,
        /// An excerpt of its value, if that is shown.
        value: Option<String>,
    },
}

/// How much is said of a version.
#[derive(Clone, Copy, PartialEq)]
pub enum Detail {
    /// Only its letter.
    Letter,
    /// Also its value.
    Value,
}

impl Phrase {
    /// A phrase that starts with these words.
    pub fn new(words: &str) -> Self {
        Phrase::default().words(words)
    }

    /// Appends words.
    pub fn words(mut self, words: &str) -> Self {
        match self.parts.last_mut() {
            Some(Part::Words(last)) => last.push_str(words),
            _ if words.is_empty() => {}
            _ => self.parts.push(Part::Words(words.into())),
        }
        self
    }

    /// Appends another phrase.
    pub fn and(mut self, other: Phrase) -> Self {
        self.parts.extend(other.parts);
        self
    }

    /// Appends a key, unless the ring shows it. Each key has its own A.
    pub(crate) fn of_key(self, shown: &Shown, key: &Key) -> Self {
        if shown.focus.as_ref() == Some(key) {
            return self;
        }
        self.words(" of ").words(&text(key.as_str()))
    }

    /// Appends the versions that these puts wrote, oldest first.
    pub fn puts(mut self, shown: &Shown, key: &Key, puts: &[RequestId], detail: Detail) -> Self {
        let puts_in_order = puts.iter().sorted_by_cached_key(|put| number(shown, key, **put));
        for (place, &put) in puts_in_order.take(MOST_VERSIONS).enumerate() {
            self = self.words(if place > 0 { " " } else { "" });
            let is_label = shown
                .names()
                .label(put)
                .is_some_and(|label| Some(label) == shown.value(put).as_deref());
            self.parts.push(match number(shown, key, put) {
                Some(number) => Part::Version {
                    name: shown.names().version(put, number),
                    hue: (shown.focus.as_ref() == Some(key)).then(|| hue(number)),
                    value: (detail == Detail::Value && !is_label).then(|| value(shown, key, put)),
                },
                None => Part::Words(format!("“{}”", value(shown, key, put))),
            });
        }
        match puts.len() {
            0 => self.words("no version"),
            1..=MOST_VERSIONS => self,
            count => self.words(&format!(" and {} more", count - MOST_VERSIONS)),
        }
    }

    /// Appends the siblings of a set.
    pub fn versions(self, shown: &Shown, key: &Key, set: &Versions, detail: Detail) -> Self {
        self.puts(shown, key, &puts_of(set), detail)
    }

    /// Appends the name of a request: `put B`, or `c1's get` if it has written no version.
    pub fn request(self, shown: &Shown, request: RequestId) -> Self {
        self.request_with_owner(shown, request, &format!("{}'s ", request.client))
    }

    /// Appends the name of a request after the name of its client, which is not repeated: `put B`,
    /// or `get`.
    pub(crate) fn own_request(self, shown: &Shown, request: RequestId) -> Self {
        self.request_with_owner(shown, request, "")
    }

    fn request_with_owner(self, shown: &Shown, request: RequestId, owner: &str) -> Self {
        let Some(view) = shown.view.requests.get(&request) else {
            return self.words(&format!("a request of {}", request.client));
        };
        let (key, verb) = (&view.started.key, verb(&view.started));
        let named = match number(shown, key, request) {
            Some(_) => self.words(verb).words(" ").puts(shown, key, &[request], Detail::Letter),
            None => self.words(&format!("{owner}{verb}")),
        };
        named.of_key(shown, key)
    }
}

impl fmt::Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.parts.iter().try_for_each(|part| match part {
            Part::Words(name) | Part::Version { name, value: None, .. } => f.write_str(name),
            Part::Version { name, value: Some(value), .. } => write!(f, "{name} {value}"),
        })
    }
}

/// What a request does: `get`, `put` or `delete`.
pub fn verb(started: &Started) -> &'static str {
    match started.access {
        Access::Get { .. } => "get",
        Access::Put { value: Some(_), .. } => "put",
        Access::Put { value: None, .. } => "delete",
    }
}

/// The puts that wrote the siblings of a set.
pub(crate) fn puts_of(set: &Versions) -> Vec<RequestId> {
    set.siblings().map(|(_, sibling)| sibling.request).collect()
}

/// As in Messages, a put has its letter before a disk stores it, so that its rows never change.
fn number(shown: &Shown, key: &Key, put: RequestId) -> Option<usize> {
    shown.run.index().puts(Some(key)).iter().rposition(|stored| *stored == put)
}

fn value(shown: &Shown, key: &Key, put: RequestId) -> String {
    let fits = excerpt::within_characters(MOST_CHARACTERS);
    match shown.value(put) {
        None => "(deleted)".into(),
        Some(value) if fits(&value) && !value.contains('\n') => text(&value),
        Some(value) => excerpt::of(&value, &excerpt::values(&shown.view, key), &fits),
    }
}
