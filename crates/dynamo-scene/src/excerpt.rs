//! Shortens a value to the part that tells it from the other versions of its key.

mod fields;

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Key, Value};
use dynamo_sim::View;
use dynamo_sim::trace::Access;

pub use fields::Fields;

/// How many of a key's latest versions a value is compared with.
const MOST_COMPARED: usize = 6;
/// Of a longer value, only this many bytes around its first difference are looked at.
const MOST_BYTES: usize = 600;
/// How many characters stay before a difference inside a word.
const CONTEXT: usize = 2;

/// The values of a key's latest versions.
pub fn values(view: &View, key: &Key) -> Vec<Value> {
    let puts = view.minted.get(key).into_iter().flat_map(|it| it.iter().rev().take(MOST_COMPARED));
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

/// As much of a value as fits, on one line. The items of a list, the fields of JSON and the words of
/// a text are kept in the order of how few other values have them. An ellipsis marks each gap.
pub fn of(value: &str, others: &[Value], fits: &dyn Fn(&str) -> bool) -> String {
    let others: Vec<&str> = others.iter().map(Value::as_str).filter(|it| *it != value).collect();
    let skipped = match value.len() {
        ..=MOST_BYTES => 0,
        _ => others.iter().map(|it| common(value, it)).max().unwrap_or(0).saturating_sub(40),
    };
    let start = value.floor_char_boundary(skipped);
    let own = window(value, start);
    if fits(&own) {
        return own;
    }
    let others: Vec<String> = others.iter().map(|it| window(it, start)).collect();
    let separator = if own.contains(',') && !is_prose(&own) { ',' } else { ' ' };
    let parts: Vec<&str> = own.split_inclusive(separator).collect();
    let foreign: Vec<Vec<&str>> =
        others.iter().map(|it| it.split(separator).map(core).collect()).collect();
    let shared = |part: &str| foreign.iter().filter(|it| it.contains(&core(part))).count();
    // Among equals, the later part is the newer item of a list. Without rivals, a value begins at its start.
    let rank = |index: usize| if others.is_empty() { index } else { parts.len() - index };
    let ranked = parts.iter().enumerate().map(|(index, it)| (shared(it), rank(index), index));
    let ranked = dynamo_core::collections::sorted(ranked.collect());
    let (mut kept, mut best) = (alloc::vec![false; parts.len()], None);
    for (.., index) in &ranked {
        kept[*index] = true;
        let text = joined(&parts, &kept);
        if !fits(&text) {
            break;
        }
        best = Some(text);
    }
    best.unwrap_or_else(|| {
        let (.., index) = ranked.first().copied().unwrap_or_default();
        let part = parts.get(index).map_or("", |it| core(it));
        let same = foreign.iter().flatten().filter(|it| **it != part).map(|it| common(part, it));
        inside(part, same.max().unwrap_or(0), index > 0, fits)
    })
}

/// Whether commas divide a text into clauses instead of items.
fn is_prose(text: &str) -> bool {
    !text.contains(['{', '[', '"']) && text.split(',').any(|it| it.split(' ').count() > 5)
}

/// The part of a value that is looked at, without control characters.
fn window(value: &str, start: usize) -> String {
    let [from, until] = [start, start + MOST_BYTES].map(|it| value.floor_char_boundary(it));
    let text = value[from..until].chars().map(|c| if c.is_control() { ' ' } else { c });
    let gap = |is_cut: bool| is_cut.then_some('…');
    gap(from > 0).into_iter().chain(text).chain(gap(until < value.len())).collect()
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
            text.push_str(part);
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
    fn json_keeps_the_field_that_differs() {
        let [one, other] =
            [2, 3].map(|it| alloc::format!(r#"{{"name":"Ada","qty":{it},"note":"gift"}}"#));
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
