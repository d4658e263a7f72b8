//! What the chapters about the whole cluster show: where keys move, and what each node knows.

use dynamo_analysis::condition::settling::is_changing;
use dynamo_core::{NodeId, Strategy};
use dynamo_explain::steps::{RunStep, StepKind, StepSubject};
use dynamo_sim::{Command, english};

use super::{Insight, Scene};
use crate::tour::chapter::Chapter;

/// The result of the last step that has commands.
pub(super) fn of(scene: &Scene<'_>, step: &RunStep) -> Option<Insight> {
    if is_changing(scene.view) {
        let text = "It takes effect once all nodes have heard of it and the keys have moved.";
        return Some(Insight::new("The change is not complete", text));
    }
    match scene.chapter {
        Chapter::Gossip => gossip(scene, step),
        _ => scaling(scene, step).filter(|_| scene.down().is_empty()),
    }
}

fn scaling(scene: &Scene<'_>, step: &RunStep) -> Option<Insight> {
    let Strategy::RandomRanges { tokens } = scene.view.ring.strategy() else { return None };
    let is_plain = tokens == 1 && scene.view.quorum().n() == 1;
    Some(match (step.subject, is_plain) {
        (StepSubject::Puts, true) => Insight::new(
            "A key belongs to the next node clockwise",
            "Keys and nodes are hashed to positions on one *ring*. With one random position each, the nodes get uneven shares. Here a key has only one replica, a small circle in the colour of its node.",
        ),
        (StepSubject::Join, true) => Insight::new(
            "Only one neighbour gave up keys",
            "A new node takes over just the stretch before its position: *consistent hashing*. With a hash modulo the number of nodes, most of the data would move.",
        ),
        (StepSubject::Leave, true) => Insight::new(
            "One neighbour inherited everything",
            "A node with one position has one successor, which suddenly carries the load of both.",
        ),
        (StepSubject::Tokens, _) if tokens > 1 => Insight::new(
            "Many positions even out the shares",
            format!(
                "Each node now has {tokens} positions, called *tokens* or *virtual nodes*. Its long and short stretches of the ring average out."
            ),
        ),
        (StepSubject::Leave, _) if tokens > 1 => Insight::new(
            "Several nodes share the inheritance",
            "Each token of the node that left had its own successor. That is what virtual nodes are for: the load stays even as nodes come and go.",
        ),
        _ => return None,
    })
}

fn has_restarted(scene: &Scene<'_>) -> bool {
    scene.run.get().script().lines.iter().any(|it| matches!(it.command, Command::Restart(_)))
}

fn gossip(scene: &Scene<'_>, step: &RunStep) -> Option<Insight> {
    let (view, down) = (scene.view, scene.down());
    let running = view.nodes.iter().filter(|(_, it)| it.is_up());
    let suspecting: Vec<NodeId> =
        running.filter(|(_, it)| !it.suspects.is_empty()).map(|(id, _)| *id).collect();
    Some(match (step.subject, &down[..], &suspecting[..]) {
        (StepSubject::Join, [], _) => Insight::new(
            "Everybody knows, and nobody is in charge",
            format!(
                "Only one node was told that {} joins. Each regularly exchanges its list of members with a random other, which is called *gossip*.",
                scene.names(&step.nodes)
            ),
        ),
        (_, [_, ..], []) => Insight::new(
            format!(
                "{} {} down, and nobody knows",
                scene.names(&down),
                english::form(down.len(), "is", "are")
            ),
            "No monitor watches the nodes. A crash shows only as a reply that does not come.",
        ),
        (_, [_, ..], [node]) if step.kind == StepKind::Request => Insight::new(
            format!("Only {} has noticed", view.name(*node)),
            "It coordinated the request, and got no reply. *Failure detection* is local: each node decides from its own timeouts whom to avoid. Dynamo’s gossip carries joins, departures and tokens, but no suspicions.",
        ),
        (StepSubject::Restart, [], []) => Insight::new(
            format!(
                "{} {} back in use",
                scene.names(&step.nodes),
                english::form(step.nodes.len(), "is", "are")
            ),
            "A node pings those that it suspects, and one reply ends the suspicion.",
        ),
        (StepSubject::Get(_), [], []) if has_restarted(scene) => Insight::new(
            "What Amazon gained, and what it paid",
            "Dynamo accepts writes during failures, responds quickly and grows one node at a time. The price is *eventual consistency*: reads can be stale, and applications must merge conflicts.",
        ),
        _ => return None,
    })
}
