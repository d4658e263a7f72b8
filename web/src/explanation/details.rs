//! What is folded below an explanation: a request's values, timing, cost and ID, and the events.

use std::rc::Rc;

use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_core::RequestId;
use dynamo_explain::phrases::text::instant;
use dynamo_explain::phrases::told::Told;
use dynamo_session::session::Explain;
use dynamo_session::shown::{Shown, is_put};
use dynamo_sim::Moment;
use dynamo_sim::script::NOT_FOUND_LABEL;
use dynamo_sim::trace::Access;
use dynamo_sim::view::RequestView;
use yew::prelude::*;

use crate::explanation::meter::cost_of;
use crate::inspector::operations::values;
use crate::kit::tag;
use crate::kit::text::fact;
use crate::parts::{key, link, node, step_number, time};
use crate::state::store::{Dispatch, use_dispatch};
use crate::words;

#[derive(PartialEq, Properties)]
pub(crate) struct DetailsProps {
    pub shown: Shown,
    pub id: RequestId,
    /// The moment that the steps describe, unless they follow the playhead.
    pub until: Option<Moment>,
}

/// The events need replays, so nothing is computed until the fold is opened.
#[component]
pub(crate) fn Details(DetailsProps { shown, id, until }: &DetailsProps) -> Html {
    let (dispatch, is_open) = (&use_dispatch(), use_state_eq(|| false));
    let run = &shown.run;
    let fixed = use_memo(until.filter(|_| *is_open), |until| {
        until.map(|until| Rc::new(run.get().view_at(until)))
    });
    let view = Option::clone(&fixed).unwrap_or_else(|| shown.view.clone());
    let request = view.requests.get(id).filter(|_| *is_open);
    let result = request.and_then(|request| request.ended.as_ref()).map(|(.., result)| *result);
    let told = use_memo(result, |result| {
        result.map(|id| run.story(None, &Question::Event(id)).told).unwrap_or_default()
    });
    let content = request.map(|request| {
        let then =
            &Shown { view: view.clone(), events: run.events_at(view.moment), ..shown.clone() };
        let mut parts = vec![facts(then, dispatch, request), cost_of(then, request)];
        if result.is_some() {
            parts.extend([tag::heading("Events"), events(shown, dispatch, &told, false)]);
        }
        Html::from_iter(parts)
    });
    let ontoggle = move |event: Event| {
        is_open.set(event.target_unchecked_into::<web_sys::Element>().has_attribute("open"));
    };
    html! { <details class="fold" {ontoggle}><summary>{ "Timing and events" }</summary>{ content }</details> }
}

fn facts(shown: &Shown, dispatch: &Dispatch, request: &RequestView) -> Html {
    let (started, client) = (&request.started, request.started.request.client);
    let mut all = vec![
        fact("Client", link(dispatch, Pick::Client(client), client)),
        fact("Key", key(dispatch, &started.key)),
    ];
    if let Some(values) = values(shown, request, usize::MAX) {
        all.push(fact(if is_put(request) { "Value" } else { "Returned" }, values));
    }
    all.push(fact("Started at", time(request.at)));
    if let Some((at, ..)) = request.ended {
        all.push(fact("Ended at", time(at)));
    }
    let via = started.via.map_or("its client library".into(), |via| node(dispatch, via));
    all.push(fact("Sent to", via));
    if let Access::Get { not_found } = started.access {
        all.push(fact(NOT_FOUND_LABEL, words::not_found(not_found).into()));
    }
    all.push(fact("ID in scripts", started.request.to_string().into()));
    html! { <dl class="facts">{ all }</dl> }
}

/// Every event that led to the result. Each links to its time. The diagram and the log have the
/// numbers of a story's events, and otherwise those of the steps.
pub(crate) fn events(shown: &Shown, dispatch: &Dispatch, told: &[Told], has_numbers: bool) -> Html {
    if told.is_empty() {
        return tag::hint("The trace records no causes for this.");
    }
    let run = shown.run.get();
    let moment = |id| run.trace().get(id).map(|record| record.moment).unwrap_or_default();
    let current = told.iter().rposition(|told| moment(told.id) <= shown.view.moment);
    let rows = told.iter().enumerate().map(|(place, told)| {
        let onclick = dispatch.callback::<MouseEvent>(Explain::Event(told.id, told.pick.clone()));
        html! {
            <li key={told.id.0}>
                <button type="button" class="log-row chain-row" {onclick}
                    aria-current={(current == Some(place)).then_some("step")}>
                    { step_number(has_numbers.then_some(place + 1)) }{ " " }
                    <span class="log-time">{ instant(moment(told.id).time) }</span>{ " " }
                    <span class="log-what">{ &told.text }</span>
                </button>
            </li>
        }
    });
    html! { <ol class="plain chain">{ for rows }</ol> }
}
