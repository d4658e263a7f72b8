//! The hints that wait, and the replicas that stay out of date, with their causes.

use dynamo_analysis::condition::survey::{Gap, Survey};
use dynamo_analysis::condition::{write_obstacle, write_refusal};
use dynamo_core::{ClientId, Key, NodeId, RequestId, Store, Timer};
use dynamo_explain::phrases::machines::fault_clause;
use dynamo_explain::phrases::obstacle_predicate;
use dynamo_explain::steps::obstacles::repair_wait;
use dynamo_explain::steps::versions;
use dynamo_sim::reach::{are_connected, is_running};
use dynamo_sim::trace::DiskFault;
use dynamo_sim::{Command, Moment, TraceEvent, View, english};

use super::{ClusterProblem, Concern, Remedy, distinct, named, quoted};
use crate::trace::hold::get_through;
use crate::trace::shared::SharedRun;

/// The data that nodes hand over by themselves, once they can.
pub(super) fn handoffs(view: &View, survey: &Survey<'_>) -> Vec<ClusterProblem> {
    let (mut owners, mut holders, mut problems) = (Vec::new(), Vec::new(), Vec::new());
    for hint in &survey.hints {
        if let Store::Hints(owner) = hint.store {
            owners.push(owner);
            holders.push(hint.node);
        }
    }
    if !owners.is_empty() {
        let (owners, holders) = (distinct(owners), distinct(holders));
        let holders = match (owners.len(), holders.len()) {
            // Two lists of names would read as pairs.
            (2.., count @ 2..) => format!("{count} fallbacks"),
            _ => named(view, &holders),
        };
        let owners = named(view, &owners);
        let headline = match survey.hints.len() {
            1 => format!("A hint for {owners} waits on {holders}."),
            count => format!("{count} hints for {owners} wait on {holders}."),
        };
        problems.push(ClusterProblem::new(Concern::Handoff, headline, ""));
    }
    problems.extend(old_copies(view, survey));
    problems
}

/// The replicas that their nodes delete as soon as every owner has confirmed its own.
fn old_copies(view: &View, survey: &Survey<'_>) -> Option<ClusterProblem> {
    let holders: Vec<NodeId> = survey.misplaced.iter().map(|(node, _)| *node).collect();
    let headline = match holders.len() {
        0 => return None,
        1 => format!("An old copy remains on {}.", named(view, &holders)),
        count => format!("{count} old copies remain on {}.", named(view, &holders)),
    };
    let obstacle = survey.misplaced.iter().find_map(|&(holder, key)| {
        view.primaries(key).into_iter().find_map(|owner| {
            let fault = obstacle_predicate(write_obstacle(view, holder, owner)?);
            Some(format!("{} {fault}, and cannot confirm its own.", view.name(owner)))
        })
    });
    Some(ClusterProblem::new(Concern::Handoff, headline, &obstacle.unwrap_or_default()))
}

/// The manual repairs that wait for a peer, or for time to pass. Playback can rest before their end.
pub(super) fn open_repairs(view: &View, is_playing: bool) -> Vec<ClusterProblem> {
    let mut problems = Vec::new();
    for (&node, state) in &view.nodes {
        if let Some(wait) = repair_wait(view, node) {
            problems.push(ClusterProblem::new(
                Concern::Blocked,
                wait,
                "After a timeout, it skips that peer.",
            ));
        } else if !is_playing && state.timers.contains_key(&Timer::Repair) {
            let headline = format!("The repair on {} is in progress.", view.name(node));
            problems.push(ClusterProblem::new(
                Concern::Changing,
                headline,
                "Play to see how it ends.",
            ));
        }
    }
    problems
}

/// A problem for each running node that no hint is about to bring up to date.
pub(super) fn replicas(
    run: &SharedRun,
    view: &View,
    survey: &Survey<'_>,
    focus: Option<&Key>,
    client: ClientId,
) -> Vec<ClusterProblem> {
    let stays = |gap: &&Gap<'_>| {
        is_running(view, gap.node)
            && gap.hint.is_none_or(|holder| !are_connected(view, gap.node, holder))
    };
    let gaps = || survey.gaps.iter().filter(stays);
    let problem = |node: NodeId| {
        let own: Vec<&Gap<'_>> = gaps().filter(|gap| gap.node == node).collect();
        let gap = own.iter().find(|gap| Some(gap.key) == focus).unwrap_or(&own[0]);
        let (name, key) = (view.name(node), quoted(gap.key));
        let mut remedies = Vec::new();
        let can_store = write_refusal(&view.nodes[&node]).is_none();
        let get_helps = gap.has_prompt_source && view.settings.config.read_repair;
        if can_store && get_helps && !awaits_read_repair(view, gap) {
            let get = get_through(client, gap.key, node);
            remedies.push(Remedy::new(format!("Get {key} to repair {name}"), get).labelled("Get"));
        }
        if can_store && own.iter().any(|gap| gap.has_source) {
            let repair = Remedy::new(format!("Anti-entropy on {name}"), Command::Repair(node));
            remedies.push(repair.labelled("Anti-entropy"));
        }
        // Like its tile, this includes the keys for which it will get a hint.
        let keys = survey.gaps.iter().filter(|gap| gap.node == node).count();
        let headline = format!("{name} {}.", lack(run, view, gap, keys, focus));
        ClusterProblem { concern: Concern::Stale, headline, detail: cause(view, gap), remedies }
    };
    distinct(gaps().map(|gap| gap.node).collect()).into_iter().map(problem).collect()
}

/// What a node lacks, given one of its stale keys and their number: `missed B`.
fn lack(run: &SharedRun, view: &View, gap: &Gap<'_>, keys: usize, focus: Option<&Key>) -> String {
    // Only "lost B" claims that the node had stored the put, which is slow to find out.
    let fault = |put: &RequestId| {
        let (_, fault) = disk_faults(run, view, gap.node, *put)
            .into_iter()
            .find(|(moment, _)| keys > 1 || had_stored(run, *moment, gap, *put))?;
        Some(fault)
    };
    let faults: Vec<Option<DiskFault>> = gap.puts.iter().map(fault).collect();
    let first = faults.iter().flatten().next().copied();
    let event = first.map(|fault| match fault {
        DiskFault::Wiped => "the wipe",
        DiskFault::BufferLost => "the crash",
        DiskFault::Restored => "the restore",
        _ => "a disk fault",
    });
    if keys > 1 {
        let after = event.map(|event| format!(" after {event}")).unwrap_or_default();
        return format!("is behind on {}{after}", english::counted(keys, "key"));
    }
    let what = if Some(gap.key) == focus && !gap.puts.is_empty() {
        let alike = gap.puts.iter().zip(faults).filter(|(_, fault)| *fault == first);
        versions(view, gap.key, &mut alike.map(|(put, _)| *put))
    } else {
        format!("a write to {}", quoted(gap.key))
    };
    match event {
        Some(event) => format!("lost {what} in {event}"),
        None => format!("missed {what}"),
    }
}

/// Why hinted handoff does not close a gap.
fn cause(view: &View, gap: &Gap<'_>) -> String {
    let state = &view.nodes[&gap.node];
    if let Some(refusal) = write_refusal(state).and_then(|kind| fault_clause(state, kind)) {
        return format!("Nothing can repair it while {refusal}.");
    }
    match gap.hint {
        _ if awaits_read_repair(view, gap) => {
            "Read repair waits for late replies. Press Play.".into()
        }
        Some(holder) if view.nodes[&holder].is_up() => {
            format!("It cannot reach its hint on {}.", view.name(holder))
        }
        Some(holder) => format!("Its hint is on {}, which is down.", view.name(holder)),
        None => "No hint will repair that.".into(),
    }
}

/// Whether the node has answered a get of the key, and still collects replies to repair from.
fn awaits_read_repair(view: &View, gap: &Gap<'_>) -> bool {
    view.settings.config.read_repair
        && view.nodes[&gap.node].timers.keys().any(|timer| {
            let Timer::Stragglers(get) = timer else { return false };
            view.requests.get(get).is_some_and(|get| get.started.key == *gap.key)
        })
}

/// The faults that have changed a node's replica since a put began, the latest first.
fn disk_faults(
    shared: &SharedRun,
    view: &View,
    node: NodeId,
    put: RequestId,
) -> Vec<(Moment, DiskFault)> {
    let (run, Some(request)) = (shared.get(), view.requests.get(&put)) else { return Vec::new() };
    // Every disk fault has a cue, and there are far fewer cues than records.
    let past = shared.index().steps.cues().iter().rev().filter(|cue| cue.moment <= view.moment);
    let faults = past.take_while(|cue| cue.moment.time >= request.at).filter_map(|cue| {
        let record = run.trace().get(cue.record)?;
        let TraceEvent::DiskChanged { node: of, fault, slots } = &record.event else { return None };
        slots.iter().find(|(slot, _)| *of == node && slot.key == request.started.key)?;
        Some((record.moment, *fault))
    });
    faults.collect()
}

fn had_stored(run: &SharedRun, before: Moment, gap: &Gap<'_>, put: RequestId) -> bool {
    let run = run.get();
    let view = run.view_at(run.previous_moment(before).unwrap_or_default());
    view.nodes.get(&gap.node).and_then(|node| node.replica(gap.key)?.dot_of(put)).is_some()
}
