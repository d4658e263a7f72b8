//! The picture in which the nodes of a get still have what they replied.

use dynamo_core::{Key, NodeId, RequestId};
use dynamo_sim::{Moment, Run, View};

use crate::account::Account;

/// The puts whose versions a node would return: its replica merged with its hints.
pub fn held(view: &View, node: NodeId, key: &Key) -> Vec<RequestId> {
    let Some(state) = view.nodes.get(&node) else { return Vec::new() };
    let mut slots = state.disk.iter().filter(|(slot, _)| slot.key == *key);
    let Some(mut all) = slots.next().map(|(_, versions)| versions.clone()) else {
        return Vec::new();
    };
    slots.for_each(|(_, versions)| all.merge(versions));
    all.siblings().map(|(_, sibling)| sibling.request).collect()
}

/// The latest time at which the nodes of a successful get still have what they replied, from
/// `earliest` up to a view that has its result. A coordinator repairs itself before its client has
/// the response.
pub fn moment(run: &Run, view: &View, get: &Account, earliest: Moment) -> Option<Moment> {
    let attempt = get.success()?;
    let responders = attempt.responders();
    let shows_replies = |view: &View| {
        responders.iter().all(|contact| {
            let held = held(view, contact.replica.node, &get.started.key);
            held.len() == contact.returned.len()
                && held.iter().all(|put| contact.returned.contains(put))
        })
    };
    if shows_replies(view) {
        return Some(view.moment);
    }
    let verdict = attempt.end.map(|(end, _)| end);
    let replies = responders.iter().rev().filter_map(|contact| contact.response);
    let records = verdict.into_iter().chain(replies).chain([attempt.began]);
    let mut moments = records.filter_map(|id| Some(run.trace().get(id)?.moment));
    moments.find(|moment| *moment >= earliest && shows_replies(&run.view_at(*moment)))
}
