//! Stores the student's progress and results on the device, if the browser allows it.

use dynamo_lessons::practice::Set;
use dynamo_session::course::drill;
use dynamo_session::course::progress::Progress;
use dynamo_session::course::study::Study;

use crate::platform::storage;

/// The names in storage of the texts of [`Progress`]. `start.js` reads the first two.
const LESSONS: &str = "lessons";
const CHAPTERS: &str = "chapters";
const STOPS: &str = "chapter-stops";
/// The name in storage of the results. Each line is `ID JSON`, the latest first.
const RESULTS: &str = "results";
const MAX_RESULTS: usize = 200;

/// The stored progress.
pub fn read() -> Progress {
    let text = |name| storage::read(name).unwrap_or_default();
    Progress { lessons: text(LESSONS), chapters: text(CHAPTERS), stops: text(STOPS) }
}

/// Changes the stored progress.
pub fn change(change: &dyn Fn(&mut Progress)) {
    let old = read();
    let mut new = old.clone();
    change(&mut new);
    if new.lessons != old.lessons {
        storage::keep(LESSONS, &new.lessons);
    }
    if new.chapters != old.chapters {
        storage::keep(CHAPTERS, &new.chapters);
    }
    if new.stops != old.stops {
        storage::keep(STOPS, &new.stops);
    }
}

/// Stores that the reader plays freely.
pub fn leave() {
    change(&Progress::leave);
}

/// The stored results of the lesson with this ID.
pub fn results(id: &str) -> Option<String> {
    let all = storage::read(RESULTS)?;
    all.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(' ')).map(String::from)
}

/// The problems of one set, or of any, that were left half done, and the step of the first open one.
pub fn unfinished_practice(set: Option<Set>) -> Option<(Study, usize)> {
    let all = storage::read(RESULTS)?;
    drill::unfinished(set, all.lines().filter_map(|line| line.split_once(' ')))
}

/// Stores a lesson's results.
pub fn keep_results(id: &str, json: &str) {
    let all = storage::read(RESULTS).unwrap_or_default();
    let others =
        all.lines().filter(|line| line.split(' ').next() != Some(id)).take(MAX_RESULTS - 1);
    storage::keep(RESULTS, &format!("{id} {json}\n{}", others.collect::<Vec<_>>().join("\n")));
}

/// Forgets all progress.
pub fn forget() {
    storage::keep(RESULTS, "");
    change(&|progress| *progress = Progress::default());
}
