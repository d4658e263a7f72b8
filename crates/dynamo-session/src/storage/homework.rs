//! A student's work on lessons and practice sets. It follows one rule in a link, an HTML file and an
//! embed: all of it is one [`HomeworkAttempt`], which stays on the device.
//!
//! | file | decides |
//! |---|---|
//! | `choice` | whose attempt an opened lesson is, and when to ask |
//! | `store` | where an attempt is kept, and what remains of a deleted one |
//! | `exercise`, `moves`, `open_merge`, `prediction` | when each note is stored and restored |
//! | `embed` | an embed's page, and what changes when its host stores the work |

pub(super) mod attempt;
mod choice;
mod embed;
mod exercise;
mod moves;
mod open_merge;
mod prediction;
pub(super) mod store;

use std::rc::Rc;

use itertools::Itertools;

use crate::course::drill::UnfinishedSet;
use crate::course::hand_in::HandIn;
use crate::course::results::Results;
use crate::course::study::Study;
use crate::document::{Document, Handle};
use crate::session::{Session, Stored};
use crate::storage::import::homework as old_homework;
use crate::storage::library::{Scope, Storage};
use attempt::ATTEMPT;
pub use attempt::{HomeworkAttempt, Note};
pub use choice::ResumeQuestion;
pub use embed::Address;
use embed::{Embed, Host};
pub use store::Keeping;
use store::Store;

/// In the tab's storage: the name that was typed last, for the student's next attempt.
const LAST_NAME: &str = "student-name";

/// Where lessons are read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// The full page, where a teacher's lesson is an assignment and a built-in one is not.
    Page,
    /// The full page, where nothing is an assignment.
    Ungraded,
    /// A printout, which only needs to know whose answers it may show.
    Paper,
    /// An embed, where every lesson is an assignment.
    Embed(Address),
}

/// The attempt that this tab works on.
struct Work {
    study: Study,
    /// The attempt without its content, which another tab may change at any time.
    attempt: HomeworkAttempt,
    /// The results in the session when they were last stored.
    results: Option<Rc<Results>>,
    exercise: Option<exercise::OpenExercise>,
    merge: Option<open_merge::OpenMerge>,
    prediction: Option<prediction::Seen>,
    /// The document of the last commit, if it was at an exercise without a result.
    unsolved: Option<Rc<Document>>,
}

/// What is known about the lesson that was open last.
#[derive(Default)]
enum State {
    #[default]
    NoLesson,
    /// Its author is trying it, which is nobody's homework.
    Trial(Study),
    Asking(Rc<ResumeQuestion>),
    Working(Box<Work>),
}

/// The homework of one tab or embed. By default, it is kept only in memory.
#[derive(Default)]
pub struct Homework {
    store: Store,
    /// Keeps the IDs of two tabs apart.
    nonce: u32,
    /// Whether a teacher's lesson is an assignment.
    has_assignments: bool,
    is_on_paper: bool,
    embed: Option<Embed>,
    host: Host,
    state: State,
    /// The document of the lesson that was open last.
    document: Option<Handle>,
    /// How often this page has turned to an attempt.
    generation: u32,
}

impl Homework {
    /// Homework that is kept in `storage`. `nonce` is a random number.
    pub fn new(storage: Box<dyn Storage>, nonce: u32, setting: Setting) -> Homework {
        let embed = match setting {
            Setting::Embed(address) => Some(Embed::new(address)),
            Setting::Page | Setting::Ungraded | Setting::Paper => None,
        };
        let has_assignments = setting != Setting::Ungraded;
        let is_on_paper = setting == Setting::Paper;
        let mut store = Store::new(storage);
        store.retry();
        Homework { store, nonce, has_assignments, is_on_paper, embed, ..Homework::default() }
    }

    /// Whether this is a printout's homework.
    pub(super) fn is_on_paper(&self) -> bool {
        self.is_on_paper
    }

    /// Writes the attempts again that the device has refused, unless a host has taken over.
    pub(super) fn retry(&mut self) {
        if self.host == Host::Silent {
            self.store.retry();
        }
    }

    /// Restores a lesson that has just opened, and stores what changes in it.
    pub(super) fn follow(&mut self, mut session: Session) -> Session {
        let address = self.embed.as_mut().and_then(Embed::take_address);
        if self.host == Host::ApplyingState || self.is_on_paper && !session.document.is_assignment()
        {
            return session;
        }
        self.follow_reopening(&session);
        // One action can give an exercise its result and leave the lesson.
        self.follow_moves(&session);
        session = self.follow_results(session);

        session = self.follow_lesson(session, address);
        self.follow_page(&session);
        session = self.follow_prediction(session);
        session = self.follow_exercise(session);
        session = self.follow_merge(session);
        self.watch_exercise(&session);
        session
    }

    fn work(&self) -> Option<&Work> {
        if let State::Working(work) = &self.state { Some(work) } else { None }
    }

    /// The work in progress, unless a host stores it.
    fn work_on_device(&self) -> Option<&Work> {
        if self.host == Host::Silent { self.work() } else { None }
    }

    fn work_mut(&mut self) -> Option<&mut Work> {
        if let State::Working(work) = &mut self.state { Some(work) } else { None }
    }

    /// The session's lesson, if the attempt is one at it.
    fn open_study<'a>(&self, session: &'a Session) -> Option<&'a Study> {
        let work = self.work()?;
        session.document.study().filter(|study| study.id == work.study.id)
    }

    /// The attempt at the lesson that was open last.
    pub(crate) fn attempt(&self) -> Option<HomeworkAttempt> {
        Some(self.store.latest(&self.work()?.attempt))
    }

    /// Changes that attempt, and stores it.
    fn change(&mut self, change: &mut dyn FnMut(&mut HomeworkAttempt)) {
        self.adopt_attempt_of_tab();
        let State::Working(work) = &self.state else { return };
        let old = self.store.latest(&work.attempt);
        let mut new = old.clone();
        change(&mut new);
        if new == old {
            return;
        }
        new.changed = self.store.now();
        if self.host == Host::Silent {
            self.store.choose(&new);
            self.store.save(new, &work.study);
        } else {
            self.store.save_in_tab(&new);
        }
    }

    /// Stores the session's results, after merging what another tab or embed has added to them.
    fn follow_results(&mut self, mut session: Session) -> Session {
        let Some(work) = self.work_on_device() else { return session };
        if session.document.is_trial() || work.results == Some(session.results(&work.study)) {
            return session;
        }
        let study = work.study.clone();
        self.adopt_attempt_of_tab();
        let stored = self.attempt().unwrap_or_default();
        let mut stored_step = 1;
        if let Some(earlier) = stored.results(&study) {
            stored_step = earlier.step;
            session = session.reduce(Stored::EarlierResults(study.id.clone(), Box::new(earlier)));
        }
        let results = session.results(&study);
        // Merely paging through a lesson stores nothing.
        if results.has_work() || stored.number.is_some() {
            // A hit of the search is no progress, and has no step. Stored results need one.
            let step = if results.step == 0 { stored_step } else { results.step };
            let json = Results { step, ..Results::clone(&results) }.written(&study);
            self.change(&mut |attempt| attempt.results.clone_from(&json));
        }
        if let Some(work) = self.work_mut() {
            work.results = Some(results);
        }
        session
    }

    /// A note of the open attempt, which is empty if there is none.
    pub fn note(&self, note: Note, task: usize) -> String {
        let attempt = self.attempt().unwrap_or_default();
        attempt.note(note, task).unwrap_or_default().into()
    }

    /// Stores a note of the open attempt. An empty one removes it.
    pub fn keep_note(&mut self, note: Note, task: usize, text: &str) {
        self.change(&mut |attempt| attempt.set_note(note, task, text));
    }

    /// Changes with the attempt. A form that has read notes then has to read them again.
    pub fn generation(&self) -> u32 {
        if self.work().is_some() { self.generation } else { 0 }
    }

    /// The student's name, as far as it has been typed.
    pub fn name(&self) -> String {
        let own = self.attempt().map(|attempt| attempt.name).filter(|name| !name.is_empty());
        own.or_else(|| self.store.read(Scope::Tab, LAST_NAME)).unwrap_or_default()
    }

    /// Stores that name.
    pub fn keep_name(&mut self, name: &str) {
        self.store.keep_in_tab(LAST_NAME, name);
        self.change(&mut |attempt| attempt.name = name.into());
    }

    /// Notes that the attempt has been handed in. It keeps the first name that it was handed in with.
    pub fn hand_in(&mut self, name: &str) {
        self.change(&mut |attempt| {
            attempt.name = name.into();
            attempt.handed_in_as.get_or_insert_with(|| name.trim().into());
        });
    }

    /// The text to hand in. `page` is the address of the page, if others can open it.
    pub fn text_to_hand_in(
        &self,
        name: &str,
        study: &Study,
        results: &Results,
        page: Option<&str>,
    ) -> String {
        let attempt = self.attempt().unwrap_or_default();
        let hand_in = HandIn {
            name,
            handed_in_as: attempt.handed_in_as.as_deref(),
            attempt: attempt.number.filter(|_| self.keeping() == Keeping::Device),
            assignment: attempt.salt(),
            // A teacher's link to a built-in lesson opens the reader's own progress too.
            is_own_practice: attempt.is_own() && study.name.is_none(),
            study,
            results,
            moves: &|task| self.moves(task),
            page,
        };
        hand_in.text()
    }

    /// How long the work lasts.
    pub fn keeping(&self) -> Keeping {
        if matches!(self.state, State::Trial(_)) { Keeping::Nowhere } else { self.store.keeping() }
    }

    /// The reader's own results in a built-in lesson, as JSON.
    pub fn own_results(&self, lesson: &str) -> Option<String> {
        let own = self.store.load(&attempt::own_key(lesson)).map(|attempt| attempt.results);
        own.filter(|json| !json.is_empty())
            .or_else(|| old_homework::results_of(&self.store, lesson))
    }

    /// The practice sets that were left half done, the one that was changed last first.
    pub fn unfinished_practice(&self) -> Vec<UnfinishedSet> {
        let mut attempts = self.store.on_device(&format!("{ATTEMPT}practice="));
        attempts.retain(|attempt| attempt.number.is_some());
        let current = attempts.into_iter().map(|attempt| (attempt.lesson, attempt.results));
        let all = current.chain(old_homework::results(&self.store));
        // The same problems may have several attempts, of which the latest counts.
        let latest = all.unique_by(|(lesson, _)| lesson.clone());
        latest.filter_map(|(lesson, results)| UnfinishedSet::read(&lesson, &results)).collect()
    }

    /// Erases the attempts of all students. Only their count stays.
    pub(super) fn erase(&mut self) {
        for attempt in self.store.on_device(ATTEMPT) {
            self.store.delete(&attempt);
        }
        self.store.remove_all(Scope::Browser, ATTEMPT);
        self.store.remove_all(Scope::Tab, ATTEMPT);
        self.store.remove(Scope::Tab, LAST_NAME);
        old_homework::erase(&mut self.store);
        self.state = State::NoLesson;
    }
}
