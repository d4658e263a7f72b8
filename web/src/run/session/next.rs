//! Says what the tour's picture shows, offers the next step, and takes it.

use super::{Merge, Session, Way};
use crate::run::document::activity::Activity;
use crate::run::selection::Mode;
use crate::run::selection::look::Look;
use crate::run::selection::tab::Tab;
use crate::run::selection::tool::Tool;
use crate::run::tour::chapter::Chapter;
use crate::run::tour::insight::Insight;
use crate::run::tour::suggestion::{Mechanism, Step, Suggestion, suggest};
use crate::run::trace::stops::Stop;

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
            Insight::of(run, &self.view(), self.selection.focus.as_ref()?, chapter)
        })
    }

    pub(super) fn follow_suggestion(&mut self) -> Result<(), String> {
        self.skip_to_result();
        let Some(suggestion) = self.suggestion() else { return Ok(()) };
        // Time may have been running freely, but a step ends at its result.
        self.player.set_playing(false);
        let look = look_for(&suggestion, self.selection.look());
        self.selection_mut().show(look);
        self.take(suggestion.step, suggestion.chapter)?;
        self.asked = Some(suggestion.question);
        Ok(())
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
        // Read repair is about the order of messages, which the ring does not show.
        Some(Mechanism::ReadRepair) => same.with(Tab::Messages).enlarged(),
        Some(Mechanism::Siblings) => same.with(Tab::Versions),
        _ if suggestion.step == Step::Timestamps => Look::of(mode),
        _ if same.view == Some(Tab::Messages) || suggestion.step.ends_chapter() => Look::of(mode),
        _ => same,
    }
}
