//! The practice problems that belong to built-in lessons: their sets, where a student continues,
//! and the lesson to reread after mistakes.

use dynamo_lessons::SyllabusEntry;
use dynamo_lessons::practice::{PracticeSet, ProblemKind};
use strum::VariantArray;

use super::progress::lessons;
use super::results::Results;
use super::study::Study;
use super::task::Practice;

/// The number of problems of each kind in a drill.
const PROBLEMS: u8 = 2;

/// Each kind follows the lessons that complete what its problems need.
fn kind(lesson: &str) -> Option<ProblemKind> {
    Some(match lesson {
        "strong-and-weak-machines" => ProblemKind::PreferenceList,
        "what-a-vector-clock-knows" => ProblemKind::Clocks,
        "one-coordinator-two-clients" => ProblemKind::History,
        "a-node-joins" | "a-node-leaves" => ProblemKind::Membership,
        "r-plus-w-and-still-stale" => ProblemKind::Quorum,
        _ => return None,
    })
}

/// The drill for these lessons, if any of them has problems.
pub fn of(lessons: &[&str]) -> Option<PracticeSet> {
    let empty =
        ProblemKind::VARIANTS.iter().fold(PracticeSet::default(), |set, kind| set.with(*kind, 0));
    let kinds = lessons.iter().filter_map(|lesson| kind(lesson));
    Some(kinds.fold(empty, |set, kind| set.with(kind, PROBLEMS))).filter(|set| *set != empty)
}

/// Practice problems that were left half done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnfinishedSet {
    /// The kinds and counts of the problems.
    pub set: PracticeSet,
    seed: u32,
    /// The step of the first problem without a result, from 0.
    pub step: usize,
}

impl UnfinishedSet {
    /// The set with this lesson ID and these stored results, unless it is finished. A device may have
    /// hundreds of sets, so this generates no problem.
    pub(crate) fn read(lesson: &str, results: &str) -> Option<UnfinishedSet> {
        let (set, seed) = lesson.strip_prefix("practice=")?.split_once("&seed=")?;
        let set: PracticeSet = set.parse().ok()?;
        // An answer that is typed and not submitted has no results yet.
        let results: Results = serde_json::from_str(results).unwrap_or_default();
        let step = (0..set.entries().count()).find(|step| !results.is_graded(step + 1))?;
        Some(UnfinishedSet { set, seed: seed.parse().ok()?, step })
    }

    /// The kinds of its problems, by which the student knows it.
    pub fn name(&self) -> String {
        let kinds = ProblemKind::VARIANTS.iter().filter(|kind| self.set.count(**kind) > 0);
        let titles: Vec<&str> = kinds.map(|kind| kind.title()).collect();
        if titles.len() == ProblemKind::VARIANTS.len() {
            return "All kinds of problems".into();
        }
        titles.join(", ")
    }

    /// Its problems.
    pub fn study(&self) -> Study {
        Study::of_practice(Practice::new(self.set, self.seed, None))
    }
}

/// The lesson on the kind with the most mistakes, or on the earlier one of two such kinds.
pub fn lesson_to_review(practice: &Practice, results: &Results) -> Option<SyllabusEntry> {
    let mut missed = Vec::new();
    for (task, (kind, _)) in (1..).zip(&practice.problems) {
        if results.wrong.contains(&task) {
            missed.push(*kind);
        }
    }
    let mistakes = |kind: &ProblemKind| missed.iter().filter(|other| *other == kind).count();
    // Of equals, `max_by_key` takes the last.
    let worst = missed.iter().copied().rev().max_by_key(mistakes)?;
    lessons().into_iter().find(|entry| kind(&entry.name) == Some(worst))
}
