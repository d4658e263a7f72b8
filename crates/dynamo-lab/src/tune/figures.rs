//! The cells of a row: each estimate with its 95% confidence interval, or why there is none.

use alloc::string::{String, ToString};

use dynamo_words::lab::{millis, percent};
use dynamo_words::tune as say;

use super::inputs::Inputs;
use crate::histogram::{Example, Histogram, Point, share_range};
use crate::measure::Measure;
use crate::picture::{significant, thousands};
use crate::result::CellResult;

/// A latency in milliseconds, or a rate in percent.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Figure {
    /// The estimate, if there are enough samples for one.
    pub value: Option<f64>,
    /// The lower end of its confidence interval.
    pub low: Option<f64>,
    /// The upper end, if there are enough samples for one.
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
#[non_exhaustive]
pub struct Figures {
    /// Read and write latency at the target percentile, failed requests, stale reads, lost writes.
    pub columns: [Figure; 5],
    /// The median read and write latency.
    pub medians: [Figure; 2],
    /// The share of requests that failed or were slower than the target: of reads or of writes,
    /// whichever is higher.
    pub(super) missed: f64,
    /// The same for failures alone.
    pub(super) failed: f64,
    /// The number of reads and of writes, including those that failed.
    pub(super) requests: [u64; 2],
}

pub(super) const STALE: usize = 3;
pub(super) const LOST: usize = 4;
const KINDS: [Measure; 2] = [Measure::Get, Measure::Put];

/// From this many samples on, the largest is an upper 95% confidence bound of the target percentile.
pub(super) fn enough(inputs: &Inputs) -> u64 {
    4 * least(inputs.percentile)
}

/// With fewer samples, none is expected beyond the percentile.
fn least(thousandths: u64) -> u64 {
    1_000 / (1_000 - thousandths)
}

impl Figures {
    pub(super) fn of(result: &CellResult, inputs: &Inputs) -> Self {
        let total = |measure| result.of(measure).total();
        let took = KINDS.map(|kind| result.of(kind));
        let failures = [Measure::GetFailed, Measure::PutFailed].map(total);
        let requests = [0, 1].map(|kind| took[kind].total() + failures[kind]);
        let (mut missed, mut failed) = (0.0_f64, 0.0_f64);
        for kind in [0, 1] {
            let is_late = |point: &Point| point.value > Some(inputs.target.as_micros());
            let late: u64 = took[kind].points().filter(|it| is_late(&it.0)).map(|it| it.1).sum();
            let share = |count: u64| count as f64 / requests[kind].max(1) as f64;
            missed = missed.max(share(failures[kind] + late));
            failed = failed.max(share(failures[kind]));
        }
        let columns = [
            latency(&took[0], inputs.percentile),
            latency(&took[1], inputs.percentile),
            rate(failures[0] + failures[1], requests[0] + requests[1]),
            rate(total(Measure::StaleRead), total(Measure::Read)),
            rate(total(Measure::Lost), took[1].total()),
        ];
        let medians = [latency(&took[0], 500), latency(&took[1], 500)];
        Figures { columns, medians, missed, failed, requests }
    }
}

fn without_estimate(samples: u64) -> Figure {
    let (text, uncertainty) = match samples {
        0 => (say::NO_SAMPLES, String::new()),
        _ => (say::TOO_FEW, say::only(thousands(samples))),
    };
    Figure { samples, text: text.to_string(), uncertainty, ..Figure::default() }
}

fn latency(took: &Histogram, thousandths: u64) -> Figure {
    let samples = took.total();
    let estimate = took.percentile(thousandths).zip(took.percentile_range(thousandths));
    let Some((point, (low, high))) = estimate.filter(|_| samples >= least(thousandths)) else {
        return without_estimate(samples);
    };
    let [value, low, high] = [point, low, high].map(|it| it.value.unwrap_or(0) as f64 / 1_000.0);
    let high = (samples >= 4 * least(thousandths)).then_some(high);
    let uncertainty = match high {
        Some(high) => say::interval(significant(low, 3), significant(high, 3)),
        None => say::at_least(significant(low, 3), thousands(samples)),
    };
    let text = millis(significant(value, 3));
    Figure { value: Some(value), low: Some(low), high, samples, text, uncertainty }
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
        0 => (say::NONE_OBSERVED.to_string(), say::among(thousands(samples))),
        _ => (percent(show(value)), say::interval(show(low), show(high))),
    };
    Figure { value: Some(value), low: Some(low), high: Some(high), samples, text, uncertainty }
}

/// A lost write, else a failed request, else a stale read, else a request at the target percentile.
pub(super) fn example(result: &CellResult, inputs: &Inputs) -> Option<Example> {
    let anomalies = [Measure::Lost, Measure::PutFailed, Measure::GetFailed, Measure::StaleRead];
    let anomaly = anomalies.into_iter().find_map(|measure| result.of(measure).percentile(500));
    let slow = KINDS.into_iter().filter_map(|kind| result.of(kind).percentile(inputs.percentile));
    Some(anomaly.or_else(|| slow.max_by_key(|point| point.value))?.example)
}
