//! Decides which period of a run the figures of its traffic count.

use dynamo_lab::health::period::Period;

use super::Session;
use crate::document::activity::Activity;

impl Session {
    /// The period whose requests are counted.
    pub fn period(&self) -> Period {
        match self.selection.period {
            // A period that was chosen while the lesson was put aside would contradict its text.
            _ if self.document.is_lesson() => Period::WholeRun,
            Some(chosen) => chosen,
            None if self.user.counts_whole_runs => Period::WholeRun,
            None => self.usual_period(),
        }
    }

    /// The period that the page counts until one is chosen. Built-in texts quote the figures of the
    /// whole run.
    pub(crate) fn usual_period(&self) -> Period {
        match self.document.activity {
            Activity::Own | Activity::Opened | Activity::Sandbox(_) => Period::Latest,
            Activity::Chapter(..) | Activity::Example(_) | Activity::Lesson(_) => Period::WholeRun,
        }
    }
}
