//! Adds commands that come with their own times.

use dynamo_sim::Moment;

use super::Session;
use crate::run::commands::plan::Plan;
use crate::run::document::activity::Activity;
use crate::run::trace::order;
use crate::run::trace::stops::Stop;

const ON_A_COPY: &str = "This demonstration runs on a copy. Undo returns to your document.";

impl Session {
    /// The state after the last command of the run and its results, where a [`Plan`] begins.
    pub fn at_end(&self) -> Session {
        let mut next = self.clone();
        next.go_to_end();
        next
    }

    fn go_to_end(&mut self) {
        self.close_why();
        self.leave_variant();
        self.skip_to_result();
        let mut run = self.document.run.clone();
        let end = Stop::unfinished(&mut run, self.after_last_command()).end;
        self.extend(run);
        // On a millisecond of its own, the first command is a step of its own.
        self.seek(Moment::at(order::next_millisecond(end.time)));
    }

    /// The current moment, or that of the script's last command if it is later.
    pub(super) fn after_last_command(&self) -> Moment {
        self.playhead().max(order::last_command(&self.document.run))
    }

    /// Plays a demonstration. It extends a plain run, but only a copy of a run with a text of the
    /// user's. Like an example, that copy is not stored until the user edits it.
    pub(super) fn perform(&mut self, plan: &Plan) -> Result<(), String> {
        self.close_why();
        self.skip_to_result();
        self.checkpoint();
        let is_copy = self.document.has_own_text();
        if is_copy && self.document.identity.is_work {
            self.detach();
            if self.is_own() {
                self.document_mut().set_activity(Activity::Opened);
            }
            self.say(ON_A_COPY.into(), false);
        }
        self.go_to_end();
        self.add(plan.commands.clone())?;
        self.document_mut().identity_mut().is_work &= !is_copy;
        self.simulate_to(plan.end.time);
        self.player.play_to(Stop::at(plan.end));
        self.present();
        Ok(())
    }
}
