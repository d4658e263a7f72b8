//! Keeps an embedded lesson's problems, page and results for the life of the tab. The browser's own
//! storage would pass them to the next student at a shared computer.
//!
//! The work is restored without waiting for the host, because most hosts never respond. If the host
//! responds, its state replaces what was restored. The tab then keeps only what no host stores, such
//! as an unfinished attempt, under the student's ID.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

use dynamo_core::wire;

use super::moves::{self, Recorder};
use super::{Workspace, attempts, open_merge};
use crate::course::results::Results;
use crate::course::study::{Reader, Study};
use crate::course::task::Practice;
use crate::session::{Action, Navigate, Session};
use crate::storage::library::{Scope, Storage};

/// How an embed was loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Address {
    /// From the address that its host has given it.
    Given,
    /// From one that it has rewritten at each step, as after Back.
    Rewritten,
}

/// Whose work is stored.
#[derive(PartialEq, Eq)]
enum Owner {
    /// That of whoever uses this tab.
    Tab,
    /// Nobody's, while the host's state is being applied.
    Changing,
    /// That of the student whom the host has named, by a hash of their ID. If it names nobody, the
    /// users of the tab share their attempts, as they do without a host.
    Student(u64),
}

/// The lesson that was open at the last commit.
struct OpenLesson {
    id: Rc<str>,
    /// The step in the address that its host gave. Embeds that differ in it each keep a page.
    given_step: usize,
    step: usize,
    results: Option<Rc<Results>>,
}

/// The first lesson of this embed, which its host grades.
struct Assignment {
    /// The lesson, at the step in its address.
    study: Study,
    /// The tasks for which the tab had a result, a tip or an attempt.
    restored_tasks: Vec<usize>,
    has_restored_step: bool,
}

/// An embed's part of the tab's storage.
pub(super) struct Embedded {
    storage: Box<dyn Storage>,
    owner: Owner,
    has_write_failed: Cell<bool>,
    /// Taken by the first commit.
    loaded_from: Option<Address>,
    open: Option<OpenLesson>,
    assignment: Option<Assignment>,
}

fn results_name(study: &Study) -> String {
    format!("results.{}", study.id)
}

fn steps_name(study: &Study) -> String {
    format!("steps.{}", study.id)
}

/// The name of the seed of a set that draws its problems at random.
fn seed_name(practice: &Practice) -> Option<String> {
    Some(format!("seed.{}.{}", practice.set, practice.salt?))
}

/// The step in the address that the host gave to an embed. A rewritten address has the `current`
/// step instead, so this looks for the embed that the student has left there.
fn infer_given_step(steps: &BTreeMap<usize, usize>, current: usize) -> usize {
    let left_there = steps.iter().find(|(_, step)| **step == current);
    left_there.map_or(current, |(given, _)| *given)
}

impl Embedded {
    fn key_for_owner(&self, name: &str) -> Option<String> {
        match self.owner {
            Owner::Tab => Some(name.into()),
            Owner::Changing => None,
            Owner::Student(student) => Some(format!("student.{student}.{name}")),
        }
    }

    pub(super) fn read(&self, name: &str) -> Option<String> {
        self.storage.read(Scope::Tab, &self.key_for_owner(name)?)
    }

    /// Stores a text. One that is empty or does not fit removes the outdated one.
    pub(super) fn keep(&self, name: &str, text: &str) {
        let Some(key) = self.key_for_owner(name) else { return };
        if text.is_empty() {
            self.forget(name);
        } else if !self.storage.write(Scope::Tab, &key, text) {
            self.has_write_failed.set(true);
            self.forget(name);
        }
    }

    fn forget(&self, name: &str) {
        if let Some(key) = self.key_for_owner(name) {
            self.storage.remove(Scope::Tab, &key);
        }
    }

    /// Finds out whether the browser refuses storage, before the student has anything to lose.
    fn probe_storage(&self) {
        self.keep("probe", "probe");
        self.forget("probe");
    }

    /// Restores a lesson that has just opened, and stores what changes in it.
    pub(super) fn restore_and_store(&mut self, mut session: Session) -> Session {
        let loaded_from = self.loaded_from.take();
        let is_first_commit = loaded_from.is_some();
        let Some(study) = session.document.study() else { return session };
        if self.owner != Owner::Tab || session.is_trial() {
            return session;
        }
        if self.open.as_ref().is_none_or(|open| open.id != study.id) {
            self.probe_storage();
            // A set that is opened later is meant to have new problems.
            if is_first_commit {
                session = self.with_stored_problems(session);
            }
            session = self.resume(session, loaded_from);
        }
        self.store_step(&session);
        self.store_results(session)
    }

    fn with_stored_problems(&self, session: Session) -> Session {
        let Some(study) = session.document.study() else { return session };
        let Some(drawn) = &study.practice else { return session };
        let stored = seed_name(drawn).and_then(|name| self.read(&name));
        let Some(seed) = stored.and_then(|seed| seed.parse().ok()) else { return session };
        let earlier = Study::of_practice(Practice::new(drawn.set, seed, drawn.salt));
        session.begun_by(Navigate::Study(Box::new(earlier), study.step))
    }

    /// The state with the stored results and step of the open lesson.
    fn resume(&mut self, mut session: Session, loaded_from: Option<Address>) -> Session {
        let Some(study) = session.document.study().cloned() else { return session };
        if let Some(practice) = &study.practice
            && let Some(name) = seed_name(practice)
        {
            self.keep(&name, &practice.seed.to_string());
        }
        let steps = self.steps(&study);
        let given_step = match loaded_from {
            Some(Address::Rewritten) => infer_given_step(&steps, study.step),
            _ => study.step,
        };
        let step = steps.get(&given_step).copied().unwrap_or(given_step);
        let results = self.results(&study);
        if self.assignment.is_none() {
            self.note_assignment(study.clone(), given_step, step);
        }
        self.open = Some(OpenLesson { id: study.id.clone(), given_step, step, results: None });

        if let Some(results) = results {
            session = session.reduce(Action::Restore(study.id.clone(), Box::new(results)));
        }
        if step != study.step {
            session = session.begun_by(Action::Read(Reader::Turns(step)));
        }
        session
    }

    fn note_assignment(&mut self, mut study: Study, given_step: usize, step: usize) {
        let results = self.results(&study).unwrap_or_default();
        let is_restored = |task: &usize| {
            results.is_graded(*task)
                || results.hints.contains_key(task)
                || self.read(&attempts::name(&study, *task)).is_some()
                || self.read(&open_merge::name(&study.task_id(*task))).is_some()
        };
        let restored_tasks =
            study.tasks.iter().map(|task| task.number).filter(is_restored).collect();
        study.step = given_step;
        let has_restored_step = step != given_step;
        self.assignment = Some(Assignment { study, restored_tasks, has_restored_step });
    }

    /// The step at which the student has left each embed of a lesson, by the step in its address.
    fn steps(&self, study: &Study) -> BTreeMap<usize, usize> {
        let json = self.read(&steps_name(study)).unwrap_or_default();
        serde_json::from_str(&json).unwrap_or_default()
    }

    fn results(&self, study: &Study) -> Option<Results> {
        Results::read(&self.read(&results_name(study))?, study)
    }

    fn store_step(&mut self, session: &Session) {
        let Some((study, open)) = session.document.study().zip(self.open.as_mut()) else { return };
        if open.step == study.step {
            return;
        }
        open.step = study.step;
        let given_step = open.given_step;
        let mut steps = self.steps(study);
        steps.insert(given_step, study.step);
        self.keep(&steps_name(study), &serde_json::to_string(&steps).unwrap_or_default());
    }

    fn store_results(&mut self, mut session: Session) -> Session {
        let Some(study) = session.document.study() else { return session };
        let known = self.open.as_ref().and_then(|open| open.results.clone());
        if known == Some(session.results(study)) {
            return session;
        }
        let study = study.clone();
        // Another embed of the same lesson may have added to them.
        if let Some(stored) = self.results(&study) {
            session = session.with_earlier_results(&study, stored);
        }
        let results = session.results(&study);
        if results.has_work() {
            self.keep(&results_name(&study), &results.written(&study));
        }
        if let Some(open) = &mut self.open {
            open.results = Some(results);
        }
        session
    }

    fn forget_lesson(&self, study: &Study) {
        let mut names = vec![results_name(study), steps_name(study)];
        names.extend(study.practice.as_deref().and_then(seed_name));
        for task in study.tasks.iter() {
            names.push(attempts::name(study, task.number));
            names.push(moves::name(study, task.number));
            names.push(open_merge::name(&study.task_id(task.number)));
        }
        for name in names {
            self.forget(&name);
        }
    }
}

impl Assignment {
    /// The state without the restored tasks. A task with a restored attempt also loses any result
    /// earned since, because those moves may be another student's.
    fn without_restored(&self, session: &Session) -> Session {
        if self.restored_tasks.is_empty() && !self.has_restored_step {
            return session.clone();
        }
        let own = session.results(&self.study).without(&self.restored_tasks);
        let has_begun = own.has_work();
        let session = session.with_results(&self.study, own);
        let Some(open) = session.document.study().filter(|open| open.id == self.study.id) else {
            return session;
        };
        // Opening it again also drops a restored attempt, which could still earn its point.
        let step = if has_begun { open.step } else { self.study.step };
        session.begun_by(Navigate::Study(Box::new(self.study.clone()), step))
    }
}

impl Workspace {
    /// The workspace of an embed, which keeps lessons in the tab's scope of `storage`.
    pub fn for_embed(self, storage: Box<dyn Storage>, address: Address) -> Workspace {
        let embedded = Embedded {
            storage,
            owner: Owner::Tab,
            has_write_failed: Cell::new(false),
            loaded_from: Some(address),
            open: None,
            assignment: None,
        };
        Workspace { embedded: Some(embedded), ..self }
    }

    fn assignment(&self) -> Option<&Assignment> {
        self.embedded.as_ref()?.assignment.as_ref()
    }

    /// The first lesson of an embed at the step in its address, whatever step was restored.
    pub fn assigned_lesson(&self) -> Option<Study> {
        self.assignment().map(|assignment| assignment.study.clone())
    }

    /// Whether some work on that lesson comes from the tab's storage, and may be another student's.
    pub fn has_restored_work(&self) -> bool {
        self.assignment().is_some_and(|assignment| !assignment.restored_tasks.is_empty())
    }

    /// Whether the browser refuses to keep an embedded lesson.
    pub fn is_storage_refused(&self) -> bool {
        self.embedded.as_ref().is_some_and(|embedded| embedded.has_write_failed.get())
    }

    /// Names whose entries are stored. A form that has read some has to read them again when this
    /// changes, which is when the host responds.
    pub fn owner(&self) -> String {
        self.embedded.as_ref().and_then(|embedded| embedded.key_for_owner("")).unwrap_or_default()
    }

    /// Deletes the tab's copy of the assigned lesson, and returns the state without the restored
    /// work. Nothing is stored until [`Self::name_student`].
    pub fn defer_to_host(&mut self, session: &Session) -> Session {
        let Some(embedded) = &mut self.embedded else { return session.clone() };
        let assignment = embedded.assignment.take();
        if let Some(assignment) = &assignment {
            embedded.forget_lesson(&assignment.study);
        }
        embedded.owner = Owner::Changing;
        self.recorder = Recorder::default();
        assignment
            .map_or_else(|| session.clone(), |assignment| assignment.without_restored(session))
    }

    /// Switches the storage to the student whom the host has named. The next commit restores their
    /// unfinished attempt.
    pub fn name_student(&mut self, session: &Session, id: &str) -> Session {
        if let Some(embedded) = &mut self.embedded {
            embedded.owner = Owner::Student(wire::hash(id).0);
        }
        // The next commit looks for the open exercise's attempt again.
        self.exercise = None;
        self.open_merge = None;
        session.clone()
    }
}
