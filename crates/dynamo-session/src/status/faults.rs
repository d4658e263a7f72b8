//! The faults that are in effect, each with the commands that end it.

use dynamo_analysis::condition::{NodeFault, link_resets};
use dynamo_core::NodeId;
use dynamo_core::config::Detector;
use dynamo_explain::phrases::Names;
use dynamo_explain::steps::blocked_links;
use dynamo_sim::script::Rate;
use dynamo_sim::{Command, View, hold, reach};
use itertools::Itertools;

use super::{ClusterProblem, Concern, Remedy, named};
use crate::trace::hold::release;
use crate::trace::shared::SharedRun;

/// What is said of one node with a fault and of several, and the verb of its remedy.
fn words(fault: NodeFault) -> [&'static str; 3] {
    match fault {
        NodeFault::Down => ["is down", "are down", "Restart"],
        NodeFault::Paused => ["is paused", "are paused", "Resume"],
        NodeFault::Full => ["has a full disk", "have full disks", "Free up"],
        NodeFault::Slow => ["is slow", "are slow", "Speed up"],
        NodeFault::Skewed => ["has a wrong clock", "have wrong clocks", "Correct"],
    }
}

/// All faults, the most serious first.
pub(super) fn all(run: &SharedRun, view: &View) -> Vec<ClusterProblem> {
    listed(run, view, &|kind| kind.nodes(view))
}

/// Those that the status names. A node that is down is only that, until it restarts.
pub(super) fn visible(run: &SharedRun, view: &View) -> Vec<ClusterProblem> {
    listed(run, view, &|kind| {
        let mut nodes = kind.nodes(view);
        nodes.retain(|node| kind == NodeFault::Down || !NodeFault::Down.affects(view, *node));
        nodes
    })
}

fn listed(
    run: &SharedRun,
    view: &View,
    nodes_with: &dyn Fn(NodeFault) -> Vec<NodeId>,
) -> Vec<ClusterProblem> {
    let mut all = Vec::new();
    let [down, of_machines @ ..] = NodeFault::ALL;
    all.extend(of_nodes(run, view, down, nodes_with(down)));
    all.extend(partition(view));
    for fault in of_machines {
        all.extend(of_nodes(run, view, fault, nodes_with(fault)));
    }
    all.extend(degraded_links(run, view));
    all.extend(held_messages(view));
    all
}

fn fault(headline: String, remedies: Vec<Remedy>) -> Option<ClusterProblem> {
    (!remedies.is_empty())
        .then(|| ClusterProblem { remedies, ..ClusterProblem::new(Concern::Fault, headline, "") })
}

fn of_nodes(
    run: &SharedRun,
    view: &View,
    kind: NodeFault,
    nodes: Vec<NodeId>,
) -> Option<ClusterProblem> {
    let [one, several, verb] = words(kind);
    // In the order of their crashes, so that a further crash moves no button.
    let crash = |node: &NodeId| {
        run.get().script().lines.iter().rposition(|line| line.command == Command::Crash(*node))
    };
    let nodes: Vec<NodeId> = nodes.into_iter().sorted_by_cached_key(crash).collect();
    let first = *nodes.first()?;
    let remedy = |&node: &NodeId| {
        let name = view.name(node);
        let remedy = Remedy::new(format!("{verb} {name}"), kind.end(node));
        if node == first { remedy } else { remedy.labelled(&name) }
    };
    let predicate = if nodes.len() > 1 { several } else { one };
    fault(format!("{} {predicate}.", named(view, &nodes)), nodes.iter().map(remedy).collect())
}

fn partition(view: &View) -> Option<ClusterProblem> {
    if reach::are_all_open(&view.links) {
        return None;
    }
    let headline =
        if view.links.cuts.is_empty() { "Links hold messages back." } else { blocked_links(view) };
    let heal = Remedy::new("Heal the network".into(), Command::Heal).labelled("Heal");
    fault(headline.into(), vec![heal])
}

fn degraded_links(run: &SharedRun, view: &View) -> Option<ClusterProblem> {
    if view.links.are_only_cut() {
        return None;
    }
    let mut remedies = Vec::new();
    for reset in link_resets(run.get().script(), view) {
        let [sender, receiver] = [reset.from, reset.to].map(|end| Names::of(view).list(&[end]));
        remedies.push(Remedy::new(format!("Reset {sender} → {receiver}"), Command::Link(reset)));
    }
    let headline = match remedies.len() {
        1 => "A link is degraded.".into(),
        count => format!("{count} links are degraded."),
    };
    fault(headline, remedies)
}

fn held_messages(view: &View) -> Option<ClusterProblem> {
    let remedies = hold::held(view).filter_map(|(sent, flight)| {
        let receiver = Names::of(view).list(&[flight.name.to]);
        Some(Remedy::new(format!("Deliver to {receiver}"), release(view, sent)?))
    });
    let remedies: Vec<Remedy> = remedies.collect();
    let headline = match remedies.len() {
        1 => "A message is held.".into(),
        count => format!("{count} messages are held."),
    };
    fault(headline, remedies)
}

/// The settings under which replicas need not converge. They are the user's, so none has a remedy.
pub(super) fn settings(view: &View) -> Vec<ClusterProblem> {
    let settings = &view.settings;
    let all = [
        (settings.loss != Rate::NEVER, "loss", "drops messages"),
        (settings.corruption != Rate::NEVER, "corruption", "damages messages"),
        (settings.capacity > 0, "capacity", "drops excess messages"),
        (settings.config.detector == Detector::Contrary, "detector", "prevents handoff"),
    ];
    let problem = |(_, name, effect)| {
        ClusterProblem::new(Concern::Setting, format!("The setting “{name}” {effect}."), "")
    };
    all.into_iter().filter(|(applies, ..)| *applies).map(problem).collect()
}
