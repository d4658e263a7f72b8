//! The stage: the ring, drawn from a view.
//!
//! `dynamo-scene` decides what is drawn where. Here its shapes become SVG elements
//! (`stage/layers.rs`), and pointer and keyboard events become selections and commands
//! (`stage/gestures.rs`, `stage/intent.rs`).

pub(crate) mod captions;
mod gestures;
mod hand;
pub(crate) mod intent;
mod layers;
mod magnifier;
pub(crate) mod notes;
pub(crate) mod pair;
pub(crate) mod pointer;
pub(crate) mod replay;
pub(crate) mod still;
pub(crate) mod strip;
pub(crate) mod summary;
mod zoom;

use std::rc::Rc;

use dynamo_analysis::compare::Aspect;
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_scene::difference_marks::marks;
use dynamo_scene::layout::{Size, has_boxes};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::{Command, View};
use gestures::Gestures;
pub(crate) use gestures::merge_button;
use hand::{hand_bar, use_hand};
use layers::Layers;
use magnifier::use_magnifier;
use yew::prelude::*;

use crate::kit::hooks::use_size_beside;
use crate::kit::shapes::element;
use crate::state::store::use_dispatch;

/// The props of [`Stage`].
#[derive(Clone, Properties)]
pub(crate) struct StageProps {
    /// What is drawn.
    pub sight: RingData,
    /// What differs from the second run.
    #[prop_or_default]
    pub differences: Rc<[Aspect]>,
    /// Whether nodes have a button that crashes or restarts them.
    #[prop_or_default]
    pub has_power: bool,
    /// Whether the health chart takes a part of its room.
    #[prop_or_default]
    pub has_chart: bool,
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
            && self.has_chart == other.has_chart
    }
}

/// The ring and everything on it.
#[component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    let field = use_node_ref();
    let gestures = &use_gestures(props, &field);
    let Gestures { sight, frame, hand, has_boxes, is_drawn_on, .. } = &**gestures;
    let drawn = sight.drawn();
    let class = classes!(
        "stage-field",
        (hand.is_out || !hand.stroke.is_empty()).then_some("cutting"),
        (!is_drawn_on).then_some("is-quiet"),
        props.is_event.then_some("is-event")
    );
    html! {
        <div class="stage-frame">
        if hand.is_out { { hand_bar(&sight.view, hand, *is_drawn_on) } }
        <div
            ref={field}
            {class}
            role="group"
            // Can have the keyboard focus, so that Escape works while a line is drawn.
            tabindex="-1"
            aria-label={label(&drawn, *has_boxes, props.name.as_deref())}
            data-nodes={drawn.nodes.len().to_string()}
            onpointerdown={gestures.on(Gestures::pointer_down)}
            onpointermove={gestures.on(Gestures::pointer_move)}
            onpointerup={gestures.on(Gestures::pointer_up)}
            onpointercancel={gestures.on(Gestures::pointer_cancel)}
            onclick={gestures.on(Gestures::click)}
            onkeydown={gestures.on(Gestures::key_down)}
        >
            <Layers sight={sight.clone()} frame={*frame} />
            <svg class="stage is-over" viewBox={frame.size.view_box()} aria-hidden="true">
                <g key="twins" class="twins-differ">{ differences(sight, frame.size, &props.differences) }</g>
                { hand.preview(&drawn) }
            </svg>
        </div>
        </div>
    }
}

/// Lays the scene out for the size of its element, and prepares to handle input on it.
#[hook]
fn use_gestures(props: &StageProps, field: &NodeRef) -> Rc<Gestures> {
    let measured = use_size_beside(field, props.has_chart);
    let magnifier = use_magnifier(&props.sight, field, measured);
    let sight = RingData { magnifier, has_links: true, ..props.sight.clone() };
    let size = sight.layout(*use_memo(measured, |measured| zoom::scene_size(*measured)));
    let hand = use_hand(props.cutting, size, props.on_cutting.clone(), props.on_command.clone());
    let has_boxes = has_boxes(&sight.drawn(), size);
    Rc::new(Gestures {
        sight,
        has_boxes,
        frame: Frame { size, has_power: props.has_power },
        is_drawn_on: (props.is_drawn_on || hand.is_out) && !has_boxes,
        hand,
        field: field.clone(),
        press: use_mut_ref(|| None),
        dispatch: use_dispatch(),
        on_pick: props.on_pick.clone(),
        on_command: props.on_command.clone(),
    })
}

/// Marks what differs from the second run of a comparison.
fn differences(sight: &RingData, size: Size, aspects: &[Aspect]) -> Html {
    if aspects.is_empty() || sight.mode != Mode::Key {
        return Html::default();
    }
    marks(&sight.view, size, aspects).iter().map(element).collect()
}

/// The whole stage in a sentence, for screen readers.
fn label(view: &View, has_boxes: bool, name: Option<&str>) -> String {
    let up = view.nodes.values().filter(|node| node.is_up()).count();
    let all = view.nodes.len();
    let cut = if view.links.cuts.is_empty() { "" } else { ", the network is partitioned" };
    let name = name.map(|name| format!(" of “{name}”")).unwrap_or_default();
    let subject = if has_boxes { "The data centres" } else { "The ring" };
    format!("{subject}{name}: {up} of {all} nodes are up{cut}")
}
