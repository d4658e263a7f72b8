//! Figures and what-if answers in the lessons match the engine.

use dynamo_core::{Duration, Fact, Key, NodeId};
use dynamo_lessons::{Event, Lesson};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Run, Script, Time, TraceEvent};

use crate::{lesson, run_with, source};

/// The latency of a request, and the values that it read, `stored` or `failed`.
fn response(run: &Run, name: &str) -> (Duration, String) {
    let mut sent = Time::ZERO;
    for (_, record) in run.trace().iter() {
        match &record.event {
            TraceEvent::OperationStarted(it) if it.request.to_string() == name => {
                sent = record.moment.time
            }
            TraceEvent::OperationEnded { request, ended } if request.to_string() == name => {
                let mut values = match ended {
                    Ended::Found { siblings } => {
                        siblings.iter().map(|it| it.text().unwrap_or("deleted")).collect()
                    }
                    Ended::Stored => vec!["stored"],
                    Ended::Failed(_) | Ended::Unknown(_) => vec!["failed"],
                };
                values.sort_unstable();
                return (record.moment.time.since(sent), values.join(" | "));
            }
            _ => {}
        }
    }
    panic!("{name} has no response")
}

fn edited(name: &str, from: &str, to: &str) -> Run {
    assert!(source(name).contains(from), "{name}: {from}");
    Run::new(source(name).replace(from, to).parse::<Lesson>().expect(name).script)
}

#[test]
fn quoted_latencies_match_the_run() {
    let check = |name: &str, run: &Run, request: &str| {
        let quoted = format!("{} ms", (response(run, request).0.0 + 500) / 1000);
        let is_quoted =
            [' ', '>'].iter().any(|before| source(name).contains(&format!("{before}{quoted}")));
        assert!(is_quoted, "{name}: {request} takes {quoted}");
    };
    for (name, requests) in [
        ("a-write-while-a-node-is-dead", "c1.2"),
        ("n-r-and-w", "c1.1 c1.2 c1.3"),
        ("one-request-in-a-thousand", "c2.1 c2.2"),
        ("a-client-that-coordinates", "c2.1 c1.2 c1.3"),
        ("the-write-buffer", "c1.1"),
    ] {
        let run = Run::new(lesson(name).script);
        requests.split(' ').for_each(|request| check(name, &run, request));
    }
    check("the-write-buffer", &edited("the-write-buffer", "engine=buffered", ""), "c1.1");
}

#[test]
fn quoted_shares_match_the_ring() {
    for (name, actions, second, shares) in [
        ("a-busy-friday", "16s join n6 weight=2", 17, [(6, 29.0)].as_slice()),
        ("strong-and-weak-machines", "", 3, &[(2, 17.0), (4, 25.0)]),
        ("strong-and-weak-machines", "3s join n6 weight=3", 6, &[(6, 31.0)]),
        ("three-ways-to-cut-a-ring", "", 7, &[(3, 41.0)]),
    ] {
        let run = run_with(&lesson(name).script, actions);
        let view = run.view_at(Moment::end_of(Time::ZERO + Duration::seconds(second)));
        for (node, quoted) in shares {
            let share = f64::from(view.ring.share(NodeId(*node))) / 10_000.0;
            assert!((share - quoted).abs() <= 0.5, "{name}: n{node} owns {share}%");
            assert!(source(name).contains(&format!(" {quoted}%")), "{name}: {quoted}%");
        }
    }
}

#[test]
fn the_walk_in_the_virtual_nodes_lesson_skips_a_token_of_n2() {
    let run = Run::new(lesson("strong-and-weak-machines").script);
    let view = run.view_at(Moment::end_of(run.script().horizon()));
    let key = Key::new("menu").expect("a key");
    let start = view.ring.position(&key).0;
    let mut tokens: Vec<_> = (1..=5)
        .flat_map(|node| {
            view.ring.marks_of(NodeId(node)).map(move |at| (at.0.wrapping_sub(start), node))
        })
        .collect();
    tokens.sort_unstable();
    assert_eq!(tokens.iter().take(4).map(|it| it.1).collect::<Vec<_>>(), [1, 2, 2, 5]);
    assert_eq!(view.primaries(&key), [1, 2, 5].map(NodeId));
}

#[test]
fn the_merkle_lesson_finds_one_key_in_about_100_with_21_hashes() {
    let run = Run::new(lesson("one-difference-among-many-keys").script);
    let event = Event::parse("exchange-ended keys=1 hashes=21").expect("an event");
    assert!(event.first(run.trace(), 0).is_some());
    let keys = run.view_at(Moment::end_of(run.script().horizon())).nodes[&NodeId(1)].disk.len();
    assert!((95..=105).contains(&keys), "{keys}");
}

#[test]
fn edited_scripts_give_the_results_that_the_lessons_state() {
    let read = |name, from, to, request| response(&edited(name, from, to), request).1;
    assert_eq!(read("a-write-while-a-node-is-dead", "w=2", "w=3", "c1.2"), "stored");
    assert_eq!(
        read("what-a-vector-clock-knows", "=clocks", "=clocks clock-pairs=1", "c1.3"),
        "milk, bread | milk, bread, eggs"
    );
    assert_eq!(read("one-coordinator-two-clients", "=clocks", "=dotted", "c3.1"), "eggs | milk");
    assert_eq!(
        read("when-the-last-write-wins", "=lww", "=clocks", "c1.3"),
        "milk, bread | milk, eggs"
    );
    assert_eq!(read("r-plus-w-and-still-stale", "r=2", "r=3", "c2.1"), "failed");
}

#[test]
fn a_strict_quorum_does_not_repair_an_earlier_sloppy_write() {
    let actions = "3.5s set mode=strict; 4s c2.2 get tea via n1; 5s c2.3 put tea x via n1";
    let run = run_with(&lesson("r-plus-w-and-still-stale").script, actions);
    assert_eq!(response(&run, "c2.2").1, "3 dollars");
    assert_eq!(response(&run, "c2.3").1, "stored");
}

#[test]
fn a_fallback_coordinates_when_no_primary_is_reachable() {
    let actions = "2s crash n1; 2s crash n2; 2s crash n3; 2s c1.3 put basket x via n4";
    let run = run_with(&lesson("the-ring-and-its-walk").script, actions);
    assert_eq!(response(&run, "c1.3").1, "stored");
}

#[test]
fn a_sloppy_write_to_three_nodes_can_be_missed_by_a_read_of_one() {
    let actions = "2s crash n3; 2s c1.3 put basket x w=3 via n1; 2.2s restart n3; \
                   2.2s c2.1 get basket r=1 via n3";
    let run = run_with(&lesson("the-ring-and-its-walk").script, actions);
    assert_eq!(response(&run, "c1.3").1, "stored");
    assert_eq!(response(&run, "c2.1").1, "milk");
}

#[test]
fn a_blind_write_supersedes_nothing_only_with_dots() {
    let actions = "2.5s c1.3 put basket honey via n1 context none; 3s c1.4 get basket";
    let read = |script: &Script| response(&run_with(script, actions), "c1.4").1;
    let name = "two-writers-two-values";
    assert_eq!(read(&lesson(name).script), "honey | milk, bread | milk, eggs");
    let with_clocks = edited(name, "seed=7", "seed=7 versions=clocks");
    assert!(!read(with_clocks.script()).contains("bread"));
}

/// The nodes to which the coordinator of a request turns.
fn replicas(run: &Run, name: &str) -> String {
    let found = run.trace().iter().find_map(|(_, record)| match &record.event {
        TraceEvent::Noted { fact: Fact::Coordinates { request, replicas, .. }, .. } => {
            (request.to_string() == name).then_some(replicas)
        }
        _ => None,
    });
    found.expect(name).iter().map(|it| it.node.to_string()).collect::<Vec<_>>().join(" ")
}

#[test]
fn requests_succeed_while_a_mistaken_removal_spreads() {
    const ROUNDS: usize = 12;
    const NODES: [&str; 5] = ["n1", "n3", "n4", "n5", "n6"];
    let mut actions = String::from("2.5s remove n1 via n5");
    for round in 1..=ROUNDS {
        let time = 2_400 + 100 * round;
        let writer = NODES[round % NODES.len()];
        let reader = NODES[(2 * round + 2) % NODES.len()];
        actions += &format!("; {time}ms c2.{round} put basket v{round} via {writer}");
        actions += &format!("; {}ms c3.{round} get basket via {reader}", time + 60);
    }
    let run = run_with(&lesson("a-node-leaves").script, &actions);
    for round in 1..=ROUNDS {
        assert_eq!(response(&run, &format!("c2.{round}")).1, "stored");
        // The first put had no context, so the lesson's own value stays as a sibling.
        assert_eq!(response(&run, &format!("c3.{round}")).1, format!("milk | v{round}"));
    }
    assert_eq!(replicas(&run, "c2.1"), "n1 n3 n4", "a put before its coordinator has heard");
    assert_eq!(replicas(&run, "c2.3"), "n1 n3 n4 n5", "a put during the transfer");
    assert_eq!(replicas(&run, "c3.3"), "n1 n3 n4", "a get during the transfer");
    assert_eq!(replicas(&run, "c3.6"), "n3 n4 n5", "a get after the transfer");
}
