//! Where the reader of a lesson stands: what is over, what is still asked, and whose run is shown.

use dynamo_sim::Moment;
use dynamo_sim::history::Place;

use super::Document;

/// The reading of the open lesson at one moment. Without a lesson, every answer is no.
#[derive(Clone, Copy)]
pub struct Reading<'a> {
    pub(crate) document: &'a Document,
    pub(crate) now: Moment,
}

impl Reading<'_> {
    /// Whether the event of the step has happened, or its goal is reached. A step with neither is over.
    pub fn is_step_over(self) -> bool {
        self.document.study().is_some_and(|study| study.is_over(&self.document.run, self.now))
    }

    /// Whether the step has a prediction that neither the reader nor the run has answered.
    pub fn awaits_prediction(self) -> bool {
        let Some(study) = self.document.lesson() else { return false };
        let asks =
            study.lesson.steps.get(study.step).is_some_and(|step| !step.prediction.is_empty());
        let is_shown = study.is_revealed || study.plays(study.step) && self.is_step_over();
        asks && study.prediction.is_none() && !is_shown
    }

    /// Whether a slide shows its answer or a part of its solution.
    pub fn is_revealing(self) -> bool {
        self.document.study().is_some_and(|study| study.is_revealed)
    }

    /// Whether the shown run is the student's own attempt at the open exercise.
    pub fn has_attempt(self) -> bool {
        let place = self.document.place;
        self.document.followed_lesson().is_some_and(|study| study.attempt == Some(place))
    }

    /// Whether a command now begins or continues the student's attempt, and not a solution that was shown.
    pub(crate) fn extends_attempt(self) -> bool {
        self.has_attempt()
            || self.document.exercise().is_some() && self.document.place == Place::Trunk
    }

    /// Whether the student's attempt has reached the goal.
    pub(crate) fn has_solved(self) -> bool {
        self.has_attempt() && self.is_step_over()
    }

    /// The start of the open exercise, if a command now could not count toward it.
    pub(crate) fn missed_start(self) -> Option<Moment> {
        let exercise = self.document.exercise()?;
        let watched = (self.document.place == Place::Trunk).then(|| self.document.tree.trunk());
        exercise.is_out_of_time(self.now, watched).then_some(exercise.start)
    }
}
