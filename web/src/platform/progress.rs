//! Stores the student's progress on the device, if the browser allows it.

use dynamo_session::course::progress::Progress;
use dynamo_session::session::Touring;
use dynamo_session::tour::chapter::Chapter;

use crate::platform::storage;

/// The names in storage of the texts of [`Progress`]. `start.js` reads the first two.
const LESSONS: &str = "lessons";
const CHAPTERS: &str = "chapters";
const STOPS: &str = "chapter-stops";

/// The stored progress.
pub(crate) fn read() -> Progress {
    let text = |name| storage::read(name).unwrap_or_default();
    Progress { lessons: text(LESSONS), chapters: text(CHAPTERS), stops: text(STOPS) }
}

/// The move that opens a chapter where it was left, or else at its start.
pub(crate) fn continuing(chapter: Chapter) -> Touring {
    match read().stop(chapter) {
        Some(question) => Touring::Continue(chapter, question.into()),
        None => Touring::Chapter(chapter),
    }
}

/// Changes the stored progress.
pub(crate) fn change(change: &dyn Fn(&mut Progress)) {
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
pub(crate) fn leave() {
    change(&Progress::leave);
}

/// Forgets all progress.
pub(crate) fn forget() {
    change(&|progress| *progress = Progress::default());
}
