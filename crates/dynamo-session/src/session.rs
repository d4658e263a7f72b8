//! The state of the page, grouped by how long it lives. `session/action.rs` lists the subjects of
//! actions, and each subject has its file in `session/`.

mod action;
mod activity;
mod adding;
mod answers;
mod attempt;
mod authoring;
mod branches;
mod commands;
mod edit;
mod history;
mod hosting;
mod input;
mod interruption;
mod jump;
pub(crate) mod layers;
mod lecture;
mod lesson;
mod loading;
mod merge;
mod modes;
mod offer_search;
mod offers;
mod open;
mod period;
mod pictured;
mod plans;
mod playback;
mod presentation;
mod preview;
mod race;
mod recovery;
mod rehearsal;
mod replay;
mod select;
mod stored;
mod tour;
mod turns;
mod unstored;
mod why;
mod withholding;

use std::ops::Deref;
use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, View};

use crate::commands::forms::PutOptions;
use crate::course::gradebook::Gradebook;
use crate::document::history::Trail;
use crate::document::player::{Player, Preferences, Speed};
use crate::document::reminders::Reminders;
use crate::document::replay::OpenReplay;
use crate::document::{Document, Edit, Handle};
use crate::selection::Selection;
use crate::tour::prediction::Guess;
use crate::trace::refusal::Refusal;
use crate::trace::{preparation, problems};
pub use action::Action;
use action::Interrupts;
pub use authoring::Author;
pub use branches::Branching;
pub use hosting::Hosting;
pub use input::UserInput;
pub use jump::Jump;
pub use layers::Layer;
pub(crate) use layers::Layers;
pub use merge::Merge;
pub use offer_search::OfferSearch;
pub use offers::Offers;
pub use open::Navigate;
pub use playback::{Clock, Transport};
use presentation::Presentation;
pub use presentation::{Interruption, Origin, Presenting};
pub use replay::Replaying;
pub(crate) use replay::VALUES_STAY;
pub use select::Select;
pub use stored::Stored;
pub use tour::Touring;
pub(crate) use turns::NextTurn;
pub use unstored::Unstored;
pub use why::Explain;

/// The state of the page. Successive states share the parts that an action leaves unchanged.
///
/// A snapshot, as for Undo or a lecture, has the document, the player's position and the selection.
///
/// Other modules can only read it, so every change is an [`Action`].
#[derive(Clone, Debug, PartialEq)]
pub struct Session {
    parts: Parts,
    user: User,
    trail: Trail,
    /// The document that is under "Add steps".
    adding_to: Option<Handle>,
    pending: Pending,
}

/// The parts of a session that it lends for reading.
#[derive(Clone, Debug, PartialEq)]
pub struct Parts {
    /// Undo leaves them alone, and the workspace stores them.
    pub(crate) reminders: Reminders,
    /// What is being presented.
    pub presentation: Presentation,
    /// What is open.
    pub document: Rc<Document>,
    /// The simulation time that is shown.
    pub player: Player,
    /// What the user is looking at.
    pub selection: Rc<Selection>,
    /// The last notice.
    pub notice: Option<Notice>,
}

impl Deref for Session {
    type Target = Parts;

    fn deref(&self) -> &Parts {
        &self.parts
    }
}

/// What Undo leaves alone, and what another run does not replace.
#[derive(Clone, Debug, Default, PartialEq)]
struct User {
    grades: Gradebook,
    preferences: Preferences,
    put_options: PutOptions,
    /// Whether they have been told how to interrupt an action.
    has_had_advice: bool,
    /// Whether nothing leads to another branch, so that a new one is not worth a notice.
    hides_branches: bool,
    /// Whether free play, too, counts the requests of the whole run by default.
    counts_whole_runs: bool,
    /// Whether a learning platform has opened the page as a preview.
    is_previewing: bool,
    /// How many runs have been opened, and how many notices shown.
    opened: u32,
    notices: u32,
    /// How often they have turned to another document. A new cluster or an edit is not another one.
    visits: u32,
}

/// What is under way in the open run. Nothing restores it.
#[derive(Clone, Debug, Default, PartialEq)]
struct Pending {
    loading: loading::Loading,
    rest: Option<Rc<NextTurn>>,
    has_advice: bool,
    /// Whether the user's own command is playing. The steps that it passes leave the mode alone.
    keeps_arrangement: bool,
    race: Option<Rc<race::Race>>,
    replay: Option<Rc<OpenReplay>>,
    get_to_merge: Option<merge::GetToMerge>,
    /// The moment that an embed shows until something plays.
    poster: Option<Moment>,
    /// The question that the playing step of the tour answers.
    asked: Option<&'static str>,
    /// The reader's answer before the last step of the tour.
    guess: Option<Rc<Guess>>,
    /// Whether a hit of the search has opened the chapter, and the reader has not acted since.
    is_looked_up: bool,
}

/// A short message to the user.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Tells apart two notices with the same text.
    pub number: u32,
    /// Whether it reports a failure.
    pub is_error: bool,
    /// Whether it is one short line, which leaves the caption in view.
    pub is_brief: bool,
    /// The text.
    pub text: String,
    /// The progress, if the notice is about work that dismissing it stops.
    pub percent: Option<u64>,
    /// What has not been stored, if the notice warns of that.
    pub unstored: Option<Unstored>,
}

impl Notice {
    pub(crate) fn of_progress(number: u32, has_waiting_command: bool, percent: u64) -> Notice {
        let text = String::from(match has_waiting_command {
            true => "Simulating your action… Others are disabled.",
            false => "Simulating a large run…",
        });
        let percent = Some(percent);
        Notice { number, is_error: false, is_brief: false, text, percent, unstored: None }
    }
}

impl Session {
    /// The state after an action. If that is refused, a notice says why.
    pub fn reduce(&self, action: impl Into<Action>) -> Session {
        let (next, _) = self.reduce_with_outcome(action.into());
        next
    }

    /// The same for a caller that reports a refusal itself, such as a form.
    ///
    /// # Errors
    ///
    /// Why the action is refused.
    pub fn try_reduce(&self, action: impl Into<Action>) -> Result<Session, String> {
        let (next, outcome) = self.reduce_with_outcome(action.into());
        outcome.map(|()| next).map_err(|refusal| refusal.to_string())
    }

    /// The reducer: the next state, and whether the action has applied.
    pub(crate) fn reduce_with_outcome(&self, mut action: Action) -> (Session, Result<(), Refusal>) {
        let may_leave_slide = self.is_lecture() && action.may_leave_slide();
        let retry_after_lecture = may_leave_slide.then(|| action.clone());
        let keeps_layers = action.keeps_layers();
        let goes_back = action.goes_back();

        let mut next = self.interrupted(action.interrupts());
        if action.is_control() {
            action = next.redirect_or_close_replay(action);
        }
        let outcome = next.apply_or_roll_back(|next| next.apply(action));
        if preparation::is_interrupted() {
            return (self.clone(), Err(Refusal::Interrupted));
        }

        if let Some(action) = retry_after_lecture
            && next.has_left_lecture(self)
        {
            // The lesson is put aside as its reader has left it, without the presented solution.
            let mut ended = self.interrupted(Interrupts::Transport);
            ended.end_lecture();
            return ended.finish(self).reduce_with_outcome(action);
        }
        next = next.finish(self);
        if keeps_layers {
            next = next.with_layers_of(self);
        }
        if !goes_back {
            next.stay_in_sample_run(self);
        }
        (next, outcome)
    }

    /// Every change begins with this copy.
    fn interrupted(&self, interrupts: Interrupts) -> Session {
        let mut next = self.clone();
        next.interrupt(interrupts);
        next
    }

    fn interrupt(&mut self, interrupts: Interrupts) {
        if interrupts >= Interrupts::Search {
            self.parts.player.set_search(None);
        }
        if interrupts == Interrupts::Transport {
            self.interrupt_playback();
        }
    }

    /// Ends what accompanies the playing action, before the playhead or the run changes.
    fn interrupt_playback(&mut self) {
        self.parts.player.catch_up();
        self.pending.poster = None;
        (self.pending.rest, self.pending.asked, self.pending.has_advice) = (None, None, false);
    }

    /// Every change ends here, where all that depends on the document and the playhead follows.
    /// Each group of steps reads what the groups before it have settled.
    fn finish(mut self, before: &Session) -> Session {
        // Leaving "Add steps" gives the remaining commands, which changes the run and the playhead.
        self.follow_adding();

        // The end of a comparison changes which run is pictured.
        self.follow_comparison(before);

        // What the user looks at follows the run and the playhead.
        self.follow_replay(before);
        self.follow_step(before);
        self.follow_listed_step(before);
        self.follow_side(before);

        // Reminders belong to a document's handle, which leaving a lesson's text may renew.
        self.separate_lesson(before);
        self.follow_reminders(before);

        // The grade and the second run are for the moment that the action has led to. Loading comes
        // after them, because it rewinds a playhead that is ahead of the simulation.
        self.sync_comparison();
        self.follow_interlude(before);
        self.follow_lesson();
        self.follow_loading(before);

        // A get that has ended opens its merge, and so can change the mode. The next turn and the
        // schedule look ahead from the final state.
        self.follow_get_to_merge();
        self.follow_rest();
        self.follow_schedule();

        // This notice comes last, so that no other replaces it.
        self.report_limit(before);
        self
    }

    /// Says once that the playhead has reached the last moment that can be played.
    fn report_limit(&mut self, before: &Session) {
        let was_at_limit = before.is_at_limit() && before.pictured_run() == self.pictured_run();
        if self.is_at_limit() && !was_at_limit {
            self.say(problems::run_ends(self.pictured_run()), true);
        }
    }

    /// Applies a change completely, or reports why it fails and changes nothing.
    fn attempt(&mut self, change: impl FnOnce(&mut Session) -> Result<(), Refusal>) {
        _ = self.apply_or_roll_back(change);
    }

    /// The same, and returns that reason too.
    fn apply_or_roll_back(
        &mut self,
        change: impl FnOnce(&mut Session) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let before = self.clone();
        let outcome = change(self);
        if let Err(refusal) = &outcome {
            *self = before;
            self.report(refusal);
        }
        outcome
    }

    /// Says why a change was rejected. An interruption is no news, because its session is dropped.
    fn report(&mut self, refusal: &Refusal) {
        match refusal {
            Refusal::Rejected(reason) => self.say(reason.clone(), true),
            Refusal::Interrupted => {}
        }
    }

    /// The session with a notice of the store's progress, which is only for showing.
    pub fn with_notice(&self, notice: Notice) -> Session {
        let mut shown = self.clone();
        shown.parts.notice = Some(notice);
        shown
    }

    /// The chosen speed.
    pub fn speed(&self) -> Speed {
        self.user.preferences.speed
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
        if self.player.is_playing() {
            return self.player.caption();
        }
        let now = self.playhead();
        // The events of a lesson are those of its own run.
        let lesson = self.document.lesson().filter(|_| self.pictured_variant().is_none());
        let of_lesson = lesson.and_then(|it| it.event(now));
        of_lesson.or_else(|| self.pictured_run().index().steps.paused(now))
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
        if let Err(refusal) = self.rewrite(|it| it.apply(edit)) {
            self.report(&refusal);
        }
    }

    /// Changes the document in a way that may replace a run. Event IDs are valid in one run only.
    fn rewrite<T>(&mut self, change: impl FnOnce(&mut Document) -> T) -> T {
        let old = self.document.run.clone();
        let pictured = self.pictured_run().clone();
        let result = change(self.document_mut());
        if !self.pictured_run().is_same_run(&pictured) {
            self.selection_mut().forget_events();
        }
        if !self.document.run.is_same_run(&old) {
            self.pending.race = None;
        }
        result
    }

    fn document_mut(&mut self) -> &mut Document {
        Rc::make_mut(&mut self.parts.document)
    }

    fn selection_mut(&mut self) -> &mut Selection {
        Rc::make_mut(&mut self.parts.selection)
    }

    fn say(&mut self, text: String, is_error: bool) {
        self.user.notices += 1;
        self.parts.notice = Some(Notice {
            number: self.user.notices,
            is_error,
            is_brief: false,
            text,
            percent: None,
            unstored: None,
        });
    }

    fn warn_of(&mut self, unstored: Unstored) {
        self.say(unstored.warning().into(), true);
        if let Some(notice) = &mut self.parts.notice {
            notice.unstored = Some(unstored);
        }
    }

    fn say_briefly(&mut self, text: String) {
        self.say(text, false);
        self.parts.notice =
            self.parts.notice.take().map(|notice| Notice { is_brief: true, ..notice });
    }
}
