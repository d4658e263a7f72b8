//! Keeps in view what the student has to read or use, in a panel that may be low.

mod more_below;

use std::rc::Rc;

pub(crate) use more_below::MoreBelow;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::kit::hooks::{find, use_size, use_window_event};
use crate::kit::pane::rewind;

/// The space around what is kept in view, in pixels.
const GAP: f64 = 8.0;
/// The property that tells `shell.css` the height that the point of a step needs, in pixels.
const HEIGHT: &str = "--point";

const BODY: &str = ".lesson-body";
const END: &str = ".lesson-end";
const GOAL: &str = ".lesson-goal";
const CONTROLS: &str = ".lesson-goal .exercise";
/// The ring has room only for excerpts of them.
const SIBLINGS: &str = ".lesson-goal .has-siblings";
const VERDICT: &str = ".lesson-answer:is(.is-chosen, .is-right), .lesson-reached";

fn top(selector: &str) -> Option<f64> {
    Some(find(selector)?.get_bounding_client_rect().top())
}

fn bottom(selector: &str) -> Option<f64> {
    Some(find(selector)?.get_bounding_client_rect().bottom())
}

/// Shows a new step from its heading on, and then what appears in it. `now` is the lesson, its step and
/// whether its problem is answered, whether it is over, whether a prediction was made, and the number
/// of tips.
#[hook]
pub(crate) fn use_reading_place(text: &NodeRef, now: ((Rc<str>, usize, bool), bool, bool, usize)) {
    let (before, text) = (use_mut_ref(|| None), text.clone());
    use_effect_with(now, move |(step, is_over, ..)| {
        let is_new = before.replace(Some(step.clone())).as_ref() != Some(step);
        request_height(is_new || *is_over);
        if is_new {
            rewind(&text);
        } else if find(GOAL).is_some() {
            reveal(".lesson-hints > :last-child", ".lesson-hints > :last-child");
        } else {
            reveal(VERDICT, END);
        }
    });
    use_window_event("resize", |_| _ = request_height(true));
}

/// The props of [`KeptInView`].
#[derive(PartialEq, Properties)]
pub(crate) struct KeptInViewProps {
    /// The controls and their result.
    pub children: Html,
}

/// The controls of an exercise and their result, for which the panel makes room as they grow.
#[component]
pub(crate) fn KeptInView(KeptInViewProps { children }: &KeptInViewProps) -> Html {
    let node = use_node_ref();
    let size = use_size(&node);
    use_effect_with(size, |_| {
        request_height(false);
        // Before the first move, a long task is read from its start.
        if find(".lesson-feedback").is_some() {
            reveal(CONTROLS, if find(SIBLINGS).is_some() { SIBLINGS } else { CONTROLS });
        }
    });
    html! { <div class="lesson-controls" ref={node}>{ children.clone() }</div> }
}

/// Less than the height of the text's panel, so that the reader keeps their place.
fn page_height(body: &Element) -> f64 {
    f64::from(body.client_height()) - 3.0 * GAP
}

/// How far the text has to scroll to show the end of a part.
fn hidden(part: &str) -> Option<f64> {
    Some((bottom(part)? + GAP - bottom(BODY)?).max(0.0))
}

/// Scrolls to the `last` part, as far as the start of the `first` stays in view. Without a `first`,
/// it passes over nothing that was not yet visible.
fn reveal(first: &str, last: &str) -> Option<()> {
    let body = find(BODY)?;
    let most = match top(first) {
        Some(first) => first - top(BODY)? - GAP,
        None => page_height(&body),
    };
    body.set_scroll_top(body.scroll_top() + hidden(last)?.min(most).ceil() as i32);
    Some(())
}

/// The height of the buttons and of a task with its controls, a verdict with its conclusion, or else
/// the whole text.
fn needed_height() -> Option<f64> {
    let start = top(BODY)? - f64::from(find(BODY)?.scroll_top());
    let text = match bottom(CONTROLS) {
        Some(controls) => {
            // After a move, the heading makes way.
            let start = if find(".lesson-feedback").is_some() {
                bottom(".lesson-body > h2")?
            } else {
                start
            };
            bottom(SIBLINGS).unwrap_or(controls) - start
        }
        None => bottom(END)? - top(VERDICT).map_or(start, |verdict| verdict - GAP),
    };
    Some(text + GAP + f64::from(find(".lesson-actions")?.client_height()) + 2.0)
}

/// During an attempt the panel only grows, so that its controls do not move with each result.
fn request_height(may_shrink: bool) -> Option<()> {
    let style = find(".page")?.unchecked_into::<HtmlElement>().style();
    let least =
        if may_shrink { 0.0 } else { js_sys::parse_float(&style.get_property_value(HEIGHT).ok()?) };
    style
        .set_property(HEIGHT, &format!("{}px", needed_height().unwrap_or(0.0).max(least).ceil()))
        .ok()
}
