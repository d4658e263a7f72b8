//! The latencies of data centres at unequal distances, against arithmetic.

use dynamo_core::quorum::Quorum;
use dynamo_core::{ClientId, Duration, Strictness};
use dynamo_lab::data_centres::new_cluster::{ClusterForm, PAIRS};
use dynamo_lab::tune::{Inputs, TuneInput};
use dynamo_sim::randomness::Seed;
use dynamo_sim::trace::Access;
use dynamo_sim::{Moment, Run, Script, Setup, Time};

use super::tune::inputs;

/// One message within a data centre, a disk read and a disk write, in microseconds.
const HOP: u64 = 1_000;
const READ: u64 = 300;
const WRITE: u64 = 1_000;

/// The median latency of the gets and of the puts of a client.
fn medians(run: &Run, client: ClientId) -> [u64; 2] {
    let view = run.view_at(Moment::end_of(run.script().horizon()));
    [true, false].map(|wants_gets| {
        let mut times = Vec::new();
        for (id, request) in view.requests.iter() {
            let is_get = matches!(request.started.access, Access::Get { .. });
            if id.client == client && is_get == wants_gets {
                let (end, ..) = request.ended.as_ref().expect("an end");
                times.push(end.as_micros() - request.at.as_micros());
            }
        }
        assert!(times.len() >= 5);
        times.sort_unstable();
        times[times.len() / 2]
    })
}

#[test]
fn a_quorum_waits_for_nobody_for_the_nearest_data_centre_or_for_the_farthest() {
    for seed in 0..8 {
        let millis = [0_u32, 1, 2].map(|pair| 1 + Seed(seed).draw("delays", &pair).below(150));
        let form =
            ClusterForm { delays: millis.map(|ms| ms.to_string()), ..ClusterForm::default() };
        let base =
            Setup { seed: Seed(seed), latency: Duration::micros(HOP).into(), ..Setup::textbook() };
        let cluster = form.setup(3, base).expect("a valid form");
        for (strictness, needed) in
            [(Strictness::Local, 2), (Strictness::Strict, 5), (Strictness::Strict, 9)]
        {
            let quorum = Quorum::new(9, needed, needed).expect("a quorum");
            let mut script = Script::new(Setup { strictness, quorum, ..cluster.clone() });
            let traffic =
                "workload clients=3 rate=30 keys=50 length=3s".parse().expect("a command");
            script.insert(Moment::default(), traffic);
            script.until = Some(Time(5_000_000));
            let run = Run::new(script);
            for home in 0..3 {
                let own = PAIRS.iter().zip(millis).filter(|(pair, _)| pair.contains(&home));
                let distances: Vec<u64> = own.map(|(_, ms)| 1_000 * ms).collect();
                let awaited = match needed {
                    2 => 0,
                    5 => distances[0].min(distances[1]),
                    _ => distances[0].max(distances[1]),
                };
                // To the coordinator and back, and to a replica and back. A put is written twice in turn.
                let travel = 4 * HOP + 2 * awaited;
                let measured = medians(&run, ClientId(home as u16 + 1));
                assert_eq!(
                    measured,
                    [travel + READ, travel + 2 * WRITE],
                    "seed {seed}, {needed} of 9, {millis:?}"
                );
            }
        }
    }
}

#[test]
fn the_advice_takes_the_names_and_delays_of_a_new_cluster_and_keeps_them_in_its_link() {
    let script = Script::new(ClusterForm::default().setup(3, Setup::textbook()).expect("valid"));
    let own = Inputs::of(&script, &Run::new(script.clone()).view_at(Moment::default()));
    assert_eq!(own.text(TuneInput::Names), "us-east,us-west,eu-west");
    assert_eq!(
        own.text(TuneInput::Delays),
        "us-east/us-west:30,us-east/eu-west:40,us-west/eu-west:65"
    );
    assert_eq!(Inputs::from_fragment(&own.fragment()), Some(Ok(own)));
}

#[test]
fn names_and_pairs_are_read_as_people_write_them_or_refused_with_the_cause() {
    let read = |names, delays| {
        Inputs::read(&[
            (TuneInput::Nodes, "6"),
            (TuneInput::Names, names),
            (TuneInput::Delays, delays),
        ])
    };
    let clean = inputs("nodes=6&data-centres=3&names=a,b,c&delays=a/b:30,b/c:0.5");
    for delays in ["a b: 30ms, b c: 500us", "a to b: 30, b and c: 0.5", "a / b : 30 ms,b/c:.5"] {
        assert_eq!(read("a, b c", delays), Ok(clean.clone()), "{delays}");
    }
    for (names, delays, input, start) in [
        ("a,a", "", TuneInput::Names, "Two data centres are called a."),
        ("a,b,c,d,e,f", "", TuneInput::Names, "Enter at most 5 names."),
        ("a,2", "", TuneInput::Names, "Enter a name such as"),
        ("a,b", "a/x: 3", TuneInput::Delays, "No data centre is called x. Enter pairs of a and b"),
        ("a,b", "a/b: 3, b/a: 4", TuneInput::Delays, "Enter a list with b and a only once"),
        (
            "a,b",
            "a/b: 9s",
            TuneInput::Delays,
            "Enter pairs of data centres, each with a delay from",
        ),
        ("a,b", "a-b: 3", TuneInput::Delays, "Enter pairs of data centres and their delays, such"),
    ] {
        let (wrong, error) = read(names, delays).expect_err(start);
        assert!(wrong == input && error.starts_with(start), "{names}, {delays}: {error}");
    }
}
