//! Fallbacks and hints. A handoff ends when its hints are deleted.

use dynamo_analysis::account::{Account, Claim, MessageObstacle};
use dynamo_core::id::TaskKind;
use dynamo_core::message::{MessageName, Write};
use dynamo_core::{Endpoint, Fact, Key, Message, NodeId, Operation, Outcome, Strictness};
use dynamo_sim::trace::{EventId, Record, Trace};
use dynamo_sim::{TraceEvent, View, hold};

use super::narrator::{MOST_READ, Narrator};
use super::subject::{StepKind, StepSubject};
use super::timeline::{At, Timeline};
use super::writes::WriteWords;
use crate::claims::{Fragment, Words};

#[derive(Clone, Debug, Default)]
pub(super) struct Handoff {
    /// The holders, owners and keys of undelivered hints.
    hints: Vec<(NodeId, NodeId, Key)>,
    /// The holders and owners that have had a caption in the latest handoff.
    told: Vec<(Endpoint, Endpoint)>,
}

/// Whether a message delivers a hint to its owner.
pub(crate) fn is_handoff(message: &Message) -> bool {
    let subject = message.as_write().map(|it| &it.subject);
    matches!(subject, Some(dynamo_core::id::Subject::Task(task)) if matches!(task.kind, TaskKind::Handoff { .. }))
}

impl Handoff {
    pub(crate) fn see(&mut self, line: &mut Timeline, at: &At<'_>, is_reading: bool) {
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
                    let step = line.find(&|it| it.kind == kind || it.kind == StepKind::Request);
                    step.filter(|it| line.steps[*it].kind == kind)
                };
                let request = is_single(StepKind::Request).map(|it| &line.steps[it]);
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
                    let (step, is_new) = line.carry_on(at, StepSubject::Hint);
                    (step.record, step.key) = (at.id, Some(key.clone()));
                    step.set_subject(StepSubject::Hint, at);
                    step.requests.extend(requests.into_iter().filter(|_| is_new));
                    step.add_node(*node);
                } else if let Some(step) = line.extend(&|it| it.kind == StepKind::Request) {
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
                    let (step, is_new) = line.carry_on(at, StepSubject::Handoff);
                    self.told.retain(|_| !is_new);
                    step.start = step.start.min(*moment);
                    if !self.told.contains(&(name.from, name.to)) {
                        self.told.push((name.from, name.to));
                        (step.record, step.key) = (*sent, message.key().cloned());
                        line.cue_at(*sent, *moment);
                    }
                }
            }
            TraceEvent::Noted { node, fact: Fact::HintDeleted { owner, key } } => {
                self.hints.retain(|it| (it.0, it.1, &it.2) != (*node, *owner, key));
                let Some(step) = line.find(&|it| it.kind == StepKind::Handoff) else { return };
                if is_redirected(at.trace, at.id) {
                    return;
                }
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

pub(super) fn fallback(it: &Narrator<'_>, by: Endpoint, to: NodeId, missing: NodeId) -> String {
    let silent = || format!("{} does not respond", it.names.node(missing));
    let fault = || {
        let (view, account) = (it.view?, Account::behind(it.trace, it.view?, it.id)?);
        Words::of(&account, view).present(&account.lasting_faults(
            it.trace,
            view,
            by,
            &[missing],
        )?)
    };
    let reason = reason(it, missing).or_else(fault).unwrap_or_else(silent);
    let is_cut = it.view.is_some_and(|it| it.links.cuts.holds_back(by, to.into()));
    let (by, to) = (it.names.endpoint(by), it.names.node(to));
    match is_cut {
        true => format!("{reason}, and {by} cannot reach fallback {to}."),
        false => format!("{reason}, so {to} is its fallback."),
    }
}

/// The versions in a hint.
pub(super) fn hinted(it: &Narrator<'_>, by: Endpoint, owner: NodeId, key: &Key) -> String {
    let hint = it.node(by).and_then(|it| it.hints().find(|it| (it.0, it.1) == (owner, key)));
    it.data(key, hint.map(|it| it.2))
}

/// A stored hint, in the words of the log and the result card.
pub(super) fn kept(it: &Narrator<'_>, by: Endpoint, what: &str, owner: NodeId) -> String {
    let rule = || {
        let account = it.view.and_then(|view| Account::behind(it.trace, view, it.id));
        rule(account.map_or(Strictness::Sloppy, |account| account.started.strictness))
    };
    stored(it, reason(it, owner).or_else(rule), by, what, owner)
}

/// Why a request has hints. A local quorum has them too, but they do not count.
pub(super) fn rule(strictness: Strictness) -> Option<String> {
    (strictness != Strictness::Local).then(|| "Sloppy quorum".into())
}

/// A stored hint, after its reason.
pub(super) fn stored(
    it: &Narrator<'_>,
    reason: Option<String>,
    by: Endpoint,
    what: &str,
    owner: NodeId,
) -> String {
    let hint = WriteWords::one(&it.names.endpoint(by), &it.names.node(owner), what).hint();
    let reason = reason.map(|it| it + ": ").unwrap_or_default();
    format!("{reason}{hint}")
}

pub(super) fn delivery(it: &Narrator<'_>, name: &MessageName, write: &Write) -> String {
    let sent = it.data(&write.slot.key, Some(&write.versions));
    let [from, to] = [name.from, name.to].map(|end| it.names.endpoint(end));
    WriteWords::one(&from, &to, &sent).handoff(it.fate(&name.subject, name.to))
}

pub(super) fn complete(it: &Narrator<'_>, by: &str, owner: NodeId, key: &Key) -> Option<String> {
    if is_redirected(it.trace, it.id) {
        return Some(WriteWords::one(by, &it.names.node(owner), "the data").hint_redirected());
    }
    let has_changed = it.earlier().find_map(|record| match &record.event {
        TraceEvent::DiskCompleted { asked, node, outcome: Outcome::Merged { changed, .. } }
            if *node == owner =>
        {
            matches!(it.trace.operation(*asked)?, Operation::Merge { slot, .. } if slot.key == *key)
                .then_some(*changed)
        }
        _ => None,
    });
    let stored = it.replica(owner.into(), key)?;
    let was_redundant = has_changed == Some(false);
    Some(WriteWords::one(by, &it.names.node(owner), &stored).handoff_complete(was_redundant))
}

/// Whether the hint that a record deletes went to other nodes than its owner.
fn is_redirected(trace: &Trace, deletion: EventId) -> bool {
    let noted = |id| match &trace.get(EventId(id))?.event {
        TraceEvent::Noted { node, fact } => Some((*node, fact)),
        _ => None,
    };
    let Some((holder, Fact::HintDeleted { owner, key })) = noted(deletion.0) else {
        return false;
    };
    let earlier = (0..deletion.0).rev().take(MOST_READ).filter_map(noted);
    let cause = earlier.filter(|it| it.0 == holder).find_map(|(_, fact)| match fact {
        Fact::HintDelivered { owner: to, key: of } if (to, of) == (owner, key) => Some(false),
        Fact::HintRerouted { owner: to, key: of } if (to, of) == (owner, key) => Some(true),
        _ => None,
    });
    cause.unwrap_or(false)
}

/// Why the request behind a record did without a node, unless the picture shows that by itself.
fn reason(it: &Narrator<'_>, node: NodeId) -> Option<String> {
    let (view, account) = (it.view?, Account::behind(it.trace, it.view?, it.id)?);
    let mut detours =
        account.attempts.iter().rev().flat_map(|attempt| account.detours(it.trace, view, attempt));
    let claim = detours.find(|detour| detour.node == node)?.reason.claim;
    if claim.is_obvious() && !is_released(&claim, view) {
        return None;
    }
    Words::of(&account, view).clause(&claim).map(Fragment::capitalized)
}

/// Whether a claim is about a hold that the picture no longer shows.
fn is_released(claim: &Claim, view: &View) -> bool {
    let Claim::Undelivered { from, to, why: MessageObstacle::Held, .. } = claim else {
        return false;
    };
    hold::held(view).all(|(_, flight)| (flight.name.from, flight.name.to) != (*from, *to))
}
