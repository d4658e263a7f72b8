//! Changes of the members that an administrator orders (4.8.1).

use alloc::vec::Vec;

use dynamo_core::{BadChange, Change, Fact, Input, Member, Membership, NodeId};

use super::hosts::Host;
use super::{Actor, World};
use crate::script::{Command, MAX_LAB_NODES, MAX_NODES};
use crate::trace::{EventId, Recorder, Refused};

impl<A: Actor> World<A> {
    /// The node that is told if none is named: the first seed that is up and a member, or else the
    /// first such node. Nodes that are paused or on their way out come last.
    pub(super) fn default_via(&self) -> Option<NodeId> {
        let is_able = |node: &NodeId| {
            self.is_up(*node) && self.membership_at(*node).ring.member(*node).is_some()
        };
        let is_unfit = |node: &NodeId| {
            let host = self.nodes.get(*node);
            self.retired.contains(node)
                || host.is_some_and(|host| host.machine.paused || host.disk.has_lost_ring())
        };
        let all = self.config.seeds.iter().copied().chain(self.nodes.names());
        all.filter(is_able).min_by_key(is_unfit)
    }

    /// The nodes that a wiped node can ask for the ring: all but former members that are down.
    pub(super) fn contacts(&self) -> Vec<NodeId> {
        self.nodes.names().filter(|it| !self.retired.contains(it) || self.is_up(*it)).collect()
    }

    /// A node whose departure was rejected goes back behind the load balancer.
    pub(super) fn follow_rejection(&mut self, by: NodeId, fact: &Fact) {
        if let Fact::ChangeRefused { change, why: BadChange::TooFewLeft(_) } = fact
            && let Some(node) = change.node()
            && self.membership_at(by).judge(&Change::Leave(node)) != Err(BadChange::NoMember(node))
        {
            self.retired.remove(&node);
        }
    }

    /// What a node knows of the members, by what is on its disk.
    fn membership_at(&self, node: NodeId) -> Membership {
        let founding = Membership::founding(self.ring.clone(), self.config.replicas);
        let kept = self.nodes.get(node).and_then(|host| host.disk.history());
        kept.map_or_else(|| founding.clone(), |kept| founding.with((**kept).clone()))
    }

    /// Whether a change is possible; if so, the node that is told.
    pub(super) fn check_change(
        &self,
        change: &Change,
        via: Option<NodeId>,
    ) -> Result<NodeId, Refused> {
        let via = via.ok_or(Refused::NoMemberUp)?;
        if let Change::Join(Member { node, .. }) = change {
            let node = *node;
            let is_lab = self.setup.nodes > MAX_NODES;
            if node.0 > if is_lab { MAX_LAB_NODES } else { MAX_NODES } {
                return Err(Refused::NoSuchNode(node));
            }
            if self.nodes.has(node) && !self.is_up(node) {
                return Err(Refused::AlreadyDown(node));
            }
        } else if let Some(node) = change.node() {
            self.check_known(node)?;
        }
        // A joining node can be told itself, as it knows the seeds (P35).
        let is_own = matches!(change, Change::Join(member) if member.node == via);
        if !is_own {
            self.check_up(via)?;
        }
        if let Change::Replicas(n) = change {
            let (_, r, w) = self.settings.quorum.into();
            let given = r.max(w).max(self.settings.strictness.primaries(1));
            if given > *n {
                return Err(Refused::OutsideN { given, n: *n });
            }
        }
        let host = self.nodes.get(via);
        if host.is_some_and(|host| host.disk.has_lost_ring()) {
            return Err(Refused::Membership(BadChange::RingUnknown(via)));
        }
        let known = self.membership_at(via);
        if !is_own && known.ring.member(via).is_none() {
            return Err(Refused::Membership(BadChange::NoMember(via)));
        }
        // The node may have accepted another change an instant ago.
        let latest = host.and_then(|host| host.process.as_ref()?.membership());
        let verdict =
            known.judge(change).or_else(|why| latest.map_or(Err(why), |it| it.judge(change)));
        verdict.map(|()| via).map_err(Refused::Membership)
    }

    /// Tells a node of a change. A joining node gets a machine and starts.
    pub(super) fn change_members(
        &mut self,
        change: Change,
        via: NodeId,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        match &change {
            Change::Join(member) => self.retired.remove(&member.node),
            Change::Leave(node) | Change::Remove(node) => self.retired.insert(*node),
            Change::Strategy(_) | Change::Replicas(_) => false,
        };
        if let Change::Join(Member { node, zone, .. }) = &change
            && !self.nodes.has(*node)
        {
            self.nodes.insert(*node, Host::new());
            if !self.setup.zones.is_empty() {
                self.setup.zones.insert(*node, zone.clone());
            }
            self.start(*node, Some(cause), recorder);
        }
        if let Change::Replicas(_) = &change {
            self.settings.apply(&Command::Membership { change: change.clone(), via: Some(via) });
        }
        self.input(via, cause, Input::Told(change));
    }
}
