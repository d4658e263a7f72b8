//! The practice problems that belong to built-in lessons.

use dynamo_lessons::practice::{Kind, Set};

/// The number of problems of each kind in a drill.
const PROBLEMS: u8 = 2;

/// Each kind follows the lessons that complete what its problems need.
fn kind(lesson: &str) -> Option<Kind> {
    Some(match lesson {
        "strong-and-weak-machines" => Kind::PreferenceList,
        "what-a-vector-clock-knows" => Kind::Clocks,
        "one-coordinator-two-clients" => Kind::History,
        "a-node-joins" | "a-node-leaves" => Kind::Membership,
        "r-plus-w-and-still-stale" => Kind::Quorum,
        _ => return None,
    })
}

/// The drill for these lessons, if any of them has problems.
pub fn of(lessons: &[&str]) -> Option<Set> {
    let empty = Kind::ALL.iter().fold(Set::default(), |set, kind| set.with(*kind, 0));
    let kinds = lessons.iter().filter_map(|lesson| kind(lesson));
    Some(kinds.fold(empty, |set, kind| set.with(kind, PROBLEMS))).filter(|set| *set != empty)
}
