//! A duplicate request has no effect, or is named as the cause.

use dynamo_core::Fact;
use dynamo_sim::explain::{Question, explain};
use dynamo_sim::{Status, TraceEvent};

use super::{finding, play, results};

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
