//! Failure detectors: how soon they suspect, and that no promise rests on them (4.8.3).

use dynamo_core::{Fact, NodeId};
use dynamo_sim::{Run, Status, TraceEvent};
use strum::VariantArray;

use crate::execution::{USUAL, play, rows, status};

#[test]
fn p43_a_detector_that_flaps_makes_hints_and_never_another_ring() {
    let lines: String = (1..40)
        .map(|act| {
            format!("at {}ms c1.{act} put basket \"{act}\" via n{}\n", act * 100, act % 5 + 1)
        })
        .collect();
    let run = play("nodes=5 n=3 r=1 w=1 seed=7 detector=erratic", &lines);
    assert!(rows(&run, "stores basket as a hint").len() > 3);
    // Whom nodes hand on to and ask are members of the one ring that a library is told at the end.
    let asked = play(
        "nodes=5 n=3 r=1 w=1 seed=7 detector=erratic driven=client",
        &format!("{lines}at 15s c2.1 get basket\n"),
    );
    assert_eq!(rows(&asked, "-> c2 ring-reply"), ["n3 -> c2 ring-reply epoch 0, 5 members"]);
    for run in [run, asked] {
        for check in SAFETY {
            assert_ne!(status(&run, check), Status::Violated, "{check}");
        }
    }
}

/// What must hold whatever is believed of nodes; the others speak of what happens in the end.
const SAFETY: [&str; 7] =
    ["durability", "domination", "concurrency", "provenance", "quorum", "sessions", "determinism"];

#[test]
#[ignore = "slow"]
fn inv_f3_no_promise_rests_on_a_detector() {
    let mut stored = 0;
    for seed in dynamo_seeds::seeds(150) {
        for detector in ["contrary", "erratic"] {
            let mut script = dynamo_sim::swarm::script(seed);
            let all = dynamo_core::config::Detector::VARIANTS;
            let chosen =
                all.iter().copied().find(|it| it.to_string() == detector).expect("a detector");
            script.setup.config.detector = chosen;
            let verdict = dynamo_lab::judge(&script);
            for finding in verdict.findings {
                let is_safety = SAFETY.contains(&finding.check);
                let broken = is_safety && finding.status == Status::Violated;
                assert!(!broken, "seed {seed}, {detector}: {finding}\n{script}");
            }
            let run = Run::new(script);
            stored += rows(&run, "put-reply").iter().filter(|row| row.contains(" ok")).count();
        }
    }
    assert!(stored > 150, "{stored} writes succeeded");
}

#[test]
fn phi_convicts_a_dead_node_and_a_probe_acquits_it_without_any_client() {
    let run = play(
        &format!("{USUAL} detector=phi probe-every=100ms"),
        "at 2s crash n3\nat 8s restart n3\n",
    );
    // INV-F2: each of the four others finds out by itself, both times.
    assert_eq!(rows(&run, "suspects n3:").len(), 4);
    assert_eq!(rows(&run, "no longer suspects n3").len(), 4);
    assert_eq!(rows(&run, "phi of n3 is 8").len(), 4);
    assert!(rows(&run, ": timeout on").iter().all(|row| row.contains("suspects n3:")));
}

/// How long after its last sign of life each of the others believes that n3 is down, in periods.
fn convicted_after(period: u64, lines: &str) -> Vec<f64> {
    let until = 5 + period / 20;
    let text = format!(
        "dynamo 1\nsetup {USUAL} detector=phi probe-every={period}ms\n{lines}\
         at 5s crash n3\nuntil {until}s\n"
    );
    let run = Run::new(text.parse().expect("a run"));
    let mut heard = std::collections::BTreeMap::new();
    let mut after = Vec::new();
    for (_, record) in run.trace().iter() {
        let now = record.moment.time;
        match &record.event {
            TraceEvent::MessageArrived { sent } => {
                let name = run.trace().message(*sent).expect("it was sent").0;
                if name.from == NodeId(3).into() {
                    heard.insert(name.to, now);
                }
            }
            TraceEvent::Noted { node, fact: Fact::Suspected { node: NodeId(3), .. } } => {
                let silence = now.since(heard[&(*node).into()]).as_micros();
                after.push(silence as f64 / (period * 1_000) as f64);
            }
            _ => {}
        }
    }
    after
}

#[test]
fn phi_convicts_a_dead_node_after_as_many_periods_as_the_setting_says() {
    // A peer that clients keep busy is given as much time as one that only answers heartbeats.
    for lines in ["", "at 0s workload clients=3 rate=100 keys=5 length=5s\n"] {
        for period in [100, 500, 1_000] {
            let after = convicted_after(period, lines);
            assert_eq!(after.len(), 4, "{period}ms");
            assert!(after.iter().all(|it| (18.0..20.0).contains(it)), "{period}ms: {after:?}");
        }
    }
}

#[test]
fn phi_notices_a_second_crash_after_a_long_outage_as_quickly_as_the_first() {
    // If the outage counted as an interval between heartbeats, it would multiply their mean.
    let text = format!(
        "dynamo 1\nsetup {USUAL} detector=phi probe-every=100ms\n\
         at 2s crash n3\nat 30s restart n3\nat 32s crash n3\nuntil 36s\n"
    );
    let run = Run::new(text.parse().expect("a run"));
    let suspicions = run.trace().iter().filter(|(_, record)| {
        matches!(
            record.event,
            TraceEvent::Noted { fact: Fact::Suspected { node: NodeId(3), .. }, .. }
        )
    });
    let times: Vec<u64> = suspicions.map(|(_, it)| it.moment.time.as_micros() / 1_000).collect();
    for crash in [2_000, 32_000] {
        // Phi reaches 8 after 19 heartbeats, counted from the last response.
        let in_time = times.iter().filter(|time| (crash + 1_700..crash + 2_100).contains(*time));
        assert_eq!(in_time.count(), 4, "the crash at {crash}ms: {times:?}");
    }
}
