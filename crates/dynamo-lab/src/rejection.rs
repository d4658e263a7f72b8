//! Lines that a run rejects. One that names a missing node or zone is a fault that never happened,
//! so the run's figures are not those of its script.

use dynamo_core::{Change, Endpoint, NodeId, Zone};
use dynamo_sim::script::{Cut, Trigger};
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, Script};

/// A line that was rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    /// Its index in the script.
    pub line: usize,
    /// The reason.
    pub why: Refused,
}

impl Rejection {
    /// Whether the line names a node or a zone that did not exist.
    pub fn lacks_target(&self) -> bool {
        matches!(self.why, Refused::NoSuchNode(_) | Refused::NoSuchZone(_))
    }

    /// The line and the reason, as a sentence.
    pub fn describe(&self, script: &Script) -> String {
        let setup = &script.setup;
        let line = script.lines.get(self.line).map(|line| setup.quote_line(line));
        format!("“{}” was rejected: {}.", line.unwrap_or_default(), self.why)
    }
}

/// The first line that every seed rejects, because neither the setup nor a join provides its node
/// or zone. Whether a join comes in time only shows in a run.
pub(crate) fn foreseen(script: &Script) -> Option<Rejection> {
    let members = script.setup.members();
    let mut nodes: Vec<NodeId> = members.iter().map(|member| member.node).collect();
    let mut zones: Vec<&Zone> = members.iter().map(|member| &member.zone).collect();
    for line in &script.lines {
        if let Command::Membership { change, .. } = &line.command {
            nodes.extend(change.joiner());
            if let Change::Join(member) = change {
                zones.push(&member.zone);
            }
        }
    }
    let end = script.horizon();
    script.lines.iter().enumerate().find_map(|(index, line)| {
        if !matches!(line.trigger, Trigger::At(moment) if moment.time <= end) {
            return None;
        }
        let node = named_nodes(&line.command).into_iter().find(|node| !nodes.contains(node));
        let zone = named_zones(&line.command).into_iter().find(|zone| !zones.contains(zone));
        let why = node.map(Refused::NoSuchNode).or(zone.cloned().map(Refused::NoSuchZone))?;
        Some(Rejection { line: index, why })
    })
}

fn named_nodes(command: &Command) -> Vec<NodeId> {
    let among = |ends: &[Endpoint]| {
        let node = |end: &Endpoint| if let Endpoint::Node(node) = end { Some(*node) } else { None };
        ends.iter().filter_map(node).collect()
    };
    match command {
        Command::Crash(node)
        | Command::Restart(node)
        | Command::Wipe(node)
        | Command::Rot(node, _)
        | Command::Misplace(node, ..)
        | Command::Tear(node, _)
        | Command::Machine(node, _)
        | Command::Repair(node) => Vec::from([*node]),
        Command::Gossip(node, peer) => Vec::from([*node, *peer]),
        Command::Operation(operation) => Vec::from_iter(operation.via),
        Command::Membership { change, via } => {
            [change.node(), change.dead_node(), *via].into_iter().flatten().collect()
        }
        Command::Cut(links) | Command::Clog(links) | Command::HealLinks(links) => match links {
            Cut::Groups(groups) => among(&groups.concat()),
            Cut::OneWay(from, to) => among(&[from.as_slice(), to].concat()),
            Cut::Zones(cut) => among(&Vec::from_iter(cut.endpoints())),
        },
        Command::Link(link) => among(&[link.from, link.to]),
        Command::Message(message, _) => among(&[message.from, message.to]),
        Command::Heal
        | Command::Set(_)
        | Command::Workload(_)
        | Command::CrashZone(_)
        | Command::RestartZone(_) => Vec::new(),
    }
}

fn named_zones(command: &Command) -> Vec<&Zone> {
    match command {
        Command::CrashZone(zone) | Command::RestartZone(zone) => vec![zone],
        Command::Cut(Cut::Zones(cut))
        | Command::Clog(Cut::Zones(cut))
        | Command::HealLinks(Cut::Zones(cut)) => cut.zones().collect(),
        _ => Vec::new(),
    }
}
