//! A replica that is up and stays out of date, because nothing is about to repair it.

use dynamo_core::{Key, NodeId};
use dynamo_scene::replicas::merged;
use dynamo_scene::steps::versions;
use dynamo_sim::View;

use crate::trace::cluster::{are_connected, is_running};

/// The first such replica of a key, and why it is behind.
pub fn lagging(view: &View, key: &Key) -> Option<(NodeId, String)> {
    let is_busy = view.flights.values().any(|it| it.message.key() == Some(key))
        || !view.under_way.is_empty()
        || view.settings.config.exchange_every.is_some();
    let primaries = Some(view.primaries(key)).filter(|_| !is_busy)?;
    let latest = merged(view, key);
    primaries.iter().filter(|it| is_running(view, **it)).find_map(|node| {
        let has = |node: &NodeId, put| {
            view.nodes[node].replica(key).is_some_and(|it| it.dot_of(put).is_some())
        };
        let missed: Vec<_> =
            latest.siblings().map(|(_, it)| it.request).filter(|it| !has(node, *it)).collect();
        // Read repair and anti-entropy need another replica that has it.
        let put = *missed.first()?;
        primaries.iter().find(|it| has(it, put) && are_connected(view, *node, **it))?;
        let holders = view
            .nodes
            .iter()
            .filter(|(_, state)| state.hints().any(|it| (it.0, it.1) == (*node, key)));
        let holders: Vec<NodeId> = holders.map(|(id, _)| *id).collect();
        let cause = match holders.first() {
            _ if holders.iter().any(|it| are_connected(view, *node, *it)) => return None,
            Some(holder) if view.nodes[holder].is_up() => {
                format!("cannot reach its hint on {}", view.name(*holder))
            }
            Some(holder) => format!("its hint is on {}, which is down", view.name(*holder)),
            None => "no hint is waiting for it".into(),
        };
        let missed = versions(view, key, &mut missed.into_iter());
        Some((*node, format!("{} missed {missed}, and {cause}.", view.name(*node))))
    })
}
