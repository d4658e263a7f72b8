//! Adds commands that come with their own times: demonstrations, batches and faults of one message.

use dynamo_analysis::overview::Mode;
use dynamo_core::{Duration, Key};
use dynamo_sim::script::MessageFault;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, hold};

use super::Session;
use crate::commands::batch::Batch;
use crate::commands::message_faults::{commands, is_changeable};
use crate::commands::plan::Plan;
use crate::course::study::Study;
use crate::trace::order;
use crate::trace::refusal::Refusal;
use crate::trace::stops::Stop;

const ON_A_COPY: &str = "This demonstration runs on a copy. Undo returns to your document.";

impl Session {
    /// Goes past the last command of the run and its results, where a [`Plan`] begins.
    pub(super) fn go_to_end(&mut self) {
        self.close_why();
        self.skip_to_result();
        let last = self.after_last_command();
        let end = self.look_ahead(|run| Stop::unfinished(run, last)).end;
        // On a millisecond of its own, the first command is a step of its own.
        self.seek(Moment::at(order::next_millisecond(end.time)));
    }

    /// The current moment, or that of the script's last command if it is later.
    pub(super) fn after_last_command(&self) -> Moment {
        self.playhead().max(order::last_command(&self.document.run))
    }

    /// Plays a demonstration. It extends a plain run, but only a copy of a run with a text of the
    /// user's. Like an example, that copy is not stored until the user edits it.
    pub(super) fn perform(&mut self, plan: &Plan) -> Result<(), Refusal> {
        self.close_why();
        self.skip_to_result();
        self.checkpoint();
        let is_copy = self.document.has_own_text();
        if is_copy && self.document.identity.is_work {
            self.continue_on_copy();
            self.say(ON_A_COPY.into(), false);
        }
        self.go_to_end();
        self.add(plan.commands.clone())?;
        self.document_mut().identity_mut().is_work &= !is_copy;
        self.simulate_to(plan.end.time);
        self.parts.player.play_to(Stop::at(plan.end));
        self.present();
        Ok(())
    }

    /// Puts new keys one after the other: `first` if it is new, then `k1`, `k2` and so on.
    pub(super) fn add_keys(&mut self, count: u16, first: Option<Key>) -> Result<(), Refusal> {
        self.finish_step();
        self.checkpoint();
        let old = self.document.clone();
        let later = self.make_room(Batch::span(count))?;
        let now = self.playhead();
        let Batch { commands, awaited, end } = Batch::of(&self.document.run, now, count, first)?;
        self.add(commands)?;
        self.remember_arrangement();
        self.delay_later_steps(later, &old)?;
        if !self.is_live() {
            let stop = self.look_ahead(|run| Stop::result(run, end, awaited));
            self.parts.player.play_to(stop);
        }
        self.parts.player.set_playing(true);
        self.present();
        Ok(())
    }

    /// Keeps all later commands, and plays from the message to the new result.
    pub(super) fn what_if(&mut self, id: EventId, delay: Option<Duration>) -> Result<(), Refusal> {
        let now = self.playhead();
        let at = self.inject(id, delay.map_or(MessageFault::Lose, MessageFault::Delay))?;
        self.play_unfinished(now.max(Moment::at(at.time + delay.unwrap_or_default())));
        Ok(())
    }

    /// Holds a message, and plays to the response of its request.
    pub(super) fn hold(&mut self, id: EventId) -> Result<(), Refusal> {
        self.inject(id, hold::HOLD)?;
        // Its controls are on the ring.
        let selection = self.selection_mut();
        selection.show_mode(Mode::Key);
        selection.enlarged = selection.enlarged.map(|_| false);
        self.play_unfinished(self.playhead());
        Ok(())
    }

    /// Adds a fault and goes to its moment, which it returns.
    fn inject(&mut self, id: EventId, fault: MessageFault) -> Result<Moment, Refusal> {
        let commands = {
            let run = self.pictured_run().get();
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
        let end = self.look_ahead(|run| Stop::unfinished(run, at)).end;
        self.play_to(end);
        self.present();
    }
}
