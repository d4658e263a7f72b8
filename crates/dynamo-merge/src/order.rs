//! Puts the entries of several lists in one order.

use std::collections::BTreeMap;

use itertools::Itertools;

use crate::json::Matched;

/// For each item, whether two lists disagree on its place among the items that both have.
pub(crate) fn moved(all: &[Matched<'_>], orders: &[Vec<usize>]) -> Vec<bool> {
    let mut moved = vec![false; all.len()];
    let shared = |one: usize, other: usize| {
        orders[one].iter().filter(move |it| all[**it].1[other].is_some())
    };
    for one in 0..orders.len() {
        for other in 0..one {
            for (mine, theirs) in shared(one, other).zip(shared(other, one)) {
                moved[*mine] |= mine != theirs;
            }
        }
    }
    moved
}

/// The entries of the first column, with those of the others inserted before their successors.
pub(crate) fn arranged(orders: &[Vec<usize>], columns: &[usize]) -> Vec<usize> {
    // A circular list that is linked backwards, so that an insertion needs no search.
    let end = count_entries(orders);
    let mut previous = vec![None; end + 1];
    previous[end] = Some(end);
    for column in columns {
        let mut next = end;
        for &entry in orders[*column].iter().rev() {
            if previous[entry].is_none() {
                previous[entry] = previous[next].replace(entry);
            }
            next = entry;
        }
    }
    let backwards = std::iter::successors(previous[end], |entry| previous[*entry]);
    let mut all = backwards.take_while(|entry| *entry != end).collect_vec();
    all.reverse();
    all
}

/// Entries are numbered from zero.
fn count_entries(orders: &[Vec<usize>]) -> usize {
    orders.iter().flatten().max().map_or(0, |last| last + 1)
}

/// Like [`arranged`], but an entry that has one of the `places` stands with the entry it replaced.
pub(crate) fn arranged_in_places(
    orders: &[Vec<usize>],
    columns: &[usize],
    places: &BTreeMap<usize, usize>,
) -> Vec<usize> {
    let all = arranged(orders, columns);
    if places.is_empty() {
        return all;
    }
    let place = |entry: &usize| *places.get(entry).unwrap_or(entry);
    let by_place: Vec<Vec<usize>> =
        orders.iter().map(|it| it.iter().map(place).collect()).collect();
    let ranks: BTreeMap<usize, usize> = arranged(&by_place, columns).into_iter().zip(0..).collect();
    all.into_iter().sorted_by_cached_key(|entry| ranks[&place(entry)]).collect()
}

/// The entries in the order of their indices, if the columns are equally long and every entry has
/// the same index in all of them. This needs no ancestor to keep two replaced items from swapping.
pub(crate) fn arranged_by_index(orders: &[Vec<usize>], columns: &[usize]) -> Option<Vec<usize>> {
    let lists = || columns.iter().map(|it| &orders[*it]).filter(|it| !it.is_empty());
    let mut indices = vec![None; count_entries(orders)];
    for (at, entry) in lists().flat_map(|list| list.iter().enumerate()) {
        indices[*entry].get_or_insert(at);
    }
    let index = |entry: &usize| indices[*entry];
    let length = lists().next().map(Vec::len);
    let is_in_place = lists().all(|list| {
        Some(list.len()) == length && list.iter().enumerate().all(|(at, it)| index(it) == Some(at))
    });
    is_in_place.then(|| arranged(orders, columns).into_iter().sorted_by_cached_key(index).collect())
}
