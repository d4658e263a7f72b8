//! The state of a machine, and the faults that change it: its process is paused, it is slow, its
//! clock is wrong, its disk is full, it is set back to a backup, or it was cloned.

use std::fmt;

use dynamo_core::message::MessageKind;
use dynamo_core::{Duration, LocalTime};
use serde::{Deserialize, Serialize};

use crate::time::Time;

/// The most that a clock may be wrong, in microseconds: a day.
pub const MAX_SKEW: i64 = 86_400_000_000;
/// The most that a clock may run too fast or too slow, in millionths.
pub const MAX_DRIFT: i32 = 1_000;
/// The most times that a machine may be slower than usual.
pub const MAX_SLOWNESS: u16 = 1_000;

/// A fault of a machine, or its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MachineFault {
    /// Its process is paused, as by a long garbage collection: what reaches it waits.
    Pause,
    /// Its process goes on.
    Resume,
    /// Its disk and its messages about data take so many times as long; pings and gossip do not.
    Slow(u16),
    /// Its clock is wrong by this from here on.
    Clock(Drift),
    /// Its disk is full: writes fail.
    Fill,
    /// Its disk has room again.
    Free,
    /// A backup of its disk is made.
    Snapshot,
    /// Its disk is set back to the last backup; its process dies.
    Restore,
    /// The next process has the identity of the last, as on a cloned machine.
    Reuse,
}

impl MachineFault {
    /// The word for it in a script.
    pub fn name(self) -> &'static str {
        match self {
            MachineFault::Pause => "pause",
            MachineFault::Resume => "resume",
            MachineFault::Slow(_) => "slow",
            MachineFault::Clock(_) => "clock",
            MachineFault::Fill => "fill",
            MachineFault::Free => "free",
            MachineFault::Snapshot => "snapshot",
            MachineFault::Restore => "restore",
            MachineFault::Reuse => "reuse",
        }
    }
}

/// How a clock is wrong.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Drift {
    /// By how much it is ahead, in microseconds; behind if negative.
    pub ahead: i64,
    /// How much it gains from here on, in millionths; loses if negative.
    pub gains: i32,
}

impl fmt::Display for Drift {
    /// As in a script: `+2s`, `-25ms drift=200`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = if self.ahead < 0 { "-" } else { "+" };
        write!(f, "{sign}{}", Duration::micros(self.ahead.unsigned_abs()))?;
        if self.gains == 0 { Ok(()) } else { write!(f, " drift={}", self.gains) }
    }
}

/// A machine's own clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Clock {
    drift: Drift,
    since: Time,
}

impl Clock {
    /// What it shows at a time; never less than zero.
    pub fn local(&self, now: Time) -> LocalTime {
        if self.is_right() {
            return LocalTime(now.as_micros());
        }
        let passed = now.since(self.since).as_micros() as i64;
        let gained = passed.saturating_mul(self.drift.gains.into()) / 1_000_000;
        let wrong = self.drift.ahead.saturating_add(gained);
        LocalTime(now.as_micros().saturating_add_signed(wrong))
    }

    /// Whether it shows the right time and will.
    pub fn is_right(&self) -> bool {
        self.drift == Drift::default()
    }

    /// How it is wrong.
    pub fn drift(&self) -> Drift {
        self.drift
    }
}

/// The state of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MachineState {
    /// Its process is paused.
    pub paused: bool,
    /// How many times as long it takes for data; 1 is usual.
    pub slow: u16,
    /// Its clock.
    pub clock: Clock,
    /// Its disk is full.
    pub full: bool,
    /// There is a backup of its disk.
    pub backed_up: bool,
    /// Its next process has the identity of the last.
    pub reuses: bool,
}

impl Default for MachineState {
    fn default() -> Self {
        let clock = Clock::default();
        MachineState { paused: false, slow: 1, clock, full: false, backed_up: false, reuses: false }
    }
}

impl MachineState {
    /// Applies a fault.
    pub fn apply(&mut self, now: Time, fault: MachineFault) {
        match fault {
            MachineFault::Pause => self.paused = true,
            MachineFault::Resume => self.paused = false,
            MachineFault::Slow(times) => self.slow = times,
            MachineFault::Clock(drift) => self.clock = Clock { drift, since: now },
            MachineFault::Fill => self.full = true,
            MachineFault::Free => self.full = false,
            MachineFault::Snapshot => self.backed_up = true,
            MachineFault::Restore => {}
            MachineFault::Reuse => self.reuses = true,
        }
    }

    /// Its process has died.
    pub fn crash(&mut self) {
        self.paused = false;
    }

    /// A process has started.
    pub fn start(&mut self) {
        self.reuses = false;
    }

    /// Whether a fault would change nothing.
    pub fn has(&self, fault: MachineFault) -> bool {
        match fault {
            MachineFault::Pause => self.paused,
            MachineFault::Resume => !self.paused,
            MachineFault::Fill => self.full,
            MachineFault::Free => !self.full,
            MachineFault::Reuse => self.reuses,
            MachineFault::Slow(_)
            | MachineFault::Clock(_)
            | MachineFault::Snapshot
            | MachineFault::Restore => false,
        }
    }

    /// Whether it works as fast and as well as it should; its clock may be wrong.
    pub fn is_well(&self) -> bool {
        !self.paused && !self.full && self.slow == 1
    }
}

/// Whether a slow machine delays this kind of message. Its links are fast: only the work for clients
/// and replicas is slow.
pub(crate) fn is_data(kind: MessageKind) -> bool {
    !matches!(
        kind,
        MessageKind::Ping
            | MessageKind::Pong
            | MessageKind::Gossip
            | MessageKind::History
            | MessageKind::RingPoll
            | MessageKind::RingReply
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_is_ahead_or_behind_and_gains_or_loses() {
        let clock = |ahead, gains| Clock { drift: Drift { ahead, gains }, since: Time(1_000_000) };
        let now = Time(11_000_000);
        assert_eq!(clock(0, 0).local(now), LocalTime(11_000_000));
        assert_eq!(clock(500, 0).local(now), LocalTime(11_000_500));
        assert_eq!(clock(-500, 200).local(now), LocalTime(11_001_500));
        assert_eq!(clock(-MAX_SKEW, 0).local(now), LocalTime(0));
    }
}
