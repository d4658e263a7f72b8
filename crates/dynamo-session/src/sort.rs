//! A stable sort that is compiled once. Each instance of the standard one adds kilobytes to the
//! download.

use std::cmp::Ordering;

/// Sorting for iterators.
pub trait InOrder: Iterator + Sized {
    /// The items in the order of their keys. Equal ones keep their order.
    fn in_order<K: Ord>(self, key: impl Fn(&Self::Item) -> K) -> std::vec::IntoIter<Self::Item> {
        let (keys, mut items): (Vec<_>, Vec<_>) = self.map(|item| (key(&item), Some(item))).unzip();
        let order = sorted_indices(keys.len(), &|a, b| keys[a].cmp(&keys[b]));
        order.into_iter().filter_map(|index| items[index].take()).collect::<Vec<_>>().into_iter()
    }
}

impl<I: Iterator> InOrder for I {}

#[inline(never)]
fn sorted_indices(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indices: Vec<usize> = (0..count).collect();
    indices.sort_by(|a, b| compare(*a, *b));
    indices
}

#[cfg(test)]
mod tests {
    use super::InOrder;

    #[test]
    fn equal_keys_keep_their_order() {
        let words = ["ccc", "b", "dd", "a"].into_iter().in_order(|word| word.len());
        assert_eq!(words.collect::<Vec<_>>(), ["b", "a", "dd", "ccc"]);
    }
}
