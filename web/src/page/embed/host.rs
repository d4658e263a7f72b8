//! What an embed does for the page around it: it follows commands, asks for a height and prints.

use std::cell::RefCell;

use dynamo_session::address::options;
use dynamo_session::course::study::Reader;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Select, Transport};
use dynamo_session::store::{HostCall, Message};
use dynamo_sim::history::link::Link;
use gloo_utils::{document, window};
use wasm_bindgen::prelude::*;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::kit::hooks::{find, use_size, use_window_event};
use crate::kit::scheduler;
use crate::page::clicker;
use crate::platform::frame::{field, number, tell, text_option, use_messages};
use crate::platform::theme::Theme;
use crate::state::store::Dispatch;

/// The ring asks for no more than this, in pixels, and its caption for the second.
const HIGHEST_RING: i32 = 520;
const CAPTION: i32 = 44;
/// What a text below the stage asks for, in pixels.
const TEXT: i32 = 240;
/// A lesson in a deck fits its slides to this height, so that the deck does not move.
const SLIDE: i32 = 560;

/// Follows `dynamo.set` and the slide events of reveal.js.
#[hook]
pub(crate) fn use_commands(dispatch: &Dispatch, theme: &UseStateHandle<Theme>) {
    let (dispatch, theme) = (dispatch.clone(), theme.clone());
    let mode = use_mut_ref(|| text_option("mode").as_deref().and_then(Topic::named));
    use_messages(move |message| match field(&message, "subject").as_string().as_deref() {
        Some("dynamo.set") => set(&dispatch, &theme, &mode, &message),
        _ if message == "slide:start" && !clicker::is_on() => set_playing(&dispatch, true),
        _ if message == "slide:stop" => set_playing(&dispatch, false),
        _ => {}
    });
}

/// Does what the page around this one asks for: `{ play, t, step, mode, view, theme }`, each of which may
/// be missing. `mode` is the one that it has asked for last.
fn set(
    dispatch: &Dispatch,
    theme: &UseStateHandle<Theme>,
    mode: &RefCell<Option<Topic>>,
    asked: &JsValue,
) {
    dispatch.send(Message::Finish);
    let follow = |name: &str, expected: &str, apply: &dyn Fn(JsValue) -> Option<()>| {
        let value = field(asked, name);
        if !value.is_undefined() && !value.is_null() && apply(value).is_none() {
            let warning = format!("dynamo.set: `{name}` was ignored. Expected {expected}.");
            web_sys::console::warn_1(&warning.into());
        }
    };
    follow("theme", "\"light\", \"dark\" or \"system\"", &|name| {
        Theme::named(&name.as_string()?).map(|named| theme.set(named))
    });
    follow("step", "a whole number", &|_| {
        let index = number(asked, "step")?.saturating_sub(1);
        dispatch.dispatch_now(Action::Read(Reader::Turns(index)));
        Some(())
    });
    follow("t", "a time such as \"2s\", or \"end\" outside a lesson", &|time| {
        if time.as_string()?.eq_ignore_ascii_case("end") {
            return options::end(&dispatch.session()).map(|seek| dispatch.dispatch_now(seek));
        }
        // As in the address.
        let script = dispatch.session().document.run.get().script().clone();
        let link = Link::of(script, &format!("t={}", time.as_string()?)).ok()?;
        link.bookmark.map(|bookmark| dispatch.dispatch_now(Transport::Seek(bookmark.moment)))
    });
    follow("mode", "a name such as \"keys\"", &|name| {
        let name = name.as_string()?;
        // The view of Traffic or Merkle ends with its mode, but outlasts one if `view` has chosen it.
        match Topic::named(&name).map(|topic| (mode.replace(Some(topic)), topic)) {
            Some((Some(Topic::Traffic | Topic::Merkle), topic)) => {
                dispatch.dispatch_now(Select::Topic(topic))
            }
            _ => dispatch.dispatch_now(options::mode(&name)),
        }
        Some(())
    });
    follow("view", "a name such as \"replicas\"", &|name| {
        name.as_string().map(|name| dispatch.dispatch_now(options::view(&name)))
    });
    follow("play", "true or false", &|play| play.as_bool().map(|play| set_playing(dispatch, play)));
}

fn set_playing(dispatch: &Dispatch, play: bool) {
    if play != dispatch.session().player.is_playing() {
        dispatch.dispatch_now(Transport::Toggle);
    }
}

/// The page around hears how high the frame should be: now, and whenever its size or `parts` change.
#[hook]
pub(crate) fn use_height(node: &NodeRef, parts: (bool, Option<usize>)) {
    let size = use_size(node);
    use_effect_with((size, parts, node.clone()), |(.., node)| {
        if let Some(embed) = node.cast::<HtmlElement>() {
            tell(&[
                ("subject", "lti.frameResize".into()),
                // The `frames.js` of release 0.1.0 goes by this.
                ("type", "dynamo-playground-height".into()),
                ("height", wanted_height(&embed).into()),
                // Every release sends this message, so `embed.js` can tell the older ones by it.
                ("queue", true.into()),
                ("link", true.into()),
            ]);
        }
    });
}

/// The bars as they are, the ring as high as it is wide, and room for a text below it.
fn wanted_height(embed: &HtmlElement) -> i32 {
    if clicker::is_on() && find(".slide, .lesson").is_some() {
        return SLIDE;
    }
    let Some(stage) = find("[data-region=stage]") else { return embed.scroll_height() };
    if let Some(text) = find(":is([data-region=stage], [data-stage=figure]) .lesson-body") {
        return embed.scroll_height() + text.scroll_height() - text.client_height();
    }
    let below = find("[data-region=panel]").filter(|text| {
        text.get_bounding_client_rect().right() > stage.get_bounding_client_rect().left() + 1.0
    });
    let text = below.map_or(0, |text| TEXT - text.client_height());
    let around = embed.scroll_height() - stage.client_height() + text;
    around + stage.client_width().min(HIGHEST_RING) + CAPTION
}

/// A run that nobody has started is printed at the moment that it is about. Returns whether that
/// moment is shown.
#[hook]
pub(crate) fn use_printing(dispatch: &Dispatch, is_unplayed: bool) -> bool {
    use_window_event("beforeprint", {
        let dispatch = dispatch.clone();
        move |_| {
            if is_unplayed {
                dispatch.send(HostCall::BeginPrinting);
                // The browser prints before any task or microtask runs.
                scheduler::flush();
            }
        }
    });
    use_window_event("afterprint", {
        let dispatch = dispatch.clone();
        move |_| _ = dispatch.send(HostCall::EndPrinting)
    });
    dispatch.is_printing()
}

/// Gives the keyboard back to the page around this one.
pub(crate) fn let_go() {
    let focused = document().active_element().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if let Some(element) = focused {
        // An element that cannot let go keeps the keyboard.
        let _ = element.blur();
    }
    if let Some(parent) = window().parent().ok().flatten() {
        let _ = parent.focus();
    }
}
