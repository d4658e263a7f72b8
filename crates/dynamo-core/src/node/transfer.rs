//! Moving ranges to their new owners (paper 4.9).
//!
//! ```text
//! n2 -> n6   range-offer    n2 loses ranges to n6 and offers them
//! n6 -> n2   range-confirm  n6 wants them
//! n2  ?      disk: scan     n2 copies its keys, and still answers reads
//! n2 -> n6   write          key by key, merged like any other write
//! n6 -> n2   write-ack      stored
//! n2  ?      disk: scan     once more, for keys that have changed meanwhile
//! n2  !      ranges-given   gossip tells it; once all old owners are done, reads go to n6
//! ```
//!
//! A new owner takes the place of one old owner. It has copied all that the old owner had when the
//! change was announced, and has got every write since (see `membership.rs`). So the old owner may
//! stop answering when no node reads from it any more.

use crate::message::RangeOffer;

use crate::collections::{Map, Set};
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, Key, NodeId, Subject, Task, TaskKind};
use crate::membership::{Pending, Stamp};
use crate::message::{Message, Write};
use crate::node::Node;
use crate::node::admission::Work;
use crate::node::buffer::Durability;
use crate::node::disk::Continuation;
use crate::storage::{Operation, Outcome, Slot, Store};
use crate::wire::Hash;

/// The ranges that a node sends and gets by the membership change under way.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transfer {
    sending: Option<Sending>,
    /// Numbers offers, keys and passes. It is never reset, so each has its own name.
    count: u32,
    /// The old owners whose ranges this node has confirmed.
    confirmed: Set<(Stamp, NodeId)>,
}

impl Transfer {
    /// Whether this node is sending ranges.
    pub(super) fn is_sending(&self) -> bool {
        self.sending.is_some()
    }
}

#[derive(Clone, Debug)]
struct Sending {
    change: Stamp,
    step: Step,
    /// The new owners that have not confirmed.
    unconfirmed: Set<NodeId>,
    /// What the new owners have stored: the hash of each key's versions.
    copied: Map<(NodeId, Key), Hash>,
    /// What was sent and is not acknowledged, with the number of the task.
    open: Map<(NodeId, Key), (u32, Hash)>,
    /// What was unacknowledged at the last timeout, with the number of the task. The round trip may
    /// be longer than `transfer_retry`.
    late: Map<(NodeId, Key), (u32, Hash)>,
    /// The number of the pass over the disk. Answers to earlier passes are ignored.
    pass: u32,
    /// The last slot of the pass so far; none at its end.
    resume_after: Option<Slot>,
    is_scanning: bool,
    /// Whether a new owner has answered since the last timeout.
    has_progress: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    /// The ranges are offered.
    Offering,
    /// All keys are copied, while this node still answers requests.
    Copying,
    /// Keys that have changed meanwhile are copied again.
    CatchingUp,
    /// All is copied, and that is being stored in the history.
    Done,
}

impl Sending {
    fn new(change: Stamp, receivers: Set<NodeId>) -> Self {
        Sending {
            change,
            step: Step::Offering,
            unconfirmed: receivers,
            copied: Map::new(),
            open: Map::new(),
            late: Map::new(),
            pass: 0,
            resume_after: None,
            is_scanning: false,
            has_progress: false,
        }
    }

    /// Whether the copy waits for a slice of background work.
    fn waits_for_slice(&self) -> bool {
        let is_idle = !self.is_scanning && self.open.is_empty();
        self.step == Step::Copying && is_idle && self.resume_after.is_some()
    }
}

/// The nodes to which an old owner copies ranges.
fn new_owners(pending: &Pending, source: NodeId) -> Set<NodeId> {
    pending.moves.keys().filter(|(from, _)| *from == source).map(|(_, to)| *to).collect()
}

// The old owner.
impl Node {
    /// Begins anew whenever the ring changes.
    pub(super) fn begin_transfer(&mut self, effects: &mut Effects) {
        effects.disarm(Timer::Transfer);
        self.transfer.sending = None;
        let me = self.id();
        let Some(pending) = self.membership.agreed().cloned() else { return };
        let receivers = new_owners(&pending, me);
        if receivers.is_empty() || pending.given.contains(&me) {
            return;
        }
        for to in &receivers {
            let ranges = pending.moves.get(&(me, *to)).copied().unwrap_or_default();
            effects.note(Fact::RangesOffered { to: *to, ranges });
        }
        self.transfer.sending = Some(Sending::new(pending.stamp, receivers));
        self.offer_ranges(effects);
        effects.arm(Timer::Transfer, self.config.transfer_retry);
    }

    fn offer_ranges(&mut self, effects: &mut Effects) {
        let me = self.id();
        let Some(pending) = self.membership.agreed().cloned() else { return };
        let Some(sending) = &self.transfer.sending else { return };
        for to in sending.unconfirmed.iter() {
            self.transfer.count += 1;
            let kind = TaskKind::Ranges(*to);
            let task = Task { boot: self.boot, kind, firing: self.transfer.count };
            let ranges = pending.moves.get(&(me, *to)).copied().unwrap_or_default();
            let offer = RangeOffer { task, change: pending.stamp, ranges };
            effects.send(*to, Message::RangeOffer(offer));
        }
    }

    pub(super) fn on_range_confirm(
        &mut self,
        from: Endpoint,
        offer: RangeOffer,
        effects: &mut Effects,
    ) {
        let (Endpoint::Node(from), Some(sending)) = (from, &mut self.transfer.sending) else {
            return;
        };
        if offer.task.boot != self.boot || offer.change != sending.change {
            return;
        }
        sending.has_progress = true;
        if sending.unconfirmed.remove(&from)
            && sending.unconfirmed.is_empty()
            && sending.step == Step::Offering
        {
            sending.step = Step::Copying;
            self.begin_pass(effects);
        }
    }

    fn begin_pass(&mut self, effects: &mut Effects) {
        self.transfer.count += 1;
        let Some(sending) = &mut self.transfer.sending else { return };
        sending.pass = self.transfer.count;
        self.continue_pass(None, effects);
    }

    fn continue_pass(&mut self, after: Option<Slot>, effects: &mut Effects) {
        let limit = self.config.hint_batch;
        let Some(sending) = &mut self.transfer.sending else { return };
        sending.is_scanning = true;
        let then = Continuation::TransferScan(sending.pass);
        self.ask_disk(Operation::ScanAll { after, limit }, then, effects);
    }

    /// Sends the keys whose current versions a new owner does not have.
    pub(super) fn transfer_scanned(&mut self, pass: u32, outcome: Outcome, effects: &mut Effects) {
        let Outcome::Hints { found, more } = outcome else { return };
        if self.transfer.sending.as_ref().is_none_or(|sending| sending.pass != pass) {
            return;
        }
        let last = found.last().map(|(slot, _)| slot.clone());
        let resume_after = last.filter(|slot| more && slot.store == Store::Main);
        let me = self.id();
        for (slot, versions) in found {
            if slot.store != Store::Main {
                break;
            }
            let content = versions.fingerprint();
            for to in self.membership.new_owners(me, &slot.key) {
                let Some(sending) = &mut self.transfer.sending else { return };
                let at = (to, slot.key.clone());
                if sending.copied.get(&at) == Some(&content) {
                    continue;
                }
                self.transfer.count += 1;
                sending.open.insert(at, (self.transfer.count, content));
                let kind = TaskKind::Transfer { to, key: slot.key.clone() };
                let task = Task { boot: self.boot, kind, firing: self.transfer.count };
                let subject = Subject::Task(task);
                let write = Write { subject, slot: slot.clone(), versions: versions.clone() };
                effects.send(to, self.write_message(Durability::Stored, write));
            }
        }
        if let Some(sending) = &mut self.transfer.sending {
            (sending.resume_after, sending.is_scanning, sending.has_progress) =
                (resume_after, false, true);
        }
        self.continue_transfer(effects);
    }

    /// A new owner has stored a key.
    pub(super) fn key_copied(&mut self, task: Task, effects: &mut Effects) {
        let TaskKind::Transfer { to, key } = task.kind else { return };
        let Some(sending) = &mut self.transfer.sending else { return };
        let at = (to, key);
        if let Some(&(firing, content)) = sending.late.get(&at)
            && (task.boot, task.firing) == (self.boot, firing)
        {
            sending.late.remove(&at);
            sending.copied.insert(at, content);
            return;
        }
        let Some((firing, content)) = sending.open.get(&at).copied() else { return };
        if task.boot == self.boot && task.firing == firing {
            sending.open.remove(&at);
            sending.copied.insert(at, content);
            sending.has_progress = true;
            self.continue_transfer(effects);
        }
    }

    fn continue_transfer(&mut self, effects: &mut Effects) {
        let me = self.id();
        let Some(sending) = &mut self.transfer.sending else { return };
        if sending.is_scanning || !sending.open.is_empty() {
            return;
        }
        if sending.resume_after.is_some() {
            // Nobody waits for the first copy. Without a slice (6.5) it continues after the next
            // timeout.
            if sending.step == Step::Copying && !self.take_slice(Work::Transfer, effects) {
                return;
            }
            let after = self.transfer.sending.as_mut().and_then(|it| it.resume_after.take());
            return self.continue_pass(after, effects);
        }
        match sending.step {
            Step::Offering | Step::Done => {}
            Step::Copying => {
                sending.step = Step::CatchingUp;
                self.begin_pass(effects);
            }
            Step::CatchingUp => {
                sending.step = Step::Done;
                let (change, keys) = (sending.change, sending.copied.len() as u32);
                effects.note(Fact::RangesTransferred { keys });
                let removals = self.membership.agreed().map_or(0, |pending| pending.removals);
                let mut history = self.latest_history();
                history.give(change, me, removals);
                self.store_history(history, effects);
            }
        }
    }

    /// Continues a copy that waited for a slice. If no new owner has answered, all are asked again,
    /// but keys that they have are not sent again.
    pub(super) fn transfer_timeout(&mut self, effects: &mut Effects) {
        let me = self.id();
        let Some(sending) = &mut self.transfer.sending else { return };
        effects.arm(Timer::Transfer, self.config.transfer_retry);
        let has_progress = core::mem::take(&mut sending.has_progress);
        if sending.waits_for_slice() {
            return self.continue_transfer(effects);
        }
        if sending.step == Step::Done || (has_progress && sending.step != Step::Offering) {
            return;
        }
        if sending.step != Step::Offering {
            let pending = self.membership.agreed();
            let all = pending.map(|it| new_owners(it, me)).unwrap_or_default();
            let (change, copied) = (sending.change, core::mem::take(&mut sending.copied));
            let late = core::mem::take(&mut sending.open);
            *sending = Sending { copied, late, ..Sending::new(change, all) };
        }
        self.offer_ranges(effects);
    }
}

// The new owner.
impl Node {
    /// Confirms that this node wants the ranges. If it has not heard that the change is agreed, it
    /// asks for the old owner's history instead, and the offer comes again.
    pub(super) fn on_range_offer(
        &mut self,
        from: Endpoint,
        offer: RangeOffer,
        effects: &mut Effects,
    ) {
        let Endpoint::Node(source) = from else { return };
        let me = self.id();
        let pending = self.membership.agreed().filter(|it| it.stamp == offer.change);
        let Some(pending) = pending else { return self.send_digest(source, effects) };
        let Some(ranges) = pending.moves.get(&(source, me)).copied() else { return };
        if self.transfer.confirmed.insert((offer.change, source)) {
            effects.note(Fact::RangesConfirmed { from: source, ranges });
        }
        effects.send(source, Message::RangeConfirm(offer));
    }
}
