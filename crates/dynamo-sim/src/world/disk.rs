//! The disk of a node: it has a storage engine and carries out one operation after the other. What
//! the write buffer does need not wait for the disk (6.1).

use std::collections::VecDeque;

use dynamo_core::storage::{Content, Recovery};
use dynamo_core::{
    Boot, Config, Duration, Engine, History, Key, Operation, Outcome, Shared, Slot, Store, Ticket,
};

use crate::latency::Latency;
use crate::machine::MachineState;
use crate::randomness::RandomBits;
use crate::script::Setup;
use crate::time::Time;
use crate::trace::{DiskFault, EventId, log_work};

/// How many bytes of an unfinished append reach a log.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Tear {
    /// A length drawn by chance.
    ByChance(RandomBits),
    /// This many, if there are so many.
    Bytes(u32),
}

/// An operation that waits for the disk.
#[derive(Clone, Debug)]
pub(crate) struct Asked {
    /// The event that asked.
    pub event: EventId,
    /// Names the answer.
    pub ticket: Ticket,
    /// What.
    pub operation: Operation,
    /// When the disk, or its write buffer, begins with it.
    pub begins: Time,
    /// When it is done.
    pub due: Time,
}

/// One disk.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    engine: Option<Engine>,
    /// In the order in which they will be done.
    queue: VecDeque<Asked>,
    busy_until: Time,
    buffer_busy_until: Time,
    backup: Option<Engine>,
    was_wiped: bool,
    /// The size of the log when its growth was last counted.
    counted: (u64, u64),
}

impl Disk {
    /// Opens the disk for a process; returns what it recovers from an earlier one.
    pub(crate) fn open(&mut self, config: &Config, boot: Boot) -> Option<Recovery> {
        self.queue.clear();
        (self.busy_until, self.buffer_busy_until) = (Time::ZERO, Time::ZERO);
        let (engine, found) = match self.engine.take() {
            None => (Engine::new(config, boot).with_sparse_log(), None),
            Some(engine) => engine.reopen(boot),
        };
        self.engine = Some(engine);
        found
    }

    /// The history of the members that is stored.
    pub(crate) fn history(&self) -> Option<&Shared<History>> {
        self.engine.as_ref().and_then(Engine::history)
    }

    /// Whether the disk was wiped and no membership history has been stored since.
    pub(super) fn has_lost_ring(&self) -> bool {
        self.was_wiped && self.history().is_none()
    }

    /// About how many bytes a copy of it takes. Versions are shared with the trace.
    pub(crate) fn weight(&self) -> usize {
        let engine = self.engine.as_ref().map_or(0, |it| it.len() * 64 + it.log_size().1 as usize);
        engine + self.queue.len() * 128
    }

    /// The memory that its log has taken, or 0 with another engine. Recovery reads this much.
    pub(super) fn log_memory(&self) -> u64 {
        self.engine.as_ref().map_or(0, |it| it.log_size().1)
    }

    /// The work of what its log has gained since the last call.
    pub(super) fn take_work(&mut self) -> u64 {
        let now = self.engine.as_ref().map_or((0, 0), Engine::log_size);
        let before = std::mem::replace(&mut self.counted, now);
        log_work(now.0.saturating_sub(before.0), now.1.saturating_sub(before.1))
    }

    /// The process dies. Unfinished operations are lost, except for what has reached a log, and so is
    /// the write buffer. Returns what has changed.
    pub(crate) fn crash(
        &mut self,
        now: Time,
        machine: &MachineState,
        tear: Tear,
    ) -> Vec<(DiskFault, Vec<Content>)> {
        let unfinished = self.queue.pop_front();
        self.queue.clear();
        let Some(engine) = &mut self.engine else { return Vec::new() };
        let lost = (DiskFault::BufferLost, engine.crash());
        let mut finished = (DiskFault::Finished, Vec::new());
        if let Some(asked) = unfinished
            && asked.begins <= now
            && !refuses(machine, &asked.operation)
        {
            let (time, operation) = (machine.clock.local(now), &asked.operation);
            let most = engine.appends(time, operation);
            let keep = match tear {
                // In one crash of four, the record is whole.
                Tear::ByChance(chance) if chance.bits() >> 62 == 0 => most,
                Tear::ByChance(chance) => chance.below(most as u64 + 1) as usize,
                Tear::Bytes(bytes) => (bytes as usize).min(most),
            };
            if most > 0 {
                finished.1 = engine.tear(time, operation, keep);
            }
        }
        Vec::from([lost, finished]).into_iter().filter(|(_, slots)| !slots.is_empty()).collect()
    }

    /// Whether an append is under way.
    pub(crate) fn is_appending(&self, now: Time, machine: &MachineState) -> bool {
        let (Some(engine), Some(asked)) = (&self.engine, self.queue.front()) else { return false };
        asked.begins <= now
            && !refuses(machine, &asked.operation)
            && engine.appends(machine.clock.local(now), &asked.operation) > 0
    }

    /// Makes a backup. It does not hold what was only in the write buffer.
    pub(crate) fn snapshot(&mut self) {
        self.backup = self.engine.clone();
        if let Some(engine) = &mut self.backup {
            engine.crash();
        }
    }

    /// Whether there is a backup.
    pub(crate) fn is_backed_up(&self) -> bool {
        self.backup.is_some()
    }

    /// Sets everything back to the last backup, except for the history of the members, which is a
    /// file of its own. Returns the slots that have changed and those that cannot be read, as the
    /// next process will find them.
    pub(crate) fn restore(&mut self) -> Vec<(DiskFault, Vec<Content>)> {
        let (Some(now), Some(then)) = (&self.engine, &self.backup) else { return Vec::new() };
        let (changed, rotten) = differences(now, &then.as_found());
        self.engine = Some(then.clone().with_history_of(now));
        Vec::from([(DiskFault::Restored, changed), (DiskFault::Rotten, rotten)])
    }

    /// Erases everything. Returns what was there.
    pub(crate) fn wipe(&mut self) -> Vec<Content> {
        self.was_wiped = true;
        let slots = self.engine.take().map(|engine| engine.slots()).unwrap_or_default();
        slots.into_iter().map(|slot| (slot, None)).collect()
    }

    /// Breaks the replica of a key. Returns its slot, if something readable was there.
    pub(crate) fn rot(&mut self, key: &Key, chance: RandomBits) -> Option<Content> {
        let slot = Slot { store: Store::Main, key: key.clone() };
        let broken = self.engine.as_mut()?.rot(&slot, chance.bits());
        broken.then_some((slot, None))
    }

    /// Undoes the last write of a key, which may have overwritten that of another key. Returns what
    /// the next process will find: older contents, and slots that cannot be read. Slots behind the
    /// gap may have changed, too.
    pub(crate) fn misplace(
        &mut self,
        key: &Key,
        over: Option<&Key>,
    ) -> Vec<(DiskFault, Vec<Content>)> {
        let slot = |key: &Key| Slot { store: Store::Main, key: key.clone() };
        let Some(engine) = &mut self.engine else { return Vec::new() };
        let before = engine.clone();
        engine.misplace(&slot(key), over.map(slot).as_ref());
        let (outdated, rotten) = differences(&before, &engine.as_found());
        Vec::from([(DiskFault::Outdated, outdated), (DiskFault::Rotten, rotten)])
    }

    /// Whether a readable replica of a key is stored.
    pub(crate) fn is_whole(&self, key: &Key) -> bool {
        let slot = Slot { store: Store::Main, key: key.clone() };
        self.engine.as_ref().is_some_and(|engine| engine.is_whole(&slot))
    }

    /// When an operation that is asked for now begins, and when it is done.
    pub(crate) fn span(
        &mut self,
        now: Time,
        setup: &Setup,
        machine: &MachineState,
        operation: &Operation,
        chance: impl FnOnce() -> RandomBits,
    ) -> (Time, Time) {
        // A sync that has not begun will store what is in the buffer by then, so it serves for both.
        let waits = |it: &&Asked| it.begins > now && it.operation == Operation::Sync;
        if *operation == Operation::Sync
            && let Some(asked) = self.queue.iter().find(waits)
        {
            return (asked.begins, asked.due);
        }
        let is_for_buffer = self.engine.as_ref().is_some_and(|it| it.is_for_buffer(operation));
        let (busy_until, usual) = match is_for_buffer {
            true => (&mut self.buffer_busy_until, setup.buffer_write),
            false => (&mut self.busy_until, latency(setup, operation)),
        };
        let usual = usual.constant().unwrap_or_else(|| usual.sample(chance()));
        let length = Duration::micros(usual.as_micros().saturating_mul(machine.slow.into()));
        let begins = now.max(*busy_until);
        *busy_until = begins + length;
        (begins, *busy_until)
    }

    /// Adds an operation in the order in which operations end.
    pub(crate) fn enqueue(&mut self, asked: Asked) {
        let place = self.queue.partition_point(|it| it.due <= asked.due);
        self.queue.insert(place, asked);
    }

    /// Carries out the operation at the head of the queue.
    pub(crate) fn complete(
        &mut self,
        now: Time,
        machine: &MachineState,
    ) -> Option<(Asked, Outcome)> {
        let asked = self.queue.pop_front()?;
        let engine = self.engine.as_mut()?;
        let outcome = match refuses(machine, &asked.operation) {
            true => Outcome::NoRoom,
            false => engine.apply(machine.clock.local(now), asked.operation.clone()),
        };
        Some((asked, outcome))
    }
}

/// The slots that differ between two states, and those that cannot be read in the later one.
fn differences(now: &Engine, then: &Engine) -> (Vec<Content>, Vec<Content>) {
    let mut slots = now.slots();
    slots.extend(then.slots());
    slots.sort_unstable();
    slots.dedup();
    let (mut changed, mut rotten) = (Vec::new(), Vec::new());
    for slot in slots {
        let (was, is) = (now.whole(&slot), then.whole(&slot));
        match then.is_broken(&slot) {
            true => rotten.push((slot, None)),
            false if was != is || now.is_broken(&slot) => changed.push((slot, is)),
            false => {}
        }
    }
    (changed, rotten)
}

/// Whether a full disk refuses this. The write buffer has reserved its room, and the history of the
/// members is small enough to have room set aside.
fn refuses(machine: &MachineState, operation: &Operation) -> bool {
    machine.full && matches!(operation, Operation::Update { .. } | Operation::Merge { .. })
}

/// How long a disk takes for an operation.
fn latency(setup: &Setup, operation: &Operation) -> Latency {
    match operation {
        Operation::Read { .. }
        | Operation::Examine { .. }
        | Operation::ReadSlot { .. }
        | Operation::ScanHints { .. }
        | Operation::ScanKeys { .. }
        | Operation::ScanAll { .. } => setup.disk_read,
        Operation::Update { .. }
        | Operation::Merge { .. }
        | Operation::Remove { .. }
        | Operation::Keep { .. }
        | Operation::Sync => setup.disk_write,
    }
}
