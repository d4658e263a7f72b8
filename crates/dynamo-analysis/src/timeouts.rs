//! Finds timeouts that fit the network of a setup, before a run shows that they do not.

use dynamo_core::Duration;
use dynamo_sim::Setup;
use dynamo_sim::randomness::Seed;

/// How many round trips are drawn.
const SAMPLES: usize = 200;

/// The three timeouts of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timeouts {
    /// For the response of one replica.
    pub replica: Duration,
    /// For the quorum.
    pub deadline: Duration,
    /// For the response to the client.
    pub client: Duration,
}

impl Timeouts {
    /// The timeouts with which a healthy node is almost never suspected. The arguments are the
    /// median and the p99 of one message, the longest delay between zones and a write to disk.
    pub fn for_network([median, p99]: [Duration; 2], delay: Duration, disk: Duration) -> Timeouts {
        let [median, p99, delay, disk] = [median, p99, delay, disk].map(Duration::as_micros);
        // Twice a round trip at p99. A long tail needs twice the longest latency, which is eight
        // times the p99.
        let trip = if p99 > 10 * median { (16 * p99).min(8_000_000) } else { 4 * p99 };
        Timeouts::for_replica(Duration::micros(trip + 2 * delay + 10 * disk.max(1_000)))
    }

    /// A coordinator needs time for a fallback after a replica has timed out, and a client for both.
    fn for_replica(replica: Duration) -> Timeouts {
        Timeouts {
            replica,
            deadline: Duration::micros(replica.as_micros() * 5 / 2),
            client: Duration::micros(replica.as_micros() * 5),
        }
    }
}

/// A replica timeout that healthy nodes often miss.
#[derive(Debug, PartialEq)]
pub struct Misfit {
    /// One in ten writes to the farthest replica takes longer than this, there and back.
    pub round_trip: Duration,
    /// The settings that are too short, each with a value that fits.
    pub fields: Vec<(&'static str, String)>,
}

/// The misfit of a setup, if it has one. Latency rules for single links are deliberate, and ignored.
pub fn misfit(setup: &Setup) -> Option<Misfit> {
    let first = setup.zones.values().next();
    let is_far = setup.zones.values().any(|zone| Some(zone) != first);
    let latency = setup.zone_latency.filter(|_| is_far).unwrap_or(setup.latency);
    let delay = if is_far { setup.longest_delay().as_micros() } else { 0 };
    let mut trips = [0_u64; SAMPLES];
    for (index, trip) in (0_u32..).zip(&mut trips) {
        let draw = |purpose| Seed(0).draw(purpose, &index);
        let parts = [(latency, "there"), (setup.disk_write, "disk"), (latency, "back")];
        *trip = parts.iter().map(|(part, name)| part.sample(draw(*name)).as_micros()).sum();
        *trip += 2 * delay;
    }
    trips.sort_unstable();
    let round_trip = Duration::millis(trips[SAMPLES * 9 / 10].div_ceil(1_000));
    if round_trip <= setup.config.answer_within {
        return None;
    }
    let replica = Duration::millis((trips[SAMPLES - 1] * 3 / 2).div_ceil(10_000) * 10);
    let fitting = Timeouts::for_replica(replica);
    let fields = [
        ("answer-within", setup.config.answer_within, fitting.replica),
        ("deadline", setup.config.deadline, fitting.deadline),
        ("client-timeout", setup.client_timeout, fitting.client),
    ];
    let fields = fields.into_iter().filter(|(_, now, fit)| now < fit);
    let fields = fields.map(|(name, _, fit)| (name, fit.to_string())).collect();
    Some(Misfit { round_trip, fields })
}
