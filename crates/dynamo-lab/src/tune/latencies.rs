//! The latencies of a trial in words, for a card and for a cell.

use super::figures::{self, KINDS};
use super::{Trial, Tuning};

/// With fewer successful requests, even the slowest says little about a high percentile.
const SAMPLES_FOR_A_BOUND: u64 = 100;

impl Tuning {
    /// The user's measurement of a percentile of reads (0) or writes (1), in microseconds.
    fn measured_percentile(&self, trial: &Trial, kind: usize, thousandths: u64) -> Option<u64> {
        let p99 = self.inputs.measured_p99(self.rows[trial.row], trial.fault.kind(), kind)?;
        (thousandths == 990).then(|| p99.as_micros())
    }

    /// That measurement, or else the estimate.
    pub(super) fn percentile(&self, trial: &Trial, kind: usize, thousandths: u64) -> Option<u64> {
        self.measured_percentile(trial, kind, thousandths)
            .or_else(|| trial.result.of(KINDS[kind]).estimate(thousandths)?.value)
    }

    /// A percentile of each kind of request that was simulated: "reads 12 ms, writes 15 ms".
    pub(super) fn latencies(&self, trial: &Trial, percentile: u64) -> String {
        let show = |micros: u64| figures::millis(micros as f64 / 1_000.0);
        let mut times = Vec::new();
        let mut gaps = Vec::new();
        for (kind, name) in Tuning::kinds(trial) {
            let successes = trial.result.of(KINDS[kind]);
            let slowest = successes.percentile(1_000).and_then(|point| point.value);
            let is_measured = self.measured_percentile(trial, kind, percentile).is_some();
            let source = if is_measured { " (measured)" } else { "" };
            match (self.percentile(trial, kind, percentile), slowest) {
                (Some(micros), _) => times.push(format!("{name} {}{source}", show(micros))),
                (None, None) => gaps.push(format!("all {name} fail")),
                (None, Some(slowest)) if successes.total() >= SAMPLES_FOR_A_BOUND => {
                    times.push(format!("{name} ≤ {}", show(slowest)));
                }
                (None, Some(_)) => gaps.push(format!("too few {name}")),
            }
        }
        // The name of the percentile precedes this, so a time comes first.
        [times, gaps].concat().join(", ")
    }
}
