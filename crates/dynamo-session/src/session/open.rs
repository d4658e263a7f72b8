//! Opens, revises and saves documents.

use std::rc::Rc;

use dynamo_core::Key;
use dynamo_sim::link::Link;
use dynamo_sim::recorded::Recorded;
use dynamo_sim::{Bookmark, Moment, Saved, Script, Setup};
use dynamo_words as say;

use super::{Action, Session};
use crate::course::gradebook::Gradebook;
use crate::course::outdated;
use crate::document::activity::Activity;
use crate::document::file::{default_mode, fresh};
use crate::document::history::Shelf;
use crate::document::player::Player;
use crate::document::revision::Revised;
use crate::document::{Document, Edit};
use crate::selection::{Mode, Selection};
use crate::tour::chapter::free_play;
use crate::tour::famous::{Famous, Staging};
use crate::trace::index::FIRST_WORKLOAD_KEY;
use crate::trace::problems;

impl Default for Session {
    /// A healthy, empty cluster.
    fn default() -> Self {
        Session::of(fresh(free_play()), Activity::Own, 0)
    }
}

impl Session {
    fn of(saved: Saved, activity: Activity, opened: u32) -> Self {
        let Saved { tree, shown: place, bookmark, .. } = saved;
        let (bookmark, mode) =
            (bookmark.unwrap_or_default(), activity.chapter().map(|it| it.row().mode));
        let (document, moment) = (Document::open(tree, place, activity, opened), bookmark.moment);
        let selection = Selection::opening(document.run.get().script(), bookmark, mode);
        let mut session = Session {
            document: Rc::new(document),
            player: Player::default(),
            selection: Rc::new(selection),
            notice: None,
            notices: 0,
            loading: None,
            history: Rc::default(),
            shelf: Shelf::default(),
            own: opened,
            tour: None,
            asked: None,
            guess: None,
            opened,
            grades: Gradebook::default(),
            answered: Rc::default(),
            lecture: None,
            interrupted: None,
        };
        session.pause_at(if session.is_unloaded(moment) { Moment::default() } else { moment });
        session
    }

    /// The script of a new document.
    pub fn blank() -> Script {
        fresh(free_play()).script()
    }

    /// The state after an initial action, which cannot be undone.
    pub fn begun_by(&self, action: Action) -> Session {
        Session { history: Rc::default(), ..self.reduce(action) }
    }

    /// The state after a reload. If the URL asks for another run than the saved one, undo leads to
    /// that run.
    pub fn resumed(&self, saved: Saved, is_own: bool) -> Session {
        let is_same = saved.tree == *self.document.tree && saved.shown == self.document.place;
        let mut next = self.clone();
        let activity = match self.document.activity {
            _ if is_own => Activity::Own,
            Activity::Example(example) => Activity::Example(example),
            _ => Activity::of(&saved),
        };
        next.open(saved, activity);
        let is_same = is_same || self.document.activity.chapter().is_some();
        if is_same || self.notice.as_ref().is_some_and(|it| it.is_error) {
            next.notice = self.notice.clone();
        } else {
            next.say(say::page::RESUMED.to_string(), false);
        }
        // An empty cluster is nothing to go back to.
        if is_same || self.document.run.get().script().lines.is_empty() {
            next.history = Rc::default();
        }
        next
    }

    /// Opens a cluster without commands. The key stays focused, so it is the next to be written.
    pub(super) fn begin(&mut self, setup: Setup) {
        let (focus, mode) = (self.selection.focus.clone(), self.mode());
        self.open_as_new(fresh(setup));
        self.selection_mut().focus = focus;
        self.selection_mut().show_mode(mode);
    }

    /// The key that one-click actions apply to: the focused one, or else one of the workload.
    pub(super) fn preset_key(&self) -> Option<Key> {
        self.selection.focus.clone().or_else(|| Key::new(FIRST_WORKLOAD_KEY).ok())
    }

    /// Starts a new document. Free play turns to it only if free play is open, or empty.
    pub(super) fn reset(&mut self) {
        if !self.has_run_aside() {
            return self.reset_own();
        }
        self.open(fresh(free_play()), Activity::Opened);
        self.say("This is a new cluster. Your own run is still in Free play.".into(), false);
    }

    /// Starts a new document in free play.
    pub(super) fn reset_own(&mut self) {
        self.open(fresh(free_play()), Activity::Own);
    }

    /// Opens another document. Shows a notice if the run differs from its recording.
    pub(super) fn open(&mut self, saved: Saved, activity: Activity) {
        let (recorded, has_bookmark) = (saved.recorded.clone(), saved.bookmark.is_some());
        let moment = saved.bookmark.as_ref().map(|it| it.moment);
        let mut next = Session::of(saved, activity, self.opened + 1);
        self.checkpoint();
        self.shelve();
        next.shelf = self.shelf.clone();
        next.answered = self.answered.clone();
        next.interrupted = self.interrupted.clone();
        next.follow_interruption();
        if !next.is_own() {
            next.own = self.own;
        }
        next.player.keep_habits(&self.player);
        next.selection_mut().keep_panels(&self.selection);
        let (history, grades) = (self.history.clone(), self.grades.clone());
        *self = Session { history, grades, tour: self.tour, notices: self.notices, ..next };
        if let Some(staging) = self.document.activity.staging() {
            self.stage(staging, has_bookmark);
        }
        match self.document.run.is_partial() {
            true => self.begin_loading(moment, recorded),
            false => self.report_problems(recorded.as_ref()),
        }
    }

    /// Says if a run was cut short, differs from its recording, or has lines that do nothing.
    pub(super) fn report_problems(&mut self, recorded: Option<&Recorded>) {
        if let Some((text, is_error)) = problems::on_opening(&self.document.run, recorded) {
            let is_changed_lesson = !is_error && self.outline().has_questions();
            let steps = is_changed_lesson.then(|| outdated::of_steps(&self.document.run));
            self.say(steps.flatten().unwrap_or(text), is_error);
        }
    }

    pub(super) fn play_example(&mut self, example: Famous) -> Result<(), String> {
        let saved = example.script().parse::<Saved>().map_err(|it| it.to_string())?;
        self.selection_mut().tool.take_if(|tool| tool.is_gallery());
        self.open(saved, Activity::Example(example));
        self.toggle();
        Ok(())
    }

    /// Gives an example the comparison, the view and the start that it is about.
    fn stage(&mut self, staging: Staging, has_bookmark: bool) {
        staging.variant.into_iter().for_each(|it| self.change(Edit::Vary(it)));
        let selection = self.selection_mut();
        // A link's bookmark keeps its selection, whatever the mode.
        (selection.mode, selection.tool) = (staging.look.mode, None);
        selection.show(staging.look);
        if !has_bookmark {
            self.pause_at(Moment::at(staging.start));
        }
    }

    /// The mode in which a link to the run opens, unless it names one.
    pub fn default_mode(&self) -> Mode {
        default_mode(&self.link().script, self.bookmark().key.is_some())
    }

    /// What a saved file contains.
    pub fn saved(&self) -> Saved {
        self.document.saved(self.bookmark())
    }

    /// The text to save: that of a custom lesson, or else the script with its branches.
    pub fn text(&self) -> String {
        let lesson = self.document.custom_lesson().and_then(|study| study.text.as_deref());
        lesson.map_or_else(|| self.saved().to_string(), String::from)
    }

    /// What a link contains: only the shown run.
    pub fn link(&self) -> Link {
        self.document.link(self.bookmark())
    }

    pub(super) fn bookmark(&self) -> Bookmark {
        let moment = self.awaited().unwrap_or(self.playhead());
        self.selection.bookmark(self.document.run.get().script(), moment)
    }

    /// Replaces the script of the shown run, or all runs if it comes with branches.
    pub(super) fn edit(&mut self, saved: Saved) {
        let handle = self.handle();
        let Revised { saved, activity, is_same, notice } = self.document.revised(saved);
        self.open_work(saved, activity);
        if is_same {
            self.document_mut().identity_mut().handle = handle;
            self.note_own();
        }
        if let (None, Some(text)) = (&self.notice, notice) {
            self.say(text.into(), false);
        }
    }

    /// Starts a new document with a run that the user has made.
    pub(super) fn open_as_new(&mut self, saved: Saved) {
        self.open_work(saved, if self.is_own() { Activity::Own } else { Activity::Opened });
    }

    fn open_work(&mut self, saved: Saved, activity: Activity) {
        self.open(saved, activity.clone());
        self.change(Edit::Adopt(activity, self.opened));
        self.document_mut().identity_mut().is_work = true;
    }
}
