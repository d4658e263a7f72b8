//! Brings what is stored into the session: documents, what is kept beside them, and homework.

use std::rc::Rc;

use dynamo_sim::history::{BranchTree, Saved};

use super::{Action, Interrupts, Select, Session, Transport};
use crate::course::results::Results;
use crate::course::study::Study;
use crate::document::Handle;
use crate::document::labels::Labelling;
use crate::document::step_ids::StepId;
use crate::document::unapplied::StepEdit;
use crate::notices::Notice;
use crate::teaching::attempt;
use crate::tour::prediction::StoredGuess;
use crate::trace::refusal::Refusal;

/// A change that follows from what is stored.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "a variant explains its fields")]
pub enum Stored {
    /// Opens a stored run, which may be that of free play.
    Open { saved: Box<Saved>, is_own: bool },
    /// Opens the run that was open before a reload. If the URL asks for another run, Undo leads to that run.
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
    /// Names the versions as this text says.
    Labels(String),
    /// Adds the answers that the author has yet to check.
    Reminders(String),
    /// Shows a warning again, unless there is another notice.
    Warning(Notice),
    /// Turns the open lesson to a step, possibly with other problems.
    LessonAt(Box<Study>, usize),
    /// Turns the open lesson to the study's own step, without any results.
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
            | Stored::Results { reopen_at: Some(_), .. } => Interrupts::Playback,
            _ => Interrupts::Nothing,
        }
    }
}

impl Session {
    pub(super) fn follow_storage(&mut self, action: Stored) -> Result<(), Refusal> {
        let Session { playback, navigation, teaching, tour, form, .. } = self;
        match action {
            Stored::Open { saved, is_own } => {
                teaching.end_lecture(playback, navigation);
                navigation.open_stored(playback, *saved, is_own);
            }
            Stored::Resume { saved, is_own } => navigation.resume_stored(playback, *saved, is_own),
            Stored::Branches(tree) => playback.document_mut().take_branches(tree),
            Stored::Guess(guess) => tour.restore_guess(playback, navigation, guess),
            Stored::OwnRun(saved) => navigation.shelve_as_own(*saved),
            Stored::Present { id, show } => self.present_stored(&id, *show),
            Stored::LeaveCopy if playback.document.identity.is_presented => {
                teaching.end_lecture(playback, navigation)
            }
            Stored::LeaveCopy => teaching.end_interruption(playback, navigation),
            Stored::Deleted(handle) => navigation.close_deleted(playback, handle),
            Stored::InPlaceOf(other) => {
                playback.overlays_mut().restore_tool(other.overlays.tool());
                if let Some(page) = other.overlays.advice() {
                    playback.overlays_mut().set_advice(page.clone());
                }
                playback.change_selection(|selection| selection.client = other.selection.client);
                navigation.take_place_of(&other.navigation);
                form.clone_from(&other.form);
            }
            Stored::ForgetUndo => navigation.forget_undo(),
            Stored::MarkAsWork => playback.document_mut().identity_mut().is_work = true,
            Stored::MarkAsAuthored => playback.document_mut().identity_mut().has_source = true,
            Stored::StepEdit(id, edit) => playback.document_mut().set_edit_of(id, edit),
            Stored::Labels(text) => {
                if let Some(labelling) = Labelling::parse(&text) {
                    playback.document_mut().name_versions_like(&Rc::new(labelling));
                }
            }
            Stored::Reminders(text) => teaching.reminders_mut().restore(&playback.document, &text),
            Stored::Warning(warning) => {
                if playback.notice().is_none() {
                    playback.notices_mut().set(Some(warning));
                }
            }
            Stored::LessonAt(study, step) => {
                teaching.put_lesson_at(playback, navigation, *study, step)
            }
            Stored::LessonAfresh(study) => {
                teaching.replace_results(&study, &Results::default());
                let step = study.step;
                teaching.put_lesson_at(playback, navigation, *study, step);
            }
            Stored::Prediction(options) => {
                playback
                    .document_mut()
                    .change_study(&|study| study.prediction = Some(options.clone()));
            }
            Stored::Moves(text) => {
                attempt::resume(playback, &text)
                    .ok_or("The stored attempt does not fit this exercise.")?;
            }
            Stored::EarlierResults(id, results) => {
                teaching.restore_results(playback, navigation, id, *results)
            }
            Stored::Results { study, results, reopen_at } => {
                teaching.replace_results(&study, &results);
                if let Some(step) = reopen_at {
                    teaching.reopen_lesson(playback, navigation, *study, step);
                }
            }
        }
        Ok(())
    }

    /// Presents a document of Your work from its start, given the action that shows it.
    fn present_stored(&mut self, id: &str, show: Action) {
        let snapshot = self.reduce(Select::Tool(None)).snapshot();
        let before = (snapshot, self.navigation.earlier_states().clone());
        *self = self.reduce(show).reduce(Transport::Rewind);
        self.teaching.present_stored(&mut self.playback, &mut self.navigation, id, before);
    }

    /// The state that a reload returns to: the document, and not its copy for presenting or the
    /// unchanged copy of a slide, which would pass for the document afterwards.
    pub(crate) fn behind_copy(&self) -> Session {
        let identity = self.document.identity;
        if identity.is_presented {
            return self.reduce(Stored::LeaveCopy);
        }
        if self.is_slide_copy() && !identity.is_work {
            let behind = self.reduce(Stored::LeaveCopy);
            // Only its address opens a built-in lesson, and the copy has another one.
            let is_built_in = behind.document.study().is_some_and(|study| study.text.is_none());
            if !is_built_in {
                return behind;
            }
        }
        self.clone()
    }

    /// The answers that the author has yet to check, as they are stored.
    pub(crate) fn stored_reminders(&self) -> String {
        self.teaching.reminders().text(&self.document)
    }

    /// The reader's last prediction in the tour, unless the run has changed since it was judged.
    pub(crate) fn stored_guess(&self) -> Option<StoredGuess> {
        self.tour.stored_guess(&self.playback, &self.navigation)
    }
}
