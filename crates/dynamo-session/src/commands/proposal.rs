//! The values that the page proposes for a put, so that every version can be told from the others.

use dynamo_core::{ClientId, Key, RequestId};
use dynamo_sim::View;
use dynamo_sim::trace::{Access, Ended};
use itertools::Itertools;

/// Short, so that two lists still differ on a narrow chip.
const ITEMS: [&str; 12] =
    ["milk", "tea", "jam", "ham", "rice", "figs", "eggs", "oats", "nuts", "salt", "oil", "peas"];
/// The other items of lessons, examples and one-click actions.
const OTHER_ITEMS: [&str; 2] = ["bread", "honey"];
/// A longer value is not extended, in bytes.
const LONGEST: usize = 200;
/// An item is new if this many of the key's last versions lack it.
const MOST_SEARCHED: usize = 50;

/// The value that a put wrote; `None` if it deleted.
pub(crate) fn written(view: &View, put: RequestId) -> Option<&str> {
    match &view.requests.get(&put)?.started.access {
        Access::Put { value, .. } => value.as_ref().map(|it| it.as_str()),
        Access::Get { .. } => None,
    }
}

fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|it| !it.is_empty())
}

/// The versions that a client's next put replaces, oldest first: its put in flight, or else those
/// that it last read or wrote.
pub(crate) fn held(view: &View, key: &Key, client: ClientId) -> Vec<RequestId> {
    let is_put = |it: &&RequestId| {
        it.client == client
            && written(view, **it).is_some()
            && view.requests.get(it).is_some_and(|it| it.started.key == *key)
    };
    if let Some(put) = view.under_way.iter().rfind(is_put) {
        return vec![*put];
    }
    let held = view.clients.get(&client).and_then(|it| it.held.get(key));
    let minted = view.minted.get(key).into_iter().flat_map(|it| it.iter());
    minted.filter(|put| held.is_some_and(|it| it.contains(put))).copied().collect()
}

/// The siblings that a client has read and not yet replaced, oldest first.
pub fn siblings(view: &View, key: &Key, client: ClientId) -> Vec<RequestId> {
    let held = view.clients.get(&client).and_then(|state| state.held.get(key));
    let Some(held) = held.filter(|held| held.len() > 1) else {
        return Vec::new();
    };
    let minted = view.minted.get(key).into_iter().flat_map(|puts| puts.iter());
    minted.filter(|put| held.contains(put)).copied().collect()
}

/// Whether proposing a value would choose one of a client's siblings for the user.
pub fn picks_sibling(view: &View, key: &Key, client: ClientId, value: &str) -> bool {
    siblings(view, key, client).iter().any(|put| written(view, *put) == Some(value))
        && retry(view, key, client).as_deref() != Some(value)
}

/// The union of the values that these puts wrote, if they are short lists of words.
fn union(view: &View, puts: &[RequestId]) -> Option<String> {
    let is_plain = |c: char| c.is_alphanumeric() || c == ' ' || c == ',';
    let all = puts.iter().filter_map(|put| written(view, *put)).flat_map(items).collect_vec();
    let is_first = |(index, item): &(usize, &&str)| !all[..*index].contains(item);
    let union = all.iter().enumerate().filter(is_first).map(|it| it.1).join(", ");
    (union.len() <= LONGEST && union.chars().all(is_plain)).then_some(union)
}

/// Whether a value has only items that the page proposes.
pub fn is_shopping_list(value: &str) -> bool {
    items(value)
        .all(|it| ITEMS.contains(&it) || OTHER_ITEMS.contains(&it) || it.starts_with("item "))
}

/// The value of a client's last request, if that was a put of this key that failed or timed out.
/// Another put is then a retry.
pub fn retry(view: &View, key: &Key, client: ClientId) -> Option<String> {
    let (put, last) = view.requests.last_of(client).filter(|it| it.1.started.key == *key)?;
    let has_failed = matches!(last.ended, Some((_, Ended::Failed(_) | Ended::Unknown(_), _)));
    by_hand(view, put).filter(|_| has_failed).map(String::from)
}

/// The value of a key's newest version, if `value` is that of an earlier one. Putting that again
/// would revert the newest, such as a merge.
pub fn successor(view: &View, key: &Key, value: &str) -> Option<String> {
    let (newest, earlier) = view.minted.get(key)?.split_last()?;
    let mut earlier = earlier.iter().rev().take(MOST_SEARCHED);
    let is_old = earlier.any(|put| written(view, *put) == Some(value));
    by_hand(view, *newest).filter(|_| is_old).map(String::from)
}

/// Whether one of a key's last versions has this value.
pub fn is_version(view: &View, key: &Key, value: &str) -> bool {
    let puts = view.minted.get(key).into_iter().flat_map(|puts| puts.iter().rev());
    puts.take(MOST_SEARCHED).any(|put| written(view, *put) == Some(value))
}

/// A workload writes the names of its requests, which nobody has typed.
fn by_hand(view: &View, put: RequestId) -> Option<&str> {
    written(view, put).filter(|it| *it != put.to_string())
}

/// What a client has read of a key, extended by an item that no version has had. A value that the
/// user has made up is proposed unchanged.
pub fn value(view: &View, key: &Key, client: ClientId) -> String {
    let held = held(view, key, client);
    let minted = view.minted.get(key).map_or(&[][..], |it| it.as_slice());
    // After a delete, the value before it tells whether the key is the user's own.
    let mut newest = held.iter().rev().chain(minted.iter().rev().take(MOST_SEARCHED));
    let last =
        newest.find(|put| written(view, **put).is_some()).and_then(|put| by_hand(view, *put));
    if let Some(own) = last.filter(|it| !is_shopping_list(it)) {
        return own.into();
    }
    let puts = minted.iter().rev().take(MOST_SEARCHED).chain(&view.under_way).chain(&held);
    let used = puts.filter_map(|put| written(view, *put)).flat_map(items).collect_vec();
    let numbered = (ITEMS.len() + 1..).map(|number| format!("item {number}"));
    let mut new = ITEMS.map(String::from).into_iter().chain(numbered);
    let item = new.find(|it| !used.contains(&it.as_str())).unwrap_or_default();
    match union(view, &held).filter(|it| !it.is_empty()) {
        Some(list) => format!("{list}, {item}"),
        None => item,
    }
}
