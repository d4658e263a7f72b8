//! The state of the page: a document, its player and a selection. `session/action.rs` lists the
//! actions, and each other file in `session/` routes one group of them to those parts.

mod action;
mod activity;
mod answers;
mod authoring;
mod branches;
mod commands;
mod edit;
mod history;
mod interruption;
mod lecture;
mod lesson;
mod loading;
mod merge;
mod open;
mod plans;
mod playback;
mod tour;
mod why;

use std::rc::Rc;

use dynamo_sim::{EventId, Moment, View};

use crate::course::gradebook::Gradebook;
use crate::document::history::{History, Shelf};
use crate::document::player::Player;
use crate::document::{Document, Edit, Handle};
use crate::selection::{Mode, Selection};
use crate::tour::prediction::Guess;
use crate::trace::problems;
pub use action::Action;
pub use interruption::{Interruption, Origin};
pub use merge::Merge;

/// The state of the page. Successive states share the parts that an action leaves unchanged, so a
/// frame of playback copies neither the document nor the undo history.
#[derive(Clone, Debug, PartialEq)]
pub struct Session {
    /// What is open.
    pub document: Rc<Document>,
    /// The simulation time that is shown.
    pub player: Player,
    /// What the user is looking at.
    pub selection: Rc<Selection>,
    /// The last notice.
    pub notice: Option<Notice>,
    notices: u32,
    loading: Option<Rc<loading::Loading>>,
    history: Rc<History>,
    shelf: Shelf,
    /// The document of free play.
    own: Handle,
    /// The chapter of the tour that was left last.
    tour: Option<Handle>,
    /// The question that the playing step of the tour answers.
    asked: Option<&'static str>,
    /// The reader's answer before the last step of the tour.
    guess: Option<Rc<Guess>>,
    /// The number of runs that have been opened.
    opened: u32,
    grades: Gradebook,
    answered: Rc<Vec<answers::Answered>>,
    lecture: Option<Rc<lecture::Lecture>>,
    /// The slide that the lecturer has left, and can return to.
    interrupted: Option<Rc<Session>>,
}

/// A short message to the user.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Tells apart two notices with the same text.
    pub number: u32,
    /// Whether it reports a failure.
    pub is_error: bool,
    /// The text.
    pub text: String,
    /// The progress, if the notice is about work that dismissing it stops.
    pub percent: Option<u64>,
}

impl Session {
    /// The state after an action.
    pub fn reduce(&self, action: Action) -> Session {
        let mut next = self.clone();
        if !matches!(action, Action::SearchOn | Action::LoadOn | Action::Quiet(_)) {
            next.player.set_search(None);
        }
        if !matches!(action, Action::Tick(_) | Action::Still | Action::Quiet(_) | Action::Pick(_)) {
            next.asked = None;
        }
        let is_command = matches!(
            action,
            Action::Do(_)
                | Action::Request(_)
                | Action::Preset(_)
                | Action::Act(_)
                | Action::Merge(Merge::Create(_) | Merge::Put)
        );
        let has_time = is_command || matches!(action, Action::AddKeys(_) | Action::Tokens(_));
        if has_time && self.awaited().is_some() {
            return self.with_waiting(action);
        }
        next.guess.take_if(|_| is_command);
        if is_command || matches!(action, Action::Read(_)) {
            next.take_up_step();
        }
        let has_rewound = is_command && next.rewind_exercise();
        let opens = matches!(action, Action::Open(_) | Action::OpenLink(_));
        let is_presented =
            self.is_lecture() && !matches!(action, Action::Present(_) | Action::LeaveSlide);
        let again = is_presented.then(|| action.clone());
        next.apply(action);
        let was_moving = self.player.is_playing() && self.player.stop().is_some();
        if has_time && was_moving && !next.document.run.is_same_run(&self.document.run) {
            next.player.hurry();
        }
        // The lesson is put aside as its reader has left it, without the presented solution.
        if let Some(action) = again.filter(|_| next.has_left_lecture(self)) {
            return self.reduce(Action::Present(None)).reduce(action);
        }
        if opens {
            next.follow_look(None);
        } else if next.document.run.is_same_run(&self.document.run)
            && next.current_step() != self.current_step()
            && self.selection.why.is_none()
        {
            next.follow_look(self.step_look());
        }
        if has_rewound && next.notice.is_none() {
            next.say(dynamo_words::exercise::REWOUND.into(), false);
        }
        next.separate_lesson(self);
        next.follow_answers(self);
        next.sync_comparison();
        next.follow_lesson();
        next.follow_loading(self);
        let was_at_limit = self.is_at_limit() && self.document.run == next.document.run;
        if next.is_at_limit() && !was_at_limit {
            next.say(problems::run_ends(&next.document.run), true);
        }
        next
    }

    /// The mode of the stage.
    pub fn mode(&self) -> Mode {
        self.selection.mode
    }

    /// The current moment.
    pub fn playhead(&self) -> Moment {
        self.player.playhead()
    }

    /// Whether traffic without a set end is running.
    pub fn is_live(&self) -> bool {
        self.player.is_live(&self.document.run)
    }

    /// Whether a workload plays too quickly for single requests to be followed.
    pub fn is_fast(&self) -> bool {
        let is_loaded = || self.document.run.index().loads.at(self.playhead()).is_some();
        self.player.is_playing() && self.player.rate().is_fast() && is_loaded()
    }

    /// The record whose caption is shown in place of the newest one: the one that is being read
    /// during playback, or else the event that a step of the lesson or of the run has led to.
    pub fn caption(&self) -> Option<EventId> {
        let (document, now) = (&self.document, self.playhead());
        if self.player.is_playing() {
            return self.player.caption();
        }
        let of_lesson = document.lesson().and_then(|it| it.event(now));
        of_lesson.or_else(|| document.run.index().steps.paused(now))
    }

    /// The state of the cluster at the current moment.
    fn view(&self) -> View {
        self.document.run.get().view_at(self.playhead())
    }

    /// Applies an edit that is not expected to fail.
    fn change(&mut self, edit: Edit) {
        if matches!(edit, Edit::Annotate(_)) {
            self.leave_text();
        }
        if let Err(why) = self.rewrite(|it| it.apply(edit)) {
            self.say(why, true);
        }
    }

    /// Changes the document in a way that may replace its run. Event IDs are valid in one run only.
    fn rewrite<T>(&mut self, change: impl FnOnce(&mut Document) -> T) -> T {
        let old = self.document.run.clone();
        let result = change(self.document_mut());
        if !self.document.run.is_same_run(&old) {
            self.selection_mut().forget_events();
        }
        result
    }

    fn document_mut(&mut self) -> &mut Document {
        Rc::make_mut(&mut self.document)
    }

    fn selection_mut(&mut self) -> &mut Selection {
        Rc::make_mut(&mut self.selection)
    }

    pub(super) fn say(&mut self, text: String, is_error: bool) {
        self.notices += 1;
        self.notice = Some(Notice { number: self.notices, is_error, text, percent: None });
    }
}
