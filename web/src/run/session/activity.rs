//! Next and Back, as a presenter's clicker sends them.

use super::{Session, Way};
use crate::run::activity::Activity;

impl Session {
    /// Whether there is a further step. A slide deck moves on when there is none.
    pub fn has_step(&self, way: Way) -> bool {
        let (run, now) = (&self.document.run, self.playback.playhead);
        match (&self.document.activity, way) {
            _ if self.selection.why.is_some() => true,
            (Activity::Lesson(study), Way::Forward) => study.step < study.lesson.steps.len(),
            (Activity::Lesson(study), Way::Back) => study.step > 0,
            (_, Way::Forward) => run.index().steps.over(now) < run.index().steps.all().len(),
            (_, Way::Back) => now > run.start(),
        }
    }

    pub(super) fn page(&mut self, way: Way) {
        if self.turn_explanation(way) {
            return;
        }
        match &self.document.clone().activity {
            Activity::Lesson(study) => self.turn_lesson(study, way),
            _ => self.advance(way),
        }
    }
}
