//! What models of quorums need from a run text: who coordinates, how long disks and zones take, and
//! what is switched off.

use dynamo_core::{Duration, Fact, NodeId};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Run, Time, TraceEvent};

fn run(setup: &str, lines: &str) -> Run {
    Run::new(format!("dynamo 1\nsetup {setup}\n{lines}\nuntil 5s\n").parse().expect("a run"))
}

/// The facts of a run, with the nodes that note them and when.
fn facts(run: &Run) -> Vec<(NodeId, Time, Fact)> {
    let noted = |event: &TraceEvent| match event {
        TraceEvent::Noted { node, fact } => Some((*node, fact.clone())),
        _ => None,
    };
    let facts = run.trace().iter().filter_map(|(_, record)| {
        noted(&record.event).map(|(node, fact)| (node, record.moment.time, fact))
    });
    facts.collect()
}

fn ends(run: &Run) -> Vec<(Time, Ended)> {
    let ends = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::OperationEnded { ended, .. } => Some((record.moment.time, ended.clone())),
        _ => None,
    });
    ends.collect()
}

const PUT: &str = "at 0s c1 put a milk via n4";

#[test]
fn who_is_asked_coordinates_even_outside_the_list() {
    let coordinator = |choice: &str| {
        let run = run(&format!("nodes=4 coordinator={choice}"), PUT);
        let mut facts = facts(&run).into_iter();
        facts.find(|(.., fact)| fact.name() == "coordinates").map(|(node, ..)| node)
    };
    assert_eq!(coordinator("any"), Some(NodeId(1)), "the first of the list");
    assert_eq!(coordinator("asked"), Some(NodeId(4)));
}

#[test]
fn a_deadline_ends_a_request_when_it_is_set_to() {
    let missed = |deadline: &str| {
        let setup =
            format!("nodes=3 mode=strict w=3 client-timeout=2s latency=constant-1ms {deadline}");
        let run = run(&setup, "at 0s crash n3\nat 1ms c1 put a milk via n1");
        let mut facts = facts(&run).into_iter();
        facts.find(|(.., fact)| fact.name() == "quorum-missed").map(|(_, time, _)| time)
    };
    assert_eq!(missed(""), Some(Time(62_000)));
    assert_eq!(missed("deadline=1s"), Some(Time(1_002_000)));
}

#[test]
fn a_read_repairs_nothing_if_that_is_off() {
    let repairs = |setup: &str| {
        let lines = "at 0s cut n3 from n1 n2\nat 1ms c1 put a milk via n1\nat 1s heal\n\
                     at 3s c1 get a via n1";
        let run = run(&format!("nodes=3 exchange-every=never {setup}"), lines);
        facts(&run).iter().filter(|(.., fact)| fact.name() == "read-repair").count()
    };
    assert_eq!(repairs(""), 1);
    assert_eq!(repairs("read-repair=off"), 0);
}

#[test]
fn a_disk_can_take_a_random_time_and_a_zone_can_be_far_away() {
    let took = |more: &str, seed: u64| {
        let setup = format!("nodes=4 latency=constant-1ms seed={seed} {more}");
        ends(&run(&setup, "at 0s c1 put a milk via n1"))[0].0
    };
    let near = "n=1 r=1 w=1";
    assert_eq!((took(near, 1), took(near, 2)), (Time(3_000), Time(3_000)));
    let disk = "n=1 r=1 w=1 disk-write=uniform-1ms-50ms";
    assert_ne!(took(disk, 1), took(disk, 2));
    assert_eq!(took(disk, 1), took(disk, 1));
    let far = "n=3 w=3 deadline=1s client-timeout=2s zones=\"east: n1 n2, west: n3 n4\"";
    let near = took(far, 1).as_micros();
    assert_eq!(took(&format!("{far} zone-delay=75ms"), 1).as_micros(), near + 150_000);
}

#[test]
fn a_command_can_wait_for_some_time_after_a_fact() {
    let run = run("nodes=4", &format!("{PUT}\nwhen quorum-met request=c1.1 after 1.5s c2 get a"));
    let (_, met, _) = facts(&run)
        .into_iter()
        .find(|(.., fact)| fact.name() == "quorum-met")
        .expect("the write succeeds");
    let began = run.trace().iter().find_map(|(_, record)| match &record.event {
        TraceEvent::OperationStarted(started) if started.request.client.0 == 2 => {
            Some(record.moment.time)
        }
        _ => None,
    });
    assert_eq!(began, Some(met + Duration::millis(1_500)));
}

#[test]
fn a_pair_of_zones_can_have_its_own_delay_in_both_directions() {
    let setup = "nodes=3 n=3 w=3 latency=constant-1ms answer-within=1s deadline=1s \
                 client-timeout=2s zones=\"a: n1, b: n2, c: n3\" client-zones=\"c: c2\"";
    let took = |delays: &str, request: &str| {
        ends(&run(&format!("{setup} {delays}"), &format!("at 0s {request}")))[0].0.as_micros()
            / 1_000
    };
    let delays = "zone-delay=20ms zone-delays=\"b a: 70ms, b c: 5ms\"";
    for (request, added) in [
        ("c1 put k v via n1", 2 * 70),
        ("c1 put k v via n2", 2 * 70),
        ("c1 put k v via n3", 2 * 20),
        ("c2 put k v via n2", 2 * 5 + 2 * 70),
    ] {
        assert_eq!(took(delays, request), took("", request) + added, "{request}");
    }
}

#[test]
fn a_side_of_a_partition_can_have_several_zones_and_single_nodes() {
    let setup = "nodes=4 zones=\"north: n1, south: n2 n4, West: n3\" \
                 client-zones=\"West: c1, south: c2\"";
    let applied = |lines: &str| {
        let run = run(setup, lines);
        let mut commands = run.trace().iter().filter_map(|(_, record)| match &record.event {
            TraceEvent::CommandApplied { command, .. } => Some(command.to_string()),
            _ => None,
        });
        commands.next_back().expect(lines)
    };
    for (lines, expected) in [
        ("partition zone West from zone north zone south", "cut n3 c1 from n1 n2 n4 c2"),
        ("isolate zone West", "cut n3 c1 from n1 n2 n4 c2"),
        ("isolate zone West n2", "cut n3 c1 n2 from n1 n4"),
        ("join n5 zone=far\nisolate zone south", "cut n2 n4 c2 from n1 n3 c1 n5"),
        ("join n5 zone=TO\nisolate zone TO", "cut n5 from n1 n2 n4 c2 n3 c1"),
        ("partition zone West from n1 n2", "cut n3 c1 from n1 n2"),
        ("partition n1 to zone West", "cut n1 to n3 c1"),
        ("heal n1 c9 | zone West", "heal n1 c9 from n3 c1"),
    ] {
        assert_eq!(applied(&format!("at 0s {lines}")), expected, "{lines}");
    }
}
