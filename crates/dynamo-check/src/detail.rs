//! The words of a check's result.

use std::borrow::Cow;

use dynamo_sim::Finding;

pub(crate) const STRANDED: Detail = Detail::fixed(
    "the write survives only on nodes that are no longer members",
    "keep one of them up until it has handed the write off",
);

pub(crate) const REMOVAL: Detail = Detail::fixed(
    "a removal or a lower N gave up replicas of the write",
    "run `repair` before such a change, or use `leave`",
);

/// A statement and its remedy. They stay apart, because replays add to one and replace the other.
#[derive(Clone, Debug)]
pub(crate) struct Detail {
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

    /// The finding with this statement and remedy in place of its own.
    pub(crate) fn describe(self, finding: Finding) -> Finding {
        let statement = Some(self.statement.into());
        Finding { statement, remedy: self.remedy.map(String::from), ..finding }
    }
}

impl From<String> for Detail {
    fn from(statement: String) -> Self {
        Detail { statement: statement.into(), remedy: None }
    }
}
