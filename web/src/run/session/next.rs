//! Says what the tour's picture shows, offers the next step, and takes it.

use std::rc::Rc;

use dynamo_core::NodeId;
use dynamo_sim::{Moment, View};

use super::{Merge, Session};
use crate::run::document::activity::Activity;
use crate::run::selection::Mode;
use crate::run::selection::look::Look;
use crate::run::selection::tab::Tab;
use crate::run::selection::tool::Tool;
use crate::run::tour::chapter::Chapter;
use crate::run::tour::insight::Insight;
use crate::run::tour::prediction::{Prediction, Verdict};
use crate::run::tour::suggestion::{Mechanism, Step, Suggestion, suggest};
use crate::run::trace::order::Way;
use crate::run::trace::shared::SharedRun;
use crate::run::trace::stops::Stop;

/// The verdict on an answer, and the result that it is about.
#[derive(Debug, PartialEq)]
pub(super) struct Guess {
    verdict: Verdict,
    run: SharedRun,
    end: Moment,
}

impl Guess {
    /// The verdict, while that result is the last one on screen.
    fn at(&self, run: &SharedRun, now: Moment) -> Option<Verdict> {
        let steps = &run.index().steps;
        let is_shown = steps.over(now) == steps.over(self.end)
            && run.get().script().lines == self.run.get().script().lines;
        is_shown.then(|| self.verdict.clone())
    }
}

impl Session {
    /// The step that follows the result of the action that is playing.
    pub fn suggestion(&self) -> Option<Suggestion> {
        let Activity::Chapter(chapter, example) = self.document.activity else { return None };
        let mut result = self.clone();
        result.skip_to_result();
        let run = &result.document.run;
        let view = run.get().view_at(result.playhead());
        Some(suggest(run, &view, result.selection.focus.as_ref()?, chapter, example.is_some()))
    }

    /// The nodes whose power buttons take the next step of the tour.
    pub fn marked_nodes(&self) -> Vec<NodeId> {
        let next = (!self.player.is_playing()).then(|| self.suggestion()).flatten();
        next.map(|it| it.step.switched()).unwrap_or_default()
    }

    /// Whether the tour has done no more than its opening put.
    pub fn is_first_screen(&self) -> bool {
        self.chapter() == Some(Chapter::Handoff)
            && self.document.run.get().script().lines.len() == 1
    }

    /// What the picture shows. While a step plays, that is only the question which it answers.
    pub fn insight(&self) -> Option<Insight> {
        let (chapter, run) = (self.chapter()?, &self.document.run);
        Some(if self.player.is_playing() {
            let heading = self.asked.unwrap_or(chapter.row().heading).into();
            if self.is_first_screen() {
                Insight::opening()
            } else {
                Insight { heading, ..Insight::default() }
            }
        } else if self.selection.merging.as_ref().is_some_and(|it| self.is_merging(it.read)) {
            Insight::merging()
        } else {
            let verdict = self.guess.as_ref().and_then(|it| it.at(run, self.playhead()));
            let key = self.selection.focus.as_ref()?;
            Insight { verdict, ..Insight::of(run, &self.view(), key, chapter) }
        })
    }

    pub(super) fn follow_suggestion(&mut self) -> Result<(), String> {
        self.follow_with(None)
    }

    /// Takes the next step. Without an answer, its prediction is skipped.
    pub(super) fn follow_with(&mut self, answer: Option<usize>) -> Result<(), String> {
        self.skip_to_result();
        let Some(suggestion) = self.suggestion() else { return Ok(()) };
        // Time may have been running freely, but a step ends at its result.
        self.player.set_playing(false);
        let look = look_for(&suggestion, self.selection.look());
        self.selection_mut().show(look);
        let asked = suggestion.prediction.zip(answer).map(|it| (it, self.view()));
        // These only complete a step that was paused or rewound.
        self.guess.take_if(|_| !matches!(suggestion.step, Step::Resume | Step::Advance));
        self.take(suggestion.step, suggestion.chapter)?;
        self.asked = Some(suggestion.question);
        if let Some(((prediction, answer), before)) = asked {
            self.guess = self.judge(prediction, answer, &before).map(Rc::new);
        }
        Ok(())
    }

    fn judge(&self, prediction: Prediction, answer: usize, before: &View) -> Option<Guess> {
        let (result, key) = (self.at_result(), self.selection.focus.as_ref()?);
        let verdict = prediction.verdict(answer, before, &result.view(), key);
        Some(Guess { verdict, run: result.document.run.clone(), end: result.playhead() })
    }

    fn take(&mut self, step: Step, chapter: Chapter) -> Result<(), String> {
        match step {
            Step::Do(stages) => return self.submit_all(stages),
            Step::Race => return self.race(1, false),
            Step::Repeat => return self.repeat_race(),
            Step::TimeOut => return self.time_out(),
            Step::Timestamps => return self.replay_with_timestamps(),
            Step::Merge(read) if self.is_merging(read) => return self.merge(Merge::Put),
            Step::Merge(read) => return self.open_union(read),
            Step::Preset(preset) => return self.submit_preset(preset),
            Step::AddKeys(count) => return self.add_keys(count),
            Step::Resume => self.resume(),
            Step::Advance => self.advance(Way::Forward),
            Step::Enter(chapter) => self.enter(chapter),
            Step::End => self.selection_mut().tool = Some(Tool::Lessons),
            Step::Open(example) => {
                self.play_example(example)?;
                self.guide(chapter);
            }
        }
        Ok(())
    }

    fn resume(&mut self) {
        self.seek(self.after_last_command());
        let mut run = self.document.run.clone();
        self.player.play_to(Stop::resumed(&mut run, self.playhead()));
        self.extend(run);
    }
}

/// How a step of the tour is shown, given how the one before it was.
fn look_for(suggestion: &Suggestion, before: Look) -> Look {
    // The later chapters make sense in their own mode only.
    let mode =
        Some(suggestion.chapter.row().mode).filter(|it| *it != Mode::Key).unwrap_or(before.mode);
    let same = Look { mode, view: before.view.map(|it| it.in_mode(mode)), ..before };
    match suggestion.mechanism {
        Some(Mechanism::Summary) => Look::of(Mode::Key),
        Some(Mechanism::Siblings) => same.with(Tab::Versions),
        _ if suggestion.step == Step::Timestamps || suggestion.step.ends_chapter() => {
            Look::of(mode)
        }
        _ => same,
    }
}
