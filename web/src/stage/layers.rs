//! The shapes of the stage, in layers. Each layer is an SVG element of its own, so that a browser
//! repaints only what has changed.

use std::mem::take;
use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_analysis::requests::trail::Trail;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::Item;
use dynamo_scene::stage::{Geometry, Layer, is_crowd, is_same_ring};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::View;
use yew::prelude::*;

use crate::kit::shapes::elements;

/// The props of [`Layers`].
#[derive(PartialEq, Properties)]
pub(crate) struct LayersProps {
    /// What is drawn.
    pub sight: RingData,
    /// Where it is drawn.
    pub frame: Frame,
}

/// For how many frames of a crowd or of fast traffic the tab stops keep their descriptions.
const STOPS_LAST: usize = 40;

/// How long tiles stay the same under fast traffic, so that they can be read; in microseconds.
const TILES_LAST: u64 = 500_000;

/// For how many frames tiles stay the same in All keys with a crowd, which plays slowly but changes
/// as often as fast traffic.
const KEYS_LAST: usize = 30;

/// The layers that do not change with every frame.
struct Kept {
    /// What the last frame showed.
    sight: RingData,
    frame: Frame,
    trail: Trail,
    geometry: Geometry,
    /// The ways, the nodes, what they hold and the tab stops.
    layers: [Html; 4],
    /// The frames since the tab stops were described.
    age: usize,
    /// The frames since the other layers were drawn.
    unchanged: usize,
}

/// All layers, from the back to the front.
#[component]
pub(crate) fn Layers(LayersProps { sight, frame }: &LayersProps) -> Html {
    use Layer::{Holds, Messages, Nodes, Stops, Waits};
    let (kept, frame) = (use_mut_ref(|| None::<Kept>), *frame);
    let mut last = kept.take().filter(|last| last.sight.run.is_same_run(&sight.run));
    let taken = last.as_mut().map(|it| (take(&mut it.trail), take(&mut it.geometry)));
    let (mut trail, mut geometry) = taken.unwrap_or_default();
    let last = last.filter(|last| {
        sight.is_animated
            && last.frame == frame
            && last.sight.is_fast == sight.is_fast
            && sight.viewed_node.is_none()
            && last.sight.has_selection_of(sight)
            && is_same_ring(&last.sight.view, &sight.view)
    });
    // Only messages move between two events.
    let is_current = |last: &Kept| {
        last.sight.events == sight.events && last.unchanged == 0
            || sight.is_fast && is_same_period(&last.sight.view, &sight.view)
    };
    let is_flickering = sight.mode == Mode::Keys && !sight.is_fast && is_crowd(&sight.view);
    let unchanged = last.as_ref().filter(|it| is_flickering && it.unchanged < KEYS_LAST);
    let unchanged = unchanged.map_or(0, |it| it.unchanged + 1);
    let drawn = |which, items| layer(which, frame.size, items);
    let (layers, messages, age) = match last {
        Some(last) if unchanged > 0 || is_current(&last) => {
            let [messages] = sight.next_layers(frame, &mut trail, &mut geometry, [Messages]);
            (last.layers, messages, last.age + 1)
        }
        Some(Kept { layers: [.., stops], age, .. })
            if age < STOPS_LAST && (sight.is_fast || is_crowd(&sight.view)) =>
        {
            let [waits, nodes, holds, messages] = sight.next_layers(
                frame,
                &mut trail,
                &mut geometry,
                [Waits, Nodes, Holds, Messages],
            );
            (
                [drawn(Waits, waits), drawn(Nodes, nodes), drawn(Holds, holds), stops],
                messages,
                age + 1,
            )
        }
        _ => {
            let [waits, nodes, holds, stops, messages] = sight.next_layers(
                frame,
                &mut trail,
                &mut geometry,
                [Waits, Nodes, Holds, Stops, Messages],
            );
            (
                [
                    drawn(Waits, waits),
                    drawn(Nodes, nodes),
                    drawn(Holds, holds),
                    drawn(Stops, stops),
                ],
                messages,
                0,
            )
        }
    };
    kept.replace(Some(Kept {
        sight: sight.clone(),
        frame,
        trail,
        geometry,
        layers: layers.clone(),
        age,
        unchanged,
    }));
    let [waits, nodes, holds, stops] = layers;
    html! {
        <>
            <Ring sight={sight.clone()} {frame} />
            { waits }{ nodes }{ holds }{ stops }{ drawn(Messages, messages) }
        </>
    }
}

/// Whether the tiles of two views are the same under fast traffic.
pub(super) fn is_same_period(one: &View, other: &View) -> bool {
    one.moment.time.as_micros() / TILES_LAST == other.moment.time.as_micros() / TILES_LAST
}

#[derive(Properties)]
struct RingProps {
    sight: RingData,
    frame: Frame,
}

impl PartialEq for RingProps {
    fn eq(&self, props: &Self) -> bool {
        let (one, other) = (&self.sight, &props.sight);
        self.frame == props.frame
            && one.viewed_node.is_none()
            && one.has_selection_of(other)
            && is_same_ring(&one.view, &other.view)
    }
}

/// The ring has most of the shapes, so they are computed only when it changes.
#[component]
fn Ring(props: &RingProps) -> Html {
    let [items] = props.sight.layers(props.frame, &mut Trail::default(), [Layer::Ring]);
    layer(Layer::Ring, props.frame.size, items)
}

fn layer(which: Layer, size: Size, items: Vec<Item>) -> Html {
    let items = Items(items.into_iter().map(Rc::new).collect());
    html! { <Shapes {which} {size} {items} /> }
}

#[derive(Clone)]
struct Items(Rc<[Rc<Item>]>);

impl PartialEq for Items {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || self.0 == other.0
    }
}

#[derive(PartialEq, Properties)]
struct ShapesProps {
    which: Layer,
    size: Size,
    items: Items,
}

/// The shapes of a layer. Screen readers hear only the layer with the tab stops.
#[component]
fn Shapes(props: &ShapesProps) -> Html {
    let ShapesProps { which, size, items } = props;
    let is_over = (*which != Layer::Ring).then_some("is-over");
    let moves = matches!(which, Layer::Waits | Layer::Messages).then_some("is-moving");
    let hidden = (*which != Layer::Stops).then_some("true");
    // Without a role, Orca treats an SVG element as an image and is silent inside it.
    let role = hidden.is_none().then_some("group");
    html! {
        <svg class={classes!("stage", is_over, moves)} viewBox={size.view_box()} aria-hidden={hidden} {role}>
            // Gives the layer a constant size, so that a browser can reuse its surface.
            <rect class="field" width="100%" height="100%" />
            { elements(&items.0) }
        </svg>
    }
}
