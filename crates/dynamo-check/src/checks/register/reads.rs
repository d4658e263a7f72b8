//! A read returns or supersedes every version that was acknowledged, or returned to any client,
//! before it began, and it returns none that was superseded. This also applies to keys with siblings.

use alloc::string::String;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Fact, Key, RequestId, Shared, Sibling, Strictness};
use dynamo_sim::trace::{Access, Ended, Started};
use dynamo_sim::{Finding, TraceEvent};
use dynamo_words::{cause, predicate};

use crate::check::Step;
use crate::known::Known;
use crate::oracle::{Overruled, writers};
use crate::reasons;

type Versions = Shared<Set<RequestId>>;

#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    /// The newest versions of each key that reads have returned.
    returned: Map<Key, Versions>,
    /// The same when each open read began.
    open: Map<RequestId, Versions>,
    /// Requests that used a fallback. Only the first anomaly needs them, for its cause.
    sloppy: Set<RequestId>,
    has_counted: bool,
}

impl Reads {
    pub(super) fn see(&mut self, event: &TraceEvent) {
        match event {
            TraceEvent::OperationStarted(Started {
                request,
                key,
                access: Access::Get { .. },
                ..
            }) => {
                self.open.insert(*request, self.returned.get(key).cloned().unwrap_or_default());
            }
            TraceEvent::Noted { fact, .. } | TraceEvent::ClientNoted { fact, .. }
                if !self.has_counted =>
            {
                self.sloppy.extend(match fact {
                    Fact::StandsIn { request, .. } => Some(*request),
                    Fact::Coordinates { request, replicas, .. } => {
                        replicas.iter().any(|it| it.hint().is_some()).then_some(*request)
                    }
                    _ => None,
                });
            }
            _ => {}
        }
    }

    /// Returns whether the request is a read that was counted.
    pub(super) fn ended(&mut self, request: RequestId, ended: &Ended, step: &mut Step) -> bool {
        let (known, puts) = (step.known, &step.known.oracle.puts);
        let (Some(before), Ended::Found { siblings }, Some(get)) =
            (self.open.remove(&request), ended, known.oracle.operation(request))
        else {
            return false;
        };
        let found = writers(siblings);
        let is_missed = |put: &RequestId| !found.contains(put) && !puts.is_covered(*put, &found);
        let missed = missed_write(get, siblings, &found, known)
            .or_else(|| before.iter().copied().find(|it| is_missed(it) && !puts.is_erased(*it)));
        let anomaly = missed.or_else(|| known.oracle.superseded_duplicate(&found));
        let returned = Shared::make_mut(self.returned.entry(get.key.clone()).or_default());
        returned.retain(is_missed);
        returned.extend(found.iter().copied());
        let Some(put) = anomaly else { return false };
        let mut breach =
            Finding { request: Some(request), key: Some(get.key.clone()), ..step.breach() };
        if !core::mem::replace(&mut self.has_counted, true) {
            let name = reasons::name(put, known);
            let (what, why) = match missed {
                Some(_) => (predicate::missed(name), self.cause(get, put, step)),
                None => (predicate::returned(name), reasons::coordinated_twice(put, known)),
            };
            breach.detail = Some(reasons::clause(&breach, &what, &why, known));
            self.sloppy.clear();
        }
        step.count(breach);
        true
    }

    /// Why a read missed a put.
    fn cause(&self, get: &Started, put: RequestId, step: &Step) -> String {
        let (known, oracle) = (step.known, &step.known.oracle);
        let (began, n) = (known.activity.ended.map_or(step.id, |it| it.event), known.most_replicas);
        let Some(write) = oracle.operation(put) else { return cause::NO_ORDER.into() };
        let is_acknowledged = oracle.puts.acknowledged(put).is_some_and(|it| it < began);
        match (oracle.puts.overruled(put), known.losses.disk_fault(put, began)) {
            _ if oracle.puts.is_erased(put) => cause::COLLECTED.into(),
            (Some(why), _) if !matches!(why, Overruled::Partition(_)) => {
                reasons::overruled(why, known)
            }
            _ if oracle.nodes_with(put, &get.key).is_empty() => cause::WRITE_LOST.into(),
            (_, Some(fault)) => reasons::disk_fault(fault, None, known),
            _ if !is_acknowledged => cause::STILL_SPREADING.into(),
            _ if [get, write].iter().any(|it| it.strictness == Strictness::Local) => {
                cause::LOCAL_QUORUMS.into()
            }
            _ if get.needed + write.needed <= n => {
                cause::small_quorums(get.needed, write.needed, n)
            }
            _ if self.sloppy.contains(&put) || self.sloppy.contains(&get.request) => {
                cause::FALLBACKS.into()
            }
            _ => cause::REPLICAS_CHANGED.into(),
        }
    }
}

/// The newest write that was acknowledged before a read began and that the read does not reflect.
fn missed_write(
    get: &Started,
    siblings: &[Sibling],
    found: &Set<RequestId>,
    known: &Known,
) -> Option<RequestId> {
    let (began, oracle) = (known.activity.ended?, &known.oracle);
    let is_earlier =
        |put: &RequestId| oracle.puts.acknowledged(*put).is_some_and(|it| it < began.event);
    let stale = began.latest.filter(|it| oracle.misses(siblings, *it));
    stale.or_else(|| oracle.puts.missing_from(found, &get.key).into_iter().rfind(is_earlier))
}
