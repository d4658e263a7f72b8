//! Says what the tour's picture shows, offers the next step, and takes it.

use std::rc::Rc;

use dynamo_core::NodeId;
use dynamo_explain::steps::StepSubject;
use dynamo_sim::{Moment, View};

use super::{Interrupts, Jump, Merge, Session, UserInput};
use crate::document::activity::Activity;
use crate::tool::Tool;
use crate::tour::chapter::Chapter;
use crate::tour::insight::Insight;
use crate::tour::prediction::{Guess, Prediction, StoredGuess};
use crate::tour::staged;
use crate::tour::suggestion::{Suggestion, TourStep, suggest};
use crate::trace::order::Way;
use crate::trace::refusal::Refusal;
use crate::trace::stops::Stop;

/// A move within the tour.
#[derive(Clone, Debug)]
pub enum Touring {
    /// Finishes the playing step, or else takes the suggested one.
    Next,
    /// Takes it with this answer to its prediction, if it has one.
    Predict(usize),
    /// Starts a chapter.
    Chapter(Chapter),
    /// The same for a hit of the search, which is not yet the reader's progress.
    LookUp(Chapter),
    /// Starts it before the step that answers this question, if it has one without a detour.
    Continue(Chapter, String),
    /// Continues the open run as a chapter.
    Guide(Chapter),
    /// Returns to the tour, or starts it.
    Return,
    /// Continues the run of the tour with all controls.
    Leave,
}

impl Session {
    pub(super) fn tour(&mut self, action: Touring) -> Result<(), Refusal> {
        let is_watching = self.is_watching();
        self.interrupt_playback();
        match action {
            Touring::Next | Touring::Predict(_) if is_watching => self.skip_to_insight(),
            Touring::Next => self.follow_suggestion()?,
            Touring::Predict(answer) => self.follow_with(Some(answer))?,
            Touring::Chapter(chapter) => self.enter(chapter),
            Touring::LookUp(chapter) => {
                self.enter(chapter);
                self.pending.is_looked_up = true;
            }
            Touring::Continue(chapter, question) => {
                self.enter(chapter);
                if let Some(mut there) = self.before_question(&question) {
                    there.take_place_of(self);
                    *self = there;
                }
            }
            Touring::Guide(chapter) => self.guide(chapter),
            Touring::Return => self.return_to_tour(),
            Touring::Leave => self.leave_tour(),
        }
        Ok(())
    }

    /// The step that follows the result of the action that is playing.
    pub fn suggestion(&self) -> Option<Suggestion> {
        let Activity::Chapter(chapter, example) = self.document.activity else { return None };
        let mut result = self.interrupted(Interrupts::Transport);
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

    /// Whether the reader has only looked at the open chapter, which is no progress.
    pub fn has_only_looked(&self) -> bool {
        self.is_first_screen() || self.pending.is_looked_up
    }

    /// Whether a step plays whose result the reader has to see before the next one is offered.
    pub fn is_watching(&self) -> bool {
        self.player.is_playing() && !self.is_first_screen()
    }

    /// What the picture shows. While a step plays, that is only the question which it answers.
    pub fn insight(&self) -> Option<Insight> {
        let (chapter, run) = (self.chapter()?, &self.document.run);
        Some(if self.player.is_playing() {
            let heading = self.pending.asked.unwrap_or(chapter.row().heading).into();
            if self.is_first_screen() {
                Insight::opening()
            } else {
                Insight { heading, ..Insight::default() }
            }
        } else if self.selection.merging.as_ref().is_some_and(|it| self.is_merging(it.read)) {
            Insight::merging()
        } else {
            let verdict = self.pending.guess.as_ref().and_then(|it| it.at(run, self.playhead()));
            let key = self.selection.focus.as_ref()?;
            Insight { verdict, ..Insight::of(run, &self.view(), key, chapter) }
        })
    }

    fn before_question(&self, question: &str) -> Option<Session> {
        let mut ahead = self.clone();
        loop {
            ahead.skip_to_insight();
            if ahead.suggestion().filter(|next| !next.step.ends_chapter())?.question == question {
                return Some(ahead);
            }
            ahead.follow_suggestion().ok()?;
        }
    }

    /// An example plays without a stop, and is one step of the tour.
    fn skip_to_insight(&mut self) {
        if self.player.is_free() && self.document.activity.example().is_some() {
            self.pause_at(Moment::at(self.document.run.horizon()).max(self.playhead()));
        } else {
            self.finish_motion();
        }
    }

    pub(super) fn follow_suggestion(&mut self) -> Result<(), Refusal> {
        self.follow_with(None)
    }

    /// Takes the next step. Without an answer, its prediction is skipped.
    pub(super) fn follow_with(&mut self, answer: Option<usize>) -> Result<(), Refusal> {
        self.skip_to_result();
        let Some(suggestion) = self.suggestion() else { return Ok(()) };
        // Time may have been running freely, but a step ends at its result.
        self.parts.player.set_playing(false);
        let arrangement = suggestion.arrangement(self.selection.arrangement());
        self.selection_mut().show(arrangement);
        let asked = suggestion.prediction.zip(answer).map(|it| (it, self.view()));
        // These only complete a step that was paused or rewound.
        self.pending
            .guess
            .take_if(|_| !matches!(suggestion.step, TourStep::Resume | TourStep::Advance));
        self.take(suggestion.step, suggestion.chapter)?;
        self.pending.asked = Some(suggestion.question);
        if let Some(((prediction, answer), before)) = asked {
            self.pending.guess = self.judge(prediction, answer, &before).map(Rc::new);
        }
        Ok(())
    }

    fn judge(&self, prediction: Prediction, answer: usize, before: &View) -> Option<Guess> {
        let (result, key) = (self.reduce(Jump::ToResult), self.selection.focus.as_ref()?);
        let verdict = prediction.verdict(answer, before, &result.view(), key);
        Some(Guess { verdict, run: result.document.run.clone(), end: result.playhead() })
    }

    /// The reader's last prediction, unless the run has changed since it was judged.
    pub(crate) fn stored_guess(&self) -> Option<StoredGuess> {
        let guess = self.pending.guess.as_ref()?;
        let verdict = guess.at(&self.document.run, guess.end)?;
        Some(StoredGuess { verdict, end: guess.end })
    }

    pub(super) fn restore_guess(&mut self, StoredGuess { verdict, end }: StoredGuess) {
        self.pending.guess = Some(Rc::new(Guess { verdict, run: self.document.run.clone(), end }));
    }

    fn take(&mut self, step: TourStep, chapter: Chapter) -> Result<(), Refusal> {
        match step {
            TourStep::Do(stages) => return self.give(UserInput::Stages(stages)),
            TourStep::Race => return self.race(1, false),
            TourStep::RaceAgain => {
                return self.enter_with(Chapter::Quorums, |session| session.race(1, false));
            }
            TourStep::Repeat => return self.enter_with(Chapter::Quorums, |it| it.race(2, true)),
            // In a new run, the coordinator suspects nobody and tries the put.
            TourStep::TimeOut => return self.enter_with(Chapter::Quorums, Session::time_out),
            TourStep::Timestamps => return self.replay_with_timestamps(),
            TourStep::Merge(read) if self.is_merging(read) => return self.merge(Merge::Put),
            TourStep::Merge(read) => return self.open_union(read),
            TourStep::Preset(preset) => return self.give(preset.into()),
            TourStep::AddKeys(count) => return self.give(UserInput::AddKeys(count)),
            TourStep::Resume => self.resume(),
            TourStep::Advance => self.advance(Way::Forward),
            TourStep::Enter(chapter) => self.enter(chapter),
            TourStep::End => self.selection_mut().open_tool(Tool::Lessons),
            TourStep::Open(example) => {
                self.play_example(example)?;
                self.guide(chapter);
                // The tour has shown how a replica misses a write, so it begins where that is over.
                let steps = self.document.run.index().steps.all();
                if let Some(index) =
                    steps.iter().position(|step| step.subject == StepSubject::Restart)
                {
                    let arrangement = self.selection.arrangement();
                    self.go_to(index);
                    self.selection_mut().show(arrangement);
                    self.play();
                }
            }
        }
        Ok(())
    }

    fn resume(&mut self) {
        self.seek(self.after_last_command());
        let now = self.playhead();
        let stop = self.look_ahead(|run| Stop::resumed(run, now));
        self.parts.player.play_to(stop);
    }

    /// Begins a chapter again with one more step, and makes that a single change to undo.
    fn enter_with(
        &mut self,
        chapter: Chapter,
        step: fn(&mut Session) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        self.enter(chapter);
        self.skip_to_result();
        self.without_undo(step)
    }

    fn time_out(&mut self) -> Result<(), Refusal> {
        let Some(key) = self.preset_key() else { return Ok(()) };
        self.give(UserInput::Stages(vec![staged::timeout(&self.view(), &key)]))
    }
}
