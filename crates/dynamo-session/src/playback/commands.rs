//! Adds commands to the script at the playhead, and plays them to their result.
//!
//! An action has one or more *stages* of commands. Each stage begins once the one before it has had
//! all its effects, so the script grows while the action plays.

use dynamo_analysis::overview::Mode;
use dynamo_core::{ClientId, Duration};
use dynamo_sim::history::Place;
use dynamo_sim::{Command, Moment};

use super::Playback;
use super::player::{Preferences, Stages};
use crate::document::{Document, Edit};
use crate::selection::topic::Topic;
use crate::trace::order::Turn;
use crate::trace::refusal::Refusal;
use crate::trace::stops::{self, Awaited, Stop};
use crate::trace::{cluster, hold, order, problems};

impl Playback {
    /// Gives the first of these stages, and plays to the result of all of them. What remains of an
    /// earlier action comes after that first stage.
    pub(crate) fn start_action(&mut self, stages: Vec<Vec<Command>>) -> Result<(), Refusal> {
        let mut stages = stages.into_iter();
        let first = stages.next().unwrap_or_default();
        let mut queue = self.parts.player.take_stages();
        queue.extend(stages);
        self.start_stage(first, queue)?;
        self.begin_showing_action();
        self.play_to_verdict();
        Ok(())
    }

    /// Gives the commands of one stage, and plays to their result.
    fn start_stage(&mut self, commands: Vec<Command>, queue: Stages) -> Result<(), Refusal> {
        let mut runs_freely = self.is_live() || self.player.is_free();
        let mut plays = self.player.is_playing();
        let mut awaited = self.player.stop().map(|stop| stop.awaited.clone()).unwrap_or_default();
        let is_step = match commands.first() {
            Some(command @ Command::Message(..)) => hold::released(&self.view(), command).is_some(),
            _ => true,
        };
        let old = self.document.clone();
        let later_steps = if is_step { self.make_room(Duration::ZERO)? } else { Vec::new() };
        let is_inserted = !later_steps.is_empty();

        let mut request = None;
        let mut last_kind = None;
        for mut command in commands {
            // Another kind of command begins another step, and each step has its own arrangement.
            let kind = std::mem::discriminant(&command);
            if last_kind.replace(kind).is_some_and(|last| last != kind) {
                self.remember_arrangement();
            }
            if let Command::Operation(operation) = &mut command {
                let id = &mut operation.request;
                id.operation = self.document.run.get().script().next_operation(id.client);
                request = Some(*id);
            }
            let view = self.view();
            cluster::check_quorum(&view, &command)?;
            plays |= awaited.add(&view, &command);
            // A workload has no single result: it is there to be watched.
            if let Command::Workload(workload) = &command {
                plays = true;
                runs_freely = true;
                if !workload.is_off() {
                    self.show_traffic();
                }
            }
            self.add_at_playhead(command)?;
        }
        if last_kind.is_some() {
            self.remember_arrangement();
        }

        let now = self.playhead();
        self.delay_later_steps(later_steps, &old)?;
        self.set_playing(plays);
        if runs_freely && queue.is_empty() {
            self.parts.player.clear_stop();
        } else if !awaited.is_empty() {
            // Every command changes the future, and with it the result of those before it.
            let mut stop = self.look_ahead(|run| Stop::result(run, now, awaited));
            if (request.is_some() || is_inserted) && !self.document.is_lesson() {
                stop = stop.before_next_command(&self.document.run, now);
            }
            self.parts.player.set_stop(if queue.is_empty() { stop } else { stop.hurried() }, queue);
            self.show_result_of(request);
        }
        Ok(())
    }

    /// Switches to Traffic, unless the picture is about the cluster's background work.
    pub(super) fn show_traffic(&mut self) {
        let is_about_cluster = matches!(self.selection.topic(), Topic::Merkle | Topic::Gossip);
        if !is_about_cluster && !self.document.is_lesson() {
            self.show(Topic::Traffic.arrangement());
        }
    }

    /// Adds a command exactly as it is written. No time passes.
    pub(crate) fn add_verbatim(&mut self, command: Command) -> Result<(), Refusal> {
        self.add_at_playhead(command)?;
        self.parts.player.jump(self.playhead());
        Ok(())
    }

    /// Adds a command at the current moment, and shows what it does at once.
    fn add_at_playhead(&mut self, command: Command) -> Result<(), Refusal> {
        if self.is_at_limit() {
            return Err(Refusal::Rejected(problems::run_ends(self.pictured_run())));
        }
        let at = self.playhead();
        let before = self.clone();
        self.add_commands(vec![(at, command.clone())])?;
        // If the script has the same command later, that one moves here, and no branch is needed.
        if !self.is_adding()
            && let Some(line) = self.document.redundant_line(&before.document.run, at, &command)
        {
            let mut branched = std::mem::replace(self, before);
            self.document_mut().apply(Edit::Advance(line, at))?;
            // An author's steps move only in the list of steps.
            if self.document.has_own_text() {
                branched.document_mut().take_lines(&self.document)?;
                self.parts.document = branched.parts.document;
            }
            self.forget_events();
        }
        if let Some(line) = self.document.line_of(at, &command) {
            self.move_to(stops::instant(&self.document.run, line, at));
        }
        // Gossip would show the beliefs about the selected node in place of the news.
        if matches!(command, Command::Membership { .. }) && self.mode() == Mode::Gossip {
            self.change_selection(|selection| selection.pick = None);
        }
        if let Command::Operation(operation) = command {
            self.focus(Some(operation.key));
        }
        Ok(())
    }

    /// Adds commands to the script, and reports later ones that they make impossible.
    pub(crate) fn add_commands(&mut self, commands: Vec<(Moment, Command)>) -> Result<(), Refusal> {
        let old = self.document.run.clone();
        let edit = if self.is_adding() { Edit::Insert } else { Edit::Add };
        self.document_mut().apply(edit(commands))?;
        self.change_screen(|overlays, selection| overlays.follow_command(selection));
        let refused = problems::newly_refused(&old, &self.document.run);
        if !refused.is_empty() {
            self.notices.say(problems::no_longer_apply(&refused));
        }
        Ok(())
    }

    /// Goes to a free time between two steps, and returns the order of the later steps, which
    /// `delay_later_steps` needs to keep it.
    pub(crate) fn make_room(&mut self, span: Duration) -> Result<Vec<Turn>, Refusal> {
        let now = self.playhead();
        let (free, turns) = self.rewrite(|document| document.make_room(now, span))?;
        self.move_to(free);
        Ok(turns)
    }

    /// Lets the later steps wait for commands that were inserted into `old`, in the shown run only.
    pub(crate) fn delay_later_steps(
        &mut self,
        turns: Vec<Turn>,
        old: &Document,
    ) -> Result<(), Refusal> {
        if turns.is_empty() {
            return Ok(());
        }
        let now = self.playhead();
        self.rewrite(|document| {
            document.reflow(turns, now)?;
            document.confine(old)
        })
    }

    /// Plays a command that the script already has at `moment`.
    pub(crate) fn play_existing(&mut self, command: &Command, moment: Moment) {
        let mut awaited = Awaited::default();
        if moment > self.playhead() && awaited.add(&self.view(), command) {
            let stop = self.look_ahead(|run| Stop::result(run, moment, awaited));
            self.play_to_stop(stop.before_next_command(&self.document.run, moment));
        }
        self.parts.player.skip_to(moment);
    }

    /// Begins to show an action. In free play that is short, because the user repeats it.
    pub(crate) fn begin_showing_action(&mut self) {
        if self.chapter().is_none() && !self.document.is_lesson() {
            self.parts.player.begin_click(&self.preferences);
            self.keep_arrangement();
        }
        self.restart_caption();
    }

    /// Shows several steps as one action, so that they get fewer captions. Each of those has its
    /// time to be read, even if the user has seen it before.
    pub(crate) fn begin_showing_steps_as_one(&mut self) {
        self.parts.player.begin_click(&Preferences::default());
        self.begin_showing_action();
    }

    /// Once the playhead is at its stop, starts the next stage, or else pauses at the result.
    pub(super) fn pass_stop(&mut self) {
        let now = self.playhead();
        let Some(stop) = self.player.stop().filter(|stop| stop.end <= now) else { return };
        // Traffic goes on after the result of a command, but not after a presented step.
        let goes_on = !stop.awaited.is_empty() && self.is_live();
        let mut queue = self.parts.player.take_stages();
        if let Some(commands) = queue.pop_front() {
            // A later stage does not take the focus from a key that the user has typed meanwhile.
            let typed = self.selection.focus.clone().filter(|_| self.selection.is_typed);
            self.apply_or_roll_back(|playback| playback.start_stage(commands, queue));
            if let Some(key) = typed {
                self.change_selection(|selection| selection.type_key(key));
            }
            return self.restart_caption();
        }
        self.parts.player.clear_stop();
        self.set_playing(goes_on);
        self.play_to_verdict();
    }

    /// Plays on if waiting completes a student's attempt, so that it is never called wrong.
    pub(crate) fn play_to_verdict(&mut self) {
        let Some(exercise) = self.document.exercise() else { return };
        let is_attempt = self.document.place != Place::Trunk && !self.reading().is_revealing();
        if !is_attempt || self.player.is_playing() || self.reading().is_step_over() {
            return;
        }
        let mut run = self.document.run.clone();
        let end = exercise.completion(&mut run, self.playhead());
        self.extend(run);
        if let Some(end) = end {
            self.play_to(end);
            self.parts.player.begin_click(&self.preferences);
        }
    }

    /// Skips to the result of the playing action, and gives all its remaining stages.
    pub(crate) fn skip_to_result(&mut self) {
        while let Some(end) = self.player.stop().map(|stop| stop.end) {
            self.parts.player.skip_to(end);
            self.pass_stop();
        }
    }

    /// A copy that has skipped to the result of the playing action.
    pub(crate) fn at_result(&self) -> Playback {
        let mut result = self.clone();
        result.set_search(None);
        result.interrupt();
        result.skip_to_result();
        result
    }

    /// Skips to the end of all requests in flight, where an action of several stages can begin.
    pub(crate) fn skip_past_requests(&mut self) {
        self.skip_to_result();
        self.move_to(self.document.after_requests(self.playhead()));
    }

    /// Skips to where a client has its last response, so that it does not conflict with itself. In a
    /// lesson, all clients have theirs by then. A compound action needs its clients until it ends.
    pub(crate) fn skip_to_response(&mut self, client: ClientId) {
        if self.player.has_stages() {
            self.skip_to_result();
        } else if !self.document.is_lesson() {
            let response = stops::response(&self.document.run, &self.view(), client);
            self.simulate_to(response.time);
            self.parts.player.skip_to(response);
        } else if let Some(response) = self.player.stop().map(|stop| stop.response) {
            self.parts.player.skip_to(response);
        }
    }

    /// Skips to the end of a manual repair. After its last step it still compares with other peers,
    /// and would undo a new fault.
    pub(crate) fn skip_past_repair(&mut self) {
        let now = self.playhead();
        let run = self.document.run.clone();
        let steps = &run.index().steps;
        let mut ends = steps.endings().iter().filter(|ending| ending.is_of_manual_repair());
        if let Some(end) = ends.find(|ending| ending.moment > now).map(|ending| ending.moment)
            && steps.all()[steps.over(now)..].iter().all(|step| step.start > end)
        {
            self.move_to(Moment::at(order::next_millisecond(end.time)));
        }
    }
}
