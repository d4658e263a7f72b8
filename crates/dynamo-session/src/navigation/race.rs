//! A power button applies at the moment on screen. If that interrupts a request, the user may have
//! meant "next", which is one click away until the next change.

use std::rc::Rc;

use dynamo_core::NodeId;
use dynamo_sim::trace::Access;

use super::{Navigation, UndoHistory};
use crate::document::Document;
use crate::playback::{Playback, Player};

/// A crash that has interrupted a request, and the state before it. Unlike a snapshot for Undo,
/// that includes the later stages of the playing action.
#[derive(Debug, PartialEq)]
pub(crate) struct Race {
    node: NodeId,
    verb: &'static str,
    document: Rc<Document>,
    player: Player,
    history: Rc<UndoHistory>,
    /// [`Playback::rewrites`] after the crash. Returning would undo any later rewrite too.
    rewrites: u32,
}

impl Navigation {
    /// The race that crashing a node at the moment on screen would cause.
    pub(crate) fn race_of(&self, playback: &Playback, node: NodeId) -> Option<Race> {
        let requests = &playback.next_turn()?.view().requests;
        let verb = match requests.get(&playback.player.request()?)?.started.access {
            Access::Get { .. } => "get",
            Access::Put { value: None, .. } => "delete",
            Access::Put { .. } => "put",
        };
        Some(Race {
            node,
            verb,
            document: playback.document.clone(),
            player: playback.player.clone(),
            history: self.earlier.history.clone(),
            rewrites: playback.rewrites(),
        })
    }

    /// Keeps the race, if any, of the command that has just been given.
    pub(crate) fn keep_race(&mut self, playback: &Playback, race: Option<Race>) {
        self.race = race.map(|race| Rc::new(Race { rewrites: playback.rewrites(), ..race }));
    }

    fn open_race(&self, playback: &Playback) -> Option<Rc<Race>> {
        self.race.clone().filter(|race| race.rewrites == playback.rewrites())
    }

    /// The kind of request that the last crash has interrupted, such as "put".
    pub(crate) fn interrupted_request(&self, playback: &Playback) -> Option<&'static str> {
        Some(self.open_race(playback)?.verb)
    }

    /// Returns to the state before that crash, and returns its node.
    pub(crate) fn undo_race(&mut self, playback: &mut Playback) -> Option<NodeId> {
        let race = self.open_race(playback)?;
        playback.set_document(Document::clone(&race.document), race.player.clone());
        playback.forget_events();
        self.earlier.history = race.history.clone();
        self.note_replacement();
        Some(race.node)
    }
}
