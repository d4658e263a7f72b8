//! Shortens a value to the part that tells it from the other versions of its key.

mod changes;
mod fields;

use std::ops::Range;

use dynamo_core::{Key, RequestId, Value};
use dynamo_sim::View;
use dynamo_sim::trace::Access;

pub use fields::Fields;

/// How many of a key's latest versions a value is compared with.
const MOST_COMPARED: usize = 6;
/// How many versions are added to those because a node or client still has them.
const MOST_IN_USE: usize = 8;
/// Of a longer value, only this many bytes around its differences are looked at.
const MOST_BYTES: usize = 600;
/// By how many bytes an edit may have moved the rest of such a value.
const SHIFT: usize = 100;
/// How many characters stay before a difference inside a word.
const CONTEXT: usize = 2;

/// The puts of a key that nodes store or clients hold. The stage shows these, however old they are.
fn in_use(view: &View, key: &Key) -> Vec<RequestId> {
    let stored = view.nodes.values().filter_map(|it| it.replica(key)).flat_map(|it| it.siblings());
    let held = view.clients.values().filter_map(|it| it.held.get(key)).flat_map(|it| it.iter());
    let mut puts = Vec::new();
    for put in stored.map(|(_, it)| it.request).chain(held.copied()) {
        puts.extend((puts.len() < MOST_IN_USE && !puts.contains(&put)).then_some(put));
    }
    puts
}

/// The values of a key's latest versions, and of older ones that are still in use.
pub fn values(view: &View, key: &Key) -> Vec<Value> {
    let all = view.minted.get(key).map_or(&[][..], |it| it);
    let (latest, used) = (&all[all.len().saturating_sub(MOST_COMPARED)..], in_use(view, key));
    let puts = latest.iter().chain(used.iter().filter(|it| !latest.contains(it)));
    let value = |put| match &view.requests.get(put)?.started.access {
        Access::Put { value, .. } => value.clone(),
        Access::Get { .. } => None,
    };
    puts.filter_map(value).collect()
}

/// A test for texts of at most so many characters.
pub fn within_characters(most: usize) -> impl Fn(&str) -> bool {
    move |text| text.chars().nth(most).is_none()
}

/// As much of a value as fits, on one line. Of the items of a list, the fields of JSON or the words
/// of a text, it first keeps one that each other value lacks, and then those that the fewest have. A
/// union thus shows something from each sibling. An ellipsis marks each gap.
pub fn of(value: &str, others: &[Value], fits: &dyn Fn(&str) -> bool) -> String {
    shortest(value, &others.iter().map(Value::as_str).collect::<Vec<_>>(), fits)
}

/// The number of bytes with which a value begins like the most similar of some other values.
pub fn shared_start(value: &str, others: &[&str]) -> usize {
    let rivals = others.iter().filter(|other| **other != value);
    rivals.map(|other| common(value, other)).max().unwrap_or(0)
}

/// The characters from where a value begins to differ from others. Unlike [`of`], this also tells
/// apart values that have the same parts in another order.
pub fn from_difference(value: &str, others: &[&str], fits: &dyn Fn(&str) -> bool) -> String {
    inside(value, shared_start(value, others), false, fits).replace(char::is_control, " ")
}

fn shortest(value: &str, others: &[&str], fits: &dyn Fn(&str) -> bool) -> String {
    let others: Vec<&str> = others.iter().copied().filter(|it| *it != value).collect();
    let ranges = ranges(value, &others);
    let own = window(value, &ranges, 0);
    if fits(&own) {
        return own;
    }
    let others: Vec<String> = others.iter().map(|it| window(it, &ranges, SHIFT)).collect();
    let separator = if own.contains(',') && !is_prose(&own) { ',' } else { ' ' };
    let parts: Vec<&str> = own.split_inclusive(separator).collect();
    let foreign: Vec<Vec<&str>> =
        others.iter().map(|it| it.split(separator).map(core).collect()).collect();
    let shared = |part: &str| foreign.iter().filter(|it| it.contains(&core(part))).count();
    // Among equals, the later part is the newer item of a list. A long value, or one without
    // rivals, begins at its start.
    let is_forward = others.is_empty() || value.len() > MOST_BYTES;
    let rank = |index: usize| if is_forward { index } else { parts.len() - index };
    let ranked = parts
        .iter()
        .enumerate()
        .filter(|it| *it.1 != "…")
        .map(|(index, it)| (shared(it), rank(index), index));
    let mut ranked: Vec<_> = ranked.collect();
    ranked.sort_unstable();
    let (mut untold, mut needed): (Vec<_>, _) = (foreign.iter().collect(), 0);
    loop {
        let lacking =
            |at: usize| untold.iter().filter(|it| !it.contains(&core(parts[ranked[at].2]))).count();
        let best = (needed..ranked.len()).rev().max_by_key(|at| lacking(*at));
        let Some(best) = best.filter(|at| lacking(*at) > 0) else { break };
        ranked[needed..=best].rotate_right(1);
        untold.retain(|it| it.contains(&core(parts[ranked[needed].2])));
        needed += 1;
    }
    let (mut kept, mut best) = (vec![false; parts.len()], None);
    for (count, (.., index)) in ranked.iter().enumerate() {
        kept[*index] = true;
        let text = joined(&parts, &kept);
        if count + 1 >= needed {
            if !fits(&text) {
                break;
            }
            best = Some(text);
        }
    }
    let needed = ranked[..needed].iter().map(|(.., index)| *index).collect();
    best.or_else(|| some_of(&parts, needed, fits)).unwrap_or_else(|| {
        let (.., index) = ranked.first().copied().unwrap_or_default();
        let part = parts.get(index).map_or("", |it| core(it));
        let same = foreign.iter().flatten().filter(|it| **it != part).map(|it| common(part, it));
        let marked = |text: &str| {
            let has_gap = index + 1 < parts.len() && !text.ends_with('…');
            [text, if has_gap { "…" } else { "" }].concat()
        };
        marked(&inside(part, same.max().unwrap_or(0), index > 0, &|text| fits(&marked(text))))
    })
}

/// An excerpt of the needed parts that fit whole, if any does. Earlier ones come first: the
/// ellipsis after them tells a union from the sibling that ends there.
fn some_of(parts: &[&str], mut needed: Vec<usize>, fits: &dyn Fn(&str) -> bool) -> Option<String> {
    let (mut kept, mut best) = (vec![false; parts.len()], None);
    needed.sort_unstable();
    for index in needed {
        kept[index] = true;
        let text = joined(parts, &kept).replace("… ", "…");
        if fits(&text) {
            best = Some(text);
        } else {
            kept[index] = false;
        }
    }
    best
}

/// Whether commas divide a text into clauses instead of items.
fn is_prose(text: &str) -> bool {
    !text.contains(['{', '[', '"']) && text.split(',').any(|it| it.split(' ').count() > 5)
}

/// The bytes that are looked at: those around the first and the last point at which another value
/// begins to differ. In a merge, these are the edits of its two siblings.
fn ranges(value: &str, others: &[&str]) -> [Range<usize>; 2] {
    let starts = || others.iter().map(|it| common(value, it).saturating_sub(40));
    let (first, last) = (starts().min().unwrap_or(0), starts().max().unwrap_or(0));
    let (half, has_parts) = (MOST_BYTES / 2, value.contains([' ', ',']));
    match value.len() {
        ..=MOST_BYTES => [0..MOST_BYTES, 0..0],
        _ if !has_parts => [last..last + MOST_BYTES, 0..0],
        _ if last < first + half => [first..first + MOST_BYTES, 0..0],
        _ => [first..first + half, last..last + half],
    }
}

/// These ranges of a value and a margin, without control characters. No word is cut in two.
fn window(value: &str, ranges: &[Range<usize>], margin: usize) -> String {
    let snapped = |at: usize| {
        let at = value.floor_char_boundary(at);
        let word = value[..at].rfind([' ', ',']).filter(|it| at - it < 30 && at < value.len());
        word.map_or(at, |it| it + 1)
    };
    let (mut text, mut end) = (String::new(), 0);
    for range in ranges.iter().filter(|it| !it.is_empty()) {
        // Before the first range, all values are equal.
        let from = snapped(range.start.saturating_sub(if end > 0 { margin } else { 0 })).max(end);
        text.extend((from > end).then_some('…'));
        end = snapped(range.end + margin).max(from);
        text.extend(value[from..end].chars().map(|c| if c.is_control() { ' ' } else { c }));
    }
    text.extend((end < value.len()).then_some('…'));
    text
}

/// A part without the punctuation around it.
fn core(part: &str) -> &str {
    part.trim_matches([' ', ',', '{', '}', '[', ']', '…'])
}

/// The number of bytes with which two texts begin alike.
fn common(one: &str, other: &str) -> usize {
    one.floor_char_boundary(one.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count())
}

fn joined(parts: &[&str], kept: &[bool]) -> String {
    let mut text = String::new();
    for (part, is_kept) in parts.iter().zip(kept) {
        if *is_kept {
            text.push_str(if text.ends_with('…') {
                part.trim_start_matches('…')
            } else {
                part
            });
        } else if !text.ends_with('…') {
            text.truncate(text.trim_end_matches([' ', ',']).len());
            text.push('…');
        }
    }
    text
}

/// As much of one part as fits, including the first character after `same` bytes.
fn inside(part: &str, same: usize, has_gap: bool, fits: &dyn Fn(&str) -> bool) -> String {
    let cut = |from: usize| {
        let gap = if from > 0 || has_gap { "…" } else { "" };
        let (mut text, mut end) = (String::from("…"), from);
        for (at, c) in part[from..].char_indices() {
            let until = from + at + c.len_utf8();
            let longer =
                [gap, &part[from..until], if until < part.len() { "…" } else { "" }].concat();
            if !fits(&longer) && until < part.len() {
                break;
            }
            if fits(&longer) {
                (text, end) = (longer, until);
            }
        }
        (text, end)
    };
    let (text, end) = cut(0);
    let before = part[..same].char_indices().rev().nth(CONTEXT - 1).map_or(0, |it| it.0);
    if end > same + CONTEXT || end == part.len() || before == 0 { text } else { cut(before).0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn each(values: &[&str], most: usize) -> Vec<String> {
        let all: Vec<Value> = values.iter().map(|it| Value::new(*it).expect("a value")).collect();
        values.iter().map(|it| of(it, &all, &within_characters(most))).collect()
    }

    #[test]
    fn a_list_keeps_the_items_that_other_versions_lack() {
        let lists = ["milk, bread, butter", "bread, butter", "bread, jam, butter, tea"];
        assert_eq!(each(&lists, 13), ["milk… butter", "bread, butter", "… jam… tea"]);
    }

    #[test]
    fn a_union_keeps_an_item_of_each_sibling() {
        let lists = [
            "milk, eggs, ham, oil",
            "milk, bread, rice, tea",
            "milk, eggs, ham, oil, bread, rice, tea",
        ];
        assert_eq!(each(&lists, 13)[2], "… oil… tea");
        assert_eq!(each(&lists, 8), ["… oil", "… tea", "…oil…tea"]);
    }

    #[test]
    fn items_stay_whole_and_every_gap_has_an_ellipsis() {
        let lists = ["milk, tea, bread", "milk, tea, eggs", "milk, tea, bread, eggs"];
        assert_eq!(each(&lists, 8), ["… bread", "… eggs", "…bread…"]);
        assert_eq!(each(&["tea, bread, jam", "tea, eggs, jam"], 6), ["…brea…", "…eggs…"]);
    }

    #[test]
    fn a_merge_of_long_texts_keeps_both_edits() {
        let text = |first: &str, second: &str| {
            let words = |from: u32| (from..from + 200).map(|it| format!("w{it} ")).collect();
            [words(0), first.into(), words(200), second.into(), words(400)]
                .map(|it: String| it)
                .concat()
        };
        let all = [text("", ""), text("early ", ""), text("", "late "), text("early ", "late ")];
        let labels = each(&all.each_ref().map(String::as_str), 13);
        assert_eq!(labels[3], "…early…late…", "{labels:?}");
        assert!(!labels[1].contains("late") && !labels[2].contains("early"), "{labels:?}");
    }

    #[test]
    fn json_keeps_the_field_that_differs() {
        let [one, other] = [2, 3].map(|it| format!(r#"{{"name":"Ada","qty":{it},"note":"gift"}}"#));
        assert_eq!(each(&[&one, &other], 12), [r#"…"qty":2…"#, r#"…"qty":3…"#]);
    }

    #[test]
    fn a_text_keeps_the_word_or_the_characters_that_differ() {
        let texts = ["meet me on Monday at the old bridge", "meet me on Friday at the old bridge"];
        assert_eq!(each(&texts, 9), ["…Monday…", "…Friday…"]);
        assert_eq!(each(&["order-2024-000017", "order-2024-000018"], 8), ["…017", "…018"]);
        let long = ["a", "ü"].map(|it| ["é".repeat(900), it.into(), "x".repeat(900)].concat());
        assert_eq!(each(&[&long[0], &long[1]], 6), ["…ééax…", "…ééüx…"]);
    }

    #[test]
    fn a_value_without_rivals_keeps_its_start() {
        assert_eq!(each(&["milk, tea, jam, ham"], 11), ["milk, tea…"]);
        assert_eq!(each(&["a\nb"], 11), ["a b"]);
    }
}
