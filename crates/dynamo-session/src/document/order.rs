//! Keeps steps in order: each ends before the next begins, unless the user made them concurrent.

use dynamo_core::Duration;
use dynamo_sim::{Command, Moment, Time};

use super::Document;
use super::activity::Activity;
use crate::trace::order::{self, Turn, boundaries, next_millisecond, start, turns};
use crate::trace::problems::newly_refused;
use crate::trace::refusal::Refusal;
use crate::trace::shared::SharedRun;
use crate::trace::{hold, stops};

impl Document {
    /// Lessons time their commands themselves, and under traffic everything is concurrent.
    fn keeps_order(&self, now: Moment) -> bool {
        !self.is_lesson() && self.run.index().loads.at(now).is_none()
    }

    /// The end of the requests that are going on, where an action of several stages can begin.
    pub(crate) fn after_requests(&self, mut now: Moment) -> Moment {
        while let Some(step) = order::open_request(&self.run, now).filter(|_| self.keeps_order(now))
        {
            now = step.end;
        }
        now
    }

    /// Between two steps, finds a free moment for commands that take `span` to give. Also returns
    /// the turns that [`Document::reflow`] must keep, if steps follow.
    pub(crate) fn make_room(
        &mut self,
        now: Moment,
        span: Duration,
    ) -> Result<(Moment, Vec<Turn>), Refusal> {
        let run = self.run.clone();
        if !self.keeps_order(now) {
            return Ok((now, Vec::new()));
        } else if order::open_request(&run, now).is_some() {
            // The commands are part of the request's step, which may then take longer.
            let has_later = order::last_command(&run) > now;
            return Ok((now, if has_later { turns(&run) } else { Vec::new() }));
        }
        let steps = &run.index().steps;
        let (earlier, later) = steps.all().split_at(steps.over(now));
        let last = earlier.last().map_or(Time::ZERO, |it| stops::step(&run, it).time);
        let free = if now.time <= last { Moment::at(next_millisecond(now.time)) } else { now };
        let starts = later.iter().filter_map(|it| start(&run, it));
        let Some(next) = starts.filter(|it| *it > now).min() else { return Ok((free, Vec::new())) };
        let mut all = turns(&run);
        all.retain(|turn| turn.at != next);
        all.insert(all.partition_point(|turn| turn.at < next), Turn::patient(next));
        self.move_behind(&mut all, next, free.time + span)?;
        Ok((free, all))
    }

    /// Delays each step after a moment until those before it have their results.
    pub(crate) fn reflow(&mut self, turns: Vec<Turn>, after: Moment) -> Result<(), Refusal> {
        self.postpone_turns(Vec::new(), turns, after)
    }

    /// Lets each command of a replay wait for what it waited for in the `old` run.
    pub(super) fn keep_turns(&mut self, old: &SharedRun) -> Result<(), Refusal> {
        let boundaries = boundaries(old);
        let turns = boundaries.iter().copied().map(Turn::patient).collect();
        // A client that did not wait for the rest has still waited for its own response.
        self.postpone_turns(order::follow_ups(old, &boundaries), turns, Moment::default())
    }

    /// In the user's own run, the later line that a new command has done the work of, such as the
    /// restart of a node. The user has then done the same thing earlier.
    pub(crate) fn redundant_line(
        &self,
        old: &SharedRun,
        at: Moment,
        command: &Command,
    ) -> Option<usize> {
        let is_own = matches!(self.activity, Activity::Own) && self.comparison.is_none();
        let line = order::later_line(old, at, command).filter(|_| is_own)?;
        let is_refused = newly_refused(old, &self.run).iter().any(|it| it.line == line + 1);
        (is_refused || hold::released(&old.get().view_at(at), command).is_some()).then_some(line)
    }
}
