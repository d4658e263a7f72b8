//! Random runs with hundreds of keys. Merkle trees get inner nodes, scans and transfers take
//! several batches, background work runs out of slices, and a node forgets old outcomes.

use super::outline::Outline;
use crate::script::Script;

/// The time between two writes.
const PAUSE: u64 = 4;

pub(super) fn script(seed: u64) -> Script {
    let mut run = Outline::new(seed, "bulk");
    run.setup(&["nodes=4 partitions=8 exchange-every=1s gossip-every=300ms"]);
    run.setup(&["tombstone-life=3s probe-every=200ms"]);
    run.setup(&["", "", "engine=log", "engine=buffered"]);
    run.setup(&["", "", "", "versions=lww", "versions=clocks"]);
    let keys = run.draw.between(200, 300);
    for key in 1..=keys {
        run.at(key * PAUSE, format!("c1 put k{key} v via n1"));
    }
    let (loaded, node) = (keys * PAUSE + 100, run.draw.between(2, 4));
    match run.draw.below(6) {
        0 => {
            run.at(0, format!("crash n{node}"));
            run.at(loaded, format!("restart n{node}"));
        }
        1 | 2 => {
            run.setup(&["hinted-handoff=off"]);
            let start = run.draw.below(loaded / 2);
            run.at(start, format!("crash n{node}"));
            run.at(loaded, format!("restart n{node}"));
        }
        3 => delete_half(&mut run, keys, loaded),
        _ => transfer(&mut run, node, loaded),
    }
    if run.draw.percent(50) {
        retry_late(&mut run, loaded);
    }
    for setting in ["flush-every=500ms", "ring-poll-every=5s", "coordinator=first"] {
        let time = loaded + run.draw.below(200);
        run.at(time, format!("set {setting}"));
    }
    // Only this request uses a library. Its context belongs to another key.
    run.setup(&["", "driven=client"]);
    run.at(loaded - 50, "c2 put k3 v context of c1.2");
    run.until(loaded + 20_000)
}

/// Collecting the tombstones turns inner nodes of the trees back into leaves.
fn delete_half(run: &mut Outline, keys: u64, start: u64) {
    for key in 1..=keys / 2 {
        run.at(start + key * PAUSE, format!("c1 delete k{key} via n1"));
    }
    run.at(start + 1_000, "set tombstone-life=4s");
}

fn transfer(run: &mut Outline, node: u64, start: u64) {
    let change = if run.draw.percent(50) { "join n5".into() } else { format!("leave n{node}") };
    run.at(start, change);
    run.at(start + 10, format!("gossip n1 with n{node}"));
    if run.draw.percent(50) {
        run.at(0, "set background-slices=1");
        run.at(start + 4_000, "set background-slices=128");
    } else {
        // Acknowledgements arrive after the sender has begun again.
        run.when("ranges-confirmed", "set transfer-retry=50ms");
        run.when("ranges-confirmed", "set latency=constant-70ms");
        run.when("ranges-confirmed after 500ms", "set transfer-retry=500ms");
        run.when("ranges-confirmed after 500ms", "set latency=constant-2ms");
    }
}

/// The client's second retry may return to n1, which has forgotten the outcome by then.
fn retry_late(run: &mut Outline, delay: u64) {
    run.setup(&["retries=2"]);
    for request in 1..=4 {
        run.at(0, format!("delay put-again c1.{request} c1 n1 by {delay}ms"));
        for node in 1..=4 {
            run.at(0, format!("lose put-reply c1.{request} n{node} c1"));
        }
    }
}
