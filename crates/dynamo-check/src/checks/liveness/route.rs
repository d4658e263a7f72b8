//! The nodes that a request depends on, and whether enough of them are up and reachable.
//!
//! They are the node that the client asked, and the key's primaries and first fallback on every ring
//! that the request may use. Faults elsewhere do not matter. One of these nodes may be faulty; the
//! timeouts leave no room to find out about a second.

use dynamo_core::collections::Set;
use dynamo_core::{Endpoint, NodeId, Ring, Strictness, Zone};
use dynamo_sim::trace::{Access, EventId, Started};

use crate::causes::Known;

/// The nodes that run but cannot serve as replicas.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Standby {
    /// They were wiped and wait for the ring.
    fetching: Set<NodeId>,
    fenced: Set<NodeId>,
    /// Joining nodes that another node has accepted without knowing of a fence.
    admitted: Set<NodeId>,
}

impl Standby {
    /// A node has stored or lost its history. Returns whether a node began or ended its standby.
    pub(super) fn update(&mut self, node: NodeId, known: &Known) -> bool {
        let (memberships, all) = (&known.cluster.memberships, known.transitions.membership());
        let (own, participants) = (memberships.of(node), all.participants());
        let has_flipped = match memberships.has_lost_ring(node) {
            true => self.fetching.insert(node),
            false => self.fetching.remove(&node),
        };
        let mut fenced = Set::new();
        for other in all.everybody() {
            let mut views = memberships.stored().filter(|(by, _)| participants.contains(by));
            fenced.extend(views.any(|(_, it)| it.history.is_fenced(other)).then_some(other));
            if !participants.contains(&other) {
                self.admitted.remove(&other);
            } else if other != node
                && own.ring.member(other).is_none()
                && own.zone_of(other).is_some()
                && !own.history.is_fenced(other)
            {
                self.admitted.insert(other);
            }
        }
        let before = std::mem::replace(&mut self.fenced, fenced);
        has_flipped || before != self.fenced
    }

    /// No request may wait for a node that was already fenced when it asked to join.
    fn is_premature(&self, ring: &Ring) -> bool {
        self.fenced.difference(&self.admitted).any(|it| ring.member(*it).is_some())
    }
}

/// The nodes of a request that must succeed.
pub(super) struct Route {
    /// The healthy nodes whose responses count.
    nodes: Set<NodeId>,
    pub(super) faulty: Option<NodeId>,
}

impl Route {
    pub(super) fn includes(&self, end: Endpoint) -> bool {
        !matches!(end, Endpoint::Node(node) if !self.nodes.contains(&node))
    }

    /// None if the request may fail. `views` are the nodes that handled it and when,
    /// beginning with the one that the client asked.
    pub(super) fn of(
        request: &Started,
        views: &[(NodeId, EventId)],
        standby: &Standby,
        known: &Known,
    ) -> Option<Self> {
        let Known { cluster, transitions, .. } = known;
        let (all, client) = (transitions.membership(), request.request.client.into());
        let views = || views.iter().map(|(node, id)| (node, cluster.memberships.at(*node, *id)));
        let entry = request.via.and(views().next());
        let zone: Option<&Zone> = match (request.strictness, entry) {
            (Strictness::Local, Some((node, own))) => Some(own.last_zone_of(*node)?),
            (Strictness::Local, None) => cluster.zone_of(client),
            _ => None,
        };
        let counts = |node: &NodeId| zone.is_none() || all.last_zone_of(*node) == zone;
        let is_out = |node| transitions.is_removed(node) || standby.fenced.contains(&node);
        let mut nodes: Set<NodeId> = request.via.into_iter().collect();
        if let Some((node, own)) = entry {
            if own.ring.member(*node).is_none() {
                let forwards = known.requests.forwards(request.request).iter();
                nodes.extend(forwards.filter(|it| it.0 == (*node).into()).map(|it| it.1));
            } else if is_out(*node) {
                // It cannot forward before it learns that it must.
                return None;
            }
        }
        let rings = if matches!(request.access, Access::Put { .. }) { usize::MAX } else { 1 };
        let coordinators = views().filter(|(node, own)| own.zone_of(**node).is_some());
        let mut lists = Vec::new();
        for membership in coordinators.map(|(_, own)| own).chain([all]) {
            for (index, ring) in membership.rings().take(rings).enumerate() {
                if index == 0 || !standby.is_premature(ring) {
                    let list = ring.preference(&request.key, all.n());
                    nodes.extend(list.primaries().iter().chain(list.others().first()).copied());
                    lists.push(list);
                }
            }
        }
        // A coordinator responds directly to the client.
        if nodes.iter().any(|it| cluster.is_cut(client, (*it).into())) {
            return None;
        }
        let is_replica = |node| lists.iter().any(|it| it.primaries().contains(&node));
        let works = |node: NodeId| {
            cluster.works(node)
                && !standby.fetching.contains(&node)
                && (!is_out(node) || request.via == Some(node) && !is_replica(node))
        };
        let config = &cluster.setup().config;
        let has_hints = config.hinted_handoff && config.max_hint_window.is_none();
        let suffices_without = |faulty: &Option<NodeId>| {
            let is_healthy = |node: &NodeId| Some(*node) != *faulty;
            let healthy = || nodes.iter().copied().filter(is_healthy);
            let is_linked = |a: NodeId| healthy().all(|b| !cluster.is_cut(a.into(), b.into()));
            // A node outside the ring can only forward to the members that it knows.
            let is_contact =
                |it| all.ring.member(it).is_some() && counts(&it) && is_healthy(&it) && works(it);
            entry.is_none_or(|(_, own)| own.ring.members().iter().any(|it| is_contact(it.node)))
                && healthy().all(|it| works(it) && is_linked(it))
                && lists.iter().all(|list| {
                    let slots = list.primaries();
                    let primaries = slots.iter().filter(|it| is_healthy(it) && counts(it)).count();
                    let has_fallback = has_hints && !list.others().is_empty();
                    usize::from(request.needed)
                        <= if has_fallback { slots.len() } else { primaries }
                        && usize::from(request.strictness.primaries(request.needed)) <= primaries
                })
        };
        let suspects = nodes.iter().copied().map(Some).filter(|it| *it != request.via);
        let faulty = [None].into_iter().chain(suspects).find(suffices_without)?;
        // A library may ask any node for the ring.
        nodes.extend(all.everybody().into_iter().filter(|_| entry.is_none()));
        nodes.retain(|it| Some(*it) != faulty && (entry.is_none() || counts(it)));
        Some(Route { nodes, faulty })
    }
}
