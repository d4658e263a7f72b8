//! A host's commands that take turns. Unlike early clicks, they wait, and each plays in full.
//!
//! A command's time depends only on those before it, so they tell one story at any pace.

use dynamo_check::audit::Anomaly;
use dynamo_core::{ClientId, Duration, NodeId};
use dynamo_explain::steps::StepKind;
use dynamo_sim::script::{MAX_COMMANDS, Trigger};
use dynamo_sim::{Command, Moment, ParseError, Script, Setup, Time};

use super::{RequestResult, check_directable, explain};
use crate::session::{Action, Hosting, Jump, Session, UserInput};
use crate::trace::order::last_command;
use crate::trace::shared::SharedRun;
use crate::trace::stops::{self, script};

/// The calls of `queue` that have not ended, oldest first.
#[derive(Default)]
pub struct Queue {
    calls: Vec<Call>,
    state: State,
    /// Where the next line applies, for as long as the run is this one.
    turn: Option<(SharedRun, Moment)>,
    /// The client whose request is playing.
    client: Option<ClientId>,
    /// Whether the reader can switch nodes, so that the host cannot know which are up.
    has_power: bool,
    /// Whether the figure is about its quorums, so that a stale read matters more than its repair.
    pub has_quorums: bool,
}

struct Call {
    lines: Vec<Line>,
    results: Vec<RequestResult>,
    /// The node whose power button has made this call. The host does not hear of it.
    switched: Option<NodeId>,
}

enum Line {
    Commands { text: String, input: UserInput },
    Wait(Duration),
}

#[derive(Clone, Copy, Default, PartialEq)]
enum State {
    /// The next line may begin, once the playhead is at its turn.
    #[default]
    Due,
    /// A line has just been applied.
    Begun,
    Playing,
    /// The last caption of a line is being read.
    Reading,
    Paused,
}

/// What the embed does next.
pub enum Next {
    /// Shows this state.
    Show(Box<Session>),
    /// Calls [`Queue::end_reading`] when the caption can have been read.
    Read,
    /// Renders again, because the command of a power button has ended.
    Switched,
    /// Tells the host how its oldest call has ended.
    Settle(Result<Vec<RequestResult>, Rejection>),
}

/// Why the rest of a call does not play.
#[derive(Debug)]
pub struct Rejection {
    /// The reason.
    pub message: String,
    /// The line, if the reason concerns one.
    pub line: Option<String>,
}

impl From<String> for Rejection {
    fn from(message: String) -> Self {
        Rejection { message, line: None }
    }
}

impl Queue {
    /// An empty queue. With power buttons, it skips a crash or restart that would change nothing.
    pub fn new(has_power: bool) -> Queue {
        Queue { has_power, ..Queue::default() }
    }

    /// Adds a call, and resumes a paused queue.
    ///
    /// # Errors
    ///
    /// A line cannot be parsed, or the embed takes no commands. No line of the call then plays.
    pub fn push(&mut self, session: &Session, text: &str) -> Result<(), Rejection> {
        check_directable(session)?;
        let mut lines = Vec::new();
        for (index, line) in text.lines().map(str::trim).enumerate() {
            if index == MAX_COMMANDS {
                return Err(format!("Queue at most {MAX_COMMANDS} lines.").into());
            }
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            lines.push(read(&session.document.tree.trunk().setup, line).map_err(|error| {
                let message = explain(&ParseError { line: index + 1, ..error }, line);
                Rejection { message, line: Some(line.into()) }
            })?);
        }
        self.calls.push(Call { lines, results: Vec::new(), switched: None });
        self.resume();
        Ok(())
    }

    /// Adds the command of a power button, and ignores any other.
    pub fn switch(&mut self, command: Command) {
        let (Command::Crash(node) | Command::Restart(node)) = command else { return };
        if self.is_empty() {
            self.end_reading();
        }
        let line =
            Line::Commands { text: String::new(), input: UserInput::Stages(vec![vec![command]]) };
        self.calls.push(Call { lines: vec![line], results: Vec::new(), switched: Some(node) });
        self.resume();
    }

    /// The nodes whose power buttons wait for their turn.
    pub fn waiting_nodes(&self) -> Vec<NodeId> {
        let waiting = self.calls.iter().filter(|call| !call.lines.is_empty());
        waiting.filter_map(|call| call.switched).collect()
    }

    /// Whether no call waits or plays.
    pub fn is_empty(&self) -> bool {
        self.calls.is_empty()
    }

    /// Whether it will go on by itself.
    pub fn is_running(&self) -> bool {
        !self.is_empty() && self.state != State::Paused
    }

    /// Begins no further line until it or the playback is resumed.
    pub fn pause(&mut self) {
        self.state = State::Paused;
    }

    /// Goes on after a pause.
    pub fn resume(&mut self) {
        if self.state == State::Paused {
            self.state = State::Due;
        }
    }

    /// Goes on after [`Next::Read`].
    pub fn end_reading(&mut self) {
        if self.state == State::Reading {
            self.state = State::Due;
        }
    }

    /// What to do in this state of the page. Call it after each change, until it returns `None`.
    pub fn advance(&mut self, session: &Session, is_visible: bool) -> Option<Next> {
        // Whoever presses a power button wants to see its effect, so the earlier calls catch up.
        let is_visible = is_visible && self.waiting_nodes().is_empty();
        let is_playing = session.player.is_playing();
        if is_playing {
            self.resume();
        }
        if !self.is_running() || session.is_loading() || is_visible && session.player.is_lagging() {
            return None;
        }
        let turn = self.turn(session);
        if session.playhead() < turn {
            if let Some(stale) = self.stale_read(session).filter(|end| *end <= session.playhead()) {
                let next = session.reduce(Jump::SkipTo(turn)).reduce(Hosting::Poster(stale));
                return Some(Next::Show(Box::new(next)));
            }
            return self.approach(session, turn, is_visible).map(Box::new).map(Next::Show);
        }
        if matches!(self.state, State::Begun | State::Playing) {
            self.state = State::Reading;
            return Some(Next::Read);
        }
        let call = self.calls.first_mut()?;
        call.results.extend(self.client.take().and_then(|client| last_result(session, client)));
        if call.lines.is_empty() {
            let call = self.calls.remove(0);
            if call.switched.is_none() {
                return Some(Next::Settle(Ok(call.results)));
            }
            // Readers need no time to read what they have just done.
            self.end_reading();
            return Some(Next::Switched);
        }
        if self.state == State::Reading && is_visible {
            return None;
        }
        let line = call.lines.remove(0);
        Some(self.begin(without_idle_time(session, turn), line))
    }

    /// The picture of the playing get, if the figure rests there and not on its read repair.
    fn stale_read(&self, session: &Session) -> Option<Moment> {
        let run = &session.document.run;
        let request = session.player.request().filter(|_| self.has_quorums)?;
        let is_stale = self.client == Some(request.client)
            && run.audit().flag(request, usize::MAX)?.anomaly != Anomaly::LostWrite;
        let mut steps =
            run.index().steps.all().iter().filter(|step| step.kind == StepKind::Request);
        let step = steps.find(|step| is_stale && step.requests.contains(&request))?;
        Some(stops::step(run, step))
    }

    fn turn(&mut self, session: &Session) -> Moment {
        let run = &session.document.run;
        let turn = match (&self.turn, session.player.stop()) {
            (Some((known, turn)), _) if known.is_same_run(run) => *turn,
            // An endless workload has no end to wait for, so it does not hold up the queue.
            _ if !session.document.is_edited && !script::is_endless(run) => script::end(run),
            (_, Some(stop)) if stop.end >= last_command(run) => stop.end,
            _ => script::rest(run),
        };
        self.turn = Some((run.clone(), turn));
        turn.min(Moment::at(run.limit()))
    }

    fn approach(&mut self, session: &Session, turn: Moment, is_visible: bool) -> Option<Session> {
        let was_started = self.state == State::Playing;
        if was_started && !session.player.is_playing() {
            // The reader has paused, or gone back.
            self.pause();
            return None;
        }
        self.state = State::Playing;
        if !is_visible {
            return Some(session.reduce(Jump::SkipTo(turn)));
        }
        (!was_started).then(|| session.reduce(Jump::PlayTo(turn)))
    }

    fn begin(&mut self, session: Session, mut line: Line) -> Next {
        if self.has_power
            && let Line::Commands { input: UserInput::Stages(stages), .. } = &mut line
            && let [commands] = &mut stages[..]
        {
            commands.retain(|command| !is_redundant(&session, command));
            if commands.is_empty() {
                return Next::Show(Box::new(session));
            }
        }
        let next = match line {
            Line::Wait(length) => {
                let end = Moment::at(session.playhead().time + length);
                self.turn = Some((session.document.run.clone(), end));
                session
            }
            Line::Commands { text, input } => {
                match session.try_reduce(Hosting::Input(input.clone())) {
                    Ok(next) => {
                        if let UserInput::Request(operation) = input {
                            self.client = Some(operation.request.client);
                        }
                        next
                    }
                    Err(message) => {
                        return match self.calls.remove(0).switched {
                            Some(_) => Next::Show(Box::new(session.reduce(Action::Fail(message)))),
                            None => Next::Settle(Err(Rejection { message, line: Some(text) })),
                        };
                    }
                }
            }
        };
        self.state = State::Begun;
        Next::Show(Box::new(next))
    }
}

/// Whether it crashes a node that is down, or restarts one that is up.
fn is_redundant(session: &Session, command: &Command) -> bool {
    let (Command::Crash(node) | Command::Restart(node)) = command else { return false };
    let view = session.document.run.get().view_at(session.playhead());
    view.nodes.get(node).is_some_and(|node| node.is_up() == matches!(command, Command::Restart(_)))
}

fn read(setup: &Setup, line: &str) -> Result<Line, ParseError> {
    if line.split_whitespace().next().is_some_and(|word| word.eq_ignore_ascii_case("wait")) {
        // A script keeps a wait only as the time of the command that follows it.
        let script: Script = format!("{line}\nheal").parse()?;
        if let Some(Trigger::At(end)) = script.lines.first().map(|line| &line.trigger) {
            return Ok(Line::Wait(end.time.since(Time::ZERO)));
        }
    }
    let input = match &setup.parse_commands(line)?[..] {
        [Command::Operation(request)] => UserInput::Request(request.clone()),
        // As in a script, `crash n1 n2` is one step.
        commands => UserInput::Stages(vec![commands.to_vec()]),
    };
    Ok(Line::Commands { text: line.into(), input })
}

/// Play on the time bar runs on after the last step. That time must not delay the next command.
fn without_idle_time(session: &Session, turn: Moment) -> Session {
    let (run, now) = (&session.document.run, session.playhead());
    let has_run_on = session.player.is_free() || now.time == run.horizon();
    let is_idle = !session.is_live() && run.index().steps.over(now) == run.index().steps.over(turn);
    if has_run_on && is_idle { session.reduce(Jump::PauseAt(turn)) } else { session.clone() }
}

fn last_result(session: &Session, client: ClientId) -> Option<RequestResult> {
    let run = session.document.run.get();
    let requests = run.script().lines.iter().filter_map(|line| line.command.request());
    let request = requests.rev().find(|request| request.client == client)?;
    let view = run.view_at(session.playhead());
    let (_, ended, _) = view.requests.get(&request)?.ended.as_ref()?;
    RequestResult::of(run.script(), request, ended)
}
