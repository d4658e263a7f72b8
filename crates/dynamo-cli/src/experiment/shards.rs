//! How the seeds of a sweep are divided into shards, and which of them a result lacks.

use std::ops::Range;

use serde::{Deserialize, Serialize};

/// The seeds of a whole sweep, and the number of its shards.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Sharding {
    /// The second is excluded.
    pub seeds: (u64, u64),
    pub shards: u64,
}

impl Sharding {
    pub fn is_valid(&self) -> bool {
        self.seeds.0 < self.seeds.1 && self.shards > 0
    }

    /// The seeds of one shard, counted from 1. All shards together have each seed once.
    pub fn seeds_of(&self, shard: u64) -> Range<u64> {
        let end = |shard: u64| (self.count() * u128::from(shard) / u128::from(self.shards)) as u64;
        self.seeds.0 + end(shard - 1)..self.seeds.0 + end(shard)
    }

    fn shard_with(&self, seed: u64) -> u64 {
        let rank = u128::from(seed - self.seeds.0) + 1;
        (rank * u128::from(self.shards)).div_ceil(self.count()) as u64
    }

    fn count(&self) -> u128 {
        u128::from(self.seeds.1 - self.seeds.0)
    }

    /// Names each stretch of shards that these seeds lack: `shard 3 of 4 (seeds 50..75)`.
    pub fn missing(&self, played: &[(u64, u64)]) -> Vec<String> {
        let name = |gap: Range<u64>| {
            let first = self.shard_with(gap.start);
            let last = self.shard_with(gap.end - 1);
            let shards = match last - first {
                0 => format!("shard {first}"),
                1 => format!("shards {first} and {last}"),
                _ => format!("shards {first} to {last}"),
            };
            format!("{shards} of {} (seeds {gap:?})", self.shards)
        };
        gaps(self.seeds.0..self.seeds.1, played).into_iter().map(name).collect()
    }
}

/// The parts of `whole` that these ascending ranges leave out.
pub fn gaps(whole: Range<u64>, played: &[(u64, u64)]) -> Vec<Range<u64>> {
    let mut gaps = Vec::new();
    let mut next = whole.start;
    for (from, to) in played {
        gaps.push(next..whole.end.min(*from));
        next = next.max(*to);
    }
    gaps.push(next..whole.end);
    gaps.retain(|gap| !gap.is_empty());
    gaps
}

#[cfg(test)]
mod tests {
    use super::Sharding;

    #[test]
    fn every_seed_is_traced_back_to_its_shard() {
        for (count, shards) in (1..20).flat_map(|count| (1..25).map(move |it| (count, it))) {
            let sharding = Sharding { seeds: (7, 7 + count), shards };
            for shard in 1..=shards {
                assert!(sharding.seeds_of(shard).all(|seed| sharding.shard_with(seed) == shard));
            }
        }
    }
}
