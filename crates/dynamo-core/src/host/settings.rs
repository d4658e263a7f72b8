//! The check that two nodes belong to one cluster.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::id::Zone;
use crate::node::Node;
use crate::ring::{Member, RingCopy};
use crate::versions::Versioning;
use crate::wire;

/// What all nodes must agree on for the life of their cluster: the initial ring,
/// [`replicas`](crate::Config::replicas) and [`versions`](crate::Config::versions). The other
/// settings are not compared, so that they can be changed one node at a time.
///
/// Exchange them when two nodes connect, and store them to compare them at the next start.
///
/// ```
/// use dynamo_core::host::ClusterSettings;
/// use dynamo_core::{Boot, Config, Node, NodeId, Ring, Strategy, wire};
///
/// let node = |id, founders| -> Result<Node, Box<dyn std::error::Error>> {
///     let members: Vec<_> = (1..=founders).map(|node| NodeId(node).into()).collect();
///     let ring = Ring::new(&members, Strategy::EqualShares { partitions: 64 })?;
///     let boot = Boot { node: NodeId(id), nonce: 2007 };
///     Ok(Node::try_new(boot, Config::default().into(), ring.into())?)
/// };
/// let hello = wire::bytes(&node(1, 3)?.cluster_settings());
/// let theirs: ClusterSettings = wire::read(&hello).ok_or("a malformed greeting")?;
///
/// // n4 joins later, so it must not list itself in the initial ring.
/// assert_eq!(node(4, 3)?.cluster_settings().check(&theirs), Ok(()));
/// assert_eq!(
///     node(4, 4)?.cluster_settings().check(&theirs).unwrap_err().to_string(),
///     "the initial ring's members must be as when the cluster was founded, on every node: \
///      found n1 n2 n3 n4, expected n1 n2 n3"
/// );
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterSettings {
    ring: RingCopy,
    replicas: u8,
    versions: Versioning,
}

/// The first of the [`ClusterSettings`] in which two nodes differ. They must not exchange messages.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "{setting} must be as when the cluster was founded, on every node: found {found}, expected \
     {expected}"
)]
pub struct SettingsMismatch {
    setting: &'static str,
    found: String,
    expected: String,
}

impl Node {
    /// The settings that this node must share with its peers.
    pub fn cluster_settings(&self) -> ClusterSettings {
        let (config, ring) = self.founding();
        let (replicas, versions) = (config.replicas, config.versions);
        ClusterSettings { ring: RingCopy::of(ring), replicas, versions }
    }
}

impl ClusterSettings {
    /// Checks these settings against those of a peer, or of an earlier start.
    ///
    /// # Errors
    ///
    /// Names the first setting that differs, and both values.
    pub fn check(&self, expected: &ClusterSettings) -> Result<(), SettingsMismatch> {
        let mut pairs = self.describe().into_iter().zip(expected.describe());
        match pairs.find(|(ours, theirs)| ours != theirs) {
            Some(((setting, found), (_, expected))) => {
                Err(SettingsMismatch { setting, found, expected })
            }
            None => Ok(()),
        }
    }

    fn describe(&self) -> [(&'static str, String); 5] {
        let ClusterSettings { ring, replicas, versions } = self;
        let members: Vec<String> = ring.members.iter().map(describe_member).collect();
        [
            ("the initial ring's members", members.join(" ")),
            ("the initial ring's strategy", format!("{:?}", ring.strategy)),
            // Equal members can own other partitions, if a ring was derived from another.
            ("the initial ring", format!("epoch {} with hash {}", ring.epoch, wire::hash(ring))),
            ("`Config::replicas`", replicas.to_string()),
            ("`Config::versions`", format!("{versions:?}")),
        ]
    }
}

fn describe_member(Member { node, weight, zone }: &Member) -> String {
    if *weight == 1 && *zone == Zone::default() {
        return node.to_string();
    }
    format!("{node} (weight {weight}, zone {zone})")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        Boot, Change, Config, Duration, Effects, History, Input, LocalTime, NodeId, Ring, Strategy,
    };

    const STRATEGY: Strategy = Strategy::EqualShares { partitions: 8 };

    fn members(count: u16) -> Vec<Member> {
        (1..=count).map(|node| NodeId(node).into()).collect()
    }

    fn founders() -> Ring {
        Ring::new(&members(3), STRATEGY).unwrap()
    }

    fn node(config: Config, ring: Ring) -> Node {
        Node::try_new(Boot { node: NodeId(1), nonce: 7 }, config.into(), ring.into()).unwrap()
    }

    fn check(other: &Node) -> Result<(), SettingsMismatch> {
        other.cluster_settings().check(&node(Config::default(), founders()).cluster_settings())
    }

    #[test]
    fn every_difference_in_the_ring_is_named() {
        let changed = |change: fn(&mut Member)| {
            let mut members = members(3);
            change(&mut members[2]);
            Ring::new(&members, STRATEGY)
        };
        for (ring, found) in [
            (Ring::new(&members(4), STRATEGY), "n1 n2 n3 n4"),
            (changed(|it| it.weight = 2), "n1 n2 n3 (weight 2, zone home)"),
            (changed(|it| it.zone = Zone::new("west").unwrap()), "n1 n2 n3 (weight 1, zone west)"),
            (
                Ring::new(&members(3), Strategy::EqualShares { partitions: 16 }),
                "EqualShares { partitions: 16 }",
            ),
            (Ring::new(&members(2), STRATEGY).unwrap().with_member(NodeId(3).into()), "epoch 1"),
        ] {
            let mismatch = check(&node(Config::default(), ring.unwrap())).unwrap_err();
            assert!(mismatch.found.starts_with(found), "{mismatch}");
        }
    }

    #[test]
    fn n_and_the_versioning_must_agree_but_intervals_need_not() {
        let differs = |config| check(&node(config, founders())).err().map(|it| it.setting);
        assert_eq!(
            differs(Config { replicas: 2, ..Config::default() }),
            Some("`Config::replicas`")
        );
        let versions = Versioning::Newest;
        assert_eq!(differs(Config { versions, ..Config::default() }), Some("`Config::versions`"));
        assert_eq!(differs(Config { deadline: Duration::seconds(2), ..Config::default() }), None);
    }

    #[test]
    fn a_membership_change_does_not_change_them() {
        let mut history = History::default();
        history.announce(LocalTime(1), NodeId(1), Change::Replicas(2));
        (1..=3).for_each(|node| history.see(NodeId(node)));
        let (mut node, kept) = (node(Config::default(), founders()), Some(history.into()));
        node.step(LocalTime(2), Input::Started { kept }, &mut Effects::default());
        assert_eq!(node.latest_membership().ring.replicas(3), 2);
        assert_eq!(check(&node), Ok(()));
    }
}
