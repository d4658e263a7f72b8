//! Client-driven coordination succeeds where server-driven coordination does.

use super::{play, results};

fn assert_both(text: &str, expected: &[&str]) {
    for driven in ["server", "client"] {
        for seed in dynamo_seeds::seeds(5) {
            let run = play(&format!("driven={driven} seed={seed} {text}"));
            assert_eq!(results(&run), expected, "{}", run.script());
        }
    }
}

#[test]
fn a_late_ring_reply_is_used() {
    for millis in [12, 13, 20, 24] {
        let text = format!("latency=constant-{millis}ms; at 0s c1 put k v; at 5s c1 get k");
        assert_both(&text, &["ok", "v"]);
    }
}

#[test]
fn a_stale_ring_never_hides_an_acknowledged_write() {
    let stale = |latencies: &str, millis: u32| {
        format!(
            "nodes=12 {latencies}; at 0s c1 put k19 v; at 100ms strategy 1 tokens=16; \
             at 8.9s set latency=constant-{millis}ms; at 9s c1 get k19; until 10s"
        )
    };
    assert_both(&stale("", 3), &["ok", "v"]);
    assert_both(&stale("", 13), &["ok", "v"]);
    let too_late = stale("driven=client latencies=\"ring-reply: constant-80ms\"", 3);
    assert_eq!(results(&play(&too_late)), ["ok", "failed"]);
}

#[test]
fn old_and_new_libraries_connect_after_all_founders_are_replaced() {
    let text = "nodes=2 n=1 ring-poll-every=60s; at 0s c1 put k v; at 1s join n3; at 5s leave n1; \
                at 5s leave n2; at 20s crash n1; at 20s crash n2; at 30s c2 get k; \
                at 31s c1 get other; at 32s c1 get k; until 33s";
    for seed in dynamo_seeds::seeds(5) {
        let found = results(&play(&format!("driven=client seed={seed} {text}")));
        assert_eq!([&found[1], &found[3]], ["v", "v"]);
    }
}

#[test]
fn a_put_fails_over_from_a_dead_node() {
    assert_both(
        "coordinator=first; at 0s c1 get basket; at 1s crash n1; at 2s c1 put basket v",
        &["", "ok"],
    );
}

#[test]
fn a_restarted_node_is_used_again_before_the_next_poll() {
    let text = "nodes=3; at 0s c1 put k v; at 1s crash n1; at 2s c1 get k r=3; at 3s restart n1; \
                at 4s c1 get k r=3";
    assert_both(text, &["ok", "failed", "v"]);
}

#[test]
fn a_former_owner_does_not_answer_a_stale_library_before_the_key_has_moved_back() {
    // k1 belongs to n1, moves to n3 when n2 leaves, and returns when n2 joins.
    for at in (9_640..11_000).step_by(40) {
        let text = format!(
            "nodes=3 n=1 driven=client seed=1; at 4s c2 get k1; at 4.4s leave n2; \
             at 9s c1 put k1 v; at 9.6s join n2; at {at}ms c2 get k1; until 13s"
        );
        assert_ne!(results(&play(&text))[2], "", "{text}");
    }
}

#[test]
fn a_library_gives_up_a_ring_that_no_node_has_any_more() {
    // Only n2 and the library knew that n1 was removed. k3 belongs to n1 again.
    let text = "nodes=2 n=1 driven=client seed=1; at 0s c1 put k3 v; at 1s crash n1; \
                at 1s remove n1; at 2s c1 get k3; at 3s wipe n2; at 3s restart n1; \
                at 4s restart n2; at 6s c1 get k3; \
                at 25s c1 get k3; until 26s";
    assert_eq!(results(&play(text))[2..], ["failed", "v"]);
}
