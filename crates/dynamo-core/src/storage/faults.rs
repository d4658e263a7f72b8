//! The faults of a disk: a crash, a torn write, a bad sector, a lost or misdirected write.

use alloc::vec;
use alloc::vec::Vec;

use super::{Backend, Content, Engine, Operation, Outcome, Removal, Slot};
use crate::time::LocalTime;

impl Engine {
    /// The process dies and loses its write buffer. Returns the slots that this changes.
    pub fn crash(&mut self) -> Vec<Content> {
        match &mut self.backend {
            Backend::Memory(_) | Backend::Log(_) => Vec::new(),
            Backend::Buffered(buffered) => buffered.lose_buffer(),
        }
    }

    /// The number of bytes that this operation would append to a log; 0 for other engines.
    pub fn appends(&self, now: LocalTime, operation: &Operation) -> usize {
        let Backend::Log(log) = &self.backend else { return 0 };
        let mut after = self.clone();
        after.apply(now, operation.clone());
        let Backend::Log(longer) = &after.backend else { return 0 };
        longer.size() - log.size()
    }

    /// The process dies after `keep` bytes of this operation have reached the log. Returns the slot
    /// that this changes, if the record is complete.
    pub fn tear(&mut self, now: LocalTime, operation: &Operation, keep: usize) -> Vec<Content> {
        let mut after = self.clone();
        let outcome = after.apply(now, operation.clone());
        let (Backend::Log(log), Backend::Log(longer)) = (&mut self.backend, &after.backend) else {
            return Vec::new();
        };
        if longer.size() - log.size() > keep {
            log.append_prefix(longer, keep);
            return Vec::new();
        }
        self.backend = after.backend;
        match (operation, outcome) {
            (Operation::Update { slot, .. }, Outcome::Updated { versions, .. })
            | (Operation::Merge { slot, .. }, Outcome::Merged { versions, .. }) => {
                vec![(slot.clone(), Some(versions))]
            }
            (Operation::Remove { slot, .. }, Outcome::Removal(Removal::Removed)) => {
                vec![(slot.clone(), None)]
            }
            _ => Vec::new(),
        }
    }

    /// A sector of this slot goes bad; `chance` chooses which. False if the slot is empty, or if
    /// the engine has no checksums to notice it.
    pub fn rot(&mut self, slot: &Slot, chance: u64) -> bool {
        match &mut self.backend {
            Backend::Memory(_) | Backend::Buffered(_) => false,
            Backend::Log(log) => log.rot(slot, chance),
        }
    }

    /// The newest record of a slot never reached its place in the log, and may have overwritten the
    /// record of another slot. The next process notices it. Engines without a log ignore this
    /// fault.
    pub fn misplace(&mut self, slot: &Slot, over: Option<&Slot>) {
        if let Backend::Log(log) = &mut self.backend {
            log.misplace(slot, over);
        }
    }

    /// The disk as the next process will find it.
    pub fn as_found(&self) -> Engine {
        let mut engine = self.clone();
        if let Backend::Log(log) = &mut engine.backend {
            log.recover();
        }
        engine
    }
}
