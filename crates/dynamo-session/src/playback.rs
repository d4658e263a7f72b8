//! The open run as it plays: its document, the playhead, and what is shown of it.
//!
//! [`Playback`] holds the document as well as the playhead, because each changes the other: playing
//! simulates more of the run and gives the later stages of an action, and a command moves the
//! playhead. It knows nothing of Undo, of other documents, or of grades.
//!
//! | File | Has |
//! |---|---|
//! | `transport.rs` | Seeking, stepping and playing |
//! | `player.rs` | The playhead, and the schedule that maps real time to simulation time |
//! | `commands.rs`, `adding.rs` | Adding commands at the playhead, and playing to their result |
//! | `turns.rs` | Where a click applies while an action plays |
//! | `loading.rs` | A large run, which is simulated in slices |
//! | `comparing.rs` | Branches and the second run |
//! | `screen.rs`, `arranging.rs` | Access to the selection and the overlays, and the mode that a step remembers |
//! | `saving.rs` | Snapshots, and the run as it is stored |

mod adding;
mod arranging;
mod commands;
mod comparing;
mod loading;
mod player;
mod saving;
mod screen;
mod transport;
mod turns;

use std::ops::Deref;
use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, View};
use loading::Loading;
pub(crate) use loading::Reopening;
pub use player::{Player, STILL_FRAME, Speed};
use player::{Preferences, Watched};
pub(crate) use saving::Snapshot;
pub use transport::Jump;
pub use turns::NextTurn;

use crate::document::activity::Activity;
use crate::document::reading::Reading;
use crate::document::{Document, Edit, Handle};
use crate::notices::{Notice, Notices};
use crate::overlays::Overlays;
use crate::selection::Selection;
use crate::tour::chapter::Chapter;
use crate::trace::problems;
use crate::trace::refusal::Refusal;
use crate::trace::shared::SharedRun;

/// The open run as it plays. Successive states share the parts that a change leaves alone.
#[derive(Clone, Debug, PartialEq)]
pub struct Playback {
    parts: Parts,
    notices: Notices,
    preferences: Preferences,
    loading: Loading,
    action: PlayingAction,
    /// Whether the user's own command is playing. The steps that it passes leave the mode alone.
    keeps_arrangement: bool,
    /// The document that is under "Add steps".
    adding_to: Option<Handle>,
    rewrites: u32,
}

/// The parts that [`Playback`] lends for reading.
#[derive(Clone, Debug, PartialEq)]
pub struct Parts {
    /// What is open.
    pub document: Rc<Document>,
    /// The simulation time that is shown.
    pub player: Player,
    /// What the user is looking at.
    pub selection: Rc<Selection>,
    /// What is open over the run.
    pub overlays: Rc<Overlays>,
}

impl Deref for Playback {
    type Target = Parts;

    fn deref(&self) -> &Parts {
        &self.parts
    }
}

/// What accompanies the playing action. It ends when the user moves the playhead or changes the run.
#[derive(Clone, Debug, Default, PartialEq)]
struct PlayingAction {
    next_turn: Option<Rc<NextTurn>>,
    /// Whether the user is being told how to interrupt it.
    has_advice: bool,
    /// The question of the tour that it answers.
    question: Option<&'static str>,
    /// The moment that an embed shows until something plays.
    poster: Option<Moment>,
}

impl Playback {
    /// A document, paused at its start.
    pub(crate) fn new(document: Document, selection: Selection) -> Playback {
        let parts = Parts {
            player: Player::at(document.run.start().into()),
            document: Rc::new(document),
            selection: Rc::new(selection),
            overlays: Rc::default(),
        };
        Playback {
            parts,
            notices: Notices::default(),
            preferences: Preferences::default(),
            loading: Loading::default(),
            action: PlayingAction::default(),
            keeps_arrangement: false,
            adding_to: None,
            rewrites: 0,
        }
    }

    /// The handle of the open document.
    pub fn handle(&self) -> Handle {
        self.document.identity.handle
    }

    /// Whether the open document is that of free play.
    pub fn is_own(&self) -> bool {
        matches!(self.document.activity, Activity::Own)
    }

    /// The open chapter of the tour.
    pub fn chapter(&self) -> Option<Chapter> {
        self.document.activity.chapter()
    }

    /// Where the reader of the open lesson stands.
    pub fn reading(&self) -> Reading<'_> {
        Reading { document: &self.document, now: self.playhead() }
    }

    /// The last notice.
    pub fn notice(&self) -> Option<&Notice> {
        self.notices.current()
    }

    /// The chosen speed.
    pub fn speed(&self) -> Speed {
        self.preferences.speed
    }

    /// The mode of the stage.
    pub fn mode(&self) -> Mode {
        self.selection.mode
    }

    /// The current moment.
    pub fn playhead(&self) -> Moment {
        self.player.playhead()
    }

    /// Whether the playhead is within traffic that has no set end, even while it is paused.
    pub fn is_live(&self) -> bool {
        self.player.is_live(&self.document.run)
    }

    /// Whether a workload plays too quickly for single requests to be followed.
    pub fn is_fast(&self) -> bool {
        let is_loaded = || self.document.run.index().loads.at(self.playhead()).is_some();
        self.player.is_playing() && self.player.rate().is_fast() && is_loaded()
    }

    /// The run that the ring, the panels and the time bar show: the user's, unless "Why?" explains a
    /// request of its variant. Whatever changes, stores or grades a run uses `document.run`.
    pub fn pictured_run(&self) -> &SharedRun {
        self.document.run_of(self.overlays.side())
    }

    /// The record whose caption is shown in place of the newest one: the one that is being read
    /// during playback, or else the event that a step of the lesson or of the run has led to.
    pub fn caption(&self) -> Option<EventId> {
        if self.player.is_playing() {
            return self.player.caption();
        }
        let now = self.playhead();
        // The events of a lesson are those of its own run.
        let lesson = self.document.lesson().filter(|_| self.pictured_variant().is_none());
        let of_lesson = lesson.and_then(|study| study.event(now));
        of_lesson.or_else(|| self.pictured_run().index().steps.paused(now))
    }

    /// The state of the cluster at the current moment.
    pub(crate) fn view(&self) -> View {
        self.document.run.get().view_at(self.playhead())
    }

    /// The index of the step that the playhead is in.
    pub(crate) fn current_step(&self) -> Option<usize> {
        self.document.run.index().steps.current(self.playhead())
    }

    /// How many calls of `rewrite` have replaced the user's run.
    pub(crate) fn rewrites(&self) -> u32 {
        self.rewrites
    }

    /// The question of the tour that the playing action answers.
    pub(crate) fn question(&self) -> Option<&'static str> {
        self.action.question
    }

    pub(crate) fn set_question(&mut self, question: &'static str) {
        self.action.question = Some(question);
    }

    /// The moment that an embed shows until the first command, seek or playback.
    pub(crate) fn poster_moment(&self) -> Option<Moment> {
        self.action.poster
    }

    pub(crate) fn set_poster_moment(&mut self, moment: Moment) {
        self.action.poster = Some(moment);
    }

    pub(crate) fn notices_mut(&mut self) -> &mut Notices {
        &mut self.notices
    }

    /// The document. A caller that replaces a run has to drop the references to its events, as
    /// `rewrite` does.
    pub(crate) fn document_mut(&mut self) -> &mut Document {
        Rc::make_mut(&mut self.parts.document)
    }

    /// Applies an edit that is not expected to fail.
    pub(crate) fn edit(&mut self, edit: Edit) {
        if let Err(refusal) = self.rewrite(|document| document.apply(edit)) {
            self.notices.report(&refusal);
        }
    }

    /// Changes the document in a way that may replace a run.
    pub(crate) fn rewrite<T>(&mut self, change: impl FnOnce(&mut Document) -> T) -> T {
        let own = self.document.run.clone();
        let pictured = self.pictured_run().clone();
        let result = change(self.document_mut());
        if !self.pictured_run().is_same_run(&pictured) {
            self.forget_events();
        }
        if !self.document.run.is_same_run(&own) {
            self.rewrites += 1;
        }
        result
    }

    /// Replaces the open document, and ends all that was under way in it.
    pub(crate) fn set_document(&mut self, document: Document, player: Player) {
        self.parts.document = Rc::new(document);
        self.parts.player = player;
        self.parts.overlays = Rc::new(self.overlays.without_runs());
        self.loading = Loading::default();
        self.action = PlayingAction::default();
        self.keeps_arrangement = false;
    }

    /// Ends what accompanies the playing action, before the playhead or the run changes.
    pub(crate) fn interrupt(&mut self) {
        self.parts.player.catch_up();
        self.action = PlayingAction::default();
    }

    /// Applies a change completely, or else says why it fails and changes nothing.
    fn apply_or_roll_back(&mut self, change: impl FnOnce(&mut Playback) -> Result<(), Refusal>) {
        let before = self.clone();
        if let Err(refusal) = change(self) {
            *self = before;
            self.notices.report(&refusal);
        }
    }

    /// Once nothing else changes the playhead or the mode, looks ahead from there.
    pub(crate) fn prepare_next(&mut self, before: &Playback) {
        self.find_next_turn();
        let watched = self.watched();
        self.parts.player.prepare(&self.parts.document, &self.preferences, &watched);
        // This notice comes last, so that no other replaces it.
        let was_at_limit = before.is_at_limit() && before.pictured_run() == self.pictured_run();
        if self.is_at_limit() && !was_at_limit {
            self.notices.say_error(problems::run_ends(self.pictured_run()));
        }
    }

    fn watched(&self) -> Watched {
        Watched::of(&self.selection, self.overlays.side())
    }
}
