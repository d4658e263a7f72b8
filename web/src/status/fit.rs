//! How many whole sentences fit into the status.

use web_sys::Element;
use yew::prelude::*;

use crate::kit::hooks::use_size;

/// How many whole sentences fit, which is at least 1, and the invisible copy of all sentences that
/// measures it.
#[hook]
pub(crate) fn use_fitting(sentences: &[&str]) -> (usize, Html) {
    let ruler = use_node_ref();
    let size = use_size(&ruler);
    let fitting = use_state_eq(|| 1);
    use_effect_with((sentences.join("\n"), size), {
        let ruler = ruler.clone();
        let fitting = fitting.setter();
        move |_| fitting.set(ruler.cast().map_or(0, |ruler| children_inside(&ruler)).max(1))
    });
    // As attributes, the copies are neither found nor read aloud.
    let copies = sentences.iter().map(|text| html! { <span data-text={text.to_string()} /> });
    (
        *fitting,
        html! { <div ref={ruler} class="status-ruler" aria-hidden="true">{ for copies }</div> },
    )
}

fn children_inside(parent: &Element) -> usize {
    /// The box of a font may be higher than its line; in pixels.
    const OVERHANG: f64 = 6.0;
    let end = parent.get_bounding_client_rect().bottom() + OVERHANG;
    let children =
        std::iter::successors(parent.first_element_child(), Element::next_element_sibling);
    children.take_while(|child| child.get_bounding_client_rect().bottom() <= end).count()
}
