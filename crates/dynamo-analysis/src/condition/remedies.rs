//! The commands that end the active faults.

use dynamo_sim::machine::{Drift, MachineFault};
use dynamo_sim::script::{FaultKind, LinkCommand, MessageFault};
use dynamo_sim::{Command, Script, View, hold};

use super::faults::{affected_nodes, is_active};

/// The commands that end all active faults of a kind: one for each node, link or message.
pub fn ending_commands(script: &Script, view: &View, kind: FaultKind) -> Vec<Command> {
    if !is_active(view, kind) {
        return Vec::new();
    }
    let nodes = || affected_nodes(view, kind).into_iter();
    let on_machines = |end: MachineFault| -> Vec<Command> {
        nodes().map(|node| Command::Machine(node, end)).collect()
    };
    match kind {
        FaultKind::Crash => nodes().map(Command::Restart).collect(),
        FaultKind::DiskFull => on_machines(MachineFault::Free),
        FaultKind::Pause => on_machines(MachineFault::Resume),
        FaultKind::Slow => on_machines(MachineFault::Slow(1)),
        FaultKind::Clock => on_machines(MachineFault::Clock(Drift::default())),
        // The heal of the partition releases them too.
        FaultKind::HeldLinks if is_active(view, FaultKind::Partition) => Vec::new(),
        FaultKind::Partition | FaultKind::HeldLinks => vec![Command::Heal],
        FaultKind::BadLink => link_resets(script, view),
        FaultKind::Message => deliveries(view),
        FaultKind::DataLoss | FaultKind::BadSector | FaultKind::ReusedIdentity => Vec::new(),
    }
}

/// For each link that a script has degraded, the command that restores it.
fn link_resets(script: &Script, view: &View) -> Vec<Command> {
    let mut resets = Vec::new();
    for line in &script.lines {
        let Command::Link(LinkCommand { from, to, .. }) = line.command else { continue };
        let reset = Command::Link(LinkCommand::usual(from, to));
        if view.links.rule(from, to).is_some() && !resets.contains(&reset) {
            resets.push(reset);
        }
    }
    resets
}

/// For each held message, the command that releases it.
fn deliveries(view: &View) -> Vec<Command> {
    let messages = hold::held(view).filter_map(|(_, flight)| hold::reference(&flight.name));
    messages.map(|message| Command::Message(message, MessageFault::Deliver)).collect()
}
