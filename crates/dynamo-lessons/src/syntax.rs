//! The parts of the script language that a lesson's blocks use.

use dynamo_core::NodeId;
use dynamo_sim::script::{Line, Trigger, node};
use dynamo_sim::{Moment, ParseError, Script, Setup, Time};

use crate::Problem;

/// The name of the goal that `result` lines define.
pub(crate) const GOAL: &str = "result";

pub(crate) fn problem(line: usize, text: impl Into<String>) -> Problem {
    Problem { line, text: text.into() }
}

/// The run of a lesson; the fence stands a line above its text.
pub(crate) fn run(line: usize, code: &str) -> Result<Script, Problem> {
    code.parse().map_err(|wrong: ParseError| {
        let example =
            wrong.example.as_ref().map(|line| format!(" Example: `{line}`")).unwrap_or_default();
        let said = match wrong.suggestion() {
            Some(suggestion) => suggestion + &example,
            None => format!("expected {}", wrong.expected_with_example()),
        };
        problem(line + wrong.line, said)
    })
}

/// Parses a line as part of a script, since `r=quorum` depends on the setup.
pub(crate) fn solution(line: usize, text: &str, setup: &Setup) -> Result<Line, Problem> {
    let script = run(line, &format!("dynamo 1\nsetup {setup}\n{text}\n"));
    let script = script.map_err(|wrong| problem(line, wrong.text))?;
    // Each line is parsed alone, so it has no line above it to take its time from.
    let start = text.trim_start_matches(|it: char| !it.is_alphabetic()).to_ascii_lowercase();
    match &script.lines[..] {
        [action] if start.starts_with("at") || start.starts_with("when") => Ok(action.clone()),
        _ => Err(problem(line, "expected one action with its time, such as `at 2s wipe n4`")),
    }
}

pub(crate) fn moment(line: usize, text: &str) -> Result<Moment, Problem> {
    match solution(line, &format!("at {text} heal"), &Setup::default())?.trigger {
        Trigger::At(moment) => Ok(moment),
        Trigger::When(_) => Ok(Moment::at(Time::ZERO)),
    }
}

/// Reads `n3`, or a name that the setup gives to a node.
pub(crate) fn node_named(name: &str, setup: &Setup) -> Option<NodeId> {
    let index = setup.layout.names.iter().position(|it| it.eq_ignore_ascii_case(name));
    index.map(|index| NodeId(index as u16 + 1)).or_else(|| node(name))
}
