//! The Traffic view of free play: the totals, the latency, and the form for a workload.

mod form;

use dynamo_analysis::overview::Mode;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use super::durations::durations;
use super::latency::Latency;
use super::summary::remark;
use crate::kit::tag;

/// Under traffic, the ring has no room for its legend.
const OUTAGE_LEGEND: &str = "On the ring, a spoke is a key, ● a replica in reach and × one out of reach. Load counts the keys that still work.";

#[derive(PartialEq, Properties)]
pub(crate) struct TrafficProps {
    pub shown: Shown,
    pub totals: Option<Html>,
}

#[component]
pub(crate) fn Traffic(TrafficProps { shown, totals }: &TrafficProps) -> Html {
    let (turn, has_requests) = (shown.in_turn(), !shown.view.requests.is_empty());
    let (loads, now) = (&turn.run.index().loads, turn.view.moment);
    let has_outage =
        shown.mode == Mode::Keys && shown.run.placement(&shown.view, shown.client).outage.is_some();
    let latency = match shown.report.clone() {
        // The totals have the latency of both runs.
        Some(report) if report.runs.len() > 1 => Html::default(),
        Some(report) => html! { <Latency {report} is_brief=true /> },
        None if has_requests => durations(shown),
        None => remark(
            "Clients send random gets, puts and deletes, starting at the current time. \
            Their latencies appear here."
                .into(),
        ),
    };
    html! {
        <div class="traffic">
            { totals.clone().unwrap_or_default() }
            { latency }
            if has_outage { { tag::hint(OUTAGE_LEGEND) } }
            <form::Form next={turn.run.next_traffic(now)} running={loads.at(now)} />
        </div>
    }
}
