//! Single values of a run text: numbers, times, names of nodes and clients, modes. Errors say what
//! was expected.

use std::fmt::Display;

use dynamo_core::{ClientId, Duration, Endpoint, NodeId, RequestId, Strictness, Zone};

use super::limits::{MAX_CLIENTS, MAX_TIME};
use crate::english;
use crate::time::{Moment, Time, duration};

/// Reads digits without a sign.
pub(super) fn count(text: &str) -> Option<u32> {
    let is_plain = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    is_plain.then(|| text.parse().ok()).flatten()
}

/// Reads digits within bounds.
pub(super) fn number<T: TryFrom<u64>>(text: &str, from: u64, to: u64) -> Result<T, String> {
    let is_plain = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let value = text.parse().ok().filter(|value| is_plain && (from..=to).contains(value));
    let value = value.and_then(|value| T::try_from(value).ok());
    value.ok_or_else(|| format!("a number from {from} to {to}"))
}

/// Reads R or W.
pub(super) fn quorum_number(text: &str) -> Result<u8, String> {
    let number = count(text).and_then(|number| u8::try_from(number).ok()).filter(|it| *it > 0);
    number.ok_or_else(|| "a node count of at least 1".to_string())
}

/// Reads an interval: from 1us to 60s.
pub(super) fn interval(text: &str) -> Result<Duration, String> {
    let length = duration(text).ok().filter(|it| (1..=60_000_000).contains(&it.as_micros()));
    length.ok_or_else(|| "a duration from 1us to 60s, such as 25ms".to_string())
}

/// Reads a place in time: `2s`, or `2.0004s+3` for after the third event of that microsecond.
pub(super) fn any_moment(text: &str) -> Option<Moment> {
    let (time, after) = match text.split_once('+') {
        Some((time, after)) => (time, count(after)?),
        None => (text, 0),
    };
    let time = Time(duration(time).ok()?.as_micros());
    Some(Moment { time, after })
}

/// Reads a place in time within the limits of a run.
pub(crate) fn moment(text: &str) -> Option<Moment> {
    any_moment(text).filter(|moment| moment.time <= MAX_TIME)
}

fn numbered(text: &str, letter: char) -> Option<u16> {
    let number = count(text.strip_prefix([letter, letter.to_ascii_uppercase()])?)?;
    u16::try_from(number).ok().filter(|number| *number > 0)
}

/// Reads `n3`.
pub fn node(text: &str) -> Option<NodeId> {
    numbered(text, 'n').map(NodeId)
}

/// Reads `n3` or a display name.
pub(crate) fn named_node(text: &str, names: &[String]) -> Option<NodeId> {
    let named = names.iter().position(|name| name.eq_ignore_ascii_case(text));
    named.map(|index| NodeId(index as u16 + 1)).or_else(|| node(text))
}

/// Reads `c1`.
pub(super) fn client(text: &str) -> Option<ClientId> {
    numbered(text, 'c').filter(|number| *number <= MAX_CLIENTS).map(ClientId)
}

/// Reads a node or a client.
pub(super) fn endpoint(text: &str, names: &[String]) -> Option<Endpoint> {
    named_node(text, names).map(Endpoint::Node).or_else(|| client(text).map(Endpoint::Client))
}

/// Reads `c1.2`.
pub(super) fn request(text: &str) -> Option<RequestId> {
    let (name, operation) = text.split_once('.')?;
    let operation = count(operation).filter(|number| *number > 0)?;
    Some(RequestId { client: client(name)?, operation })
}

/// Reads the name of a zone: a letter, then letters, digits, `_` and `-`.
pub fn zone(text: &str) -> Option<Zone> {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '-';
    let is_name = text.starts_with(|c: char| c.is_ascii_alphabetic()) && text.chars().all(is_plain);
    is_name.then(|| Zone::new(text).ok()).flatten()
}

/// The quorum modes without a number.
pub(super) const MODES: &[Strictness] =
    &[Strictness::Sloppy, Strictness::Strict, Strictness::Local];

/// Reads one of [`MODES`], or `primaries-2`.
pub(super) fn strictness(text: &str) -> Result<Strictness, String> {
    match text.strip_prefix("primaries-").and_then(|it| number(it, 1, 64).ok()) {
        Some(count) => Ok(Strictness::Primaries(count)),
        None => one_of(&[MODES, &[Strictness::Primaries(2)]].concat(), text),
    }
}

/// Reads one of these by its printed name.
pub(super) fn one_of<T: Copy + Display>(all: &[T], text: &str) -> Result<T, String> {
    position(all.iter().map(T::to_string).collect(), text).map(|index| all[index])
}

/// The index of a name. The error lists them all: `a, b or c`.
fn position(names: Vec<String>, text: &str) -> Result<usize, String> {
    names.iter().position(|name| name == text).ok_or_else(|| english::alternatives(&names))
}
