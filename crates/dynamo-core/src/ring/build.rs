//! How a ring is made, from its members or from the ring before (paper 4.2, 6.2).

use alloc::vec;
use alloc::vec::Vec;

use super::{BadRing, Layout, Member, Pinned, Ring, Strategy, Token, shares};
use crate::collections::Map;
use crate::id::{NodeId, Zone};
use crate::shared::Shared;
use crate::work::Spent;

impl Ring {
    /// The first ring of these members, with epoch 0. Their order does not matter (INV-P2). If a
    /// name occurs twice, the later member counts.
    pub fn new(members: &[Member], strategy: Strategy) -> Result<Self, BadRing> {
        Ring::with_layout(members, strategy, Layout::default())
    }

    /// The first ring of these members. Like [`Ring::new`], but with the positions that a layout
    /// chooses.
    pub fn with_layout(
        members: &[Member],
        strategy: Strategy,
        layout: Layout,
    ) -> Result<Self, BadRing> {
        Ring::build(members, strategy, Shared::new(layout), None)
    }

    fn build(
        members: &[Member],
        strategy: Strategy,
        layout: Shared<Layout>,
        previous: Option<&Ring>,
    ) -> Result<Self, BadRing> {
        let mut ring = Ring::without_tokens(members, strategy, 0)?;
        ring.layout = layout;
        ring.pin(previous);
        let owners = match strategy {
            Strategy::EqualShares { partitions } => {
                let (weights, order) = (ring.weights(), ring.alternating_zones());
                shares::assign(&weights, &order, partitions.into(), &mut ring.search.0)
            }
            _ => Vec::new(),
        };
        ring.set_tokens(&owners, previous);
        Ok(ring)
    }

    /// The next ring, with this member added. A node that is a member already gets the new weight
    /// and zone.
    ///
    /// With strategies 1 and 2, a key gains no node but the new one, and loses at most one
    /// (INV-P3). With strategy 3, the new member takes its share from the members that have the
    /// most.
    pub fn with_member(&self, member: Member) -> Result<Self, BadRing> {
        let mut members = self.members.clone();
        members.retain(|other| other.node != member.node);
        members.push(member);
        self.next(&members)
    }

    /// The next ring, without this member.
    ///
    /// With strategies 1 and 2, a key loses no node but this one (INV-P3). With strategy 3, its
    /// partitions go to the members that have the least.
    pub fn without_member(&self, node: NodeId) -> Result<Self, BadRing> {
        if self.member(node).is_none() {
            return Err(BadRing::NoMember(node));
        }
        let mut members = self.members.clone();
        members.retain(|other| other.node != node);
        self.next(&members)
    }

    /// The next ring, in which a new node has the tokens, weight and zone of a member. No other
    /// node gains or loses a key.
    ///
    /// # Errors
    ///
    /// Fails unless `dead` is a member and `new` is none.
    pub fn with_replacement(&self, dead: NodeId, new: NodeId) -> Result<Self, BadRing> {
        if self.member(dead).is_none() || self.member(new).is_some() {
            return Err(BadRing::NoMember(dead));
        }
        let rename = |node| if node == dead { new } else { node };
        let members = self.members.iter().map(|it| Member { node: rename(it.node), ..it.clone() });
        let members: Vec<Member> = members.collect();
        let next = Ring::without_tokens(&members, self.strategy, self.epoch.saturating_add(1))?;
        let index = |token: &Token| next.index(members[usize::from(token.member)].node);
        let owners: Vec<u16> = self.tokens.iter().filter_map(index).map(|it| it as u16).collect();
        let Ring { epoch, members, zones, .. } = next;
        let mut ring = Ring { epoch, members, zones, search: Spent(0), ..self.clone() };
        // A swap leaves the dead node other tokens, in case it joins again.
        ring.swaps.push((dead, new));
        ring.set_tokens(&owners, Some(self));
        Ok(ring)
    }

    /// The name from which the tokens of a node derive: its own, unless it replaced another.
    pub(super) fn token_name(&self, node: NodeId) -> NodeId {
        self.swaps.iter().rev().fold(node, |node, &(a, b)| match node {
            _ if node == a => b,
            _ if node == b => a,
            _ => node,
        })
    }

    /// Takes over the chosen tokens and the swaps of the previous ring.
    fn pin(&mut self, previous: Option<&Ring>) {
        self.swaps = previous.map(|ring| ring.swaps.clone()).unwrap_or_default();
        let named = |it: &Member| Member { node: self.token_name(it.node), ..it.clone() };
        let members: Vec<Member> = self.members.iter().map(named).collect();
        let none = Pinned::new();
        self.pinned = self.layout.pin(&members, previous.map_or(&none, |ring| &ring.pinned));
    }

    /// The next ring: the same members with another strategy.
    pub fn with_strategy(&self, strategy: Strategy) -> Result<Self, BadRing> {
        let next = Ring::build(&self.members, strategy, self.layout.clone(), Some(self))?;
        let epoch = self.epoch.saturating_add(1);
        Ok(Ring { epoch, replicas: self.replicas, ..next })
    }

    /// The next ring: the same members and partitions with another N.
    #[doc(hidden)]
    pub fn with_replicas(&self, n: u8) -> Self {
        let epoch = self.epoch.saturating_add(1);
        Ring { epoch, replicas: Some(n), search: Spent(0), ..self.clone() }
    }

    fn next(&self, members: &[Member]) -> Result<Self, BadRing> {
        let epoch = self.epoch.saturating_add(1);
        let mut ring = Ring::without_tokens(members, self.strategy, epoch)?;
        ring.replicas = self.replicas;
        ring.layout = self.layout.clone();
        ring.pin(Some(self));
        let owners = match self.strategy {
            Strategy::EqualShares { .. } => {
                let still = |token: &Token| {
                    ring.index(self.members[usize::from(token.member)].node).map(|it| it as u16)
                };
                shares::rebalance(
                    self.tokens.iter().map(still).collect(),
                    &ring.weights(),
                    &mut ring.search.0,
                )
            }
            _ => Vec::new(),
        };
        ring.set_tokens(&owners, Some(self));
        Ok(ring)
    }

    pub(super) fn without_tokens(
        given: &[Member],
        strategy: Strategy,
        epoch: u32,
    ) -> Result<Self, BadRing> {
        let mut by_name: Map<NodeId, Member> = Map::new();
        for member in given {
            by_name.insert(member.node, member.clone());
        }
        let members: Vec<Member> = by_name.into_iter().map(|(_, member)| member).collect();
        if members.is_empty() {
            return Err(BadRing::Nobody);
        }
        if let Some(member) = members.iter().find(|member| member.weight == 0) {
            return Err(BadRing::Weightless(member.node));
        }
        strategy.judge(members.iter().map(|member| u32::from(member.weight)).sum())?;
        let mut names: Vec<&Zone> = Vec::new();
        let zones = members
            .iter()
            .map(|member| {
                let known = names.iter().position(|name| **name == member.zone);
                known.unwrap_or_else(|| {
                    names.push(&member.zone);
                    names.len() - 1
                }) as u16
            })
            .collect();
        Ok(Ring {
            epoch,
            strategy,
            members,
            zones,
            ends: Vec::new(),
            positions: Vec::new(),
            tokens: Vec::new(),
            replicas: None,
            layout: Shared::default(),
            pinned: Pinned::new(),
            swaps: Vec::new(),
            search: Spent(0),
        })
    }

    fn weights(&self) -> Vec<u8> {
        self.members.iter().map(|member| member.weight).collect()
    }

    /// The members in an order in which the zones alternate as evenly as possible.
    fn alternating_zones(&self) -> Vec<usize> {
        let count = usize::from(self.zones.iter().copied().max().unwrap_or(0)) + 1;
        let zone = |zone: usize| {
            let here = move |it: &usize| usize::from(self.zones[*it]) == zone;
            (0..self.members.len()).filter(here).collect::<Vec<usize>>()
        };
        let zones: Vec<Vec<usize>> = (0..count).map(zone).collect();
        let mut taken = vec![0; count];
        let mut order = Vec::with_capacity(self.members.len());
        while order.len() < self.members.len() {
            let mut next = 0;
            for it in 1..count {
                if taken[it] * zones[next].len() < taken[next] * zones[it].len() {
                    next = it;
                }
            }
            order.push(zones[next][taken[next]]);
            taken[next] += 1;
        }
        order
    }
}
