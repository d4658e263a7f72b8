//! One cell of the grid: what happens to a configuration under a failure.

use dynamo_core::Strictness;

use super::figures::{self, FAILED, KINDS, LOST, Punctuality, STALE};
use super::{Scenario, Trial, Tuning};
use crate::histogram::SampleRun;

/// The worst thing in a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Quorum arithmetic rules out every harm, and none was observed.
    Holds,
    /// Some harm is possible, but was not observed.
    Possible,
    /// No harm is possible, but requests clearly missed the latency target.
    Slow,
    /// Reads were stale.
    Stale,
    /// Requests failed.
    Failed,
    /// Acknowledged writes were lost.
    Lost,
}

/// What happens to a configuration under a failure.
#[derive(Clone, Debug)]
pub struct CellOutcome {
    /// The worst thing that happened.
    pub tone: Tone,
    /// The same in a few words.
    pub text: String,
    /// What else happened.
    pub detail: String,
    /// The tail latency of reads and of writes. Empty if too few of both succeeded.
    pub latency: String,
    /// The index in [`Tuning::trials`].
    pub trial: usize,
    /// An event that shows the first harm that the cell names, or else a request with that latency.
    pub example: Option<SampleRun>,
}

impl Tuning {
    /// A percentile of reads (0) or writes (1) in microseconds: the user's measurement of it, or
    /// else the estimate.
    pub(super) fn percentile(&self, trial: &Trial, kind: usize, thousandths: u64) -> Option<u64> {
        match self.inputs.measured_p99(self.rows[trial.row], trial.scenario, kind) {
            Some(p99) if thousandths == 990 => Some(p99.as_micros()),
            _ => trial.result.of(KINDS[kind]).estimate(thousandths)?.value,
        }
    }

    /// The percentile of the grid, for the slower kind of request.
    fn tail(&self, trial: &Trial) -> Option<u64> {
        (0..2).filter_map(|kind| self.percentile(trial, kind, self.inputs.short_percentile())).max()
    }

    fn cell_latency(&self, trial: &Trial) -> String {
        if self.tail(trial).is_none() {
            return String::new();
        }
        let percentile = self.inputs.short_percentile();
        format!("p{} {}", percentile / 10, self.latencies(trial, percentile))
    }

    /// A percentile of each kind of request that was simulated: "reads 12 ms, writes 15 ms".
    pub(super) fn latencies(&self, trial: &Trial, percentile: u64) -> String {
        let mut times = Vec::new();
        let mut gaps = Vec::new();
        for (kind, name) in Tuning::kinds(trial) {
            let measured = self.inputs.measured_p99(self.rows[trial.row], trial.scenario, kind);
            let source = if measured.is_some() && percentile == 990 { " (measured)" } else { "" };
            match self.percentile(trial, kind, percentile) {
                Some(micros) => {
                    let time = figures::millis(micros as f64 / 1_000.0);
                    times.push(format!("{name} {time}{source}"));
                }
                None if trial.result.of(KINDS[kind]).total() == 0 => {
                    gaps.push(format!("all {name} fail"));
                }
                None => gaps.push(format!("too few {name}")),
            }
        }
        // The name of the percentile precedes this, so a time comes first.
        [times, gaps].concat().join(", ")
    }

    pub(super) fn outcome(&self, row: usize, scenario: Scenario) -> Option<CellOutcome> {
        let index = self.trials.iter().rposition(|it| (it.row, it.scenario) == (row, scenario))?;
        let (trial, it, inputs) = (&self.trials[index], self.rows[row], &self.inputs);
        let (harms, columns) = (it.harms(scenario, inputs), &trial.figures.columns);
        let losses = match columns[LOST].value {
            Some(_) => format!("{} of writes lost", columns[LOST].text),
            // No write succeeded during the failure, but earlier ones can be lost.
            None => "Loses writes".into(),
        };
        let mut observed = Vec::new();
        for (column, tone, text) in [
            (LOST, Tone::Lost, losses),
            (FAILED, Tone::Failed, format!("{} fail", columns[FAILED].text)),
            (STALE, Tone::Stale, format!("{} stale", columns[STALE].text)),
        ] {
            if trial.figures.has_observed(column) {
                observed.push((tone, text));
            }
        }
        // Unless the user requires more, a local quorum promises nothing across data centres.
        let is_excused = it.mode == Strictness::Local && !it.harms(Scenario::None, inputs).is_stale;
        let is_split = matches!(scenario, Scenario::Partition | Scenario::DataCentreLost);
        let remote = observed.pop_if(|it| it.0 == Tone::Stale && is_excused && !is_split);
        let is_above_target = self.tail(trial) > Some(inputs.target.as_micros());
        let (tone, text) = observed.first().cloned().unwrap_or_else(|| match harms {
            _ if harms.loses => (Tone::Possible, "Loss possible".into()),
            _ if harms.fails => (Tone::Possible, "Errors possible".into()),
            _ if harms.is_stale => (Tone::Possible, "Stale possible".into()),
            _ if self.punctuality(trial) == Punctuality::Misses => (Tone::Slow, "Too slow".into()),
            _ if is_above_target => (Tone::Possible, "May be too slow".into()),
            _ if is_excused => (Tone::Holds, "OK locally".into()),
            _ if is_split && it.needs_locations(inputs) => {
                (Tone::Holds, "OK with locations".into())
            }
            _ => (Tone::Holds, "OK".into()),
        });
        let mut others: Vec<String> = observed.into_iter().skip(1).map(|it| it.1).collect();
        others.extend(remote.map(|(_, stale)| stale + " across DCs"));
        Some(CellOutcome {
            tone,
            text,
            detail: others.join(", "),
            latency: self.cell_latency(trial),
            trial: index,
            example: trial.example,
        })
    }
}
