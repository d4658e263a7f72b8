//! Which controls can work in a state of the cluster, and why the others cannot.
//!
//! The simulator says what it would accept. Of that, the page leaves out what would have no effect.

use dynamo_core::{BadChange, Change, Key, NodeId, Strategy, Zone};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::reach::unreachable;
use dynamo_sim::script::Setting;
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, Setup, View, transcript};

use crate::commands::presets::partition::NEEDS_TWO_NODES;
use crate::commands::presets::{Preset, conflict};
use crate::commands::quorum::counted_replicas;
use crate::trace::cluster::check_quorum;
use crate::trace::shared::SharedRun;
use crate::words::capitalized_unless_name;

/// How many times slower "Slow a replica" makes a node.
pub(crate) const SLOWDOWN: u16 = 10;

/// Whether a command for a node or for the membership would be accepted and have an effect.
pub(crate) fn is_offered(run: &SharedRun, view: &View, command: &Command) -> bool {
    let has_effect = match command {
        // These depend on what the disk is doing, which only giving them tells.
        Command::Rot(..) | Command::Misplace(..) | Command::Tear(..) => return true,
        // A node that is down cannot hand over its keys. It has to be removed.
        Command::Membership { change: Change::Leave(id), .. } => {
            view.nodes.get(id).is_some_and(|node| node.is_up())
        }
        Command::Machine(id, fault) => view.nodes.get(id).is_some_and(|node| {
            let mut after = node.machine;
            after.apply(view.moment.time, *fault);
            match fault {
                MachineFault::Restore | MachineFault::Snapshot => true,
                MachineFault::Clock(drift) => node.machine.clock.drift() != *drift,
                _ => after != node.machine,
            }
        }),
        _ => true,
    };
    has_effect && refusal(run, view, std::slice::from_ref(command)).is_none()
}

/// Whether a zone has a node that is up, or one that is down.
pub fn zone_has(view: &View, setup: &Setup, zone: &Zone, is_up: bool) -> bool {
    let zone_of = |id| setup.zone(id).or_else(|| dynamo_analysis::network::zone(view, id));
    view.nodes.iter().any(|(id, node)| node.is_up() == is_up && zone_of(*id) == Some(zone))
}

/// Whether a node is a member once all requested changes are complete.
fn stays(view: &View, node: NodeId) -> bool {
    view.newest().judge(&Change::Leave(node)) != Err(BadChange::NoMember(node))
}

fn refusal(run: &SharedRun, view: &View, commands: &[Command]) -> Option<Refused> {
    run.refusal(view.moment, commands).or_else(|| {
        // A node that has not heard of an earlier change accepts one that the cluster then drops.
        let Command::Membership { change, .. } = commands.last()? else { return None };
        let conflict = match change {
            // Judging these again would build a ring, which is too slow for every event.
            Change::Strategy(_) => None,
            Change::Join(new) => stays(view, new.node).then_some(BadChange::Member(new.node)),
            _ => view.newest().judge(change).err(),
        };
        conflict.map(Refused::Membership)
    })
}

/// Why a one-click action cannot work, if it cannot.
pub fn obstacle(run: &SharedRun, view: &View, key: &Key, preset: Preset) -> Option<String> {
    let stages = match preset {
        // Choosing the sides lays out the ring, which is too slow for every event.
        Preset::Partition => return (view.nodes.len() < 2).then(|| NEEDS_TWO_NODES.into()),
        // The proposed values take long to find, and decide nothing.
        Preset::Conflict => return conflict(view, key, [None, None]).err(),
        _ => match preset.stages(view, key) {
            Ok(stages) => stages,
            Err(why) => return Some(why),
        },
    };
    let first = stages.first()?;
    let change = first.iter().position(|it| matches!(it, Command::Membership { .. }))?;
    Some(match refusal(run, view, &first[..=change])? {
        Refused::Membership(BadChange::Same) => {
            "The last change of N has not reached every node that is up.".into()
        }
        refused => capitalized_unless_name(&transcript::refused(&refused)) + ".",
    })
}

/// The member that "Remove" applies to: the selected one, or else the newest.
pub fn removable(view: &View, selected: Option<NodeId>) -> Option<NodeId> {
    let members = || view.ring.members().iter().map(|member| member.node);
    members().find(|id| Some(*id) == selected).or_else(|| members().next_back())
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
    let n = view.quorum().n();
    let members = view.ring.members().iter().filter(|member| stays(view, member.node)).count();
    let applies = |size: &u8| check_quorum(view, &Command::Set(Setting::R(*size))).is_ok();
    let most = match applies(&n) || unreachable(view).is_empty() {
        true => n,
        false => (1..n).rfind(applies).unwrap_or(1),
    };
    let counted = counted_replicas(view, view.settings.strictness, n).max(1);
    [u8::try_from(members).unwrap_or(u8::MAX).max(n), most.min(counted)]
}

/// The partitioning strategy once all membership changes are complete.
pub fn requested_strategy(view: &View) -> Strategy {
    let last = view.newest().history.iter().rev().find_map(|(_, entry)| match entry.change {
        Change::Strategy(strategy) => Some(strategy),
        _ => None,
    });
    last.unwrap_or(view.ring.strategy())
}
