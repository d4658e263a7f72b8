//! No command loses its input or its results.

use std::fs;
use std::process::Command;

use super::{MEASURED, dynamo};

const FOLDER: &str = env!("CARGO_TARGET_TMPDIR");

fn file(name: &str, text: &str) -> String {
    let path = format!("{FOLDER}/{name}");
    fs::write(&path, text).expect("a file");
    path
}

fn shard(script: &str) -> String {
    dynamo(&["sweep", "-", "--seeds=0..2", "--output=-"], script).1
}

#[test]
fn an_input_is_never_overwritten() {
    let results = shard(MEASURED);
    for (command, flag, text) in [
        ("sweep", "--csv", MEASURED),
        ("sweep", "--output", MEASURED),
        ("timeline", "--svg", MEASURED),
        ("shrink", "--output", MEASURED),
        ("merge", "--csv", &results),
    ] {
        let input = file("input.txt", text);
        let output = format!("{FOLDER}/detour/../input.txt");
        let (code, _, error) = dynamo(&[command, &input, flag, &output], "");
        assert!(code == 2 && error.contains("also an input"), "{command}: {error}");
        assert_eq!(fs::read_to_string(input).unwrap(), text);
    }
}

#[test]
fn a_bad_output_is_refused_before_anything_is_written() {
    let first = format!("{FOLDER}/unwritten.jsonl");
    let _ = fs::remove_file(&first);
    let same = format!("{FOLDER}/detour/../unwritten.jsonl");
    for (second, reason) in [(FOLDER, "is a folder"), (&same, "its own file")] {
        let (code, _, error) =
            dynamo(&["sweep", "-", "--output", &first, "--csv", second], MEASURED);
        assert!(code == 2 && error.contains(reason), "{error}");
        assert!(!fs::exists(&first).unwrap());
    }
}

#[test]
fn merge_tells_two_versions_of_a_script_apart() {
    let shards = [shard(MEASURED), shard(&MEASURED.replace("20ms", "30ms"))];
    let (old, new) = (file("old.jsonl", &shards[0]), file("new.jsonl", &shards[1]));
    let (code, table, warning) = dynamo(&["merge", &old, &new], "");
    assert!(code == 0 && warning.contains("different scripts"), "{warning}");
    assert!(table.contains("old.jsonl:1") && table.contains("new.jsonl:1"), "{table}");
    assert_eq!(dynamo(&["merge", &old, &new, "--output=-"], "").1, shards.concat());
}

#[test]
fn merge_rejects_impossible_seeds() {
    for seeds in ["[[20,0]]", "[[0,2],[1,3]]"] {
        let damaged = file("seeds.jsonl", &shard(MEASURED).replace("[[0,2]]", seeds));
        let (code, _, error) = dynamo(&["merge", &damaged], "");
        assert!(code == 2 && error.contains("line 1: expected `seeds`"), "{error}");
    }
}

#[test]
fn a_closed_pipe_is_no_error() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let mut sweep = Command::new(env!("CARGO_BIN_EXE_dynamo"));
    // `--count` causes a warning, so both streams are written.
    sweep.args(["sweep", "--seed=1", "--count=1"]);
    sweep.stdout(writer.try_clone().unwrap()).stderr(writer);
    assert!(sweep.status().unwrap().success());
}
