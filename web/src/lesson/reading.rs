//! Keeps in view what the student has to read or use, in a panel that may be low.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::kit::hooks::use_window_event;
use crate::kit::pane::rewind;
use crate::kit::prelude::*;

/// The space between the text and its buttons, in pixels.
const GAP: f64 = 16.0;

/// Keeps in sight what is to be read: a new step from its heading on, and what has appeared in it down
/// to the button that leads on. `now` is the lesson, its step and whether its problem is answered, whether it is
/// over, whether a prediction was made, and the number of hints.
#[hook]
pub fn use_reading_place(text: &NodeRef, now: ((Rc<str>, usize, bool), bool, bool, usize)) {
    let before = use_mut_ref(|| None);
    use_effect_with(now, {
        let text = text.clone();
        move |(step, ..)| {
            let is_new = before.replace(Some(step.clone())).as_ref() != Some(step);
            let part = |selector| text.cast::<Element>()?.query_selector(selector).ok()?;
            if is_new {
                rewind(&text);
            } else if let Some((body, end)) = part(".lesson-body").zip(part(".lesson-end")) {
                let bottom = |it: &Element| it.get_bounding_client_rect().bottom();
                let top = |element: &Element| element.get_bounding_client_rect().top();
                let hidden = (bottom(&end) + GAP - bottom(&body)).max(0.0);
                // A verdict is read from its start, even if what follows it has no room.
                let verdict = part(".lesson-answer:is(.is-chosen, .is-right), .lesson-reached");
                let verdict = verdict.filter(|_| part(".lesson-goal").is_none());
                let most = verdict.map_or(hidden, |verdict| top(&verdict) - top(&body) - GAP / 2.0);
                body.set_scroll_top(body.scroll_top() + hidden.min(most).ceil() as i32);
            }
        }
    });
}

/// Tells `shell.css` the height that an exercise's task and controls need. Tips and results are left
/// out, so that the controls stay in place.
#[hook]
pub fn use_task_height(text: &NodeRef, exercise: Option<AttrValue>) {
    use_effect_with((text.clone(), exercise), |(text, _)| _ = measure_task(text));
    let text = text.clone();
    use_window_event("resize", move |_| _ = measure_task(&text));
}

fn measure_task(text: &NodeRef) -> Option<()> {
    let text = text.cast::<Element>()?;
    let part = |selector| text.query_selector(selector).ok()?;
    let (controls, body) = (part(".exercise")?, part(".lesson-body")?);
    let task = controls.get_bounding_client_rect().bottom() - body.get_bounding_client_rect().top();
    let height =
        task + GAP / 2.0 + f64::from(body.scroll_top() + part(".lesson-actions")?.client_height());
    let page: HtmlElement = text.closest(".page").ok()??.unchecked_into();
    page.style().set_property("--task", &format!("{}px", height.ceil())).ok()
}
