//! Reports a lesson's score to the host of an embed, by the SPLICE protocol. A report replaces what
//! the host has stored, so it waits until that has been read and merged. The exceptions are a
//! perfect score, and the final score for a host that never responds.

use std::rc::Rc;

use dynamo_lessons::Lesson;
use gloo_timers::callback::Interval;
use js_sys::JSON;
use yew::prelude::*;

use super::score::Results;
use crate::platform::frame::{field, message_id, tell, use_messages};
use crate::run::session::{Action, Reader, Session};
use crate::run::store::use_dispatch;

/// The time between two requests for the stored state, in milliseconds.
const RETRY: u32 = 5_000;
/// A host that has ignored this many retries is taken to store no state.
const STATELESS_AFTER: u32 = 12;

#[derive(Default)]
struct Grade {
    /// The lesson with which the embed opened, and its step. No other lesson is graded.
    assigned: Option<(Rc<Lesson>, usize)>,
    results: Results,
    is_loaded: bool,
    has_failed: bool,
    retries: u32,
}

impl Grade {
    fn is_open_in(&self, session: &Session) -> bool {
        let both = self.assigned.as_ref().zip(session.document.study.as_ref());
        both.is_some_and(|((lesson, _), it)| Rc::ptr_eq(lesson, &it.lesson) || *lesson == it.lesson)
    }

    fn is_untouched(&self) -> bool {
        let step = self.assigned.as_ref().map_or(0, |(_, step)| step + 1);
        self.results == Results { step, ..Results::default() }
    }

    /// The score, if it may be reported now.
    fn reportable(&self) -> Option<f64> {
        let score = self.results.score(&self.assigned.as_ref()?.0);
        let is_stateless = !self.has_failed && self.retries >= STATELESS_AFTER;
        let is_final = self.results.is_done && (is_stateless || score >= 1.0);
        ((self.is_loaded && !self.is_untouched()) || is_final).then_some(score)
    }
}

/// Restores the reader's progress from the host, and reports each change of it.
#[hook]
pub fn use_grading(session: &Session) {
    let (shared, dispatch, render) =
        (use_mut_ref(Grade::default), use_dispatch(), use_force_update());
    use_messages({
        let (shared, render) = (shared.clone(), render.clone());
        move |message| {
            let mut grade = shared.borrow_mut();
            if field(&message, "subject") != "SPLICE.getState.response" || grade.is_loaded {
                return;
            }
            grade.has_failed = field(&message, "error").is_truthy();
            grade.is_loaded = !grade.has_failed;
            let state = field(&message, "state");
            let state = state.as_string().and_then(|text| JSON::parse(&text).ok()).unwrap_or(state);
            if let Some(stored) = Results::of_object(&state) {
                let step = stored.step.saturating_sub(1);
                // A reader who has already started is not interrupted.
                let resumes = grade.is_untouched() && grade.is_open_in(&dispatch.session());
                grade.results.restore(stored);
                if resumes {
                    dispatch.dispatch(Action::Read(Reader::Turns(step)));
                }
            }
            render.force_update();
        }
    });
    let mut grade = shared.borrow_mut();
    if let Some(study) = &session.document.study {
        grade.assigned.get_or_insert_with(|| (study.lesson.clone(), study.step));
    }
    if grade.is_open_in(session) {
        grade.results.follow(session);
    }
    let counted = shared.clone();
    use_effect_with(grade.assigned.is_some() && !grade.is_loaded, move |is_waiting| {
        let request =
            || tell(&[("subject", "SPLICE.getState".into()), ("message_id", message_id())]);
        let retries = is_waiting.then(|| {
            request();
            Interval::new(RETRY, move || {
                counted.borrow_mut().retries += 1;
                request();
                render.force_update();
            })
        });
        move || drop(retries)
    });
    use_effect_with((grade.results.clone(), grade.reportable()), |(results, score)| {
        let send = |subject: &str, one, other| {
            tell(&[("subject", subject.into()), ("message_id", message_id()), one, other]);
        };
        if results.step > 0 {
            send("SPLICE.sendEvent", ("name", "step".into()), ("data", results.to_object()));
        }
        if let Some(score) = *score {
            send(
                "SPLICE.reportScoreAndState",
                ("score", score.into()),
                ("state", results.to_object()),
            );
        }
    });
}
