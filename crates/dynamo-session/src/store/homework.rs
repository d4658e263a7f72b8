//! Chooses whose attempt at a lesson is open.

use super::Store;
use crate::course::study::Study;
use crate::session::Session;
use crate::storage::homework::HomeworkAttempt;

/// A change of the open attempt.
pub enum HomeworkChange {
    /// Continues an earlier attempt.
    Continue(HomeworkAttempt),
    /// Starts another attempt, and keeps the earlier ones.
    StartAsAnotherStudent,
    /// Deletes an attempt.
    Delete(HomeworkAttempt),
    /// Opens new problems, as the reader's own practice.
    Practise(Box<Study>),
    /// Opens new problems of the open set.
    PractiseAgain(Box<Study>),
    /// Drops what the device has supplied, because a learning platform stores the state.
    DeferToHost,
    /// Notes the platform's ID of the student.
    NameStudent(String),
}

impl Store {
    pub(super) fn change_homework(&mut self, change: HomeworkChange) {
        self.leave();
        let (homework, session) = (&mut self.workspace.homework, &self.session);
        let next = match change {
            HomeworkChange::Continue(attempt) => homework.continue_attempt(session, &attempt),
            HomeworkChange::StartAsAnotherStudent => homework.start_as_another_student(session),
            HomeworkChange::Delete(attempt) => {
                let next = homework.delete_attempt(session, &attempt);
                self.workspace.store_unsaved(&next)
            }
            HomeworkChange::Practise(study) => homework.practise(session, *study),
            HomeworkChange::PractiseAgain(study) => homework.practise_again(session, *study),
            HomeworkChange::DeferToHost => homework.defer_to_host(session),
            HomeworkChange::NameStudent(id) => {
                homework.name_student(&id);
                Session::clone(session)
            }
        };
        self.show(next);
    }
}
