//! **durability**: no acknowledged write is lost.
//!
//! Always: some disk holds every put that its client saw succeed, or a put that had seen it. Judged
//! when a disk drops a value, and when a put succeeds. With last write wins, an ordinary overwrite is
//! no loss, and a loss to clock skew or a partition is counted.
//!
//! A put that survives only on former members is not durable: it is excused while they are down,
//! and not yet due while one of them can still hand it off.

use dynamo_core::collections::Set;
use dynamo_core::{Key, RequestId};
use dynamo_sim::trace::{Ended, Wait};
use dynamo_sim::{Finding, Status, Time, TraceEvent};

use crate::causes::{Evidence, Known};
use crate::check::property::{Property, Step, Verdict};
use crate::clients::Rule;
use crate::detail::STRANDED;
use crate::oracle::StoreCause;

/// The name in run texts and links.
pub(crate) const NAME: &str = "durability";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Durability {
    lost: Set<RequestId>,
}

impl Durability {
    /// Looks for acknowledged puts of this key that no disk covers.
    fn judge(&mut self, key: &Key, is_handed_off: bool, step: &mut Step) {
        let oracle = &step.known.oracle;
        // The result names the newest.
        for put in oracle.lost(key).into_iter().rev() {
            if !self.lost.insert(put) {
                continue;
            }
            let mut breach =
                Finding { request: Some(put), key: Some(key.clone()), ..step.breach() };
            breach.guilty.extend(oracle.puts.acknowledged(put));
            // The recipient may have lost its copy while its acknowledgement was in flight.
            let recipient = step.known.losses.disk_fault(put, step.id).filter(|_| is_handed_off);
            // A fault takes the last copy now, or took it before the client saw the put succeed.
            let is_late = oracle.puts.acknowledged(put) == Some(step.id);
            let last = step.known.losses.taken(put, oracle).first().map(|it| it.1);
            let is_discarded = || Evidence::discarded(put, step.known).is_some();
            let destroyed = last.filter(|it| it.at == step.id || is_late && !is_discarded());
            breach.node = destroyed.map(|loss| loss.node);
            let evidence =
                destroyed.or(recipient).and_then(|it| Evidence::destroyed(it, step.known));
            step.report(evidence.or_else(|| Evidence::discarded(put, step.known)), breach);
        }
    }
}

impl Property for Durability {
    fn name(&self) -> &'static str {
        NAME
    }

    fn eventually(&self, _: Time, known: &Known) -> Option<Verdict> {
        let Known { oracle, cluster, .. } = known;
        let members = cluster.members();
        let mut found = None;
        for key in oracle.keys() {
            for put in oracle.stranded(key, &members) {
                let holders = oracle.nodes_with(put, key);
                let is_lost = holders.iter().all(|node| cluster.is_down(*node));
                let node = holders.iter().next().copied();
                let breach = Finding {
                    guilty: oracle.puts.acknowledged(put).into_iter().collect(),
                    request: Some(put),
                    key: Some(key.clone()),
                    node,
                    statement: Some(STRANDED.statement.into()),
                    ..Finding::plain(NAME, Status::Violated)
                };
                if is_lost {
                    return Some(match node.and_then(|it| Evidence::stranded(it, known)) {
                        Some(evidence) => Verdict::exempt(evidence, 1, breach, known),
                        None => breach.into(),
                    });
                }
                let waiting = Finding { status: Status::NotYetDue(Wait::Mending), ..breach };
                found = Some(STRANDED.describe(waiting).into());
            }
        }
        found
    }

    fn see(&mut self, step: &mut Step) {
        let known = step.known;
        for change in &known.changes {
            if change.offered.difference(&change.held).next().is_some() {
                self.judge(&change.key, change.cause == StoreCause::Removal, step);
            }
        }
        if let TraceEvent::OperationEnded { request, ended: Ended::Stored } = &step.record.event
            && let Some(key) = known.oracle.puts.key_of(*request)
        {
            self.judge(key, false, step);
        }
        step.enforce(Rule::Survival);
    }
}
