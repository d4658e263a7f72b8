//! Next and Back, as a presenter's clicker sends them, and the ways into and out of the tour.

use dynamo_sim::Script;

use super::{Layer, Session};
use crate::document::Edit;
use crate::document::activity::Activity;
use crate::document::file::{extensible, fresh};
use crate::tour::chapter::Chapter;
use crate::trace::order::Way;

impl Session {
    /// The open chapter of the tour.
    pub fn chapter(&self) -> Option<Chapter> {
        self.document.activity.chapter()
    }

    /// Whether there is a further step. A slide deck moves on when there is none.
    pub fn has_step(&self, way: Way) -> bool {
        let (run, now) = (&self.document.run, self.playhead());
        match (&self.document.activity, way) {
            _ if self.is_open(Layer::Why) => true,
            (Activity::Lesson(_), _) if let Some(deck) = self.deck() => deck.click(way).is_some(),
            (Activity::Lesson(study), Way::Forward) => study.step < study.lesson.steps.len(),
            (Activity::Lesson(study), Way::Back) => study.step > 0,
            (Activity::Chapter(_, None), Way::Forward) => {
                self.suggestion().is_some_and(|it| !it.step.ends_chapter())
            }
            (_, Way::Forward) => run.index().steps.over(now) < run.index().steps.all().len(),
            (_, Way::Back) => now > run.start(),
        }
    }

    pub(super) fn page(&mut self, way: Way) {
        if self.turn_explanation(way) {
            return;
        }
        match &self.document.clone().activity {
            Activity::Lesson(study) => self.turn_lesson(study, way),
            Activity::Chapter(_, example) if way == Way::Forward => {
                match example.is_some() && self.has_step(way) {
                    true => self.advance(way),
                    false => self.attempt(Session::follow_suggestion),
                }
            }
            Activity::Chapter(..) if self.selection.merging.is_some() => {
                self.selection_mut().merging = None
            }
            Activity::Chapter(..) if !self.has_step(way) => self.back_to_earlier_run(),
            _ => self.advance(way),
        }
    }

    /// From the start of a run, returns to the part of the tour that led to it.
    fn back_to_earlier_run(&mut self) {
        // The way there is Undo, which would take back what the user has written.
        if self.document.identity.is_work {
            return;
        }
        let mut earlier = self.clone();
        while earlier.can_undo() && earlier.document.opened == self.document.opened {
            earlier.undo();
        }
        if earlier.chapter().is_some() && earlier.document.opened != self.document.opened {
            *self = earlier;
            self.parts.notice = None;
            let view = self.document.activity.staging().and_then(|it| it.arrangement.view);
            (self.selection_mut().view, self.selection_mut().enlarged) = (view, view.map(|_| true));
        }
    }

    /// Starts a chapter of the tour on a cluster of its own.
    pub(super) fn enter(&mut self, chapter: Chapter) {
        let script = Script {
            about: vec![format!("# {}", chapter.title())],
            ..fresh((chapter.row().setup)()).script()
        };
        self.open(extensible(script), Activity::Chapter(chapter, None));
        let selection = self.selection_mut();
        (selection.tool, selection.view) = (None, None);
        // The opening step is part of the chapter, and not something to undo.
        self.without_undo(|session| session.attempt(Session::follow_suggestion));
    }

    /// Continues the open run as a chapter.
    pub(super) fn guide(&mut self, chapter: Chapter) {
        if self.is_own() {
            self.detach();
        }
        let example = self.document.activity.example();
        self.document_mut().set_activity(Activity::Chapter(chapter, example));
    }

    pub(super) fn return_to_tour(&mut self) {
        match self.trail.tour {
            _ if self.chapter().is_some() => self.selection_mut().tool = None,
            Some(tour) => self.revisit(tour),
            None => self.enter(Chapter::Handoff),
        }
    }

    /// The run becomes the user's own, unless it is an example.
    pub(super) fn leave_tour(&mut self) {
        self.checkpoint();
        let example = self.document.activity.example().map(Activity::Example);
        self.detach();
        self.change(Edit::Adopt(example.unwrap_or(Activity::Own), self.user.opened));
        // With the chapter's title, a link to the run would open the tour again.
        if Chapter::of(self.document.tree.trunk()).is_some() {
            self.change(Edit::Replace(self.document.tree.titled(Vec::new()), self.document.place));
        }
        self.document_mut().identity_mut().is_work = self.is_own();
        self.note_own();
    }

    /// A run that the user has changed is theirs, and an older one must not take its place. An example
    /// and a run with a title remain what they are called, so free play is a way out of those.
    pub(super) fn turn_to_free_play(&mut self) {
        let document = &self.document;
        let is_plain = matches!(document.activity, Activity::Opened | Activity::Sandbox(_));
        if !(is_plain && document.identity.is_work) || document.has_own_text() {
            return self.return_to_own();
        }
        self.checkpoint();
        self.change(Edit::Adopt(Activity::Own, self.document.opened));
        // The title of a lesson would count as a text of the user's.
        self.change(Edit::Replace(self.document.tree.titled(Vec::new()), self.document.place));
        let identity = self.document_mut().identity_mut();
        identity.slide = None;
        identity.trial_of = None;
        self.note_own();
        self.selection_mut().tool = None;
    }
}
