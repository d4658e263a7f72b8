//! The experiment of the Merkle mode: store many keys, let a replica fall behind, and compare trees.

use dynamo_core::collections::Map;
use dynamo_core::merkle::FAN_OUT;
use dynamo_core::{
    ClientId, Key, MessageKind, NodeId, Partition, RequestId, Strategy, Strictness, Value,
};
use dynamo_scene::network::reaches;
use dynamo_scene::overview::{Spoke, State};
use dynamo_sim::script::{
    ContextChoice, MessageFault, MessageRef, OperationCommand, OperationKind,
};
use dynamo_sim::{Command, View};

use crate::commands::conflict::conflicting_values;
use crate::trace::cluster::{are_connected, is_running};
use crate::trace::shared::SharedRun;

/// Enough keys for trees with an inner level, and few enough for the run to fit a link.
const KEYS: usize = 300;

/// A button of the experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MerkleStep {
    /// Tops up the keys.
    AddKeys,
    /// Puts a key, and drops the message that would bring it to one replica.
    MissWrite,
    /// Restarts that replica with an empty disk.
    Wipe,
    /// Has the replica that is behind run anti-entropy.
    Compare,
}

/// Two replicas of a key.
#[derive(Clone, Debug, PartialEq)]
pub struct Pair {
    /// The key.
    pub key: Key,
    /// The replica that lacks a version, or is going to.
    pub behind: NodeId,
    /// The other one.
    pub ahead: NodeId,
}

/// What the buttons apply to in one state of a run.
pub struct Experiment<'a> {
    run: &'a SharedRun,
    view: &'a View,
    keys: usize,
    /// Where a write would be missed.
    pub target: Option<Pair>,
    /// Replicas that differ, apart from writes in flight.
    pub difference: Option<Pair>,
}

impl<'a> Experiment<'a> {
    /// The experiment on the focused key, unless another key shows more.
    pub fn of(run: &'a SharedRun, view: &'a View, focus: &Key) -> Self {
        let spokes = &run.placement(view, None).inventory.spokes;
        let differences = spokes.iter().filter_map(|spoke| difference(view, spoke));
        let difference = differences
            .max_by_key(|pair| (are_connected(view, pair.behind, pair.ahead), pair.key == *focus));
        Experiment {
            run,
            view,
            keys: spokes.len(),
            target: target(view, spokes, focus),
            difference,
        }
    }

    /// The button that continues the experiment.
    pub fn next(&self) -> MerkleStep {
        if self.difference.is_some() && self.comparison().is_ok() {
            MerkleStep::Compare
        } else if self.keys < KEYS {
            MerkleStep::AddKeys
        } else {
            MerkleStep::MissWrite
        }
    }

    /// What a button needs, if it cannot work now.
    pub fn obstacle(&self, step: MerkleStep) -> Option<String> {
        match step {
            MerkleStep::AddKeys => self.missing_keys().err(),
            MerkleStep::MissWrite => self.pair().err(),
            MerkleStep::Wipe => self.wipe().err(),
            MerkleStep::Compare => self.comparison().err(),
        }
    }

    pub(crate) fn missing_keys(&self) -> Result<u16, String> {
        match KEYS.saturating_sub(self.keys) {
            0 => Err(format!("The cluster already has {} keys, which is enough.", self.keys)),
            missing => Ok(missing as u16),
        }
    }

    /// A dropped message leaves nothing to restore, so the user's own faults stay as they are.
    pub(crate) fn missed_write(&self) -> Result<Vec<Command>, String> {
        let (view, Pair { key, behind, ahead }) = (self.view, self.pair()?);
        let client = writer(view, key);
        let operation = self.run.get().script().next_operation(client);
        let request = RequestId { client, operation };
        let is_reached = |node: &&NodeId| are_connected(view, *ahead, **node);
        let remaining = view.primaries(key).iter().filter(is_reached).count() as u8 - 1;
        let [value, _] = conflicting_values(view, key);
        let put = Command::Operation(OperationCommand {
            request,
            kind: OperationKind::Put {
                value: Value::new(value).ok(),
                context: ContextChoice::Held,
            },
            key: key.clone(),
            via: Some(*ahead),
            needed: (remaining < view.quorum().w()).then_some(remaining),
            // A fallback would keep a hint, and hand it off before any tree is compared.
            strictness: Some(Strictness::Strict),
        });
        let (from, to) = ((*ahead).into(), (*behind).into());
        let write = MessageRef { kind: MessageKind::Write, request, from, to };
        Ok(vec![put, Command::Message(write, MessageFault::Lose)])
    }

    pub(crate) fn wipe(&self) -> Result<Vec<Command>, String> {
        let node = self.stored_pair()?.behind;
        Ok(vec![Command::Wipe(node), Command::Restart(node)])
    }

    pub(crate) fn comparison(&self) -> Result<Vec<Command>, String> {
        let Pair { behind, ahead, .. } = match &self.difference {
            Some(pair) => pair,
            None => self.stored_pair()?,
        };
        if !are_connected(self.view, *behind, *ahead) {
            let [behind, ahead] = [behind, ahead].map(|node| self.view.name(*node));
            return Err(format!(
                "{behind} and {ahead} differ, but cannot reach each other. Restart the node or heal the network first."
            ));
        }
        Ok(vec![Command::Repair(*behind)])
    }

    fn stored_pair(&self) -> Result<&Pair, String> {
        if self.keys == 0 {
            Err("The disks are empty. Add keys first.".into())
        } else {
            self.pair()
        }
    }

    fn pair(&self) -> Result<&Pair, String> {
        self.target.as_ref().ok_or_else(|| match self.view.ring.replicas(self.view.founding.n()) {
            1 => "This needs two replicas of a key. Raise N in All keys.".into(),
            _ => "This needs two connected replicas of a key. Restart nodes or heal the network."
                .into(),
        })
    }
}

/// The tokens per node, if there are so many that an average range is a single leaf (6.2).
pub fn too_many_tokens(view: &View) -> Option<u16> {
    let Strategy::RandomRanges { tokens: tokens @ 2.. } = view.ring.strategy() else { return None };
    (view.minted.len().max(KEYS) <= view.ring.partitions().len() * FAN_OUT).then_some(tokens)
}

/// The client that wrote a key last has its context, and so creates no sibling.
fn writer(view: &View, key: &Key) -> ClientId {
    view.minted.get(key).and_then(|puts| puts.last()).map_or(ClientId(1), |put| put.client)
}

/// The focused key. If its tree has no inner level after Add keys, a key of the largest tree.
fn target(view: &View, spokes: &[Spoke], focus: &Key) -> Option<Pair> {
    let mut sizes: Map<Partition, usize> = Map::new();
    for spoke in spokes {
        *sizes.entry(view.ring.partition_of(spoke.position)).or_default() += 1;
    }
    let size = |position| sizes.get(&view.ring.partition_of(position)).copied().unwrap_or(0);
    // A put would resolve the user's conflict, or undo their delete.
    let is_protected = |spoke: &Spoke| spoke.has_siblings || spoke.is_deleted;
    let own = connected_pair(view, focus);
    let is_suitable = own.is_some()
        && !spokes.iter().any(|spoke| spoke.key == *focus && is_protected(spoke))
        && (spokes.len() < KEYS
            || size(view.ring.position(focus)) > FAN_OUT
            || sizes.values().all(|keys| *keys <= FAN_OUT));
    if is_suitable {
        return own;
    }
    let others = spokes.iter().filter(|spoke| !is_protected(spoke));
    let pairs =
        others.filter_map(|spoke| Some((size(spoke.position), connected_pair(view, &spoke.key)?)));
    pairs.max_by_key(|(size, _)| *size).map(|(_, pair)| pair).or(own)
}

/// A coordinator for a key, and the last replica that it reaches.
fn connected_pair(view: &View, key: &Key) -> Option<Pair> {
    let (primaries, client) = (view.primaries(key), writer(view, key));
    let ahead =
        *primaries.iter().find(|node| is_running(view, **node) && reaches(view, client, **node))?;
    let behind =
        *primaries.iter().rfind(|node| **node != ahead && are_connected(view, ahead, **node))?;
    Some(Pair { key: key.clone(), behind, ahead })
}

/// Two primary replicas that differ in a key, connected ones if possible.
fn difference(view: &View, spoke: &Spoke) -> Option<Pair> {
    let key = &spoke.key;
    let stored = |node: NodeId| view.nodes.get(&node)?.replica(key);
    let mut found = None;
    for dot in &spoke.dots {
        if !matches!(dot.state, State::Stale | State::Missing | State::Sibling) {
            continue;
        }
        let (behind, primaries) = (dot.node, view.primaries(key));
        let lacks = |theirs| stored(behind).is_none_or(|own| !own.includes(theirs));
        for &ahead in &primaries {
            if primaries.contains(&behind) && stored(ahead).is_some_and(lacks) {
                found = Some(Pair { key: key.clone(), behind, ahead });
                if are_connected(view, behind, ahead) {
                    return found;
                }
            }
        }
    }
    found
}
