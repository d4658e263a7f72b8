//! The reducer. It hands each action to the owner of its state, and has the code that needs several
//! owners. `session/action.rs` lists the subjects of actions, and `session/queries.rs` has what the
//! page reads.

mod action;
mod authoring;
mod hosting;
mod input;
mod layers;
mod navigate;
mod queries;
mod sharing;
mod stored;
mod transport;

use std::ops::Deref;
use std::rc::Rc;

pub use action::Action;
use action::Interrupts;
pub use authoring::Author;
use dynamo_sim::history::{Bookmark, Saved};
use dynamo_sim::{Script, Setup, Time};
pub use hosting::Hosting;
pub use input::Merge;
pub use navigate::Navigate;
pub use stored::Stored;
pub use transport::{Clock, Transport};

use crate::document::Document;
use crate::document::activity::Activity;
use crate::document::file::fresh;
pub use crate::input::UserInput;
pub use crate::input::branching::Branching;
pub use crate::input::replaying::Replaying;
use crate::navigation::Navigation;
use crate::notices::Notice;
pub use crate::playback::Jump;
use crate::playback::Playback;
use crate::request_form::RequestForm;
use crate::selection::Selection;
pub use crate::teaching::Presenting;
use crate::teaching::Teaching;
use crate::tour::chapter::free_play;
use crate::touring::Tour;
pub use crate::touring::Touring;
use crate::trace::preparation;
use crate::trace::refusal::Refusal;
pub use crate::viewing::explain::Explain;
pub use crate::viewing::select::Select;
use crate::viewing::{follow, merge_table};

/// The state of the page. Other modules can only read it, so every change is an [`Action`].
///
/// Most of what they read is about the open run, so a session dereferences to its [`Playback`].
#[derive(Clone, Debug, PartialEq)]
pub struct Session {
    playback: Playback,
    navigation: Navigation,
    teaching: Teaching,
    tour: Tour,
    form: Rc<RequestForm>,
    /// Whether nothing leads to another branch, so that a new one is not worth a notice.
    hides_branches: bool,
}

impl Deref for Session {
    type Target = Playback;

    fn deref(&self) -> &Playback {
        &self.playback
    }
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
        Session {
            playback: Playback::new(document, selection),
            navigation: Navigation::default(),
            teaching: Teaching::default(),
            tour: Tour::default(),
            form: Rc::default(),
            hides_branches: false,
        }
    }

    /// The script of a new document.
    pub fn blank() -> Script {
        fresh(free_play()).script()
    }

    /// The state after an action. If that is refused, a notice says why.
    pub fn reduce(&self, action: impl Into<Action>) -> Session {
        let (next, _) = self.reduce_with_outcome(action.into());
        next
    }

    /// The state after an action, for a caller that reports a refusal itself, such as a form.
    ///
    /// # Errors
    ///
    /// Why the action is refused.
    pub fn try_reduce(&self, action: impl Into<Action>) -> Result<Session, String> {
        let (next, outcome) = self.reduce_with_outcome(action.into());
        outcome.map(|()| next).map_err(|refusal| refusal.to_string())
    }

    /// The state after an initial action, which cannot be undone.
    pub fn begun_by(&self, action: impl Into<Action>) -> Session {
        self.reduce(action).reduce(Stored::ForgetUndo)
    }

    /// The reducer: the next state, and whether the action has applied.
    pub(crate) fn reduce_with_outcome(&self, mut action: Action) -> (Session, Result<(), Refusal>) {
        let may_leave_slide = self.is_lecture() && action.may_leave_slide();
        let retry_after_lecture = may_leave_slide.then(|| action.clone());
        let keeps_layers = action.keeps_layers();
        let goes_back = action.goes_back();

        let mut next = self.copy_for_action(action.interrupts());
        if action.is_control() {
            action = next.redirect_or_close_replay(action);
        }
        let outcome = next.apply_or_roll_back(action);
        if preparation::is_interrupted() {
            return (self.clone(), Err(Refusal::Interrupted));
        }
        if next.navigation.replacements() != self.navigation.replacements() {
            next.teaching.follow_opened(&next.playback.document);
        }

        if let Some(action) = retry_after_lecture
            && next.has_left_lecture(self)
        {
            // The lesson is put aside as its reader has left it, without the presented solution.
            let mut ended = self.copy_for_action(Interrupts::Playback);
            ended.teaching.end_lecture(&mut ended.playback, &mut ended.navigation);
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

    /// The copy with which every change begins.
    fn copy_for_action(&self, interrupts: Interrupts) -> Session {
        let mut next = self.clone();
        if interrupts >= Interrupts::Search {
            next.playback.set_search(None);
        }
        if interrupts == Interrupts::Playback {
            next.playback.interrupt();
        }
        next
    }

    /// Applies an action completely, or else says why it fails and changes nothing.
    fn apply_or_roll_back(&mut self, action: Action) -> Result<(), Refusal> {
        let before = self.clone();
        let outcome = self.apply(action);
        if let Err(refusal) = &outcome {
            *self = before;
            self.playback.notices_mut().report(refusal);
        }
        outcome
    }

    /// Whether something else has taken the place of the lesson that `before` presents.
    fn has_left_lecture(&self, before: &Session) -> bool {
        !self.is_lecture()
            || self.document.is_lesson() != before.document.is_lesson()
            || self.handle() != before.handle()
    }

    /// Every change ends here, where each owner follows what the ones before it have settled.
    fn finish(mut self, before: &Session) -> Session {
        let Session { playback, navigation, teaching, form, .. } = &mut self;
        follow::follow_change(playback, &before.playback);
        // This may renew the document's handle, to which an author's reminders belong.
        navigation.separate_lesson(playback, (&before.playback, &before.navigation));
        teaching.follow_change(playback, navigation, &before.playback);
        // Loading rewinds a playhead that is ahead of the simulation, so the grade comes first.
        playback.follow_loading(&before.playback);
        // A get that has ended opens its merge, and so can change the mode.
        merge_table::open_awaited_merge(playback);
        playback.prepare_next(&before.playback);
        if form.visit() != navigation.visit() {
            *form = Rc::new(RequestForm::new(navigation.visit()));
        }
        self
    }

    /// The session with a notice of the store's progress, which is only for showing.
    pub fn with_notice(&self, notice: Notice) -> Session {
        let mut shown = self.clone();
        shown.playback.notices_mut().set(Some(notice));
        shown
    }
}
