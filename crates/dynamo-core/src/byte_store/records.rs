//! The format of a node's data in a [`ByteStore`]. Keys sort like the slots that they encode.
//!
//! | Key | Value |
//! |---|---|
//! | `00` | format number, node and versioning mode |
//! | `01` | membership history |
//! | `02`, nonce | nothing; one record for each start |
//! | `03`, key | versions of a replica |
//! | `04`, owner, key | versions of a hint |
//!
//! Numbers in keys are big-endian. A value is in postcard's format, followed by a checksum.

use alloc::vec;
use alloc::vec::Vec;
use core::iter;
use core::ops::Bound;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{ByteStore, EngineError};
use crate::id::{Boot, Key, NodeId, Slot, Store};
use crate::membership::History;
use crate::storage::Slots;
use crate::versions::{Versioning, Versions};
use crate::wire;

const FORMAT: u8 = 1;

const HEADER: u8 = 0;
const HISTORY: u8 = 1;
const NONCE: u8 = 2;
const REPLICA: u8 = 3;
const HINT: u8 = 4;

type Error<S> = EngineError<<S as ByteStore>::Error>;

/// Separates a corrupt replica, which the protocol repairs, from errors that stop the node.
pub(super) enum Failure<E> {
    Corrupt(Slot),
    Engine(EngineError<E>),
}

#[derive(Debug)]
pub(super) struct Records<S> {
    store: S,
    poisoned: bool,
}

impl<S: ByteStore> Records<S> {
    pub(super) fn open(store: S, boot: Boot, versioning: Versioning) -> Result<Self, Error<S>> {
        let mut records = Records { store, poisoned: false };
        match records.get(&[HEADER])? {
            Some((FORMAT, node, _)) if node != boot.node => {
                return Err(EngineError::OtherNode(node));
            }
            Some((FORMAT, _, mode)) if mode != versioning => {
                return Err(EngineError::OtherVersioning(mode));
            }
            Some((FORMAT, ..)) => {}
            Some(_) => return Err(EngineError::Unreadable(vec![HEADER])),
            None => match records.seek(&[HEADER])? {
                Some(foreign) => return Err(EngineError::Unreadable(foreign)),
                None => records.put(&[HEADER], &(FORMAT, boot.node, versioning))?,
            },
        }
        let start = [&[NONCE][..], &boot.nonce.to_be_bytes()].concat();
        if records.get::<()>(&start)?.is_some() {
            return Err(EngineError::NonceReused(boot.nonce));
        }
        records.put(&start, &())?;
        Ok(records)
    }

    pub(super) fn history(&self) -> Result<Option<History>, Error<S>> {
        self.get(&[HISTORY])
    }

    pub(super) fn is_poisoned(&self) -> bool {
        self.poisoned
    }

    fn get<T: DeserializeOwned>(&self, key: &[u8]) -> Result<Option<T>, Error<S>> {
        let record = self.store.get(key).map_err(EngineError::Store)?;
        let value = record.map(|record| unseal(key, &record)).transpose();
        value.map_err(|_| EngineError::Unreadable(key.to_vec()))
    }

    fn put(&mut self, key: &[u8], value: &impl Serialize) -> Result<(), Error<S>> {
        let record = seal(key, value);
        self.write(|store| store.put(key, &record))
    }

    pub(super) fn delete(&mut self, slot: &Slot) -> Result<(), Error<S>> {
        self.write(|store| store.delete(&encode(slot)))
    }

    /// The flag stays set if the store fails or panics.
    fn write(
        &mut self,
        change: impl FnOnce(&mut S) -> Result<(), S::Error>,
    ) -> Result<(), Error<S>> {
        self.poisoned = true;
        change(&mut self.store).map_err(EngineError::Store)?;
        self.poisoned = false;
        Ok(())
    }

    fn seek(&self, from: &[u8]) -> Result<Option<Vec<u8>>, Error<S>> {
        match self.store.seek(from).map_err(EngineError::Store)? {
            // A scan would never end.
            Some(key) if key.as_slice() < from => Err(EngineError::Unordered),
            found => Ok(found),
        }
    }

    /// Seeks from `start`, and then from wherever `next` says after each slot. Ends after an error.
    fn walk(
        &self,
        start: Vec<u8>,
        next: impl Fn(&Slot) -> Option<Vec<u8>>,
    ) -> impl Iterator<Item = Result<Slot, Failure<S::Error>>> {
        let mut from = Some(start);
        iter::from_fn(move || {
            let key = self.seek(&from.take()?).transpose()?;
            let slot = key.and_then(|key| decode(&key).ok_or(EngineError::Unreadable(key)));
            from = slot.as_ref().ok().and_then(&next);
            Some(slot.map_err(Failure::Engine))
        })
    }
}

impl<S: ByteStore> Slots for Records<S> {
    type Error = Failure<S::Error>;

    fn load(&self, slot: &Slot) -> Result<Option<Versions>, Self::Error> {
        let key = encode(slot);
        let record = self.store.get(&key).map_err(EngineError::Store).map_err(Failure::Engine)?;
        record.map(|record| unseal(&key, &record)).transpose().map_err(|defect| match defect {
            Defect::Checksum => Failure::Corrupt(slot.clone()),
            // It may be data, so it stays. `Outcome::Damaged` would make the node retry forever.
            Defect::Format => Failure::Engine(EngineError::Unreadable(key)),
        })
    }

    fn save(&mut self, slot: &Slot, content: Option<&Versions>) -> Result<(), Self::Error> {
        let written = match content {
            Some(versions) => self.put(&encode(slot), versions),
            None => self.delete(slot),
        };
        written.map_err(Failure::Engine)
    }

    fn range(&self, from: Bound<&Slot>) -> impl Iterator<Item = Result<Slot, Self::Error>> {
        let start = match from {
            Bound::Unbounded => vec![REPLICA],
            Bound::Included(slot) => encode(slot),
            Bound::Excluded(slot) => successor(slot),
        };
        self.walk(start, |slot| Some(successor(slot)))
    }

    /// Every read asks this, so it seeks at most twice per owner, however many hints there are.
    fn hints_of(&self, key: &Key) -> impl Iterator<Item = Result<Slot, Self::Error>> {
        let hint = |owner| encode(&Slot { store: Store::Hints(NodeId(owner)), key: key.clone() });
        let next = move |found: &Slot| match found.store {
            Store::Hints(owner) if found.key < *key => Some(hint(owner.0)),
            Store::Hints(owner) => owner.0.checked_add(1).map(hint),
            Store::Main => None,
        };
        self.walk(hint(0), next).filter(move |found| !matches!(found, Ok(slot) if slot.key != *key))
    }

    fn save_history(&mut self, history: &History) -> Result<(), Self::Error> {
        self.put(&[HISTORY], history).map_err(Failure::Engine)
    }

    /// Every write is already durable.
    fn flush(&mut self) -> u32 {
        0
    }
}

fn encode(slot: &Slot) -> Vec<u8> {
    let key = slot.key.as_str().as_bytes();
    match slot.store {
        Store::Main => [&[REPLICA], key].concat(),
        Store::Hints(owner) => [&[HINT][..], &owner.0.to_be_bytes(), key].concat(),
    }
}

fn decode(bytes: &[u8]) -> Option<Slot> {
    let (store, key) = match bytes {
        [REPLICA, key @ ..] => (Store::Main, key),
        [HINT, high, low, key @ ..] => {
            (Store::Hints(NodeId(u16::from_be_bytes([*high, *low]))), key)
        }
        _ => return None,
    };
    Some(Slot { store, key: Key::new(str::from_utf8(key).ok()?).ok()? })
}

/// The smallest byte string above the key of a slot.
fn successor(slot: &Slot) -> Vec<u8> {
    let mut key = encode(slot);
    key.push(0);
    key
}

/// Why a record could not be read.
pub(crate) enum Defect {
    /// It is not what was written.
    Checksum,
    /// It is intact, but not in this release's format.
    Format,
}

/// The record that stores a value under a key.
pub(crate) fn seal(key: &[u8], value: &impl Serialize) -> Vec<u8> {
    let mut record = wire::bytes(value);
    record.extend(checksum(key, &record));
    record
}

pub(crate) fn unseal<T: DeserializeOwned>(key: &[u8], record: &[u8]) -> Result<T, Defect> {
    let intact = record.split_last_chunk().filter(|(body, sum)| checksum(key, body) == **sum);
    let (body, _) = intact.ok_or(Defect::Checksum)?;
    match postcard::take_from_bytes(body) {
        Ok((value, [])) => Ok(value),
        // Further bytes may be fields of a later format, which the next write would drop.
        _ => Err(Defect::Format),
    }
}

/// Covers the key too, to detect a value in the wrong place.
fn checksum(key: &[u8], body: &[u8]) -> [u8; 8] {
    wire::checksum(&[key, body].concat()).0.to_be_bytes()
}
