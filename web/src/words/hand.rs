//! Texts for cutting by hand, and for single links.

use dynamo_core::Endpoint;
use dynamo_explain::phrases::Names;
use dynamo_scene::stage::Stops;
use dynamo_sim::View;
use dynamo_sim::script::LinkCommand;
use itertools::Itertools;

const RATE_HINT: &str = "From 0 to 0.9. Leave empty to use the network setting.";

/// The directions in which messages can be stopped.
pub(crate) const STOPS: [(Stops, &str); 3] = [
    (Stops::Both, "both directions"),
    (Stops::Sent, "outgoing only"),
    (Stops::Received, "incoming only"),
];

fn names(view: &View, these: &[Endpoint]) -> String {
    these.iter().map(|it| Names::of(view).endpoint(*it)).collect::<Vec<_>>().join(", ")
}

/// Says which nodes and clients are marked.
pub(crate) fn marked(view: &View, these: &[Endpoint]) -> String {
    match these {
        [] => "No node is marked: press X on a node, or draw around some nodes.".to_string(),
        these => format!("Marked: {}.", names(view, these)),
    }
}

/// The label of the button that cuts off the marked ones.
pub(crate) fn cut_off(view: &View, these: &[Endpoint]) -> String {
    const MOST: usize = 4;
    match these.len() {
        ..=MOST => format!("Isolate {}", names(view, these)),
        count => format!("Isolate all {count}"),
    }
}

// Single links.

/// The fields of a link, in the order of a script: name, label, hint.
pub(crate) const LINK_FIELDS: [(&str, &str, &str); 3] = [
    (
        "latency",
        "Link latency",
        "For example, constant-50ms. Leave empty to use the network setting.",
    ),
    ("loss", "Link loss rate", RATE_HINT),
    ("copies", "Link duplication rate", RATE_HINT),
];

/// The state of a link.
pub(crate) fn link(
    from: Endpoint,
    to: Endpoint,
    is_cut: bool,
    rule: Option<&LinkCommand>,
) -> String {
    let cut = if is_cut { " It is blocked." } else { "" };
    match rule {
        None => format!("{from} to {to} uses the network settings.{cut}"),
        Some(rule) => {
            let overrides = [
                rule.latency.map(|latency| format!("latency {latency}")),
                rule.loss.map(|rate| format!("loss rate {rate}")),
                rule.copies.map(|rate| format!("duplication rate {rate}")),
            ];
            format!("{from} to {to} has {}.{cut}", overrides.iter().flatten().join(", "))
        }
    }
}
