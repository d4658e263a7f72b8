//! The commands behind the one-click actions of free play.

pub(crate) mod partition;

use dynamo_analysis::network::{is_in_zone_of, reaches, zone};
use dynamo_core::{
    Change, ClientId, Key, Member, NodeId, RequestId, Strategy, Strictness, Value, Versioning,
};
use dynamo_sim::reach::{are_connected, is_running, unreachable};
use dynamo_sim::script::{ContextChoice, MAX_CLIENTS, MAX_NODES, OperationCommand, OperationKind};
use dynamo_sim::{Command, View};

use crate::commands::conflict::conflicting_values;
use crate::commands::quorum::{change_mode, change_replicas};

const NO_REPLICA_UP: &str = "All primary replicas of this key are down. Restart one first.";

/// An action whose commands depend on the state of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preset {
    /// Changes N, and lowers R and W if they would exceed it.
    Replicas(u8),
    /// Changes the quorum mode, and R and W if it counts other replicas.
    Mode(Strictness),
    /// Gives every node this many tokens for each unit of its weight.
    Tokens(u16),
    /// Lets a new node join.
    AddNode,
    /// Lets a node leave, or removes it if it cannot hand over its keys.
    RemoveNode(NodeId),
    /// Changes the weight of a node. As in Cassandra, it has to leave and join again.
    Weight(NodeId, u8),
    /// Crashes the last primary replica of the key that is up.
    CrashReplica,
    /// Partitions off c2 with a minority that contains the key's last primary replica.
    Partition,
    /// Has two clients put the proposed values concurrently, and then reads the siblings.
    Conflict,
}

impl Preset {
    /// Its commands, in stages. The commands of a stage are simultaneous. There are none if the
    /// cluster is as asked.
    ///
    /// # Errors
    ///
    /// Why the action is impossible in this state, and what to do about it.
    pub fn stages(self, view: &View, key: &Key) -> Result<Vec<Vec<Command>>, String> {
        let command = match self {
            Preset::Replicas(n) if n == view.quorum().n() => return Ok(Vec::new()),
            Preset::Replicas(n) => return Ok(vec![change_replicas(view, n)?]),
            Preset::Mode(mode) if mode == view.settings.strictness => return Ok(Vec::new()),
            Preset::Mode(mode) => return Ok(vec![change_mode(view, mode)?]),
            Preset::Conflict => {
                return conflict(
                    view,
                    key,
                    conflicting_values(view, key).map(|it| Value::new(it).ok()),
                );
            }
            Preset::Tokens(tokens) => match (Strategy::RandomRanges { tokens }) {
                strategy if strategy == view.ring.strategy() => return Ok(Vec::new()),
                strategy => membership(Change::Strategy(strategy)),
            },
            Preset::AddNode => return Ok(vec![partition::join(view, new_member(view)?)]),
            Preset::RemoveNode(node) if is_running(view, node) => membership(Change::Leave(node)),
            Preset::RemoveNode(node) => membership(Change::Remove(node)),
            Preset::Weight(node, weight) => return reweigh(view, node, weight),
            Preset::CrashReplica => {
                let is_up = |node: &NodeId| view.nodes.get(node).is_some_and(|it| it.is_up());
                let last = view.primaries(key).into_iter().rfind(is_up);
                Command::Crash(last.ok_or(NO_REPLICA_UP)?)
            }
            Preset::Partition => partition::cut(view, key)?,
        };
        Ok(vec![vec![command]])
    }
}

fn membership(change: Change) -> Command {
    Command::Membership { change, via: None }
}

fn reweigh(view: &View, node: NodeId, weight: u8) -> Result<Vec<Vec<Command>>, String> {
    let Some(member) = view.ring.member(node).filter(|it| it.weight != weight) else {
        return Ok(Vec::new());
    };
    let needs = format!("To change its weight, {} leaves and joins again.", view.name(node));
    if view.ring.members().len() <= view.quorum().n().into() {
        return Err(format!("{needs} That needs more than N nodes: add one, or lower N."));
    }
    if !unreachable(view).is_empty() {
        return Err(format!("{needs} That needs every node: restart them and heal the network."));
    }
    let join = Change::Join(Member { weight, ..member.clone() });
    Ok(vec![vec![membership(Change::Leave(node))], vec![membership(join)]])
}

/// The first unused node, in the zone with the fewest members.
fn new_member(view: &View) -> Result<Member, String> {
    let node = (1..=MAX_NODES).map(NodeId).find(|node| !view.nodes.contains_key(node));
    let node = node.ok_or_else(|| format!("A cluster can have at most {MAX_NODES} nodes."))?;
    let zones = || view.ring.members().iter().map(|member| &member.zone);
    let zone = zones().min_by_key(|zone| zones().filter(|other| other == zone).count());
    Ok(Member { node, weight: 1, zone: zone.cloned().unwrap_or_default() })
}

/// The stages in which two clients read a key and put these values, and one reads the siblings.
pub(crate) fn conflict(
    view: &View,
    key: &Key,
    values: [Option<Value>; 2],
) -> Result<Vec<Vec<Command>>, String> {
    let primaries = view.primaries(key);
    let peers =
        |node: &NodeId| view.nodes.keys().filter(|it| are_connected(view, *node, **it)).count();
    let serves = |client, node: NodeId| is_running(view, node) && reaches(view, client, node);
    // Both writes go to the larger side of a partition, so that the read finds both.
    let reached = primaries.iter().copied().rev().filter(|it| serves(ClientId(1), *it));
    // For the same reason, they go to c1's zone if quorums overlap only within a zone.
    let is_local = view.settings.strictness == Strictness::Local;
    let rank = |node: &NodeId| (peers(node), is_local && is_in_zone_of(view, ClientId(1), *node));
    let first = reached.max_by_key(rank).ok_or(NO_REPLICA_UP)?;
    let other = (2..=MAX_CLIENTS).map(ClientId).find(|it| serves(*it, first));
    let clients = [ClientId(1), other.ok_or(NO_REPLICA_UP)?];
    let is_second =
        |it: &NodeId| *it != first && serves(clients[1], *it) && are_connected(view, first, *it);
    let seconds: Vec<NodeId> = primaries.into_iter().filter(is_second).collect();
    let overlaps = |node: &NodeId| !is_local || zone(view, *node) == zone(view, first);
    let second = seconds.iter().copied().find(overlaps);
    let second = match view.settings.config.versions {
        Versioning::Dotted | Versioning::Newest => second.unwrap_or(first),
        Versioning::Clocks => second.or(seconds.first().copied()).ok_or(
            "With plain vector clocks, a conflict needs two \
            connected primary replicas as coordinators. Restart nodes, heal the network or raise \
            N.",
        )?,
    };
    let request = |client: usize, kind| {
        Command::Operation(OperationCommand {
            request: RequestId { client: clients[client], operation: 0 },
            kind,
            key: key.clone(),
            via: Some([first, second][client]),
            needed: None,
            strictness: None,
        })
    };
    let get = |client| request(client, OperationKind::Get { not_found: None });
    let puts = values.into_iter().enumerate().map(|(client, value)| {
        request(client, OperationKind::Put { value, context: ContextChoice::Held })
    });
    // With the same context, both writes descend from the current version.
    let reads = view.minted.contains_key(key).then(|| vec![get(0), get(1)]);
    // One after the other, their timestamps visibly differ.
    let writes = match view.settings.config.versions {
        Versioning::Newest => puts.map(|put| vec![put]).collect(),
        _ => vec![puts.collect()],
    };
    Ok(reads.into_iter().chain(writes).chain([vec![get(0)]]).collect())
}
