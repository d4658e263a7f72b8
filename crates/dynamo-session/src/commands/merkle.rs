//! The experiment of the Merkle mode: store many keys, let a replica fall behind, and compare trees.

use dynamo_analysis::condition::Copies;
use dynamo_analysis::network::reaches;
use dynamo_analysis::overview::Spoke;
use dynamo_core::collections::Map;
use dynamo_core::merkle::FAN_OUT;
use dynamo_core::message::MessageKind;
use dynamo_core::node_setting::NodeSetting;
use dynamo_core::ring::Partition;
use dynamo_core::{ClientId, Config, Key, NodeId, RequestId, Strategy, Strictness, Value};
use dynamo_sim::reach::{are_connected, is_running};
use dynamo_sim::script::{
    ContextChoice, MessageFault, MessageRef, OperationCommand, OperationKind, Setting,
};
use dynamo_sim::{Command, View};
use itertools::Itertools;

use crate::commands::conflict::conflicting_values;
use crate::commands::offers;
use crate::commands::presets::Preset;
use crate::trace::shared::SharedRun;
use crate::words::quoted;

/// Enough keys for trees with an inner level, and few enough for the run to fit a link.
const KEYS: usize = 300;

/// A button of the experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MerkleStep {
    /// Gives each node one token, so that a range has enough keys for a tree.
    OneToken,
    /// Tops up the keys.
    AddKeys,
    /// Puts a key, and drops the message that would bring it to one replica.
    MissWrite,
    /// Restarts that replica with an empty disk.
    Wipe,
    /// Has the replica that is behind run anti-entropy.
    Compare,
    /// Switches periodic anti-entropy on or off.
    Periodic,
}

/// Two replicas of a key.
#[derive(Clone, Debug, PartialEq)]
pub struct Pair {
    /// The key.
    pub key: Key,
    /// The replica that lacks a version, or is going to.
    pub behind: NodeId,
    /// The replica that has the version, or is going to.
    pub ahead: NodeId,
}

impl Pair {
    /// Whether the replica that is behind has all versions that the other one has.
    pub(crate) fn is_in_sync(&self, view: &View) -> bool {
        !Copies::of(view, &self.key).is_ahead(self.ahead, self.behind)
    }

    /// The two nodes whose trees a repair compares first. It takes its peers in the order of their IDs.
    pub(crate) fn first_compared(&self, view: &View) -> [NodeId; 2] {
        let mut peers = view.primaries(&self.key).into_iter().sorted_unstable();
        let first = peers.find(|it| *it != self.behind && are_connected(view, self.behind, *it));
        [self.behind, first.unwrap_or(self.ahead)]
    }

    /// What has to happen before the two can compare their trees.
    pub(crate) fn prerequisite(&self, view: &View) -> Option<String> {
        let stopped = [self.behind, self.ahead].into_iter().find(|node| !is_running(view, *node));
        let remedy = match stopped {
            Some(node) if view.nodes.get(&node)?.is_up() => format!("Resume {}", view.name(node)),
            Some(node) => format!("Restart {}", view.name(node)),
            None if are_connected(view, self.behind, self.ahead) => return None,
            None => "Heal the network".into(),
        };
        Some(format!("{remedy} to compare trees"))
    }
}

/// What the buttons apply to in one state of a run.
pub struct Experiment<'a> {
    run: &'a SharedRun,
    view: &'a View,
    focus: Key,
    keys: usize,
    /// Where a write would be missed.
    pub target: Option<Pair>,
    /// Why that is not in the focused key.
    drawback: Option<&'static str>,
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
        let (target, drawback) = target(view, spokes, focus);
        Experiment {
            run,
            view,
            focus: focus.clone(),
            keys: spokes.len(),
            target,
            drawback,
            difference,
        }
    }

    /// The button that continues the experiment.
    pub fn next(&self) -> MerkleStep {
        if self.difference.is_some() && self.comparison().is_ok() {
            MerkleStep::Compare
        } else if too_many_tokens(self.view).is_some()
            && self.obstacle(MerkleStep::OneToken).is_none()
        {
            MerkleStep::OneToken
        } else if self.keys < KEYS {
            MerkleStep::AddKeys
        } else {
            MerkleStep::MissWrite
        }
    }

    /// What a button needs, if it cannot work now.
    pub fn obstacle(&self, step: MerkleStep) -> Option<String> {
        match step {
            MerkleStep::OneToken => {
                offers::obstacle(self.run, self.view, &self.focus, Preset::Tokens(1))
            }
            MerkleStep::AddKeys => self.missing_keys().err(),
            MerkleStep::MissWrite => self.pair().err(),
            MerkleStep::Wipe => self.wipe().err(),
            MerkleStep::Compare => self.comparison().err(),
            MerkleStep::Periodic => None,
        }
    }

    /// Says why the target is another key than the focused one, if it is.
    pub(crate) fn change_of_key(&self) -> Option<String> {
        let [other, own] = [&self.target.as_ref()?.key, &self.focus].map(quoted);
        Some(format!("This uses {other}, because {own} {}.", self.drawback?))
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
        let key = &self.further_key().unwrap_or(key.clone());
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
            // The put has to succeed without the replica that misses it.
            needed: (remaining < view.quorum().w()).then_some(remaining),
            // A fallback would keep a hint, and hand it off before any tree is compared.
            strictness: Some(Strictness::Strict),
        });
        let (from, to) = ((*ahead).into(), (*behind).into());
        let write = MessageRef { kind: MessageKind::Write, request, from, to };
        Ok(vec![put, Command::Message(write, MessageFault::Lose)])
    }

    /// Another key of the same tree and replicas, if the target is stale already.
    fn further_key(&self) -> Option<Key> {
        let view = self.view;
        let first = self.target.as_ref().filter(|pair| !pair.is_in_sync(view))?;
        let range = view.ring.partition_of(view.ring.position(&first.key));
        let spokes = &self.run.placement(view, None).inventory.spokes;
        let plain = spokes.iter().filter(|spoke| {
            view.ring.partition_of(spoke.position) == range && !is_protected(spoke)
        });
        let mut pairs = plain.filter_map(|spoke| connected_pair(view, &spoke.key));
        let pair = pairs.find(|pair| {
            (pair.behind, pair.ahead) == (first.behind, first.ahead) && pair.is_in_sync(view)
        })?;
        Some(pair.key)
    }

    pub(crate) fn periodic_switch(&self) -> Vec<Command> {
        let is_on = self.view.settings.config.exchange_every.is_some();
        let period = if is_on { None } else { Config::default().exchange_every };
        vec![Command::Set(Setting::NodeSetting(NodeSetting::ExchangeEvery(period)))]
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

/// Whether a put would resolve the user's conflict, or undo their delete.
fn is_protected(spoke: &Spoke) -> bool {
    spoke.has_siblings || spoke.is_deleted
}

/// The focused key, or else a key of the largest tree and the drawback of the focused one.
fn target(view: &View, spokes: &[Spoke], focus: &Key) -> (Option<Pair>, Option<&'static str>) {
    let mut sizes: Map<Partition, usize> = Map::new();
    for spoke in spokes {
        *sizes.entry(view.ring.partition_of(spoke.position)).or_default() += 1;
    }
    let size = |position| sizes.get(&view.ring.partition_of(position)).copied().unwrap_or(0);
    let own = connected_pair(view, focus);
    let has_shallow_tree = spokes.len() >= KEYS
        && size(view.ring.position(focus)) <= FAN_OUT
        && sizes.values().any(|keys| *keys > FAN_OUT);
    let drawback = match spokes.iter().find(|spoke| spoke.key == *focus) {
        _ if own.is_none() => "lacks two reachable replicas",
        Some(spoke) if spoke.has_siblings => "has siblings",
        Some(spoke) if spoke.is_deleted => "is deleted",
        _ if has_shallow_tree => "is in a range with few keys",
        _ => return (own, None),
    };
    let others = spokes.iter().filter(|spoke| !is_protected(spoke));
    let pairs =
        others.filter_map(|spoke| Some((size(spoke.position), connected_pair(view, &spoke.key)?)));
    match pairs.max_by_key(|(size, _)| *size) {
        Some((_, pair)) if pair.key != *focus => (Some(pair), Some(drawback)),
        _ => (own, None),
    }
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
    let (key, mut found) = (&spoke.key, None);
    for behind in spoke.dots.iter().filter(|dot| dot.is_behind).map(|dot| dot.node) {
        let copies = Copies::of(view, key);
        // A repair takes its peers in this order, so it shows the same pair.
        for ahead in view.primaries(key).into_iter().sorted_unstable() {
            if copies.is_ahead(ahead, behind) {
                found = Some(Pair { key: key.clone(), behind, ahead });
                if are_connected(view, behind, ahead) {
                    return found;
                }
            }
        }
    }
    found
}
