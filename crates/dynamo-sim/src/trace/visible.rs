//! What people see of a run, as hashes: which messages are sent, and what clients are told. A segment
//! keeps its own, so a link or a file gets its fingerprint without unpacking any record.

use dynamo_core::wire::{self, Hash};

use super::segment::SEGMENT;
use super::{Ended, Record, Trace, TraceEvent};
use crate::time::Time;

/// The time and the hash of an event that people see.
pub(crate) type VisibleEvent = (Time, Hash);

impl Trace {
    /// The visible events among the first `count` records.
    pub(crate) fn visible_events(&self, count: usize) -> Vec<VisibleEvent> {
        let whole = &self.full[..(count / SEGMENT).min(self.full.len())];
        let mut all = Vec::new();
        for segment in whole {
            all.extend_from_slice(segment.visible_events());
        }
        self.show(whole.len() * SEGMENT, count, |_, record| all.extend(visible_event(record)));
        all
    }
}

pub(super) fn visible_event(record: &Record) -> Option<VisibleEvent> {
    let time = record.moment.time;
    let hash = match &record.event {
        TraceEvent::MessageSent { name, due, .. } => {
            wire::hash(&(time, name.kind.name(), name.from, name.to, due))
        }
        TraceEvent::OperationEnded { request, ended } => {
            let (word, values) = match ended {
                Ended::Stored => ("stored", Vec::new()),
                Ended::Found { siblings } => {
                    ("found", siblings.iter().map(|sibling| sibling.text()).collect())
                }
                Ended::Failed(_) => ("failed", Vec::new()),
                Ended::Unknown(_) => ("unknown", Vec::new()),
            };
            wire::hash(&(time, request, word, values))
        }
        _ => return None,
    };
    Some((time, hash))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;

    #[test]
    fn packed_segments_give_their_events_without_being_unpacked() {
        let script = "setup nodes=5\nworkload clients=2 rate=20 length=4s";
        let mut trace = Run::new(script.parse().unwrap()).trace().clone();
        assert!(trace.full.len() >= 2);
        let count = trace.len() - 7;
        let records = trace.iter().take(count);
        let expected: Vec<_> = records.filter_map(|(_, record)| visible_event(record)).collect();
        trace.full.iter_mut().for_each(|segment| segment.close(0));
        assert_eq!(trace.visible_events(count), expected);
        assert!(!trace.full.iter().any(|segment| segment.is_open()));
    }
}
