//! The caption of All keys for a request: where its key belongs, and then where it is stored.

use dynamo_analysis::condition::copies;
use dynamo_analysis::overview::inventory::State;
use dynamo_analysis::overview::{Placement, Spoke};
use dynamo_analysis::replicas;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_sim::View;
use dynamo_sim::trace::Ended;

use super::narrator::{named, version};
use crate::phrases::{key_words, listed};

/// Where a key belongs while its request is in flight, and where it is once a put has succeeded.
pub(super) fn stored(view: &View, placement: &Placement, key: &Key) -> Option<String> {
    let request = dynamo_analysis::requests::latest_request(view, key)?;
    let Some((_, ended, _)) = &request.ended else {
        // The request's own captions name versions and messages, which All keys does not draw.
        let replicas: Vec<String> =
            view.primaries(key).iter().map(|node| view.name(*node)).collect();
        return Some(format!("{} belongs on {}.", key_words(key), listed(&replicas)));
    };
    let Ended::Stored = ended else { return None };
    let spoke = placement.inventory.spokes.iter().find(|spoke| spoke.key == *key)?;
    if spoke.has_siblings {
        return siblings(view, spoke);
    }
    let with = |state: State| {
        let dots = spoke.dots.iter().filter(|dot| dot.state == state);
        let names: Vec<String> = dots.map(|dot| view.name(dot.node)).collect();
        (!names.is_empty()).then(|| listed(&names))
    };
    let state = if spoke.is_deleted { "is deleted: its tombstone is" } else { "is stored" };
    let hints = with(State::Hint).map(|holders| format!(", and as a hint on {holders}"));
    Some(format!(
        "{} {state} on {}{}.",
        key_words(key),
        with(State::Current)?,
        hints.unwrap_or_default()
    ))
}

/// Which nodes have which of the concurrent versions, as a replica or as a hint.
fn siblings(view: &View, Spoke { key, dots, .. }: &Spoke) -> Option<String> {
    let holders = |put: RequestId| -> Vec<NodeId> {
        let has_it = |node: &NodeId| {
            copies::stored(&view.nodes[node], key).any(|(_, stored)| stored.dot_of(put).is_some())
        };
        dots.iter().map(|dot| dot.node).filter(has_it).collect()
    };
    let (latest, mut puts) = (replicas::merged(view, key), view.minted.get(key)?.to_vec());
    puts.retain(|put| latest.dot_of(*put).is_some() && !holders(*put).is_empty());
    let (name, first) = (key_words(key), holders(*puts.first()?));
    let place =
        |put| format!("{} on {}", version(view, key, put), named(view, holders(put).into_iter()));
    Some(match puts[..] {
        _ if puts.iter().all(|put| holders(*put) == first) => {
            format!("{name} has concurrent versions on {}.", named(view, first.into_iter()))
        }
        [one, other] => {
            format!("{name} has concurrent versions: {}; {}.", place(one), place(other))
        }
        _ => format!("{name} has {} concurrent versions, and its nodes differ.", puts.len()),
    })
}
