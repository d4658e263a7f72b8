//! Changes of the members that an administrator orders (4.8.1).

use dynamo_core::membership::Membership;
use dynamo_core::{BadChange, Change, Fact, Input, NodeId};

use super::hosts::Host;
use super::{Actor, World};
use crate::script::{Command, MAX_LAB_NODES, MAX_NODES};
use crate::trace::{EventId, QuorumKind, Recorder, Refused};

impl<A: Actor> World<A> {
    /// The node that is told if none is named: the first seed that is up and a member, or else the
    /// first such node. Nodes that are paused, were removed or have no ring come last.
    pub(super) fn default_via(&self) -> Option<NodeId> {
        let is_able = |node: &NodeId| {
            self.is_up(*node) && self.membership_at(*node).ring.member(*node).is_some()
        };
        let is_unfit = |node: &NodeId| {
            let host = self.nodes.get(*node);
            self.given_up.contains(node)
                || host.is_some_and(|host| host.machine.paused || host.disk.has_lost_ring())
        };
        let all = self.config.seeds.iter().copied().chain(self.nodes.names());
        let mut able = all.filter(is_able);
        let first = able.next()?;
        std::iter::once(first).chain(able).find(|node| !is_unfit(node)).or(Some(first))
    }

    /// The nodes that a wiped node can ask for the ring: all but removed nodes, which may not know
    /// of their removal, and nodes that left and are down.
    pub(super) fn contacts(&self) -> Vec<NodeId> {
        let is_listed = |node: &NodeId| {
            !self.retired.contains(node) || self.is_up(*node) && !self.given_up.contains(node)
        };
        self.nodes.names().filter(is_listed).collect()
    }

    /// A node goes back behind the load balancer if its departure was rejected, or once it has heard
    /// that it joins again.
    pub(super) fn follow_membership(&mut self, by: NodeId, fact: &Fact) {
        if let Fact::FetchesRing | Fact::RingFetched { .. } = fact
            && let Some(host) = self.nodes.get_mut(by)
        {
            host.is_fetching = *fact == Fact::FetchesRing;
            self.release_delayed(by);
        }
        if let Fact::ChangeRefused { change: Change::Replicas(_), .. } = fact {
            self.resizing.take_if(|told| *told == by);
        }
        let node = match fact {
            Fact::ChangeRefused { change, why: BadChange::TooFewLeft(_) } => change.node(),
            Fact::ChangeHeard { change } if self.rejoining.contains(&by) => {
                change.joiner().filter(|node| *node == by)
            }
            Fact::RingFetched { .. } if self.rejoining.contains(&by) => Some(by),
            _ => None,
        };
        if let Some(node) = node
            && self.membership_at(by).judge(&Change::Leave(node)) != Err(BadChange::NoMember(node))
        {
            self.retired.remove(&node);
            self.rejoining.remove(&node);
            self.given_up.remove(&node);
        }
    }

    /// What a node knows of the members, by what is on its disk.
    fn membership_at(&self, node: NodeId) -> Membership {
        let host = self.nodes.get(node);
        // Building the rings is slow, and a running process has done it.
        let known = host.and_then(|host| host.process.as_ref()?.membership()).cloned();
        let known =
            known.unwrap_or_else(|| Membership::founding(self.ring.clone(), self.config.replicas));
        let kept = host.and_then(|host| host.disk.history());
        known.with(kept.map(|kept| (**kept).clone()).unwrap_or_default())
    }

    /// The limit on R and W: the N that was last ordered, unless the cluster has lost that order
    /// and keeps a higher one.
    pub(super) fn largest_quorum(&self) -> u8 {
        let ordered = self.settings.quorum.n();
        if self.resizing.is_some() {
            return ordered;
        }
        let histories = self.nodes.values().filter_map(|host| host.disk.history());
        let stored = histories.flat_map(|history| history.iter()).filter_map(|(stamp, entry)| {
            if let Change::Replicas(n) = entry.change { Some((stamp, n)) } else { None }
        });
        stored.max().map_or(self.config.replicas, |(_, n)| n).max(ordered)
    }

    fn check_has_ring(&self, node: NodeId) -> Result<(), Refused> {
        let is_lost = self.nodes.get(node).is_some_and(|host| host.disk.has_lost_ring());
        if is_lost { Err(Refused::Membership(BadChange::RingUnknown(node))) } else { Ok(()) }
    }

    /// Whether a node is up and a member, as far as it knows.
    pub(super) fn check_member(&self, node: NodeId) -> Result<(), Refused> {
        self.check_up(node)?;
        self.check_has_ring(node)?;
        let member = self.membership_at(node).ring.member(node).map(drop);
        member.ok_or(Refused::Membership(BadChange::NoMember(node)))
    }

    /// Whether a change is possible if this node is told.
    pub(super) fn check_change(&self, change: &Change, via: Option<NodeId>) -> Result<(), Refused> {
        let via = via.ok_or(Refused::NoMemberUp)?;
        if let Change::Replace { dead, .. } = change {
            self.check_known(*dead)?;
            if self.is_up(*dead) {
                return Err(Refused::NotDead(*dead));
            }
        }
        if let Some(node) = change.joiner() {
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
        if let Change::Replicas(n) = change {
            let (_, r, w) = self.settings.quorum.into();
            QuorumKind::Read.check(r, *n)?;
            QuorumKind::Write.check(w, *n)?;
            self.check_mode(self.settings.strictness, *n)?;
        }
        match is_own {
            true => self.check_has_ring(via)?,
            false => self.check_member(via)?,
        }
        let (host, known) = (self.nodes.get(via), self.membership_at(via));
        // The node may have accepted another change an instant ago.
        let latest = host.and_then(|host| host.process.as_ref()?.membership());
        let verdict =
            known.judge(change).or_else(|why| latest.map_or(Err(why), |it| it.judge(change)));
        verdict.map_err(Refused::Membership)
    }

    /// Tells a node of a change. A joining node gets a machine and starts.
    pub(super) fn change_members(
        &mut self,
        change: Change,
        via: NodeId,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        let (gone, zone) = match &change {
            Change::Join(member) => (None, Some(member.zone.clone())),
            Change::Leave(node) | Change::Remove(node) => (Some(*node), None),
            Change::Replace { dead, .. } => (Some(*dead), self.setup.zone(*dead).cloned()),
            Change::Strategy(_) | Change::Replicas(_) => (None, None),
        };
        self.retired.extend(gone);
        self.given_up.extend(change.dead_node());
        self.rejoining.retain(|node| Some(*node) != gone);
        if let Some(node) = change.joiner() {
            self.rejoining.extend(self.retired.contains(&node).then_some(node));
            if !self.nodes.has(node) {
                self.nodes.insert(node, Host::new());
                if let Some(zone) = zone.filter(|_| !self.setup.zones.is_empty()) {
                    self.setup.zones.insert(node, zone);
                }
                self.start(node, Some(cause), recorder);
            }
        }
        if let Change::Replicas(_) = &change {
            self.resizing = Some(via);
            self.settings.apply(&Command::Membership { change: change.clone(), via: Some(via) });
        }
        self.input(via, cause, Input::Told(change));
    }
}
