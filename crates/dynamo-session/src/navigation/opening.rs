//! Opens a run, an edited script or a new cluster.

use dynamo_sim::history::Saved;
use dynamo_sim::{Moment, Script, Setup};

use super::Navigation;
use crate::commands::what_if::WhatIf;
use crate::document::activity::Activity;
use crate::document::file::{extensible, fresh};
use crate::document::revision::Revised;
use crate::document::{Document, Edit, Handle};
use crate::playback::{Playback, Player};
use crate::selection::Selection;
use crate::selection::topic::Topic;
use crate::tour::chapter::free_play;
use crate::tour::examples::{Example, Staging};
use crate::trace::refusal::Refusal;
use crate::viewing::select::show_topic;

impl Navigation {
    /// Opens another document. Shows a notice if the run differs from its recording.
    pub(crate) fn open(&mut self, playback: &mut Playback, saved: Saved, activity: Activity) {
        self.visits += 1;
        let is_staged = activity.staging().is_some();
        self.open_in_place(playback, saved, activity);
        playback.change_selection(|selection| selection.client = None);
        // Other views stay open beside the ring. This one would hide what the run is about.
        if !is_staged && playback.selection.topic() == Topic::Merkle {
            playback.change_selection(|selection| selection.view = None);
        }
    }

    /// Opens a run that continues what the user is doing, so the request form keeps its fields.
    fn open_in_place(&mut self, playback: &mut Playback, saved: Saved, activity: Activity) {
        playback.stop_adding();
        self.checkpoint(playback);
        self.shelve(playback);

        let Saved { tree, shown, bookmark, recorded } = saved;
        let moment = bookmark.as_ref().map(|bookmark| bookmark.moment);
        let mode = activity.chapter().map(|chapter| chapter.row().mode);
        let mut opening =
            Selection::opening(&tree.script(shown), bookmark.unwrap_or_default(), mode);
        playback.change_screen(|overlays, selection| {
            opening.continue_from(selection);
            *selection = opening;
            *overlays = overlays.kept_for_other_document();
        });
        let time = moment.unwrap_or_default().time;
        let document = Document::open(tree, shown, time, activity, self.new_handle());
        playback.set_document(document, Player::default());
        self.note_replacement();
        self.note_own(playback);

        // In a large run, the playhead waits at the start until its moment has been simulated.
        let simulated = moment.filter(|moment| !playback.document.run.is_unloaded(*moment));
        playback.pause_at(simulated.unwrap_or_default());
        if let Some(staging) = playback.document.activity.staging() {
            stage_example(playback, staging, moment.is_some());
        }
        playback.load(moment, recorded);
    }

    /// Opens a run from outside, such as that of a link or a file.
    pub(crate) fn open_run(&mut self, playback: &mut Playback, saved: Saved) {
        playback.overlays_mut().close_gallery();
        let activity = Activity::of(&saved);
        self.open(playback, saved, activity);
        playback.show_step_arrangement(None);
    }

    /// Opens a stored run as the user's work. It may be that of free play.
    pub(crate) fn open_stored(&mut self, playback: &mut Playback, saved: Saved, is_own: bool) {
        let activity = if is_own { Activity::Own } else { Activity::of(&saved) };
        self.open(playback, saved, activity);
        playback.show_step_arrangement(None);
        playback.document_mut().identity_mut().is_work = true;
    }

    /// Opens the run that was open before a reload, in place of the one that the address asks for.
    pub(crate) fn resume_stored(&mut self, playback: &mut Playback, saved: Saved, is_own: bool) {
        let asked = playback.document.clone();
        let notice = playback.notice().cloned();
        let is_asked_run = saved.tree.trunk() == asked.tree.trunk() && saved.shown == asked.place;
        let is_same = is_asked_run || asked.activity.chapter().is_some();
        let activity = match asked.activity {
            _ if is_own => Activity::Own,
            Activity::Example(example) => Activity::Example(example),
            _ => Activity::of(&saved),
        };
        self.open(playback, saved, activity);
        if is_same || notice.as_ref().is_some_and(|notice| notice.is_error) {
            playback.notices_mut().set(notice);
        } else {
            playback.notices_mut().say("Your last run was restored.");
        }
        // An empty cluster is nothing to go back to.
        if is_same || asked.run.get().script().lines.is_empty() {
            self.forget_undo();
        }
    }

    pub(crate) fn play_example(
        &mut self,
        playback: &mut Playback,
        example: Example,
    ) -> Result<(), Refusal> {
        let saved = example.script().parse::<Saved>().map_err(|error| error.to_string())?;
        playback.overlays_mut().close_gallery();
        self.open(playback, saved, Activity::Example(example));
        playback.play();
        Ok(())
    }

    /// Replaces the script of the shown run, or all runs if it comes with branches.
    pub(crate) fn open_edited(&mut self, playback: &mut Playback, saved: Saved) {
        let before = playback.document.clone();
        let Revised { saved, activity, is_same, notice } = before.revised(saved);
        self.open_in_place(playback, saved, activity.clone());
        self.adopt(playback, activity);

        let document = playback.document_mut();
        document.identity_mut().is_work = true;
        if document.has_same_puts(&before) {
            document.name_versions_like(&before.labelling());
        }
        if is_same {
            document.continue_steps_of(&before);
            document.identity_mut().handle = before.identity.handle;
            document.identity_mut().slide = before.identity.slide;
            self.note_own(playback);
        } else {
            self.name_change("editing the script");
        }
        if let (None, Some(text)) = (playback.notice(), notice) {
            playback.notices_mut().say(text);
        }
    }

    /// Gives the newest document an activity, and has forms reset.
    pub(crate) fn adopt(&self, playback: &mut Playback, activity: Activity) {
        playback.edit(Edit::Adopt(activity, self.last_handle));
    }

    /// Starts a new document in free play.
    pub(crate) fn open_new_own(&mut self, playback: &mut Playback) {
        self.open(playback, fresh(free_play()), Activity::Own);
    }

    /// Opens the user's own setup without commands. The key stays focused, so it is the next to be
    /// written. `slide` is as for `replace_cluster`.
    pub(crate) fn open_setup(
        &mut self,
        playback: &mut Playback,
        setup: Setup,
        slide: Option<Handle>,
    ) {
        let focus = playback.selection.focus.clone();
        let mode = playback.mode();
        self.replace_cluster(playback, setup, slide);
        playback.document_mut().identity_mut().is_work = true;
        playback.focus(focus);
        playback.change_selection(|selection| selection.show_mode(mode));
    }

    /// Starts again in the same mode, and with the key that the user has typed. `slide` is as for
    /// `replace_cluster`.
    pub(crate) fn new_cluster(
        &mut self,
        playback: &mut Playback,
        setup: Setup,
        slide: Option<Handle>,
    ) {
        let topic = playback.selection.topic();
        let before = playback.document.tree.clone();
        let typed_key = playback.selection.typed_key.clone();
        self.replace_cluster(playback, setup, slide);
        if let Some(key) = typed_key {
            playback.change_selection(|selection| selection.type_key(key));
        }
        show_topic(playback, topic);
        // Otherwise the button would seem to be dead.
        if playback.document.tree == before && playback.notice().is_none() {
            playback.notices_mut().say_briefly("This cluster is already new.");
        }
    }

    /// Starts a new document in free play, whose last run stays in Your work. On the copy of a
    /// `slide` it is another copy, so that the presentation can go on. A lesson without steps stays
    /// open.
    fn replace_cluster(&mut self, playback: &mut Playback, setup: Setup, slide: Option<Handle>) {
        if is_lesson_without_steps(playback) {
            return self.replace_setup(playback, setup);
        }
        let activity = if slide.is_some() { Activity::Opened } else { Activity::Own };
        self.open_in_place(playback, fresh(setup), activity);
        playback.document_mut().identity_mut().slide = slide;
    }

    /// Gives the open document another cluster. Its texts stay, and "Add steps" goes on.
    fn replace_setup(&mut self, playback: &mut Playback, setup: Setup) {
        let before = playback.document.clone();
        let was_adding = playback.is_adding();
        let script = Script { setup, ..before.tree.trunk().clone() };
        self.open_in_place(playback, extensible(script), before.activity.clone());
        *playback.document_mut().identity_mut() = before.identity;
        self.note_own(playback);
        if was_adding {
            playback.resume_adding();
        }
    }
}

/// Whether an author has begun a lesson, and can still choose its cluster.
fn is_lesson_without_steps(playback: &Playback) -> bool {
    let document = &playback.document;
    let is_plain = matches!(document.activity, Activity::Own | Activity::Opened);
    let is_empty = document.tree.trunk().lines.is_empty() && document.tree.branches().is_empty();
    let has_text = document.identity.is_work && document.has_own_text();
    is_plain && is_empty && (has_text || playback.is_adding())
}

/// Gives an example the comparison, the view and the start that it is about.
fn stage_example(playback: &mut Playback, staging: Staging, has_bookmark: bool) {
    // An edited copy may have that setting itself.
    if let Some(what_if) = staging.variant.and_then(WhatIf::named)
        && what_if.differs_from(playback.document.tree.trunk())
    {
        playback.edit(Edit::Vary(what_if));
    }
    playback.change_screen(|overlays, selection| {
        // The mode is set directly, because a link's bookmark keeps its selection in any mode.
        selection.mode = staging.arrangement.mode;
        selection.show(staging.arrangement);
        overlays.close_tool();
    });
    if !has_bookmark {
        playback.pause_at(Moment::at(staging.start));
    }
}
