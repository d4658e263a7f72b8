//! What makes each reason for a wrong result true. A new kind does not compile without its check.

use dynamo_check::audit::Flag;
use dynamo_check::diagnosis::Cause;
use dynamo_core::ring::Replica;
use dynamo_core::{Change, Fact, NodeId, Operation, Outcome, RequestId, Strictness, Versioning};
use dynamo_explain::steps::noted;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::ContextChoice;
use dynamo_sim::trace::{Access, Ended, EventId};
use dynamo_sim::{Command, TraceEvent};

use super::raw::Raw;

/// Whether a reason for one of the flags of an event is true.
pub fn holds(raw: &Raw<'_>, flag: &Flag, ground: &Cause) -> bool {
    let (at, config) = (EventId(flag.event.0 + 1), &raw.run.script().setup.config);
    let [(began, get), (_, put)] = [flag.request, flag.write].map(|request| raw.requests[&request]);
    let changes = || {
        raw.commands(at).filter_map(|command| match command {
            Command::Membership { change, .. } => Some(change),
            _ => None,
        })
    };
    let has_fact = |test: &dyn Fn(&Fact) -> bool| raw.facts(at).any(|(.., fact)| test(fact));
    let all_responded = |request: RequestId, nodes: &[Replica]| {
        let mut verdicts = raw.facts(at).filter(|(.., fact)| {
            matches!(fact, Fact::QuorumMet { request: of, .. } | Fact::NotFound { request: of, .. } if *of == request)
        });
        !nodes.is_empty()
            && verdicts.any(|(id, by, _)| {
                nodes.iter().all(|it| !raw.responses(request, (it.node, by), id).is_empty())
            })
    };
    let coordinated = |put: RequestId, node: NodeId| {
        let is_it = |operation: &Operation| matches!(operation, Operation::Update { request, .. } if *request == put);
        raw.disks.iter().filter(|disk| disk.0 < at && disk.1 == node && is_it(disk.2)).count()
    };
    let is_collected =
        || has_fact(&|fact| matches!(fact, Fact::TombstoneCollected { key } if *key == flag.key));
    let has_rival = |put: &RequestId| {
        raw.disks.iter().any(|(id, _, operation, outcome)| match (operation, outcome) {
            (
                Operation::Update { slot, .. } | Operation::Merge { slot, .. },
                Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. },
            ) => {
                *id < at
                    && slot.key == flag.key
                    && versions.siblings().any(|(_, it)| it.request != *put)
            }
            _ => false,
        })
    };
    let is_local = [get, put].map(|request| request.strictness == Strictness::Local);
    match ground {
        Cause::Quorums { put, writers, readers } => {
            all_responded(*put, writers) && all_responded(get.request, readers)
        }
        Cause::RingChanged => changes().next().is_some(),
        Cause::Small { r, w, n, is_local: is_zone } => {
            let setup_n = raw.run.script().setup.quorum.n();
            let is_n = *n == setup_n || changes().any(|change| *change == Change::Replicas(*n));
            (*r, *w) == (get.needed, put.needed)
                && r + w <= *n
                && if *is_zone { is_local == [true; 2] } else { is_n }
        }
        Cause::Zones => is_local.contains(&true),
        Cause::Sloppy => {
            let has_fallback = |request| !raw.fallbacks(request, at).is_empty();
            let is_sloppy =
                [get, put].iter().any(|request| request.strictness != Strictness::Strict);
            is_sloppy
                && (has_fallback(get.request)
                    || has_fallback(put.request)
                    || changes().next().is_some())
        }
        Cause::Bypassed { put, primary } => {
            !raw.fallbacks(get.request, at).is_empty()
                && raw.stores(*put, *primary, at).next().is_some()
        }
        Cause::HandedOff { put, node, at } => {
            matches!(noted(raw.record(*at)), Some((by, Fact::HintDeleted { .. })) if by == (*node).into())
                && raw.stores(*put, *node, *at).next().is_some()
        }
        Cause::Removed(node) => changes().any(|change| change.dead_node() == Some(*node)),
        Cause::Resized(n) => changes().any(|change| *change == Change::Replicas(*n)),
        Cause::FormerMember(node) => {
            let took_part = |request| {
                raw.sent(request, at)
                    .any(|sent| [sent.name.from, sent.name.to].contains(&(*node).into()))
            };
            (took_part(get.request) || took_part(put.request)) && changes().next().is_some()
        }
        Cause::Unconfirmed(put) => {
            raw.ends.get(put).is_none_or(|(end, ended)| **ended != Ended::Stored || *end > began)
        }
        Cause::DiskLost { put, node, at: lost, is_fence, is_last, .. } => {
            let is_loss = match &raw.record(*lost).event {
                TraceEvent::DiskChanged { node: of, slots, .. } => {
                    of == node && !is_fence && slots.iter().any(|(slot, _)| slot.key == flag.key)
                }
                TraceEvent::DiskCompleted { node: of, outcome: Outcome::Removal(_), .. } => {
                    of == node
                        && *is_fence
                        && has_fact(&|fact| *fact == Fact::Fences { node: *node })
                }
                _ => false,
            };
            // A view includes what a backup brings back in the same moment.
            let is_back =
                flag.recovered.is_some_and(|id| raw.record(id).moment == raw.record(*lost).moment);
            let is_gone = || {
                let view = raw.run.view_at(raw.record(*lost).moment);
                view.nodes
                    .values()
                    .all(|it| it.disk.values().all(|versions| versions.dot_of(*put).is_none()))
            };
            is_loss
                && raw.stores(*put, *node, *lost).next().is_some()
                && (!is_last || is_back || is_gone())
        }
        Cause::SuccessorLost { put, node, at: lost } => {
            let is_loss = match &raw.record(*lost).event {
                TraceEvent::DiskChanged { node: of, .. }
                | TraceEvent::DiskCompleted { node: of, outcome: Outcome::Removal(_), .. } => {
                    of == node
                }
                _ => false,
            };
            let has_stored = |other: &RequestId| raw.stores(*other, *node, *lost).next().is_some();
            let mut others = raw.requests.iter().filter(|(_, (_, other))| other.key == flag.key);
            is_loss && !has_stored(put) && others.any(|(other, _)| has_stored(other))
        }
        Cause::Corrupted(request) => {
            raw.sent(*request, at).flat_map(|sent| &sent.arrivals).any(|arrival| {
                matches!(
                    raw.record(EventId(arrival.0 - 1)).event,
                    TraceEvent::MessageAltered { .. }
                )
            })
        }
        Cause::Forged(_) => raw.requests.values().any(|(id, other)| {
            *id < at
                && other.key == flag.key
                && matches!(other.access, Access::Put { context: ContextChoice::Forged, .. })
        }),
        Cause::PlainClocks(put) => config.versions == Versioning::Clocks && has_rival(put),
        Cause::LastWriteWins(put) => config.versions == Versioning::Newest && has_rival(put),
        Cause::Truncated(_) => has_fact(&|fact| matches!(fact, Fact::ClockTruncated { .. })),
        Cause::Twice { put, first, second } => {
            coordinated(*put, *first) > usize::from(first == second)
                && coordinated(*put, *second) > 0
        }
        Cause::Collected { delete, grace, .. } => {
            matches!(raw.requests[delete].1.access, Access::Put { value: None, .. })
                && is_collected()
                && grace.is_none_or(|grace| config.gc_grace == Some(grace))
        }
        Cause::OldCopy(_) => {
            raw.commands(at).any(|it| {
                matches!(
                    it,
                    Command::Machine(_, MachineFault::Restore)
                        | Command::Misplace(..)
                        | Command::Rot(..)
                )
            }) || config.engine == dynamo_core::storage::EngineKind::Buffered
        }
        Cause::OldMessage(_) => is_collected(),
        Cause::Outsider(_) => changes().next().is_some(),
        other => panic!("{other:?} is not about a wrong result"),
    }
}
