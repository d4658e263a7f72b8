//! The controls of an exercise, derived from its solution.
//!
//! Each kind of command in the solution gets a control. What the solution chooses, such as a node
//! or R, is a list that starts elsewhere. Only the client and the key start as in the solution.

mod cluster;
pub mod lazy;
mod messages;
mod requests;

use dynamo_lessons::{Act, Lesson, LessonStep};
use dynamo_sim::script::{Line, OperationCommand};
use dynamo_sim::{Command, Script, View};

use crate::course::outline::Outline;
use crate::session::Action;
use crate::trace::shared::SharedRun;

/// Stands in for a missing solution, which a shared lesson may have.
const BASICS: &str = "dynamo 1\nat 0s crash n1\nat 0s set r=1\nat 0s set w=1\n\
    at 0s set mode=strict\nat 0s c1 put a b via n1 context none\nat 0s c2 get b\nat 0s c2 delete b\n";

/// What a control is, apart from its label.
#[derive(Debug)]
pub enum Control {
    /// A list with its current option. Each option is remembered, or performs its action at once.
    List(Vec<(String, Option<Action>)>, usize),
    /// A text field.
    Text(String),
    /// A switch, which is remembered or performs an action.
    Switch(bool, Option<Action>),
    /// A button with its action, or with the reason why it cannot work now.
    Button(Result<Action, String>),
    /// The offer to merge the siblings that this client, or else another one, has read.
    Merge(dynamo_core::ClientId),
}

/// What the student has chosen or typed, by label.
pub type Entries = Vec<(String, String)>;

/// The controls of a step with their labels, in order.
pub fn controls(
    step: &LessonStep,
    run: &SharedRun,
    view: &View,
    entries: &Entries,
) -> Vec<(String, Control)> {
    let Act::Goal(goal) = &step.act else { return Vec::new() };
    let basics = goal.solution.is_empty().then(|| BASICS.parse::<Script>().ok()).flatten();
    let solution = basics.as_ref().map_or(&goal.solution, |it| &it.lines);
    let mut row = Row { run, view, entries, solution, controls: Vec::new(), partitions: 0 };
    let mut requests: Vec<&OperationCommand> = Vec::new();
    for line in solution {
        match &line.command {
            Command::Operation(request) => requests.push(request),
            Command::Message(..) => {}
            command => row.cluster(command),
        }
    }
    let asks_for_merge =
        ["result merge", "result complete-merge"].iter().any(|it| goal.requirements.contains(it));
    row.requests(requests, asks_for_merge);
    for line in solution {
        if let Command::Message(message, fault) = line.command {
            row.message(message.kind, fault, goal.from);
        }
    }
    row.controls
}

/// The labels of the controls with which students begin an exercise of an outline.
pub fn labels(outline: &Outline, exercise: usize, run: &SharedRun) -> Option<Vec<String>> {
    let (lesson, section) =
        (outline.markdown(run).parse::<Lesson>().ok()?, outline.section_of(exercise));
    let step = lesson.steps.get(section)?;
    let Act::Goal(goal) = &step.act else { return None };
    let run = SharedRun::begin(lesson.script_at(section), goal.from.time, u64::MAX);
    let view = run.get().view_at(goal.from);
    Some(controls(step, &run, &view, &Entries::new()).into_iter().map(|(label, _)| label).collect())
}

/// Whether the solution of a step has a blind write, and its controls therefore that switch.
pub fn has_blind_write(step: &LessonStep) -> bool {
    let is_blind =
        |line: &Line| matches!(&line.command, Command::Operation(it) if requests::is_blind(it));
    matches!(&step.act, Act::Goal(goal) if goal.solution.iter().any(is_blind))
}

struct Row<'a> {
    run: &'a SharedRun,
    view: &'a View,
    entries: &'a Entries,
    solution: &'a [Line],
    controls: Vec<(String, Control)>,
    /// How many of the controls make a partition.
    partitions: usize,
}

impl Row<'_> {
    /// Adds a control, unless there is one with its label.
    fn add(&mut self, label: &str, control: Control) {
        if !self.has(label) {
            self.controls.push((label.into(), control));
        }
    }

    fn has(&self, label: &str) -> bool {
        self.controls.iter().any(|it| it.0 == label)
    }

    fn entry(&self, label: &str) -> Option<&String> {
        self.entries.iter().find(|it| it.0 == label).map(|it| &it.1)
    }

    /// Adds a list, and returns the index of the chosen option.
    fn choose(&mut self, label: &str, options: Vec<String>, default: usize) -> usize {
        let chosen = options.iter().position(|it| Some(it) == self.entry(label)).unwrap_or(default);
        self.add(label, Control::List(options.into_iter().map(|it| (it, None)).collect(), chosen));
        chosen
    }

    /// Adds a list of the numbers from 1, and returns the chosen one.
    fn count(&mut self, label: &str, most: u8, default: u8) -> u8 {
        let options = (1..=most.max(default)).map(|it| it.to_string()).collect();
        self.choose(label, options, usize::from(default).saturating_sub(1)) as u8 + 1
    }

    fn button(&mut self, label: &str, action: Action) {
        self.add(label, Control::Button(Ok(action)));
    }
}
