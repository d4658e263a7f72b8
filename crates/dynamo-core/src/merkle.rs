//! Merkle trees: a hash tree over the keys of one partition (paper 4.7).
//!
//! ```text
//! root            hash of 16 hashes      the whole partition
//!  |- 3           hash of 16 hashes      the fourth sixteenth of it
//!  |  |- 30       hash of (key, hash)s   at most 16 keys: a leaf
//! ```
//!
//! Each node of the tree covers a part of the partition, and each of its children a sixteenth of
//! that. A node with at most 16 keys is a leaf. The hash of a key covers its versions with their
//! clocks, but no times ([`crate::Versions::fingerprint`], P28). Shape and hashes depend only on
//! the keys and their hashes, so equal contents have equal roots whatever their history (INV-M1).
//! Trees of different shapes can still be compared node by node.
//!
//! Two replicas compare their trees from the root down. Each step needs only what the other one has
//! [below](Tree::below) a path, so only that is sent:
//!
//! ```
//! use dynamo_core::merkle::{Path, Tree};
//! use dynamo_core::ring::{Position, Range};
//! use dynamo_core::{Key, wire};
//!
//! // Equal start and end: the whole ring.
//! let all = Range { start: Position(0), end: Position(0) };
//! let (mut ours, mut theirs) = (Tree::new(all), Tree::new(all));
//! for number in 0..1_000 {
//!     let (key, content) = (Key::new(format!("k{number}"))?, wire::hash("milk"));
//!     ours.set(&key, Some(content));
//!     theirs.set(&key, Some(content));
//! }
//! assert_eq!(ours.root(), theirs.root());
//! theirs.set(&Key::new("k7")?, Some(wire::hash("bread")));
//! theirs.set(&Key::new("k8")?, None);
//!
//! let mut paths = vec![Path::ROOT];
//! let mut keys = Vec::new();
//! while let Some(path) = paths.pop() {
//!     let difference = ours.difference(path, &theirs.below(path));
//!     paths.extend(difference.paths);
//!     keys.extend(difference.keys);
//! }
//! keys.sort();
//! assert_eq!(keys, [Key::new("k7")?, Key::new("k8")?]);
//! # Ok::<(), dynamo_core::id::TooLong>(())
//! ```

use alloc::vec::Vec;
use core::{fmt, mem};

use serde::{Deserialize, Serialize};

use crate::id::Key;
use crate::ring::{Layout, Partition, Position, Range, Ring};
use crate::shared::Shared;
use crate::wire::{self, Hash};

/// The children of a node, and the most keys of a leaf.
pub const FAN_OUT: usize = 16;
/// The deepest level. Its nodes are leaves, however many keys they have.
pub const MAX_DEPTH: u8 = 8;

/// The path from the root to a node: one hexadecimal digit for each level.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Path {
    depth: u8,
    /// The first digit has the highest place. Unused places are 0.
    digits: u32,
}

impl Path {
    /// The path of the root.
    pub const ROOT: Path = Path { depth: 0, digits: 0 };

    /// The path of a child, from 0 to 15.
    pub fn child(self, digit: usize) -> Path {
        let digits = self.digits | (digit as u32) << (28 - 4 * u32::from(self.depth));
        Path { depth: self.depth + 1, digits }
    }

    /// The level of the node.
    pub fn depth(self) -> u8 {
        self.depth
    }

    /// Whether a key with these digits is below this node.
    fn leads_to(self, digits: u32) -> bool {
        let other = u32::MAX.checked_shr(4 * u32::from(self.depth)).unwrap_or(0);
        digits & !other == self.digits & !other
    }
}

impl fmt::Display for Path {
    /// Its digits: `3`, `3a`; empty for the root.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (0..self.depth).try_for_each(|depth| write!(f, "{:x}", digit(self.digits, depth)))
    }
}

fn digit(digits: u32, depth: u8) -> usize {
    (digits >> (28 - 4 * u32::from(depth)) & 0xf) as usize
}

/// What a tree has below a node, as it is sent to a peer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Below {
    /// The hashes of its sixteen children; zero for an empty one.
    Branches(Vec<Hash>),
    /// The keys with the hashes of their versions, if the node is a leaf.
    Keys(Vec<(Key, Hash)>),
}

impl Below {
    /// The number of hashes.
    pub fn len(&self) -> usize {
        match self {
            Below::Branches(hashes) => hashes.len(),
            Below::Keys(keys) => keys.len(),
        }
    }

    /// Whether there is nothing.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

/// The differences between two trees below a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Difference {
    /// Nodes below which something differs.
    pub paths: Vec<Path>,
    /// Keys that only one side has, or that have different versions.
    pub keys: Vec<Key>,
}

/// The tree of one partition. A clone shares all nodes until one of the two changes.
#[derive(Clone, Debug)]
pub struct Tree {
    range: Range,
    layout: Shared<Layout>,
    root: Node,
}

#[derive(Clone, Debug, Default)]
struct Node {
    hash: Hash,
    keys: usize,
    content: Content,
}

#[derive(Clone, Debug)]
enum Content {
    // Invariant: sorted by (digits, key).
    Leaf(Shared<Vec<Entry>>),
    Split(Shared<[Node; FAN_OUT]>),
}

impl Default for Content {
    fn default() -> Self {
        Content::Leaf(Shared::default())
    }
}

#[derive(Clone, Debug)]
struct Entry {
    /// All digits of the key's path.
    digits: u32,
    key: Key,
    hash: Hash,
}

impl Tree {
    /// An empty tree in which every key is at its hash.
    pub fn new(range: Range) -> Self {
        Tree { range, layout: Shared::default(), root: Node::default() }
    }

    /// An empty tree for a partition, with the key positions of its ring.
    pub fn for_partition(ring: &Ring, partition: Partition) -> Self {
        Tree { range: ring.range(partition), layout: ring.layout().clone(), root: Node::default() }
    }

    /// The hash of all keys; zero if there are none.
    pub fn root(&self) -> Hash {
        self.root.hash
    }

    /// The number of keys.
    pub fn len(&self) -> usize {
        self.root.keys
    }

    /// Whether there are no keys.
    pub fn is_empty(&self) -> bool {
        self.root.keys == 0
    }

    /// Sets or removes the hash of a key's versions and returns the old one. This updates only the
    /// nodes on the key's path.
    pub fn set(&mut self, key: &Key, hash: Option<Hash>) -> Option<Hash> {
        self.set_at(self.layout.position(key), key, hash)
    }

    /// Sets or removes the hash of a key whose position is known, and returns the old hash.
    pub(crate) fn set_at(&mut self, at: Position, key: &Key, hash: Option<Hash>) -> Option<Hash> {
        self.root.set(0, self.digits(at), key, hash)
    }

    /// The hash of a key's versions.
    pub fn get(&self, key: &Key) -> Option<Hash> {
        let digits = self.digits(self.layout.position(key));
        let (mut node, mut depth) = (&self.root, 0);
        loop {
            match &node.content {
                Content::Leaf(entries) => {
                    return place(entries, digits, key).ok().map(|at| entries[at].hash);
                }
                Content::Split(children) => node = &children[digit(digits, depth)],
            }
            depth += 1;
        }
    }

    /// What is below a node.
    pub fn below(&self, path: Path) -> Below {
        match self.part(path) {
            Part::Split(children) => Below::Branches(children.iter().map(|it| it.hash).collect()),
            Part::Entries(entries) => {
                Below::Keys(entries.iter().map(|it| (it.key.clone(), it.hash)).collect())
            }
        }
    }

    /// Compares a node with what a peer has below the same node. Keys of the peer that do not
    /// belong there are ignored (P29).
    pub fn difference(&self, path: Path, theirs: &Below) -> Difference {
        let mut found = Difference::default();
        match theirs {
            Below::Branches(hashes) if path.depth < MAX_DEPTH => {
                for (digit, theirs) in hashes.iter().enumerate().take(FAN_OUT) {
                    let child = path.child(digit);
                    if self.hash_at(child) != *theirs {
                        found.paths.push(child);
                    }
                }
            }
            Below::Branches(_) => {}
            Below::Keys(keys) => {
                let here = |key: &Key| {
                    let at = self.layout.position(key);
                    self.range.contains(at) && path.leads_to(self.digits(at))
                };
                for (key, hash) in keys.iter().filter(|(key, _)| here(key)) {
                    if self.get(key) != Some(*hash) {
                        found.keys.push(key.clone());
                    }
                }
                self.each(path, &mut |entry| {
                    if !keys.iter().any(|(key, _)| *key == entry.key) {
                        found.keys.push(entry.key.clone());
                    }
                });
            }
        }
        found
    }

    /// The digits of a position's path: its distance from the start of the partition, scaled so
    /// that the partition uses at least half of the first digit's values.
    fn digits(&self, at: Position) -> u32 {
        let offset = |it: Position| it.0.wrapping_sub(self.range.start.0).wrapping_sub(1);
        let shift = offset(self.range.end).leading_zeros();
        (offset(at).checked_shl(shift).unwrap_or(0) >> 96) as u32
    }

    fn part(&self, path: Path) -> Part<'_> {
        let mut node = &self.root;
        for depth in 0..path.depth.min(MAX_DEPTH) {
            match &node.content {
                Content::Split(children) => node = &children[digit(path.digits, depth)],
                Content::Leaf(entries) => {
                    let from = entries.partition_point(|it| it.digits < path.digits);
                    let here = entries[from..].iter().take_while(|it| path.leads_to(it.digits));
                    return Part::Entries(&entries[from..from + here.count()]);
                }
            }
        }
        match &node.content {
            Content::Split(children) => Part::Split(children),
            Content::Leaf(entries) => Part::Entries(entries),
        }
    }

    /// The hash of a node.
    pub fn hash_at(&self, path: Path) -> Hash {
        match self.part(path) {
            Part::Split(children) => hash_of_children(children),
            Part::Entries(entries) => hash_of_entries(entries),
        }
    }

    fn each<'a>(&'a self, path: Path, look: &mut dyn FnMut(&'a Entry)) {
        match self.part(path) {
            Part::Split(children) => children.iter().for_each(|child| child.each(look)),
            Part::Entries(entries) => entries.iter().for_each(look),
        }
    }
}

/// A node of the tree, or a part of a leaf's keys if the path leads below it.
enum Part<'a> {
    Split(&'a [Node; FAN_OUT]),
    Entries(&'a [Entry]),
}

fn place(entries: &[Entry], digits: u32, key: &Key) -> Result<usize, usize> {
    entries.binary_search_by(|it| (it.digits, &it.key).cmp(&(digits, key)))
}

fn hash_of_entries(entries: &[Entry]) -> Hash {
    if entries.is_empty() {
        return Hash::default();
    }
    wire::hash_of_all(entries.iter().map(|it| (&it.key, it.hash)))
}

fn hash_of_children(children: &[Node; FAN_OUT]) -> Hash {
    wire::hash_of_all(children.iter().map(|it| it.hash))
}

impl Node {
    fn set(&mut self, depth: u8, digits: u32, key: &Key, hash: Option<Hash>) -> Option<Hash> {
        let before = match &mut self.content {
            Content::Leaf(entries) => {
                let entries = Shared::make_mut(entries);
                match (place(entries, digits, key), hash) {
                    (Ok(at), Some(hash)) => Some(mem::replace(&mut entries[at].hash, hash)),
                    (Ok(at), None) => Some(entries.remove(at).hash),
                    (Err(at), Some(hash)) => {
                        entries.insert(at, Entry { digits, key: key.clone(), hash });
                        None
                    }
                    (Err(_), None) => return None,
                }
            }
            Content::Split(children) => {
                let child = &mut Shared::make_mut(children)[digit(digits, depth)];
                child.set(depth + 1, digits, key, hash)
            }
        };
        self.keys += usize::from(hash.is_some());
        self.keys -= usize::from(before.is_some());
        self.reshape(depth);
        before
    }

    /// Splits a leaf that is too large, merges children that are few enough, and updates the hash.
    fn reshape(&mut self, depth: u8) {
        let divides = self.keys > FAN_OUT && depth < MAX_DEPTH;
        match &self.content {
            Content::Leaf(entries) if divides => {
                let mut children: [Node; FAN_OUT] = Default::default();
                for entry in entries.iter() {
                    let child = &mut children[digit(entry.digits, depth)];
                    child.set(depth + 1, entry.digits, &entry.key, Some(entry.hash));
                }
                self.content = Content::Split(Shared::new(children));
            }
            Content::Split(_) if !divides => {
                let mut entries = Vec::with_capacity(self.keys);
                self.each(&mut |entry| entries.push(entry.clone()));
                self.content = Content::Leaf(Shared::new(entries));
            }
            _ => {}
        }
        self.hash = match &self.content {
            Content::Leaf(entries) => hash_of_entries(entries),
            Content::Split(children) => hash_of_children(children),
        };
    }

    fn each<'a>(&'a self, look: &mut dyn FnMut(&'a Entry)) {
        match &self.content {
            Content::Leaf(entries) => entries.iter().for_each(look),
            Content::Split(children) => children.iter().for_each(|child| child.each(look)),
        }
    }
}

#[cfg(test)]
mod tests;
