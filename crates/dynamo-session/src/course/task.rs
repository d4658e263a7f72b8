//! The graded tasks of a lesson or a practice set. Predictions are not among them.

mod hash;

use dynamo_core::collections::Map;
use dynamo_lessons::practice::{PracticeProblem, PracticeSet, ProblemKind};
use dynamo_lessons::{Act, Answer, Lesson};
use itertools::{Itertools, izip};

/// Separates the parts of a response to a problem.
pub const SEPARATOR: &str = "; ";

/// Something that is worth one point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GradedTask {
    /// Its number in stored results: that of its step, or [`GradedTask::of_question`].
    pub number: usize,
    /// Stands for what is graded. It is unique in its lesson, and does not depend on the number.
    pub hash: u32,
    /// Its ID in a gradebook.
    pub id: String,
    /// What a student knows it as.
    pub title: String,
    /// What the student does.
    pub kind: GradedKind,
    /// The only right response. An exercise has none, since the engine judges it.
    pub solution: String,
}

/// What a student does in a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GradedKind {
    /// Reaches a goal.
    Exercise,
    /// Selects all right options of a review question.
    Question,
    /// Solves a practice problem.
    Problem,
}

impl GradedTask {
    /// The number of the review question with this index. It is above that of any step.
    pub fn of_question(index: usize) -> usize {
        101 + index
    }

    /// The index of the step that has this exercise or problem.
    pub(crate) fn step_index(&self) -> usize {
        self.number - 1
    }

    /// The index of this review question.
    pub(crate) fn question_index(&self) -> usize {
        self.number - GradedTask::of_question(0)
    }

    /// The exercises of a lesson, and its review questions that have options.
    pub fn of_lesson(lesson: &Lesson) -> Vec<GradedTask> {
        let exercises = (1..).zip(&lesson.steps).filter_map(|(number, step)| {
            let Act::Goal(goal) = &step.act else { return None };
            Some(GradedTask {
                number,
                hash: hash::of_exercise(lesson, number - 1, goal),
                id: format!("exercise-{number}"),
                title: step.title.clone(),
                kind: GradedKind::Exercise,
                solution: String::new(),
            })
        });
        let questions = lesson.questions.iter().enumerate().map(|(index, question)| GradedTask {
            number: GradedTask::of_question(index),
            hash: hash::of_question(question),
            id: format!("question-{}", index + 1),
            title: format!("Question {}", index + 1),
            kind: GradedKind::Question,
            solution: letters(&right_options(&question.options)),
        });
        let graded_questions = questions.filter(|it| !it.solution.is_empty());
        let mut tasks: Vec<GradedTask> = exercises.chain(graded_questions).collect();
        hash::tell_apart(&mut tasks);
        tasks
    }
}

/// The indices of the right options.
pub fn right_options(options: &[Answer]) -> Vec<usize> {
    options.iter().positions(|it| it.is_right).collect()
}

/// An option's letter, as SCORM names it. Beyond `z`, its number.
fn letter(index: usize) -> String {
    ('a'..='z').nth(index).map_or_else(|| index.to_string(), String::from)
}

/// Selected options as a response: `a,c`.
pub fn letters(selected: &[usize]) -> String {
    selected.iter().map(|it| letter(*it)).join(",")
}

/// The options, out of `count`, that a response selects.
pub fn selected(response: &str, count: usize) -> Vec<usize> {
    (0..count).filter(|index| response.split(',').contains(&letter(*index).as_str())).collect()
}

/// The problems that one student gets.
#[derive(Clone, Debug, PartialEq)]
pub struct Practice {
    /// The kinds and counts.
    pub set: PracticeSet,
    /// The seed of the problems.
    pub seed: u32,
    /// The problems that have another seed, by their task number.
    pub seeds: Map<usize, u32>,
    /// Present if each student is to get another seed. It tells two assignments of one set apart.
    pub salt: Option<u32>,
    /// The problems, one for each step.
    pub problems: Vec<(ProblemKind, PracticeProblem)>,
}

impl Practice {
    /// Generates the problems.
    pub fn new(set: PracticeSet, seed: u32, salt: Option<u32>) -> Self {
        Practice::mixed(set, seed, Map::new(), salt)
    }

    /// Generates the problems, of which some have another seed.
    pub(crate) fn mixed(
        set: PracticeSet,
        seed: u32,
        seeds: Map<usize, u32>,
        salt: Option<u32>,
    ) -> Self {
        let problems = (1..).zip(set.entries()).map(|(task, (kind, index))| {
            (kind, kind.problem(*seeds.get(&task).unwrap_or(&seed), index))
        });
        Practice { problems: problems.collect(), set, seed, seeds, salt }
    }

    /// The URL fragment that opens exactly these problems.
    pub fn fragment(&self) -> String {
        format!("practice={}&seed={}", self.set, self.seed)
    }

    /// Each problem as a task.
    pub fn tasks(&self) -> Vec<GradedTask> {
        let task = |(number, (kind, index), (_, problem)): (
            usize,
            (ProblemKind, u8),
            &(_, PracticeProblem),
        )| GradedTask {
            number,
            hash: hash::of_problem(kind, index),
            id: format!("problem-{number}-{}", kind.name()),
            title: format!("{number}. {}", kind.title()),
            kind: GradedKind::Problem,
            solution: problem.parts.iter().map(|it| &it.answer).join(SEPARATOR),
        };
        izip!(1.., self.set.entries(), &self.problems).map(task).collect()
    }
}
