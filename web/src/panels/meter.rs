//! How long the operations took, compared with the paper's target, and the cost of one of them.

use dynamo_core::Duration;
use dynamo_lab::health::Interval;
use dynamo_lab::histogram::TOO_FEW_SAMPLES;
use dynamo_scene::cost::{self, TARGET, Wait};
use dynamo_scene::shape::number;
use dynamo_session::shown::Shown;
use dynamo_sim::view::RequestView;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::tag;
use crate::kit::text::{fact, length};
use crate::words::inspect;

/// The percentiles of gets and puts so far.
pub fn meter(shown: &Shown) -> Html {
    let [gets, puts] = Interval::gets_and_puts(&shown.view);
    let rows = [("get", &gets), ("put", &puts)].into_iter().filter(|(_, it)| it.0.requests() > 0);
    if gets.0.requests() + puts.0.requests() == 0 {
        return html! {};
    }
    html! {
        <section class="meter">
            { tag::heading(say::meter::TITLE) }
            <table class="table">
                <caption class="hidden">{ say::meter::TITLE }</caption>
                <thead><tr>
                    <th scope="col">{ say::meter::SORT }</th>
                    <th scope="col"><span class="mark-p50">{ "p50" }</span></th>
                    <th scope="col"><span class="mark-p99">{ "p99" }</span></th>
                    <th scope="col"><span class="mark-p999">{ "p99.9" }</span></th>
                </tr></thead>
                <tbody>{ for rows.map(|(name, it)| row(name, it)) }</tbody>
            </table>
        </section>
    }
}

fn row(name: &'static str, (it, missed): &(Interval, usize)) -> Html {
    let percentiles = [500, 990, 999].map(|of| it.percentile(of).map(Duration::micros));
    let mut ended = say::meter::ended(it.requests());
    if it.counts[2] > 0 {
        ended.push_str(&say::meter::of_them_failed(it.counts[2]));
        ended.push_str(" (not in the percentiles)");
    }
    let cell = |took: Option<Duration>| {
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
                { for percentiles.map(cell) }
            </tr>
            <tr key={format!("{name} line")} class="meter-line"><td colspan="4">{ line(percentiles, *missed) }<span class="hint">{ ended }</span></td></tr>
        </>
    }
}

/// The three percentiles and the target, on a logarithmic scale from 1 ms to 10 s.
fn line(percentiles: [Option<Duration>; 3], missed: usize) -> Html {
    let missed = match missed {
        0 => say::meter::NONE_TOOK.into(),
        missed => say::meter::some_took(missed),
    };
    let [p50, p99, p999] = percentiles.map(|it| it.map_or("unknown".into(), length));
    let label = say::meter::percentiles(p50, p99, p999, missed);
    let [p50, p99, p999] = percentiles;
    let at = |length| format!("{}%", number(cost::place(length)));
    let mark = |class: &'static str, length: Option<_>, shape: Html| {
        let Some(length) = length else { return html! {} };
        let over = (length > TARGET).then_some("is-over");
        html! { <svg class={classes!("meter-mark", class, over)} x={at(length)} y="12">{ shape }</svg> }
    };
    let target = at(TARGET);
    html! {
        <svg class="meter-scale" width="100%" height="34" role="img" aria-label={label}>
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
            { tag::heading(say::meter::COST) }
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
fn bar(waits: &[Wait], whole: Duration) -> Html {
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
