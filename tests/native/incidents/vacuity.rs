//! An `ok` means checked and true, and says what it left out.

use dynamo_check::summary::Summary;
use dynamo_tests::planted::replicas::ShortensTheGrace;
use dynamo_tests::planted::settings::{
    AlwaysExchanges, NeverCollects, NeverFlushes, NeverHints, ReadRepair,
};

use super::{assert_caught, assert_ok, finding, play, results};

#[test]
fn stale_reads_of_keys_with_siblings_are_not_linearizable() {
    let run = play(
        "nodes=5 seed=7; at 0s workload clients=3 rate=50 reads=0.5 keys=20 length=30s; \
         at 5s crash n2; at 10s cut n1 n3 from n4 n5; at 15s heal; at 20s restart n2; until 60s",
    );
    let stale = Summary::of(&run).stale_reads;
    let dynamo_sim::Status::Counted(cases) = finding(&run, "register").status else {
        panic!("{stale} stale reads")
    };
    assert!(stale > 20 && cases as usize >= stale, "{cases} of {stale}");
}

#[test]
fn a_deleted_value_that_a_paused_node_brings_back_is_resurrected() {
    for (versions, reads) in [("dotted", 1), ("lww", 1), ("dotted", 0)] {
        let run = play(&format!(
            "nodes=5 versions={versions} positions=\"A: 10, B: 30, C: 50, D: 70, E: 90\" \
             key-positions=\"k: 5\"; at 0s pause A; at 1s c1 put k v via D; at 2s c1 delete k via B; \
             at 3s c1 get k via B; at 10s resume A; {} until 60s",
            "at 20s c2 get k r=3;".repeat(reads)
        ));
        let text = finding(&run, "resurrection").to_string();
        assert!(text.starts_with("counted resurrection: put c1.1 of key k reappeared"), "{text}");
        assert!(text.contains("and by A"), "{text}");
        assert_eq!(Summary::of(&run).resurrected_values, reads);
        if reads > 0 {
            assert_eq!(results(&run)[3], "v");
            assert_eq!(finding(&run, "register").status.name(), "counted");
        }
    }
}

#[test]
fn read_repair_must_follow_its_setting() {
    let missed = |setup: &str, via: &str| {
        format!(
            "nodes=3 exchange-every=never latency=constant-2ms {setup}; at 0s crash n3; \
             at 0s c1 put k v via n1; at 1s restart n3; at 3s c2 get k {via}; until 10s"
        )
    };
    for (r, via) in [("r=2", "via n1"), ("r=2", "via n3"), ("r=1", "via n1")] {
        assert_caught::<ReadRepair<false>>("repair", &missed(r, via));
        assert_caught::<ReadRepair<true>>("repair", &missed(&format!("{r} read-repair=off"), via));
    }
    assert_ok(&play(&missed("driven=client", "")), &["repair", "convergence"]);
}

#[test]
fn background_mechanisms_must_follow_their_settings() {
    let put = "at 0s c1 put basket v via n1";
    let deleted = format!("{put}; at 1s c1 delete basket; until 60s");
    assert_caught::<AlwaysExchanges>("merkle", &format!("exchange-every=never; {put}"));
    assert_caught::<NeverFlushes>("storage", &format!("engine=buffered; {put}; until 10s"));
    assert_caught::<NeverHints>("liveness", &format!("w=3; at 0s crash n3; {put}"));
    for setting in ["", "gc-grace=5s"] {
        assert_caught::<NeverCollects>("resurrection", &format!("{setting}; {deleted}"));
        assert_caught::<ShortensTheGrace>("resurrection", &format!("{setting}; {deleted}"));
    }
}

#[test]
fn an_ok_says_what_it_left_out() {
    let partition = "at 0s c1 put basket a via n1; at 1s cut n1 n2 from n3 n4 n5; \
                     at 2s c1 put basket b via n3";
    let stale = format!("seed=7; {partition}; at 3s c2 get basket via n1");
    let failed = format!("seed=7 mode=strict; {partition}");
    for (text, check, expected) in [
        (&*stale, "overlap", "1 stale read"),
        (&failed, "liveness", "not checked: 1 failed request"),
        (&failed, "durability", "(checked: 1 write; not checked: 1 write with an unknown outcome)"),
        (&failed, "resurrection", "nothing to check, since the run has no deletes"),
        ("; at 0s c1 put k v; at 1s join n6; until 30s", "merkle", "after a membership change"),
        (
            "; at 0s c1 put k a; at 1s c2 put k b; at 2s c1 get k",
            "register",
            "1 read with siblings",
        ),
    ] {
        let found = finding(&play(text), check).to_string();
        assert!(found.starts_with("ok") && found.contains(expected), "{found}");
    }
}

#[test]
fn a_contrary_detector_is_named_with_its_remedy() {
    let text = "detector=contrary; at 0s c1 put k v";
    let found = finding(&play(&format!("{text}; until 100s")), "convergence").to_string();
    assert!(
        found.contains("detector=contrary") && found.contains("set detector=timeouts"),
        "{found}"
    );
    let remedied = play(&format!("{text}; at 50s set detector=timeouts; until 100s"));
    assert_eq!(finding(&remedied, "convergence").status.name(), "ok");
}
