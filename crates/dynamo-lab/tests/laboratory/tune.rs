//! "Choose N, R and W" against closed forms: order statistics for latency, and quorum arithmetic for
//! failures.

use dynamo_core::Strictness;
use dynamo_lab::Measure;
use dynamo_lab::study::Study;
use dynamo_lab::tune::{Configuration, Input, Inputs, Row, Table, Tuning, Verdict};
use dynamo_sim::{Run, Script};

fn inputs(text: &str) -> Inputs {
    Inputs::from_fragment(&format!("tune&{text}")).expect("a table").expect("valid inputs")
}

fn studied(text: &str, seeds: u64) -> (Table, Study) {
    let tuning = Tuning::new(inputs(text)).expect("an experiment");
    let mut study = tuning.study();
    study.step(u32::MAX, seeds);
    (tuning.table(&study), study)
}

fn row<'a>(table: &'a Table, name: &str) -> &'a Row {
    table.rows.iter().find(|row| row.configuration.to_string() == name).expect(name)
}

/// Within four standard errors, so a probability of 0 or 1 must be met exactly.
fn assert_share(observed: f64, expected: f64, samples: u64, what: &str) {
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
    let (table, _) = studied("p50=20&p99=80&percentile=95", 8);
    let sigma = libm::log(80.0 / 20.0) / 2.326_348;
    let hop = cdf(|t| libm::erfc(-libm::log(t as f64 / 20.0) / sigma / libm::sqrt(2.0)) / 2.0);
    let trip = plus(&hop, &hop);
    for Row { configuration: it, figures, .. } in &table.rows {
        // The contacted node is a replica and needs one response less, or else it is not. It then
        // coordinates a read itself, and forwards a write.
        let with_own = |needed: u8| plus(&trip, &kth(needed - 1, it.n - 1, &trip));
        let with_own = |needed| if needed == 1 { trip.clone() } else { with_own(needed) };
        let read = (with_own(it.r), plus(&trip, &kth(it.r, it.n, &trip)), 0.3);
        let write = (with_own(it.w), plus(&hop, &with_own(it.w)), f64::from(it.w.min(2)));
        let is_replica = f64::from(it.n) / 5.0;
        for (kind, (inside, outside, disks)) in [read, write].into_iter().enumerate() {
            for (figure, share) in [(&figures.medians[kind], 0.5), (&figures.columns[kind], 0.95)] {
                let t = libm::round(figure.value.expect("an estimate") - disks) as usize;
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
        let (table, study) = studied(&format!("failure={failure}"), 1);
        for (Row { configuration: it, .. }, result) in table.rows.iter().zip(study.results()) {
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
    let (table, _) = studied("failure=partition&percentile=99", 2);
    for Row { configuration: it, figures, sides, .. } in &table.rows {
        let failures = sides.iter().map(|(_, side)| &side.columns[2]);
        assert_eq!(failures.map(|it| it.samples).sum::<u64>(), figures.columns[2].samples);
        for ((name, side), reached) in sides.iter().zip([&[4, 5][..], &[1, 2, 3]]) {
            let expected =
                (unavailable(*it, it.r, reached) + unavailable(*it, it.w, reached)) / 2.0;
            let (failed, what) = (&side.columns[2], format!("{it}, {name}"));
            assert_share(failed.value.expect("requests") / 100.0, expected, failed.samples, &what);
        }
    }
    let [sloppy, strict] = ["sloppy", "strict"].map(|it| row(&table, &format!("N=3 R=2 W=2 {it}")));
    assert!(sloppy.figures.columns[3].value > Some(10.0), "the sides miss each other's writes");
    assert_eq!(strict.figures.columns[3].text, "none observed");
    assert_eq!(strict.verdict, Verdict::Unavailable);
    assert!(table.summary.contains("strict had no stale reads, but up to"), "{}", table.summary);
}

#[test]
fn a_lost_data_centre_loses_only_writes_that_no_other_had_acknowledged() {
    let (table, _) = studied("nodes=3&data-centres=3&failure=data-centre-lost&percentile=95", 3);
    for Row { configuration: it, figures, .. } in &table.rows {
        assert_eq!(figures.columns[4].value > Some(0.0), it.w == 1, "{it}");
        assert_eq!(figures.columns[2].value > Some(0.0), it.r == 3 || it.w == 3, "{it}");
    }
    let best = row(&table, "N=3 R=2 W=2 strict");
    assert_eq!(best.verdict, Verdict::Recommended, "{}", table.summary);
    let median = |side: usize| best.sides[side].1.medians[0].value.expect("reads");
    assert!((median(0) - median(1) - 80.0).abs() < 5.0, "failing over costs a round trip");
}

#[test]
fn exactly_the_unbeaten_rows_that_meet_the_target_are_marked() {
    let (table, study) = studied("nodes=4&target=30&percentile=95", 4);
    let costs = |row: &Row| {
        let it = row.configuration;
        let fixed = [f64::from(it.n), f64::from(it.r + it.w <= it.n)];
        row.figures.columns.iter().map(|it| it.value.expect("an estimate")).chain(fixed).collect()
    };
    let all: Vec<Vec<f64>> = table.rows.iter().map(costs).collect();
    for (row, own) in table.rows.iter().zip(&all) {
        let meets = own[0] <= 30.0 && own[1] <= 30.0;
        let beats = |other: &Vec<f64>| other != own && other.iter().zip(own).all(|(a, b)| a <= b);
        assert_eq!(
            row.verdict.is_marked(),
            meets && !all.iter().any(beats),
            "{}",
            row.configuration
        );
        assert_eq!(row.verdict == Verdict::TooSlow, !meets, "{}", row.configuration);
        let example = row.example.expect("an example");
        let run = Run::new(study.results()[row.cell].script(example.seed).expect("a script"));
        assert!(run.trace().len() > example.event as usize);
    }
    let ranks: Vec<u64> = table.rows.iter().map(|row| row.verdict.rank()).collect();
    assert!((0..=3).all(|rank| ranks.contains(&rank)), "every verdict occurs: {ranks:?}");
}

#[test]
fn the_summary_says_when_samples_are_too_few_and_when_no_row_meets_the_target() {
    let (table, _) = studied("nodes=1", 2);
    assert!(table.summary.starts_with("Too few samples for a verdict"), "{}", table.summary);
    let Row { figures, verdict, .. } = &table.rows[0];
    assert_eq!((&*figures.columns[0].text, *verdict), ("too few samples", Verdict::Open));
    let (table, _) = studied("nodes=1&reads=70&target=5", 25);
    assert!(table.summary.starts_with("No row meets the target"), "{}", table.summary);
    assert!(table.summary.contains("writes per row are too few"), "{}", table.summary);
    let write = &table.rows[0].figures.columns[1];
    assert!(write.value.is_some() && write.high.is_none(), "{write:?}");
}

#[test]
fn timeouts_scale_so_that_a_healthy_cluster_fails_nothing() {
    for text in ["p50=0.1&p99=0.1", "p50=500&p99=2s", "data-centres=3&delay=1s"] {
        for row in studied(&format!("nodes=3&{text}"), 1).0.rows {
            assert_eq!(row.figures.columns[2].value, Some(0.0), "{text}: {}", row.configuration);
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
    ] {
        let study = Tuning::new(inputs(text)).expect(text).study();
        assert!(study.results().len() > 1, "{text}");
        assert!(study.results().iter().all(|it| it.script(0).is_ok()), "{text}");
        assert_eq!(Inputs::from_fragment(&inputs(text).fragment()), Some(Ok(inputs(text))));
    }
}

#[test]
fn workers_and_time_slices_agree_on_each_side() {
    let (table, sliced) = studied("nodes=3&failure=partition", 2);
    let tuning = Tuning::new(inputs("nodes=3&failure=partition")).expect("an experiment");
    let mut study = tuning.study();
    let batches = [3..sliced.runs(), 0..3].map(|runs| study.batch(runs).run().expect("scripts"));
    study.add(&mut batches.into());
    assert_eq!(format!("{:?}", tuning.table(&study)), format!("{table:?}"));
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
    assert_eq!(of(changed), inputs("nodes=7&p50=9&p99=30&reads=80&failure=one-down"));
    let zones = "nodes=4 zones=\"a: n1 n2, b: n3 n4\" zone-delay=25ms\nat 1s crash zone b";
    assert_eq!(of(zones), inputs("nodes=4&data-centres=2&delay=25&failure=data-centre-lost"));
    let other = of("latency=exponential-10ms\nat 1s cut n1 from n2");
    let number = |input| other.text(input).parse::<f64>().expect("a number");
    assert!((number(Input::Median) - 6.9).abs() < 0.5 && (number(Input::P99) - 46.0).abs() < 5.0);
    assert_eq!(other.text(Input::Failure), "partition");
}
