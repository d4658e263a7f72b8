//! Offers the suggested step of the tour, and takes it.

use dynamo_core::Duration;
use dynamo_sim::Moment;

use super::{Merge, Session, Way};
use crate::run::activity::Activity;
use crate::run::chapter::Chapter;
use crate::run::outcome::{Awaited, Outcome};
use crate::run::selection::Mode;
use crate::run::suggestion::{Mechanism, Step, Suggestion, suggest};
use crate::run::tab::Tab;
use crate::run::tool::Tool;

/// Resuming plays at least this long, so that it always gets somewhere.
const SHORTEST_RESUME: Duration = Duration::millis(20);

impl Session {
    /// The step that follows the result of the action that is playing.
    pub fn suggestion(&self) -> Option<Suggestion> {
        let Activity::Chapter(chapter, example) = self.document.activity else { return None };
        let mut result = self.clone();
        result.skip_to_result();
        let run = &result.document.run;
        let view = run.get().view_at(result.playback.playhead);
        Some(suggest(run, &view, result.selection.focus.as_ref()?, chapter, example.is_some()))
    }

    pub(super) fn follow_suggestion(&mut self) -> Result<(), String> {
        self.skip_to_result();
        let Some(suggestion) = self.suggestion() else { return Ok(()) };
        // Time may have been running freely, but a step ends at its result.
        self.playback.playing = false;
        // The later chapters make sense in their own mode only.
        if suggestion.chapter.mode() != Mode::Key {
            self.selection_mut().show_mode(suggestion.chapter.mode());
        }
        // Read repair is about the order of messages, which the ring does not show.
        let selection = self.selection_mut();
        if suggestion.mechanism == Some(Mechanism::ReadRepair) {
            (selection.view, selection.enlarged) = (Some(Tab::Messages), Some(true));
        } else if suggestion.mechanism == Some(Mechanism::Siblings) {
            selection.view = Some(Tab::Versions);
        } else if selection.view == Some(Tab::Messages) || suggestion.step.ends_chapter() {
            (selection.view, selection.enlarged) = (None, None);
        }
        match suggestion.step {
            Step::Do(commands) => return self.submit_all(vec![commands]),
            Step::Merge(read) if self.is_merging(read) => return self.merge(Merge::Put),
            Step::Merge(read) => return self.merge(Merge::Open(read)),
            Step::Preset(preset) => return self.submit_preset(preset),
            Step::AddKeys(count) => return self.add_keys(count),
            Step::Resume => self.resume(),
            Step::Advance => self.advance(Way::Forward),
            // The first three chapters follow one key on one cluster.
            Step::Enter(chapter) if chapter < Chapter::Scaling => self.guide(chapter),
            Step::Enter(chapter) => self.enter(chapter),
            Step::End => self.selection_mut().tool = Some(Tool::Lessons),
            Step::Open(example) => {
                self.play_example(example)?;
                self.guide(suggestion.chapter);
            }
        }
        Ok(())
    }

    fn resume(&mut self) {
        let mut run = self.document.run.clone();
        let last = run.index().acts.last().and_then(|id| Some(run.get().trace().get(*id)?.moment));
        let now = self.playback.playhead.max(last.unwrap_or_default());
        self.seek(now);
        let awaited = Awaited::unfinished(&run.get().view_at(now));
        let mut outcome = Outcome::of(&mut run, now, awaited);
        outcome.end = outcome.end.max(Moment::at(now.time + SHORTEST_RESUME));
        self.extend(run);
        (self.playback.outcome, self.playback.playing) = (Some(outcome), true);
    }
}
