//! An author's actions, and the ways between a list of steps and its lesson.

use dynamo_sim::Command;
use dynamo_sim::history::Saved;

use super::{Action, Interrupts, Navigate, Select, Session, Stored, Transport};
use crate::course::loose_notes::LooseNote;
use crate::course::outdated;
use crate::course::outline::Outline;
use crate::course::predicted::Predicted;
use crate::course::study::Study;
use crate::document::Identity;
use crate::document::activity::Activity;
use crate::document::file::extensible;
use crate::document::unapplied::StepEdit;
use crate::tool::Tool;
use crate::trace::order::Way;
use crate::trace::refusal::Refusal;
use crate::words;

/// A notice has room for so many warnings.
const MOST_WARNINGS: usize = 2;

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
    /// Replaces the texts, questions and looks of the steps.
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
        let mut outline = Box::new(session.outline());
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
            | Author::List(_) => Interrupts::Transport,
        }
    }
}

impl Session {
    pub(super) fn author(&mut self, action: Author) -> Result<(), Refusal> {
        match action {
            Author::Commands(index, commands) => self.replace_commands(index, &commands)?,
            Author::Type(index, edit) => self.type_in_step(index, edit),
            Author::Move(index, way) => self.move_step(index, way),
            Author::AddSteps(after) => self.begin_adding(after),
            Author::Outline { outline, continues } => {
                self.change_outline(&|old| old.clone_from(&outline), continues);
            }
            Author::Title { title, description, continues } => {
                self.set_title(&title, &description, continues);
            }
            Author::DeleteNote(note) => self.delete_note(&note),
            Author::ConfirmAnswer(checked) => self.confirm_answer(&checked),
            Author::List(saved) => self.open_list(*saved),
            Author::Revise(identity) => *self.document_mut().identity_mut() = identity,
            Author::ShowQuestions => self.show_questions(),
            Author::ShowWarnings => self.show_warnings(),
        }
        Ok(())
    }

    /// Starts a new document as a list of steps.
    pub(super) fn begin_list(&mut self) {
        self.reset_own();
        self.select(Select::Tool(Some(Tool::Steps)));
    }

    /// Whether the list of steps is open, and edits the document itself.
    fn has_list(&self) -> bool {
        self.selection.tool == Some(Tool::Steps) && !self.document.is_lesson()
    }

    fn open_list(&mut self, saved: Saved) {
        if self.has_list() {
            let old = self.outline();
            self.edit(saved);
            self.change_outline(&|new| new.keep_unused(&old), true);
        } else {
            self.open(saved, Activity::Opened);
        }
        self.parts.notice.take_if(|it| it.is_error);
        self.selection_mut().open_tool(Tool::Steps);
    }

    fn show_questions(&mut self) {
        let is_list = self.selection.tool.is_none()
            && !self.document.is_lesson()
            && self.outline().has_questions();
        if is_list {
            self.select(Select::Tool(Some(Tool::Steps)));
        }
    }

    fn show_warnings(&mut self) {
        let Some(text) = self.document.custom_lesson().and_then(Study::source) else { return };
        let mut parts = Vec::from_iter(outdated::of_markdown(text));
        self.mark_as_authored();
        let unused = self.unused_lines();
        parts.extend(unused.iter().take(MOST_WARNINGS).cloned());
        if unused.len() > MOST_WARNINGS {
            parts.push(format!("Share lists all {} warnings.", unused.len()));
        }
        if !parts.is_empty() {
            self.say(parts.join(" "), !unused.is_empty());
        }
    }

    /// The warnings about the open lesson file. Students get none.
    pub fn unused_lines(&self) -> Vec<String> {
        let identity = self.document.identity;
        let text = self.document.study().and_then(|study| study.text.as_deref());
        text.filter(|_| identity.is_work || identity.has_source)
            .map(words::unused_lines)
            .unwrap_or_default()
    }

    /// The state in which the whole document is open, if this one shows only what students get of it.
    pub fn source(&self) -> Option<Session> {
        let study = self.document.custom_lesson().filter(|_| !self.document.identity.is_work)?;
        self.with_list(study.source()?)
    }

    /// The lesson that the shown run makes, as Markdown.
    pub fn markdown(&self) -> String {
        self.outline().markdown(&self.document.run)
    }

    /// That lesson, as a student begins it.
    ///
    /// # Errors
    ///
    /// Why it is not ready for students, and the step that this is about.
    pub fn study_to_try(&self) -> Result<Study, (Option<usize>, String)> {
        self.outline().obstacle(&self.document.run).map_or(Ok(()), Err)?;
        let text = self.markdown();
        Ok(Study::custom(&text, text.parse().map_err(|it| (None, format!("{it}")))?))
    }

    /// Looks ahead to that lesson, as its author tries it.
    ///
    /// # Errors
    ///
    /// As for [`Session::study_to_try`].
    pub fn trial(&self) -> Result<Session, (Option<usize>, String)> {
        Ok(self.reduce(Navigate::Trial(Box::new(self.study_to_try()?))))
    }

    pub(super) fn begin_trial(&mut self, study: Study) {
        let list = self.handle();
        self.user.grades.forget(&study);
        self.open_lesson(study, 0);
        self.document_mut().identity_mut().trial_of = Some(list);
    }

    /// The step of that lesson that includes the selected step of the run.
    pub fn selected_section(&self) -> usize {
        self.current_step().map_or(0, |step| self.outline().section_of(step))
    }

    /// Whether an author is trying their lesson. The results are then not stored.
    pub fn is_trial(&self) -> bool {
        self.document.identity.trial_of.is_some() && self.document.study().is_some()
    }

    pub(super) fn end_trial(&mut self) {
        if let Some(list) = self.document.identity.trial_of {
            self.revisit(list);
            self.selection_mut().open_tool(Tool::Steps);
        }
    }

    /// The state in which a lesson file is open as a list of steps, if the list can show all of it.
    /// A list that is open is edited.
    pub fn with_list(&self, text: &str) -> Option<Session> {
        if self.is_trial() && self.document.study()?.source() == Some(text) {
            return Some(self.reduce(Navigate::EndTrial));
        }
        let saved = extensible(Outline::script_of(text)?);
        let is_edit = self.has_list();
        let next = self.reduce(Author::List(Box::new(saved)));
        // Students may already have results for questions that were written by hand. Another layout
        // would give the lesson another hash, so such a file stays Markdown.
        if !is_edit && !next.outline().graded.is_empty() && next.markdown() != text {
            return None;
        }
        Some(next.reduce(Transport::GoTo(self.current_step().filter(|_| is_edit).unwrap_or(0))))
    }

    /// The state after the user has applied a lesson's Markdown. One that came from the list of steps
    /// returns there, unless the list cannot show it.
    pub fn with_markdown(&self, study: Study) -> Session {
        let text = study.text.clone().unwrap_or_default();
        let has_list = self.has_list();
        if has_list && *text == self.markdown() {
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
