//! The quorum bar, the labels of One key, and the headlines and captions of All keys.

use std::collections::BTreeSet;

use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::requests::trail::Trail;
use dynamo_core::{ClientId, Endpoint, Key, NodeId, RequestId, Timer, Versioning};
use dynamo_scene::layout::Size;
use dynamo_scene::shape::{Item, Touch};
use dynamo_scene::stage::Layer;
use dynamo_session::selection::Selection;
use dynamo_session::shown::Shown;
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::trace::Ended;

use super::facts::{Facts, key, nodes, number, puts_in};
use super::{Verdicts, parts};

pub const KINDS: &[&str] = &[
    "bar: voters",
    "bar: met",
    "bar: failed",
    "bar: waiting",
    "context: sent",
    "context: held",
    "client: wrote",
    "client: failed",
    "client: unknown",
    "client: missed",
    "label: conflict",
    "label: merge",
    "label: last write wins",
    "headline: lost for good",
    "headline: removed node",
    "headline: message",
    "caption: survives",
    "caption: had to move",
    "headline: unreachable",
    "headline: reachable",
    "headline: one copy",
    "caption: on no disk",
    "caption: stored on",
];

pub fn draw(shown: &Shown, mode: Mode) -> (RingData, Vec<Item>) {
    let selection = Selection::of(mode, shown.focus.clone());
    let sight = RingData::new(&shown.run, shown.view.clone(), shown.events, &selection);
    let frame = Frame { size: Size::new(1400.0, 594.0), has_power: false };
    let layers = sight.layers(frame, &mut Trail::default(), [Layer::Nodes, Layer::Holds]);
    (sight, layers.concat())
}

/// The texts of the items whose IDs begin alike, as one line.
fn line(items: &[Item], id: &str) -> String {
    let own = items.iter().filter(|item| item.id.starts_with(id));
    own.filter_map(|item| item.shape.text()).collect::<Vec<_>>().join(" ")
}

pub fn judge_one_key(shown: &Shown, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let (_, items) = draw(shown, Mode::Key);
    if let Some(bar) = items.iter().find(|item| item.id == "quorum.plate") {
        let Some(Touch::Pick(Pick::Request(id))) = bar.touch else { panic!("{bar:?}") };
        judge_bar(bar.title.as_deref().expect("a title"), id, facts, verdicts);
    }
    for (id, _) in (1..=3).filter_map(|it| shown.view.requests.last_of(ClientId(it))) {
        judge_client(&line(&items, &format!("client.{}.", id.client)), id, facts, verdicts);
        let own = facts.acknowledged(id).map(|_| [id].into());
        let held = facts.returned(id).or(own).unwrap_or_else(|| facts.held(id));
        // Of overlapping requests, the one that ends last leaves its context.
        let mut others = shown
            .view
            .requests
            .values()
            .filter(|it| it.started.request.client == id.client && it.started.request != id);
        let is_alone =
            others.all(|it| it.ended.as_ref().is_none_or(|end| end.2 < facts.request(id).event));
        for (kind, name, puts) in
            [("context: sent", "sent", facts.bases(id)), ("context: held", "held", held)]
        {
            let text = line(&items, &format!("context.{}.{name}", id.client));
            if !text.is_empty() && !text.contains('+') && (is_alone || name == "sent") {
                let is_true = facts.versions(&text) == puts
                    && (text.contains("no context") == puts.is_empty() || text.contains("forged"));
                verdicts.judge(kind, &text, is_true);
            }
        }
    }
    let text = line(&items, "conflict");
    if let Some([siblings]) = parts(&text, "Conflict *") {
        let all = facts.versions(siblings);
        let is_sibling = |put: &RequestId| {
            !facts.holders(*put).is_empty()
                && all.iter().all(|other| other == put || facts.are_concurrent(*put, *other))
        };
        verdicts.judge("label: conflict", &text, all.len() > 1 && all.iter().all(is_sibling));
    } else if let Some([put, siblings]) =
        parts(&text, "* replaces *").or(parts(&text, "* deletes *"))
    {
        let put = facts.version(put);
        let is_true = facts.versions(siblings).is_subset(&facts.bases(put))
            && facts.is_delete(put) == text.contains("deletes")
            && !facts.holders(put).is_empty();
        verdicts.judge("label: merge", &text, is_true);
    } else if let Some([kept, losers]) = parts(&text, "kept * and discarded *") {
        let kept = facts.version(kept);
        let has_lost = |put| facts.outranks(kept, put) && !facts.descends(kept, put);
        let is_true =
            !facts.holders(kept).is_empty() && facts.versions(losers).into_iter().all(has_lost);
        verdicts.judge("label: last write wins", &text, is_true);
    }
}

/// The bar tells what its coordinator has counted and decided, whatever became of the response.
fn judge_bar(text: &str, id: RequestId, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let request = facts.request(id);
    let node = request.coordinator.or(request.started.via);
    let at = node.map_or(id.client.into(), Endpoint::Node);
    let [successes, failures] = facts.of_last_attempt(id, at).verdicts(id);
    let mut judge = |kind, is_true| verdicts.judge(kind, &format!("{id} at {at}: {text}"), is_true);
    let voters = nodes(text);
    judge("bar: voters", voters.is_subset(&facts.responders(id, Some(at))));
    // A client's library sends no response, and a node can crash before it does.
    let has_met = successes.contains(&at) || facts.has_met(id, at);
    let is_waiting =
        node.is_some_and(|it| facts.view.nodes[&it].timers.contains_key(&Timer::Deadline(id)));
    if text.ends_with('✓') {
        let is_full = voters.is_empty() || voters.len() >= request.started.needed.into();
        judge("bar: met", has_met && is_full);
    } else if text.ends_with('✗') {
        judge("bar: failed", !has_met && (!is_waiting || failures.contains(&at)));
    } else {
        judge("bar: waiting", request.ended.is_none() || is_waiting);
    }
}

fn judge_client(text: &str, id: RequestId, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let mut judge = |kind, is_true| verdicts.judge(kind, text, is_true);
    if text.contains("wrote") || text.contains("deleted ✓") {
        judge("client: wrote", facts.acknowledged(id).is_some());
    } else if text.contains("failed") {
        let has_failed = matches!(facts.ended(id), Some(Ended::Failed(_)));
        judge("client: failed", has_failed && !facts.was_stored(id));
    } else if text.contains("timed out") || text.contains("not confirmed") {
        let is_true = matches!(
            facts.ended(id),
            Some(Ended::Unknown(_) | Ended::Failed(dynamo_core::effect::Refusal::NoAnswer))
        );
        judge("client: unknown", is_true);
    }
    if let Some([missed]) = parts(text, "missed *") {
        let put = facts.version(&missed[..1]);
        let was_due = facts.acknowledged(put).is_some_and(|it| it < facts.request(id).event);
        judge("client: missed", was_due && facts.returned(id).is_some_and(|it| !it.contains(&put)));
    }
    if text.contains("write lost") {
        judge("client: lost", facts.acknowledged(id).is_some() && facts.holders(id).is_empty());
    }
}

/// How many keys have an acknowledged value that passes a test.
fn keys_with(facts: &Facts<'_>, test: &dyn Fn(RequestId) -> bool) -> usize {
    let puts = facts.view.requests.values().map(|it| (&it.started.key, it.started.request));
    let values = puts.filter(|(_, put)| facts.acknowledged(*put).is_some() && test(*put));
    values.map(|(key, _)| key).collect::<BTreeSet<_>>().len()
}

/// The nodes whose disks have anything of a key.
fn copies(facts: &Facts<'_>, key: &Key) -> BTreeSet<NodeId> {
    let has = |node: &&NodeId| {
        facts.view.nodes[node].disk.iter().any(|it| it.0.key == *key && !puts_in(it.1).is_empty())
    };
    facts.view.nodes.keys().filter(has).copied().collect()
}

pub fn judge_all_keys(shown: &Shown, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let ((sight, items), view) = (draw(shown, Mode::Keys), facts.view);
    let is_running = |node: &NodeId| view.nodes[node].is_up() && !view.nodes[node].machine.paused;
    let running = |nodes: BTreeSet<NodeId>| nodes.into_iter().filter(is_running).count();
    let is_gone = |put| facts.coverers(put).is_empty();
    let lost = keys_with(facts, &|put| is_gone(put) && !facts.is_in_flight(put));
    let is_outside =
        |nodes: &BTreeSet<NodeId>| nodes.iter().all(|it| view.ring.member(*it).is_none());
    let removed = keys_with(facts, &|put| {
        [facts.holders(put), facts.coverers(put)].iter().any(|it| !it.is_empty() && is_outside(it))
    });
    let in_flight =
        keys_with(facts, &|put| is_outside(&facts.coverers(put)) && facts.is_in_flight(put));
    let down = view.minted.keys().map(|key| copies(facts, key));
    let down = down.filter(|it| !it.is_empty() && running(it.clone()) == 0).count();
    // What one client reaches across a partition is judged by its requests, in `outage.rs`.
    let is_settled = view.links.cuts.is_empty()
        && view.links.clogs.is_empty()
        && !view.flights.values().any(|it| it.message.as_write().is_some())
        && view.nodes.values().all(|it| it.disk_queue.is_empty());

    let text = line(&items, "legend.risk");
    let headline = items.iter().filter(|it| matches!(&*it.id, "legend.risk" | "legend.risk.more"));
    let headline = headline.filter_map(|it| it.shape.text()).collect::<Vec<_>>().join(" ");
    let mut judge = |kind, is_true| verdicts.judge(kind, &text, is_true);
    if headline.contains("lost") {
        judge("headline: lost for good", number(&headline) <= lost);
    } else if headline.contains("on a removed node") {
        judge("headline: removed node", number(&headline) <= removed);
    } else if headline.contains("in a message") {
        judge("headline: message", number(&headline) <= in_flight);
    } else if headline.contains("unreachable") && is_settled {
        judge("headline: unreachable", number(&headline) <= down);
    } else if headline.contains("reachable") && is_settled {
        judge(
            "headline: reachable",
            keys_with(facts, &|put| {
                !facts.is_delete(put)
                    && running(facts.coverers(put)) == 0
                    && !facts.is_collected(put)
            }) == 0,
        );
    } else if headline.contains("one copy") && is_settled {
        judge(
            "headline: one copy",
            number(&headline)
                <= view.minted.keys().filter(|key| running(copies(facts, key)) == 1).count()
                    + keys_with(facts, &|put| running(facts.coverers(put)) == 1),
        );
    }

    let Some(text) = sight.caption(None) else { return };
    let mut judge = |kind, is_true| verdicts.judge(kind, &text, is_true);
    if text.contains("is on no disk") {
        judge("caption: on no disk", number(&text) <= lost);
    } else if text.contains("survives only") {
        judge("caption: survives", number(&text) <= removed + in_flight);
    } else if let Some([count, holder]) = parts(&text, ". * had to move, but * has a copy") {
        let is_orphan = |key: &&Key| {
            let mut members =
                copies(facts, key).into_iter().filter(|it| view.ring.member(*it).is_some());
            members.next().is_none() && nodes(holder).is_subset(&copies(facts, key))
        };
        judge(
            "caption: had to move",
            number(count) <= view.minted.keys().filter(is_orphan).count(),
        );
    } else if text.starts_with("Every copy of") {
        judge("caption: down", number(&text) <= down);
    } else if text.contains("no stored key had to move") {
        let is_placed = |key: &Key| {
            let old = view.newest().previous_ring().preference(key, view.founding.n());
            let mut new =
                view.primaries(key).into_iter().filter(|it| !old.primaries().contains(it));
            let stored = old.primaries().iter().any(|it| view.nodes[it].replica(key).is_some());
            !stored || new.all(|it| view.nodes[&it].replica(key).is_some())
        };
        judge("caption: nothing moved", view.minted.keys().all(is_placed));
    } else if let Some([list]) = parts(&text, "basket is stored on *") {
        judge("caption: stored on", nodes(list).is_subset(&copies(facts, &key())));
    } else if text.contains("Every replica is current")
        && facts.scheme() != Versioning::Clocks
        && is_settled
    {
        let is_current = |key: &Key| {
            let replicas = view
                .primaries(key)
                .into_iter()
                .map(|it| view.nodes[&it].replica(key).map(puts_in).unwrap_or_default());
            replicas.collect::<BTreeSet<_>>().len() == 1
        };
        judge("caption: current", view.minted.keys().all(is_current));
    }
}
