//! The cost of one operation.

use dynamo_analysis::inspect::cost;
use dynamo_analysis::inspect::cost::WaitingPeriod;
use dynamo_core::Duration;
use dynamo_scene::shape::number;
use dynamo_session::shown::Shown;
use dynamo_sim::view::RequestView;
use yew::prelude::*;

use crate::kit::tag;
use crate::kit::text::fact;
use crate::words::inspect;

/// The cost of one operation so far, and what it waited for.
pub(crate) fn cost_of(shown: &Shown, view: &RequestView) -> Html {
    let run = shown.run.get();
    let spent = cost::cost(run.trace(), view, shown.events);
    let waits = cost::waits(run.trace(), view);
    let whole = cost::length(view).map(|(_, length)| length);
    html! {
        <section class="cost-meter">
            { tag::heading("Cost") }
            <dl class="facts">
                { fact("Messages", html! { inspect::messages(&spent) }) }
                { fact("Bytes", html! { spent.bytes }) }
                if let Some(whole) = whole {
                    { fact("Latency", html! { inspect::took(whole) }) }
                    if let Some(longest) = cost::longest(&waits) {
                        { fact("Longest wait", html! { inspect::awaited(longest) }) }
                    }
                }
            </dl>
            if let Some(whole) = whole {
                <h4>{ "Latency breakdown" }</h4>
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
fn bar(waits: &[WaitingPeriod], whole: Duration) -> Html {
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
