//! The random choices of one problem.

use dynamo_sim::randomness::{RandomBits, Seed};

pub(super) struct Draw(RandomBits);

impl Draw {
    pub(super) fn new(seed: u32, kind: &str, index: u32) -> Self {
        Draw(Seed(seed.into()).draw("practice", &(kind, index)))
    }

    /// A number from `low` to `high`, inclusive.
    pub(super) fn between(&mut self, low: usize, high: usize) -> usize {
        self.0 = self.0.next();
        low + self.0.below((high - low + 1) as u64) as usize
    }

    pub(super) fn coin(&mut self) -> bool {
        self.between(0, 1) == 1
    }

    pub(super) fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.between(0, items.len() - 1)]
    }

    pub(super) fn shuffled<T>(&mut self, items: impl IntoIterator<Item = T>) -> Vec<T> {
        let mut items: Vec<T> = items.into_iter().collect();
        for index in 1..items.len() {
            items.swap(index, self.between(0, index));
        }
        items
    }
}
