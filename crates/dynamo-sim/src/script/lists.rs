//! Fields of the setup that are lists, each written as one quoted text: weights, zones, and the
//! latencies of links and kinds of messages.

use std::fmt;

use dynamo_core::collections::Map;
use dynamo_core::message::{MessageKind, MessageName};
use dynamo_core::{ClientId, Endpoint, NodeId, Zone};
use serde::{Deserialize, Serialize};

use super::limits::{MAX_LATENCY_RULES, MAX_LISTED, MAX_NODES};
use super::values::{client, endpoint, named_node, zone};
use crate::latency::Latency;
use crate::script::words::list_of_at_most;

const SEED_NODES: &str = "up to 8 nodes, such as \"n1 n2\"";
const LATENCIES: &str = "message types or links and their latencies, such as \"write: \
    exponential-6ms, n1 to n3: constant-40ms, read n1 to n2: constant-9ms\"";

/// The largest weight of a node.
pub(crate) const MAX_WEIGHT: u8 = 16;

/// The latency of one kind of message, of one link, or of one kind on one link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LatencyRule {
    /// The kind of message; all if none.
    pub kind: Option<MessageKind>,
    /// Sender and receiver; all links if none.
    pub link: Option<(Endpoint, Endpoint)>,
    /// Their latency.
    pub latency: Latency,
}

impl LatencyRule {
    /// Whether it applies to a message of this name.
    pub fn fits(&self, name: &MessageName) -> bool {
        self.kind.is_none_or(|kind| kind == name.kind)
            && self.link.is_none_or(|link| link == (name.from, name.to))
    }

    /// The nodes that it names.
    pub fn nodes(&self) -> Vec<NodeId> {
        let ends = self.link.map(|(from, to)| [from, to]).into_iter().flatten();
        ends.filter_map(|end| match end {
            Endpoint::Node(node) => Some(node),
            Endpoint::Client(_) => None,
        })
        .collect()
    }
}

impl fmt::Display for LatencyRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut space = "";
        if let Some(kind) = self.kind {
            kind.fmt(f)?;
            space = " ";
        }
        if let Some((from, to)) = self.link {
            write!(f, "{space}{from} to {to}")?;
        }
        write!(f, ": {}", self.latency)
    }
}

/// Splits `left: right, left: right` into at most so many parts. An empty text has none.
pub(super) fn parts<'a>(
    text: &'a str,
    most: usize,
    form: &str,
) -> Result<Vec<(&'a str, &'a str)>, String> {
    let mut parts = Vec::new();
    for part in text.split(',').filter(|_| !text.trim().is_empty()) {
        if parts.len() == most {
            return Err(list_of_at_most(most));
        }
        let (left, right) = part.split_once(':').ok_or(form)?;
        parts.push((left.trim(), right.trim()));
    }
    Ok(parts)
}

/// A node or a client in a list.
pub(super) trait Listed: Copy + Ord + fmt::Display {
    /// What a list of zones is expected to be.
    const ZONES: &str;

    fn read(text: &str, names: &[String]) -> Option<Self>;

    fn number(self) -> u16;

    fn numbered(number: u16) -> Self;
}

impl Listed for NodeId {
    const ZONES: &str = "zones and their nodes, such as \"east: n1-n3, west: n4 n5\"";

    fn read(text: &str, names: &[String]) -> Option<Self> {
        named_node(text, names)
    }

    fn number(self) -> u16 {
        self.0
    }

    fn numbered(number: u16) -> Self {
        NodeId(number)
    }
}

impl Listed for ClientId {
    const ZONES: &str = "zones and their clients, such as \"east: c1 c2, west: c3\"";

    fn read(text: &str, _: &[String]) -> Option<Self> {
        client(text)
    }

    fn number(self) -> u16 {
        self.0
    }

    fn numbered(number: u16) -> Self {
        ClientId(number)
    }
}

/// Reads `n1 n4-n6` or `c1 c4-c6`. `form` is the error for anything else.
fn ids<T: Listed>(text: &str, names: &[String], form: &str) -> Result<Vec<T>, String> {
    let id = |text| T::read(text, names).ok_or(form);
    let mut ids = Vec::new();
    for word in text.split_whitespace() {
        match word.split_once('-') {
            None => ids.push(id(word)?),
            Some((first, last)) => {
                let (first, last) = (id(first)?.number(), id(last)?.number());
                if first >= last || last > MAX_NODES {
                    return Err(form.into());
                }
                ids.extend((first..=last).map(T::numbered));
            }
        }
        if ids.len() > MAX_LISTED {
            return Err(list_of_at_most(MAX_LISTED));
        }
    }
    if ids.is_empty() { Err(form.into()) } else { Ok(ids) }
}

/// Prints what [`ids`] reads; three or more in a row as a range.
pub(super) fn show_ids<T: Listed>(ids: &[T]) -> String {
    let mut words: Vec<String> = Vec::new();
    for run in ids.chunk_by(|a, b| a.number().checked_add(1) == Some(b.number())) {
        match run {
            [first, _, .., last] => words.push(format!("{first}-{last}")),
            _ => words.extend(run.iter().map(T::to_string)),
        }
    }
    words.join(" ")
}

pub(super) fn seeds(text: &str, names: &[String]) -> Result<Vec<NodeId>, String> {
    let seeds = ids(text, names, SEED_NODES).ok().filter(|seeds| seeds.len() <= 8);
    seeds.ok_or_else(|| SEED_NODES.to_string())
}

pub(super) fn weights(text: &str, names: &[String]) -> Result<Map<NodeId, u8>, String> {
    let wrong =
        || format!("nodes and their weights from 1 to {MAX_WEIGHT}, such as \"n1: 2, n4-n6: 3\"");
    let mut weights = Map::new();
    for (left, right) in parts(text, MAX_LISTED, &wrong())? {
        let weight = right.parse().ok().filter(|weight| (1..=MAX_WEIGHT).contains(weight));
        let weight = weight.ok_or_else(wrong)?;
        for node in ids::<NodeId>(left, names, &wrong())? {
            if weights.insert(node, weight).is_some() {
                return Err(format!("{node} only once"));
            }
        }
    }
    weights.retain(|_, weight| *weight != 1);
    Ok(weights)
}

pub(super) fn show_weights(weights: &Map<NodeId, u8>) -> String {
    show_groups(weights, |nodes, weight| format!("{nodes}: {weight}"))
}

pub(super) fn zones<T: Listed>(text: &str, names: &[String]) -> Result<Map<T, Zone>, String> {
    let mut zones = Map::new();
    for (left, right) in parts(text, MAX_LISTED, T::ZONES)? {
        let zone = zone(left).ok_or_else(|| zone_rule(left))?;
        if zones.values().any(|other| *other == zone) {
            return Err(format!("{zone} only once"));
        }
        for node in ids::<T>(right, names, T::ZONES)? {
            if zones.insert(node, zone.clone()).is_some() {
                return Err(format!("{node} only once"));
            }
        }
    }
    Ok(zones)
}

fn zone_rule(found: &str) -> String {
    format!(
        "named with a letter, then letters, digits, `_` or `-`, in at most {} characters (`{found}` is not)",
        dynamo_core::id::MAX_ZONE_BYTES
    )
}

pub(super) fn show_zones<T: Listed>(zones: &Map<T, Zone>) -> String {
    show_groups(zones, |nodes, zone| format!("{zone}: {nodes}"))
}

/// Groups nodes by their value, in the order of each group's first node.
fn show_groups<T: Listed, V: PartialEq>(
    all: &Map<T, V>,
    show: impl Fn(&str, &V) -> String,
) -> String {
    let mut shown = String::new();
    for (first, value) in all.iter() {
        let same = all.iter().filter(|(_, other)| *other == value);
        let nodes: Vec<T> = same.map(|(node, _)| *node).collect();
        if nodes.first() == Some(first) {
            shown.push_str(if shown.is_empty() { "" } else { ", " });
            shown.push_str(&show(&show_ids(&nodes), value));
        }
    }
    shown
}

pub(super) fn rules(text: &str, names: &[String]) -> Result<Vec<LatencyRule>, String> {
    let wrong = || LATENCIES.to_string();
    let read = |(left, right): (&str, &str)| {
        let mut words: Vec<&str> = left.split_whitespace().collect();
        // In `put to n2`, `put` is a display name.
        let first = words.first().filter(|_| words.len() != 3);
        let kind = MessageKind::ALL.into_iter().find(|kind| first == Some(&kind.name()));
        if kind.is_some() {
            words.remove(0);
        }
        let link = match words[..] {
            [] if kind.is_some() => None,
            [from, "to", to] => Some((
                endpoint(from, names).ok_or_else(wrong)?,
                endpoint(to, names).ok_or_else(wrong)?,
            )),
            _ => return Err(wrong()),
        };
        Ok(LatencyRule { kind, link, latency: right.parse()? })
    };
    parts(text, MAX_LATENCY_RULES, LATENCIES)?.into_iter().map(read).collect()
}

pub(super) fn show_rules(rules: &[LatencyRule]) -> String {
    let rules: Vec<String> = rules.iter().map(LatencyRule::to_string).collect();
    rules.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Script;
    use dynamo_core::id::Subject;
    use dynamo_core::{Duration, RequestId};

    #[test]
    fn a_rule_goes_before_zone_latency_and_that_before_latency() {
        let text = "dynamo 1\nsetup zones=\"east: n1-n3, west: n4 n5\" latency=constant-1ms \
                    zone-latency=constant-9ms \
                    latencies=\"write n1 to n4: constant-2ms, read: constant-3ms, n1 to n4: \
                    constant-4ms\"\n";
        let setup = text.parse::<Script>().unwrap().setup;
        let request = RequestId { client: ClientId(1), operation: 1 };
        let travels = |kind, from: u16, to: u16| {
            let subject = Subject::Request(request);
            let (from, to) = (NodeId(from).into(), NodeId(to).into());
            let name = MessageName { subject, kind, from, to };
            setup.latency_of(setup.latency, &name).slowest()
        };
        assert_eq!(travels(MessageKind::Write, 1, 4), Duration::millis(2));
        assert_eq!(travels(MessageKind::Read, 1, 4), Duration::millis(3));
        assert_eq!(travels(MessageKind::WriteAck, 1, 4), Duration::millis(4));
        assert_eq!(travels(MessageKind::WriteAck, 4, 1), Duration::millis(9));
        assert_eq!(travels(MessageKind::WriteAck, 4, 5), Duration::millis(1));
        assert_eq!(setup.slowest(setup.latency), Duration::millis(9), "the slowest rule");
    }

    #[test]
    fn nodes_in_a_row_are_written_as_a_range() {
        let all = [1, 3, 4, 5, 6, 8, 9].map(NodeId);
        assert_eq!(show_ids(&all), "n1 n3-n6 n8 n9");
        assert_eq!(ids::<NodeId>("n1 n3-n6 n8 n9", &[], "").unwrap(), all);
        assert_eq!(ids::<NodeId>("n5-n99999", &[], "a list"), Err("a list".into()));
    }

    #[test]
    fn zones_can_list_clients() {
        let read = |text| zones::<ClientId>(text, &[]).map(|zones| show_zones(&zones));
        assert_eq!(read("east: c1 c2 c3, West: c5").unwrap(), "east: c1-c3, West: c5");
        assert_eq!(read("east: c1, west: c1").unwrap_err(), "c1 only once");
        assert!(read("east: n1").unwrap_err().contains("their clients"));
    }
}
