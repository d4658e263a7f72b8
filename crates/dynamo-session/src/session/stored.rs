//! Brings what is stored into the session: documents, what is kept beside them, and homework.

use std::rc::Rc;

use dynamo_sim::history::{BranchTree, Saved};

use super::{Action, Interrupts, Notice, Session};
use crate::course::results::Results;
use crate::course::study::Study;
use crate::document::Handle;
use crate::document::labels::Labelling;
use crate::document::step_ids::StepId;
use crate::document::unapplied::StepEdit;
use crate::tour::prediction::StoredGuess;
use crate::trace::refusal::Refusal;

/// A change that follows from what is stored.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "a variant explains its fields")]
pub enum Stored {
    /// Opens a stored run, which may be that of free play.
    Open { saved: Box<Saved>, is_own: bool },
    /// The same after a reload. If the URL asks for another run, Undo leads to that run.
    Resume { saved: Box<Saved>, is_own: bool },
    /// Gives an opened run the branches that the user has made of it before.
    Branches(Rc<BranchTree>),
    /// Shows the verdict on a prediction of the tour again.
    Guess(StoredGuess),
    /// Lets a stored run wait in free play.
    OwnRun(Box<Saved>),
    /// Presents a document of Your work from its start, given the action that shows it. It is not
    /// opened for editing.
    Present { id: String, show: Box<Action> },
    /// Returns from a copy for presenting, or from that of a slide, to its document.
    LeaveCopy,
    /// Closes a document that was deleted. Only Undo leads back to it.
    Deleted(Handle),
    /// Makes this state a correction of another one, which adds nothing to undo.
    InPlaceOf(Box<Session>),
    /// Makes this state the first one, so that there is nothing to undo.
    ForgetUndo,
    /// Marks the open document as the user's work.
    MarkAsWork,
    /// Marks the open lesson as the user's own.
    MarkAsAuthored,
    /// Gives a step its unapplied edit, or none.
    StepEdit(StepId, Option<StepEdit>),
    /// The same for an edit of version 0.2.6, by the index of its step.
    OldStepEdit(usize, StepEdit),
    /// Names the versions as this text says.
    Labels(String),
    /// Adds the answers that the author has yet to check.
    Reminders(String),
    /// The same from a text of version 0.2.2.
    OldReminders(String),
    /// Shows a warning again, unless there is another notice.
    Warning(Notice),
    /// Turns the open lesson to a step, possibly with other problems.
    LessonAt(Box<Study>, usize),
    /// The same for the study's own step, and without any results.
    LessonAfresh(Box<Study>),
    /// Answers the open step's prediction, and plays nothing.
    Prediction(Vec<usize>),
    /// Resumes an unfinished attempt. It is refused unless it fits the open exercise.
    Moves(String),
    /// Merges results into those of the lesson with this ID, and lets playback go on.
    EarlierResults(Rc<str>, Box<Results>),
    /// Replaces the results of a lesson. If that is open, it has to be reopened in the same action,
    /// or else a solution on screen earns its point again.
    Results { study: Box<Study>, results: Box<Results>, reopen_at: Option<usize> },
}

impl Stored {
    pub(super) fn interrupts(&self) -> Interrupts {
        match self {
            Stored::LeaveCopy
            | Stored::LessonAt(..)
            | Stored::LessonAfresh(_)
            | Stored::Moves(_)
            | Stored::Results { reopen_at: Some(_), .. } => Interrupts::Transport,
            _ => Interrupts::Nothing,
        }
    }
}

impl Session {
    pub(super) fn follow_storage(&mut self, action: Stored) -> Result<(), Refusal> {
        match action {
            Stored::Open { saved, is_own } => self.open_stored(*saved, is_own),
            Stored::Resume { saved, is_own } => self.resume_stored(*saved, is_own),
            Stored::Branches(tree) => self.document_mut().take_branches(tree),
            Stored::Guess(guess) => self.restore_guess(guess),
            Stored::OwnRun(saved) => self.shelve_as_own(*saved),
            Stored::Present { id, show } => self.present_stored(&id, *show),
            Stored::LeaveCopy if self.document.identity.is_presented => self.end_lecture(),
            Stored::LeaveCopy => self.end_interruption(),
            Stored::Deleted(handle) => self.close_deleted(handle),
            Stored::InPlaceOf(other) => self.take_place_of(&other),
            Stored::ForgetUndo => self.trail.history = Rc::default(),
            Stored::MarkAsWork => self.mark_as_work(),
            Stored::MarkAsAuthored => self.mark_as_authored(),
            Stored::StepEdit(id, edit) => self.document_mut().set_edit_of(id, edit),
            Stored::OldStepEdit(index, edit) => {
                self.document_mut().set_step_edit(index, Some(edit))
            }
            Stored::Labels(text) => {
                if let Some(labelling) = Labelling::parse(&text) {
                    self.document_mut().name_versions_like(&Rc::new(labelling));
                }
            }
            Stored::Reminders(text) => self.parts.reminders.restore(&self.parts.document, &text),
            Stored::OldReminders(text) => self.parts.reminders.import(&self.parts.document, &text),
            Stored::Warning(warning) => {
                self.parts.notice.get_or_insert(warning);
            }
            Stored::LessonAt(study, step) => self.put_lesson_at(*study, step),
            Stored::LessonAfresh(study) => {
                self.replace_results(&study, &Results::default());
                let step = study.step;
                self.put_lesson_at(*study, step);
            }
            Stored::Prediction(options) => {
                self.document_mut().change_study(&|study| study.prediction = Some(options.clone()));
            }
            Stored::Moves(text) => {
                self.resume_moves(&text).ok_or("The stored attempt does not fit this exercise.")?;
            }
            Stored::EarlierResults(id, results) => self.restore_results(id, *results),
            Stored::Results { study, results, reopen_at } => {
                self.replace_results(&study, &results);
                if let Some(step) = reopen_at {
                    self.reopen_lesson(*study, step);
                }
            }
        }
        Ok(())
    }

    /// Opens a lesson again, so that neither Undo nor a lecture leads back to its earlier state.
    fn reopen_lesson(&mut self, study: Study, step: usize) {
        self.end_lecture();
        self.open_lesson(study, step);
        self.trail.history = Rc::default();
    }

    fn replace_results(&mut self, study: &Study, results: &Results) {
        self.user.grades.change(study, &|old| old.clone_from(results));
    }
}
