//! Requests and how they ended: succeeded, failed or unknown. Word and colour tell these apart.

use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_core::{Key, RequestId};
use dynamo_explain::phrases::flags::anomaly_title;
use dynamo_explain::phrases::{Tone, WAITING, ended_after, tone};
use dynamo_scene::palette;
use dynamo_session::shown::log::writers;
use dynamo_session::shown::phrase::{Phrase, verb};
use dynamo_session::shown::{Shown, is_put};
use dynamo_session::words::text;
use dynamo_sim::english;
use dynamo_sim::trace::{Ended, Started};
use dynamo_sim::view::RequestView;
use itertools::Itertools;
use yew::prelude::*;

use super::layout::slot;
use crate::kit::tag;
use crate::kit::text::length;
use crate::parts::{chip, link, why};
use crate::state::store::Dispatch;

/// How many versions of a response are listed in a history.
const MOST_VERSIONS: usize = 8;

/// The last `most` of these requests, the newest first. Each is named by its verb and `about`.
pub(crate) fn history(
    shown: &Shown,
    dispatch: &Dispatch,
    all: &[&RequestView],
    most: usize,
    about: fn(&Started) -> String,
) -> Vec<Html> {
    let mut rows = Vec::new();
    for view in all.iter().rev().take(most) {
        let started = &view.started;
        let name = format!("{} {}", english::capitalized(verb(started)), text(&about(started)));
        let name = link(dispatch, Pick::Request(started.request), name);
        let content = slot(name, values(shown, view, MOST_VERSIONS).unwrap_or_default());
        rows.push(
            html! { <div class="operation">{ content }{ outcome(shown, dispatch, view) }</div> },
        );
    }
    if all.len() > most {
        rows.push(tag::hint(format!("and {} more in the log.", all.len() - most)));
    }
    rows
}

/// What a request has written or returned.
pub(crate) fn values(shown: &Shown, view: &RequestView, most: usize) -> Option<Html> {
    let puts = match &view.ended {
        _ if is_put(view) => vec![view.started.request],
        Some((_, Ended::Found { siblings }, _)) => writers(siblings),
        _ => return None,
    };
    Some(chips(shown, &view.started.key, &puts, most))
}

/// At most `most` versions with their values, oldest first.
pub(crate) fn chips(shown: &Shown, key: &Key, puts: &[RequestId], most: usize) -> Html {
    let in_order = puts.iter().sorted_by_cached_key(|put| shown.version(key, **put));
    let mut all: Vec<Html> = in_order.take(most).map(|put| chip(shown, key, *put)).collect();
    if puts.is_empty() {
        all.push(tag::hint("no version"));
    } else if puts.len() > most {
        all.push(tag::hint(format!("and {} more", puts.len() - most)));
    }
    html! { <div class="chip-row">{ all }</div> }
}

/// How a request ended, and how long it took.
fn outcome(shown: &Shown, dispatch: &Dispatch, view: &RequestView) -> Html {
    let Some((at, ended, event)) = &view.ended else { return tag::hint(WAITING) };
    // The client sees a success even if its result is wrong.
    let flag = shown.run.audit().flag(view.started.request, shown.events).map(|flag| flag.anomaly);
    let (look, verdict) = match tone(ended) {
        Tone::Good => ("is-ok", "Succeeded in"),
        Tone::Bad => ("is-failed", "Ended after"),
        Tone::Unknown => ("is-unknown", "Ended after"),
    };
    let name = Phrase::default().request(shown, view.started.request).to_string();
    html! {
        <p class={classes!("ending", look)}>
            <b>{ format!("{verdict} {}. ", length(at.since(view.at))) }</b>
            if tone(ended) != Tone::Good { { ended_after(ended, None, shown.names()) + " " } }
            if let Some(anomaly) = flag {
                <span class={classes!("flag-title", palette::severity_class(anomaly))}>{ anomaly_title(anomaly) }{ ". " }</span>
            }
            { why(dispatch, Question::Event(*event), name) }
        </p>
    }
}
