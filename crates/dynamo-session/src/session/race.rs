//! A power button applies at the moment on screen. If that interrupts a request, the user may have
//! meant "next", which is one click away until the next change.

use std::rc::Rc;

use dynamo_core::NodeId;
use dynamo_sim::Command;
use dynamo_sim::trace::Access;

use super::{Session, UserInput};
use crate::document::Document;
use crate::document::history::History;
use crate::document::player::Player;
use crate::trace::refusal::Refusal;

/// A crash that has interrupted a request, and the state before it. Unlike a snapshot for Undo,
/// that includes the later stages of the playing action.
#[derive(Debug, PartialEq)]
pub(super) struct Race {
    node: NodeId,
    verb: &'static str,
    document: Rc<Document>,
    player: Player,
    history: Rc<History>,
}

impl Session {
    /// The label of the offer to give the last crash in its turn.
    pub fn race_offer(&self) -> Option<String> {
        let race = self.pending.race.as_ref().filter(|_| self.offers().status)?;
        Some(format!("Crash it after the {} instead", race.verb))
    }

    /// The race that an input would cause at the moment on screen.
    pub(super) fn race_of(&self, input: &UserInput) -> Option<Rc<Race>> {
        let &UserInput::Command(Command::Crash(node)) = input else { return None };
        let rest = self.next_turn().filter(|_| self.offers().shortcuts)?;
        let verb = match rest.view().requests.get(&self.player.request()?)?.started.access {
            Access::Get { .. } => "get",
            Access::Put { value: None, .. } => "delete",
            Access::Put { .. } => "put",
        };
        let (document, player) = (self.document.clone(), self.player.clone());
        Some(Rc::new(Race { node, verb, document, player, history: self.trail.history.clone() }))
    }

    /// Undoes the crash, and gives it again in its turn.
    pub(super) fn avoid_race(&mut self) -> Result<(), Refusal> {
        let Some(race) = self.pending.race.take() else { return Ok(()) };
        self.set_document(Document::clone(&race.document), race.player.clone());
        self.trail.history = race.history.clone();
        self.selection_mut().forget_events();
        self.follow_rest();
        // The user may have fixed the speed since, at which nothing takes turns.
        if self.next_turn().is_none() {
            self.skip_to_result();
        }
        // Whoever asks for this needs no advice on how to interrupt.
        self.user.has_had_advice = true;
        self.give_in_turn(Command::Crash(race.node).into())
    }
}
