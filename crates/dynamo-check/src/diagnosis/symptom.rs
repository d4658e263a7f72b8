//! What it means for the subject of a question to occur again in a replay.

use std::mem::discriminant;

use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;
use dynamo_core::{Duration, Key, NodeId, RequestId, Store};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{Ended, EventId, Record};

use crate::audit::{Anomaly, Audit, Flag};
use crate::causes::{Evidence, Known, Observer, PATIENCE};
use crate::oracle::writers;

/// An event without a request is recognized by its kind, its node and its time, give or take this.
const NEARBY: Duration = Duration::millis(500);

pub(super) enum Symptom<'a> {
    /// A wrong read or a lost write, with the state after it.
    Flagged(&'a Flag, &'a Known),
    Fails(RequestId),
    /// A get returns the versions of these puts.
    Siblings(RequestId, Vec<RequestId>),
    /// A put does not replace these.
    Concurrent(RequestId, Vec<RequestId>),
    /// A request uses fallbacks for these primaries.
    Fallbacks(RequestId, Vec<NodeId>),
    /// A request that has used a slow node takes about this long.
    Takes(RequestId, Duration),
    /// A primary lacks a put that another node stores.
    Lacks(NodeId, &'a Key, RequestId),
    /// A node stores what it does in this state.
    Stores(NodeId, &'a Key, &'a Known),
    /// Any other event, with the state after it.
    Event(&'a Record, &'a Known),
}

impl<'a> Symptom<'a> {
    /// The most remarkable thing about an event. `None` if there is nothing to test.
    pub(super) fn of(
        id: EventId,
        record: &'a Record,
        audit: &'a Audit,
        known: &'a Known,
    ) -> Option<Self> {
        if let Some(flag) = audit.flags().iter().rfind(|it| it.event == id) {
            return Some(Symptom::Flagged(flag, known));
        }
        let (request, ended) = match &record.event {
            TraceEvent::OperationEnded { request, ended } => (*request, ended),
            TraceEvent::CommandApplied { .. } | TraceEvent::CommandRefused { .. } => return None,
            _ => return Some(Symptom::Event(record, known)),
        };
        let (primaries, rivals) = (replaced(request, known), audit.concurrent(request));
        Some(match ended {
            Ended::Failed(_) | Ended::Unknown(_) => Symptom::Fails(request),
            Ended::Found { siblings } if siblings.len() > 1 => {
                Symptom::Siblings(request, siblings.iter().map(|it| it.request).collect())
            }
            _ if !primaries.is_empty() => Symptom::Fallbacks(request, primaries),
            _ if rivals.is_empty() => return None,
            _ => Symptom::Concurrent(request, rivals.iter().map(|it| it.with).collect()),
        })
    }

    /// How much later it may come in a replay. `None` for a state.
    pub(super) fn patience(&self) -> Option<Duration> {
        match self {
            Symptom::Lacks(..) | Symptom::Stores(..) => None,
            Symptom::Event(..) => Some(NEARBY),
            _ => Some(PATIENCE),
        }
    }
}

impl Observer for Symptom<'_> {
    fn see(&mut self, _: EventId, record: &Record, known: &Known) -> Option<bool> {
        let (oracle, puts) = (&known.oracle, &known.oracle.puts);
        let response = |of: RequestId| match &record.event {
            TraceEvent::OperationEnded { request, ended } if *request == of => Some(ended),
            _ => None,
        };
        match self {
            Symptom::Flagged(Flag { anomaly: Anomaly::LostWrite, write, key, .. }, _) => {
                let may_lose =
                    response(*write).is_some() || known.changes.iter().any(|it| it.key == *key);
                (may_lose && oracle.lost(key).contains(write)).then_some(true)
            }
            Symptom::Flagged(Flag { anomaly, request, write, .. }, original) => {
                let Ended::Found { siblings } = response(*request)? else { return Some(false) };
                let (read, found) = (oracle.read(siblings)?, writers(siblings));
                let cause = Evidence::missed(*write, oracle.operation(*request)?, known);
                Some(match anomaly {
                    Anomaly::Resurrected(value) => {
                        read.resurrected().iter().any(|it| it.0 == *value)
                    }
                    Anomaly::WentBack => {
                        puts.was_stored(*write) && !puts.is_covered(*write, &found)
                    }
                    _ if cause.is_some_and(|it| !it.is_true_of(original)) => false,
                    Anomaly::MissedSibling => {
                        read.acks.iter().any(|it| it.write == *write)
                            && !puts.is_covered(*write, &found)
                    }
                    _ => read.stale().is_some(),
                })
            }
            Symptom::Fails(request) => {
                Some(matches!(response(*request)?, Ended::Failed(_) | Ended::Unknown(_)))
            }
            Symptom::Siblings(get, all) => Some(match response(*get)? {
                Ended::Found { siblings } => {
                    siblings.len() >= all.len()
                        && all.iter().all(|put| siblings.iter().any(|it| it.request == *put))
                }
                _ => false,
            }),
            Symptom::Concurrent(put, rivals) => {
                response(*put).map(|_| rivals.iter().all(|it| !puts.descends_from(*put, *it)))
            }
            Symptom::Fallbacks(request, primaries) => {
                let again = response(*request).map(|_| replaced(*request, known))?;
                Some(primaries.iter().all(|it| again.contains(it)))
            }
            Symptom::Takes(request, latency) => {
                response(*request)?;
                let again = record.moment.time.since(known.requests.get(*request)?.began.1);
                Some(again.as_micros() * 4 > latency.as_micros() * 3)
            }
            Symptom::Event(original, before) => {
                let is_near = record.moment.time + NEARBY >= original.moment.time;
                (is_near && is_alike((&original.event, before), (&record.event, known)))
                    .then_some(true)
            }
            Symptom::Lacks(..) | Symptom::Stores(..) => None,
        }
    }

    fn end(&mut self, known: &Known) -> bool {
        let oracle = &known.oracle;
        match *self {
            Symptom::Lacks(node, key, put) => {
                oracle.puts.was_stored(put)
                    && !oracle.puts.is_covered(put, &oracle.puts_at(key, &(node, Store::Main)))
            }
            Symptom::Stores(node, key, original) => {
                let mut places =
                    original.oracle.places(key).map(|it| it.0).filter(|it| it.0 == node);
                places.all(|it| original.oracle.puts_at(key, it) == oracle.puts_at(key, it))
            }
            _ => false,
        }
    }
}

/// The primaries for which a request has used a fallback.
fn replaced(request: RequestId, known: &Known) -> Vec<NodeId> {
    let asked = known.requests.rounds(request).iter().flat_map(|it| &it.asked);
    asked.filter_map(|(it, _)| it.hint()).collect()
}

/// Compares events of two runs, whose event numbers, process IDs and dots can differ.
fn is_alike((one, first): (&TraceEvent, &Known), (other, second): (&TraceEvent, &Known)) -> bool {
    use TraceEvent::{DiskChanged, DiskCompleted, MessageSent, NodeCrashed, Noted};
    let is_same = |one: &MessageName, other: &MessageName| {
        (one.kind, one.from, one.to) == (other.kind, other.from, other.to)
            && (one.subject == other.subject || !matches!(one.subject, Subject::Request(_)))
    };
    match (one, other) {
        _ if discriminant(one) != discriminant(other) => false,
        (Noted { node, fact }, Noted { node: by, fact: it }) => {
            node == by && fact.name() == it.name() && fact.fields() == it.fields()
        }
        (MessageSent { name, .. }, MessageSent { name: it, .. }) => is_same(name, it),
        (DiskChanged { node, .. }, DiskChanged { node: by, .. })
        | (DiskCompleted { node, .. }, DiskCompleted { node: by, .. }) => {
            node == by
                && first.changes.iter().all(|change| {
                    second.changes.iter().any(|it| it.place == change.place && it.key == change.key)
                })
        }
        _ if let (Some(one), Some(other)) = (&first.io.landed, &second.io.landed) => {
            is_same(&one.name, &other.name)
        }
        (NodeCrashed { .. } | TraceEvent::ClientNoted { .. }, _) => one == other,
        _ => true,
    }
}
