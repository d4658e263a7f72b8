//! Repairs and replacements report how they end or what they wait for, and the hint window ends on
//! time.

use dynamo_core::NodeId;
use dynamo_sim::transcript::rows;
use dynamo_sim::{Finding, Run, Status};
use dynamo_tests::planted::Wrapped;
use dynamo_tests::planted::members::NeverGives;
use expect_test::expect;

use super::script;

/// The rows that contain a word, without their times.
fn rows_with(run: &Run, word: &str) -> String {
    let rows = rows(run.trace(), run.script().horizon()).into_iter();
    let rows =
        rows.map(|row| format!("{} {} | {}", row.who, row.what, row.note).trim_end().to_string());
    rows.filter(|row| row.contains(word)).collect::<Vec<_>>().join("\n")
}

#[test]
fn every_repair_ends_or_is_abandoned() {
    let run = Run::new(script(
        "nodes=3 anti-entropy=off; at 0s c1 put k v; at 1s repair n1; at 1.005s crash n1; \
         at 2s restart n1; at 5s repair n2; at 5s repair n2; at 9s crash n2; at 10s repair n3; \
         at 10.1s wipe n3; until 30s",
    ));
    expect![[r#"
        > repair n1 |
        n1  ! starts a repair with 2 nodes | not in the paper
        n1  x crashes | repair abandoned: run `repair n1` again after the restart
        > repair n2 |
        > repair n2 | queued: n2 is still running an earlier repair
        n2  ! starts a repair with 2 nodes | not in the paper
        n2  ! repair complete, differences found: 0 | not in the paper
        n2  ! starts a repair with 2 nodes | not in the paper
        n2  ! repair complete, differences found: 0 | not in the paper
        > repair n3 |
        n3  ! starts a repair with 2 nodes | not in the paper
        n3  x crashes | repair abandoned: run `repair n3` again after the restart"#]]
    .assert_eq(&rows_with(&run, "repair"));
}

const STALLED: &str = "nodes=3; at 0s c1 put k v; at 1s crash n2; at 2s replace n2 with n4; \
                       when change-agreed crash n4; at 6s replace n4 with n5";

#[test]
fn a_replacement_that_is_still_joining_must_be_removed_first() {
    let run = Run::new(script(STALLED));
    expect![
        "> replace n4 with n5 | rejected: n4 is still joining: restart it, or run `remove n4` first"
    ]
    .assert_eq(&rows_with(&run, "rejected"));
}

fn membership(findings: Vec<Finding>) -> Finding {
    findings.into_iter().find(|it| it.check == "membership").expect("a check")
}

#[test]
fn a_stalled_change_names_the_node_that_it_waits_for() {
    let dead = "at 0s c1 put k v; at 1s crash n2";
    for (text, node, cause) in [
        (format!("{STALLED}; until 120s"), 4, "which is down; restart n4"),
        (format!("; {dead}; at 1s crash n5; at 2s remove n2"), 5, "which is down; restart n5"),
        (format!("; {dead}; at 1s pause n3; at 2s replace n2 with n6"), 3, "which is paused"),
        (format!("; {dead}; at 2s remove n2; until 2.002s"), 3, "which has not heard of it"),
        (format!("; {dead}; at 2s join n6"), 2, "which is down; restart n2"),
    ] {
        let found = membership(dynamo_check::findings(&Run::new(script(&text))));
        assert_eq!(
            (found.status.name(), found.node),
            ("not-yet-due", Some(NodeId(node))),
            "{text}"
        );
        assert!(found.to_string().contains(&format!("waits for n{node}, {cause}")), "{found}");
    }
}

#[test]
fn the_remedies_for_a_stalled_replacement_complete_it() {
    for remedy in ["at 9s restart n4", "at 9s remove n4; at 10s replace n2 with n5"] {
        let run = Run::new(script(&format!("{STALLED}; {remedy}; until 60s")));
        assert_eq!(membership(dynamo_check::findings(&run)).status, Status::Holds, "{remedy}");
    }
}

#[test]
fn the_dead_node_does_not_excuse_a_removal_that_never_completes() {
    for change in ["remove n2", "replace n2 with n6"] {
        let script =
            script(&format!("; at 0s c1 put k v; at 1s crash n2; at 2s {change}; until 60s"));
        assert_eq!(membership(dynamo_lab::judge(&script).findings).status, Status::Holds);
        let found =
            membership(dynamo_lab::judge::judge_with::<Wrapped<NeverGives>>(&script).findings);
        assert_eq!(found.status, Status::Violated, "{found}");
    }
}

#[test]
fn a_clock_step_neither_closes_nor_opens_the_hint_window() {
    let ring = r#"positions="A: 10, B: 30, C: 50, D: 70, E: 90" key-positions="k: 5""#;
    let put = |step: &str, at: &str| {
        let run = Run::new(script(&format!(
            "nodes=5 {ring} max-hint-window=5s; at 32s crash B; at 32s crash C; \
             at 32.05s clock A {step}; at {at} c1 put k v via A; until 51s"
        )));
        assert_eq!(dynamo_lab::judge(run.script()).violation(), None);
        (rows_with(&run, "c1 ="), rows_with(&run, "as a hint").lines().count())
    };
    for step in ["+0s", "+30s", "-30s", "+1d", "-1d"] {
        for inside in ["32.1s", "35.5s"] {
            assert_eq!(put(step, inside), ("c1 = c1.1 ok |".into(), 2), "{step} {inside}");
        }
        for after in ["38s", "50s"] {
            assert_eq!(put(step, after).1, 0, "{step} {after}");
        }
    }
}

#[test]
fn a_result_says_what_it_left_out_or_waits_for() {
    let result = |text: &str, check: &str| {
        let found = dynamo_check::findings(&Run::new(script(text)));
        found.iter().find(|it| it.check == check).expect("a check").to_string()
    };
    let put = "at 0s c1 put basket v via n1";
    let results = [
        result(&format!("; {put}; at 1s repair n1; at 1.005s crash n1"), "repair"),
        result(&format!("; {put}; at 1s crash n2; at 1s repair n1"), "repair"),
        result(&format!("; {put}; at 1s repair n1; until 1.005s"), "repair"),
        result(&format!("; {put}; at 1s repair n1; at 1s join n6"), "repair"),
        result(
            "nodes=5 max-hint-window=5s latency=constant-4ms \
             positions=\"n1: 10, n2: 30, n3: 50, n4: 70, n5: 90, n6: 7\" \
             key-positions=\"basket: 5\"; at 0s join n6 via n1; at 0s crash n6; at 0s crash n3; \
             at 1s c1 put basket v via n1; at 3s restart n6; at 3s restart n3",
            "hints",
        ),
        result("nodes=3; at 0s decommission n1", "membership"),
        result(STALLED, "membership"),
        result(STALLED, "convergence"),
    ];
    expect![[r#"
        ok repair: no read could be checked; the repair of n1 was not checked, because a crash interrupted it; repeat `repair n1`.
        ok repair: no read could be checked; the repair of n1 was not checked, because it failed at n2; repeat `repair n1` once n2 is healthy.
        ok repair: no read could be checked; the repair of n1 was not checked, because it is still running; run longer.
        ok repair: repairs updated the stale replicas and no others (checked: 1 manual repair and no successful reads); the result of the repair of n1 was not checked, because the membership changed meanwhile; repeat `repair n1`.
        ok hints: every hint was delivered (checked: 2 hints; not checked: the hint window of 1 hint whose primary was not a member).
        ok membership: nothing was checked, since the check leaves out the reason for 1 rejection.
        not-yet-due membership: for `replace n2 with n4`, the change waits for n4, which is down; restart n4, or give it up with `remove n4`.
        not-yet-due convergence: the check waits because n4 is down; restart or remove it."#]].assert_eq(&results.join("\n"));
}
