//! The disk of a node: its operations and three engines (paper 4, 5, 6.1).
//!
//! A node holds no stored data. It asks with an [`Operation`] and gets an [`Outcome`]. The disk
//! belongs to the program that carries out the node's effects.
//!
//! The operations are the same for all engines. The engines differ in what survives a crash:
//!
//! | engine | stores | survives a crash |
//! |---|---|---|
//! | `Memory` | each write at once | all writes |
//! | `Buffered` | writes together, from a write buffer (6.1) | flushed writes |
//! | `Log` | each write as a record with checksums | all writes, and a part of a torn record |
//!
//! All three are simulated in memory. For a real database, see [`crate::byte_store`].

mod apply;
mod buffered;
mod builtin;
mod faults;
mod log;
mod memory;
mod operation;
#[cfg(test)]
mod tests;
mod tree;

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::fmt;
use core::ops::Bound;

use serde::{Deserialize, Serialize};
use strum::VariantArray;

pub(crate) use apply::{Rules, Slots};
use buffered::Buffered;
use log::Log;
pub use log::Recovery;
use memory::Memory;
pub use operation::{Operation, Outcome, Removal};

pub(crate) use crate::id::{Slot, Store};

use crate::id::Boot;
use crate::membership::History;
use crate::shared::Shared;
use crate::versions::{Versioning, Versions};

/// The storage engine of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, VariantArray)]
pub enum EngineKind {
    /// Stores each write at once.
    #[default]
    Memory,
    /// Stores writes together, from a write buffer that a crash loses (6.1).
    Buffered,
    /// Appends each write to a log, with checksums.
    Log,
}

impl fmt::Display for EngineKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            EngineKind::Memory => "memory",
            EngineKind::Buffered => "buffered",
            EngineKind::Log => "log",
        })
    }
}

/// This slot has versions that cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the stored versions of {} are unreadable", .0.key)]
pub struct Broken(pub Slot);

/// A slot and its versions; none if it is empty.
pub type Content = (Slot, Option<Versions>);

/// A simulated disk: executes the [`Operation`]s of one node in memory, with a built-in engine.
#[derive(Clone, Debug)]
pub struct Engine {
    backend: Backend,
    rules: Rules,
}

/// An enum, because a generic simulator would be compiled again for every consumer.
#[derive(Clone, Debug)]
enum Backend {
    Memory(Memory),
    Buffered(Buffered),
    Log(Log),
}

impl Backend {
    fn get(&self, slot: &Slot) -> Result<Option<Versions>, Broken> {
        match self {
            Backend::Memory(memory) => Ok(memory.get(slot)),
            Backend::Buffered(buffered) => Ok(buffered.get(slot)),
            Backend::Log(log) => log.get(slot),
        }
    }

    fn set(&mut self, slot: Slot, content: Option<Versions>) {
        match self {
            Backend::Memory(memory) => memory.set(slot, content),
            Backend::Buffered(buffered) => buffered.set(slot, content),
            Backend::Log(log) => log.set(slot, content),
        }
    }

    /// The slots that have versions, in order, from here on.
    fn from<'a>(&'a self, from: Bound<&Slot>) -> Box<dyn Iterator<Item = Slot> + 'a> {
        match self {
            Backend::Memory(memory) => Box::new(memory.from(from).cloned()),
            Backend::Buffered(buffered) => Box::new(buffered.from(from)),
            Backend::Log(log) => Box::new(log.from(from).cloned()),
        }
    }
}

impl Engine {
    /// An empty disk. `Engine::new` makes one from the settings of a node.
    pub(crate) fn empty(
        kind: EngineKind,
        versioning: Versioning,
        clock_pairs: u16,
        boot: Boot,
    ) -> Self {
        let backend = match kind {
            EngineKind::Memory => Backend::Memory(Memory::default()),
            EngineKind::Buffered => Backend::Buffered(Buffered::default()),
            EngineKind::Log => Backend::Log(Log::default()),
        };
        Engine { backend, rules: Rules::new(versioning, clock_pairs, boot) }
    }

    /// Replaces the content of the disk with a log, and also returns what reading the log found.
    pub(crate) fn with_log(self, log: Vec<u8>) -> (Self, Recovery) {
        let (log, found) = Log::open(log);
        (Engine { backend: Backend::Log(log), ..self }, found)
    }

    /// Reopens the disk for the next process of the node, and also returns what reading its log
    /// found.
    pub fn reopen(self, boot: Boot) -> (Self, Option<Recovery>) {
        let mut engine = Engine { rules: self.rules.restarted(boot), ..self };
        let found = match &mut engine.backend {
            Backend::Memory(_) | Backend::Buffered(_) => None,
            Backend::Log(log) => Some(log.recover()),
        };
        (engine, found)
    }

    /// The membership history that was stored last.
    pub fn history(&self) -> Option<&Shared<History>> {
        self.rules.history.as_ref()
    }

    /// The kind of engine.
    pub fn kind(&self) -> EngineKind {
        match self.backend {
            Backend::Memory(_) => EngineKind::Memory,
            Backend::Buffered(_) => EngineKind::Buffered,
            Backend::Log(_) => EngineKind::Log,
        }
    }

    /// The versions of a slot, if they can be read.
    pub fn whole(&self, slot: &Slot) -> Option<Versions> {
        self.backend.get(slot).ok().flatten()
    }

    /// Whether a slot has versions that cannot be read.
    pub fn is_broken(&self, slot: &Slot) -> bool {
        self.backend.get(slot).is_err()
    }

    /// Whether a slot has versions that can be read.
    pub fn is_whole(&self, slot: &Slot) -> bool {
        self.whole(slot).is_some()
    }

    /// Replaces the membership history with that of another disk. The slots are unchanged.
    pub fn with_history_of(mut self, other: &Engine) -> Engine {
        self.rules.history.clone_from(&other.rules.history);
        self
    }

    /// Every slot that has versions, in order.
    pub fn slots(&self) -> Vec<Slot> {
        self.backend.from(Bound::Unbounded).collect()
    }

    /// The number of slots that have versions.
    pub fn len(&self) -> usize {
        match &self.backend {
            Backend::Memory(memory) => memory.len(),
            Backend::Buffered(buffered) => buffered.len(),
            Backend::Log(log) => log.len(),
        }
    }

    /// Whether no slot has versions.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The number of slots that a crash would change.
    pub fn buffered(&self) -> usize {
        match &self.backend {
            Backend::Buffered(buffered) => buffered.waiting(),
            Backend::Memory(_) | Backend::Log(_) => 0,
        }
    }

    /// For the simulator: the same engine with a log that takes less memory, but that
    /// [`Engine::log_bytes`] cannot return.
    #[doc(hidden)]
    pub fn with_sparse_log(mut self) -> Self {
        if let Backend::Log(log) = &mut self.backend {
            log.make_sparse();
        }
        self
    }

    /// The length of the log and the memory that it has taken, in bytes; 0 for other engines.
    #[doc(hidden)]
    pub fn log_size(&self) -> (u64, u64) {
        match &self.backend {
            Backend::Log(log) => (log.size() as u64, log.allocated()),
            Backend::Memory(_) | Backend::Buffered(_) => (0, 0),
        }
    }

    /// The bytes of the log; none for other engines.
    pub fn log_bytes(&self) -> &[u8] {
        match &self.backend {
            Backend::Log(log) => log.bytes(),
            Backend::Memory(_) | Backend::Buffered(_) => &[],
        }
    }
}
