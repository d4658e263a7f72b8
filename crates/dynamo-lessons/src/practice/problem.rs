//! A problem, and what its generators share.

use std::fmt::Display;

use dynamo_core::{Key, NodeId};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Run, Script, Time, TraceEvent, View};

use super::answer::Part;
use crate::Block;
use crate::markdown::blocks;
use dynamo_analysis::overview::Tab;

/// A generated problem.
#[derive(Clone, Debug, PartialEq)]
pub struct PracticeProblem {
    /// All that is needed to solve it, in Markdown.
    pub statement: String,
    /// The ring that the statement describes, if it has one.
    pub figure: Option<Figure>,
    /// What is asked. All parts must be right.
    pub parts: Vec<Part>,
    /// Why the answer is right, in Markdown.
    pub explanation: String,
    /// The script whose run gives the answer.
    pub script: Script,
    /// Where the run gets to the point.
    pub start: Time,
    /// The key to follow in the run.
    pub key: Key,
    /// The view that shows the answer.
    pub view: Tab,
}

/// Tokens and keys on a ring of 100 positions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    /// Each token with its node.
    pub tokens: Vec<(usize, NodeId)>,
    /// Each key with its position.
    pub keys: Vec<(usize, String)>,
    /// The node that is down, joins or leaves, and a word for that.
    pub marked: (NodeId, &'static str),
    /// What the figure shows once the problem is answered.
    pub solution: Option<Solution>,
}

/// The answer to a problem about the ring.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Solution {
    /// The nodes that a key belongs on.
    Walk {
        /// In the order of the preference list.
        primaries: Vec<NodeId>,
        /// The node that stores a hint, if one does.
        fallback: Option<NodeId>,
    },
    /// What a membership change moves.
    Moves {
        /// Whether the marked node takes keys from others, or else gives them its own.
        is_join: bool,
        /// For each key of the figure that moves, the node that the marked one takes it from or
        /// gives it to.
        others: Vec<Option<NodeId>>,
    },
}

impl PracticeProblem {
    /// The statement, parsed.
    pub fn statement_blocks(&self) -> Vec<Block> {
        parsed(&self.statement)
    }

    /// The explanation, parsed.
    pub fn explanation_blocks(&self) -> Vec<Block> {
        parsed(&self.explanation)
    }

    /// Whether these responses, as [`Part::read`] returns them, are all right.
    pub fn is_right(&self, responses: &[String]) -> bool {
        self.parts.iter().map(|part| &part.answer).eq(responses)
    }
}

fn parsed(text: &str) -> Vec<Block> {
    blocks(text).into_iter().map(|(_, block)| block).collect()
}

/// Runs a script without background repair or variation in latency.
pub(super) fn run(setup: &str, lines: &str, until_millis: usize) -> Run {
    let text = format!(
        "dynamo 1\n# Practice problems\nsetup {setup} latency=constant-4ms anti-entropy=off\n\
         {lines}until {until_millis}ms\n"
    );
    Run::new(text.parse().expect("generated scripts are valid"))
}

pub(super) fn key(name: &str) -> Key {
    Key::new(name).expect("generated keys are valid")
}

pub(super) fn millis(count: usize) -> Time {
    Time(count as u64 * 1_000)
}

pub(super) fn view_at(run: &Run, time: Time) -> View {
    run.view_at(Moment::end_of(time))
}

/// The results of the run's requests, in order.
pub(super) fn results(run: &Run) -> impl Iterator<Item = &Ended> {
    run.trace().iter_from(0).filter_map(|(_, record)| match &record.event {
        TraceEvent::OperationEnded { ended, .. } => Some(ended),
        _ => None,
    })
}

/// The values that the run's last request returned.
pub(super) fn last_read(run: &Run) -> Vec<&str> {
    match results(run).last() {
        Some(Ended::Found { siblings }) => siblings.iter().filter_map(|it| it.text()).collect(),
        _ => Vec::new(),
    }
}

pub(super) fn nodes(count: usize) -> impl Iterator<Item = NodeId> {
    (1..=count as u16).map(NodeId)
}

pub(super) fn strings(items: impl IntoIterator<Item = impl Display>) -> Vec<String> {
    items.into_iter().map(|it| it.to_string()).collect()
}

pub(super) fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    strings(items).join(", ")
}

/// A Markdown table. The cells of each row are separated by `|`.
pub(super) fn table(header: &str, rows: impl IntoIterator<Item = String>) -> String {
    let rule = "|---".repeat(header.split('|').count());
    format!("| {header} |\n{rule}|\n| {} |", strings(rows).join(" |\n| "))
}
