//! Late changes. No change waits for a node outside the ring, so such a node can issue one with an
//! earlier stamp than a change that is already agreed or in effect.
//!
//! The late change takes its turn after those. Rings still apply changes in the order of their
//! stamps, so that equal histories give equal rings, and data must move to exactly those rings.

use alloc::vec::Vec;

use super::{History, Membership, Stage, Stamp};
use crate::ring::Ring;
use crate::shared::Shared;

impl Membership {
    /// Corrects the previous ring and the upcoming ones if a change is late.
    pub(super) fn place_late_changes(&mut self, history: &History) {
        let turn = |(stamp, entry): (Stamp, _)| (history.steps_left(&stamp, entry), stamp);
        if history.valid().map(turn).is_sorted() {
            return;
        }
        let mut turns: Vec<(u8, Stamp)> = history.valid().map(turn).collect();
        turns.sort_unstable();
        let stamps: Vec<Stamp> = turns.into_iter().map(|(_, stamp)| stamp).collect();
        let done = history.valid().filter(|(_, entry)| entry.stage == Stage::InEffect).count();
        self.before = self.ring_with(history, &stamps[..done.saturating_sub(1)]);
        self.upcoming = (done..stamps.len())
            .map(|index| (stamps[index], self.ring_with(history, &stamps[..=index])))
            .collect();
    }

    /// The ring in which exactly these changes are in effect.
    fn ring_with(&self, history: &History, stamps: &[Stamp]) -> Shared<Ring> {
        let changes = history.valid().filter(|(stamp, _)| stamps.contains(stamp));
        changes.fold(self.initial.clone(), |ring, (_, entry)| self.ring_after(&ring, &entry.change))
    }
}
