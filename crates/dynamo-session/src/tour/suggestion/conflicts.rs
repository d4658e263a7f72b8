//! The steps of the chapter on conflicts. One client adds an item, and then the other removes one.
//! In this order, a union brings back the second item and last write wins loses the first.

use dynamo_core::{ClientId, Strictness, Versioning};
use dynamo_sim::Command;
use dynamo_sim::script::{OperationKind, Setting};

use super::facts::Facts;
use super::{C1, Mechanism, Suggestion, TourStep, get, put, request, sloppy_quorum, write};
use crate::commands::presets::partition::{self, CLIENTS};
use crate::commands::proposal;
use crate::tour::chapter::Chapter;
use crate::tour::prediction::Prediction;

/// The basket at the start. It has an item that can be removed.
const BASKET: &str = "milk, tea";

/// c1 fills the basket, and c2 reads it.
pub(super) fn opening(facts: &Facts) -> Option<Suggestion> {
    let read = request(facts, CLIENTS[1], OperationKind::Get { not_found: None }, None);
    let stages = vec![vec![write(facts, C1, Some(BASKET.into()))], vec![read]];
    let is_due =
        facts.view.minted.is_empty() && facts.view.settings.strictness == Strictness::Sloppy;
    is_due.then(|| {
        Suggestion::with(
            "fill the basket",
            "What if two clients share a basket?",
            TourStep::Do(stages),
        )
    })
}

/// Both clients have the same version, and the network splits between them.
pub(super) fn split(facts: &Facts) -> Option<Suggestion> {
    if facts.has_seen_conflict() {
        if facts.last_merge().is_some_and(|it| !facts.has_read_since(it)) {
            return Some(get(facts, CLIENTS[1], "Is that the basket that c2 wanted?"));
        }
        let question = "Why not simply keep the later write?";
        let step = Suggestion::with("replay with timestamps", question, TourStep::Timestamps);
        return (facts.view.settings.config.versions != Versioning::Newest).then_some(step);
    }
    let cut = partition::cut(facts.view, facts.key).ok()?;
    if !facts.could_serve_both(&cut) {
        return sloppy_quorum(facts).or_else(|| smaller_quorum(facts));
    }
    Some(match CLIENTS.into_iter().find(|it| !facts.is_informed(*it)) {
        Some(client) => get(facts, client, "Do both clients start from the same version?"),
        None => Suggestion::new(
            "partition the network",
            "What if the network splits between them?",
            cut,
        ),
    })
}

fn smaller_quorum(facts: &Facts) -> Option<Suggestion> {
    let (_, r, w) = facts.view.settings.quorum.into();
    let (name, setting) = if w > 2 { ("W", Setting::W(2)) } else { ("R", Setting::R(2)) };
    let (label, question) =
        (format!("lower {name} to 2"), "Could both sides of a partition have a quorum?");
    (r.max(w) > 2).then(|| Suggestion::new(label, question, Command::Set(setting)))
}

/// Both clients write on their sides, and the first one misses the second one's write.
pub(super) fn while_partitioned(facts: &Facts) -> Option<Suggestion> {
    let since = facts.usable_partition().filter(|_| !facts.has_seen_conflict())?;
    let [one, other] = CLIENTS.map(|client| facts.last_write(client, since));
    let (first, second) = match (one, other) {
        (Some(one), Some(other)) if one.event < other.event => (one, other),
        (Some(one), Some(other)) => (other, one),
        _ => {
            let step = edit(
                facts,
                CLIENTS[usize::from(one.is_some())],
                one.and_then(|it| proposal::written(facts.view, it.started.request)),
            );
            return (facts.failures(since) < 2).then_some(step);
        }
    };
    let reader = first.started.request.client;
    let is_due = !facts.has_stale_read(second.event) && facts.would_miss(reader, second);
    let question = "Does a get now see both confirmed writes?";
    (is_due && facts.failures(since) < 2)
        .then(|| get(facts, reader, question).showing(Mechanism::StaleRead))
}

/// The question before the partition heals, if both clients have written during it.
pub(super) fn survivor(facts: &Facts) -> Option<Prediction> {
    let is_due = facts.chapter == Chapter::Conflicts && facts.last_merge().is_none();
    let since = facts.usable_partition().filter(|_| is_due)?;
    let [one, other] = CLIENTS.map(|client| facts.last_write(client, since));
    let puts = if one?.event < other?.event { [one?, other?] } else { [other?, one?] };
    Some(Prediction::Survivor(puts.map(|it| it.started.request)))
}

/// Adds an item, or removes one if the `other` side has written a longer basket.
fn edit(facts: &Facts, client: ClientId, other: Option<&str>) -> Suggestion {
    let question = match client {
        C1 => "Can c1 still change the basket?",
        _ => "Can c2 change it too, on the other side?",
    };
    let mut step = put(facts, client, question);
    if !facts.is_informed(client) {
        return step;
    }
    let longer = proposal::value(facts.view, facts.key, client);
    let own = longer.rsplit_once(", ").filter(|_| proposal::is_shopping_list(&longer));
    match (own, own.and_then(|(list, _)| list.rsplit_once(", "))) {
        (Some((list, _)), Some((rest, item))) if other.is_some_and(|it| it.len() > list.len()) => {
            let command = write(facts, client, Some(rest.into()));
            step = Suggestion::new(format!("remove {item} as {client}"), question, command);
        }
        (Some((_, item)), _) => step.label = format!("add {item} as {client}"),
        _ => {}
    }
    Suggestion { mechanism: facts.uses_fallback(client).then_some(Mechanism::SloppyQuorum), ..step }
}
