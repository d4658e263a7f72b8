//! From measured request latencies to the message latencies of the model.
//!
//! A request takes a round trip from its client, and then waits for the R-th or W-th fastest
//! replica. Sampling that formula is far cheaper than a simulation, so the fit can iterate on it.

use dynamo_core::{Duration, Strictness};
use dynamo_sim::latency::{Latency, Model};
use dynamo_sim::randomness::Seed;

use super::inputs::MAX_LATENCY;
use super::{Configuration, Inputs, System};

const SAMPLES: u32 = 6_000;
const ITERATIONS: u32 = 7;

/// The times of the model, in microseconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Timing {
    /// The median and the p99 of one message, for reads and for writes.
    pub messages: [[u64; 2]; 2],
    /// A write to disk.
    pub disk: u64,
}

impl Timing {
    pub(super) fn of(inputs: &Inputs) -> Timing {
        let reads = [inputs.median, inputs.p99].map(Duration::as_micros);
        let mut timing = Timing { messages: [reads; 2], disk: inputs.disk.as_micros() };
        let Some(measured) = inputs.measured_at else { return timing };
        let writes = inputs
            .write_median
            .zip(inputs.write_p99)
            .map(|it| [it.0, it.1].map(Duration::as_micros));
        // Disks get at most half of a measured median, or the fit would be impossible.
        timing.disk =
            timing.disk.min(reads[0] * 5 / 3).min(writes.map_or(u64::MAX, |it| it[0] / 4)).max(1);
        let request = |is_write| Request { inputs, timing, measured, is_write };
        let of_reads = request(false).fit(reads);
        Timing {
            messages: [of_reads, writes.map_or(of_reads, |it| request(true).fit(it))],
            ..timing
        }
    }

    /// The simulator's default ratio.
    pub(super) fn disk_read(self) -> u64 {
        (self.disk * 3 / 10).max(1)
    }

    /// The model writes to two disks in series where Cassandra writes to them in parallel.
    pub(super) fn disk_write(self, system: System) -> u64 {
        if system == System::Cassandra { self.disk.div_ceil(2) } else { self.disk }
    }
}

struct Request<'a> {
    inputs: &'a Inputs,
    timing: Timing,
    measured: Configuration,
    is_write: bool,
}

impl Request<'_> {
    /// The median and the p99 of a message for which requests have this median and p99.
    fn fit(&self, measured: [u64; 2]) -> [u64; 2] {
        // Disks and the WAN take a fixed time, and only the rest scales with the messages.
        let fixed = self.quantiles([1, 1]);
        let rest = |times: [u64; 2]| {
            let [median, p99] = [0, 1].map(|it| times[it].saturating_sub(fixed[it]).max(1) as f64);
            (median, libm::log(p99 / median).max(0.0))
        };
        let (wanted, wanted_spread) = rest(measured);
        let (mut median, mut spread) = (wanted / 4.0, wanted_spread);
        let message = |median: f64, spread: f64| {
            [median, median * libm::exp(spread)]
                .map(|it| (it as u64).clamp(1, MAX_LATENCY.as_micros()))
        };
        for _ in 0..ITERATIONS {
            let (got, got_spread) = rest(self.quantiles(message(median, spread)));
            median *= wanted / got;
            spread = (spread * wanted_spread / got_spread.max(0.01)).min(11.0);
        }
        message(median, spread)
    }

    /// The median and the p99 of requests. Neighbours on the ring are in different data centres.
    fn quantiles(&self, message: [u64; 2]) -> [u64; 2] {
        let Request { inputs, timing, measured: it, is_write } = *self;
        let [median, p99] = message.map(Duration::micros);
        let latency = Latency::from(Model::Lognormal { median, p99 });
        let (nodes, centres) = (u64::from(inputs.nodes), u64::from(inputs.data_centres));
        let geography = inputs.geography();
        let wan = |a: u64, b: u64| geography.delay_between(a as u16 + 1, b as u16 + 1).as_micros();
        let (quorum, disk) = match is_write {
            true => (it.w, timing.disk_write(inputs.system)),
            false => (it.r, timing.disk_read()),
        };
        let mut times = Vec::new();
        for sample in 0..SAMPLES {
            let mut chance = Seed(0).draw("fit", &sample);
            let (asked, first) = (chance.below(nodes), chance.aside().below(nodes));
            let mut hop = || {
                chance = chance.next().next();
                latency.sample(chance).as_micros()
            };
            let primaries = (first..first + u64::from(it.n)).map(|node| node % nodes);
            let counts =
                |node: &u64| it.mode != Strictness::Local || node % centres == asked % centres;
            let replicas: Vec<u64> = primaries.filter(counts).collect();
            let (mut time, mut coordinator) = (hop() + hop(), asked);
            if is_write && inputs.system == System::Dynamo && !replicas.contains(&asked) {
                coordinator = replicas.first().copied().unwrap_or(asked);
                time += hop() + 2 * wan(asked, coordinator);
            }
            let mut responses = Vec::new();
            for node in replicas {
                let trip = if node == coordinator {
                    0
                } else {
                    hop() + hop() + 2 * wan(node, coordinator)
                };
                // A coordinator writes to its own disk before it sends anything.
                responses.push(trip + disk * (1 + u64::from(is_write && node != coordinator)));
            }
            responses.sort_unstable();
            times.extend(responses.get(usize::from(quorum) - 1).map(|it| time + it));
        }
        times.sort_unstable();
        [50, 99].map(|percent| times.get(times.len() * percent / 100).copied().unwrap_or(0))
    }
}
