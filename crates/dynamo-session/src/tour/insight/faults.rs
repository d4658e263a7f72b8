//! What a fault, or the end of one, means for the key.

use dynamo_analysis::replicas::merged;
use dynamo_explain::steps::{RunStep, StepSubject, Tampering};
use dynamo_sim::english;

use super::{Insight, Scene};

/// The result of a command, unless [`state`] says all.
pub(super) fn of(scene: &Scene<'_>, step: &RunStep) -> Option<Insight> {
    let view = scene.view;
    match step.subject {
        StepSubject::Restart | StepSubject::Wipe => {
            let node = *step.nodes.iter().find(|it| view.nodes[*it].is_up())?;
            let is_hinted =
                view.nodes.values().any(|it| it.hints().any(|(owner, ..)| owner == node));
            let is_missing = view.primaries(scene.key).contains(&node)
                && view.nodes[&node].disk.is_empty()
                && !merged(view, scene.key).is_empty();
            let name = view.name(node);
            Some(match is_missing && !is_hinted {
                true => Insight::new(
                    format!("{name} is running, but empty"),
                    "No fallback keeps a hint for it, so hinted handoff will not bring the basket back.",
                ),
                false => Insight::new(
                    format!("{name} is running again"),
                    "A restart keeps what is on a node’s disk.",
                ),
            })
        }
        StepSubject::Message(Tampering::Release, _) if state(scene).is_none() => {
            Some(Insight::new(
                match view.flights.values().any(|it| it.message.as_write().is_some()) {
                    true => "The slow message is released",
                    false => "The slow message has arrived",
                },
                "A message can take any time. Replicas agree once all have arrived, which is called *eventual consistency*.",
            ))
        }
        StepSubject::Heal if scene.down().is_empty() => {
            Some(Insight::new("The network is whole again", "Every node can reach every other."))
        }
        _ => None,
    }
}

/// The faults that are in effect.
pub(super) fn state(scene: &Scene<'_>) -> Option<Insight> {
    let (view, down) = (scene.view, scene.down());
    if down.is_empty() {
        let text = "In this *network partition*, every node still runs, but no message gets across. By the *CAP theorem*, a store must now choose: refuse some requests, or let the sides disagree.";
        return (!view.links.cuts.is_empty()).then(|| Insight::new("The network has split", text));
    }
    let (replicas, w) = (view.primaries(scene.key), usize::from(view.settings.quorum.w()));
    let (all, left) = (replicas.len(), replicas.iter().filter(|it| !down.contains(it)).count());
    let who = if down.len() > 3 { format!("{} nodes", down.len()) } else { scene.names(&down) };
    let heading = format!("{who} {} down", english::form(down.len(), "is", "are"));
    let text = match left {
        _ if !view.minted.contains_key(scene.key) => {
            "A node that is down keeps what is on its disk.".into()
        }
        _ if left == all => {
            "The basket’s replicas are on other nodes, and all of them are up.".into()
        }
        0 => "No replica of the basket is left. Their disks keep it, but no read can reach them."
            .into(),
        _ => {
            let rule = format!(
                "A write, called a put, succeeds when W = {w} nodes confirm it. That is its *quorum*."
            );
            let up = replicas.iter().find(|it| !down.contains(it))?;
            if left == 1 && view.nodes.get(up)?.suspects.is_empty() {
                let text = format!("{rule} Nobody has told {} that {heading}.", view.name(*up));
                return Some(Insight::new("Only one replica is left", text));
            }
            format!("That leaves {left} of the basket’s {all} replicas. {rule}")
        }
    };
    Some(Insight::new(heading, text))
}
