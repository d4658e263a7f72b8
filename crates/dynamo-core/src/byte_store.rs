//! Pluggable storage (paper 5): run a node on any database that stores ordered bytes.
//!
//! Implement [`ByteStore`], and give each [`Effect::Disk`](crate::Effect::Disk) to a [`ByteEngine`].
//! It issues dots, recognizes retries and rejects forged contexts with the same code as the built-in
//! [`Engine`](crate::Engine), so the store needs no knowledge of the protocol.
//!
//! The [`host`](crate::host) module has the other rules for a real node.
//!
//! `examples/redb` in the repository has a durable store. This one only shows the interface:
//!
//! ```
//! use std::collections::BTreeMap;
//!
//! use dynamo_core::byte_store::{ByteEngine, ByteStore};
//! use dynamo_core::{Boot, Config, Key, LocalTime, NodeId, Operation, Outcome};
//!
//! struct InMemory(BTreeMap<Vec<u8>, Vec<u8>>);
//!
//! impl ByteStore for InMemory {
//!     type Error = std::convert::Infallible;
//!
//!     fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Self::Error> {
//!         Ok(self.0.get(key).cloned())
//!     }
//!     fn seek(&self, from: &[u8]) -> Result<Option<Vec<u8>>, Self::Error> {
//!         Ok(self.0.range(from.to_vec()..).next().map(|(key, _)| key.clone()))
//!     }
//!     fn put(&mut self, key: &[u8], value: &[u8]) -> Result<(), Self::Error> {
//!         self.0.insert(key.to_vec(), value.to_vec());
//!         Ok(())
//!     }
//!     fn delete(&mut self, key: &[u8]) -> Result<(), Self::Error> {
//!         self.0.remove(key);
//!         Ok(())
//!     }
//! }
//!
//! // The nonce is a new random number at every start of a node.
//! let boot = Boot { node: NodeId(1), nonce: 2007 };
//! let mut engine = ByteEngine::open(&Config::default(), boot, InMemory(BTreeMap::new()))?;
//! let outcome = engine.apply(LocalTime(0), Operation::Read { key: Key::new("cart")? })?;
//! assert!(matches!(outcome, Outcome::Read(versions) if versions.is_empty()));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod records;
#[cfg(test)]
pub(crate) mod tests;

use alloc::boxed::Box;
use alloc::vec::Vec;

use crate::config::Config;
use crate::id::{Boot, NodeId};
use crate::membership::History;
use crate::shared::Shared;
use crate::storage::{Operation, Outcome, Rules};
use crate::time::LocalTime;
use crate::versions::Versioning;
use records::{Failure, Records};
pub(crate) use records::{seal, unseal};

/// A durable map from bytes to bytes, ordered like `[u8]`.
///
/// # Contract
///
/// - **Atomic:** after a crash or an error during `put` or `delete`, the key is entirely in its old
///   state or in its new one, and no other key has changed. No transaction spans two calls.
/// - **Durable:** once `put` or `delete` returns `Ok`, reads see the change and it survives a power
///   loss, because the node then acknowledges the write. Whatever a reopened store returns must be
///   durable too.
/// - **Exclusive:** only one [`ByteEngine`] uses the store at a time, and nothing else writes to it.
/// - **Errors are returned:** a failed read is `Err`, never `Ok(None)`.
///
/// Keys have 1 to 260 bytes. A value holds all siblings of a key, so it has no fixed limit.
pub trait ByteStore {
    /// An I/O error of the database.
    type Error;

    /// Returns the value of `key`, if there is one.
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Self::Error>;

    /// Returns the smallest key that is greater than or equal to `from`, if there is one.
    fn seek(&self, from: &[u8]) -> Result<Option<Vec<u8>>, Self::Error>;

    /// Inserts or replaces the value of `key`, atomically and durably.
    fn put(&mut self, key: &[u8], value: &[u8]) -> Result<(), Self::Error>;

    /// Removes `key`, atomically and durably.
    fn delete(&mut self, key: &[u8]) -> Result<(), Self::Error>;
}

/// Why a [`ByteEngine`] could not open its store or execute an operation.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum EngineError<E> {
    /// The store returned an error. A write may or may not have taken effect.
    #[error(transparent)]
    Store(E),
    /// An earlier write failed, so the store may show data that is not durable.
    #[error("an earlier write failed; reopen the store and restart the node")]
    Poisoned,
    /// The store was opened with this [`Boot::nonce`] before, so a dot could be issued twice.
    #[error("the nonce {0} was used before; draw a new random nonce at every start")]
    NonceReused(u64),
    /// The store belongs to this other node.
    #[error("the store belongs to {0}; give each node its own store")]
    OtherNode(NodeId),
    /// The store was created with this other value of [`Config::versions`].
    #[error("the store was created with `Versioning::{0:?}`; set `Config::versions` to that")]
    OtherVersioning(Versioning),
    /// The record with this key is corrupt, or was written by another program or a newer release.
    /// It stays in the store, so a restart does not help.
    #[error(
        "the record {0:02x?} is corrupt or in another format; use the release that wrote it, or a \
         backup"
    )]
    Unreadable(Vec<u8>),
    /// [`ByteStore::seek`] returned a key below its argument.
    #[error("`ByteStore::seek` went backwards; it must order keys as byte strings")]
    Unordered,
}

/// Executes the disk operations of one node on a [`ByteStore`].
///
/// It caches no versions, but keeps a counter in memory for each key for which it has issued a dot.
#[derive(Debug)]
pub struct ByteEngine<S> {
    records: Records<S>,
    rules: Rules,
}

impl<S: ByteStore> ByteEngine<S> {
    /// Opens a store, or initializes an empty one, and records this start in it. Pass the same
    /// `config` and `boot` as to the node, and leave [`Config::engine`] at its default.
    ///
    /// # Errors
    ///
    /// The store fails or is unreadable, belongs to another node or versioning mode, or has seen
    /// this nonce. A wiped or restored store has forgotten nonces, so they must still be random.
    pub fn open(config: &Config, boot: Boot, store: S) -> Result<Self, EngineError<S::Error>> {
        let records = Records::open(store, boot, config.versions)?;
        let mut rules = Rules::new(config.versions, config.clock_pairs, boot);
        rules.history = records.history()?.map(Shared::new);
        Ok(ByteEngine { records, rules })
    }

    /// The stored membership history, for [`Input::Started`](crate::Input::Started).
    pub fn history(&self) -> Option<&Shared<History>> {
        self.rules.history.as_ref()
    }

    /// Executes one operation atomically and durably. `now` is the node's own clock. Give the
    /// outcome to the node in [`Input::Done`](crate::Input::Done).
    ///
    /// A replica with a wrong checksum is deleted and reported as [`Outcome::Damaged`], so that it
    /// can be repaired from other nodes. An intact one that does not decode may be in a later format,
    /// so it is kept and reported as [`EngineError::Unreadable`].
    ///
    /// # Errors
    ///
    /// Treat an error as a crash: drop the node, reopen the store and start with a new [`Boot`]. Do
    /// not substitute [`Outcome::NoRoom`], which promises that nothing was written. After a failed
    /// write, every call returns [`EngineError::Poisoned`].
    pub fn apply(
        &mut self,
        now: LocalTime,
        operation: Operation,
    ) -> Result<Outcome, EngineError<S::Error>> {
        // Otherwise a retry could find the failed write in a cache, and acknowledge it.
        if self.records.is_poisoned() {
            return Err(EngineError::Poisoned);
        }
        match self.rules.apply(&mut self.records, now, &operation) {
            Ok(outcome) => Ok(outcome),
            Err(Failure::Engine(error)) => Err(error),
            Err(Failure::Corrupt(slot)) => {
                self.records.delete(&slot)?;
                Ok(Outcome::Damaged { slot, operation: Box::new(operation) })
            }
        }
    }
}
