//! The Merkle trees of two nodes compared, down to the keys that differ (4.7).

use dynamo_core::collections::Map;
use dynamo_core::merkle::{Below, FAN_OUT, Path, Tree};
use dynamo_core::ring::Partition;
use dynamo_core::wire::Hash;
use dynamo_core::{Key, NodeId, Store, wire};

use super::View;

/// One range that two nodes both replicate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RangeDiff {
    /// The range.
    pub partition: Partition,
    /// The keys that each holds there.
    pub keys: [usize; 2],
    /// The bytes of what each holds there.
    pub bytes: [usize; 2],
    /// The roots and what differs below them.
    pub root: TreeDiff,
}

/// A node of one Merkle tree, compared with the node at the same path in another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeDiff {
    /// The path to it.
    pub path: Path,
    /// Its hash in each tree.
    pub hashes: [Hash; 2],
    /// What is below it.
    pub below: DiffBelow,
}

/// What is below the same node of two trees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiffBelow {
    /// The hashes are equal, so nothing below is compared.
    Equal,
    /// Sixteen children.
    Children(Vec<TreeDiff>),
    /// The keys of a leaf, each with its hash in both trees.
    Keys(Vec<(Key, [Option<Hash>; 2])>),
}

impl TreeDiff {
    fn of(trees: [&Tree; 2], path: Path) -> TreeDiff {
        let hashes = trees.map(|tree| tree.hash_at(path));
        let below = match trees.map(|tree| tree.below(path)) {
            _ if hashes[0] == hashes[1] => DiffBelow::Equal,
            [Below::Keys(one), Below::Keys(other)] => {
                let mut keys: Map<Key, [Option<Hash>; 2]> = Map::new();
                for (side, held) in [one, other].into_iter().enumerate() {
                    for (key, hash) in held {
                        keys.entry(key).or_default()[side] = Some(hash);
                    }
                }
                DiffBelow::Keys(keys.into_iter().collect())
            }
            _ => {
                let child = |digit| TreeDiff::of(trees, path.child(digit));
                DiffBelow::Children((0..FAN_OUT).map(child).collect())
            }
        };
        TreeDiff { path, hashes, below }
    }
}

impl View {
    /// The ranges that two nodes both replicate, unless both hold nothing there.
    pub fn compare_trees(&self, nodes: [NodeId; 2]) -> Vec<RangeDiff> {
        let trees = nodes.map(|node| self.trees_of(node));
        let mut primaries = self.ring.primaries(self.founding.n());
        let mut ranges = Vec::new();
        for (partition, _) in self.ring.partitions() {
            let found = [trees[0].get(&partition), trees[1].get(&partition)];
            let replicas = primaries.of(partition);
            let keep = nodes.iter().all(|node| replicas.contains(node));
            if !keep || found.iter().all(Option::is_none) {
                continue;
            }
            let empty = Tree::for_partition(&self.ring, partition);
            let found = found.map(|tree| tree.unwrap_or(&empty));
            ranges.push(RangeDiff {
                partition,
                keys: found.map(Tree::len),
                bytes: nodes.map(|node| self.bytes_in(node, partition)),
                root: TreeDiff::of(found, Path::ROOT),
            });
        }
        ranges
    }

    /// The bytes that it takes to send all that a node holds in a range.
    fn bytes_in(&self, node: NodeId, partition: Partition) -> usize {
        let disk = self.nodes.get(&node).into_iter().flat_map(|node| node.disk.iter());
        let held = disk.filter(|(slot, _)| {
            slot.store == Store::Main
                && self.ring.partition_of(self.ring.position(&slot.key)) == partition
        });
        held.map(|(slot, versions)| wire::bytes(&(&slot.key, versions)).len()).sum()
    }
}

#[cfg(test)]
mod tests {

    use dynamo_core::ring::Position;

    use super::*;
    use crate::history::Run;
    use crate::time::{Moment, Time};

    /// Twenty-two keys in one range; the last write, of `k7`, does not reach n2.
    fn damaged() -> Run {
        let mut script = String::from(
            "dynamo 1\nsetup nodes=2 n=2 r=1 w=1 seed=7 partitions=2 latency=constant-3ms \
             exchange-every=4s\n",
        );
        for number in 1..=40 {
            script.push_str(&format!("at {number}00ms c1.{number} put k{number} \"1\" via n1\n"));
        }
        script.push_str("at 5s lose write c1.41 n1 n2\nat 5s c1.41 put k7 \"2\" via n1\n");
        script.push_str("until 20s\n");
        Run::new(script.parse().expect("a script"))
    }

    fn differing(diff: &TreeDiff, found: &mut Vec<String>) {
        match &diff.below {
            DiffBelow::Equal => {}
            DiffBelow::Children(children) => {
                children.iter().for_each(|child| differing(child, found))
            }
            DiffBelow::Keys(keys) => {
                let keys = keys.iter().filter(|(_, [one, other])| one != other);
                found.extend(keys.map(|(key, _)| format!("{} {key}", diff.path)));
            }
        }
    }

    #[test]
    fn only_the_path_to_the_key_that_differs_is_compared_until_the_key_is_repaired() {
        let run = damaged();
        let at = |millis: u64| {
            let view = run.view_at(Moment::at(Time(millis * 1_000)));
            let mut found = Vec::new();
            let ranges = view.compare_trees([NodeId(1), NodeId(2)]);
            assert_eq!(ranges.iter().map(|it| it.keys[0]).sum::<usize>(), 40);
            ranges.iter().for_each(|range| differing(&range.root, &mut found));
            (ranges, found)
        };
        let (ranges, found) = at(5_020);
        let [only] = found.as_slice() else { panic!("{found:?}") };
        assert!(only.ends_with(" k7") && only.len() > " k7".len(), "a digit leads to it: {only}");
        let open =
            ranges.iter().find(|it| it.root.below != DiffBelow::Equal).expect("one range differs");
        let DiffBelow::Children(children) = &open.root.below else { panic!("it is divided") };
        assert_eq!(children.iter().filter(|child| child.below != DiffBelow::Equal).count(), 1);
        assert!(open.bytes[0] > 20 * open.keys[0].min(20), "{:?}", open.bytes);
        assert_eq!(at(19_000).1, Vec::<String>::new());
        assert_eq!(Path::ROOT.to_string(), "");
    }

    #[test]
    fn a_leaf_beside_a_node_that_is_divided_is_compared_part_by_part() {
        let range = dynamo_core::ring::Range { start: Position(0), end: Position(0) };
        let key = |number: u32| Key::new(format!("k{number}")).expect("short");
        let tree = |count| {
            let mut tree = Tree::new(range);
            for number in 0..count {
                tree.set(&key(number), Some(Hash(1)));
            }
            tree
        };
        let (large, small) = (tree(30), tree(10));
        let mut found = Vec::new();
        differing(&TreeDiff::of([&large, &small], Path::ROOT), &mut found);
        assert_eq!(found.len(), 20);
    }
}
