//! An exemption needs its cause in the run.

use dynamo_check::{Checks, findings};
use dynamo_core::{Message, Node, Outcome};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Run, Status, Time, TraceEvent, swarm};

use super::citations::assert_cause_is_in_script;
use super::{assert_ok, finding, play, results};

/// `k` is on n1, n2 and n3.
pub const RING: &str = "nodes=5 positions=\"n1: 10, n2: 30, n3: 50, n4: 70, n5: 90, n6: 7\" \
                    key-positions=\"k: 5\" latency=constant-4ms";

/// The result of a check on a trace whose events `edit` may change, or drop by returning false.
pub fn status(run: &Run, check: &str, mut edit: impl FnMut(&mut TraceEvent) -> bool) -> Status {
    let mut checks = Checks::one::<Node>(run.script(), check).expect("a check");
    for (id, record) in run.trace().iter() {
        let mut record = record.clone();
        if edit(&mut record.event) {
            checks.see(id, &record);
        }
    }
    checks.findings(run.known_until())[0].status
}

#[test]
fn a_read_of_all_replicas_must_find_a_sloppy_write_once_hints_are_handed_off() {
    for (time, expected) in [("3.1s", Status::Holds), ("30s", Status::Violated)] {
        let run = play(&format!(
            "{RING}; at 0s crash n3; at 1s c1 put k v via n1; at 3s restart n3; \
             at {time} c2 get k r=3 mode=strict via n1"
        ));
        assert_ok(&run, &["durability"]);
        let found = status(&run, "durability", |event| {
            if let TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. } = event {
                siblings.clear();
            }
            true
        });
        assert_eq!(found, expected);
    }
}

#[test]
fn a_second_coordinator_needs_a_cause() {
    // With N = 1, the second coordinator has no copy by which to recognize the put.
    let run = play(&format!(
        "{RING} n=1 r=1 w=1; at 0s lose taken c1.1 n1 n5; at 0s c1.1 put k v via n5"
    ));
    assert_ok(&run, &["provenance"]);
    let arrives_after_all = |event: &mut TraceEvent| {
        if let TraceEvent::MessageLost { sent, .. } = *event {
            assert!(matches!(*run.trace().message(sent).unwrap().1, Message::Taken(_)));
            *event = TraceEvent::MessageArrived { sent };
        }
        true
    };
    assert_eq!(status(&run, "provenance", arrives_after_all), Status::Violated);
}

#[test]
fn a_process_that_gives_one_put_two_dots_is_noticed() {
    let run = play(&format!("{RING}; at 0s c1 put k v via n1"));
    let mut checks = Checks::one::<Node>(run.script(), "provenance").expect("a check");
    run.trace().iter().for_each(|(id, record)| checks.see(id, record));
    assert_eq!(checks.findings(run.known_until())[0].status, Status::Holds);
    // The coordinator's disk reports the same put again, under its next dot.
    for (id, record) in run.trace().iter() {
        let mut record = record.clone();
        if let TraceEvent::DiskCompleted { outcome: Outcome::Updated { dot, versions }, .. } =
            &mut record.event
        {
            let sibling = versions.siblings().next().expect("a value").1.clone();
            *dot = versions.write(&Default::default(), dot.actor, sibling);
            checks.see(id, &record);
        }
    }
    assert_eq!(checks.findings(run.known_until())[0].status, Status::Violated);
}

#[test]
fn an_operation_that_does_not_end_in_time_is_noticed() {
    for (until, expected) in [("250ms", Status::Holds), ("250.001ms", Status::Violated)] {
        let run =
            play(&format!("{RING} client-timeout=250ms; at 0s c1 get k via n1; until {until}"));
        let mut checks = Checks::one::<Node>(run.script(), "liveness").expect("a check");
        let open = run
            .trace()
            .iter()
            .filter(|it| !matches!(it.1.event, TraceEvent::OperationEnded { .. }));
        open.for_each(|(id, record)| checks.see(id, record));
        assert_eq!(checks.findings(run.script().horizon())[0].status, expected);
    }
}

#[test]
fn clock_skew_needs_a_clock_command() {
    let run = play(&format!(
        "{RING} versions=lww; at 0s clock n2 +5s; at 1s c1 put k old via n2; at 2s c1 put k new via n1"
    ));
    assert_eq!(finding(&run, "durability").status, Status::Counted(1));
    for check in ["durability", "identity"] {
        let is_no_command = |it: &mut _| !matches!(it, TraceEvent::CommandApplied { .. });
        assert_eq!(status(&run, check, is_no_command), Status::Violated, "{check}");
    }
}

#[test]
fn an_exempt_result_is_violated_without_the_command_that_it_cites() {
    for (check, cited, text) in [
        (
            "convergence",
            "lose write c1.1 n1 n2",
            "exchange-every=never hinted-handoff=off; at 0s lose write c1.1 n1 n2; \
             at 0s c1.1 put k v via n1",
        ),
        (
            "durability",
            "wipe n1",
            "n=1 r=1 w=1; at 0s c1 put k v via n1; at 1s wipe n1; at 2s restart n1",
        ),
        (
            "register",
            "wipe n1",
            "n=1 r=1 w=1; at 0s c1 put k v via n1; at 1s wipe n1; at 2s restart n1; at 9s c2 get k",
        ),
        (
            "sessions",
            "wipe n1",
            "n=1 r=1 w=1; at 0s c1 put k v via n1; at 1s wipe n1; at 2s restart n1; at 9s c1 get k",
        ),
        (
            "membership",
            "crash n2",
            "; at 1s leave n5 via n2; at 1.0001s crash n2; at 2s restart n2",
        ),
    ] {
        let run = play(&format!("{RING} {text}; until 90s"));
        let found = findings(&run).into_iter().find(|it| it.check == check).expect("a check");
        assert!(found.to_string().contains(&format!("(possible cause: `{cited}` at ")), "{found}");
        assert_cause_is_in_script(&found, &run);
        let is_not_cited = |event: &mut TraceEvent| match event {
            TraceEvent::CommandApplied { command, .. } => command.to_string() != cited,
            TraceEvent::NodeCrashed { .. } => check != "membership",
            _ => true,
        };
        assert_eq!(status(&run, check, is_not_cited), Status::Violated, "{found}");
    }
}

#[test]
fn a_sloppy_read_may_miss_a_write_only_if_a_fallback_took_part() {
    let run = play(&format!("{RING}; at 0s c1 put k v via n1; at 1s c1 get k via n2"));
    for check in ["sessions", "register"] {
        let found = status(&run, check, |event| {
            if let TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. } = event {
                siblings.clear();
            }
            true
        });
        assert_eq!(found, Status::Violated, "{check}");
    }
}

#[test]
fn a_counter_may_repeat_only_where_the_model_of_plain_clocks_repeats_it() {
    let run =
        play(&format!("{RING} versions=clocks; at 0s c1 put k a via n1; at 1s c1 put k b via n1"));
    assert_ok(&run, &["provenance"]);
    // Another replica stores the second put under the ID of the first.
    let mut first = None;
    let reuse = |event: &mut TraceEvent| {
        if let TraceEvent::DiskCompleted { outcome: Outcome::Merged { versions, .. }, .. } = event
            && let Some((dot, sibling)) = versions.siblings().next().map(|(a, b)| (*a, b.clone()))
            && *first.get_or_insert(dot) != dot
        {
            *versions = Default::default();
            assert_eq!(Some(versions.write(&Default::default(), dot.actor, sibling)), first);
        }
        true
    };
    assert_eq!(status(&run, "provenance", reuse), Status::Violated);
}

#[test]
fn plain_clocks_may_lose_only_a_write_that_another_clock_covers() {
    let text = |via| {
        format!("{RING} versions=clocks; at 0s c1 put k a via n1; at 1s c2 put k b via {via}")
    };
    let lost = finding(&play(&text("n1")), "durability").to_string();
    assert!(
        lost.starts_with("counted durability: put c1.1") && lost.contains("put c2.1"),
        "{lost}"
    );

    // The clocks are concurrent, but every disk keeps only the first version.
    let mut first = None;
    let keep_first = |event: &mut TraceEvent| {
        if let TraceEvent::DiskCompleted {
            outcome: Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. },
            ..
        } = event
        {
            *versions = first.get_or_insert(versions.clone()).clone();
        }
        true
    };
    assert_eq!(status(&play(&text("n2")), "durability", keep_first), Status::Violated);
}

#[test]
fn a_hint_is_not_deleted_for_a_replica_in_a_write_buffer() {
    let run = play(&format!(
        "{RING} engine=buffered exchange-every=never; at 0s crash n1; at 1s c1 put k v via n2; \
         at 2s restart n1; until 10s"
    ));
    assert_ok(&run, &["hints"]);
    let is_no_flush = |it: &mut _| {
        !matches!(it, TraceEvent::DiskCompleted { outcome: Outcome::Synced { .. }, .. })
    };
    assert_eq!(status(&run, "hints", is_no_flush), Status::Violated);
}

#[test]
fn a_joining_node_that_no_member_knows_stores_no_write() {
    for setup in ["", "coordinator=asked"] {
        let run = play(&format!(
            "{RING} {setup}; at 1s join n6 via n6; at 1.01s c1 put k v via n6; at 1.05s crash n6; \
             at 2s c1 delete k via n1; at 70s restart n6; at 90s c2 get k r=3 via n1; until 150s"
        ));
        assert_eq!(results(&run), ["ok", "ok", ""], "{setup}");
        assert_ok(&run, &["resurrection"]);
    }
}

#[test]
fn calm_runs_violate_nothing_and_most_of_their_requests_succeed() {
    const RUNS: usize = 40;
    let (mut requests, mut failed) = (0, 0);
    for seed in dynamo_seeds::seeds(RUNS as u64) {
        let mut script = swarm::calm_script(seed);
        assert_eq!(script.to_string().parse().as_ref(), Ok(&script));
        // Three of four runs skip the long quiet end.
        if seed % 4 != 0 {
            script.until = Some(Time(4_000_000));
        }
        let run = Run::new(script);
        let violated = findings(&run).into_iter().find(|it| it.status == Status::Violated);
        assert_eq!(violated, None, "dynamo sweep --calm --seed {seed}");
        let results = results(&run);
        requests += results.len();
        failed += results.iter().filter(|it| ["failed", "unknown"].contains(&it.as_str())).count();
    }
    assert!(requests > 100 * RUNS && failed * 8 < requests, "{failed} of {requests} failed");
}
