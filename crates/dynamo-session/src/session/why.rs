//! An explanation shows the moment that it speaks of: later, the ring may contradict it.

use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_core::RequestId;
use dynamo_sim::Moment;
use dynamo_sim::trace::EventId;

use super::{Session, Transport};
use crate::selection::why::{self, Answer, Asked, Side, WhySubject};
use crate::selection::{BeforeWhy, FocusChange};
use crate::trace::order::Way;
use crate::trace::stops;

/// A request for an explanation.
#[derive(Clone, Debug)]
pub enum Explain {
    /// Explains something in the pictured run.
    Why(Question),
    /// Shows the run beside that one, and explains one of its responses.
    WhyInOther(EventId),
    /// Shows a step of the open explanation, or of the selected request.
    Step(usize),
    /// Shows the next or the previous of those, if there is one.
    Turn(Way),
    /// Goes to one of the events below them, and marks what it is about.
    Event(EventId, Option<Pick>),
    /// Goes from a step of the open story to the steps of its request.
    Request(RequestId),
    /// Completes the draft of a story with its replays.
    Confirm,
}

impl Session {
    pub(super) fn explain(&mut self, action: Explain) {
        match action {
            Explain::Why(question) => self.ask_why(self.selection.side(), question),
            Explain::WhyInOther(id) => self.ask_why_in_other(id),
            Explain::Step(index) => self.show_why_step(index),
            Explain::Turn(way) => {
                if let Some(index) = self.adjacent_why_step(way) {
                    self.show_why_step(index);
                }
            }
            Explain::Event(id, pick) => {
                self.open_selected_request();
                self.control_playback(Transport::Show(id, pick));
            }
            Explain::Request(id) => self.explain_request(id),
            Explain::Confirm => self.confirm_story(),
        }
    }

    /// Explains a response of the run beside the pictured one.
    fn ask_why_in_other(&mut self, id: EventId) {
        let other_is_variant =
            self.document.variant().is_some() && self.selection.side() == Side::Own;
        self.close_why();
        // Of two branches, the explained one becomes the one that commands go to.
        self.swap();
        let side = if other_is_variant { Side::Variant } else { Side::Own };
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
        let focus = why::workload_key(&run, &question).map(|explained| {
            let own = self.selection_mut().focus.replace(explained.clone());
            FocusChange { own, explained }
        });
        self.open_why(side, WhySubject::of(&run, question), moment);
        self.selection_mut().before_why.focus = focus;
        self.show_ending(moment);
    }

    /// A story begins with its last step selected, unless that comes after `latest`.
    fn show_ending(&mut self, latest: Moment) {
        if let Some(Answer::Story(story)) = self.current_answer()
            && let Some(moment) = story.steps.last().and_then(|step| step.picture.moment)
            && moment <= latest
        {
            self.show_explained(Some(story.steps.len() - 1), moment);
        }
    }

    /// Completes a draft. Its confirmed causes are new steps, so the selected one is found again.
    fn confirm_story(&mut self) {
        let draft = why::open(self.pictured_run(), &self.selection);
        let Some(asked) = &mut self.selection_mut().why else { return };
        let WhySubject::Draft(question) = &asked.subject else { return };
        asked.subject = WhySubject::Story(question.clone());
        let Some(draft) = draft else { return };
        let Some(story) = self.current_answer() else { return };
        let Some(selected) = draft.step() else { return };
        let index = story.steps().iter().rposition(|step| step.record == selected.record);
        match index {
            Some(index) if draft.asked.moment == self.playhead() => self.show_why_step(index),
            // The step is gone, or the reader has moved on. The playhead stays where it is.
            _ => self.selection_mut().why.iter_mut().for_each(|asked| asked.step = index),
        }
    }

    fn open_why(&mut self, side: Side, subject: WhySubject, moment: Moment) {
        let now = self.playhead();
        let was_live = self.player.is_playing() && self.is_live();
        let before = BeforeWhy { moment: now, mode: self.mode(), was_live, focus: None };
        let asked = Asked { subject, side, until: now.max(moment), step: None, moment };
        self.selection_mut().ask_why(asked, before);
        self.show_explained(None, moment);
    }

    fn show_explained(&mut self, step: Option<usize>, moment: Moment) {
        self.parts.player.move_to(moment);
        self.parts.player.set_playing(false);
        if let Some(asked) = &mut self.selection_mut().why {
            (asked.step, asked.moment) = (step, moment);
        }
    }

    fn explain_request(&mut self, id: RequestId) {
        if let Some(Answer::Story(story)) = self.current_answer()
            && let Some(step) = story.steps.iter().find(|step| step.request == Some(id))
            && let Some(moment) = step.picture.moment
            && let Some(asked) = &mut self.selection_mut().why
        {
            asked.subject = WhySubject::Request { id, story: Some(story.question.clone()) };
            self.show_explained(None, moment);
        }
    }

    /// Returns from the steps of a request to their story, or else closes the explanation.
    pub(super) fn leave_why(&mut self) {
        let run = self.pictured_run().clone();
        let now = self.playhead();
        let Some(asked) = &mut self.selection_mut().why else { return };
        let WhySubject::Request { story: Some(question), .. } = asked.subject.clone() else {
            return self.close_why();
        };
        let moment = stops::explanation(&run, &question).unwrap_or(now);
        asked.subject = WhySubject::Story(question);
        self.show_explained(None, moment);
        self.show_ending(moment);
    }

    /// Closes the explanation. Unless the user has moved the playhead, it returns to where it was,
    /// and an interrupted action runs on to its result.
    pub(super) fn close_why(&mut self) {
        let BeforeWhy { moment, mode, was_live, focus } = self.selection.before_why.clone();
        if self.selection_mut().why.take().is_some_and(|asked| asked.moment == self.playhead()) {
            self.parts.player.move_to(moment);
            self.parts.player.set_playing(was_live || self.player.stop().is_some());
            self.selection_mut().show_mode(mode);
            // A key that the user has chosen meanwhile stays.
            if let Some(FocusChange { own, explained }) = focus
                && self.selection.focus == Some(explained)
            {
                self.selection_mut().focus = own;
            }
        }
    }

    fn current_answer(&self) -> Option<Answer> {
        Some(why::open(self.pictured_run(), &self.selection)?.answer.clone())
    }

    /// The steps of a selected request have followed the playhead. From now on they stay.
    fn open_selected_request(&mut self) {
        if let (None, Some(Pick::Request(id))) = (&self.selection.why, &self.selection.pick) {
            let subject = WhySubject::Request { id: *id, story: None };
            self.selection_mut().close();
            self.open_why(Side::Own, subject, self.playhead());
        }
    }

    fn show_why_step(&mut self, index: usize) {
        self.open_selected_request();
        let Some(answer) = self.current_answer() else { return };
        let moment = answer.steps().get(index).and_then(|step| step.picture.moment);
        let start = self.pictured_run().start();
        self.show_explained(
            Some(index),
            moment.map_or(self.playhead(), |moment| moment.max(start)),
        );
    }

    /// The step that a key leads to. Steps follow their list, even backwards in time.
    fn adjacent_why_step(&self, way: Way) -> Option<usize> {
        // A selected request begins at its first step, in either direction.
        let Some(answer) = self.current_answer() else { return Some(0) };
        let count = answer.steps().len();
        let step = self.selection.why.as_ref().and_then(|asked| asked.step);
        match way {
            Way::Forward => Some(step.map_or(0, |index| index + 1)).filter(|next| *next < count),
            Way::Back => step.unwrap_or(count).checked_sub(1),
        }
    }

    /// A clicker's press, which leaves the explanation after its last step. False if none is open.
    pub(super) fn turn_explanation(&mut self, way: Way) -> bool {
        if self.selection.why.is_none() {
            return false;
        }
        match self.adjacent_why_step(way) {
            Some(index) => self.show_why_step(index),
            None if way == Way::Forward => self.leave_why(),
            None => {}
        }
        true
    }
}
