//! Warnings about what an author has typed, and others will not get.

use dynamo_session::course::outline::{StepQuestion, StepRole};
use dynamo_session::session::{Navigate, Session};
use dynamo_session::storage::workspace::Workspace;

const DRAFT: &str = "Your draft in the text editor is not applied, so it is not shared. \
    Open it under Tools, Your work.";

/// One for a draft, for each unapplied edit, and for each question that has lost its step.
pub(crate) fn warnings(session: &Session, workspace: &Workspace) -> Vec<String> {
    let mut all = Vec::from_iter(workspace.has_draft_for(session).then(|| DRAFT.into()));
    // A lesson that its author is trying was made from their steps.
    let source = session.document.is_trial().then(|| session.reduce(Navigate::EndTrial));
    let session = source.as_ref().unwrap_or(session);
    let document = &session.document;
    for (index, step) in document.run.index().steps.all().iter().enumerate() {
        if document.step_edit(index).is_some() {
            all.push(unapplied(index + 1, &step.name(&document.run.get())));
        }
    }
    // The run of a lesson lacks the steps that its reader has yet to take.
    if document.study().is_none() {
        all.extend(session.document.outline().dropped_questions(&document.run).iter().map(dropped));
    }
    all
}

fn unapplied(number: usize, label: &str) -> String {
    format!(
        "Your edit of step {number}, “{label}”, is not applied, so it is not shared. \
        Apply or discard it under Edit steps."
    )
}

fn dropped(question: &StepQuestion) -> String {
    let kind = if question.role == StepRole::Exercise { "exercise" } else { "prediction" };
    let name = match question.prompt.as_str() {
        "" => format!("An unfinished {kind}"),
        prompt => format!("The {kind} “{prompt}”"),
    };
    format!(
        "{name} is not in the lesson, because its step no longer happens. Undo or reverse the edit that removed it."
    )
}
