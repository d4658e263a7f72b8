//! The setup fields of textbook rings: `names`, `positions` and `key-positions`.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::{Key, NodeId};
use dynamo_words::layout as say;

use super::limits::MAX_NODES;
use super::setup::Setup;
use super::values::{count, endpoint, named_node, node};

/// Longer names would not fit on a drawn node.
const MAX_NAME_CHARS: usize = 8;
/// The most token positions, and the most key positions.
const MAX_POSITIONS: usize = 256;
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
        return Err(say::name(excerpt(name), MAX_NAME_CHARS));
    }
    if endpoint(name, &[]).is_some() || RESERVED.iter().any(|it| it.eq_ignore_ascii_case(name)) {
        return Err(say::reserved(name));
    }
    if named_node(name, names).is_some() {
        return Err(say::repeated(name));
    }
    if names.len() == MAX_NODES.into() {
        return Err(say::at_most(MAX_NODES));
    }
    names.push(name.to_string());
    Ok(())
}

/// Also selects strategy 1 with the given number of tokens. `strategy` and `tokens` are read later
/// and can override that.
pub(super) fn read_positions(setup: &mut Setup, text: &str) -> Result<(), String> {
    let is = |word: &str| text.trim().eq_ignore_ascii_case(word);
    let list = if is("even") || is("hashed") { Vec::new() } else { entries(text, say::POSITIONS)? };
    let layout = &mut setup.layout;
    if layout.names.is_empty() && list.iter().all(|(name, _)| node(name).is_none()) {
        list.iter().try_for_each(|(name, _)| add_name(&mut layout.names, name))?;
    }
    let mut tokens: Vec<(NodeId, u32)> = Vec::new();
    let each = list.first().map_or(1, |(_, all)| all.split_whitespace().count());
    for (name, all) in list {
        let node = named_node(name, &layout.names).filter(|node| node.0 <= MAX_NODES);
        let node = node.ok_or_else(|| say::unknown_node(excerpt(name)))?;
        if tokens.iter().any(|(other, _)| *other == node) {
            return Err(say::repeated(name));
        }
        for word in all.split_whitespace() {
            let at = position(word, layout.size())?;
            if tokens.iter().any(|(_, other)| *other == at) {
                return Err(say::repeated(at));
            }
            if tokens.len() == MAX_POSITIONS {
                return Err(say::at_most(MAX_POSITIONS));
            }
            tokens.push((node, at));
        }
        if all.split_whitespace().count() != each {
            return Err(say::SAME_COUNT.to_string());
        }
    }
    (layout.even, layout.tokens) = (is("even"), tokens);
    if layout.places_tokens() {
        (setup.strategy, setup.tokens) = (1, each as u16);
    }
    Ok(())
}

pub(super) fn show_positions(setup: &Setup) -> String {
    if setup.layout.tokens.is_empty() {
        return if setup.layout.even { "even" } else { "hashed" }.to_string();
    }
    let (mut shown, mut last) = (String::new(), None);
    for (node, at) in &setup.layout.tokens {
        if last.replace(node) != Some(node) {
            shown += if shown.is_empty() { "" } else { ", " };
            shown += &(setup.name(*node) + ":");
        }
        shown += &format!(" {at}");
    }
    shown
}

pub(super) fn read_keys(setup: &mut Setup, text: &str) -> Result<(), String> {
    let mut keys: Vec<(Key, u32)> = Vec::new();
    for (name, at) in entries(text, say::KEY_POSITIONS)? {
        let key = Key::new(name).map_err(|long| dynamo_words::script::key_within(long.most))?;
        if keys.iter().any(|(other, _)| *other == key) {
            return Err(say::repeated(excerpt(name)));
        }
        if keys.len() == MAX_POSITIONS {
            return Err(say::at_most(MAX_POSITIONS));
        }
        keys.push((key, position(at, setup.layout.size())?));
    }
    setup.layout.keys = keys;
    Ok(())
}

pub(super) fn show_keys(setup: &Setup) -> String {
    let keys = setup.layout.keys.iter().map(|(key, at)| format!("{key}: {at}"));
    keys.collect::<Vec<_>>().join(", ")
}

/// Splits `name: value, name=value`. The last separator counts, since a key may contain one.
fn entries<'t>(text: &'t str, expected: &str) -> Result<Vec<(&'t str, &'t str)>, String> {
    let mut entries = Vec::new();
    for entry in text.split(',').map(str::trim).filter(|entry| !entry.is_empty()) {
        match entry.rsplit_once([':', '=']) {
            None | Some(("", _) | (_, "")) => return Err(expected.to_string()),
            Some((name, value)) => entries.push((name.trim(), value.trim())),
        }
    }
    Ok(entries)
}

fn position(text: &str, scale: u32) -> Result<u32, String> {
    let at = count(text).filter(|at| *at < scale);
    at.ok_or_else(|| say::position(excerpt(text), scale.saturating_sub(1)))
}

/// Enough of a user's text to find it again.
fn excerpt(text: &str) -> String {
    text.chars().filter(|c| !super::print::is_control(*c)).take(24).collect()
}
