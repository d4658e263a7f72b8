//! The Merkle trees of a node, computed from its disk (4.7). The check *merkle* compares them with what
//! nodes say of their trees.

use dynamo_core::collections::Map;

use dynamo_core::merkle::Tree;
use dynamo_core::ring::Partition;
use dynamo_core::{NodeId, Store};

use super::View;

impl View {
    /// A tree for each range in which a node holds something.
    pub fn trees_of(&self, node: NodeId) -> Map<Partition, Tree> {
        let mut trees: Map<Partition, Tree> = Map::new();
        for (slot, versions) in self.nodes.get(&node).into_iter().flat_map(|it| it.disk.iter()) {
            if slot.store == Store::Main {
                let partition = self.ring.partition_of(self.ring.position(&slot.key));
                let empty = || Tree::for_partition(&self.ring, partition);
                let tree = trees.entry(partition).or_insert_with(empty);
                tree.set(&slot.key, Some(versions.fingerprint()));
            }
        }
        trees
    }
}
