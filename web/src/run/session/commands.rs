//! Applies the user's commands at the current moment, and plays them to their result.

use std::rc::Rc;

use dynamo_core::Duration;
use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::trace::{Record, TraceEvent};
use dynamo_sim::{Command, Moment, Time, Tree};

use super::Session;
use crate::run::cluster;
use crate::run::outcome::Outcome;
use crate::run::presets::{Preset, partition};
use crate::run::problems::{self, refusals};
use crate::run::selection::Mode;
use crate::run::shared::SharedRun;
use crate::words;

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

    pub(super) fn act(&mut self, command: Command) -> Result<(), String> {
        self.checkpoint();
        self.insert(command)?;
        self.playback.jump(self.playback.playhead);
        Ok(())
    }

    /// Starts a command. A request interrupts the playback of an earlier one and follows its
    /// response, so that a client does not conflict with itself.
    pub(super) fn submit(&mut self, command: Command) -> Result<(), String> {
        let is_changing = self.playback.outcome.as_ref().is_some_and(Outcome::changes_membership);
        let view = || self.document.run.get().view_at(self.playback.playhead);
        if is_changing && cluster::depends_on_membership(&view(), &command) {
            self.skip_to_result();
        }
        if command.request().is_some() {
            self.skip_to_response();
        }
        if !matches!(command, Command::Message(..)) {
            self.finish_step(command.request().map(|it| it.client));
        }
        let now = self.playback.playhead;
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
        let view = self.document.run.get().view_at(self.playback.playhead);
        let stages = preset.stages(&view, &key)?;
        if stages.is_empty() {
            return Ok(());
        }
        self.submit_all(stages)?;
        if preset == Preset::Partition {
            let view = self.document.run.get().view_at(self.playback.playhead);
            partition::warning(&view, &key).into_iter().for_each(|it| self.say(it, false));
        }
        Ok(())
    }

    /// Starts stages of commands, which are undone as a whole.
    pub(super) fn submit_all(&mut self, stages: Vec<Vec<Command>>) -> Result<(), String> {
        self.checkpoint();
        let mut stages = stages.into_iter();
        let first = stages.next().unwrap_or_default();
        self.playback.queue.extend(stages);
        self.start(first)
    }

    pub(super) fn skip_to_response(&mut self) {
        if self.keeps_order() {
            return self.finish_step(None);
        }
        let playback = &mut self.playback;
        let Some(outcome) = &playback.outcome else { return };
        if !playback.queue.is_empty() {
            self.skip_to_result();
        } else {
            playback.playhead = playback.playhead.max(outcome.response);
        }
    }

    pub(super) fn skip_to_result(&mut self) {
        while let Some(stop) = self.playback.next_stop() {
            self.playback.playhead = self.playback.playhead.max(stop);
            self.settle();
        }
    }

    /// Starts the next stage when it is due, or pauses at the result.
    pub(super) fn settle(&mut self) {
        if self.playback.next_stop().is_none_or(|stop| self.playback.playhead < stop) {
            return;
        }
        match self.playback.queue.pop_front() {
            Some(commands) => self.attempt(|it| it.start(commands)),
            None => {
                // Traffic goes on after the result of a command, but not after a presented step.
                let is_result =
                    self.playback.outcome.take().is_some_and(|it| !it.awaited.is_empty());
                self.playback.playing = is_result && self.is_live();
            }
        }
    }

    fn start(&mut self, commands: Vec<Command>) -> Result<(), String> {
        let is_compound = !self.playback.queue.is_empty();
        let previous = self.playback.outcome.clone();
        let mut runs_freely = match self.is_live() {
            true => self.playback.queue.is_empty(),
            false => self.playback.playing && previous.is_none() && !is_compound,
        };
        let mut awaited = previous.map(|it| it.awaited).unwrap_or_default();
        let mut request = None;
        let is_step = !matches!(commands.first(), Some(Command::Message(..)));
        let later = if is_step { self.make_room(Duration::ZERO) } else { Vec::new() };
        let (is_inserted, has_commands) = (!later.is_empty(), !commands.is_empty());
        for mut command in commands {
            {
                let (run, now) = (self.document.run.get(), self.playback.playhead);
                let view = run.view_at(now);
                if let Command::Operation(it) = &mut command {
                    it.request.operation = run.script().next_operation(it.request.client);
                    request = Some(it.request);
                }
                cluster::check_quorum(&view, &command)?;
                self.playback.playing |= awaited.add(&view, &command);
            }
            if let Command::Workload(workload) = &command {
                if !workload.is_off() && !self.document.is_lesson() {
                    self.selection_mut().show_mode(Mode::Keys);
                    self.selection_mut().view = None;
                }
                // A workload has no single result: it is there to be watched.
                self.playback.playing = true;
                runs_freely = self.playback.queue.is_empty();
            }
            self.insert(command)?;
        }
        if has_commands {
            self.remember_look();
        }
        self.reflow(later, self.playback.playhead);
        (self.playback.caption, self.playback.reading) = (None, 0.0);
        self.show_caption();
        if runs_freely {
            self.playback.outcome = None;
        } else if !awaited.is_empty() {
            // Every command changes the future, and with it the result of those before it.
            let mut run = self.document.run.clone();
            let mut outcome = Outcome::of(&mut run, self.playback.playhead, awaited);
            if (request.is_some() || is_inserted) && !self.document.is_lesson() {
                // In the past, the script's later commands would replace the user's result.
                let later = next_command(&run, self.playback.playhead).unwrap_or(outcome.end);
                outcome.end = outcome.end.min(later.max(outcome.response));
            }
            self.playback.request = request.map(|it| (it, outcome.end));
            self.playback.outcome = Some(if is_compound { outcome.hurried() } else { outcome });
            self.extend(run);
        }
        Ok(())
    }

    /// Adds a command to the script at the current moment. In the past, this starts a branch.
    fn insert(&mut self, command: Command) -> Result<(), String> {
        let (at, old) = (self.playback.playhead, self.document.clone());
        let mut tree = Tree::clone(&old.tree);
        let acted = match old.is_about_to_fork() {
            true => tree.fork(old.place, at, command.clone()),
            false => tree.act(old.place, at, command.clone()),
        };
        let place = acted.map_err(words::unfit)?;
        let run = old.run.with_command(at, command.clone());
        let is_new = |line: &Line| line.trigger == Trigger::At(at) && line.command == command;
        let line = run.get().script().lines.iter().rposition(is_new);
        let mut refused = refusals(&run);
        if let Some(refused) = refused.iter().find(|refused| Some(refused.line) == line) {
            return Err(problems::refused(refused));
        }
        self.playback.playhead = line.map_or(at, |line| consequences(&run, line, at));
        let document = self.document_mut();
        (document.tree, document.place, document.run) = (Rc::new(tree), place, run);
        if let Some(other) = &mut document.comparison {
            other.follow(place, at, &command);
        }
        self.is_edited = true;
        self.selection_mut().forget_command();
        if let Command::Operation(operation) = &command {
            self.selection_mut().focus = Some(operation.key.clone());
        }
        // The new line moves those after it on by one.
        let before = refusals(&old.run);
        let moved = |index: usize| index + usize::from(line.is_some_and(|line| index >= line));
        refused.retain(|it| before.iter().all(|other| moved(other.line) != it.line));
        if !refused.is_empty() {
            self.say(problems::no_longer_apply(&refused), false);
        }
        Ok(())
    }
}

/// The last microsecond before the script's next command.
fn next_command(run: &SharedRun, now: Moment) -> Option<Moment> {
    let (acts, run) = (&run.index().acts, run.get());
    let mut times = acts.iter().filter_map(|id| Some(run.trace().get(*id)?.moment.time));
    times.find(|time| *time > now.time).map(|time| Moment::at(Time(time.as_micros() - 1)))
}

/// The moment after everything that follows from a line at the same instant, so that a person who
/// acts while playback is paused sees the effects.
fn consequences(run: &SharedRun, line: usize, at: Moment) -> Moment {
    let (acts, run) = (&run.index().acts, run.get());
    let trace = run.trace();
    let applied = acts.iter().find_map(|id| match trace.get(*id)? {
        Record { event: TraceEvent::CommandApplied { line: index, .. }, moment, .. }
            if *index as usize == line =>
        {
            Some((*id, *moment))
        }
        _ => None,
    });
    let Some((first, moment)) = applied else { return at };
    let mut followers = vec![first];
    let mut place = at.max(moment);
    for (id, record) in trace.iter_from(first.0 as usize + 1) {
        if record.moment.time != at.time {
            break;
        }
        if record.cause.is_some_and(|cause| followers.contains(&cause)) {
            followers.push(id);
            place = place.max(record.moment);
        }
    }
    place
}
