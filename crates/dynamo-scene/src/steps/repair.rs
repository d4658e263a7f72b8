//! Read repair, anti-entropy and the collection of tombstones. An exchange is two steps: the trees
//! differ, and the replicas agree again.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::message::Found;
use dynamo_core::{Duration, Endpoint, Fact, Message, NodeId};
use dynamo_sim::trace::Record;
use dynamo_sim::{EventId, Moment, TraceEvent};

use super::narrator::{Narrator, nodes, versions};
use super::timeline::{At, Kind, Step, Timeline};
use crate::words::{key_words, length};

/// The children of a node in a Merkle tree.
const FAN_OUT: u32 = 16;
/// Repairs and collections that follow each other this closely are one step.
const TOGETHER: Duration = Duration::seconds(1);

/// An anti-entropy exchange that found a difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Repair {
    /// The record in which the peer reported that the roots differ.
    pub id: EventId,
    /// When it did.
    pub moment: Moment,
    /// The node that began the exchange, and its peer.
    pub nodes: [NodeId; 2],
}

#[derive(Clone, Debug, Default)]
pub(super) struct Repairs {
    pub found: Vec<Repair>,
    /// The nodes whose exchange has not sent a key yet, and whether its roots differ.
    comparing: Vec<(NodeId, bool)>,
}

/// The latest step goes on if it is of this kind and has just ended.
fn continued<'a>(line: &'a mut Timeline, at: &At<'_>, kind: Kind, label: &str) -> &'a mut Step {
    if line.extend(&is_recent(at, kind)).is_none() {
        line.open(at, kind, label);
    }
    let index = line.find(&|it| it.kind == kind).unwrap_or_default();
    &mut line.steps[index]
}

fn is_recent(at: &At<'_>, kind: Kind) -> impl Fn(&Step) -> bool {
    let now = at.record.moment.time;
    move |it| it.kind == kind && now <= it.end.time + TOGETHER
}

impl Repairs {
    /// In a busy cluster, trees differ all the time, so repairs are no steps.
    pub fn see(&mut self, line: &mut Timeline, at: &At<'_>, is_busy: bool) {
        match &at.record.event {
            TraceEvent::Noted { node, fact: Fact::ExchangeBegun { .. } } => {
                self.comparing.retain(|(other, _)| other != node);
                self.comparing.push((*node, false));
            }
            TraceEvent::MessageSent { name, message, .. } => {
                if let (Endpoint::Node(from), Endpoint::Node(to)) = (name.from, name.to)
                    && self.compare(at, [from, to], message)
                    && !is_busy
                    && !line.steps.last().is_some_and(is_recent(at, Kind::Repair))
                {
                    let step = continued(line, at, Kind::Comparison, "trees differ");
                    (step.record, step.key) = (at.id, message.key().cloned());
                    line.cue(at);
                }
            }
            _ if is_busy => {}
            TraceEvent::Noted { node, fact: Fact::KeyRepaired { key, with } } => {
                let step = continued(line, at, Kind::Repair, "anti-entropy");
                let is_new = [node, with].iter().any(|it| !step.nodes.contains(it));
                (step.record, step.key) = (at.id, Some(key.clone()));
                [*node, *with].into_iter().for_each(|it| step.add_node(it));
                if is_new {
                    line.cue(at);
                }
            }
            // With fewer hashes, the trees had no level to descend.
            TraceEvent::Noted { fact: Fact::ExchangeEnded { keys: 1.., hashes, .. }, .. }
                if *hashes > FAN_OUT =>
            {
                continued(line, at, Kind::Repair, "anti-entropy").record = at.id;
                line.cue(at);
            }
            TraceEvent::Noted { node, fact: Fact::TombstoneReaped { key } } => {
                let step = continued(line, at, Kind::Collection, "tombstone GC");
                step.nodes.retain(|_| step.key.as_ref() == Some(key));
                (step.record, step.key) = (at.id, Some(key.clone()));
                step.add_node(*node);
                if step.id == at.id {
                    line.cue(at);
                }
            }
            // A coordinator repairs its own replica without a message.
            TraceEvent::DiskCompleted { node, asked, .. }
                if matches!(
                    at.trace.operation(*asked),
                    Some(dynamo_core::Operation::Merge { .. })
                ) =>
            {
                let (now, soon) = (at.record.moment.time, Duration::millis(50));
                let step = line.find(&|it| {
                    it.kind == Kind::ReadRepair
                        && it.nodes.contains(node)
                        && now <= it.end.time + soon
                });
                step.into_iter().for_each(|it| _ = line.resume(it));
            }
            _ => {}
        }
    }

    /// Follows an exchange down to its first key. Returns whether the message got further.
    fn compare(&mut self, at: &At<'_>, [from, to]: [NodeId; 2], message: &Message) -> bool {
        let awaited = match message {
            Message::Hashes(it) if matches!(&it.found, Found::Below(it) if !it.is_empty()) => {
                (to, false)
            }
            Message::Mend(_) => (from, true),
            _ => return false,
        };
        let Some(index) = self.comparing.iter().position(|it| *it == awaited) else { return false };
        if !self.comparing.swap_remove(index).1 {
            self.comparing.push((to, true));
            self.found.push(Repair { id: at.id, moment: at.record.moment, nodes: [to, from] });
        }
        true
    }
}

/// An acknowledgement can arrive after its sender has lost the data.
pub(super) fn is_current(it: &Narrator<'_>) -> bool {
    match &it.record.event {
        TraceEvent::Noted { node, fact: Fact::KeyRepaired { key, with } } => {
            it.stores(*node, key) && it.stores(*with, key)
        }
        _ => true,
    }
}

pub(super) fn caption(it: &Narrator<'_>) -> Option<String> {
    if let TraceEvent::MessageSent { name, message, .. } = &it.record.event {
        let (from, to) = (it.names.endpoint(name.from), it.names.endpoint(name.to));
        return Some(match &**message {
            Message::Hashes(_) => {
                format!("Anti-entropy: the Merkle trees of {to} and {from} differ.")
            }
            Message::Mend(write) => {
                format!(
                    "The differing hashes of {from} and {to} lead to {}.",
                    key_words(&write.slot.key)
                )
            }
            _ => return None,
        });
    }
    let (by, fact) = it.fact()?;
    let all = |own: NodeId| match it.step.filter(|step| step.end <= it.view.moment) {
        Some(step) if step.record == it.id => step.nodes.clone(),
        _ => Vec::from([own]),
    };
    Some(match (fact, &it.record.event) {
        (Fact::ReadRepair { node, .. }, _) => match (all(*node), it.names.node(*node)) {
            (all, _) if all.len() > 1 => {
                format!("Read repair: {} were stale, so {by} updates them.", nodes(it.names, &all))
            }
            (_, own) if own == by => format!("Read repair: {by} updates its own stale replica."),
            (_, node) => format!("Read repair: {node}’s reply was stale, so {by} updates it."),
        },
        (Fact::KeyRepaired { key, with }, TraceEvent::Noted { node, .. }) => {
            let [own, other] = [node, with].map(|node| {
                let stored = it.view.nodes.get(node).and_then(|it| it.replica(key));
                let stored = stored.into_iter().flat_map(|it| it.siblings());
                versions(it.view, key, &mut stored.map(|(_, it)| it.request))
            });
            let in_step = it.step.map_or(0, |step| it.id.0 - step.id.0) as usize;
            let is_other = |record: &Record| {
                matches!(&record.event, TraceEvent::Noted { node: by, fact: Fact::KeyRepaired { key: other, with: peer } }
                    if (by, peer) == (node, with) && other != key)
            };
            let others = it.earlier().take(in_step).filter(|it| is_other(it)).count();
            let (key, with) = (key_words(key), it.names.node(*with));
            if others > 0 {
                return Some(format!(
                    "Anti-entropy synchronized {} keys of {by} and {with}.",
                    others + 1
                ));
            }
            (own == other)
                .then(|| format!("Anti-entropy synchronized {key}: {by} and {with} have {own}."))?
        }
        (Fact::ExchangeEnded { with, keys, hashes, .. }, TraceEvent::Noted { node, .. }) => {
            let ranges = it.view.compare_trees([*node, *with]);
            let all: usize = ranges.iter().map(|it| it.keys[0].max(it.keys[1])).sum();
            let purpose = if *keys == 0 { "check".into() } else { format!("repair {keys} of") };
            format!("Anti-entropy compared {hashes} hashes to {purpose} {all} shared keys.")
        }
        (Fact::TombstoneReaped { key }, TraceEvent::Noted { node, .. }) => {
            let (all, key) = (all(*node), key_words(key));
            let cause = match it.view.settings.config.gc_grace {
                Some(grace) => {
                    format!("The grace period of {} expired", length(grace).replace(".00", ""))
                }
                None => "No node has an older version".into(),
            };
            let (who, verb) = (nodes(it.names, &all), if all.len() == 1 { "s" } else { "" });
            format!("{cause}, so {who} drop{verb} the tombstone of {key}.")
        }
        _ => return None,
    })
}
