//! What is wrong with a run text, and what its author may have meant.

use std::fmt;
use std::fmt::Display;

/// What an error has found or expected where a line ends.
pub const END_OF_LINE: &str = "the end of the line";

/// Why a text is not a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The line, from 1.
    pub line: usize,
    /// The column in characters, from 1.
    pub column: usize,
    /// What stands there; empty at the end of a line.
    pub found: String,
    /// What was expected.
    pub expected: String,
    /// The nearest right word in backquotes, if one is near: `crash`.
    pub meant: Option<String>,
    /// A valid line of the kind that was meant.
    pub example: Option<String>,
}

impl ParseError {
    /// “Did you mean ...?”, if a right word is near.
    pub fn suggestion(&self) -> Option<String> {
        self.meant.as_ref().map(|meant| did_you_mean(&self.found, meant))
    }

    /// What was expected, followed by the example, for a message that ends with them.
    pub fn expected_with_example(&self) -> String {
        match &self.example {
            Some(example) => format!("{}. Example: `{example}`", self.expected),
            None => self.expected.clone(),
        }
    }

    /// Adds an example, unless it has one.
    pub(crate) fn with_example(mut self, line: &str) -> Self {
        self.example.get_or_insert_with(|| line.to_string());
        self
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ParseError { line, column, found, expected, meant, example } = self;
        let found = if found.is_empty() { END_OF_LINE } else { found };
        f.write_str(&match self.suggestion() {
            Some(suggestion) => format!("line {line}, column {column}: {suggestion}"),
            None => format!("line {line}, column {column}: expected {expected}, found {found}"),
        })?;
        let stop = if meant.is_some() { "" } else { "." };
        example.as_ref().map_or(Ok(()), |example| write!(f, "{stop} Example: `{example}`"))
    }
}

impl std::error::Error for ParseError {}

/// The names nearest to a word that is none of them: `crash`, or `clog` or `clock`. A third of the
/// letters may be wrong.
pub fn nearest<'n>(word: &str, names: impl IntoIterator<Item = &'n str>) -> Option<String> {
    if word.len() > LONGEST_NAME {
        return None;
    }
    let (mut nearest, mut least) = (String::new(), word.len() / 3);
    for name in names {
        let distance = edit_distance(word, name);
        if distance == 0 {
            return None;
        }
        if distance > least {
            continue;
        }
        if distance < least {
            nearest.clear();
        }
        least = distance;
        let or = if nearest.is_empty() { "" } else { " or " };
        nearest += &format!("{or}`{name}`");
    }
    (!nearest.is_empty()).then_some(nearest)
}

/// No name is longer.
pub(super) const LONGEST_NAME: usize = 40;

/// How many bytes must be added, removed, replaced, or swapped with the next.
pub fn edit_distance(from: &str, to: &str) -> usize {
    // Callers compare the distance with lengths in bytes, but `strsim` counts characters.
    let bytewise = |text: &str| text.bytes().map(char::from).collect::<String>();
    strsim::osa_distance(&bytewise(from), &bytewise(to))
}

/// Suggests the word that was probably meant.
pub fn did_you_mean(found: impl Display, meant: impl Display) -> String {
    format!("{found} is not recognized, did you mean {meant}?")
}
