//! Membership changes complete, or say why they wait or were rejected. No replica is stranded.

use dynamo_tests::planted::members::{AsksOnlyKnownNodes, AssumesTheInitialRing, NeverFences};

use super::{assert_caught, assert_ok, finding, noted, play, rejections, results};

#[test]
fn changes_at_the_same_instant_build_on_each_other() {
    for changes in
        ["join n4; at 2s remove n3", "join n4; at 2s join n5; at 2s leave n1; at 2s remove n3"]
    {
        let run = play(&format!("nodes=3; at 1s crash n3; at 2s {changes}; until 60s"));
        assert_eq!(rejections(&run), [""; 0]);
        assert_ok(&run, &["membership", "ring"]);
    }
}

#[test]
fn a_change_that_another_makes_impossible_is_rejected_with_the_reason() {
    for changes in [
        "at 1s leave n3 via n1; at 1s leave n4 via n2",
        "at 1s remove n3 via n1; at 1s remove n4 via n2",
        "at 1s leave n4; at 10s join n5; at 10s crash n5; at 11s leave n3; at 12s remove n5",
    ] {
        let run =
            play(&format!("nodes=4; at 0s c1 put k v; {changes}; at 40s c1 put k w; until 80s"));
        let found = finding(&run, "membership").to_string();
        assert!(found.starts_with("counted") && found.contains("fewer than N = 3"), "{found}");
        assert!(!noted(&run, "change-refused").is_empty());
        assert_ok(&run, &["convergence", "durability", "liveness"]);
    }
}

#[test]
fn a_change_that_no_node_can_take_names_the_reason() {
    let none_up = play("nodes=1 n=1; at 0s crash n1; at 1s join n2");
    assert_eq!(rejections(&none_up), ["no member is up to accept the change"]);
    let wiped = play("nodes=2 n=1; at 0s crash n2; at 0s wipe n1; at 1s restart n1; at 2s join n3");
    assert_eq!(rejections(&wiped), ["n1 lost its disk and has not fetched the ring yet"]);
}

#[test]
fn replicas_written_for_a_change_that_is_lost_go_back_to_their_primaries() {
    let puts: String = (1..=8).map(|it| format!("at 1.005s c{it} put k{it} v via n1;")).collect();
    for (change, more) in [
        ("join n5", ""),
        ("join n5", "at 1.04s crash n5; at 5s restart n5"),
        ("join n5", "at 1.001s crash n5"),
        ("leave n4", ""),
    ] {
        let run = play(&format!(
            "nodes=4; at 1s {change}; {puts} at 1.06s wipe n1; {more}; at 2s restart n1; until 90s"
        ));
        assert_eq!(finding(&run, "membership").status.name(), "counted");
        assert_ok(&run, &["convergence", "hints"]);
    }
}

#[test]
fn a_wiped_node_does_not_answer_from_the_initial_ring() {
    // n4 takes the key from n1, which is then wiped and asked at once.
    let text = "nodes=3 n=1 positions=\"A: 30, B: 60, C: 90, D: 20\" key-positions=\"k: 10\" \
                gossip-every=10s; at 0s c1 put k v; at 1s join n4; at 60s wipe n1; at 61.6s restart n1; \
                at 61.6s c2 get k via n1; until 62s";
    assert_eq!(results(&play(text)), ["ok", "v"]);
    assert_caught::<AssumesTheInitialRing>("overlap", text);
}

#[test]
fn wiped_nodes_serve_again_whoever_else_is_down_or_wiped() {
    for faults in [
        "at 1s wipe n1",
        "at 1s wipe n1; at 1s crash n3",
        "at 1s wipe n1; at 1s wipe n2; at 1s wipe n3; at 2s restart n2; at 2.3s restart n3",
        "at 1s wipe n1; at 1.5s restart n1; at 1.5001s crash n1",
    ] {
        let run = play(&format!("nodes=3; {faults}; at 2s restart n1; at 2.9s c1 put k v via n1"));
        assert_eq!(results(&run), ["ok"], "{faults}");
    }
}

#[test]
fn a_former_member_neither_blocks_tombstones_nor_brings_values_back() {
    for departure in ["at 1s crash n3; at 2s remove n3", "at 1s leave n3; at 9s crash n3"] {
        let text =
            format!("seed=7; at 0s c1 put basket milk; {departure}; at 11s c1 delete basket");
        assert_caught::<NeverFences>("membership", &format!("{text}; until 200s"));
        for back in ["", "at 100s restart n3", "at 100s restart n3; at 100s join n3"] {
            let run = play(&format!("{text}; {back}; at 150s c2 get basket r=3; until 200s"));
            assert_eq!(noted(&run, "tombstone-reaped").len(), 3, "{}", run.script());
            assert_eq!(results(&run), ["ok", "ok", ""]);
            assert_eq!(noted(&run, "fence-lifted").is_empty(), back.is_empty());
            assert_ok(&run, &["resurrection", "membership", "convergence"]);
        }
    }
}

#[test]
fn a_joining_node_that_no_member_remembers_does_not_bring_a_value_back() {
    // n6 stores the put, and stops before or after it has heard of its own join.
    for outage in [
        "at 1.05s crash n2; at 1.05s crash n6",
        "at 1.03s partition n2 n6 from n1 n3 n4 n5; at 3s crash n2; at 3s crash n6; at 3s heal",
    ] {
        for loss in ["at 4s remove n2 via n1", "at 4s wipe n2; at 5s restart n2"] {
            let text = format!(
                "nodes=5 positions=\"n1: 10, n2: 30, n3: 50, n4: 70, n5: 90, n6: 7\" \
                 key-positions=\"k: 5\" latency=constant-4ms; at 1s join n6 via n2; \
                 at 1.01s c1 put k v via n2; {outage}; {loss}; at 10s c1 delete k via n1; \
                 at 110s restart n6; at 130s c2 get k r=3 via n1; until 200s"
            );
            let run = play(&text);
            assert_eq!(results(&run), ["ok", "ok", ""], "{text}");
            assert_eq!(noted(&run, "discards"), [6], "{text}");
            assert_ok(&run, &["resurrection", "convergence"]);
            assert_caught::<AsksOnlyKnownNodes>("resurrection", &text);
        }
    }
}

#[test]
fn a_former_member_is_fenced_only_for_a_tombstone() {
    let run = play("; at 0s c1 put basket milk; at 1s crash n3; at 2s remove n3; until 200s");
    assert_eq!(noted(&run, "fences").len(), 0);
}

#[test]
fn a_node_that_joins_again_gets_no_clients_before_it_has_the_ring() {
    let gets: String = (0..20).map(|it| format!("at {}ms c2 get k;", 10_002 + it)).collect();
    let run = play(&format!(
        "nodes=2 n=2 r=1; at 0s crash n1; at 1s replace n1 with n3; at 5s c1 put k v; \
         at 10s restart n1; at 10s join n1; {gets}"
    ));
    assert_eq!(results(&run)[1..], ["v"; 20]);
}

#[test]
fn handoff_and_transfers_finish_when_a_round_trip_exceeds_their_retry_interval() {
    let run = play(
        "seed=7 hint-scan-every=100ms transfer-retry=50ms exchange-every=never; at 0s crash n3; \
         at 0s workload reads=0 keys=20 length=1s; at 2s set latency=constant-120ms; \
         at 3s restart n3; at 3s join n6; until 90s",
    );
    assert_ok(&run, &["hints", "membership", "convergence"]);
}

#[test]
fn a_setting_that_changes_while_a_node_fetches_the_ring_takes_effect() {
    let run = |change: &str| {
        play(&format!(
            "nodes=2 n=1 detector=contrary; at 0s wipe n2; at 1s restart n2; {change}; \
             at 2s c1 put k1 v via n2; until 30s"
        ))
    };
    assert_eq!(noted(&run(""), "hint-kept"), [2]);
    assert_eq!(noted(&run("at 1s set detector=timeouts"), "hint-kept").len(), 0);
}

/// n1 comes back without knowing that n6 replaced it, and has the deleted value.
const REPLACED: &str = "nodes=2 n=1 seed=1 latency=constant-3ms tombstone-life=600ms; \
    at 4s c1 put k1 v; at 5s c1 get k1; at 6s crash n1; at 6s replace n1 with n6; \
    at 8s c1 delete k1; at 13s restart n1; at 13s wipe n2; at 13.01s restart n2; \
    at 13.2s c2 get k1 via n2; until 13.3s";

#[test]
fn a_wiped_node_does_not_take_the_ring_from_a_replaced_node_alone() {
    let run = play(REPLACED);
    assert_eq!(results(&run)[3], "");
    assert_ok(&run, &["resurrection"]);
}

#[test]
fn a_wiped_node_that_reaches_only_a_replaced_node_waits_for_a_member() {
    let run = play(
        &REPLACED
            .replace("at 13s restart", "at 12s crash n6; at 13s restart")
            .replace("until 13.3s", "at 15s restart n6; at 17s c2 get k1 via n2; until 18s"),
    );
    assert_eq!(results(&run)[3..], ["failed", ""]);
    assert_ok(&run, &["resurrection"]);
}

#[test]
fn a_join_that_arrives_after_a_later_one_moves_data_to_the_final_ring() {
    for heal in (1_200..4_000).step_by(200) {
        let run = play(&format!(
            "nodes=2 n=1 r=1 w=1 seed={heal} transfer-retry=300ms loss=0.1; \
             at 0s workload clients=3 rate=100 reads=0.7 keys=30 skew=0 length=8s; \
             at 500ms join n4 via n4; at 500ms partition n4 from n1 n2; at 1s join n3 via n1; \
             at {heal}ms heal; at 8s set loss=0; until 25s"
        ));
        assert_ok(&run, &["membership", "ring", "durability"]);
    }
}
