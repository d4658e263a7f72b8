//! `dynamo merge` notices what its files lack.

use std::fs;

use super::{MEASURED, dynamo};

fn shard(script: &str, options: &str, shard: &str) -> (i32, String, String) {
    let arguments = format!("sweep - --seeds=0..8 {options} --shard={shard} --output=-");
    dynamo(&arguments.split_whitespace().collect::<Vec<_>>(), script)
}

fn quarters(script: &str, options: &str) -> [String; 4] {
    [1, 2, 3, 4].map(|part| shard(script, options, &format!("{part}/4")).1)
}

fn merge(name: &str, shards: &[&str], options: &[&str]) -> (i32, String, String) {
    let file = format!("{}/{name}.jsonl", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&file, shards.concat()).expect("a file");
    dynamo(&[&["merge", "--output=-", &file], options].concat(), "")
}

#[test]
fn a_missing_shard_is_named_and_fails_the_merge() {
    let shards = quarters(MEASURED, "--vary=r=1..2");
    let [one, two, three, four] = shards.each_ref().map(String::as_str);
    let cut_short = four.lines().next().expect("a row");
    for (present, missing) in [
        (&[one, two, four][..], "shard 3 of 4 (seeds 4..6)."),
        (&[one, two, three], "shard 4 of 4 (seeds 6..8)."),
        (&[two], "shard 1 of 4 (seeds 0..2), shards 3 and 4 of 4 (seeds 4..8)."),
        (&[one, two, three, cut_short], "shard 4 of 4 (seeds 6..8) for r=2."),
    ] {
        let (code, output, error) = merge("missing", present, &[]);
        assert!(code == 2 && output.is_empty() && error.contains(missing), "{error}");
        let (code, _, warning) = merge("missing", present, &["--partial"]);
        assert!(code == 0 && warning.contains(missing), "{warning}");
    }
    assert_eq!(merge("missing", &[], &[]).0, 2);
}

#[test]
fn a_partial_merge_stays_partial_until_it_is_completed() {
    let [one, two, three, four] = quarters(MEASURED, "");
    let partial = merge("partial", &[&one, &two, &three], &["--partial"]).1;
    assert_eq!(merge("partial", &[&partial], &[]).0, 2);
    assert_eq!(merge("partial", &[&four, &partial], &[]), shard(MEASURED, "", "1/1"));
}

#[test]
fn a_gap_among_older_files_is_a_warning() {
    let recorded = r#","part_of":[{"seeds":[0,8],"shards":4}]"#;
    let shards = quarters(MEASURED, "");
    let older = shards.each_ref().map(|shard| shard.replace(recorded, ""));
    let (code, _, warning) = merge("older", &[&older[0], &older[1], &older[3]], &[]);
    assert!(code == 0 && warning.contains("no file has seeds 4..6"), "{warning}");
    assert_eq!(merge("older", &[&older[0], &older[1], &shards[3]], &[]).0, 2);

    let damaged = shards[0].replace("\"shards\":4", "\"shards\":0");
    assert!(merge("older", &[&damaged], &[]).2.contains("line 1: expected `part_of`"));
}

#[test]
fn a_merge_reports_rejected_lines_like_an_unsharded_sweep() {
    let script = "put k v\nrestart n1\nuntil 4s\n";
    let [one, two, three, four] = quarters(script, "");
    let merged = merge("rejected", &[&three, &one, &four, &two], &[]);
    assert!(merged.2.contains("8 of 8 runs"), "{}", merged.2);
    assert_eq!(merged, shard(script, "", "1/1"));
}

#[test]
fn a_combination_that_one_shard_skips_is_skipped_in_the_merge() {
    // Whether n4 has joined by then depends on the latencies.
    let script = "setup latency=exponential-3ms\nput k v\nwhen quorum-met join n4\n\
                  at 10ms crash n4\nuntil 1s\n";
    let shards: Vec<String> =
        (1..=8).map(|part| shard(script, "--vary=nodes=3,4", &format!("{part}/8")).1).collect();
    let has_rows = |count| shards.iter().any(|shard| shard.lines().count() == count);
    assert!(has_rows(1) && has_rows(2));
    let shards: Vec<&str> = shards.iter().map(String::as_str).collect();
    let (code, merged, note) = merge("skipped", &shards, &[]);
    assert!(code == 0 && note.contains("skipped: nodes=3"), "{note}");
    assert_eq!(merged, shard(script, "--vary=nodes=3,4", "1/1").1);
}
