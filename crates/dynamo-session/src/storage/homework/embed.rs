//! What only an embed has: a page that its address does not keep, and a host that may store the work.
//!
//! An attempt is resumed without waiting for the host, because most hosts never respond. If the host
//! responds, it alone decides: its state replaces what was resumed, and no attempt on the device is
//! read, changed or deleted from then on. The tab keeps what no host stores, such as the moves of an
//! unfinished exercise, under the student's ID.

use std::collections::BTreeMap;

use dynamo_core::wire;

use super::attempt::{HomeworkAttempt, assignment};
use super::{Homework, Keeping, State};
use crate::course::study::Study;
use crate::session::{Session, Stored};
use crate::storage::import::homework as old_homework;
use crate::storage::library::Scope;

/// How an embed was loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Address {
    /// From the address that its host has given it.
    Given,
    /// From one that it has rewritten at each step, as after Back.
    Rewritten,
}

/// What the page around an embed has done.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Host {
    /// It has not responded, or there is none.
    #[default]
    Silent,
    /// Its state is being applied, and nothing is stored meanwhile.
    ApplyingState,
    /// It stores the work of this student, named by a hash of their ID. If it names nobody, the users
    /// of the tab share their notes.
    Storing(u64),
}

/// The page of the lesson that was open at the last commit.
struct Position {
    /// The step in the address that its host gave. Embeds that differ in it each keep a page.
    given_step: usize,
    step: usize,
}

/// The first lesson of an embed, which its host grades.
struct Assigned {
    /// The lesson, at the step in its address.
    study: Study,
    /// The tasks that the resumed attempt had begun.
    restored_tasks: Vec<usize>,
    has_restored_step: bool,
}

pub(super) struct Embed {
    /// Taken by the first commit.
    address: Option<Address>,
    page: Option<Position>,
    assigned: Option<Assigned>,
}

impl Embed {
    pub(crate) fn new(address: Address) -> Embed {
        Embed { address: Some(address), page: None, assigned: None }
    }

    pub(crate) fn take_address(&mut self) -> Option<Address> {
        self.address.take()
    }

    /// The first lesson, if it is this one or has only other problems.
    fn assigned_as(&mut self, study: &Study) -> Option<&mut Assigned> {
        self.assigned.as_mut().filter(|assigned| assignment(&assigned.study) == assignment(study))
    }
}

/// In the tab's storage: the step at which the student has left each embed of a lesson, by the step
/// in its address.
fn steps_name(study: &Study) -> String {
    format!("steps.{}", study.id)
}

/// The step in the address that the host gave to an embed. A rewritten address has the `current`
/// step instead, so this looks for the embed that the student has left there.
fn infer_given_step(steps: &BTreeMap<usize, usize>, current: usize) -> usize {
    let left_there = steps.iter().find(|(_, step)| **step == current);
    left_there.map_or(current, |(given, _)| *given)
}

impl Assigned {
    /// The state without the restored tasks. A task with restored moves also loses any result
    /// earned since, because those moves may be another student's.
    fn without_restored(&self, session: &Session) -> Session {
        if self.restored_tasks.is_empty() && !self.has_restored_step {
            return session.clone();
        }
        let own = session.results(&self.study).without(&self.restored_tasks);
        let has_begun = own.has_work();
        // Opening it again also drops restored moves, which could still earn their point.
        let open = session.document.study().filter(|open| open.id == self.study.id);
        let reopen_at = open.map(|open| if has_begun { open.step } else { self.study.step });
        let study = Box::new(self.study.clone());
        session.reduce(Stored::Results { study, results: Box::new(own), reopen_at })
    }
}

impl Homework {
    fn steps(&self, study: &Study) -> BTreeMap<usize, usize> {
        let json = self.store.read(Scope::Tab, &steps_name(study)).unwrap_or_default();
        serde_json::from_str(&json).unwrap_or_default()
    }

    /// Notes the address of a lesson that has just opened in an embed.
    pub(super) fn open_embedded(&mut self, study: &Study, address: Option<Address>) {
        let given_step = match address {
            Some(Address::Rewritten) => infer_given_step(&self.steps(study), study.step),
            _ => study.step,
        };
        let Some(embed) = &mut self.embed else { return };
        self.store.probe();
        embed.page = Some(Position { given_step, step: study.step });
        embed.assigned.get_or_insert_with(|| {
            let mut study = study.clone();
            study.step = given_step;
            Assigned { study, restored_tasks: Vec::new(), has_restored_step: false }
        });
    }

    /// Notes what an embed takes from an attempt. Returns the step at which it was left in this tab.
    pub(super) fn resume_embedded(
        &mut self,
        study: &Study,
        attempt: &HomeworkAttempt,
    ) -> Option<usize> {
        let steps = self.steps(study);
        let embed = self.embed.as_mut()?;
        let page = embed.page.as_mut()?;
        let given_step = page.given_step;
        let step = steps.get(&given_step).copied().unwrap_or(given_step);
        page.step = step;
        if let Some(assigned) = embed.assigned_as(study) {
            let assigned_step = assigned.study.step;
            assigned.study = study.clone();
            assigned.study.step = assigned_step;
            assigned.restored_tasks = attempt.begun_tasks(study);
            assigned.has_restored_step = step != given_step;
        }
        Some(step)
    }

    /// Stores the step of an embed.
    pub(super) fn follow_page(&mut self, session: &Session) {
        if self.host != Host::Silent {
            return;
        }
        let Some(study) = self.open_study(session) else { return };
        let Some(page) = self.embed.as_mut().and_then(|embed| embed.page.as_mut()) else { return };
        if page.step == study.step {
            return;
        }
        page.step = study.step;
        let given_step = page.given_step;
        let mut steps = self.steps(study);
        steps.insert(given_step, study.step);
        let json = serde_json::to_string(&steps).unwrap_or_default();
        self.store.keep_in_tab(&steps_name(study), &json);
    }

    fn assigned(&self) -> Option<&Assigned> {
        self.embed.as_ref()?.assigned.as_ref()
    }

    /// The first lesson of an embed at the step in its address. `None` once its host has responded.
    pub fn assigned_lesson(&self) -> Option<Study> {
        self.assigned().map(|assigned| assigned.study.clone())
    }

    /// Whether some work on that lesson comes from storage, and may be another student's.
    pub fn has_restored_work(&self) -> bool {
        self.assigned().is_some_and(|assigned| !assigned.restored_tasks.is_empty())
    }

    /// Whether it is an embed whose work the browser does not keep on the device.
    pub fn is_embed_refused(&self) -> bool {
        self.embed.is_some() && self.keeping() != Keeping::Device
    }

    /// Withdraws the question, and returns the state without the restored work. Nothing is stored
    /// until [`Self::name_student`].
    pub fn defer_to_host(&mut self, session: &Session) -> Session {
        self.host = Host::ApplyingState;
        self.state = State::NoLesson;
        let Some(assigned) = self.embed.as_mut().and_then(|embed| embed.assigned.take()) else {
            return session.clone();
        };
        self.store.remove(Scope::Tab, &steps_name(&assigned.study));
        assigned.without_restored(session)
    }

    /// Turns to the student whom the host has named. The next commit restores their notes.
    pub fn name_student(&mut self, id: &str) {
        self.host = Host::Storing(wire::hash(id).0);
    }

    pub(super) fn begin_hosted(&mut self, study: Study, student: u64) {
        let mut attempt =
            self.store.latest(&HomeworkAttempt::new(&study, format!("student-{student}")));
        if old_homework::from_tab(
            &mut self.store,
            &format!("student.{student}."),
            &mut attempt,
            &study,
        ) {
            self.store.save_in_tab(&attempt);
        }
        self.begin(study, &attempt);
    }
}
