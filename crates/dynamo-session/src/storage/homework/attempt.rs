//! An attempt: all that one student has done in one lesson or practice set.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::course::results::Results;
use crate::course::study::Study;
use crate::course::task::Practice;

/// The start of the keys of attempts.
pub(in crate::storage) const ATTEMPT: &str = "homework.";
/// The ID of the attempt that is the reader's own progress.
const OWN: &str = "own";

/// A text that an attempt keeps for one step or question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The commands of an unfinished exercise.
    UnfinishedMoves,
    /// The commands with which an exercise got its result.
    DecidingMoves,
    /// The merge that is open in an exercise.
    Merge,
    /// What is typed or selected in an exercise's controls.
    Fields,
    /// The options that are ticked and not submitted.
    Ticks,
    /// The answers to a practice problem that are not submitted.
    Problem,
    /// The options that were predicted.
    Prediction,
}

impl Note {
    fn key(self, task: usize) -> String {
        let name = match self {
            Note::UnfinishedMoves => "exercise",
            Note::DecidingMoves => "moves",
            Note::Merge => "merge",
            Note::Fields => "fields",
            Note::Ticks => "ticks",
            Note::Problem => "problem",
            Note::Prediction => "prediction",
        };
        format!("{name}.{task}")
    }
}

/// One student's work on one lesson. It is stored as JSON, so fields can only be added.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct HomeworkAttempt {
    /// The ID of its lesson. That of a practice set includes the seed.
    pub(in crate::storage) lesson: String,
    /// Tells it from other attempts at that lesson.
    pub(in crate::storage) id: String,
    /// What it is an attempt at; see [`assignment`].
    pub(in crate::storage) assignment: String,
    /// Which attempt at that on this device it is, from 1. It gets one with its first graded work.
    pub number: Option<usize>,
    /// When it was changed, in milliseconds since 1970, or 0 if that is unknown.
    pub changed: u64,
    /// The name that the student has typed.
    pub name: String,
    /// The name with which it was first handed in.
    pub handed_in_as: Option<String>,
    /// As [`Results::written`] gives them, or empty.
    pub(in crate::storage) results: String,
    /// The hash of what it has taken over from an earlier release.
    pub(in crate::storage) imported: u64,
    notes: BTreeMap<String, String>,
}

/// What a study's address assigns. A set that draws its problems is one assignment for all seeds.
pub(in crate::storage) fn assignment(study: &Study) -> String {
    match study.practice.as_deref() {
        Some(Practice { set, salt: Some(salt), .. }) => format!("practice={set}&salt={salt}"),
        _ => study.id.to_string(),
    }
}

/// The start of the keys of all attempts at a lesson, or at a set with any seed.
pub(in crate::storage) fn key_prefix(study: &Study) -> String {
    match &study.practice {
        Some(practice) => format!("{ATTEMPT}practice={}&", practice.set),
        None => format!("{ATTEMPT}{}.", study.id),
    }
}

/// The key of the reader's own progress in a lesson.
pub(in crate::storage) fn own_key(lesson: &str) -> String {
    format!("{ATTEMPT}{lesson}.{OWN}")
}

impl HomeworkAttempt {
    /// An empty attempt.
    pub(in crate::storage) fn new(study: &Study, id: String) -> HomeworkAttempt {
        let lesson = study.id.to_string();
        HomeworkAttempt { lesson, id, assignment: assignment(study), ..HomeworkAttempt::default() }
    }

    /// The reader's own progress, which all tabs share without asking.
    pub(in crate::storage) fn own(study: &Study) -> HomeworkAttempt {
        HomeworkAttempt { assignment: OWN.into(), ..HomeworkAttempt::new(study, OWN.into()) }
    }

    pub(in crate::storage) fn is_own(&self) -> bool {
        self.id == OWN
    }

    /// Whether both are attempts at one assignment. A link that names the seed of an attempt at a
    /// practice set, as the page's address does, leads to that attempt too.
    pub(in crate::storage) fn is_at_same_assignment(&self, other: &HomeworkAttempt) -> bool {
        self.is_own() == other.is_own()
            && (self.assignment == other.assignment || self.lesson == other.lesson)
    }

    /// Whether it is at an assigned practice set that draws other problems for each attempt.
    pub(in crate::storage) fn is_at_drawn_assignment(&self) -> bool {
        !self.is_own() && self.assignment != self.lesson
    }

    /// The number that tells its assignment from others with the same kinds of problems.
    pub(in crate::storage) fn salt(&self) -> Option<u32> {
        let (_, salt) = self.assignment.rsplit_once("&salt=")?;
        salt.parse().ok().filter(|salt| *salt > 0)
    }

    /// Whether all tabs share it. Before its first graded work, an attempt at an assignment stays in
    /// its tab.
    pub(in crate::storage) fn belongs_on_device(&self) -> bool {
        self.number.is_some() || self.is_own()
    }

    /// Its name in storage.
    pub fn key(&self) -> String {
        format!("{ATTEMPT}{}.{}", self.lesson, self.id)
    }

    /// A copy of this attempt without any work.
    pub(in crate::storage) fn emptied(&self) -> HomeworkAttempt {
        HomeworkAttempt {
            lesson: self.lesson.clone(),
            id: self.id.clone(),
            assignment: self.assignment.clone(),
            ..HomeworkAttempt::default()
        }
    }

    /// The lesson as this attempt has it. In a practice set, those may be other problems.
    pub(in crate::storage) fn study(&self, open: &Study) -> Study {
        let seed = self.lesson.rsplit_once("&seed=").and_then(|(_, seed)| seed.parse().ok());
        match seed {
            Some(seed) => open.with_seed(seed),
            None => open.clone(),
        }
    }

    /// Its results, if it has any that can be read.
    pub(in crate::storage) fn results(&self, study: &Study) -> Option<Results> {
        Results::read(&self.results, study)
    }

    /// The step at which it was left, from 0.
    pub(in crate::storage) fn last_step(&self, study: &Study) -> usize {
        // The results are stored with the first page that is turned after a task was begun.
        let number = match self.results(study) {
            Some(results) => results.step,
            None => self.begun_tasks(study).first().copied().unwrap_or(1),
        };
        number.saturating_sub(1).min(study.lesson.steps.len())
    }

    /// How many tasks of its lesson have a result.
    pub fn tasks_done(&self, study: &Study) -> usize {
        let results = self.results(&self.study(study)).unwrap_or_default();
        study.tasks.iter().filter(|task| results.is_graded(task.number)).count()
    }

    /// The graded tasks that have a result, a tip, moves or a part of an answer.
    pub(in crate::storage) fn begun_tasks(&self, study: &Study) -> Vec<usize> {
        let results = self.results(study).unwrap_or_default();
        let unsubmitted = [Note::UnfinishedMoves, Note::Ticks, Note::Problem];
        let is_begun = |task: &usize| {
            results.is_graded(*task)
                || results.hints.contains_key(task)
                || unsubmitted.iter().any(|note| self.note(*note, *task).is_some())
        };
        study.tasks.iter().map(|task| task.number).filter(is_begun).collect()
    }

    pub(in crate::storage) fn note(&self, note: Note, task: usize) -> Option<&str> {
        self.notes.get(&note.key(task)).map(String::as_str)
    }

    /// Sets a note. An empty text removes it.
    pub(in crate::storage) fn set_note(&mut self, note: Note, task: usize, text: &str) {
        if text.is_empty() {
            self.notes.remove(&note.key(task));
        } else {
            self.notes.insert(note.key(task), text.into());
        }
    }
}
