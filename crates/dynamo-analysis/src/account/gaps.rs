//! Why a coordinator lacked its quorum, after asking the replicas or before.

use dynamo_core::effect::Refusal;
use dynamo_core::ring::{Replica, Role};
use dynamo_core::{Endpoint, NodeId, NotFound};
use dynamo_sim::trace::{Access, EventId};

use super::past::Past;
use super::tally::{Tally, ring_counts, shortfall};
use super::{Account, Attempt, Claim, Discount, Statement};

impl Account {
    /// Why the slots of a ring that lacks its quorum were empty.
    pub(super) fn gaps(&self, past: Past<'_>, attempt: &Attempt, at: EventId) -> Vec<Statement> {
        let (started, by) = (&self.started, attempt.coordinator);
        // A coordinator sends a put only after it has stored it.
        let own = self.jobs.iter().find(|job| job.first > attempt.began && by == job.node.into());
        let own = own
            .filter(|job| !self.is_get() && job.first < at && job.stored.is_none_or(|it| it >= at));
        if let Some(busy) = own.and_then(|job| Self::unfinished(past, job, at)) {
            return Vec::from([busy]);
        }
        if !attempt.is_exact {
            let silent = attempt.contacts.iter().filter(|it| it.response.is_none_or(|id| id >= at));
            return silent
                .filter_map(|it| self.silence(past, attempt, it.replica.node, at))
                .collect();
        }
        let mut all: Vec<Statement> = Vec::new();
        for tally in &attempt.tallies {
            let counted = attempt.counted(started, tally, at);
            let Some((counted, needed)) = shortfall(started, &counted) else { continue };
            let count = tally.eligible.len();
            if count < needed.into() {
                all.push(Statement {
                    claim: Claim::TooFewReplicas { count, needed },
                    proof: attempt.began,
                    at,
                });
            }
            for primary in tally.eligible.iter().filter(|it| tally.slot(**it).is_none()) {
                let is_filled = counted.iter().any(|slot| slot.place() == *primary);
                // A ring that was added later can leave out a node that was asked for another.
                let reason = match attempt.contact(*primary) {
                    _ if is_filled => None,
                    Some(asked) if asked.response.is_some_and(|id| id < at) => None,
                    Some(_) => self.silence(past, attempt, *primary, at),
                    None => self.avoided(past, by, *primary, attempt.began.max(tally.since)),
                };
                all.extend(reason);
            }
            for slot in tally.slots.iter().filter(|slot| !counted.contains(slot)) {
                let Some(contact) = attempt.contact(slot.node).filter(|it| it.asked < at) else {
                    continue;
                };
                let rival = counted.iter().find(|other| other.place() == slot.place());
                let may_count = tally.may_count(*slot, started.strictness);
                let Some(proof) = contact.response.filter(|response| *response < at) else {
                    let matters = rival.is_none() && may_count;
                    all.extend(
                        matters.then(|| self.silence(past, attempt, slot.node, at)).flatten(),
                    );
                    continue;
                };
                let counts_empty = started.access == Access::Get { not_found: NotFound::Counts };
                let why = match (slot.role, rival) {
                    _ if contact.is_empty && !counts_empty => Discount::Empty,
                    (_, Some(rival)) => Discount::SameSlot(rival.node),
                    (Role::Primary, _) if !may_count => Discount::OtherZone,
                    (Role::Primary, _) => continue,
                    (Role::Fallback { .. }, _) if contact.counts_from.is_none_or(|it| it >= at) => {
                        Discount::NoHint
                    }
                    (Role::Fallback { .. }, _) => Discount::Fallback,
                };
                all.push(Statement { claim: Claim::Uncounted { node: slot.node, why }, proof, at });
            }
        }
        all
    }

    /// Why a coordinator asked nobody.
    pub(super) fn rejection(
        &self,
        past: Past<'_>,
        attempt: &Attempt,
        why: Refusal,
        at: EventId,
    ) -> Vec<Statement> {
        let by = attempt.coordinator;
        let mut all = Vec::from([Statement { claim: Claim::Rejected { by, why }, proof: at, at }]);
        let reported = match (why, by) {
            (Refusal::NoRoom, Endpoint::Node(node)) if !attempt.contacts.is_empty() => {
                return self.skip(past, by, node, at).into_iter().collect();
            }
            (Refusal::NoRoom, _) => None,
            (
                Refusal::TooFewReachable { reachable, needed }
                | Refusal::TooFewPrimaries { reachable, needed },
                _,
            ) => Some((reachable, needed)),
            (Refusal::BadContext(_) | Refusal::TooFewAnswers { .. } | Refusal::NoAnswer, _) => {
                return all;
            }
        };
        // A client library can drop its suspicions when it receives a ring, which leaves no record.
        let polled = past.ring_source(by, at).map(|(_, sent)| sent);
        let mut starts = [Some(EventId(0)), polled].into_iter().flatten();
        all.extend(
            starts
                .find_map(|since| self.shortage(past, by, reported, (since, at)))
                .into_iter()
                .flatten(),
        );
        all
    }

    /// The nodes that a coordinator avoided for what it has learned within a span. `None` if they do
    /// not agree with the count that a client library has reported.
    fn shortage(
        &self,
        past: Past<'_>,
        by: Endpoint,
        reported: Option<(u8, u8)>,
        (since, at): (EventId, EventId),
    ) -> Option<Vec<Statement>> {
        let (started, known) = (&self.started, |claim| Statement { claim, proof: at, at });
        let skip = |node: NodeId| self.skip(past, by, node, at).filter(|skip| skip.proof >= since);
        let mut tallies = Tally::all(past, by, started, at);
        for tally in &mut tallies {
            tally.plan(past, started.strictness, &|node| skip(node).is_some());
        }
        let usable = |tally: &Tally| -> Vec<Replica> {
            tally
                .slots
                .iter()
                .filter(|slot| tally.may_count(**slot, started.strictness))
                .copied()
                .collect()
        };
        let short =
            tallies.iter().find_map(|tally| Some((tally, shortfall(started, &usable(tally))?)));
        let agrees = short.as_ref().is_some_and(|(_, (had, needed))| {
            reported.is_none_or(|reported| reported == (had.len() as u8, *needed))
        });
        let tally = short.map(|(tally, _)| tally).or(tallies.first());
        let (tally, mut all) =
            (tally.filter(|_| agrees || matches!(by, Endpoint::Node(_)))?, Vec::new());
        if agrees && tallies.len() > 1 {
            all.push(known(Claim::Rings {
                by,
                rings: ring_counts(started, &tallies, &usable),
                is_rejected: true,
            }));
        }
        let (count, needed) = (tally.eligible.len(), reported.map_or(started.needed, |it| it.1));
        if count < needed.into() {
            all.push(known(Claim::TooFewReplicas { count, needed }));
        } else if past.has_wrong_detector(by, at) == Some(true) {
            all.push(known(Claim::WrongDetector { by }));
        }
        let has_fallbacks = started.strictness.primaries(started.needed) < needed
            && past.view.settings.config.hinted_handoff;
        let others = tally.list.others().iter().filter(|_| has_fallbacks);
        all.extend(tally.eligible.iter().chain(others).filter_map(|node| skip(*node)));
        Some(all)
    }
}
