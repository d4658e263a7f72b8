//! Groups the failing seeds of a sweep, so that one fault that many seeds reach is reported once.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_lab::Verdict;
use dynamo_sim::english;

/// The summary lists this many seeds of a class.
const SEEDS_SHOWN: usize = 10;

/// Failing seeds, by check and cause.
#[derive(Default)]
pub struct Classes(BTreeMap<(&'static str, String), Class>);

#[derive(Default)]
struct Class {
    seeds: BTreeSet<u64>,
    /// The result of the lowest seed.
    example: String,
}

/// The words of a result that do not vary between runs. In random scripts, every request, key, node
/// and time has a digit. A check has many rules, and only its statement says which one broke.
fn cause(result: &str) -> String {
    result.split(' ').filter(|word| !word.contains(|it: char| it.is_ascii_digit())).collect()
}

impl Classes {
    /// Adds the seed if it failed, and returns its result then.
    pub fn add(&mut self, seed: u64, verdict: &Verdict) -> Option<String> {
        let (check, result) = match verdict.violation() {
            Some(finding) => (finding.check, finding.to_string()),
            None => ("truncated", verdict.truncation?.to_string()),
        };
        self.insert(seed, check, &result);
        Some(result)
    }

    fn insert(&mut self, seed: u64, check: &'static str, result: &str) {
        let class = self.0.entry((check, cause(result))).or_default();
        class.seeds.insert(seed);
        if class.seeds.first() == Some(&seed) {
            class.example = result.into();
        }
    }

    /// The lowest seed of each class.
    pub fn first_seeds(&self) -> impl Iterator<Item = u64> {
        self.0.values().filter_map(|class| class.seeds.first().copied())
    }

    /// The classes among this many seeds.
    pub fn summary(&self, total: u64) -> String {
        let failed: usize = self.0.values().map(|class| class.seeds.len()).sum();
        let mut text = format!("\n{failed} of {total} seeds failed.\n");
        for ((check, _), Class { seeds, example }) in &self.0 {
            let shown: Vec<String> = seeds.iter().take(SEEDS_SHOWN).map(u64::to_string).collect();
            let noun = english::form(seeds.len(), "seed", "seeds");
            let more = if seeds.len() > SEEDS_SHOWN { ", ..." } else { "" };
            let (count, shown) = (seeds.len(), shown.join(", "));
            text += &format!("{count:>7} {check}: {noun} {shown}{more}\n        {example}\n");
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_that_differ_only_in_names_are_one_class() {
        let mut classes = Classes::default();
        classes.insert(9, "hints", "n5 deleted the hint for c9.2 of k2");
        classes.insert(4, "hints", "n1 deleted the hint for c1.10 of k1");
        classes.insert(7, "hints", "n1 never delivered the hint for c1.1 of k1");
        assert_eq!(classes.first_seeds().collect::<Vec<_>>(), [4, 7]);
        let summary = classes.summary(10);
        let class = "2 hints: seeds 4, 9\n        n1 deleted the hint for c1.10 of k1\n";
        assert!(summary.contains("3 of 10 seeds failed") && summary.contains(class), "{summary}");
    }
}
