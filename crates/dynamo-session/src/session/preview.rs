//! A learning platform's preview; see `course/study/preview.rs`.

use std::rc::Rc;

use super::Session;

impl Session {
    pub(super) fn begin_preview(&mut self) {
        self.user.is_previewing = true;
        if let Some(study) = self.document.study().cloned() {
            let step = study.step;
            self.open_lesson(study, step);
            self.trail.history = Rc::default();
        }
    }
}
