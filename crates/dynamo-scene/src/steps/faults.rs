//! Faults, and all other commands that are no requests. Their steps end at once.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Change, Fact, NodeId, Strictness};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::Setting;
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, Time, TraceEvent};

use super::narrator::{Narrator, nodes};
use super::timeline::{At, Kind, Step, Timeline};
use crate::words::refused_named;

/// The kind of a command's step, the verb of its label, and the node that it applies to.
fn classify(command: &Command) -> (Kind, &'static str, Option<NodeId>) {
    use Kind::{Command as Plain, Fault, Traffic};
    match command {
        Command::Crash(node) | Command::Tear(node, _) => (Fault, "crash", Some(*node)),
        Command::Wipe(node) => (Fault, "wipe", Some(*node)),
        Command::Rot(node, _) | Command::Misplace(node, ..) => (Fault, "corrupt", Some(*node)),
        Command::CrashZone(_) => (Fault, "zone down", None),
        Command::Cut(_) => (Fault, "partition", None),
        Command::Clog(_) | Command::Link(_) => (Fault, "link fault", None),
        Command::Message(..) => (Fault, "message", None),
        Command::Machine(node, MachineFault::Slow(1)) => (Plain, "recover", Some(*node)),
        Command::Machine(node, fault) => {
            use MachineFault::{Free, Resume, Snapshot};
            let kind = if matches!(fault, Resume | Free | Snapshot) { Plain } else { Fault };
            (kind, fault.name(), Some(*node))
        }
        Command::Restart(node) => (Plain, "restart", Some(*node)),
        Command::RestartZone(_) => (Plain, "zone up", None),
        Command::Heal | Command::HealLinks(_) => (Plain, "heal", None),
        Command::Set(Setting::R(_)) => (Plain, "set R", None),
        Command::Set(Setting::W(_)) => (Plain, "set W", None),
        Command::Set(Setting::Mode(Strictness::Strict)) => (Plain, "strict", None),
        Command::Set(Setting::Mode(Strictness::Sloppy)) => (Plain, "sloppy", None),
        Command::Set(_) => (Plain, "setting", None),
        Command::Membership { change, .. } => match change {
            Change::Join(member) => (Plain, "add", Some(member.node)),
            Change::Leave(node) => (Plain, "leave", Some(*node)),
            Change::Remove(node) => (Plain, "remove", Some(*node)),
            Change::Replace { dead, .. } => (Plain, "replace", Some(*dead)),
            Change::Replicas(_) => (Plain, "set N", None),
            Change::Strategy(_) => (Plain, "tokens", None),
        },
        Command::Gossip(node, _) => (Plain, "gossip", Some(*node)),
        Command::Repair(node) => (Plain, "repair", Some(*node)),
        Command::Workload(it) if it.is_off() => (Plain, "traffic off", None),
        Command::Workload(_) => (Traffic, "traffic", None),
        Command::Operation(_) => (Kind::Request, "", None),
    }
}

fn is_command(step: &Step) -> bool {
    matches!(step.kind, Kind::Fault | Kind::Command)
}

/// Commands at one time are one step if they do the same, or if no picture lies between them.
fn command(line: &mut Timeline, at: &At<'_>, kind: Kind, verb: &str, node: Option<NodeId>) {
    let now = at.record.moment;
    let is_same = |it: &Step| it.label.split(' ').next() == verb.split(' ').next();
    let joins =
        |it: &Step| is_command(it) && (it.end == now || it.end.time == now.time && is_same(it));
    if line.extend(&joins).is_none() {
        line.open(at, kind, verb);
    }
    let Some(step) = line.steps.last_mut() else { return };
    if !is_same(step) {
        step.nodes.clear();
    }
    node.into_iter().for_each(|it| step.add_node(it));
    let names: Vec<String> = step.nodes.iter().map(|it| at.names.node(*it)).collect();
    step.label = match names.len() {
        0 => verb.into(),
        1..=3 => format!("{verb} {}", names.join(", ")),
        count => format!("{verb} {count} nodes"),
    };
    (step.kind, step.record) = (kind, at.id);
    step.commands.push(at.id);
}

pub(super) fn see(line: &mut Timeline, at: &At<'_>) {
    let now = at.record.moment.time;
    let (label, node) = match &at.record.event {
        TraceEvent::CommandApplied { command: Command::Operation(_), .. } => return,
        TraceEvent::CommandApplied { command: it, .. } => {
            let (kind, verb, node) = classify(it);
            command(line, at, kind, verb, node);
            line.is_under_traffic |= matches!(it, Command::Workload(it) if it.is_unlimited());
            if !it.is_told_by_its_effects() {
                line.cue(at);
            }
            return;
        }
        TraceEvent::CommandRefused { .. } => {
            command(line, at, Kind::Command, "rejected", None);
            return line.cue(at);
        }
        TraceEvent::NodeStarted { boot } if now > Time::ZERO => ("restart", boot.node),
        TraceEvent::NodeCrashed { node } => ("crash", *node),
        TraceEvent::DiskChanged { node, .. }
        | TraceEvent::Noted { node, fact: Fact::SectorBroken { .. } } => ("data loss", *node),
        TraceEvent::Noted { node, fact: Fact::ChangeRefused { .. } } => ("rejected", *node),
        TraceEvent::Noted { node, fact: Fact::RingFetched { .. } } => {
            let is_restart = |it: &Step| it.label.starts_with("restart") && it.nodes.contains(node);
            line.extend(&is_restart).into_iter().for_each(|it| it.record = at.id);
            return line.cue(at);
        }
        TraceEvent::Noted { fact: Fact::NoRoom, .. } if !at.is_loaded => return line.cue(at),
        _ => return,
    };
    let step = match line.extend(&|it| is_command(it) && it.end.time == now) {
        // The start of a new node is part of its join.
        Some(step)
            if label == "restart"
                && ["add", "replace"].iter().any(|it| step.label.starts_with(it)) =>
        {
            return;
        }
        Some(step) => step,
        None => line.open(at, Kind::Fault, &format!("{label} {}", at.names.node(node))),
    };
    step.record = at.id;
    step.add_node(node);
    line.cue(at);
}

pub(super) fn caption(it: &Narrator<'_>) -> Option<String> {
    // Nodes that change at one time share a caption.
    let together = |own: NodeId, is_up: bool, [one, many]: [&str; 2]| {
        let step = it.step.map_or(&[][..], |it| &it.nodes);
        let all: Vec<NodeId> =
            step.iter().copied().filter(|node| it.is_up(*node) == is_up).collect();
        match all.len() {
            ..=1 => format!("{} {one}.", it.names.node(own)),
            _ => format!("{} {many}.", nodes(it.names, &all)),
        }
    };
    Some(match &it.record.event {
        TraceEvent::NodeCrashed { node } => together(*node, false, ["crashes", "crash"]),
        TraceEvent::NodeStarted { boot } => together(boot.node, true, ["starts", "start"]),
        TraceEvent::CommandRefused { why, .. } => match why {
            Refused::OnlyEngine(_) => "Rejected: this needs another storage engine.".into(),
            Refused::NeedsHints => "Rejected: this needs hinted handoff.".into(),
            _ => format!("An action was rejected. {}", refused_named(why, it.names)),
        },
        TraceEvent::CommandApplied { command: Command::Heal, .. } => {
            "The network is healed.".into()
        }
        TraceEvent::CommandApplied { command: Command::Tear(node, _), .. } => {
            format!("{} will crash during its next disk write.", it.names.node(*node))
        }
        TraceEvent::Noted { node, fact: Fact::RingFetched { .. } } => {
            format!("{} is back, without its data.", it.names.node(*node))
        }
        _ => return None,
    })
}
