//! Opens "Why?", steps through it, and closes it.
//!
//! An explanation shows the moment that it speaks of, because later the ring may contradict it. So
//! a method that changes what is explained returns the moment at which playback has to pause.

use std::rc::Rc;

use dynamo_analysis::causality::Question;
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::{Key, RequestId};
use dynamo_sim::Moment;

use super::Overlays;
use super::why::{self, Answer, Asked, Why, WhySubject};
use crate::document::Side;
use crate::selection::Selection;
use crate::trace::order::Way;
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// The open explanation.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct OpenWhy {
    pub asked: Asked,
    pub before: BeforeWhy,
    pub mode_before: Mode,
    /// Only an explanation of a workload's request changes the key in focus.
    focus_change: Option<FocusChange>,
}

/// Where playback was when "Why?" was asked, and returns to afterwards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct BeforeWhy {
    pub moment: Moment,
    /// Whether endless traffic was playing.
    pub was_live: bool,
}

/// The user's key, and the one that an explanation shows in its place.
#[derive(Clone, Debug, PartialEq)]
struct FocusChange {
    own: Option<Key>,
    explained: Key,
}

impl Overlays {
    /// What the open explanation is about.
    pub fn why(&self) -> Option<&Asked> {
        self.why.as_ref().map(|open| &open.asked)
    }

    /// The run that is pictured: the one that is explained, or else the user's.
    pub fn side(&self) -> Side {
        self.why().map_or(Side::Own, |asked| asked.side)
    }

    /// The open explanation with its answer. `run` is the pictured run.
    pub(crate) fn explanation(&self, run: &SharedRun, selection: &Selection) -> Option<Rc<Why>> {
        why::answer(run, selection.focus.as_ref(), self.why())
    }

    /// Explains a question about the run of one side, as of `moment`.
    pub(crate) fn ask_why(
        &mut self,
        selection: &mut Selection,
        (side, run): (Side, &SharedRun),
        question: Question,
        moment: Moment,
        before: BeforeWhy,
    ) -> Moment {
        let focus_change = why::workload_key(run, &question).map(|explained| {
            let own = selection.focus.replace(explained.clone());
            FocusChange { own, explained }
        });
        let subject = WhySubject::of(run, question);
        let asked = Asked { subject, side, until: before.moment.max(moment), step: None, moment };
        self.open_why(selection, asked, before).focus_change = focus_change;
        self.select_last_step(run, selection, moment)
    }

    /// Turns the inspector of a request into an explanation, whose steps no longer follow the
    /// playhead. `None` if no request is selected, or an explanation is open already.
    pub(crate) fn explain_selected_request(
        &mut self,
        selection: &mut Selection,
        before: BeforeWhy,
    ) -> Option<Moment> {
        let (None, Some(Pick::Request(id))) = (&self.why, &selection.pick) else { return None };
        let subject = WhySubject::Request { id: *id, story: None };
        self.close_panel(selection);
        let now = before.moment;
        let asked = Asked { subject, side: Side::Own, until: now, step: None, moment: now };
        self.open_why(selection, asked, before);
        Some(now)
    }

    /// Opens an explanation in One key, the only mode that draws the messages of a request.
    pub(super) fn open_why(
        &mut self,
        selection: &mut Selection,
        asked: Asked,
        before: BeforeWhy,
    ) -> &mut OpenWhy {
        let mode_before = selection.mode;
        selection.show_mode(Mode::Key);
        self.why.insert(OpenWhy { asked, before, mode_before, focus_change: None })
    }

    /// Selects the last step of a story, with which it begins, unless that comes after `latest`.
    fn select_last_step(
        &mut self,
        run: &SharedRun,
        selection: &Selection,
        latest: Moment,
    ) -> Moment {
        if let Some(why) = self.explanation(run, selection)
            && let Answer::Story(story) = &why.answer
            && let Some(moment) = story.steps.last().and_then(|step| step.picture.moment)
            && moment <= latest
        {
            return self.set_step(Some(story.steps.len() - 1), moment);
        }
        latest
    }

    /// Selects a step of the open explanation. One without a moment is shown at `now`.
    pub(crate) fn select_why_step(
        &mut self,
        run: &SharedRun,
        selection: &Selection,
        index: usize,
        now: Moment,
    ) -> Option<Moment> {
        let why = self.explanation(run, selection)?;
        let moment = why.answer.steps().get(index).and_then(|step| step.picture.moment);
        Some(self.set_step(Some(index), moment.map_or(now, |moment| moment.max(run.start()))))
    }

    /// The index of the next or the previous step. Steps follow their list, even backwards in time.
    pub(crate) fn adjacent_why_step(
        &self,
        run: &SharedRun,
        selection: &Selection,
        way: Way,
    ) -> Option<usize> {
        // A selected request begins at its first step, in either direction.
        let Some(why) = self.explanation(run, selection) else { return Some(0) };
        let count = why.answer.steps().len();
        match (way, why.asked.step) {
            (Way::Forward, None) => (count > 0).then_some(0),
            (Way::Forward, Some(index)) => (index + 1 < count).then_some(index + 1),
            (Way::Back, step) => step.unwrap_or(count).checked_sub(1),
        }
    }

    /// Completes the draft of a story. Its confirmed causes are new steps, so the selected one is
    /// found again. Returns the moment of that step, unless the playhead should stay.
    pub(crate) fn confirm_story(
        &mut self,
        run: &SharedRun,
        selection: &Selection,
        now: Moment,
    ) -> Option<Moment> {
        let draft = self.explanation(run, selection);
        let asked = &mut self.why.as_mut()?.asked;
        let WhySubject::Draft(question) = &asked.subject else { return None };
        asked.subject = WhySubject::Story(question.clone());

        let draft = draft?;
        let story = self.explanation(run, selection)?;
        let selected = draft.step()?;
        let index = story.answer.steps().iter().rposition(|step| step.record == selected.record);
        match index {
            Some(index) if draft.asked.moment == now => {
                self.select_why_step(run, selection, index, now)
            }
            // The step is gone, or the reader has moved on. The playhead stays where it is.
            _ => {
                self.set_step(index, draft.asked.moment);
                None
            }
        }
    }

    /// Goes from a step of the open story to the steps of its request.
    pub(crate) fn enter_request(
        &mut self,
        run: &SharedRun,
        selection: &Selection,
        id: RequestId,
    ) -> Option<Moment> {
        let why = self.explanation(run, selection)?;
        let Answer::Story(story) = &why.answer else { return None };
        let moment = story.steps.iter().find(|step| step.request == Some(id))?.picture.moment?;
        let story = Some(story.question.clone());
        self.why.as_mut()?.asked.subject = WhySubject::Request { id, story };
        Some(self.set_step(None, moment))
    }

    /// Returns from the steps of a request to the story that has led there, if there is one.
    pub(crate) fn return_to_story(
        &mut self,
        run: &SharedRun,
        selection: &Selection,
        now: Moment,
    ) -> Option<Moment> {
        let asked = &mut self.why.as_mut()?.asked;
        let WhySubject::Request { story: Some(question), .. } = asked.subject.clone() else {
            return None;
        };
        let moment = stops::explanation(run, &question).unwrap_or(now);
        asked.subject = WhySubject::Story(question);
        self.set_step(None, moment);
        Some(self.select_last_step(run, selection, moment))
    }

    fn set_step(&mut self, step: Option<usize>, moment: Moment) -> Moment {
        if let Some(open) = &mut self.why {
            open.asked.step = step;
            open.asked.moment = moment;
        }
        moment
    }

    /// Closes the explanation. Unless the user has moved the playhead, the mode and the key return
    /// to what they were, and the result says where playback returns to.
    pub(crate) fn close_why(
        &mut self,
        selection: &mut Selection,
        now: Moment,
    ) -> Option<BeforeWhy> {
        let open = self.why.take().filter(|open| open.asked.moment == now)?;
        selection.show_mode(open.mode_before);
        // A key that the user has chosen meanwhile stays.
        if let Some(FocusChange { own, explained }) = open.focus_change
            && selection.focus == Some(explained)
        {
            selection.focus = own;
        }
        Some(open.before)
    }

    /// Closes the explanation, and leaves the playhead, the mode and the key as they are.
    pub(crate) fn drop_why(&mut self) {
        self.why = None;
    }
}
