//! How far each part of a request has come, whether it has succeeded, failed or is in flight.

use dynamo_core::NodeId;
use dynamo_sim::View;
use dynamo_sim::trace::{EventId, Trace};

use super::fates::{is_outbound, is_request};
use super::past::Past;
use super::tally::Tally;
use super::{Account, Attempt, Claim, End, Forwarding, Halt, MessageObstacle, Statement};

/// Whether a claim only says that something takes its normal time.
pub(super) fn is_pending(claim: &Claim) -> bool {
    matches!(
        claim,
        Claim::Undelivered { why: MessageObstacle::Late { slow: None }, .. }
            | Claim::Halted { why: Halt::DiskBusy, .. }
    )
}

impl Account {
    /// The key's primaries on the ring that the request used.
    pub fn primaries(&self, trace: &Trace, view: &View) -> Vec<NodeId> {
        let (attempt, client) = (self.decisive(), self.started.request.client);
        let entry = self.started.via.map_or(client.into(), Into::into);
        let (by, at) = attempt.map_or((entry, self.began), |it| (it.coordinator, it.began));
        match Tally::all(Past { trace, view }, by, &self.started, at).first() {
            Some(tally) => tally.list.primaries().to_vec(),
            None => view.primaries(&self.started.key),
        }
    }

    /// The forwards and retries, and what the request ran into on its way to a coordinator.
    pub fn approach(&self, trace: &Trace, view: &View) -> Vec<Statement> {
        let past = Past { trace, view };
        let end = self.ended.as_ref().map_or(self.horizon, |(at, _)| *at);
        let mut all = self.turns(past);
        for message in self.messages.iter().filter(|it| it.sent == it.original && it.sent < end) {
            let next = self.turns.iter().find(|turn| (message.sent..end).contains(turn));
            // A response belongs here only if its loss has led to another try.
            if next.is_none() && !is_request(message.name.kind) {
                continue;
            }
            // A node that returns the request ends the wait for its receipt early.
            let is_returned = next.and_then(|turn| self.turn(past, *turn)).is_some_and(|turn| {
                matches!(turn.claim, Claim::Forwarded { why: Forwarding::Returned(_), .. })
            });
            let is_overdue = (next.is_some() || self.ended.is_some()) && !is_returned;
            for symptom in self.route(past, message, next.map_or(end, |turn| *turn)) {
                if symptom.claim.is_cause() && (is_overdue || !is_pending(&symptom.claim)) {
                    all.push(past.root(&symptom).unwrap_or(symptom));
                }
            }
        }
        all
    }

    /// Why a coordinator did not ask a node, or had no response from it in time.
    pub fn absence(
        &self,
        trace: &Trace,
        view: &View,
        attempt: &Attempt,
        node: NodeId,
    ) -> Option<Statement> {
        let past = Past { trace, view };
        let Some(contact) = attempt.contact(node) else {
            let symptom = self.avoided(past, attempt.coordinator, node, attempt.began)?;
            return past.root(&symptom).or(Some(symptom));
        };
        let successor = attempt.contacts.iter().find(|other| {
            other.asked > contact.asked && other.replica.hint() == Some(contact.replica.place())
        });
        let deadline = match (successor, attempt.end, &self.ended) {
            (Some(fallback), ..) => Some(fallback.asked),
            (_, Some((end, End::Missed)), _) => Some(end),
            (_, _, Some((end, _))) if self.success().is_none() => Some(*end),
            _ => None,
        };
        let at = deadline.unwrap_or(self.horizon);
        if contact.response.is_some_and(|response| response < at) {
            return None;
        }
        let symptom = self.silence(past, attempt, node, at)?;
        let is_overdue = deadline.is_some() || !is_pending(&symptom.claim);
        past.root(&symptom).or(is_overdue.then_some(symptom))
    }

    /// What has ruled out fallbacks for an attempt, apart from their own faults.
    pub fn ruled_out(&self, trace: &Trace, view: &View, attempt: &Attempt) -> Option<Statement> {
        let failed = attempt.end.filter(|(_, end)| *end != End::Met);
        self.restriction(Past { trace, view }, attempt, failed.map_or(self.horizon, |(at, _)| at))
    }

    /// The last record so far of a coordinator's read or write to a node: its sending, its arrival
    /// or loss, or the disk write.
    pub fn delivery(&self, attempt: &Attempt, node: NodeId) -> Option<EventId> {
        let (by, asked) = (attempt.coordinator, attempt.contact(node)?.asked);
        let message = self.messages.iter().find(|message| {
            let name = &message.name;
            let is_to_replica = is_outbound(name.kind) && !is_request(name.kind);
            is_to_replica && message.sent > asked && (name.from, name.to) == (by, node.into())
        })?;
        let end = message.end.map_or(message.sent, |(end, _)| end);
        Some(self.stored(attempt, node).unwrap_or(end))
    }

    /// The record in which a node stored the put for a coordinator.
    pub fn stored(&self, attempt: &Attempt, node: NodeId) -> Option<EventId> {
        let jobs = self.jobs.iter().filter(|job| job.first > attempt.began);
        jobs.filter(|job| (job.node, job.coordinator) == (node, attempt.coordinator))
            .find_map(|job| job.stored)
    }
}
