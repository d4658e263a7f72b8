//! Whatever starts is told to end: a repair, a membership change or the collection of a tombstone
//! finishes, fails or waits.

use std::collections::BTreeSet;

use dynamo_analysis::condition::Stall;
use dynamo_core::Change;
use dynamo_core::membership::{Stage, Stamp};
use dynamo_explain::phrases::members::completed;
use dynamo_explain::phrases::{Names, members};
use dynamo_explain::steps::obstacles::{repair_wait, waits};
use dynamo_explain::steps::{End, RunStep, StepKind, Steps};
use dynamo_sim::{Moment, Run, View, english};

use super::story::Row;

fn row(moment: Moment, name: &str, sentence: String) -> Row {
    Row { sentences: vec![sentence], ..Row::new(moment, name) }
}

/// The ends of manual repairs, and the tombstones that stay.
pub fn of_repairs(run: &Run, steps: &Steps, last: &View) -> Vec<Row> {
    let (mut rows, mut cursor) = (Vec::new(), run.cursor());
    for ending in steps.endings() {
        let name = match ending.end {
            End::Repaired { .. } => "repair ends",
            End::RepairFailed { .. } | End::RepairCrashed => "repair fails",
            End::TombstonesStay { .. } => "tombstone",
            // Their writes are told as effects.
            End::ExchangeRefused | End::ExchangesOverlapped { .. } => continue,
        };
        cursor.seek(run, ending.moment);
        let told = row(ending.moment, name, ending.sentence(cursor.view()));
        rows.push(Row { is_flagged: ending.is_failure(), ..told });
    }
    for node in steps.open_repairs() {
        let sentence = repair_wait(last, node).unwrap_or_else(|| {
            format!("The repair on {} is unfinished when the run ends.", last.name(node))
        });
        rows.push(row(last.moment, "end", sentence));
    }
    rows
}

/// What the reader has been told of the membership changes.
pub struct Changes {
    /// Those that were ordered and not rejected, and have not been told to end.
    open: Vec<Change>,
    completed: BTreeSet<Stamp>,
    /// The sentences about the current stall.
    waits: Vec<String>,
}

impl Changes {
    pub fn new(accepted: Vec<Change>) -> Self {
        Changes { open: accepted, completed: BTreeSet::new(), waits: Vec::new() }
    }

    /// Adds a new wait to the row of a step, and returns a row for each change that it completes.
    pub fn follow(
        &mut self,
        view: &View,
        step: &RunStep,
        next: Option<&RunStep>,
        row: &mut Row,
    ) -> Vec<Row> {
        let is_spreading =
            next.is_some_and(|next| matches!(next.kind, StepKind::Gossip | StepKind::Rebalance));
        // The captions of several steps can name the same wait.
        let mut waits = waiting(view);
        row.sentences.retain(|sentence| !self.waits.contains(sentence));
        if step.kind != StepKind::Rebalance && is_spreading {
            waits.retain(|wait| self.waits.contains(wait) || row.sentences.contains(wait));
            self.waits = waits;
            return Vec::new();
        }
        row.add(waits.iter().filter(|wait| !self.waits.contains(wait)).cloned());
        self.waits = waits;
        self.complete(view)
    }

    /// A row for each change that has completed while another is still pending.
    pub fn complete_before_others(&mut self, view: &View) -> Vec<Row> {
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
        if has_pending { self.complete(view) } else { Vec::new() }
    }

    fn complete(&mut self, view: &View) -> Vec<Row> {
        let (known, mut rows) = (view.newest(), Vec::new());
        for (stamp, entry) in known.history.iter() {
            if entry.stage == Stage::InEffect
                && self.completed.insert(*stamp)
                && let Some(index) = self.open.iter().position(|change| *change == entry.change)
            {
                let change = self.open.remove(index);
                // A rejection is a step, and has its row.
                if known.rejection(stamp).is_none() {
                    rows.push(row(view.moment, "done", completed(&change, Names::of(view))));
                }
            }
        }
        rows
    }

    /// The last word on the changes that are left when the run ends.
    pub fn finish(mut self, view: &View) -> Vec<Row> {
        let (mut rows, stall) = (self.complete(view), Stall::of(view));
        for change in &self.open {
            let name = english::capitalized(&members::change(change, Names::of(view)));
            let mut entries = view.nodes.keys().flat_map(|it| view.membership(*it).history.iter());
            let is_stored = entries
                .any(|(stamp, entry)| entry.change == *change && !self.completed.contains(stamp));
            let sentence = match &stall {
                _ if !is_stored => format!("{name} has not happened: no node has it on its disk."),
                Some(stall) => waits(view, change, stall),
                None => format!("{name} is unfinished when the run ends."),
            };
            if !self.waits.contains(&sentence) {
                rows.push(Row { is_flagged: !is_stored, ..row(view.moment, "end", sentence) });
            }
        }
        rows
    }
}

/// A sentence for each change that is blocked, or queued behind one that is.
fn waiting(view: &View) -> Vec<String> {
    let Some(stall) = Stall::of(view) else { return Vec::new() };
    let open = view.newest().history.iter().filter(|(_, entry)| entry.stage != Stage::InEffect);
    open.map(|(_, entry)| waits(view, &entry.change, &stall)).collect()
}
