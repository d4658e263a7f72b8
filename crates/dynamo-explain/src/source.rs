//! What words and diagrams of a run are made from.

use dynamo_analysis::letters::Letters;
use dynamo_analysis::pick::Pick;
use dynamo_core::storage::EngineKind;
use dynamo_core::{Key, NodeId};
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{Time, TraceEvent};

use crate::phrases::Names;
use crate::steps::Narrator;

/// What the picture is of.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    /// What happened.
    pub trace: &'a Trace,
    /// No longer read: pass an empty slice.
    pub lives: &'a [Life],
    /// The engine of the disks.
    pub engine: EngineKind,
    /// The versions of the key in focus, also of those that the playhead has not reached.
    pub letters: &'a Letters,
    /// What is picked.
    pub pick: Option<&'a Pick>,
    /// The events of an explanation: they are marked, and those with a sentence numbered.
    pub because: &'a [(EventId, Option<usize>)],
}

/// A node starts, or dies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Life {
    /// When.
    pub time: Time,
    /// Which node.
    pub node: NodeId,
    /// Whether it is up from here on.
    pub is_up: bool,
}

impl Source<'_> {
    /// What a record tells a reader; empty if it tells nothing.
    pub fn words(&self, id: EventId, names: Names<'_>) -> String {
        let letters = &|key: &Key| match self.letters.is_about(key) {
            true => self.letters.clone(),
            false => Letters::default(),
        };
        let it = Narrator { engine: self.engine, letters, ..Narrator::new(self.trace, id, names) };
        it.sentence().unwrap_or_else(|| match self.trace.get(id).map(|it| &it.event) {
            Some(TraceEvent::CommandApplied { command, .. }) => {
                format!("“{}”", names.command(command))
            }
            _ => String::new(),
        })
    }
}
