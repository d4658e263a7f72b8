//! The partitions that a run has left behind. Clients stay where such a partition has moved them.

use std::rc::Rc;

use dynamo_core::Key;
use dynamo_sim::links::{Cuts, Links};
use dynamo_sim::trace::loads::FIRST_WORKLOAD_KEY;
use dynamo_sim::{Command, EventId, TraceEvent};

/// Older partitions are forgotten, so that a script with thousands does not slow down drawing.
const MOST_REMEMBERED: usize = 32;

/// What has been read from a trace.
#[derive(Clone, Debug, Default)]
pub struct Partitions {
    links: Links,
    /// The key of the script's latest request.
    key: Option<Key>,
    /// The states of the network that a command has replaced, in order.
    ended: Vec<Ended>,
    /// The commands that change the membership, in order.
    changes: Vec<EventId>,
}

#[derive(Clone, Debug)]
struct Ended {
    by: EventId,
    cuts: Rc<Cuts>,
    /// The key that was in use at its end.
    key: Option<Key>,
}

impl Partitions {
    /// Reads the next record.
    pub(super) fn see(&mut self, id: EventId, event: &TraceEvent) {
        let TraceEvent::CommandApplied { command, .. } = event else { return };
        match command {
            Command::Operation(request) => self.key = Some(request.key.clone()),
            Command::Membership { .. } => self.changes.push(id),
            Command::Cut(_) | Command::Heal | Command::HealLinks(_) => {
                if !self.links.cuts.is_empty() {
                    let cuts = Rc::new(self.links.cuts.clone());
                    self.ended.push(Ended { by: id, cuts, key: self.key.clone() });
                }
                self.links.apply(command);
            }
            _ => {}
        }
    }

    /// Those that have ended within so many records, since the membership or the key last changed.
    pub fn ended(&self, events: usize, key: &Key) -> Vec<Rc<Cuts>> {
        let is_past = |id: EventId| (id.0 as usize) < events;
        let change = self.changes.iter().copied().rfind(|id| is_past(*id));
        let past = &self.ended[..self.ended.partition_point(|ended| is_past(ended.by))];
        let applies = |ended: &&Ended| {
            let used = ended.key.as_ref().map_or(FIRST_WORKLOAD_KEY, Key::as_str);
            Some(ended.by) > change && used == key.as_str()
        };
        let count = past.iter().rev().take(MOST_REMEMBERED).take_while(applies).count();
        past[past.len() - count..].iter().map(|ended| ended.cuts.clone()).collect()
    }
}
