//! Measures how long peers have been silent, for the hint window.
//!
//! A node's clock can be set, so time is counted in heartbeat timers. The clock only says how much
//! of the current timer has passed, which limits the effect of a step to one `probe_every`.

use crate::collections::Map;
use crate::id::NodeId;
use crate::time::{Duration, LocalTime};

#[derive(Clone, Debug, Default)]
pub(super) struct Outages {
    /// The uptime at which each peer was last heard.
    heard: Map<NodeId, LocalTime>,
    /// The uptime and the clock when the current timer was set, and its length.
    uptime: LocalTime,
    clock: LocalTime,
    timer: Duration,
}

impl Outages {
    fn uptime(&self, now: LocalTime) -> LocalTime {
        self.uptime + now.since(self.clock).min(self.timer)
    }

    /// Starts a timer of this length, and all measurements anew.
    pub(super) fn restart(&mut self, now: LocalTime, timer: Duration) {
        (self.clock, self.timer) = (now, timer);
        for (_, heard) in self.heard.iter_mut() {
            *heard = self.uptime;
        }
    }

    /// The timer has fired, and the next one has this length.
    pub(super) fn tick(&mut self, now: LocalTime, next: Duration) {
        (self.uptime, self.clock, self.timer) = (self.uptime + self.timer, now, next);
    }

    /// Starts to measure a peer's silence, unless that is being done.
    pub(super) fn watch(&mut self, peer: NodeId) {
        self.heard.entry(peer).or_insert(self.uptime);
    }

    pub(super) fn hear(&mut self, peer: NodeId, now: LocalTime) {
        self.heard.insert(peer, self.uptime(now));
    }

    pub(super) fn silence(&self, peer: NodeId, now: LocalTime) -> Duration {
        self.heard.get(&peer).map_or(Duration::ZERO, |heard| self.uptime(now).since(*heard))
    }
}
