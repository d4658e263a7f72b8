//! The actions: everything that can change the session, by subject.

use std::rc::Rc;

use dynamo_sim::{Command, Moment};

use super::{
    Author, Branching, Clock, Explain, Hosting, Jump, Layers, Merge, Navigate, Presenting,
    Replaying, Select, Session, Stored, Touring, Transport, Unstored, UserInput,
};
use crate::course::results::Results;
use crate::course::study::Reader;
use crate::status::Remedy;
use crate::trace::refusal::Refusal;

/// A change of the session.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the type of a subject explains it")]
pub enum Action {
    /// Gives commands at the moment on screen.
    Now(UserInput),
    /// Gives them where the playing action comes to rest, as a button does.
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

/// What an action ends before it applies. Each variant includes those above it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub(super) enum Interrupts {
    Nothing,
    /// The search for an event to stop at.
    Search,
    /// What accompanies the playing action, because the playhead may move.
    Transport,
}

impl Action {
    /// Gives a command or a one-click action at the moment on screen.
    pub fn now(input: impl Into<UserInput>) -> Action {
        Action::Now(input.into())
    }

    /// Gives it in its turn.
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
            Action::Author(_) | Action::Jump(_) | Action::Hosting(_) | Action::Stored(_)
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
            Clock(_) | DismissNotice(_) | Merge(super::Merge::Options(_)) => Interrupts::Nothing,
            Author(action) => action.interrupts(),
            Hosting(action) => action.interrupts(),
            Stored(action) => action.interrupts(),
            Select(_) | Say(_) | Fail(_) | Warn(_) | Restore(..) | ForgetResults => {
                Interrupts::Search
            }
            // These interrupt playback themselves, once they have seen whether the picture moves.
            Now(_) | InTurn(_) | Transport(_) | Touring(_) => Interrupts::Search,
            Navigate(_) | Explain(_) | Branching(_) | Merge(_) | Read(_) | Presenting(_) | Undo
            | Replaying(_) | Reopen(..) | Redo | AvoidRace | Jump(_) => Interrupts::Transport,
        }
    }
}

impl Session {
    pub(super) fn apply(&mut self, action: Action) -> Result<(), Refusal> {
        match action {
            Action::Now(input) => self.give_now(input)?,
            Action::InTurn(input) => self.give_in_turn(input)?,
            Action::Navigate(action) => self.navigate(action)?,
            Action::Transport(action) => self.control_playback(action),
            Action::Clock(action) => self.follow_clock(action),
            Action::Select(action) => self.select(action),
            Action::Explain(action) => self.explain(action),
            Action::Branching(action) => self.branch(action)?,
            Action::Replaying(action) => self.control_replay(action)?,
            Action::Merge(action) => self.merge(action)?,
            Action::Touring(action) => self.tour(action)?,
            Action::Read(reader) => {
                self.take_up_step();
                self.read(reader);
            }
            Action::Presenting(action) => self.change_presentation(action),
            Action::Author(action) => self.author(action)?,
            Action::Jump(action) => self.jump(action),
            Action::Hosting(action) => self.follow_host(action)?,
            Action::Stored(action) => self.follow_storage(action)?,
            Action::Reopen(layers, moment) => self.reopen(layers, moment),
            Action::Undo => self.undo(),
            Action::Redo => self.redo(),
            Action::AvoidRace => self.avoid_race()?,
            Action::Say(text) => self.say(text, false),
            Action::Fail(text) => self.say(text, true),
            Action::Warn(unstored) => self.warn_of(unstored),
            Action::DismissNotice(number) => {
                self.parts.notice.take_if(|notice| notice.number == number);
                self.pending.loading.dismiss(number);
            }
            Action::Restore(id, stored) => self.restore_results(id, *stored),
            Action::ForgetResults => self.forget_results(),
        }
        Ok(())
    }
}
