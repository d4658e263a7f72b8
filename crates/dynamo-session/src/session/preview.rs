//! A learning platform's preview; see `course/study/preview.rs`.

use super::{Navigate, Session};

impl Session {
    /// The state in which the open lesson, and each later one, ends at its first graded task.
    pub fn previewed(&self) -> Session {
        let mut next = self.clone();
        next.user.is_previewing = true;
        match self.document.study() {
            Some(study) => next.begun_by(Navigate::Study(Box::new(study.clone()), study.step)),
            None => next,
        }
    }
}
