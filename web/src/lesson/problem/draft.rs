//! The answers to a problem that are not yet submitted. The attempt keeps them.

use dynamo_session::course::task::Practice;
use dynamo_session::storage::homework::{Homework, Note};
use dynamo_session::store::Remark;

use crate::state::store::Dispatch;

/// What the student has selected or typed so far.
#[derive(Clone, PartialEq)]
pub(super) struct Draft {
    task: usize,
    /// One for each part. None has a line break, so each is stored as a line.
    responses: Vec<String>,
}

impl Draft {
    /// The stored draft of the problem at `step`, or else an empty one.
    pub(crate) fn load(homework: &Homework, practice: &Practice, step: usize) -> Draft {
        let task = step + 1;
        let stored = homework.note(Note::Problem, task);
        let mut responses: Vec<String> = stored.lines().map(String::from).collect();
        let (_, problem) = &practice.problems[step];
        responses.resize(problem.parts.len(), String::new());
        Draft { task, responses }
    }

    pub(crate) fn responses(&self) -> &[String] {
        &self.responses
    }

    /// Changes the response to one part, and stores the draft.
    pub(crate) fn set(&mut self, dispatch: &Dispatch, part: usize, response: String) {
        self.responses[part] = response;
        dispatch.send(Remark::Entered(Note::Problem, self.task, self.responses.join("\n")));
    }

    /// Removes it from storage, once the results have the answer.
    pub(crate) fn forget(&self, dispatch: &Dispatch) {
        dispatch.send(Remark::Entered(Note::Problem, self.task, String::new()));
    }
}
