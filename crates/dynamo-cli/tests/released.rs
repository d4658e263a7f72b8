//! Flags, JSON fields, exit codes and sweep results of the released versions keep working.
#![allow(clippy::disallowed_methods, reason = "starts the program")]

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use dynamo_lab::measure::Measure;
use dynamo_lab::result::CellResult;
use dynamo_testkit::released::{FOLDER, sample, samples};
use serde_json::Value;

const PASSING: &str = "0.2.0/transcripts/a-write-and-a-read.txt";
const FAILING: &str = "0.2.0/transcripts/a-violation.txt";
const CAPTIONS: &str = "045fec5/saved/captions.txt";
const NARRATED: &str = "fc42db3/saved/narrated.txt";
/// It reaches the time limit, and its timeouts are too short for its latency.
const TRUNCATED: &str = "678c2f7/runs/truncated.txt";

/// Runs `dynamo` in the folder of the samples, checks its exit code and returns its output.
fn dynamo(arguments: &[&str], code: i32) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_dynamo"));
    let output = command.current_dir(FOLDER).args(arguments).output().expect("it starts");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(code), "{arguments:?}: {errors}");
    String::from_utf8(output.stdout).expect("text")
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).expect("JSON")
}

/// Every field with its type, such as `.events[].micros: number`. Names of checks count as fields.
fn fields(value: &Value, path: &str) -> BTreeSet<String> {
    let kind = match value {
        Value::Array(items) => {
            return items.iter().flat_map(|item| fields(item, &format!("{path}[]"))).collect();
        }
        Value::Object(items) => {
            let inner = |(name, item)| fields(item, &format!("{path}.{name}"));
            return items.iter().flat_map(inner).collect();
        }
        Value::String(name) if path.ends_with(".check") => name,
        Value::String(_) => "string",
        Value::Number(_) => "number",
        Value::Bool(_) => "boolean",
        Value::Null => "null",
    };
    BTreeSet::from([format!("{path}: {kind}")])
}

#[test]
fn subcommands_keep_their_flags() {
    for sample in samples("cli/flags.txt") {
        for (subcommand, flags) in sample.rows() {
            let help = dynamo(&[subcommand, "--help"], 0);
            let declared: Vec<_> =
                help.lines().flat_map(|it| it.split_whitespace().take(2)).collect();
            for flag in flags.split(' ') {
                assert!(declared.contains(&flag), "dynamo {subcommand} {flag}");
            }
        }
    }
}

#[test]
fn json_output_keeps_its_fields() {
    for sample in samples("cli/*.json") {
        // Some fields appear only for the script that the sample was made from.
        let (file, code) = match (sample.release.as_str(), sample.name()) {
            (_, "shrink") => (FAILING, 0),
            ("678c2f7", _) => (TRUNCATED, 3),
            ("045fec5", _) => (CAPTIONS, 0),
            ("fc42db3", _) => (NARRATED, 0),
            _ => (PASSING, 0),
        };
        let now = fields(&json(&dynamo(&[sample.name(), file, "--json"], code)), "");
        assert_eq!(&fields(&sample.parse(), "") - &now, BTreeSet::new(), "missing fields");
    }
}

#[test]
fn exit_codes_keep_their_meaning() {
    assert!(
        dynamo(&["run", "0.2.0/saved/nested-branches.txt", "pause n5"], 0).contains("pause n5")
    );
    dynamo(&["check", FAILING], 1);
    dynamo(&["check", "0.2.0/saved/nested-branches.txt", "no such branch"], 2);
}

fn cells(lines: &str) -> Vec<CellResult> {
    lines.lines().map(|line| serde_json::from_str(line).expect("a cell")).collect()
}

#[test]
fn released_sweep_results_merge_without_loss() {
    for sample in samples("sweeps/merged.jsonl") {
        let (version, released) = (&sample.release, &sample.text);
        let [first, second] = [1, 2].map(|part| format!("{version}/sweeps/part-{part}.jsonl"));
        let now = dynamo(&["merge", &first, &second, "--output", "-"], 0);
        assert_eq!(now.lines().count(), released.lines().count());
        for (now, released) in now.lines().map(json).zip(released.lines().map(json)) {
            for (field, value) in released.as_object().expect("a cell") {
                assert_eq!(&now[field], value, "{version}: {field}");
            }
        }
    }
}

#[test]
fn csv_keeps_its_columns_and_their_values() {
    let columns = |csv: &str| -> BTreeSet<Vec<String>> {
        let rows: Vec<Vec<_>> = csv.lines().map(|line| line.split(',').collect()).collect();
        (0..rows[0].len()).map(|at| rows.iter().map(|row| row[at].to_owned()).collect()).collect()
    };
    for csv in samples("sweeps/merged.csv") {
        let now = dynamo(&["merge", &csv.related("sweeps/merged.jsonl").path, "--csv", "-"], 0);
        let released =
            without_uncertain_percentiles(&csv.text, &csv.related("sweeps/merged.jsonl").text);
        assert_eq!(&columns(&released) - &columns(&now), BTreeSet::new());
    }
}

/// Empties the percentiles that have too few samples in these results, which 0.2 printed.
fn without_uncertain_percentiles(csv: &str, results: &str) -> String {
    let mut rows: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    for (name, measure, thousandths) in [
        ("get_p50_ms", Measure::Get, 500),
        ("get_p99_ms", Measure::Get, 990),
        ("get_p999_ms", Measure::Get, 999),
        ("put_p50_ms", Measure::Put, 500),
        ("put_p99_ms", Measure::Put, 990),
        ("put_p999_ms", Measure::Put, 999),
        ("replication_p99_ms", Measure::Spread, 990),
        ("hint_p99_ms", Measure::Hint, 990),
        ("gossip_p99_ms", Measure::News, 990),
    ] {
        let column = rows[0].iter().position(|it| *it == name).expect(name);
        for (row, cell) in rows[1..].iter_mut().zip(cells(results)) {
            if cell.of(measure).estimate(thousandths).is_none() {
                row[column] = "";
            }
        }
    }
    rows.iter().map(|row| row.join(",") + "\n").collect()
}

/// The values of a column of a table whose first columns contain no commas.
fn column<'a>(csv: &'a str, name: &str) -> Vec<&'a str> {
    let mut rows = csv.lines().map(|line| line.split(',').collect::<Vec<_>>());
    let at = rows.next().expect("a header").iter().position(|it| *it == name).expect(name);
    rows.map(|row| row[at]).collect()
}

fn assert_keeps_columns(released: &str, now: &str) {
    let header =
        |csv| str::lines(csv).take(1).flat_map(|it| it.split(',')).collect::<BTreeSet<_>>();
    assert_eq!(&header(released) - &header(now), BTreeSet::new());
}

#[test]
fn timeline_csv_keeps_its_columns_intervals_and_faults() {
    for csv in samples("cli/timeline.csv") {
        let script = csv.related("runs/traffic.txt");
        let now = dynamo(&["timeline", &script.path, "--interval=500ms", "--csv=-"], 0);
        assert_keeps_columns(&csv.text, &now);
        for name in ["start_ms", "end_ms", "faults"] {
            assert_eq!(column(&now, name), column(&csv.text, name), "{name}");
        }
    }
}

/// Which row is recommended may be corrected, and rows may be added.
#[test]
fn tune_csv_keeps_its_columns_and_configurations() {
    let configurations = |csv: &str| -> BTreeSet<_> {
        let [n, r, w, mode] = ["n", "r", "w", "mode"].map(|name| column(csv, name));
        (0..n.len()).map(|row| [n[row], r[row], w[row], mode[row]].join(" ")).collect()
    };
    for csv in samples("cli/tune.csv") {
        let arguments = csv.related("cli/tune.txt");
        let now = dynamo(&arguments.text.split_whitespace().collect::<Vec<_>>(), 0);
        assert_keeps_columns(&csv.text, &now);
        assert_eq!(&configurations(&csv.text) - &configurations(&now), BTreeSet::new());
    }
}

#[test]
fn a_released_shard_merges_with_a_new_one() {
    let new = concat!(env!("CARGO_TARGET_TMPDIR"), "/released-part-2.jsonl");
    dynamo(&["sweep", PASSING, "--vary=r=1..2", "--seeds=0..8", "--shard=2/2", "--output", new], 0);
    let merged = cells(&dynamo(&["merge", "0.2.0/sweeps/part-1.jsonl", new, "--output", "-"], 0));
    assert_eq!(merged.len(), 2);
    for cell in merged {
        assert_eq!((cell.of(Measure::Put).total(), cell.seeds), (8, vec![(0, 8)]));
    }
}

#[test]
fn a_released_sweep_resumes_at_its_next_seed() {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/released-sweep");
    let next = Path::new(folder).join("next.txt");
    fs::create_dir_all(folder).expect("a folder");
    fs::write(&next, &sample("0.2.0/sweeps/next.txt").text).expect("a copy");
    dynamo(&["sweep", "--count", "1", "--folder", folder], 0);
    assert_eq!(fs::read_to_string(next).expect("the next seed").trim(), "4");
}
