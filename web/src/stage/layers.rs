//! The shapes of the stage, in layers. Each layer is an SVG element of its own, so that a browser
//! repaints only what has changed.

use std::rc::Rc;

use dynamo_core::{Key, NodeId};
use dynamo_scene::stage::{Traffic, flagged_layers};
use dynamo_scene::{Item, LAYERS, Layer, Pick, Touch, is_same_ring, svg};
use dynamo_sim::View;
use yew::prelude::*;

use crate::kit::shapes::elements;
use crate::run::shared::SharedRun;
use crate::run::{flags, health};

/// A view of the run, and how it is drawn.
#[derive(Clone, Debug)]
pub struct Sight {
    /// The run.
    pub run: SharedRun,
    /// The view.
    pub view: Rc<View>,
    /// How many records the view includes.
    pub events: usize,
    /// Whether it is one frame of an animation.
    pub is_animated: bool,
    /// Whether a workload passes too quickly for single messages to be followed.
    pub is_fast: bool,
    /// The key in focus: its versions have letters.
    pub focus: Option<Key>,
    /// The selection.
    pub pick: Option<Pick>,
    /// The node whose view is shown. Without one, the actual state is shown.
    pub eyes: Option<NodeId>,
}

impl PartialEq for Sight {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.view, &other.view)
            && self.is_animated == other.is_animated
            && self.is_fast == other.is_fast
            && self.has_selection_of(other)
    }
}

impl Sight {
    fn has_selection_of(&self, other: &Sight) -> bool {
        self.focus == other.focus && self.pick == other.pick && self.eyes == other.eyes
    }

    fn layers<const N: usize>(&self, wanted: [Layer; N]) -> [Vec<Item>; N] {
        let (view, focus) = (&self.view, self.focus.as_ref());
        let has_cards = wanted.iter().any(|it| matches!(it, Layer::Holds | Layer::Stops));
        let summary = (has_cards && focus.is_none()).then(|| health::summary(&self.run, view));
        let traffic = Traffic { summary, is_fast: self.is_fast };
        let flags = flags::of_clients(&self.run, view, self.events);
        flagged_layers(wanted, view, self.eyes, focus, self.pick.as_ref(), &flags, &traffic)
    }

    /// What a press on the item with this id does.
    pub(super) fn touch(&self, id: &str) -> Option<Touch> {
        self.layers(LAYERS).into_iter().flatten().find(|item| item.id == id)?.touch
    }
}

/// The props of [`Layers`].
#[derive(PartialEq, Properties)]
pub struct LayersProps {
    /// What is drawn.
    pub sight: Sight,
}

/// For how many frames of playback the tab stops keep their descriptions.
const STOPS_LAST: usize = 40;

/// How long cards stay the same under fast traffic, so that they can be read; in microseconds.
const CARDS_LAST: u64 = 500_000;

/// The layers that do not change with every frame.
struct Kept {
    /// What the last frame showed.
    sight: Sight,
    nodes: Html,
    holds: Html,
    stops: Html,
    /// The frames since the tab stops were described.
    age: usize,
}

/// All layers, from the back to the front.
#[component]
pub fn Layers(LayersProps { sight }: &LayersProps) -> Html {
    use Layer::{Holds, Messages, Nodes, Stops, Waits};
    let kept = use_mut_ref(|| None::<Kept>);
    let last = kept.take().filter(|last| {
        let (old, new) = (&last.sight.view, &sight.view);
        sight.is_animated
            && (last.age < STOPS_LAST || sight.is_fast && is_same_period(old, new))
            && last.sight.is_fast == sight.is_fast
            && sight.eyes.is_none()
            && last.sight.has_selection_of(sight)
            && last.sight.run.is_same_run(&sight.run)
            && old.clients.len() == new.clients.len()
            && is_same_ring(old, new)
    });
    let nodes = |items| layer(Nodes, items);
    let (nodes, [waits, messages], holds, stops, age) = match last {
        Some(last) if sight.is_fast && is_same_period(&last.sight.view, &sight.view) => {
            (last.nodes, sight.layers([Waits, Messages]), last.holds, last.stops, last.age + 1)
        }
        // Cards change only with an event.
        Some(last) if last.sight.events == sight.events => {
            let [items, waits, messages] = sight.layers([Nodes, Waits, Messages]);
            (nodes(items), [waits, messages], last.holds, last.stops, last.age + 1)
        }
        Some(last) => {
            let [items, waits, holds, messages] = sight.layers([Nodes, Waits, Holds, Messages]);
            (nodes(items), [waits, messages], layer(Holds, holds), last.stops, last.age + 1)
        }
        None => {
            let [items, waits, holds, stops, messages] =
                sight.layers([Nodes, Waits, Holds, Stops, Messages]);
            (nodes(items), [waits, messages], layer(Holds, holds), layer(Stops, stops), 0)
        }
    };
    let (sight, ring) = (sight.clone(), sight.clone());
    kept.replace(Some(Kept {
        sight,
        nodes: nodes.clone(),
        holds: holds.clone(),
        stops: stops.clone(),
        age,
    }));
    html! {
        <>
            <Ring sight={ring} />
            { nodes }{ layer(Waits, waits) }{ holds }{ stops }{ layer(Messages, messages) }
        </>
    }
}

fn is_same_period(one: &View, other: &View) -> bool {
    one.moment.time.as_micros() / CARDS_LAST == other.moment.time.as_micros() / CARDS_LAST
}

#[derive(Properties)]
struct RingProps {
    sight: Sight,
}

impl PartialEq for RingProps {
    fn eq(&self, other: &Self) -> bool {
        let (one, other) = (&self.sight, &other.sight);
        one.eyes.is_none() && one.has_selection_of(other) && is_same_ring(&one.view, &other.view)
    }
}

/// The ring has most of the shapes, so they are computed only when it changes.
#[component]
fn Ring(props: &RingProps) -> Html {
    let [items] = props.sight.layers([Layer::Ring]);
    layer(Layer::Ring, items)
}

fn layer(which: Layer, items: Vec<Item>) -> Html {
    let items = Items(items.into_iter().map(Rc::new).collect());
    html! { <Shapes {which} {items} /> }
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
    items: Items,
}

/// The shapes of a layer. Screen readers hear only the layer with the tab stops.
#[component]
fn Shapes(props: &ShapesProps) -> Html {
    let ShapesProps { which, items } = props;
    let is_over = (*which != Layer::Ring).then_some("is-over");
    let has_tips = (*which == Layer::Nodes).then_some("has-tips");
    let hidden = (*which != Layer::Stops).then_some("true");
    html! {
        <svg class={classes!("stage", is_over, has_tips)} viewBox={svg::view_box()} aria-hidden={hidden}>
            // Gives the layer a constant size, so that a browser can reuse its surface.
            <rect class="field" width="100%" height="100%" />
            { elements(&items.0) }
        </svg>
    }
}
