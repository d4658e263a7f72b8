//! Writes succeed with one bad node of any kind.

use super::{play, results};

#[test]
fn one_bad_node_fails_none_of_a_thousand_puts() {
    let put =
        |it: usize| format!("at {}ms c1 put k{it} v via n{};", 10 + it * 20, [1, 2, 4, 5][it % 4]);
    let puts: String = (0..1_000).map(put).collect();
    for fault in [
        "fill n3",
        "pause n3",
        "slow n3 5",
        "slow n3 10",
        "slow n3 100",
        "cut n3 to n1 n2 n4 n5",
        "cut n3 to n1 n2 n4 n5 c1",
        "cut n1 n2 n4 n5 to n3",
    ] {
        let found = results(&play(&format!("nodes=5; at 0s {fault}; {puts} until 21s")));
        assert_eq!(found.iter().filter(|it| *it == "ok").count(), 1_000, "{fault}");
    }
}

#[test]
fn a_full_node_never_stays_the_coordinator() {
    for choice in ["any", "first", "fastest", "asked"] {
        for via in ["", "via n1", "via n2", "via n5"] {
            let text = format!(
                "driven=client coordinator={choice}; at 0s fill n1; at 1s c1 put basket v {via}"
            );
            assert_eq!(results(&play(&text)), ["ok"], "{text}");
        }
    }
}

#[test]
fn a_put_ends_promptly_when_every_disk_is_full() {
    assert_eq!(results(&play("nodes=1 n=1; at 0s fill n1; at 1s c1 put k v")), ["failed"]);
    let full = "nodes=3; at 0s fill n1; at 0s fill n2; at 0s fill n3; at 1s c1 put k v; until 1.1s";
    assert_eq!(results(&play(full)), ["unknown"]);
}

#[test]
fn a_slow_network_does_not_make_every_node_coordinate() {
    for millis in [13, 24, 30, 40] {
        let run = play(&format!(
            "nodes=40 positions=even latency=constant-{millis}ms; at 0s c1 put basket v via n30"
        ));
        let coordinators = crate::execution::rows(&run, "coordinates c1.1");
        assert!((1..=2).contains(&coordinators.len()), "{coordinators:?}");
    }
}

#[test]
fn the_load_balancer_picks_a_node_that_runs_and_that_the_client_reaches() {
    let puts: String = (1..=12).map(|second| format!("at {second}s c1 put cart v;")).collect();
    for faults in [
        // The only running nodes are cut off from most of the cluster.
        "at 0s partition n1 n2 from n3 n4 n5; at 0s crash n3; at 0s crash n4; at 0s crash n5",
        "at 0s hold c1 from n3 n4 n5",
        "at 0s hold n1 n2 n4 from n3 n5",
    ] {
        let run =
            play(&format!("nodes=5 positions=even key-positions=\"cart: 10\"; {faults}; {puts}"));
        assert_eq!(results(&run), ["ok"; 12], "{faults}");
    }
}

#[test]
fn a_retry_returns_to_the_only_running_node() {
    let run = play(
        "nodes=3 r=1 w=1 retries=1; at 0s crash n2; at 0s crash n3; at 0s lose put c1.1 c1 n1; \
         at 1s c1 put cart v",
    );
    assert_eq!(results(&run), ["ok"]);
}
