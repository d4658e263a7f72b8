//! A script with `expect` passes only if its commands ran.

use std::fs;

use super::{dynamo, repository};

/// Lines to follow a put on four nodes, and the one of them that is rejected or never runs.
const UNAPPLIED: [(&str, &str); 14] = [
    ("decommission n4; decommission n3", "at 6s decommission n3"),
    ("at 1s decommission n3 via n1; at 1s decommission n4 via n2", "at 1s decommission n"),
    ("at 1s join n5 via n1; at 1s decommission n5 via n2", "at 1s decommission n5"),
    ("at 1s rf 4 via n1; at 1s rf 3 via n2", "at 1s replicas 3"),
    ("join n2 weight=4", "at 3s join n2 weight=4"),
    ("crash n2; pause n2", "at 6s pause n2"),
    ("set w=4", "at 3s set w=4"),
    ("c2 delete k", "at 3s c2.1 delete k"),
    ("corrupt n1 k", "at 3s corrupt n1 k"),
    ("when hint-stored crash n1", "when hint-kept crash n1"),
    ("when quorum-met owner=n1 crash n1", "when quorum-met owner=n1 crash n1"),
    ("when quorum-met after 1min crash n1", "at least 60s before the run ends"),
    ("drop write c1.9 n1 n2", "write c1.9 n1 n2"),
    ("at 31s crash n1", "at 31s crash n1"),
];

/// A script with these lines, which have `; ` between them, and this last line.
fn script(lines: &str, last_line: &str) -> String {
    format!("setup nodes=4\nput k v\n{}\nuntil 30s\n{last_line}\n", lines.replace("; ", "\n"))
}

fn exit_code(lines: &str, last_line: &str) -> i32 {
    dynamo(&["check", "-"], &script(lines, last_line)).0
}

#[test]
fn a_command_that_was_rejected_or_never_ran_fails_and_is_named() {
    for (lines, named) in UNAPPLIED {
        let (code, _, error) = dynamo(&["check", "-"], &script(lines, "expect durability"));
        assert!(code == 1 && error.contains(named), "{lines}: {code} {error}");
        assert!(error.contains("`expect rejected=1`"), "{lines}: {error}");
        assert_eq!(exit_code(lines, "expect durability rejected=1"), 0, "{lines}");
        assert_eq!(exit_code(lines, ""), 0, "{lines}");
    }
}

#[test]
fn every_subcommand_that_checks_applies_the_rule() {
    let script = script("set w=4", "expect durability");
    for command in ["explain", "run", "check"] {
        let (code, _, error) = dynamo(&[command, "-"], &script);
        assert!(code == 1 && error.contains("“at 3s set w=4”"), "{command}: {error}");
    }
    for command in ["run", "check"] {
        assert!(dynamo(&[command, "-", "--json"], &script).1.contains("\"holds\":false"));
    }
}

#[test]
fn the_rule_applies_to_the_chosen_branch() {
    let saved = script("get k", "expect durability\nbranch b at 1s\nat 1s set w=4");
    assert_eq!(dynamo(&["check", "-"], &saved).0, 0);
    assert_eq!(dynamo(&["check", "-", "b"], &saved).0, 1);
}

#[test]
fn rejected_is_an_upper_limit_and_needs_a_number() {
    for (last_line, code) in [
        ("expect rejected=0", 1),
        ("expect rejected=1", 1),
        ("expect rejected=2", 0),
        ("expect rejected = 3 durability", 0),
        ("expect rejected=2 durability=violated", 1),
    ] {
        assert_eq!(exit_code("set w=4; at 31s heal", last_line), code, "{last_line}");
    }
    for (last_line, expected_code) in [("expect rejected", 1), ("expect rejected=some", 2)] {
        let (code, _, error) = dynamo(&["check", "-"], &script("get k", last_line));
        assert!(code == expected_code && error.contains("rejected=1"), "{error}");
    }
    let transcript = dynamo(&["run", "-"], &script("set w=4", "expect rejected=1")).1;
    assert_eq!(dynamo(&["check", "-"], &transcript).0, 0);
}

#[test]
fn a_missing_node_keeps_its_exit_code_unless_it_is_permitted() {
    let lines = "crash n9; drop write c1.1 n1 n9";
    assert_eq!(exit_code(lines, "expect durability"), 2);
    assert_eq!(exit_code(lines, "expect rejected=1"), 2);
    assert_eq!(exit_code(lines, "expect rejected=2"), 0);
}

#[test]
fn a_failed_request_and_a_result_that_is_already_true_have_taken_effect() {
    for lines in [
        "crash n1 n2 n3; put k w mode=strict; get k via n1",
        "heal; workload off; set r=2; slow n1 1",
        "crash n1; crash n1; restart n2; resume n2; free n2",
        "rf 3; join n2; decommission n4; decommission n4",
        "at 1s join n5 via n1; at 1.0001s join n5 via n1; at 1.0001s join n5 via n2",
        "when quorum-met after 1s get k; at 30s heal",
    ] {
        let (code, _, error) = dynamo(&["check", "-"], &script(lines, "expect rejected=0"));
        assert_eq!(code, 0, "{lines}: {error}");
    }
}

#[test]
fn each_order_of_a_membership_change_has_its_own_outcome() {
    for lines in [
        // The first departure of n4 takes effect while the second one is under way.
        "at 500ms isolate n2; at 1s decommission n4 via n1; at 2s join n4 via n1; \
         at 3s decommission n3 via n2; at 4s decommission n4 via n1; at 5s heal",
        // n4 never left, so the result of the join is already true.
        "at 1s decommission n3 via n1; at 1.0001s decommission n4 via n2; at 25s join n4",
    ] {
        assert_eq!(exit_code(lines, "expect rejected=0"), 1, "{lines}");
        let (code, _, error) = dynamo(&["check", "-"], &script(lines, "expect rejected=1"));
        assert_eq!(code, 0, "{lines}: {error}");
    }
}

#[test]
fn sweep_timeline_and_shrink_ignore_the_rule() {
    let lines = "set w=4; at 31s heal";
    for arguments in [&["sweep", "-", "--seeds=0..2"][..], &["timeline", "-"], &["shrink", "-"]] {
        let without = dynamo(arguments, &script(lines, ""));
        assert_eq!(dynamo(arguments, &script(lines, "expect durability")), without);
    }
}

#[test]
#[ignore = "slow"]
fn the_transcripts_and_the_examples_of_all_releases_pass() {
    let releases = fs::read_dir(repository("tests/released")).expect("the releases");
    let mut folders: Vec<_> =
        releases.map(|it| it.expect("a release").path().join("examples")).collect();
    folders.push(repository("tests/transcripts").into());
    folders.push(repository("crates/dynamo-session/src/tour/examples").into());
    let mut errors = String::new();
    for file in folders.iter().flat_map(fs::read_dir).flatten() {
        let path = file.expect("a file").path().display().to_string();
        let (code, _, error) = dynamo(&["check", &path], "");
        if code != 0 {
            errors += &error;
        }
    }
    assert!(errors.is_empty(), "{errors}");
}
