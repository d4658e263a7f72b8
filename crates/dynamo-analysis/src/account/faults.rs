//! From symptoms to the faults behind them.
//!
//! One crash shows as a lost write, a suspicion or a failed forward, depending on the node that
//! received the request and on what it had learned before. A text names the crash in each case.

use std::collections::BTreeMap;

use dynamo_core::{Endpoint, NodeId};
use dynamo_sim::View;
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::{EventId, Loss, Trace};

use super::past::Past;
use super::tally::Tally;
use super::{Account, Claim, Failure, Halt, MessageObstacle, Skip, Statement};

impl Past<'_> {
    /// The gravest fault that keeps a node from serving an endpoint.
    pub(super) fn fault(self, by: Endpoint, node: NodeId, at: EventId) -> Option<Statement> {
        FaultKind::ALL.into_iter().find_map(|kind| self.fault_of_kind(kind, by, node, at))
    }

    /// A fault of one kind, if it keeps a node from serving an endpoint.
    pub(super) fn fault_of_kind(
        self,
        kind: FaultKind,
        by: Endpoint,
        node: NodeId,
        at: EventId,
    ) -> Option<Statement> {
        let proof = match kind {
            FaultKind::Crash => self.crash(node, at).filter(|_| self.started(node, at).is_none()),
            FaultKind::Partition => self.separation(by, node, at),
            FaultKind::Pause => self.pause(node, self.time(at), at),
            FaultKind::Slow => self.slowdown(node, at),
            // The node still serves gets. A write that it refuses is a `Halt`.
            FaultKind::DiskFull => None,
            // What these do to a message is a `MessageObstacle`.
            FaultKind::HeldLinks | FaultKind::BadLink | FaultKind::Message => None,
            // The node responds as usual, and the diagnosis finds what is wrong with the result.
            FaultKind::DataLoss
            | FaultKind::BadSector
            | FaultKind::Clock
            | FaultKind::ReusedIdentity => None,
        }?;
        let cut_from = (kind == FaultKind::Partition).then_some(by);
        Some(Statement { claim: Claim::Faulty { node, why: kind, cut_from }, proof, at })
    }

    /// The command that blocks a link between an endpoint and a node, in either direction.
    fn separation(self, by: Endpoint, node: NodeId, at: EventId) -> Option<EventId> {
        let mut links = [(by, node.into()), (node.into(), by)].into_iter();
        links.find_map(|link| self.block(link, true, at))
    }

    /// The fault of which a statement is only a symptom.
    pub(super) fn root(self, symptom: &Statement) -> Option<Statement> {
        match symptom.claim {
            Claim::Skipped { by, node, why: Skip::Suspected } => self.fault(by, node, symptom.at),
            Claim::Halted { node, why: Halt::DiskBusy } => {
                self.fault(node.into(), node, symptom.at)
            }
            Claim::Undelivered { why: MessageObstacle::Late { slow: Some(node) }, .. } => self
                .fault(node.into(), node, symptom.proof)
                .filter(|fault| matches!(fault.claim, Claim::Faulty { why: FaultKind::Slow, .. })),
            Claim::Undelivered { kind, from, to: Endpoint::Node(node), ref why } => match why {
                // The receiver of a reply is the coordinator, which the text is not about.
                _ if !super::fates::is_outbound(kind) => None,
                MessageObstacle::Lost(Loss::ReceiverDown | Loss::Cut) => {
                    self.fault(from, node, symptom.proof)
                }
                MessageObstacle::Down | MessageObstacle::Cut => self.fault(from, node, symptom.at),
                _ => None,
            },
            _ => None,
        }
    }
}

/// One fault for each node, in an order that does not depend on the path of the request.
pub(super) fn in_order(faults: Vec<Statement>) -> Vec<Statement> {
    let keyed = faults.into_iter().filter_map(|fault| match fault.claim {
        Claim::Faulty { node, why, .. } => Some(((why, node), fault)),
        _ => None,
    });
    keyed.collect::<BTreeMap<_, _>>().into_values().collect()
}

impl Account {
    /// Adds the faults of the other primaries to those that a request happened to run into, so that
    /// the list is the same on every path.
    fn completed(&self, past: Past<'_>, mut faults: Vec<Statement>) -> Vec<Statement> {
        if let Some(attempt) = self.decisive().filter(|_| !faults.is_empty())
            && let Some((end, _)) = attempt.end
            && self.ended.as_ref().is_some_and(|(result, _)| end < *result)
            && let [tally] = &Tally::all(past, attempt.coordinator, &self.started, end)[..]
        {
            let responders = attempt.responders();
            for node in &tally.eligible {
                let has_responded = responders.iter().any(|contact| contact.replica.node == *node);
                let matters = |fault: &Statement| !has_responded && fault.claim.is_obvious();
                faults.extend(past.fault(attempt.coordinator, *node, end).filter(matters));
            }
        }
        in_order(faults)
    }

    /// What keeps some nodes from serving an endpoint now, if each of them has a fault.
    pub fn lasting_faults(
        &self,
        trace: &Trace,
        view: &View,
        by: Endpoint,
        nodes: &[NodeId],
    ) -> Option<Vec<Statement>> {
        let faults = nodes.iter().map(|node| Past { trace, view }.fault(by, *node, self.horizon));
        faults.collect::<Option<_>>().map(in_order)
    }

    /// The faults that an unfinished request has run into.
    pub fn faults_so_far(&self, trace: &Trace, view: &View) -> Vec<Statement> {
        let past = Past { trace, view };
        let paths = self.paths(past, self.horizon);
        in_order(paths.values().flatten().filter_map(|symptom| past.root(symptom)).collect())
    }

    /// What a short text says about a failure: the faults, then what they do not explain.
    pub(super) fn causes(&self, past: Past<'_>, failure: &Failure) -> Vec<Statement> {
        let is_tried = |it: &Statement| matches!(it.claim, Claim::Skipped { why: Skip::Tried, .. });
        let mut symptoms: Vec<&Statement> = failure.decisive.iter().collect();
        // A forwarder runs out of nodes because of what happened on its earlier paths.
        if failure.decisive.iter().any(is_tried) {
            symptoms.extend(failure.all.iter().filter(|earlier| earlier.claim.is_cause()));
            if symptoms.iter().any(|symptom| symptom.claim.is_cause() && !is_tried(symptom)) {
                symptoms.retain(|symptom| !is_tried(symptom));
            }
        }
        let [mut rings, mut faults, mut others, mut suspicions]: [Vec<Statement>; 4] =
            Default::default();
        for symptom in symptoms {
            match (past.root(symptom), &symptom.claim) {
                (Some(fault), _) => faults.push(fault),
                (None, Claim::Rings { .. }) => rings.push(symptom.clone()),
                (None, Claim::Skipped { .. }) => suspicions.push(symptom.clone()),
                // It says why a remedy was missing, which only "Why?" has room for.
                (None, Claim::AllReplicas) => {}
                (None, _) => others.push(symptom.clone()),
            }
        }
        [rings, self.completed(past, faults), others, suspicions].concat()
    }
}
