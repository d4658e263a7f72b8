//! Applies the user's commands at the playhead, and plays them to their result.

use dynamo_analysis::overview::Mode;
use dynamo_core::{Change, ClientId, Duration, Strictness};
use dynamo_sim::script::OperationCommand;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, Moment, TraceEvent, View};

use super::Session;
use crate::commands::presets::{Preset, partition};
use crate::commands::routing;
use crate::commands::what_if::WhatIf;
use crate::document::player::Stages;
use crate::document::{Document, Edit};
use crate::selection::arrangement::Arrangement;
use crate::selection::topic::Topic;
use crate::trace::order::Turn;
use crate::trace::refusal::Refusal;
use crate::trace::stops::{self, Awaited, Stop};
use crate::trace::{cluster, hold, order, problems};

impl Session {
    pub(super) fn act(&mut self, command: Command) -> Result<(), Refusal> {
        self.checkpoint();
        self.insert(command)?;
        self.parts.player.jump(self.playhead());
        Ok(())
    }

    /// Starts a command at the playhead, unless it depends on something that is unfinished.
    pub(super) fn submit(&mut self, command: Command) -> Result<(), Refusal> {
        let is_join = matches!(command, Command::Membership { change: Change::Join(_), .. });
        let may_wait = self.player.stop().is_some() && (!is_join || self.document.is_lesson());
        if may_wait && cluster::depends_on_membership(&self.view(), &command) {
            self.wait_for_membership();
        }
        if let Some(request) = command.request() {
            self.wait_for_client(request.client);
        }
        match order::just_given(&self.document.run, self.playhead(), &command) {
            Some(moment) => self.play_given(&command, moment),
            None => self.submit_all(vec![vec![command]])?,
        }
        Ok(())
    }

    pub(super) fn submit_request(&mut self, mut request: OperationCommand) -> Result<(), Refusal> {
        if self.document.is_lesson() {
            return self.submit(Command::Operation(request));
        }
        self.wait_for_client(request.request.client);
        let view = self.view();
        if let Some(cut) = routing::confine(&view, request.request.client, request.via) {
            return self.submit_all(vec![vec![cut, Command::Operation(request)]]);
        }
        request.via = request.via.or_else(|| routing::other_coordinator(&view, &request));
        self.submit(Command::Operation(request))
    }

    /// Whether a delete would be refused in its turn, because its client has seen no version.
    pub fn lacks_context(&self, mut delete: OperationCommand) -> bool {
        let mut turn = self.clone();
        turn.go_to_turn();
        turn.wait_for_client(delete.request.client);
        let run = &turn.document.run;
        delete.request.operation = run.get().script().next_operation(delete.request.client);
        let request = Some(delete.request);
        let tried = run.with_command(turn.playhead(), Command::Operation(delete));
        tried.index().acts.iter().any(|id| {
            matches!(tried.get().trace().get(*id).map(|record| &record.event),
                Some(TraceEvent::CommandRefused { command, why: Refused::NothingSeen, .. })
                    if command.request() == request)
        })
    }

    /// Starts a one-click action.
    pub(super) fn submit_preset(&mut self, preset: Preset) -> Result<(), Refusal> {
        match preset {
            Preset::CrashReplica | Preset::Partition => {}
            Preset::Conflict | Preset::Weight(..) => self.finish_step(),
            _ if self.document.is_lesson() || self.player.has_stages() => self.skip_to_result(),
            Preset::AddNode => {}
            Preset::Replicas(_) | Preset::Mode(_) | Preset::Tokens(_) | Preset::RemoveNode(_) => {
                self.wait_for_membership();
            }
        }
        let Some(key) = self.preset_key() else { return Ok(()) };
        let stages = preset.stages(&self.view(), &key)?;
        if stages.is_empty() {
            return Ok(());
        }
        let notice = quorum_notice(preset, &stages[0], &self.view());
        self.submit_all(stages)?;
        if let Some(notice) = notice {
            self.say_briefly(notice);
        }
        if let Preset::Weight(node, _) = preset {
            let name = self.view().name(node);
            self.say_briefly(format!("To change its weight, {name} leaves and joins again."));
        }
        if preset == Preset::Partition {
            partition::warning(&self.view(), &key).into_iter().for_each(|it| self.say(it, false));
        }
        Ok(())
    }

    /// Applies the changes of the settings form, which are undone as a whole.
    pub(super) fn apply_settings(&mut self, commands: Vec<Command>) -> Result<(), Refusal> {
        self.checkpoint();
        self.without_undo(|session| {
            commands.into_iter().try_for_each(|command| session.submit(command))
        })
    }

    /// Gives every node so many tokens.
    pub(super) fn set_tokens(&mut self, tokens: u16) -> Result<(), Refusal> {
        if tokens > 1 || !self.document.can_rehash(&self.view().ring) {
            return self.submit_preset(Preset::Tokens(tokens));
        }
        self.replay_in_place(&WhatIf::hashed_tokens())?;
        let shares = dynamo_explain::phrases::shares::spread(&self.view().ring);
        let text = format!(
            "The run now starts from hashed tokens, as in Dynamo. Nodes own {shares} of the ring."
        );
        self.say(text, false);
        Ok(())
    }

    /// Starts stages of commands, which are undone as a whole.
    pub(super) fn submit_all(&mut self, stages: Vec<Vec<Command>>) -> Result<(), Refusal> {
        self.checkpoint();
        let (mut stages, mut queue) = (stages.into_iter(), self.parts.player.take_stages());
        let first = stages.next().unwrap_or_default();
        queue.extend(stages);
        self.start(first, queue)?;
        self.present();
        self.play_to_verdict();
        Ok(())
    }

    /// Begins to show an action. In free play that is short, because the user repeats it.
    pub(super) fn present(&mut self) {
        if self.chapter().is_none() && !self.document.is_lesson() {
            self.parts.player.begin_click(&self.user.preferences);
            self.pending.keeps_arrangement = true;
        }
        self.parts.player.restart_caption(&self.parts.document.run);
    }

    fn wait_for_membership(&mut self) {
        if self.player.stop().is_some_and(Stop::changes_membership) {
            self.skip_to_result();
        }
    }

    /// A client waits for its own response, so that it does not conflict with itself. In a lesson it
    /// waits for those of the others, too, and a compound action needs its clients until it ends.
    pub(super) fn wait_for_client(&mut self, client: ClientId) {
        if self.player.has_stages() {
            self.skip_to_result();
        } else if !self.document.is_lesson() {
            let response = stops::response(&self.document.run, &self.view(), client);
            self.simulate_to(response.time);
            self.parts.player.skip_to(response);
        } else if let Some(response) = self.player.stop().map(|it| it.response) {
            self.parts.player.skip_to(response);
        }
    }

    fn play_given(&mut self, command: &Command, moment: Moment) {
        let mut awaited = Awaited::default();
        if moment > self.playhead() && awaited.add(&self.view(), command) {
            let stop = self.look_ahead(|run| Stop::result(run, moment, awaited));
            self.parts.player.play_to(stop.before_next_command(&self.parts.document.run, moment));
        }
        self.parts.player.skip_to(moment);
    }

    pub(super) fn skip_to_result(&mut self) {
        while let Some(end) = self.player.stop().map(|it| it.end) {
            self.parts.player.skip_to(end);
            self.settle();
        }
    }

    /// Skips to the end of what is going on, where an action of several stages can begin.
    pub(super) fn finish_step(&mut self) {
        self.skip_to_result();
        self.parts.player.move_to(self.document.after_requests(self.playhead()));
    }

    /// Goes to a free time between two steps, and returns the turns of the steps.
    pub(super) fn make_room(&mut self, span: Duration) -> Result<Vec<Turn>, Refusal> {
        let now = self.playhead();
        let (free, turns) = self.rewrite(|it| it.make_room(now, span))?;
        self.parts.player.move_to(free);
        Ok(turns)
    }

    /// Lets the later steps wait for commands that were inserted into `old`, in the shown run only.
    pub(super) fn delay_later_steps(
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

    /// Starts the next stage when it is due, or pauses at the result.
    pub(super) fn settle(&mut self) {
        let Some(stop) = self.player.stop().filter(|it| it.end <= self.playhead()) else { return };
        // Traffic goes on after the result of a command, but not after a presented step.
        let goes_on = !stop.awaited.is_empty() && self.is_live();
        let mut queue = self.parts.player.take_stages();
        if let Some(commands) = queue.pop_front() {
            // A later stage does not take the focus from a key that the user has typed meanwhile.
            let typed = self.selection.focus.clone().filter(|_| self.selection.is_typed);
            self.attempt(|it| it.start(commands, queue));
            if let Some(key) = typed {
                self.selection_mut().type_key(key);
            }
            return self.parts.player.restart_caption(&self.parts.document.run);
        }
        self.parts.player.clear_stop();
        self.parts.player.set_playing(goes_on);
        self.play_to_verdict();
    }

    /// Gives the commands of one stage, and plays to their result.
    fn start(&mut self, commands: Vec<Command>, queue: Stages) -> Result<(), Refusal> {
        let mut runs_freely = self.is_live() || self.player.is_free();
        let mut awaited = self.player.stop().map(|it| it.awaited.clone()).unwrap_or_default();
        let (mut request, mut plays) = (None, self.player.is_playing());
        let is_step = match commands.first() {
            Some(command @ Command::Message(..)) => hold::released(&self.view(), command).is_some(),
            _ => true,
        };
        let old = self.document.clone();
        let later = if is_step { self.make_room(Duration::ZERO)? } else { Vec::new() };
        let (is_inserted, has_commands) = (!later.is_empty(), !commands.is_empty());
        let mut last_kind = None;
        for mut command in commands {
            // Another kind of command begins another step, and each step has its own look.
            let kind = std::mem::discriminant(&command);
            if last_kind.replace(kind).is_some_and(|last| last != kind) {
                self.remember_arrangement();
            }
            if let Command::Operation(it) = &mut command {
                let run = self.document.run.get();
                it.request.operation = run.script().next_operation(it.request.client);
                request = Some(it.request);
            }
            let view = self.view();
            cluster::check_quorum(&view, &command)?;
            plays |= awaited.add(&view, &command);
            if let Command::Workload(workload) = &command {
                let stays = matches!(self.selection.topic(), Topic::Merkle | Topic::Gossip);
                if !workload.is_off() && !self.document.is_lesson() && !stays {
                    let enlarged = self.selection.enlarged;
                    self.selection_mut()
                        .show(Arrangement { enlarged, ..Arrangement::of(Mode::Keys) });
                }
                // A workload has no single result: it is there to be watched.
                (plays, runs_freely) = (true, true);
            }
            self.insert(command)?;
        }
        if has_commands {
            self.remember_arrangement();
        }
        let now = self.playhead();
        self.delay_later_steps(later, &old)?;
        self.parts.player.set_playing(plays);
        if runs_freely && queue.is_empty() {
            self.parts.player.clear_stop();
        } else if !awaited.is_empty() {
            // Every command changes the future, and with it the result of those before it.
            let mut stop = self.look_ahead(|run| Stop::result(run, now, awaited));
            if (request.is_some() || is_inserted) && !self.document.is_lesson() {
                stop = stop.before_next_command(&self.document.run, now);
            }
            self.parts.player.set_stop(if queue.is_empty() { stop } else { stop.hurried() }, queue);
            self.parts.player.follow(request);
        }
        Ok(())
    }

    /// Adds a command at the current moment, and shows what it does at once.
    fn insert(&mut self, command: Command) -> Result<(), Refusal> {
        let at = self.playhead();
        let before = self.clone();
        self.add(vec![(at, command.clone())])?;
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
            self.selection_mut().forget_events();
        }
        if let Some(line) = self.document.line_of(at, &command) {
            self.parts.player.move_to(stops::instant(&self.parts.document.run, line, at));
        }
        // Gossip would show the beliefs about the selected node in place of the news.
        if matches!(command, Command::Membership { .. }) && self.mode() == Mode::Gossip {
            self.selection_mut().pick = None;
        }
        if let Command::Operation(operation) = command {
            self.selection_mut().focus = Some(operation.key);
        }
        Ok(())
    }

    /// Adds commands to the script, and reports later ones that they make impossible.
    pub(super) fn add(&mut self, commands: Vec<(Moment, Command)>) -> Result<(), Refusal> {
        let old = self.document.run.clone();
        let edit = if self.is_adding() { Edit::Insert } else { Edit::Add };
        self.document_mut().apply(edit(commands))?;
        self.selection_mut().forget_command();
        let refused = problems::newly_refused(&old, &self.document.run);
        if !refused.is_empty() {
            self.say(problems::no_longer_apply(&refused), false);
        }
        Ok(())
    }
}

/// Says why a change of N or of the mode has changed the size of a quorum, too.
fn quorum_notice(preset: Preset, commands: &[Command], before: &View) -> Option<String> {
    if commands.len() < 2 {
        return None;
    }
    let mut after = Settings::clone(&before.settings);
    commands.iter().for_each(|command| after.apply(command));
    let (n, r, w) = after.quorum.into();
    match preset {
        Preset::Replicas(_) | Preset::Mode(_) if after.strictness == Strictness::Local => Some(
            format!("A local quorum counts the replicas of one zone, so now R = {r} and W = {w}."),
        ),
        Preset::Mode(_) => {
            Some(format!("This quorum counts all {n} replicas, so now R = {r} and W = {w}."))
        }
        Preset::Replicas(n) => {
            Some(format!("A quorum cannot exceed N, so it is lowered to {n}, too."))
        }
        _ => None,
    }
}
