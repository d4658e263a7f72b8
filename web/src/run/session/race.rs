//! Stages the steps of the tour that need a trial or a new run: a race with a held write, a put that
//! times out, and the conflict under last write wins.

use dynamo_core::{ClientId, Strictness, Value, Versioning};
use dynamo_sim::script::{Setting, Trigger};
use dynamo_sim::{Command, EventId};

use super::Session;
use crate::run::commands::proposal;
use crate::run::document::activity::Activity;
use crate::run::document::file::extensible;
use crate::run::merge;
use crate::run::tour::chapter::Chapter;
use crate::run::tour::suggestion::Step;
use crate::run::trace::hold;
use crate::run::trace::stops::Stop;

impl Session {
    /// Sets R and W, and puts with a held write. If it `reads`, a get overtakes that write. The times
    /// of these commands depend on each other, so they are tried out first.
    pub(super) fn race(&mut self, quorum: u8, reads: bool) -> Result<(), String> {
        let mut trial = self.clone();
        trial.submit_all(vec![vec![
            Command::Set(Setting::R(quorum)),
            Command::Set(Setting::W(quorum)),
        ]])?;
        if let Some(write) = trial.put_to_all()? {
            trial.hold(write)?;
            trial.skip_to_result();
            if let Some((_, get)) = hold::overtaking_get(&trial.view(), write).filter(|_| reads) {
                trial.submit(get)?;
            }
        }
        trial.skip_to_result();
        let known = self.document.run.get().script().lines.len();
        let lines = trial.document.run.get().script().lines[known..].to_vec();
        let commands = lines.into_iter().filter_map(|line| match line.trigger {
            Trigger::At(at) => Some((at, line.command)),
            Trigger::When(_) => None,
        });
        self.checkpoint();
        self.add(commands.collect())?;
        self.player.play_to(Stop::at(trial.playhead()));
        self.present();
        Ok(())
    }

    /// Begins the chapter again, with the larger quorums.
    pub(super) fn repeat_race(&mut self) -> Result<(), String> {
        self.enter(Chapter::Quorums);
        self.skip_to_result();
        let history = self.history.clone();
        self.race(2, true)?;
        self.history = history;
        Ok(())
    }

    /// Begins the chapter again, so that the coordinator suspects nobody and tries the put.
    pub(super) fn time_out(&mut self) -> Result<(), String> {
        self.enter(Chapter::Quorums);
        self.skip_to_result();
        let Some(key) = self.preset_key() else { return Ok(()) };
        let (view, client, history) = (self.view(), ClientId(1), self.history.clone());
        let replicas = view.primaries(&key);
        // With the value of the race, it would be taken for that confirmed put.
        let mut put = merge::put(client, &key, Value::new("milk, eggs").ok());
        if let Command::Operation(it) = &mut put {
            (it.via, it.needed, it.strictness) = (
                replicas.first().copied(),
                Some(view.settings.quorum.n()),
                Some(Strictness::Strict),
            );
        }
        self.submit_all(vec![
            replicas.last().copied().map(Command::Crash).into_iter().chain([put]).collect(),
        ])?;
        self.history = history;
        Ok(())
    }

    /// Gives the chapter's commands up to its merge to a cluster with last write wins, and plays from
    /// the end of the partition. Detours are left out, because they may have no conflict.
    pub(super) fn replay_with_timestamps(&mut self) -> Result<(), String> {
        let mut trial = self.clone();
        trial.enter(Chapter::Conflicts);
        let (mut start, mut last) = (trial.playhead(), Vec::new());
        while let Some(Step::Do(stages)) = trial.suggestion().map(|it| it.step) {
            trial.skip_to_result();
            if stages == [[Command::Heal]] {
                start = trial.playhead();
            }
            last.clone_from(&stages);
            trial.submit_all(stages)?;
        }
        trial.skip_to_result();
        // The last get also repairs a replica. Its repetition shows only what is left.
        trial.submit_all(last)?;
        trial.skip_to_result();
        let mut script = trial.document.run.get().script().clone();
        script.setup.config.versions = Versioning::Newest;
        self.open(extensible(script), Activity::Chapter(Chapter::Conflicts, None));
        self.simulate_to(trial.playhead().time);
        self.pause_at(start);
        self.player.play_to(Stop::at(trial.playhead()));
        self.present();
        Ok(())
    }

    /// Puts through the first replica, and returns the record of its write to the last one.
    fn put_to_all(&mut self) -> Result<Option<EventId>, String> {
        let Some(key) = self.preset_key() else { return Ok(None) };
        let (view, client) = (self.view(), ClientId(1));
        let replicas = view.primaries(&key);
        let mut put =
            merge::put(client, &key, Value::new(proposal::value(&view, &key, client)).ok());
        if let Command::Operation(it) = &mut put {
            it.via = replicas.first().copied();
        }
        self.submit(put)?;
        let (first, run) = (self.document.run.events_at(self.playhead()), self.document.run.get());
        let write = run.trace().iter_from(first).map(|(id, _)| id).find(|id| {
            run.trace().message(*id).is_some_and(|(name, message)| {
                message.as_write().is_some()
                    && replicas.last().is_some_and(|it| name.to == (*it).into())
            })
        });
        Ok(write)
    }
}
