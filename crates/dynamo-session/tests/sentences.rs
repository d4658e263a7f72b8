//! Captions and "Why?" name the right versions, and report only what has happened.

use dynamo_session::session::{Session, Transport};

use super::answers::{assert_says, explanation};
use super::driver::first_clicks::Click;
use super::driver::recording::Recording;
use super::driver::{after, caption, clicked, labels, opened, view};

/// A script on the textbook cluster at its last step. ` / ` separates its lines.
fn played(script: &str) -> Session {
    let session = opened(&format!("setup textbook {}", script.replace(" / ", "\n")));
    session.reduce(Transport::GoTo(labels(&session).len() - 1))
}

fn captions(session: &Session) -> String {
    let run = &session.document.run;
    let cues = run.index().steps.cues().iter();
    let all = cues.filter_map(|cue| run.caption(&run.get().view_at(cue.moment), Some(cue.record)));
    all.map(|caption| caption.text + "\n").collect()
}

#[test]
fn an_attempt_is_no_result() {
    let full = captions(&played(" / fill n3 / put cart milk / get cart via n3"));
    assert_says(&full, "n5 cannot hand off A: n3’s disk is full.");
    assert_says(&full, "Read repair cannot update n3: its disk is full.");
    assert!(!full.contains("delivers") && !full.contains("updates"), "{full}");
    let late = captions(&played(" / pause n2 / put cart jam via n2 / resume n2"));
    assert_says(&late, "n2 stores c1’s write as A after all.");
    let stalled = captions(&played(" / join n6 / crash n3 / join n7"));
    assert_says(&stalled, "The addition of n7 waits for n3, which is down.");
}

#[test]
fn a_version_is_named_with_what_tells_it_apart() {
    let deleted = played(" / put k a / c2 get k / delete k / c2 put k b / c3 get k");
    assert_says(&caption(&deleted), "c3 gets tombstone B and C:");
    assert_says(&explanation(&deleted, "c3.1"), "Version C is concurrent with tombstone B:");
    let hint = ["c1 put basket a", "crash n3", "c1 put basket b"];
    let restarted = |more: &[&str]| caption(&clicked(&[&hint, more, &["restart n3"]].concat()));
    assert_says(&restarted(&[]), "n3 has B, ");
    assert_says(&restarted(&["c1 put user a", "c1 put user b"]), "n3 has B of basket, ");
}

#[test]
fn a_conflict_is_with_a_current_version_and_has_its_true_reason() {
    let split = " / put cart milk / partition n1 n2 from n3 n4 n5 / put cart eggs via n3";
    let blind = played(&format!("{split} / c2 put cart tea via n1 / heal"));
    assert_says(&captions(&blind), "C conflicts with B. Fallback n1 counted toward W.");
    assert_says(&explanation(&blind, "c2.1"), "A is a stale copy that B has replaced");
    let reads = "c2 get cart via n3 / c2 get cart via n1";
    let stale = played(&format!("{split} / {reads} / c2 put cart tea via n1 / heal / get cart"));
    assert_says(&explanation(&stale, "c1.3"), "a stale get had replaced c2’s context");
}

#[test]
fn a_failed_forward_leads_to_the_new_coordinator() {
    let action = |session: &Session, click: Click| click.action(session, &view(session)).unwrap();
    let clicks = [Click::Put(1), Click::Partition, Click::Put(1)].into_iter();
    let before =
        clicks.fold(clicked(&[]), |session, click| after(&session, action(&session, click)));
    assert_eq!(
        Recording::of(&before, action(&before, Click::Put(2))).texts(),
        [
            "c2 writes basket.",
            "n4 is not a replica, so it forwards to n1.",
            "The forward timed out, so n4 coordinates.",
            "The write succeeded, but C conflicts with B."
        ]
    );
}
