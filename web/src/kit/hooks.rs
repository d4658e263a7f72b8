//! Hooks for events of the window, media queries, sizes, reading time and the keyboard focus.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo_timers::callback::Timeout;
use gloo_utils::{document, window};
use js_sys::Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{
    Element, Event, HtmlElement, IntersectionObserver, IntersectionObserverEntry, ResizeObserver,
    ScrollIntoViewOptions, ScrollLogicalPosition,
};
use yew::prelude::*;

/// Matches if the person prefers reduced motion.
pub(crate) const REDUCED_MOTION: &str = "(prefers-reduced-motion: reduce)";
/// Matches if the window has room for three columns, as in `shell.css`.
pub(crate) const WIDE: &str = "(width >= 64rem) and (height >= 28rem)";

/// Handles an event of the window while the component is mounted. The handler may prevent the
/// default.
#[hook]
pub(crate) fn use_window_event<F>(kind: &'static str, then: F)
where
    F: Fn(&Event) + 'static,
{
    let then = Rc::new(then);
    let latest = use_mut_ref(|| then.clone());
    *latest.borrow_mut() = then;
    use_effect_with(kind, move |kind| {
        let options = EventListenerOptions { phase: EventListenerPhase::Bubble, passive: false };
        let listener = EventListener::new_with_options(&window(), *kind, options, move |event| {
            // Cloned, because the handler may render the component again, which replaces it.
            let then = latest.borrow().clone();
            then(event);
        });
        move || drop(listener)
    });
}

/// Whether a media query holds now.
pub(crate) fn media_matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Whether it holds, as of the last change that the browser has reported.
#[hook]
pub(crate) fn use_media(query: &'static str) -> bool {
    let holds = use_state_eq(|| media_matches(query));
    let set = holds.setter();
    // Renewed with each result, because a list that has missed a change also misses its reversal.
    use_effect_with((query, *holds), move |_| {
        // The window may have changed again since this was rendered.
        set.set(media_matches(query));
        let update = move |_: &Event| set.set(media_matches(query));
        let list = window().match_media(query).ok().flatten();
        let change = list.map(|list| EventListener::new(&list, "change", update.clone()));
        // See web/assets/font-size.js.
        let font = EventListener::new(&window(), "fontsizechange", update);
        move || drop((change, font))
    });
    *holds
}

/// The size of an element, in pixels; zero until it is on the page.
#[hook]
pub(crate) fn use_size(node: &NodeRef) -> (f64, f64) {
    use_size_beside(node, false)
}

/// The size of an element that shares its room with a neighbour, in pixels. When the neighbour
/// comes or goes, the element is measured at once, so that it is not first drawn for its old size.
#[hook]
pub(crate) fn use_size_beside(node: &NodeRef, has_neighbour: bool) -> (f64, f64) {
    let size = use_mut_ref(|| (0.0, 0.0));
    let render = use_force_update();
    use_memo(has_neighbour, |_| {
        if let Some(element) = node.cast() {
            size.replace(client_size(&element));
        }
    });
    let current = *size.borrow();
    // A new observer always reports, and so corrects a measurement of a half-rendered page.
    use_effect_with((node.clone(), has_neighbour), move |(node, _)| {
        let element = node.cast::<HtmlElement>();
        let measured = element.clone();
        let listener = Closure::<dyn FnMut()>::new(move || {
            if let Some(now) = measured.as_ref().map(client_size)
                && size.replace(now) != now
            {
                render.force_update();
            }
        });
        let observer = ResizeObserver::new(listener.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, &element) {
            observer.observe(element);
        }
        // A browser reports no sizes in an iframe that is out of view, but may print it.
        if find(".is-embed").is_some() {
            let _ = listener.as_ref().unchecked_ref::<js_sys::Function>().call0(&window());
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(listener);
        }
    });
    current
}

fn client_size(element: &HtmlElement) -> (f64, f64) {
    (element.client_width().into(), element.client_height().into())
}

/// Whether an element is in view, or else the whole page, wherever the pages around it are scrolled to.
#[hook]
pub(crate) fn use_intersection(node: Option<NodeRef>) -> bool {
    let seen = use_state_eq(|| node.is_none());
    let set = seen.setter();
    use_effect_with((), move |()| {
        let listener = Closure::<dyn FnMut(Array)>::new(move |entries: Array| {
            let last = entries.pop().dyn_into::<IntersectionObserverEntry>();
            set.set(last.is_ok_and(|entry| entry.is_intersecting()));
        });
        let observer = IntersectionObserver::new(listener.as_ref().unchecked_ref()).ok();
        let element = node.map_or_else(|| document().document_element(), |it| it.cast());
        if let (Some(observer), Some(element)) = (&observer, element) {
            observer.observe(&element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(listener);
        }
    });
    *seen
}

/// How long a new line of text stays, in milliseconds. The last three captions are shown, so each can
/// be read for three times as long.
const STAYS: u32 = 700;

/// Lines of text that change faster than anybody reads: while they do, the next ones wait until
/// those that are shown can have been read. Still frames stay long enough by themselves.
#[hook]
pub(crate) fn use_readable<T: Clone + PartialEq + 'static>(
    lines: Vec<T>,
    is_moving: bool,
) -> Vec<T> {
    let is_still = use_media(REDUCED_MOTION);
    let shown = use_mut_ref(|| lines.clone());
    let is_read = use_mut_ref(|| true);
    let timer = use_mut_ref(|| None::<Timeout>);
    let again = use_force_update();
    let mut shown = shown.borrow_mut();
    if *shown != lines && (*is_read.borrow() || !is_moving || is_still) {
        let new = lines.iter().filter(|line| !shown.contains(line)).count() as u32;
        *shown = lines;
        is_read.replace(false);
        timer.replace(Some(Timeout::new(new * STAYS, move || {
            is_read.replace(true);
            again.force_update();
        })));
    }
    shown.clone()
}

/// The first element that matches a selector.
pub(crate) fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// Moves the keyboard focus to the first element that matches a selector. False if there is none.
pub(crate) fn focus_first(selector: &str) -> bool {
    find(selector).is_some_and(|it| it.unchecked_into::<HtmlElement>().focus().is_ok())
}

/// Scrolls the first element that matches a selector into view, by as little as possible.
pub(crate) fn reveal(selector: &str) {
    if let Some(element) = find(selector) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}
