//! The practice problems that belong to built-in lessons: their sets, where a student continues,
//! and the lesson to reread after mistakes.

use dynamo_lessons::Entry;
use dynamo_lessons::practice::{PracticeSet, ProblemKind};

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
        ProblemKind::ALL.iter().fold(PracticeSet::default(), |set, kind| set.with(*kind, 0));
    let kinds = lessons.iter().filter_map(|lesson| kind(lesson));
    Some(kinds.fold(empty, |set, kind| set.with(kind, PROBLEMS))).filter(|set| *set != empty)
}

/// The problems that were worked on last, if they are half done, and the step of the first open one.
/// `stored` has the ID and the results of each lesson, the latest first. With `wanted`, only that
/// set counts.
pub(crate) fn unfinished<'a>(
    wanted: Option<PracticeSet>,
    stored: impl IntoIterator<Item = (&'a str, &'a str)>,
) -> Option<(Study, usize)> {
    let (set, seed, json) = stored.into_iter().find_map(|(id, json)| {
        let (set, seed) = id.strip_prefix("practice=")?.split_once("&seed=")?;
        let set = set.parse().ok().filter(|set| wanted.is_none_or(|wanted| wanted == *set))?;
        Some((set, seed.parse().ok()?, json))
    })?;
    let study = Study::of_practice(Practice::new(set, seed, None));
    // An answer that is typed and not submitted has no results yet.
    let step = Results::read(json, &study).unwrap_or_default().open_step(&study)?;
    Some((study, step))
}

/// The lesson on the kind with the most mistakes, or on the earlier one of two such kinds.
pub fn lesson_to_review(practice: &Practice, results: &Results) -> Option<Entry> {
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
