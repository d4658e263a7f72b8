//! An explanation shows the moment that it speaks of: later, the ring may contradict it.

use std::rc::Rc;

use dynamo_sim::Moment;
use dynamo_sim::explain::Question;

use super::Session;
use crate::selection::why;
use crate::selection::{BeforeWhy, Mode};
use crate::trace::order::Way;
use crate::trace::replay::Replay;
use crate::trace::stops;

impl Session {
    /// Opens an explanation at its moment.
    pub(super) fn ask_why(&mut self, question: Question) {
        self.close_why();
        let now = self.playhead();
        let was_live = self.player.is_playing() && self.is_live();
        let explained = stops::explanation(&self.document.run, &question).unwrap_or(now);
        let before = BeforeWhy { moment: now, explained, mode: self.mode(), was_live };
        self.player.move_to(explained);
        self.player.set_playing(false);
        Rc::make_mut(&mut self.selection).ask_why(&self.document.run, question, before);
    }

    /// Closes the explanation. Unless the user has moved the playhead, it returns to where it was,
    /// and an interrupted action runs on to its result.
    pub(super) fn close_why(&mut self) {
        let BeforeWhy { moment, explained, mode, was_live } = self.selection.before_why;
        if self.selection_mut().why.take().is_some() && explained == self.playhead() {
            self.player.move_to(moment);
            self.player.set_playing(was_live || self.player.stop().is_some());
            self.selection_mut().show_mode(mode);
        }
    }

    /// Shows a step of the open explanation.
    pub(super) fn explain(&mut self, moment: Moment) {
        self.player.move_to(moment);
        self.player.set_playing(false);
        self.selection_mut().before_why.explained = moment;
    }

    /// Shows the next or the previous step of the open explanation. False if none is open.
    pub(super) fn turn_explanation(&mut self, way: Way) -> bool {
        let Some(why) = why::open(&self.document.run, &self.selection) else { return false };
        let now = self.playhead();
        let mut moments = why.reasons.iter().map(|it| it.moment);
        match way {
            Way::Forward => match moments.find(|it| *it > now) {
                Some(next) => self.explain(next),
                None => self.close_why(),
            },
            Way::Back => self.explain(moments.rfind(|it| *it < now).unwrap_or(now)),
        }
        true
    }

    /// Plays a request again, beside the same one under another setting.
    pub(super) fn replay(&mut self, replay: &Replay) -> Result<(), String> {
        self.vary(replay.variant)?;
        self.selection_mut().show_mode(Mode::Key);
        self.pause_at(replay.span[0]);
        self.play_to(replay.span[1]);
        Ok(())
    }
}
