//! The headline and the legend of a search through two Merkle trees (4.7).

use dynamo_analysis::inspect::exchange::Exchange;
use dynamo_analysis::inspect::search::{Search, is_past};
use dynamo_core::fact::ExchangeEnd;
use dynamo_sim::{View, english};

use super::key_words;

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

/// The same in fewer words.
pub fn brief_headline(search: &Search, view: &View, events: usize) -> String {
    result(search, view, events, true)
}

/// The keys that the headline says were searched. If a number of keys would contradict that of
/// the drawn tree, it counts trees instead.
fn searched_keys(search: &Search) -> Option<usize> {
    if !search.counts_one_tree || search.trees < 2 {
        return Some(search.shared);
    }
    let is_drawn = |key| search.levels[0].cells.iter().any(|(keys, _)| keys.contains(key));
    let shows_all_differences = search.levels.len() > 1
        && search.overtaken == 0
        && search.stale.iter().all(|(_, key)| is_drawn(key));
    shows_all_differences.then(|| search.keys())
}

fn result(search: &Search, view: &View, events: usize, is_brief: bool) -> String {
    let [one, other] = search.nodes.map(|it| view.name(it));
    let (found, keys) = (search.stale.len() + search.overtaken, searched_keys(search));
    let shared = match keys {
        Some(keys) => english::counted(keys, "key"),
        None => english::counted(search.trees, "tree"),
    };
    let among = keys.map_or(shared.clone(), |keys| format!("{keys}"));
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
        Some(_) if !search.is_over(events) => format!("{one} and {other} search {shared}"),
        Some(exchange @ Exchange { ended: Some((_, ExchangeEnd::Agreed)), .. }) => {
            let hashes = english::counted_as(exchange.hashes(), "hash", "hashes");
            let stale = english::counted(found, "stale key");
            let trees = if keys.is_some() { String::new() } else { format!(" of {shared}") };
            match found {
                0 if keys.is_none() => {
                    format!("{shared} with {} keys equal, checked with {hashes}", search.shared)
                }
                0 => format!("{shared} equal, checked with {hashes}"),
                2.. if keys.is_some_and(|keys| found >= keys) => {
                    format!("This search had to copy all {shared}")
                }
                2.. if found >= search.shared => {
                    format!("This search had to copy all {} keys{trees}", search.shared)
                }
                _ if is_brief => format!("{stale} in {among}, {hashes}"),
                _ => format!("{stale} in {among}, found with {hashes}"),
            }
        }
        Some(_) => format!("The exchange of {one} and {other} broke off"),
    }
}
