//! What a magnified ring needs from the page: its room, a pause in typing, and the list of its dots.

use std::cell::Cell;

use dynamo_core::NodeId;
use dynamo_scene::layout::{Size, small_nodes};
use dynamo_session::selection::topic::Topic;
use dynamo_session::shown::ring_data::{Magnifier, RingData};
use gloo_timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use super::pointer::Button;
use crate::kit::tag;
use crate::platform::{presentation, stage_room};
use crate::state::store::use_dispatch;

/// How long a typed key has to stay the same before nodes change seats, in milliseconds.
const PAUSE: u32 = 500;

/// What gives the stage another room in the same window.
#[derive(Clone, Copy, PartialEq)]
struct Arrangement {
    document: u32,
    is_free_play: bool,
    topic: Topic,
    is_presented: bool,
}

thread_local! {
    /// The arrangement and the window's size of the last measurement. A replay mounts new stages.
    static MEASURED_IN: Cell<Option<(Arrangement, i32, i32)>> = const { Cell::new(None) };
}

/// The magnifier of the stage in an element that has this size.
#[hook]
pub(crate) fn use_magnifier(
    sight: &RingData,
    field: &NodeRef,
    measured: (f64, f64),
) -> Option<Magnifier> {
    let (session, update, field) = (use_dispatch().session(), use_force_update(), field.clone());
    let arrangement = Arrangement {
        document: session.document.opened,
        is_free_play: session.offers().status,
        topic: session.selection.topic(),
        is_presented: presentation::is_on(),
    };
    use_effect_with((arrangement, measured), move |_| {
        let (before, root) = (stage_room::get(), gloo_utils::document_element());
        let now = (arrangement, root.client_width(), root.client_height());
        if MEASURED_IN.replace(Some(now)) != Some(now) {
            stage_room::forget();
        }
        // The observer has yet to report the size in a new arrangement.
        if let Some(field) = field.cast::<Element>().filter(|field| field.client_height() > 0) {
            let size = super::zoom::scene_size((
                field.client_width().into(),
                field.client_height().into(),
            ));
            stage_room::note((size.width, size.height));
        }
        if stage_room::get() != before {
            update.force_update();
        }
    });

    let seated = use_state_eq(|| sight.focus.clone());
    use_effect_with((sight.focus.clone(), sight.is_typed), {
        let seated = seated.setter();
        move |(focus, is_typed)| {
            let focus = focus.clone();
            let timer = Timeout::new(if *is_typed { PAUSE } else { 0 }, move || seated.set(focus));
            move || drop(timer)
        }
    });
    let key = (*seated).clone().filter(|_| sight.is_typed);
    Magnifier::of(&session, stage_room::get()).map(|magnifier| Magnifier { key, ..magnifier })
}

/// The nodes that are too small to be pressed, with the buttons that their tiles would have.
pub(crate) fn node_list(
    sight: &RingData,
    size: Size,
    has_power: bool,
    on_press: Callback<(NodeId, Option<Button>)>,
) -> Html {
    let small = small_nodes(&sight.drawn(), size);
    let nodes = sight.view.nodes.iter().filter(|(node, _)| small.contains(node));
    let rows = nodes.map(|(&node, state)| {
        let name = sight.view.name(node);
        let verb = if state.is_up() { "Crash" } else { "Restart" };
        let press = |button| on_press.reform(move |_: MouseEvent| (node, button));
        html! {
            <li class={classes!((!state.is_up()).then_some("is-down"))}>
                { tag::button("button is-quiet", name.clone(), press(None)) }
                if has_power {
                    <button type="button" class="link" aria-label={format!("{verb} {name}")} onclick={press(Some(Button::Power))}>{ verb }</button>
                }
            </li>
        }
    });
    html! { <ul class="plain node-list">{ for rows }</ul> }
}
