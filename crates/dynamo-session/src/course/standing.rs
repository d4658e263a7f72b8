//! The score against what has been asked so far. It is only displayed: what is stored and reported
//! is the share of all points.

use super::results::Results;
use super::task::GradedTask;

/// Where a student stands in a lesson or a practice set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    /// The score, once there is one.
    pub percent: Option<u8>,
    /// The number of tasks without a result.
    pub open: usize,
}

impl Standing {
    /// The standing after these results. It is never below a score of an earlier visit.
    pub fn of(tasks: &[GradedTask], results: &Results) -> Self {
        let graded = || tasks.iter().filter(|task| results.is_graded(task.number));
        let earned: f64 = graded().map(|task| results.worth(task.number)).sum();
        let asked = graded().count();
        let share = (earned / asked.max(1) as f64).max(results.best.unwrap_or(0.0).min(1.0));
        let percent = (asked > 0 || share > 0.0).then(|| (share * 100.0).round() as u8);
        Standing { percent, open: tasks.len() - asked }
    }

    /// The standing after results that are stored as JSON, without simulating the lesson.
    pub fn of_stored(tasks: &[GradedTask], json: &str) -> Self {
        Standing::of(tasks, &serde_json::from_str(json).unwrap_or_default())
    }

    /// The score in words, such as "75% so far".
    pub fn text(self) -> Option<String> {
        Some(format!("{}%{}", self.percent?, if self.open > 0 { " so far" } else { "" }))
    }
}
