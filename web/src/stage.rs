//! The stage: the ring, drawn from a view.
//!
//! `dynamo-scene` decides what is drawn where. Here its shapes become SVG elements
//! (`stage/layers.rs`), and pointer and keyboard events become selections and commands
//! (`stage/pointer.rs`, `stage/hand.rs`).

pub mod captions;
mod hand;
mod layers;
mod magnifier;
pub mod notes;
pub mod pair;
mod pointer;
pub mod replay;
pub mod still;
pub mod summary;

use std::rc::Rc;

use dynamo_scene::compare::{self, Aspect};
use dynamo_scene::layout::Size;
use dynamo_scene::{Pick, Touch};
use dynamo_session::commands::presets::Preset;
use dynamo_session::selection::Mode;
use dynamo_session::session::{Action, Select};
use dynamo_session::shown::sight::Frame;
use dynamo_session::trace::hold;
use dynamo_sim::{Command, View};
use dynamo_words as say;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlDialogElement};

use crate::kit::hooks::{find, use_size};
use crate::kit::prelude::*;
use crate::kit::shapes::element;
use crate::platform::{presentation, shortcuts};
use crate::state::store::use_dispatch;
pub use dynamo_session::shown::sight::Sight;
use hand::{hand_bar, use_hand};
use layers::Layers;
use magnifier::{node_list, use_magnifier};
use pointer::{Button, Press, item_at, place_in};

/// A larger stage is magnified, so that it can be read from a distance.
const LARGEST: (f64, f64) = (900.0, 700.0);
const LARGEST_PRESENTED: (f64, f64) = (640.0, 480.0);
/// Larger text leaves the scene at least this size.
const SMALLEST: (f64, f64) = (300.0, 260.0);
/// The font size for which the scene is designed, in pixels.
const FONT: f64 = 16.0;
/// In a wider presentation the text grows with the screen, even if the ring has only a part of it.
const SCREEN: f64 = 800.0;

/// The props of [`Stage`].
#[derive(Clone, Properties)]
pub struct StageProps {
    /// What is drawn.
    pub sight: Sight,
    /// What differs from the second run.
    #[prop_or_default]
    pub differences: Rc<[Aspect]>,
    /// Whether nodes have a button that crashes or restarts them.
    #[prop_or_default]
    pub has_power: bool,
    /// The name of the run, if two runs are compared.
    #[prop_or_default]
    pub name: Option<String>,
    /// Whether the selection only shows where something has happened: its ranges stay as they are.
    #[prop_or_default]
    pub is_event: bool,
    /// Whether a press marks nodes and clients to cut off.
    pub cutting: bool,
    /// Whether a line across the ring cuts the network at once. In a frame, the same gesture may be
    /// meant to scroll the parent page.
    #[prop_or(true)]
    pub is_drawn_on: bool,
    /// Called when marking begins or ends.
    pub on_cutting: Callback<bool>,
    /// Called with a new selection.
    pub on_pick: Callback<Pick>,
    /// Called with a command.
    pub on_command: Callback<Command>,
}

impl PartialEq for StageProps {
    fn eq(&self, other: &Self) -> bool {
        self.sight == other.sight
            && self.cutting == other.cutting
            && self.is_drawn_on == other.is_drawn_on
            && self.is_event == other.is_event
            && self.name == other.name
            && self.differences == other.differences
            && self.has_power == other.has_power
    }
}

/// The ring and everything on it.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    let StageProps { sight, differences, name, cutting, on_cutting, on_pick, on_command, .. } =
        props;
    let (field, press) = (use_node_ref(), use_mut_ref(|| None::<Press>));
    let measured = use_size(&field);
    let magnifier = use_magnifier(sight, &field, measured);
    let sight = &Sight { magnifier, has_links: true, ..sight.clone() };
    let size = sight.layout(*use_memo(measured, |it| size(*it)));
    let is_listing = use_state_eq(|| false);
    let frame = Frame { size, has_power: props.has_power };
    let hand = use_hand(*cutting, size, on_cutting.clone(), on_command.clone());
    let dispatch = use_dispatch();
    let is_drawn_on = props.is_drawn_on || hand.is_out;
    let act = {
        let (on_pick, on_command) = (on_pick.clone(), on_command.clone());
        let (hand, view) = (hand.clone(), sight.view.clone());
        let is_listing = is_listing.setter();
        let followed = sight.focus.clone().filter(|_| sight.mode == Mode::Key);
        move |touched: Option<Touch>, button: Option<Button>| {
            if hand.is_out && hand.mark(&view, touched.as_ref()) {
                return;
            }
            match touched {
                _ if button == Some(Button::Scale) => {
                    dispatch.dispatch(Select::ToScale(!dispatch.session().selection.is_to_scale))
                }
                _ if button == Some(Button::MoreNodes) => is_listing.set(true),
                _ if button == Some(Button::OneToken) => {
                    dispatch.dispatch(Action::in_turn(Preset::Tokens(1)))
                }
                Some(Touch::Pick(Pick::Node(node))) if button == Some(Button::Power) => {
                    let is_up = view.nodes.get(&node).is_some_and(|it| it.is_up());
                    on_command.emit(if is_up {
                        Command::Crash(node)
                    } else {
                        Command::Restart(node)
                    });
                }
                Some(Touch::Pick(Pick::Message(id))) if button.is_some() => {
                    let command = match button {
                        Some(Button::Release) => hold::release(&view, id),
                        _ => hold::overtaking_get(&view, id).map(|(_, get)| get),
                    };
                    command.into_iter().for_each(|it| on_command.emit(it));
                }
                Some(Touch::Pick(Pick::Key(key))) if followed.as_ref() != Some(&key) => {
                    dispatch.dispatch(Select::Focus(key))
                }
                Some(Touch::Pick(pick)) => on_pick.emit(pick),
                Some(Touch::Heal) => on_command.emit(Command::Heal),
                None if dispatch.session().selection.pick.is_some() => {
                    dispatch.dispatch(Select::Pick(None))
                }
                None => {}
            }
        }
    };
    let list = is_listing.then(|| {
        let (act, is_listing) = (act.clone(), is_listing.setter());
        let on_press = Callback::from(move |(node, button)| {
            // Closed by the browser, it returns the keyboard focus to its link.
            if let Some(dialog) = find("#other-nodes") {
                dialog.unchecked_into::<HtmlDialogElement>().close();
            }
            act(Some(Touch::Pick(Pick::Node(node))), button);
        });
        let on_close = Callback::from(move |()| is_listing.set(false));
        node_list(sight, size, props.has_power && !hand.is_out, on_press, on_close)
    });
    let touched = {
        let sight = sight.clone();
        move |id: &str| sight.touch(frame, id)
    };

    let onpointerdown = {
        let (press, field, sight) = (press.clone(), field.clone(), sight.clone());
        Callback::from(move |event: PointerEvent| {
            if event.is_primary() && event.button() == 0 {
                *press.borrow_mut() = Press::begin(&event, field.cast::<Element>(), &sight, frame);
            }
        })
    };
    let onpointermove = {
        let (press, field, hand) = (press.clone(), field.clone(), hand.clone());
        Callback::from(move |event: PointerEvent| {
            let mut press = press.borrow_mut();
            let (Some(press), Some(field)) = (press.as_mut(), field.cast::<Element>()) else {
                return;
            };
            press.has_moved |= event.buttons() != 0 && press.is_drag(&event);
            if is_drawn_on && press.has_moved && (press.is_free || hand.is_out) {
                // Receives moves outside the stage, too. Without the capture a line ends at the
                // edge.
                let _ = field.set_pointer_capture(event.pointer_id());
                press.draw_to(place_in(&field, size, &event));
                hand.stroke.set(press.line.clone());
            }
        })
    };
    let onpointerup = {
        let (press, hand, act) = (press.clone(), hand.clone(), act.clone());
        let sight = sight.clone();
        Callback::from(move |_: PointerEvent| {
            let Some(press) = press.borrow_mut().take() else { return };
            if !press.line.is_empty() {
                hand.finish(&sight, &press.line);
            } else if !press.has_moved {
                act(press.touch.clone(), press.button);
            }
        })
    };
    let onpointercancel = {
        let (press, hand) = (press.clone(), hand.clone());
        Callback::from(move |_: PointerEvent| {
            *press.borrow_mut() = None;
            hand.rest();
        })
    };
    let onclick = {
        let (act, touched) = (act.clone(), touched.clone());
        Callback::from(move |event: MouseEvent| {
            // Pointer clicks were handled when the pointer went up. This click comes from a screen
            // reader or a script.
            if event.detail() == 0 {
                item_at(&event).iter().for_each(|id| act(touched(id), Button::of(id)));
            }
        })
    };
    let onkeydown = {
        let (press, hand, sight) = (press.clone(), hand.clone(), sight.clone());
        Callback::from(move |event: KeyboardEvent| {
            if event.ctrl_key() || event.meta_key() || event.alt_key() {
                return;
            }
            let item = item_at(&event);
            match shortcuts::key(&event).as_str() {
                " " if presentation::is_on() => {}
                "Enter" | " " => item.iter().for_each(|id| {
                    event.prevent_default();
                    act(touched(id), Button::of(id));
                }),
                "x" => item.iter().for_each(|id| {
                    hand.mark(&sight.view, touched(id).as_ref());
                }),
                "c" if hand.is_out => hand.cut_marked(&sight.view),
                "Escape" if press.borrow_mut().take().is_some() => hand.rest(),
                "Escape" if hand.is_out => {
                    event.prevent_default();
                    hand.put_away();
                }
                _ => {}
            }
        })
    };

    let marks = if differences.is_empty() || sight.mode != Mode::Key {
        Vec::new()
    } else {
        compare::marks_at(&sight.view, size, differences)
    };
    let drawn = sight.drawn();
    let is_drawn = !hand.stroke.is_empty() || hand.is_out;
    html! {
        <div class="stage-frame">
        if hand.is_out { { hand_bar(&sight.view, &hand) } }
        <div
            ref={field}
            class={classes!("stage-field", is_drawn.then_some("cutting"), (!is_drawn_on).then_some("is-quiet"), props.is_event.then_some("is-event"))}
            role="group"
            // Can have the keyboard focus, so that Escape works while a line is drawn.
            tabindex="-1"
            aria-label={label(&drawn, name.as_deref())}
            data-nodes={drawn.nodes.len().to_string()}
            {onpointerdown} {onpointermove} {onpointerup} {onpointercancel} {onclick} {onkeydown}
        >
            <Layers sight={sight.clone()} {frame} />
            <svg class="stage is-over" viewBox={size.view_box()} aria-hidden="true">
                <g key="twins" class="twins-differ">{ for marks.iter().map(element) }</g>
                { hand.preview(&drawn) }
            </svg>
        </div>
        { list.unwrap_or_default() }
        </div>
    }
}

/// The size of the scene for an element of some size, which is zero until it is measured.
fn size((width, height): (f64, f64)) -> Size {
    if width < 1.0 || height < 1.0 {
        return Size::default();
    }
    let root = gloo_utils::document_element();
    let style = gloo_utils::window().get_computed_style(&root).ok().flatten();
    let font = style.and_then(|it| it.get_property_value("font-size").ok());
    let text = font.map_or(1.0, |it| js_sys::parse_float(&it) / FONT);
    let (largest, text) = match presentation::is_on() {
        true if find(".views.is-staged, .views.is-chosen").is_some() => {
            (LARGEST_PRESENTED, text.max(f64::from(root.client_width()) / SCREEN))
        }
        true => (LARGEST_PRESENTED, text),
        false => (LARGEST, text),
    };
    let fitting = |scene: (f64, f64)| (width / scene.0).min(height / scene.1);
    let zoom = fitting(largest).max(text.min(fitting(SMALLEST))).max(1.0);
    Size::new(width / zoom, height / zoom)
}

/// The whole stage in a sentence, for screen readers.
fn label(view: &View, name: Option<&str>) -> String {
    let up = view.nodes.values().filter(|node| node.is_up()).count();
    let all = view.nodes.len();
    let cut = if view.links.cuts.is_empty() { "" } else { say::stage::IS_CUT };
    let name = name.map(say::stage::of_run).unwrap_or_default();
    say::stage::ring(name, up, all, cut)
}
