//! Manual repair, like Cassandra's `nodetool repair`: a node runs anti-entropy with every node that
//! shares a range with it, also if periodic anti-entropy is off.
//!
//! It goes through its peers twice. The first pass brings it every version, and the second passes
//! them on, so all replicas of its ranges end up equal. A repair that is ordered while another
//! runs waits for its end, since the running one may have passed over newer writes.

use alloc::vec::Vec;

use super::{ExchangeEnd, PEER_TIMEOUT};
use crate::collections::Set;
use crate::effect::{Effects, Fact, Timer};
use crate::id::NodeId;
use crate::node::Node;

/// A manual repair in progress.
#[derive(Clone, Debug)]
pub(super) struct Manual {
    /// The peers of the remaining exchanges, the next one last.
    peers: Vec<NodeId>,
    keys: u32,
    /// The first node that could not be repaired.
    failed: Option<NodeId>,
    /// The number of repairs that wait for this one.
    queued: u32,
}

impl Node {
    pub(in crate::node) fn begin_manual_repair(&mut self, effects: &mut Effects) {
        match &mut self.sync.manual {
            Some(running) => running.queued += 1,
            None => self.start_manual_repair(0, effects),
        }
    }

    fn start_manual_repair(&mut self, queued: u32, effects: &mut Effects) {
        let (me, ring, n) = (self.id(), &self.membership.ring, self.config.replicas);
        let (mut peers, mut primaries) = (Set::new(), ring.primaries(n));
        for (partition, _) in ring.partitions() {
            let owners = primaries.of(partition);
            if owners.contains(&me) {
                peers.extend(owners.iter().copied());
            }
        }
        effects.work += primaries.work;
        peers.remove(&me);
        effects.note(Fact::RepairStarted { peers: peers.len() as u32 });
        let peers = peers.iter().chain(peers.iter()).rev().copied().collect();
        self.sync.manual = Some(Manual { peers, keys: 0, failed: None, queued });
        self.sync.running = None;
        // Rebuilding the trees reads every record, which finds bad sectors.
        self.sync.trees.expire();
        self.continue_manual_repair(effects);
    }

    fn continue_manual_repair(&mut self, effects: &mut Effects) {
        effects.arm(Timer::Repair, PEER_TIMEOUT);
        self.sync.is_due = true;
        if self.trees_are_ready(effects) {
            self.begin_exchange(effects);
        }
    }

    /// The peer of the next exchange. Ends the repair if none is left.
    pub(super) fn next_manual_peer(&mut self, effects: &mut Effects) -> Option<NodeId> {
        let peer = self.sync.manual.as_mut()?.peers.pop();
        if let Some(Manual { keys, failed, queued, .. }) =
            self.sync.manual.take_if(|_| peer.is_none())
        {
            effects.disarm(Timer::Repair);
            effects.note(Fact::RepairEnded { keys, failed });
            if queued > 0 {
                self.start_manual_repair(queued - 1, effects);
            }
        }
        peer
    }

    pub(super) fn manual_exchange_ended(
        &mut self,
        peer: NodeId,
        end: ExchangeEnd,
        keys: u32,
        effects: &mut Effects,
    ) {
        let Some(manual) = &mut self.sync.manual else { return };
        manual.keys += keys;
        if end != ExchangeEnd::Agreed {
            manual.peers.retain(|other| *other != peer);
            self.manual_repair_failed(peer);
        }
        self.continue_manual_repair(effects);
    }

    pub(in crate::node) fn manual_repair_failed(&mut self, at: NodeId) {
        if let Some(manual) = &mut self.sync.manual {
            manual.failed.get_or_insert(at);
        }
    }

    /// Gives up a peer that has been silent since the last timeout.
    pub(in crate::node) fn manual_repair_timeout(&mut self, effects: &mut Effects) {
        effects.arm(Timer::Repair, PEER_TIMEOUT);
        if let Some(running) = &mut self.sync.running
            && core::mem::replace(&mut running.periods, 1) > 0
        {
            self.end_exchange(ExchangeEnd::Silent, effects);
        }
    }
}
