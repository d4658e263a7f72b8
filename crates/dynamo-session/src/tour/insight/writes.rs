//! What a put, a merge and a handoff have done.

use dynamo_analysis::account::{Claim, Statement};
use dynamo_analysis::replicas::merged;
use dynamo_core::effect::Refusal;
use dynamo_core::{Endpoint, NodeId, RequestId, Strictness};
use dynamo_explain::phrases::length;
use dynamo_explain::steps::RunStep;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;
use dynamo_sim::{english, hold};

use super::{Insight, Scene};
use crate::commands::proposal::{is_shopping_list, written};
use crate::tour::chapter::Chapter;

/// The items of a version, if it is a shopping list.
fn items<'a>(scene: &Scene<'a>, put: RequestId) -> Vec<&'a str> {
    let list = written(scene.view, put).filter(|it| is_shopping_list(it));
    list.into_iter().flat_map(|it| it.split(", ")).collect()
}

/// The versions that a put has replaced.
fn parents<'a>(scene: &Scene<'a>, put: RequestId) -> &'a [RequestId] {
    match scene.view.requests.get(&put).map(|it| &it.started.access) {
        Some(Access::Put { replaces, .. }) => replaces,
        _ => &[],
    }
}

/// An item of the versions before a put that the put lacks.
fn removed<'a>(scene: &Scene<'a>, put: RequestId) -> Option<&'a str> {
    let own = Some(items(scene, put)).filter(|it| !it.is_empty())?;
    parents(scene, put).iter().flat_map(|it| items(scene, *it)).find(|it| !own.contains(it))
}

/// The fallbacks that counted toward a request's quorum.
pub(super) fn fallbacks(scene: &Scene<'_>, request: &RequestView) -> Vec<NodeId> {
    let account = scene.account(request);
    let quorum = account.as_ref().and_then(|account| Some(account.quorum(account.success()?)));
    quorum.iter().flatten().filter(|it| it.hint().is_some()).map(|it| it.node).collect()
}

/// Whether more than a missing replica made a request fail. The tour's own texts cover only that.
fn is_unusual(causes: &[Statement]) -> bool {
    let is_usual = |claim: &Claim| match claim {
        Claim::Rings { .. } | Claim::Met { .. } | Claim::Stored { .. } => false,
        _ => claim.is_obvious() || !claim.is_cause(),
    };
    !causes.iter().all(|statement| is_usual(&statement.claim))
}

/// How long a request took.
fn latency(request: &RequestView) -> Option<String> {
    Some(length(request.ended.as_ref()?.0.since(request.at)))
}

pub(super) fn put(scene: &Scene<'_>, put: &RequestView) -> Option<Insight> {
    let (id, w) = (put.started.request, put.started.needed);
    let mut holders = scene.view.primaries(scene.key);
    holders.retain(|it| scene.has(*it, id));
    match put.ended.as_ref()?.1 {
        Ended::Stored if parents(scene, id).len() > 1 => Some(merge(scene, id)),
        Ended::Stored => held(scene, put)
            .or_else(|| one_sided(scene, put))
            .or_else(|| hinted(scene, put))
            .or_else(|| replicated(scene, put)),
        _ if let Some(text) = scene.failure(put, is_unusual) => {
            Some(Insight::new(format!("{} has no confirmation", id.client), text))
        }
        Ended::Failed(Refusal::TooFewReachable { .. })
            if put.started.strictness == Strictness::Strict =>
        {
            Some(Insight::new(
                "A strict quorum refuses the put",
                "A *strict quorum* counts only primaries, the key’s own replicas. The *coordinator*, which handles the request, suspects that too many are down: they missed a reply. So it asks nobody and stores nothing.",
            ))
        }
        Ended::Unknown(_) if !holders.is_empty() => Some(Insight::new(
            "The put timed out, and is not rolled back",
            format!(
                "{}’s {}put waited in vain for W = {w} confirmations, so its outcome is unknown. Yet {} already stored {}, and nothing undoes that.",
                id.client,
                if put.started.strictness == Strictness::Strict { "strict " } else { "" },
                scene.names(&holders),
                scene.valued(id)
            ),
        )),
        _ => Some(Insight::new(
            format!("{} has no confirmation", id.client),
            scene.failure(put, |_| true).unwrap_or_else(|| {
                format!("No response told it that W = {w} nodes have the write.")
            }),
        )),
    }
}

fn replicated(scene: &Scene<'_>, put: &RequestView) -> Option<Insight> {
    let (id, view) = (put.started.request, scene.view);
    let (n, r, w) = view.quorum().into();
    let mut holders = view.primaries(scene.key);
    holders.retain(|it| scene.has(*it, id));
    let (version, nodes) = (scene.versions(&[id]), scene.names(&holders));
    let is_everywhere = holders.len() == usize::from(n);
    Some(match scene.chapter {
        _ if holders.is_empty() => return None,
        Chapter::Handoff if is_everywhere && n == 3 && w == 2 && view.requests.len() == 1 => Insight::opening(),
        Chapter::Quorums => Insight::new(
            "Three numbers: N, R and W",
            format!("N = {n} replicas store the basket. A put waits until W = {w} of them confirm it, and a read, called a get, until R = {r} of them reply."),
        )
        .with_quorums(),
        Chapter::Repair if is_everywhere => Insight::new(
            "The replicas agree",
            format!("{nodes} {} {version} on disk. Replicas are the first nodes of a key’s *preference list*, which runs clockwise from its hash (▲). Any of them can coordinate a request.", english::form(holders.len(), "has", "have")),
        ),
        _ => Insight::new(
            if is_everywhere { "The replicas agree" } else { "The put reached some replicas" },
            format!("{nodes} {} {version} on disk.", english::form(holders.len(), "has", "have")),
        ),
    })
}

/// A confirmed put, one of whose writes is held.
fn held(scene: &Scene<'_>, put: &RequestView) -> Option<Insight> {
    let (id, w) = (put.started.request, put.started.needed);
    let is_own = |it: &dynamo_sim::view::Flight| {
        it.name.subject == id.into() && it.message.as_write().is_some()
    };
    let Endpoint::Node(slow) = hold::held(scene.view).find(|(_, it)| is_own(it))?.1.name.to else {
        return None;
    };
    let before = parents(scene, id).first().and_then(|it| scene.view.requests.get(it));
    let before = before.filter(|it| it.started.needed != w).and_then(|it| latency(it));
    let heading = format!(
        "Confirmed in {}{}",
        latency(put)?,
        before.map(|it| format!(" instead of {it}")).unwrap_or_default()
    );
    let text = format!(
        "With W = {w}, the put waits for only {w} of the replicas. {} is still in flight to {}, and held so that you can see it.",
        scene.versions(&[id]),
        scene.view.name(slow),
    );
    // The drawing of the quorums would answer the prediction that follows.
    Some(Insight::new(heading, text))
}

/// A put on one side of a partition.
fn one_sided(scene: &Scene<'_>, put: &RequestView) -> Option<Insight> {
    let (id, view) = (put.started.request, scene.view);
    let mut unaware = view.primaries(scene.key);
    unaware.retain(|it| !scene.has(*it, id));
    if view.links.cuts.is_empty() || unaware.is_empty() {
        return None;
    }
    let before: Vec<&str> = parents(scene, id).iter().flat_map(|it| items(scene, *it)).collect();
    let added = items(scene, id).into_iter().find(|it| !before.contains(it));
    let change = match (removed(scene, id), added) {
        (Some(item), _) => format!("removed {item}"),
        (None, Some(item)) => format!("added {item}"),
        (None, None) => "wrote".into(),
    };
    let (version, context) = (scene.valued(id), scene.versions(parents(scene, id)));
    let unseen: Vec<RequestId> =
        scene.run.audit().concurrent(id).iter().map(|it| it.with).collect();
    let effect = match (&*context, &unseen[..]) {
        _ if !scene.has_contexts() => format!("It wrote {version}"),
        ("", _) => format!("Its put carried no context, so {version} replaces nothing"),
        (_, []) => {
            format!(
                "Its put carried the context {context}, so Dynamo itself replaces {context} with {version}: *syntactic reconciliation*"
            )
        }
        _ => format!(
            "Its context was {context}, so {version} replaces {context} but not {}, which {} has never seen",
            scene.versions(&unseen),
            id.client
        ),
    };
    let help = match &fallbacks(scene, put)[..] {
        [] => String::new(),
        all => {
            format!(
                " thanks to {} {}",
                english::form(all.len(), "fallback", "fallbacks"),
                scene.names(all)
            )
        }
    };
    let (nodes, verb) = (scene.names(&unaware), english::form(unaware.len(), "knows", "know"));
    let text =
        format!("{effect}. The put is confirmed{help}, although {nodes} {verb} nothing of it.");
    Some(Insight::new(format!("{} {change} on its side", id.client), text))
}

/// A put that fallbacks keep for replicas.
fn hinted(scene: &Scene<'_>, put: &RequestView) -> Option<Insight> {
    let (id, mut holders, mut owners) = (put.started.request, Vec::new(), Vec::new());
    for (holder, node) in &scene.view.nodes {
        for (owner, ..) in node.hints().filter(|(.., hint)| hint.dot_of(id).is_some()) {
            holders.push(*holder);
            owners.push(owner);
        }
    }
    holders.first()?;
    // There may be fewer fallbacks than replicas that are down.
    let mut absent = scene.view.primaries(scene.key);
    absent.retain(|it| owners.contains(it) || scene.down().contains(it) && !scene.has(*it, id));
    // A replica can have a hint elsewhere and still count, as when two nodes coordinate the put.
    let account = scene.account(put)?;
    let counted = account.quorum(account.success()?);
    absent.retain(|node| counted.iter().all(|it| it.node != *node));
    absent.first()?;
    let (nodes, verb) = (scene.names(&holders), english::form(holders.len(), "stands", "stand"));
    let rule = match put.started.strictness {
        Strictness::Sloppy => " In this *sloppy quorum*, a fallback counts toward W.",
        _ => "",
    };
    let text = format!(
        "Further clockwise, {nodes} {verb} in as {}. {} the write apart from its own data, as a *hint*.{rule}",
        english::form(holders.len(), "a *fallback*", "*fallbacks*"),
        english::form(holders.len(), "It keeps", "Each keeps"),
    );
    Some(Insight::new(format!("The put succeeded without {}", scene.names(&absent)), text))
}

fn merge(scene: &Scene<'_>, put: RequestId) -> Insight {
    let clock = scene.clocks(&[put]).filter(|_| scene.has_contexts()).map(|it| {
        format!(" Its coordinator took the highest of each entry in their clocks, and raised its own: {it}.")
    });
    let text = format!(
        "The merge carried the context {}, so {} replaces them.{}",
        scene.versions(parents(scene, put)),
        scene.versions(&[put]),
        clock.unwrap_or_default()
    );
    Insight::new("The conflict is resolved", text)
}

/// What a merge has made of the siblings' changes, unless the put is no merge.
pub(super) fn merge_result(scene: &Scene<'_>, put: RequestId) -> Option<Insight> {
    let siblings = Some(parents(scene, put)).filter(|all| all.len() > 1)?;
    let own = items(scene, put);
    let removals =
        || siblings.iter().filter_map(|sibling| Some((removed(scene, *sibling)?, sibling.client)));
    let is_lost = |item: &&str| !own.contains(item) && removals().all(|(gone, _)| gone != *item);
    let lost = siblings.iter().flat_map(|sibling| items(scene, *sibling)).find(is_lost);
    Some(match (lost, removals().max_by_key(|(item, _)| own.contains(item))) {
        (Some(item), _) if !own.is_empty() => Insight::new(
            format!("The merge dropped the {item}"),
            "A merge replaces every sibling, so whatever it leaves out is gone. Amazon’s cart takes their union, which never loses an addition.",
        ),
        (_, Some((item, client))) if own.contains(&item) => Insight::new(
            format!("The {item} is back, although {client} removed it"),
            "A union cannot tell an item that one client removed from one that the other added. Amazon accepted that, because a union never loses an addition.",
        ),
        (_, Some((item, client))) if !own.is_empty() => Insight::new(
            format!("Your merge kept the {item} out"),
            format!(
                "You knew that {client} had removed it. A real client sees only the siblings, so Amazon’s cart takes their union, which would have brought it back."
            ),
        ),
        _ => Insight::new(
            "The get returns the merged value",
            format!(
                "{} has replaced the siblings. Dynamo stores whatever the client decides.",
                scene.versions(&[put])
            ),
        ),
    })
}

/// A confirmed write that last write wins has removed from every disk, in favour of the latest put.
pub(super) fn discarded(scene: &Scene<'_>) -> Option<Insight> {
    let (view, audit) = (scene.view, scene.run.audit());
    let discard = audit.discards(scene.run.events_at(view.moment)).last()?;
    let (lost, kept) = (discard.write, discard.winner);
    let is_current =
        view.minted.get(scene.key)?.last() == Some(&kept) && super::faults::state(scene).is_none();
    if !is_current || view.nodes.keys().any(|it| scene.has(*it, lost)) {
        return None;
    }
    let item = items(scene, lost).into_iter().rfind(|it| !items(scene, kept).contains(it));
    let heading = format!("With timestamps, {}’s {} is lost", lost.client, item.unwrap_or("write"));
    let text = format!(
        "Under *last write wins*, replicas keep only the latest timestamp. {} overwrote the confirmed {}, and nobody is told. Even exact times cannot show that {} had never seen it.",
        scene.versions(&[kept]),
        scene.versions(&[lost]),
        kept.client
    );
    Some(Insight::new(heading, text))
}

pub(super) fn handoff(scene: &Scene<'_>, step: &RunStep) -> Option<Insight> {
    let latest = merged(scene.view, scene.key);
    let latest: Vec<RequestId> = latest.siblings().map(|(_, it)| it.request).collect();
    let mut owners =
        if latest.len() > 1 { scene.view.primaries(scene.key) } else { step.nodes.clone() };
    owners.retain(|node| latest.iter().all(|put| scene.has(*node, *put)));
    owners.sort_unstable();
    if owners.is_empty() || latest.len() > 2 {
        return None;
    }
    Some(match latest.len() {
        ..=1 => Insight::new(
            format!(
                "{} {} caught up",
                scene.names(&owners),
                english::form(owners.len(), "has", "have")
            ),
            "A fallback keeps trying to reach the replica that its hint is for. Then it delivers its hint and deletes it. This is called *hinted handoff*.",
        ),
        _ => Insight::new(
            "The two writes have met",
            format!(
                "Fallbacks delivered them as hints. Neither put had the other in its context, so they conflict: {} now {} both, as *siblings*.",
                scene.names(&owners),
                english::form(owners.len(), "keeps", "keep")
            ),
        ),
    })
}
