//! Moves through a run step by step.

use dynamo_core::Duration;
use dynamo_sim::Moment;

use super::Session;
use crate::run::trace::order;
use crate::run::trace::order::Way;
use crate::run::trace::stops::{self, Stop};

impl Session {
    pub(super) fn play_to(&mut self, moment: Moment) {
        self.player.play_to(Stop::at(moment));
    }

    /// A press during a step finishes it, so that a quick presenter skips nothing but the motion.
    pub(super) fn advance(&mut self, way: Way) {
        self.close_why();
        if way == Way::Forward && self.player.is_playing() {
            self.skip_to_result();
        }
        let now = self.playhead();
        // Something may happen after the played part, such as the delivery of a hint.
        self.simulate_to(now.time + Duration::seconds(1));
        let run = self.document.run.clone();
        let steps = &run.index().steps;
        let (over, all) = (steps.over(now), steps.all());
        match (way, all.get(over)) {
            (Way::Forward, Some(step)) => {
                // Of several steps that end together, only the last one can be seen.
                self.selection_mut().follow_step(&all[steps.over(step.end) - 1]);
                self.pause_at(step.start.max(now));
                let end = stops::step(&run, step);
                if self.playhead() < end {
                    self.play_to(end);
                    self.player.restart_caption(&run);
                }
            }
            (Way::Forward, None) => self.pause_at(Moment::at(run.horizon()).max(now)),
            (Way::Back, _) => match order::previous(&run, now, self.player.is_playing()) {
                Some(index) => self.go_to(index),
                None => self.pause_at(Moment::default()),
            },
        }
    }

    pub(super) fn go_to(&mut self, index: usize) {
        let run = self.document.run.clone();
        let Some(step) = run.index().steps.all().get(index) else { return };
        self.selection_mut().why = None;
        self.selection_mut().follow_step(step);
        self.pause_at(stops::step(&run, step));
        self.follow_look(None);
    }
}
