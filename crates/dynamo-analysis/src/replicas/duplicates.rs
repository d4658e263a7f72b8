//! A put that several coordinators have stored has one letter, but a dot and a clock from each.
//! Two replicas can therefore show the same letters and still differ.

use dynamo_core::clock::Dot;
use dynamo_core::collections::Set;
use dynamo_core::{RequestId, Versions};

/// The dots under which some sets of versions store a put.
pub fn dots_of(sets: &[&Versions], put: RequestId) -> Set<Dot> {
    let siblings = sets.iter().flat_map(|set| set.siblings());
    siblings.filter(|(_, sibling)| sibling.request == put).map(|(dot, _)| *dot).collect()
}

/// A put that a set stores under several dots.
pub fn duplicated_put(set: &Versions) -> Option<RequestId> {
    let mut puts = set.siblings().map(|(_, sibling)| sibling.request);
    puts.find(|put| dots_of(&[set], *put).len() > 1)
}

/// A put that a replica stores, but not under every dot that the latest versions have for it.
pub fn partly_stored_put(replica: &Versions, latest: &Versions) -> Option<RequestId> {
    let mut puts = replica.siblings().map(|(_, sibling)| sibling.request);
    puts.find(|put| dots_of(&[replica, latest], *put).len() > dots_of(&[replica], *put).len())
}
