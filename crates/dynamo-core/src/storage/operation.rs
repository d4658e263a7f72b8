//! What a node asks of its disk, and the results.

use alloc::boxed::Box;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::clock::{CausalContext, Dot};
use crate::id::{Key, RequestId, Slot, Value};
use crate::membership::History;
use crate::shared::Shared;
use crate::versions::Versions;
use crate::wire::{BadContext, Hash};

/// A read or write that a node asks its storage engine to execute.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Operation {
    /// A new write. The disk gives it a dot, and nothing else makes new dots.
    Update {
        /// The slot.
        slot: Slot,
        /// The versions that the writer has read.
        context: CausalContext,
        /// The new value; none for a tombstone.
        value: Option<Value>,
        /// The put.
        request: RequestId,
    },
    /// Merges versions into a slot. Replicas write in no other way.
    Merge {
        /// The slot.
        slot: Slot,
        /// The versions to merge.
        versions: Versions,
    },
    /// All versions of a key that the node has: its own replica merged with its hints.
    Read {
        /// The key.
        key: Key,
    },
    /// Whether the node has a replica or hints of a key, and the fingerprint of the replica.
    Examine {
        /// The key.
        key: Key,
    },
    /// The hints after `after` in order, at most `limit`.
    ScanHints {
        /// The last slot of the scan before.
        after: Option<Slot>,
        /// The most to return.
        limit: u16,
    },
    /// Every slot after `after` in order, at most `limit`: replicas, then hints.
    ScanAll {
        /// The last slot of the scan before.
        after: Option<Slot>,
        /// The most to return.
        limit: u16,
    },
    /// Stores the membership history in place of the last one (4.8.1: "persistent"). It is stored
    /// at once, whatever the engine.
    Keep {
        /// The history.
        history: Shared<History>,
    },
    /// Empties a slot, if it still has the expected versions.
    Remove {
        /// The slot.
        slot: Slot,
        /// Their fingerprint.
        expected: Hash,
        /// Whether this erases a tombstone, so that no version that it deletes may exist anywhere.
        for_good: bool,
    },
    /// Flushes the write buffer, so that all earlier writes survive a crash (6.1).
    Sync,
    /// The versions of one slot, without the hints of its key.
    ReadSlot {
        /// The slot.
        slot: Slot,
    },
    /// The keys of the main store after `after` in order, at most `limit`.
    ScanKeys {
        /// The last slot of the scan before.
        after: Option<Key>,
        /// The most to return.
        limit: u16,
    },
}

/// The result of a removal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Removal {
    /// The slot is empty now.
    Removed,
    /// The slot has other versions by now and was left alone.
    Changed,
    /// The slot was empty.
    Absent,
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// The write is stored under this dot.
    Updated {
        /// The dot.
        dot: Dot,
        /// All versions in the slot now.
        versions: Versions,
    },
    /// The write is refused, since its context is not valid.
    Rejected(BadContext),
    /// The versions are merged.
    Merged {
        /// All versions in the slot now.
        versions: Versions,
        /// Whether that changed the slot.
        changed: bool,
    },
    /// The versions of the key or slot; empty if there are none.
    Read(Versions),
    /// What the node has of the key.
    Examined {
        /// The fingerprint of its own replica, if it has one.
        own: Option<Hash>,
        /// Whether it has hints.
        hinted: bool,
    },
    /// The slots that a scan found.
    Hints {
        /// Each slot with its versions.
        found: Vec<(Slot, Versions)>,
        /// Whether there are more after the last.
        more: bool,
    },
    /// The membership history is stored.
    Kept,
    /// The result of a removal.
    Removal(Removal),
    /// The write buffer is flushed.
    Synced {
        /// The number of slots that were in it.
        entries: u32,
    },
    /// A bad sector has destroyed this slot, and it is empty from now on. The operation was not
    /// carried out and can be repeated.
    Damaged {
        /// The slot.
        slot: Slot,
        /// The operation.
        operation: Box<Operation>,
    },
    /// The keys that a scan found in the main store.
    Keys {
        /// Each key with the fingerprint of its versions.
        found: Vec<(Key, Hash)>,
        /// The keys in `found` that are deleted, with their tombstones.
        tombstones: Vec<(Key, Hash)>,
        /// Whether there are more after the last.
        more: bool,
    },
    /// The disk is full. The write is not stored and nothing else changed.
    NoRoom,
}
