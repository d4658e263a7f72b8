//! The partitions that a run has left behind. Clients stay where such a partition has moved them.

use std::rc::Rc;

use dynamo_core::Key;
use dynamo_sim::links::{Cuts, Links};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, TraceEvent};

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
    membership_changes: Vec<EventId>,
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
    pub fn see(&mut self, id: EventId, event: &TraceEvent) {
        let TraceEvent::CommandApplied { command, .. } = event else { return };
        match command {
            Command::Operation(request) => self.key = Some(request.key.clone()),
            Command::Membership { .. } => self.membership_changes.push(id),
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

    /// The latest ones that have ended under this key and membership, among the first `events` records.
    pub fn ended(&self, events: usize, key: &Key) -> Vec<Rc<Cuts>> {
        let is_past = |id: EventId| (id.0 as usize) < events;
        let change = self.membership_changes.iter().copied().rfind(|id| is_past(*id));
        let past = &self.ended[..self.ended.partition_point(|ended| is_past(ended.by))];
        let applies = |ended: &&Ended| {
            // Before the first request, the user may have looked at any key.
            let is_of_key = ended.key.as_ref().is_none_or(|used| used == key);
            is_of_key && change.is_none_or(|change| ended.by > change)
        };
        let count = past.iter().rev().take(MOST_REMEMBERED).take_while(applies).count();
        past[past.len() - count..].iter().map(|ended| ended.cuts.clone()).collect()
    }
}
