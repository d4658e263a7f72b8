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

#[cfg(test)]
mod tests {
    use dynamo_core::Fact;
    use dynamo_sim::{Run, Script, TraceEvent};

    use super::*;
    use crate::commands::forms;
    use crate::tour::chapter;

    /// Whether a healthy cluster suspects a node, or a request fails.
    fn times_out(setup: &Setup) -> bool {
        let script = "dynamo 1\nat 0s workload clients=2 rate=10 length=2s\nuntil 4s\n";
        let run = Run::new(Script { setup: setup.clone(), ..script.parse().expect("a script") });
        run.trace().iter().any(|(_, record)| match &record.event {
            TraceEvent::Noted { fact, .. } => matches!(fact, Fact::HintKept { .. }),
            TraceEvent::OperationEnded { ended, .. } => {
                matches!(
                    ended,
                    dynamo_sim::trace::Ended::Failed(_) | dynamo_sim::trace::Ended::Unknown(_)
                )
            }
            _ => false,
        })
    }

    #[test]
    fn a_slow_network_is_reported_and_the_proposed_timeouts_end_its_hints() {
        assert_eq!((misfit(&Setup::default()), misfit(&chapter::free_play())), (None, None));
        let zones = ("zones", "east: n1-n3, west: n4 n5");
        let far = ("zone-latency", "lognormal-40ms-60ms");
        let with = |setup, fields: &[(&'static str, &str)]| {
            let fields: Vec<_> =
                fields.iter().map(|(name, text)| (*name, text.to_string())).collect();
            forms::setup(setup, &fields).expect("a setup")
        };
        assert_eq!(misfit(&with(chapter::free_play(), &[zones])), None);
        for fields in [
            &[zones, far][..],
            &[zones, ("zone-delay", "100ms")],
            &[("latency", "constant-13ms")],
            &[("latency", "exponential-30ms")],
            &[("disk-write", "30ms")],
        ] {
            let slow = with(chapter::free_play(), fields);
            assert!(times_out(&slow), "{fields:?}");
            let fit = forms::setup(slow.clone(), &misfit(&slow).expect("a misfit").fields)
                .expect("a setup");
            assert!(misfit(&fit).is_none() && !times_out(&fit), "{fields:?}");
        }
    }
}
