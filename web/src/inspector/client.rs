//! Details of a client: its requests, and the contexts that it holds.

use dynamo_core::ClientId;
use dynamo_explain::phrases::text::instant;
use dynamo_session::shown::Shown;
use dynamo_sim::english;
use itertools::Itertools;
use yew::prelude::*;

use super::layout::{list, section, slot, title};
use super::operations::{chips, history};
use crate::kit::tag;
use crate::parts::key;
use crate::state::store::Dispatch;

/// How many requests are listed.
const MOST: usize = 6;

pub(crate) fn inspect(shown: &Shown, dispatch: &Dispatch, id: ClientId) -> Html {
    let client = shown.view.clients.get(&id);
    let own = shown.view.requests.values().map(|view| &**view);
    let own = own.filter(|view| view.started.request.client == id);
    let own = own.sorted_by_cached_key(|view| view.event).collect_vec();
    let remark = match own.len() {
        0 => "has sent no request yet".into(),
        count => format!("has sent {}", english::counted(count, "request")),
    };
    let mut routing = Vec::new();
    if let Some(zone) = shown.run.get().script().setup.client_zones.get(&id) {
        routing.push(
            format!("This client is in {zone}, and uses its nodes while they are up.").into(),
        );
    }
    if let Some((from, epoch, since)) = client.and_then(|client| client.ring) {
        routing.push(
            format!(
                "Uses the ring fetched from {} at {} (epoch {epoch}).",
                shown.view.name(from),
                instant(since)
            )
            .into(),
        );
    }
    let (mut contexts, mut others) = (Vec::new(), Vec::new());
    for (of, seen) in client.into_iter().flat_map(|client| &client.held) {
        let seen = seen.iter().copied().collect_vec();
        let group = if shown.focus.as_ref() == Some(of) { &mut contexts } else { &mut others };
        group.push(slot(key(dispatch, of), chips(shown, of, &seen, usize::MAX)));
    }
    if !others.is_empty() {
        contexts.push(tag::fold("Other keys", list(others)));
    }
    Html::from_iter([
        title(format!("Client {id}"), &id.to_string(), remark.into()),
        section("Routing", routing),
        section("Context for its next put", contexts),
        section(
            "Requests, newest first",
            history(shown, dispatch, &own, MOST, |started| started.key.as_str().into()),
        ),
    ])
}
