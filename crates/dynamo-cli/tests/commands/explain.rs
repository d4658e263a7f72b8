//! `dynamo explain`. In scripts, ` / ` separates lines.

use super::{dynamo, repository};

const STALE: &str =
    "nodes=3 r=1 w=1 / put x old / crash n3 / put x new / restart n3 / get x via n3";

fn story(script: &str) -> String {
    let (code, story, error) = dynamo(&["explain", "-"], &script.replace(" / ", "\n"));
    assert_eq!(code, 0, "{error}");
    story
}

/// The story has these parts in this order.
fn assert_tells(script: &str, parts: &[&str]) {
    let story = story(script);
    let mut rest = story.as_str();
    for part in parts {
        (_, rest) = rest.split_once(part).unwrap_or_else(|| panic!("no {part} in\n{story}"));
    }
}

#[test]
fn a_handoff_takes_ten_lines() {
    let script = "setup textbook / crash n3 / put cart milk / restart n3 / get cart";
    assert_eq!(story(script).lines().count(), 10);
    assert_tells(
        script,
        &[
            "n2, n3 and n4",
            "A “milk”",
            "hint for n3",
            "Handoff complete",
            "gets A “milk”",
            "checks pass",
        ],
    );
}

#[test]
fn a_stale_read_is_flagged_unless_anti_entropy_comes_first() {
    let stale = "! 12.000s  get x        Stale read: c1 gets A “old” and misses B “new”.";
    assert_tells(
        &format!("setup textbook {STALE}"),
        &[stale, "Read repair", "2 counted (sessions, register)"],
    );
    assert_tells(
        &format!("setup {STALE}"),
        &["Anti-entropy synchronized x on n3", "c1 gets B “new”."],
    );
}

#[test]
fn two_sides_conflict_only_with_two_clients() {
    let script = "partition n1 n2 from n3 n4 n5 / put basket milk via n1 / put basket eggs via n3 / heal / get basket";
    assert_tells(
        script,
        &[
            "B replaces A “milk”, which was in c1’s context.",
            "Handoff complete",
            "Handoff complete",
            "gets B “eggs”.",
        ],
    );
    let script = script.replace("put basket eggs", "c2 put basket eggs");
    assert_tells(&script, &["B conflicts with A “milk”", "gets A “milk” and B “eggs”: siblings"]);
}

#[test]
fn every_command_value_and_loss_is_told() {
    assert_tells("set r=1 w=3", &["R = 1.", "W = 3."]);
    assert_tells(
        "restart n1 n2 / get k r=4",
        &["“restart n1” was rejected", "“restart n2”", "r=4” was rejected"],
    );
    assert_tells("at 0s put a 1 / at 0s put b 2", &["put a", "A “1”", "put b", "A “2”"]);
    assert_tells("put k a / delete k / get k", &["writes tombstone B", "gets tombstone B"]);
    assert_tells(
        "put k a / c2 put k b / c3 put k c / c4 put k d / get k",
        &["gets A “a”", "C “c” and D “d”"],
    );
    assert_tells(
        "put basket a / wipe n1 n2 n3",
        &["disks are wiped", "! 3.000s  lost write basket", "So c1’s acknowledged A was lost"],
    );
    assert_tells(
        "setup versions=lww / put k a / c2 put k b",
        &["discarded k", "Last write wins discarded the acknowledged write A “a”: B “b” won"],
    );
    assert_tells("put k a / until 1ms", &["The run ends before the response."]);
    assert_tells(
        "# Title / setup textbook / # Write it / put k v",
        &["Title\n", "# Write it\n", "Put succeeded"],
    );
}

fn assert_textbook(script: &str, parts: &[&str]) {
    assert_tells(&format!("setup textbook {script}"), parts);
}

#[test]
fn a_request_has_all_its_clauses() {
    assert_textbook(
        "/ put cart milk / crash n3 n4 / c2 put cart eggs",
        &[
            "B conflicts with A “milk”. Fallback n5",
            "n2 and n5 acknowledged B",
            "hint for n3. n1",
            "hint for n4",
        ],
    );
    assert_textbook(
        "/ isolate n3 n4 / put cart a via n2 / c2 put cart b via n3 / heal / get cart",
        &[
            "siblings",
            "n3 and n4 responded",
            "n2’s reply was stale, so n1 updates it with A and B.",
        ],
    );
    assert_textbook(
        "/ put k a / c2 get k / delete k / c2 put k eggs / c3 get k",
        &["c3 gets tombstone B and C “eggs”"],
    );
    assert_tells(
        "setup names=\"A B C D E\" / put k a / c2 put k b / c3 put k c / c4 put k d / get k / put k e",
        &["version 5 replaces versions 1 “a”, 2 “b”, 3 “c” and 4 “d” on every replica."],
    );
}

#[test]
fn a_wrong_result_has_its_cause() {
    assert_textbook(
        "/ crash n3 / put cart milk / wipe n5 / restart all / get cart r=1 via n3",
        &[
            "n3 responded (R = 1)",
            "hint for n3 was lost from the disk of n5",
            "updates its own stale replica",
        ],
    );
    assert_textbook(
        "versions=lww / clock n2 -5s / put cart milk via n3 / put cart eggs via n2",
        &["last write wins. Key", "A “milk” won by timestamp", "clock of n2 was behind"],
    );
    assert_textbook(
        "versions=clocks / put cart milk via n2 / c2 put cart eggs via n2",
        &["B overwrites A", "lost write", "Plain vector clocks cannot"],
    );
}

#[test]
fn a_wrong_result_opens_as_on_the_page() {
    assert_textbook(STALE, &["Stale read", "n3 was down", "So c1’s get missed B: the quorums"]);
    // Later results are not replayed, and so name no fault.
    let gets = " / get x via n3".repeat(22);
    let many = story(&format!("setup textbook read-repair=off {STALE}{gets}"));
    assert_eq!(many.matches("c1’s get missed B").count(), 23, "{many}");
    assert_eq!(many.matches("So c1’s get missed B").count(), 20, "{many}");
}

#[test]
fn overlapping_changes_end_at_their_own_times() {
    let story = story(
        r#"setup textbook nodes=5 key-positions="k: 10" / put k tea / at 3s decommission n1 / at 3s decommission n2"#,
    );
    let line = |part| story.lines().position(|line| line.contains(part)).expect(&story);
    let order = [
        "takes over k from n1",
        "now belongs on n2",
        "n1 has left",
        "takes over k from n2",
        "n2 has left",
    ];
    assert!(order.map(line).is_sorted_by(|one, next| one < next), "{story}");
}

#[test]
fn a_put_names_its_rings_and_the_slow_node_that_it_waited_for() {
    assert_textbook(
        r#"nodes=4 mode=strict key-positions="k: 10" / put k tea / at 3s decommission n2 / at 3.3s put k milk via n4"#,
        &["(W = 2 on each of 2 rings)"],
    );
    assert_textbook(
        "mode=strict w=3 / slow n3 10 / put basket milk via n1",
        &["n3 was slow, and a strict W = 3 needs every replica, so the put waited for n3"],
    );
}

#[test]
fn the_end_says_what_clients_lost() {
    let wiped = "/ put cart milk / wipe n2 / wipe n3";
    let lost = "Clients lost 1 acknowledged write. Dynamo allows that";
    assert_textbook(&format!("{wiped} / wipe n4"), &[lost]);
    assert!(!story(&format!("setup textbook {wiped}")).contains("Clients lost"));
}

#[test]
fn an_attempt_is_no_result() {
    assert_textbook(
        "/ fill n3 / put cart milk / get cart via n3",
        &["n5 cannot hand off A", "Read repair cannot update n3 with A: its disk is full"],
    );
    assert_textbook(
        "/ pause n2 / put cart jam via n2 / resume n2",
        &["times out", "n2 stores c1’s write as A “jam” after all"],
    );
    assert_textbook(
        "/ put basket tea / join n6",
        &["first belongs", "n6 takes over basket from n3", "now belongs on n6, n1 and n2"],
    );
    assert_textbook("/ isolate n3 / join n6", &["n6 waits for n3, which the others cannot reach"]);
    assert!(!story("setup textbook / partition n2 from n3 / join n6").contains("waits"));
    let stalled = story("setup textbook / join n6 / crash n3 / join n7");
    for part in ["now uses", "n7 waits for n3, which is down"] {
        assert_eq!(stalled.matches(part).count(), 1, "{stalled}");
    }
}

#[test]
fn whatever_starts_is_told_to_end() {
    for (script, parts) in [
        (
            "wipe n3 / repair n2 / wait 10s / restart n3",
            &["!  8.0", "on n2 failed at n3, which is down."][..],
        ),
        (
            "wipe n3 / restart n3 / repair n2",
            &["synchronized cart on n3", "with all peers repaired 1 key"],
        ),
        (
            "wipe n3 / restart n3 / fill n3 / repair n3",
            &["cannot repair cart", "its disk was full"],
        ),
        (
            "partition n3 from n5 / decommission n3",
            &["of n3 waits, because n3 cannot send its keys to n5."],
        ),
        ("crash n5 / decommission n3 / join n6 / restart n5", &["n3 has left.", "n6 has joined."]),
    ] {
        assert_textbook(&format!("/ put cart milk / {script}"), parts);
    }
}

#[test]
fn a_wait_is_told_once() {
    for (script, word, reason) in [
        ("crash n5 / join n6", "waits", "The addition of n6 waits for n5, which is down"),
        (
            "put cart milk / delete cart / crash n1 / wait 60s",
            "stays",
            "n1 is down and has not agreed",
        ),
        (
            "put k milk / crash n4 / delete k / wait 35s",
            "stays",
            "The tombstone of k stays, because n1 has a hint for n4, which is down.",
        ),
        (
            "put basket tea / fill n1 / join n6",
            "cannot",
            "n3 keeps its old copy of basket, because n1 is full",
        ),
    ] {
        let story = story(&format!("setup textbook / {script}"));
        assert!(story.matches(word).count() == 1 && story.contains(reason), "{story}");
    }
}

#[test]
fn a_tombstone_is_collected_without_a_fenced_node() {
    let removed = "/ put basket milk w=3 / crash n3 / remove n3 / delete basket";
    let fence = "n1 fences the former member n3 to collect tombstones. If n3 returns, it discards its data.";
    let collection = "n3 is fenced and its copy is ignored, so n1, n4 and n2 drop the tombstone";
    assert_textbook(&format!("{removed} / until 80s"), &["has not agreed", fence, collection]);
    assert_textbook(
        &format!("{removed} / at 80s restart n3 / until 120s"),
        &[collection, "n3 has discarded all its data"],
    );
    assert_textbook("/ put basket milk / delete basket / until 80s", &["No node has an older"]);
}

#[test]
fn results_are_those_on_the_disks() {
    let split = story(
        "setup textbook / put cart milk / partition n1 n2 from n3 n4 n5 / put cart eggs via n3 / c2 put cart tea via n1 / heal",
    );
    assert!(split.contains("n2 has B and C") && split.contains("n4 has B and C"), "{split}");
    let wiped = story(
        "setup nodes=3 anti-entropy=500ms / workload rate=100 reads=0 keys=300 skew=0 length=2s / wipe n2 / restart n2",
    );
    assert!(wiped.contains("  Anti-entropy synchronized 135 keys on n2.\n"), "{wiped}");
}

#[test]
fn an_automatic_scale_and_the_rule_for_zones_are_named() {
    let ring = r#"setup nodes=3 positions="A: -3000000000000000000, B: 0, C: 3000000000000000000""#;
    let signed = format!("scale={}..{}", i64::MIN, i64::MAX);
    assert_tells(
        ring,
        &["automatic scale is -4611686018427387904..", &signed, "A starts with 67%"],
    );
    assert!(!story(&format!("{ring} {signed}")).contains("automatic"));
    let (_, _, error) = dynamo(&["explain", "-"], r#"setup nodes=3 zones="2a: n1, 2b: n2 n3""#);
    assert!(error.contains("named with a letter, then"), "{error}");
}

#[test]
fn a_command_that_does_less_than_it_seems_says_so() {
    assert_textbook("/ corrupt n4 cart", &["“corrupt n4 cart” was rejected"]);
    let split = |sides| story(&format!("partition {sides} / workload rate=10 length=1s"));
    assert!(split("n1 n2 from n3 n4 n5").contains("sends all clients to n3, n4 and n5"));
    assert!(!split("c1 n1 n2 from n3 n4 n5").contains("sends all clients"));
    let warning =
        |time| dynamo(&["explain", "-"], &format!("setup versions=lww\nat {time} clock n2 -3s")).2;
    assert!(warning("1s").contains("stands at zero for 2s") && warning("3s").is_empty());
}

#[test]
fn a_value_is_shown_as_typed_except_for_control_characters() {
    assert_tells("put basket दूध / get basket", &["writes A “दूध”", "gets A “दूध”"]);
    assert_tells(r#"put k "a\nb\u001b""#, &[r"“a\nb ”"]);
    assert!(dynamo(&["run", "-"], "put basket दूध").1.contains(r"द\u{942}ध"));
}

#[test]
fn a_result_names_a_key_that_is_also_one_of_its_words() {
    let (_, results, _) = dynamo(&["check", "-"], "setup nodes=3\ncrash n3\nput down v");
    assert!(results.contains("for key down, the check waits because n3 is down"), "{results}");
}

#[test]
fn a_workload_is_summarised() {
    let story = story("workload rate=50 length=8s / crash n3 / restart n3");
    assert!(story.lines().count() <= 12 && story.contains("clients experienced"), "{story}");
}

#[test]
fn the_exit_codes_are_those_of_check() {
    let truncated = "setup nodes=1\nat 3599s workload rate=2";
    for (code, script) in
        (0..).zip(["restart n1", "heal\nexpect ring=violated", "putt k v", truncated])
    {
        assert_eq!(["explain", "check"].map(|verb| dynamo(&[verb, "-"], script).0), [code; 2]);
    }
}

#[test]
#[ignore = "slow"]
fn every_step_of_the_transcripts_has_a_sentence() {
    for file in std::fs::read_dir(repository("tests/transcripts")).unwrap() {
        let path = file.unwrap().path();
        if path.extension().is_some_and(|extension| extension == "txt") {
            let (code, story, error) = dynamo(&["explain", path.to_str().unwrap()], "");
            assert!(code == 0 && !story.contains(" \n"), "{path:?}\n{story}{error}");
        }
    }
}
