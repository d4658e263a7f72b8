//! Decides at which moment a command applies: on screen, or in its turn.

use std::rc::Rc;

use dynamo_core::RequestId;
use dynamo_merge::Draft;
use dynamo_sim::script::{MessageFault, OperationCommand};
use dynamo_sim::{Command, View, hold, reach};

use super::{Session, UserInput};
use crate::input::{self, merging};
use crate::trace::preparation::check_uninterrupted;
use crate::trace::refusal::Refusal;
use crate::viewing::merge_table::open_merge;

const ARRIVED: &str = "That message is no longer in flight, so nothing was done to it.";

/// What the user does about a conflict.
#[derive(Clone, Debug)]
pub enum Merge {
    /// Opens the table for the key of this get, which is sent only if no client has the siblings.
    Begin(OperationCommand),
    /// Opens the table for the siblings of a get.
    Open(RequestId),
    /// Replaces the choices.
    Choose(Rc<Draft>),
    /// Puts the merged value. The choices are kept, in case the user goes back.
    Put,
    /// Closes the table and keeps the choices.
    Close,
    /// Closes the table and forgets them.
    Cancel,
}

impl Session {
    /// Gives an input at the moment on screen. While earlier clicks wait, it would overtake them,
    /// and so takes its turn too.
    pub(super) fn give_now(&mut self, input: UserInput) -> Result<(), Refusal> {
        if let Some(turn) = self.next_turn().filter(|_| self.player.is_lagging()) {
            if misses_message(&input, turn.view()) {
                return Err(ARRIVED.into());
            }
            return self.give_in_turn(input);
        }
        let race = match input {
            UserInput::Command(Command::Crash(node)) if self.offers().shortcuts => {
                self.navigation.race_of(&self.playback, node)
            }
            _ => None,
        };
        self.give(input)?;
        self.navigation.keep_race(&self.playback, race);
        Ok(())
    }

    /// Gives an input where the playing action ends, and lets the picture catch up.
    pub(super) fn give_in_turn(&mut self, input: UserInput) -> Result<(), Refusal> {
        let Some(view) = self.next_turn().map(|turn| turn.view().clone()) else {
            return self.give(input);
        };
        if self.player.is_lagging() && is_repeated(&input, &view) {
            return Ok(());
        }
        let mut at_turn = self.clone();
        at_turn.playback.go_to_turn();
        // The command may undo a goal that the playing action reaches.
        at_turn.teaching.record_progress(&at_turn.playback);
        let mut next = at_turn.clone();
        next.give(input)?;
        if next.document.run.is_same_run(&at_turn.document.run) {
            return Ok(());
        }
        // A command can also lead back, to its message or to the start of an exercise.
        if next.playhead() >= at_turn.playhead() {
            next.playback.lag_behind(&self.playback, &at_turn.playback, &view);
        }
        *self = next;
        Ok(())
    }

    /// Undoes the crash that has interrupted a request, and gives it again in its turn.
    pub(super) fn avoid_race(&mut self) -> Result<(), Refusal> {
        let Some(node) = self.navigation.undo_race(&mut self.playback) else { return Ok(()) };
        self.playback.find_next_turn();
        // The user may have fixed the speed since, at which nothing takes turns.
        if self.next_turn().is_none() {
            self.playback.skip_to_result();
        }
        // Whoever asks for this needs no advice on how to interrupt.
        self.playback.skip_advice();
        self.give_in_turn(Command::Crash(node).into())
    }

    /// Gives an input at the playhead, and says so if that starts a branch.
    fn give(&mut self, input: UserInput) -> Result<(), Refusal> {
        let branches = self.document.tree.branches().len();
        self.give_silently(input)?;
        let has_branched = self.document.tree.branches().len() > branches;
        let is_worth_saying = self.offers().status && !self.hides_branches;
        if has_branched && is_worth_saying && self.notice().is_none() {
            self.playback
                .notices_mut()
                .say_briefly("This starts a branch. The original run is kept.");
        }
        Ok(())
    }

    /// Gives an input at the playhead, without a notice of a new branch.
    pub(super) fn give_silently(&mut self, input: UserInput) -> Result<(), Refusal> {
        if !input.has_own_time() {
            let due = self.playback.reach_awaited_moment();
            self.reopen_loaded(due);
            check_uninterrupted()?;
        }
        self.tour.forget_guess();
        let offers = self.offers();
        input::give(&mut self.playback, &mut self.navigation, input, offers)
    }

    pub(super) fn merge(&mut self, action: Merge) -> Result<(), Refusal> {
        match action {
            Merge::Begin(get) => {
                merging::check_options(&self.put_options())?;
                self.offers().require_shortcuts()?;
                if let Some(request) = merging::open_or_read(&mut self.playback, &get) {
                    self.give(UserInput::Request(get))?;
                    merging::open_after(&mut self.playback, request);
                }
            }
            Merge::Open(read) => {
                merging::check_options(&self.put_options())?;
                self.playback.go_to_turn();
                open_merge(&mut self.playback, read);
            }
            Merge::Choose(draft) => self.playback.overlays_mut().choose_in_merge(draft),
            Merge::Put => {
                let options = self.put_options();
                if let Some(put) = merging::take_put(&mut self.playback, &options)? {
                    self.give(put.into())?;
                }
            }
            Merge::Close => _ = self.playback.overlays_mut().close_merge(),
            Merge::Cancel => self.playback.overlays_mut().cancel_merge(),
        }
        Ok(())
    }
}

/// Whether the lagging picture has offered something that an earlier click has done already.
fn is_repeated(input: &UserInput, at_turn: &View) -> bool {
    let is_up = |node| at_turn.nodes.get(node).map(|node| node.is_up());
    match input {
        UserInput::Command(Command::Crash(node)) => is_up(node) == Some(false),
        UserInput::Command(Command::Restart(node)) => is_up(node) == Some(true),
        UserInput::Command(Command::Heal) => reach::are_all_open(&at_turn.links),
        UserInput::Command(Command::Message(_, MessageFault::Deliver)) => {
            misses_message(input, at_turn)
        }
        _ => false,
    }
}

/// Whether an input is aimed at a message that is not in flight.
fn misses_message(input: &UserInput, view: &View) -> bool {
    match input {
        UserInput::WhatIf(sent, _) | UserInput::Hold(sent) => !view.flights.contains_key(sent),
        UserInput::Command(Command::Message(message, _)) => {
            view.flights.values().all(|flight| hold::reference(&flight.name) != Some(*message))
        }
        _ => false,
    }
}
