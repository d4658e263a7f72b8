//! Keeps a place among siblings for markup that comes and goes.
//!
//! An empty component finds its place through its next sibling, and Yew tells it of a new one only
//! after the parent's render. If that render removes the sibling and also inserts something before
//! the component, Yew panics. A component that stays mounted is a safe sibling, so the `if` belongs
//! inside this one.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct AnchoredProps {
    pub children: Html,
}

/// Its children, without an element around them.
#[component]
pub(crate) fn Anchored(props: &AnchoredProps) -> Html {
    props.children.clone()
}
