//! A replica that is up and stays out of date, because nothing is about to repair it.

use dynamo_core::{Key, NodeId, RequestId};
use dynamo_scene::replicas::merged;
use dynamo_scene::steps::versions;
use dynamo_sim::trace::DiskFault;
use dynamo_sim::{TraceEvent, View};

use crate::trace::cluster::{are_connected, is_running};
use crate::trace::shared::SharedRun;

/// The first such replica of a key, and why it is behind.
pub fn lagging(run: &SharedRun, view: &View, key: &Key) -> Option<(NodeId, String)> {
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
        let names = |puts: Vec<RequestId>| versions(view, key, &mut puts.into_iter());
        let fault = |put: &RequestId| loss(run, view, *node, *put);
        let what = match missed.iter().find_map(fault) {
            None => format!("missed {}", names(missed)),
            Some(first) => {
                let lost = missed.into_iter().filter(|put| fault(put) == Some(first));
                let event = match first {
                    DiskFault::Wiped => "the wipe",
                    DiskFault::BufferLost => "the crash",
                    _ => "a disk fault",
                };
                format!("lost {} in {event}", names(lost.collect()))
            }
        };
        Some((*node, format!("{} {what}, and {cause}.", view.name(*node))))
    })
}

/// The fault that took a put from a replica which had stored it.
fn loss(shared: &SharedRun, view: &View, node: NodeId, put: RequestId) -> Option<DiskFault> {
    let (run, request) = (shared.get(), view.requests.get(&put)?);
    // Every disk fault has a cue, and there are far fewer cues than records.
    let past = shared.index().steps.cues().iter().rev().filter(|cue| cue.moment <= view.moment);
    past.take_while(|cue| cue.moment.time >= request.at).find_map(|cue| {
        let record = run.trace().get(cue.record)?;
        let TraceEvent::DiskChanged { node: of, fault, slots } = &record.event else { return None };
        slots.iter().find(|(slot, _)| *of == node && slot.key == request.started.key)?;
        let before = run.view_at(run.previous_moment(record.moment)?);
        before.nodes.get(&node)?.replica(&request.started.key)?.dot_of(put).map(|_| *fault)
    })
}
