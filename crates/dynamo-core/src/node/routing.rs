//! Restrictions on the replicas of a request that the paper does not have: hinted handoff that is
//! off or limited to a window, and quorums within one zone.

use alloc::vec::Vec;

use crate::id::{Key, NodeId, Zone};
use crate::node::Node;
use crate::quorum::Strictness;
use crate::ring::PreferenceList;

impl Node {
    /// Whether a new hint may be stored for this node.
    pub(super) fn may_hint(&self, owner: NodeId) -> bool {
        let is_recent =
            |window| owner == self.id() || self.heartbeats.silence(owner, self.now) <= window;
        self.config.hinted_handoff && self.config.max_hint_window.is_none_or(is_recent)
    }

    /// A library without a zone uses that of the first member.
    fn own_zone(&self) -> Option<&Zone> {
        let first = || self.membership.ring.members().first().map(|member| &member.zone);
        self.zone.as_ref().or_else(|| self.membership.last_zone_of(self.id())).or_else(first)
    }

    pub(super) fn is_local(&self, node: NodeId) -> bool {
        self.membership.zone_of(node) == self.own_zone()
    }

    /// The lists that a write must satisfy; that of the ring in effect comes first.
    pub(super) fn lists_for_write(&self, key: &Key, strictness: Strictness) -> Vec<PreferenceList> {
        let restrict = |list: PreferenceList| {
            let list = list.hinting(|node| self.may_hint(node));
            match strictness {
                Strictness::Local => list.counting(|node| self.is_local(node)),
                _ => list,
            }
        };
        self.membership.write_lists(key).into_iter().map(restrict).collect()
    }

    /// A read may ask fallbacks after the hint window, as they keep the older hints.
    pub(super) fn list_for_read(&self, key: &Key, strictness: Strictness) -> PreferenceList {
        match strictness {
            Strictness::Local => self.preference(key).only(|node| self.is_local(node)),
            _ => self.preference(key).hinting(|_| self.config.hinted_handoff),
        }
    }
}
