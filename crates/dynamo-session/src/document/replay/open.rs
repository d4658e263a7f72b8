//! The open replay: what it changes, both runs once they are simulated, and the turn that is shown.

use std::rc::Rc;

use super::{ReplayVerdict, Replayed};
use crate::commands::what_if::WhatIf;
use crate::document::Document;
use crate::document::comparison::why_replay_cannot_follow;
use crate::trace::order::Way;
use crate::trace::refusal::Refusal;

/// The replay that is shown in place of the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct OpenReplay {
    what_if: WhatIf,
    /// Both runs and the answer, once they are simulated.
    pub result: Option<(Rc<Replayed>, ReplayVerdict)>,
    /// The index of the turn that is shown.
    pub turn: usize,
}

impl OpenReplay {
    /// An empty replay, so that the page can respond before it is simulated.
    pub(crate) fn new(what_if: WhatIf) -> Self {
        OpenReplay { what_if, result: None, turn: 0 }
    }

    /// This replay with both runs simulated, at the turn that its answer is about.
    pub(crate) fn simulated(&self, document: &Document) -> Result<OpenReplay, Refusal> {
        let replayed = document.replayed(&self.what_if)?;
        if replayed.turns.is_empty() {
            return Err("There is nothing to replay yet. Put a key first.".into());
        }
        let [own, replay] = &replayed.runs;
        if let Some(why) = why_replay_cannot_follow(replay, own, &self.what_if) {
            return Err(why.into());
        }
        Ok(OpenReplay::of(replayed))
    }

    /// Opens a replay at the request that it is about, or else at its first difference.
    pub(crate) fn of(replayed: Replayed) -> OpenReplay {
        let verdict = replayed.verdict();
        OpenReplay {
            what_if: replayed.what_if.clone(),
            turn: replayed.asked_turn().unwrap_or(verdict.turn()),
            result: Some((Rc::new(replayed), verdict)),
        }
    }

    /// What it changes.
    pub fn what_if(&self) -> &WhatIf {
        &self.what_if
    }

    /// Both runs, once they are simulated.
    pub(crate) fn replayed(&self) -> Option<&Rc<Replayed>> {
        self.result.as_ref().map(|(replayed, _)| replayed)
    }

    /// Shows the next or the previous command, if there is one.
    pub(crate) fn turn(&mut self, way: Way) {
        let Some(replayed) = self.replayed() else { return };
        self.turn = match way {
            Way::Forward => (self.turn + 1).min(replayed.turns.len() - 1),
            Way::Back => self.turn.saturating_sub(1),
        };
    }
}
