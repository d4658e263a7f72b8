//! Whether an attempt has spoiled the solution of an exercise, as read repair spoils a stale read.
//! Other ways to the goal may remain, so this is a statement about the solution only.

use dynamo_core::{Duration, RequestId};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{ContextChoice, Line, MessageFault, OperationKind, Trigger};
use dynamo_sim::{Command, Moment, Run, Script, Time, View};

use crate::{Act, LessonStep};

/// Nothing is claimed if finding out takes more records than this. A solution of three commands
/// takes up to 14 runs, each of about 7,000 records if gossip is quick.
const MOST_RECORDS: usize = 120_000;
/// The time that a cluster gets to recover from the student's faults.
const RECOVERY: Duration = Duration::seconds(3);

impl LessonStep {
    /// Whether the solution works in the `start` script of the exercise, but not from `now` in the
    /// student's run: neither as a whole nor its rest, and not after undoing the student's faults.
    pub fn is_solution_spoiled(&self, start: &Script, run: &Run, now: Moment) -> bool {
        let Act::Goal(goal) = &self.act else { return false };
        if now <= goal.from || goal.solution.is_empty() {
            return false;
        }
        let (own, next) = (run.script(), now.time + Duration::micros(1));
        let (mut restored, mut untouched) = (own.clone(), Run::begin(start.clone()));
        if !untouched.approach(now.time, MOST_RECORDS) {
            return false;
        }
        for command in undoing(&untouched.view_at(now), &run.view_at(now), &goal.solution) {
            restored.insert(Moment::at(next), command);
        }
        let mut ways = vec![(own, next), (&restored, next), (&restored, next + RECOVERY)];
        ways.dedup();
        let mut budget = MOST_RECORDS.saturating_sub(untouched.trace().len());
        let mut solves = |script: &Script, lines: &[Line], earliest: Time| {
            let (script, last) = continued(script, lines, earliest, own);
            let mut run = Run::begin(script);
            let end = self.deadline(&run, last);
            let is_complete = run.approach(end.time, budget) && !run.is_full();
            budget = budget.saturating_sub(run.trace().len());
            is_complete.then(|| self.goal_reached(&run, end).is_some())
        };
        let fails = (0..=goal.solution.len()).all(|done| {
            ways.iter().all(|it| solves(it.0, &goal.solution[done..], it.1) == Some(false))
        });
        // New requests have other coordinators and latencies, which alone may make it fail.
        fails && solves(start, &goal.solution, Time::ZERO) == Some(true)
    }
}

/// The commands with which a student can take back faults, restarts and settings.
fn undoing(untouched: &View, now: &View, solution: &[Line]) -> Vec<Command> {
    let mut commands = Vec::new();
    for (id, node) in &untouched.nodes {
        let Some(changed) = now.nodes.get(id) else { continue };
        if changed.is_up() != node.is_up() {
            commands.push(if node.is_up() { Command::Restart(*id) } else { Command::Crash(*id) });
        }
        if changed.machine.slow != node.machine.slow {
            commands.push(Command::Machine(*id, MachineFault::Slow(node.machine.slow)));
        }
        if changed.machine.paused && !node.machine.paused {
            commands.push(Command::Machine(*id, MachineFault::Resume));
        }
    }
    commands.extend((now.links.cuts != untouched.links.cuts).then_some(Command::Heal));
    for line in solution.iter().filter(|_| now.settings != untouched.settings) {
        if let Command::Set(setting) = &line.command {
            commands.extend(setting.describe().0.current(&untouched.settings).map(Command::Set));
        }
    }
    commands
}

/// A script with lines that begin no earlier than a time, and the time of the last. Their requests
/// get the numbers that they would have after those of the student's `own` script.
fn continued(script: &Script, lines: &[Line], earliest: Time, own: &Script) -> (Script, Time) {
    let (mut script, mut last, mut delay) = (script.clone(), earliest, None);
    let mut renamed: Vec<(RequestId, RequestId, Moment)> = Vec::new();
    for line in lines {
        let Trigger::At(mut at) = line.trigger else { continue };
        at.time = at.time + *delay.get_or_insert(earliest.max(at.time).since(at.time));
        last = last.max(at.time);
        let find = |old: RequestId| renamed.iter().rfind(|it| it.0 == old).copied();
        let mut command = line.command.clone();
        match &mut command {
            Command::Operation(operation) => {
                if let OperationKind::Put { context: ContextChoice::Of(read), .. } =
                    &mut operation.kind
                {
                    *read = find(*read).map_or(*read, |it| it.1);
                }
                let old = operation.request;
                let earlier = renamed.iter().filter(|it| it.0.client == old.client).count();
                operation.request.operation =
                    own.next_operation(old.client).saturating_add(earlier as u32);
                renamed.push((old, operation.request, at));
            }
            Command::Message(message, fault) => {
                if let Some((_, new, sent)) = find(message.request) {
                    message.request = new;
                    // Its latency changes, so the fault has to be there first.
                    at = if *fault == MessageFault::Deliver { at } else { sent };
                }
            }
            _ => {}
        }
        script.insert(at, command);
    }
    (script, last)
}
