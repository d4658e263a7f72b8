//! Adds the commands of "Recover all" as one change, and plays them.

use dynamo_core::Duration;
use dynamo_sim::{Command, Moment, Time};

use super::Session;
use crate::commands::plan::Plan;
use crate::course::lecture::script_until;
use crate::document::Edit;
use crate::status::recovery;
use crate::trace::order;
use crate::trace::refusal::Refusal;
use crate::trace::stops::Stop;

impl Session {
    pub(super) fn recover(&mut self) -> Result<(), Refusal> {
        if !self.offers().remedies {
            return Err("Recover all is not available in a lesson or in the tour.".into());
        }
        self.finish_step();
        let before = self.clone();
        self.checkpoint();
        self.name_change("Recover all");
        self.make_room(Duration::ZERO)?;
        let Plan { commands, mut end } = self.recovery_plan();
        if commands.is_empty() {
            // Time alone is enough, which is no change to undo.
            *self = before;
        } else {
            let later = self.make_room(end.time.since(self.playhead().time))?;
            self.add(commands.clone())?;
            self.remember_arrangement_on(&commands, end);
            self.delay_later_steps(later, &before.document)?;
        }
        if !self.is_live() {
            let stop = self.look_ahead(|run| Stop::unfinished(run, end));
            end = stop.before_next_command(&self.document.run, end).end;
            self.parts.player.play_to(Stop::at(end));
        }
        self.parts.player.set_playing(true);
        self.present();
        Ok(())
    }

    /// Each command can begin a step, which would leave the user's mode unless it has a note.
    fn remember_arrangement_on(&mut self, commands: &[(Moment, Command)], end: Moment) {
        let Some(Edit::Comment(_, note)) = self.document.noting(self.selection.arrangement(), end)
        else {
            return;
        };
        for (at, command) in commands {
            if let Some(line) = self.document.line_of(*at, command) {
                self.change(Edit::Comment(line, note.clone()));
            }
        }
    }

    /// Later steps will wait for the recovery, so it is planned without them.
    fn recovery_plan(&self) -> Plan {
        let (run, now) = (&self.document.run, self.playhead());
        if order::last_command(run) > now {
            return recovery::plan(&run.revised(script_until(run, now), Time::ZERO, u64::MAX), now);
        }
        recovery::plan(run, now)
    }
}
