//! `window.dynamo`: what tests in a browser and embedding pages can ask of the page. Wrong
//! arguments throw an `Error` that says what was expected.

use std::rc::Rc;
use std::str::FromStr;

use dynamo_session::session::{Branching, Jump, Navigate, Session};
use dynamo_session::shown::export;
use dynamo_session::store::{HostCall, Reply};
use dynamo_session::tour::examples;
use dynamo_sim::history::{Place, Saved};
use dynamo_sim::sliced::at_once;
use dynamo_sim::{Moment, ParseError, Run, Script, Time, transcript};
use js_sys::{Array, BigInt, Error, Map, Number, Object, Reflect};
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::adapters::pictures::Diagrams;
use crate::adapters::{animation, embedded_run, pictures};
use crate::platform::frame::object;
use crate::state::store::Dispatch;

/// The page as scripts see it.
#[wasm_bindgen]
pub struct Dynamo {
    page: Dispatch,
    diagrams: Diagrams,
}

/// Sets `window.dynamo`, and keeps the translation script informed.
#[hook]
pub(crate) fn use_scripts(dispatch: &Dispatch, diagrams: Diagrams) {
    super::translation::use_untranslated(&dispatch.session());
    let page = dispatch.clone();
    use_effect_with((), move |()| {
        // If the window object is frozen, the page works without `window.dynamo`.
        let _ = Reflect::set(
            &gloo_utils::window(),
            &"dynamo".into(),
            &Dynamo { page, diagrams }.into(),
        );
    });
}

fn error(text: impl AsRef<str>) -> JsValue {
    Error::new(text.as_ref()).into()
}

fn parse<T: FromStr<Err = ParseError>>(text: &str) -> Result<T, JsValue> {
    text.parse().map_err(|wrong: ParseError| error(wrong.to_string()))
}

fn whole(number: f64, name: &str, most: f64) -> Result<u64, JsValue> {
    if number.fract() == 0.0 && (0.0..=most).contains(&number) {
        Ok(number as u64)
    } else {
        let (most, found) = (most as u64, String::from(Number::from(number).to_js_string()));
        Err(error(format!("{name}: expected a whole number from 0 to {most}, found {found}")))
    }
}

impl Dynamo {
    /// The page, for a script that changes its run or its moment.
    fn directed(&self) -> &Dispatch {
        embedded_run::yield_to_host(&self.page);
        &self.page
    }

    /// The session after every action so far, at the moment that it was opened at.
    fn session(&self) -> Rc<Session> {
        self.page.send(HostCall::ReachBookmark);
        self.page.session()
    }
}

#[wasm_bindgen]
impl Dynamo {
    /// Opens a run from its text, with its branches if it has some.
    pub fn open(&self, text: &str) -> Result<(), JsValue> {
        let saved: Saved = parse(text)?;
        self.directed().dispatch_now(Navigate::Open(Box::new(saved)));
        // A program expects the whole run when this returns.
        self.page.send(HostCall::LoadAll);
        Ok(())
    }

    /// The content of a saved file: the run, its branches and the bookmark.
    pub fn file(&self) -> String {
        self.session().saved().to_string()
    }

    /// The part of a link to the shown run that follows the `#`.
    pub fn link(&self) -> Result<String, JsValue> {
        self.session().link().fragment().map_err(|long| error(long.to_string()))
    }

    /// The names of the branches; the run that was opened has none.
    pub fn branches(&self) -> Vec<String> {
        self.session().document.tree.branches().iter().map(|branch| branch.name.clone()).collect()
    }

    /// Shows the branch of this name; without a name, the run that was opened.
    pub fn switch(&self, name: Option<String>) -> Result<(), JsValue> {
        let session = self.session();
        let place = match name {
            None => Place::Trunk,
            Some(name) => session.document.tree.named(&name).ok_or_else(|| {
                error(format!(
                    "there is no branch {}; branches() lists them",
                    format_args!("{name:?}")
                ))
            })?,
        };
        self.directed().dispatch_now(Branching::Switch(place));
        Ok(())
    }

    /// The text of the shown run.
    pub fn text(&self) -> String {
        self.session().pictured_run().get().script().to_string()
    }

    /// The current moment: `{ micros, after }`.
    pub fn moment(&self) -> JsValue {
        let moment = self.session().playhead();
        let micros = moment.time.as_micros() as f64;
        object(&[("micros", micros.into()), ("after", moment.after.into())])
    }

    /// Goes to a moment.
    pub fn seek(&self, micros: f64, after: Option<f64>) -> Result<(), JsValue> {
        let most = dynamo_sim::script::MAX_TIME.as_micros() as f64;
        let time = Time(whole(micros, "micros", most)?);
        let after = whole(after.unwrap_or(0.0), "after", f64::from(u32::MAX))?;
        let after = u32::try_from(after).map_err(|_| error("after: too large"))?;
        self.directed().dispatch_now(Jump::PauseAt(Moment { time, after }));
        Ok(())
    }

    /// The records up to the current moment, as plain values.
    pub fn trace(&self) -> Result<JsValue, JsValue> {
        let session = self.session();
        let run = session.pictured_run().get();
        let count = run.trace().count_until(session.playhead());
        let serializer = Serializer::new().serialize_large_number_types_as_bigints(true);
        let value = run.trace().records()[..count].serialize(&serializer)?;
        plain(value)
    }

    /// A hash of every record of the run up to its horizon.
    #[wasm_bindgen(js_name = traceHash)]
    pub fn trace_hash(&self) -> String {
        let script = self.session().pictured_run().get().script().clone();
        hash(&Run::new(script))
    }

    /// The hash of another run, which is not shown.
    pub fn play(&self, text: &str) -> Result<String, JsValue> {
        Ok(hash(&Run::new(parse::<Script>(text)?)))
    }

    /// The script and its recorded events, up to its horizon or the playhead, whichever is later.
    pub fn transcript(&self) -> String {
        let run = at_once(async |slicer| export::run(&self.session(), slicer).await);
        transcript::transcript(run.script(), run.trace(), run.script().horizon())
    }

    /// The ring at the current moment as an SVG file.
    pub fn picture(&self) -> String {
        at_once(async |slicer| pictures::picture(&self.session(), None, slicer).await)
    }

    /// The open run or built-in lesson at the moment that it is about, as an SVG file.
    pub fn poster(&self) -> String {
        at_once(async |slicer| pictures::poster(&self.session(), self.diagrams, slicer).await)
    }

    /// The run from the current moment as an animated SVG file. With a size, it has no captions and
    /// takes its looks from the page's style sheets.
    pub fn animation(&self, width: Option<f64>, height: Option<f64>) -> String {
        animation::of(&self.session(), width.zip(height))
    }

    /// The names of all runs and lessons that an address can open.
    pub fn names(&self) -> JsValue {
        let lessons = dynamo_lessons::syllabus().into_iter().flat_map(|chapter| chapter.lessons);
        let lessons: Array = lessons.map(|lesson| JsValue::from(lesson.name)).collect();
        let runs: Array = examples::RUNS.iter().map(|run| JsValue::from(run.name)).collect();
        object(&[("open", runs.into()), ("lesson", lessons.into())])
    }

    /// Applies a command at the current moment, written as in a script: `crash n3`.
    pub fn act(&self, line: &str) -> Result<(), JsValue> {
        self.page.send(HostCall::ReachBookmark);
        match self.directed().send(HostCall::ActVerbatim(line.into())) {
            Reply::Rejected(reason) => Err(error(reason)),
            _ => Ok(()),
        }
    }

    /// Panics on purpose, to show the card that appears when the program stops.
    pub fn trap(&self) {
        #[expect(clippy::panic, reason = "this is what the method is for")]
        {
            panic!("trapped on purpose");
        }
    }
}

fn hash(run: &Run) -> String {
    format!("{:016x}", run.trace().hash().0)
}

/// Makes a value easy to compare and to print. Numbers become JavaScript numbers if these are
/// exact, else text; maps become lists of pairs.
fn plain(value: JsValue) -> Result<JsValue, JsValue> {
    if value.is_bigint() {
        let text = value.unchecked_into::<BigInt>().to_string(10)?;
        let number = js_sys::parse_float(&String::from(text.clone()));
        let is_safe = number.abs() <= Number::MAX_SAFE_INTEGER;
        return Ok(if is_safe { number.into() } else { text.into() });
    }
    if let Some(array) = value.dyn_ref::<Array>() {
        let list = Array::new();
        for item in array.iter() {
            list.push(&plain(item)?);
        }
        return Ok(list.into());
    }
    if let Some(map) = value.dyn_ref::<Map>() {
        return plain(Array::from(map).into());
    }
    if let Some(object) = value.dyn_ref::<Object>() {
        for name in Object::keys(object).iter() {
            let inner = plain(Reflect::get(object, &name)?)?;
            Reflect::set(object, &name, &inner)?;
        }
    }
    Ok(value)
}
