//! Matches the entries of several lists, and puts them in one order.

use dynamo_core::collections::Map;
use dynamo_scene::json::Entry;

use crate::kit::sort::InOrder;

/// An entry, and its value in each column.
pub type Matched<'a> = (&'a Entry<'a>, Vec<Option<&'a str>>);

/// The distinct entries of all lists, and their order in each. A repeated item counts each time.
pub fn matched<'a>(
    lists: &'a [Vec<Entry<'a>>],
    columns: &[usize],
) -> (Vec<Matched<'a>>, Vec<Vec<usize>>) {
    let (mut all, mut orders) = (Vec::<Matched<'a>>::new(), vec![Vec::new(); lists.len()]);
    let mut by_name: Map<&str, Vec<usize>> = Map::new();
    for &column in columns {
        for entry in &lists[column] {
            let same = by_name.entry(&entry.name).or_default();
            let repeats = same.partition_point(|it| all[*it].1[column].is_some());
            if repeats == same.len() {
                same.push(all.len());
                all.push((entry, vec![None; lists.len()]));
            }
            all[same[repeats]].1[column] = Some(entry.value);
            orders[column].push(same[repeats]);
        }
    }
    (all, orders)
}

/// For each item, whether two lists disagree on its place among the items that both have.
pub fn moved(all: &[Matched<'_>], orders: &[Vec<usize>]) -> Vec<bool> {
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
pub fn arranged(orders: &[Vec<usize>], columns: &[usize]) -> Vec<usize> {
    let mut all = Vec::new();
    for column in columns {
        let mut next = all.len();
        for entry in orders[*column].iter().rev() {
            match all.iter().position(|it| it == entry) {
                Some(at) => next = at,
                None => all.insert(next, *entry),
            }
        }
    }
    all
}

/// Like [`arranged`], but if the columns are equally long and every entry has the same index in all
/// of them, entries stay in the order of those indices. Two replaced items then cannot swap.
pub fn arranged_in_place(orders: &[Vec<usize>], columns: &[usize]) -> Vec<usize> {
    let all = arranged(orders, columns);
    let lists = || columns.iter().map(|it| &orders[*it]).filter(|it| !it.is_empty());
    let index = |entry: &usize| lists().find_map(|list| list.iter().position(|it| it == entry));
    let length = lists().next().map(Vec::len);
    let is_in_place = lists().all(|list| {
        Some(list.len()) == length && list.iter().enumerate().all(|(at, it)| index(it) == Some(at))
    });
    if is_in_place { all.into_iter().in_order(index).collect() } else { all }
}
