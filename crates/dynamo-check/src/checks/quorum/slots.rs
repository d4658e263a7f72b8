//! The rules by which a coordinator chooses and counts replicas (`docs/protocol.md`, 4.5 and 4.6).
//!
//! A fault often explains a stale read, and would hide a bug with the same outcome. These rules are
//! therefore checked when a node acts. Only a fault of the nodes concerned suspends one.
//!
//! - A primary and its fallback fill one slot. A fallback does not count as a primary. Neither a
//!   `not-mine` response nor the hint of a coordinator outside the preference list counts toward a
//!   quorum.
//! - A node never responds `not-mine` for a key that it owns in its ring in effect.
//! - Empty responses count as the setting `not-found` says. A fallback's empty response does not
//!   count while a primary may still respond, or if its primary responded `not-mine`.
//! - A read fails as soon as R responses with data have become impossible.
//! - During a membership change, a write has W acknowledgements on every ring, and a future primary
//!   gets a replica, not a hint.
//! - A fallback is the next healthy node, and replaces only a primary that is suspected, timed out
//!   or declined. It returns its hints. No strict request uses one, and no read once R is met.

use dynamo_core::collections::Set;
use dynamo_core::ring::{Replica, Role};
use dynamo_core::{Endpoint, Fact, Message, NodeId, NotFound, Strictness};
use dynamo_sim::trace::{Access, EventId, Started};
use dynamo_sim::{Finding, TraceEvent};

use crate::causes::Known;
use crate::check::property::Step;
use crate::model::{Reply, Round, noted};

/// The rule that was broken.
type Broken = Option<&'static str>;

pub(super) fn see(step: &mut Step) {
    let known = step.known;
    if let TraceEvent::MessageSent { name, message, .. } = &step.record.event
        && let (Message::NotMine(it), Endpoint::Node(node)) = (&**message, name.from)
        && known.ring_in_use(node).is_some_and(|own| own.owners(&it.slot.key).contains(&node))
    {
        let rule = "a primary responded not-mine for its own key";
        step.violate(Finding { node: Some(node), ..step.broken(rule) });
    }
    let Some((by, fact)) = noted(&step.record.event) else { return };
    let (Fact::Coordinates { request, .. }
    | Fact::FallbackChosen { request, .. }
    | Fact::QuorumMet { request, .. }
    | Fact::QuorumMissed { request, .. }
    | Fact::NotFound { request, .. }) = *fact
    else {
        return;
    };
    let (Some(started), Some(round)) =
        (known.oracle.operation(request), known.requests.round(request, by))
    else {
        return;
    };
    let broken = match round.decided == Some(step.id) {
        true => miscount(started, round).or_else(|| short_ring(started, round, known)),
        false if matches!(fact, Fact::QuorumMissed { .. }) => late_failure(started, round),
        false => wrong_fallback(started, round, step.id, known),
    };
    if let Some(rule) = broken {
        step.violate(Finding { request: Some(request), ..step.broken(rule) });
    }
}

/// What is wrong with a fallback that this event chose.
fn wrong_fallback(started: &Started, round: &Round, id: EventId, known: &Known) -> Broken {
    let may_skip = |node| known.trails.may_skip(started.request, round, node, known);
    let is_put = matches!(started.access, Access::Put { .. });
    // Its disk has a ring that the coordinator is about to learn of. It then chooses again.
    let is_switching = || matches!(round.by, Endpoint::Node(by) if known.io.is_switching(by));
    let mut chosen = round.asked.iter().filter(|(_, at)| *at == id);
    chosen.find_map(|(Replica { node, role }, _)| {
        let Role::Fallback { missing } = *role else { return None };
        let skips_a_node = || {
            let Endpoint::Node(by) = round.by else { return false };
            let membership = known.cluster.memberships.of(by);
            let list = membership.ring.preference(&started.key, membership.n());
            let mut earlier = list.others().iter().take_while(|it| *it != node);
            let is_same_ring = round.is_simple && !known.transitions.changed_since(round.began);
            is_same_ring && earlier.any(|it| !round.has_asked(*it) && !may_skip(*it))
        };
        Some(if started.strictness == Strictness::Strict {
            "a strict request used a fallback"
        } else if !may_skip(missing) {
            "a fallback replaced a primary that had neither timed out nor declined"
        } else if round.decided.is_some() && !is_put {
            "a read asked a fallback after R was met"
        } else if is_put && id == round.began && round.owners.contains(node) && !is_switching() {
            "a future primary got a hint instead of a replica"
        } else {
            skips_a_node().then_some("a fallback was not the next healthy node of the ring")?
        })
    })
}

/// What is wrong with the count on a single ring.
fn miscount(started: &Started, round: &Round) -> Broken {
    let slots = |test: &dyn Fn(Replica) -> bool| {
        round.quorum().filter(|it| test(*it)).map(|it| it.place()).collect::<Set<NodeId>>().len()
    };
    let is_empty = |it: Replica| round.read(it.node).is_some_and(|it| it.is_empty());
    let is_awaited = |it: Replica| it.hint().is_none() && round.reply(it.node).is_none();
    let waits = !round.is_overdue && round.replicas().any(is_awaited);
    let is_early = |it: Replica| {
        it.hint().is_some_and(|primary| {
            is_empty(it) && (waits || round.reply(primary) == Some(&Reply::NotMine))
        })
    };
    let (needed, counted) = (usize::from(started.needed), slots(&|it| !is_early(it)));
    // Suspected primaries may be missing from the round, which only lowers these thresholds.
    let n = round.replicas().filter(|it| it.hint().is_none()).count();
    let enough_empty = match started.access {
        Access::Get { not_found: NotFound::Waits } => Some((n + 1).saturating_sub(needed)),
        Access::Get { not_found: NotFound::Majority } => Some(n / 2 + 1),
        _ => None,
    };
    let full = slots(&|it| !is_empty(it));
    Some(if !round.is_simple {
        return None;
    } else if slots(&|_| true) < needed {
        "too few replica slots had responded, since a primary and its fallback fill only one"
    } else if slots(&|it| it.hint().is_none()) < started.strictness.primaries(started.needed).into()
    {
        "too few of the responses came from primaries"
    } else if counted < needed {
        "an empty fallback counted toward R although a primary could still return the key"
    } else {
        let is_short = enough_empty.is_some_and(|it| full < needed && (full > 0 || counted < it));
        is_short.then_some("empty responses counted toward R against the not-found setting")?
    })
}

/// Unless empty responses count, a read fails as soon as too few replicas can have the key.
fn late_failure(started: &Started, round: &Round) -> Broken {
    let Access::Get { not_found: NotFound::Waits | NotFound::Majority } = started.access else {
        return None;
    };
    let primaries = || round.replicas().filter_map(|it| round.read(it.node));
    let empty = primaries().filter(|it| it.is_empty()).count();
    let is_plain = round.is_simple && round.replicas().all(|it| it.hint().is_none());
    let is_lost = empty + usize::from(started.needed) > round.owners.len();
    (is_plain && is_lost && !round.owners.is_empty() && empty < primaries().count())
        .then_some("a read waited for its deadline although R had become impossible")
}

/// During a membership change, a write needs W acknowledgements on every ring.
fn short_ring(started: &Started, round: &Round, known: &Known) -> Broken {
    let (Endpoint::Node(by), Access::Put { .. }, false) =
        (round.by, &started.access, round.is_simple)
    else {
        return None;
    };
    let stored: Set<NodeId> = round.quorum().map(|it| it.node).collect();
    let lists = known.ring_in_use(by)?.write_lists(&started.key);
    let is_short = lists.iter().any(|list| {
        let own = list.primaries().iter().filter(|it| stored.contains(it)).count();
        let is_replaced = |it: &&NodeId| {
            started.strictness != Strictness::Strict
                && !stored.contains(it)
                && known.trails.may_skip(started.request, round, **it, known)
        };
        let fallbacks = list.primaries().iter().filter(is_replaced).count().min(stored.len() - own);
        own + fallbacks < started.needed.into()
    });
    is_short.then_some("the write had fewer than W acknowledgements on one of the rings")
}
