//! What the strip of Traffic shows of a run: the clients' results, the nodes' loads, and a sample of
//! the responses.

use dynamo_analysis::network;
use dynamo_check::audit::health::ClientOutcome;
use dynamo_core::collections::Map;
use dynamo_core::{ClientId, NodeId};
use dynamo_lab::health::Timeline;
use dynamo_lab::health::figures::Tally;
use dynamo_scene::strip::{ClientResult, Response, Strip, StripData};
use dynamo_sim::{Moment, Time, TraceEvent, View};

use crate::trace::shared::SharedRun;

/// The time over which the load of a node is counted, in microseconds.
const LOAD_WINDOW: u64 = 1_000_000;
/// How long the dot of a response moves, in microseconds. The response itself is too fast to see.
const DOT_LIFE: u64 = 600_000;
/// About how many dots move at once.
const MOST_DOTS: u64 = 16;

/// The strip of a run at the time of a view. `timeline` has the results of its clients.
pub fn strip(
    run: &SharedRun,
    view: &View,
    timeline: Option<&Timeline>,
    width: f64,
    has_power: bool,
) -> Strip {
    let mut clients = network::clients(view);
    // The clients of a workload have their tiles before their first requests.
    let workload =
        run.index().loads.at(view.moment).unwrap_or_else(|| run.next_traffic(view.moment));
    clients.extend((1..=workload.clients).map(ClientId));
    clients.sort_unstable();
    clients.dedup();
    let result_of = |clients: &[ClientId]| {
        result(timeline.map(|timeline| timeline.tally(clients)).unwrap_or_default())
    };
    let loads = loads(run, view.moment);
    StripData { view, clients: &clients, result_of: &result_of, loads: &loads, has_power }
        .strip(width)
}

/// What has most often gone wrong for some clients.
fn result(tally: Tally) -> ClientResult {
    use ClientOutcome::{Failed, Stale};
    let harm = tally.harms().first().copied();
    let brief = match harm {
        Some(Failed) => format!("{} failed", tally.percent(Failed)),
        Some(_) => format!("{} stale", tally.percent(Stale)),
        None if tally.candidates(Failed) == 0 => "idle".into(),
        None => "all ok".into(),
    };
    let full = format!(
        "{} requests failed, and {} reads of written keys were stale",
        tally.fraction(Failed),
        tally.fraction(Stale)
    );
    ClientResult { brief, full, harm }
}

/// The disk operations that each node has completed lately.
fn loads(run: &SharedRun, now: Moment) -> Map<NodeId, u32> {
    let start = Moment::at(Time(now.time.as_micros().saturating_sub(LOAD_WINDOW)));
    let (first, end) = (run.events_at(start), run.events_at(now));
    let mut loads = Map::new();
    for (_, record) in run.get().trace().iter_from(first).take(end.saturating_sub(first)) {
        if let TraceEvent::DiskCompleted { node, .. } = &record.event {
            *loads.entry(*node).or_default() += 1;
        }
    }
    loads
}

/// A sample of the latest responses, each as far on its way as it is old.
pub fn responses(run: &SharedRun, view: &View) -> Vec<Response> {
    let now = view.moment.time;
    // The sample depends only on the workload, so no dot appears or vanishes on its way.
    let rate = run.index().loads.at(view.moment).map_or(0, |workload| u64::from(workload.rate));
    let stride = (rate * DOT_LIFE / 1_000_000).div_ceil(MOST_DOTS).max(1);
    let health = run.health();
    let latest_first = health.responses(now).iter().rev();
    let recent =
        latest_first.take_while(|response| now.since(response.time).as_micros() < DOT_LIFE);
    let sample =
        recent.filter(|response| u64::from(response.request.operation).is_multiple_of(stride));
    let on_its_way = sample.filter_map(|response| {
        Some(Response {
            from: view.requests.get(&response.request)?.coordinator?,
            to: response.request.client,
            progress: now.since(response.time).as_micros() as f64 / DOT_LIFE as f64,
            outcome: response.outcome,
        })
    });
    on_its_way.take(2 * MOST_DOTS as usize).collect()
}
