//! What a student has achieved in a lesson or a practice set. Hosts and the browser store it as
//! JSON, so fields can only be added.

mod replaced;

use dynamo_core::collections::Map;
use dynamo_lessons::Act;
use serde::{Deserialize, Serialize};

use crate::course::study::Study;
use crate::course::task::{GradedKind, Practice};
use replaced::{Replaced, TaskList};

/// The share of an exercise's point that a hint costs. A solved exercise keeps at least as much.
pub const HINT_COST: f64 = 0.25;
/// The most characters that SCORM 1.2 stores.
const MOST_CHARACTERS: usize = 4_096;

/// A student's progress, and the result of each task by its number.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Results {
    /// The step, from 1.
    pub step: usize,
    /// Whether the last step was passed.
    pub is_done: bool,
    /// The tasks that were solved at the first attempt.
    pub right: Vec<usize>,
    /// The tasks that were answered wrongly, or whose solution was shown.
    pub wrong: Vec<usize>,
    /// The hints that were opened before an exercise was solved.
    #[serde(skip_serializing_if = "Map::is_empty")]
    pub hints: Map<usize, usize>,
    /// The responses to questions and problems.
    #[serde(skip_serializing_if = "Map::is_empty")]
    pub responses: Map<usize, String>,
    /// The stored score, below which the score never falls. Missing if it was stored by a version
    /// that graded predictions.
    pub best: Option<f64>,
    /// The seed of a practice set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<u32>,
    /// The seeds of answered problems that another tab has drawn.
    #[serde(skip_serializing_if = "Map::is_empty")]
    pub seeds: Map<usize, u32>,
    /// The tasks that the numbers refer to. Only stored results have it, except for those of earlier
    /// versions, whose numbers count as they are.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tasks: Option<TaskList>,
    /// What remains of the versions that this lesson has replaced.
    #[serde(skip_serializing_if = "Replaced::is_empty")]
    pub replaced: Replaced,
}

impl Results {
    /// Reads stored results, and gives each to the task that earned it; `None` if they are damaged.
    pub fn read(json: &str, study: &Study) -> Option<Results> {
        let mut stored = serde_json::from_str::<Results>(json).ok().filter(|it| it.step > 0)?;
        let best = stored.best.unwrap_or_else(|| stored.score_with_predictions(study));
        stored.best = Some(best.clamp(0.0, 1.0));
        Some(match stored.tasks.take() {
            Some(tasks) => stored.matched(&tasks, study),
            None => stored,
        })
    }

    /// The results as JSON, with the score, the seed and the tasks.
    pub fn written(&self, study: &Study) -> String {
        let (seed, seeds) = study.practice.as_ref().map(|it| (it.seed, it.seeds.clone())).unzip();
        let seeds = seeds.unwrap_or_default();
        let tasks = Some(TaskList::new(study, self));
        Results { best: Some(self.score(study)), seed, seeds, tasks, ..self.clone() }.fitted_json()
    }

    /// A platform refuses a text that is too long, so what only a replacement needs gives way.
    fn fitted_json(mut self) -> String {
        loop {
            let json = serde_json::to_string(&self).unwrap_or_default();
            if json.len() <= MOST_CHARACTERS || self.tasks.is_none() {
                return json;
            }
            if self.replaced.removed.is_empty() {
                self.tasks = None;
            } else {
                self.replaced.removed.remove(0);
            }
        }
    }

    /// The problems that these results answer, and those of `seed` for the rest of a set. `None` if
    /// `open` has these problems already.
    pub fn problems(&self, open: &Practice, seed: u32) -> Option<Practice> {
        let mut seeds = open.seeds.clone();
        for task in self.right.iter().chain(&self.wrong) {
            let answered = self.seeds.get(task).copied().or(self.seed).unwrap_or(seed);
            if answered != seed || seeds.contains_key(task) {
                seeds.insert(*task, answered);
            }
        }
        (seed != open.seed || seeds != open.seeds)
            .then(|| Practice::mixed(open.set, seed, seeds, open.salt))
    }

    /// The score as earlier versions computed it.
    fn score_with_predictions(&self, study: &Study) -> f64 {
        let steps = study.lesson.steps.iter();
        // The built-in lessons have gained steps since.
        let tasks = match study.name.as_deref() {
            Some("a-busy-friday") => 7,
            Some(
                "one-request-in-a-thousand"
                | "strong-and-weak-machines"
                | "what-a-vector-clock-knows",
            ) => 3,
            Some(_) => 2,
            None => steps
                .filter(|it| matches!(it.act, Act::Goal(_)) || !it.prediction.is_empty())
                .count(),
        };
        if tasks == 0 { 0.0 } else { self.right.len() as f64 / tasks as f64 }
    }

    /// Whether a task's result is final.
    pub fn is_graded(&self, task: usize) -> bool {
        self.right.contains(&task) || self.wrong.contains(&task)
    }

    /// Whether the student has answered a task or opened a tip.
    pub fn has_work(&self) -> bool {
        !self.right.is_empty() || !self.wrong.is_empty() || !self.hints.is_empty()
    }

    /// Only the work on the other tasks, without the step or a stored score.
    pub(crate) fn without(&self, tasks: &[usize]) -> Results {
        let mut rest = Results::default();
        for (task, count) in self.hints.iter().filter(|(task, _)| !tasks.contains(task)) {
            rest.note_hints(*task, *count);
        }
        for task in self.right.iter().chain(&self.wrong).filter(|task| !tasks.contains(task)) {
            rest.note(*task, self.right.contains(task), self.responses.get(task).cloned());
        }
        rest
    }

    /// Whether nothing is left to do: every task has its result, or a lesson without any has been
    /// read to its end. Full marks stay complete if a later release finds another task in the same file.
    pub fn is_complete(&self, study: &Study) -> bool {
        let is_graded = study.tasks.iter().all(|it| self.is_graded(it.number));
        match self.is_done {
            true => is_graded || self.best >= Some(1.0) && self.replaced.is_empty(),
            false => is_graded && !study.tasks.is_empty(),
        }
    }

    /// Whether this or a replaced version of the lesson is complete. A host is told this, so that a
    /// new task takes no completion back.
    pub fn has_completed(&self, study: &Study) -> bool {
        self.is_complete(study) || self.replaced.was_complete
    }

    /// The index of the first step whose task keeps the lesson from being complete.
    pub fn open_step(&self, study: &Study) -> Option<usize> {
        let mut steps = study.tasks.iter().filter(|task| task.kind != GradedKind::Question);
        let open = steps.find(|task| !self.is_graded(task.number))?;
        (!self.is_complete(study)).then_some(open.number - 1)
    }

    /// The points that a task has earned, or can still earn.
    pub fn worth(&self, task: usize) -> f64 {
        let hints = self.hints.get(&task).copied().unwrap_or(0) as f64;
        if self.wrong.contains(&task) { 0.0 } else { (1.0 - hints * HINT_COST).max(HINT_COST) }
    }

    /// The share of all points, from 0 to 1. A lesson without tasks counts when it has been read.
    pub fn score(&self, study: &Study) -> f64 {
        let solved = study.tasks.iter().filter(|it| self.right.contains(&it.number));
        let earned = match study.tasks.len() {
            0 => f64::from(u8::from(self.is_done)),
            count => solved.fold(0.0, |sum, it| sum + self.worth(it.number)) / count as f64,
        };
        earned.max(self.best.unwrap_or(0.0))
    }

    /// Records the result of a task. The first attempt counts.
    pub fn note(&mut self, task: usize, is_right: bool, response: Option<String>) {
        if !self.is_graded(task) {
            if is_right { &mut self.right } else { &mut self.wrong }.push(task);
            if let Some(response) = response {
                self.responses.insert(task, response);
            }
        }
    }

    /// Records that this many hints of an exercise are open.
    pub fn note_hints(&mut self, task: usize, count: usize) {
        if !self.is_graded(task) {
            let earlier = self.hints.get(&task).copied().unwrap_or(0);
            self.hints.insert(task, count.max(earlier));
        }
    }

    /// These results after those of an earlier visit, whose attempts came first.
    pub fn after(&self, mut earlier: Results) -> Results {
        for (task, count) in self.hints.iter() {
            earlier.note_hints(*task, *count);
        }
        for task in self.right.iter().chain(&self.wrong) {
            earlier.note(*task, self.right.contains(task), self.responses.get(task).cloned());
        }
        if self.replaced.count > earlier.replaced.count {
            earlier.replaced = self.replaced.clone();
        }
        let best = self.best.into_iter().chain(earlier.best).reduce(f64::max);
        Results { step: self.step, is_done: self.is_done || earlier.is_done, best, ..earlier }
    }
}
