//! Connects the three built-in engines to the rules in `apply.rs`.

use alloc::boxed::Box;
use core::ops::Bound;

use super::apply::{Slots, first_hint};
use super::{Backend, Broken, Engine, Operation, Outcome, Slot, Store};
use crate::id::Key;
use crate::membership::History;
use crate::time::LocalTime;
use crate::versions::Versions;

impl Engine {
    /// Executes one operation atomically. `now` is the node's own clock. If it meets a corrupt slot,
    /// it only discards that slot and returns [`Outcome::Damaged`].
    pub fn apply(&mut self, now: LocalTime, operation: Operation) -> Outcome {
        match self.rules.apply(&mut self.backend, now, &operation) {
            Ok(outcome) => outcome,
            Err(Broken(slot)) => {
                if let Backend::Log(log) = &mut self.backend {
                    log.give_up(&slot);
                }
                Outcome::Damaged { slot, operation: Box::new(operation) }
            }
        }
    }

    /// Whether the write buffer alone can do this operation, so that it need not wait for the disk
    /// (6.1).
    pub fn is_for_buffer(&self, operation: &Operation) -> bool {
        let Backend::Buffered(buffered) = &self.backend else { return false };
        match operation {
            Operation::Update { .. } | Operation::Merge { .. } | Operation::Remove { .. } => true,
            Operation::ReadSlot { slot } => buffered.has(slot),
            Operation::Read { key } | Operation::Examine { key } => {
                let own = Slot { store: Store::Main, key: key.clone() };
                let mut hints = self.backend.hints(key).peekable();
                let is_there = self.is_whole(&own);
                (buffered.has(&own) || !is_there && hints.peek().is_some())
                    && hints.all(|slot| buffered.has(&slot))
            }
            Operation::ScanHints { .. }
            | Operation::ScanKeys { .. }
            | Operation::ScanAll { .. }
            | Operation::Keep { .. }
            | Operation::Sync => false,
        }
    }
}

impl Backend {
    fn hints(&self, key: &Key) -> impl Iterator<Item = Slot> {
        self.from(Bound::Included(&first_hint())).filter(move |slot| slot.key == *key)
    }
}

impl Slots for Backend {
    type Error = Broken;

    fn load(&self, slot: &Slot) -> Result<Option<Versions>, Broken> {
        self.get(slot)
    }

    fn save(&mut self, slot: &Slot, content: Option<&Versions>) -> Result<(), Broken> {
        self.set(slot.clone(), content.cloned());
        Ok(())
    }

    fn range(&self, from: Bound<&Slot>) -> impl Iterator<Item = Result<Slot, Broken>> {
        self.from(from).map(Ok)
    }

    fn hints_of(&self, key: &Key) -> impl Iterator<Item = Result<Slot, Broken>> {
        self.hints(key).map(Ok)
    }

    /// An `Engine` outlives its simulated process, and with it the history in its rules.
    fn save_history(&mut self, _: &History) -> Result<(), Broken> {
        Ok(())
    }

    fn flush(&mut self) -> u32 {
        match self {
            Backend::Buffered(buffered) => buffered.flush(),
            Backend::Memory(_) | Backend::Log(_) => 0,
        }
    }
}
