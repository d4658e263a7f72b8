//! What a step waits for, and what a reader is to bring about.

use dynamo_check::cursor::CheckCursor;
use dynamo_core::Fact;
use dynamo_sim::script::{Line, Pattern, Trigger, closest_events, event_name};
use dynamo_sim::trace::{Condition, EventId, Record, Trace, until};
use dynamo_sim::{Command, Moment, Run, Script, Setup, TraceEvent};

use crate::syntax::{GOAL, node_named};

/// An event of a run, by its name and some of its fields.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// What a node notes, as a `when` line names it.
    Fact(Pattern),
    /// What happens to nodes, messages and operations.
    Other(Condition),
}

impl Event {
    /// Reads `hint-stored for=n3` or `crashed node=n3`.
    pub fn parse(text: &str) -> Result<Event, String> {
        Event::parse_in(text, &Setup::default())
    }

    /// Reads an event. Like `parse`, but also accepts the node names of a setup.
    pub(crate) fn parse_in(text: &str, setup: &Setup) -> Result<Event, String> {
        let name = text.split_whitespace().next().unwrap_or_default();
        if event_name(name).is_some() {
            return fact(text, setup);
        }
        let known = || match closest_events(name, &until::names().collect::<Vec<_>>()) {
            Some(near) => format!("{name} is not an event; did you mean {near}?"),
            None => "expected an event, such as hint-stored or ended-ok".to_string(),
        };
        let name = until::names().find(|known| *known == name).ok_or_else(known)?;
        let mut condition = Condition { name, node: None };
        for field in text.split_whitespace().skip(1) {
            let node = field.strip_prefix("node=").and_then(|name| node_named(name, setup));
            let expected = || format!("expected a field such as node=n1, found {field}");
            condition.node = Some(node.ok_or_else(expected)?);
        }
        Ok(Event::Other(condition))
    }

    /// The first such event behind the first `count` records.
    pub fn first(&self, trace: &Trace, count: usize) -> Option<EventId> {
        match self {
            Event::Other(condition) => condition.first(trace, count),
            Event::Fact(pattern) => {
                let matches = |record: &Record| match &record.event {
                    TraceEvent::Noted { node, fact } => pattern.matches((*node).into(), fact),
                    TraceEvent::ClientNoted { client, fact } => {
                        pattern.matches((*client).into(), fact)
                    }
                    _ => false,
                };
                trace.iter_from(count).find(|(_, record)| matches(record)).map(|(id, _)| id)
            }
        }
    }
}

/// A `when` line knows how facts and their fields are written.
fn fact(text: &str, setup: &Setup) -> Result<Event, String> {
    let script = format!("dynamo 1\nsetup {setup}\nwhen {text} heal\n");
    let script: Script = script
        .parse()
        .map_err(|wrong: dynamo_sim::ParseError| format!("expected {}", wrong.expected))?;
    let line = script.lines.into_iter().next();
    let Some(Line { trigger: Trigger::When(pattern), .. }) = line else {
        return Err("expected an event with its fields".into());
    };
    match pattern.unknown_field() {
        None => Ok(Event::Fact(pattern)),
        Some(field) => {
            let known = Fact::field_names(&pattern.fact).join(", ");
            Err(format!("{} has no field {field}; its fields are: {known}, by", pattern.fact))
        }
    }
}

/// What a reader is to reach, and one way there.
#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    /// What the engine looks for.
    pub target: Target,
    /// From where on the reader acts.
    pub from: Moment,
    /// Acts that reach it.
    pub solution: Vec<Line>,
    /// Where later steps continue from the solution, if they do.
    pub until: Option<Moment>,
    /// The lines of the step's `dynamo-require` blocks.
    pub requirements: String,
}

/// When a goal is reached.
#[derive(Clone, Debug, PartialEq)]
pub enum Target {
    /// An event happens.
    Event(Event),
    /// A check finds this at the end: `durability=violated`.
    Check(String, String),
    /// The `result` lines among the requirements hold.
    Result,
}

impl Target {
    /// Reads an event, or a check and what it finds.
    pub fn parse(text: &str) -> Result<Target, String> {
        Target::parse_in(text, &Setup::default())
    }

    pub(crate) fn parse_in(text: &str, setup: &Setup) -> Result<Target, String> {
        match text.split_once('=') {
            Some((check, status)) if dynamo_check::NAMES.contains(&check) => {
                Ok(Target::Check(check.to_string(), status.trim().to_string()))
            }
            _ if text.trim() == GOAL => Ok(Target::Result),
            _ if text.split_whitespace().next() == Some(GOAL) => {
                Err(format!("expected `goal result`, with `{text}` in a `dynamo-require` block"))
            }
            _ => Event::parse_in(text, setup).map(Target::Event),
        }
    }
}

impl Goal {
    /// A goal without a solution or requirements.
    pub(crate) fn new(target: Target, from: Moment) -> Goal {
        Goal { target, from, solution: Vec::new(), until: None, requirements: String::new() }
    }

    /// When the run reaches the target, up to `until`: at the event, or for a check at the end of
    /// the run. `LessonStep::goal_reached` also applies the requirements,
    /// and it alone judges `goal result`.
    pub fn reached(&self, run: &Run, until: Moment) -> Option<Moment> {
        match &self.target {
            Target::Event(event) => {
                let count = run.trace().count_until(self.from);
                let id = event.first(run.trace(), count)?;
                let moment = run.trace().get(id)?.moment;
                (moment.time <= until.time).then_some(moment)
            }
            Target::Check(check, status) => {
                let end = run.script().horizon();
                if until.time < end {
                    return None;
                }
                let end = Moment::end_of(until.time);
                let found = CheckCursor::new(run.script()).findings(run, end);
                let is_so = found.iter().any(|it| it.check == check && it.status.name() == *status);
                is_so.then_some(end)
            }
            Target::Result => None,
        }
    }

    /// A script with the acts that reach the goal.
    pub fn solved(&self, script: &Script) -> Script {
        let mut solved = script.clone();
        for line in &self.solution {
            let Trigger::At(at) = line.trigger else { continue };
            let mut command = line.command.clone();
            // A request without a number gets the next one of its client.
            if let Command::Operation(operation) = &mut command
                && solved.lines.iter().any(|it| it.command.request() == Some(operation.request))
            {
                operation.request.operation = solved.next_operation(operation.request.client);
            }
            let index = solved.insert(at, command);
            solved.lines[index].comments.clone_from(&line.comments);
        }
        solved
    }
}
