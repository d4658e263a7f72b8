//! The first put of free play does what a teacher would draw, whichever nodes are down and whichever
//! node receives it. The model knows nothing of the engine, and only counts along the ring.

use std::collections::BTreeSet;

use dynamo_core::{Fact, NodeId};
use dynamo_session::session::Session;
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::Ended;
use itertools::Itertools;

use crate::integration::driver::{after, clicked, command, key, view};

/// The nodes of free play, clockwise from its key.
const WALK: [NodeId; 5] = [NodeId(1), NodeId(2), NodeId(3), NodeId(4), NodeId(5)];
const N: usize = 3;
const W: usize = 2;

#[derive(Debug, Default, PartialEq)]
struct Outcome {
    succeeds: bool,
    /// The first node that coordinates.
    coordinator: Option<NodeId>,
    /// The nodes that store the value, as a replica or as a hint.
    holders: BTreeSet<NodeId>,
    /// The primaries for which a hint waits.
    hinted: BTreeSet<NodeId>,
}

/// The outcomes that the paper allows. It does not say which primaries get a hint if there are too
/// few fallbacks for all.
fn predicted(down: &[NodeId], entry: NodeId, is_sloppy: bool) -> Vec<Outcome> {
    let primaries = &WALK[..N];
    let is_forwarded = !primaries.contains(&entry);
    // A forwarder learns of these nodes before anything is written, and may find W impossible.
    let skipped = primaries.iter().take_while(|node| down.contains(node)).count();
    let is_rejected = is_forwarded && !is_sloppy && N - skipped < W;
    if down.contains(&entry) || is_rejected {
        return vec![Outcome::default()];
    }
    let candidates = if is_sloppy { &WALK } else { primaries };
    let healthy = candidates.iter().copied().filter(|node| !down.contains(node));
    let list = healthy.take(N).collect_vec();
    let mut coordinators = vec![if is_forwarded { list[0] } else { entry }];
    // A forwarder may find that it is now among the first N healthy nodes itself.
    if skipped > 0 && list.contains(&entry) {
        coordinators.push(entry);
    }
    let fallbacks = list.iter().filter(|node| !primaries.contains(node)).count();
    let missing = primaries.iter().copied().filter(|node| down.contains(node));
    let outcome = |(hinted, coordinator): (Vec<NodeId>, NodeId)| Outcome {
        succeeds: list.len() >= W,
        coordinator: Some(coordinator),
        holders: list.iter().copied().collect(),
        hinted: hinted.into_iter().collect(),
    };
    missing.combinations(fallbacks).cartesian_product(coordinators).map(outcome).collect()
}

fn observed(session: &Session) -> Outcome {
    let (view, run) = (view(session), session.document.run.get());
    let put = view.requests.values().next().expect("a put");
    let coordinator = run.trace().iter().find_map(|(_, record)| match record.event {
        TraceEvent::Noted { node, fact: Fact::Coordinates { .. } } => Some(node),
        _ => None,
    });
    let holds = |id: &NodeId| {
        view.nodes[id].replica(&key()).is_some() || view.nodes[id].hints().next().is_some()
    };
    let hints = view.nodes.values().flat_map(|node| node.hints());
    Outcome {
        succeeds: matches!(put.ended, Some((_, Ended::Stored, _))),
        coordinator,
        holders: WALK.into_iter().filter(holds).collect(),
        hinted: hints.map(|(primary, ..)| primary).collect(),
    }
}

#[test]
fn a_put_goes_to_the_first_healthy_nodes_of_the_walk() {
    let mut failures = Vec::new();
    for (down, mode) in WALK.into_iter().powerset().cartesian_product(["sloppy", "strict"]) {
        let mut session = clicked(&[&format!("set mode={mode}")]);
        for node in &down {
            session = after(&session, command(&format!("crash {node}")));
        }
        for entry in WALK {
            let put = command(&format!("c1 put basket milk via {entry}"));
            let seen = observed(&after(&session, put));
            let allowed = predicted(&down, entry, mode == "sloppy");
            if !allowed.contains(&seen) {
                failures
                    .push(format!("{mode}, {down:?} down, via {entry}: {seen:?}, not {allowed:?}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
