//! Trial attempts: variations of an exercise's solution that show its author what the goal accepts.

use dynamo_analysis::letters::{Letters, letter};
use dynamo_core::{ClientId, Duration, Endpoint, RequestId};
use dynamo_sim::script::{
    ContextChoice, Cut, Line, MessageFault, OperationCommand, OperationKind, Trigger,
};
use dynamo_sim::trace::{Access, Started};
use dynamo_sim::{Command, Moment, Run, Script, Setup, Time, TraceEvent, View, hold};

use crate::{Act, Goal, Lesson, LessonStep};

/// This many puts in a row are left out together.
const BATCH: usize = 8;
/// The time that a get needs, including its timeouts.
const GET: Duration = Duration::millis(300);

/// An attempt and its verdict.
#[derive(Clone, Debug, PartialEq)]
pub struct Trial {
    /// What is tried.
    pub label: String,
    /// Whether it reaches the goal, once that is known.
    pub solves: Option<bool>,
    commands: Vec<Line>,
    /// The commands that have yet to be moved behind the responses of a client, whose requests take
    /// longer or shorter than the author's.
    waits: Vec<(usize, ClientId)>,
}

impl Trial {
    /// Delays the first command in `waits` that came too early in a run, with all later ones.
    fn delay(&mut self, run: &Run) -> Option<()> {
        while let Some((index, client)) = self.waits.pop() {
            let at = moment(&self.commands[index])?;
            if let Some(end) = pending_response(run, client, at) {
                let delay = (end + Duration::micros(1)).since(at.time);
                for line in &mut self.commands[index..] {
                    line.trigger = Trigger::At(Moment::at(moment(line)?.time + delay));
                }
                return Some(());
            }
        }
        None
    }
}

/// The trial attempts of an exercise. They run in slices, so that a page can respond in between.
pub struct Trials {
    all: Vec<Trial>,
    step: LessonStep,
    goal: Goal,
    script: Script,
    running: Option<Run>,
}

impl Trials {
    /// The trials of a step, if it is an exercise. The solution comes first, and waiting second.
    pub fn of(lesson: &Lesson, index: usize) -> Option<Trials> {
        let step = lesson.steps.get(index)?.clone();
        let Act::Goal(goal) = step.act.clone() else { return None };
        let (solution, script) = (goal.solution.clone(), lesson.script_at(index));
        let mut trials = Trials { all: Vec::new(), step, goal, script, running: None };
        trials.add("Your clicks".into(), solution.clone());
        trials.add("Only waiting".into(), Vec::new());
        let is_put = |it: &&Line| matches!(&it.command, Command::Operation(it) if matches!(it.kind, OperationKind::Put { .. }));
        let mut first = 0;
        while let Some(line) = solution.get(first) {
            let (name, count) = match solution[first..].iter().take_while(is_put).count() {
                puts @ BATCH.. => (format!("the {puts} puts"), puts),
                _ => {
                    let name = |line: &Line| short(&line.command, &trials.script.setup);
                    let same =
                        solution[..=first].iter().filter(|it| name(it) == name(line)).count();
                    let number = if same > 1 { format!(" ({same})") } else { String::new() };
                    (format!("“{}”{number}", name(line)), 1)
                }
            };
            if count < solution.len() {
                trials.add(
                    format!("Without {name}"),
                    [&solution[..first], &solution[first + count..]].concat(),
                );
            }
            first += count;
        }
        Some(trials)
    }

    /// The attempts. Some are added once the solution has run.
    pub fn all(&self) -> &[Trial] {
        &self.all
    }

    /// Whether the solution begins with a request that it is not known to do without.
    pub fn needs_first_request(&self) -> bool {
        let solution = &self.goal.solution;
        let skips = |it: &Trial| it.solves == Some(true) && solution[1..].ends_with(&it.commands);
        solution.first().is_some_and(|it| it.command.request().is_some())
            && !self.all.iter().any(skips)
    }

    /// Simulates about this many records. False if all verdicts were known already.
    pub fn advance(&mut self, records: usize) -> bool {
        let Some(index) = self.all.iter().position(|it| it.solves.is_none()) else { return false };
        let goal = Goal { solution: self.all[index].commands.clone(), ..self.goal.clone() };
        let mut run = self.running.take().unwrap_or_else(|| Run::begin(goal.solved(&self.script)));
        let last = goal.solution.iter().filter_map(moment).max().unwrap_or(goal.from);
        let end = self.step.deadline(&run, last.time);
        if !run.approach(end.time, records) {
            self.running = Some(run);
            return true;
        }
        if self.all[index].delay(&run).is_some() {
            return true;
        }
        self.all[index].solves = Some(self.step.goal_reached(&run, end).is_some());
        if index == 0 {
            self.add_other_client(&run);
            self.add_siblings(&run);
        }
        true
    }

    fn add(&mut self, label: String, commands: Vec<Line>) {
        self.all.push(Trial { label, solves: None, commands, waits: Vec::new() });
    }

    /// The solution with another client in place of its first one.
    fn add_other_client(&mut self, solved: &Run) -> Option<()> {
        let mut lines = self.goal.solution.clone();
        let requests: Vec<RequestId> = lines.iter().filter_map(|it| it.command.request()).collect();
        let old = requests.first()?.client;
        let new = (1..).map(ClientId).find(|new| requests.iter().all(|it| it.client != *new))?;
        let first = lines.iter().position(|it| it.command.request().is_some())?;
        let is_merge = sent(solved, &lines[first]).is_some_and(|it| !siblings(&it.0).is_empty());
        let names_message = lines.iter().any(|it| matches!(it.command, Command::Message(..)));
        let unused = self.script.next_operation(new);
        let rename = |it: &mut RequestId| {
            if it.client == old && requests.contains(it) {
                *it = RequestId { client: new, operation: it.operation.saturating_add(unused) };
            }
        };
        let swap = |end: &mut Endpoint| match *end {
            Endpoint::Client(it) if it == old => *end = new.into(),
            Endpoint::Client(it) if it == new => *end = old.into(),
            _ => {}
        };
        for line in &mut lines {
            // A message keeps its name only with the same coordinator.
            let via = names_message.then(|| sent(solved, line)?.0.via).flatten();
            match &mut line.command {
                Command::Operation(operation) => {
                    rename(&mut operation.request);
                    operation.via = operation.via.or(via);
                    if let OperationKind::Put { context: ContextChoice::Of(read), .. } =
                        &mut operation.kind
                    {
                        rename(read);
                    }
                }
                Command::Message(message, fault) => {
                    let is_own = |it: &&Line| it.command.request() == Some(message.request);
                    let Some(request) = self.goal.solution.iter().find(is_own) else { continue };
                    // Its latency changes, so the fault has to be there first.
                    if *fault != MessageFault::Deliver {
                        line.trigger = request.trigger.clone();
                    }
                    rename(&mut message.request);
                    [&mut message.from, &mut message.to].into_iter().for_each(swap);
                }
                Command::Cut(Cut::Groups(sides)) => sides.iter_mut().flatten().for_each(swap),
                _ => {}
            }
        }
        let has_waited = |index: &usize| {
            let [before, at] = [index - 1, *index].map(|it| moment(&lines[it]).unwrap_or_default());
            before.time < at.time && pending_response(solved, old, at).is_none()
        };
        let waits = (first + 1..lines.len().min(first + BATCH)).rev().filter(has_waited);
        let waits = waits.map(|it| (it + usize::from(is_merge), new)).collect();
        let mut label = format!("By {new} instead of {old}");
        if is_merge && let Command::Operation(put) = lines[first].command.clone() {
            let (request, kind) = (
                RequestId { client: new, operation: unused },
                OperationKind::Get { not_found: None },
            );
            let command = Command::Operation(OperationCommand { request, kind, ..put });
            lines.insert(first, Line { command, ..lines[first].clone() });
            for line in &mut lines[first + 1..] {
                line.trigger = Trigger::At(Moment::at(moment(line)?.time + GET));
            }
            label += ", after a get";
        }
        self.all.push(Trial { label, solves: None, commands: lines, waits });
        Some(())
    }

    /// The solution with each sibling in place of its last merged value.
    fn add_siblings(&mut self, solved: &Run) -> Option<()> {
        let lines = self.goal.solution.iter().enumerate().rev().take(BATCH);
        let mut requests = lines.filter_map(|(index, line)| Some((index, sent(solved, line)?)));
        let (index, (merge, view)) = requests.find(|(_, it)| !siblings(&it.0).is_empty())?;
        let letters = Letters::of(&view, Some(&merge.key));
        for put in view.minted.get(&merge.key)?.iter().filter(|it| siblings(&merge).contains(it)) {
            let mut lines = self.goal.solution.clone();
            if let Access::Put { value: kept, .. } = &view.requests.get(put)?.started.access
                && let Command::Operation(operation) = &mut lines[index].command
                && let OperationKind::Put { value, .. } = &mut operation.kind
            {
                value.clone_from(kept);
                self.add(format!("Keeping only sibling {}", letter(letters.index(*put)?)), lines);
            }
        }
        Some(())
    }
}

fn moment(line: &Line) -> Option<Moment> {
    if let Trigger::At(at) = line.trigger { Some(at) } else { None }
}

/// When a client gets the response for which it is waiting just before a moment.
fn pending_response(run: &Run, client: ClientId, at: Moment) -> Option<Time> {
    let before = Moment::at(at.time);
    let view = run.view_at(run.previous_moment(before)?);
    let open = view.under_way.iter().find(|it| it.client == client)?;
    run.trace().iter_from(run.trace().count_before(before)).find_map(|(_, record)| {
        matches!(record.event, TraceEvent::OperationEnded { request, .. } if request == *open)
            .then_some(record.moment.time)
    })
}

/// The request that a line of the solution has sent, and the state at that time.
fn sent(solved: &Run, line: &Line) -> Option<(Started, View)> {
    let client = line.command.request()?.client;
    let view = solved.view_at(Moment::end_of(moment(line)?.time));
    let request = view.under_way.iter().rfind(|it| it.client == client)?;
    Some((view.requests.get(request)?.started.clone(), view))
}

/// The versions that a request merges, if any.
fn siblings(request: &Started) -> &[RequestId] {
    match &request.access {
        Access::Put { replaces, .. } if replaces.iter().any(|it| *it != replaces[0]) => replaces,
        _ => &[],
    }
}

/// A command in a few words.
fn short(command: &Command, setup: &Setup) -> String {
    match command {
        Command::Operation(OperationCommand { request, kind, .. }) => match kind {
            OperationKind::Get { .. } => format!("{} get", request.client),
            OperationKind::Put { value: Some(_), .. } => format!("{} put", request.client),
            OperationKind::Put { value: None, .. } => format!("{} delete", request.client),
        },
        Command::Message(message, fault) => {
            let verb = match *fault {
                hold::HOLD => "hold",
                MessageFault::Deliver => "release",
                MessageFault::Lose => "drop",
                MessageFault::Delay(_) => "delay",
                MessageFault::Copy(_) => "duplicate",
            };
            format!("{verb} {}", message.kind.name())
        }
        Command::Cut(Cut::OneWay(..)) => setup.print_command(command).replacen("cut", "block", 1),
        Command::Cut(_) => "partition".into(),
        _ => setup.print_command(command),
    }
}
