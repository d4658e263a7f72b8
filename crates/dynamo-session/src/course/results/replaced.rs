//! Carries results over to another version of their lesson or set, as when a teacher has replaced a
//! SCORM package. An unchanged task keeps its result at any number, and every other task is open.

use dynamo_core::collections::{Map, Set};
use serde::{Deserialize, Serialize};

use super::Results;
use crate::course::study::Study;
use crate::course::task::{GradedKind, GradedTask};

/// The tasks to which the numbers in stored results refer.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct TaskList {
    /// The name of a built-in lesson.
    #[serde(skip_serializing_if = "Option::is_none")]
    lesson: Option<String>,
    /// The hash of each task, by its number.
    hashes: Map<usize, u32>,
    /// Whether the student had completed them.
    is_complete: bool,
}

/// What remains of the earlier versions of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Replaced {
    /// How many there were.
    pub(super) count: usize,
    /// Whether the student has completed one.
    pub(super) was_complete: bool,
    /// The numbers under which a gradebook has received results.
    reported: Set<usize>,
    /// The work on tasks that are gone, the oldest first. A later version may bring them back.
    pub(super) removed: Vec<Work>,
}

/// All that a student has done in one task.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Work {
    hash: u32,
    /// `None` if the student has only opened tips.
    is_right: Option<bool>,
    hints: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    response: Option<String>,
    /// The seed of a practice problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    seed: Option<u32>,
}

impl TaskList {
    pub(super) fn new(study: &Study, results: &Results) -> TaskList {
        TaskList {
            lesson: study.name.clone(),
            hashes: hashes(study),
            is_complete: results.is_complete(study),
        }
    }

    fn has_same_numbering_as(&self, study: &Study) -> bool {
        // A release may reword a built-in lesson, but never renumbers it.
        let is_same_built_in = self.lesson.is_some() && self.lesson == study.name;
        is_same_built_in || self.hashes == hashes(study)
    }
}

fn hashes(study: &Study) -> Map<usize, u32> {
    study.tasks.iter().map(|task| (task.number, task.hash)).collect()
}

/// The seed of a set that has the same problems for everyone.
fn fixed_seed(study: &Study) -> Option<u32> {
    let practice = study.practice.as_ref()?;
    practice.salt.is_none().then_some(practice.seed)
}

/// Whether problems with this seed can be those of a set.
fn allows_seed(study: &Study, seed: Option<u32>) -> bool {
    fixed_seed(study).is_none_or(|fixed| seed == Some(fixed))
}

impl Replaced {
    pub(super) fn is_empty(&self) -> bool {
        self.count == 0
    }
}

impl Results {
    /// The ID under which a gradebook gets a task's result. If the student's record may have that
    /// ID for another task, it is followed by the version of the lesson.
    pub fn interaction_id(&self, task: &GradedTask) -> String {
        if self.replaced.reported.contains(&task.number) {
            format!("{}-v{}", task.id, self.replaced.count.saturating_add(1))
        } else {
            task.id.clone()
        }
    }

    /// These results, which were stored for the `old` tasks, by the numbers of the study's tasks.
    pub(super) fn matched(self, old: &TaskList, study: &Study) -> Results {
        if old.has_same_numbering_as(study) && allows_seed(study, self.seed) {
            return self;
        }
        let mut next = Results {
            is_done: self.is_done,
            best: self.best,
            seed: fixed_seed(study).or(self.seed),
            ..Results::default()
        };

        let mut unmatched = self.replaced.removed.clone();
        unmatched.extend(old.hashes.iter().filter_map(|(number, hash)| self.work(*number, *hash)));
        for task in study.tasks.iter() {
            let is_of_task = |work: &Work| work.hash == task.hash && allows_seed(study, work.seed);
            if let Some(index) = unmatched.iter().rposition(is_of_task) {
                next.add_work(task.number, unmatched.remove(index));
            }
        }

        let mut reported = self.replaced.reported.clone();
        reported.extend(old.hashes.keys().copied().filter(|number| self.is_graded(*number)));
        next.replaced = Replaced {
            count: self.replaced.count.saturating_add(1),
            was_complete: self.replaced.was_complete || old.is_complete,
            reported,
            removed: unmatched,
        };

        // The steps after an open exercise may show its solution.
        let mut steps = study.tasks.iter().filter(|task| task.kind != GradedKind::Question);
        let first_open = steps.find(|task| !next.is_graded(task.number));
        let step = self.moved_step(old, study);
        next.step = first_open.map_or(step, |task| step.min(task.number));
        next
    }

    fn work(&self, number: usize, hash: u32) -> Option<Work> {
        let work = Work {
            hash,
            is_right: self.is_graded(number).then(|| self.right.contains(&number)),
            hints: self.hints.get(&number).copied().unwrap_or(0),
            response: self.responses.get(&number).cloned(),
            seed: self.seeds.get(&number).copied().or(self.seed),
        };
        (work.is_right.is_some() || work.hints > 0).then_some(work)
    }

    fn add_work(&mut self, number: usize, work: Work) {
        if work.hints > 0 {
            self.note_hints(number, work.hints);
        }
        if let Some(is_right) = work.is_right {
            self.note(number, is_right, work.response);
        }
        // Only a seed other than the set's is stored.
        if let Some(seed) = work.seed
            && work.seed != self.seed
        {
            self.seeds.insert(number, seed);
        }
    }

    /// The student's step in the new version. Only tasks have a hash, so it keeps its distance from
    /// the last task before it that is still there.
    fn moved_step(&self, old: &TaskList, study: &Study) -> usize {
        let last_step = study.lesson.steps.len();
        if self.is_done {
            return last_step + 1;
        }
        let mut step = self.step;
        for (number, hash) in old.hashes.iter().filter(|(number, _)| **number <= self.step) {
            if let Some(task) = study.tasks.iter().find(|task| task.hash == *hash) {
                step = task.number.saturating_add(self.step - number);
            }
        }
        step.min(last_step)
    }
}
