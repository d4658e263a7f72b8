//! How far the reader has come in the lessons. It is stored on the device if the browser allows it.

use dynamo_lessons::{Entry, syllabus};

use crate::platform::storage;

/// The name in storage. Each line is `NAME STEP`, or `NAME done` for a finished lesson.
const NAME: &str = "lessons";
/// The name in storage of the results. Each line is `ID JSON`, the latest first.
const RESULTS: &str = "results";
const MAX_RESULTS: usize = 200;
const DONE: &str = "done";
/// The line of a reader who plays freely. It is the last one.
const FREE: &str = "free";

/// How far a lesson was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// Never opened.
    New,
    /// Up to this step, from 0.
    Step(usize),
    /// To its end.
    Done,
}

fn lines() -> Vec<(String, String)> {
    let kept = storage::read(NAME).unwrap_or_default();
    let pair = |line: &str| line.split_once(' ').map(|(name, far)| (name.into(), far.into()));
    kept.lines().filter_map(pair).collect()
}

/// Where the reader goes on: in the last lesson, or in the one after it. `None` if the reader plays
/// freely.
pub fn current() -> Option<(String, usize)> {
    let mut all = syllabus().into_iter().flat_map(|chapter| chapter.lessons);
    match lines().pop() {
        None => all.next().map(|first| (first.name, 0)),
        Some((name, _)) if name == FREE => None,
        Some((name, far)) if far == DONE => after(&name).map(|next| (next.name, 0)),
        Some((name, far)) => Some((name, far.parse().unwrap_or(0))),
    }
}

/// Whether the reader has neither opened a lesson nor chosen free play.
pub fn is_new() -> bool {
    lines().is_empty()
}

/// Stores that the reader plays freely.
pub fn leave() {
    write(lines().into_iter().filter(|(name, _)| name != FREE).chain([(FREE.into(), "-".into())]));
}

fn write(lines: impl Iterator<Item = (String, String)>) {
    let text: String = lines.map(|(name, far)| format!("{name} {far}\n")).collect();
    storage::keep(NAME, &text);
}

/// How far a lesson was read.
pub fn of(name: &str) -> Progress {
    match lines().into_iter().find(|(other, _)| other == name) {
        None => Progress::New,
        Some((_, far)) if far == DONE => Progress::Done,
        Some((_, far)) => Progress::Step(far.parse().unwrap_or(0)),
    }
}

/// Stores the reader's step. A finished lesson stays finished.
pub fn keep(name: Option<&str>, step: usize, count: usize) {
    let Some(name) = name.filter(|name| of(name) != Progress::Done) else { return };
    let far = if step >= count { DONE.to_string() } else { step.to_string() };
    let others = lines().into_iter().filter(|(other, _)| other != name && other != FREE);
    write(others.chain([(name.to_string(), far)]));
}

/// The stored results of the lesson with this ID.
pub fn results(id: &str) -> Option<String> {
    let all = storage::read(RESULTS)?;
    all.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(' ')).map(String::from)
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
    storage::keep(NAME, "");
}

/// The lesson after this one.
pub fn after(name: &str) -> Option<Entry> {
    let mut all = syllabus().into_iter().flat_map(|chapter| chapter.lessons);
    all.find(|entry| entry.name == name)?;
    all.next()
}

/// Whether this is the first lesson.
pub fn is_first(name: &str) -> bool {
    syllabus().first().and_then(|it| it.lessons.first()).is_some_and(|it| it.name == name)
}
