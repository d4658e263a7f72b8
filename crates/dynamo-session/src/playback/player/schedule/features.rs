//! The motions of a run, and what makes one worth watching.

use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Message, Store};
use dynamo_sim::trace::{Access, EventId};
use dynamo_sim::{Moment, Time, View};

/// A motion that the viewer has come to watch.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Feature {
    Hint,
    Handoff,
    Repair,
    Transfer,
    Conflict,
    Timeout,
    HintTimer,
    /// In All keys, the replicas of one put, and of many.
    Write,
    Batch,
    /// In Gossip, news that arrives, and news that is lost.
    Hop,
    LostHop,
    /// In Gossip, the messages that begin and end a suspicion.
    Unanswered,
    Reply,
    /// A level of a Merkle tree.
    Level,
}

impl Feature {
    /// Whether it is one of a series, each of which adds to the picture.
    pub(crate) fn is_round(self) -> bool {
        matches!(self, Feature::Hop | Feature::LostHop | Feature::Level)
    }
}

/// A message, from its sending until it arrives or is lost.
pub(crate) struct Flight {
    pub id: EventId,
    pub start: Moment,
    pub end: Time,
}

/// A message in flight, or a timer that is drawn.
#[derive(Clone)]
pub(crate) struct Motion {
    pub start: Time,
    pub end: Time,
    pub feature: Option<Feature>,
}

/// What makes a write worth watching in any mode that draws it.
pub(crate) fn feature(last: &View, message: &Message, is_conflict: bool) -> Option<Feature> {
    let write = message.as_write()?;
    match &write.subject {
        Subject::Poll(_) => None,
        Subject::Task(task) => match task.kind {
            TaskKind::Handoff { .. } => Some(Feature::Handoff),
            TaskKind::Repair { .. } => Some(Feature::Repair),
            TaskKind::Transfer { .. } => Some(Feature::Transfer),
            _ => None,
        },
        _ if write.slot.store != Store::Main => Some(Feature::Hint),
        Subject::Request(request) => match last.requests.get(request)?.started.access {
            Access::Get { .. } => Some(Feature::Repair),
            Access::Put { .. } => is_conflict.then_some(Feature::Conflict),
        },
    }
}
