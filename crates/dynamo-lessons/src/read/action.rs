//! The `dynamo` block of a step: what the run plays to, or what the student has to reach.

use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::{Moment, Setup};

use crate::event::{Event, Goal, Target};
use crate::syntax::{moment, problem, solution};
use crate::{Act, End, Problem};

/// Ends an action at the first `until TIME` of its block, which counts even below `until EVENT`.
pub(crate) fn end_at_first_time(action: &mut Act, code: &str) {
    let first = code.lines().find_map(|line| time_of(line.trim().strip_prefix("until ")?));
    let Some(Ok(time)) = first.map(|text| moment(0, text)) else { return };
    match action {
        Act::Goal(goal) => goal.until = Some(time),
        _ => *action = Act::Until(End::Time(time)),
    }
}

/// The exercise of a block that begins with `until TIME`, if the rest of it is one.
pub(crate) fn late_goal(code: &str, setup: &Setup) -> Option<Act> {
    let (until, rest) = code.trim().split_once('\n')?;
    let action = act(0, &format!("{rest}\n{until}"), setup).ok()?;
    matches!(action, Act::Goal(_)).then_some(action)
}

/// The rest of an `until` line, if it is a time and not an event.
fn time_of(text: &str) -> Option<&str> {
    Some(text.trim()).filter(|it| it.starts_with(|letter: char| letter.is_ascii_digit()))
}

/// The lines of a block: an event or a time, or a goal with its beginning and its solution.
pub(crate) fn act(first: usize, code: &str, setup: &Setup) -> Result<Act, Problem> {
    let (mut goal, mut comments) = (None::<Goal>, Vec::new());
    for (index, text) in code.lines().enumerate() {
        let line = first + 1 + index;
        let (word, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        let rest = rest.trim();
        match (word, &mut goal) {
            ("", _) => {}
            (_, Some(_)) if word.starts_with('#') => comments.push(text.trim().into()),
            ("until", None) if time_of(rest).is_some() => {
                return moment(line, rest).map(|time| Act::Until(End::Time(time)));
            }
            ("until", Some(goal)) if time_of(rest).is_some() => {
                let end = moment(line, rest)?;
                let is_late = |it: &Line| matches!(it.trigger, Trigger::At(at) if at > end);
                if end < goal.from || goal.solution.iter().any(is_late) {
                    return Err(problem(line, "expected a time after `from` and the solution"));
                }
            }
            ("until", None) => {
                return Event::parse_in(rest, setup)
                    .map(|event| Act::Until(End::Event(event)))
                    .map_err(|why| problem(line, why));
            }
            ("goal", None) => {
                let target = Target::parse_in(rest, setup).map_err(|why| problem(line, why))?;
                goal = Some(Goal::new(target, Moment::default()));
            }
            ("from", Some(goal)) => goal.from = moment(line, rest)?,
            ("solution", Some(goal)) => {
                let comments = std::mem::take(&mut comments);
                goal.solution.push(Line { comments, ..solution(line, rest, setup)? });
            }
            _ => {
                let expected = "expected `until EVENT`, `until TIME`, or `goal EVENT` with \
                                `from TIME` and `solution at TIME COMMAND` below it";
                return Err(problem(line, expected));
            }
        }
    }
    goal.map(Act::Goal).ok_or_else(|| problem(first, "expected `until EVENT` or `goal EVENT`"))
}
