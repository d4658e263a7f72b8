//! Which items of a list took the place of which. An item is an index, and an order lists the items
//! of one column.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools;

/// The columns of two siblings and of a latest common ancestor.
#[derive(Clone, Copy)]
pub(crate) struct Fork {
    pub sides: [usize; 2],
    pub base: usize,
}

/// Items that a sibling added exactly where it removed others.
struct Replacement {
    old: Vec<usize>,
    new: Vec<usize>,
}

/// Consecutive items that another version lacks, between two that it has.
struct Gap {
    previous: Option<usize>,
    items: Vec<usize>,
    next: Option<usize>,
}

/// For each replacement, the item whose place it takes. `orders` begins with the `sources`, from
/// which a result is made.
pub(crate) fn places(
    orders: &[Vec<usize>],
    sources: usize,
    forks: &[Fork],
) -> BTreeMap<usize, usize> {
    let mut places = BTreeMap::new();
    for (column, order) in orders[..sources].iter().enumerate() {
        // Earlier versions are listed newest first.
        let base = forks.iter().filter(|it| it.sides.contains(&column)).map(|it| it.base).min();
        let mut own = BTreeMap::new();
        for Replacement { old, new } in base.map_or(Vec::new(), |it| between(&orders[it], order)) {
            for (at, item) in new.into_iter().enumerate() {
                own.insert(item, old[at.min(old.len() - 1)]);
            }
        }
        for item in order {
            // An item that has different places in two columns keeps its own neighbours instead.
            let place = own.get(item).copied();
            let agreed = places.entry(*item).or_insert(place);
            if *agreed != place {
                *agreed = None;
            }
        }
    }
    places.into_iter().filter_map(|(item, place)| Some((item, place?))).collect()
}

/// The items that Three-way cannot place: several for one place, or one for several places.
pub(crate) fn contested(orders: &[Vec<usize>], forks: &[Fork]) -> BTreeSet<usize> {
    let mut contested = BTreeSet::new();
    // Each sibling is in a fork with every other one, so its replacements are found only once.
    for forks in forks.chunk_by(|one, other| one.base == other.base) {
        let base = &orders[forks[0].base];
        let replacements: Vec<_> = orders.iter().map(|order| between(base, order)).collect();
        for Fork { sides: [left, right], .. } in forks {
            for (one, other) in replacements[*left].iter().cartesian_product(&replacements[*right])
            {
                if !one.old.iter().any(|item| other.old.contains(item)) {
                    contested.extend(one.new.iter().filter(|item| other.new.contains(item)));
                    continue;
                }
                // If one side has all that the other wrote, they agree.
                let only_left = missing_from(&orders[*right], &one.new);
                let only_right = missing_from(&orders[*left], &other.new);
                if !only_left.is_empty() && !only_right.is_empty() {
                    contested.extend(only_left.into_iter().chain(only_right));
                }
            }
        }
    }
    contested
}

fn missing_from(order: &[usize], items: &[usize]) -> Vec<usize> {
    items.iter().copied().filter(|item| !order.contains(item)).collect()
}

/// The replacements that lead from an ancestor to a sibling.
fn between(base: &[usize], side: &[usize]) -> Vec<Replacement> {
    let mut removals = gaps(base, side);
    let mut replacements = Vec::new();
    for added in gaps(side, base) {
        // One neighbour is enough, because the sibling may have moved the other.
        let found = removals.iter().position(|it| it.previous == added.previous);
        let found = found.or_else(|| removals.iter().position(|it| it.next == added.next));
        let Some(at) = found else { continue };
        let old = removals.remove(at).items;
        if old.len() == added.items.len() {
            let pairs = old.into_iter().zip(added.items);
            replacements
                .extend(pairs.map(|(old, new)| Replacement { old: vec![old], new: vec![new] }));
        } else {
            replacements.push(Replacement { old, new: added.items });
        }
    }
    replacements
}

/// The runs of items in `order` that `other` lacks.
fn gaps(order: &[usize], other: &[usize]) -> Vec<Gap> {
    let mut is_shared = vec![false; order.iter().chain(other).max().map_or(0, |last| last + 1)];
    for item in other {
        is_shared[*item] = true;
    }
    let mut gaps = Vec::new();
    let mut start = 0;
    for run in order.split(|item| is_shared[*item]) {
        if !run.is_empty() {
            let previous = order[..start].last().copied();
            let next = order.get(start + run.len()).copied();
            gaps.push(Gap { previous, items: run.into(), next });
        }
        start += run.len() + 1;
    }
    gaps
}
