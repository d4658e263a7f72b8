//! Every exemption ends: a bug that begins after the cluster has recovered is a violation.

use dynamo_sim::Status;
use dynamo_tests::planted::Later;
use dynamo_tests::planted::availability::RejectsForwardedPuts;
use dynamo_tests::planted::members::AcceptsEveryChange;
use dynamo_tests::planted::reads::AnswersNothing;
use dynamo_tests::planted::replicas::AgreesToAll;
use dynamo_tests::planted::writes::{ForgetsSiblings, NamesClients, StoresNothing};

use super::{assert_caught, finding, noted, play};

/// `basket` is on n1, n2 and n3 at first, so n5 gets all its responses from other nodes.
const SETUP: &str = "nodes=5 mode=strict positions=even key-positions=\"basket: 10\" seed=7";

#[test]
fn reads_are_checked_again_after_every_kind_of_fault() {
    for fault in [
        "at 1s wipe n2; at 2s restart n2",
        "at 1s crash n2; at 2s remove n2",
        "at 1s crash n4; at 2s remove n4",
        "at 1s crash n2; at 2s replace n2 with n6",
        "at 1s c2 put basket lie via n1 context forged",
        "at 1s c1 put basket lie via n1 context forged",
        "at 1s set detector=contrary; at 2s set detector=timeouts",
        "at 1s replicas 4; at 10s replicas 3",
    ] {
        for put_again in ["", "at 50s c1 put basket later via n1"] {
            // A write that a forged context may have claimed stays exempt.
            if put_again.is_empty() && (fault.contains("forged") || fault.contains("replicas")) {
                continue;
            }
            let text = format!(
                "{SETUP}; at 0s c1 put basket milk via n1; {fault}; {put_again}; \
                 at 61s c1 get basket via n5; until 62s"
            );
            assert_caught::<Later<AnswersNothing>>("overlap", &text);
            assert_caught::<Later<AnswersNothing>>("sessions", &text);
        }
    }
}

#[test]
fn a_miss_is_only_counted_while_the_write_has_not_recovered() {
    let run = play(&format!(
        "{SETUP} exchange-every=never; at 0s c1 put basket milk via n1; at 1s wipe n1; \
         at 1s wipe n2; at 2s restart n1; at 2s restart n2; at 3s crash n3; \
         at 4s c1 get basket via n5"
    ));
    assert_eq!(finding(&run, "sessions").status, Status::Counted(1));
}

#[test]
fn a_forged_context_exempts_only_the_writes_that_it_claims() {
    // n1 rejects a context that is ahead of its own counter; n2 cannot tell.
    for (via, metadata) in [("n1", "ok"), ("n2", "counted")] {
        let text = format!(
            "{SETUP}; at 0s c1 put basket milk via n1; at 1s c1 put basket lie via {via} context forged; \
             at 61s c2 put basket a via n3; at 62s c3 put basket b via n3; until 63s"
        );
        assert_eq!(finding(&play(&text), "metadata").status.name(), metadata);
        assert_caught::<Later<ForgetsSiblings>>("domination", &text);
        assert_caught::<Later<ForgetsSiblings>>("durability", &text);
        assert_caught::<Later<NamesClients>>("metadata", &text);
    }
    let run = play(&format!(
        "{SETUP}; at 0s c1 put basket milk via n1; at 1s c2 put basket tea via n1; \
         at 2s c1 put basket lie via n2 context forged"
    ));
    let lost = finding(&run, "durability").to_string();
    assert!(
        lost.starts_with("counted durability: put c2.1 of key basket was acknowledged"),
        "{lost}"
    );
    assert!(lost.contains("because a forged context claimed this write"), "{lost}");
}

#[test]
fn resurrection_is_checked_again_after_backups_late_messages_and_a_short_tombstone_life() {
    for fault in [
        "at 1s snapshot n3; at 2s c1.2 put basket tea via n1; at 3s restore n3; at 4s restart n3",
        "at 1s copy write c1.2 n1 n3 after 5s; at 1s c1.2 put basket tea via n1",
        "at 1s set tombstone-life=10ms; at 2s set tombstone-life=2s",
    ] {
        // n3 misses the delete, and its hint cannot be handed off.
        assert_caught::<Later<AgreesToAll>>(
            "resurrection",
            &format!(
                "nodes=5 seed=7 tombstone-life=2s exchange-every=never; \
                 at 0s c1.1 put basket milk via n1; {fault}; at 50s c1.3 put basket last via n1; \
                 at 61s cut n4 to n3; at 61s lose write c1.4 n1 n3; at 61s c1.4 delete basket via n1; \
                 at 72s c2.1 get basket r=3 via n1; until 80s"
            ),
        );
    }
}

#[test]
fn a_key_that_was_left_behind_must_converge_again_once_it_has() {
    assert_caught::<Later<StoresNothing>>(
        "convergence",
        &format!(
            "{SETUP} exchange-every=never; at 0s crash n3; at 1s c1 put basket milk via n1; \
             at 2s restart n3; at 3s repair n3; at 61s c1 put basket tea via n1; until 80s"
        ),
    );
}

#[test]
fn changes_that_crossed_once_exempt_no_later_ones() {
    assert_caught::<Later<AcceptsEveryChange>>(
        "membership",
        "nodes=6 gossip-every=200ms; at 1s leave n5 via n1; at 1s leave n6 via n2; \
         at 61s remove n3 via n1; at 61s remove n4 via n1; until 100s",
    );
}

/// n2 forwards its put to n1, and goes on without n1 if that rejects it. Nothing repairs n1 later.
#[test]
fn a_primary_that_rejected_a_put_may_lack_it_only_if_it_suspected_another() {
    let setup = format!("{SETUP} coordinator=first hinted-handoff=off anti-entropy=off");
    for (fault, end) in [
        ("at 0s crash n2; at 0s crash n3", "at 200ms restart n2; at 200ms restart n3"),
        ("at 0s cut n1 from n2 n3", "at 200ms heal"),
        ("at 0s lose write c1.1 n1 n2; at 0s lose write c1.1 n1 n3", ""),
    ] {
        let text = |time| {
            format!(
                "{setup}; {fault}; at 10ms c1.1 put basket a via n1; {end}; \
                 at {time} c2 put basket b via n2; until 120s"
            )
        };
        let run = play(&text("210ms"));
        assert_eq!(noted(&run, "refuses"), [1], "{fault}");
        assert_eq!(finding(&run, "convergence").status, Status::Counted(1), "{fault}");
        assert_caught::<Later<RejectsForwardedPuts>>("convergence", &text("61s"));
    }
    // n1 suspects only n5, which is not a replica of `basket`.
    let text = format!(
        "{}; at 60s crash n5; at 60s c1 put other a via n1; at 60.2s restart n5; \
         at 60.3s c2 put basket b via n2; until 120s",
        setup.replace("basket: 10", "basket: 10, other: 90")
    );
    assert_eq!(noted(&play(&text), "seems-down"), [1]);
    assert_caught::<Later<RejectsForwardedPuts>>("convergence", &text);
}
