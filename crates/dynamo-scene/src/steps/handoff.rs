//! Fallbacks and hints. A handoff ends when its hints are deleted.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Endpoint, Fact, Key, Message, NodeId, Subject, TaskKind};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::Record;

use super::narrator::{Narrator, versions};
use super::timeline::{At, Kind, Timeline};

#[derive(Clone, Debug, Default)]
pub(super) struct Handoff {
    /// The holders, owners and keys of undelivered hints.
    hints: Vec<(NodeId, NodeId, Key)>,
    /// The holders and owners that have had a caption in the latest handoff.
    told: Vec<(Endpoint, Endpoint)>,
}

/// Whether a message delivers a hint to its owner.
fn is_handoff(message: &Message) -> bool {
    let subject = message.as_write().map(|it| &it.subject);
    matches!(subject, Some(Subject::Task(task)) if matches!(task.kind, TaskKind::Handoff { .. }))
}

impl Handoff {
    pub fn see(&mut self, line: &mut Timeline, at: &At<'_>, is_reading: bool) {
        if at.is_loaded {
            return;
        }
        match &at.record.event {
            TraceEvent::Noted { node, fact: Fact::HintKept { owner, key } } => {
                self.hints.push((*node, *owner, key.clone()));
                if is_reading {
                    return;
                }
                let is_single = |kind| {
                    let step = line.find(&|it| it.kind == kind || it.kind == Kind::Request);
                    step.filter(|it| line.steps[*it].kind == kind)
                };
                let request = is_single(Kind::Request).map(|it| &line.steps[it]);
                if request.is_some_and(|it| it.requests.len() > 1) {
                    return;
                }
                // Before its response, the hint is part of the put.
                let is_waiting = request.is_some_and(|it| {
                    let last = at.trace.get(it.record).map(|it| &it.event);
                    !matches!(last, Some(TraceEvent::OperationEnded { .. }))
                });
                let requests = request.map(|it| it.requests.clone()).unwrap_or_default();
                if !is_waiting {
                    let (step, is_new) = line.carry_on(at, Kind::Hint, "");
                    (step.record, step.key, step.label) = (at.id, Some(key.clone()), "hint".into());
                    step.requests.extend(requests.into_iter().filter(|_| is_new));
                    step.add_node(*node);
                } else if let Some(step) = line.extend(&|it| it.kind == Kind::Request) {
                    step.record = at.id;
                }
                line.cue(at);
            }
            // A hint is also offered to a node that is still down, so only its arrival tells that a
            // handoff began when it was sent.
            TraceEvent::MessageArrived { sent } => {
                if let Some(Record { moment, event, .. }) = at.trace.get(*sent)
                    && let TraceEvent::MessageSent { name, message, .. } = event
                    && is_handoff(message)
                {
                    let (step, is_new) = line.carry_on(at, Kind::Handoff, "handoff");
                    self.told.retain(|_| !is_new);
                    step.start = step.start.min(*moment);
                    if !self.told.contains(&(name.from, name.to)) {
                        self.told.push((name.from, name.to));
                        (step.record, step.key) = (*sent, message.key().cloned());
                        line.cue_at(*sent, *moment);
                    }
                }
            }
            TraceEvent::Noted { node, fact: Fact::HintForgotten { owner, key } } => {
                self.hints.retain(|it| (it.0, it.1, &it.2) != (*node, *owner, key));
                let Some(step) = line.find(&|it| it.kind == Kind::Handoff) else { return };
                let step = line.resume(step);
                (step.record, step.key) = (at.id, Some(key.clone()));
                step.add_node(*owner);
                if self.hints.is_empty() {
                    line.cue(at);
                }
            }
            _ => {}
        }
    }
}

/// An acknowledgement can arrive after its sender has lost the data.
pub(super) fn is_current(it: &Narrator<'_>) -> bool {
    match it.fact() {
        Some((_, Fact::HintDelivered { owner, key } | Fact::HintForgotten { owner, key })) => {
            it.stores(*owner, key)
        }
        _ => true,
    }
}

pub(super) fn caption(it: &Narrator<'_>) -> Option<String> {
    let name = |node: &NodeId| it.names.node(*node);
    if let TraceEvent::MessageSent { name, message, .. } = &it.record.event {
        let write = message.as_write().filter(|_| is_handoff(message))?;
        let mut puts = write.versions.siblings().map(|(_, it)| it.request);
        let sent = versions(it.view, &write.slot.key, &mut puts);
        let (from, to) = (it.names.endpoint(name.from), it.names.endpoint(name.to));
        return Some(format!("Hinted handoff: {from} delivers {sent} to {to}."));
    }
    let (by, fact) = it.fact()?;
    Some(match fact {
        Fact::StandsIn { fallback, missing, .. } => {
            let state =
                if is_slow(it, *missing) { "is up but too slow" } else { "does not respond" };
            let is_cut = matches!(it.record.event, TraceEvent::Noted { node, .. }
                if it.view.links.cuts.holds_back(node.into(), (*fallback).into()));
            match (is_cut, name(missing), name(fallback)) {
                (true, missing, to) => {
                    format!("{missing} {state}, and {by} cannot reach fallback {to}.")
                }
                (false, missing, to) => format!("{missing} {state}, so {to} is its fallback."),
            }
        }
        Fact::HintKept { owner, key } => {
            let TraceEvent::Noted { node, .. } = it.record.event else { return None };
            let mut hints = it.view.nodes.get(&node)?.hints();
            let (.., hint) = hints.find(|(to, of, _)| (to, *of) == (owner, key))?;
            let kept = versions(it.view, key, &mut hint.siblings().map(|(_, it)| it.request));
            match (is_slow(it, *owner), name(owner)) {
                (true, owner) => {
                    format!("{owner} is up but too slow, so {by} keeps {kept} as a hint.")
                }
                (false, owner) => {
                    format!("Sloppy quorum: {by} keeps {kept} as a hint for {owner}.")
                }
            }
        }
        Fact::HintForgotten { owner, key } => {
            let stored = it.view.nodes.get(owner)?.replica(key)?;
            let stored = versions(it.view, key, &mut stored.siblings().map(|(_, it)| it.request));
            format!("Handoff complete: {} has {stored}, and {by} deletes its hint.", name(owner))
        }
        _ => return None,
    })
}

/// Whether only a delay explains that a node missed a timeout: it is up, no link is blocked, and no
/// message was lost recently.
fn is_slow(it: &Narrator<'_>, node: NodeId) -> bool {
    let is_lost = |it: &Record| matches!(it.event, TraceEvent::MessageLost { .. });
    it.is_up(node) && it.view.links.cuts.is_empty() && !it.earlier().any(is_lost)
}
