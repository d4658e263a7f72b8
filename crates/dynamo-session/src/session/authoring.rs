//! The ways between a list of steps and its lesson.

use super::{Navigate, Playback, Select, Session};
use crate::course::outdated;
use crate::course::outline::Outline;
use crate::course::study::Study;
use crate::document::activity::Activity;
use crate::document::file::extensible;
use crate::selection::tool::Tool;
use crate::words;

/// A notice has room for so many warnings.
const MOST_WARNINGS: usize = 2;

impl Session {
    /// The state in which a new document is open as a list of steps.
    pub fn with_new_lesson(&self) -> Session {
        self.changed(Session::reset_own).reduce(Select::Tool(Some(Tool::Steps)))
    }

    /// The state in which a document that was just opened shows its list of steps, if it has questions.
    pub fn with_questions_shown(self) -> Session {
        let is_list = self.selection.tool.is_none()
            && !self.document.is_lesson()
            && self.outline().has_questions();
        if is_list { self.reduce(Select::Tool(Some(Tool::Steps))) } else { self }
    }

    /// The state in which the author of a lesson file that was just opened is told of its outdated
    /// steps and unused lines.
    pub(crate) fn with_author_warned(mut self) -> Session {
        let Some(text) = self.document.custom_lesson().and_then(Study::source) else { return self };
        let mut parts = Vec::from_iter(outdated::of_markdown(text));
        self.document_mut().identity_mut().has_source = true;
        let unused = self.unused_lines();
        parts.extend(unused.iter().take(MOST_WARNINGS).cloned());
        if unused.len() > MOST_WARNINGS {
            parts.push(format!("Share lists all {} warnings.", unused.len()));
        }
        if !parts.is_empty() {
            self.say(parts.join(" "), !unused.is_empty());
        }
        self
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

    /// The state in which that lesson is open, as its author tries it.
    ///
    /// # Errors
    ///
    /// Why it is not ready for students, and the step that this is about.
    pub fn trial(&self) -> Result<Session, (Option<usize>, String)> {
        self.outline().obstacle(&self.document.run).map_or(Ok(()), Err)?;
        let text = self.markdown();
        let study = Study::custom(&text, text.parse().map_err(|it| (None, format!("{it}")))?);
        let mut next = self.clone();
        next.user.grades.forget(&study);
        next = next.reduce(Navigate::Study(Box::new(study), 0));
        next.document_mut().identity_mut().trial_of = Some(self.handle());
        Ok(next)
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
        let is_edit = self.selection.tool == Some(Tool::Steps) && !self.document.is_lesson();
        let next = self.changed(|next| {
            if is_edit {
                next.edit(saved);
                next.change_outline(&|new| new.keep_unused(&self.outline()), true);
            } else {
                next.open(saved, Activity::Opened);
            }
            next.notice.take_if(|it| it.is_error);
            next.selection_mut().open_tool(Tool::Steps);
        });
        // Students may already have results for questions that were written by hand. Another layout
        // would give the lesson another hash, so such a file stays Markdown.
        if !is_edit && !next.outline().graded.is_empty() && next.markdown() != text {
            return None;
        }
        Some(next.reduce(Playback::GoTo(self.current_step().filter(|_| is_edit).unwrap_or(0))))
    }

    /// The state after the user has applied a lesson's Markdown. One that came from the list of steps
    /// returns there, unless the list cannot show it.
    pub fn with_markdown(&self, study: Study) -> Session {
        let text = study.text.clone().unwrap_or_default();
        let has_list = self.selection.tool == Some(Tool::Steps) && !self.document.is_lesson();
        if has_list && *text == self.markdown() {
            return self.clone();
        } else if let Some(list) = has_list.then(|| self.with_list(&text)).flatten() {
            return list;
        }
        let is_revision = self.document.custom_lesson().is_some_and(|old| study.revises(old));
        let mut next = self.reduce(Navigate::Study(Box::new(study), 0)).into_work();
        if is_revision && self.document.identity.is_work {
            *next.document_mut().identity_mut() = self.document.identity;
        } else if has_list {
            let text = "The list of steps cannot show all of this file, so it stays Markdown. \
                To change it, choose Share, Edit lesson.";
            next.say(text.into(), false);
        }
        if next.unused_lines().is_empty() { next } else { next.with_author_warned() }
    }
}
