//! The engine that appends every change to a log (paper 5: "pluggable"). An index of the newest
//! record of every slot is rebuilt by reading the log.
//!
//! ```text
//! label  content  label      label = its length, (where, slot, length and checksum of the
//!                                    content), checksum of the label
//! ```
//!
//! A record names its slot before and after its content, so that one bad sector destroys only one
//! of the two labels. The slot is then known to be broken, and no older record is served in its
//! place. A torn record has no readable end and is dropped.

mod bytes;
#[cfg(test)]
mod tests;

use alloc::vec::Vec;
use core::ops::{Bound, Range};

use serde::{Deserialize, Serialize};

use super::tree::Tree;
use super::{Broken, Slot};
use crate::collections::Set;
use crate::id::MAX_KEY_BYTES;
use crate::versions::Versions;
use crate::wire;
use bytes::Bytes;

/// What a node finds when it reads its log from the beginning.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recovery {
    /// Complete records.
    pub records: u32,
    /// Bytes of a torn record. They are dropped.
    pub torn_bytes: u32,
    /// Slots whose newest record is broken.
    pub broken: Vec<Slot>,
    /// Broken records whose slot is unknown.
    pub nameless: u32,
}

/// A log, and the place of every slot's newest record in it. A clone shares the bytes until one of
/// the two changes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Log {
    bytes: Bytes,
    index: Tree<usize>,
}

/// The label before and after the content of a record.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Label {
    /// The place where the record begins.
    at: u32,
    slot: Slot,
    length: u32,
    checksum: wire::Hash,
}

/// What the log has at one place.
enum Found {
    Record {
        slot: Slot,
        content: Option<Versions>,
        end: usize,
    },
    Broken {
        slot: Slot,
        end: usize,
    },
    /// Nothing readable up to `end`, where another record begins.
    Unidentified {
        end: usize,
    },
    /// Nothing readable up to the end of the log.
    Unfinished,
}

const LENGTH_BYTES: usize = 2;
const CHECKSUM_BYTES: usize = 8;
/// Without this limit, a search for a label would hash up to 64 KB at every place.
const MAX_LABEL_BYTES: usize = MAX_KEY_BYTES + 64;

/// The bytes of a record that begins at a place.
fn encode(at: usize, slot: &Slot, content: Option<&Versions>) -> Vec<u8> {
    let body = wire::bytes(&content);
    let (length, checksum) = (body.len() as u32, wire::checksum(&body));
    let label = Label { at: at as u32, slot: slot.clone(), length, checksum }.to_bytes();
    [&label[..], &body, &label].concat()
}

impl Label {
    fn to_bytes(&self) -> Vec<u8> {
        let body = wire::bytes(self);
        let mut bytes = (body.len() as u16).to_le_bytes().to_vec();
        bytes.extend_from_slice(&body);
        bytes.extend_from_slice(&wire::checksum(&body).0.to_le_bytes());
        bytes
    }

    /// Reads the label at this place; also returns the place after it.
    fn read(bytes: &Bytes, at: usize) -> Option<(Label, usize)> {
        let (length, rest) = bytes.from(at).split_at_checked(LENGTH_BYTES)?;
        let length = usize::from(u16::from_le_bytes(length.try_into().ok()?));
        let (body, rest) = rest.split_at_checked(length)?;
        let checksum = rest.get(..CHECKSUM_BYTES)?;
        if length > MAX_LABEL_BYTES || checksum != wire::checksum(body).0.to_le_bytes() {
            return None;
        }
        Some((wire::read(body)?, at + LENGTH_BYTES + length + CHECKSUM_BYTES))
    }
}

impl Log {
    /// Reads a log that another process wrote.
    pub(super) fn open(bytes: Vec<u8>) -> (Self, Recovery) {
        let mut log = Log::default();
        log.bytes.append(&bytes);
        let found = log.recover();
        (log, found)
    }

    pub(super) fn get(&self, slot: &Slot) -> Result<Option<Versions>, Broken> {
        let Some(at) = self.place(slot) else { return Ok(None) };
        match self.find(at) {
            Found::Record { slot: of, content, .. } if of == *slot => Ok(content),
            _ => Err(Broken(slot.clone())),
        }
    }

    pub(super) fn set(&mut self, slot: Slot, content: Option<Versions>) {
        match content {
            Some(_) => self.index.put(slot.clone(), self.bytes.len()),
            None => self.index.remove(&slot),
        }
        self.bytes.append_record(&slot, content);
    }

    /// The place of a slot's newest record.
    fn place(&self, slot: &Slot) -> Option<usize> {
        self.index.get(slot).copied()
    }

    pub(super) fn from<'a>(
        &'a self,
        from: Bound<&Slot>,
    ) -> impl Iterator<Item = &'a Slot> + use<'a> {
        self.index.from(from)
    }

    pub(super) fn len(&self) -> usize {
        self.index.len()
    }

    pub(super) fn bytes(&self) -> &[u8] {
        assert!(!self.bytes.is_sparse, "a sparse log is not contiguous");
        self.bytes.from(0)
    }

    pub(super) fn make_sparse(&mut self) {
        self.bytes.is_sparse = true;
    }

    /// Its length in bytes.
    pub(super) fn size(&self) -> usize {
        self.bytes.len()
    }

    pub(super) fn allocated(&self) -> u64 {
        self.bytes.allocated()
    }

    /// Gives up a broken slot, which is empty from now on.
    pub(super) fn give_up(&mut self, slot: &Slot) {
        self.index.remove(slot);
    }

    /// Appends the first `keep` bytes that a longer copy of this log has beyond it.
    pub(super) fn append_prefix(&mut self, longer: &Log, keep: usize) {
        let end = self.bytes.len() + keep;
        self.bytes = longer.bytes.clone();
        self.bytes.truncate(end);
    }

    /// Damages one byte of a slot's newest record.
    pub(super) fn rot(&mut self, slot: &Slot, chance: u64) -> bool {
        let Some(at) = self.place(slot) else { return false };
        if self.get(slot).is_err() {
            return false;
        }
        // Only an encoded record has a label.
        self.bytes.edit(at);
        let Some(content) = Label::read(&self.bytes, at).map(|(label, end)| content(&label, end))
        else {
            return false;
        };
        let sector = at + (chance % (content.end - at) as u64) as usize;
        self.bytes.edit(sector)[0] ^= 1 << ((chance >> 32) % 8);
        true
    }

    /// The newest record of a slot never reached its place. It overwrites the newest record of
    /// another slot instead, if one is named, as far as it fits there.
    pub(super) fn misplace(&mut self, slot: &Slot, over: Option<&Slot>) {
        let Some(hole) = self.readable_record(slot) else { return };
        let bytes = &mut self.bytes.edit(hole.start)[..hole.len()];
        let record = bytes.to_vec();
        bytes.fill(0);
        if let Some(there) = over.and_then(|slot| self.readable_record(slot)) {
            let length = record.len().min(there.len());
            self.bytes.edit(there.start)[..length].copy_from_slice(&record[..length]);
        }
    }

    /// The bytes of a slot's newest record, if it can be read.
    fn readable_record(&self, slot: &Slot) -> Option<Range<usize>> {
        let at = self.place(slot)?;
        match self.find(at) {
            Found::Record { slot: of, end, .. } if of == *slot => Some(at..end),
            _ => None,
        }
    }

    /// Reads the log from the beginning, rebuilds the index and drops a torn record at the end.
    pub(super) fn recover(&mut self) -> Recovery {
        let mut index = Tree::default();
        let mut broken = Set::new();
        let mut found = Recovery::default();
        let mut at = 0;
        while at < self.bytes.len() {
            let here = at;
            at = match self.find(at) {
                Found::Record { slot, content, end } => {
                    found.records += 1;
                    broken.remove(&slot);
                    match content {
                        Some(_) => index.put(slot, here),
                        None => index.remove(&slot),
                    }
                    end
                }
                // It stays in the index, so that a read of the slot reports it.
                Found::Broken { slot, end } => {
                    index.put(slot.clone(), here);
                    broken.insert(slot);
                    end
                }
                Found::Unidentified { end } => {
                    found.nameless += 1;
                    end
                }
                Found::Unfinished => {
                    found.torn_bytes = (self.bytes.len() - here) as u32;
                    self.bytes.truncate(here);
                    here
                }
            };
        }
        found.broken = broken.into();
        self.index = index;
        found
    }

    fn find(&self, at: usize) -> Found {
        let bytes = &self.bytes;
        if let Some((slot, versions, end)) = bytes.record(at) {
            return Found::Record { slot: slot.clone(), content: Some(versions.clone()), end };
        }
        let Some((label, end)) = Label::read(bytes, at).filter(|(label, _)| label.begins(at))
        else {
            return self.find_next_label(at);
        };
        let content = content(&label, end);
        // The label after the content is as long as this one.
        let end = content.end.saturating_add(end - at);
        if end > bytes.len() {
            return Found::Unfinished;
        }
        let slot = label.slot;
        let body = bytes.from(content.start).get(..content.len());
        let Some(body) = body.filter(|it| wire::checksum(it) == label.checksum) else {
            return Found::Broken { slot, end };
        };
        match wire::read(body) {
            Some(content) => Found::Record { slot, content, end },
            None => Found::Broken { slot, end },
        }
    }

    /// Looks for the next readable label: the second one of the broken record, or either one of a
    /// later record.
    fn find_next_label(&self, at: usize) -> Found {
        let mut starts = Set::new();
        for place in at + 1..self.bytes.len() {
            match Label::read(&self.bytes, place) {
                Some((label, end)) if label.begins(at) => {
                    return Found::Broken { slot: label.slot, end };
                }
                Some((label, _)) if label.begins(place) => {
                    return Found::Unidentified { end: place };
                }
                // The first label of the record after the gap is unreadable too.
                Some((label, end)) if (at + 1..place).contains(&(label.at as usize)) => {
                    // Of two labels with one start, the next step would stop at the earlier one
                    // and could drop the later one, so that a second recovery would differ.
                    let is_first = starts.insert(label.at);
                    if is_first && label.closes(place..end) {
                        return Found::Unidentified { end: label.at as usize };
                    }
                }
                None if self.bytes.record(place).is_some() => {
                    return Found::Unidentified { end: place };
                }
                _ => {}
            }
        }
        Found::Unfinished
    }
}

impl Label {
    fn begins(&self, at: usize) -> bool {
        self.at as usize == at
    }

    /// Whether these bytes are where its record has the second label.
    fn closes(&self, bytes: Range<usize>) -> bool {
        u64::from(self.at) + bytes.len() as u64 + u64::from(self.length) == bytes.start as u64
    }
}

/// The place of the content after a label that ends here.
fn content(label: &Label, end: usize) -> Range<usize> {
    end..end.saturating_add(label.length as usize)
}
