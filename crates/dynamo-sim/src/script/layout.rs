//! The setup fields of textbook rings: `names`, `scale`, `positions` and `key-positions`.

use std::fmt::Display;

use dynamo_core::ring::{Layout, ScaleSetting};
use dynamo_core::{Key, NodeId};

use super::limits::MAX_NODES;
use super::setup::Setup;
use super::values::{count, endpoint, named_node, node};
use crate::script::words::{key_within, list_of_at_most};

/// Longer names would not fit on a drawn node.
const MAX_NAME_CHARS: usize = 8;
/// The most token positions, and the most key positions.
const MAX_POSITIONS: usize = 256;
/// The largest scale that is given by its size. A range can be larger.
const MAX_SIZE: u32 = 1_000_000;
/// Keywords that can appear where a node can.
const RESERVED: [&str; 4] = ["from", "to", "via", "zone"];

pub(super) fn read_names(setup: &mut Setup, text: &str) -> Result<(), String> {
    let mut names = Vec::new();
    for name in text.split(',').flat_map(str::split_whitespace) {
        add_name(&mut names, name)?;
    }
    setup.layout.names = names;
    Ok(())
}

fn add_name(names: &mut Vec<String>, name: &str) -> Result<(), String> {
    let is_word = name.starts_with(char::is_alphabetic)
        && name.chars().all(|c| c.is_alphanumeric() || c == '_');
    if !is_word || name.chars().count() > MAX_NAME_CHARS {
        return Err(format!(
            "names such as \"A B C\": a letter, then letters, digits or _, at most \
             {MAX_NAME_CHARS} characters (`{}` is not one)",
            excerpt(name)
        ));
    }
    if endpoint(name, &[]).is_some() || RESERVED.iter().any(|it| it.eq_ignore_ascii_case(name)) {
        return Err(format!(
            "names other than keywords, node IDs and client IDs (`{name}` is one)"
        ));
    }
    if named_node(name, names).is_some() {
        return Err(repeated(name));
    }
    if names.len() == MAX_NODES.into() {
        return Err(list_of_at_most(MAX_NODES));
    }
    names.push(name.to_string());
    Ok(())
}

/// Reads `auto`, a size such as `360`, or a range such as `-8..7`.
pub(super) fn read_scale(setup: &mut Setup, text: &str) -> Result<(), String> {
    let size = count(text).filter(|size| (2..=MAX_SIZE).contains(size));
    let range = text.split_once("..").and_then(|(first, last)| signed(first).zip(signed(last)));
    let range = range.filter(|(first, last)| first < last);
    setup.layout.scale = match (size, range) {
        (Some(size), _) => ScaleSetting::Size(size),
        (None, Some((first, last))) => ScaleSetting::Range(first, last),
        (None, None) if text == "auto" => ScaleSetting::Auto,
        (None, None) => {
            return Err(format!("auto, a number from 2 to {MAX_SIZE}, or a range such as -8..7"));
        }
    };
    Ok(())
}

pub(super) fn show_scale(setup: &Setup) -> String {
    match setup.layout.scale {
        ScaleSetting::Auto => "auto".to_string(),
        ScaleSetting::Size(size) => size.to_string(),
        ScaleSetting::Range(first, last) => format!("{first}..{last}"),
    }
}

/// Reads the `positions` setting. It also selects strategy 1, with as many tokens as the longest
/// list has. `strategy` and `tokens` are read later and can override that.
pub(super) fn read_positions(setup: &mut Setup, text: &str) -> Result<(), String> {
    let is = |word: &str| text.trim().eq_ignore_ascii_case(word);
    let list = if is("even") || is("hashed") { Vec::new() } else { token_lists(text)? };
    let layout = &mut setup.layout;
    if layout.names.is_empty() && list.iter().all(|(name, _)| node(name).is_none()) {
        list.iter().try_for_each(|(name, _)| add_name(&mut layout.names, name))?;
    }
    let mut tokens: Vec<(NodeId, i64)> = Vec::new();
    for (name, all) in list {
        let node = named_node(name, &layout.names).filter(|node| node.0 <= MAX_NODES);
        let node = node.ok_or_else(|| {
            format!(
                "a list of nodes from n1 to n64 or from names= (`{}` is neither)",
                excerpt(name)
            )
        })?;
        if tokens.iter().any(|(other, _)| *other == node) {
            return Err(repeated(name));
        }
        for word in all {
            let at = position(word, layout)?;
            if tokens.iter().any(|(_, other)| *other == at) {
                return Err(repeated(at));
            }
            if tokens.len() == MAX_POSITIONS {
                return Err(list_of_at_most(MAX_POSITIONS));
            }
            tokens.push((node, at));
        }
    }
    layout.even = is("even");
    layout.tokens = tokens;
    if layout.places_tokens() {
        (setup.strategy, setup.tokens) = (1, layout.most_tokens());
    }
    Ok(())
}

pub(super) fn show_positions(setup: &Setup) -> String {
    if setup.layout.tokens.is_empty() {
        return if setup.layout.even { "even" } else { "hashed" }.to_string();
    }
    let (mut shown, mut last) = (String::new(), None);
    for &(node, at) in &setup.layout.tokens {
        if last.replace(node) != Some(node) {
            shown += if shown.is_empty() { "" } else { ", " };
            shown += &(setup.name(node) + ":");
        }
        shown += &format!(" {at}");
    }
    shown
}

pub(super) fn read_keys(setup: &mut Setup, text: &str) -> Result<(), String> {
    let mut keys: Vec<(Key, i64)> = Vec::new();
    for (name, at) in key_entries(text)? {
        let key = Key::new(name).map_err(|long| key_within(long.most))?;
        if keys.iter().any(|(other, _)| *other == key) {
            return Err(repeated(excerpt(name)));
        }
        if keys.len() == MAX_POSITIONS {
            return Err(list_of_at_most(MAX_POSITIONS));
        }
        keys.push((key, position(at, &setup.layout)?));
    }
    setup.layout.keys = keys;
    Ok(())
}

pub(super) fn show_keys(setup: &Setup) -> String {
    let keys = setup.layout.keys.iter().map(|(key, at)| format!("{key}: {at}"));
    keys.collect::<Vec<_>>().join(", ")
}

/// Splits `name: value, name=value`. The last separator counts, since a key may contain one.
fn key_entries(text: &str) -> Result<Vec<(&str, &str)>, String> {
    let mut entries = Vec::new();
    for entry in text.split(',').map(str::trim).filter(|entry| !entry.is_empty()) {
        match entry.rsplit_once([':', '=']) {
            None | Some(("", _) | (_, "")) => {
                return Err("a list such as \"cart: 50, basket: 7\"".to_string());
            }
            Some((name, value)) => entries.push((name.trim(), value.trim())),
        }
    }
    Ok(entries)
}

/// Splits `A: 1 5, B: 3`, or `A: 1, 5; B: 3`.
fn token_lists(text: &str) -> Result<Vec<(&str, Vec<&str>)>, String> {
    let mut lists: Vec<(&str, Vec<&str>)> = Vec::new();
    for mut entry in text.split([',', ';']).map(str::trim).filter(|entry| !entry.is_empty()) {
        if let Some((name, tokens)) = entry.rsplit_once([':', '=']) {
            lists.push((name.trim(), Vec::new()));
            entry = tokens;
        }
        match lists.last_mut() {
            Some((name, tokens)) if !name.is_empty() && !entry.is_empty() => {
                tokens.extend(entry.split_whitespace());
            }
            _ => return Err("even, hashed, or a list such as \"A: 10, B: 45, C: 72\"".to_string()),
        }
    }
    Ok(lists)
}

/// Reads a whole number. Text that is copied from a document may have a typographic minus.
fn signed(text: &str) -> Option<i64> {
    text.trim().replace(['\u{2212}', '\u{2013}'], "-").parse().ok()
}

fn position(text: &str, layout: &Layout) -> Result<i64, String> {
    let (first, last) =
        layout.given_bounds().map_or((i64::MIN, i64::MAX), |it| (it.first, it.last));
    let at = signed(text).filter(|at| (first..=last).contains(at));
    at.ok_or_else(|| {
        format!(
            "whole numbers from {first} to {last} (`{}` is not one; scale= sets the range)",
            excerpt(text)
        )
    })
}

/// Enough of a user's text to find it again.
fn excerpt(text: &str) -> String {
    text.chars().filter(|c| !super::print::is_control(*c)).take(24).collect()
}

fn repeated(item: impl Display) -> String {
    format!("a list without duplicates (`{item}` appears twice)")
}
