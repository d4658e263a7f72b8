//! The engine that stores each write at once, so all answered writes survive a crash.

use core::ops::Bound;

use super::Slot;
use super::tree::Tree;
use crate::versions::Versions;

/// The versions of every slot.
#[derive(Clone, Debug, Default)]
pub(crate) struct Memory {
    slots: Tree<Versions>,
}

impl Memory {
    pub(super) fn get(&self, slot: &Slot) -> Option<Versions> {
        self.slots.get(slot).cloned()
    }

    pub(super) fn set(&mut self, slot: Slot, content: Option<Versions>) {
        match content {
            Some(versions) => self.slots.put(slot, versions),
            None => self.slots.remove(&slot),
        }
    }

    pub(super) fn from<'a>(
        &'a self,
        from: Bound<&Slot>,
    ) -> impl Iterator<Item = &'a Slot> + use<'a> {
        self.slots.from(from)
    }

    pub(super) fn len(&self) -> usize {
        self.slots.len()
    }
}
