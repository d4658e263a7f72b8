//! An explanation shows the moment that it speaks of: later, the ring may contradict it.

use std::rc::Rc;

use dynamo_sim::explain::Question;
use dynamo_sim::{EventId, Moment};

use super::Session;
use crate::selection::why;
use crate::selection::{BeforeWhy, Mode};
use crate::trace::order::Way;
use crate::trace::replay::Replay;
use crate::trace::stops;

/// A request for an explanation.
#[derive(Clone, Debug)]
pub enum Explain {
    /// Explains something.
    Why(Question),
    /// Shows the second run, and explains one of its responses.
    WhyInOther(EventId),
    /// Shows the step of the open explanation that has this moment.
    Step(Moment),
    /// Plays a request again, beside the same one under another setting.
    Replay(Replay),
}

impl Session {
    pub(super) fn explain(&mut self, action: Explain) -> Result<(), String> {
        match action {
            Explain::Why(question) => self.ask_why(question),
            Explain::WhyInOther(id) => self.ask_why_in_other(id),
            Explain::Step(moment) => self.show_reason(moment),
            Explain::Replay(replay) => {
                self.vary(replay.variant)?;
                self.selection_mut().show_mode(Mode::Key);
                self.pause_at(replay.span[0]);
                self.play_to(replay.span[1]);
            }
        }
        Ok(())
    }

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
    fn show_reason(&mut self, moment: Moment) {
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
                Some(next) => self.show_reason(next),
                None => self.close_why(),
            },
            Way::Back => self.show_reason(moments.rfind(|it| *it < now).unwrap_or(now)),
        }
        true
    }
}
