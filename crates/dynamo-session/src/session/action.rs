//! The actions: everything that can change the session, by subject.

use std::rc::Rc;

use dynamo_sim::{Command, Moment};

use super::{
    Author, Branching, Clock, Explain, Hosting, Jump, Merge, Navigate, Presenting, Replaying,
    Select, Session, Stored, Touring, Transport, UserInput,
};
use crate::course::results::Results;
use crate::course::study::Reader;
use crate::input::{branching, replaying};
use crate::notices::Unstored;
use crate::overlays::{DialogChange, Layers};
use crate::request_form::FormChange;
use crate::status::Remedy;
use crate::teaching::attempt;
use crate::trace::order::Way;
use crate::trace::refusal::Refusal;
use crate::viewing::explain;
use crate::viewing::select::select;

/// A change of the session.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the type of a subject explains it")]
pub enum Action {
    /// Gives commands at the moment on screen.
    Now(UserInput),
    /// Gives commands where the playing action comes to rest, as a button does.
    InTurn(UserInput),
    Navigate(Navigate),
    Transport(Transport),
    Clock(Clock),
    Select(Select),
    Explain(Explain),
    Branching(Branching),
    Replaying(Replaying),
    Merge(Merge),
    Touring(Touring),
    Read(Reader),
    Presenting(Presenting),
    Author(Author),
    Jump(Jump),
    Hosting(Hosting),
    Stored(Stored),
    Dialog(DialogChange),
    Form(FormChange),
    /// Opens layers again, and goes to a moment if there is one.
    Reopen(Box<Layers>, Option<Moment>),
    Undo,
    Redo,
    /// Moves the crash that has interrupted a request behind that request.
    AvoidRace,
    /// Shows a notice.
    Say(String),
    /// Shows a notice about a failure.
    Fail(String),
    /// Warns that the browser has refused to store something.
    Warn(Unstored),
    /// Dismisses the notice with this number.
    DismissNotice(u32),
    /// Merges stored results into those of the lesson with this ID.
    Restore(Rc<str>, Box<Results>),
    /// Forgets the results of all lessons.
    ForgetResults,
}

macro_rules! from_subjects {
    ($($subject:ident),*) => {$(
        impl From<$subject> for Action {
            fn from(action: $subject) -> Action {
                Action::$subject(action)
            }
        }
    )*};
}
from_subjects!(
    Navigate, Transport, Clock, Select, Explain, Branching, Replaying, Touring, Presenting, Author,
    Jump, Hosting, Stored
);

impl From<DialogChange> for Action {
    fn from(change: DialogChange) -> Action {
        Action::Dialog(change)
    }
}

impl From<FormChange> for Action {
    fn from(change: FormChange) -> Action {
        Action::Form(change)
    }
}

/// What an action ends before it applies. Each variant includes those above it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub(super) enum Interrupts {
    Nothing,
    /// The search for an event to stop at.
    Search,
    /// What accompanies the playing action, because the playhead may move.
    Playback,
}

impl Action {
    /// Gives a command or a one-click action at the moment on screen.
    pub fn now(input: impl Into<UserInput>) -> Action {
        Action::Now(input.into())
    }

    /// Gives a command or a one-click action in its turn.
    pub fn in_turn(input: impl Into<UserInput>) -> Action {
        Action::InTurn(input.into())
    }

    /// A command from the picture. Whoever breaks something there aims at what they see.
    pub fn on_ring(command: Command) -> Action {
        match command {
            Command::Crash(_) | Command::Cut(_) => Action::now(command),
            _ => Action::in_turn(command),
        }
    }

    /// A button of the status.
    pub fn of_remedy(remedy: &Remedy) -> Action {
        match remedy.command.clone() {
            Command::Operation(get) if remedy.opens_merge => Action::Merge(Merge::Begin(get)),
            command => Action::in_turn(command),
        }
    }

    /// Whether it is a control of the run, to which a replay or a slide gives a meaning of its own.
    /// The subjects listed here leave both open.
    pub(super) fn is_control(&self) -> bool {
        !matches!(
            self,
            Action::Author(_)
                | Action::Jump(_)
                | Action::Hosting(_)
                | Action::Stored(_)
                | Action::Dialog(_)
                | Action::Form(_)
        )
    }

    /// Whether a lecture has to end first, if this action opens something else.
    pub(super) fn may_leave_slide(&self) -> bool {
        self.is_control() && !matches!(self, Action::Presenting(_))
    }

    /// An edit replaces the run by a copy, which closes "Why?" and the replay. A title changes no
    /// event, and Share's link has to keep them.
    pub(super) fn keeps_layers(&self) -> bool {
        matches!(self, Action::Author(Author::Title { .. }))
    }

    /// Whether it asks for what lies beneath an explanation or an inspector.
    pub(super) fn goes_back(&self) -> bool {
        use Select::{Close, CloseWhy, Pick, Tool};
        matches!(self, Action::Undo | Action::Select(Close | CloseWhy | Pick(None) | Tool(_)))
    }

    pub(super) fn interrupts(&self) -> Interrupts {
        use Action::*;
        match self {
            Clock(_) | DismissNotice(_) | Dialog(_) | Form(_) => Interrupts::Nothing,
            // The request form sends this by itself as it follows the run.
            Select(super::Select::Client(_)) => Interrupts::Nothing,
            Author(action) => action.interrupts(),
            Hosting(action) => action.interrupts(),
            Stored(action) => action.interrupts(),
            Select(_) | Say(_) | Fail(_) | Warn(_) | Restore(..) | ForgetResults => {
                Interrupts::Search
            }
            // These interrupt playback themselves, once they have seen whether the picture moves.
            Now(_) | InTurn(_) | Transport(_) | Touring(_) => Interrupts::Search,
            Navigate(_) | Explain(_) | Branching(_) | Merge(_) | Read(_) | Presenting(_) | Undo
            | Replaying(_) | Reopen(..) | Redo | AvoidRace | Jump(_) => Interrupts::Playback,
        }
    }
}

impl Session {
    /// Hands an action to its owner.
    pub(super) fn apply(&mut self, action: Action) -> Result<(), Refusal> {
        let offers = self.offers();
        let Session { playback, navigation, teaching, tour, form, .. } = self;
        match action {
            Action::Now(input) => self.give_now(input)?,
            Action::InTurn(input) => self.give_in_turn(input)?,
            Action::Navigate(action) => self.navigate(action)?,
            Action::Transport(action) => self.control_transport(action)?,
            Action::Clock(action) => self.follow_clock(action),
            Action::Select(action) => select(playback, action),
            Action::Explain(action) => explain::apply(playback, action),
            Action::Branching(action) => branching::apply(playback, navigation, action)?,
            Action::Replaying(action) => replaying::apply(playback, navigation, action, offers)?,
            Action::Merge(action) => self.merge(action)?,
            Action::Touring(action) => tour.apply(playback, navigation, action)?,
            Action::Read(action) => {
                attempt::take_up_step(playback);
                teaching.apply_reader_action(playback, navigation, action);
            }
            Action::Presenting(action) => teaching.present(playback, navigation, action),
            Action::Author(action) => self.author(action)?,
            Action::Jump(jump) => playback.jump(jump),
            Action::Hosting(action) => self.follow_host(action)?,
            Action::Stored(action) => self.follow_storage(action)?,
            Action::Dialog(change) => playback.overlays_mut().change_dialog(change),
            Action::Form(change) => {
                if matches!(change, FormChange::Clear) {
                    playback.change_selection(|selection| selection.client = None);
                }
                Rc::make_mut(form).apply(change);
            }
            Action::Reopen(layers, moment) => self.reopen(layers, moment),
            Action::Undo => self.undo_or_redo(Way::Back),
            Action::Redo => self.undo_or_redo(Way::Forward),
            Action::AvoidRace => self.avoid_race()?,
            Action::Say(text) => playback.notices_mut().say(text),
            Action::Fail(text) => playback.notices_mut().say_error(text),
            Action::Warn(unstored) => playback.notices_mut().warn_of(unstored),
            Action::DismissNotice(number) => playback.dismiss_notice(number),
            Action::Restore(id, stored) => {
                teaching.restore_results(playback, navigation, id, *stored)
            }
            Action::ForgetResults => teaching.forget_results(playback, navigation),
        }
        Ok(())
    }
}
