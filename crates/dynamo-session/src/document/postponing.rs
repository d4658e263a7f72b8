//! Postpones steps one after the other. Each delay moves all later steps, and so only the next few
//! are simulated until the last delay is known.

use dynamo_core::{Duration, RequestId};
use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::{Moment, Time};
use itertools::Itertools;

use super::{Document, Edit};
use crate::trace::order::{self, Turn, next_millisecond};
use crate::trace::shared::SharedRun;

/// After a delay, the commands of this many instants are simulated.
const SIMULATED_INSTANTS: usize = 8;
/// Asking about the last of those simulates again, because their results depend on later commands.
const UNRELIABLE_INSTANTS: usize = 4;

/// The delays of a document's steps so far.
pub(super) struct Postponing {
    /// The tree with those delays.
    tree: BranchTree,
    place: Place,
    delays: Vec<(Moment, Duration)>,
    /// The beginning of its run, as it was last simulated.
    run: SharedRun,
    /// From this time on, that run is out of date or lacks commands.
    outdated_from: Option<Time>,
}

impl Postponing {
    pub(super) fn of(document: &Document) -> Self {
        Postponing {
            tree: BranchTree::clone(&document.tree),
            place: document.place,
            delays: Vec::new(),
            run: document.run.clone(),
            outdated_from: None,
        }
    }

    /// When the script gives a request now.
    pub(super) fn moment_of(&self, request: RequestId) -> Option<Moment> {
        order::request_moment(&self.tree.script(self.place), request)
    }

    /// A run that has the commands up to a moment, and at least the next few.
    pub(super) fn run_around(&mut self, at: Moment) -> &SharedRun {
        if self.outdated_from.is_some_and(|from| from <= at.time) {
            let script = self.tree.script(self.place);
            let times = script.lines.iter().filter_map(order::moment).map(|it| it.time);
            let ahead =
                times.filter(|time| *time >= at.time).sorted_unstable().dedup().collect_vec();
            let (script, outdated_from) = match ahead.get(SIMULATED_INSTANTS) {
                Some(cut) => (
                    order::script_before(script, Moment::at(*cut)),
                    Some(ahead[SIMULATED_INSTANTS - UNRELIABLE_INSTANTS]),
                ),
                None => (script, None),
            };
            self.run = self.run.revised(script, Time::ZERO, u64::MAX);
            self.outdated_from = outdated_from;
        }
        &self.run
    }

    /// Moves the commands from a moment on behind a time, and their turns with them.
    pub(super) fn move_behind(&mut self, turns: &mut [Turn], from: Moment, behind: Time) {
        if from.time > behind {
            return;
        }
        let by = next_millisecond(behind).since(from.time);
        for turn in turns.iter_mut().filter(|turn| turn.at >= from) {
            turn.at.time = turn.at.time + by;
        }
        self.tree.postpone(from, by);
        self.delays.push((from, by));
        self.outdated_from = Some(self.outdated_from.map_or(from.time, |it| it.min(from.time)));
    }

    /// Delays each step after a moment until those before it have their results.
    /// One that had waited only for the responses is delayed only if it would interrupt a request.
    pub(super) fn reflow(&mut self, mut turns: Vec<Turn>, after: Moment) {
        let mut previous = 0;
        for index in 1..turns.len() {
            let Turn { at, is_early } = turns[index];
            let run = self.run_around(at);
            if is_early && !order::interrupts_request(run, at) {
                continue;
            }
            if at > after
                && let Some(end) = order::overrun(run, turns[previous].at, at)
            {
                self.move_behind(&mut turns, at, end.time);
            }
            previous = index;
        }
    }

    /// Makes all delays one change of the document.
    pub(super) fn apply_to(self, document: &mut Document) -> Result<(), String> {
        if self.delays.is_empty() { Ok(()) } else { document.apply(Edit::Postpone(self.delays)) }
    }
}
