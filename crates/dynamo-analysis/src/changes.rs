//! The membership changes that a script orders, each followed until it is complete.

use std::collections::BTreeSet;

use dynamo_core::membership::{Stage, Stamp};
use dynamo_core::{Change, Fact, Outcome};
use dynamo_sim::trace::{Record, Trace};
use dynamo_sim::{Command, Moment, TraceEvent, View};

/// Whether a record of `ChangeRefused` is about a change that had been accepted. Every node notes
/// such a rejection as it stores its history, while only one node notes an immediate rejection.
pub fn is_late_rejection(trace: &Trace, record: &Record) -> bool {
    let cause = record.cause.and_then(|cause| trace.get(cause));
    cause.is_some_and(|cause| matches!(cause.event, TraceEvent::DiskAnswered { .. }))
}

/// It reads all records first, and is then asked about views in the order of time.
#[derive(Default)]
pub struct OrderedChanges {
    /// The changes that were ordered, not rejected at once, and have not been taken as complete.
    open: Vec<Change>,
    completed: BTreeSet<Stamp>,
    updates: Vec<Moment>,
}

impl OrderedChanges {
    /// Reads the next record.
    pub fn see(&mut self, trace: &Trace, record: &Record) {
        match &record.event {
            TraceEvent::CommandApplied { command: Command::Membership { change, .. }, .. } => {
                self.open.push(change.clone())
            }
            TraceEvent::DiskCompleted { outcome: Outcome::Kept, .. }
            | TraceEvent::Noted { fact: Fact::Decommissioned, .. } => {
                self.updates.push(record.moment);
            }
            TraceEvent::Noted { fact: Fact::ChangeRefused { change, .. }, .. } => {
                if !is_late_rejection(trace, record)
                    && let Some(index) = self.open.iter().rposition(|it| it == change)
                {
                    self.open.remove(index);
                }
            }
            _ => {}
        }
    }

    /// The moments at which a node has stored news of a change, or has finished leaving.
    pub fn updates(&self) -> &[Moment] {
        &self.updates
    }

    /// The changes that have not been taken as complete.
    pub fn open(&self) -> &[Change] {
        &self.open
    }

    /// Whether some node has an open change on its disk.
    pub fn is_stored(&self, view: &View, change: &Change) -> bool {
        let mut entries = view.nodes.keys().flat_map(|it| view.membership(*it).history.iter());
        entries.any(|(stamp, entry)| entry.change == *change && !self.completed.contains(stamp))
    }

    /// Takes the changes that are in effect in a view. Rejected ones end too, but are not returned.
    pub fn take_completed(&mut self, view: &View) -> Vec<Change> {
        let known = view.newest();
        let mut completed = Vec::new();
        for (stamp, entry) in known.history.iter() {
            if entry.stage == Stage::InEffect
                && self.completed.insert(*stamp)
                && let Some(index) = self.open.iter().position(|change| *change == entry.change)
            {
                let change = self.open.remove(index);
                if known.rejection(stamp).is_none() {
                    completed.push(change);
                }
            }
        }
        completed
    }

    /// Takes the changes that are in effect in a view, but only while another change is still
    /// pending.
    pub fn take_completed_before_others(&mut self, view: &View) -> Vec<Change> {
        let mut has_pending = false;
        for (stamp, entry) in view.newest().history.iter() {
            has_pending |= entry.stage != Stage::InEffect;
            // A node has left only once it has dropped its keys.
            if let Change::Leave(node) = &entry.change
                && entry.stage == Stage::InEffect
                && !self.completed.contains(stamp)
                && view.nodes.get(node).is_some_and(|state| !state.disk.is_empty())
            {
                return Vec::new();
            }
        }
        if has_pending { self.take_completed(view) } else { Vec::new() }
    }
}
