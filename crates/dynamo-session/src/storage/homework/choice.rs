//! Whose attempt an opened lesson is. The first row that applies decides.
//!
//! | the lesson | its attempt |
//! |---|---|
//! | has a host that stores it | that of the host's student |
//! | was worked on, or chosen, in this tab | the same one |
//! | is no assignment | the reader's own progress |
//! | has graded work on this device | the one that the student chooses |
//! | any other | a new one |

use std::rc::Rc;

use dynamo_core::wire;

use super::attempt::{HomeworkAttempt, assignment, key_prefix};
use super::embed::{Address, Host};
use super::{Homework, LAST_NAME, State, Work};
use crate::course::study::Study;
use crate::session::{Navigate, Session, Stored};
use crate::storage::import::homework as old_homework;
use crate::storage::library::Scope;

/// The question whether to continue earlier work, or to start as another student.
#[derive(Debug, PartialEq)]
pub struct ResumeQuestion {
    /// The lesson, at the step in its address.
    pub study: Study,
    /// The attempts on this device, the one that was changed last first.
    pub attempts: Vec<HomeworkAttempt>,
}

impl Homework {
    /// The question that has to be answered before the open lesson is shown.
    pub fn question(&self, session: &Session) -> Option<Rc<ResumeQuestion>> {
        let State::Asking(question) = &self.state else { return None };
        (session.document.study()?.id == question.study.id).then(|| question.clone())
    }

    /// Finds the attempt for a lesson that has just opened. `address` is how an embed was loaded, if
    /// this is its first state.
    pub(super) fn follow_lesson(&mut self, session: Session, address: Option<Address>) -> Session {
        let session = self.follow_trial(session);
        let Some(study) = session.document.study().cloned() else { return session };
        if session.document.is_trial() || self.open_study(&session).is_some() {
            return session;
        }
        if let Host::Storing(student) = self.host {
            self.begin_hosted(study, student);
            return session;
        }
        let is_asking = self.question(&session).is_some();
        // Another embed of this lesson may have asked the same question, and got its answer.
        if is_asking && self.attempt_of_tab(&study).is_none() {
            return session;
        }
        self.open_embedded(&study, address);
        match self.find_or_import_attempt(&session, &study) {
            Some(attempt) => self.resume(session, &attempt),
            None => self.ask_or_begin(session, study),
        }
    }

    /// Lets an assignment be resumed if its link is opened in a page that has already worked on it.
    pub(super) fn follow_reopening(&mut self, session: &Session) {
        let Some(study) = session.document.study() else { return };
        let is_new_document = self.document.replace(session.handle()) != Some(session.handle());
        // Each problem of a practice set is a new document.
        let is_at_link = is_new_document && study.step == 0 && study.practice.is_none();
        if is_at_link
            && self.embed.is_none()
            && self.open_study(session).is_some()
            && self.attempt().is_some_and(|attempt| !attempt.is_own() && attempt.number.is_some())
        {
            self.state = State::NoLesson;
        }
    }

    /// What an author has answered in a trial must not become part of an attempt.
    fn follow_trial(&mut self, session: Session) -> Session {
        if let Some(study) = session.document.study().filter(|_| session.document.is_trial()) {
            self.state = State::Trial(study.clone());
        } else if let State::Trial(study) = &self.state {
            let study = Box::new(study.clone());
            let without_answers =
                session.reduce(Stored::Results { study, results: Box::default(), reopen_at: None });
            self.state = State::NoLesson;
            return without_answers;
        }
        session
    }

    /// The attempt for a lesson, if there is nothing to ask.
    fn find_or_import_attempt(
        &mut self,
        session: &Session,
        study: &Study,
    ) -> Option<HomeworkAttempt> {
        let attempt = match self.attempt_of_tab(study) {
            Some(attempt) => attempt,
            None if self.is_own_progress(session, study) => HomeworkAttempt::own(study),
            None => return self.attempt_of_older_embed(study),
        };
        if attempt.is_own() {
            old_homework::from_device(&mut self.store, &attempt, study);
        }
        Some(attempt)
    }

    fn attempt_of_tab(&self, study: &Study) -> Option<HomeworkAttempt> {
        let key = self.store.chosen(&study.id).or_else(|| self.store.chosen(&assignment(study)))?;
        let own = HomeworkAttempt::own(study);
        // The reader's own progress is stored only once there is some.
        if key == own.key() { Some(own) } else { self.store.load(&key) }
    }

    /// Embeds of one lesson each begin with an empty attempt. The first that is stored is the tab's.
    pub(super) fn adopt_attempt_of_tab(&mut self) {
        let Some(work) = self.work_on_device() else { return };
        let shared = self.attempt_of_tab(&work.study).filter(|it| it.lesson == work.attempt.lesson);
        if let Some(shared) = shared
            && let Some(work) = self.work_mut()
        {
            work.attempt = shared.emptied();
        }
    }

    fn is_own_progress(&self, session: &Session, study: &Study) -> bool {
        if self.embed.is_some() {
            return false;
        }
        // A set's address does not say who began it, so it is the reader's own only if stored as such.
        if study.practice.is_some() && self.has_assignments {
            return self.store.read(Scope::Browser, &HomeworkAttempt::own(study).key()).is_some();
        }
        !self.has_assignments || !session.document.is_assignment()
    }

    /// An embed of an earlier release has kept its work in the tab, so that is this student's.
    fn attempt_of_older_embed(&mut self, study: &Study) -> Option<HomeworkAttempt> {
        self.embed.as_ref()?;
        let drawn = old_homework::with_drawn_problems(&self.store, study);
        let study = drawn.as_ref().unwrap_or(study);
        let mut attempt = self.new_attempt(study);
        let has_work = old_homework::from_tab(&mut self.store, "", &mut attempt, study);
        if !has_work && drawn.is_none() {
            return None;
        }
        self.store.choose(&attempt);
        self.store.save(attempt.clone(), study);
        Some(attempt)
    }

    fn ask_or_begin(&mut self, session: Session, study: Study) -> Session {
        // Work of earlier releases becomes an attempt to offer, unless it is the reader's own progress.
        let is_built_in = study.name.is_some();
        if !is_built_in {
            let earlier = HomeworkAttempt::new(&study, old_homework::EARLIER.into());
            old_homework::from_device(&mut self.store, &earlier, &study);
        }
        let new = self.new_attempt(&study);
        let mut attempts = self.store.on_device(&key_prefix(&study));
        attempts.retain(|attempt| attempt.is_at_same_assignment(&new));
        if attempts.is_empty() {
            return self.resume(session, &new);
        }
        self.state = State::Asking(Rc::new(ResumeQuestion { study, attempts }));
        session
    }

    fn new_attempt(&mut self, study: &Study) -> HomeworkAttempt {
        self.nonce = self.nonce.wrapping_add(1);
        HomeworkAttempt::new(study, format!("a{}-{}", self.store.now(), self.nonce))
    }

    /// Makes it the attempt that this tab works on.
    pub(super) fn begin(&mut self, study: Study, attempt: &HomeworkAttempt) {
        self.generation += 1;
        self.state = State::Working(Box::new(Work {
            study,
            attempt: attempt.emptied(),
            results: None,
            exercise: None,
            merge: None,
            prediction: None,
            unsolved: None,
        }));
    }

    /// The state in which the open lesson has the problems, the results and the page of an attempt.
    fn resume(&mut self, mut session: Session, attempt: &HomeworkAttempt) -> Session {
        let Some(open) = session.document.study().cloned() else { return session };
        let study = attempt.study(&open);
        self.begin(study.clone(), attempt);
        // A reload has to find the problems that were drawn, even if none is answered.
        if study.practice.is_some() {
            self.choose_and_keep(attempt);
        }
        let mut stored = self.store.latest(attempt);
        if old_homework::from_tab(&mut self.store, "", &mut stored, &study) {
            self.change(&mut |attempt| attempt.clone_from(&stored));
        }

        let step = match self.resume_embedded(&study, &stored) {
            Some(step) => step,
            // An address that names a later step has been followed in order to get there.
            None if open.step == 0 && !attempt.is_own() => stored.last_step(&study),
            None => open.step,
        };
        if study.id != open.id || step != open.step {
            session = session.reduce(Stored::LessonAt(Box::new(study), step));
        }
        let session = self.follow_results(session);
        self.resume_prediction(session)
    }

    fn choose_and_keep(&mut self, attempt: &HomeworkAttempt) {
        self.store.choose(attempt);
        if !attempt.is_own() && self.store.load(&attempt.key()).is_none() {
            self.store.save_in_tab(attempt);
        }
    }

    /// Answers the question: the state in which one of its attempts continues.
    pub fn continue_attempt(&mut self, session: &Session, attempt: &HomeworkAttempt) -> Session {
        let Some(question) = self.question(session) else { return session.clone() };
        let session = self.answer(session, &question, attempt);
        let Some(study) = session.document.study().filter(|_| question.study.step == 0) else {
            return session;
        };
        let left_at = match attempt.results(study) {
            // All that is left to do is on the last page: handing it in.
            Some(results) if results.is_complete(study) => study.lesson.steps.len(),
            _ => attempt.last_step(study),
        };
        session.reduce(Stored::LessonAt(Box::new(study.clone()), left_at))
    }

    /// Answers the question: the state in which another student starts.
    pub fn start_as_another_student(&mut self, session: &Session) -> Session {
        let Some(question) = self.question(session) else { return session.clone() };
        let mut attempt = self.new_attempt(&question.study);
        // The page's address, as in the browser's history, has an attempt's seed in place of the
        // assignment. That does not fix the problems for the next student.
        if let Some(earlier) = question.attempts.first().filter(|it| it.is_at_drawn_assignment())
            && earlier.assignment != attempt.assignment
            && self.embed.is_none()
        {
            // An ID has the time and a random number.
            let redrawn = question.study.with_seed(wire::hash(&attempt.id).0 as u32);
            attempt = self.new_attempt(&redrawn);
            attempt.assignment.clone_from(&earlier.assignment);
        }
        self.store.remove(Scope::Tab, LAST_NAME);
        self.answer(session, &question, &attempt)
    }

    /// Deletes one of the question's attempts. The result asks about the others, or else starts anew.
    pub fn delete_attempt(&mut self, session: &Session, attempt: &HomeworkAttempt) -> Session {
        let Some(question) = self.question(session) else { return session.clone() };
        self.store.delete(attempt);
        if attempt.id == old_homework::EARLIER {
            old_homework::erase_lesson(&mut self.store, &attempt.study(&question.study));
        }
        self.store.remove(Scope::Tab, LAST_NAME);
        let mut attempts = question.attempts.clone();
        attempts.retain(|other| other.key() != attempt.key());
        if attempts.is_empty() {
            return self.start_as_another_student(session);
        }
        let study = question.study.clone();
        self.state = State::Asking(Rc::new(ResumeQuestion { study, attempts }));
        session.clone()
    }

    fn answer(
        &mut self,
        session: &Session,
        question: &ResumeQuestion,
        attempt: &HomeworkAttempt,
    ) -> Session {
        let study = &question.study;
        self.choose_and_keep(attempt);
        // A host's commands reach the lesson behind the question, and are nobody's work.
        let untouched = session.reduce(Stored::LessonAfresh(Box::new(study.clone())));
        self.resume(untouched, attempt)
    }

    /// The state in which the reader practises with newly drawn problems.
    pub fn practise(&mut self, session: &Session, study: Study) -> Session {
        let attempt = if self.embed.is_some() {
            self.new_attempt(&study)
        } else {
            HomeworkAttempt::own(&study)
        };
        self.open_problems(session, study, &attempt)
    }

    /// The state in which the reader practises with more problems of the open set. If that was
    /// assigned, they are a further attempt.
    pub fn practise_again(&mut self, session: &Session, study: Study) -> Session {
        let open = self.work().map(|work| work.attempt.clone());
        let Some(open) = open.filter(HomeworkAttempt::is_at_drawn_assignment) else {
            return self.practise(session, study);
        };
        let mut attempt = self.new_attempt(&study);
        attempt.assignment = open.assignment;
        self.open_problems(session, study, &attempt)
    }

    fn open_problems(
        &mut self,
        session: &Session,
        study: Study,
        attempt: &HomeworkAttempt,
    ) -> Session {
        self.choose_and_keep(attempt);
        session.reduce(Navigate::Study(Box::new(study), 0))
    }
}
