//! Takes over the homework of releases up to 0.2.6. They have a key for each text, and know only one
//! student. Their keys on the device stay, because release directories share the origin.

use dynamo_core::wire;

use crate::course::results::Results;
use crate::course::study::Study;
use crate::storage::homework::attempt::{HomeworkAttempt, Note};
use crate::storage::homework::store::Store;
use crate::storage::library::Scope;

/// On the device: a line `ID JSON` for each lesson, the latest first.
const RESULTS: &str = "results";
/// In the tab: the open exercise, then each label and its text, all separated by NUL.
const FIELDS: &str = "exercise-fields";

/// The ID of the attempt that has a student's work from those releases.
pub(in crate::storage) const EARLIER: &str = "earlier";

/// The name that a note had, if it had one of its own.
fn old_name(note: Note, study: &Study, task: usize) -> Option<String> {
    let task_id = study.task_id(task);
    match note {
        Note::UnfinishedMoves => Some(format!("attempt.{task_id}")),
        Note::DecidingMoves => Some(format!("moves.{task_id}")),
        Note::Merge => Some(format!("merge.{task_id}")),
        Note::Ticks => Some(format!("ticks.{task_id}")),
        Note::Problem => Some(format!("problem-draft.{}&step={}", study.id, task - 1)),
        Note::Fields | Note::Prediction => None,
    }
}

/// What those releases have stored of one lesson, in one place.
#[derive(Default)]
struct OldWork {
    results: Option<String>,
    notes: Vec<(Note, usize, String)>,
    /// The names of the notes.
    names: Vec<String>,
}

impl OldWork {
    fn read(store: &Store, scope: Scope, prefix: &str, study: &Study) -> OldWork {
        let mut work = OldWork::default();
        let steps = 1..=study.lesson.steps.len();
        let questions = study.tasks.iter().map(|task| task.number).filter(|it| !steps.contains(it));
        for task in steps.clone().chain(questions) {
            for note in [
                Note::UnfinishedMoves,
                Note::DecidingMoves,
                Note::Merge,
                Note::Ticks,
                Note::Problem,
            ] {
                let name = format!("{prefix}{}", old_name(note, study, task).unwrap_or_default());
                if let Some(text) = store.read(scope, &name) {
                    work.notes.push((note, task, text));
                    work.names.push(name);
                }
            }
        }
        work
    }

    fn is_empty(&self) -> bool {
        self.results.is_none() && self.notes.is_empty()
    }

    fn hash(&self) -> u64 {
        let texts: Vec<&String> = self.notes.iter().map(|(_, _, text)| text).collect();
        wire::hash(&(&self.results, &self.names, texts)).0
    }

    /// Adds it to an attempt, whose own results and notes come first.
    fn add_to(&self, attempt: &mut HomeworkAttempt, study: &Study) {
        if let Some(old) = self.results.as_ref().and_then(|json| Results::read(json, study)) {
            let merged = match attempt.results(study) {
                Some(own) => old.after(own),
                None => old,
            };
            attempt.results = merged.written(study);
        }
        for (note, task, text) in &self.notes {
            if attempt.note(*note, *task).is_none() {
                attempt.set_note(*note, *task, text);
            }
        }
    }
}

/// The ID and the results of each lesson on the device, the latest first.
pub(in crate::storage) fn results(store: &Store) -> Vec<(String, String)> {
    let text = store.read(Scope::Browser, RESULTS).unwrap_or_default();
    let lines = text.lines().filter_map(|line| line.split_once(' '));
    lines.map(|(id, json)| (id.into(), json.into())).collect()
}

/// The results of one lesson on the device.
pub(in crate::storage) fn results_of(store: &Store, lesson: &str) -> Option<String> {
    results(store).into_iter().find(|(id, _)| id == lesson).map(|(_, json)| json)
}

/// Adds the work on the device to an attempt, and again whenever an earlier release has changed it.
pub(in crate::storage) fn from_device(store: &mut Store, attempt: &HomeworkAttempt, study: &Study) {
    let mut work = OldWork::read(store, Scope::Browser, "", study);
    work.results = results_of(store, &study.id);
    let mut attempt = store.latest(attempt);
    if work.is_empty() || attempt.imported == work.hash() {
        return;
    }
    work.add_to(&mut attempt, study);
    attempt.imported = work.hash();
    store.save(attempt, study);
}

/// Moves the work in the tab into an attempt, which the caller has to store. `prefix` names a host's
/// student. Returns whether there was any.
pub(in crate::storage) fn from_tab(
    store: &mut Store,
    prefix: &str,
    attempt: &mut HomeworkAttempt,
    study: &Study,
) -> bool {
    let mut work = OldWork::read(store, Scope::Tab, prefix, study);
    let results_name = format!("{prefix}results.{}", study.id);
    work.results = store.read(Scope::Tab, &results_name);
    work.names.push(results_name);

    let fields_name = format!("{prefix}{FIELDS}");
    let fields = store.read(Scope::Tab, &fields_name).unwrap_or_default();
    if let Some((exercise, entries)) = fields.split_once('\0')
        && let Some(task) = study.tasks.iter().find(|it| study.task_id(it.number) == exercise)
    {
        work.notes.push((Note::Fields, task.number, entries.into()));
        work.names.push(fields_name);
    }

    if work.is_empty() {
        return false;
    }
    work.add_to(attempt, study);
    for name in &work.names {
        store.remove(Scope::Tab, name);
    }
    true
}

/// The lesson with the problems that an embed has drawn in this tab.
pub(in crate::storage) fn with_drawn_problems(store: &Store, study: &Study) -> Option<Study> {
    let practice = study.practice.as_ref()?;
    let seed = store.read(Scope::Tab, &format!("seed.{}.{}", practice.set, practice.salt?))?;
    Some(study.with_seed(seed.parse().ok()?))
}

/// Erases the work on one lesson, which would otherwise be imported again.
pub(in crate::storage) fn erase_lesson(store: &mut Store, study: &Study) {
    for name in OldWork::read(store, Scope::Browser, "", study).names {
        store.remove(Scope::Browser, &name);
    }
    if results_of(store, &study.id).is_some() {
        let others = results(store).into_iter().filter(|(id, _)| *id != *study.id);
        let lines: Vec<String> = others.map(|(id, json)| format!("{id} {json}")).collect();
        store.write(Scope::Browser, RESULTS, &lines.join("\n"));
    }
}

/// Erases the work on the device, which would otherwise be imported again.
pub(in crate::storage) fn erase(store: &mut Store) {
    store.remove(Scope::Browser, RESULTS);
    store.remove_all(Scope::Browser, "attempt.");
    store.remove_all(Scope::Browser, "moves.");
}
