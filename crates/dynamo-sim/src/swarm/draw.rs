//! Draws numbers for random runs.

use crate::randomness::Seed;

/// Draws one number after the other. Each purpose has numbers of its own, so that a new fault changes
/// nothing else in the runs of old seeds.
pub(super) struct Draw {
    seed: Seed,
    purpose: &'static str,
    count: u32,
}

impl Draw {
    pub(crate) fn new(seed: u64, purpose: &'static str) -> Self {
        Draw { seed: Seed(seed), purpose, count: 0 }
    }

    /// A number below a bound.
    pub(crate) fn below(&mut self, bound: u64) -> u64 {
        self.count += 1;
        self.seed.draw(self.purpose, &self.count).below(bound)
    }

    pub(crate) fn between(&mut self, low: u64, high: u64) -> u64 {
        low + self.below(high - low + 1)
    }

    pub(crate) fn percent(&mut self, chance: u64) -> bool {
        self.below(100) < chance
    }

    pub(crate) fn pick<T: Copy>(&mut self, from: &[T]) -> T {
        from[self.below(from.len() as u64) as usize]
    }

    /// The longest pause before the next command, in microseconds: short in a burst, long in a lull.
    pub(crate) fn pick_pause(&mut self) -> u64 {
        self.pick(&[2_000, 40_000, 300_000, 3_000_000])
    }
}
