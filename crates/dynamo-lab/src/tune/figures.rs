//! The cells of a row: each estimate with its 95% confidence interval, or why there is none.

use std::fmt::Display;

use dynamo_sim::english;

use super::workload::large_count;
use super::{Inputs, NamedFault};
use crate::histogram::{Histogram, Point, SampleRun, samples_needed, share_range};
use crate::measure::Measure;
use crate::picture::significant;
use crate::result::CellResult;

/// A latency in milliseconds, or a rate in percent.
#[derive(Clone, Debug, Default)]
pub struct Figure {
    /// The estimate, if there are enough samples for one.
    pub value: Option<f64>,
    /// The lower end of its confidence interval.
    pub low: Option<f64>,
    /// The upper end.
    pub high: Option<f64>,
    /// The number of samples.
    pub samples: u64,
    /// The estimate in words.
    pub text: String,
    /// Its uncertainty in words.
    pub uncertainty: String,
}

/// What some clients experienced.
#[derive(Clone, Debug)]
pub struct Figures {
    /// Read and write latency at the target percentile, failed requests, stale reads, lost writes.
    /// The last two are the shares that `sweep` writes to a CSV file.
    pub columns: [Figure; 5],
    /// The stale reads among all successful ones. Most keys of a large workload are never written in
    /// a short run, so a share of the reads of written keys would overstate it.
    stale_of_all_reads: Figure,
    /// The writes that one such fault loses, however long the workload goes on.
    pub(super) lost_per_run: Figure,
    /// The median read and write latency.
    pub medians: [Figure; 2],
    /// The number of failed requests, stale reads and lost writes.
    harms: [u64; 3],
    /// The number of reads and of writes, including those that failed.
    pub requests: [u64; 2],
    /// How many of each failed, and how many succeeded later than the target.
    missed: [(u64, u64); 2],
}

/// How requests compare with the latency target.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Punctuality {
    Meets,
    /// There are too few samples for the percentile.
    Unknown,
    /// The target is within the confidence interval.
    Close,
    Misses,
}

pub(super) const FAILED: usize = 2;
pub(super) const STALE: usize = 3;
pub(super) const LOST: usize = 4;
pub(super) const KINDS: [Measure; 2] = [Measure::Get, Measure::Put];

impl Figures {
    pub(super) fn of(result: &CellResult, inputs: &Inputs) -> Self {
        let total = |measure| result.of(measure).total();
        let took = KINDS.map(|kind| result.of(kind));
        let failures = [Measure::GetFailed, Measure::PutFailed].map(total);
        let requests = [0, 1].map(|kind| took[kind].total() + failures[kind]);
        let missed = [0, 1].map(|kind| {
            let is_late = |point: &Point| point.value > Some(inputs.target.as_micros());
            (failures[kind], took[kind].points().filter(|it| is_late(&it.0)).map(|it| it.1).sum())
        });
        let harms = [failures[0] + failures[1], total(Measure::StaleRead), total(Measure::Lost)];
        let columns = [
            latency(&took[0], inputs.percentile),
            latency(&took[1], inputs.percentile),
            rate(harms[0], requests[0] + requests[1]),
            rate(harms[1], total(Measure::Read)),
            rate(harms[2], took[1].total()),
        ];
        let medians = [latency(&took[0], 500), latency(&took[1], 500)];
        let stale_of_all_reads = rate(harms[1], took[0].total());
        let lost_per_run = mean_count(harms[2], result.runs());
        Figures { columns, stale_of_all_reads, lost_per_run, medians, harms, requests, missed }
    }

    /// The columns as the page and the terminal show them.
    pub fn shown(&self) -> [&Figure; 5] {
        let [reads, writes, failed, ..] = &self.columns;
        [reads, writes, failed, &self.stale_of_all_reads, &self.lost_per_run]
    }

    /// Whether the harm of this column occurred: [`FAILED`], [`STALE`] or [`LOST`].
    pub(super) fn has_observed(&self, column: usize) -> bool {
        self.harms[column - FAILED] > 0
    }

    /// The punctuality of reads or of writes, whichever is worse. A measured one replaces the
    /// simulated one.
    pub(super) fn punctuality(
        &self,
        percentile: u64,
        counts_failures: bool,
        is_full: bool,
        measured: [Option<Punctuality>; 2],
    ) -> Punctuality {
        let allowed = (1_000 - percentile) as f64 / 1_000.0;
        // Many short trials are compared with the target, so chance must not rule one out.
        let clearly = if is_full { allowed } else { 2.0 * allowed };
        let mut worst = Punctuality::Meets;
        for (kind, measured) in measured.into_iter().enumerate() {
            let ((failed, late), all) = (self.missed[kind], self.requests[kind]);
            let (missed, all) =
                if counts_failures { (failed + late, all) } else { (late, all - failed) };
            let (low, high) = share_range(missed, all);
            if let Some(measured) = measured {
                worst = worst.max(measured);
                continue;
            }
            worst = worst.max(match all {
                0 => continue,
                _ if low > clearly && missed > 2 => Punctuality::Misses,
                // Where requests must fail, few may be left, and their latency decides nothing.
                _ if all < samples_needed(percentile) && !counts_failures => continue,
                _ if all < samples_needed(percentile) => Punctuality::Unknown,
                _ if high > allowed => Punctuality::Close,
                _ => Punctuality::Meets,
            });
        }
        worst
    }
}

/// The figures of the isolated clients, who are the last group, and of all others.
pub(super) fn of_sides(
    fault: NamedFault,
    groups: &[CellResult],
    inputs: &Inputs,
) -> Vec<(&'static str, Figures)> {
    let (Some(names), Some((isolated, others))) = (fault.sides(inputs), groups.split_last()) else {
        return Vec::new();
    };
    let mut together = CellResult { seeds: isolated.seeds.clone(), ..CellResult::default() };
    for (measure, histogram) in others.iter().flat_map(|group| group.measures.iter()) {
        together.measures.entry(*measure).or_default().add(histogram);
    }
    names.into_iter().zip([isolated, &together].map(|side| Figures::of(side, inputs))).collect()
}

/// How often something happens in a run, with the score interval of a Poisson count.
fn mean_count(count: u64, runs: u64) -> Figure {
    const Z: f64 = 1.96;
    if runs == 0 {
        return without_estimate(0);
    }
    let middle = count as f64 + Z * Z / 2.0;
    let half = Z * libm::sqrt(count as f64 + Z * Z / 4.0);
    let [value, low, high] =
        [count as f64, middle - half, middle + half].map(|total| total / runs as f64);
    // A few cases do not support a second digit.
    let show = |mean: f64| significant(mean, if count < 10 && mean < 1.0 { 1 } else { 2 });
    let (text, uncertainty) = match count {
        0 => ("none observed".to_string(), format!("in {}", large_count(runs, "run"))),
        _ => (show(value), interval(show(low), show(high))),
    };
    Figure {
        value: Some(value),
        low: Some(low),
        high: Some(high),
        samples: runs,
        text,
        uncertainty,
    }
}

fn without_estimate(samples: u64) -> Figure {
    let (text, uncertainty) = match samples {
        0 => ("–", String::new()),
        _ => ("too few samples", format!("only {}", english::thousands(samples))),
    };
    Figure { samples, text: text.to_string(), uncertainty, ..Figure::default() }
}

pub(super) fn latency(took: &Histogram, thousandths: u64) -> Figure {
    let samples = took.total();
    let estimate = took.estimate(thousandths).zip(took.percentile_range(thousandths));
    let Some((point, (low, high))) = estimate else { return without_estimate(samples) };
    let [value, low, high] = [point, low, high].map(|it| it.value.unwrap_or(0) as f64 / 1_000.0);
    let uncertainty = interval(significant(low, 3), significant(high, 3));
    Figure {
        value: Some(value),
        low: Some(low),
        high: Some(high),
        samples,
        text: millis(value),
        uncertainty,
    }
}

pub(super) fn millis(value: f64) -> String {
    format!("{} ms", significant(value, if value < 1.0 { 2 } else { 3 }))
}

fn rate(hits: u64, samples: u64) -> Figure {
    if samples == 0 {
        return without_estimate(0);
    }
    // Writes from before the failure can be lost, too, and are not among the samples.
    let hits = hits.min(samples);
    let (low, high) = share_range(hits, samples);
    let [value, low, high] = [hits as f64 / samples as f64, low, high].map(|it| it * 100.0);
    let show = |value: f64| significant(value, if value < 1.0 { 2 } else { 3 });
    let (text, uncertainty) = match hits {
        0 => ("none observed".to_string(), format!("in {}", english::thousands(samples))),
        _ => (format!("{}%", show(value)), interval(show(low), show(high))),
    };
    Figure { value: Some(value), low: Some(low), high: Some(high), samples, text, uncertainty }
}

/// A percentile of the slower kind of request, in microseconds, and a request that took as long.
pub(super) fn tail(result: &CellResult, percentile: u64) -> Option<(u64, SampleRun)> {
    let [reads, writes] = KINDS.map(|kind| {
        let point = result.of(kind).estimate(percentile)?;
        Some((point.value?, point.example))
    });
    reads.max(writes)
}

/// A lost write, else a failed request, else a stale read, else a request at this percentile.
pub(super) fn example(result: &CellResult, percentile: u64) -> Option<SampleRun> {
    let typical = |measure| Some(result.of(measure).percentile(500)?.example);
    let anomalies = [Measure::Lost, Measure::PutFailed, Measure::GetFailed, Measure::StaleRead];
    let anomaly = anomalies.into_iter().find_map(typical);
    anomaly
        .or_else(|| Some(tail(result, percentile)?.1))
        .or_else(|| KINDS.into_iter().find_map(typical))
}

fn interval(low: impl Display, high: impl Display) -> String {
    format!("{low}–{high}")
}
