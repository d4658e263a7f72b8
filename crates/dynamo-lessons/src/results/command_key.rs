//! What two commands must share to count as the same result. Stored goals are graded by it, so it
//! must not change.

use std::mem::{Discriminant, discriminant};

use dynamo_core::message::MessageKind;
use dynamo_core::{Change, Endpoint, NodeId, Zone};
use dynamo_sim::Command;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{Cut, MessageFault};

use super::commands::sides;

/// Stands for every node.
const ANY: NodeId = NodeId(0);

/// A command without the parts that are up to the student.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum CommandKey {
    /// A command in which the parts that are up to the student have a fixed value.
    Fixed(Command),
    /// Any command of this kind.
    Kind(Discriminant<Command>),
    Partition(Vec<Vec<Endpoint>>),
    MessageTo(Endpoint, Discriminant<MessageFault>),
    MessageOf(MessageKind, Discriminant<MessageFault>),
    BlockedLink,
    OneWayPartition,
    /// The first that a link has of loss, latency and duplicates.
    LinkFault(Option<usize>),
}

impl CommandKey {
    /// The key of `result command`.
    pub(crate) fn exact(command: &Command) -> CommandKey {
        let mut fixed = command.clone();
        match &mut fixed {
            Command::Workload(_) => return CommandKey::Kind(discriminant(command)),
            Command::Cut(Cut::Groups(groups)) => {
                return CommandKey::Partition(set(groups.iter().map(|it| side(it)).collect()));
            }
            Command::Message(message, fault) => {
                return CommandKey::MessageTo(message.to, discriminant(fault));
            }
            Command::Machine(_, MachineFault::Slow(factor)) => *factor = (*factor).clamp(1, 2),
            Command::Membership { change, via } => {
                *via = None;
                if let Change::Join(member) = change {
                    member.zone = Zone::default();
                }
            }
            _ => {}
        }
        CommandKey::Fixed(fixed)
    }

    /// The key of `result command-like`, which also leaves out where a command applies.
    pub(crate) fn general(command: &Command) -> CommandKey {
        let is_link = sides(command).is_some_and(|it| it.concat().len() == 2);
        let mut anywhere = command.clone();
        match &mut anywhere {
            Command::Cut(_) if is_link => return CommandKey::BlockedLink,
            Command::Cut(Cut::OneWay(..)) => return CommandKey::OneWayPartition,
            Command::Cut(_)
            | Command::Clog(_)
            | Command::CrashZone(_)
            | Command::RestartZone(_)
            | Command::Rot(..) => return CommandKey::Kind(discriminant(command)),
            Command::HealLinks(_) => return CommandKey::Fixed(Command::Heal),
            Command::Link(link) => {
                let faults = [link.loss.is_some(), link.latency.is_some(), link.copies.is_some()];
                return CommandKey::LinkFault(faults.iter().position(|it| *it));
            }
            Command::Message(message, fault) => {
                return CommandKey::MessageOf(message.kind, discriminant(fault));
            }
            Command::Machine(_, MachineFault::Reuse) => {}
            Command::Crash(node)
            | Command::Restart(node)
            | Command::Wipe(node)
            | Command::Repair(node)
            | Command::Machine(node, _) => *node = ANY,
            Command::Gossip(node, peer) => (*node, *peer) = (ANY, ANY),
            Command::Membership { change, .. } => match change {
                Change::Join(member) => member.node = ANY,
                Change::Leave(node) | Change::Remove(node) => *node = ANY,
                Change::Replace { dead, new } => (*dead, *new) = (ANY, ANY),
                Change::Strategy(_) | Change::Replicas(_) => {}
            },
            _ => {}
        }
        CommandKey::exact(&anywhere)
    }
}

/// The nodes on one side of a partition. Clients matter only if it has no node.
pub(super) fn side(group: &[Endpoint]) -> Vec<Endpoint> {
    let is_node = |it: &Endpoint| matches!(it, Endpoint::Node(_));
    let has_node = group.iter().any(is_node);
    set(group.iter().copied().filter(|it| is_node(it) || !has_node).collect())
}

/// The distinct items in ascending order.
pub(super) fn set<T: Ord>(mut items: Vec<T>) -> Vec<T> {
    items.sort_unstable();
    items.dedup();
    items
}

#[cfg(test)]
mod tests {
    use dynamo_sim::script::SETTINGS;
    use dynamo_sim::{Setup, swarm};

    use super::super::commands;
    use super::*;

    /// Each `a|b` stands for both words, and `_` for a space or for nothing.
    const FORMS: &str = "
        crash|restart|wipe|repair|pause|resume|fill|free|snapshot|restore|reuse|leave|remove n1|n2
        crash|restart zone a|b
        heal
        cut|clog|heal n1|n2|c1|n1_n2|n2_n1|n1_c1|c1_c2 from|to n3|c3|n3_n4|n4_c3_n3
        cut|clog|heal n3|n4_n3 from n1|n1_n2 _|from_n5|from_c1
        cut|clog|heal zone a|b from zone c
        link n1|c1 to n2|n3 _|latency=constant-5ms|latency=constant-9ms _|loss=0.1|loss=1 _|copies=0.5
        lose|deliver write|read c1.1|c2.1 n1|n2 n3|n4|c1
        delay write|read c1.1 n1 n3|n4 by 5ms|3600s
        copy write|read c1.1 n1 n3|n4 after 5ms|9ms
        slow n1|n2 1|2|10
        clock n1|n2 +1s|-1s _|drift=200
        rot n1|n2 a|b
        misplace n1|n2 a|b _|over_c
        tear n1|n2 1|2
        gossip n1|n2 with n3|n4
        join n6|n7 _|weight=2|weight=3 _|zone=b _|via_n1
        leave|remove n1|n2 via n3
        replace n1|n2 with n6|n7 _|via_n3
        replicas 2|3 _|via_n1
        workload off|rate=5|clients=2
        set r=1|r=2|w=1|w=2|mode=strict|mode=sloppy";

    fn generated() -> Vec<Command> {
        let mut texts = Vec::new();
        for form in FORMS.trim().lines() {
            texts.extend(form.split_whitespace().fold(vec![String::new()], |starts, words| {
                let longer = |word| starts.iter().map(move |start| format!("{start} {word}"));
                words.split('|').flat_map(longer).collect()
            }));
        }
        let parse = |text: &String| text.replace('_', " ").trim().parse().expect(text);
        let mut all: Vec<Command> = texts.iter().map(parse).collect();
        let settings = SETTINGS.iter().map(|it| format!("set {}={}", it.name, it.example));
        all.extend(settings.filter_map(|it| it.parse().ok()));
        let drawn = dynamo_seeds::seeds(60).flat_map(|seed| swarm::script(seed).lines);
        all.extend(drawn.map(|it| it.command).filter(|it| it.request().is_none()).take(2_000));
        all
    }

    /// A phrase may be reworded, as long as it tells the author exactly what counts.
    #[test]
    fn two_commands_have_the_same_key_exactly_if_they_have_the_same_phrase() {
        let mut named = Setup::default();
        named.layout.names = ["E", "D", "C"].map(String::from).into();
        for setup in [Setup::default(), named] {
            let mut all = Vec::new();
            for it in generated() {
                all.push((
                    CommandKey::exact(&it),
                    commands::phrase(&it, &setup).to_string(),
                    it.clone(),
                ));
                all.push((
                    CommandKey::general(&it),
                    commands::general(&it, &setup).to_string(),
                    it,
                ));
            }
            // One pair for each key is enough to compare with.
            let mut known: Vec<&(CommandKey, String, Command)> = Vec::new();
            for one in &all {
                match known.iter().find(|it| it.0 == one.0 || it.1 == one.1) {
                    Some(other) => {
                        assert!(other.0 == one.0 && other.1 == one.1, "{one:?}\n{other:?}")
                    }
                    None => known.push(one),
                }
            }
            assert!(known.len() > 300, "{}", known.len());
        }
    }
}
