//! What a reader has reached in a lesson, told to the page around a frame: a learning platform
//! grades by it, and hands it back when the reader returns.

use dynamo_lessons::{Act, Lesson};
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};

use crate::platform::frame::{field, number, object};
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
    pub fn to_object(&self) -> JsValue {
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
    fn note(&mut self, step: usize, is_right: bool) {
        if !self.right.contains(&step) && !self.wrong.contains(&step) {
            let these = if is_right { &mut self.right } else { &mut self.wrong };
            these.push(step);
        }
    }

    /// Adds the results of an earlier visit, whose attempts came first.
    pub fn restore(&mut self, mut earlier: Results) {
        for step in self.right.iter().chain(&self.wrong) {
            earlier.note(*step, self.right.contains(step));
        }
        *self = Results { step: self.step, is_done: self.is_done || earlier.is_done, ..earlier };
    }

    /// Notes where the lesson stands.
    pub fn follow(&mut self, session: &Session) -> Option<()> {
        let study = session.document.study.as_ref()?;
        self.step = study.step + 1;
        self.is_done |= self.step > study.lesson.steps.len();
        let step = study.lesson.steps.get(study.step)?;
        if let Some(answer) = study.prediction.and_then(|chosen| step.prediction.get(chosen)) {
            self.note(self.step, answer.is_right);
        } else if matches!(step.act, Act::Goal(_)) && session.is_step_over() {
            self.note(self.step, !study.has_given_up);
        }
        Some(())
    }
}
