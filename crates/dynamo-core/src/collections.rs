//! Small ordered maps and sets: sorted vectors.
//!
//! Nearly all maps here hold a handful of entries. A sorted vector is then as fast as a search
//! tree, and is cloned with one allocation. Large collections, such as a disk, use a search tree.

use alloc::vec::Vec;

use serde::{Deserialize, Deserializer, Serialize};

/// An ordered map.
pub type Map<K, V> = litemap::LiteMap<K, V>;

/// Reads a map from untrusted bytes. It reserves no memory for an announced length. Only for
/// formats in which a map looks like a list of pairs.
pub(crate) fn read_map<'de, D, K, V>(reader: D) -> Result<Map<K, V>, D::Error>
where
    D: Deserializer<'de>,
    K: Ord + Deserialize<'de>,
    V: Deserialize<'de>,
{
    Ok(Vec::<(K, V)>::deserialize(reader)?.into_iter().collect())
}

/// An ordered set.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(bound(deserialize = "T: Ord + Deserialize<'de>"), from = "Vec<T>")]
#[serde(into = "Vec<T>", bound(serialize = "T: Clone + Serialize"))]
pub struct Set<T>(Map<T, ()>);

impl<T> Default for Set<T> {
    fn default() -> Self {
        Set(Map::new())
    }
}

impl<T> Set<T> {
    /// An empty set.
    pub const fn new() -> Self {
        Set(Map::new())
    }

    /// The number of items.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Removes all items.
    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// Whether the set is empty.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// All items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        self.0.iter().map(|(item, ())| item)
    }
}

impl<T: Ord> Set<T> {
    /// Whether the set has this item.
    pub fn contains(&self, item: &T) -> bool {
        self.0.contains_key(item)
    }

    /// Adds an item; false if the set had it.
    pub fn insert(&mut self, item: T) -> bool {
        // Items often come in order.
        self.0.try_append(item, ()).is_none_or(|(item, ())| self.0.insert(item, ()).is_none())
    }

    /// Removes an item; false if the set did not have it.
    pub fn remove(&mut self, item: &T) -> bool {
        self.0.remove(item).is_some()
    }

    /// Keeps only the items for which `keep` is true.
    pub fn retain(&mut self, mut keep: impl FnMut(&T) -> bool) {
        self.0.retain(|item, ()| keep(item));
    }

    /// The items that `other` does not have, in order.
    pub fn difference<'a>(&'a self, other: &'a Set<T>) -> impl Iterator<Item = &'a T> {
        let mut others = other.iter().peekable();
        self.iter().filter(move |item| {
            while others.next_if(|it| it < item).is_some() {}
            others.peek() != Some(item)
        })
    }
}

impl<T: Ord> FromIterator<T> for Set<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut set = Set::new();
        set.extend(items);
        set
    }
}

impl<T: Ord> Extend<T> for Set<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        for item in items {
            self.insert(item);
        }
    }
}

impl<T: Ord, const N: usize> From<[T; N]> for Set<T> {
    fn from(items: [T; N]) -> Self {
        items.into_iter().collect()
    }
}

impl<T: Ord> From<Vec<T>> for Set<T> {
    fn from(items: Vec<T>) -> Self {
        items.into_iter().collect()
    }
}

impl<T> From<Set<T>> for Vec<T> {
    fn from(set: Set<T>) -> Self {
        set.0.into_tuple_vec().into_iter().map(|(item, ())| item).collect()
    }
}

impl<T> IntoIterator for Set<T> {
    type Item = T;
    type IntoIter = alloc::vec::IntoIter<T>;

    fn into_iter(self) -> Self::IntoIter {
        Vec::from(self).into_iter()
    }
}

impl<'a, T> IntoIterator for &'a Set<T> {
    type Item = &'a T;
    type IntoIter = alloc::vec::IntoIter<&'a T>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter().collect::<Vec<_>>().into_iter()
    }
}
