//! Suggests what to try next: first hinted handoff, then a partition from the stale read to the
//! merge. The suggestion depends only on the run, so it also fits after any detour.

use dynamo_core::{ClientId, Endpoint, NodeId};
use dynamo_sim::trace::Ended;
use dynamo_sim::view::RequestView;
use dynamo_sim::{EventId, View};
use dynamo_words as say;
use dynamo_words::next_step;
use yew::prelude::*;

use crate::run::cluster::is_running;
use crate::run::index::MarkKind;
use crate::run::shown::{PanelProps, Shown, is_put};

/// The clients that the Partition button separates.
const CLIENTS: [ClientId; 2] = [ClientId(1), ClientId(2)];

fn next(shown: &Shown) -> Option<String> {
    let view = &shown.view;
    let audit = shown.run.audit();
    let partition = audit.partitions().iter().rfind(|it| (it.event.0 as usize) < shown.events);
    let is_down = |id: &NodeId| view.nodes.get(id).is_some_and(|node| !node.is_up());
    let hint = view.nodes.iter().find_map(|(id, node)| Some((*id, node.hints().next()?.0)));
    if let Some(partition) = partition.filter(|_| !view.links.cuts.is_empty()) {
        if are_separated(view) {
            return Some(while_partitioned(shown, partition.event));
        }
        let (fallback, primary) = hint?;
        if view.links.cuts.holds_back(fallback.into(), primary.into()) {
            return Some(say::next::heal(view.name(fallback), view.name(primary)));
        }
    }
    if let Some((fallback, primary)) = hint.filter(|(_, primary)| is_down(primary)) {
        return Some(say::next::bring_back(view.name(fallback), view.name(primary)));
    }
    if let Some(partition) = partition.filter(|_| view.links.cuts.is_empty()) {
        return after_healing(shown, partition.event).map(str::to_string);
    }
    if hint.is_some() || partition.is_some() {
        return None;
    }
    if let Some(node) = awaits_repair(shown) {
        return Some(next_step::repair(view.name(node)));
    }
    let marks = shown.run.index().marks.iter().take_while(|mark| mark.moment <= view.moment);
    let has_been = |kind: MarkKind| marks.clone().any(|mark| mark.kind == kind);
    if let Some(down) = view.nodes.keys().find(|id| is_down(id)) {
        let last = marks.filter(|it| matches!(it.kind, MarkKind::Crash | MarkKind::Stored)).last();
        let has_written = last.is_some_and(|it| it.kind == MarkKind::Stored);
        return (!has_written).then(|| say::next::write_again(view.name(*down)));
    }
    if has_been(MarkKind::HintDelivered) {
        Some(next_step::PARTITION.to_string())
    } else if has_been(MarkKind::Stored) {
        Some(say::controls::TRY_CRASH.to_string())
    } else {
        Some(say::next::write(view.settings.quorum.n()))
    }
}

/// A primary that has restarted without the focused key, which another node still has.
fn awaits_repair(shown: &Shown) -> Option<NodeId> {
    let (view, key) = (&shown.view, shown.focus.as_ref()?);
    let has_key = |node: &NodeId| view.nodes.get(node).is_some_and(|it| it.replica(key).is_some());
    let starts = shown.run.index().lossy_starts.iter().filter(|(at, _)| *at <= view.moment.time);
    let mut empty =
        starts.map(|(_, node)| *node).filter(|it| is_running(view, *it) && !has_key(it));
    empty.find(|node| view.primaries(key).contains(node) && view.nodes.keys().any(has_key))
}

/// The completed requests for the focused key that the user has made since an event.
fn requests(shown: &Shown, since: EventId) -> impl Iterator<Item = &RequestView> {
    shown.view.requests.values().map(|it| &**it).filter(move |it| {
        it.event > since
            && it.ended.is_some()
            && shown.focus.as_ref() == Some(&it.started.key)
            && shown.run.index().is_scripted(it.started.request)
    })
}

/// Whether the two clients have no node in common.
fn are_separated(view: &View) -> bool {
    let is_cut =
        |node: NodeId, client| view.links.cuts.holds_back(Endpoint::Client(client), node.into());
    view.nodes.keys().all(|node| CLIENTS.into_iter().any(|client| is_cut(*node, client)))
}

fn while_partitioned(shown: &Shown, since: EventId) -> String {
    let [one, other] = CLIENTS.map(|client| {
        let puts = requests(shown, since).filter(|it| it.started.request.client == client);
        puts.filter(|it| is_put(it)).max_by_key(|it| it.event)
    });
    let has_failed = |put: &&RequestView| !matches!(put.ended, Some((_, Ended::Stored, _)));
    if one.iter().chain(&other).any(has_failed) {
        return next_step::HEAL.to_string();
    }
    let (first, second) = match (one, other) {
        (None, None) => return next_step::first_write(CLIENTS[0]),
        (Some(_), None) => return next_step::second_write(CLIENTS[1]),
        (None, Some(_)) => return next_step::second_write(CLIENTS[0]),
        (Some(one), Some(other)) if one.event < other.event => (one, other),
        (Some(one), Some(other)) => (other, one),
    };
    match requests(shown, second.event).any(|it| !is_put(it)) {
        true => next_step::HEAL.to_string(),
        false => next_step::read(first.started.request.client, second.started.request.client),
    }
}

fn after_healing(shown: &Shown, since: EventId) -> Option<&'static str> {
    let last = requests(shown, since).max_by_key(|it| it.event)?;
    let (request, audit) = (last.started.request, shown.run.audit());
    let (_, ended, _) = last.ended.as_ref()?;
    if matches!(ended, Ended::Found { siblings } if siblings.len() > 1) {
        return Some(next_step::MERGE);
    }
    let has_more =
        audit.flag(request, shown.events).is_some() || !audit.concurrent(request).is_empty();
    has_more.then_some(next_step::READ_AGAIN)
}

/// The suggestion under the result.
#[component]
pub fn NextStep(props: &PanelProps) -> Html {
    html! { if let Some(text) = next(&props.shown) { <p class="next">{ text }</p> } }
}
