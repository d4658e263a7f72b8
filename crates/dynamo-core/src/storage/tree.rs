//! Sorted slots, which every engine keeps with a value of its own for each.

use alloc::collections::BTreeMap;
use core::ops::Bound;

use super::Slot;
use crate::shared::Shared;

/// Sorted slots. A clone shares them until one of the two changes.
#[derive(Clone, Debug)]
pub(super) struct Tree<V>(Shared<BTreeMap<Slot, V>>);

impl<V> Default for Tree<V> {
    fn default() -> Self {
        Tree(Shared::default())
    }
}

impl<V: Clone> Tree<V> {
    pub(super) fn get(&self, slot: &Slot) -> Option<&V> {
        self.0.get(slot)
    }

    pub(super) fn put(&mut self, slot: Slot, value: V) {
        Shared::make_mut(&mut self.0).insert(slot, value);
    }

    pub(super) fn remove(&mut self, slot: &Slot) {
        Shared::make_mut(&mut self.0).remove(slot);
    }

    pub(super) fn from<'a>(
        &'a self,
        from: Bound<&Slot>,
    ) -> impl Iterator<Item = &'a Slot> + use<'a, V> {
        self.0.range((from, Bound::Unbounded)).map(|(slot, _)| slot)
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&Slot, &V)> {
        self.0.iter()
    }
}
