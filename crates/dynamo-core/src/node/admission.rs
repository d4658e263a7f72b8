//! Admission control: background work gets slices of time, and their number depends on how fast
//! clients are served (paper 6.5).
//!
//! ```text
//! c1 -> n1   get            n1 measures how long its disk takes for clients
//! n1  !      slows down     p99 over the last minute is above the target: half as many slices
//! n1  !      speeds up      p99 is below the target: an eighth of all slices more, every second
//! ```
//!
//! Every kind of background work gets at least one slice a second, so none can starve (P48).

use alloc::vec::Vec;

use crate::config::Config;
use crate::effect::{Effects, Fact};
use crate::node::Node;
use crate::node::disk::Continuation;
use crate::time::{Duration, LocalTime};

/// The kinds of background work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Work {
    /// Delivering hints (4.6).
    Hints,
    /// Anti-entropy (4.7).
    Exchange,
    /// Asking about tombstones.
    Reaping,
    /// Copying ranges to new owners (4.9).
    Transfer,
}

/// The measured window has this many parts. The oldest part is dropped as a whole.
const PARTS: usize = 6;

/// The measurements of one part.
#[derive(Clone, Copy, Debug, Default)]
struct Part {
    operations: u32,
    /// Operations that took longer than the target.
    slow: u32,
}

/// The speed of disk operations for clients, and the slices that are left for background work.
#[derive(Clone, Debug)]
pub(crate) struct Admission {
    parts: [Part; PARTS],
    /// The number of the newest part, since the clock began.
    newest: u64,
    /// Slices in a second.
    slices: u16,
    /// The current second, and the slices that are used.
    second: u64,
    spent: u16,
    /// The kinds of work that have had a slice in it.
    served: Vec<Work>,
}

impl Admission {
    pub(super) fn new(config: &Config) -> Self {
        let slices = config.background_slices;
        Admission {
            parts: [Part::default(); PARTS],
            newest: 0,
            slices,
            second: 0,
            spent: 0,
            served: Vec::new(),
        }
    }

    /// A disk operation for a client took this long.
    fn measure(&mut self, now: LocalTime, waited: Duration, config: &Config) {
        self.advance(now, config);
        let part = &mut self.parts[(self.newest % PARTS as u64) as usize];
        part.operations += 1;
        part.slow += u32::from(waited > config.foreground_target);
    }

    /// Empties the parts that are too old.
    fn advance(&mut self, now: LocalTime, config: &Config) {
        let length = (config.health_window.as_micros() / PARTS as u64).max(1);
        let number = now.0 / length;
        if number < self.newest {
            // The clock went backward, so these would never expire.
            self.parts = [Part::default(); PARTS];
        }
        for old in self.newest + 1..=number.min(self.newest + PARTS as u64) {
            self.parts[(old % PARTS as u64) as usize] = Part::default();
        }
        self.newest = number;
    }

    /// Whether more than one operation in a hundred took longer than the target.
    fn is_slow(&self) -> bool {
        let sum = |field: fn(&Part) -> u32| self.parts.iter().map(field).sum::<u32>();
        u64::from(sum(|part| part.slow)) * 100 > u64::from(sum(|part| part.operations))
    }

    /// Takes a slice for this work, if there is one. Their number is adjusted once a second.
    fn take(&mut self, now: LocalTime, work: Work, config: &Config) -> bool {
        // A clock that was set back beyond its origin stays at zero, and no second would ever end.
        if now == LocalTime(0) {
            return true;
        }
        self.advance(now, config);
        let second = now.0 / 1_000_000;
        if second != self.second {
            (self.second, self.spent) = (second, 0);
            self.served.clear();
            let all = config.background_slices;
            self.slices = if self.is_slow() {
                (self.slices / 2).max(1)
            } else {
                self.slices.saturating_add((all / 8).max(1)).min(all)
            };
        }
        let is_first = !self.served.contains(&work);
        if !is_first && self.spent >= self.slices {
            return false;
        }
        if is_first {
            self.served.push(work);
        }
        self.spent = self.spent.saturating_add(1);
        true
    }
}

impl Continuation {
    /// Whether a client waits for this operation.
    pub(super) fn is_foreground(&self) -> bool {
        match self {
            Continuation::OwnWrite(_)
            | Continuation::OwnRead(_)
            | Continuation::ReplicaRead { .. } => true,
            Continuation::ReplicaWrite { write, .. } => !write.subject.is_task(),
            Continuation::FlushFirst(then) => then.is_foreground(),
            Continuation::Flushed(then) => then.0.is_foreground(),
            _ => false,
        }
    }
}

impl Node {
    /// Measures a disk operation for a client.
    pub(super) fn measure(&mut self, asked: LocalTime) {
        let waited = Duration::micros(self.now.0.saturating_sub(asked.0));
        self.admission.measure(self.now, waited, &self.config);
    }

    /// Takes a slice for this work, if there is one.
    pub(super) fn take_slice(&mut self, work: Work, effects: &mut Effects) -> bool {
        let before = self.admission.slices;
        let taken = self.admission.take(self.now, work, &self.config);
        let slices = self.admission.slices;
        match slices.cmp(&before) {
            core::cmp::Ordering::Less => effects.note(Fact::BackgroundThrottled { slices }),
            core::cmp::Ordering::Equal => {}
            core::cmp::Ordering::Greater => effects.note(Fact::BackgroundRecovers { slices }),
        }
        taken
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: u64) -> LocalTime {
        LocalTime(seconds * 1_000_000)
    }

    /// The slices that a kind of work gets in this second, if it asks for all.
    fn taken(admission: &mut Admission, second: u64, work: Work, config: &Config) -> usize {
        (0..100).filter(|_| admission.take(at(second), work, config)).count()
    }

    #[test]
    fn p48_background_work_gives_way_keeps_one_slice_and_comes_back() {
        let config = Config { background_slices: 64, ..Config::default() };
        let (quick, slow) = (Duration::millis(1), Duration::millis(60));
        let mut admission = Admission::new(&config);
        for _ in 0..98 {
            admission.measure(at(1), quick, &config);
        }
        admission.measure(at(1), slow, &config);
        let taken = |admission: &mut _, second| taken(admission, second, Work::Hints, &config);
        assert_eq!(taken(&mut admission, 2), 32, "one in 99 is slow");
        admission.measure(at(2), quick, &config);
        admission.measure(at(2), quick, &config);
        assert_eq!(taken(&mut admission, 3), 40, "one in 101 is not");
        for _ in 0..10 {
            admission.measure(at(3), slow, &config);
        }
        let few: [usize; 8] = core::array::from_fn(|n| taken(&mut admission, 4 + n as u64));
        assert_eq!(few, [20, 10, 5, 2, 1, 1, 1, 1], "never none");
        let later = 3 + config.health_window.as_micros() / 1_000_000;
        assert_eq!(taken(&mut admission, later), 9, "what was slow is too long ago");
        assert_eq!(taken(&mut admission, later), 0, "once a second");
    }

    #[test]
    fn p48_a_clock_that_goes_backward_does_not_starve_background_work() {
        let config = Config { background_slices: 8, ..Config::default() };
        let mut admission = Admission::new(&config);
        admission.measure(at(500), Duration::millis(60), &config);
        let mut taken = |second| taken(&mut admission, second, Work::Hints, &config);
        assert_eq!([501, 502, 503].map(&mut taken), [4, 2, 1]);
        assert_eq!([10, 11, 12].map(&mut taken), [2, 3, 4]);
        assert_eq!([0, 0].map(taken), [100, 100]);
    }

    #[test]
    fn p48_work_that_asks_often_leaves_other_work_its_slice() {
        let config = Config { background_slices: 1, ..Config::default() };
        let mut admission = Admission::new(&config);
        for second in 1..4 {
            for (work, slices) in [(Work::Exchange, 1), (Work::Hints, 1), (Work::Exchange, 0)] {
                assert_eq!(taken(&mut admission, second, work, &config), slices, "{work:?}");
            }
        }
    }
}
