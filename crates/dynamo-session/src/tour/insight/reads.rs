//! What a get has found, and how replicas are repaired.

use dynamo_analysis::quorums::counted;
use dynamo_check::audit::Anomaly;
use dynamo_core::RequestId;
use dynamo_explain::steps::{RunStep, StepSubject};
use dynamo_sim::hold;
use dynamo_sim::trace::Ended;
use dynamo_sim::view::RequestView;

use super::writes::{fallbacks, merge_result};
use super::{Insight, Scene};

pub(super) fn get(scene: &Scene<'_>, get: &RequestView) -> Option<Insight> {
    let (id, r) = (get.started.request, get.started.needed);
    let Ended::Found { siblings } = &get.ended.as_ref()?.1 else {
        let unknown = || format!("No response with the replies of R = {r} nodes reached it.");
        let text = scene.failure(get, |_| true).unwrap_or_else(unknown);
        return Some(Insight::new(format!("{} got no result", id.client), text));
    };
    let found: Vec<RequestId> = siblings.iter().map(|it| it.request).collect();
    let flag = scene.run.audit().flag(id, usize::MAX).cloned();
    if let Some(flag) = flag.filter(|it| it.anomaly == Anomaly::WentBack) {
        let text = format!(
            "An earlier get returned {}, and this one missed it. Quorums overlap only for confirmed puts.",
            scene.versions(&[flag.write])
        );
        return Some(Insight::new("The read went back", text));
    }
    let missed = {
        let audit = scene.run.audit();
        audit
            .flag(id, scene.run.events_at(scene.view.moment))
            .filter(|it| it.is_stale)
            .map(|it| it.write)
    };
    match (missed, &found[..]) {
        (Some(missed), _) => stale(scene, get, scene.view.requests.get(&missed)?),
        (None, []) => None,
        (None, [put]) => merge_result(scene, *put)
            .or_else(|| Some(fresh(scene, get, scene.view.requests.get(put)?))),
        (None, _) => Some(concurrent(scene, &found)),
    }
}

fn stale(scene: &Scene<'_>, get: &RequestView, put: &RequestView) -> Option<Insight> {
    let (view, client) = (scene.view, get.started.request.client);
    let (n, r, w) = (view.quorum().n(), get.started.needed, put.started.needed);
    let version = scene.versions(&[put.started.request]);
    let standing = [fallbacks(scene, put), fallbacks(scene, get)].concat();
    // If the quorums did overlap, neither their sizes nor a fallback is the reason.
    let [read, written] =
        [get, put].map(|it| counted(scene.run.get().trace(), view, it.started.request));
    if read.iter().any(|node| written.contains(node)) {
        return None;
    }
    let is_intact = scene.down().is_empty() && view.links.cuts.is_empty();
    let insight = match r + w > n {
        false => Insight::new(
            match is_intact {
                true => "Old data, yet nothing is broken".into(),
                false => format!("{client} got an old basket"),
            },
            format!(
                "This *stale read* missed {version}. With R + W ≤ N, put and get can wait for different replicas."
            ),
        ),
        true if standing.is_empty() => return None,
        true => Insight::new(
            "A stale read, although R + W > N",
            format!(
                "Fallback {} counted, but is not one of the N replicas. So put and get shared no node.",
                scene.view.name(standing[0])
            ),
        ),
    };
    Some(insight.with_quorums())
}

fn fresh(scene: &Scene<'_>, get: &RequestView, put: &RequestView) -> Insight {
    let (view, reader, writer) =
        (scene.view, get.started.request.client, put.started.request.client);
    let (n, r, w) = (view.quorum().n(), get.started.needed, put.started.needed);
    let version = scene.versions(&[put.started.request]);
    if matches!(put.ended, Some((_, Ended::Unknown(_), _))) {
        let text = format!(
            "{reader} got {}, although {writer} never had it confirmed. A timeout means “unknown”: later gets may or may not see the put.",
            scene.valued(put.started.request)
        );
        return Insight::new("A failed put can still be read", text);
    }
    let [read, written] =
        [get, put].map(|it| counted(scene.run.get().trace(), view, it.started.request));
    let hint = view.nodes.iter().find_map(|(holder, node)| Some((*holder, node.hints().next()?.0)));
    let hint = hint.map(|(holder, owner)| {
        format!(" Meanwhile {} keeps a hint for {}.", view.name(holder), view.name(owner))
    });
    let shared = read.iter().find(|it| written.contains(it));
    match shared.filter(|_| r + w > n && hold::held(view).next().is_some()) {
        Some(node) => Insight::new(
            "With R + W > N, the get meets the put",
            format!(
                "{r} + {w} > {n}, so some replica is in both groups: {}, which has {version}. The price is waiting for more replicas.{}",
                view.name(*node),
                hint.unwrap_or_default()
            ),
        )
        .with_quorums(),
        None if reader != writer && scene.has_contexts() => Insight::new(
            "Two clients share one basket",
            format!(
                "{writer} wrote {version}, and {reader} read it. Each got a *context*, a record of the versions that it has seen. Its next put sends that back unchanged, and replaces only those. A *blind write*, without one, replaces nothing."
            ),
        ),
        None if reader != writer => Insight::new(
            "Two clients share one basket",
            format!(
                "{writer} wrote {version}, and {reader} has read it. Either may change it next."
            ),
        ),
        None => Insight::new(
            format!("{reader} read its own basket"),
            format!("The get waited for R = {r} replies."),
        ),
    }
}

fn concurrent(scene: &Scene<'_>, puts: &[RequestId]) -> Insight {
    let text = format!(
        "A *vector clock* counts a version’s writes per coordinator{}. One replaces another only if it is at least as high in every entry. Each is ahead somewhere, so the get returns {}.",
        scene.clocks(puts).map(|it| format!(": {it}")).unwrap_or_default(),
        if puts.len() == 2 { "both" } else { "all" },
    );
    Insight::new("Neither version is the newer one", text)
}

pub(super) fn repair(scene: &Scene<'_>, step: &RunStep) -> Option<Insight> {
    Some(match step.subject {
        StepSubject::ReadRepair => Insight::new(
            format!("A get repaired {}", scene.names(&step.nodes)),
            "The coordinator of a get compares all replies, and sends the latest version to any replica that lacks it. This *read repair* reaches only keys that somebody reads.",
        ),
        StepSubject::TreesDiffer | StepSubject::AntiEntropy => Insight::new(
            "A few hashes find the stale key",
            "In a *Merkle tree*, each hash is a fingerprint of all keys below it. Replicas compare hashes from the root down, following only those that differ. An operator or a timer starts this *anti-entropy*, which needs no reader.",
        ),
        _ => return None,
    })
}
