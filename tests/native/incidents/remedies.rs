//! A result recommends a setting only if the setting prevents it.

use dynamo_analysis::causality::Question;
use dynamo_check::audit::Audit;
use dynamo_check::diagnosis::diagnose;
use dynamo_sim::{Status, TraceEvent};

use super::{finding, play};

const RING: &str = "nodes=5 positions=even key-positions=\"cart: 10\" anti-entropy=off";

#[test]
fn a_stale_read_after_a_removal_is_not_blamed_on_fallbacks() {
    let run = play(&format!(
        "{RING} n=1 r=1 w=1; at 0s c1 put cart a; at 1s crash n1; at 2s remove n1; at 10s c1 get cart"
    ));
    for check in ["sessions", "register"] {
        let text = finding(&run, check).to_string();
        assert!(text.contains("a removal") && text.contains("`remove n1"), "{text}");
        assert!(!text.contains("fallback") && !text.contains("mode=strict"), "{text}");
    }
    let mut audit = Audit::new(&run.script().setup);
    audit.follow(run.trace());
    let read = Question::Event(finding(&run, "sessions").guilty[0]);
    let faults = diagnose(&run, &audit, &read).faults;
    let mut events = faults.iter().map(|id| &run.trace().get(*id).expect("a record").event);
    assert!(events.any(|event| matches!(event, TraceEvent::CommandApplied { line: 2, .. })));
}

#[test]
fn a_recommended_setting_prevents_the_result() {
    let split =
        "at 0s cut n1 n4 from n2 n3 n5; at 0s c1 put cart a via n1; at 1s c1 get cart via n3";
    let wipes = "at 0s c1 put cart a; at 1s wipe n1; at 1s wipe n2; at 1s wipe n3";
    let rivals = "at 0s c1 put cart a via n1; at 1s c2 put cart b via n1";
    for (setting, lines, check, remedy) in [
        ("", split, "register", "mode=strict"),
        // With fallbacks, a larger R alone does not help.
        ("r=1", split, "register", "mode=strict r=2"),
        // Nor does a larger W, since all three replicas had the write. R + W stays above N.
        ("", wipes, "durability", "n=4 r=3"),
        ("versions=clocks", rivals, "durability", "versions=dotted"),
    ] {
        let run = play(&format!("{RING} {setting}; {lines}"));
        let text = finding(&run, check).to_string();
        assert!(text.ends_with(&format!(" use {remedy}.")), "{text}");
        let remedied = play(&format!("{RING} {remedy}; {lines}"));
        assert_eq!(finding(&remedied, check).status, Status::Holds, "{remedy}");

        let untested = dynamo_check::findings(&run).into_iter().find(|it| it.check == check);
        assert!(untested.expect("a check").to_string().contains("; possible remedy: "));
    }
}

#[test]
fn a_recommended_setting_works_under_other_seeds_too() {
    const CLUSTER: &str = "positions=even latency=lognormal-4ms-7ms anti-entropy=off";
    let wipes = "at 0s c1 put basket milk w=3; at 3s wipe n1 n2; at 6s restart n1 n2; \
                 at 9s c1 get basket via n1";
    // Only some seeds let n2, which has missed the put, respond before n3.
    let split = "at 0s cut n2 from n1 n3 n4 n5; at 0s c1 put basket milk via n1 mode=strict; \
                 at 1s wipe n3; at 2s restart n3; at 3s heal; at 9s c1 get basket";
    for lines in [wipes, split] {
        let with =
            |fields: String| finding(&play(&format!("{CLUSTER} {fields}; {lines}")), "register");
        let results = (1..=20).map(|seed| with(format!("seed={seed}")));
        let stale: Vec<_> = results.filter(|result| result.status != Status::Holds).collect();
        assert!(!stale.is_empty(), "{lines}");
        for result in stale {
            let text = result.to_string();
            let (_, remedy) = text.trim_end_matches('.').rsplit_once(" use ").expect(&text);
            assert!(!remedy.contains("n="), "{text}");
            for seed in 1..=20 {
                assert_eq!(with(format!("seed={seed} {remedy}")).status, Status::Holds, "{text}");
            }
        }
    }
}

#[test]
fn a_setting_that_changes_nothing_is_not_recommended() {
    // One node allows neither a larger W nor a larger N.
    let text = finding(&play("nodes=1; at 0s c1 put cart a; at 1s wipe n1"), "durability");
    assert!(text.to_string().ends_with("; let repair finish between disk faults."), "{text}");

    // The crash takes the write buffer, but the wipe would take a log as well.
    let run = play(
        "nodes=2 engine=buffered; at 0s c1 put cart a; at 40ms wipe n1; at 41ms crash n2; \
         at 1s wipe n2",
    );
    let text = finding(&run, "durability").to_string();
    assert!(text.contains("write buffer"), "{text}");
    assert!(text.ends_with("; replays found no setting that prevents it."), "{text}");
}
