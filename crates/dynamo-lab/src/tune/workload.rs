//! The workload of the advice: what the user has entered, or else the defaults.

use dynamo_core::Duration;
use dynamo_sim::english;

use super::inputs::millis;
use super::{Inputs, System, TuneInput};
use crate::csv::decimal;

/// The default number of requests per second, unless disks or the network are slow.
const USUAL_RATE: u64 = 200;
/// The counted requests of a run, unless its cluster is large. Requests of one run are correlated,
/// so runs are short.
const LEAST_REQUESTS: u64 = 400;
/// A run of a large cluster takes long to set up, so it counts more requests.
const REQUESTS_PER_NODE: u64 = 40;

impl System {
    /// Riak's timeout of a request, or Cassandra's of a write.
    fn default_timeout(self) -> Duration {
        match self {
            System::Dynamo => Duration::seconds(60),
            System::Cassandra => Duration::seconds(2),
        }
    }
}

impl Inputs {
    /// The requests per second of all clients together.
    pub(super) fn rate(&self) -> u64 {
        self.entered_rate.map_or_else(|| self.default_rate(), u64::from)
    }

    /// A rate at which disks hardly queue, and a run lasts at least ten times as long as a request.
    fn default_rate(&self) -> u64 {
        let request =
            4 * self.median.as_micros() + 2 * self.geography().longest_delay().as_micros();
        let pause = (5 * self.disk.as_micros()).max(10 * request / LEAST_REQUESTS);
        let rate = (1_000_000 / pause).clamp(1, USUAL_RATE);
        // One significant digit, because nobody has measured it.
        rate - rate % 10_u64.pow(rate.ilog10())
    }

    /// How long a client waits for a response.
    pub(super) fn timeout(&self) -> Duration {
        self.entered_timeout.unwrap_or(self.system.default_timeout())
    }

    /// The value that an empty field stands for, if that depends on the other inputs.
    pub fn default_text(&self, input: TuneInput) -> Option<String> {
        match input {
            TuneInput::Rate => Some(self.default_rate().to_string()),
            TuneInput::Timeout => Some(millis(self.system.default_timeout())),
            _ => None,
        }
    }

    /// The requests that a run counts, on average.
    pub(super) fn requests_per_run(&self) -> u64 {
        LEAST_REQUESTS.max(REQUESTS_PER_NODE * u64::from(self.nodes))
    }

    /// How long the counted requests of a run take to begin.
    pub(super) fn period(&self) -> Duration {
        Duration::millis(self.requests_per_run() * 1_000 / self.rate())
    }

    /// Enough runs for this many samples of both reads and writes, unless the share of one is below
    /// `rarest`.
    pub(super) fn runs_for(&self, samples: u64, rarest: f64) -> u64 {
        let reads = self.read_share();
        let rarer = reads.min(1.0 - reads);
        let rarer = if rarer > 0.0 { rarer.max(rarest) } else { 1.0 };
        // The number of each kind varies by chance.
        let needed = samples as f64;
        (((needed + 4.0 * libm::sqrt(needed)) / rarer) as u64).div_ceil(self.requests_per_run())
    }

    /// The cluster and the workload on which the figures rest, as sentences.
    pub(super) fn workload_text(&self) -> String {
        let mut cluster = english::counted(self.nodes, "node");
        if self.data_centres > 1 {
            cluster += &format!(" in {}", english::listed(&self.geography().names));
        }
        format!(
            "{cluster}. {} per second on {}, {}% reads. Timeout {}.",
            large_count(self.rate(), "request"),
            large_count(self.keys.into(), "key"),
            self.text(TuneInput::Reads),
            with_unit(self.timeout())
        )
    }
}

/// `1 key`, `1,000 keys`
pub(super) fn large_count(count: u64, noun: &str) -> String {
    format!("{} {noun}{}", english::thousands(count), english::form(count, "", "s"))
}

/// A time without rounding: `250 ms`, `2 s`.
pub(super) fn with_unit(time: Duration) -> String {
    match time.as_micros() {
        micros @ 1_000_000.. => format!("{}\u{a0}s", decimal(micros as f64 / 1e6)),
        _ => format!("{}\u{a0}ms", millis(time)),
    }
}
