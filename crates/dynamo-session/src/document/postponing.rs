//! Postpones steps one after the other. Each delay moves all later steps, and so only the next few
//! are simulated until the last delay is known.

use dynamo_core::{Duration, RequestId};
use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::sliced::Slicer;
use dynamo_sim::{Moment, Time};
use itertools::Itertools;

use super::{Document, Edit};
use crate::trace::order::{self, Turn, next_millisecond};
use crate::trace::preparation::{LongWork, result_of_work};
use crate::trace::refusal::Refusal;
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// After a delay, the commands of this many instants are simulated.
const SIMULATED_INSTANTS: usize = 8;
/// Asking about this many of the last simulated instants simulates again, because their results
/// depend on later commands.
const UNRELIABLE_INSTANTS: usize = 4;

const PHASE: &str = "Postponing the later steps";

/// The delays of a document's steps so far.
struct Postponing {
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
    fn of(document: &Document) -> Self {
        Postponing {
            tree: BranchTree::clone(&document.tree),
            place: document.place,
            delays: Vec::new(),
            run: document.run.clone(),
            outdated_from: None,
        }
    }

    /// A run that has the commands up to a moment, and at least the next few.
    fn run_around(&mut self, at: Moment) -> &SharedRun {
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
    fn move_behind(&mut self, turns: &mut [Turn], from: Moment, behind: Time) {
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

    /// Delays each of these requests until its client has the response to the one before it.
    async fn await_responses(
        &mut self,
        requests: &[RequestId],
        turns: &mut [Turn],
        slicer: &Slicer,
    ) {
        for (done, request) in requests.iter().enumerate() {
            slicer.pause(PHASE, done, requests.len()).await;
            let Some(at) = order::request_moment(&self.tree.script(self.place), *request) else {
                continue;
            };
            let run = self.run_around(at);
            let before = run.get().view_at(Moment::at(Time(at.time.0.saturating_sub(1))));
            let response = stops::response(run, &before, request.client);
            if response > at {
                self.move_behind(turns, at, response.time);
            }
        }
    }

    /// Delays each step after a moment until those before it have their results.
    /// One that had waited only for the responses is delayed only if it would interrupt a request.
    async fn reflow(&mut self, mut turns: Vec<Turn>, after: Moment, slicer: &Slicer) {
        let mut previous = 0;
        for index in 1..turns.len() {
            slicer.pause(PHASE, index, turns.len()).await;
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
}

impl Document {
    /// Lets the `follow_ups` wait for their clients' responses, and then each turn after a moment for
    /// the results of those before it.
    pub(super) fn postpone_turns(
        &mut self,
        follow_ups: Vec<RequestId>,
        mut turns: Vec<Turn>,
        after: Moment,
    ) -> Result<(), Refusal> {
        let mut postponing = Postponing::of(self);
        let find = async move |slicer: &Slicer| {
            postponing.await_responses(&follow_ups, &mut turns, slicer).await;
            postponing.reflow(turns, after, slicer).await;
            postponing.delays
        };
        let delays = result_of_work(LongWork::Postpone, self.tree.script(self.place), find);
        self.postpone(delays.unwrap_or_default())
    }

    /// Moves the commands from a moment on behind a time, and their turns with them.
    pub(super) fn move_behind(
        &mut self,
        turns: &mut [Turn],
        from: Moment,
        behind: Time,
    ) -> Result<(), Refusal> {
        let mut postponing = Postponing::of(self);
        postponing.move_behind(turns, from, behind);
        self.postpone(postponing.delays)
    }

    /// Makes all delays one change.
    fn postpone(&mut self, delays: Vec<(Moment, Duration)>) -> Result<(), Refusal> {
        if delays.is_empty() { Ok(()) } else { self.apply(Edit::Postpone(delays)) }
    }
}
