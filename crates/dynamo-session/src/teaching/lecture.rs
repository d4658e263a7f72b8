//! Begins and ends the presentation of a lesson, or of a copy of a run.
//!
//! Only "Show answers" changes a result meanwhile; see `withholding.rs`. The end restores the
//! reader's own state, so that neither Undo nor a branch leads back to a solution that was shown.

use super::presentation::Lecture;
use super::{Presenting, Teaching, authoring, withholding};
use crate::course::lecture::{self, Presenter};
use crate::course::outline::{Outline, StepRole};
use crate::course::paging::{Phase, Turn};
use crate::document::Document;
use crate::navigation::{EarlierStates, Navigation};
use crate::playback::{Playback, Snapshot};
use crate::tool::Tool;
use crate::trace::order::Way;

impl Teaching {
    pub(crate) fn present(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        action: Presenting,
    ) {
        match action {
            Presenting::Begin(presenter) => self.begin_lecture(playback, navigation, presenter),
            Presenting::End => match self.presentation.lecture().map(|lecture| lecture.from_tool) {
                Some(from_tool) => {
                    self.end_lecture(playback, navigation);
                    playback.overlays_mut().restore_tool(from_tool);
                }
                None => self.end_interruption(playback, navigation),
            },
            Presenting::LeaveSlide => self.leave_slide(playback, navigation),
            Presenting::Resume => self.resume_lecture(playback, navigation),
            Presenting::OpenSlide(position, phase) => {
                self.open_slide(playback, navigation, position, phase)
            }
            Presenting::ShowAnswers => self.show_answers(playback, navigation),
        }
    }

    /// Ends a presentation that cannot go on now that this document has been opened or restored.
    pub(crate) fn follow_opened(&mut self, document: &Document) {
        self.presentation.follow(document);
    }

    /// Presents the document of Your work with this ID, which has just been opened for that. The
    /// lecture ends in the state from before it was opened.
    pub(crate) fn present_stored(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        id: &str,
        (before, earlier): (Snapshot, EarlierStates),
    ) {
        playback.document_mut().identity_mut().has_source = true;
        self.begin_lecture(playback, navigation, Presenter::Teacher);
        self.presentation.set_return_to_work(id, before, earlier);
    }

    /// Begins to present the open lesson, the one that the open run's questions make, or that run.
    fn begin_lecture(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        presenter: Presenter,
    ) {
        if self.is_lecture() {
            return;
        } else if self.presentation.is_slide_copy(&playback.document) {
            return self.resume_lecture(playback, navigation);
        }
        playback.stop_adding();
        let document = playback.document.clone();
        let branch = document.tree.branch(document.place).filter(|_| !document.is_lesson());
        // A tool has the place of the views.
        let from_tool = playback.overlays.tool().filter(|tool| *tool == Tool::Steps);
        playback.overlays_mut().close_tool();
        let before = playback.snapshot();
        let earlier = navigation.earlier_states().clone();
        let notice = playback.notice().cloned();

        let is_teacher = presenter == Presenter::Teacher;
        // Outside the editor, the end of a run is only where its author has stopped.
        let has_selection =
            is_teacher && (from_tool.is_some() || playback.has_step_of_run(Way::Forward));
        let selected = playback.current_step().filter(|_| has_selection);
        let start = self.open_questions(playback, navigation, selected);
        if !playback.document.is_lesson() {
            // An embed has no document to protect, and the tour goes on with its own steps.
            if !is_teacher || playback.chapter().is_some() && !document.has_own_text() {
                return playback.notices_mut().set(notice);
            }
            navigation.continue_on_copy(playback);
            playback.document_mut().identity_mut().is_presented = true;
            navigation.forget_undo();
        }
        self.presentation.show(Lecture {
            presenter: withholding::presenter_of(&playback.document, presenter),
            before,
            earlier,
            from_tool,
            is_authored: from_tool.is_some() || document.has_own_text(),
            interrupted: self.presentation.left_slide().cloned(),
            stored_id: None,
            branch: branch.map(|branch| branch.name.clone()),
            solution: Vec::new(),
            document: playback.document.clone(),
        });
        if let Some(study) = playback.document.followed_lesson() {
            let position = lecture::position(study, start.step.unwrap_or(study.step));
            self.open_slide(playback, navigation, position, start.phase);
        }
    }

    /// Opens the lesson that the run's questions make, and returns the slide of the selected step.
    fn open_questions(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        selected: Option<usize>,
    ) -> Turn {
        let mut start = Turn { step: None, phase: Phase::Start };
        let is_list = playback.document.study().is_none() && playback.chapter().is_none();
        let outline = is_list.then(|| playback.document.outline());
        let Some(outline) = outline.filter(Outline::has_questions) else { return start };
        match authoring::study_to_try(&playback.document) {
            Ok(study) => {
                self.begin_trial(playback, navigation, study);
                self.follow_opened(&playback.document);
            }
            Err((_, why)) => {
                playback.notices_mut().say(format!("The questions cannot be presented yet. {why}"));
            }
        }
        if let Some(step) = selected.filter(|step| *step > 0) {
            let asks = outline.items[step].question.role != StepRole::Watch
                || outline.exercise_of(step).is_some();
            start.step = Some(outline.section_of(step));
            start.phase = if asks { Phase::Start } else { Phase::End };
        }
        start
    }

    /// Returns to the reader's own state, or else to the start of the step that was presented last.
    pub(crate) fn end_lecture(&mut self, playback: &mut Playback, navigation: &mut Navigation) {
        let Some(lecture) = self.presentation.lecture().cloned() else { return };
        let last_step = playback.document.study().map_or(0, |study| study.step);
        self.presentation.end();
        navigation.restore(playback, &lecture.before);
        navigation.set_earlier_states(lecture.earlier.clone());
        playback.notices_mut().clear();
        self.follow_opened(&playback.document);

        let is_from_work = lecture.from_tool == Some(Tool::Work);
        let read = playback.document.followed_lesson().filter(|_| !is_from_work);
        if let Some(step) = read.and_then(|study| lecture::continuation(study, last_step)) {
            self.turn_to(playback, navigation, step);
            playback.document_mut().change_study(&|study| study.is_skipped_to = true);
        } else {
            self.load_answered_problem(playback, navigation);
        }
    }
}
