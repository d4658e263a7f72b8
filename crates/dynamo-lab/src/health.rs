//! What clients experienced in one run, in equal intervals and in total for a period.

pub mod chart;
pub mod figures;
pub mod period;

use dynamo_check::audit::health::with_whole_centres;
use dynamo_check::audit::health::{Band, ClientOutcome, Health, LostWrites, Response};
use dynamo_core::collections::Map;
use dynamo_core::{ClientId, Duration};
use dynamo_explain::phrases::text::instant;
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{Run, Time};
use period::Span;

use crate::csv;
use crate::histogram::{Histogram, SampleRun};

/// The most intervals of a run, unless their length is chosen.
const MOST_INTERVALS: u64 = 60;
/// Their lengths, in milliseconds.
const LENGTHS: [u64; 10] = [100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 30_000, 60_000];

/// The requests that ended in a period. An interval of the chart also has the replicas at its end.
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
    pub latencies: Histogram,
    /// Their sum, in microseconds.
    waited: u64,
    /// The latency and the event of the slowest request that did not fail.
    pub slowest: Option<(Duration, EventId)>,
    /// The first stale read, and the first failed request.
    pub examples: [Option<EventId>; 2],
    /// The latest request that was ok, stale and failed.
    pub latest: [Option<EventId>; 3],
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
        for response in responses {
            it.add(response);
        }
        it
    }

    fn add(&mut self, response: &Response) {
        let Response { event, latency, outcome, could_be_stale, .. } = *response;
        self.counts[outcome as usize] += 1;
        self.latest[outcome as usize] = Some(event);
        self.reads += u64::from(could_be_stale);
        if outcome != ClientOutcome::Ok {
            self.examples[outcome as usize - 1].get_or_insert(event);
        }
        if outcome != ClientOutcome::Failed {
            self.latencies.count(Some(latency.as_micros()), SampleRun { seed: 0, event: event.0 });
            self.waited += latency.as_micros();
            self.slowest = self.slowest.max(Some((latency, event)));
        }
    }

    /// Adds the latencies of other requests.
    fn add_latencies(&mut self, other: &Interval) {
        self.latencies.add(&other.latencies);
        self.waited += other.waited;
        self.slowest = self.slowest.max(other.slowest);
    }

    /// The mean latency in microseconds.
    pub fn mean(&self) -> f64 {
        self.waited as f64 / self.latencies.total().max(1) as f64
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
}

/// The health of a run from its start up to some time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Timeline {
    /// The time at which the timeline ends.
    pub end: Time,
    /// The intervals. A request belongs to the one in which it ended.
    pub intervals: Vec<Interval>,
    /// The requests of the counted period. Every figure on the page is read from here.
    pub total: Interval,
    /// The gets among them.
    pub gets: Interval,
    /// The puts and deletes among them.
    pub puts: Interval,
    /// The writes that were lost in that period.
    pub lost_writes: LostWrites,
    /// The requests of that period, by their client.
    pub by_client: Map<ClientId, Interval>,
    /// The data centre of each of those clients that has one.
    pub homes: Map<ClientId, String>,
    /// The name of the counted period, if it has one.
    pub period_name: Option<String>,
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

    /// The timeline of a run up to a time, from a `Health` that has already followed the trace.
    pub fn new(health: &Health, trace: &Trace, until: Time, length: Duration) -> Self {
        let mut timeline = Timeline::default();
        timeline.extend(health, until, length);
        timeline.count(health, trace, &Span::up_to(until));
        timeline
    }

    /// Brings the intervals and the bands up to a time of the same run. Complete intervals are kept,
    /// so this takes no longer as the run grows.
    pub fn extend(&mut self, health: &Health, until: Time, length: Duration) {
        self.end = until;
        // The last interval may be short, and includes the requests that ended with it.
        self.intervals.pop();
        self.intervals.retain(|it| it.end < until && it.end == it.start + length);
        let mut start = self.intervals.last().map_or(Time::ZERO, |it| it.end);
        let mut rest = responses_between(health, start, until);
        while start < until {
            let end = (start + length).min(until);
            let is_last = end == until;
            let count = if is_last { rest.len() } else { rest.partition_point(|it| it.time < end) };
            let (own, later) = rest.split_at(count);
            self.intervals.push(Interval::new(health, (start, end), own));
            start = end;
            rest = later;
        }
        self.bands = health.bands().to_vec();
        self.bands.retain_mut(|band| {
            band.until.take_if(|end| *end > until);
            band.from <= until
        });
        self.bands = with_whole_centres(&self.bands);
    }

    /// Counts the requests that ended in a period of the same run. If that continues the period
    /// which was counted before, only the new requests are read.
    pub fn count(&mut self, health: &Health, trace: &Trace, span: &Span) {
        let until = span.until.min(self.end);
        let continues = self.total.start == span.from && self.total.end <= until;
        for requests in [&mut self.total, &mut self.gets, &mut self.puts] {
            if !continues {
                *requests = Interval { start: span.from, ..Interval::default() };
            }
            requests.end = until;
        }
        if !continues {
            self.by_client = Map::new();
        }
        let counted = self.total.requests() as usize;
        for response in responses_between(health, span.from, until).iter().skip(counted) {
            self.total.add(response);
            let of_its_kind = if response.is_get { &mut self.gets } else { &mut self.puts };
            of_its_kind.add(response);
            self.by_client.entry(response.request.client).or_default().add(response);
        }
        let home = |client: &ClientId| Some((*client, health.zone_of(*client)?.to_string()));
        self.homes = self.by_client.keys().filter_map(home).collect();
        self.lost_writes = health.lost_writes(trace, span.from, until);
        self.period_name.clone_from(&span.name);
    }

    /// The intervals as rows of a table, below the names of its columns.
    pub fn rows(&self) -> Vec<Vec<String>> {
        const COLUMNS: &str =
            "start_ms end_ms ok stale failed p50_ms p99_ms max_ms stale_replicas hints faults";
        let millis = |it: Option<u64>| it.map(|it| csv::decimal(it as f64 / 1e3));
        let row = |it: &Interval| {
            let slowest = it.slowest.map(|(latency, _)| latency.as_micros());
            let is_within = |band: &&Band| {
                (band.from < it.end || it.end == self.end)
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

/// The responses from one time to another, both included.
fn responses_between(health: &Health, from: Time, until: Time) -> &[Response] {
    let responses = health.responses(until);
    &responses[responses.partition_point(|it| it.time < from)..]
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
