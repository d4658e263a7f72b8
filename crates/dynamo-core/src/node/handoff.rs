//! Hinted handoff: a node delivers its hints to their owners, then deletes them (paper 4.6). A hint
//! is stored like any other write, see `replica.rs`.
//!
//! ```text
//! n4  ?      disk: scan     every `hint_scan_every`, and when a node seems up again
//! n4 -> n3   write          n3 merges its hint
//! n3 -> n4   write-ack      n3 has stored it
//! n4  ?      disk: remove   unless the hint has got another write meanwhile
//! ```

use alloc::vec::Vec;

use crate::collections::Map;
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Key, NodeId, Slot, Store, Subject, Task, TaskKind};
use crate::message::Write;
use crate::node::Node;
use crate::node::admission::Work;
use crate::node::buffer::Durability;
use crate::node::disk::Continuation;
use crate::storage::{Operation, Outcome, Removal};
use crate::time::{Duration, LocalTime};
use crate::wire::Hash;

/// The scans for hints, and the hints that are being delivered.
#[derive(Clone, Debug, Default)]
pub(crate) struct Handoff {
    scans: u32,
    is_scanning: bool,
    /// Whether this scan also reads the node's own replicas, to find misplaced ones.
    reads_replicas: bool,
    has_found_any: bool,
    offers: Map<(NodeId, Key), Offer>,
}

#[derive(Clone, Debug)]
struct Offer {
    /// The first scan that offered these versions. An answer to it counts however late it is, since
    /// the round trip may be longer than the time between two scans.
    first: u32,
    /// The scan that made the last offer and when, until the next periodic scan.
    open: Option<(u32, LocalTime)>,
    /// The hash of the versions that were sent.
    content: Hash,
}

impl Handoff {
    pub(super) fn forget_offers(&mut self) {
        self.offers.clear();
    }

    pub(super) fn forget_offer(&mut self, owner: NodeId, key: &Key) {
        self.offers.remove(&(owner, key.clone()));
    }
}

impl Node {
    /// Schedules the first scan at a random moment of the period, so that nodes that start together
    /// do not scan together.
    pub(super) fn schedule_hint_scan(&mut self, chance: u64, effects: &mut Effects) {
        let period = self.config.hint_scan_every.as_micros().max(1);
        effects.arm(Timer::HintScan, Duration::micros(1 + chance % period));
    }

    /// The periodic scan. Nodes that have not answered the offers of the last scan seem down.
    pub(super) fn scan_hints(&mut self, effects: &mut Effects) {
        let offers = self.handoff.offers.iter_mut();
        let silent: Vec<_> =
            offers.filter_map(|(at, it)| Some((at.clone(), it.open.take()?))).collect();
        for ((owner, key), (firing, sent)) in silent {
            let task = Task { boot: self.boot, kind: TaskKind::Handoff { owner, key }, firing };
            self.suspect_if_overdue(owner, task, sent, effects);
        }
        self.suspect_silent_owners(effects);
        self.start_hint_scan(effects);
        effects.arm(Timer::HintScan, self.config.hint_scan_every);
    }

    /// An extra scan can send a slot just before the periodic one, too recently for an answer.
    pub(super) fn suspect_if_overdue(
        &mut self,
        node: NodeId,
        task: Task,
        sent: LocalTime,
        effects: &mut Effects,
    ) {
        let waited = self.now.since(sent);
        // A clock that has stopped or gone back must not hide a silent node.
        if waited >= self.config.answer_within || waited == Duration::ZERO {
            self.suspect(node, Subject::Task(task), effects);
        }
    }

    pub(super) fn start_hint_scan(&mut self, effects: &mut Effects) {
        if !self.handoff.is_scanning {
            self.handoff.is_scanning = true;
            self.handoff.scans += 1;
            self.handoff.has_found_any = false;
            self.handoff.reads_replicas = self.expects_misplaced();
            self.continue_hint_scan(None, effects);
        }
    }

    fn continue_hint_scan(&mut self, after: Option<Slot>, effects: &mut Effects) {
        let limit = self.config.hint_batch;
        let operation = match self.handoff.reads_replicas {
            true => Operation::ScanAll { after, limit },
            false => Operation::ScanHints { after, limit },
        };
        self.ask_disk(operation, Continuation::HintScan, effects);
    }

    /// Sends every hint whose owner seems up and has not just got it. Stops when there is no slice
    /// of background work left (6.5), and the next scan continues.
    pub(super) fn hints_found(&mut self, outcome: Outcome, effects: &mut Effects) {
        let Outcome::Hints { found, more } = outcome else { return };
        let last = found.last().map(|(slot, _)| slot.clone());
        self.handoff.has_found_any |= !found.is_empty();
        for (slot, versions) in found {
            if self.is_fenced() {
                self.discard(slot, &versions, effects);
                continue;
            }
            let firing = self.handoff.scans;
            let Store::Hints(owner) = slot.store else {
                self.return_replica(firing, slot, versions, effects);
                continue;
            };
            if self.reroute_hint(firing, owner, &slot, &versions, effects)
                || self.detector.seems_down(owner)
            {
                continue;
            }
            let key = slot.key;
            let content = versions.fingerprint();
            let same =
                self.handoff.offers.get(&(owner, key.clone())).filter(|it| it.content == content);
            if same.is_some_and(|offer| offer.open.is_some()) {
                continue;
            }
            let first = same.map_or(firing, |offer| offer.first);
            if !self.take_slice(Work::Hints, effects) {
                self.handoff.is_scanning = false;
                return;
            }
            effects.note(Fact::HintSent { owner, key: key.clone() });
            self.handoff.offers.insert(
                (owner, key.clone()),
                Offer { first, open: Some((firing, self.now)), content },
            );
            let kind = TaskKind::Handoff { owner, key: key.clone() };
            let subject = Subject::Task(Task { boot: self.boot, kind, firing });
            let slot = Slot { store: Store::Main, key };
            let write = Write { subject, slot, versions };
            effects.send(owner, self.write_message(Durability::Stored, write));
        }
        if more {
            self.continue_hint_scan(last, effects);
        } else {
            self.handoff.is_scanning = false;
            if self.handoff.reads_replicas {
                self.full_scan_done(self.handoff.has_found_any, effects);
            }
        }
    }

    /// The owner has stored its hint. Only now may the hint be deleted (INV-H1).
    pub(super) fn hint_acknowledged(&mut self, task: Task, effects: &mut Effects) {
        let TaskKind::Handoff { owner, key } = task.kind else { return };
        let at = (owner, key);
        let is_current = |offer: &Offer| task.boot == self.boot && offer.first <= task.firing;
        if !self.handoff.offers.get(&at).is_some_and(is_current) {
            return;
        }
        let Some(offer) = self.handoff.offers.remove(&at) else { return };
        let (owner, key) = at;
        effects.note(Fact::HintDelivered { owner, key: key.clone() });
        let slot = Slot { store: Store::Hints(owner), key: key.clone() };
        let operation = Operation::Remove { slot, expected: offer.content, for_good: false };
        self.ask_disk(operation, Continuation::HintRemoval { owner, key }, effects);
    }

    pub(super) fn hint_removed(
        &mut self,
        owner: NodeId,
        key: Key,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        match outcome {
            Outcome::Removal(Removal::Removed) => effects.note(Fact::HintDeleted { owner, key }),
            Outcome::Removal(Removal::Changed) => effects.note(Fact::HintUpdated { owner, key }),
            _ => {}
        }
    }
}
