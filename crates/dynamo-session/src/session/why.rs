//! An explanation shows the moment that it speaks of: later, the ring may contradict it.

use dynamo_core::RequestId;
use dynamo_scene::Pick;
use dynamo_sim::explain::Question;
use dynamo_sim::{EventId, Moment};

use super::{Playback, Session};
use crate::commands::premise::Premise;
use crate::selection::why::{self, Answer, Asked, Side, Subject};
use crate::selection::{BeforeWhy, Mode};
use crate::trace::order::Way;
use crate::trace::replay::Replay;
use crate::trace::stops;

/// A request for an explanation.
#[derive(Clone, Debug)]
pub enum Explain {
    /// Explains something in the pictured run.
    Why(Question),
    /// Shows the run beside that one, and explains one of its responses.
    WhyInOther(EventId),
    /// Shows a card of the open story, or a step of the explained or selected request.
    Step(usize),
    /// Shows the next or the previous of those, if there is one.
    Turn(Way),
    /// Goes to one of the events below them, and marks what it is about.
    Event(EventId, Option<Pick>),
    /// Goes from a card of the open story to the steps of its request.
    Request(RequestId),
    /// Completes the draft of a story with its replays.
    Confirm,
    /// Shows the run beside its replay under a setting that changes the explained result.
    Replay(Replay),
}

impl Session {
    pub(super) fn explain(&mut self, action: Explain) -> Result<(), String> {
        match action {
            Explain::Why(question) => self.ask_why(self.selection.side(), question),
            Explain::WhyInOther(id) => self.ask_why_in_other(id),
            Explain::Step(index) => self.show_reason(index),
            Explain::Turn(way) => {
                if let Some(index) = self.next_reason(way) {
                    self.show_reason(index);
                }
            }
            Explain::Event(id, pick) => {
                self.keep_steps();
                self.control_playback(Playback::Show(id, pick));
            }
            Explain::Request(id) => self.explain_request(id),
            Explain::Confirm => {
                if let Some(asked) = &mut self.selection_mut().why
                    && let Subject::Draft(question) = &asked.subject
                {
                    asked.subject = Subject::Story(question.clone());
                }
            }
            Explain::Replay(replay) => {
                let premise = Premise::of_variant(replay.variant, self.document.run.get().script());
                self.open_replay(premise)?;
                // Under traffic, the request plays again on two rings.
                if self.replay().is_none() {
                    self.selection_mut().show_mode(Mode::Key);
                    self.pause_at(replay.span[0]);
                    self.play_to(replay.span[1]);
                }
            }
        }
        Ok(())
    }

    /// Explains a response of the run beside the pictured one.
    fn ask_why_in_other(&mut self, id: EventId) {
        let is_of_variant = self.document.variant().is_some() && self.selection.side() == Side::Own;
        self.close_why();
        // Of two branches, the explained one becomes the one that commands go to.
        self.swap();
        let side = if is_of_variant { Side::Variant } else { Side::Own };
        self.ask_why(side, Question::Event(id));
    }

    /// Opens an explanation at its moment.
    fn ask_why(&mut self, side: Side, question: Question) {
        self.close_why();
        let run = self.document.run_of(side).clone();
        let mut moment = stops::explanation(&run, &question).unwrap_or(self.playhead());
        // The hints of a put come after its result, and a lesson may be asking about them.
        if self.awaits_prediction() {
            moment = moment.min(self.playhead());
        }
        if let Some(key) = why::workload_key(&run, &question) {
            self.selection_mut().focus = Some(key);
        }
        self.open_why(side, Subject::of(&run, question), moment);
    }

    fn open_why(&mut self, side: Side, subject: Subject, moment: Moment) {
        let now = self.playhead();
        let was_live = self.player.is_playing() && self.is_live();
        let before = BeforeWhy { moment: now, mode: self.mode(), was_live };
        let asked = Asked { subject, side, until: now.max(moment), step: None, moment };
        self.selection_mut().ask_why(asked, before);
        self.show_explained(None, moment);
    }

    fn show_explained(&mut self, step: Option<usize>, moment: Moment) {
        self.player.move_to(moment);
        self.player.set_playing(false);
        if let Some(asked) = &mut self.selection_mut().why {
            (asked.step, asked.moment) = (step, moment);
        }
    }

    fn explain_request(&mut self, id: RequestId) {
        if let Some(Answer::Story(story)) = self.open_answer()
            && let Some(card) = story.reasons.iter().find(|card| card.request == Some(id))
            && let Some(asked) = &mut self.selection_mut().why
        {
            asked.subject = Subject::Request { id, story: Some(story.question.clone()) };
            self.show_explained(None, card.moment);
        }
    }

    /// Returns from the steps of a request to their story, or else closes the explanation.
    pub(super) fn leave_why(&mut self) {
        let (run, now) = (self.pictured_run().clone(), self.playhead());
        let Some(asked) = &mut self.selection_mut().why else { return };
        let Subject::Request { story: Some(question), .. } = asked.subject.clone() else {
            return self.close_why();
        };
        let moment = stops::explanation(&run, &question).unwrap_or(now);
        asked.subject = Subject::Story(question);
        self.show_explained(None, moment);
    }

    /// Closes the explanation. Unless the user has moved the playhead, it returns to where it was,
    /// and an interrupted action runs on to its result.
    pub(super) fn close_why(&mut self) {
        let BeforeWhy { moment, mode, was_live } = self.selection.before_why;
        if self.selection_mut().why.take().is_some_and(|asked| asked.moment == self.playhead()) {
            self.player.move_to(moment);
            self.player.set_playing(was_live || self.player.stop().is_some());
            self.selection_mut().show_mode(mode);
        }
    }

    fn open_answer(&self) -> Option<Answer> {
        Some(why::open(self.pictured_run(), &self.selection)?.answer.clone())
    }

    /// The steps of a selected request have followed the playhead. From now on they stay.
    fn keep_steps(&mut self) {
        if let (None, Some(Pick::Request(id))) = (&self.selection.why, &self.selection.pick) {
            let subject = Subject::Request { id: *id, story: None };
            self.selection_mut().close();
            self.open_why(Side::Own, subject, self.playhead());
        }
    }

    fn show_reason(&mut self, index: usize) {
        self.keep_steps();
        let run = self.pictured_run().clone();
        let moment = match self.open_answer() {
            None => return,
            Some(Answer::Story(story)) => story.reasons.get(index).map(|card| card.moment),
            Some(Answer::Steps(walkthrough)) => {
                let record = walkthrough.steps.get(index).and_then(|step| step.record);
                record.and_then(|id| Some(run.get().trace().get(id)?.moment.max(run.start())))
            }
        };
        self.show_explained(Some(index), moment.unwrap_or(self.playhead()));
    }

    /// The card or the step that a key leads to. Steps follow their list, even backwards in time.
    fn next_reason(&self, way: Way) -> Option<usize> {
        let (now, step) = (self.playhead(), self.selection.why.as_ref().and_then(|it| it.step));
        match (self.open_answer(), way) {
            (None, _) => Some(0),
            (Some(Answer::Story(story)), Way::Forward) => {
                story.reasons.iter().position(|card| card.moment > now)
            }
            (Some(Answer::Story(story)), Way::Back) => {
                story.reasons.iter().rposition(|card| card.moment < now)
            }
            (Some(Answer::Steps(all)), Way::Forward) => {
                Some(step.map_or(0, |index| index + 1)).filter(|next| *next < all.steps.len())
            }
            (Some(Answer::Steps(all)), Way::Back) => step.unwrap_or(all.steps.len()).checked_sub(1),
        }
    }

    /// A clicker's press, which leaves the explanation after its last step. False if none is open.
    pub(super) fn turn_explanation(&mut self, way: Way) -> bool {
        if self.selection.why.is_none() {
            return false;
        }
        match self.next_reason(way) {
            Some(index) => self.show_reason(index),
            None if way == Way::Forward => self.leave_why(),
            None => {}
        }
        true
    }
}
