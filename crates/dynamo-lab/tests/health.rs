//! The numbers of the health chart agree with the transcript and with the laboratory.

use dynamo_check::audit::health::Health;
use dynamo_core::Duration;
use dynamo_lab::health::chart::HealthChart;
use dynamo_lab::health::period::Period;
use dynamo_lab::health::{Timeline, describe, interval_for};
use dynamo_lab::measure::{Measure, measure};
use dynamo_scene::shape::Point;
use dynamo_sim::{Run, Time, TraceEvent, transcript};
use dynamo_testkit::run;

fn play(lines: &str) -> Run {
    run(&format!("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\n{lines}"))
}

const OUTAGE: &str = "at 0s workload clients=3 rate=50 reads=0.5 keys=20 length=30s
at 5s crash n2
at 10s cut n1 n3 from n4 n5
at 15s heal
at 20s restart n2
until 60s
";

/// A run of `OUTAGE` under these settings.
fn outage_with(settings: &str) -> Run {
    run(&format!("dynamo 1\nsetup nodes=5 n=3 seed=7 {settings}\n{OUTAGE}"))
}

fn timeline(run: &Run) -> Timeline {
    let end = run.script().horizon();
    Timeline::of(run, end, interval_for(end))
}

#[test]
fn the_totals_agree_with_the_transcript_and_the_laboratory() {
    let sloppy = play(OUTAGE);
    let others = ["r=2 w=2 mode=strict", "r=1 w=1", "r=2 w=2 versions=lww"].map(outage_with);
    for run in others.iter().chain([&sloppy]) {
        let timeline = timeline(run);
        let sum = |at: usize| timeline.intervals.iter().map(|it| it.counts[at]).sum::<u64>();
        let [ok, stale, failed] = timeline.total.counts;
        assert_eq!([ok, stale, failed], [0, 1, 2].map(sum));

        let rows = transcript::rows(run.trace(), run.script().horizon());
        let ends = rows.iter().filter(|row| {
            matches!(run.trace().get(row.id).unwrap().event, TraceEvent::OperationEnded { .. })
        });
        let ends: Vec<&str> = ends.map(|row| row.what.as_str()).collect();
        let has_failed = |what: &&&str| what.contains("fail") || what.contains("unknown");
        assert_eq!(ends.len() as u64, ok + stale + failed);
        assert_eq!(ends.iter().filter(has_failed).count() as u64, failed, "{ends:?}");

        let samples = measure(run.script());
        let count = |measure| samples.iter().filter(|it| it.measure == measure).count() as u64;
        assert_eq!(
            (stale, timeline.total.reads),
            (count(Measure::StaleRead), count(Measure::Read))
        );
        assert_eq!(failed, count(Measure::GetFailed) + count(Measure::PutFailed));
        let latencies =
            samples.iter().filter(|it| matches!(it.measure, Measure::Get | Measure::Put));
        let slowest = timeline.total.slowest.map(|(it, _)| it.as_micros());
        assert_eq!(slowest, latencies.filter_map(|it| it.value).max());
    }
}

#[test]
fn lost_writes_agree_with_the_summary_of_the_checks() {
    let wiped = "at 3s wipe n1\nat 3s wipe n2\nat 3s wipe n3\nat 3s wipe n4\n";
    let removed = "at 3s crash n1\nat 3s crash n2\nat 3s crash n3\n\
                   at 4s remove n1\nat 4s remove n2\n";
    let (mut lost, single) = (Vec::new(), "at 0s set w=1\nat 0s cut n1 c1 from n2 n3 n4 n5\n");
    for faults in [wiped.to_string(), format!("{single}{removed}at 5s restart n3\n")] {
        let run = play(&format!("at 0s workload keys=20 length=2s\n{faults}until 30s\n"));
        assert_eq!(
            timeline(&run).lost_writes.count,
            dynamo_check::summary::Summary::of(&run).lost_writes
        );
        lost.push(timeline(&run).lost_writes.count);
    }
    assert!(!lost.contains(&0), "{lost:?}");
}

#[test]
fn sloppy_trades_stale_reads_for_the_requests_that_strict_fails() {
    let run = play(OUTAGE);
    let strict = timeline(&outage_with("r=2 w=2 mode=strict")).total;
    let sloppy = timeline(&run).total;
    assert_eq!(sloppy.requests(), strict.requests());
    assert!((6..10).contains(&(100 * sloppy.counts[1] / sloppy.reads)), "{sloppy:?}");
    assert!((10..14).contains(&(100 * strict.counts[2] / strict.requests())));
    assert!(sloppy.counts[2] * 20 < strict.counts[2] && strict.counts[1] == 0);
}

#[test]
fn stale_replicas_and_hints_rise_during_faults_and_fall_to_zero() {
    let run = play(OUTAGE);
    let timeline = timeline(&run);
    let at = |second: usize| &timeline.intervals[second - 1];
    assert!(at(4).stale_replicas <= 1 && at(4).hints == 0);
    assert!(at(14).stale_replicas > at(9).stale_replicas && at(9).stale_replicas > 5);
    let view = run.view_at(dynamo_sim::Moment::end_of(Time(14_000_000)));
    let hints: usize = view.nodes.values().map(|it| it.hints().count()).sum();
    assert!(hints > 5 && at(14).hints as usize == hints, "{hints}");
    assert_eq!((at(60).stale_replicas, at(60).hints), (0, 0));
}

#[test]
fn a_percentile_needs_enough_samples() {
    let run = play("at 0s workload rate=20 length=30s\nuntil 30s\n");
    let timeline = Timeline::of(&run, Time(30_000_000), Duration::millis(500));
    let has_median = |it: &&dynamo_lab::health::Interval| it.percentile(500).is_some();
    let (with, without): (Vec<_>, Vec<_>) = timeline.intervals.iter().partition(has_median);
    assert!(!with.is_empty() && with.iter().all(|it| it.requests() >= 10));
    assert!(!without.is_empty() && without.iter().all(|it| it.requests() < 10));
    assert!(timeline.total.percentile(990).is_some() && timeline.total.percentile(999).is_none());
}

#[test]
fn the_meter_the_chart_and_the_laboratory_leave_failed_requests_out_of_latency() {
    let script = "dynamo 1\nsetup nodes=5 seed=7 mode=strict\nat 0s crash n2\nat 0s crash n3\n\
        at 0s crash n4\nat 10ms workload clients=3 rate=100 reads=1 keys=20 length=10s\nuntil 12s\n";
    let (run, end) = (Run::new(script.parse().expect("a script")), Time(12_000_000));
    let Timeline { gets: meter, puts, total: chart, .. } =
        Timeline::of(&run, end, Duration::millis(500));
    assert!(meter.counts[2] > 100 && puts.requests() == 0, "{:?}", meter.counts);
    assert_eq!((meter.counts, meter.slowest), (chart.counts, chart.slowest));
    let measured = dynamo_lab::result::CellResult::of_run(run.script());
    let laboratory =
        measured.of(dynamo_lab::measure::Measure::Get).estimate(500).and_then(|it| it.value);
    assert_eq!([meter.percentile(500), chart.percentile(500)], [laboratory; 2]);
    assert_eq!(laboratory.map(|micros| (micros + 50) / 100), Some(183));
}

#[test]
fn faults_and_membership_changes_are_bands() {
    let run = play(
        "at 0s workload length=1s\nat 1s join n6\nat 20s crash n2\nat 21s pause n3\n\
         at 22s resume n3\nat 23s set r=1\nat 24s cut n1 from n4\nat 25s heal\nuntil 30s\n",
    );
    let bands: Vec<String> = timeline(&run).bands.iter().map(describe).collect();
    assert!(bands[0].starts_with("n6 joins from 1 s to "), "{bands:?}");
    let rest = [
        "n2 down since 20 s",
        "n3 paused from 21 s to 22 s",
        "R = 1 at 23 s",
        "partition from 24 s to 25 s",
    ];
    assert_eq!(bands[1..], rest);
}

#[test]
fn a_press_selects_a_request_of_the_spike_under_it() {
    let sloppy = play(OUTAGE);
    let strict = outage_with("r=2 w=2 mode=strict");
    let runs = [&sloppy, &strict].map(|run| (String::new(), timeline(run)));
    let chart = HealthChart {
        runs: &runs,
        end: Time(60_000_000),
        width: 600.0,
        lane: 40.0,
        has_margin: false,
        has_convergence: true,
    };
    let select = |y| chart.select(Point::new(125.0, y));
    let [first, second] = [0, 1].map(|run| &runs[run].1.intervals[12]);
    assert_eq!(select(70.0), Some((0, first.examples[0].expect("a stale read"))));
    assert_eq!(select(125.0), Some((1, second.examples[1].expect("a failure"))));
    assert_eq!(select(180.0), first.slowest.map(|(_, id)| (0, id)));
    assert_eq!(chart.select(Point::new(590.0, 70.0)), None);
}

#[test]
fn a_long_outage_has_its_label_although_short_ones_precede_it() {
    let run = play(
        "at 0s workload rate=1 length=10s\nat 1s crash n1\nat 1s crash n2\nat 2s restart n1\n\
         at 2s restart n2\nat 3s crash n3\nuntil 60s\n",
    );
    let runs = [(String::new(), timeline(&run))];
    let chart = HealthChart {
        runs: &runs,
        end: Time(60_000_000),
        width: 600.0,
        lane: 40.0,
        has_margin: false,
        has_convergence: true,
    };
    assert!(chart.items().iter().any(|item| item.shape.text() == Some("n3 down at 3 s")));
}

#[test]
fn a_label_that_others_displace_states_when_its_fault_began() {
    let run = play(
        "at 0s workload rate=1 length=10s\nat 5s crash n1\nat 5.2s crash n2\nat 5.4s crash n3\n\
         at 6s crash n4\nat 8s restart n1\nat 12s restart n4\nat 20s restart n3\nuntil 30s\n",
    );
    let runs = [(String::new(), timeline(&run))];
    for width in [360.0, 560.0] {
        let items = HealthChart {
            runs: &runs,
            end: Time(30_000_000),
            width,
            lane: 40.0,
            has_margin: false,
            has_convergence: true,
        }
        .items();
        let texts = items.iter().filter_map(|item| item.shape.text());
        let labels: Vec<&str> = texts.filter(|text| text.contains("down")).collect();
        assert_eq!(labels, ["n1 down", "n2 down", "+ n3 down at 5.4 s", "+ n4 down at 6 s"]);
    }
}

#[test]
fn an_outage_that_goes_on_is_named_from_its_beginning() {
    let run = play("at 5s crash n1\nat 5.2s crash n2\nat 5.4s crash n3\nuntil 6s\n");
    let runs = [(String::new(), timeline(&run))];
    // The second axis leaves no room for the time.
    for (end, label) in [(30_000_000, "+ n3 down at 5.4 s"), (7_500_000, "+ n3 down")] {
        let items = HealthChart {
            runs: &runs,
            end: Time(end),
            width: 400.0,
            lane: 40.0,
            has_margin: false,
            has_convergence: true,
        }
        .items();
        assert!(items.iter().any(|item| item.shape.text() == Some(label)), "{label}");
    }
}

fn span(faults: &str, period: Period, now: u64) -> String {
    let bands = timeline(&play(&format!("{faults}until 9s\n"))).bands;
    let span = period.span(&bands, Time(now * 1_000_000), Time(9_000_000));
    format!("{}: {} to {}", span.name.expect("a name"), span.from, span.until)
}

#[test]
fn overlapping_faults_count_from_the_first_and_are_named_together() {
    let faults = "at 1s slow n1 5\nat 2s slow n1 1\nat 3s crash n2\nat 4s crash n3\n\
                  at 5s restart n2\nat 6s cut n1 from n4\nat 7s set r=1\n";
    assert_eq!(span(faults, Period::Latest, 0), "since the start: 0s to 0s");
    assert_eq!(span(faults, Period::Latest, 2), "since the slowdown of n1: 1s to 2s");
    assert_eq!(
        span(faults, Period::Latest, 8),
        "since the crash of n2 and n3 and the partition: 3s to 8s"
    );
    assert_eq!(span(faults, Period::Fault(1), 8), "during the crash of n2: 3s to 5s");
}

#[test]
fn a_wipe_has_a_start_but_no_duration() {
    let faults = "at 1s wipe n2\nat 2s restart n2\n";
    assert_eq!(span(faults, Period::Latest, 5), "since the wipe of n2: 1s to 5s");
    assert_eq!(span(faults, Period::Fault(0), 5), "since the wipe of n2: 1s to 9s");
}

#[test]
fn the_chart_marks_the_period_and_its_legend_counts_it() {
    let run = run(&format!("dynamo 1\nsetup nodes=5 seed=7 mode=strict\n{OUTAGE}"));
    let mut health = Health::new(&run.script().setup);
    health.follow(run.trace(), run.trace().len());
    let mut counted = timeline(&run);
    let whole = counted.total.clone();
    let partition = Period::Fault(1).span(&counted.bands, counted.end, counted.end);
    counted.count(&health, run.trace(), &partition);
    let Timeline { total, gets, puts, .. } = &counted;
    assert!(total.requests() * 4 < whole.requests() && total.counts[2] * 2 > whole.counts[2]);
    assert_eq!(gets.counts[2] + puts.counts[2], total.counts[2]);

    let legend = format!("{} failed", total.counts[2]);
    let runs = [(String::new(), counted)];
    let chart = HealthChart {
        runs: &runs,
        end: Time(60_000_000),
        width: 600.0,
        lane: 40.0,
        has_margin: false,
        has_convergence: true,
    };
    let items = chart.items();
    let has_text = |text: &str| items.iter().any(|item| item.shape.text() == Some(text));
    assert!(has_text(&legend) && has_text("during the partition"));
    let pressed = |x, y| chart.fault_at(Point::new(x, y)).map(|band| band.label.as_str());
    assert_eq!([pressed(125.0, 7.0), pressed(125.0, 22.0)], [Some("n2 down"), Some("partition")]);
    assert_eq!([pressed(125.0, 70.0), pressed(500.0, 7.0)], [None, None]);
}
