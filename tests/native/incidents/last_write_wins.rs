//! Last write wins is checked on its own terms.

use dynamo_check::summary::Summary;
use dynamo_sim::Status;
use dynamo_tests::planted::hints::DropsHints;
use dynamo_tests::planted::reads::AnswersNothing;
use dynamo_tests::planted::writes::StoresNothing;

use super::{assert_caught, assert_ok, finding, play, rejections, results};

#[test]
fn an_ordinary_overwrite_is_no_loss() {
    for lines in [
        "at 0s c1 put k a; at 1s c2 put k b; at 2s c1 put k c; at 3s c2 get k",
        "at 0s c1 put k a w=3; at 1s crash n3; at 1s replace n3 with n4; at 5s c2 put k b w=3; \
         at 6s c3 get k",
        // It was overwritten during a partition, but not written during one.
        "at 0s c1 put k a w=3; at 1s cut n1 from n2 n3; at 2s c2 put k b via n2; at 3s heal",
        // Both have the same timestamp.
        "at 0s set latency=constant-3ms; at 1s c1 put k a via n1; at 1s c2 put k b via n2; \
         at 2s c1 get k; at 2s c2 get k",
        "at 0s workload clients=8 rate=200 reads=0.4 deletes=0.1 keys=2 length=2s",
    ] {
        let run = play(&format!("nodes=3 mode=strict versions=lww; {lines}; until 60s"));
        assert_ok(&run, &["durability", "domination", "overlap", "quorum", "resurrection"]);
        let summary = Summary::of(&run);
        assert_eq!((summary.lost_writes, summary.stale_reads), (0, 0), "{lines}");
    }
}

#[test]
fn a_write_lost_to_clock_skew_is_named_and_stays_lost() {
    let run = play(
        "nodes=3 versions=lww; at 0s clock n1 +10s; at 0s c1 put k a via n1; \
         at 1s c2 put k b via n2; at 2s c2 get k; at 20s c3 put k c via n2; at 21s c2 get k",
    );
    assert_eq!(
        finding(&run, "durability").to_string(),
        "counted durability: put c2.1 of key k was acknowledged but is on no disk, because clock \
         skew gave the earlier put c1.1 on n1 a higher timestamp than it got on n2 (see `clock n1 \
         +10s` at 0s); synchronize the clocks, or use versions=dotted."
    );
    let summary = Summary::of(&run);
    assert_eq!((summary.lost_writes, summary.stale_reads), (1, 1));
}

#[test]
fn a_partition_loses_only_the_last_write_of_the_earlier_side() {
    let both_sides = "nodes=5 seed=7 versions=lww; at 0s cut n1 n2 from n3 n4 n5; \
                      at 1s c1 put basket a via n1; at 2s c2 put basket b via n3; \
                      at 3s c1 put basket c via n1; at 4s c2 put basket d via n3";
    let run = play(&format!("{both_sides}; at 5s heal; at 40s c3 put basket e; until 60s"));
    let found = finding(&run, "durability");
    assert_eq!((found.status, Summary::of(&run).lost_writes), (Status::Counted(1), 1));
    let text = found.to_string();
    assert!(text.contains("put c1.2 of key basket") && text.contains("kept put c2.2"), "{text}");
    assert!(text.contains("other side of a partition"), "{text}");
    assert_ok(&play(&format!("{both_sides}; until 60s")), &["durability"]);
}

#[test]
fn last_write_wins_excuses_no_bug() {
    let strict = "r=1 w=3 mode=strict versions=lww; at 0s c1 put basket v via n1; at 1s c2 get basket via n4";
    assert_caught::<StoresNothing>("quorum", strict);
    assert_caught::<AnswersNothing>("overlap", strict);
    let hinted =
        "versions=lww; at 0s crash n3; at 0s c1 put basket v via n1; at 1s restart n3; until 20s";
    assert_caught::<DropsHints>("hints", hinted);
}

#[test]
fn a_delete_needs_no_read() {
    let lines = "at 0s c2 get k; at 1s c1 put k v; at 2s c2 delete k; at 3s c3 delete other; \
                 at 4s c1 get k; until 5s";
    let run = play(&format!("nodes=3 versions=lww; {lines}"));
    assert_eq!(results(&run), ["", "ok", "ok", "ok", ""]);
    assert_eq!(rejections(&play(&format!("nodes=3; {lines}"))).len(), 2);
}

#[test]
fn a_key_that_returns_after_the_grace_period_is_resurrected() {
    let run = play(
        "nodes=3 versions=lww gc-grace=2s; at 0s c1 put k old w=3; at 1s crash n3; \
         at 2s c2 put k new; at 3s c2 delete k; at 6s c2 get k; at 8s restart n3; at 20s c2 get k; \
         until 60s",
    );
    let text = finding(&run, "resurrection").to_string();
    assert!(text.starts_with("counted resurrection: put c1.1 of key k reappeared"), "{text}");
    assert!(text.contains("after gc-grace while n3 still stored"), "{text}");
    assert_eq!(Summary::of(&run).resurrected_values, 1);
}
