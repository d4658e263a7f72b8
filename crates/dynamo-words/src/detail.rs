//! The detail of a check's result, before it is printed.

use alloc::borrow::Cow;
use alloc::string::String;
use core::fmt::{self, Arguments};

/// A statement and its remedy. They stay apart, because replays add to one and replace the other.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Detail {
    /// What happened, or why.
    pub statement: Cow<'static, str>,
    /// What prevents it.
    pub remedy: Option<Cow<'static, str>>,
}

impl Detail {
    pub(crate) fn new(statement: Arguments<'_>, remedy: Arguments<'_>) -> Self {
        let text = |part| Cow::Owned(alloc::fmt::format(part));
        Detail { statement: text(statement), remedy: Some(text(remedy)) }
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
