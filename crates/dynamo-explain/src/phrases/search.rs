//! The headline and the legend of a search through two Merkle trees (4.7).

use dynamo_analysis::inspect::exchange::Exchange;
use dynamo_analysis::inspect::search::{Reconciliation, Search, is_past};
use dynamo_analysis::letters::Letters;
use dynamo_analysis::replicas::duplicates::dots_of;
use dynamo_core::Versions;
use dynamo_core::fact::ExchangeEnd;
use dynamo_sim::{View, english};

use super::{Names, key_words, listed};

/// Which keys the tree covers, and how to read it.
pub fn legend(search: &Search, view: &View) -> String {
    if search.shared == 0 {
        return "Each replica keeps a tree of hashes over its keys. These are empty.".into();
    }
    let [from, to] = search.bounds.map(|node| view.name(node));
    let keys = english::counted(search.keys(), "key");
    format!(
        "This tree covers {keys}: the ring’s range from {from} to {to}. Each hash summarises all keys below it."
    )
}

/// The result after this many records.
pub fn headline(search: &Search, view: &View, events: usize) -> String {
    result(search, view, events, false)
}

/// The result of a search after this many records. Like [`headline`], but in fewer words.
pub fn brief_headline(search: &Search, view: &View, events: usize) -> String {
    result(search, view, events, true)
}

/// What the headline says was searched. A repair has several exchanges, and an exchange several
/// trees, so each count names its scope.
enum Searched {
    /// So many keys of the tree that is drawn, which has all differences.
    DrawnTree(usize),
    /// All keys that the two nodes share.
    SharedKeys,
    /// All their trees, because a number of keys would contradict that of the drawn tree.
    SharedTrees,
}

impl Searched {
    fn of(search: &Search) -> Searched {
        if !search.counts_one_tree || search.trees < 2 {
            return Searched::SharedKeys;
        }
        let is_drawn = |key| search.levels[0].cells.iter().any(|(keys, _)| keys.contains(key));
        let shows_all_differences = search.levels.len() > 1
            && search.overtaken == 0
            && search.stale.iter().all(|(_, key)| is_drawn(key));
        if shows_all_differences {
            Searched::DrawnTree(search.keys())
        } else {
            Searched::SharedTrees
        }
    }

    fn words(&self, search: &Search) -> String {
        match self {
            Searched::DrawnTree(keys) => format!("this tree’s {}", english::counted(*keys, "key")),
            Searched::SharedKeys => english::counted(search.shared, "shared key"),
            Searched::SharedTrees => english::counted(search.trees, "shared tree"),
        }
    }
}

fn result(search: &Search, view: &View, events: usize, is_brief: bool) -> String {
    let [one, other] = search.nodes.map(|it| view.name(it));
    let found = search.stale.len() + search.overtaken;
    let searched = Searched::of(search);
    let scope = searched.words(search);
    match &search.exchange {
        None if let Some(text) = &search.prerequisite => text.clone(),
        None if search.is_being_written => "A write changes the hashes above its key".into(),
        None if search.shared == 0 => format!("{one} and {other} share no keys yet"),
        None if search.roots[0] == search.roots[1] => {
            format!("{one} and {other} agree on the range of {}", key_words(&search.key))
        }
        None => format!("{one} and {other} differ, but where?"),
        Some(_)
            if let Some((id, node)) = search.disk_full
                && is_past(Some(id), events) =>
        {
            format!("Not repaired: {}’s disk is full", view.name(node))
        }
        Some(_) if !search.is_over(events) => format!("{one} and {other} search {scope}"),
        Some(exchange @ Exchange { ended: Some((_, ExchangeEnd::Agreed)), .. }) => {
            let hashes = english::counted_as(exchange.hashes(), "hash", "hashes");
            let stale = english::counted(found, "stale key");
            match (found, searched) {
                (0, _) => {
                    let keys = english::counted(search.shared, "shared key");
                    format!("{keys} equal, checked with {hashes}")
                }
                (2.., _) if found >= search.shared => {
                    format!(
                        "{one} and {other} had to copy all {} keys that they share",
                        search.shared
                    )
                }
                (2.., Searched::DrawnTree(keys)) if found >= keys => {
                    format!("{one} and {other} had to copy all of {scope}")
                }
                _ if is_brief => format!("{stale} in {scope}"),
                _ => format!("{stale} in {scope}, {hashes}"),
            }
        }
        Some(_) => format!("The exchange of {one} and {other} broke off"),
    }
}

/// What becomes of the versions that two replicas had: `B replaces A`.
pub fn verdict(
    reconciliation: &Reconciliation,
    had: &[Versions; 2],
    letters: &Letters,
    names: Names<'_>,
) -> String {
    let Reconciliation { kept, replaced, .. } = reconciliation;
    let list = |numbers: &[usize]| listed(&names.versions(letters, numbers));
    let both = [&had[0], &had[1]];
    let clock_count = |number| letters.put(number).map_or(0, |put| dots_of(&both, put).len());
    match (&kept[..], &replaced[..]) {
        ([only], []) if clock_count(*only) > 1 => {
            format!("{} has {} clocks", list(kept), clock_count(*only))
        }
        ([_], []) => format!("{} is copied", list(kept)),
        (_, []) => format!("{} siblings are kept", kept.len()),
        ([_], _) => format!("{} replaces {}", list(kept), list(replaced)),
        // The sets do not record which of several siblings superseded a version.
        (_, [_]) => format!("{} is superseded", list(replaced)),
        _ => format!("{} are superseded", list(replaced)),
    }
}
