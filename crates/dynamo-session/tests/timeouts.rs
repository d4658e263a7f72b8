//! The timeouts that the form of a setup proposes.

use dynamo_analysis::timeouts::misfit;
use dynamo_core::Fact;
use dynamo_sim::{Run, Script, Setup, TraceEvent};

use dynamo_session::commands::forms;
use dynamo_session::tour::chapter;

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
        let fields: Vec<_> = fields.iter().map(|(name, text)| (*name, text.to_string())).collect();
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
        let fit =
            forms::setup(slow.clone(), &misfit(&slow).expect("a misfit").fields).expect("a setup");
        assert!(misfit(&fit).is_none() && !times_out(&fit), "{fields:?}");
    }
}
