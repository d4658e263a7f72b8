//! The button at the lower edge of a text that goes on below. No other button scrolls the text.

use gloo_utils::window;
use js_sys::{Array, Function, Reflect};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, IntersectionObserver};
use yew::prelude::*;

use crate::kit::hooks::find;
use crate::kit::icons::Icon;
use crate::kit::pane::{hidden_below, page_down_to};
use crate::platform::frame::{field, object};

/// With no more than this below the edge, every letter is still visible; in pixels.
const SLACK: f64 = 3.0;

/// The props of [`MoreBelow`].
#[derive(PartialEq, Properties)]
pub(crate) struct MoreBelowProps {
    /// Selects the last part that has to be read. Views or links may follow it.
    pub last_selector: &'static str,
    /// Tells this text from the previous one, whose elements it may have replaced.
    #[prop_or_default]
    pub text_key: AttrValue,
}

/// It belongs in the footer of the text's pane, and is there only while the text is cut off.
#[component]
pub(crate) fn MoreBelow(MoreBelowProps { last_selector, text_key }: &MoreBelowProps) -> Html {
    let last_selector = *last_selector;
    let is_cut_off = use_state_eq(|| false);
    let set_cut_off = is_cut_off.setter();
    // An observer compares only whole frames, and the button and the text may change in the same one.
    // So each coming or going of the button starts new observers, which measure once more.
    use_effect_with((last_selector, text_key.clone(), *is_cut_off), move |_| {
        let measure = Closure::<dyn FnMut()>::new(move || {
            set_cut_off.set(needs_scrolling(last_selector));
        });
        // The button appears when the end passes the edge. It takes room from the text, so it can go
        // again as soon as the end is no further below the edge than the button is high.
        let observers = [SLACK, SLACK + strip_height()].map(|margin| {
            find(last_selector).and_then(|part| watch_lower_edge(&part, margin, &measure))
        });
        move || {
            observers.iter().flatten().for_each(IntersectionObserver::disconnect);
            drop(measure);
        }
    });
    let set_cut_off = is_cut_off.setter();
    let onclick = move |_| {
        find(last_selector).inspect(page_down_to);
        set_cut_off.set(needs_scrolling(last_selector));
    };
    html! {
        if *is_cut_off {
            <button type="button" class="more-below" aria-label="More below" {onclick}><span>{ "More" }{ Icon::Down.html() }</span></button>
        }
    }
}

/// Whether the selected part would be cut off even without the button, which takes room from it.
fn needs_scrolling(selector: &str) -> bool {
    let taken = if find(".more-below").is_some() { strip_height() } else { 0.0 };
    find(selector).is_some_and(|part| hidden_below(&part) > SLACK + taken)
}

/// The room that the button takes, in pixels. `pane.css` gives it 1.75rem.
fn strip_height() -> f64 {
    let style = window().get_computed_style(&gloo_utils::document_element()).ok().flatten();
    let font_size = style.and_then(|style| style.get_property_value("font-size").ok());
    1.75 * font_size.map_or(16.0, |size| js_sys::parse_float(&size))
}

/// Calls back at once, and whenever the end of `part` crosses a line so many pixels below its pane,
/// be it by scrolling, a turn of the device or a text that grows.
fn watch_lower_edge(
    part: &Element,
    below: f64,
    then: &Closure<dyn FnMut()>,
) -> Option<IntersectionObserver> {
    let body = part.closest(".pane-body").ok()??;
    // The margins are top, sides and bottom. With the first two out of reach, the part is fully
    // visible exactly when its end is above that line.
    let margin = format!("100000px 1000px {below}px");
    let options =
        object(&[("root", body.into()), ("rootMargin", margin.into()), ("threshold", 1.into())]);
    // The constructor of `web-sys` takes options only with a feature that nothing else needs.
    let class: Function = field(&window(), "IntersectionObserver").unchecked_into();
    let observer = Reflect::construct(&class, &Array::of2(then.as_ref(), &options)).ok()?;
    let observer: IntersectionObserver = observer.unchecked_into();
    observer.observe(part);
    Some(observer)
}
