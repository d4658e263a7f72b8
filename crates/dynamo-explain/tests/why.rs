//! Explanations of famous runs, as a person reads them.

use dynamo_analysis::causality::{Question, explain};
use dynamo_analysis::letters::Letters;
use dynamo_core::storage::EngineKind;
use dynamo_core::{Key, NodeId};
use dynamo_explain::causes;
use dynamo_explain::phrases::Names;
use dynamo_explain::source::Source;
use dynamo_sim::time::millis;
use dynamo_sim::trace::{Ended, EventId};
use dynamo_sim::{Moment, Run, Script, Time, TraceEvent};
use expect_test::{Expect, expect};

macro_rules! run {
    ($name:literal) => {
        run(include_str!(concat!("../../../tests/transcripts/", $name, ".txt")))
    };
}

fn run(text: &str) -> Run {
    let script = text.split("----").next().unwrap_or_default();
    Run::new(script.parse::<Script>().expect("the script is well formed"))
}

fn ended(run: &Run, request: &str) -> EventId {
    let is_it = |event: &TraceEvent| matches!(event, TraceEvent::OperationEnded { request: it, .. } if it.to_string() == request);
    run.trace().iter().find(|(_, it)| is_it(&it.event)).expect("it ends").0
}

fn last_loss(run: &Run) -> EventId {
    let is_it = |event: &TraceEvent| matches!(event, TraceEvent::DiskChanged { .. });
    run.trace().iter().rfind(|(_, it)| is_it(&it.event)).expect("a disk is lost").0
}

fn noted(run: &Run, by: u16, fact: &str) -> EventId {
    let is_it = |event: &TraceEvent| matches!(event, TraceEvent::Noted { node, fact: it } if node.0 == by && it.name() == fact);
    run.trace().iter().find(|(_, it)| is_it(&it.event)).expect("it is noted").0
}

fn says(run: &Run, key: &str, question: &Question, expected: Expect) {
    let key = Key::new(key).expect("the key is short");
    let mut cursor = run.cursor();
    cursor.seek(run, Moment::end_of(run.known_until()));
    let letters = Letters::of(cursor.view(), Some(&key));
    let (trace, engine) = (run.trace(), EngineKind::Memory);
    let source = Source { trace, lives: &[], engine, letters: &letters, pick: None, because: &[] };
    let chain = explain(trace, question);
    let text: String = causes::told(&source, &chain, Names::default())
        .iter()
        .map(|told| {
            let time = trace.get(told.id).expect("it exists").moment.time;
            format!("{} {}\n", millis(time), told.text)
        })
        .collect();
    // Causes come before what they cause.
    assert!(chain.windows(2).all(|two| two[0].id < two[1].id));
    expected.assert_eq(&text);
}

#[test]
fn a_tombstone_is_named_in_every_event() {
    let run = Run::new("setup textbook\nput k a\ndelete k\nc2 put k b\nget k".parse().unwrap());
    says(
        &run,
        "k",
        &Question::Event(ended(&run, "c1.3")),
        expect![[r#"
            3000.000 c1 writes tombstone B to k.
            6000.000 c2 writes C “b” without having read tombstone B, so they are concurrent.
            9000.000 c1 reads k.
            9004.574 n1 coordinates c1's request for k: 2 of n3, n4 and n5 must respond.
            9007.626 n4 responds with tombstone B and version C of k.
            9008.810 n5 responds with tombstone B and version C of k.
            9012.128 n1 finds 2 concurrent versions (siblings) and returns them to c1.
            9015.130 c1's get returns tombstone B and version C.
        "#]],
    );
}

#[test]
fn a_write_that_succeeds_rests_on_the_disks_that_have_it() {
    let run = run!("a-write-survives-a-dead-primary");
    says(
        &run,
        "basket",
        &Question::Event(ended(&run, "c1.1")),
        expect![[r#"
            100.000 c1 writes A “milk” to basket.
            103.614 n1 coordinates c1's request for basket: 2 of n1, n2 and n3 must respond.
            104.614 n1 stores version A of basket on disk: “milk”.
            109.231 n2 stores version A of basket on disk.
            113.261 Quorum reached: n1 has 2 responses for c1's request.
            117.060 c1: Put succeeded: 2 replicas acknowledged it (W = 2).
        "#]],
    );
}

#[test]
fn a_stale_read_goes_back_to_the_cut_and_to_those_who_keep_the_write() {
    let run = run!("a-sloppy-read-misses-a-write-on-fallbacks-and-finds-it-after-handoff");
    says(
        &run,
        "cart",
        &Question::Event(ended(&run, "c2.1")),
        expect![[r#"
            0.000 A network partition separates n1, n2, n3 and c2 from n4, n5 and c1.
            100.000 c1 reads cart.
            105.803 The read from n4 never reaches n1. A network partition blocked it.
            109.423 The read from n4 never reaches n2. A network partition blocked it.
            128.942 n4 suspects that n1 is down: no response to c1's request.
            128.942 n4 suspects that n2 is down: no response to c1's request.
            504.921 Sloppy quorum: n4 stores version A of cart as a hint for n1.
            511.446 Sloppy quorum: n5 stores version A of cart as a hint for n2.
            517.659 Put c1.2 (version A) was acknowledged before get c2.1 began, but the get did not return it.
            1000.000 c2 reads cart.
            1004.307 n1 reads cart locally and finds nothing.
            1009.427 n2 responds that it has no version of cart.
            1016.108 Quorum reached: n1 has 2 responses for c2's request.
            1022.901 c2: Not found on the replicas that responded.
        "#]],
    );
}

#[test]
fn siblings_go_back_to_two_clients_who_had_not_seen_each_other() {
    let run = run!("two-writers-leave-siblings-that-a-client-merges-by-hand");
    says(
        &run,
        "basket",
        &Question::Event(ended(&run, "c1.2")),
        expect![[r#"
            100.000 c1 writes A “milk” to basket.
            110.000 c2 writes B “eggs” without having read version A, so they are concurrent.
            500.000 c1 reads basket.
            503.072 n4 coordinates c1's request for basket: 2 of n1, n2 and n3 must respond.
            505.610 n2 responds with versions A and B of basket.
            506.411 n1 responds with versions A and B of basket.
            510.704 n4 finds 2 concurrent versions (siblings) and returns them to c1.
            522.727 c1's get returns versions A and B.
        "#]],
    );
}

#[test]
fn a_refused_put_goes_back_to_two_crashes() {
    let run = run!("strict-mode-refuses-the-write-that-sloppy-mode-accepts");
    says(
        &run,
        "basket",
        &Question::Event(ended(&run, "c2.1")),
        expect![[r#"
            0.000 n2 crashes.
            0.000 n3 crashes.
            100.000 c1 writes A “milk” to basket.
            103.614 n1 coordinates c1's request for basket: 2 of n1, n2 and n3 must respond.
            108.231 The write with version A from n1 never reaches n2. The receiver is down.
            110.508 The write with version A from n1 never reaches n3. The receiver is down.
            129.614 n1 suspects that n2 is down: no response to c1's request.
            129.614 n1 suspects that n3 is down: no response to c1's request.
            200.000 c2 writes “eggs” to basket.
            205.722 n1 rejects c2's request: only 1 of 2 required nodes appeared reachable.
            209.844 c2: Failed: only 1 of 2 required nodes appeared reachable.
        "#]],
    );
}

#[test]
fn a_replica_lacks_what_its_hint_has_taken_along() {
    let run = run!("a-hint-that-dies-with-its-keepers-disk-is-mended-by-an-exchange");
    let key = Key::new("basket").expect("the key is short");
    let at = Moment::at(Time(2_100_000));
    says(
        &run,
        "basket",
        &Question::Replica { node: NodeId(3), key, at },
        expect![[r#"
            0.000 n3 crashes.
            100.000 c1 writes A “milk” to basket.
            103.614 n1 coordinates c1's request for basket: 2 of n1, n2 and n3 must respond.
            110.508 The write with version A from n1 never reaches n3. The receiver is down.
            129.614 n1 suspects that n3 is down: no response to c1's request.
            129.614 n3 does not respond, so n4 is its fallback.
            135.771 Sloppy quorum: n4 stores basket as a hint for n3.
            1000.000 n4’s disk is wiped, and it loses its hint for n3.
        "#]],
    );
}

#[test]
fn a_replica_that_was_mended_says_by_whom() {
    let run = run!("a-hint-that-dies-with-its-keepers-disk-is-mended-by-an-exchange");
    let key = Key::new("basket").expect("the key is short");
    let at = Moment::at(Time(5_000_000));
    says(
        &run,
        "basket",
        &Question::Replica { node: NodeId(3), key, at },
        expect![[r#"
            2196.124 n3 finds that its Merkle tree differs from n2's.
            2200.300 n2 sends version A of basket to n3 (anti-entropy).
            2207.188 n3 stores version A of basket on disk.
        "#]],
    );
}

#[test]
fn a_hint_that_came_home_goes_back_to_the_silence_that_made_it() {
    let run = run!("a-write-survives-a-dead-primary");
    says(
        &run,
        "basket",
        &Question::Event(noted(&run, 4, "hint-forgotten")),
        expect![[r#"
            0.000 n3 crashes.
            100.000 c1 writes A “milk” to basket.
            103.614 n1 coordinates c1's request for basket: 2 of n1, n2 and n3 must respond.
            110.508 The write with version A from n1 never reaches n3. The receiver is down.
            129.614 n1 suspects that n3 is down: no response to c1's request.
            129.614 n3 does not respond, so n4 is its fallback.
            135.771 Sloppy quorum: n4 stores basket as a hint for n3.
            1000.000 n3 starts.
            1172.861 n4 sends its hinted replica of basket to n3 (hinted handoff).
            1175.620 n3 stores version A of basket on disk.
            1177.594 Hint delivered: n3 acknowledges basket to n4.
            1178.594 Handoff complete: n3 has basket, and n4 deletes its hint.
        "#]],
    );
}

#[test]
fn an_unknown_end_goes_back_to_the_coordinator_that_died() {
    let run = run!("a-coordinator-that-dies-before-telling-anyone-leaves-the-write-unknown");
    says(
        &run,
        "basket",
        &Question::Event(ended(&run, "c1.1")),
        expect![[r#"
            100.000 c1 writes A “milk” to basket.
            103.614 n1 coordinates c1's request for basket: 2 of n1, n2 and n3 must respond.
            104.614 n1 stores version A of basket on disk: “milk”.
            104.614 n1 crashes.
            350.000 c1: Timed out: no response. The write may or may not be stored.
        "#]],
    );
}

#[test]
fn every_event_of_every_famous_run_can_be_asked() {
    for run in [
        run!("a-write-survives-a-dead-primary"),
        run!("two-writers-leave-siblings-that-a-client-merges-by-hand"),
        run!("a-sloppy-read-misses-a-write-on-fallbacks-and-finds-it-after-handoff"),
        run!("a-network-that-loses-and-doubles-messages-keeps-every-acknowledged-write"),
        run!("figure-2-a-node-joins-and-three-nodes-give-it-their-ranges"),
    ] {
        for (id, record) in run.trace().iter() {
            let chain = explain(run.trace(), &Question::Event(id));
            assert!(chain.len() <= dynamo_analysis::causality::MAX_STEPS);
            assert_eq!(chain.last().map(|link| link.id), Some(id), "the outcome comes last");
            if let TraceEvent::OperationEnded {
                ended: Ended::Stored | Ended::Found { .. }, ..
            } = &record.event
            {
                assert!(chain.len() >= 4, "{chain:?}");
            }
        }
    }
}

#[test]
fn a_write_that_nobody_holds_is_explained_by_who_was_told_and_all_that_lost_it() {
    let run =
        run("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=10\nat 14ms c4.1 put cart \"v0\" via n3\n\
         at 200ms wipe n4\nat 300ms wipe n1\nat 600ms wipe n5\nuntil 2s\n");
    says(
        &run,
        "cart",
        &Question::Event(last_loss(&run)),
        expect![[r#"
            14.000 c4 writes A “v0” to cart.
            17.794 n3 is not a replica of the key and forwards c4's request to n4.
            19.906 n4 coordinates c4's request for cart: 2 of n4, n5 and n1 must respond.
            25.564 n5 stores version A of cart on disk.
            31.200 c4: Put succeeded: 2 replicas acknowledged it (W = 2).
            200.000 n4's disk is wiped (1 entry lost). The node keeps its ID.
            300.000 n1's disk is wiped (1 entry lost). The node keeps its ID.
            600.000 n5's disk is wiped (1 entry lost). The node keeps its ID.
        "#]],
    );
}

#[test]
fn a_hint_that_dies_is_explained_by_why_it_was_kept() {
    let run = run!("a-hint-that-dies-with-its-keepers-disk-is-mended-by-an-exchange");
    says(
        &run,
        "basket",
        &Question::Event(last_loss(&run)),
        expect![[r#"
            0.000 n3 crashes.
            100.000 c1 writes A “milk” to basket.
            103.614 n1 coordinates c1's request for basket: 2 of n1, n2 and n3 must respond.
            110.508 The write with version A from n1 never reaches n3. The receiver is down.
            117.060 c1: Put succeeded: 2 replicas acknowledged it (W = 2).
            129.614 n1 suspects that n3 is down: no response to c1's request.
            129.614 n3 does not respond, so n4 is its fallback.
            135.771 Sloppy quorum: n4 stores version A of basket as a hint for n3.
            1000.000 n4’s disk is wiped, and it loses its hint for n3.
        "#]],
    );
}
