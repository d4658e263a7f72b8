//! Which controls can work in a state of the cluster, and why the others cannot.
//!
//! Asking the simulator would replay the run for every control at every event, so its rules are
//! repeated here on a view. `web/tests/clicks.rs` compares the two.

use dynamo_core::{BadChange, Change, History, Key, NodeId, Operation, Strategy, Timer, Zone};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::Setting;
use dynamo_sim::trace::Refused;
use dynamo_sim::view::NodeView;
use dynamo_sim::{Command, Setup, View, transcript};
use dynamo_words as say;

use crate::run::cluster::{check_quorum, is_running, unreachable};
use crate::run::forms::sentence;
use crate::run::presets::Preset;

/// How many times slower "Slow a replica" makes a node.
const SLOWDOWN: u16 = 10;

/// Whether a command for a node or for the membership would be accepted and have an effect.
pub fn is_offered(view: &View, command: &Command) -> bool {
    let is_up = |id: &NodeId| view.nodes.get(id).is_some_and(|node| node.is_up());
    match command {
        // A node that is down cannot hand over its keys. It has to be removed.
        Command::Membership { change: Change::Leave(id), .. } if !is_up(id) => false,
        Command::Membership { change, .. } => refusal(view, change).is_none(),
        Command::Repair(id) => {
            is_up(id)
                && !is_fetching_ring(view, *id)
                && view.membership(*id).ring.member(*id).is_some()
        }
        Command::Machine(id, fault) => view.nodes.get(id).is_some_and(|node| {
            let mut after = node.machine;
            after.apply(view.moment.time, *fault);
            match fault {
                MachineFault::Pause if !node.is_up() => false,
                MachineFault::Restore => node.machine.backed_up,
                MachineFault::Snapshot => true,
                MachineFault::Clock(drift) => node.machine.clock.drift() != *drift,
                _ => !node.machine.has(*fault) && after != node.machine,
            }
        }),
        _ => true,
    }
}

/// Whether a zone has a node that is up, or one that is down.
pub fn zone_has(view: &View, setup: &Setup, zone: &Zone, is_up: bool) -> bool {
    let zone_of = |id| setup.zone(id).or_else(|| dynamo_scene::network::zone(view, id));
    view.nodes.iter().any(|(id, node)| node.is_up() == is_up && zone_of(*id) == Some(zone))
}

/// The node that an administrator's change goes to: a member that is up, and a seed if possible.
fn contact(view: &View) -> Option<NodeId> {
    let all = view.settings.config.seeds.iter().chain(view.nodes.keys()).copied();
    let is_able = |id: &NodeId| {
        view.nodes.get(id).is_some_and(|node| node.is_up())
            && view.membership(*id).ring.member(*id).is_some()
    };
    let last = |node: NodeId, is_wanted: &dyn Fn(&Change) -> bool| {
        let history = unsaved(view, node).unwrap_or(&view.membership(node).history);
        history.iter().filter(|(_, entry)| is_wanted(&entry.change)).map(|(stamp, _)| stamp).max()
    };
    // The administrator knows of a removal, even if only one node has heard of it. It counts until
    // the removed node itself has heard that it joins again.
    let is_removed = |id| {
        let removal = |node: &NodeId| last(*node, &|change| change.dead_node() == Some(id));
        view.nodes.keys().filter_map(removal).max()
            > last(id, &|change| change.joiner() == Some(id))
    };
    all.filter(is_able)
        .min_by_key(|id| !is_running(view, *id) || is_removed(*id) || is_fetching_ring(view, *id))
}

/// The membership history that a node has accepted and is still writing to its disk.
fn unsaved(view: &View, id: NodeId) -> Option<&History> {
    view.nodes.get(&id)?.disk_queue.values().rev().find_map(|(_, operation, _)| match operation {
        Operation::Keep { history } => Some(&**history),
        _ => None,
    })
}

/// Whether a wiped node is still asking for the ring. No other node gossips without a history.
fn is_fetching_ring(view: &View, id: NodeId) -> bool {
    let gossips =
        |node: &NodeView| node.membership.is_none() && node.timers.contains_key(&Timer::Gossip);
    view.nodes.get(&id).is_some_and(|node| gossips(node)) && unsaved(view, id).is_none()
}

/// Whether a node is a member once all requested changes are complete.
fn stays(view: &View, node: NodeId) -> bool {
    view.newest().judge(&Change::Leave(node)) != Err(BadChange::NoMember(node))
}

fn refusal(view: &View, change: &Change) -> Option<Refused> {
    let Some(contact) = contact(view) else { return Some(Refused::NoMemberUp) };
    let is_down = |id: NodeId| view.nodes.get(&id).is_some_and(|node| !node.is_up());
    let judge = |known: &dynamo_core::Membership| match change {
        // Judging these would build a ring, which is too slow for every event.
        Change::Strategy(_) => None,
        Change::Join(new) => {
            let is_new =
                known.judge(&Change::Leave(new.node)) == Err(BadChange::NoMember(new.node));
            (!is_new).then_some(BadChange::Member(new.node))
        }
        _ => known.judge(change).err(),
    };
    let known = view.membership(contact);
    let latest = unsaved(view, contact).map(|history| known.with(history.clone()));
    match change {
        _ if is_fetching_ring(view, contact) => {
            Some(Refused::Membership(BadChange::RingUnknown(contact)))
        }
        Change::Join(new) if is_down(new.node) => Some(Refused::AlreadyDown(new.node)),
        Change::Replace { dead, .. } if !is_down(*dead) => Some(Refused::NotDead(*dead)),
        _ => judge(view.newest())
            .or_else(|| judge(latest.as_ref().unwrap_or(known)))
            .map(Refused::Membership),
    }
}

/// Why a one-click action cannot work, if it cannot.
pub fn obstacle(view: &View, key: &Key, preset: Preset) -> Option<String> {
    let stages = match preset {
        // Choosing the sides lays out the ring, which is too slow for every event.
        Preset::Partition => return (view.nodes.len() < 2).then(|| say::controls::ONE_NODE.into()),

        _ => match preset.stages(view, key) {
            Ok(stages) => stages,
            Err(why) => return Some(why),
        },
    };
    let refused = stages.first()?.iter().find_map(|command| match command {
        Command::Membership { change, .. } => refusal(view, change),
        _ => None,
    });
    Some(match refused? {
        Refused::Membership(BadChange::Same) => {
            "The last change of N has not reached every node that is up.".into()
        }
        refused => sentence(&transcript::refused(&refused)),
    })
}

/// The member that "Remove" applies to: the selected one, or else one that is down, because every
/// other change waits for that one, or else the newest.
pub fn removable(view: &View, selected: Option<NodeId>) -> Option<NodeId> {
    let members = || view.ring.members().iter().map(|member| member.node);
    let down = || members().find(|id| !is_running(view, *id) && stays(view, *id));
    members().find(|id| Some(*id) == selected).or_else(down).or_else(|| members().next_back())
}

/// The command that slows the last primary replica of a key that runs at normal speed.
pub fn slow_replica(view: &View, key: &Key) -> Option<Command> {
    let is_normal =
        |id: &NodeId| view.nodes.get(id).is_some_and(|node| node.is_up() && node.machine.slow == 1);
    let node = view.primaries(key).into_iter().rfind(is_normal)?;
    Some(Command::Machine(node, MachineFault::Slow(SLOWDOWN)))
}

/// The highest N that can be chosen, and the highest R or W. A higher R or W waits for a new N,
/// unless that is itself waiting for a node.
pub fn quorum_limits(view: &View) -> [u8; 2] {
    let n = view.settings.quorum.n();
    let members = view.ring.members().iter().filter(|member| stays(view, member.node)).count();
    let applies = |size: &u8| check_quorum(view, &Command::Set(Setting::R(*size))).is_ok();
    let most = match applies(&n) || unreachable(view).is_empty() {
        true => n,
        false => (1..n).rfind(applies).unwrap_or(1),
    };
    [u8::try_from(members).unwrap_or(u8::MAX).max(n), most]
}

/// The partitioning strategy once all membership changes are complete.
pub fn requested_strategy(view: &View) -> Strategy {
    let last = view.newest().history.iter().rev().find_map(|(_, entry)| match entry.change {
        Change::Strategy(strategy) => Some(strategy),
        _ => None,
    });
    last.unwrap_or(view.ring.strategy())
}
