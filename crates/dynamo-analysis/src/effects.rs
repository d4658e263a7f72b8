//! Every hint, handoff, repair and transfer of a run. They are read from the records that prove
//! them, because many have no step, or happen long after their request.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{
    ClientId, Endpoint, Fact, Key, NodeId, Operation, Outcome, RequestId, Store, Versions,
};
use dynamo_sim::trace::{Ended, EventId, Record, Trace};
use dynamo_sim::{Moment, Run, TraceEvent};

use crate::causality::causes;
use crate::writes::{EndedWrite, Fate, sender_keeps_key};

/// What one endpoint has done for a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// It stored a put of this client, which had given up.
    LatePut(ClientId),
    /// It stored a hint.
    Hint,
    /// The owner stored a hint, or had no room for it.
    Handoff(Fate),
    /// It deleted a hint that the owner had acknowledged, after a write that ended like this.
    HintDeleted(Fate),
    /// It deleted a hint that it had sent to the key's new owners.
    HintRerouted,
    /// Without a fate, no record shows how the write ended.
    ReadRepair(Option<Fate>),
    /// It sent a key in an anti-entropy exchange.
    AntiEntropy(Fate),
    /// It sent a key to a new owner.
    Transfer(Fate),
    /// It keeps a key that has moved, because an owner has no room to confirm it.
    CopyKept,
}

/// An action on one key.
#[derive(Clone, Debug)]
pub struct Effect {
    /// What was done.
    pub action: Action,
    /// When it ended.
    pub moment: Moment,
    /// Who did it.
    pub by: Endpoint,
    /// The node that it was done for.
    pub node: NodeId,
    /// The key.
    pub key: Key,
    /// The puts whose versions were written. For a deleted hint, those that its owner has.
    pub puts: Vec<RequestId>,
    /// The request that led to it.
    pub request: Option<RequestId>,
    /// The replica or the hint that a read repair has written.
    pub store: Store,
    /// Whether the sender of a transfer stays a primary of the key.
    pub sender_keeps_key: bool,
}

/// A sender, a receiver and a key.
type Route = (Endpoint, NodeId, Key);

/// The effects of a run so far.
#[derive(Default)]
pub struct Effects {
    all: Vec<Effect>,
    /// The indices of the read repairs that have not reached a disk, by their get.
    open_repairs: BTreeMap<RequestId, Vec<usize>>,
    unconfirmed: BTreeSet<RequestId>,
    rerouted: BTreeSet<Route>,
    /// How the last handoff has ended, and the puts whose versions the owner had afterwards.
    handed_off: BTreeMap<Route, (Fate, Vec<RequestId>)>,
    /// A write to a full disk is repeated at every scan, and told once.
    refused: BTreeSet<Route>,
}

fn puts(versions: &Versions) -> Vec<RequestId> {
    versions.siblings().map(|(_, sibling)| sibling.request).collect()
}

impl Effects {
    /// Reads the next record.
    pub fn see(&mut self, trace: &Trace, id: EventId, record: &Record) {
        let moment = record.moment;
        match &record.event {
            TraceEvent::OperationEnded { request, ended: Ended::Unknown(_) } => {
                self.unconfirmed.insert(*request);
            }
            TraceEvent::DiskCompleted { node, asked, outcome: Outcome::Updated { .. } } => {
                if let Some(Operation::Update { slot, request, .. }) = trace.operation(*asked)
                    && self.unconfirmed.remove(request)
                {
                    let effect = self.add(
                        Action::LatePut(request.client),
                        moment,
                        ((*node).into(), *node, slot.key.clone()),
                    );
                    effect.request = Some(*request);
                    effect.puts = vec![*request];
                }
            }
            TraceEvent::DiskCompleted {
                outcome: Outcome::Merged { .. } | Outcome::NoRoom, ..
            }
            | TraceEvent::MessageLost { .. } => {
                if let Some(write) = EndedWrite::ended_by(trace, id) {
                    self.see_write(&write, record);
                }
            }
            TraceEvent::Noted { node, fact } => {
                self.see_decision(trace, record, (*node).into(), fact)
            }
            TraceEvent::ClientNoted { client, fact } => {
                self.see_decision(trace, record, (*client).into(), fact)
            }
            _ => {}
        }
    }

    fn see_decision(&mut self, trace: &Trace, record: &Record, by: Endpoint, fact: &Fact) {
        let moment = record.moment;
        let route = |node: &NodeId, key: &Key| (by, *node, key.clone());
        match fact {
            Fact::HintKept { owner, key } => {
                let effect = self.add(Action::Hint, moment, route(owner, key));
                (effect.request, effect.puts) = hinted(trace, record).unwrap_or_default();
            }
            Fact::HintRerouted { owner, key } => _ = self.rerouted.insert(route(owner, key)),
            Fact::HintDelivered { owner, key } => _ = self.rerouted.remove(&route(owner, key)),
            Fact::HintDeleted { owner, key } if self.rerouted.contains(&route(owner, key)) => {
                self.add(Action::HintRerouted, moment, route(owner, key));
            }
            Fact::HintDeleted { owner, key } => {
                let handoff = self.handed_off.remove(&route(owner, key));
                let (fate, stored) = handoff.unwrap_or((Fate::Stored, Vec::new()));
                self.add(Action::HintDeleted(fate), moment, route(owner, key)).puts = stored;
            }
            Fact::ReadRepair { request, key, node } => {
                self.open_repairs.entry(*request).or_default().push(self.all.len());
                self.add(Action::ReadRepair(None), moment, route(node, key)).request =
                    Some(*request);
            }
            _ => {}
        }
    }

    fn see_write(&mut self, write: &EndedWrite<'_>, record: &Record) {
        let moment = record.moment;
        let action = match &write.subject {
            Subject::Request(get) => return self.end_repair(*get, write, moment),
            Subject::Task(task) => match task.kind {
                TaskKind::Handoff { .. } => Action::Handoff(write.fate),
                TaskKind::Repair { .. } => Action::AntiEntropy(write.fate),
                TaskKind::Return { .. } if write.fate == Fate::DiskFull => Action::CopyKept,
                TaskKind::Transfer { .. } | TaskKind::Return { .. } => Action::Transfer(write.fate),
                _ => return,
            },
            Subject::Poll(_) => return,
        };
        let route = (write.from, write.to, write.slot.key.clone());
        if let Action::Handoff(fate) = action
            && let TraceEvent::DiskCompleted { outcome: Outcome::Merged { versions, .. }, .. } =
                &record.event
        {
            self.handed_off.insert(route.clone(), (fate, puts(versions)));
        }
        match write.fate {
            Fate::Stored => _ = self.refused.remove(&route),
            Fate::DiskFull if self.refused.insert(route.clone()) => {}
            _ => return,
        }
        self.add(action, moment, route).puts = puts(write.versions);
    }

    fn end_repair(&mut self, get: RequestId, write: &EndedWrite<'_>, moment: Moment) {
        let Some(open) = self.open_repairs.get_mut(&get) else { return };
        let is_meant =
            |index: &usize| (self.all[*index].by, self.all[*index].node) == (write.from, write.to);
        let Some(position) = open.iter().position(is_meant) else { return };
        let repair = &mut self.all[open[position]];
        repair.action = Action::ReadRepair(Some(write.fate));
        repair.store = write.slot.store;
        repair.moment = moment;
        repair.puts = puts(write.versions);
        // After a failure, a duplicate of the message can still succeed.
        if matches!(write.fate, Fate::Stored | Fate::Redundant) {
            open.remove(position);
        }
    }

    fn add(&mut self, action: Action, moment: Moment, (by, node, key): Route) -> &mut Effect {
        let index = self.all.len();
        self.all.push(Effect {
            action,
            moment,
            by,
            node,
            key,
            puts: Vec::new(),
            request: None,
            store: Store::Main,
            sender_keeps_key: false,
        });
        &mut self.all[index]
    }

    /// All effects, in the order of time.
    pub fn finish(mut self, run: &Run) -> Vec<Effect> {
        self.all.sort_by_cached_key(|effect| effect.moment);
        let mut cursor = run.cursor();
        for effect in self.all.iter_mut().filter(|it| matches!(it.action, Action::Transfer(_))) {
            cursor.seek(run, effect.moment);
            effect.sender_keeps_key = sender_keeps_key(cursor.view(), effect.by, &effect.key);
        }
        self.all
    }
}

/// The request whose write a record notes as a hint, and the puts that the hint then has.
fn hinted(trace: &Trace, record: &Record) -> Option<(Option<RequestId>, Vec<RequestId>)> {
    causes(trace, record.cause?).find_map(|(id, cause)| {
        let TraceEvent::DiskCompleted { asked, outcome, .. } = &cause.event else {
            return None;
        };
        let (Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. }) = outcome else {
            return None;
        };
        let request = match (trace.operation(*asked)?, EndedWrite::ended_by(trace, id)) {
            (&Operation::Update { request, .. }, _)
            | (_, Some(EndedWrite { subject: Subject::Request(request), .. })) => Some(request),
            _ => None,
        };
        Some((request, puts(versions)))
    })
}
