//! `result command crash n3`. A command counts if it has the same phrase, so whatever the phrase
//! omits, such as the number of a request, is up to the student.

use dynamo_core::{Change, Endpoint, NodeId};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{Cut, MessageFault, Setting};
use dynamo_sim::{Command, Setup};

pub const NAME: &str = "command";

pub fn parse(text: &str, setup: &Setup) -> Result<Command, String> {
    const EXPECTED: &str = "expected a command that is not a request, such as `crash n3`";
    let script = crate::syntax::run(0, &format!("dynamo 1\nsetup {setup}\nat 0s {text}\n"));
    let line = script.map_err(|it| it.text)?.lines.pop();
    line.map(|it| it.command).filter(|it| it.request().is_none()).ok_or_else(|| EXPECTED.into())
}

/// The name that the setup gives to a node, or else `n3`.
pub fn name(node: NodeId, setup: &Setup) -> String {
    let named = setup.layout.names.get(usize::from(node.0).wrapping_sub(1));
    named.map_or_else(|| node.to_string(), ToString::to_string)
}

pub fn phrase(command: &Command, setup: &Setup) -> String {
    let of = |node: &NodeId, predicate: &str| format!("{} {predicate}", name(*node, setup));
    let endpoint = |it: &Endpoint| match it {
        Endpoint::Node(node) => name(*node, setup),
        client => client.to_string(),
    };
    match command {
        Command::Crash(node) => of(node, "crashes"),
        Command::Restart(node) => of(node, "restarts"),
        Command::Wipe(node) => of(node, "loses its disk"),
        Command::Repair(node) => of(node, "starts anti-entropy"),
        Command::Gossip(node, peer) => of(node, "gossips with ") + &name(*peer, setup),
        Command::Heal => "the network heals".into(),
        Command::Workload(_) => "the traffic starts or changes".into(),
        Command::Set(Setting::R(count)) => format!("R is set to {count}"),
        Command::Set(Setting::W(count)) => format!("W is set to {count}"),
        Command::Set(Setting::Mode(mode)) => format!("the quorum becomes {mode}"),
        Command::Set(setting) => setting.to_string().replacen('=', " is set to ", 1),
        Command::Cut(Cut::Groups(groups)) => {
            // Clients, and the order of sides and nodes, do not matter.
            let mut sides = std::collections::BTreeSet::new();
            for group in groups {
                let nodes = group.iter().filter(|it| matches!(it, Endpoint::Node(_)));
                let mut side: std::collections::BTreeSet<_> = nodes.map(endpoint).collect();
                if side.is_empty() {
                    side.extend(group.iter().map(endpoint));
                }
                sides.insert(Vec::from_iter(side).join(", "));
            }
            format!("a partition separates {}", Vec::from_iter(sides).join(" from "))
        }
        Command::Message(message, fault) => {
            let verb = match fault {
                MessageFault::Lose => "dropped",
                MessageFault::Delay(_) => "held",
                MessageFault::Copy(_) => "duplicated",
                MessageFault::Deliver => "released",
            };
            format!("a message to {} is {verb}", endpoint(&message.to))
        }
        Command::Machine(node, MachineFault::Pause) => of(node, "is paused"),
        Command::Machine(node, MachineFault::Resume) => of(node, "resumes"),
        Command::Machine(node, MachineFault::Slow(0 | 1)) => of(node, "returns to normal speed"),
        Command::Machine(node, MachineFault::Slow(_)) => of(node, "becomes slow"),
        Command::Machine(node, MachineFault::Snapshot) => of(node, "is backed up"),
        Command::Machine(node, MachineFault::Restore) => of(node, "is restored from its backup"),
        Command::Machine(node, MachineFault::Clock(drift)) => {
            of(node, &format!("has its clock set to {drift}"))
        }
        Command::Membership { change, .. } => match change {
            Change::Join(it) if it.weight == 1 => of(&it.node, "is added"),
            Change::Join(it) => of(&it.node, &format!("is added with weight {}", it.weight)),
            Change::Leave(node) => of(node, "is asked to leave"),
            Change::Remove(node) => of(node, "is removed"),
            _ => format!("the ring changes by “{change}”"),
        },
        _ => format!("“{command}” is applied"),
    }
}
