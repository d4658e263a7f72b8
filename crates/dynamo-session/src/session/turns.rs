//! Buttons take turns. A few simulated milliseconds last seconds on screen, so a click during the
//! motion means "next": it applies where the playing action comes to rest.

use std::cell::OnceCell;
use std::rc::Rc;

use dynamo_explain::steps::StepKind;
use dynamo_sim::script::MessageFault;
use dynamo_sim::{Command, Moment, View, hold, reach};

use super::{Session, UserInput};
use crate::document::Document;
use crate::document::player::Speed;
use crate::selection::Selection;
use crate::trace::refusal::Refusal;
use crate::trace::stops::Stop;

const ARRIVED: &str = "That message is no longer in flight, so nothing was done to it.";

/// Where the next click applies, while that is ahead of the picture.
#[derive(Debug)]
pub struct NextTurn {
    /// The document, with all stages of the playing action.
    pub document: Rc<Document>,
    /// The moment at which that action is over.
    pub moment: Moment,
    view: OnceCell<Rc<View>>,
}

impl NextTurn {
    /// The cluster at that moment.
    pub fn view(&self) -> &Rc<View> {
        self.view.get_or_init(|| Rc::new(self.document.run.get().view_at(self.moment)))
    }
}

impl PartialEq for NextTurn {
    fn eq(&self, other: &Self) -> bool {
        self.document.run == other.document.run && self.moment == other.moment
    }
}

impl Session {
    /// Where a button applies, unless that is the moment on screen.
    pub fn next_turn(&self) -> Option<&Rc<NextTurn>> {
        self.pending.rest.as_ref()
    }

    /// Advice on the first fault or membership change that has waited for its turn.
    pub fn advice(&self) -> Option<&'static str> {
        self.pending.has_advice.then_some("To interrupt an action, pause it first.")
    }

    /// Whoever pauses, fixes the speed or lets time run freely chooses the moment themselves.
    fn takes_turns(&self) -> bool {
        let is_action = self.player.is_playing() && self.player.stop().is_some();
        let has_traffic = self.document.run.index().loads.at(self.playhead()).is_some();
        self.player.is_lagging() || is_action && self.speed() == Speed::Automatic && !has_traffic
    }

    /// Goes to where a button applies.
    pub(super) fn go_to_turn(&mut self) {
        self.parts.player.catch_up();
        if self.takes_turns() {
            // A later stage would take the focus from a key that the user has typed since.
            let selection = self.selection.clone();
            self.skip_to_result();
            self.parts.selection = selection;
            self.parts.player.release_caption();
        }
    }

    /// Looks ahead once for each action. The copy is dropped, so it grades and reports nothing.
    pub(super) fn follow_rest(&mut self) {
        if !self.takes_turns() {
            self.pending.rest = None;
        } else if self.pending.rest.is_none() {
            let mut ahead = self.clone();
            ahead.go_to_turn();
            let (moment, document) = (ahead.playhead(), ahead.parts.document);
            self.pending.rest = Some(Rc::new(NextTurn { document, moment, view: OnceCell::new() }));
        }
    }

    /// While earlier clicks wait, a command at the moment on screen would overtake them.
    pub(super) fn give_now(&mut self, input: UserInput) -> Result<(), Refusal> {
        match self.next_turn().filter(|_| self.player.is_lagging()) {
            None => {
                let race = self.race_of(&input);
                self.give(input)?;
                self.pending.race = race;
                Ok(())
            }
            Some(rest) if misses_message(&input, rest.view()) => Err(ARRIVED.into()),
            Some(_) => self.give_in_turn(input),
        }
    }

    pub(super) fn give_in_turn(&mut self, input: UserInput) -> Result<(), Refusal> {
        let Some(view) = self.next_turn().map(|rest| rest.view().clone()) else {
            return self.give(input);
        };
        if self.player.is_lagging() && is_repeated(&input, &view) {
            return Ok(());
        }
        let mut rest = self.clone();
        rest.go_to_turn();
        // The command may undo a goal that the playing action reaches.
        rest.follow_lesson();
        let mut next = rest.clone();
        next.give(input)?;
        let run = &rest.document.run;
        if next.document.run.is_same_run(run) {
            return Ok(());
        }
        // A command can also lead back, to its message or to the start of an exercise.
        if next.playhead() >= rest.playhead() {
            if next.has_disturbed_cluster() && !next.user.has_had_advice {
                (next.pending.has_advice, next.user.has_had_advice) = (true, true);
            }
            let Selection { mode, pick, focus, .. } = &*rest.selection;
            let caption = run.caption_in(
                *mode,
                &view,
                pick.as_ref(),
                rest.selection.viewer(),
                rest.caption(),
                focus.as_ref(),
            );
            next.parts.player.lag_behind(
                &self.player,
                &rest.player,
                run,
                caption.unwrap_or_default(),
            );
        }
        *self = next;
        Ok(())
    }

    /// Whether the command that was just given is a fault or a membership change.
    fn has_disturbed_cluster(&self) -> bool {
        let step = self.current_step().map(|index| &self.document.run.index().steps.all()[index]);
        step.is_some_and(|step| step.kind == StepKind::Fault)
            || self.player.stop().is_some_and(Stop::changes_membership)
    }
}

/// Whether the lagging picture has offered something that an earlier click has done already.
fn is_repeated(input: &UserInput, rest: &View) -> bool {
    let is_up = |node| rest.nodes.get(node).map(|node| node.is_up());
    match input {
        UserInput::Command(Command::Crash(node)) => is_up(node) == Some(false),
        UserInput::Command(Command::Restart(node)) => is_up(node) == Some(true),
        UserInput::Command(Command::Heal) => reach::are_all_open(&rest.links),
        UserInput::Command(Command::Message(_, MessageFault::Deliver)) => {
            misses_message(input, rest)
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
