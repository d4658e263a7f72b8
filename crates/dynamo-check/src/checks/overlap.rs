//! **overlap**: a read finds every acknowledged write that R + W > N promises it.
//!
//! Always: a get that began after a put of its key was acknowledged covers that put if
//! R + F - S > N. Judged at every answer.
//!
//! - F is the number of owners that had stored the put for its coordinator when the get began. It
//!   does not count disks that lost the put, nor the owners that the key had beyond N because
//!   members were changing. Each removal that had not ended when the put began takes one away.
//! - S is the number of owners that seemed down to the coordinator of the get, so that it asked
//!   others in their place, or for which a fallback answered from its hints.
//! - N is the largest since the put began.
//!
//! All three come from what happened, not from what a ring says. A node that gave its copy away
//! still counts, since its successor must have it. Once all primaries store a put again after a disk
//! fault or a removal, F is their number. Requests that a former member coordinates are skipped:
//! nobody waits until it has heard of a change. Two local quorums in one zone must also overlap if
//! R + W exceeds the replicas in that zone (`causes/reads.rs`). The result counts the stale
//! reads that had no guarantee, and explains the first.
//!
//! A get that demands answers of owners hears so many of them, however many seem down. An owner that
//! was silent for too long counts as down though the phi detector has not given it up yet.

mod missed;
#[cfg(test)]
mod tests;

use dynamo_core::collections::Set;
use dynamo_core::ring::Replica;
use dynamo_core::{NodeId, RequestId, Store};
use dynamo_sim::trace::{Ended, EventId, Started};
use dynamo_sim::{Finding, Time, TraceEvent, english};

use crate::causes::{Evidence, Known, gap};
use crate::check::Named;
use crate::check::property::{Note, Property, Step, Verdict};
use crate::clients::Rule;
use crate::detail::REMOVAL;
use crate::model::{Reply, Round};
use crate::oracle::writers;
use missed::MissedPuts;

pub(crate) const MUST_OVERLAP: &str = "although their quorums must overlap";

/// The name in run texts and links.
pub(crate) const NAME: &str = "overlap";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Overlap {
    /// The number of stale reads without a guarantee, and the first.
    skipped: Option<(u32, Note)>,
    has_breach: bool,
    missed: MissedPuts,
}

/// R - S for a get.
fn heard(get: &Started, known: &Known) -> usize {
    let (transitions, mut down, mut gone) = (&known.transitions, Set::<NodeId>::new(), Set::new());
    for round in known.requests.rounds(get.request) {
        // A fallback without a hint may be the new owner in place of one that declined.
        let is_new_owner = |it: Replica| {
            let has_data = round.read(it.node).is_some_and(|it| !it.is_empty());
            !has_data || known.oracle.at(&get.key, &(it.node, Store::Main)).is_some()
        };
        for (replica, at) in &round.asked {
            let suspicion = known.trails.suspicions.get(&(round.by, replica.place()));
            let is_suspected = suspicion.is_some_and(|it| it.ended > round.began);
            let is_replaced = match round.reply(replica.place()) {
                Some(Reply::NotMine) => !is_new_owner(*replica),
                _ => *at != round.began,
            };
            down.extend(replica.hint().filter(|_| is_suspected || is_replaced));
            if transitions.is_gone(replica.node) || round.gone.contains(&replica.node) {
                gone.insert(replica.node);
            } else if transitions.is_removed(replica.node) {
                down.insert(replica.node);
            }
        }
    }
    let owners = get.strictness.primaries(get.needed).into();
    usize::from(get.needed).saturating_sub(down.len()).max(owners).saturating_sub(gone.len())
}

/// Whether a get that began at this event and heard so many owners must find a put.
fn must_find(put: RequestId, began: EventId, heard: usize, known: &Known) -> bool {
    let Known { transitions, losses, oracle, .. } = known;
    let overlaps = |copies: usize, since: EventId| {
        let n = transitions.largest_n_since(since).into();
        heard + copies.min(n).saturating_sub(transitions.removals_since(since).len()) > n
    };
    let (since, taken) = (oracle.puts.began(put), losses.taken(put, oracle));
    let copies = |round: &Round| {
        let is_lost = |node, at| taken.iter().any(|(_, loss)| loss.node == node && loss.at > at);
        let stored = round.stored.iter().filter(|(node, at)| *at < began && !is_lost(*node, *at));
        let extra = round.owners.len().saturating_sub(transitions.largest_n_since(since).into());
        stored.map(|it| it.0).collect::<Set<NodeId>>().len().saturating_sub(extra)
    };
    let recovery = losses.recovery(put, began).filter(|_| losses.disk_fault(put, began).is_none());
    known.requests.rounds(put).iter().any(|it| !it.is_outside && overlaps(copies(it), since))
        || recovery.is_some_and(|it| overlaps(it.replicas, it.at))
}

fn had_removal(put: RequestId, known: &Known) -> bool {
    !known.transitions.removals_since(known.oracle.puts.began(put)).is_empty()
}

/// Whether a get that heard so many owners is guaranteed to find a put.
fn is_promised(put: RequestId, get: &Started, heard: usize, known: &Known) -> bool {
    let requests = &known.requests;
    let zone = requests.zone(get.request);
    requests.rounds(get.request).iter().all(|it| !it.is_outside)
        && (must_find(put, requests.began(get.request), heard, known)
            || (zone.is_some() && requests.zone(put) == zone || !had_removal(put, known))
                && gap(put, get, known).is_none())
}

impl Overlap {
    fn judge(&mut self, get: &Started, found: &Set<RequestId>, step: &mut Step) {
        let (known, puts) = (step.known, &step.known.oracle.puts);
        let began = known.requests.began(get.request);
        let is_earlier = |put: &RequestId| puts.acknowledged(*put).is_some_and(|it| it < began);
        let missed = puts.missing_set(found, &get.key);
        let mut earlier = puts.list(&missed, &get.key).filter(is_earlier);
        let Some(newest) = earlier.next_back() else { return };
        let heard = heard(get, known);
        let mut promised = self.missed.candidates(&missed, get, heard, known);
        promised.retain(|put| is_earlier(put) && is_promised(*put, get, heard, known));
        let skipped = earlier.chain([newest]).rfind(|put| !is_promised(*put, get, heard, known));
        let breach = |put, why: &str, step: &Step| Finding {
            missed_by: Some(get.request),
            statement: Some(format!(
                "{} missed the acknowledged write {put} of {} {why}",
                get.request, get.key
            )),
            ..step.breach_of(put)
        };
        if let Some(put) = skipped {
            if self.skipped.is_none() || step.is_replay() {
                let evidence = Evidence::missed(put, get, known);
                let found = match evidence {
                    Some(_) => breach(put, "", step),
                    // This check also discounts removals that the put has outlived.
                    None if had_removal(put, known) => Finding {
                        remedy: REMOVAL.remedy.map(String::from),
                        ..breach(put, &format!("because {}", REMOVAL.statement), step)
                    },
                    None => breach(put, "for no known reason", step),
                };
                self.skipped = Some((0, step.note(evidence, found)));
            }
            self.skipped.iter_mut().for_each(|it| it.0 += 1);
        }
        let evidence = |put| {
            Evidence::unrecovered(put, began, known)
                .or_else(|| Evidence::discarded(put, known))
                .or_else(|| Evidence::wrong_detector(get.request, known))
        };
        if let Some((put, evidence)) = Evidence::weakest(&mut promised.into_iter(), &evidence) {
            self.has_breach = true;
            let mut breach = breach(put, if evidence.is_none() { MUST_OVERLAP } else { "" }, step);
            breach.guilty.extend(puts.acknowledged(put));
            step.report_naming(Named::All, evidence, breach);
        }
    }
}

impl Property for Overlap {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        self.missed.see(step.id, step.known);
        if let TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } } =
            &step.record.event
            && let Some(get) = step.known.oracle.operation(*request)
        {
            self.judge(get, &writers(siblings), step);
        }
        step.enforce(Rule::Overlap);
    }

    fn eventually(&self, _: Time, known: &Known) -> Option<Verdict> {
        let (count, first) = self.skipped.as_ref().filter(|_| !self.has_breach)?;
        let reads = english::counted(*count, "stale read");
        let example = english::form(*count, "", ", for example");
        Some(
            first.after(format!("skipped {reads} that R + W > N does not cover{example}: "), known),
        )
    }
}
