//! Part of a sentence, which knows how to begin one.

use std::fmt;

use dynamo_sim::english;

/// Some clauses, spelled as in the middle of a sentence.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fragment {
    text: String,
    begins_with_name: bool,
}

impl Fragment {
    /// One that begins with an ordinary word.
    pub fn plain(text: impl Into<String>) -> Self {
        Fragment { text: text.into(), begins_with_name: false }
    }

    /// One that begins with the name of a node, a client or a setting, which keeps its case.
    pub fn named(text: String) -> Self {
        Fragment { text, begins_with_name: true }
    }

    /// Appends text to the fragment.
    pub fn and(mut self, rest: &str) -> Self {
        self.text += rest;
        self
    }

    /// Its text at the beginning of a sentence.
    pub fn capitalized(self) -> String {
        if self.begins_with_name { self.text } else { english::capitalized(&self.text) }
    }
}

impl fmt::Display for Fragment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}
