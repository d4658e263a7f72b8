//! Turns pointer and keyboard events on the stage into presses and lines.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_scene::shape::Touch;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Select};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::Command;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::hand::Hand;
use super::intent::Intent;
use super::magnifier::node_list;
use super::pointer::{Button, Press, item_at, place_in};
use crate::kit::dialog;
use crate::kit::hooks::find;
use crate::platform::{presentation, shortcuts};
use crate::state::store::Dispatch;

/// The stage as it was last drawn, and the receivers of what is done on it.
#[derive(Clone)]
pub(crate) struct Gestures {
    pub sight: RingData,
    pub frame: Frame,
    pub hand: Hand,
    /// Whether data centres are drawn in place of the ring.
    pub has_boxes: bool,
    /// Whether a drag draws a line.
    pub is_drawn_on: bool,
    /// The element that the scene fills.
    pub field: NodeRef,
    /// The pointer that is down. It outlasts the frames that are drawn meanwhile.
    pub press: Rc<RefCell<Option<Press>>>,
    pub dispatch: Dispatch,
    pub on_pick: Callback<Pick>,
    pub on_command: Callback<Command>,
}

/// The button Merge. Free play, an exercise and a figure each decide whether to offer it, and the
/// label of a conflict follows them.
pub(crate) fn merge_button() -> Option<HtmlElement> {
    find("#merge-open").map(JsCast::unchecked_into)
}

impl Gestures {
    /// A callback that passes its event to one of the methods below.
    pub(crate) fn on<E: 'static>(self: &Rc<Self>, handle: fn(&Gestures, E)) -> Callback<E> {
        let gestures = self.clone();
        Callback::from(move |event| handle(&gestures, event))
    }

    pub(crate) fn pointer_down(&self, event: PointerEvent) {
        if event.is_primary() && event.button() == 0 {
            self.press.replace(Press::begin(&event, self.field.cast(), &self.sight, self.frame));
        }
    }

    pub(crate) fn pointer_move(&self, event: PointerEvent) {
        let mut press = self.press.borrow_mut();
        let Some(press) = press.as_mut() else { return };
        let Some(field) = self.field.cast::<Element>() else { return };
        press.has_moved |= event.buttons() != 0 && press.is_drag(&event);
        if self.is_drawn_on && press.has_moved && (press.is_free || self.hand.is_out) {
            // Receives moves outside the stage, too. Without the capture a line ends at the edge.
            let _ = field.set_pointer_capture(event.pointer_id());
            press.draw_to(place_in(&field, self.frame.size, &event));
            self.hand.stroke.set(press.line.clone());
        }
    }

    pub(crate) fn pointer_up(&self, _: PointerEvent) {
        let Some(press) = self.press.take() else { return };
        if !press.line.is_empty() {
            self.hand.finish(&self.sight, &press.line);
        } else if !press.has_moved {
            self.act(press.touch, press.button);
        }
    }

    pub(crate) fn pointer_cancel(&self, _: PointerEvent) {
        self.press.take();
        self.hand.rest();
    }

    pub(crate) fn click(&self, event: MouseEvent) {
        // Pointer clicks were handled when the pointer went up. This click comes from a screen reader
        // or a script.
        if event.detail() == 0
            && let Some(id) = item_at(&event)
        {
            self.press_item(&id);
        }
    }

    pub(crate) fn key_down(&self, event: KeyboardEvent) {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let Gestures { sight, frame, hand, .. } = self;
        match (shortcuts::key(&event).as_str(), item_at(&event)) {
            // Some clickers send Space.
            (" ", _) if presentation::is_on() => {}
            ("Enter" | " ", Some(id)) => {
                event.prevent_default();
                self.press_item(&id);
            }
            ("x", Some(id)) => {
                hand.mark(&sight.view, sight.touch(*frame, &id).as_ref());
            }
            ("c", _) if hand.is_out => hand.cut_marked(&sight.view),
            ("Escape", _) => self.escape(&event),
            _ => {}
        }
    }

    /// Abandons the line that is being drawn, or else ends the marking.
    fn escape(&self, event: &KeyboardEvent) {
        if self.press.take().is_some() {
            event.prevent_default();
            self.hand.rest();
        } else if self.hand.is_out {
            event.prevent_default();
            self.hand.put_away();
        }
    }

    fn press_node(&self, node: NodeId, button: Option<Button>) {
        self.act(Some(Touch::Pick(Pick::Node(node))), button);
    }

    /// Opens the dialog with the nodes that are only dots on a magnified ring.
    fn list_nodes(&self) {
        let on_press = Rc::new(self.clone()).on(|gestures, (node, button)| {
            // Closed by the browser, it returns the keyboard focus to its link.
            dialog::close("other-nodes");
            gestures.dispatch.close_dialog();
            gestures.press_node(node, button);
        });
        let has_power = self.frame.has_power && !self.hand.is_out;
        let list = node_list(&self.sight, self.frame.size, has_power, on_press);
        self.dispatch.open_other_nodes(list);
    }

    fn press_item(&self, id: &str) {
        self.act(self.sight.touch(self.frame, id), Button::of(id));
    }

    fn act(&self, touch: Option<Touch>, button: Option<Button>) {
        // While the user marks a side of a partition, that is all that a node or a client is for.
        if self.hand.is_out && self.hand.mark(&self.sight.view, touch.as_ref()) {
            return;
        }
        let Some(intent) = Intent::of(&self.sight, touch, button) else { return };
        let dispatch = &self.dispatch;
        let selection = dispatch.session().selection.clone();
        match intent {
            Intent::Select(pick) => self.on_pick.emit(pick),
            Intent::Deselect if selection.pick.is_some() => dispatch.dispatch(Select::Pick(None)),
            Intent::Deselect => {}
            Intent::Focus(key) => dispatch.dispatch(Select::Focus(key)),
            Intent::Give(command) => self.on_command.emit(command),
            Intent::ToggleScale => dispatch.dispatch(Select::ToScale(!selection.is_to_scale)),
            Intent::ListNodes => self.list_nodes(),
            Intent::OneToken => dispatch.dispatch(Action::in_turn(Preset::Tokens(1))),
            Intent::Merge => {
                if let Some(button) = merge_button() {
                    button.click();
                }
            }
        }
    }
}
