//! Read repair, anti-entropy and the collection of tombstones. An exchange is two steps: the trees
//! differ, and the replicas agree again.

use dynamo_analysis::condition::fenced_holders;
use dynamo_analysis::writes::{EndedWrite, Fate};
use dynamo_core::collections::Set;
use dynamo_core::message::Found;
use dynamo_core::{Duration, Endpoint, Fact, Key, Message, NodeId, RequestId};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, TraceEvent, english};

use super::narrator::{Narrator, nodes, noted};
use super::obstacles::kept_copy;
use super::remarks::duplicate_clocks;
use super::subject::{StepKind, StepSubject};
use super::timeline::{At, RunStep, Timeline};
use super::writes::{ReadRepairWords, RepairTarget, anti_entropy_refused, synchronized_on};
use crate::phrases::{key_words, length};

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
fn continued<'a>(line: &'a mut Timeline, at: &At<'_>, subject: StepSubject) -> &'a mut RunStep {
    let kind = subject.kind();
    if line.extend(&is_recent(at, kind)).is_none() {
        line.open(at, subject);
    }
    let index = line.find(&|it| it.kind == kind).unwrap_or_default();
    &mut line.steps[index]
}

fn is_recent(at: &At<'_>, kind: StepKind) -> impl Fn(&RunStep) -> bool {
    let now = at.record.moment.time;
    move |it| it.kind == kind && now <= it.end.time + TOGETHER
}

impl Repairs {
    /// In a busy cluster, trees differ all the time, so repairs are no steps.
    pub(crate) fn see(&mut self, line: &mut Timeline, at: &At<'_>, is_busy: bool) {
        match &at.record.event {
            TraceEvent::Noted { node, fact: Fact::AntiEntropyStarted { .. } } => {
                self.comparing.retain(|(other, _)| other != node);
                self.comparing.push((*node, false));
            }
            TraceEvent::MessageSent { name, message, .. } => {
                if let (Endpoint::Node(from), Endpoint::Node(to)) = (name.from, name.to)
                    && self.compare(at, [from, to], message)
                    && !is_busy
                    && !line.steps.last().is_some_and(is_recent(at, StepKind::Repair))
                {
                    let step = continued(line, at, StepSubject::TreesDiffer);
                    (step.record, step.key) = (at.id, message.key().cloned());
                    line.cue(at);
                }
            }
            _ if is_busy => {}
            TraceEvent::Noted { node, fact: Fact::KeyRepaired { key, with } } => {
                let step = continued(line, at, StepSubject::AntiEntropy);
                let is_new = [node, with].iter().any(|it| !step.nodes.contains(it));
                (step.record, step.key) = (at.id, Some(key.clone()));
                [*node, *with].into_iter().for_each(|it| step.add_node(it));
                if is_new {
                    line.cue(at);
                }
            }
            // With fewer hashes, the trees had no level to descend.
            TraceEvent::Noted {
                fact: Fact::AntiEntropyEnded { keys: 1.., hashes, .. }, ..
            } if *hashes > FAN_OUT => {
                continued(line, at, StepSubject::AntiEntropy).record = at.id;
                line.cue(at);
            }
            TraceEvent::Noted { node, fact: Fact::TombstoneCollected { key } } => {
                let step = continued(line, at, StepSubject::Collection);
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
                    it.kind == StepKind::ReadRepair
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

/// The nodes of the step if the record has ended it, or else the record's own.
fn affected(it: &Narrator<'_>, own: Endpoint) -> (String, usize) {
    let is_over = |step: &&RunStep| it.view.is_some_and(|view| step.end <= view.moment);
    match it.step.filter(is_over).filter(|step| step.record == it.id) {
        Some(step) => (nodes(it.names, &step.nodes), step.nodes.len()),
        None => (it.names.endpoint(own), 1),
    }
}

pub(super) fn read_repair(
    it: &Narrator<'_>,
    actor: Endpoint,
    request: RequestId,
    node: NodeId,
) -> String {
    let by = it.names.endpoint(actor);
    let get = it.step.and_then(|step| it.view?.requests.get(step.requests.first()?));
    let owner = get.and_then(|get| get.replicas.iter().find(|asked| asked.node == node)?.hint());
    let stale = it.step.map_or(std::slice::from_ref(&node), |step| &step.nodes);
    let fate = |node: &NodeId| it.fate(&request.into(), (*node).into());
    let target = match owner {
        _ if stale.len() > 1 => RepairTarget::Several,
        Some(owner) => RepairTarget::Fallback(it.names.node(owner)),
        None if actor == node.into() => RepairTarget::Own,
        None => RepairTarget::Other,
    };
    let is_stored = |node: &NodeId| matches!(fate(node), Some(Fate::Stored | Fate::Redundant));
    let (stale, fate) = match stale.iter().find(|node| fate(node) == Some(Fate::DiskFull)) {
        Some(full) => (it.names.node(*full), Some(Fate::DiskFull)),
        None => (nodes(it.names, stale), stale.iter().all(is_stored).then_some(Fate::Stored)),
    };
    let what = match target {
        RepairTarget::Fallback(_) => None,
        _ => repaired_clocks(it, request, node),
    };
    ReadRepairWords { by: &by, stale: &stale, target, what: what.as_deref() }.sentence(fate)
}

/// A stale replica may already show the letter of a put that had several coordinators.
fn repaired_clocks(narrator: &Narrator<'_>, get: RequestId, node: NodeId) -> Option<String> {
    let view = narrator.view?;
    let write = narrator.announced_write(&get.into(), node.into())?;
    duplicate_clocks(view, write.versions)
}

/// A message of an exchange: the first one with hashes, or the first with a key.
pub(super) fn difference([from, to]: &[String; 2], key: Option<&Key>) -> String {
    match key.map(key_words) {
        None => format!("Anti-entropy: the Merkle trees of {to} and {from} differ."),
        Some(key) => format!("The differing hashes of {from} and {to} lead to {key}."),
    }
}

pub(super) fn synchronized(
    it: &Narrator<'_>,
    by: Endpoint,
    with: NodeId,
    key: &Key,
) -> Option<String> {
    // A node notes the repair of a key even if its disk has refused it.
    if EndedWrite::behind(it.trace, it.id).is_some_and(|write| write.fate == Fate::DiskFull) {
        return Some(anti_entropy_refused(&it.names.endpoint(by)));
    }
    let (own, other) = (it.replica(by, key)?, it.replica(with.into(), key)?);
    let in_step = it.step.map_or(0, |step| it.id.0 - step.id.0) as usize;
    let mut keys = Set::from([key.clone()]);
    for (node, fact) in it.earlier().take(in_step).filter_map(noted) {
        if let Fact::KeyRepaired { key, with: peer } = fact
            && (node, *peer) == (by, with)
        {
            keys.insert(key.clone());
        }
    }
    let key = key_words(key);
    let pair = it.names.list(&[by, with.into()]);
    Some(match keys.len() {
        1 if it.view.is_none() || own != other => synchronized_on(&key, &pair) + ".",
        1 => format!("{}: both have {own}.", synchronized_on(&key, &pair)),
        count => synchronized_on(&english::counted(count, "key"), &pair) + ".",
    })
}

/// What a full disk has prevented.
pub(super) fn disk_full(narrator: &Narrator<'_>, by: &str) -> String {
    match EndedWrite::behind(narrator.trace, narrator.id) {
        Some(write) if write.repairer().is_some() => anti_entropy_refused(by),
        Some(write) if write.is_cleanup() => {
            kept_copy(&narrator.names.endpoint(write.from), &key_words(&write.slot.key), by)
        }
        _ => format!("{by}'s disk is full: it cannot store or acknowledge the write."),
    }
}

/// What an exchange cost: its repaired keys, its hashes and its bytes.
pub(super) fn cost(it: &Narrator<'_>, by: Endpoint, with: NodeId, counts: [u32; 3]) -> String {
    let [keys, hashes, bytes] = counts;
    if let (Some(view), Endpoint::Node(node)) = (it.view, by) {
        let ranges = view.compare_trees([node, with]);
        let all: usize = ranges.iter().map(|it| it.keys[0].max(it.keys[1])).sum();
        let purpose = if keys == 0 { "check".into() } else { format!("repair {keys} of") };
        let pair = it.names.list(&[by, with.into()]);
        return format!(
            "Anti-entropy compared {hashes} hashes to {purpose} {all} keys shared by {pair}."
        );
    }
    let (by, with) = (it.names.endpoint(by), it.names.node(with));
    match keys {
        0 => format!("{by} and {with} are in sync: their Merkle trees match ({bytes} bytes sent)."),
        _ => format!(
            "Anti-entropy between {by} and {with} repaired {} ({}, {bytes} bytes sent).",
            english::counted(keys, "key"),
            english::counted_as(hashes, "hash", "hashes")
        ),
    }
}

pub(super) fn collected(it: &Narrator<'_>, by: Endpoint, key: &Key) -> String {
    let cause = match it.view.map(|view| (view, view.settings.config.gc_grace)) {
        Some((_, Some(grace))) => {
            let grace = match grace.as_micros() {
                micros @ 1.. if micros.is_multiple_of(1_000_000) => {
                    format!("{} s", micros / 1_000_000)
                }
                _ => length(grace),
            };
            format!("The grace period of {grace} expired, so")
        }
        Some((view, None)) => match &fenced_holders(view, key)[..] {
            [] => "No node has an older version, so".into(),
            [node] => format!("{} is fenced and its copy is ignored, so", view.name(*node)),
            all => format!("{} are fenced and their copies are ignored, so", nodes(it.names, all)),
        },
        None => "Garbage collection:".into(),
    };
    let ((who, count), key) = (affected(it, by), key_words(key));
    format!("{cause} {who} {} the tombstone of {key}.", english::form(count, "drops", "drop"))
}
