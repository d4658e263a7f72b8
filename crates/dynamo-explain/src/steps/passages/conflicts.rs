//! The three parts of a conflict: two clients read the same version, both write, and the replicas
//! keep both. Requests that turn out otherwise keep their own captions.

use dynamo_core::{Operation, Outcome, RequestId};
use dynamo_sim::trace::{Access, Ended, EventId, Started};
use dynamo_sim::{Moment, TraceEvent};

use super::{Passage, Passages, Plot};
use crate::steps::naming::Naming;
use crate::steps::subject::StepKind;
use crate::steps::timeline::{At, Timeline};

pub(super) const WRITING: &str = "Both write. Neither context has the other’s write.";

/// Two gets or two puts of one key that two clients began at the same time.
#[derive(Clone, Debug)]
pub(super) struct Pair {
    requests: [RequestId; 2],
    /// The command of the first, and the start of the second.
    command: EventId,
    start: Moment,
    /// What the get that ended first has found.
    found: Option<Vec<RequestId>>,
    /// The disk operation that created the later version, and when it did.
    written: Option<(EventId, Moment)>,
    /// The record of its last passage, once it has one.
    passage: Option<EventId>,
}

impl Pair {
    fn of(line: &Timeline, at: &At<'_>, second: &Started) -> Option<Pair> {
        let start = at.record.moment;
        let step = line.steps.last().filter(|step| step.start.time == start.time)?;
        let command = *step.commands.first()?;
        let TraceEvent::OperationStarted(first) = &at.trace.get(step.id)?.event else {
            return None;
        };
        let is_get = |started: &Started| matches!(started.access, Access::Get { .. });
        let together = line.steps.iter().rev().take_while(|step| step.start.time == start.time);
        let is_pair = first.key == second.key
            && first.request.client != second.request.client
            && is_get(first) == is_get(second)
            && together.map(|step| step.requests.len()).sum::<usize>() == 1;
        let requests = [first.request, second.request];
        is_pair.then_some(Pair {
            requests,
            command,
            start,
            found: None,
            written: None,
            passage: None,
        })
    }
}

pub(super) fn see(passages: &mut Passages, line: &Timeline, at: &At<'_>) -> Option<()> {
    if let TraceEvent::OperationStarted(second) = &at.record.event {
        passages.pair = Pair::of(line, at, second);
    }
    let pair = passages.pair.as_mut()?;
    let Pair { requests, command, start, .. } = *pair;
    let end = at.record.moment;
    match &at.record.event {
        TraceEvent::OperationEnded { request, ended } if requests.contains(request) => {
            match ended {
                Ended::Found { siblings } => {
                    let found: Vec<RequestId> =
                        siblings.iter().map(|sibling| sibling.request).collect();
                    if pair.found.replace(found.clone())? == found {
                        let plot = Plot::BothRead { gets: requests, found };
                        passages.add(Passage { record: command, start, end, plot });
                    }
                }
                Ended::Stored => {
                    passages.all.last_mut().filter(|last| Some(last.record) == pair.passage)?.end =
                        end;
                }
                Ended::Failed(_) | Ended::Unknown(_) => passages.pair = None,
            }
        }
        TraceEvent::DiskCompleted { asked, outcome: Outcome::Updated { .. }, .. } => {
            let Operation::Update { request, .. } = at.trace.operation(*asked)? else {
                return None;
            };
            if requests.contains(request) {
                pair.written = Some((*asked, end));
            }
        }
        TraceEvent::DiskCompleted { outcome: Outcome::Merged { versions, .. }, .. }
            if pair.passage.is_none()
                && requests.iter().all(|put| versions.dot_of(*put).is_some()) =>
        {
            // Siblings that a later repair brings together are a story of their own.
            line.steps.last().filter(|step| step.kind == StepKind::Request)?;
            let (record, written) = pair.written?;
            pair.passage = Some(record);
            passages.add(Passage {
                record: command,
                start,
                end: written,
                plot: Plot::BothWrite { puts: requests },
            });
            passages.add(Passage {
                record,
                start: written,
                end,
                plot: Plot::BothKept { puts: requests },
            });
        }
        _ => {}
    }
    Some(())
}

pub(super) fn reading(
    naming: Naming<'_>,
    gets: [RequestId; 2],
    found: &[RequestId],
) -> Option<String> {
    let key = &naming.view.requests.get(&gets[0])?.started.key;
    let found = naming.name(key, found);
    Some(format!("{} and {} both read {found}.", gets[0].client, gets[1].client))
}

pub(super) fn keeping(naming: Naming<'_>, puts: [RequestId; 2]) -> Option<String> {
    let key = &naming.view.requests.get(&puts[0])?.started.key;
    let both = naming.name(key, &puts);
    Some(format!("The replicas will keep {both}: neither replaces the other."))
}
