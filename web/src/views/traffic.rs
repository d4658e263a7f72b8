//! The Traffic view of free play: the latency, the totals, and the form for a workload.

mod form;

use dynamo_analysis::inspect::cost::TARGET;
use dynamo_analysis::overview::Mode;
use dynamo_check::audit::health::ClientOutcome;
use dynamo_core::Duration;
use dynamo_lab::health::Interval;
use dynamo_lab::histogram::TOO_FEW_SAMPLES;
use dynamo_session::shown::Shown;

use super::durations::durations;
use super::latency::Latency;
use super::summary::remark;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::kit::text::length;

/// Under traffic, the ring has no room for its legend.
const OUTAGE_LEGEND: &str = "On the ring, a spoke is a key, ● a replica in reach and × one out of reach. Load counts the keys that still work.";

#[derive(PartialEq, Properties)]
pub(crate) struct TrafficProps {
    pub shown: Shown,
    pub totals: Option<Html>,
}

#[component]
pub(crate) fn Traffic(TrafficProps { shown, totals }: &TrafficProps) -> Html {
    // The table reads every request, so it is not rendered while it is folded.
    let is_open = use_state_eq(|| false);
    let toggle = {
        let is_open = is_open.clone();
        move |_| is_open.set(!*is_open)
    };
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
            { latency }
            { totals.clone().unwrap_or_default() }
            if has_outage { { tag::hint(OUTAGE_LEGEND) } }
            if has_requests {
                <div class="percentiles">
                    <button type="button" class="fold-button" aria-expanded={is_open.to_string()} onclick={toggle}>{ "Gets and puts separately" }</button>
                    if *is_open { { percentiles(shown) } }
                </div>
            }
            <form::Form next={turn.run.next_traffic(now)} running={loads.at(now)} />
        </div>
    }
}

/// The latency of gets and of puts, against the paper's target (2.2).
fn percentiles(shown: &Shown) -> Html {
    let [(gets, slow_gets), (puts, slow_puts)] = Interval::gets_and_puts(&shown.view);
    let row = |name: &str, [of_gets, of_puts]: [String; 2]| {
        html! { <tr><th scope="row">{ name }</th><td>{ of_gets }</td><td>{ of_puts }</td></tr> }
    };
    let both = |cell: &dyn Fn(&Interval) -> String| [cell(&gets), cell(&puts)];
    let percentile = |thousandths| {
        both(&|requests| match requests.percentile(thousandths) {
            Some(micros) => length(Duration::micros(micros)),
            None => "too few".into(),
        })
    };
    let target = length(TARGET);
    html! {
        <>
            <table class="table" aria-label="Request latency in this run">
                <thead><tr><td /><th scope="col">{ "Gets" }</th><th scope="col">{ "Puts" }</th></tr></thead>
                <tbody>
                    { row("Median", percentile(500)) }
                    { row("p99", percentile(990)) }
                    { row("p99.9", percentile(999)) }
                    { row("Completed", both(&|requests| requests.requests().to_string())) }
                    { row("Failed", both(&|requests| requests.counts[ClientOutcome::Failed as usize].to_string())) }
                    { row(&format!("Over {target}"), [slow_gets.to_string(), slow_puts.to_string()]) }
                </tbody>
            </table>
            { tag::hint(format!("The paper's target is {target} at p99.9. The percentiles leave out failed requests. {TOO_FEW_SAMPLES}")) }
        </>
    }
}
