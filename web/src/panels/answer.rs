//! The answer to a client's last request, and which nodes hold its value.

use dynamo_core::{ClientId, NodeId, RequestId, Store};
use dynamo_scene::words::{Tone, ended_after_named, tone};
use dynamo_sim::explain::Question;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::sort::InOrder;
use crate::kit::text::{length, list, text, woven};
use crate::panels::timeout_hint::TimeoutHint;
use crate::run::shown::Shown;
use crate::run::store::{Dispatch, use_dispatch};
use crate::run::things::{node, stored_value, version, why};

/// The props of [`Answer`].
#[derive(Clone, PartialEq, Properties)]
pub struct AnswerProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The client.
    pub client: ClientId,
}

/// The answer to the client's last request.
#[component]
pub fn Answer(props: &AnswerProps) -> Html {
    let AnswerProps { shown, client } = props;
    let dispatch = use_dispatch();
    let Some((_, last)) = shown.view.requests.last_of(*client) else { return html! {} };
    html! {
        <div class="answer" role="status" aria-label={say::play::ANSWER}>
            { answer(shown, &dispatch, last) }
            if shown.queued > 0 { <p class="hint">{ say::play::waits(shown.queued) }</p> }
        </div>
    }
}

fn answer(shown: &Shown, dispatch: &Dispatch, asked: &RequestView) -> Html {
    let (request, key) = (asked.started.request, &asked.started.key);
    let Some((at, ended, event)) = &asked.ended else {
        return html! { <p class="ending is-open">{ say::play::WAITING }</p> };
    };
    let took = shown.run.get().trace().get(asked.event).map(|record| record.moment.time);
    let took = length(at.since(took.unwrap_or(*at)));
    let is_deletion = matches!(asked.started.access, Access::Put { value: None, .. });
    let said = match ended {
        Ended::Stored if is_deletion => say::play::deleted(took),
        Ended::Stored => say::play::stored(took),
        Ended::Found { siblings } => match siblings.as_slice() {
            [] => ended_after_named(ended, None, shown.names()),
            [one] if one.text().is_none() => say::play::found_deleted(took),
            [_] => say::play::found(took),
            more => say::play::in_conflict(more.len(), took),
        },
        Ended::Failed(_) | Ended::Unknown(_) => ended_after_named(ended, None, shown.names()),
    };
    let class = match tone(ended) {
        Tone::Good => "is-ok",
        Tone::Bad => "is-failed",
        Tone::Unknown => "is-unknown",
    };
    let values = match ended {
        Ended::Found { siblings } => siblings.as_slice(),
        _ => &[],
    };
    let values = values.iter().in_order(|it| shown.version(key, it.request));
    html! {
        <>
            <p class={classes!("ending", class)}>
                // A load of clients asks for other keys, too.
                if shown.focus.as_ref() != Some(key) { { text(key.as_str()) }{ ": " } }
                { said }{ " " }{ why(dispatch, Question::Event(*event), request) }
            </p>
            <ul class="versions">
                { for values.map(|sibling| html! {
                    <li>
                        { version(shown, key, sibling.request) }{ stored_value(sibling.text()) }
                    </li>
                }) }
            </ul>
            if matches!(ended, Ended::Stored) { { places(shown, dispatch, asked) } }
            if matches!(ended, Ended::Failed(_) | Ended::Unknown(_)) {
                <TimeoutHint shown={shown.clone()} started={asked.event} />
            }
        </>
    }
}

/// Which nodes hold what a request wrote, and which keep it as a hint.
fn places(shown: &Shown, dispatch: &Dispatch, asked: &RequestView) -> Html {
    let (request, key) = (asked.started.request, &asked.started.key);
    let has = |holder: &NodeId, store: &dyn Fn(&Store) -> bool| {
        shown.view.nodes.get(holder).into_iter().flat_map(|node| node.disk.iter()).any(
            |(slot, versions)| slot.key == *key && store(&slot.store) && holds(versions, request),
        )
    };
    let on = shown.nodes().into_iter().filter(|id| has(id, &|store| *store == Store::Main));
    let on: Vec<Html> = on.map(|id| node(dispatch, id)).collect();
    let hints = shown.view.nodes.iter().flat_map(|(keeper, node)| {
        let own = node.hints().filter(|(_, of, versions)| *of == key && holds(versions, request));
        own.map(|(owner, ..)| (*keeper, owner))
    });
    let hints = hints.map(|(keeper, owner)| {
        woven([node(dispatch, keeper), node(dispatch, owner)], |[keeper, owner]| {
            say::play::hint(keeper, owner)
        })
    });
    html! {
        <div>
            if !on.is_empty() { <p>{ woven([list(on)], |[nodes]| say::play::on(nodes)) }</p> }
            { for hints.map(|hint| html! { <p>{ hint }</p> }) }
        </div>
    }
}

fn holds(versions: &dynamo_core::Versions, request: RequestId) -> bool {
    versions.siblings().any(|(_, sibling)| sibling.request == request)
}
