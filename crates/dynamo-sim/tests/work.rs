//! The limit on work counts what events do not, and counts the same however a run is played.

use dynamo_sim::trace::{EVENT_WORK, EventId, Record, Recorder};
use dynamo_sim::world::{MAX_WORK, World};
use dynamo_sim::{Moment, Run, Script, Time};

fn join(tokens: u16) -> Script {
    let setup = format!("setup nodes=8 strategy=1 tokens={tokens}");
    format!("dynamo 1\n{setup}\nat 1s join n9\nuntil 8s").parse().unwrap()
}

#[test]
fn a_join_costs_more_in_a_larger_ring() {
    let [small, large] = [4, 256].map(|tokens| {
        let run = Run::new(join(tokens));
        run.work() - run.trace().len() as u64 * EVENT_WORK
    });
    assert!(large > 5 * small, "{large} against {small}");
}

#[test]
fn slices_and_checkpoints_change_neither_the_trace_nor_the_work() {
    let leave = "leave n3".parse().unwrap();
    let edited = Run::new(join(16)).with_act(Moment::at(Time(5_000_000)), leave);
    let (mut sliced, mut slices) = (Run::begin(edited.script().clone()), 0);
    while !sliced.approach_within(edited.known_until(), usize::MAX, sliced.work() + EVENT_WORK) {
        let known = Moment::end_of(sliced.known_until());
        assert_eq!(sliced.trace().count_until(known), edited.trace().count_until(known));
        slices += 1;
    }
    assert!(slices > 100, "{slices}");
    assert_eq!((sliced.work(), sliced.trace().hash()), (edited.work(), edited.trace().hash()));
}

#[test]
fn reads_of_large_siblings_reach_the_limit_on_work() {
    struct Discard;
    impl Recorder for Discard {
        fn record(&mut self, _: EventId, _: Record) {}
    }
    let puts = format!("at 0s c1 put k1 {} context none\n", "x".repeat(4_000)).repeat(240);
    let reads = "at 1s workload rate=500 reads=1 keys=1 length=unlimited";
    let text = format!("dynamo 1\nsetup nodes=3 anti-entropy=off\n{puts}{reads}\nuntil 60s");
    let script: Script = text.parse().unwrap();
    let mut world = World::new(&script, &mut Discard);
    world.run_until(script.horizon(), &mut Discard);
    let truncation = world.truncation(script.horizon()).unwrap();
    assert_eq!(truncation.limit.name(), "work");
    assert!(truncation.to_string().contains("the limit on work"), "{truncation}");
}

#[test]
fn a_log_is_not_charged_for_the_memory_of_values_that_its_records_share() {
    let puts = format!("at 0s c1 put k1 {} context none\n", "x".repeat(4_000)).repeat(40);
    let text = format!("dynamo 1\nsetup nodes=1 n=1 r=1 w=1 engine=log\n{puts}until 1s");
    let length = (1..=40).sum::<u64>() * 4_000;
    let work = Run::new(text.parse().unwrap()).work();
    // At this rate, the limit admits 2 GB of logs.
    assert!((length..length * MAX_WORK / (2 << 30)).contains(&work), "{work} for {length} bytes");
}

#[test]
fn a_request_costs_more_while_many_others_are_under_way() {
    let [few, many] = [100, 1_000].map(|rate| {
        let load = format!("at 0s workload rate={rate} reads=1 length=unlimited");
        let text =
            format!("dynamo 1\nsetup latency=constant-20s client-timeout=60s\n{load}\nuntil 10s");
        let run = Run::new(text.parse().unwrap());
        run.work() / run.trace().len() as u64
    });
    assert!(many > few + EVENT_WORK / 10, "{many} against {few}");
}
