//! Keeps steps in order: each ends before the next begins, unless the user made them concurrent.

use dynamo_core::Duration;
use dynamo_sim::{Command, Moment, Time};

use super::activity::Activity;
use super::{Document, Edit};
use crate::trace::order::{self, boundaries, next_millisecond, overrun, start};
use crate::trace::problems::newly_refused;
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
    /// the boundaries that [`Document::reflow`] must keep, if steps follow.
    pub(crate) fn make_room(
        &mut self,
        now: Moment,
        span: Duration,
    ) -> Result<(Moment, Vec<Moment>), String> {
        let run = self.run.clone();
        if !self.keeps_order(now) {
            return Ok((now, Vec::new()));
        } else if order::open_request(&run, now).is_some() {
            // The commands are part of the request's step, which may then take longer.
            let has_later = order::last_command(&run) > now;
            return Ok((now, if has_later { boundaries(&run) } else { Vec::new() }));
        }
        let steps = &run.index().steps;
        let (earlier, later) = steps.all().split_at(steps.over(now));
        let last = earlier.last().map_or(Time::ZERO, |it| stops::step(&run, it).time);
        let free = if now.time <= last { Moment::at(next_millisecond(now.time)) } else { now };
        let starts = later.iter().filter_map(|it| start(&run, it));
        let Some(next) = starts.filter(|it| *it > now).min() else { return Ok((free, Vec::new())) };
        let mut all = boundaries(&run);
        if let Err(index) = all.binary_search(&next) {
            all.insert(index, next);
        }
        self.move_behind(&mut all, next, free.time + span)?;
        Ok((free, all))
    }

    /// Delays each step after a moment until those before it have their results.
    pub(crate) fn reflow(
        &mut self,
        mut boundaries: Vec<Moment>,
        after: Moment,
    ) -> Result<(), String> {
        for index in 1..boundaries.len() {
            let (from, next) = (boundaries[index - 1], boundaries[index]);
            if let Some(end) = (next > after).then(|| overrun(&self.run, from, next)).flatten() {
                self.move_behind(&mut boundaries, next, end.time)?;
            }
        }
        Ok(())
    }

    /// Lets each command of a replay wait for what it waited for in the `old` run.
    pub(super) fn keep_turns(&mut self, old: &SharedRun) -> Result<(), String> {
        let mut boundaries = boundaries(old);
        // A client that did not wait for the rest has still waited for its own response.
        for request in order::follow_ups(old, &boundaries) {
            let Some(at) = order::request_moment(&self.run, request) else { continue };
            let before = self.run.get().view_at(Moment::at(Time(at.time.0.saturating_sub(1))));
            let response = stops::response(&self.run, &before, request.client);
            if response > at {
                self.move_behind(&mut boundaries, at, response.time)?;
            }
        }
        self.reflow(boundaries, Moment::default())
    }

    /// Moves the commands from a moment on behind a time.
    fn move_behind(
        &mut self,
        boundaries: &mut [Moment],
        from: Moment,
        behind: Time,
    ) -> Result<(), String> {
        if from.time <= behind {
            let by = next_millisecond(behind).since(from.time);
            boundaries.iter_mut().filter(|it| **it >= from).for_each(|it| it.time = it.time + by);
            self.apply(Edit::Postpone(from, by))?;
        }
        Ok(())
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
