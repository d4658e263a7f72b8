//! What a person or a script gets from each command: output and exit code.
#![allow(clippy::disallowed_methods, reason = "starts the program")]

#[path = "commands/effects.rs"]
mod effects;
#[path = "commands/encodings.rs"]
mod encodings;
mod ends;
#[path = "commands/expect.rs"]
mod expect;
#[path = "commands/explain.rs"]
mod explain;
#[path = "commands/files.rs"]
mod files;
#[path = "commands/help.rs"]
mod help;
#[path = "commands/results.rs"]
mod results;
#[path = "commands/shards.rs"]
mod shards;
#[path = "commands/tune.rs"]
mod tune;

use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use serde_json::Value;

const HOLDS: &str = "dynamo 1\nsetup nodes=3 n=3 r=2 w=2 seed=1\nat 0s c1 put basket \"milk\"\n\
                     until 1s\nexpect durability\n";

/// Exit code, standard output and standard error of one call.
fn dynamo(arguments: &[&str], input: &str) -> (i32, String, String) {
    let mut child = Command::new(env!("CARGO_BIN_EXE_dynamo"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    // A call that reads no input may have ended by now.
    let _ = child.stdin.take().expect("its input").write_all(input.as_bytes());
    let output = child.wait_with_output().expect("it ends");
    let text = |bytes| String::from_utf8(bytes).expect("text");
    (output.status.code().expect("an exit code"), text(output.stdout), text(output.stderr))
}

fn repository(path: &str) -> String {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..");
    root.join(path).display().to_string()
}

#[test]
fn a_committed_transcript_plays_as_it_stands_and_holds() {
    let file = repository("tests/transcripts/a-write-survives-a-dead-primary.txt");
    let (code, said, _) = dynamo(&["run", &file], "");
    assert_eq!((code, said), (0, std::fs::read_to_string(file).expect("the transcript")));
}

#[test]
fn a_lesson_is_recognized_and_sent_to_the_page() {
    let (code, _, error) =
        dynamo(&["check", &repository("crates/dynamo-lessons/lessons/gossip.md")], "");
    assert!(code == 2 && error.contains("is a lesson") && error.contains("page"), "{error}");
}

#[test]
fn standard_input_is_a_run_and_json_says_what_holds() {
    let (code, said, _) = dynamo(&["run", "-", "--json"], HOLDS);
    let said: Value = serde_json::from_str(&said).expect("JSON");
    assert_eq!((code, &said["holds"]), (0, &Value::Bool(true)));
    assert!(said["run"].as_str().is_some_and(|run| run.contains("c1.1 put basket \"milk\"")));
    let events = said["events"].as_array().expect("a list");
    assert!(events.iter().any(|event| event["what"].as_str().expect("text").contains("basket")));
    let (_, said, _) = dynamo(&["check", "-", "--json"], HOLDS);
    let said: Value = serde_json::from_str(&said).expect("JSON");
    let findings = said["findings"].as_array().expect("a list");
    assert!(findings.iter().any(|it| it["check"] == "durability" && it["status"] == "ok"));
    assert!(said["measures"]["put"].is_array(), "{said}");
    assert_eq!(said["summary"]["lost_writes"], 0);
}

#[test]
fn a_check_says_how_long_operations_took() {
    let text = "dynamo 1\nsetup nodes=3 latency=constant-3ms disk-write=1ms w=1\n\
                at 0s c1 put cart milk via n1\nat 1s c2 get cart via n1\nuntil 2s\n";
    let said = dynamo(&["check", "-"], text).1;
    let line = "puts: 1, 0 failed; slowest 7.01 ms";
    assert!(said.lines().any(|it| it == line), "{said}");
    assert!(said.contains("gets: 1, 0 failed"), "{said}");
    let busy = dynamo(&["check", "-"], "dynamo 1\nat 0s workload rate=100 length=1s\nuntil 2s\n").1;
    assert!(busy.contains("failed; p50 ") && !busy.contains("p99"), "{busy}");
}

#[test]
fn an_expectation_that_is_not_met_is_exit_code_1() {
    let text = HOLDS.replace("expect durability", "expect durability=counted");
    let (code, said, complaint) = dynamo(&["check", "-"], &text);
    assert_eq!(code, 1);
    assert!(said.contains("ok durability"), "{said}");
    let expected = "standard input: expected counted durability, found ok durability: ";
    assert!(complaint.starts_with(expected), "{complaint}");
    assert!(said.ends_with("no lost writes and no resurrected values.\n"), "{said}");
}

#[test]
fn a_wrong_text_and_a_wrong_argument_are_exit_code_2() {
    let (code, said, complaint) = dynamo(&["run", "-"], "dynamo 1\nsetup nodes=none\n");
    assert_eq!((code, said.as_str()), (2, ""));
    assert!(complaint.starts_with("standard input: line 2"), "{complaint}");
    assert_eq!(dynamo(&["run", "no-such-file"], "").0, 2);
    assert_eq!(dynamo(&["play", "-"], HOLDS).0, 2);
}

#[test]
fn a_branch_of_a_saved_file_is_played_by_name() {
    let text = "dynamo 1\nsetup nodes=5\nbranch one at 1s\nat 1s crash n1\n\
                branch two at 2s\nat 2s crash n2\nshow at 1s of two\n";
    assert!(dynamo(&["run", "-"], text).1.contains("at 2s crash n2"));
    assert!(dynamo(&["run", "-", "one"], text).1.contains("at 1s crash n1"));
    let (code, _, complaint) = dynamo(&["run", "-", "six"], text);
    assert_eq!(code, 2);
    assert!(complaint.ends_with("there is no branch six; there are: one, two\n"), "{complaint}");
}

#[test]
fn shrink_refuses_a_run_that_violates_nothing() {
    let (code, _, complaint) = dynamo(&["shrink", "-"], HOLDS);
    assert_eq!(code, 2);
    assert!(complaint.starts_with("standard input violates no check"), "{complaint}");
}

#[test]
fn a_seed_is_a_run() {
    let (code, text, _) = dynamo(&["sweep", "--seed", "7", "--print"], "");
    assert_eq!(code, 0);
    assert_eq!(dynamo(&["check", "-"], &text).0, 0, "{text}");
}

const MEASURED: &str = "dynamo 1\nsetup nodes=5 latency=exponential-3ms\nat 0s c1 put cart milk\n\
                        at 20ms c2 get cart\nuntil 200ms\n";

#[test]
fn a_sweep_of_a_run_is_a_row_for_each_combination() {
    let arguments = ["sweep", "-", "--vary", "r=1..2", "--vary", "loss=0,5%", "--seeds", "0..40"];
    let (code, said, complaint) = dynamo(&arguments, MEASURED);
    assert_eq!((code, complaint.as_str()), (0, ""));
    let rows: Vec<Vec<&str>> = said.lines().map(|line| line.split_whitespace().collect()).collect();
    assert_eq!(rows.len(), 5, "{said}");
    assert_eq!(rows[0][..4], ["r", "loss", "runs", "gets"]);
    assert_eq!(rows[4][..4], ["2", "5%", "40", "40"]);
    assert!(rows[4][4].parse::<f64>().is_ok() && rows[4][5..7] == ["too-few"; 2], "{said}");
}

#[test]
fn merged_shards_are_the_whole_to_the_byte() {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR"));
    let sweep = |shard: &str, file: &str| {
        let file = folder.join(file).display().to_string();
        let vary = ["sweep", "-", "--vary", "r=1..3", "--seeds", "5..1000", "--shard", shard];
        let (code, ..) = dynamo(&[&vary[..], &["--output", &file]].concat(), MEASURED);
        assert_eq!(code, 0);
        file
    };
    let whole = std::fs::read_to_string(sweep("1/1", "whole.jsonl")).expect("results");
    assert_eq!(whole.lines().count(), 3);
    let parts = ["2/3", "3/3", "1/3"].map(|part| sweep(part, &format!("{}.jsonl", &part[..1])));
    let files: Vec<&str> = parts.iter().map(String::as_str).collect();
    let (code, merged, _) = dynamo(&[&["merge", "--output", "-"], &files[..]].concat(), "");
    assert_eq!(code, 0);
    assert!(merged == whole, "the same bytes");
}

#[test]
fn an_identical_duplicate_shard_counts_once_and_a_conflicting_one_is_an_error() {
    let sweep = |seeds| dynamo(&["sweep", "-", "--vary=r=1..2", seeds, "--output=-"], MEASURED).1;
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/duplicates.jsonl");
    // The logs of all pods are one file.
    let merge = |shards: &[&str], more: &[&str]| {
        std::fs::write(file, shards.concat()).expect("a file");
        dynamo(&[&["merge", "--output=-", file], more].concat(), "")
    };
    let [first, second, whole] = ["--seeds=0..4", "--seeds=4..8", "--seeds=0..8"].map(sweep);
    let (code, merged, note) = merge(&[&first, &second, &first], &[]);
    assert_eq!((code, &merged, note.trim()), (0, &whole, "identical duplicates skipped: 2"));
    assert_eq!(merge(&[&first, &second], &[file]).1, whole);

    let different = first.replace("\"put\":", "\"put-failed\":");
    for conflicting in [&different, &sweep("--seeds=3..5")] {
        let (code, merged, error) = merge(&[&first, conflicting], &[]);
        assert!(code == 2 && merged.is_empty() && error.contains("would count twice"), "{error}");
    }
}

#[test]
fn sweep_and_merge_write_the_same_csv_without_formulas() {
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/for-csv.jsonl");
    let text = "dynamo 1\nsetup nodes=3 latency=constant-3ms disk-write=1ms\n\
                at 0s c1 put cart milk via n1\nat 1s c2 get cart via n1\nuntil 2s\n";
    let sweep = ["sweep", "-", "--vary=w=1..2", "--seeds=0..10", "--csv=-", "--output"];
    let (code, csv, _) = dynamo(&[&sweep[..], &[file]].concat(), text);
    let rows: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    assert_eq!((code, rows.len()), (0, 3), "{csv}");
    let first = |name| rows[1][rows[0].iter().position(|it| *it == name).expect(name)];
    let names = ["w", "runs", "put_p50_ms", "siblings_per_read", "keys_moved_per_run"];
    assert_eq!(names.map(first), ["1", "10", "7.008", "1", ""]);
    assert_eq!(dynamo(&["merge", file, "--csv", "-"], "").1, csv);

    let results = std::fs::read_to_string(file).expect("results");
    std::fs::write(file, results.replace(r#"["w","1"]"#, r#"["@w","=SUM(A1,A2)"]"#)).unwrap();
    let csv = dynamo(&["merge", file, "--csv", "-"], "").1;
    assert!(csv.starts_with("'@w,w,runs,") && csv.contains("\n\"'=SUM(A1,A2)\",1,10,"), "{csv}");

    let (code, _, error) = dynamo(&[&sweep[..], &["-"]].concat(), text);
    assert!(code == 2 && error.contains("--output and --csv both name -"), "{error}");
}

#[test]
fn what_cannot_be_swept_is_said_in_a_sentence() {
    let wrong = |more: &[&str]| {
        let (code, said, complaint) = dynamo(&[&["sweep", "-"], more].concat(), MEASURED);
        assert_eq!((code, said.as_str()), (2, ""), "{more:?}");
        complaint
    };
    assert!(wrong(&["--vary", "latancy=1ms"]).contains("did you mean `latency`?"));
    assert!(wrong(&["--vary", "r=7"]).contains("a number from 1 to N = 3"));
    assert!(wrong(&["--seeds", "9..3"]).contains("FROM..TO"));
    assert!(wrong(&["--shard", "0/4"]).contains("from 1/16 to 16/16"));
}

/// Its workload continues past the limit of one hour.
const TOO_LONG: &str =
    "dynamo 1\nsetup nodes=1 n=1\nat 3599s workload length=10s\nexpect durability\n";

#[test]
fn a_truncated_run_says_so_and_is_exit_code_3() {
    for command in ["run", "check", "shrink"] {
        let (code, said, complaint) = dynamo(&[command, "-"], TOO_LONG);
        assert_eq!(code, 3, "{command}: {complaint}");
        assert!(complaint.contains("stopped at 3600s of 3619s"), "{complaint}");
        assert!(!said.lines().any(|line| line.starts_with("ok ")), "{said}");
    }
    let said: Value = serde_json::from_str(&dynamo(&["check", "-", "--json"], TOO_LONG).1).unwrap();
    assert!(said["holds"] == false && said["truncated"]["limit"] == "time", "{said}");
}

#[test]
fn statistics_announce_truncated_runs_also_after_a_merge() {
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/truncated.jsonl");
    assert_eq!(dynamo(&["sweep", "-", "--seeds=0..2", "--output", file], TOO_LONG).0, 3);
    let (code, said, complaint) = dynamo(&["merge", file], "");
    assert!(code == 3 && said.contains("truncated"), "{said}");
    assert!(complaint.contains("2 incomplete runs of 2"), "{complaint}");
}

#[test]
fn oversized_input_is_rejected_before_it_is_read_in_full() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_dynamo"));
    let mut child =
        command.args(["run", "-"]).stdin(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let written = child.stdin.take().unwrap().write_all(&b"y\n".repeat(10_000_000));
    let output = child.wait_with_output().unwrap();
    assert!(written.is_err() && output.status.code() == Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("at most 1000000 bytes"));
}

#[test]
fn a_sweep_warns_about_flags_that_its_mode_ignores() {
    let folder = concat!("--folder=", env!("CARGO_TARGET_TMPDIR"), "/ignored-flags");
    for (mode, flag, value) in [
        (["-", "--seeds=0..1"], "--count", "5"),
        (["--seed=1", "--print"], "--from", "5"),
        (["--count=0", folder], "--shard", "1/2"),
    ] {
        assert_eq!(dynamo(&["sweep", mode[0], mode[1]], HOLDS).2, "");
        let (code, _, warning) = dynamo(&["sweep", mode[0], mode[1], flag, value], HOLDS);
        assert!(code == 0 && warning.contains(&format!("{flag} has no effect")), "{warning}");
    }
}

#[test]
fn a_timeline_counts_each_request_once_and_draws_the_faults() {
    let text = "dynamo 1\nsetup nodes=5 seed=7 mode=strict\nat 0s workload rate=50 length=4s\n\
                at 1s crash n1\nat 1s crash n2\nuntil 6s\n";
    let (code, csv, _) = dynamo(&["timeline", "-", "--csv", "-", "--interval", "1s"], text);
    let rows: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    assert_eq!((code, rows.len()), (0, 7), "{csv}");
    assert_eq!(rows[0][..5], ["start_ms", "end_ms", "ok", "stale", "failed"]);
    let counted = rows[1..].iter().flat_map(|row| &row[2..5]).map(|it| it.parse::<u64>().unwrap());
    let summary = format!("{} requests in all", counted.sum::<u64>());
    assert!(dynamo(&["timeline", "-"], text).1.contains(&summary), "{summary}");
    assert!(rows[1][4] == "0" && rows[3][4] != "0" && rows[3][10] == "n1 down; n2 down", "{csv}");

    let svg = dynamo(&["timeline", "-", "--svg", "-"], text).1;
    assert!(svg.starts_with("<svg") && svg.contains(">n1 down</text>"), "{svg}");
    let light = dynamo_scene::STYLE.split('}').next().expect("the light theme");
    let paints = ["fill=\"", "stroke=\""].into_iter().flat_map(|it| svg.split(it).skip(1));
    for paint in paints.filter_map(|it| it.split('"').next()).filter(|it| *it != "none") {
        assert!(light.contains(&format!(": {paint};")), "the page has no colour `{paint}`");
    }
    for (arguments, input, error) in [
        (&["timeline", "-", "--interval", "1ms"][..], text, "at least 100ms"),
        (&["timeline", "-", "--csv", "-", "--svg", "-"], text, "Only one of"),
        (&["timeline", "-"], "dynamo 1\nsetup nodes=3\n", "add a line such as"),
    ] {
        let (code, _, said) = dynamo(arguments, input);
        assert!(code == 2 && said.contains(error), "{said}");
    }
}

#[test]
fn a_timeline_of_saved_traffic_reaches_as_far_as_it_was_watched() {
    let text = "dynamo 1\nsetup nodes=3\nat 0s workload rate=5 length=unlimited\nshow at 25s\n";
    let csv = dynamo(&["timeline", "-", "--csv", "-"], text).1;
    assert!(csv.lines().last().is_some_and(|row| row.starts_with("24500,25000,")), "{csv}");
}

#[test]
fn a_setting_without_effect_gets_one_warning() {
    let warnings = |arguments: &str, setup: &str| {
        let script = format!("dynamo 1\nsetup {setup}\nat 0s c1 get k\nuntil 1s\n");
        let (code, output, errors) = dynamo(&arguments.split(' ').collect::<Vec<_>>(), &script);
        assert_eq!(code, 0, "{errors}");
        (output + &errors).matches("has no effect without strategy=1").count()
    };
    for command in ["run -", "check -", "check - --json", "timeline -", "sweep - --seeds 0..1"] {
        let counts = ["num_tokens=256", "num_tokens = 16", "num_tokens=16 strategy=1"];
        assert_eq!(counts.map(|it| warnings(command, it)), [1, 1, 0], "{command}");
    }
    assert_eq!(warnings("sweep - --seeds 0..1 --vary num_tokens=1,16", "nodes=3"), 1);
    assert_eq!(warnings("sweep - --seeds 0..1 --vary strategy=1..3", "tokens=4"), 0);
}
