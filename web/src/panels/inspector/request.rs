//! Details of a request: who was asked, who answered, how it ended, and what it cost.

use dynamo_core::{Replica, RequestId, Role};
use dynamo_scene::Pick;
use dynamo_scene::words::Tone;
use dynamo_session::session::Playback;
use dynamo_session::shown::phrase::verb;
use dynamo_session::shown::{Shown, is_put};
use dynamo_sim::account::{Account, Contact};
use dynamo_sim::trace::Access;
use dynamo_sim::view::RequestView;
use dynamo_words as say;
use yew::prelude::*;

use super::layout::{facts, section, tile, tiles, title};
use super::operations::{chips, outcome, values};
use crate::kit::tag;
use crate::kit::text::{fact, woven};
use crate::panels::meter::cost_of;
use crate::parts::{key, link, node, time};
use crate::state::store::Dispatch;
use crate::words;

/// Whether each replica of the last coordinator has responded, in words.
pub fn responses(shown: &Shown, request: &RequestView) -> Vec<(Replica, &'static str)> {
    let account = Account::of(shown.run.get().trace(), &shown.view, request.started.request);
    let contacts = account.iter().filter_map(Account::latest).flat_map(|it| &it.contacts);
    let word = |contact: &Contact| match contact.response {
        Some(_) => say::operation_card::ANSWERED,
        None if request.ended.is_some() => "no response",
        None => say::operation_card::NO_ANSWER,
    };
    contacts.map(|contact| (contact.replica, word(contact))).collect()
}

pub fn inspect(shown: &Shown, dispatch: &Dispatch, id: RequestId) -> Html {
    let Some(view) = shown.view.requests.get(&id) else {
        return title("Request".into(), "Request", "has not started yet".into());
    };
    let started = &view.started;
    let client = link(dispatch, Pick::Client(id.client), id.client);
    let mut main = Vec::new();
    if let Some(values) = values(shown, view, usize::MAX) {
        main.push(fact(if is_put(view) { say::operation_card::VALUE } else { "Returned" }, values));
    }
    if let Access::Put { replaces, .. } = &started.access {
        main.push(fact("Context", chips(shown, &started.key, replaces, usize::MAX)));
    }
    let coordinator = match view.coordinator {
        Some(id) => node(dispatch, id),
        None if !view.replicas.is_empty() => client.clone(),
        None if view.ended.is_some() => "none".into(),
        None => say::operation_card::NOBODY_YET.into(),
    };
    main.push(fact(say::settings::COORDINATOR, coordinator));
    let letter = if is_put(view) { "W" } else { "R" };
    let quorum =
        format!("{letter} = {}, {}", started.needed, words::strictness(started.strictness));
    main.push(fact("Quorum", quorum.into()));
    if view.attempts > 1 {
        main.push(fact(say::operation_card::ATTEMPTS, view.attempts.to_string().into()));
    }
    let name = words::capital(verb(started));
    let remark = woven([key(dispatch, &started.key), client], |[key, client]| {
        format!("of {key} by {client}")
    });
    Html::from_iter([
        title(format!("{name} of {} by {}", started.key, id.client), &name, remark),
        outcome(shown, dispatch, view),
        facts(main),
        section(say::operation_card::REPLICAS, replicas(shown, dispatch, view)),
        tag::fold(
            "Timing and cost",
            Html::from_iter([timing(dispatch, view), cost_of(shown, view)]),
        ),
    ])
}

fn replicas(shown: &Shown, dispatch: &Dispatch, view: &RequestView) -> Vec<Html> {
    let (mut all, mut rows) = (Vec::new(), Vec::new());
    for (replica, response) in responses(shown, view) {
        all.push(match view.ended {
            _ if response == say::operation_card::ANSWERED => {
                tile(dispatch, replica.node, "replied", Tone::Good)
            }
            None => tile(dispatch, replica.node, "pending", Tone::Good),
            Some(_) => tile(dispatch, replica.node, "no reply", Tone::Unknown),
        });
        if replica.role != Role::Primary {
            let role = words::role(replica.role, shown.names());
            rows.push(tag::hint(format!("{} is the {role}.", shown.view.name(replica.node))));
        }
    }
    if !all.is_empty() {
        rows.insert(0, tiles(all));
    }
    rows
}

fn timing(dispatch: &Dispatch, view: &RequestView) -> Html {
    let started = &view.started;
    let mut all = vec![fact("Started at", time(view.at))];
    if let Some((at, _, event)) = view.ended {
        let show = Playback::Show(event, Some(Pick::Request(started.request)));
        all.push(fact(
            "Ended at",
            tag::button("link", time(at), dispatch.callback::<MouseEvent>(show)),
        ));
    }
    let via = started.via.map_or(say::caption::ITS_OWN_LIBRARY.into(), |via| node(dispatch, via));
    all.push(fact(say::operation_card::ASKED, via));
    if let Access::Get { not_found } = started.access {
        all.push(fact(say::settings::NOT_FOUND, words::not_found(not_found).into()));
    }
    all.push(fact("ID in scripts", started.request.to_string().into()));
    facts(all)
}
