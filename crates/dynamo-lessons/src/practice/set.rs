//! The kinds of problems, and how many of each a teacher assigns.

use std::fmt;
use std::str::FromStr;
use strum::{IntoStaticStr, VariantArray};

use super::draw::Draw;
use super::problem::{PracticeProblem, list};
use super::{clocks, history, placement, quorum};

/// The most problems of one kind. A full set still fits the 4,096 characters that SCORM stores.
pub const MAX_PER_KIND: u8 = 8;

/// A kind of problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum ProblemKind {
    /// The preference list of a key, with virtual nodes and a node down.
    PreferenceList,
    /// The keys that move when a node joins or leaves.
    Membership,
    /// The order and the merge of two vector clocks.
    Clocks,
    /// The requests that succeed during a partition.
    Quorum,
    /// The values that a get returns after several puts.
    History,
}

impl ProblemKind {
    /// Its name in links and gradebooks.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Its heading.
    pub fn title(self) -> &'static str {
        match self {
            ProblemKind::PreferenceList => "Preference list",
            ProblemKind::Membership => "Keys that move",
            ProblemKind::Clocks => "Comparing vector clocks",
            ProblemKind::Quorum => "Quorums in a partition",
            ProblemKind::History => "What a get returns",
        }
    }

    /// The problem of this kind with this index. Stored responses refer to it, so it must stay the
    /// same in later versions.
    pub fn problem(self, seed: u32, index: u8) -> PracticeProblem {
        let draw = &mut Draw::new(seed, self.name(), index.into());
        match self {
            ProblemKind::PreferenceList => placement::preference_list(draw),
            ProblemKind::Membership => placement::membership(draw),
            ProblemKind::Clocks => clocks::problem(draw),
            ProblemKind::Quorum => quorum::problem(draw),
            ProblemKind::History => history::problem(draw),
        }
    }
}

/// How many problems of each kind are posed, written as `clocks:2,quorum:1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PracticeSet([u8; ProblemKind::VARIANTS.len()]);

impl Default for PracticeSet {
    /// One problem of each kind.
    fn default() -> Self {
        PracticeSet([1; _])
    }
}

impl PracticeSet {
    /// The number of problems of a kind.
    pub fn count(self, kind: ProblemKind) -> u8 {
        self.0[kind as usize]
    }

    /// The set with another number of problems of a kind.
    #[must_use]
    pub fn with(mut self, kind: ProblemKind, count: u8) -> Self {
        self.0[kind as usize] = count.min(MAX_PER_KIND);
        self
    }

    /// The kind of each problem, and its index within that kind.
    pub fn entries(self) -> impl Iterator<Item = (ProblemKind, u8)> {
        ProblemKind::VARIANTS
            .iter()
            .flat_map(move |&kind| (0..self.count(kind)).map(move |it| (kind, it)))
    }
}

impl fmt::Display for PracticeSet {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let used = ProblemKind::VARIANTS.iter().filter(|kind| self.count(**kind) > 0);
        let used: Vec<_> = used.map(|it| format!("{}:{}", it.name(), self.count(*it))).collect();
        to.write_str(&used.join(","))
    }
}

impl FromStr for PracticeSet {
    type Err = String;

    /// A kind without a count has one problem. An empty text and `all` mean one of each kind.
    fn from_str(text: &str) -> Result<PracticeSet, String> {
        let text = text.trim().to_lowercase().replace('_', "-");
        if matches!(text.as_str(), "" | "all") {
            return Ok(PracticeSet::default());
        }
        let mut set = PracticeSet([0; _]);
        for entry in text.split([',', ';', '+']).filter(|it| !it.trim().is_empty()) {
            let (name, count) = entry.split_once([':', '=']).unwrap_or((entry, "1"));
            let (name, names) = (name.trim(), ProblemKind::VARIANTS.iter().map(|it| it.name()));
            let kind = ProblemKind::VARIANTS.iter().find(|it| it.name() == name);
            let kind = *kind
                .ok_or_else(|| format!("“{name}” is not a kind of problem; use {}", list(names)))?;
            let count =
                count.trim().parse::<u8>().ok().map(|it| it.saturating_add(set.count(kind)));
            let count = count.filter(|it| *it <= MAX_PER_KIND);
            let expected = || format!("expected a count from 0 to {MAX_PER_KIND} for {name}");
            set = set.with(kind, count.ok_or_else(expected)?);
        }
        match set.entries().next() {
            Some(_) => Ok(set),
            None => Err("expected at least one problem, as in clocks:2".into()),
        }
    }
}
