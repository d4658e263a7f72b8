//! Replays a run under other settings or without a fault, and pairs each of its commands with the
//! same one there.
//!
//! A request takes another time in the replay. So the later commands keep their turns, and not
//! their times.

mod difference;
mod open;
mod outcomes;
mod sameness;
mod suggestion;
mod without;

use dynamo_core::{Key, RequestId};
use dynamo_explain::phrases::Names;
use dynamo_explain::steps::{RunStep, StepSubject, lines};
use dynamo_sim::sliced::Slicer;
use dynamo_sim::{Moment, Time, View, reach};
use itertools::Itertools;

use super::rearrange::Rearranged;
use super::{Document, Edit};
use crate::commands::what_if::WhatIf;
use crate::trace::order;
use crate::trace::preparation::{LongWork, check_uninterrupted, result_of_work};
use crate::trace::problems::refusals;
use crate::trace::refusal::Refusal;
use crate::trace::shared::SharedRun;
pub(crate) use difference::{Difference, ReplayVerdict, latency};
pub use open::OpenReplay;
pub(crate) use outcomes::{Outcomes, returned};

/// A run and its replay. In each pair of values, the user's own run comes first.
#[derive(Debug)]
pub struct Replayed {
    /// The document that continues from the replay.
    pub(crate) result: Rearranged,
    /// Whether that lacks a text of the user's, which belonged to a line that is left out.
    pub(crate) loses_text: bool,
    /// What has been changed.
    pub what_if: WhatIf,
    /// The two runs.
    pub runs: [SharedRun; 2],
    /// What they are called.
    pub titles: [String; 2],
    /// The commands that both have, in their order.
    pub turns: Vec<Turn>,
}

/// A step that the user has asked for, in both runs.
#[derive(Clone, Debug)]
pub struct Turn {
    /// Its name on the time bar.
    pub label: String,
    /// Its requests.
    pub requests: Vec<RequestId>,
    /// The key that it is about, or else that of an earlier step.
    pub key: Option<Key>,
    /// When it begins in the user's run.
    start: Moment,
    /// When its effects are over.
    pub ends: [Moment; 2],
    /// Why one of its commands is refused.
    refusals: [Option<String>; 2],
}

impl PartialEq for Replayed {
    fn eq(&self, other: &Self) -> bool {
        self.runs == other.runs
    }
}

impl Document {
    /// The shown run as a `WhatIf` changes it.
    pub(crate) fn replayed(&self, what_if: &WhatIf) -> Result<Replayed, Refusal> {
        let mut alone = self.clone();
        alone.apply(Edit::Part)?;
        let result = alone.rearranged(&|next| {
            let mut script = what_if.apply(next.tree.trunk())?;
            if !what_if.faults().is_empty() {
                let end = Moment::end_of(self.run.known_until());
                let run = self.run.get();
                reach::pin_entries(&mut script, run.trace(), &run.view_at(end));
            }
            next.isolate(script)?;
            next.keep_turns(&self.run)
        })?;
        let script = self.tree.script(self.place);
        let is_left_out = what_if.left_out(&script);
        let mut lines = script.lines.iter().zip(&is_left_out);
        let loses_text =
            self.has_own_text() && lines.any(|(line, is_out)| *is_out && !line.comments.is_empty());
        let mut runs = [self.run.clone(), result.document.run.clone()];
        let both = runs.clone();
        let pair = async move |slicer: &Slicer| turns(&both, &is_left_out, slicer).await;
        let replayed = runs[1].get().script().clone();
        let turns = result_of_work(LongWork::Pair, replayed, pair).unwrap_or_default();
        for (side, run) in runs.iter_mut().enumerate() {
            let end = turns.iter().map(|turn| turn.ends[side].time).max();
            *run = run.clone().known_to(end.unwrap_or(Time::ZERO));
        }
        // The runs of an interrupted attempt are incomplete, and must not be compared.
        check_uninterrupted()?;
        let titles = what_if.titles(&script);
        Ok(Replayed { result, loses_text, what_if: what_if.clone(), runs, titles, turns })
    }
}

async fn turns(runs: &[SharedRun; 2], is_left_out: &[bool], slicer: &Slicer) -> Vec<Turn> {
    let own_lines =
        |run: &SharedRun, step: &RunStep| Vec::from_iter(lines(run.get().trace(), step));
    let [own, replay] = runs;
    // The replay may begin with lines of its own, so the lines are paired from the end.
    let mut replayed_lines = vec![None; is_left_out.len()];
    let kept_lines = is_left_out.iter().positions(|is_out| !is_out);
    for (line, replayed) in kept_lines.rev().zip((0..replay.get().script().lines.len()).rev()) {
        replayed_lines[line] = Some(replayed);
    }
    let mut replayed_steps = vec![None; replay.get().script().lines.len()];
    for step in replay.index().steps.all() {
        for line in own_lines(replay, step) {
            replayed_steps[line].get_or_insert(step);
        }
    }
    let given = own.index().steps.all().iter().filter(|step| !step.commands.is_empty());
    let refused = runs.each_ref().map(refusals);
    let mut turns: Vec<Turn> = Vec::new();
    for step in given.sorted_by_cached_key(|step| step.commands[0]) {
        slicer.pause("Comparing the runs", turns.len(), is_left_out.len()).await;
        let mut kept = own_lines(own, step);
        kept.retain(|line| !is_left_out[*line]);
        let twins: Vec<usize> = kept.iter().filter_map(|line| replayed_lines[*line]).collect();
        let Some(first) = twins.first() else { continue };
        let twin = replayed_steps[*first];
        let refusal = |side: usize, lines: &[usize]| {
            Some(refused[side].iter().find(|it| lines.contains(&it.line))?.why.clone())
        };
        // A `when` line may never have its event in the replay.
        let earlier_end = turns.last().map_or(replay.start(), |turn| turn.ends[1]);
        let twin_end = twin.map_or(earlier_end, |twin| order::end_of_turn(replay, twin));
        turns.push(Turn {
            label: label(own, step),
            requests: step.requests.clone(),
            key: step.key.clone().or_else(|| turns.last()?.key.clone()),
            start: step.start,
            ends: [order::end_of_turn(own, step), twin_end],
            refusals: [refusal(0, &kept), refusal(1, &twins)],
        });
    }
    turns
}

/// The label of a step, with the letter of its version if it is a put.
fn label(run: &SharedRun, step: &RunStep) -> String {
    // It names the step in both runs, so it must not state the result of one.
    let label = match step.subject {
        StepSubject::PutFailed | StepSubject::PutTimedOut => "put",
        StepSubject::GetFailed | StepSubject::Siblings => "get",
        _ => &step.label,
    };
    let puts = run.index().puts(step.key.as_ref());
    match puts.iter().position(|put| step.requests == [*put]) {
        Some(number) => {
            format!("{label} {}", Names::of_run(&run.get()).version(puts[number], number))
        }
        None => label.into(),
    }
}

impl Replayed {
    /// Both clusters at the end of a turn. A version of the key has the same letter in both.
    pub fn views(&self, turn: &Turn, key: Option<&Key>) -> [View; 2] {
        let [own, mut replay] = [0, 1].map(|side| self.runs[side].get().view_at(turn.ends[side]));
        if let Some(key) = key {
            outcomes::share_letters(&self.runs[0], &mut replay, key);
        }
        [own, replay]
    }

    /// The index of the turn with the request that has raised the `WhatIf`.
    pub(crate) fn asked_turn(&self) -> Option<usize> {
        let request = self.what_if.request?;
        self.turns.iter().position(|turn| turn.requests.contains(&request))
    }

    /// The request that a turn is about. One without any stands for the request before it.
    pub(crate) fn request_at(&self, index: usize) -> Option<RequestId> {
        if self.asked_turn() == Some(index) {
            return self.what_if.request;
        }
        let (earlier, later) = self.turns.split_at(index + 1);
        earlier.iter().rev().chain(later).find_map(|turn| turn.requests.last().copied())
    }

    /// Where the user's run is over.
    pub(crate) fn end(&self) -> Moment {
        self.turns.iter().map(|turn| turn.ends[0]).max().unwrap_or_default()
    }

    /// The moment of the replay that corresponds to one of the user's run.
    pub(crate) fn moment_for(&self, now: Moment) -> Moment {
        let begun = self.turns.partition_point(|turn| turn.start <= now);
        let latest = |side: usize| self.turns[..begun].iter().map(|turn| turn.ends[side]).max();
        let (Some(own), Some(replay)) = (latest(0), latest(1)) else { return now };
        if own == replay {
            now.max(own)
        } else if begun == self.turns.len() && now.time > own.time {
            // After the last command, the time that the user has let pass stays.
            Moment::at(replay.time + now.time.since(own.time))
        } else {
            replay
        }
    }
}
