//! Keeps steps in order: each ends before the next begins, unless the user made them concurrent.

use dynamo_core::Duration;
use dynamo_scene::steps::{Kind, Step};
use dynamo_sim::{Moment, Time};

use super::Session;
use crate::run::document::Edit;
use crate::run::trace::order::{boundaries, next_millisecond, overrun, start};
use crate::run::trace::stops;

impl Session {
    /// Lessons time their commands themselves, and under traffic everything is concurrent.
    fn keeps_order(&self) -> bool {
        !self.document.is_lesson() && self.document.run.index().loads.at(self.playhead()).is_none()
    }

    fn open_requests(&self) -> impl Iterator<Item = &Step> {
        let (steps, now) = (&self.document.run.index().steps, self.playhead());
        steps.all()[steps.over(now)..]
            .iter()
            .filter(move |it| it.kind == Kind::Request && it.start <= now)
    }

    /// Skips to the end of what is going on, where an action of several stages can begin.
    pub(super) fn finish_step(&mut self) {
        self.skip_to_result();
        while let Some(end) =
            self.open_requests().last().map(|it| it.end).filter(|_| self.keeps_order())
        {
            self.player.move_to(end);
        }
    }

    /// Between two steps, finds a free time for commands that take `span` to give. Returns the
    /// boundaries that `reflow` must keep, if steps follow.
    pub(super) fn make_room(&mut self, span: Duration) -> Vec<Moment> {
        let (run, now) = (self.document.run.clone(), self.playhead());
        if !self.keeps_order() {
            return Vec::new();
        } else if self.open_requests().next().is_some() {
            // The commands are part of the request's step, which may then take longer.
            return if self.after_last_command() > now { boundaries(&run) } else { Vec::new() };
        }
        let steps = &run.index().steps;
        let last = steps.all()[..steps.over(now)]
            .last()
            .map_or(Time::ZERO, |it| stops::step(&run, it).time);
        if now.time <= last {
            self.player.move_to(Moment::at(next_millisecond(now.time)));
        }
        let later = steps.all()[steps.over(now)..].iter().filter_map(|it| start(&run, it));
        let Some(next) = later.filter(|it| *it > now).min() else { return Vec::new() };
        let mut all = boundaries(&run);
        if let Err(index) = all.binary_search(&next) {
            all.insert(index, next);
        }
        self.postpone(&mut all, next, self.playhead().time + span);
        all
    }

    /// Delays each step after a moment until those before it have their results.
    pub(super) fn reflow(&mut self, mut boundaries: Vec<Moment>, after: Moment) {
        for index in 1..boundaries.len() {
            let (from, next) = (boundaries[index - 1], boundaries[index]);
            if let Some(end) =
                (next > after).then(|| overrun(&self.document.run, from, next)).flatten()
            {
                self.postpone(&mut boundaries, next, end.time);
            }
        }
    }

    /// Moves the commands from a moment on behind a time.
    fn postpone(&mut self, boundaries: &mut [Moment], from: Moment, behind: Time) {
        if from.time <= behind {
            let by = next_millisecond(behind).since(from.time);
            boundaries.iter_mut().filter(|it| **it >= from).for_each(|it| it.time = it.time + by);
            self.change(Edit::Postpone(from, by));
        }
    }
}
