//! Many runs of one text, measured.

#[path = "laboratory/advice.rs"]
mod advice;
#[path = "laboratory/arithmetic.rs"]
mod arithmetic;
#[path = "laboratory/candidates.rs"]
mod candidates;
#[path = "laboratory/distances.rs"]
mod distances;
#[path = "laboratory/systems.rs"]
mod systems;
#[path = "laboratory/table.rs"]
mod table;
#[path = "laboratory/tune.rs"]
mod tune;

use dynamo_core::config::CoordinatorChoice;
use dynamo_lab::experiment::{Axis, Experiment};
use dynamo_lab::judge::judge_until_violation;
use dynamo_lab::measure::{Measure, Sample, measure};
use dynamo_lab::result::{CellResult, merge, none_played};
use dynamo_sim::trace::{Ended, EventId};
use dynamo_sim::{Run, Script, Time, TraceEvent, swarm};

/// Every message and every disk takes the time that it is given here.
const STALE: &str = "dynamo 1
setup nodes=4 n=3 r=1 w=1 seed=7 latency=constant-1ms latencies=\"write: constant-20ms\" read-repair=off
at 0s c1 put a milk via n1
at 50ms c2 get a via n2
at 53ms c2 put a bread via n1
at 60ms c3 get a via n2
at 90ms c4 get a via n2
until 200ms
";

fn script(text: &str) -> Script {
    text.parse().expect("a run")
}

fn of(samples: &[Sample], measure: Measure) -> Vec<Sample> {
    samples.iter().filter(|sample| sample.measure == measure).copied().collect()
}

#[test]
fn latencies_are_those_that_the_clients_saw() {
    let run = Run::new(script(STALE));
    let mut began = Vec::new();
    let mut took = Vec::new();
    for (id, record) in run.trace().iter() {
        match &record.event {
            TraceEvent::OperationStarted(started) => {
                began.push((started.request, record.moment.time))
            }
            TraceEvent::OperationEnded { request, ended: Ended::Found { .. } } => {
                let (_, at) = began.iter().find(|(it, _)| it == request).expect("it began");
                took.push((Some(record.moment.time.since(*at).as_micros()), id));
            }
            _ => {}
        }
    }
    let gets = of(&measure(run.script()), Measure::Get);
    assert_eq!(gets.iter().map(|it| (it.value, it.event)).collect::<Vec<_>>(), took);
    assert_eq!(took.len(), 3);
}

#[test]
fn a_read_is_stale_while_the_write_is_on_its_way() {
    let samples = measure(&script(STALE));
    let since = |measure| of(&samples, measure).iter().map(|it| it.value).collect::<Vec<_>>();
    let (reads, stale) = (since(Measure::Read), since(Measure::StaleRead));
    assert_eq!(reads.len(), 3, "each read has a write before it");
    assert_eq!(stale, [reads[1]], "only the second one is too early: {reads:?}");
    let fresh = measure(&script(&STALE.replace("r=1 w=1", "r=2 w=2")));
    assert_eq!(of(&fresh, Measure::StaleRead), []);
}

#[test]
fn who_waits_when_the_run_ends_is_measured_until_the_answer() {
    let whole = of(&measure(&script(STALE)), Measure::Get);
    let cut = script(&STALE.replace("until 200ms", "until 91ms"));
    let gets = of(&measure(&cut), Measure::Get);
    let took = |gets: &[Sample]| gets.iter().map(|it| it.value).collect::<Vec<_>>();
    assert_eq!(took(&gets), took(&whole));
    let mut run = Run::begin(cut);
    run.approach(Time(u64::MAX), gets[2].event.0 as usize + 1);
    assert!(matches!(
        run.trace().get(gets[2].event).expect("the run shows it").event,
        TraceEvent::OperationEnded { .. }
    ));
}

#[test]
fn requests_that_begin_after_the_end_are_not_measured() {
    let run = "dynamo 1\nsetup nodes=5\nat 0s workload rate=500 length=10s\nuntil 1s\n";
    let samples = measure(&script(run));
    let ended = [Measure::Get, Measure::Put].map(|measure| of(&samples, measure));
    assert!(ended.iter().flatten().all(|it| it.value.is_some()));
    let run = Run::new(script(run));
    let began = |event: &TraceEvent| matches!(event, TraceEvent::OperationStarted(_));
    let began = run.trace().iter().filter(|(_, record)| began(&record.event)).count();
    assert_eq!(ended.iter().map(Vec::len).sum::<usize>(), began);
}

fn experiment() -> Experiment {
    let axes: Vec<Axis> = ["r=1..2", "w=1..2"].map(|axis| axis.parse().expect("an axis")).into();
    let text = STALE.replace("constant-1ms", "exponential-4ms");
    Experiment::new(&script(&text), &axes).expect("an experiment")
}

fn played(experiment: &Experiment, seeds: std::ops::Range<u64>) -> Vec<CellResult> {
    let mut results = none_played(experiment);
    for (result, cell) in results.iter_mut().zip(&experiment.cells) {
        result.play(&cell.script, seeds.clone()).expect("new seeds");
    }
    results
}

#[test]
fn parts_in_any_order_add_up_to_the_whole() {
    let experiment = experiment();
    let whole = played(&experiment, 0..60);
    let mut sum = played(&experiment, 41..60);
    for seeds in [0..13, 20..41, 13..20] {
        merge(&mut sum, played(&experiment, seeds)).expect("new seeds");
    }
    assert_eq!(sum, whole);
    assert_eq!(whole[0].seeds, [(0, 60)]);
    let twice = merge(&mut sum, played(&experiment, 59..61)).expect_err("59 appears");
    assert!(twice.starts_with("seed 59"), "{twice}");
}

#[test]
fn an_example_is_the_event_that_it_stands_for() {
    let results = played(&experiment(), 0..60);
    let stale = results[0].of(Measure::StaleRead);
    let (point, _) = stale.points().next().expect("with R + W <= N some read is stale");
    let run = Run::new(results[0].script(point.example.seed).expect("its run"));
    let shown = run.trace().get(EventId(point.example.event)).expect("its event");
    assert!(matches!(shown.event, TraceEvent::OperationEnded { .. }), "{shown:?}");
    let samples = measure(run.script());
    assert!(of(&samples, Measure::StaleRead).iter().any(|it| it.event.0 == point.example.event));
}

#[test]
#[ignore = "slow"]
fn a_coordinator_outside_the_list_violates_nothing() {
    for seed in dynamo_seeds::seeds(300) {
        let mut script = swarm::script(seed);
        script.setup.config.coordinator = CoordinatorChoice::Asked;
        assert_eq!(judge_until_violation(&script).violation(), None, "seed {seed}");
    }
}
