//! What Share gives away: the shown run, or the lesson that it is or makes.

use std::rc::Rc;

use dynamo_analysis::overview::Tab;
use dynamo_session::address;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::document::activity::Activity;
use dynamo_session::session::{Action, Session};

use crate::adapters::embed_code::Embedding;

/// What is shared.
pub(crate) struct Subject {
    /// The state that a link opens. For a run with questions, that is its lesson.
    pub session: Rc<Session>,
    /// Why the lesson cannot be published.
    pub obstacle: Option<String>,
    /// The part of its link after the `#`, or why it has none.
    pub fragment: Result<String, String>,
    /// Its embed, or why it has none.
    pub embedding: Result<Embedding, String>,
}

/// The title and the Markdown of a lesson.
pub(crate) struct LessonFile<'a> {
    pub title: &'a str,
    pub source: &'a str,
}

impl Subject {
    /// What is shared of a session that has this view beside its ring.
    pub(crate) fn new(session: &Rc<Session>, view: Tab) -> Subject {
        let (session, obstacle) = shared(session);
        // While a lesson's text is put aside, the link is that of its run.
        let is_run = matches!(session.document.activity, Activity::Sandbox(_));
        let refusal = if is_run { None } else { obstacle.clone() };
        Subject {
            fragment: refusal.clone().map_or_else(|| address::fragment(&session), Err),
            embedding: refusal.map_or_else(|| Embedding::of(&session, view), Err),
            session,
            obstacle,
        }
    }

    /// The file of the open lesson, even if its text is put aside.
    pub(crate) fn lesson_file(&self) -> Option<LessonFile<'_>> {
        let study = self.session.document.study()?;
        Some(LessonFile { title: &study.lesson.title, source: study.source()? })
    }

    /// Whether the link opens that lesson, and not a run.
    pub(crate) fn is_lesson(&self) -> bool {
        self.lesson_file().is_some() && self.session.document.shared_lesson().is_some()
    }

    /// The lesson that the link opens, if it has graded tasks.
    pub(crate) fn graded_lesson(&self) -> Option<&Study> {
        self.session.document.study().filter(|study| self.is_lesson() && !study.tasks.is_empty())
    }

    /// Whether it has a text that does not come from the playground.
    pub(crate) fn is_authored(&self) -> bool {
        self.session.document.custom_lesson().is_some() || self.session.document.has_own_text()
    }
}

/// What is shared, and why that cannot be published. A run with questions is shared as its lesson.
fn shared(session: &Rc<Session>) -> (Rc<Session>, Option<String>) {
    if let Some(study) = session.document.study() {
        let unsolved = study.text.as_deref().and_then(dynamo_lessons::unsolved);
        return (
            session.clone(),
            unsolved.map(|problem| format!("Edit the lesson before you publish it: {problem}")),
        );
    }
    match session.document.outline().has_questions().then(|| session.trial()) {
        Some(Ok(lesson)) => {
            let selected = Reader::Turns(session.selected_section());
            (Rc::new(lesson.reduce(Action::Read(selected))), None)
        }
        Some(Err((_, why))) => (session.clone(), Some(format!("This lesson is not ready. {why}"))),
        None => (session.clone(), None),
    }
}
