//! A stage that reacts to nothing, for a topic's card and for a replay.

use dynamo_analysis::requests::trail::Trail;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::Item;
use dynamo_scene::stage::Layer;
use dynamo_session::shown::ring_data::{Frame, RingData};
use yew::prelude::*;

use crate::kit::hooks::use_size;
use crate::kit::shapes::element;

/// The layers without the tab stops.
const LAYERS: [Layer; 5] = [Layer::Ring, Layer::Waits, Layer::Nodes, Layer::Holds, Layer::Messages];

/// The props of [`Still`].
#[derive(PartialEq, Properties)]
pub(crate) struct StillProps {
    /// What is drawn.
    pub sight: RingData,
}

/// The stage, as large as its parent.
#[component]
pub(crate) fn Still(StillProps { sight }: &StillProps) -> Html {
    let node = use_node_ref();
    let (width, height) = use_size(&node);
    html! {
        <div class="still" ref={node}>
            if width > 0.0 && height > 0.0 { { picture(sight, Size::new(width, height)) } }
        </div>
    }
}

/// The stage at a fixed size.
pub(crate) fn picture(sight: &RingData, size: Size) -> Html {
    let layers = sight.layers(Frame { size, has_power: false }, &mut Trail::default(), LAYERS);
    html! {
        <svg class="stage" viewBox={size.view_box()} aria-hidden="true">
            { for layers.into_iter().flatten().map(|item| element(&Item { touch: None, title: None, ..item })) }
        </svg>
    }
}
