//! Applies the user's commands at the current moment, and plays them to their result.

use dynamo_core::Duration;
use dynamo_sim::script::Trigger;
use dynamo_sim::{Command, Moment};

use super::Session;
use crate::run::cluster;
use crate::run::document::Edit;
use crate::run::look::Look;
use crate::run::player::Stages;
use crate::run::presets::{Preset, partition};
use crate::run::problems;
use crate::run::selection::Mode;
use crate::run::stops::{self, Stop};

impl Session {
    /// The state after a command, without any time passing.
    ///
    /// # Errors
    ///
    /// The reason why the command is rejected.
    pub fn with_command(&self, command: Command) -> Result<Session, String> {
        let mut next = self.clone();
        next.act(command)?;
        next.follow_lesson();
        Ok(next)
    }

    /// The state at the result of the action that is playing, with all of its stages.
    pub fn at_result(&self) -> Session {
        let mut next = self.clone();
        next.skip_to_result();
        next.follow_lesson();
        next
    }

    pub(super) fn act(&mut self, command: Command) -> Result<(), String> {
        self.checkpoint();
        self.insert(command)?;
        self.player.jump(self.playhead());
        Ok(())
    }

    /// Starts a command. A request interrupts the playback of an earlier one and follows its
    /// response, so that a client does not conflict with itself.
    pub(super) fn submit(&mut self, command: Command) -> Result<(), String> {
        let is_changing = self.player.stop().is_some_and(Stop::changes_membership);
        if is_changing && cluster::depends_on_membership(&self.view(), &command) {
            self.skip_to_result();
        }
        if command.request().is_some() {
            self.skip_to_response();
        }
        if !matches!(command, Command::Message(..)) {
            self.finish_step(command.request().map(|it| it.client));
        }
        let now = self.playhead();
        // Used with the keyboard, a list may report one choice twice.
        let is_repeated = matches!(command, Command::Set(_)) && {
            let run = self.document.run.get();
            let last = run.script().lines.iter().rfind(|line| line.trigger == Trigger::At(now));
            last.is_some_and(|line| line.command == command)
        };
        if is_repeated { Ok(()) } else { self.submit_all(vec![vec![command]]) }
    }

    /// Starts a one-click action. It applies to the result of the previous action, so playback
    /// skips there first. A fault applies where the user has paused.
    pub(super) fn submit_preset(&mut self, preset: Preset) -> Result<(), String> {
        self.finish_step(None);
        if !matches!(preset, Preset::CrashReplica | Preset::Partition) {
            self.skip_to_result();
        }
        let Some(key) = self.preset_key() else { return Ok(()) };
        let stages = preset.stages(&self.view(), &key)?;
        if stages.is_empty() {
            return Ok(());
        }
        self.submit_all(stages)?;
        if preset == Preset::Partition {
            partition::warning(&self.view(), &key).into_iter().for_each(|it| self.say(it, false));
        }
        Ok(())
    }

    /// Starts stages of commands, which are undone as a whole.
    pub(super) fn submit_all(&mut self, stages: Vec<Vec<Command>>) -> Result<(), String> {
        self.checkpoint();
        let (mut stages, mut queue) = (stages.into_iter(), self.player.take_stages());
        let first = stages.next().unwrap_or_default();
        queue.extend(stages);
        self.start(first, queue)
    }

    pub(super) fn skip_to_response(&mut self) {
        if self.keeps_order() {
            self.finish_step(None);
        } else if self.player.has_stages() {
            self.skip_to_result();
        } else if let Some(response) = self.player.stop().map(|it| it.response) {
            self.player.skip_to(response);
        }
    }

    pub(super) fn skip_to_result(&mut self) {
        while let Some(end) = self.player.stop().map(|it| it.end) {
            self.player.skip_to(end);
            self.settle();
        }
    }

    /// Starts the next stage when it is due, or pauses at the result.
    pub(super) fn settle(&mut self) {
        let Some(stop) = self.player.stop().filter(|it| it.end <= self.playhead()) else { return };
        // Traffic goes on after the result of a command, but not after a presented step.
        let goes_on = !stop.awaited.is_empty() && self.is_live();
        let mut queue = self.player.take_stages();
        if let Some(commands) = queue.pop_front() {
            return self.attempt(|it| it.start(commands, queue));
        }
        self.player.clear_stop();
        self.player.set_playing(goes_on);
    }

    /// Gives the commands of one stage, and plays to their result.
    fn start(&mut self, commands: Vec<Command>, queue: Stages) -> Result<(), String> {
        let mut runs_freely = self.is_live() || self.player.is_free();
        let mut awaited = self.player.stop().map(|it| it.awaited.clone()).unwrap_or_default();
        let (mut request, mut plays) = (None, self.player.is_playing());
        let is_step = !matches!(commands.first(), Some(Command::Message(..)));
        let later = if is_step { self.make_room(Duration::ZERO) } else { Vec::new() };
        let (is_inserted, has_commands) = (!later.is_empty(), !commands.is_empty());
        for mut command in commands {
            if let Command::Operation(it) = &mut command {
                let run = self.document.run.get();
                it.request.operation = run.script().next_operation(it.request.client);
                request = Some(it.request);
            }
            let view = self.view();
            cluster::check_quorum(&view, &command)?;
            plays |= awaited.add(&view, &command);
            if let Command::Workload(workload) = &command {
                if !workload.is_off() && !self.document.is_lesson() {
                    let enlarged = self.selection.enlarged;
                    self.selection_mut().show(Look { enlarged, ..Look::of(Mode::Keys) });
                }
                // A workload has no single result: it is there to be watched.
                (plays, runs_freely) = (true, true);
            }
            self.insert(command)?;
        }
        if has_commands {
            self.remember_look();
        }
        let now = self.playhead();
        self.reflow(later, now);
        self.player.set_playing(plays);
        self.player.restart_caption(&self.document.run);
        if runs_freely && queue.is_empty() {
            self.player.clear_stop();
        } else if !awaited.is_empty() {
            // Every command changes the future, and with it the result of those before it.
            let mut run = self.document.run.clone();
            let mut stop = Stop::result(&mut run, now, awaited);
            if (request.is_some() || is_inserted) && !self.document.is_lesson() {
                stop = stop.before_next_command(&run, now);
            }
            self.extend(run);
            self.player.set_stop(if queue.is_empty() { stop } else { stop.hurried() }, queue);
            self.player.follow(request);
        }
        Ok(())
    }

    /// Adds a command at the current moment, and shows what it does at once.
    fn insert(&mut self, command: Command) -> Result<(), String> {
        let at = self.playhead();
        self.add(vec![(at, command.clone())])?;
        if let Some(line) = self.document.line_of(at, &command) {
            self.player.move_to(stops::instant(&self.document.run, line, at));
        }
        if let Command::Operation(operation) = command {
            self.selection_mut().focus = Some(operation.key);
        }
        Ok(())
    }

    /// Adds commands to the script, and reports later ones that they make impossible.
    pub(super) fn add(&mut self, commands: Vec<(Moment, Command)>) -> Result<(), String> {
        let old = self.document.run.clone();
        self.document_mut().apply(Edit::Add(commands))?;
        self.selection_mut().forget_command();
        let refused = problems::newly_refused(&old, &self.document.run);
        if !refused.is_empty() {
            self.say(problems::no_longer_apply(&refused), false);
        }
        Ok(())
    }
}
