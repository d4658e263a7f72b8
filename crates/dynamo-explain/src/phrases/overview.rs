//! Phrases that the pictures, views and captions of All keys and Gossip share.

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
