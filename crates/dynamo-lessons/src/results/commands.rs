//! The commands of `result command crash n3` and `result command-like`: their phrases, where they
//! apply, and what undoes them. `command_key.rs` decides which ones count as the same.

use dynamo_core::{Change, Endpoint, NodeId};
use dynamo_explain::claims::Fragment;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{Cut, MessageFault, Setting};
use dynamo_sim::{Command, Setup};

use super::command_key::{set, side};

pub(crate) const NAME: &str = "command";
pub(crate) const LIKE: &str = "command-like";

pub(crate) fn parse(text: &str, setup: &Setup) -> Result<Command, String> {
    const EXPECTED: &str = "expected a command that is not a request, such as `crash n3`";
    let script = crate::syntax::run(0, &format!("dynamo 1\nsetup {setup}\nat 0s {text}\n"));
    match &script.map_err(|it| it.text)?.lines[..] {
        [line] if line.command.request().is_none() => Ok(line.command.clone()),
        [_, _, ..] => Err("expected one command for each line, such as `crash n3`".into()),
        _ => Err(EXPECTED.into()),
    }
}

/// The name that the setup gives to a node, or else `n3`.
pub(crate) fn name(node: NodeId, setup: &Setup) -> String {
    let named = setup.layout.names.get(usize::from(node.0).wrapping_sub(1));
    named.map_or_else(|| node.to_string(), ToString::to_string)
}

pub(crate) fn phrase(command: &Command, setup: &Setup) -> Fragment {
    phrase_with(command, setup, |node, setup| Fragment::named(name(node, setup)))
}

/// A phrase for a command that names no particular node, such as "a link is blocked".
pub(crate) fn general(command: &Command, setup: &Setup) -> Fragment {
    let is_link = sides(command).is_some_and(|it| it.concat().len() == 2);
    Fragment::plain(match command {
        Command::Cut(_) if is_link => "a link is blocked",
        Command::Cut(Cut::OneWay(..)) => "the network is partitioned in one direction",
        Command::Cut(_) => "the network is partitioned",
        Command::Clog(_) => "a link holds its messages",
        Command::HealLinks(_) => "the network heals",
        Command::Link(link) if link.loss.is_some() => "a link loses messages",
        Command::Link(link) if link.latency.is_some() => "a link’s latency changes",
        Command::Link(link) if link.copies.is_some() => "a link duplicates messages",
        Command::Link(_) => "a link returns to normal",
        Command::CrashZone(_) => "a zone crashes",
        Command::RestartZone(_) => "a zone restarts",
        Command::Rot(..) => "a record is corrupted",
        Command::Machine(_, MachineFault::Fill) => "a disk fills up",
        Command::Machine(_, MachineFault::Free) => "a disk is freed",
        Command::Membership { change: Change::Replace { .. }, .. } => "a node is replaced",
        Command::Message(message, fault) => {
            let kind = message.kind.name();
            return Fragment::plain(format!("a {kind} message is {}", participle(fault)));
        }
        _ => return phrase_with(command, setup, |_, _| Fragment::plain("a node")),
    })
}

fn participle(fault: &MessageFault) -> &'static str {
    match fault {
        MessageFault::Lose => "dropped",
        MessageFault::Delay(_) => "held",
        MessageFault::Copy(_) => "duplicated",
        MessageFault::Deliver => "released",
    }
}

fn phrase_with(command: &Command, setup: &Setup, name: fn(NodeId, &Setup) -> Fragment) -> Fragment {
    let of = |node: &NodeId, predicate: &str| name(*node, setup).and(" ").and(predicate);
    let endpoint = |it: &Endpoint| match it {
        Endpoint::Node(node) => name(*node, setup).to_string(),
        client => client.to_string(),
    };
    match command {
        Command::Crash(node) => of(node, "crashes"),
        Command::Restart(node) => of(node, "restarts"),
        Command::Wipe(node) => of(node, "loses its disk"),
        Command::Repair(node) => of(node, "starts anti-entropy"),
        Command::Gossip(node, peer) => of(node, &format!("gossips with {}", name(*peer, setup))),
        Command::Heal => Fragment::plain("the network heals"),
        Command::Workload(_) => Fragment::plain("the traffic starts or changes"),
        Command::Set(Setting::R(count)) => Fragment::plain(format!("R is set to {count}")),
        Command::Set(Setting::W(count)) => Fragment::plain(format!("W is set to {count}")),
        Command::Set(Setting::Mode(mode)) => Fragment::plain(format!("the quorum becomes {mode}")),
        Command::Set(setting) => {
            Fragment::plain(setting.to_string().replacen('=', " is set to ", 1))
        }
        Command::Cut(Cut::Groups(groups)) => {
            // Clients, and the order of sides and nodes, do not matter.
            let names = |group: &Vec<_>| set(side(group).iter().map(endpoint).collect()).join(", ");
            let sides = set(groups.iter().map(names).collect());
            Fragment::plain(format!("a partition separates {}", sides.join(" from ")))
        }
        Command::Message(message, fault) => Fragment::plain(format!(
            "a message to {} is {}",
            endpoint(&message.to),
            participle(fault)
        )),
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
            _ => Fragment::plain(format!("the ring changes by “{change}”")),
        },
        _ => Fragment::plain(format!("“{command}” is applied")),
    }
}

/// A command without the node that the simulator has chosen to tell of a change.
pub(crate) fn printed(command: &Command) -> String {
    match command.clone() {
        Command::Membership { change, .. } => Command::Membership { change, via: None }.to_string(),
        command => command.to_string(),
    }
}

/// The groups between which a command changes the network.
pub(crate) fn sides(command: &Command) -> Option<Vec<Vec<Endpoint>>> {
    match command {
        Command::Cut(cut) | Command::Clog(cut) | Command::HealLinks(cut) => match cut {
            Cut::Groups(groups) => Some(groups.clone()),
            Cut::OneWay(from, to) => Some(vec![from.clone(), to.clone()]),
            Cut::Zones(_) => None,
        },
        Command::Link(link) => Some(vec![vec![link.from], vec![link.to]]),
        _ => None,
    }
}

/// Where a command applies: `n3`, `n1 → n3` or `n1 n2 | n3`.
pub(crate) fn place(command: &Command, setup: &Setup) -> String {
    let printed = setup.print_command(command);
    let words: Vec<&str> = printed.split(' ').skip(1).filter(|it| !it.contains('=')).collect();
    match command {
        Command::Message(..) => words.get(2..4).unwrap_or_default().join(" → "),
        Command::CrashZone(zone) | Command::RestartZone(zone) => zone.as_str().into(),
        _ if sides(command).is_some() => {
            words.join(" ").replace(" from ", " | ").replace(" to ", " → ")
        }
        _ => words.first().copied().unwrap_or_default().into(),
    }
}

/// Whether a command is a fault of one of these nodes, or of the network between two of them.
pub(crate) fn hits(command: &Command, nodes: &[NodeId]) -> bool {
    let has_one = |side: &&Vec<Endpoint>| nodes.iter().any(|it| side.contains(&(*it).into()));
    match command {
        Command::Crash(node) | Command::Wipe(node) | Command::Machine(node, _) => {
            nodes.contains(node)
        }
        Command::HealLinks(_) => false,
        _ => sides(command).is_some_and(|it| it.iter().filter(has_one).count() > 1),
    }
}

/// Whether a command ends the effect of an earlier one.
pub(crate) fn undoes(command: &Command, earlier: &Command) -> bool {
    use Command::{Clog, Crash, Heal, HealLinks, Machine, Restart, Set};
    use MachineFault::{Pause, Resume, Slow};
    match (earlier, command) {
        (Crash(one), Restart(other))
        | (Restart(one), Crash(other))
        | (Machine(one, Pause), Machine(other, Resume))
        | (Machine(one, Slow(_)), Machine(other, Slow(_))) => one == other,
        (Command::Cut(_) | Clog(_), Heal) => true,
        (Command::Cut(one) | Clog(one), HealLinks(other)) => one == other,
        (Set(one), Set(other)) => one.describe().0.name == other.describe().0.name,
        _ => false,
    }
}
