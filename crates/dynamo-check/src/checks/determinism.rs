//! **determinism**: the run text played once more gives the same events, byte by byte.
//!
//! Always: the check plays the text from the beginning on a world of its own and compares event with
//! event. So a run that was reached through checkpoints and commands in the past is compared with
//! one that was not. An event that is missing at the end is noticed once its time has passed.
//!
//! This costs about as much as all other checks together, and a copy of it as much as a copy of a
//! world.

use std::collections::VecDeque;

use dynamo_core::Node;
use dynamo_sim::script::MAX_TIME;
use dynamo_sim::trace::{EventId, Record, Recorder};
use dynamo_sim::world::{Actor, Progress, World};
use dynamo_sim::{Finding, Script, Status, Time};

use crate::causes::Known;
use crate::check::property::{Property, Step, Verdict};

/// The name in run texts and links.
pub(crate) const NAME: &str = "determinism";

/// The check, for runs with `A` as their nodes.
#[derive(Clone, Debug)]
pub(crate) struct Determinism<A = Node> {
    world: World<A>,
    /// What the second play gave and the run has not shown yet.
    ahead: Ahead,
    last: Option<EventId>,
    differs: bool,
}

#[derive(Clone, Debug, Default)]
struct Ahead(VecDeque<Record>);

impl Recorder for Ahead {
    fn record(&mut self, _id: EventId, record: Record) {
        self.0.push_back(record);
    }
}

impl<A: Actor> Determinism<A> {
    /// The check for runs of this script.
    pub(crate) fn new(script: &Script) -> Self {
        let mut ahead = Ahead::default();
        let world = World::with_actors(script, &mut ahead);
        Determinism { world, ahead, last: None, differs: false }
    }

    /// Plays on until an event is ahead, or nothing more happens.
    fn play_ahead(&mut self) {
        while self.ahead.0.is_empty()
            && self.world.step(MAX_TIME, &mut self.ahead) == Progress::Stepped
        {}
    }
}

impl<A: Actor + Clone + 'static> Property for Determinism<A> {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        if self.differs {
            return;
        }
        self.play_ahead();
        let expected = self.ahead.0.pop_front();
        if expected.is_none_or(|expected| expected != *step.record) {
            self.differs = true;
            step.violate(step.breach());
            return;
        }
        self.last = Some(step.id);
        self.play_ahead();
    }

    fn eventually(&self, now: Time, _: &Known) -> Option<Verdict> {
        self.ahead.0.front().filter(|missing| missing.moment.time < now)?;
        let guilty = Vec::from_iter(self.last);
        Some(Finding { guilty, ..Finding::plain(NAME, Status::Violated) }.into())
    }
}
