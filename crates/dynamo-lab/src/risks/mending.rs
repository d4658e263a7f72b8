//! Ends the open faults of a run, so that a demonstration shows only its own.

use alloc::vec::Vec;

use dynamo_core::{Duration, NodeId, Versioning};
use dynamo_sim::hold::{held, reference};
use dynamo_sim::machine::{Drift, MachineFault};
use dynamo_sim::script::{LinkCommand, MessageFault, Rate, Setting, Trigger, Workload};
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
        match (&line.trigger, &line.command) {
            (Trigger::At(at), Command::Workload(load)) if at.time <= now => {
                has_traffic = load.is_unlimited() || at.time + load.length > now;
            }
            (_, Command::Link(LinkCommand { from, to, .. })) => {
                let usual = LinkCommand::usual(*from, *to);
                add(view.links.rule(*from, *to).is_some(), Command::Link(usual));
            }
            _ => {}
        }
    }
    // Other requests would repair the key, or hide the demonstration among their messages.
    add(has_traffic, Command::Workload(Workload::off()));
    add(!view.links.cuts.is_empty() || !view.links.clogs.is_empty(), Command::Heal);
    let settings = &view.settings;
    add(settings.loss != Rate::NEVER, Command::Set(Setting::Loss(Rate::NEVER)));
    add(settings.corruption != Rate::NEVER, Command::Set(Setting::Corruption(Rate::NEVER)));
    add(settings.capacity != 0, Command::Set(Setting::Capacity(0)));
    let (newest, uses_clocks) = (view.newest(), settings.config.versions == Versioning::Newest);
    for (id, node) in &view.nodes {
        // A node may be the only one to know that it has left.
        let mut members = newest.ring.members().iter();
        let is_awaited = members.any(|it| view.membership(it.node).participants().contains(id));
        if newest.is_removed(*id) || newest.has_left(*id) && !is_awaited {
            continue;
        }
        let machine = &node.machine;
        add(!node.is_up(), Command::Restart(*id));
        for (is_needed, fault) in [
            (machine.paused, MachineFault::Resume),
            (machine.full, MachineFault::Free),
            (machine.slow != 1, MachineFault::Slow(1)),
            (uses_clocks && !machine.clock.is_right(), MachineFault::Clock(Drift::default())),
        ] {
            add(is_needed, Command::Machine(*id, fault));
        }
    }
    for message in held(view).filter_map(|(_, flight)| reference(&flight.name)) {
        add(true, Command::Message(message, MessageFault::Deliver));
    }
    repairs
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
