//! Enters a mode of free play, and applies the buttons of the Merkle mode.

use dynamo_sim::Moment;

use super::Session;
use crate::commands::merkle::{Experiment, MerkleStep, Pair};
use crate::commands::presets::Preset;
use crate::selection::topic::Topic;
use crate::trace::order;
use crate::trace::refusal::Refusal;
use crate::trace::stops::Stop;

impl Session {
    pub(super) fn show_topic(&mut self, topic: Topic) {
        let now = self.playhead();
        self.selection_mut().show_topic(topic, now);
        if topic == Topic::Merkle
            && self.document.study().is_none()
            && !self.is_live()
            && let Some(key) = self.preset_key()
            && let Some(pair) = Experiment::of(&self.document.run, &self.view(), &key).difference
        {
            self.selection_mut().lend_focus(key, pair.key);
        }
    }

    pub(super) fn take_merkle_step(&mut self, step: MerkleStep) -> Result<(), Refusal> {
        self.require_shortcuts()?;
        self.finish_step();
        self.wait_for_repair();
        let Some(key) = self.preset_key() else { return Ok(()) };
        let (run, view) = (self.document.run.clone(), self.view());
        let experiment = Experiment::of(&run, &view, &key);
        let change_of_key = experiment.change_of_key();
        let (commands, pair) = match step {
            MerkleStep::OneToken => return self.submit_preset(Preset::Tokens(1)),
            MerkleStep::AddKeys => return self.add_keys(experiment.missing_keys()?, Some(key)),
            MerkleStep::MissWrite => (experiment.missed_write()?, experiment.target),
            MerkleStep::Wipe => (experiment.wipe()?, experiment.target),
            MerkleStep::Compare => (experiment.comparison()?, experiment.difference),
            MerkleStep::Periodic => (experiment.periodic_switch(), experiment.difference),
        };
        self.submit_all(vec![commands])?;
        if step == MerkleStep::MissWrite {
            self.name_change("Miss a write");
        }
        let Some(pair) = pair else { return Ok(()) };
        match step {
            MerkleStep::MissWrite => self.play_past_suspicion(),
            MerkleStep::Periodic => self.play_to_repair(&pair),
            _ => {}
        }
        if let (MerkleStep::MissWrite | MerkleStep::Wipe, Some(text)) = (step, change_of_key) {
            self.say_briefly(text);
        }
        self.selection_mut().lend_focus(key, pair.key);
        Ok(())
    }

    /// After its last step, a repair still compares with other peers, and would undo a new fault.
    pub(super) fn wait_for_repair(&mut self) {
        let (now, run) = (self.playhead(), self.document.run.clone());
        let steps = &run.index().steps;
        let mut ends = steps.endings().iter().filter(|ending| ending.is_of_manual_repair());
        if let Some(end) = ends.find(|ending| ending.moment > now).map(|ending| ending.moment)
            && steps.all()[steps.over(now)..].iter().all(|step| step.start > end)
        {
            self.parts.player.move_to(Moment::at(order::next_millisecond(end.time)));
        }
    }

    /// Until its ping is answered, the coordinator suspects the replica that missed a write, and
    /// the user's next request would avoid it.
    fn play_past_suspicion(&mut self) {
        let Some(stop) = self.player.stop().cloned() else { return };
        let timeout = Moment::end_of(stop.end.time + self.view().settings.config.answer_within);
        let end = self.look_ahead(|run| Stop::unfinished(run, timeout)).end;
        self.parts.player.play_to(Stop { end, ..stop });
        self.parts.player.restart_caption(&self.parts.document.run);
    }

    /// Plays until periodic anti-entropy has repaired a difference, if it can.
    fn play_to_repair(&mut self, pair: &Pair) {
        let view = self.view();
        let will_repair =
            view.settings.config.exchange_every.is_some() && pair.prerequisite(&view).is_none();
        if will_repair && !self.is_live() && !self.player.is_free() {
            let stop =
                self.look_ahead(|run| Stop::once(run, view.moment, &|view| pair.is_in_sync(view)));
            self.parts.player.play_to(stop);
            self.present();
        }
    }
}
