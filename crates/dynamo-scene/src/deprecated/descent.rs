//! The path through the Merkle trees of two nodes from their roots to one key (4.7).

use alloc::vec::Vec;

use dynamo_core::collections::Map;
use dynamo_core::merkle::{Below, FAN_OUT, Path, Tree};
use dynamo_core::{Hash, Key, NodeId};
use dynamo_sim::View;
use dynamo_sim::view::{DiffBelow, TreeDiff};

/// The same path in two trees. Every pair has one hash for each tree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Descent {
    /// The root hashes.
    pub roots: [Hash; 2],
    /// The levels below the root.
    pub levels: Vec<Level>,
    /// The keys of the leaf. A tree that lacks a key has no hash for it.
    pub keys: Vec<(Key, [Option<Hash>; 2])>,
}

/// The children of a tree node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Level {
    /// Their hashes; zero for an empty subtree.
    pub children: Vec<[Hash; 2]>,
    /// The child through which the path continues.
    pub followed: usize,
}

impl Descent {
    /// The path to a key, or to the first leaf of its range if neither node stores it.
    pub fn to(view: &View, nodes: [NodeId; 2], key: &Key) -> Descent {
        let partition = view.ring.partition_of(view.ring.position(key));
        let empty = || Tree::new(view.ring.range(partition));
        let trees = nodes.map(|node| view.trees_of(node).remove(&partition).unwrap_or_else(empty));
        let hashes = |path| trees.each_ref().map(|tree| tree.hash_at(path));
        let (mut path, mut levels) = (Path::ROOT, Vec::new());
        loop {
            if let [Below::Keys(left), Below::Keys(right)] =
                trees.each_ref().map(|it| it.below(path))
            {
                let mut keys: Map<Key, [Option<Hash>; 2]> = Map::new();
                for (key, _) in left.into_iter().chain(right) {
                    keys.insert(key.clone(), trees.each_ref().map(|tree| tree.get(&key)));
                }
                return Descent {
                    roots: hashes(Path::ROOT),
                    levels,
                    keys: keys.into_iter().collect(),
                };
            }
            let children: Vec<_> = (0..FAN_OUT).map(|digit| hashes(path.child(digit))).collect();
            let has_key =
                |digit: &usize| trees.iter().any(|it| contains(it, path.child(*digit), key));
            let first = || children.iter().position(|it| *it != [Hash::default(); 2]);
            let followed = (0..FAN_OUT).find(has_key).or_else(first).unwrap_or(0);
            levels.push(Level { children, followed });
            path = path.child(followed);
        }
    }
}

fn contains(tree: &Tree, path: Path, key: &Key) -> bool {
    match tree.below(path) {
        Below::Keys(keys) => keys.iter().any(|(other, _)| other == key),
        Below::Branches(_) => (0..FAN_OUT).any(|digit| contains(tree, path.child(digit), key)),
    }
}

/// The keys that a tree comparison finds to differ.
pub fn differing_keys(diff: &TreeDiff) -> Vec<Key> {
    match &diff.below {
        DiffBelow::Equal => Vec::new(),
        DiffBelow::Children(children) => children.iter().flat_map(differing_keys).collect(),
        DiffBelow::Keys(keys) => {
            keys.iter().filter(|(_, [left, right])| left != right).map(|it| it.0.clone()).collect()
        }
    }
}
