//! Counts requests that failed because their zone has too few replicas for a local quorum.

use dynamo_core::{Endpoint, PreferenceList, RequestId, Strictness};
use dynamo_sim::Finding;
use dynamo_words::local_quorum as say;

use crate::check::Step;

/// The finding for a failed request, if no node could have served it in its zone.
pub(super) fn impossible(request: RequestId, step: &Step) -> Option<Finding> {
    let (oracle, cluster) = (&step.known.oracle, &step.known.cluster);
    let started = oracle.operation(request).filter(|it| it.strictness == Strictness::Local)?;
    let (coordinator, membership): (Endpoint, _) = match started.via {
        Some(node) => (node.into(), cluster.memberships.of(node)),
        None => (request.client.into(), step.known.transitions.membership()),
    };
    let (key, zone) = (&started.key, cluster.zone_of(coordinator)?);
    let local = |list: &PreferenceList| {
        list.primaries().iter().filter(|it| membership.zone_of(**it) == Some(zone)).count()
    };
    // A read uses only the first list, that of the ring in effect.
    let rings = if oracle.key_of_get(request).is_some() { 1 } else { usize::MAX };
    let replicas = membership.write_lists(key).iter().take(rings).map(local).min()?;
    (replicas < started.needed.into()).then(|| Finding {
        request: Some(request),
        key: Some(key.clone()),
        detail: Some(say::failed(request, key, started.needed, zone, replicas)),
        ..step.breach()
    })
}
