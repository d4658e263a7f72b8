//! Quorums overlap through membership changes, and where they cannot, the result says why.

use dynamo_sim::trace::{Ended, timeouts};
use dynamo_sim::{Finding, Run, Status, TraceEvent};
use dynamo_testkit::play;
use dynamo_tests::planted::Wrapped;
use dynamo_tests::planted::reads::AnswersNothing;

use crate::incidents::finding;

const SIX: &str = "nodes=6 n=6 zones=\"east: n1-n3, west: n4-n6\" client-zones=\"east: c1 c2\"";
const EIGHT: &str = "nodes=8 n=6 mode=local-quorum partitions=16 client-zones=\"east: c1\" \
                     zones=\"east: n1-n4, west: n5-n8\"";
const NO_REPAIR: &str = "exchange-every=never hinted-handoff=off read-repair=off";

/// The values that each successful read returned.
fn reads(run: &Run) -> Vec<String> {
    let all = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. } => {
            Some(siblings.iter().filter_map(|it| it.text()).collect())
        }
        _ => None,
    });
    all.collect()
}

fn warnings(run: &Run) -> Vec<String> {
    timeouts::warnings(run.script(), run.trace(), run.script().horizon())
}

fn assert_says(found: &Finding, status: &str, parts: &[&str]) {
    let sentence = found.sentence().unwrap_or_default();
    assert_eq!(found.status.name(), status, "{found}");
    assert!(parts.iter().all(|part| sentence.contains(part)), "{found}");
}

#[test]
fn a_local_quorum_reads_its_own_writes_through_every_kind_of_change() {
    const KEYS: usize = 24;
    let each = |line: &str| (0..KEYS).map(|it| line.replace('#', &it.to_string())).collect();
    let puts: String = each("at 100ms c1 put k# v via n2;");
    // Only n1, n2 and n3 have the writes, and n4 responds first.
    let gets: String = each("when change-in-effect by=n4 c1 get k# via n4;");
    for change in [
        "leave n3",
        "leave n6",
        "join n9 zone=east",
        "join n9 zone=west",
        "strategy 1 tokens=4",
        "crash n3; at 2s remove n3",
        "crash n6; at 2s remove n6",
        "crash n3; at 2s replace n3 with n9",
    ] {
        let run = play(&format!(
            "{EIGHT} {NO_REPAIR}; at 0s cut zone east from zone west; at 0s crash n4; {puts} \
             at 2s restart n4; at 2s heal; at 2s {change}; {gets} until 8s"
        ));
        assert_eq!(reads(&run), ["v"; KEYS], "{change}");
    }
}

#[test]
fn a_local_quorum_is_checked_during_and_after_a_change() {
    for change in ["join n9 zone=east", "leave n6", "crash n6; at 1s remove n6", "replicas 5"] {
        for time in ["1.1s", "20s"] {
            let run = play(&format!(
                "{EIGHT} {NO_REPAIR} driven=client; at 0s cut zone east from zone west; \
                 at 0s c1 put k v; at 1s heal; at 1s {change}; at {time} c1 get k; until 21s"
            ));
            let found =
                dynamo_lab::judge::judge_with::<Wrapped<AnswersNothing>>(run.script()).findings;
            for check in ["sessions", "overlap"] {
                assert_eq!(finding(&run, check).status, Status::Holds);
                let found = found.iter().find(|it| it.check == check).expect("a check");
                assert_says(found, "violated", &["c1.2 missed", "c1.1 of k", "bug"]);
            }
        }
    }
}

#[test]
fn a_library_does_not_read_from_a_primary_that_writes_already_bypass() {
    // n1 has switched to the new ring, but does not learn that the others have too.
    let run = play(
        "nodes=4 mode=strict driven=client positions=even key-positions=\"k: 10\" \
         exchange-every=never ring-poll-every=60s; at 0s c1 put k old; at 1s leave n1; \
         at 2.1s cut n1 from n2 n3 n4; at 8s lose write c1.2 n2 n3; at 8s c1.2 put k new via n2; \
         at 9s lose read c1.3 c1 n2; at 9s c1.3 get k; until 10s",
    );
    assert_eq!(reads(&run), ["new"]);
}

#[test]
fn a_local_quorum_that_does_not_fit_its_zone_gets_a_warning_with_the_cause() {
    let (too_few, too_many) = ("needs 2 replicas, but some keys have 1 in", "need not overlap");
    let uneven = "nodes=6 n=6 mode=local-quorum zones=\"east: n1-n4, west: n5-n6\"";
    let local = format!("{SIX} mode=local-quorum");
    let small = "nodes=5 n=4 zones=\"east: n1-n3, west: n4 n5\"";
    for (setup, command, problem) in [
        (&*local, "replicas 3", too_few),
        (&local, "join n7", too_few),
        (&local, "set r=1", too_many),
        (&local, "set w=4", "needs 4 replicas"),
        (&format!("{small} mode=local-quorum"), "leave n5", too_few),
        (&format!("{small} mode=local-quorum"), "remove n5", too_few),
        (&format!("{small} mode=local-quorum"), "join n6 zone=north", too_few),
        (&format!("{small} n=3").replace("n=4 ", ""), "set mode=local-quorum", too_few),
        (EIGHT, "replicas 7", too_many),
        (SIX, "c1.1 get k r=1 mode=local-quorum", too_many),
    ] {
        let all = warnings(&play(&format!("{setup}; at 1s {command}; until 10s")));
        let cause = format!("After `{}", command.trim_end_matches(" zone=north"));
        assert!(
            all.iter().any(|it| it.starts_with(&cause) && it.contains(problem)),
            "{command}: {all:?}"
        );
    }
    let all = warnings(&play(uneven));
    assert!(matches!(&all[..], [it] if it.contains("4 replicas in east")), "{all:?}");
    for fine in [
        format!("{EIGHT}; at 1s leave n1; at 5s join n9 zone=west; until 10s"),
        format!("{local}; at 1s set r=1; at 1s set w=3"),
        format!("{SIX}; at 1s replicas 3; until 10s"),
    ] {
        assert_eq!(warnings(&play(&fine)), [""; 0], "{fine}");
    }
}

#[test]
fn a_missed_write_names_the_read_the_key_the_cause_and_the_remedy() {
    let ring = "nodes=5 positions=even key-positions=\"k: 10\" exchange-every=never";
    let split = "at 0s cut n1 n4 from n2 n3 n5; at 0s c1 put k v via n1; at 1s c1 get k via n3";
    for (text, cause) in [
        (
            format!("{ring}; {split}"),
            "count fallbacks and need not overlap (see `cut n1 n4 from n2 n3 n5` at 0s); use mode=strict",
        ),
        (
            format!("{ring} mode=strict w=1; {split}"),
            "R + W = 2 + 1 does not exceed N = 3; use r=3",
        ),
        (
            format!(
                "{SIX} {NO_REPAIR} mode=local-quorum; at 0s crash zone east; at 0s c1 put k v; \
                 at 1s restart zone east; at 2s c1 get k"
            ),
            "a local quorum in east and the write one in west; stay in one zone",
        ),
        (
            "nodes=6 n=6 mode=local-quorum zones=\"east: n1-n4, west: n5-n6\"; \
             at 0s cut n1 n2 from n3 n4; at 0s c1 put k v via n1; at 0.5s c1 get k via n3"
                .into(),
            "does not exceed the 4 replicas in east; use mode=strict r=5",
        ),
        (
            format!(
                "{ring} mode=strict; at 0s crash n3; at 0s c1 put k v; at 1s wipe n2; at 2s restart n2; \
                 at 2s restart n3; at 3s crash n1; at 4s c1 get k"
            ),
            "a disk fault destroyed a replica of the write (see `crash n3` at 0s, `wipe n2` at 1s and \
             `crash n1` at 3s); run `repair`",
        ),
    ] {
        let run = play(&text);
        let parts = ["c1.2 missed", "c1.1 of k", cause];
        assert_says(&finding(&run, "sessions"), "counted", &parts);
        let overlap = finding(&run, "overlap");
        assert_says(&overlap, "ok", &parts);
        assert_says(&overlap, "ok", &["skipped 1 stale read"]);
    }
}

#[test]
fn sessions_says_how_many_requests_it_skipped() {
    let run = play(
        "nodes=3 mode=strict; at 0s crash n2; at 0s crash n3; at 1s c1 put k v; at 2s c1 get k",
    );
    assert_says(&finding(&run, "sessions"), "ok", &["skipped 2 requests that failed"]);
}

#[test]
fn a_write_that_a_fence_discarded_is_explained() {
    let run = play(
        "nodes=5 tombstone-life=2s positions=\"A: 10, B: 30, C: 50, D: 70, E: 90\" \
         key-positions=\"k: 5, old: 45\"; at 0s c1 put old x via C; at 1s cut A B from C D E; \
         at 2s remove A via C; at 2s remove B via C; at 8s c1 delete old via C; \
         at 30s c2 put k precious via A; at 40s heal; at 60s c2 get k r=3; until 120s",
    );
    assert_says(
        &finding(&run, "sessions"),
        "counted",
        &["c2.1 of k", "it was fenced (see `cut A B", "`remove B via C` at 2s); stop a node"],
    );
    assert_says(&finding(&run, "durability"), "excused", &["c2.1", "was removed and fenced"]);
}

#[test]
fn an_own_write_that_lost_to_a_skewed_clock_blames_the_clock() {
    let run = play(
        "nodes=3 versions=lww; at 0s clock n1 +5s; at 0s c2 put k old via n1; \
         at 1s c1 put k new via n2; at 2s c1 get k",
    );
    assert_says(&finding(&run, "sessions"), "counted", &["c1.2 missed", "clock skew", "on n1"]);
}

#[test]
fn requests_that_fail_for_lack_of_local_replicas_are_counted() {
    for (driven, change) in
        [("server", "replicas 3"), ("client", "replicas 3"), ("server", "set w=4")]
    {
        let run = play(&format!(
            "{SIX} mode=local-quorum latency=constant-4ms driven={driven}; at 0s {change}; \
             at 10s workload clients=2 rate=20 keys=10 length=2s; until 15s"
        ));
        assert_says(&finding(&run, "liveness"), "counted", &["local quorum needs", "east has"]);
    }
}

/// n8 has not heard that n7 replaced n1 as a primary, so it forwards to n1, which cannot reach n2.
#[test]
fn a_joining_node_with_an_outdated_ring_fails_over_from_a_former_primary() {
    for (n, request) in [(2, "get k3"), (2, "put k3 v"), (3, "get k3"), (3, "put k3 v")] {
        // After this get, n1 suspects n2, and rejects the request instead of missing its quorum.
        for earlier in ["", "at 5s c2 get k3 via n1"] {
            let run = play(&format!(
                "nodes=4 n={n} r={n} w={n} mode=strict seed=1 partitions=16 latency=constant-2ms;\
                 at 0s join n7; at 5s cut n1 from n2; {earlier};\
                 at 6s join n8; at 6001ms c1 {request} via n8; until 7s"
            ));
            let mut results = run.trace().iter().filter_map(|(_, record)| match &record.event {
                TraceEvent::OperationEnded { ended, .. } => Some(ended),
                _ => None,
            });
            let last = results.next_back().expect("a result");
            assert!(
                matches!(last, Ended::Stored | Ended::Found { .. }),
                "{last:?}\n{}",
                run.script()
            );
        }
    }
}
