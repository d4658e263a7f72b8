//! Ends the open faults of a run, so that a demonstration shows only its own.

use dynamo_analysis::condition::ending_commands;
use dynamo_core::{Duration, NodeId, Versioning};
use dynamo_sim::hold::reference;
use dynamo_sim::rate::Rate;
use dynamo_sim::script::{FaultKind, Setting, Trigger, Workload};
use dynamo_sim::{Command, Script, Time, View};

use super::rehearsal::Rehearsal;

/// Recovery is checked this often, for a minute at most.
const POLL: Duration = Duration::millis(100);
const POLLS: u32 = 600;

/// Mends every fault, and waits until the cluster has recovered.
pub(super) fn mend(rehearsal: &mut Rehearsal) {
    let repairs = repairs(rehearsal.script, rehearsal.view(), rehearsal.now().time);
    let mut is_waiting = !repairs.is_empty();
    for command in repairs {
        rehearsal.give(command);
    }
    for _ in 0..POLLS {
        if !is_waiting && has_recovered(rehearsal.view()) {
            break;
        }
        rehearsal.wait(POLL);
        is_waiting = false;
    }
}

fn repairs(script: &Script, view: &View, now: Time) -> Vec<Command> {
    let mut repairs = Vec::new();
    let mut add = |is_needed: bool, command: Command| {
        if is_needed && !repairs.contains(&command) {
            repairs.push(command);
        }
    };
    let mut has_traffic = false;
    for line in &script.lines {
        if let (Trigger::At(at), Command::Workload(load)) = (&line.trigger, &line.command)
            && at.time <= now
        {
            has_traffic = load.is_unlimited() || at.time + load.length > now;
        }
    }
    // Other requests would repair the key, or hide the demonstration among their messages.
    add(has_traffic, Command::Workload(Workload::off()));
    let settings = &view.settings;
    add(settings.loss != Rate::NEVER, Command::Set(Setting::Loss(Rate::NEVER)));
    add(settings.corruption != Rate::NEVER, Command::Set(Setting::Corruption(Rate::NEVER)));
    add(settings.capacity != 0, Command::Set(Setting::Capacity(0)));
    let uses_clocks = settings.config.versions == Versioning::Newest;
    for kind in FaultKind::ALL {
        let matters = uses_clocks || kind != FaultKind::Clock;
        for end in ending_commands(script, view, kind) {
            add(matters, end);
        }
    }
    repairs.sort_by_key(|repair| (stage(repair), repair.faulty_node()));
    repairs
}

/// The network is mended before the nodes, and held messages come last, so that they find their
/// receivers running.
fn stage(repair: &Command) -> u8 {
    match repair {
        Command::Link(_) => 0,
        Command::Workload(_) => 1,
        Command::Heal => 2,
        Command::Set(_) => 3,
        Command::Message(..) => 5,
        _ => 4,
    }
}

/// Whether no request, membership change, suspicion or hint is left.
fn has_recovered(view: &View) -> bool {
    let newest = view.newest();
    let is_ready = |id| {
        let (known, node) = (view.membership(id), view.nodes.get(&id));
        known.pending.is_none()
            && known.history.len() == newest.history.len()
            && node.is_some_and(|node| node.hints().next().is_none())
            && !suspects_a_member(view, id)
    };
    view.under_way.is_empty()
        && view.flights.values().all(|it| reference(&it.name).is_none())
        && newest.ring.members().iter().all(|it| is_ready(it.node))
}

/// A former member may stay down, and so stay suspected.
pub(super) fn suspects_a_member(view: &View, node: NodeId) -> bool {
    let mut suspects = view.nodes.get(&node).into_iter().flat_map(|it| it.suspects.keys());
    suspects.any(|it| view.newest().ring.member(*it).is_some())
}
