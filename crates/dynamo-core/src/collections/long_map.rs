//! An ordered map that can grow past 100,000 entries: requests on a slow network, or a disk's keys.

use alloc::vec::Vec;

/// The most entries that a change moves.
const CHUNK: usize = 128;

/// Sorted chunks, of which only a sole one can be empty. It adds less code than a search tree.
#[derive(Clone, Debug)]
pub struct LongMap<K, V>(Vec<Vec<(K, V)>>);

impl<K, V> Default for LongMap<K, V> {
    fn default() -> Self {
        LongMap(Vec::new())
    }
}

impl<K: Ord, V> LongMap<K, V> {
    /// The chunk of a key, and where it is or belongs there.
    fn find(&self, key: &K) -> (usize, Result<usize, usize>) {
        let Some((_, later)) = self.0.split_first() else { return (0, Err(0)) };
        let chunk = later.partition_point(|it| it[0].0 <= *key);
        (chunk, self.0[chunk].binary_search_by(|it| it.0.cmp(key)))
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        let (chunk, index) = self.find(key);
        index.ok().map(|index| &self.0[chunk][index].1)
    }

    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let (chunk, index) = self.find(key);
        index.ok().map(|index| &mut self.0[chunk][index].1)
    }

    pub fn insert(&mut self, key: K, value: V) {
        if self.0.is_empty() {
            self.0.push(Vec::new());
        }
        let (chunk, index) = self.find(&key);
        let entries = &mut self.0[chunk];
        match index {
            Ok(index) => entries[index].1 = value,
            Err(index) => entries.insert(index, (key, value)),
        }
        if entries.len() == CHUNK {
            let upper = entries.split_off(CHUNK / 2);
            self.0.insert(chunk + 1, upper);
        }
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        let (chunk, Ok(index)) = self.find(key) else { return None };
        let (_, value) = self.0[chunk].remove(index);
        if self.0[chunk].is_empty() && self.0.len() > 1 {
            self.0.remove(chunk);
        }
        Some(value)
    }

    pub fn clear(&mut self) {
        self.0.clear();
    }

    pub fn is_empty(&self) -> bool {
        self.0.first().is_none_or(Vec::is_empty)
    }

    /// The values, in the order of their keys.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.0.iter().flatten().map(|(_, value)| value)
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::BTreeMap;

    use super::*;

    #[test]
    fn it_agrees_with_a_search_tree_while_it_grows_and_shrinks() {
        let (mut map, mut tree) = (LongMap::default(), BTreeMap::new());
        // 1,009 is prime, so each stride visits every key once.
        for (stride, adds) in
            [(1, false), (1, true), (7, true), (331, false), (1_008, true), (1, false)]
        {
            for key in (0..1_009).map(|it| it * stride % 1_009) {
                assert_eq!(map.get_mut(&key), tree.get_mut(&key));
                if adds {
                    map.insert(key, (key, stride));
                    tree.insert(key, (key, stride));
                } else {
                    assert_eq!(map.remove(&key), tree.remove(&key));
                }
                assert_eq!((map.get(&key), map.is_empty()), (tree.get(&key), tree.is_empty()));
                assert!(map.values().eq(tree.values()));
                assert!(map.0.iter().all(|it| it.len() < CHUNK));
            }
        }
    }
}
