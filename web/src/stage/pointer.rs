//! Pointers on the stage: what they press, where, and when a press becomes a line.

use dynamo_analysis::overview::Mode;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::{Point, Touch};
use dynamo_scene::stage::{
    self, CONFLICT, GET_THROUGH, MORE_NODES, ONE_TOKEN, POWER, RELEASE, SCALE, in_crowd,
};
use dynamo_session::shown::ring_data::{Frame, RingData};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent, PointerEvent};

/// In a crowd of messages, a press selects the nearest one within this distance; in units of the
/// scene.
const REACH: f64 = 14.0;
/// A pointer that has moved less than this has clicked; in pixels of the page.
const CLICK: f64 = 8.0;

/// The points of a line are at least this far apart; in units of the scene.
const STEP: f64 = 5.0;

/// A button on the ring that acts on what it belongs to, instead of selecting it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Button {
    /// Crashes or restarts a node.
    Power,
    /// Releases a held message.
    Release,
    /// Reads through the receiver of a held write.
    GetThrough,
    /// Switches between the magnified ring and the true one.
    Scale,
    /// Lists the nodes that are dots.
    MoreNodes,
    /// Gives each node one token.
    OneToken,
    /// The label of a conflict, which stands for Merge.
    Conflict,
}

impl Button {
    /// The button that an item is.
    pub(crate) fn of(id: &str) -> Option<Button> {
        let all = [
            (POWER, Button::Power),
            (RELEASE, Button::Release),
            (GET_THROUGH, Button::GetThrough),
            (SCALE, Button::Scale),
            (MORE_NODES, Button::MoreNodes),
            (ONE_TOKEN, Button::OneToken),
            (CONFLICT, Button::Conflict),
        ];
        all.into_iter().find(|(prefix, _)| id.starts_with(prefix)).map(|(_, button)| button)
    }
}

/// A pointer that is down.
#[derive(Clone, Debug)]
pub(crate) struct Press {
    pointer: i32,
    x: f64,
    y: f64,
    /// Where it went down, in the scene.
    pub place: Point,
    /// What a click does. It is known from the start, because the item under the pointer may move
    /// on.
    pub touch: Option<Touch>,
    /// The button that it is on.
    pub button: Option<Button>,
    /// Whether it has moved too far for a click.
    pub has_moved: bool,
    /// Whether it began on empty space, so that it may draw a partition.
    pub is_free: bool,
    /// The line that it has drawn, in the scene; empty for a click.
    pub line: Vec<Point>,
}

impl Press {
    /// A press begins.
    pub(crate) fn begin(
        event: &PointerEvent,
        field: Option<Element>,
        sight: &RingData,
        frame: Frame,
    ) -> Option<Press> {
        let (place, item) = (place_in(&field?, frame.size, event), item_at(event));
        let touch = match &item {
            Some(item) => sight.touch(frame, item),
            None if sight.mode != Mode::Key => None,
            None => in_crowd(&sight.drawn(), frame.size, place, REACH).map(Touch::Pick),
        };
        Some(Press {
            pointer: event.pointer_id(),
            x: f64::from(event.client_x()),
            y: f64::from(event.client_y()),
            place,
            touch,
            button: item.as_deref().and_then(Button::of),
            has_moved: false,
            // The outer target of a power button looks like empty space.
            is_free: item.is_none_or(|id| id.ends_with(stage::REACH_SUFFIX)),
            line: Vec::new(),
        })
    }

    /// Draws the line on to a place.
    pub(crate) fn draw_to(&mut self, place: Point) {
        if self.line.is_empty() {
            self.line.push(self.place);
        }
        if self.line.last().is_none_or(|last| last.distance(place) >= STEP) {
            self.line.push(place);
        }
    }

    /// Whether the same pointer has moved too far for a click.
    pub(crate) fn is_drag(&self, event: &PointerEvent) -> bool {
        let (dx, dy) = (f64::from(event.client_x()) - self.x, f64::from(event.client_y()) - self.y);
        event.pointer_id() == self.pointer && dx * dx + dy * dy > CLICK * CLICK
    }
}

/// The place of a pointer in a scene that fills its element.
pub(crate) fn place_in(field: &Element, size: Size, event: &MouseEvent) -> Point {
    let area = field.get_bounding_client_rect();
    let scale = size.width / area.width().max(1.0);
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    Point::new((x - area.left()) * scale, (y - area.top()) * scale)
}

/// The id of the item under an event, if the item reacts to a press.
pub(crate) fn item_at(event: &Event) -> Option<String> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    target.closest("[data-id]").ok().flatten()?.get_attribute("data-id")
}
