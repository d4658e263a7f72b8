//! What Cassandra and Riak add to the paper: one setting changes, and the run shows the difference.

use dynamo_core::ring::RingCopy;
use dynamo_core::{Key, NodeId, Ring};
use dynamo_sim::{Run, Script, TraceEvent};
use dynamo_tests::planted::hints::IgnoresHintSettings;
use dynamo_tests::planted::reads::AnswersNothing;
use dynamo_tests::planted::replicas::ShortensTheGrace;
use dynamo_tests::planted::trees::SeesNoDifference;
use dynamo_tests::planted::writes::CountsOtherZones;

use super::{assert_caught, assert_ok, finding, noted, play, rejections, results, script};

/// n3 is a primary of `basket`, and misses two writes.
const OUTAGE: &str = "at 0s crash n3; at 100ms c1 put basket milk via n1; \
                      at 5s c1 put basket tea via n1; at 6s restart n3";

const TWO_ZONES: &str = "nodes=6 n=6 zones=\"east: n1-n3, west: n4-n6\" zone-delay=80ms \
                         client-zones=\"east: c1, west: c2\" answer-within=250ms deadline=600ms \
                         client-timeout=1s";

#[test]
fn hints_are_stored_only_while_the_settings_allow_it() {
    for (setting, hints, convergence) in
        [("", 2, "ok"), ("max-hint-window=2s", 1, "counted"), ("hinted-handoff=off", 0, "counted")]
    {
        let text = format!("exchange-every=never {setting}; {OUTAGE}; until 20s");
        let run = play(&text);
        assert_eq!(noted(&run, "hint-kept").len(), hints, "{setting}");
        assert_eq!(finding(&run, "convergence").status.name(), convergence);
        if hints < 2 {
            assert_caught::<IgnoresHintSettings>("hints", &text);
        }
    }
}

#[test]
fn the_hint_window_runs_without_requests_and_restarts_when_the_node_is_back() {
    let put = "max-hint-window=2s; at 1s crash n3; at 9s c1 put basket v via n1";
    assert_eq!(noted(&play(put), "hint-kept").len(), 0);
    let again = "at 10s restart n3; at 12s crash n3; at 12.5s c1 put basket w via n1";
    assert_eq!(noted(&play(&format!("{put}; {again}")), "hint-kept").len(), 1);
}

#[test]
fn without_hinted_handoff_a_put_needs_its_primaries() {
    let lines = "at 0s crash n2; at 0s crash n3; at 1s c1 put basket v via n1";
    assert_eq!(results(&play(&format!("; {lines}"))), ["ok"]);
    assert_eq!(results(&play(&format!("hinted-handoff=off; {lines}"))), ["unknown"]);
}

#[test]
fn a_repair_of_any_replica_synchronizes_all_of_them() {
    for node in ["n1", "n2", "n3"] {
        let text = format!(
            "exchange-every=never hinted-handoff=off; {OUTAGE}; at 8s repair {node}; until 20s"
        );
        assert_ok(&play(&text), &["convergence", "repair"]);
        assert_caught::<SeesNoDifference>("repair", &text);
    }
    assert_eq!(rejections(&play("; at 0s crash n3; at 1s repair n3")), ["n3 is down"]);
}

#[test]
fn deleted_data_returns_only_after_an_outage_longer_than_the_grace_period() {
    let with = |setting: &str, down: &str| {
        format!(
            "nodes=3 exchange-every=1s {setting}; at 0s c1 put k v; at 1s crash {down}; \
             at 2s c1 delete k; at 10s restart {down}; at 60s c2 get k r=3"
        )
    };
    for down in ["n1", "n2", "n3"] {
        let run = play(&with("gc-grace=3s", down));
        assert_eq!(results(&run), ["ok", "ok", "v"]);
        let reason = format!("collected after gc-grace while {down} still stored the value");
        assert!(finding(&run, "resurrection").to_string().contains(&reason));
        for setting in ["", "gc-grace=30s"] {
            let run = play(&with(setting, down));
            assert_eq!((&*results(&run)[2], noted(&run, "tombstone-reaped").len()), ("", 3));
            assert_ok(&run, &["resurrection"]);
        }
    }
    assert_caught::<ShortensTheGrace>("resurrection", &with("gc-grace=30s", "n3"));
}

#[test]
fn a_replacement_changes_nothing_in_the_preference_lists_but_the_name() {
    let (dead, new) = (NodeId(3), NodeId(9));
    for setup in ["", "strategy=1", "strategy=2 weights=\"n3: 2\"", "positions=even", TWO_ZONES] {
        let before = script(setup).setup.ring();
        let after = before.with_replacement(dead, new).unwrap();
        assert_eq!(Ring::try_from(RingCopy::of(&after)).as_ref(), Ok(&after));
        for key in (0..200).map(|it| Key::new(format!("k{it}")).unwrap()) {
            let rename = |node: &NodeId| if *node == dead { new } else { *node };
            let expected: Vec<_> =
                before.preference(&key, 3).primaries().iter().map(rename).collect();
            assert_eq!(after.preference(&key, 3).primaries(), expected, "{setup}");
        }
        let rejoined = after.with_member(dead.into()).unwrap();
        assert!(rejoined.marks_of(dead).all(|at| rejoined.marks_of(new).all(|it| it != at)));
    }
}

#[test]
fn fewer_keys_move_with_replace_than_with_remove_and_join() {
    let moved = |changes: &str| {
        let run = play(&format!(
            "strategy=1; at 0s workload reads=0 keys=100 skew=0 rate=200 length=1s; \
             at 2s crash n3; {changes}; until 60s"
        ));
        assert_ok(&run, &["membership", "convergence", "durability"]);
        let stored = run.trace().iter().filter(|(_, record)| {
            let is_new = matches!(
                record.event,
                TraceEvent::DiskCompleted {
                    outcome: dynamo_core::Outcome::Merged { changed: true, .. },
                    ..
                }
            );
            is_new && record.moment.time.as_micros() > 3_000_000
        });
        stored.count()
    };
    let (replace, both) =
        (moved("at 3s replace n3 with n6"), moved("at 3s remove n3; at 20s join n6"));
    assert!(replace > 0 && 3 * replace < 2 * both, "{replace} against {both}");
}

#[test]
fn a_replacement_that_dies_can_be_given_up_for_another() {
    let run = play(
        "nodes=3; at 0s c1 put k v; at 1s crash n3; at 2s replace n3 with n4; at 2.01s crash n4; \
         at 5s remove n4; at 6s replace n3 with n5; at 30s c1 get k r=3 mode=strict; until 60s",
    );
    assert_eq!((rejections(&run), results(&run)), (vec![], vec!["ok".into(), "v".into()]));
    assert_ok(&run, &["membership", "convergence"]);
}

/// How many milliseconds the first operation took.
fn millis(run: &Run) -> u64 {
    let mut records = run.trace().iter().map(|(_, record)| record);
    let end = records.find(|it| matches!(it.event, TraceEvent::OperationEnded { .. }));
    end.expect("an operation").moment.time.as_micros() / 1_000
}

#[test]
fn a_local_quorum_trades_freshness_across_zones_for_latency() {
    for driven in ["server", "client"] {
        let lines = "at 0s c1 put k old; at 0s c2 get other; at 2s c1 put k new";
        let with = |mode: &str, read: &str| {
            play(&format!("{TWO_ZONES} driven={driven} {mode}; {lines}; {read}"))
        };
        let local = with("mode=local-quorum", "at 2.05s c2 get k; at 2.06s c1 get k");
        assert_eq!(results(&local)[3..], ["old", "new"]);
        let global = with("mode=strict r=4 w=4", "at 2.3s c2 get k");
        assert_eq!(results(&global)[3], "new");
        assert!(driven == "client" || millis(&local) < 80 && millis(&global) > 160);
    }
}

#[test]
fn a_local_quorum_survives_the_loss_of_the_other_zone() {
    for (fault, mode, expected) in [
        ("crash zone west", "mode=local-quorum", ["ok", "ok"]),
        ("cut zone east from zone west", "mode=local-quorum", ["ok", "ok"]),
        ("crash zone west", "mode=strict r=4 w=4", ["unknown", "unknown"]),
    ] {
        let run = play(&format!(
            "{TWO_ZONES} {mode} seed=3; at 0s {fault}; at 1s c1 put a v; at 1s c2 put b v"
        ));
        assert_eq!(results(&run), expected, "{fault}");
    }
}

#[test]
fn the_checks_know_what_a_local_quorum_guarantees() {
    let setup = format!("{TWO_ZONES} mode=local-quorum");
    let alone = "at 0s crash n2; at 0s crash n3; at 1s c1 put k v via n1";
    assert_caught::<CountsOtherZones>("quorum", &format!("{setup}; {alone}"));
    // A library gets all its responses from other nodes.
    let own_write = "driven=client; at 0s c1 put k v; at 1s c1 get k";
    assert_caught::<AnswersNothing>("sessions", &format!("{setup} {own_write}"));
}

#[test]
fn an_invalid_combination_says_what_to_change() {
    for (setup, advice) in [
        ("hinted-handoff=off max-hint-window=5s", "because hinted-handoff is off"),
        ("max-hint-window=100ms", "longer than probe-every=500ms"),
        ("hinted-handoff=off coordinator=asked", "any, first or fastest"),
        ("mode=local-quorum", "needs zones"),
        ("mode=local-quorum zones=\"east: n1-n3, west: n4 n5\"", "needs 2 replicas in each zone"),
        ("client-zones=\"east: c1\"", "does not name east"),
    ] {
        let error = format!("dynamo 1\nsetup {setup}").parse::<Script>().unwrap_err().to_string();
        assert!(error.contains(advice) && error.contains("ine 2"), "{error}");
    }
    for (text, reason) in [
        ("; at 0s set mode=local-quorum", "a local quorum needs zones"),
        ("; at 0s c1 get k mode=local-quorum", "a local quorum needs zones"),
        ("hinted-handoff=off; at 0s set coordinator=asked", "needs hinted-handoff=on"),
        ("; at 0s replace n3 with n6", "only a dead node can be replaced"),
        ("; at 0s crash n3; at 1s replace n3 with n4", "n4 is already a member"),
    ] {
        assert!(rejections(&play(text)).concat().contains(reason), "{text}");
    }
}
