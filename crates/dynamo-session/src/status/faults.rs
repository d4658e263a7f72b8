//! The faults that are in effect, each with the commands that end it.

use dynamo_core::{Detector, NodeId};
use dynamo_scene::words::Names;
use dynamo_sim::machine::{Drift, MachineFault};
use dynamo_sim::script::{LinkCommand, Rate};
use dynamo_sim::view::NodeView;
use dynamo_sim::{Command, View, hold, reach};

use super::{Concern, Problem, Remedy, has_departed, named};
use crate::sort::InOrder;
use crate::trace::hold::release;
use crate::trace::shared::SharedRun;

/// A fault that a node can have.
struct NodeFault {
    applies: fn(&NodeView) -> bool,
    /// What is said of one node, and of several.
    predicates: [&'static str; 2],
    verb: &'static str,
    end: fn(NodeId) -> Command,
}

const DOWN: NodeFault = NodeFault {
    applies: |node| !node.is_up(),
    predicates: ["is down", "are down"],
    verb: "Restart",
    end: Command::Restart,
};

const OF_MACHINES: [NodeFault; 4] = [
    NodeFault {
        applies: |node| node.machine.paused,
        predicates: ["is paused", "are paused"],
        verb: "Resume",
        end: |node| Command::Machine(node, MachineFault::Resume),
    },
    NodeFault {
        applies: |node| node.machine.full,
        predicates: ["has a full disk", "have full disks"],
        verb: "Free up",
        end: |node| Command::Machine(node, MachineFault::Free),
    },
    NodeFault {
        applies: |node| node.machine.slow > 1,
        predicates: ["is slow", "are slow"],
        verb: "Speed up",
        end: |node| Command::Machine(node, MachineFault::Slow(1)),
    },
    NodeFault {
        applies: |node| !node.machine.clock.is_right(),
        predicates: ["has a wrong clock", "have wrong clocks"],
        verb: "Correct",
        end: |node| Command::Machine(node, MachineFault::Clock(Drift::default())),
    },
];

/// All faults, the most serious first.
pub(super) fn all(run: &SharedRun, view: &View) -> Vec<Problem> {
    let mut all = Vec::new();
    all.extend(of_nodes(run, view, &DOWN));
    all.extend(partition(view));
    for fault in &OF_MACHINES {
        all.extend(of_nodes(run, view, fault));
    }
    all.extend(degraded_links(run, view));
    all.extend(held_messages(view));
    all
}

fn fault(headline: String, remedies: Vec<Remedy>) -> Option<Problem> {
    (!remedies.is_empty())
        .then(|| Problem { remedies, ..Problem::new(Concern::Fault, headline, "") })
}

fn of_nodes(run: &SharedRun, view: &View, kind: &NodeFault) -> Option<Problem> {
    let affected = view
        .nodes
        .iter()
        .filter(|(id, node)| (kind.applies)(node) && (node.is_up() || !has_departed(view, **id)));
    // In the order of their crashes, so that a further crash moves no button.
    let crash = |node: &NodeId| {
        run.get().script().lines.iter().rposition(|line| line.command == Command::Crash(*node))
    };
    let nodes: Vec<NodeId> = affected.map(|(id, _)| *id).in_order(crash).collect();
    let first = *nodes.first()?;
    let remedy = |&node: &NodeId| {
        let name = view.name(node);
        let remedy = Remedy::new(format!("{} {name}", kind.verb), (kind.end)(node));
        if node == first { remedy } else { remedy.labelled(&name) }
    };
    let predicate = kind.predicates[usize::from(nodes.len() > 1)];
    fault(format!("{} {predicate}.", named(view, &nodes)), nodes.iter().map(remedy).collect())
}

fn partition(view: &View) -> Option<Problem> {
    if reach::are_all_open(&view.links) {
        return None;
    }
    let headline = if view.links.cuts.is_empty() {
        "Links hold messages back."
    } else {
        "The network is partitioned."
    };
    let heal = Remedy::new("Heal the network".into(), Command::Heal).labelled("Heal");
    fault(headline.into(), vec![heal])
}

fn degraded_links(run: &SharedRun, view: &View) -> Option<Problem> {
    if view.links.are_only_cut() {
        return None;
    }
    let mut remedies = Vec::new();
    for line in &run.get().script().lines {
        let Command::Link(LinkCommand { from, to, .. }) = line.command else { continue };
        let [sender, receiver] = [from, to].map(|end| Names::of(view).list(&[end]));
        let reset = Command::Link(LinkCommand::usual(from, to));
        let remedy = Remedy::new(format!("Reset {sender} → {receiver}"), reset);
        if view.links.rule(from, to).is_some() && !remedies.contains(&remedy) {
            remedies.push(remedy);
        }
    }
    let headline = match remedies.len() {
        1 => "A link is degraded.".into(),
        count => format!("{count} links are degraded."),
    };
    fault(headline, remedies)
}

fn held_messages(view: &View) -> Option<Problem> {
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
pub(super) fn settings(view: &View) -> Vec<Problem> {
    let settings = &view.settings;
    let all = [
        (settings.loss != Rate::NEVER, "loss", "drops messages"),
        (settings.corruption != Rate::NEVER, "corruption", "damages messages"),
        (settings.capacity > 0, "capacity", "drops excess messages"),
        (settings.config.detector == Detector::Contrary, "detector", "prevents handoff"),
    ];
    let problem = |(_, name, effect)| {
        Problem::new(Concern::Setting, format!("The setting “{name}” {effect}."), "")
    };
    all.into_iter().filter(|(applies, ..)| *applies).map(problem).collect()
}
