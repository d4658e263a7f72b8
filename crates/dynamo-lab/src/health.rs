//! What clients experienced in one run, in equal intervals and in total.

pub mod chart;

use dynamo_analysis::inspect::cost::TARGET;
use dynamo_check::audit::health::{Band, ClientOutcome, Health, Response};
use dynamo_core::Duration;
use dynamo_explain::phrases::text::instant;
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::view::requests::Completed;
use dynamo_sim::{Run, Time, View};

use crate::csv;
use crate::histogram::{Histogram, SampleRun};
use crate::picture::percent;

/// The most intervals of a run, unless their length is chosen.
const MOST_INTERVALS: u64 = 60;
/// Their lengths, in milliseconds.
const LENGTHS: [u64; 10] = [100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 30_000, 60_000];

/// The requests that ended in a period, and the replicas at its end.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Interval {
    /// Its start.
    pub start: Time,
    /// Its end.
    pub end: Time,
    /// The requests that were ok, stale and failed.
    pub counts: [u64; 3],
    /// The reads that could have been stale.
    pub reads: u64,
    /// The latencies of the requests that did not fail.
    latencies: Histogram,
    /// The slowest of those.
    pub slowest: Option<(Duration, EventId)>,
    /// The first stale read, and the first failed request.
    pub examples: [Option<EventId>; 2],
    /// The replicas that are stale.
    pub stale_replicas: u32,
    /// The hints that have not been delivered.
    pub hints: u32,
}

impl Interval {
    fn new(health: &Health, (start, end): (Time, Time), responses: &[Response]) -> Self {
        let backlog = health.backlog(end);
        let (stale_replicas, hints) = (backlog.stale.values().sum(), backlog.hints);
        let mut it = Interval { start, end, stale_replicas, hints, ..Interval::default() };
        for &Response { event, latency, outcome, could_be_stale, .. } in responses {
            it.counts[outcome as usize] += 1;
            it.reads += u64::from(could_be_stale);
            if outcome != ClientOutcome::Ok {
                it.examples[outcome as usize - 1].get_or_insert(event);
            }
            if outcome != ClientOutcome::Failed {
                it.add_latency(latency, event);
            }
        }
        it
    }

    /// The gets and the puts that have ended in a view, each with the number of them, failed or not,
    /// that took longer than the paper's target. Stale reads count as ok.
    pub fn gets_and_puts(view: &View) -> [(Interval, usize); 2] {
        let mut both = <[(Interval, usize); 2]>::default();
        for request in view.requests.values().filter_map(|it| Completed::of(it)) {
            let (it, missed) = &mut both[usize::from(!request.is_get)];
            *missed += usize::from(request.waited > TARGET);
            match request.latency() {
                Some(latency) => {
                    it.counts[ClientOutcome::Ok as usize] += 1;
                    it.add_latency(latency, request.event);
                }
                None => it.counts[ClientOutcome::Failed as usize] += 1,
            }
        }
        both
    }

    fn add_latency(&mut self, latency: Duration, event: EventId) {
        self.latencies.count(Some(latency.as_micros()), SampleRun { seed: 0, event: event.0 });
        self.slowest = self.slowest.max(Some((latency, event)));
    }

    /// The number of requests.
    pub fn requests(&self) -> u64 {
        self.counts.iter().sum()
    }

    /// A percentile of the latency in microseconds, if there are enough samples for it.
    pub fn percentile(&self, thousandths: u64) -> Option<u64> {
        let value = self.latencies.estimate(thousandths)?.value?;
        // A histogram rounds, which could put the percentile above the maximum.
        Some(value.min(self.slowest?.0.as_micros()))
    }

    /// The share of requests that failed.
    pub fn failed_share(&self) -> String {
        share(self.counts[2], self.requests())
    }

    /// The share of reads that were stale.
    pub fn stale_share(&self) -> String {
        share(self.counts[1], self.reads)
    }
}

fn share(part: u64, of: u64) -> String {
    percent(part as f64 / of.max(1) as f64)
}

/// The health of a run from its start up to some time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    /// The intervals. A request belongs to the one in which it ended.
    pub intervals: Vec<Interval>,
    /// The whole period.
    pub total: Interval,
    /// The writes that are lost at its end.
    pub lost_writes: usize,
    /// The faults and changes.
    pub bands: Vec<Band>,
}

/// The usual length of the intervals on a time axis that ends here.
pub fn interval_for(end: Time) -> Duration {
    let fits = |millis: &u64| millis * 1_000 * MOST_INTERVALS >= end.as_micros();
    Duration::millis(LENGTHS.into_iter().find(fits).unwrap_or(LENGTHS[LENGTHS.len() - 1]))
}

impl Timeline {
    /// The timeline of a run up to a time that has been played.
    pub fn of(run: &Run, until: Time, length: Duration) -> Self {
        let mut health = Health::new(&run.script().setup);
        health.follow(run.trace(), run.trace().len());
        Timeline::new(&health, run.trace(), until, length)
    }

    /// The same from a health that has followed the trace.
    pub fn new(health: &Health, trace: &Trace, until: Time, length: Duration) -> Self {
        let responses = health.responses(until);
        let (mut intervals, mut start, mut rest) = (Vec::new(), Time::ZERO, responses);
        while start < until {
            let end = (start + length).min(until);
            let (own, later) =
                rest.split_at(rest.partition_point(|it| it.time < end || end == until));
            intervals.push(Interval::new(health, (start, end), own));
            (start, rest) = (end, later);
        }
        let mut bands = health.bands().to_vec();
        bands.retain_mut(|band| {
            band.until.take_if(|end| *end > until);
            band.from <= until
        });
        let total = Interval::new(health, (Time::ZERO, until), responses);
        let lost_writes = health.lost_writes(trace, until);
        Timeline { intervals, total, lost_writes, bands }
    }

    /// The totals in words.
    pub fn summary(&self) -> String {
        let total = &self.total;
        format!(
            "Of {requests} requests, {failed} failed. {stale} of reads were stale. Lost writes: \
             {lost}.",
            requests = total.requests(),
            failed = total.failed_share(),
            stale = total.stale_share(),
            lost = self.lost_writes
        )
    }

    /// The intervals as rows of a table, below the names of its columns.
    pub fn rows(&self) -> Vec<Vec<String>> {
        const COLUMNS: &str =
            "start_ms end_ms ok stale failed p50_ms p99_ms max_ms stale_replicas hints faults";
        let millis = |it: Option<u64>| it.map(|it| csv::decimal(it as f64 / 1e3));
        let row = |it: &Interval| {
            let slowest = it.slowest.map(|(latency, _)| latency.as_micros());
            let is_within = |band: &&Band| {
                (band.from < it.end || it.end == self.total.end)
                    && (band.from >= it.start || band.until.is_none_or(|end| end > it.start))
            };
            let faults: Vec<&str> =
                self.bands.iter().filter(is_within).map(|it| &*it.label).collect();
            let mut row = Vec::from([it.start, it.end].map(|it| millis(Some(it.as_micros()))));
            row.extend(it.counts.map(|it| Some(it.to_string())));
            row.extend([it.percentile(500), it.percentile(990), slowest].map(millis));
            row.extend([it.stale_replicas, it.hints].map(|it| Some(it.to_string())));
            row.push(Some(faults.join("; ")));
            row.into_iter().map(Option::unwrap_or_default).collect()
        };
        let mut rows = Vec::from([COLUMNS.split(' ').map(String::from).collect()]);
        rows.extend(self.intervals.iter().map(row));
        rows
    }
}

/// A band in words, with its times.
pub fn describe(band: &Band) -> String {
    let (label, from) = (&band.label, instant(band.from));
    match band.until {
        None => format!("{label} since {from}"),
        Some(until) if until == band.from => format!("{label} at {from}"),
        Some(until) => format!("{label} from {from} to {}", instant(until)),
    }
}
