//! Phrases that the pictures, views and captions of All keys and Gossip share.

use dynamo_analysis::condition::has_departed;
use dynamo_analysis::overview::inventory::State;
use dynamo_analysis::overview::{GossipHop, Mode, Outage, Prediction, Predictions, Refuges, Spoke};
use dynamo_core::{Change, Strategy};
use dynamo_sim::{View, english};

/// A change as news: `n6 is joining`.
pub fn news(view: &View, change: &Change) -> String {
    match change {
        Change::Join(member) => format!("{} is joining", view.name(member.node)),
        Change::Leave(node) => format!("{} is leaving", view.name(*node)),
        Change::Remove(node) => format!("{} is removed", view.name(*node)),
        Change::Replace { dead, new } => {
            format!("{} replaces {}", view.name(*new), view.name(*dead))
        }
        Change::Replicas(n) => format!("N becomes {n}"),
        Change::Strategy(Strategy::RandomRanges { tokens }) => {
            format!("Nodes get {} each", english::counted(*tokens, "token"))
        }
        Change::Strategy(Strategy::RandomOwners { .. }) => "The ring changes to strategy 2".into(),
        Change::Strategy(Strategy::EqualShares { .. }) => "The ring changes to strategy 3".into(),
    }
}

/// What a replica is called. With one replica of each key, it is simply the key.
pub fn unit(view: &View) -> &'static str {
    if view.ring.replicas(view.founding.n()) == 1 { "key" } else { "replica" }
}

/// The caption of more hops than can be named.
pub const MANY_HOPS: &str = "The gossip continues.";

/// A caption names at most this many hops.
const MOST_NAMED: usize = 3;

/// Who tells whom in hops that overlap.
pub fn hops_caption(view: &View, hops: &[GossipHop]) -> String {
    if hops.len() > MOST_NAMED {
        return MANY_HOPS.into();
    }
    let sentence = |hop: &GossipHop| {
        let verb = if hop.is_lost { "cannot reach" } else { "tells" };
        let aside = if has_departed(view, hop.from) { ", which has left," } else { "" };
        format!("{}{aside} {verb} {}.", view.name(hop.from), view.name(hop.to))
    };
    hops.iter().map(sentence).collect::<Vec<_>>().join(" ")
}

/// The name of a mode on the page.
pub fn mode_label(mode: Mode) -> &'static str {
    match mode {
        Mode::Key => "One key",
        Mode::Keys => "All keys",
        Mode::Gossip => "Gossip",
    }
}

/// The word for a node that is running, and that the client's requests can get to.
pub fn up_word(outage: &Outage) -> &'static str {
    if outage.is_partition { "in reach" } else { "up" }
}

/// Where the stranded keys survive, such as `on a removed node`.
pub fn refuge_words(outage: &Outage) -> &'static str {
    match outage.refuges {
        Refuges::RemovedNodes => "on a removed node",
        Refuges::Messages => "in a message",
        Refuges::Both => "outside the cluster",
    }
}

/// For how many keys a request works: `39`, or `35–39` if some are uncertain.
pub fn working_keys(predictions: &Predictions) -> String {
    match (predictions.count(Prediction::Works), predictions.count(Prediction::Uncertain)) {
        (certain, 0) => certain.to_string(),
        (certain, more) => format!("{certain}–{}", certain + more),
    }
}

/// The state of a node's part of a key.
pub fn state_word(state: State) -> &'static str {
    match state {
        State::Current => "current",
        State::Sibling => "sibling",
        State::Stale => "stale",
        State::Updating => "updating",
        State::Missing => "missing",
        State::Awaited => "awaited",
        State::Hint => "hint",
    }
}

/// What follows the name of a key whose nodes store only its tombstone.
pub fn deletion(spoke: &Spoke) -> &'static str {
    if spoke.is_deleted { " (deleted)" } else { "" }
}
