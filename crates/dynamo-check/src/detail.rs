//! The detail of a check's result, before it is printed.

use std::borrow::Cow;
use std::fmt;

/// A statement and its remedy. They stay apart, because replays add to one and replace the other.
#[derive(Clone, Debug)]
pub struct Detail {
    /// What happened, or why.
    pub statement: Cow<'static, str>,
    /// What prevents it.
    pub remedy: Option<Cow<'static, str>>,
}

impl Detail {
    pub(crate) fn new(
        statement: impl Into<Cow<'static, str>>,
        remedy: impl Into<Cow<'static, str>>,
    ) -> Self {
        Detail { statement: statement.into(), remedy: Some(remedy.into()) }
    }

    pub(crate) const fn fixed(statement: &'static str, remedy: &'static str) -> Self {
        Detail { statement: Cow::Borrowed(statement), remedy: Some(Cow::Borrowed(remedy)) }
    }
}

impl From<String> for Detail {
    fn from(statement: String) -> Self {
        Detail { statement: statement.into(), remedy: None }
    }
}

impl fmt::Display for Detail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.statement)?;
        self.remedy.as_ref().map_or(Ok(()), |remedy| write!(f, "; {remedy}"))
    }
}
