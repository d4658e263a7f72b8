//! Reports a lesson's score to the host of an embed, by the SPLICE protocol. A report replaces what
//! the host has stored, so it waits until that has been read and merged. The exceptions are a
//! perfect score, and the final score for a host that never responds. The state is read again when
//! the student returns to the tab, because another tab may have added to it.
//!
//! Until a host responds, the embed has what the device has stored; see `homework/embed.rs`.

use std::rc::Rc;

use dynamo_session::address::practice_link::seed_of;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::course::task::{GradedKind, GradedTask};
use dynamo_session::session::Stored;
use dynamo_session::session::{Action, Navigate, Session};
use dynamo_session::store::{HomeworkChange, Message};
use gloo_timers::callback::Interval;
use gloo_utils::document;
use js_sys::{Array, JSON};
use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::score::Credit;
use crate::kit::hooks::use_window_event;
use crate::platform::frame::{field, message_id, object, tell, use_messages};
use crate::state::store::{Dispatch, use_dispatch};

/// The time between two requests for the stored state, in milliseconds.
const RETRY: u32 = 5_000;
/// A host that has ignored this many retries is taken to store no state.
const STATELESS_AFTER: u32 = 12;

#[derive(Default)]
struct Grade {
    /// The lesson with which the embed opened, at its step. No other lesson is graded.
    assigned: Option<Study>,
    /// What the host had stored.
    stored: Results,
    /// The highest score that has been reported.
    reported: f64,
    /// Results that only repeat what another tab has reported.
    adopted: Option<Rc<Results>>,
    /// How often the host turned out to lack results of this tab.
    losses: u32,
    /// Whether the host has said that it records nothing, as in a preview.
    is_ungraded: bool,
    /// Whether the device has supplied work, which may be another student's.
    has_restored_work: bool,
    /// The student whom the host has named.
    student: Option<String>,
    is_loaded: bool,
    has_failed: bool,
    /// Whether the host has said that it does not know the protocol, as Canvas does.
    is_unsupported: bool,
    retries: u32,
}

fn is_untouched(assigned: &Study, results: &Results) -> bool {
    *results == Results { step: assigned.step + 1, ..Results::default() }
}

impl Grade {
    /// Takes in a response to the request for the stored state.
    fn receive(&mut self, message: &JsValue, dispatch: &Dispatch) {
        let error = field(message, "error");
        if field(&error, "code") == "unsupported_subject" {
            // Another script of the same page may know it, and what that one has said counts.
            self.is_unsupported = true;
            return;
        }
        self.has_failed = error.is_truthy();
        if self.has_failed {
            return;
        }
        if self.is_loaded {
            if self.student.as_ref().zip(student(message)).is_some_and(|(old, new)| *old != new) {
                // Another student has logged in meanwhile, and gets nothing of what is on screen.
                self.is_ungraded = true;
                _ = gloo_utils::window().location().reload();
                return;
            }
            self.load(message, dispatch);
            return;
        }
        self.student = student(message);
        if self.has_restored_work {
            self.reported = 0.0;
        }
        // Loading merges, so what the device has supplied has to go first.
        dispatch.send(HomeworkChange::DeferToHost);
        self.load(message, dispatch);
        // The student comes last, because `load` turns the page, which would drop their resumed moves.
        let student = self.student.clone().unwrap_or_default();
        dispatch.send(HomeworkChange::NameStudent(student));
    }

    /// Whether to go on asking for the stored state. A host that has failed may still record scores.
    fn is_waiting(&self) -> bool {
        let may_have_state = self.has_failed || !self.is_unsupported;
        self.assigned.is_some() && !self.is_loaded && may_have_state
    }

    /// Whether the score may be reported now.
    fn is_reportable(&self, assigned: &Study, results: &Results) -> bool {
        let is_stateless =
            !self.has_failed && (self.is_unsupported || self.retries >= STATELESS_AFTER);
        let is_over = results.is_done || results.is_complete(assigned);
        let is_perfect = results.score(assigned) >= 1.0 && !self.has_restored_work;
        let is_final = is_over && (is_stateless || is_perfect);
        !self.is_ungraded && ((self.is_loaded && !is_untouched(assigned, results)) || is_final)
    }

    /// Who receives the score of the open lesson.
    fn credit(&self, session: &Session) -> Credit {
        let Some(assigned) = self.assigned.as_ref().filter(|_| self.is_loaded || self.has_failed)
        else {
            return Credit::Private;
        };
        let is_open = session.document.study().is_some_and(|it| it.id == assigned.id);
        // The review of a complete attempt shows its recorded points.
        match is_open && (!self.is_ungraded || self.stored.has_completed(assigned)) {
            true => Credit::Reported,
            false => Credit::None,
        }
    }

    /// Takes in the host's state, and for a practice set the student's own problems.
    fn load(&mut self, message: &JsValue, dispatch: &Dispatch) -> Option<()> {
        let is_first = !std::mem::replace(&mut self.is_loaded, true);
        let is_preview = field(message, "preview").is_truthy();
        self.is_ungraded = is_preview || field(message, "ungraded").is_truthy();
        if is_first && is_preview {
            dispatch.dispatch_now(Navigate::Preview);
        }
        let (assigned, session) = (self.assigned.as_mut()?, dispatch.session());
        let stored = text(field(message, "state")).and_then(|it| Results::read(&it, assigned));
        let open = session.document.study().filter(|it| it.id == assigned.id);
        // A student who has already started is not interrupted.
        let resumes =
            is_first && open.is_some() && is_untouched(assigned, &session.results(assigned));
        if let Some(practice) = assigned.practice.clone() {
            let own = student(message).zip(practice.salt).map(|(id, salt)| seed_of(&id, salt));
            // Otherwise the problems that this visit has drawn at random stay.
            let is_new = field(message, "new_problems").is_truthy() && practice.salt.is_some();
            let seed = stored.as_ref().and_then(|it| it.seed).or(own);
            let seed = seed.filter(|_| resumes && !is_new).unwrap_or(practice.seed);
            if let Some(next) = stored.clone().unwrap_or_default().problems(&practice, seed) {
                let mut next = Study::of_practice(next);
                if let Some(Study { step, .. }) = open {
                    let open = Navigate::Study(Box::new(next.clone()), *step);
                    dispatch.dispatch_together(vec![open.into(), Stored::ForgetUndo.into()]);
                    dispatch.send(Message::Finish);
                }
                next.step = assigned.step;
                *assigned = next;
            }
        }
        self.stored = stored?;
        dispatch.dispatch_now(Action::Restore(assigned.id.clone(), Box::new(self.stored.clone())));
        if resumes {
            dispatch.dispatch_now(Action::Read(Reader::Turns(self.stored.step - 1)));
        }
        if !is_first {
            let merged = dispatch.session().results(assigned);
            let has_more = *merged != Results { step: merged.step, ..self.stored.clone() };
            self.losses += u32::from(has_more);
            self.adopted = (!has_more).then_some(merged);
        }
        Some(())
    }
}

/// A host may send a field as a string, or as any other JSON value.
fn text(value: JsValue) -> Option<String> {
    value.as_string().or_else(|| JSON::stringify(&value).ok()?.as_string())
}

/// The ID of the student, if the host's response has one.
fn student(message: &JsValue) -> Option<String> {
    Some(field(message, "user_id")).filter(JsValue::is_truthy).and_then(text)
}

fn request_state() {
    tell(&[("subject", "SPLICE.getState".into()), ("message_id", message_id())]);
}

/// A graded task in the terms of SCORM's `cmi.interactions`.
fn interaction(task: &GradedTask, results: &Results) -> JsValue {
    let response = results.responses.get(&task.number).cloned().unwrap_or_default();
    let (kind, response) = match task.kind {
        GradedKind::Question => ("choice", response),
        GradedKind::Problem => ("fill-in", response),
        GradedKind::Exercise if results.wrong.contains(&task.number) => {
            ("performance", "solution shown".into())
        }
        GradedKind::Exercise => (
            "performance",
            format!("solved, hints: {}", results.hints.get(&task.number).unwrap_or(&0)),
        ),
    };
    object(&[
        ("id", results.interaction_id(task).into()),
        ("type", kind.into()),
        ("response", response.into()),
        ("solution", task.solution.as_str().into()),
        ("points", results.worth(task.number).into()),
    ])
}

/// Restores the student's progress from the host, and reports each change of it.
#[hook]
pub(crate) fn use_grading(session: &Session) -> Credit {
    let (shared, dispatch, render) =
        (use_mut_ref(Grade::default), use_dispatch(), use_force_update());
    use_messages({
        let (shared, render) = (shared.clone(), render.clone());
        let dispatch = dispatch.clone();
        move |message| {
            if field(&message, "subject") == "SPLICE.getState.response" {
                shared.borrow_mut().receive(&message, &dispatch);
                render.force_update();
            }
        }
    });
    let refresh = {
        let shared = shared.clone();
        move || {
            if shared.try_borrow().is_ok_and(|it| it.is_loaded) && !document().hidden() {
                request_state();
            }
        }
    };
    use_window_event("visibilitychange", {
        let refresh = refresh.clone();
        move |_| refresh()
    });
    use_window_event("focus", move |_| refresh());
    let mut grade = shared.borrow_mut();
    // Until a host responds, the student's choice of an attempt can change the problems and their work.
    if let Some(assigned) = dispatch.workspace().homework.assigned_lesson() {
        grade.assigned = Some(assigned);
    }
    grade.has_restored_work = dispatch.workspace().homework.has_restored_work();
    if grade.assigned.is_none() {
        grade.assigned = session.document.study().cloned();
    }
    let is_asking = dispatch.workspace().homework.question(session).is_some();
    let counted = shared.clone();
    use_effect_with(grade.is_waiting(), move |is_waiting| {
        let retries = is_waiting.then(|| {
            request_state();
            Interval::new(RETRY, move || {
                counted.borrow_mut().retries += 1;
                request_state();
                render.force_update();
            })
        });
        move || drop(retries)
    });
    let now = grade.assigned.as_ref().filter(|_| !is_asking).map(|assigned| {
        let results = session.results(assigned);
        (grade.is_reportable(assigned, &results), results, grade.losses)
    });
    let shared = shared.clone();
    use_effect_with(now, move |now| {
        let Grade { assigned, stored, reported, adopted, .. } = &mut *shared.borrow_mut();
        let (Some(assigned), Some((is_reportable, results, _))) = (assigned, now) else { return };
        if adopted.take().as_ref() == Some(results) {
            return;
        }
        let score = results.score(assigned).max(*reported);
        let results = Results { best: Some(score), ..Results::clone(results) };
        let state = JSON::parse(&results.written(assigned)).unwrap_or_default();
        let send = |subject: &str, fields: &[(&str, JsValue)]| {
            tell(&[&[("subject", subject.into()), ("message_id", message_id())], fields].concat());
        };
        send("SPLICE.sendEvent", &[("name", "step".into()), ("data", state.clone())]);
        if *is_reportable {
            *reported = score;
            let is_new =
                |it: &&GradedTask| results.is_graded(it.number) && !stored.is_graded(it.number);
            let new: Array =
                assigned.tasks.iter().filter(is_new).map(|it| interaction(it, &results)).collect();
            let fields = [
                ("score", score.into()),
                ("state", state),
                ("interactions", new.into()),
                ("completed", results.has_completed(assigned).into()),
            ];
            send("SPLICE.reportScoreAndState", &fields);
        }
    });
    grade.credit(session)
}
