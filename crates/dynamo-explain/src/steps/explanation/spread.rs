//! How a version reached a node that was not in its write quorum.

use dynamo_analysis::account::Account;
use dynamo_analysis::causality::causes;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Fact, NodeId, Outcome, RequestId};
use dynamo_sim::trace::{Access, EventId, Trace};
use dynamo_sim::{TraceEvent, View};

use crate::steps::narrator::version;

/// Reading more records than this would delay the explanation.
const MOST_READ: usize = 20_000;

/// A sentence about the first node that returned a put's version to a get.
pub(crate) fn sentence(
    trace: &Trace,
    view: &View,
    account: &Account,
    put: RequestId,
) -> Option<String> {
    let mut responders = account.success()?.responders().into_iter();
    let node = responders.find(|contact| contact.returned.contains(&put))?.replica.node;
    let write = first_write(trace, view, node, put, account.ended.as_ref()?.0)?;
    let means = causes(trace, write).find_map(|(_, cause)| match cause.event {
        TraceEvent::Noted { fact: Fact::ReadRepair { .. }, .. } => Some(Some("by read repair")),
        TraceEvent::MessageArrived { sent } => {
            Some(means(view, &trace.message(sent)?.0.subject, put))
        }
        _ => None,
    })??;
    let version = version(view, &account.started.key, put);
    Some(format!("{} had received {version} {means}", view.name(node)))
}

/// The disk operation that brought a version to a node, or brought it back after a disk fault.
fn first_write(
    trace: &Trace,
    view: &View,
    to: NodeId,
    put: RequestId,
    before: EventId,
) -> Option<EventId> {
    let (mut write, mut may_lack_it) = (None, true);
    let start = view.requests.get(&put)?.event.0 as usize;
    let end = Some(before.0 as usize).filter(|end| *end < start + MOST_READ)?;
    trace.show(start, end, |_, record| match &record.event {
        TraceEvent::DiskChanged { node, .. } if *node == to => may_lack_it = true,
        TraceEvent::DiskCompleted {
            node,
            asked,
            outcome: Outcome::Merged { versions, changed: true },
        } if *node == to && may_lack_it && versions.dot_of(put).is_some() => {
            (write, may_lack_it) = (Some(*asked), false);
        }
        _ => {}
    });
    write
}

fn means(view: &View, message: &Subject, put: RequestId) -> Option<&'static str> {
    match message {
        Subject::Request(request) => Some(match view.requests.get(request)?.started.access {
            Access::Get { .. } => "by read repair",
            Access::Put { .. } if *request == put => "from its put, without counting toward W",
            Access::Put { .. } => "with another put",
        }),
        Subject::Task(task) => match task.kind {
            TaskKind::Handoff { .. } => Some("by hinted handoff"),
            TaskKind::Repair { .. } => Some("by anti-entropy"),
            TaskKind::Transfer { .. } | TaskKind::Return { .. } => Some("when the ring changed"),
            _ => None,
        },
        Subject::Poll(_) => None,
    }
}
