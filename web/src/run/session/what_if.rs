//! Drops, delays or holds one message.

use dynamo_core::Duration;
use dynamo_sim::script::MessageFault;
use dynamo_sim::{EventId, Moment, hold};

use super::Session;
use crate::run::commands::message_faults::{commands, is_changeable};
use crate::run::course::study::Study;
use crate::run::selection::Mode;
use crate::run::trace::stops::Stop;

impl Session {
    /// Keeps all later commands, and plays from the message to the new result.
    pub(super) fn what_if(&mut self, id: EventId, delay: Option<Duration>) -> Result<(), String> {
        let now = self.playhead();
        let at = self.inject(id, delay.map_or(MessageFault::Lose, MessageFault::Delay))?;
        self.play_unfinished(now.max(Moment::at(at.time + delay.unwrap_or_default())));
        Ok(())
    }

    /// Holds a message, and plays to the response of its request.
    pub(super) fn hold(&mut self, id: EventId) -> Result<(), String> {
        self.inject(id, hold::HOLD)?;
        // Its controls are on the ring.
        let selection = self.selection_mut();
        selection.show_mode(Mode::Key);
        selection.enlarged = selection.enlarged.map(|_| false);
        self.play_unfinished(self.playhead());
        Ok(())
    }

    /// Adds a fault and goes to its moment, which it returns.
    fn inject(&mut self, id: EventId, fault: MessageFault) -> Result<Moment, String> {
        let commands = {
            let run = self.document.run.get();
            let is_changeable = is_changeable(&run, id, fault == MessageFault::Lose);
            commands(&run, id, self.playhead(), fault).filter(|_| is_changeable)
        };
        let commands = commands.ok_or("This message is lost anyway. Select one that arrives.")?;
        let at = commands[commands.len() - 1].0;
        self.checkpoint();
        self.add(commands)?;
        self.selection_mut().forget_events();
        // In the past, the stages of a compound action would follow the wrong result.
        if at != self.playhead() {
            self.seek(at);
        }
        if self.document.is_lesson() && !self.document.lesson().is_some_and(Study::is_at_exercise) {
            let text = "The lesson describes the run without this fault. Undo returns to it.";
            self.say(text.into(), false);
        }
        Ok(at)
    }

    fn play_unfinished(&mut self, at: Moment) {
        let mut run = self.document.run.clone();
        let end = Stop::unfinished(&mut run, at).end;
        self.extend(run);
        self.play_to(end);
        self.present();
    }
}
