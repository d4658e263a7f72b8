//! What a reader has reached in a lesson, told to the page around a frame: a learning platform
//! grades by it, and hands it back when the reader returns.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lessons::{Act, Lesson};
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use yew::prelude::*;

use crate::platform::frame::{field, message_id, number, object, tell};
use crate::run::session::Session;

/// How far a reader is, and what came of each task.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Results {
    /// The step, from 1.
    pub step: usize,
    /// Whether the lesson was read to its end.
    pub is_done: bool,
    /// The steps whose prediction was right, or whose goal was reached without the solution.
    pub right: Vec<usize>,
    /// The others that were tried.
    pub wrong: Vec<usize>,
}

impl Results {
    /// The results as a plain object, for the page around a frame to keep.
    fn to_object(&self) -> JsValue {
        let steps =
            |steps: &[usize]| steps.iter().map(|step| JsValue::from(*step)).collect::<Array>();
        object(&[
            ("step", self.step.into()),
            ("is_done", self.is_done.into()),
            ("right", steps(&self.right).into()),
            ("wrong", steps(&self.wrong).into()),
        ])
    }

    /// Reads the results from such an object.
    pub fn of_object(kept: &JsValue) -> Option<Self> {
        let steps = |name: &str| {
            let steps = field(kept, name).dyn_into::<Array>().unwrap_or_default();
            steps.iter().filter_map(|step| Some(step.as_f64()? as usize)).collect()
        };
        let (step, is_done) = (number(kept, "step")?, field(kept, "is_done").is_truthy());
        Some(Results { step, is_done, right: steps("right"), wrong: steps("wrong") })
    }

    /// The share of tasks that went right, from 0 to 1. A lesson without tasks is worth reading.
    pub fn score(&self, lesson: &Lesson) -> f64 {
        let is_task = |act: &Act| matches!(act, Act::Goal(_));
        let tasks = lesson.steps.iter();
        match tasks.filter(|step| is_task(&step.act) || !step.prediction.is_empty()).count() {
            0 => f64::from(u8::from(self.is_done)),
            // What a host hands back may speak of an older lesson.
            tasks => (self.right.len() as f64 / tasks as f64).min(1.0),
        }
    }

    /// Notes what came of a task; the first try counts.
    fn note(&mut self, is_right: bool) {
        if !self.right.contains(&self.step) && !self.wrong.contains(&self.step) {
            let these = if is_right { &mut self.right } else { &mut self.wrong };
            these.push(self.step);
        }
    }

    /// Notes where the lesson stands.
    fn follow(&mut self, session: &Session) -> Option<()> {
        let study = session.document.study.as_ref()?;
        self.step = study.step + 1;
        self.is_done |= self.step > study.lesson.steps.len();
        let step = study.lesson.steps.get(study.step)?;
        if let Some(answer) = study.prediction.and_then(|chosen| step.prediction.get(chosen)) {
            self.note(answer.is_right);
        } else if matches!(step.act, Act::Goal(_)) && session.is_step_over() {
            self.note(!study.has_given_up);
        }
        Some(())
    }
}

/// Tells the page around the frame whenever something was reached, and asks once for what it was
/// told before. Gives what is known of the reader, so that an answer can take its place.
#[hook]
pub fn use_results(session: &Session) -> Rc<RefCell<Results>> {
    let results = use_mut_ref(Results::default);
    let lesson = session.document.study.as_ref().map(|study| study.lesson.clone());
    use_effect_with(lesson.is_some(), |is_lesson| {
        if *is_lesson {
            tell(&[("subject", "SPLICE.getState".into()), ("message_id", message_id())]);
        }
    });
    results.borrow_mut().follow(session);
    let now = results.borrow().clone();
    use_effect_with((lesson.is_some(), now), move |(_, now)| {
        let Some(lesson) = lesson else { return };
        let state = now.to_object();
        tell(&[
            ("subject", "SPLICE.sendEvent".into()),
            ("message_id", message_id()),
            ("name", "step".into()),
            ("data", state.clone()),
        ]);
        tell(&[
            ("subject", "SPLICE.reportScoreAndState".into()),
            ("message_id", message_id()),
            ("score", now.score(&lesson).into()),
            ("state", state),
        ]);
    });
    results
}
