//! The engine with a write buffer (paper 6.1). Writes go to the buffer, reads look there first, and
//! a flush stores them. A crash loses the buffer.

use alloc::vec::Vec;
use core::ops::Bound;

use super::tree::Tree;
use super::{Content, Memory, Slot};
use crate::versions::Versions;

/// The stored slots, and the buffer with newer ones.
#[derive(Clone, Debug, Default)]
pub(crate) struct Buffered {
    stored: Memory,
    /// `None` is a buffered deletion: the slot is empty, whatever is stored.
    buffer: Tree<Option<Versions>>,
}

impl Buffered {
    pub(super) fn get(&self, slot: &Slot) -> Option<Versions> {
        match self.buffer.get(slot) {
            Some(content) => content.clone(),
            None => self.stored.get(slot),
        }
    }

    pub(super) fn set(&mut self, slot: Slot, content: Option<Versions>) {
        self.buffer.put(slot, content);
    }

    pub(super) fn from<'a>(&'a self, from: Bound<&Slot>) -> impl Iterator<Item = Slot> + use<'a> {
        let mut buffer = self.buffer.from(from).peekable();
        let mut stored = self.stored.from(from).peekable();
        let in_order = core::iter::from_fn(move || {
            let next = match (buffer.peek(), stored.peek()) {
                (Some(a), Some(b)) => *a.min(b),
                (a, b) => *a.or(b)?,
            };
            buffer.next_if_eq(&next);
            stored.next_if_eq(&next);
            Some(next)
        });
        in_order.filter(|slot| self.get(slot).is_some()).cloned()
    }

    pub(super) fn len(&self) -> usize {
        let mut len = self.stored.len();
        for (slot, content) in self.buffer.iter() {
            len += usize::from(content.is_some());
            len -= usize::from(self.stored.get(slot).is_some());
        }
        len
    }

    /// Whether the buffer has this slot.
    pub(super) fn has(&self, slot: &Slot) -> bool {
        self.buffer.get(slot).is_some()
    }

    pub(super) fn waiting(&self) -> usize {
        self.buffer.len()
    }

    /// Stores the buffer and returns how many slots it had.
    pub(super) fn flush(&mut self) -> u32 {
        let buffer = core::mem::take(&mut self.buffer);
        for (slot, content) in buffer.iter() {
            self.stored.set(slot.clone(), content.clone());
        }
        buffer.len() as u32
    }

    /// Loses the buffer and returns the slots that this changes, with their stored versions.
    pub(super) fn lose_buffer(&mut self) -> Vec<Content> {
        let buffer = core::mem::take(&mut self.buffer);
        let mut turned_back = Vec::new();
        for (slot, content) in buffer.iter() {
            let stored = self.stored.get(slot);
            if *content != stored {
                turned_back.push((slot.clone(), stored));
            }
        }
        turned_back
    }
}
