//! The primaries of many partitions. A preference list walks on until it has met every member, which
//! is too slow for all partitions of a large ring.

use alloc::vec;
use alloc::vec::Vec;

use super::{Partition, Ring};
use crate::id::NodeId;
use crate::work;

/// Finds the same primaries as [`Ring::preference_of`], without allocating.
#[derive(Debug)]
pub struct Primaries<'a> {
    ring: &'a Ring,
    wanted: usize,
    /// Every zone has this many primaries, or all its members.
    rounds: usize,
    /// The number of zones that have one more: those in which the walk meets it first.
    extra: usize,
    of_zone: Vec<usize>,
    is_met: Vec<bool>,
    found: Vec<NodeId>,
    /// The work of all walks so far.
    pub(crate) work: u64,
}

impl Ring {
    /// For looking up the primaries of many partitions. `usual` is as for [`Ring::preference`].
    #[doc(hidden)]
    pub fn primaries(&self, usual: u8) -> Primaries<'_> {
        let mut is_met = vec![false; self.members.len()];
        let mut of_zone = vec![0; self.zones.iter().max().map_or(0, |it| usize::from(*it) + 1)];
        self.tokens.iter().for_each(|token| is_met[usize::from(token.member)] = true);
        for (zone, has_token) in self.zones.iter().zip(&is_met) {
            of_zone[usize::from(*zone)] += usize::from(*has_token);
        }
        let after = |rounds: usize| of_zone.iter().map(|size| rounds.min(*size)).sum::<usize>();
        let wanted = after(usize::MAX).min(self.replicas(usual).into());
        let rounds = (1..=wanted).take_while(|rounds| after(*rounds) <= wanted).count();
        let extra = wanted - after(rounds);
        Primaries { ring: self, wanted, rounds, extra, of_zone, is_met, found: Vec::new(), work: 0 }
    }
}

impl Primaries<'_> {
    /// The primaries of a partition, in the order of the walk.
    pub fn of(&mut self, partition: Partition) -> &[NodeId] {
        let (ring, mut extra) = (self.ring, self.extra);
        self.of_zone.fill(0);
        self.is_met.fill(false);
        self.found.clear();
        let mut next = ring.first_token(partition);
        while self.found.len() < self.wanted {
            self.work += work::PASSED_TOKEN;
            let member = usize::from(ring.tokens[next].member);
            next = if next + 1 < ring.tokens.len() { next + 1 } else { 0 };
            if core::mem::replace(&mut self.is_met[member], true) {
                continue;
            }
            let met = &mut self.of_zone[usize::from(ring.zones[member])];
            let is_extra = *met == self.rounds && extra > 0;
            if *met < self.rounds || is_extra {
                self.found.push(ring.members[member].node);
            }
            extra -= usize::from(is_extra);
            *met += 1;
        }
        &self.found
    }
}
