//! An author's actions, and the ways between a list of steps and its lesson.

use dynamo_sim::Command;
use dynamo_sim::history::Saved;

use super::{Action, Interrupts, Navigate, Select, Session, Stored, Transport};
use crate::course::loose_notes::LooseNote;
use crate::course::outline::Outline;
use crate::course::predicted::Predicted;
use crate::course::study::Study;
use crate::document::Identity;
use crate::document::file::extensible;
use crate::document::unapplied::StepEdit;
use crate::teaching::authoring;
use crate::tool::Tool;
use crate::trace::order::Way;
use crate::trace::refusal::Refusal;
use crate::viewing::select::select;

/// An edit of the open document. A step is given by its index. An edit that `continues` the last
/// one, as the next key in a field does, is reverted by the same Undo.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "a variant explains its fields")]
pub enum Author {
    /// Gives a step other commands, unless one is rejected. Those that are missing at the end are
    /// deleted, and a step without a request can get further ones.
    Commands(usize, Vec<Command>),
    /// Gives a step this unapplied edit, or none. It adds nothing to undo.
    Type(usize, Option<StepEdit>),
    /// Lets a step trade places with its neighbour, if it can.
    Move(usize, Way),
    /// Has commands added after this step, or else at the playhead.
    AddSteps(Option<usize>),
    /// Replaces the texts, questions and arrangements of the steps.
    Outline { outline: Box<Outline>, continues: bool },
    /// Replaces the title and the description of the run.
    Title { title: String, description: String, continues: bool },
    /// Deletes a note whose step is missing.
    DeleteNote(Box<LooseNote>),
    /// Notes that the author has checked the answer of a prediction.
    ConfirmAnswer(Box<Predicted>),
    /// Opens a run as a list of steps. A list that is open is edited.
    List(Box<Saved>),
    /// Makes the lesson that was just opened a revision of this document.
    Revise(Identity),
    /// Shows the list of steps of a document that was just opened, if it has questions.
    ShowQuestions,
    /// Names the outdated steps and the unused lines of a lesson file that was just opened.
    ShowWarnings,
}

impl Author {
    /// The action that makes a change to the outline of a session.
    pub fn outline(session: &Session, change: &dyn Fn(&mut Outline), continues: bool) -> Author {
        let mut outline = Box::new(session.document.outline());
        change(&mut outline);
        Author::Outline { outline, continues }
    }

    pub(super) fn interrupts(&self) -> Interrupts {
        match self {
            // These interrupt playback themselves, once they have seen that something changes.
            Author::Commands(..) | Author::Type(..) | Author::Move(..) => Interrupts::Nothing,
            Author::Revise(_) | Author::ShowQuestions | Author::ShowWarnings => Interrupts::Nothing,
            Author::AddSteps(_)
            | Author::Outline { .. }
            | Author::Title { .. }
            | Author::DeleteNote(_)
            | Author::ConfirmAnswer(_)
            | Author::List(_) => Interrupts::Playback,
        }
    }
}

impl Session {
    pub(super) fn author(&mut self, action: Author) -> Result<(), Refusal> {
        let Session { playback, navigation, teaching, .. } = self;
        match action {
            Author::Commands(index, commands) => {
                authoring::replace_commands(playback, navigation, index, &commands)?
            }
            Author::Type(index, edit) => authoring::type_in_step(playback, navigation, index, edit),
            Author::Move(index, way) => authoring::move_step(playback, navigation, index, way),
            Author::AddSteps(after) => {
                navigation.put_lesson_aside(playback);
                playback.begin_adding(after);
            }
            Author::Outline { outline, continues } => {
                authoring::change_outline(
                    playback,
                    navigation,
                    &|old| old.clone_from(&outline),
                    continues,
                );
            }
            Author::Title { title, description, continues } => {
                authoring::set_title(playback, navigation, &title, &description, continues);
            }
            Author::DeleteNote(note) => authoring::delete_note(playback, navigation, &note),
            Author::ConfirmAnswer(checked) => {
                playback.notices_mut().clear();
                teaching.reminders_mut().forget(&playback.document, checked.outcome.question);
            }
            Author::List(saved) => authoring::open_list(playback, navigation, *saved),
            Author::Revise(identity) => *playback.document_mut().identity_mut() = identity,
            Author::ShowQuestions => {
                let is_plain = playback.overlays.tool().is_none() && !playback.document.is_lesson();
                if is_plain && playback.document.outline().has_questions() {
                    select(playback, Select::Tool(Some(Tool::Steps)));
                }
            }
            Author::ShowWarnings => authoring::show_warnings(playback),
        }
        Ok(())
    }

    /// The warnings about the open lesson file. Students get none.
    pub fn unused_lines(&self) -> Vec<String> {
        authoring::unused_lines(&self.document)
    }

    /// The predictions whose answers the author has yet to check.
    pub fn unchecked_answers(&self) -> Vec<Predicted> {
        self.teaching.reminders().unchecked(&self.document)
    }

    /// The state in which the whole document is open, if this one shows only what students get of it.
    pub fn source(&self) -> Option<Session> {
        let study = self.document.custom_lesson().filter(|_| !self.document.identity.is_work)?;
        self.with_list(study.source()?)
    }

    /// The lesson that the shown run makes, as a student begins it.
    ///
    /// # Errors
    ///
    /// Why it is not ready for students, and the step that this is about.
    pub fn study_to_try(&self) -> Result<Study, (Option<usize>, String)> {
        authoring::study_to_try(&self.document)
    }

    /// The state in which the author tries the lesson that the shown run makes.
    ///
    /// # Errors
    ///
    /// As for [`Session::study_to_try`].
    pub fn trial(&self) -> Result<Session, (Option<usize>, String)> {
        Ok(self.reduce(Navigate::Trial(Box::new(self.study_to_try()?))))
    }

    /// The step of the run's lesson that includes the selected step of the run.
    pub fn selected_section(&self) -> usize {
        self.current_step().map_or(0, |step| self.document.outline().section_of(step))
    }

    /// The state in which a lesson file is open as a list of steps, if the list can show all of it.
    /// A list that is open is edited.
    pub fn with_list(&self, text: &str) -> Option<Session> {
        if self.document.is_trial() && self.document.study()?.source() == Some(text) {
            return Some(self.reduce(Navigate::EndTrial));
        }
        let saved = extensible(Outline::script_of(text)?);
        let is_edit = authoring::has_list(self);
        let next = self.reduce(Author::List(Box::new(saved)));
        // Students may already have results for questions that were written by hand. Another layout
        // would give the lesson another hash, so such a file stays Markdown.
        if !is_edit
            && !next.document.outline().graded.is_empty()
            && next.document.markdown() != text
        {
            return None;
        }
        Some(next.reduce(Transport::GoTo(self.current_step().filter(|_| is_edit).unwrap_or(0))))
    }

    /// The state after the user has applied a lesson's Markdown. One that came from the list of steps
    /// returns there, unless the list cannot show it.
    pub fn with_markdown(&self, study: Study) -> Session {
        let text = study.text.clone().unwrap_or_default();
        let has_list = authoring::has_list(self);
        if has_list && *text == self.document.markdown() {
            return self.clone();
        } else if let Some(list) = has_list.then(|| self.with_list(&text)).flatten() {
            return list;
        }
        let is_revision = self.document.custom_lesson().is_some_and(|old| study.revises(old));
        let mut next = self.reduce(Navigate::Study(Box::new(study), 0)).reduce(Stored::MarkAsWork);
        if is_revision && self.document.identity.is_work {
            next = next.reduce(Author::Revise(self.document.identity));
        } else if has_list {
            let text = "The list of steps cannot show all of this file, so it stays Markdown. \
                To change it, choose Share, Edit lesson.";
            next = next.reduce(Action::Say(text.into()));
        }
        if next.unused_lines().is_empty() { next } else { next.reduce(Author::ShowWarnings) }
    }
}
