//! A workload: how many operations it brings, of whom, for what, and that it is a run like others.

use std::collections::BTreeMap;

use dynamo_check::findings;
use dynamo_core::{Duration, Key, wire};
use dynamo_sim::script::Workload;
use dynamo_sim::trace::Access;
use dynamo_sim::{Run, Status, TraceEvent};
use dynamo_testkit::run;

fn play(lines: &str) -> Run {
    run(&format!("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\n{lines}"))
}

/// When each operation began, whether it reads, and of which key.
fn begun(run: &Run) -> Vec<(u64, bool, Key)> {
    let begun = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::OperationStarted(it) => {
            let reads = matches!(it.access, Access::Get { .. });
            Some((record.moment.time.as_micros(), reads, it.key.clone()))
        }
        _ => None,
    });
    begun.collect()
}

fn count(begun: &[(u64, bool, Key)]) -> BTreeMap<&str, usize> {
    let mut counts = BTreeMap::new();
    for (_, _, key) in begun {
        *counts.entry(key.as_str()).or_default() += 1;
    }
    counts
}

#[test]
fn a_workload_keeps_its_rate_its_share_of_reads_and_its_skew() {
    let run =
        play("at 1s workload clients=4 rate=50 reads=0.8 keys=4 skew=1 length=20s\nuntil 60s\n");
    let begun = begun(&run);
    assert!((900..1_100).contains(&begun.len()), "{}", begun.len());
    assert!(begun.iter().all(|(time, ..)| (1_000_000..=21_000_000).contains(time)));
    let reads = begun.iter().filter(|(_, reads, _)| *reads).count();
    assert!((75..85).contains(&(reads * 100 / begun.len())), "{reads}");
    let counts = count(&begun);
    assert!(counts["k1"] > counts["k2"] && counts["k2"] > counts["k3"], "{counts:?}");
    assert!(counts["k3"] > counts["k4"], "{counts:?}");
    for finding in findings(&run) {
        assert_ne!(finding.status, Status::Violated, "{finding}");
    }
    let ended = run.trace().iter();
    let ended = ended.filter(|(_, it)| matches!(it.event, TraceEvent::OperationEnded { .. }));
    assert_eq!(ended.count(), begun.len());
}

#[test]
fn without_skew_all_keys_are_asked_for_alike() {
    let run = play("at 0s workload rate=100 reads=1 keys=4 skew=0 length=20s\n");
    let begun = begun(&run);
    assert!(begun.iter().all(|(_, reads, _)| *reads));
    let counts = count(&begun);
    assert!(counts.values().all(|it| (400..600).contains(it)), "{counts:?}");
}

#[test]
fn a_fraction_of_the_writes_are_deletes_and_no_check_is_violated() {
    let load = "at 0s workload rate=50 keys=3 length=20s";
    let (plain, run) = (play(load), play(&format!("{load} deletes=0.25")));
    let (mut writes, mut deletes) = (0, 0);
    for (_, record) in run.trace().iter() {
        match &record.event {
            TraceEvent::CommandRefused { why, .. } => panic!("{why:?}"),
            TraceEvent::OperationStarted(started) => {
                writes += usize::from(matches!(started.access, Access::Put { .. }));
                deletes += usize::from(matches!(started.access, Access::Put { value: None, .. }));
            }
            _ => {}
        }
    }
    assert!((20..30).contains(&(deletes * 100 / writes)), "{deletes} of {writes}");
    let times_and_keys = |run| begun(run).into_iter().map(|(time, _, key)| (time, key));
    assert!(times_and_keys(&run).eq(times_and_keys(&plain)));
    for finding in findings(&run) {
        assert_ne!(finding.status, Status::Violated, "{finding}");
    }
}

#[test]
fn a_client_reads_a_key_that_it_cannot_delete_yet() {
    let begun = begun(&play("at 0s workload reads=0 deletes=1 length=1s"));
    assert!(begun.len() > 10 && begun.iter().all(|(_, reads, _)| *reads), "{begun:?}");
}

#[test]
fn deletes_survive_encoding_and_add_no_bytes_when_absent() {
    let plain = Workload::default();
    let Workload { clients, rate, reads, keys, skew, length, .. } = plain;
    let released = (clients, rate, reads, keys, skew, length);
    assert_eq!(wire::bytes(&plain), wire::bytes(&released));
    assert_eq!(wire::hash(&plain), wire::hash(&released));
    for workload in [plain, Workload { skew: 0, ..plain }, Workload { deletes: reads, ..plain }] {
        assert_eq!(wire::read(&wire::bytes(&workload)), Some(workload));
        let json = serde_json::to_value(workload).expect("JSON");
        assert_eq!(json["skew"], workload.skew);
        assert_eq!(serde_json::from_value(json).ok(), Some(workload));
    }
}

/// An act of a client of the workload has its own number, and takes nothing from the workload.
#[test]
fn an_act_beside_a_workload_leaves_its_operations_as_they_are() {
    let load = "at 0s workload clients=2 rate=20 length=5s\n";
    let (alone, beside) = (play(load), play(&format!("{load}at 1s c1.1 put cart \"milk\"\n")));
    let mut with_act = begun(&beside);
    with_act.retain(|(_, _, key)| key.as_str() != "cart");
    assert_eq!(with_act, begun(&alone));
}

#[test]
fn what_a_workload_may_be_is_told() {
    let read = |line: &str| line.parse::<dynamo_sim::Command>().map(|it| it.to_string());
    assert_eq!(read("workload"), Ok(Workload::default().to_string()));
    let brief = Workload { length: Duration::millis(1), ..Workload::default() };
    assert_eq!(read("workload length=1ms"), Ok(brief.to_string()));
    // The last one is longer than a run, but earlier releases accepted it.
    for (rate, length) in [(200, "60s"), (1000, "3600s"), (1, "5000s")] {
        let line =
            format!("workload clients=3 rate={rate} reads=0.5 keys=5 skew=1 length={length}");
        assert_eq!(read(&line), Ok(line));
    }
    for (line, told) in [
        ("workload rate=0", "a whole number from 1 to 1000"),
        ("workload reads=1.5", "a fraction from 0 to 1, such as 0.5"),
        ("workload skew=2", "a whole number from 0 to 1"),
        ("workload length=18446744073709551615us", "a length of at most 3600s, or unlimited"),
        ("workload rate=5 rate=6", "each field once"),
        (
            "workload c1",
            "clients=3, rate=20, reads=0.5, keys=5, skew=1, length=10s, deletes=0.1 or off",
        ),
        ("workload deletes=2", "a fraction from 0 to 1, such as 0.5"),
    ] {
        assert_eq!(line.parse::<dynamo_sim::Command>().unwrap_err().expected, told, "{line}");
    }
}

#[test]
fn an_unlimited_workload_runs_until_it_is_replaced_or_switched_off() {
    let lines = "at 0s workload clients=3 rate=100 reads=0.5 keys=5 skew=1 length=unlimited\n\
                 at 2s workload clients=3 rate=10 reads=0.5 keys=5 skew=1 length=unlimited\n\
                 at 3s workload clients=3 rate=1 reads=0.5 keys=5 skew=1 length=20s\n\
                 at 6s workload off\n";
    let run = play(lines);
    assert!(run.script().to_string().ends_with(lines), "{}", run.script());
    let begun = begun(&run);
    let between = |from: u64, to: u64| {
        begun.iter().filter(|(time, ..)| (from..to).contains(&(time / 1_000_000))).count()
    };
    assert!((170..230).contains(&between(0, 2)), "{}", between(0, 2));
    assert!((30..60).contains(&between(2, 6)), "{}", between(2, 6));
    assert_eq!(between(6, 40), 0);
    assert_eq!(play("at 1s workload length=unlimited\n").script().horizon().to_string(), "11s");
    for wrong in ["workload off rate=3", "workload rate=3 off"] {
        let error = wrong.parse::<dynamo_sim::Command>().expect_err(wrong);
        assert!(error.expected.contains("not both"), "{error}");
    }
}

#[test]
fn a_client_on_the_minority_side_sends_its_requests_to_that_side() {
    let run = play("at 0s cut n1 n2 n3 c1 from n4 n5 c2\nat 0s workload clients=2 length=3s\n");
    let asked = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::OperationStarted(it) => Some((it.request.client.0, it.via?.0)),
        _ => None,
    });
    let asked: std::collections::BTreeSet<_> = asked.collect();
    assert_eq!(Vec::from_iter(asked), [(1, 1), (1, 2), (1, 3), (2, 4), (2, 5)]);
}
