//! Whatever starts is told to end: a repair, a membership change or the collection of a tombstone
//! finishes, fails or waits.

use dynamo_analysis::changes::OrderedChanges;
use dynamo_analysis::condition::Stall;
use dynamo_core::Change;
use dynamo_core::membership::Stage;
use dynamo_sim::{Moment, Run, View, english};

use super::NarrativeRow;
use crate::phrases::members::completed;
use crate::phrases::{Names, members};
use crate::steps::obstacles::{repair_wait, waits};
use crate::steps::{End, RunStep, StepKind, Steps};

fn row(moment: Moment, name: &str, sentence: String) -> NarrativeRow {
    NarrativeRow { sentences: vec![sentence], ..NarrativeRow::new(moment, name) }
}

/// The ends of manual repairs, the tombstones that stay, and fences.
pub(super) fn of_repairs(run: &Run, steps: &Steps, last: &View) -> Vec<NarrativeRow> {
    let (mut rows, mut cursor) = (Vec::new(), run.cursor());
    for ending in steps.endings() {
        let name = match ending.end {
            End::Repaired { .. } => "repair ends",
            End::RepairFailed { .. } | End::RepairCrashed => "repair fails",
            End::TombstonesStay { .. } => "tombstone",
            End::Fenced { .. } | End::FenceLifted => "fence",
            // Their writes are told as effects.
            End::ExchangeRefused | End::ExchangesOverlapped { .. } => continue,
        };
        cursor.seek(run, ending.moment);
        let told = row(ending.moment, name, ending.sentence(cursor.view()));
        rows.push(NarrativeRow { is_flagged: ending.is_failure(), ..told });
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
pub(super) struct Changes {
    ordered: OrderedChanges,
    /// The sentences about the current stall that the reader has seen. They are kept as text,
    /// because a caption can have said them too.
    waits: Vec<String>,
}

impl Changes {
    pub(super) fn new(ordered: OrderedChanges) -> Self {
        Changes { ordered, waits: Vec::new() }
    }

    /// Adds a new wait to the row of a step, and returns a row for each change that it completes.
    pub(super) fn follow(
        &mut self,
        view: &View,
        step: &RunStep,
        next: Option<&RunStep>,
        row: &mut NarrativeRow,
    ) -> Vec<NarrativeRow> {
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
    pub(super) fn complete_before_others(&mut self, view: &View) -> Vec<NarrativeRow> {
        done(view, &self.ordered.take_completed_before_others(view))
    }

    fn complete(&mut self, view: &View) -> Vec<NarrativeRow> {
        done(view, &self.ordered.take_completed(view))
    }

    /// The last word on the changes that are left when the run ends.
    pub(super) fn finish(mut self, view: &View) -> Vec<NarrativeRow> {
        let (mut rows, stall) = (self.complete(view), Stall::of(view));
        for change in self.ordered.open() {
            let name = english::capitalized(&members::change(change, Names::of(view)));
            let is_stored = self.ordered.is_stored(view, change);
            let sentence = match &stall {
                _ if !is_stored => format!("{name} has not happened: no node has it on its disk."),
                Some(stall) => waits(view, change, stall),
                None => format!("{name} is unfinished when the run ends."),
            };
            if !self.waits.contains(&sentence) {
                rows.push(NarrativeRow {
                    is_flagged: !is_stored,
                    ..row(view.moment, "end", sentence)
                });
            }
        }
        rows
    }
}

fn done(view: &View, changes: &[Change]) -> Vec<NarrativeRow> {
    let names = Names::of(view);
    changes.iter().map(|change| row(view.moment, "done", completed(change, names))).collect()
}

/// A sentence for each change that is blocked, or queued behind one that is.
fn waiting(view: &View) -> Vec<String> {
    let Some(stall) = Stall::of(view) else { return Vec::new() };
    let open = view.newest().history.iter().filter(|(_, entry)| entry.stage != Stage::InEffect);
    open.map(|(_, entry)| waits(view, &entry.change, &stall)).collect()
}
