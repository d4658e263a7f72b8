//! A duplicate request has no effect, or is named as the cause.

use dynamo_analysis::causality::{Question, explain};
use dynamo_check::Checks;
use dynamo_core::{Fact, Node};
use dynamo_sim::{Status, TraceEvent};

use super::{finding, play, results, script};

#[test]
fn a_late_duplicate_does_not_undo_a_delete() {
    for other in ["get other", "put family x"] {
        let others: String =
            (0..150).map(|it| format!("at {}ms c1 {other} via n1;", 1_000 + it * 30)).collect();
        let run = play(&format!(
            "nodes=3; at 0s copy put c1.1 c1 n1 after 6s; at 0s c1 put basket milk via n1; \
             at 400ms c1 delete basket via n1; {others} at 7s c2 get basket via n1"
        ));
        assert_eq!(results(&run).last().unwrap(), "");
    }
}

#[test]
fn a_put_that_was_coordinated_twice_is_counted_and_explained() {
    let lines = "at 0s c1.1 put k old via n1; at 5s c1.2 put k new via n5; at 20s c2.1 get k r=3";
    assert_eq!(finding(&play(&format!("seed=3; {lines}")), "concurrency").status, Status::Holds);
    let run = play(&format!("seed=3; at 0s lose taken c1.1 n3 n1; {lines}"));
    let found = finding(&run, "concurrency");
    assert!(found.to_string().contains("c1.1 of key k, the put was coordinated twice"), "{found}");
    let steps = explain(run.trace(), &Question::Event(found.guilty[0]));
    let causes = steps.iter().filter_map(|step| match &run.trace().get(step.id)?.event {
        TraceEvent::Noted { node, fact: Fact::Coordinates { request, .. } }
            if Some(*request) == found.request =>
        {
            Some(node.to_string())
        }
        TraceEvent::MessageLost { sent, .. } => {
            Some(run.trace().message(*sent)?.0.kind.to_string())
        }
        _ => None,
    });
    assert_eq!(causes.collect::<Vec<_>>(), ["n3", "taken", "n1"]);
}

/// n4 forwards a put to the wiped n1, which cannot fetch the ring before n5 is back.
const WIPED: &str = "nodes=5 positions=even key-positions=\"cart: 10\" anti-entropy=off; \
    at 0s crash n5; at 1s join n6; at 2s wipe n1; at 3s restart n1; at 4s c1 put cart milk via n4; \
    at 6s c1 get cart via n2; at 8s c1 delete cart via n2; at 20s restart n5; at 30s c1 get cart r=3";

#[test]
fn a_timeout_does_not_excuse_a_put_that_a_node_kept_past_the_deadline() {
    // With this deadline n1 keeps the put for 16 s. The checks expect the default one.
    let run = play(&format!("deadline=20s {WIPED}"));
    assert_eq!(finding(&run, "resurrection").status.name(), "counted");
    let mut checks = Checks::all::<Node>(&script(WIPED));
    run.trace().iter().for_each(|(id, record)| checks.see(id, record));
    let findings = checks.findings(run.known_until());
    for check in ["resurrection", "provenance"] {
        let found = findings.iter().find(|it| it.check == check).expect("a check");
        assert_eq!(found.status, Status::Violated, "{found}");
    }
}

#[test]
fn a_put_that_a_fault_kept_waiting_is_still_exempt() {
    for (fault, end) in [("pause n1", "resume n1"), ("hold n4 to n1", "heal")] {
        let run = play(&format!(
            "nodes=5 positions=even key-positions=\"cart: 10\"; at 0s {fault}; \
             at 1s c1 put cart milk via n4; at 2s c1 delete cart via n2; at 5s {end}; until 6s"
        ));
        assert_eq!(finding(&run, "resurrection").status.name(), "counted", "{fault}");
    }
}

#[test]
fn a_wiped_node_does_not_coordinate_a_put_that_has_waited_past_the_deadline() {
    let run = play(WIPED);
    for found in dynamo_check::findings(&run) {
        assert_ne!(found.status, Status::Violated, "{found}");
    }
    assert_eq!(results(&run), ["ok", "milk", "ok", ""]);
}
