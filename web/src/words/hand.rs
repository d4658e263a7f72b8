//! Texts for cutting by hand, and for single links.

use dynamo_core::Endpoint;
use dynamo_scene::Stops;
use dynamo_scene::words::Names;
use dynamo_sim::View;
use dynamo_sim::script::LinkCommand;
use dynamo_words as say;
use itertools::Itertools;

/// The directions in which messages can be stopped.
pub const STOPS: [(Stops, &str); 3] = [
    (Stops::Both, say::faults::BOTH_WAYS),
    (Stops::Sent, say::hand::ONLY_WHAT_THEY_SEND),
    (Stops::Received, say::hand::ONLY_WHAT_IS_SENT),
];

fn names(view: &View, these: &[Endpoint]) -> String {
    these.iter().map(|it| Names::of(view).endpoint(*it)).collect::<Vec<_>>().join(", ")
}

/// Says which nodes and clients are marked.
pub fn marked(view: &View, these: &[Endpoint]) -> String {
    match these {
        [] => say::hand::NOBODY_MARKED.to_string(),
        these => say::hand::marked(names(view, these)),
    }
}

/// The label of the button that cuts off the marked ones.
pub fn cut_off(view: &View, these: &[Endpoint]) -> String {
    const MOST: usize = 4;
    match these.len() {
        ..=MOST => say::hand::cut_off(names(view, these)),
        count => say::hand::cut_off_many(count),
    }
}

// Single links.

/// The fields of a link, in the order of a script: name, label, hint.
pub const LINK_FIELDS: [(&str, &str, &str); 3] = [
    ("latency", say::one_link::LATENCY, say::one_link::LATENCY_ABOUT),
    ("loss", say::one_link::LOSS, say::one_link::SHARE_ABOUT),
    ("copies", say::one_link::COPIES, say::one_link::SHARE_ABOUT),
];

/// The state of a link.
pub fn link(from: Endpoint, to: Endpoint, is_cut: bool, rule: Option<&LinkCommand>) -> String {
    let cut = if is_cut { say::one_link::IS_CUT } else { "" };
    match rule {
        None => say::one_link::is_as_all(from, to, cut),
        Some(rule) => {
            let overrides = [
                rule.latency.map(say::toolbox::link_latency),
                rule.loss.map(say::toolbox::link_loss),
                rule.copies.map(say::toolbox::link_duplication),
            ];
            say::toolbox::link_overrides(from, to, overrides.iter().flatten().join(", "), cut)
        }
    }
}
