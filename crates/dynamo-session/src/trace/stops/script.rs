//! Where a whole script is over. Its horizon is later, after seconds in which nothing happens.

use dynamo_sim::script::Trigger;
use dynamo_sim::{Command, Moment};

use super::{Stop, response, step};
use crate::trace::order::last_command;
use crate::trace::shared::SharedRun;

/// Where its last step ends, or the time that it names in `until`.
pub(crate) fn end(run: &SharedRun) -> Moment {
    let horizon = Moment::at(run.horizon().min(run.limit()));
    if run.is_partial() || is_endless(run) || run.get().script().until.is_some() {
        return horizon;
    }
    let steps = &run.index().steps;
    let last = steps.all()[..steps.over(horizon)].last().map(|last| step(run, last));
    rest(run).max(last.unwrap_or_default())
}

/// Where all its commands have their results. Endless traffic has none.
pub(crate) fn rest(run: &SharedRun) -> Moment {
    let last = last_command(run).max(run.start());
    if is_endless(run) {
        let view = run.get().view_at(Moment::end_of(last.time));
        return view
            .clients
            .keys()
            .map(|client| response(run, &view, *client))
            .fold(last, Ord::max);
    }
    let mut from = last;
    for line in &run.get().script().lines {
        if let (Trigger::At(start), Command::Workload(workload)) = (&line.trigger, &line.command)
            && !workload.is_unlimited()
        {
            from = from.max(Moment::at(start.time + workload.length));
        }
    }
    Stop::unfinished(&mut run.clone(), from).end.min(Moment::at(run.limit()))
}

/// Whether it leaves traffic without a set end running.
pub(crate) fn is_endless(run: &SharedRun) -> bool {
    run.index().loads.is_live(last_command(run))
}
