//! Skip links. They appear with the keyboard focus, and `web/assets/focus.js` follows them.

use yew::prelude::*;

/// The name of a place, and a selector for it.
pub(crate) type Target = (&'static str, &'static str);

/// The text, the form or the gallery.
pub(crate) const CONTENT: Target = (
    "the content",
    "main [data-focus], .modes :checked, .controls :is(select, button), .card-room button",
);
/// The button that crashes a replica.
pub(crate) const FAULTS: Target =
    ("Crash and Partition", ".write .quick-faults button, .cluster-actions button");
/// The controls of an exercise.
pub(crate) const REQUEST: Target = ("the controls", ".exercise :is(select, textarea, button)");
/// The summary of the ring, which precedes its nodes, or the merge table that covers it.
pub(crate) const RING: Target = ("the ring", ".ring-summary, .merge");
/// The selected tab of the views.
pub(crate) const VIEWS: Target = ("the views", ".views [aria-selected=true], .trees");
/// The Play button.
pub(crate) const TIME: Target = ("the time bar", ".timebar button");

/// A link to each place.
pub(crate) fn links(targets: &[Target]) -> Html {
    let link = |&(name, selector): &Target| {
        html! { <a class="skip" href="#" data-skip={selector}>{ format!("Skip to {name}") }</a> }
    };
    targets.iter().map(link).collect()
}
