//! Opens, revises and saves documents.

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_core::Key;
use dynamo_lab::data_centres::DataCentres;
use dynamo_sim::history::link::Link;
use dynamo_sim::history::recorded::Recorded;
use dynamo_sim::history::{Bookmark, Saved};
use dynamo_sim::{Moment, Script, Setup, Time};

use super::presentation::Presentation;
use super::{Action, Jump, Parts, Pending, Session, Stored, User};
use crate::commands::what_if::WhatIf;
use crate::course::outdated;
use crate::course::study::Study;
use crate::document::activity::Activity;
use crate::document::file::{default_mode, extensible, fresh};
use crate::document::history::Trail;
use crate::document::player::Player;
use crate::document::reminders::Reminders;
use crate::document::revision::Revised;
use crate::document::{Document, Edit, Handle};
use crate::selection::Selection;
use crate::selection::topic::Topic;
use crate::tour::chapter::free_play;
use crate::tour::examples::{Example, Staging};
use crate::trace::index::key_or_first;
use crate::trace::problems;
use crate::trace::refusal::Refusal;

/// A way to another document.
#[derive(Clone, Debug)]
pub enum Navigate {
    /// Opens a run at its bookmark or at its start. The user's own run is put aside.
    Open(Box<Saved>),
    /// Opens the run of a link.
    OpenLink(Box<Link>),
    /// Replaces the open run with an edited version of it.
    Edit(Box<Saved>),
    /// Opens an example and plays it.
    PlayExample(Example),
    /// Opens a lesson at a step.
    Study(Box<Study>, usize),
    /// The same for a hit of the search, which is not yet the reader's progress.
    LookUp(Box<Study>, usize),
    /// Starts a new document with this setup.
    NewRun(Box<Setup>),
    /// Starts a new document with the default cluster.
    Reset,
    /// The same with so many nodes.
    NewCluster(u16),
    /// The same in several data centres.
    NewDataCentres(DataCentres),
    /// Turns to free play. A run that the user is playing with comes along.
    FreePlay,
    /// Returns to the run that waits in free play, as Back does.
    OwnRun,
    /// Returns to a run that was open earlier.
    Revisit(Handle),
    /// Returns from trying a lesson to its list of steps.
    EndTrial,
    /// Opens the lesson that the open list of steps makes, as its author tries it.
    Trial(Box<Study>),
    /// Starts a new document as a list of steps.
    NewLesson,
    /// Ends the open lesson, and each later one, at its first graded task.
    Preview,
}

impl Default for Session {
    /// A healthy, empty cluster.
    fn default() -> Self {
        Session::new(free_play())
    }
}

impl Session {
    /// Free play on an empty cluster with this setup.
    pub fn new(setup: Setup) -> Self {
        let Saved { tree, shown, .. } = fresh(setup);
        let selection = Selection::opening(tree.trunk(), Bookmark::default(), None);
        let document = Document::open(tree, shown, Time::ZERO, Activity::Own, 0);
        let parts = Parts {
            reminders: Reminders::default(),
            presentation: Presentation::default(),
            player: Player::at(document.run.start().into()),
            document: Rc::new(document),
            selection: Rc::new(selection),
            notice: None,
        };
        Session {
            parts,
            user: User::default(),
            trail: Trail::default(),
            adding_to: None,
            pending: Pending::default(),
        }
    }

    pub(super) fn navigate(&mut self, action: Navigate) -> Result<(), Refusal> {
        match action {
            Navigate::Open(saved) => self.show_run(*saved),
            Navigate::OpenLink(link) => {
                let Link { script, bookmark, recorded } = *link;
                self.show_run(Saved { bookmark, recorded, ..script.into() });
            }
            Navigate::Edit(saved) => self.edit(*saved),
            Navigate::PlayExample(example) => self.play_example(example)?,
            Navigate::Study(study, step) => self.open_lesson(*study, step),
            Navigate::LookUp(study, step) => {
                self.open_lesson(*study, step);
                self.document_mut().change_study(&|study| study.is_skipped_to = true);
            }
            Navigate::NewRun(setup) => self.begin(*setup),
            Navigate::Reset => self.new_cluster(free_play()),
            Navigate::NewCluster(nodes) => self.new_cluster(Setup { nodes, ..free_play() }),
            Navigate::NewDataCentres(centres) => self.new_cluster(centres.applied_to(free_play())),
            Navigate::FreePlay => self.turn_to_free_play(),
            Navigate::OwnRun => self.return_to_own(),
            Navigate::Revisit(handle) => self.revisit(handle),
            Navigate::EndTrial => self.end_trial(),
            Navigate::Trial(study) => self.begin_trial(*study),
            Navigate::NewLesson => self.begin_list(),
            Navigate::Preview => self.begin_preview(),
        }
        Ok(())
    }

    /// Opens a run, and closes a gallery that would cover it.
    fn show_run(&mut self, saved: Saved) {
        self.selection_mut().tool.take_if(|tool| tool.is_gallery());
        let activity = Activity::of(&saved);
        self.open(saved, activity);
        self.follow_arrangement(None);
    }

    /// The script of a new document.
    pub fn blank() -> Script {
        fresh(free_play()).script()
    }

    /// The state after an initial action, which cannot be undone.
    pub fn begun_by(&self, action: impl Into<Action>) -> Session {
        self.reduce(action).reduce(Stored::ForgetUndo)
    }

    /// Opens the run that was open before a reload.
    pub(super) fn resume_stored(&mut self, saved: Saved, is_own: bool) {
        let asked = self.document.clone();
        let notice = self.notice.clone();
        let is_asked_run = saved.tree.trunk() == asked.tree.trunk() && saved.shown == asked.place;
        let is_same = is_asked_run || asked.activity.chapter().is_some();
        let activity = match asked.activity {
            _ if is_own => Activity::Own,
            Activity::Example(example) => Activity::Example(example),
            _ => Activity::of(&saved),
        };
        self.open(saved, activity);
        if is_same || notice.as_ref().is_some_and(|it| it.is_error) {
            self.parts.notice = notice;
        } else {
            self.say("Your last run was restored.".to_string(), false);
        }
        // An empty cluster is nothing to go back to.
        if is_same || asked.run.get().script().lines.is_empty() {
            self.trail.history = Rc::default();
        }
    }

    /// Opens a cluster without commands. The key stays focused, so it is the next to be written.
    pub(super) fn begin(&mut self, setup: Setup) {
        let (focus, mode) = (self.selection.focus.clone(), self.mode());
        self.reset(setup);
        self.document_mut().identity_mut().is_work = true;
        self.selection_mut().focus = focus;
        self.selection_mut().show_mode(mode);
    }

    /// The key that one-click actions apply to: the focused one, or else one of the workload.
    pub(super) fn preset_key(&self) -> Option<Key> {
        key_or_first(self.selection.focus.as_ref())
    }

    /// Starts again in the same mode, and with the key that the user has typed.
    fn new_cluster(&mut self, setup: Setup) {
        let topic = self.selection.topic();
        let before = self.document.tree.clone();
        let typed_key = self.selection.typed_key.clone();
        self.reset(setup);
        if let Some(key) = typed_key {
            self.selection_mut().type_key(key);
        }
        self.show_topic(topic);
        // Otherwise the button would seem to be dead.
        if self.document.tree == before && self.notice.is_none() {
            self.say_briefly("This cluster is already new.".into());
        }
    }

    /// Starts a new document in free play, whose last run stays in Your work. On the copy of a slide
    /// it is another copy, so that the presentation can go on. A lesson without steps stays open.
    fn reset(&mut self, setup: Setup) {
        if self.is_lesson_without_steps() {
            return self.replace_setup(setup);
        }
        let slide = self.document.identity.slide.filter(|_| self.is_slide_copy());
        let activity = if slide.is_some() { Activity::Opened } else { Activity::Own };
        self.open_in_place(fresh(setup), activity);
        self.document_mut().identity_mut().slide = slide;
    }

    /// Whether an author has begun a lesson, and can still choose its cluster.
    fn is_lesson_without_steps(&self) -> bool {
        let document = &self.document;
        let is_plain = matches!(document.activity, Activity::Own | Activity::Opened);
        let is_empty =
            document.tree.trunk().lines.is_empty() && document.tree.branches().is_empty();
        let has_text = document.identity.is_work && document.has_own_text();
        is_plain && is_empty && (has_text || self.is_adding())
    }

    /// Gives the open document another cluster. Its texts stay, and "Add steps" goes on.
    fn replace_setup(&mut self, setup: Setup) {
        let identity = self.document.identity;
        let adding_to = self.adding_to;
        let script = Script { setup, ..self.document.tree.trunk().clone() };
        self.open_in_place(extensible(script), self.document.activity.clone());
        *self.document_mut().identity_mut() = identity;
        self.note_own();
        self.adding_to = adding_to;
    }

    /// Starts a new document in free play.
    pub(super) fn reset_own(&mut self) {
        self.open(fresh(free_play()), Activity::Own);
    }

    /// Opens another document. Shows a notice if the run differs from its recording.
    pub(super) fn open(&mut self, saved: Saved, activity: Activity) {
        self.user.visits += 1;
        let is_staged = activity.staging().is_some();
        self.open_in_place(saved, activity);
        // Other views stay open beside the ring. This one would hide what the run is about.
        if !is_staged && self.selection.topic() == Topic::Merkle {
            self.selection_mut().view = None;
        }
    }

    /// Changes whenever the user turns to another document, so that the request form starts afresh.
    pub fn visit(&self) -> u32 {
        self.user.visits
    }

    /// Opens a run that continues what the user is doing, so the request form keeps its fields.
    fn open_in_place(&mut self, saved: Saved, activity: Activity) {
        self.stop_adding();
        self.checkpoint();
        self.shelve();
        self.user.opened += 1;
        let Saved { tree, shown, bookmark, recorded } = saved;
        let moment = bookmark.as_ref().map(|bookmark| bookmark.moment);
        let mode = activity.chapter().map(|chapter| chapter.row().mode);
        let mut selection =
            Selection::opening(&tree.script(shown), bookmark.unwrap_or_default(), mode);
        selection.keep_panels(&self.selection);
        self.parts.selection = Rc::new(selection);
        self.set_document(
            Document::open(
                tree,
                shown,
                moment.unwrap_or_default().time,
                activity,
                self.user.opened,
            ),
            Player::default(),
        );
        self.note_own();
        self.pause_at(
            moment.filter(|moment| !self.document.run.is_unloaded(*moment)).unwrap_or_default(),
        );
        if let Some(staging) = self.document.activity.staging() {
            self.stage(staging, moment.is_some());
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

    pub(super) fn play_example(&mut self, example: Example) -> Result<(), Refusal> {
        let saved = example.script().parse::<Saved>().map_err(|it| it.to_string())?;
        self.selection_mut().tool.take_if(|tool| tool.is_gallery());
        self.open(saved, Activity::Example(example));
        self.play();
        Ok(())
    }

    /// Gives an example the comparison, the view and the start that it is about.
    fn stage(&mut self, staging: Staging, has_bookmark: bool) {
        // An edited copy may have that setting itself.
        if let Some(what_if) = staging.variant.and_then(WhatIf::named)
            && what_if.differs_from(self.document.tree.trunk())
        {
            self.change(Edit::Vary(what_if));
        }
        let selection = self.selection_mut();
        // A link's bookmark keeps its selection, whatever the mode.
        (selection.mode, selection.tool) = (staging.arrangement.mode, None);
        selection.show(staging.arrangement);
        if !has_bookmark {
            self.pause_at(Moment::at(staging.start));
        }
    }

    /// The mode in which a link to the run opens, unless it names one.
    pub(crate) fn default_mode(&self) -> Mode {
        let shared = self.with_all_clicks();
        default_mode(
            &shared.document.linked_script(shared.pictured_run()),
            self.bookmark().key.is_some(),
        )
    }

    /// What a saved file contains.
    pub fn saved(&self) -> Saved {
        let mut shared = self.with_all_clicks();
        // A file has the user's run, in which a message of the variant does not exist.
        if shared.pictured_variant().is_some() {
            shared.selection_mut().forget_messages();
        }
        shared.document.saved(shared.bookmark())
    }

    /// The text to save: that of a custom lesson, or else the script with its branches.
    pub fn text(&self) -> String {
        let lesson = self.document.custom_lesson().and_then(|study| study.text.as_deref());
        lesson.map_or_else(|| self.saved().to_string(), String::from)
    }

    /// What a link contains: only the pictured run.
    pub fn link(&self) -> Link {
        let shared = self.with_all_clicks();
        shared.document.link(shared.pictured_run(), shared.bookmark())
    }

    /// A file or a link must not reopen before the clicks that the picture has yet to reach.
    fn with_all_clicks(&self) -> Session {
        if self.player.is_lagging() { self.reduce(Jump::ToResult) } else { self.clone() }
    }

    pub(super) fn bookmark(&self) -> Bookmark {
        let moment = self.awaited().unwrap_or(self.playhead());
        self.selection.bookmark(self.document.run.get().script(), moment)
    }

    /// Replaces the script of the shown run, or all runs if it comes with branches.
    pub(super) fn edit(&mut self, saved: Saved) {
        let before = self.document.clone();
        let old = before.identity;
        let Revised { saved, activity, is_same, notice } = self.document.revised(saved);
        self.open_work(saved, activity);
        if self.document.has_same_puts(&before) {
            self.document_mut().name_versions_like(&before.labelling());
        }
        if is_same {
            self.document_mut().continue_steps_of(&before);
            let identity = self.document_mut().identity_mut();
            (identity.handle, identity.slide) = (old.handle, old.slide);
            self.note_own();
        } else {
            self.name_change("editing the script");
        }
        if let (None, Some(text)) = (&self.notice, notice) {
            self.say(text.into(), false);
        }
    }

    fn open_work(&mut self, saved: Saved, activity: Activity) {
        self.open_in_place(saved, activity.clone());
        self.change(Edit::Adopt(activity, self.user.opened));
        self.document_mut().identity_mut().is_work = true;
    }
}
