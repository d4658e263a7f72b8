//! Random runs in which requests enter through joining, fenced and departed nodes while the
//! membership changes. Little else goes wrong, so nearly all of them must succeed.

use std::ops::Range;

use super::outline::Outline;
use crate::script::Script;

const KEYS: u64 = 6;
/// By this time, two rounds of votes have fenced a silent node.
const FENCED: u64 = 4_000;

pub(super) fn script(seed: u64) -> Script {
    let mut run = Outline::new(seed, "entrances");
    run.setup(&["nodes=6 gossip-every=300ms tombstone-life=700ms"]);
    run.setup(&["latency=constant-2ms", "latency=uniform-1ms-8ms"]);
    run.setup(&["", "", "coordinator=first", "engine=buffered"]);
    let kind = run.draw.below(10);
    if kind > 0 {
        run.setup(&["", "mode=strict", "mode=strict r=1 w=3", "mode=strict r=3 w=3"]);
    }
    for key in 1..=KEYS {
        run.at(0, format!("c1 put k{key} v"));
    }
    let node = run.draw.between(3, 6);
    match kind {
        0 => leave_a_zone(&mut run, node),
        1 | 2 => change_twice(&mut run, node),
        3 | 4 => fence(&mut run, node),
        5 => isolate_a_coordinator(&mut run, node),
        6 | 7 => outdate_a_coordinator(&mut run, node),
        _ => remove_a_sender(&mut run, node),
    }
    run.until(12_000)
}

/// Half of the requests enter through this node.
fn traffic(run: &mut Outline, during: Range<u64>, node: u64) {
    for time in during.step_by(30) {
        let (key, client) = (run.draw.between(1, KEYS), run.draw.between(2, 3));
        let via = if run.draw.percent(50) { format!(" via n{node}") } else { String::new() };
        match run.draw.percent(50) {
            true => run.at(time, format!("c{client} get k{key}{via}")),
            false => run.at(time, format!("c{client} put k{key} v{time}{via}")),
        }
    }
}

fn isolate(run: &mut Outline, node: u64, during: Range<u64>) {
    let others = (1..=6).filter(|it| *it != node);
    let others = others.fold(String::new(), |all, it| format!("{all} n{it}"));
    run.at(during.start, format!("cut n{node} from{others}"));
    run.at(during.end, "heal");
}

fn leave_a_zone(run: &mut Outline, node: u64) {
    run.setup(&["n=4 r=2 w=2 mode=local-quorum zones=\"east: n1-n3, west: n4-n6\""]);
    run.setup(&["zone-delay=5ms", "zone-delay=100ms"]);
    run.at(100, format!("leave n{node}"));
    traffic(run, 100..700, node);
    traffic(run, 4_000..4_400, node);
}

/// Nodes that know of one change treat the next differently.
fn change_twice(run: &mut Outline, node: u64) {
    let mut changes = [("join", 7), ("leave", node)];
    changes.rotate_left(run.draw.below(2) as usize);
    let second = run.draw.pick(&[120, 1_000]);
    for (time, (verb, node)) in [100, second].into_iter().zip(changes) {
        run.at(time, format!("{verb} n{node}"));
        traffic(run, time..time + 900, node);
    }
}

/// A new or departed node misses the votes on a tombstone, and then joins.
fn fence(run: &mut Outline, departed: u64) {
    let node = run.draw.pick(&[7, departed]);
    if node == departed {
        run.at(100, format!("leave n{node}"));
        let time = FENCED + run.draw.below(600);
        run.at(time, format!("join n{node}"));
    } else {
        run.at(1_200, "join n7 via n7");
    }
    isolate(run, node, 1_200..FENCED);
    run.at(1_200, "c1 delete k1 via n1");
    traffic(run, FENCED..FENCED + 1_500, node);
}

/// The partition stalls a join, and the joining node still forwards to the isolated member.
fn isolate_a_coordinator(run: &mut Outline, node: u64) {
    isolate(run, node, 100..2_000);
    run.at(100, "join n7");
    traffic(run, 200..1_000, 7);
}

/// A removed node goes on coordinating with its old ring, whose primaries decline.
fn outdate_a_coordinator(run: &mut Outline, node: u64) {
    isolate(run, node, 100..3_000);
    run.at(100, format!("remove n{node}"));
    run.at(100, "join n7 weight=4");
    run.at(100, format!("cut n{node} from n7"));
    for key in 1..=2 * KEYS {
        run.at(3_000, format!("c4 put k{key} late via n{node} w=3"));
    }
    traffic(run, 3_000..3_600, node);
}

/// The other old primaries have finished their transfers when they must take over that of this one.
fn remove_a_sender(run: &mut Outline, node: u64) {
    for key in KEYS + 1..=4 * KEYS {
        run.at(key * 2, format!("c1 put k{key} v"));
    }
    run.at(100, "join n7");
    run.at(100, format!("cut n{node} from n7"));
    run.at(1_500, format!("crash n{node}"));
    run.at(1_500, format!("remove n{node}"));
    run.at(1_500, "heal");
    traffic(run, 1_500..2_100, 7);
}
