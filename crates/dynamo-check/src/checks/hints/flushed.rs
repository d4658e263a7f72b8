//! What the write buffers have flushed. A hint may be deleted only for a replica that survives a
//! crash.

use dynamo_core::collections::{Map, Set};
use dynamo_core::storage::EngineKind;
use dynamo_core::{Key, Outcome, RequestId};
use dynamo_sim::TraceEvent;

use crate::causes::Known;
use crate::oracle::Place;

#[derive(Clone, Debug, Default)]
pub(super) struct Flushed {
    /// The puts that each place has held at any flush.
    puts: Map<(Key, Place), Set<RequestId>>,
    /// The places that have changed since their node's last flush.
    dirty: Set<(Key, Place)>,
}

fn has_buffer(known: &Known) -> bool {
    known.cluster.setup().config.engine == EngineKind::Buffered
}

impl Flushed {
    pub(super) fn see(&mut self, event: &TraceEvent, known: &Known) {
        if !has_buffer(known) {
            return;
        }
        self.dirty.extend(known.changes.iter().map(|it| (it.key.clone(), it.place)));
        let TraceEvent::DiskCompleted { node, outcome: Outcome::Synced { .. }, .. } = event else {
            return;
        };
        for (key, place) in self.dirty.iter().filter(|(_, (it, _))| it == node) {
            let held = known.oracle.puts_at(key, place);
            let flushed = self.puts.entry((key.clone(), *place)).or_default();
            flushed.retain(|put| !known.oracle.puts.is_covered(*put, &held));
            flushed.extend(held);
        }
        self.dirty.retain(|(_, (it, _))| it != node);
    }

    /// Whether a place that holds a put has had it outside its write buffer.
    pub(super) fn has(&self, put: RequestId, key: &Key, place: Place, known: &Known) -> bool {
        let flushed = self.puts.get(&(key.clone(), place));
        !has_buffer(known) || flushed.is_some_and(|it| known.oracle.puts.is_covered(put, it))
    }
}
