//! "Choose N, R and W" against closed forms: order statistics for latency, and quorum arithmetic for
//! failures.

use dynamo_core::Strictness;
use dynamo_lab::measure::Measure;
use dynamo_lab::tune::{
    AdviceRow, Configuration, Depth, Inputs, Rating, Requirement, Trial, TuneInput, Tuning,
};
use dynamo_sim::{Run, Script};

pub fn inputs(text: &str) -> Inputs {
    Inputs::from_fragment(&format!("tune&{text}")).expect("a table").expect("valid inputs")
}

pub fn tuned_from(text: &str, first_seed: u64, runs: u64, depth: Depth) -> Tuning {
    let mut tuning = Tuning::new(inputs(&format!("{text}&seed={first_seed}&runs={runs}")));
    simulate(&mut tuning, depth);
    tuning
}

pub fn simulate(tuning: &mut Tuning, depth: Depth) {
    while let Some((mut study, end)) = tuning.next(depth) {
        study.step(u32::MAX, end);
        tuning.add(&study);
    }
}

pub fn tuned(text: &str, runs: u64, depth: Depth) -> Tuning {
    tuned_from(text, 0, runs, depth)
}

fn row<'a>(tuning: &'a Tuning, name: &str) -> AdviceRow<'a> {
    tuning.rows().into_iter().find(|row| row.configuration.to_string() == name).expect(name)
}

/// Within four standard errors, so a probability of 0 or 1 must be met exactly.
pub fn assert_share(observed: f64, expected: f64, samples: u64, what: &str) {
    let error = libm::sqrt(expected * (1.0 - expected) / samples as f64);
    let is_near = (observed - expected).abs() <= 4.0 * error + 1e-9;
    assert!(is_near, "{what}: {observed} of {samples}, expected {expected}");
}

/// P(X <= i ms) for each i.
type Cdf = Vec<f64>;

fn cdf(at: impl Fn(usize) -> f64) -> Cdf {
    (0..600).map(at).collect()
}

/// The distribution of the sum of two independent times.
fn plus(a: &Cdf, b: &Cdf) -> Cdf {
    cdf(|t| (1..=t).map(|i| (a[i] - a[i - 1]) * (b[t - i] + b[t - i + 1]) / 2.0).sum())
}

/// The distribution of the k-th smallest of n independent times.
fn kth(k: u8, n: u8, of: &Cdf) -> Cdf {
    let choose = |j: u8| (0..j).map(|i| f64::from(n - i) / f64::from(i + 1)).product::<f64>();
    let exactly =
        |j: u8, p: f64| choose(j) * libm::pow(p, j.into()) * libm::pow(1.0 - p, (n - j).into());
    cdf(|t| (k..=n).map(|j| exactly(j, of[t])).sum())
}

#[test]
fn latencies_are_order_statistics_of_round_trips() {
    let tuning = tuned("p50=20&p99=80&percentile=95", 4, Depth::All);
    let sigma = libm::log(80.0 / 20.0) / 2.326_348;
    let hop = cdf(|t| libm::erfc(-libm::log(t as f64 / 20.0) / sigma / libm::sqrt(2.0)) / 2.0);
    let trip = plus(&hop, &hop);
    // The contacted node is a replica and needs one response less, or else it is not. It then
    // coordinates a read itself, and forwards a write.
    let mut known = std::collections::BTreeMap::new();
    let mut times = |n: u8, needed: u8| -> [Cdf; 3] {
        let compute = || {
            let own = if needed == 1 {
                trip.clone()
            } else {
                plus(&trip, &kth(needed - 1, n - 1, &trip))
            };
            [plus(&trip, &kth(needed, n, &trip)), plus(&hop, &own), own]
        };
        known.entry((n, needed)).or_insert_with(compute).clone()
    };
    for AdviceRow { configuration: it, trial: Trial { figures, .. }, .. } in &tuning.rows() {
        let ([remote, _, own_read], [_, forwarded, own_write]) =
            (times(it.n, it.r), times(it.n, it.w));
        let read = (own_read, remote, 0.3);
        let write = (own_write, forwarded, f64::from(it.w.min(2)));
        let is_replica = f64::from(it.n) / 5.0;
        for (kind, (inside, outside, disks)) in [read, write].into_iter().enumerate() {
            for (figure, share) in [(&figures.medians[kind], 0.5), (&figures.columns[kind], 0.95)] {
                let t = (figure.value.expect("an estimate") - disks).round() as usize;
                let below = is_replica * inside[t] + (1.0 - is_replica) * outside[t];
                assert_share(below, share, figure.samples, &format!("{it}, kind {kind}"));
            }
        }
    }
}

/// The share of the five ranges in which a coordinator that reaches these nodes misses its quorum.
fn unavailable(it: Configuration, needed: u8, reached: &[u8]) -> f64 {
    let responders = |first: u8| match it.mode {
        Strictness::Sloppy => reached.len(),
        _ => (0..it.n).filter(|i| reached.contains(&((first + i) % 5 + 1))).count(),
    };
    (0..5).filter(|first| responders(*first) < needed.into()).count() as f64 / 5.0
}

#[test]
fn failures_with_nodes_down_follow_the_quorum_arithmetic() {
    for (failure, up) in [("one-down", &[1, 2, 3, 4][..]), ("two-down", &[1, 2, 3])] {
        let tuning = tuned(&format!("failure={failure}"), 1, Depth::All);
        for AdviceRow { configuration: it, trial: Trial { result, figures, .. }, unmet, .. } in
            &tuning.rows()
        {
            let has_dead_keys = usize::from(it.n) <= 5 - up.len();
            assert_eq!(
                unmet.has(Requirement::Failure),
                figures.columns[2].value > Some(0.0) || has_dead_keys,
                "{it}"
            );
            for (kind, needed) in [(Measure::Get, it.r), (Measure::Put, it.w)] {
                let (failed, all) = result.failed(kind);
                let what = format!("{failure}, {it}, {kind:?}");
                assert_share(
                    failed.total() as f64 / all as f64,
                    unavailable(*it, needed, up),
                    all,
                    &what,
                );
            }
        }
    }
}

#[test]
fn each_side_of_a_partition_follows_the_quorum_arithmetic() {
    let tuning = tuned("failure=partition&percentile=99", 2, Depth::All);
    for AdviceRow { configuration: it, trial: Trial { figures, sides, .. }, unmet, .. } in
        &tuning.rows()
    {
        assert_eq!(unmet.has(Requirement::Failure), figures.columns[2].value > Some(0.0), "{it}");
        let failures = sides.iter().map(|(_, side)| &side.columns[2]);
        assert_eq!(failures.map(|it| it.samples).sum::<u64>(), figures.columns[2].samples);
        for ((name, side), reached) in sides.iter().zip([&[4, 5][..], &[1, 2, 3]]) {
            let expected =
                (unavailable(*it, it.r, reached) + unavailable(*it, it.w, reached)) / 2.0;
            let (failed, what) = (&side.columns[2], format!("{it}, {name}"));
            assert_share(failed.value.expect("requests") / 100.0, expected, failed.samples, &what);
        }
    }
    let [sloppy, strict] =
        ["sloppy", "strict"].map(|it| row(&tuning, &format!("N=3 R=2 W=2 {it}")));
    assert!(
        sloppy.trial.figures.columns[3].value > Some(10.0),
        "the sides miss each other's writes"
    );
    assert_eq!(strict.trial.figures.columns[3].text, "none observed");
    assert_eq!(strict.verdict, Rating::Unavailable);
}

#[test]
fn a_lost_data_centre_loses_only_writes_that_no_other_had_acknowledged() {
    let tuning =
        tuned("nodes=3&data-centres=3&failure=data-centre-lost&percentile=95", 3, Depth::All);
    for AdviceRow { configuration: it, trial: Trial { figures, .. }, unmet, .. } in &tuning.rows() {
        assert_eq!(unmet.has(Requirement::Failure), it.r == 3 || it.w == 3, "{it}");
        assert_eq!(figures.columns[4].value > Some(0.0), it.w == 1, "{it}");
        assert_eq!(figures.columns[2].value > Some(0.0), it.r == 3 || it.w == 3, "{it}");
    }
    let best = row(&tuning, "N=3 R=2 W=2 strict");
    assert_eq!(best.verdict, Rating::Recommended);
    let median = |side: usize| best.trial.sides[side].1.medians[0].value.expect("reads");
    assert!((median(0) - median(1) - 80.0).abs() < 5.0, "failing over costs a round trip");
}

#[test]
fn the_recommendation_needs_few_trials() {
    assert_eq!(tuned("nodes=4&percentile=95", 1, Depth::Advice).trials().len(), 2);
}

#[test]
fn timeouts_scale_so_that_a_healthy_cluster_fails_nothing() {
    for text in [
        "p50=0.1&p99=0.1",
        "p50=500&p99=2s",
        "p50=0.2&p99=20",
        "disk=100",
        "data-centres=3&delay=1s",
    ] {
        for row in tuned(&format!("nodes=3&{text}"), 1, Depth::All).rows() {
            assert_eq!(
                row.trial.figures.columns[2].value,
                Some(0.0),
                "{text}: {}",
                row.configuration
            );
        }
    }
}

#[test]
fn every_valid_extreme_has_rows_whose_scripts_can_be_read_back() {
    for text in [
        "nodes=64&p50=0.001&p99=2s&failure=partition",
        "nodes=64&data-centres=5&delay=1s&p50=2s&p99=2s&failure=data-centre-lost&reads=0",
        "nodes=64&p50=1&p99=100&failure=two-down",
        "nodes=2&data-centres=2&delay=0&failure=partition&reads=100",
        "nodes=3&failure=two-down&reads=99.9",
        "nodes=15&data-centres=5&disk=100&p50=100&p99=2s&delay=1s&system=cassandra&require=none",
        "measured-at=5/5/5&p50=0.001&p99=2s&write-p50=2s&write-p99=2s&disk=0.001",
        "nodes=64&keys=1&rate=1&timeout=0.001&failure=partition",
        "nodes=64&data-centres=5&keys=1000&rate=1000&timeout=60s&delay=1s&p99=2s&reads=0",
    ] {
        // Studies without any run are enough to generate every script.
        let mut tuning = Tuning::new(inputs(text));
        while let Some((study, _)) = tuning.next(Depth::All) {
            assert!(study.results().iter().all(|it| it.script(0).is_ok()), "{text}");
            tuning.add(&study);
        }
        assert!(tuning.rows().len() > 1 && tuning.advice().is_some(), "{text}");
        assert_eq!(Inputs::from_fragment(&inputs(text).fragment()), Some(Ok(inputs(text))));
    }
}

#[test]
fn workers_and_time_slices_agree_on_each_side() {
    let sliced = tuned_from("nodes=2&failure=partition", 5, 2, Depth::Table);
    let mut tuning = Tuning::new(inputs("nodes=2&failure=partition&seed=5&runs=2"));
    while let Some((mut study, end)) = tuning.next(Depth::Table) {
        let (from, to) = (study.runs(), end * study.results().len() as u64);
        let batches =
            [from + 1..to, from..from + 1].map(|runs| study.batch(runs).run().expect("scripts"));
        study.add(&mut batches.into());
        tuning.add(&study);
    }
    assert_eq!(format!("{:?}", tuning.trials()), format!("{:?}", sliced.trials()));
}

#[test]
fn inputs_start_from_the_cluster_as_it_is_now() {
    let of = |text: &str| {
        let script: Script = format!("dynamo 1\nsetup {text}\nuntil 20s\n").parse().expect(text);
        let run = Run::new(script.clone());
        let mut cursor = run.cursor();
        cursor.seek(&run, dynamo_sim::Moment::at(script.horizon()));
        Inputs::of(&script, cursor.view())
    };
    let changed = "nodes=6\nat 0s set latency=lognormal-9ms-30ms\nat 0s join n7\n\
                   at 0s workload reads=0.8 length=1s\nat 15s crash n2";
    assert_eq!(of(changed), inputs("nodes=7&p50=9&p99=30&reads=80&percentile=99&target=400"));
    let zones = "nodes=4 zones=\"a: n1 n2, b: n3 n4\" zone-delay=25ms\nat 1s crash zone b";
    let with_own_quorum =
        "nodes=4&data-centres=2&names=a,b&delay=25&percentile=99&candidate=3/2/2/sloppy";
    assert_eq!(of(zones), inputs(with_own_quorum));
    let other = of("latency=exponential-10ms\nat 1s cut n1 from n2");
    let number = |input| other.text(input).parse::<f64>().expect("a number");
    assert!(
        (number(TuneInput::Median) - 6.9).abs() < 0.5
            && (number(TuneInput::P99) - 46.0).abs() < 5.0
    );

    for cluster in [
        "nodes=3\nat 1s cut n1 from n2 n3",
        "nodes=3\nat 1s crash n1\nat 1s crash n2",
        "nodes=1",
        "nodes=2",
        "latency=constant-200ms",
        "nodes=3 zones=\"a: n1, b: n2, c: n3\" zone-delay=200ms",
    ] {
        let advice = tuned(&of(cluster).fragment()["tune&".len()..], 3, Depth::Advice).advice();
        let advice = advice.expect(cluster);
        assert!(advice.headline.starts_with("Choose") && !advice.is_tie, "{cluster}: {advice:?}");
    }
}
