//! One cell of the grid: what happens to a configuration under a failure.

use dynamo_core::Strictness;
use dynamo_sim::english;

use super::figures::{self, FAILED, KINDS, LOST, Punctuality, STALE};
use super::{Scenario, Trial, Tuning};
use crate::csv::decimal;
use crate::histogram::SampleRun;

/// The worst thing in a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Quorum arithmetic rules out every harm, and none was observed.
    Holds,
    /// Some harm is possible, but was not observed.
    Possible,
    /// No harm was observed, but requests clearly missed the latency target.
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
    /// The outcome in a few words.
    pub text: String,
    /// What else happened, or may happen.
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

    /// A percentile of the slower kind of request.
    fn tail(&self, trial: &Trial, percentile: u64) -> Option<u64> {
        (0..2).filter_map(|kind| self.percentile(trial, kind, percentile)).max()
    }

    fn cell_latency(&self, trial: &Trial, percentile: u64) -> String {
        if self.tail(trial, percentile).is_none() {
            return String::new();
        }
        format!("p{} {}", decimal(percentile as f64 / 10.0), self.latencies(trial, percentile))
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

    /// `on_card` is the percentile on the row's card, which the chosen failure's cell repeats.
    pub(super) fn outcome(
        &self,
        row: usize,
        scenario: Scenario,
        on_card: u64,
    ) -> Option<CellOutcome> {
        let index = self.trials.iter().rposition(|it| (it.row, it.scenario) == (row, scenario))?;
        let (trial, it, inputs) = (&self.trials[index], self.rows[row], &self.inputs);
        let short = inputs.short_percentile();
        let percentile = if scenario == inputs.scenario { on_card.max(short) } else { short };
        let (harms, columns) = (it.harms(scenario, inputs), &trial.figures.columns);
        let losses = match columns[LOST].value {
            Some(_) => format!("{} of writes lost", columns[LOST].text),
            // No write succeeded during the failure, but earlier ones can be lost.
            None => "Loses writes".into(),
        };
        let mut findings = Vec::new();
        for (column, tone, text) in [
            (LOST, Tone::Lost, losses),
            (FAILED, Tone::Failed, format!("{} fail", columns[FAILED].text)),
            (STALE, Tone::Stale, format!("{} stale", columns[STALE].text)),
        ] {
            if trial.figures.has_observed(column) {
                findings.push((tone, text));
            }
        }
        // Unless the user requires more, a local quorum promises nothing across data centres.
        let is_excused = it.mode == Strictness::Local && !it.harms(Scenario::None, inputs).is_stale;
        let is_split = matches!(scenario, Scenario::Partition | Scenario::DataCentreLost);
        let remote = findings.pop_if(|(tone, _)| *tone == Tone::Stale && is_excused && !is_split);
        let is_above_target = self.tail(trial, percentile) > Some(inputs.target.as_micros());
        // Failed requests miss the target too, but are not slow.
        let is_too_slow = self.punctuality(trial) == Punctuality::Misses
            && (is_above_target || !trial.figures.has_observed(FAILED));
        let possible = match harms {
            _ if !findings.is_empty() => None,
            _ if harms.loses => Some("loss possible"),
            _ if harms.fails => Some("errors possible"),
            _ if harms.is_stale => Some("stale possible"),
            _ => None,
        };
        if is_too_slow {
            findings.push((Tone::Slow, "too slow".into()));
        }
        if let Some(possible) = possible {
            findings.push((Tone::Possible, possible.into()));
        }
        if is_above_target && !is_too_slow {
            findings.push((Tone::Possible, "may be too slow".into()));
        }
        let (tone, text) = match findings.first() {
            Some((tone, text)) => (*tone, english::capitalized(text)),
            None if is_excused => (Tone::Holds, "OK locally".into()),
            None if is_split && it.needs_locations(inputs) => {
                (Tone::Holds, "OK with locations".into())
            }
            None => (Tone::Holds, "OK".into()),
        };
        let mut others: Vec<String> = findings.into_iter().skip(1).map(|(_, text)| text).collect();
        others.extend(remote.map(|(_, stale)| stale + " across DCs"));
        Some(CellOutcome {
            tone,
            text,
            detail: others.join(", "),
            latency: self.cell_latency(trial, percentile),
            trial: index,
            example: figures::example(&trial.result, percentile),
        })
    }
}
