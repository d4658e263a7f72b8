//! Checks neither pass what is broken nor fail what is right.

use dynamo_lab::judge;
use dynamo_lab::measure::Measure;
use dynamo_lab::result::CellResult;
use dynamo_sim::{Moment, TraceEvent};

use super::{finding, play};

fn status(text: &str, check: &str) -> &'static str {
    finding(&play(text), check).status.name()
}

#[test]
fn a_write_only_on_removed_nodes_is_lost_until_one_returns() {
    let text = "nodes=5; at 0s cut n1 n2 from n3 n4 n5; at 100ms c1 put basket v via n1; \
                at 1s crash n1; at 1s crash n2; at 2s heal; at 3s remove n1; at 3s remove n2";
    for (more, expected, lost) in [("", "excused", 1), ("at 20s restart n1", "ok", 0)] {
        let run = play(&format!("{text}; {more}; until 60s"));
        assert_eq!(finding(&run, "durability").status.name(), expected);
        assert_eq!(CellResult::of_run(run.script()).of(Measure::Lost).total(), lost);
    }
}

#[test]
fn a_join_that_never_happens_is_not_ok() {
    let no_seeds = "nodes=2 n=1; at 1s join n3; at 5s leave n1; at 5s leave n2; at 20s crash n1; \
                    at 20s crash n2; at 30s join n7 via n7; until 200s";
    assert_eq!(status(no_seeds, "membership"), "not-yet-due");
    for fault in ["at 1.0005s crash n1", "at 1.04s wipe n1"] {
        let lost = format!("nodes=3; at 1s join n4; {fault}; at 2s restart n1");
        assert_eq!(status(&lost, "membership"), "counted");
        assert_eq!(status(&format!("{lost}; at 5s join n4"), "membership"), "ok");
    }
}

#[test]
fn a_crashed_joiner_is_no_violation() {
    let text = "nodes=5; at 1s join n6; at 1.05s crash n6";
    for check in ["ring", "membership"] {
        assert_eq!(status(&format!("{text}; until 60s"), check), "not-yet-due");
        assert_eq!(status(&format!("{text}; at 60s restart n6"), check), "ok");
        assert_eq!(status(&format!("{text}; at 60s remove n6"), check), "ok");
    }
}

#[test]
fn a_repair_in_progress_is_not_yet_due() {
    let text = "nodes=20; at 0s workload clients=5 rate=200 reads=0 keys=1000 skew=0 length=1s; \
                at 5s wipe n3; at 5s restart n3";
    assert_eq!(status(&format!("{text}; until 12s"), "convergence"), "not-yet-due");
    assert_eq!(status(&format!("{text}; until 60s"), "convergence"), "ok");
}

#[test]
fn a_wipe_after_any_message_of_a_request_or_handoff_violates_nothing() {
    for recovery in ["restart n3", "remove n3"] {
        let run = play(&format!(
            "seed=10; at 0s crash n3; at 100ms c1 put basket v via n5; at 1s {recovery}; \
             at 5s c1 get basket; until 60s"
        ));
        for (_, record) in run.trace().iter() {
            if !matches!(&record.event, TraceEvent::MessageSent { message, .. } if message.key().is_some())
            {
                continue;
            }
            for node in 1..=5 {
                let mut script = run.script().clone();
                script.insert(record.moment, format!("wipe n{node}").parse().unwrap());
                let later = Moment::at(record.moment.time + dynamo_core::Duration::millis(1));
                script.insert(later, format!("restart n{node}").parse().unwrap());
                assert_eq!(judge(&script).violation(), None, "{script}");
            }
        }
    }
}

#[test]
fn a_wipe_while_the_last_copy_is_handed_off_is_excused() {
    let text = "nodes=4 n=1 coordinator=asked seed=29856; at 3.272946s c1.4 put k1 v5; \
                at 3.496747s leave n2; at 3.505084s wipe n3; until 4s";
    assert_eq!(status(text, "durability"), "excused");
}
