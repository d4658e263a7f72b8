//! What becomes of an action while another one waits.

use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_sim::trace::EventId;

use crate::course::study::Reader;
use crate::session::{
    Action, Branching, Explain, Merge, Navigate, Replaying, Select, Touring, Transport, UserInput,
};

/// How an action relates to one that waits. The kinds are ordered, and a press has the highest
/// among those of its actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// A change of the view. It is short, and applies at once.
    View,
    /// A frame of the clock. It is dropped, so time stands still.
    Frame,
    /// A move of the playhead to a certain place. It replaces a waiting seek.
    Seek,
    /// A command of the script, or a control whose effect depends on the one before it, such as
    /// Undo or Play. It waits, or is refused while another command does.
    Command,
    /// Typing in an editor, a step of a lesson or a program's call. It first finishes what waits.
    Urgent,
    /// It turns to another document, and first finishes a waiting change of the open one.
    Leave,
}

impl Kind {
    /// Whether it never needs long work.
    pub(super) fn is_short(self) -> bool {
        matches!(self, Kind::View | Kind::Frame)
    }

    /// Whether commands are refused while it waits.
    pub(super) fn blocks_commands(self) -> bool {
        matches!(self, Kind::Command | Kind::Urgent | Kind::Leave)
    }

    pub(super) fn of_all(actions: &[Action]) -> Kind {
        actions.iter().map(Kind::of).max().unwrap_or(Kind::View)
    }

    pub(super) fn of(action: &Action) -> Kind {
        match action {
            Action::Select(_)
            | Action::Transport(Transport::Speed(_))
            | Action::Dialog(_)
            | Action::Form(_)
            | Action::Merge(Merge::Close)
            | Action::Replaying(Replaying::Turn(_) | Replaying::Close)
            | Action::Say(_)
            | Action::Fail(_)
            | Action::Warn(_)
            | Action::DismissNotice(_) => Kind::View,

            Action::Clock(_) => Kind::Frame,

            Action::Transport(
                Transport::Seek(_)
                | Transport::Aim(_)
                | Transport::Show(..)
                | Transport::GoTo(_)
                | Transport::Rewind,
            )
            | Action::Branching(Branching::Visit(..))
            | Action::Explain(
                Explain::Why(_)
                | Explain::Step(_)
                | Explain::Event(..)
                | Explain::Request(_)
                | Explain::Confirm,
            ) => Kind::Seek,

            Action::Now(_)
            | Action::InTurn(_)
            | Action::Undo
            | Action::Redo
            | Action::AvoidRace
            | Action::Transport(
                Transport::Step(_)
                | Transport::Advance(_)
                | Transport::Page(_)
                | Transport::Toggle
                | Transport::Pause
                | Transport::RunUntil(_),
            )
            | Action::Explain(Explain::Turn(_) | Explain::WhyInOther(_))
            | Action::Merge(Merge::Begin(_) | Merge::Open(_))
            | Action::Branching(Branching::Vary(_) | Branching::Part)
            | Action::Replaying(
                Replaying::Open(_)
                | Replaying::Simulate
                | Replaying::Adopt
                | Replaying::LastWriteWins(_),
            ) => Kind::Command,

            Action::Navigate(_)
            | Action::Read(Reader::Leaves)
            | Action::Touring(
                Touring::Chapter(_) | Touring::LookUp(_) | Touring::Continue(..) | Touring::Return,
            ) => Kind::Leave,

            Action::Author(_)
            | Action::Merge(Merge::Choose(_) | Merge::Put | Merge::Cancel)
            | Action::Branching(
                Branching::Switch(_)
                | Branching::SwitchBy(_)
                | Branching::Rename(..)
                | Branching::Drop(_)
                | Branching::Compare(_)
                | Branching::Swap,
            )
            | Action::Read(_)
            | Action::Touring(
                Touring::Next | Touring::Predict(_) | Touring::Guide(_) | Touring::Leave,
            )
            | Action::Presenting(_)
            | Action::Jump(_)
            | Action::Hosting(_)
            | Action::Stored(_)
            | Action::Reopen(..)
            | Action::Restore(..)
            | Action::ForgetResults => Kind::Urgent,
        }
    }
}

/// Whether an action only shows something, so that no document loses anything without it.
pub(super) fn only_shows(action: &Action) -> bool {
    !Kind::of(action).blocks_commands()
        || matches!(
            action,
            Action::Transport(_)
                | Action::Explain(_)
                | Action::Replaying(Replaying::Open(_))
                | Action::Branching(Branching::Vary(_) | Branching::Compare(_))
                | Action::Navigate(
                    Navigate::Open(_) | Navigate::OpenLink(_) | Navigate::PlayExample(_)
                )
        )
}

/// Whether a seek makes an earlier action pointless. A change of branch outlasts a plain seek.
pub(super) fn is_replaced_by(earlier: &Action, seek: &[Action]) -> bool {
    let changes_branch = |action: &Action| matches!(action, Action::Branching(_));
    Kind::of(earlier) == Kind::Seek && (!changes_branch(earlier) || seek.iter().any(changes_branch))
}

/// The record that an action is about. Its ID is valid in one run only.
pub(super) fn named_event(action: &Action) -> Option<EventId> {
    match action {
        Action::Select(Select::Pick(pick) | Select::Mark(pick) | Select::Light(pick)) => {
            if let Some(Pick::Message(id)) = pick {
                Some(*id)
            } else {
                None
            }
        }
        Action::Transport(Transport::Show(id, _))
        | Action::Now(UserInput::WhatIf(id, _) | UserInput::Hold(id))
        | Action::Explain(
            Explain::Why(Question::Event(id)) | Explain::WhyInOther(id) | Explain::Event(id, _),
        ) => Some(*id),
        _ => None,
    }
}
