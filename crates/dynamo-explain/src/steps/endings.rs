//! How repairs end, why a tombstone is not collected, and the fences that let it be. None of this is
//! a step. The page's captions and `dynamo explain` read the same endings.
//!
//! A node counts the differences that it has found, even if a disk refuses them or another exchange
//! finds them too. So the keys are counted here, where they reach a disk.

use dynamo_analysis::condition::{hint_owners, write_obstacle};
use dynamo_analysis::writes::{EndedWrite, Fate};
use dynamo_core::collections::Set;
use dynamo_core::fact::ExchangeEnd;
use dynamo_core::{Fact, Key, NodeId, Outcome};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, Moment, TraceEvent, View, english};

use super::narrator::named;
use super::timeline::{At, Timeline};
use super::writes::anti_entropy_refused;
use crate::phrases::{key_words, obstacle_predicate};

/// Something has finished, failed or begun to wait.
#[derive(Clone, Debug, PartialEq)]
pub struct Ending {
    /// The record that shows it.
    pub record: EventId,
    /// When.
    pub moment: Moment,
    /// The node that ran it.
    pub node: NodeId,
    /// How it has ended.
    pub end: End,
}

/// The kinds of ending.
#[derive(Clone, Debug, PartialEq)]
#[expect(missing_docs, reason = "the fields are explained with their variant")]
pub enum End {
    /// A manual repair is complete, and has changed this many keys on some disk.
    Repaired { keys: usize },
    /// It could not repair the node `at`, and has changed this many keys on other disks.
    RepairFailed { at: NodeId, has_other_ring: bool, keys: usize },
    /// Its own node has crashed.
    RepairCrashed,
    /// An exchange found differences, but its own node had no room for them.
    ExchangeRefused,
    /// Exchanges have overlapped, and together changed this many keys on these nodes.
    ExchangesOverlapped { keys: usize, nodes: Vec<NodeId> },
    /// The tombstones of these keys stay, because the `voter` has not agreed.
    TombstonesStay { keys: Vec<Key>, voter: NodeId },
    /// The node has fenced this former member, which no longer blocks tombstones.
    Fenced { former: NodeId },
    /// The node was fenced, and has discarded its data.
    FenceLifted,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Endings {
    pub all: Vec<Ending>,
    /// The manual repairs that have been ordered. A node runs its own in this order.
    pub repairs: Vec<Manual>,
    exchanges: Vec<Exchange>,
    /// What anti-entropy has changed since no exchange ran.
    changed_keys: Set<Key>,
    changed_nodes: Set<NodeId>,
    /// The tombstones that stay, each with its voter. The vote is repeated, but told once.
    vetoes: Set<(NodeId, Key)>,
}

#[derive(Clone, Debug)]
pub(super) struct Manual {
    pub node: NodeId,
    keys: Set<Key>,
    /// The first peer whose trees were for another ring.
    other_ring: Option<NodeId>,
}

#[derive(Clone, Debug)]
struct Exchange {
    by: NodeId,
    with: NodeId,
    is_refused: bool,
    /// Whether another exchange has changed one of its nodes.
    is_overlapped: bool,
}

impl Endings {
    pub(crate) fn see(&mut self, line: &mut Timeline, at: &At<'_>) {
        match &at.record.event {
            &TraceEvent::CommandApplied { command: Command::Repair(node), .. } => {
                self.repairs.push(Manual { node, keys: Set::new(), other_ring: None });
            }
            TraceEvent::DiskCompleted {
                outcome: Outcome::Merged { changed: true, .. } | Outcome::NoRoom,
                ..
            } if !self.repairs.is_empty() || !self.exchanges.is_empty() => self.see_write(at),
            TraceEvent::NodeCrashed { node } => {
                self.take_exchange(*node);
                while self.take_repair(*node).is_some() {
                    self.add(at, *node, End::RepairCrashed);
                }
            }
            TraceEvent::Noted { node, fact } => self.see_fact(line, at, *node, fact),
            _ => {}
        }
    }

    fn see_fact(&mut self, line: &mut Timeline, at: &At<'_>, node: NodeId, fact: &Fact) {
        match *fact {
            // Under traffic, exchanges have no captions.
            Fact::AntiEntropyStarted { with, .. } if !at.is_loaded => {
                self.take_exchange(node);
                let exchange = Exchange { by: node, with, is_refused: false, is_overlapped: false };
                self.exchanges.push(exchange);
            }
            Fact::AntiEntropyEnded { with, end, keys, .. } => {
                if let (ExchangeEnd::OtherScope, Some(repair)) = (end, self.repair_on(node)) {
                    repair.other_ring.get_or_insert(with);
                }
                self.end_exchange(at, node, end == ExchangeEnd::Agreed && keys > 0);
            }
            Fact::RepairEnded { failed, .. } => {
                let Some(Manual { keys, other_ring, .. }) = self.take_repair(node) else { return };
                let (keys, has_other_ring) = (keys.len(), other_ring == failed);
                let end = match failed {
                    Some(at) => End::RepairFailed { at, has_other_ring, keys },
                    None => End::Repaired { keys },
                };
                self.announce(line, at, node, end);
            }
            Fact::TombstoneRetained { ref key, node: voter } if !at.is_loaded => {
                let is_new = self.vetoes.insert((voter, key.clone()));
                if is_new && !self.extend_veto(at, key, voter) {
                    let keys = Vec::from([key.clone()]);
                    self.announce(line, at, node, End::TombstonesStay { keys, voter });
                }
            }
            Fact::Fences { node: former } if !at.is_loaded => {
                self.announce(line, at, node, End::Fenced { former });
            }
            Fact::FenceLifted if !at.is_loaded => self.announce(line, at, node, End::FenceLifted),
            Fact::TombstoneCollected { ref key } => self.vetoes.retain(|(_, other)| other != key),
            _ => {}
        }
    }

    fn see_write(&mut self, at: &At<'_>) {
        let Some(write) = EndedWrite::ended_by(at.trace, at.id) else { return };
        let Some(by) = write.repairer() else { return };
        let is_stored = write.fate == Fate::Stored;
        for exchange in &mut self.exchanges {
            if exchange.by == by {
                exchange.is_refused |= !is_stored && write.to == by;
            } else if is_stored && [exchange.by, exchange.with].contains(&write.to) {
                exchange.is_overlapped = true;
            }
        }
        if is_stored && !self.exchanges.is_empty() {
            self.changed_keys.insert(write.slot.key.clone());
            self.changed_nodes.insert(write.to);
        }
        if is_stored && let Some(repair) = self.repair_on(by) {
            repair.keys.insert(write.slot.key.clone());
        }
    }

    /// An exchange needs an ending only if its own count would mislead.
    fn end_exchange(&mut self, at: &At<'_>, node: NodeId, claims_repairs: bool) {
        let (keys, nodes) = (self.changed_keys.len(), self.changed_nodes.clone().into());
        let Some(exchange) = self.take_exchange(node) else { return };
        if claims_repairs && exchange.is_refused {
            self.add(at, node, End::ExchangeRefused);
        } else if claims_repairs && exchange.is_overlapped {
            self.add(at, node, End::ExchangesOverlapped { keys, nodes });
        }
    }

    fn take_exchange(&mut self, by: NodeId) -> Option<Exchange> {
        let index = self.exchanges.iter().position(|exchange| exchange.by == by)?;
        if self.exchanges.len() == 1 {
            self.changed_keys.clear();
            self.changed_nodes.clear();
        }
        Some(self.exchanges.remove(index))
    }

    fn repair_on(&mut self, node: NodeId) -> Option<&mut Manual> {
        self.repairs.iter_mut().find(|repair| repair.node == node)
    }

    fn take_repair(&mut self, node: NodeId) -> Option<Manual> {
        let index = self.repairs.iter().position(|repair| repair.node == node)?;
        Some(self.repairs.remove(index))
    }

    /// Adds a key to the veto of the same round, and returns whether there is one.
    fn extend_veto(&mut self, at: &At<'_>, key: &Key, by: NodeId) -> bool {
        let now = at.record.moment.time;
        for ending in self.all.iter_mut().rev().take_while(|ending| ending.moment.time == now) {
            if let End::TombstonesStay { keys, voter } = &mut ending.end
                && *voter == by
            {
                keys.push(key.clone());
                return true;
            }
        }
        false
    }

    fn add(&mut self, at: &At<'_>, node: NodeId, end: End) {
        self.all.push(Ending { record: at.id, moment: at.record.moment, node, end });
    }

    /// Adds an ending whose record has no cue yet. In the latest step, an author's caption stays.
    fn announce(&mut self, line: &mut Timeline, at: &At<'_>, node: NodeId, end: End) {
        self.add(at, node, end);
        if let Some(latest) = line.steps.len().checked_sub(1) {
            line.cue_in(latest, at);
        }
    }
}

impl Ending {
    /// Whether it ends a repair that an operator has ordered.
    pub fn is_of_manual_repair(&self) -> bool {
        self.is_failure() || matches!(self.end, End::Repaired { .. })
    }

    /// Whether an operator's repair has not done its job.
    pub(crate) fn is_failure(&self) -> bool {
        matches!(self.end, End::RepairFailed { .. } | End::RepairCrashed)
    }

    /// What has happened. It names a fault only while the view has it.
    pub fn sentence(&self, view: &View) -> String {
        let name = view.name(self.node);
        match self.end {
            End::Repaired { keys: 0 } => {
                format!("The repair on {name} is complete. No key needed it.")
            }
            End::Repaired { keys } => {
                format!(
                    "The repair on {name} is complete: its exchanges with all peers repaired {}.",
                    english::counted(keys, "key")
                )
            }
            End::RepairFailed { at, .. } if at == self.node => {
                format!("The repair on {name} failed, because its disk was full.")
            }
            End::RepairFailed { at, has_other_ring, keys } => {
                let reason = match write_obstacle(view, self.node, at) {
                    _ if has_other_ring => "used another ring",
                    Some(obstacle) => obstacle_predicate(obstacle),
                    None => "did not respond",
                };
                let success = match keys {
                    0 => String::new(),
                    _ => format!(" fixed {}, but", english::counted(keys, "key")),
                };
                format!(
                    "The repair on {name}{success} failed at {}, which {reason}.",
                    view.name(at)
                )
            }
            End::RepairCrashed => format!("The repair on {name} failed, because {name} crashed."),
            End::ExchangeRefused => anti_entropy_refused(&name),
            End::ExchangesOverlapped { keys, ref nodes } => format!(
                "Overlapping exchanges have repaired {} on {}.",
                english::counted(keys, "key"),
                named(view, nodes.iter().copied())
            ),
            End::TombstonesStay { ref keys, voter } => {
                let subject = match &keys[..] {
                    [key] => format!("The tombstone of {} stays", key_words(key)),
                    _ => format!("The tombstones of {} keys stay", keys.len()),
                };
                format!("{subject}, because {}.", veto(view, self.node, voter, keys))
            }
            End::Fenced { former } => fenced(&name, &view.name(former)),
            End::FenceLifted => fence_lifted(&name),
        }
    }
}

/// Why a voter keeps the collector from dropping the tombstones of some keys, as a clause.
fn veto(view: &View, collector: NodeId, voter: NodeId, keys: &[Key]) -> String {
    let name = view.name(voter);
    if let Some(obstacle) = write_obstacle(view, collector, voter) {
        return format!("{name} {} and has not agreed", obstacle_predicate(obstacle));
    }
    let Some(owners) = hint_owners(view, voter, keys) else {
        return format!("{name} has not agreed");
    };
    let for_owner = |owner: &NodeId| match write_obstacle(view, voter, *owner) {
        Some(obstacle) => {
            format!("for {}, which {}", view.name(*owner), obstacle_predicate(obstacle))
        }
        None => format!("for {}", view.name(*owner)),
    };
    let hints = english::form(keys.len().max(owners.len()), "a hint", "hints");
    let owners: Vec<String> = owners.iter().map(for_owner).collect();
    format!("{name} has {hints} {}", owners.join(", and "))
}

pub(super) fn fenced(by: &str, former: &str) -> String {
    format!(
        "{by} fences the former member {former} to collect tombstones. If {former} returns, it discards its data."
    )
}

pub(super) fn fence_lifted(node: &str) -> String {
    format!("{node} has discarded all its data and may join again.")
}
