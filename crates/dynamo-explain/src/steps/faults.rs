//! Faults, and all other commands that are no requests. Their steps end at once.

use dynamo_analysis::condition::affected_nodes;
use dynamo_analysis::overview::shares::has_hashed_tokens;
use dynamo_analysis::overview::{Belief, Damage, Inventory, Placement, Reason};
use dynamo_core::config::Detector;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Change, Fact, NodeId, RequestId, Slot, Store, Strictness, Versions};
use dynamo_sim::data_centres::DataCentres;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{FaultKind, Setting};
use dynamo_sim::trace::{Access, DiskFault, EventId, Loss, Refused, Trace};
use dynamo_sim::{Command, Time, TraceEvent, View, english};

use super::messages;
use super::narrator::{MOST_NAMED, Narrator, named, nodes};
use super::subject::{StepKind, StepSubject, Tampering};
use super::timeline::{At, RunStep, Timeline};
use crate::phrases::shares::spread;
use crate::phrases::{
    DOWN, FaultWords, Headline, Names, blocked_links, command_words, disk_fault, faulty_nodes,
    key_words, listed, loss, refused,
};

/// A step with more kinds of commands is named by the number of its commands.
const MOST_KINDS: usize = 3;

/// The subject of a command's step, and the node that it applies to.
fn classify(command: &Command) -> (StepSubject, Option<NodeId>) {
    match command {
        Command::Crash(node) | Command::Tear(node, _) => (StepSubject::Crash, Some(*node)),
        Command::Wipe(node) => (StepSubject::Wipe, Some(*node)),
        Command::Rot(node, _) | Command::Misplace(node, ..) => {
            (StepSubject::Corruption, Some(*node))
        }
        Command::CrashZone(_) => (StepSubject::ZoneDown, None),
        Command::Cut(_) => (StepSubject::Partition, None),
        Command::Clog(_) | Command::Link(_) => (StepSubject::LinkFault, None),
        Command::Message(..) => (StepSubject::FutureMessage, None),
        Command::Machine(node, fault) => {
            let name = if *fault == MachineFault::Slow(1) { "recover" } else { fault.name() };
            // Stored captions count the correction of a clock among the faults.
            let is_fault =
                command.started_fault().is_some() || matches!(fault, MachineFault::Clock(_));
            (StepSubject::Machine { name, is_fault }, Some(*node))
        }
        Command::Restart(node) => (StepSubject::Restart, Some(*node)),
        Command::RestartZone(_) => (StepSubject::ZoneUp, None),
        Command::Heal | Command::HealLinks(_) => (StepSubject::Heal, None),
        Command::Set(Setting::R(_)) => (StepSubject::Set("R"), None),
        Command::Set(Setting::W(_)) => (StepSubject::Set("W"), None),
        Command::Set(Setting::Mode(Strictness::Strict)) => (StepSubject::Strict, None),
        Command::Set(Setting::Mode(Strictness::Sloppy)) => (StepSubject::Sloppy, None),
        Command::Set(_) => (StepSubject::Setting, None),
        Command::Membership { change, .. } => match change {
            Change::Join(member) => (StepSubject::Join, Some(member.node)),
            Change::Leave(node) => (StepSubject::Leave, Some(*node)),
            Change::Remove(node) => (StepSubject::Remove, Some(*node)),
            Change::Replace { dead, .. } => (StepSubject::Replace, Some(*dead)),
            Change::Replicas(_) => (StepSubject::Set("N"), None),
            Change::Strategy(_) => (StepSubject::Tokens, None),
        },
        Command::Gossip(node, _) => (StepSubject::StartGossip, Some(*node)),
        Command::Repair(node) => (StepSubject::StartRepair, Some(*node)),
        Command::Workload(it) if it.is_off() => (StepSubject::TrafficOff, None),
        Command::Workload(_) => (StepSubject::Traffic, None),
        Command::Operation(_) => (StepSubject::Requests, None),
    }
}

fn is_command(step: &RunStep) -> bool {
    matches!(step.kind, StepKind::Fault | StepKind::Command)
}

/// Commands at one time are one step if they do the same, or if no picture lies between them.
fn command(line: &mut Timeline, at: &At<'_>, subject: StepSubject, node: Option<NodeId>) {
    let now = at.record.moment;
    let is_same = |it: &RunStep| it.subject.is_like(subject);
    // A node that joins during a partition is put on one of its sides.
    let is_join = |it: &RunStep| it.end.time == now.time && it.subject == StepSubject::Join;
    if subject == StepSubject::Partition
        && let Some(step) = line.extend(&is_join)
    {
        return step.commands.push(at.id);
    }
    let joins =
        |it: &RunStep| is_command(it) && (it.end == now || it.end.time == now.time && is_same(it));
    if line.extend(&joins).is_none() {
        line.open(at, subject);
    }
    let Some(step) = line.steps.last_mut() else { return };
    if !is_same(step) {
        step.nodes.clear();
    }
    node.into_iter().for_each(|it| step.add_node(it));
    let joined = match (step.subject, subject) {
        (StepSubject::Set("R"), StepSubject::Set("W")) => StepSubject::Set("R, W"),
        (StepSubject::Wipe, StepSubject::Restart) => StepSubject::Wipe,
        _ => subject,
    };
    step.set_subject(joined, at);
    step.record = at.id;
    step.commands.push(at.id);
}

/// The name of a step whose commands differ in kind: `crash n3, restart n2`. Its stored label names
/// only the last kind.
pub(super) fn mixed_name(step: &RunStep, trace: &Trace, names: Names<'_>) -> Option<String> {
    let names_a_pair = matches!(step.subject, StepSubject::Set("R, W") | StepSubject::NoEffect);
    if !is_command(step) || names_a_pair && step.commands.len() == 2 {
        return None;
    }
    let mut labels: Vec<String> = Vec::new();
    let mut nodes = Vec::new();
    let mut previous = None;
    for id in &step.commands {
        let (mut subject, node) = match &trace.get(*id)?.event {
            TraceEvent::CommandApplied { command, .. } => classify(command),
            _ => (StepSubject::Rejected, None),
        };
        if let Some(message) = messages::TamperedMessage::of(trace, *id) {
            subject = message.subject(trace);
        }
        let is_named = node.is_some_and(|node| nodes.contains(&node));
        match (previous, subject) {
            // A wipe includes the restart of its node, and a join the side of a partition.
            (Some(StepSubject::Wipe), StepSubject::Restart) if is_named => continue,
            (Some(StepSubject::Join), StepSubject::Partition) => continue,
            _ if previous != Some(subject) => nodes.clear(),
            _ if is_named => continue,
            _ => _ = labels.pop(),
        }
        if let Some(node) = node {
            nodes.push(node);
        }
        labels.push(subject.label(0, &nodes, names));
        previous = Some(subject);
    }
    match labels.len() {
        0 | 1 => None,
        2..=MOST_KINDS => Some(labels.join(", ")),
        _ => Some(format!("{} commands", step.commands.len())),
    }
}

/// Reads a record. `open` is the request that is in flight, and whether it is a get.
pub(super) fn see(line: &mut Timeline, at: &At<'_>, open: Option<(RequestId, bool)>) {
    let now = at.record.moment.time;
    let (subject, node) = match &at.record.event {
        TraceEvent::CommandApplied { command: Command::Operation(_), .. } => return,
        TraceEvent::CommandApplied { command: it, .. } => {
            let (subject, node) = classify(it);
            let fault = messages::TamperedMessage::of(at.trace, at.id);
            command(line, at, fault.as_ref().map_or(subject, |it| it.subject(at.trace)), node);
            if let Some(step) = line.steps.last_mut().filter(|_| fault.is_none()) {
                if messages::is_restored_at_once(at.trace, at.id) {
                    step.set_subject(StepSubject::NoEffect, at);
                } else if let Some((request, is_get)) =
                    open.filter(|_| step.kind == StepKind::Fault)
                {
                    step.set_during(request, is_get);
                }
            }
            // A caption names versions by letter, so the ring must show their key.
            let message = fault.as_ref().and_then(|it| at.trace.message(it.sent));
            if let Some(step) = line.steps.last_mut().filter(|step| step.record == at.id)
                && let Some(key) = message.and_then(|(_, message)| message.key())
            {
                step.key = Some(key.clone());
            }
            // The command before a send has no caption, because its message is not drawn yet.
            if fault.is_some_and(|it| it.sent > at.id) {
                return;
            }
            line.is_under_traffic |= matches!(it, Command::Workload(it) if it.is_unlimited());
            if !it.is_told_by_its_effects() && line.find(&|it| it.record == at.id).is_some() {
                line.cue(at);
            }
            return;
        }
        // A link loses a message on its way, and the step's picture has to show that.
        TraceEvent::MessageLost { sent, why: Loss::Dropped } => {
            let is_own = |it: &RunStep| {
                matches!(it.subject, StepSubject::Message(Tampering::Drop, _))
                    && messages::TamperedMessage::of(at.trace, it.record)
                        .is_some_and(|it| it.sent == *sent)
            };
            if let Some(step) = line.find(&is_own) {
                line.resume(step);
            }
            return;
        }
        TraceEvent::CommandRefused { .. } => {
            command(line, at, StepSubject::Rejected, None);
            return line.cue(at);
        }
        TraceEvent::NodeStarted { boot } if now > Time::ZERO => (StepSubject::Restart, boot.node),
        TraceEvent::NodeCrashed { node } => (StepSubject::Crash, *node),
        TraceEvent::DiskChanged { node, .. }
        | TraceEvent::Noted { node, fact: Fact::SectorCorrupted { .. } } => {
            (StepSubject::DataLoss, *node)
        }
        TraceEvent::Noted { node, fact: Fact::ChangeRefused { .. } } => {
            (StepSubject::Rejected, *node)
        }
        TraceEvent::Noted { node, fact: Fact::RingFetched { .. } } => {
            let is_restart = |it: &RunStep| {
                matches!(it.subject, StepSubject::Restart | StepSubject::Wipe)
                    && it.nodes.contains(node)
            };
            line.extend(&is_restart).into_iter().for_each(|it| it.record = at.id);
            return line.cue(at);
        }
        TraceEvent::Noted { fact: Fact::DiskFull, .. } if !at.is_loaded => return line.cue(at),
        _ => return,
    };
    let step = match line.extend(&|it| is_command(it) && it.end.time == now) {
        // The start of a new node is part of its join.
        Some(step)
            if subject == StepSubject::Restart
                && matches!(step.subject, StepSubject::Join | StepSubject::Replace) =>
        {
            return;
        }
        Some(step) => step,
        None => {
            let step = line.open(at, subject);
            step.add_node(node);
            step.set_subject(subject, at);
            step.kind = StepKind::Fault;
            step
        }
    };
    step.record = at.id;
    step.add_node(node);
    line.cue(at);
}

/// When a fault struck, if a request was in flight: `during c1’s put`.
fn during(narrator: &Narrator<'_>) -> Option<String> {
    let request = narrator.view?.requests.get(&narrator.step?.during?)?;
    let verb = match request.started.access {
        Access::Get { .. } => "get",
        Access::Put { value: None, .. } => "delete",
        Access::Put { .. } => "put",
    };
    Some(format!("during {}’s {verb}", request.started.request.client))
}

/// Ends a short clause about a fault, with the request that it struck.
fn timed(narrator: &Narrator<'_>, clause: String) -> String {
    match during(narrator) {
        Some(during) => format!("{clause} {during}."),
        None => clause + ".",
    }
}

/// The caption of a command that was carried out, unless the events that follow describe it.
pub(super) fn applied(narrator: &Narrator<'_>, command: &Command) -> Option<String> {
    let centres = narrator.view.map(DataCentres::of).unwrap_or_default();
    let sentence = with_time(narrator, command_words(command, narrator.names, &centres)?);
    Some(match (command, command.started_fault()) {
        (Command::Machine(node, _), Some(kind)) => {
            with_data_centre(narrator, sentence, *node, kind)
        }
        _ => sentence,
    })
}

/// Adds that request to a whole sentence about a fault.
pub(super) fn with_time(narrator: &Narrator<'_>, sentence: String) -> String {
    match during(narrator) {
        Some(during) => format!("{sentence} This happens {during}."),
        None => sentence,
    }
}

/// A crash or a start. Nodes that change at one time share a caption.
pub(super) fn up_or_down(it: &Narrator<'_>, own: NodeId, is_up: bool) -> String {
    let [one, many] = if is_up { ["starts", "start"] } else { ["crashes", "crash"] };
    let step = it.step.map_or(&[][..], |it| &it.nodes);
    let all: Vec<NodeId> = step.iter().copied().filter(|node| it.is_up(*node) == is_up).collect();
    let clause = match all.len() {
        ..=1 => format!("{} {one}", it.names.node(own)),
        _ => format!("{} {many}", nodes(it.names, &all)),
    };
    let sentence = timed(it, clause);
    if is_up { sentence } else { with_data_centre(it, sentence, own, FaultKind::Crash) }
}

/// Adds to the sentence about a node's fault that all of its data centre now has that fault.
fn with_data_centre(
    narrator: &Narrator<'_>,
    sentence: String,
    node: NodeId,
    kind: FaultKind,
) -> String {
    let Some(view) = narrator.view else { return sentence };
    let centres = DataCentres::of(view);
    let whole = centres.among(&affected_nodes(view, kind));
    let own = whole.iter().find(|centre| centre.has(node.into()));
    match (own, FaultWords::of(kind, None).status.map(|status| status.headline)) {
        (Some(centre), Some(Headline::Nodes(predicate))) => {
            format!("{sentence} All of {} {}.", centre.zone, predicate.one)
        }
        _ => sentence,
    }
}

/// A caption does not quote the script, which the user may never have seen.
pub(super) fn rejected(it: &Narrator<'_>, command: &Command, why: &Refused) -> String {
    match (it.view, why) {
        (None, _) => {
            format!("“{}” was rejected. {}", it.names.command(command), refused(why, it.names))
        }
        (_, Refused::OnlyEngine(_)) => "Rejected: this needs another storage engine.".into(),
        (_, Refused::NeedsHints) => "Rejected: this needs hinted handoff.".into(),
        _ => format!("An action was rejected. {}", refused(why, it.names)),
    }
}

/// Probes and other periodic messages are lost again and again, which is not worth a sentence.
pub(super) fn lost(it: &Narrator<'_>, sent: EventId, why: Loss) -> Option<String> {
    let (name, message) = it.trace.message(sent).filter(|it| !it.1.is_background())?;
    if why == Loss::Taken && it.view.is_some() {
        return messages::TamperedMessage::dropped(sent).sentence(it);
    }
    let about = message.key().map(key_words).map(|key| format!(" of {key}")).unwrap_or_default();
    let (from, to) = (it.names.endpoint(name.from), it.names.endpoint(name.to));
    Some(format!("The {}{about} from {from} to {to} is lost. {}", name.kind, loss(why)))
}

/// What a suspected node did not respond to.
pub(super) fn unanswered(because: &dynamo_core::id::Subject) -> String {
    match because {
        Subject::Request(request) => format!("{}'s request", request.client),
        Subject::Poll(_) => "a membership poll".into(),
        Subject::Task(task) => match &task.kind {
            TaskKind::Probe(_) => "a ping".into(),
            TaskKind::Heartbeat(_) => "heartbeats".into(),
            TaskKind::Reap(key) => format!("a tombstone check for {}", key_words(key)),
            TaskKind::Gossip(_) | TaskKind::Ranges(_) => "gossip".into(),
            TaskKind::Transfer { key, .. } => format!("the transfer of {}", key_words(key)),
            TaskKind::Return { slot, .. } => format!("the transfer of {}", key_words(&slot.key)),
            TaskKind::Handoff { key, .. } => format!("the hinted handoff of {}", key_words(key)),
            TaskKind::Exchange(_) => "an anti-entropy request".into(),
            TaskKind::Repair { key, .. } => format!("a repair of {}", key_words(key)),
        },
    }
}

/// The nodes of a step that wipes several, and does nothing else.
pub(crate) fn wiped_together(step: &RunStep) -> Option<Vec<NodeId>> {
    let count = step.nodes.len();
    if step.subject != StepSubject::Wipe || count < 2 || count != step.commands.len() {
        return None;
    }
    let mut wiped = step.nodes.clone();
    wiped.sort_unstable();
    Some(wiped)
}

/// The result of a step that wipes several nodes together.
pub(crate) fn all_wiped(nodes: &str) -> String {
    format!("{nodes} are down, and their disks are wiped.")
}

/// What a fault has done to a disk. A lost hint is named, because no replica shows that loss.
pub(super) fn disk_change(
    names: Names<'_>,
    node: NodeId,
    fault: DiskFault,
    slots: &[(Slot, Option<Versions>)],
) -> String {
    let lost = slots.iter().filter(|(_, left)| left.is_none());
    let owners = lost.filter_map(|(slot, _)| match slot.store {
        Store::Hints(owner) => Some(owner),
        Store::Main => None,
    });
    let mut owners: Vec<_> = owners.collect();
    owners.sort_unstable();
    let count = owners.len();
    owners.dedup();
    let hints = match count {
        0 => return disk_fault(node, fault, slots.len(), names),
        1 => format!("its hint for {}", nodes(names, &owners)),
        _ => format!("{count} hints for {}", nodes(names, &owners)),
    };
    match (fault, slots.len() - count) {
        (DiskFault::Wiped, 0) => {
            format!("{}’s disk is wiped, and it loses {hints}.", names.node(node))
        }
        (DiskFault::Wiped, keys) => {
            format!(
                "{}’s disk is wiped, and it loses {} and {hints}.",
                names.node(node),
                english::counted(keys, "key")
            )
        }
        _ => format!("{} It loses {hints}.", disk_fault(node, fault, slots.len(), names)),
    }
}

/// In All keys: the faults, and what they have done to the replicas.
pub(super) fn damage(view: &View, placement: &Placement) -> Option<String> {
    let inventory = &placement.inventory;
    let down = affected_nodes(view, FaultKind::Crash);
    let fault = match down.len() {
        0 if view.links.cuts.is_empty() => String::new(),
        0 => format!("{} ", blocked_links(view)),
        _ => format!("{} ", faulty_nodes(view, &down, DOWN, MOST_NAMED + 1)),
    };
    let Damage { stale, missing, hints, conflicts } = inventory.damage;
    let mut parts = Vec::new();
    let state = match (stale, missing) {
        (_, 0) => " stale",
        (0, _) => " missing",
        _ => " stale or missing",
    };
    parts.extend(
        (stale + missing > 0).then(|| english::counted(stale + missing, "replica") + state),
    );
    parts.extend((hints > 0).then(|| waiting_hints(view, inventory)));
    parts.extend((conflicts > 0).then(|| english::counted(conflicts, "key") + " with siblings"));
    let loads = view.ring.members().iter().map(|it| inventory.load(it.node).keys);
    let (least, most) = (loads.clone().min()?, loads.max()?);
    let shares = has_hashed_tokens(&view.ring)
        .then(|| format!("Nodes own {} of the ring.", spread(&view.ring)));
    Some(match inventory.spokes.len() {
        0 if let Some(shares) = &shares => format!("{fault}No key is stored yet. {shares}"),
        0 => fault + "No key is stored yet.",
        _ if !parts.is_empty() => format!("{fault}{}.", listed(&parts)),
        _ if !fault.is_empty() => fault + "Every key still has a current copy in reach.",
        _ if inventory.spokes.iter().any(|spoke| spoke.is_partly_erased) => {
            "Replicas differ only where some have collected a tombstone.".into()
        }
        _ if let Some(shares) = &shares => format!("Every replica is current. {shares}"),
        _ if least == most => {
            format!("Every replica is current. Each node stores {}.", english::counted(most, "key"))
        }
        _ => {
            format!(
                "Every replica is current. Nodes store from {least} to {}.",
                english::counted(most, "key")
            )
        }
    })
}

/// The number of hints. Those on nodes that are down are stated, because their tiles show none.
fn waiting_hints(view: &View, inventory: &Inventory) -> String {
    let total = english::counted(inventory.damage.hints, "hint");
    let down = affected_nodes(view, FaultKind::Crash).into_iter();
    let holders: Vec<NodeId> = down.filter(|node| inventory.load(*node).hints > 0).collect();
    let unseen: u32 = holders.iter().map(|node| inventory.load(*node).hints).sum();
    if unseen == 0 {
        return format!("{total} waiting");
    }
    format!("{total} waiting ({unseen} on {})", named(view, holders.into_iter()))
}

/// In Gossip: who suspects a node.
pub(super) fn suspicions(view: &View, node: NodeId, beliefs: &[Belief]) -> String {
    let (name, is_up) = (view.name(node), view.nodes[&node].is_up());
    let suspecting = || beliefs.iter().filter(|it| it.is_down).map(|it| it.by);
    let who = named(view, suspecting());
    let verb = english::form(suspecting().count(), "suspects", "suspect");
    match suspecting().count() {
        0 if is_up && beliefs.iter().any(|it| it.reason == Reason::Reply) => {
            format!("{name} has replied, so no node suspects it.")
        }
        0 if is_up => format!("No node suspects {name}."),
        0 if view.settings.config.detector == Detector::Phi => {
            format!("{name} is down. No node notices until its heartbeats are overdue.")
        }
        0 => format!("{name} is down, but no node notices until a request to it times out."),
        count if count == beliefs.len() && !is_up => format!("Every node suspects {name}."),
        _ if is_up => format!("{name} is running, but {who} {verb} it after a timeout."),
        _ => format!("Failure detection is local: only {who} {verb} {name}."),
    }
}
