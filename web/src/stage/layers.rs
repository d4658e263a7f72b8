//! The shapes of the stage, in layers. Each layer is an SVG element of its own, so that a browser
//! repaints only what has changed.

use std::rc::Rc;

use dynamo_core::{Key, NodeId};
use dynamo_scene::stage::flagged_layers;
use dynamo_scene::{Item, LAYERS, Layer, Pick, Touch, is_same_ring, svg};
use dynamo_sim::View;
use yew::prelude::*;

use crate::kit::shapes::elements;
use crate::run::flags;
use crate::run::shared::SharedRun;

/// A view of the run, and how it is drawn.
#[derive(Clone, Debug)]
pub struct Sight {
    /// The run.
    pub run: SharedRun,
    /// The view.
    pub view: Rc<View>,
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
            && self.focus == other.focus
            && self.pick == other.pick
            && self.eyes == other.eyes
    }
}

impl Sight {
    fn layers<const N: usize>(&self, wanted: [Layer; N]) -> [Vec<Item>; N] {
        let (view, flags) = (&self.view, flags::of_clients(&self.run, &self.view));
        flagged_layers(wanted, view, self.eyes, self.focus.as_ref(), self.pick.as_ref(), &flags)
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

/// All layers, from the back to the front.
#[component]
pub fn Layers(props: &LayersProps) -> Html {
    let [_ring, others @ ..] = LAYERS;
    let others = others.into_iter().zip(props.sight.layers(others));
    html! {
        <>
            <Ring sight={props.sight.clone()} />
            { for others.map(|(which, items)| layer(which, items)) }
        </>
    }
}

#[derive(Properties)]
struct RingProps {
    sight: Sight,
}

impl PartialEq for RingProps {
    fn eq(&self, other: &Self) -> bool {
        let (one, other) = (&self.sight, &other.sight);
        one.eyes.or(other.eyes).is_none()
            && one.focus == other.focus
            && one.pick == other.pick
            && is_same_ring(&one.view, &other.view)
    }
}

/// The ring has most of the shapes, so they are computed only when it changes.
#[component]
fn Ring(props: &RingProps) -> Html {
    let [items] = props.sight.layers([Layer::Ring]);
    layer(Layer::Ring, items)
}

fn layer(which: Layer, items: Vec<Item>) -> Html {
    let items: Vec<_> = items.into_iter().map(Rc::new).collect();
    html! { <Shapes {which} {items} /> }
}

#[derive(PartialEq, Properties)]
struct ShapesProps {
    which: Layer,
    items: Vec<Rc<Item>>,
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
            { elements(items) }
        </svg>
    }
}
