//! Finds timeouts that fit the network of a setup, before a run shows that they do not.

use dynamo_core::Duration;
use dynamo_sim::Setup;
use dynamo_sim::randomness::Seed;

/// How many round trips are drawn.
const SAMPLES: usize = 200;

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
    let delay = if is_far { setup.zone_delay.as_micros() } else { 0 };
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
    // A coordinator needs time for a fallback after a replica has timed out, and a client for both.
    let replica = (trips[SAMPLES - 1] * 3 / 2).div_ceil(10_000) * 10;
    let fields = [
        ("answer-within", setup.config.answer_within, replica),
        ("deadline", setup.config.deadline, replica * 5 / 2),
        ("client-timeout", setup.client_timeout, replica * 5),
    ];
    let fields = fields.into_iter().filter(|(_, now, fit)| *now < Duration::millis(*fit));
    let fields = fields.map(|(name, _, fit)| (name, Duration::millis(fit).to_string())).collect();
    Some(Misfit { round_trip, fields })
}
