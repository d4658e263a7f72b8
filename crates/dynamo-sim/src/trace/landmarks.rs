//! An index of the rare records that change a lasting state, such as a crash or a suspicion. It
//! finds the state at any record without reading or unpacking all earlier ones.

use dynamo_core::node_setting::NodeSetting;
use dynamo_core::{Endpoint, Fact, NodeId, Outcome};

use super::segment::SEGMENT;
use super::{EventId, Record, Trace, TraceEvent};
use crate::script::{Command, Setting};

/// A state that records change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Whether a node is up, paused, slow or fetching the ring.
    Process(NodeId),
    /// The ring that a node or a client library uses.
    Ring(Endpoint),
    /// Whether an endpoint suspects a node.
    Suspicion(Endpoint, NodeId),
    /// Partitions and held links.
    Links,
    /// The kind of failure detector.
    Detector,
}

fn topic(record: &Record) -> Option<Topic> {
    let (by, fact) = match &record.event {
        TraceEvent::Noted { node, fact: Fact::FetchesRing | Fact::RingFetched { .. } }
        | TraceEvent::NodeCrashed { node } => return Some(Topic::Process(*node)),
        TraceEvent::NodeStarted { boot } => return Some(Topic::Process(boot.node)),
        TraceEvent::DiskCompleted { node, outcome: Outcome::Kept, .. } => {
            return Some(Topic::Ring((*node).into()));
        }
        TraceEvent::CommandApplied { command, .. } => {
            return match command {
                Command::Machine(node, _) => Some(Topic::Process(*node)),
                Command::Cut(_) | Command::Clog(_) | Command::Heal | Command::HealLinks(_) => {
                    Some(Topic::Links)
                }
                Command::Set(Setting::NodeSetting(NodeSetting::Detector(_))) => {
                    Some(Topic::Detector)
                }
                _ => None,
            };
        }
        event => event.fact()?,
    };
    match fact {
        Fact::Suspected { node, .. } | Fact::SuspicionCleared { node } => {
            Some(Topic::Suspicion(by, *node))
        }
        Fact::RingReceived { .. } => Some(Topic::Ring(by)),
        _ => None,
    }
}

/// The landmarks of a segment, each with its index in it.
pub(super) fn of(records: &[Record]) -> Vec<(u16, Topic)> {
    (0..).zip(records).filter_map(|(index, record)| Some((index, topic(record)?))).collect()
}

impl Trace {
    /// The last record about a topic before another one that passes a test.
    pub fn last_about(
        &self,
        wanted: Topic,
        before: EventId,
        test: &dyn Fn(&TraceEvent) -> bool,
    ) -> Option<(EventId, &Record)> {
        let passes = |index: usize| {
            let id = Some(EventId(index as u32)).filter(|id| *id < before)?;
            self.get(id).filter(|record| test(&record.event)).map(|record| (id, record))
        };
        let (closed, end) = (self.full.len() * SEGMENT, self.len().min(before.0 as usize));
        let open =
            (closed..end).rev().filter(|index| topic(&self.open[index - closed]) == Some(wanted));
        let full = self.full.iter().enumerate().take(end.div_ceil(SEGMENT)).rev();
        let full = full.flat_map(|(number, segment)| {
            let own = segment.landmarks.iter().rev().filter(|(_, topic)| *topic == wanted);
            own.map(move |(index, _)| number * SEGMENT + usize::from(*index))
        });
        open.chain(full).find_map(passes)
    }
}
