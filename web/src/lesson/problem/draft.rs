//! The answers to a problem that are not yet submitted. The tab keeps them, for a reload or a
//! return to the problem.

use dynamo_session::course::task::Practice;
use dynamo_session::storage::workspace::Workspace;

/// What the student has selected or typed so far.
#[derive(Clone, PartialEq)]
pub(super) struct Draft {
    /// Its name in storage, which tells the problem from all others.
    name: String,
    /// One for each part. None has a line break, so each is stored as a line.
    responses: Vec<String>,
}

impl Draft {
    /// The stored draft of the problem at `step`, or else an empty one.
    pub fn load(workspace: &Workspace, practice: &Practice, step: usize) -> Draft {
        let name = format!("problem-draft.{}&step={step}", practice.fragment());
        let stored = workspace.entered(&name);
        let mut responses: Vec<String> = stored.lines().map(String::from).collect();
        let (_, problem) = &practice.problems[step];
        responses.resize(problem.parts.len(), String::new());
        Draft { name, responses }
    }

    pub fn responses(&self) -> &[String] {
        &self.responses
    }

    /// Changes the response to one part, and stores the draft.
    pub fn set(&mut self, workspace: &Workspace, part: usize, response: String) {
        self.responses[part] = response;
        workspace.keep_entered(&self.name, &self.responses.join("\n"));
    }

    /// Removes it from storage, once the results have the answer.
    pub fn forget(&self, workspace: &Workspace) {
        workspace.keep_entered(&self.name, "");
    }
}
