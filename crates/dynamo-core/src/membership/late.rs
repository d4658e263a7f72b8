//! Late changes. No change waits for a node outside the ring, so such a node can issue one with an
//! earlier stamp than a change that is already agreed or in effect.
//!
//! The late change takes its turn after those. Rings still apply changes in the order of their
//! stamps, so that equal histories give equal rings, and data must move to exactly those rings.
//!
//! A node that knows both changes as announced cannot tell whether the other one was agreed first.
//! Its writes therefore go to the rings of both orders.

use alloc::vec::Vec;

use super::{History, Membership, Stage, Stamp};
use crate::ring::Ring;
use crate::shared::Shared;

impl Membership {
    /// Corrects the previous ring and the upcoming ones if a change is late.
    pub(super) fn place_late_changes(&mut self, history: &History, work: &mut u64) {
        let turn = |(stamp, entry): (Stamp, _)| (history.steps_left(&stamp, entry), stamp);
        if history.valid().map(turn).is_sorted() {
            return;
        }
        let mut turns: Vec<(u8, Stamp)> = history.valid().map(turn).collect();
        turns.sort_unstable();
        let stamps: Vec<Stamp> = turns.into_iter().map(|(_, stamp)| stamp).collect();
        let done = history.valid().filter(|(_, entry)| entry.stage == Stage::InEffect).count();
        self.before = self.ring_with(history, &stamps[..done.saturating_sub(1)], work);
        let (mut ring, mut latest) = (self.ring.clone(), self.applied.last().copied());
        self.upcoming.clear();
        for (index, stamp) in stamps.iter().copied().enumerate().skip(done) {
            ring = match history.get(&stamp).filter(|_| Some(stamp) > latest) {
                Some(entry) => self.ring_after(&ring, &entry.change, work),
                None => self.ring_with(history, &stamps[..=index], work),
            };
            latest = latest.max(Some(stamp));
            self.upcoming.push((stamp, ring.clone()));
        }
    }

    /// If the next change may be late, the ring of each announced change that may precede it. Only
    /// one can, because a change is not over until this node follows it.
    pub(super) fn overtaking_rings(&self, history: &History, work: &mut u64) -> Vec<Shared<Ring>> {
        let [(next, _), others @ ..] = &self.upcoming[..] else { return Vec::new() };
        let is_announced =
            history.get(next).is_some_and(|it| matches!(it.stage, Stage::Announced(_)));
        let is_awaited =
            || self.ring.member(next.by).is_some() && !history.removed().contains_key(&next.by);
        if !is_announced || is_awaited() {
            return Vec::new();
        }
        let mut ring =
            |stamp| match history.get(&stamp).filter(|_| Some(&stamp) > self.applied.last()) {
                Some(entry) => self.ring_after(&self.ring, &entry.change, work),
                None => self.ring_with(history, &[&self.applied[..], &[stamp]].concat(), work),
            };
        others.iter().map(|(stamp, _)| ring(*stamp)).collect()
    }

    /// The ring in which exactly these changes are in effect.
    fn ring_with(&self, history: &History, stamps: &[Stamp], work: &mut u64) -> Shared<Ring> {
        let changes = history.valid().filter(|(stamp, _)| stamps.contains(stamp));
        changes.fold(self.initial.clone(), |ring, (_, entry)| {
            self.ring_after(&ring, &entry.change, work)
        })
    }
}
