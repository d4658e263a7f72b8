//! How long the operations took, compared with the paper's target, and the cost of one of them.

use dynamo_lab::histogram::TOO_FEW_SAMPLES;
use dynamo_scene::cost::{self, Percentiles, Sort, TARGET, Wait};
use dynamo_scene::shape::number;
use dynamo_sim::view::RequestView;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::text::{fact, length};
use crate::run::shown::Shown;
use crate::words::inspect;

/// The percentiles of gets and puts so far.
pub fn meter(shown: &Shown) -> Html {
    let sorts = [("get", Sort::Gets), ("put", Sort::Puts)];
    let rows = sorts.map(|(name, sort)| (name, cost::percentiles(&shown.view, sort)));
    if rows.iter().all(|(_, found)| found.is_none()) {
        return html! {};
    }
    html! {
        <section class="meter">
            <h3>{ say::meter::TITLE }</h3>
            <table class="table">
                <caption class="hidden">{ say::meter::TITLE }</caption>
                <thead><tr>
                    <th scope="col">{ say::meter::SORT }</th>
                    <th scope="col"><span class="mark-p50">{ "p50" }</span></th>
                    <th scope="col"><span class="mark-p99">{ "p99" }</span></th>
                    <th scope="col"><span class="mark-p999">{ "p99.9" }</span></th>
                </tr></thead>
                <tbody>{ for rows.iter().filter_map(|(name, found)| found.as_ref().map(|it| row(name, it))) }</tbody>
            </table>
        </section>
    }
}

fn row(name: &'static str, it: &Percentiles) -> Html {
    let cell = |took: Option<dynamo_core::Duration>| {
        let Some(took) = took else {
            return html! { <td class="is-missing" title={TOO_FEW_SAMPLES}>{ say::health::TOO_FEW }</td> };
        };
        let class = (took > TARGET).then_some("is-over");
        html! { <td {class}>{ length(took) }
        if took > TARGET { <span class="hidden">{ say::meter::OVER_TARGET }</span> }</td> }
    };
    html! {
        <>
            <tr key={name}>
                <th scope="row">{ name }</th>
                { for inspect::estimates(it).map(cell) }
            </tr>
            <tr key={format!("{name} line")} class="meter-line"><td colspan="4">{ line(it) }<span class="hint">{ inspect::ended(it) }</span></td></tr>
        </>
    }
}

/// The three percentiles and the target, on a logarithmic scale from 1 ms to 10 s.
fn line(it: &Percentiles) -> Html {
    let at = |length| format!("{}%", number(cost::place(length)));
    let [p50, p99, p999] = inspect::estimates(it);
    let mark = |class: &'static str, length: Option<_>, shape: Html| {
        let Some(length) = length else { return html! {} };
        let over = (length > TARGET).then_some("is-over");
        html! { <svg class={classes!("meter-mark", class, over)} x={at(length)} y="12">{ shape }</svg> }
    };
    let target = at(TARGET);
    html! {
        <svg class="meter-scale" width="100%" height="34" role="img" aria-label={inspect::meter_line(it)}>
            <line class="meter-rail" x1="0" x2="100%" y1="12" y2="12" />
            { for ["25%", "50%", "75%"].map(|x| html! { <line class="meter-rail" x1={x} x2={x} y1="8" y2="16" /> }) }
            <text x="0" y="32">{ say::meter::ONE_MS }</text>
            <text x="25%" y="32" text-anchor="middle">{ "10" }</text>
            <text x="50%" y="32" text-anchor="middle">{ "100" }</text>
            <text x="100%" y="32" text-anchor="end">{ "10 s" }</text>
            <line class="meter-target" x1={target.clone()} x2={target.clone()} y1="0" y2="21" />
            <text class="meter-target" x={target} y="32" text-anchor="middle">{ "300" }</text>
            { mark("p50", p50, html! { <circle r="5" /> }) }
            { mark("p99", p99, html! { <path d="M0-6L6 0L0 6L-6 0Z" /> }) }
            { mark("p999", p999, html! { <path d="M-5-5H5V5H-5Z" /> }) }
        </svg>
    }
}

/// The cost of one operation so far, and what it waited for.
pub fn cost_of(shown: &Shown, view: &RequestView) -> Html {
    let run = shown.run.get();
    let spent = cost::cost(run.trace(), view, shown.events);
    let waits = cost::waits(run.trace(), view);
    let whole = cost::length(view).map(|(_, length)| length);
    html! {
        <section class="cost-meter">
            <h3>{ say::meter::COST }</h3>
            <dl class="facts">
                { fact(say::meter::MESSAGES, html! { inspect::messages(&spent) }) }
                { fact(say::meter::BYTES, html! { spent.bytes }) }
                if let Some(whole) = whole {
                    { fact(say::meter::TOOK, html! { inspect::took(whole) }) }
                    if let Some(longest) = cost::longest(&waits) {
                        { fact(say::meter::LONGEST_WAIT, html! { inspect::awaited(longest) }) }
                    }
                }
            </dl>
            if let Some(whole) = whole {
                <h4>{ say::meter::WAITS }</h4>
                { bar(&waits, whole) }
                <ol class="plain waits">
                    { for waits.iter().enumerate().map(|(index, wait)| html! {
                        <li key={index}>
                            <span class="wait-length">{ inspect::millis(wait.length()) }</span>
                            <span>{ inspect::awaited(wait) }</span>
                        </li>
                    }) }
                </ol>
            }
        </section>
    }
}

/// The waits one after the other. Their widths show how long they were.
fn bar(waits: &[Wait], whole: dynamo_core::Duration) -> Html {
    let whole = whole.as_micros().max(1) as f64;
    let mut from = 0.0;
    let parts = waits.iter().map(|wait| {
        let width = wait.length().as_micros() as f64 / whole * 100.0;
        let x = format!("{}%", number(from));
        from += width;
        html! { <rect class={inspect::sort_of(wait)} {x} y="1" height="14" width={format!("{}%", number(width))}><title>{ inspect::awaited(wait) }</title></rect> }
    });
    html! {
        // The list below says the same to screen readers.
        <svg class="wait-bar" width="100%" height="16" aria-hidden="true">{ for parts }</svg>
    }
}
