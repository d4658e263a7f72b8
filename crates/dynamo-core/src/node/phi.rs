//! Phi accrual: a suspicion that grows with a node's silence, compared with how often it usually
//! answers (Hayashibara and others, 2004). An alternative to `detector.rs` (paper 4.8.3).
//!
//! ```text
//! n1 -> n3   ping               every `probe_every`: a heartbeat
//! n3 -> n1   pong               the time since the last pong is a sample
//! n1  !      phi of n3 is 8     phi = silence / (mean of the samples * ln 10)
//! n1  !      n3 seems down      and is probed until it answers
//! ```
//!
//! The times between answers are taken as exponential, so a live node reaches phi = 8 once in 10^8
//! times, after 18.4 means. Phi is checked with every heartbeat, so a node seems down after 19
//! heartbeats without an answer. Any message ends the silence, but only pongs are samples; otherwise
//! a busy peer would get less time than a quiet one. All arithmetic is in whole numbers.

mod outages;

use alloc::collections::VecDeque;

use crate::collections::Map;
use crate::config::Detector;
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, NodeId, Subject, Task, TaskKind};
use crate::message::Message;
use crate::node::Node;
use crate::time::{Duration, LocalTime};

/// The most samples of one peer.
const SAMPLES: usize = 64;
/// The phi at which a node seems down, in thousandths: the usual choice of 8.
const THRESHOLD: u64 = 8_000;

/// When a peer answered, and how much time was between its answers.
#[derive(Clone, Debug)]
struct Arrivals {
    heard: LocalTime,
    /// The last answered heartbeat, from which the next sample counts.
    sampled: Option<LocalTime>,
    samples: VecDeque<u64>,
    sum: u64,
    heartbeats: u32,
}

impl Arrivals {
    /// A peer that has not answered yet. One expected interval is its first sample.
    fn expected(now: LocalTime, every: Duration) -> Self {
        let every = every.as_micros().max(1);
        let samples = VecDeque::from([every]);
        Arrivals { heard: now, sampled: None, samples, sum: every, heartbeats: 0 }
    }

    /// A heartbeat was answered. An answer that comes sooner than `least` after the last sample is
    /// ignored, since a link may deliver a burst of delayed answers.
    fn sample(&mut self, now: LocalTime, least: Duration) {
        let Some(last) = self.sampled else {
            self.sampled = Some(now);
            return;
        };
        let interval = now.since(last);
        if interval < least {
            return;
        }
        self.sampled = Some(now);
        self.samples.push_back(interval.as_micros());
        self.sum += interval.as_micros();
        if self.samples.len() > SAMPLES {
            self.sum -= self.samples.pop_front().unwrap_or_default();
        }
    }

    /// The peer was down, so this silence is not a sample.
    fn end_silence(&mut self, now: LocalTime) {
        (self.heard, self.sampled) = (now, None);
    }

    fn mean(&self) -> Duration {
        Duration::micros(self.sum / self.samples.len().max(1) as u64)
    }

    /// Phi in thousandths.
    fn phi(&self, now: LocalTime) -> u64 {
        phi(now.since(self.heard), self.mean())
    }
}

/// Phi after this silence, in thousandths: silence / (mean * ln 10).
fn phi(silence: Duration, mean: Duration) -> u64 {
    // 1000 / ln 10 is 434.294...
    let scaled = u128::from(silence.as_micros()) * 434_294;
    (scaled / (u128::from(mean.as_micros().max(1)) * 1_000)).try_into().unwrap_or(u64::MAX)
}

/// The answers of every peer.
#[derive(Clone, Debug, Default)]
pub(super) struct Heartbeats {
    peers: Map<NodeId, Arrivals>,
    outages: outages::Outages,
    /// They are sent for the phi detector, and to measure outages for the hint window.
    are_sent: bool,
}

impl Heartbeats {
    /// How long a peer has not been heard.
    pub(super) fn silence(&self, peer: NodeId, now: LocalTime) -> Duration {
        self.outages.silence(peer, now)
    }
}

impl Node {
    fn uses_phi(&self) -> bool {
        self.config.detector == Detector::Phi
    }

    /// Sets the timer of the next heartbeats. The first come at a random moment of the period.
    pub(super) fn schedule_heartbeats(&mut self, chance: u64, effects: &mut Effects) {
        self.heartbeats.are_sent = self.uses_phi() || self.config.max_hint_window.is_some();
        if self.heartbeats.are_sent {
            let period = self.config.probe_every.as_micros().max(1);
            let first = Duration::micros(1 + chance % period);
            self.heartbeats.outages.restart(self.now, first);
            effects.arm(Timer::Heartbeat, first);
        }
    }

    /// The detector or the period has changed, so the old samples do not count.
    pub(super) fn restart_heartbeats(&mut self, effects: &mut Effects) {
        let (now, every) = (self.now, self.config.probe_every);
        for (_, arrivals) in self.heartbeats.peers.iter_mut() {
            // The number is not reset, so every heartbeat has its own name.
            *arrivals =
                Arrivals { heartbeats: arrivals.heartbeats, ..Arrivals::expected(now, every) };
        }
        effects.disarm(Timer::Heartbeat);
        self.schedule_heartbeats(self.boot.nonce, effects);
    }

    /// Any message shows that a node is up.
    pub(super) fn sign_of_life(&mut self, from: NodeId, effects: &mut Effects) {
        if !self.heartbeats.are_sent {
            return;
        }
        let (now, every) = (self.now, self.config.probe_every);
        self.heartbeats.outages.hear(from, now);
        let was_down = self.detector.is_suspect(from);
        let new = || Arrivals::expected(now, every);
        let arrivals = self.heartbeats.peers.entry(from).or_insert_with(new);
        match was_down {
            true => arrivals.end_silence(now),
            false => arrivals.heard = now,
        }
        if self.uses_phi() {
            self.believe_up(from, effects);
        }
    }

    /// The answer to a heartbeat or a probe.
    pub(super) fn on_pong(&mut self, from: Endpoint, task: &Task) {
        let Endpoint::Node(from) = from else { return };
        let least = Duration::micros(self.config.probe_every.as_micros() / 2);
        if matches!(task.kind, TaskKind::Heartbeat(_))
            && let Some(arrivals) = self.heartbeats.peers.get_mut(&from)
        {
            arrivals.sample(self.now, least);
        }
    }

    /// Checks phi of every member and sends it a heartbeat.
    pub(super) fn heartbeat(&mut self, effects: &mut Effects) {
        let ring = self.membership.ring.clone();
        let (now, every) = (self.now, self.config.probe_every);
        self.heartbeats.outages.tick(now, every);
        for node in ring.members().iter().map(|member| member.node) {
            self.heartbeats.outages.watch(node);
            let new = || Arrivals::expected(now, every);
            let arrivals = self.heartbeats.peers.entry(node).or_insert_with(new);
            // Nodes that seem down are probed already.
            if node == self.boot.node || self.detector.is_suspect(node) {
                continue;
            }
            let (phi, mean) = (arrivals.phi(now), arrivals.mean());
            let kind = TaskKind::Heartbeat(node);
            let task = |firing| Task { boot: self.boot, kind, firing };
            if phi > THRESHOLD && self.config.detector == Detector::Phi {
                let because = Subject::Task(task(arrivals.heartbeats));
                effects.note(Fact::PhiCrossed { node, phi, mean });
                self.believe_down(node, because, effects);
            } else {
                arrivals.heartbeats += 1;
                effects.send(node, Message::Ping(task(arrivals.heartbeats)));
            }
        }
        effects.arm(Timer::Heartbeat, every);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(millis: u64) -> LocalTime {
        LocalTime(millis * 1_000)
    }

    #[test]
    fn phi_is_eight_after_eighteen_means_and_a_half() {
        let mean = Duration::millis(500);
        assert_eq!(phi(Duration::ZERO, mean), 0);
        assert!(phi(Duration::millis(9_210), mean) < THRESHOLD);
        assert!(phi(Duration::millis(9_220), mean) > THRESHOLD);
        assert_eq!(phi(Duration(u64::MAX), Duration::ZERO), u64::MAX);
    }

    #[test]
    fn samples_are_bounded_and_a_burst_is_one_arrival() {
        let mut arrivals = Arrivals::expected(at(0), Duration::millis(500));
        for arrival in 1..=1_000 {
            arrivals.sample(at(arrival * 400), Duration::millis(250));
            arrivals.sample(at(arrival * 400 + 1), Duration::millis(250));
        }
        assert_eq!(arrivals.samples.len(), SAMPLES);
        assert_eq!(arrivals.mean(), Duration::millis(400));
    }

    #[test]
    fn a_slow_peer_is_given_more_time() {
        let after = |interval: u64| {
            let mut arrivals = Arrivals::expected(at(0), Duration::millis(500));
            (1..=64).for_each(|it| arrivals.sample(at(it * interval), Duration::millis(250)));
            arrivals.heard = at(64 * interval);
            arrivals.phi(at(64 * interval + 10_000))
        };
        assert!(after(500) > THRESHOLD && after(1_000) < THRESHOLD);
    }
}
