//! The latest requests as bars on one time scale, with the replicas' responses to the last.

use dynamo_core::Endpoint;
use dynamo_core::id::Subject;
use dynamo_lab::picture::time;
use dynamo_session::shown::Shown;
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::Access;
use dynamo_sim::view::RequestView;
use yew::prelude::*;

use super::bar::bar;
use super::summary::{ID, nothing};

const MOST_REQUESTS: usize = 2;
/// How many records are searched for them.
const RECENT: usize = 4_000;

pub(crate) fn durations(shown: &Shown) -> Html {
    let run = shown.run.get();
    let (trace, first) = (run.trace(), shown.events.saturating_sub(RECENT));
    let mut requests: Vec<&RequestView> = Vec::new();
    for id in (first..shown.events).rev() {
        if let Some(TraceEvent::OperationEnded { request, .. }) =
            trace.get(dynamo_sim::trace::EventId(id as u32)).map(|it| &it.event)
            && requests.len() < MOST_REQUESTS
        {
            requests.extend(shown.view.requests.get(request).map(|it| &**it));
        }
    }
    let latency =
        |it: &RequestView| it.ended.as_ref().map_or(0, |end| end.0.since(it.at).as_micros());
    let Some(most) = requests.iter().map(|it| latency(it)).max() else {
        return nothing("No request has finished yet.");
    };
    let row = |class, name: String, micros: u64| {
        // Scaled here, because a long latency in microseconds would overflow the bar's arithmetic.
        let part = (micros * 1_000 / most.max(1)) as u32;
        html! { <tr {class}><th scope="row">{ name }</th>{ bar("", part, 1_000) }<td>{ time(micros as f64) }</td></tr> }
    };
    let rows = |request: &&RequestView| {
        let (started, end) = (&request.started, request.ended.as_ref().map_or(0, |it| it.2.0));
        let records = trace.iter_from(request.event.0 as usize).take_while(|it| it.0.0 < end);
        let responses = records.filter_map(|(_, record)| {
            let TraceEvent::MessageArrived { sent } = record.event else { return None };
            let (name, _) = trace.message(sent)?;
            let Endpoint::Node(from) = name.from else { return None };
            let is_response = name.subject == Subject::Request(started.request)
                && Some(name.to) == request.coordinator.map(Endpoint::Node)
                && request.answered.contains(&from)
                && request.event == requests[0].event;
            let micros = record.moment.time.since(request.at).as_micros();
            is_response.then(|| row("", format!("{} responded", shown.view.name(from)), micros))
        });
        let verb = if matches!(started.access, Access::Get { .. }) { "get" } else { "put" };
        let at = dynamo_explain::phrases::text::instant(request.at);
        let name = format!("{} {verb} at {at}", started.request.client);
        html! { <tbody>{ row("is-request", name, latency(request)) }{ for responses }</tbody> }
    };
    html! {
        <section class="chart-view">
            <h2>{ "Latency of the last requests" }</h2>
            <table class="load durations">{ for requests.iter().rev().map(rows) }</table>
            <p id={ID} class="hint">{ "Each bar begins when the client sends its request, and all have the same scale." }</p>
        </section>
    }
}
