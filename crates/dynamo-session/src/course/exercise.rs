//! The timing of an exercise: when a command can count, and where an attempt or the solution ends.

use dynamo_lessons::{Act, Goal, LessonStep};
use dynamo_sim::{Command, Moment, Script};

use super::study::Study;
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// A step of a lesson that has a goal.
pub(crate) struct Exercise<'a> {
    step: &'a LessonStep,
    /// What the student has to achieve.
    pub goal: &'a Goal,
    /// Where the student takes over.
    pub start: Moment,
}

impl<'a> Exercise<'a> {
    /// The step with this index, if it is an exercise.
    pub(crate) fn at(study: &'a Study, index: usize) -> Option<Self> {
        let step = study.lesson.steps.get(index)?;
        let Act::Goal(goal) = &step.act else { return None };
        Some(Exercise { step, goal, start: study.begins(index) })
    }

    /// Whether a command now could not count: it is before the start, or the student has only
    /// `watched` this script and the opportunity has passed.
    pub(crate) fn is_out_of_time(&self, now: Moment, watched: Option<&Script>) -> bool {
        let has_passed = |script| {
            !self.step.is_solvable_at(script, now.time)
                && self.step.is_solvable_at(script, self.start.time)
        };
        now.time < self.start.time || now.time > self.start.time && watched.is_some_and(has_passed)
    }

    /// Where playback stops if waiting completes the attempt. Simulates as far as needed.
    pub(crate) fn completion(&self, run: &mut SharedRun, now: Moment) -> Option<Moment> {
        let end = self.step.deadline(&run.get(), now.time);
        *run = run.clone().known_to(end.time);
        let reached = self.step.goal_reached_with(&run.get(), end, Some(&run.audit()))?;
        (reached > now).then(|| stops::solution(run, reached).max(reached))
    }

    /// The moment of the result in a run that has the solution, whose last command is at `last`.
    pub(crate) fn end_of_solution(&self, run: &SharedRun, last: Moment) -> Moment {
        let reached = self.step.goal_reached(&run.get(), Moment::end_of(run.horizon()));
        let reached = reached.unwrap_or(last);
        // The next step continues from the author's own end.
        self.step.stop().map_or_else(|| stops::solution(run, reached), |it| it.max(reached))
    }
}

/// A command of a solution. If the script has its request's number already, it gets the next one.
pub(crate) fn renumbered(mut command: Command, script: &Script) -> Command {
    if let Command::Operation(operation) = &mut command
        && script.lines.iter().any(|it| it.command.request() == Some(operation.request))
    {
        operation.request.operation = script.next_operation(operation.request.client);
    }
    command
}

/// Whether the `next` step's script adds a solution to the `given` one that is not the student's.
pub(crate) fn replaces_attempt(next: &Script, given: &Script, attempt: &Script) -> bool {
    next.lines.len() > given.lines.len()
        && attempt.lines.iter().zip(&next.lines).any(|(own, line)| own.command != line.command)
}
