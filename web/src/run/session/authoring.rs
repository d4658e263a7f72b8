//! The ways between a list of steps and its lesson.

use std::rc::Rc;

use dynamo_sim::{Saved, Tree};

use super::{Action, Session, Study};
use crate::run::activity::Activity;
use crate::run::outline::Outline;
use crate::run::tool::Tool;

impl Session {
    /// The lesson that the shown run makes, as Markdown.
    pub fn markdown(&self) -> String {
        self.outline().markdown(self.document.own_run())
    }

    /// The state in which that lesson is open, as its author tries it.
    ///
    /// # Errors
    ///
    /// Why it is not ready for students, and the step that this is about.
    pub fn trial(&self) -> Result<Session, (Option<usize>, String)> {
        self.outline().obstacle(self.document.own_run()).map_or(Ok(()), Err)?;
        let text = self.markdown();
        let study = Study::custom(&text, text.parse().map_err(|it| (None, format!("{it}")))?);
        let mut next = self.clone();
        Rc::make_mut(&mut next.grades).remove(&study.id);
        next = next.reduce(Action::Study(Box::new(study), 0));
        next.author = Some(Rc::new(self.snapshot()));
        Ok(next)
    }

    /// Whether an author is trying their lesson. The results are then not stored.
    pub fn is_trial(&self) -> bool {
        self.author.is_some() && self.document.study().is_some()
    }

    pub(super) fn end_trial(&mut self) {
        if let Some(list) = self.author.take() {
            self.revisit(&list);
            self.selection_mut().tool = Some(Tool::Steps);
        }
    }

    /// The state in which a lesson file is open as a list of steps, if the list can show all of it.
    /// A list that is open is replaced.
    pub fn with_list(&self, text: &str) -> Option<Session> {
        if self.is_trial() && self.document.study()?.source() == Some(text) {
            return Some(self.reduce(Action::EndTrial));
        }
        let (mut next, script) = (self.clone(), Outline::script_of(text)?);
        let saved = Saved { tree: Tree::begin(script.clone()), ..script.into() };
        let is_own = self.is_own() && self.selection.tool == Some(Tool::Steps);
        next.open(saved, if is_own { Activity::Own } else { Activity::Opened });
        (next.notice, next.selection_mut().tool) = (None, Some(Tool::Steps));
        Some(next.reduce(Action::GoTo(self.current_step().filter(|_| is_own).unwrap_or(0))))
    }
}
