//! A figure is right, or there is an error that names the cause.

use serde_json::Value;

use super::{MEASURED, dynamo};

fn sweep(script: &str, options: &str) -> (i32, String, String) {
    let arguments = format!("sweep - --seeds=0..12 {options}");
    dynamo(&arguments.split_whitespace().collect::<Vec<_>>(), script)
}

/// The column of a sweep's CSV, with spaces between the rows.
fn column(script: &str, options: &str, name: &str) -> Option<String> {
    let (code, csv, errors) = sweep(script, &format!("{options} --csv=-"));
    assert_eq!(code, 0, "{errors}");
    let rows: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    let at = rows[0].iter().position(|it| *it == name)?;
    Some(rows[1..].iter().map(|row| row[at]).collect::<Vec<_>>().join(" "))
}

/// The script of a sweep's last row.
fn last_script(script: &str, options: &str) -> String {
    let (_, lines, errors) = sweep(script, &format!("{options} --output=-"));
    let row: Value = serde_json::from_str(lines.lines().last().expect(&errors)).expect("JSON");
    row["run"].as_str().expect("a script").into()
}

const ZONES: &str = "nodes=6 rf=6 zones=\"east: n1-n3, west: n4-n6\"";

#[test]
fn levels_follow_n_in_each_row() {
    let script = "setup nodes=7 rf=3 r=quorum w=ALL\nput k v\nget k\nuntil 4s\n";
    let numbers = script.replace("r=quorum w=ALL", "");
    let results = sweep(script, "--vary=rf=3,5,7 --output=-").1;
    assert!(results.contains(r#"{"cell":[["n","7"]],"run":"dynamo 1\nsetup nodes=7 n=7 r=4 w=7"#));
    assert_eq!(
        column(script, "--vary=rf=3,5,7", "get_p50_ms"),
        column(&numbers, "--vary=rf=3,5,7 --vary=r=quorum --vary=w=all", "get_p50_ms")
    );
    let in_lines = "setup nodes=7\nrf 4\nput k v w=all\nset r = quorum w=one\nuntil 7s\n";
    let played = last_script(in_lines, "--vary=n=7");
    assert!(played.contains("\"v\" w=7") && played.contains("set r=4"), "{played}");
    let in_branch = "setup nodes=7\nbranch b at 1s\nat 1s c1.1 get k r=all\nshow at 1s of b\n";
    assert!(last_script(in_branch, "--vary=n=5").contains("get k r=5"));
}

#[test]
fn levels_follow_the_mode() {
    for (level, vary) in [("r=quorum", ""), ("", "--vary=r=quorum")] {
        let script = format!("setup {ZONES} {level}\nget k\nuntil 1s\n");
        let played = last_script(&script, &format!("--vary=mode=strict,local-quorum {vary}"));
        assert!(played.contains(" r=2 "), "{played}");
    }
}

#[test]
fn implied_nodes_follow_the_size_of_the_cluster() {
    let played = last_script("isolate n1\ncrash all\nuntil 4s\n", "--vary=nodes=3,6");
    assert!(played.contains("n1 from n2 n3 n4 n5 n6") && played.contains("crash n6"), "{played}");
}

#[test]
fn a_table_shows_r_and_w_where_they_differ() {
    let script = "setup nodes=7 r=quorum w=one\nget k\nuntil 1s\n";
    let table = sweep(script, "--vary=rf=3,5").1;
    assert!(table.starts_with("n  r  runs") && table.contains("\n5  3 "), "{table}");
    assert_eq!(column(script, "--vary=r=one,all", "r_count").as_deref(), Some("1 3"));
    assert_eq!(column(script, "--vary=r=1,2", "r_count"), None);
    // A small N lowers W.
    assert_eq!(column(MEASURED, "--vary=n=1,3", "w").as_deref(), Some("1 2"));
    assert_eq!(column("get k r=all\n", "--vary=n=3,5", "r").as_deref(), Some("2|3 2|5"));
}

#[test]
fn a_script_that_would_be_misread_is_refused_with_the_remedy() {
    let labels = "setup nodes=2 n=1 positions=\"N20: 20, N60: 60\"\nput cart milk\n";
    let resized = "setup rf=3 r=quorum w=quorum\nrf 5\nput cart milk\n";
    let joined = &*format!("setup {ZONES}\njoin n7\nput cart milk\n");
    for command in ["explain", "run", "check", "timeline", "shrink", "sweep"] {
        for (script, remedy) in
            [(labels, "`P20`"), (resized, "`set r=3 w=3` after"), (joined, "`zone=east`")]
        {
            let (code, output, error) = dynamo(&[command, "-"], script);
            assert!(code == 2 && output.is_empty() && error.contains(remedy), "{command}: {error}");
        }
    }
    let (code, _, error) = sweep("put k v\nrf 5\nget k\n", "--vary=r=quorum");
    assert!(code == 2 && error.contains("Vary r as numbers"), "{error}");
}

#[test]
fn varied_zones_need_a_join_to_name_its_zone() {
    let script = "setup nodes=3\njoin n4\nput k v\n";
    let (code, table, note) = sweep(script, "--vary=zones=home:n1-n3|east:n1-n3");
    assert_eq!((code, table.lines().count()), (0, 2), "{note}");
    assert!(note.contains("“at 0s join n4” needs `zone=east`"), "{note}");
}

#[test]
fn a_command_without_its_node_or_zone_fails_the_run() {
    let lines = "wipe n9; crash n9; restart n9; slow n9 10; pause n9; corrupt n9 k; tear n9 1; \
                 misplace n9 k; get k via n9; partition n1 from n9; link n1 to n9 loss=1%; \
                 decommission n9; remove n9; repair n9; gossip n1 with n9; crash zone mars; \
                 drop write c1.1 n1 n9; partition zone mars from zone venus";
    for line in lines.split("; ") {
        let script = format!("put k v\n{line}\nuntil 4s\nexpect durability\n");
        let (code, output, error) = dynamo(&["check", "-"], &script);
        assert!(code == 2 && output.contains("ok durability"), "{line}: {code} {error}");
        assert!(error.contains("“at 3s "), "{line}: {error}");
        assert_eq!(sweep(&script, "").0, 2, "{line}");
    }
    let early = "put k v\nwipe n6\njoin n6\n";
    for command in ["explain", "run", "timeline"] {
        let (code, output, error) = dynamo(&[command, "-"], early);
        assert!(code == 2 && !output.is_empty() && error.contains("“at 3s wipe n6”"), "{error}");
    }
    assert!(dynamo(&["check", "-", "--json"], early).1.contains("\"holds\":false"));
    assert_eq!(dynamo(&["check", "-"], "join n6\nwipe n6\nrestart n1\n").0, 0);
}

#[test]
fn a_violation_keeps_its_exit_code() {
    let script = "setup nodes=3 seed=7\nat 0s c1 put cart a via n1\nat 500ms c3 get cart\n\
                  at 1s reuse n1\nat 1s wipe n1\nat 2s restart n1\nat 2s wipe n9\n\
                  at 2100ms c2 put cart b via n1\n";
    let (code, _, error) = dynamo(&["check", "-"], script);
    assert!(code == 1 && error.contains("wipe n9"), "{error}");
    let (code, small, _) = dynamo(&["shrink", "-"], script);
    assert_eq!((code, dynamo(&["check", "-"], &small).0), (0, 1));
}

#[test]
fn a_sweep_skips_and_names_each_invalid_combination() {
    let script = "put k v\nrf 4\nget k\nuntil 7s\n";
    for (axes, name, rows, skipped) in [
        ("r=1..5", "r", "1 2 3", &["r=4", "r=5"][..]),
        ("w=0,1,x", "w", "1", &["w=0", "w=x"]),
        ("r=1,quorum", "r", "1", &["r=quorum"]),
        ("nodes=2,4", "nodes", "4", &["nodes=2"]),
        ("mode=strict,local-quorum", "mode", "strict", &["mode=local-quorum"]),
        ("n=2,3 --vary=r=3,4", "n", "3", &["n=2 r=3", "n=2 r=4", "n=3 r=4"]),
    ] {
        let options = format!("--vary={axes}");
        assert_eq!(column(script, &options, name).as_deref(), Some(rows), "{axes}");
        let notes = sweep(script, &options).2;
        let reasons: Vec<&str> =
            notes.lines().filter_map(|it| it.strip_prefix("skipped: ")).collect();
        assert_eq!(reasons.len(), skipped.len(), "{notes}");
        assert!(
            reasons.iter().zip(skipped).all(|(reason, cell)| reason.starts_with(cell)),
            "{notes}"
        );
    }
    let (code, table, errors) = sweep(script, "--vary=r=4..5");
    assert!(
        code == 2 && table.is_empty() && errors.contains("r=4") && errors.contains("r=5"),
        "{errors}"
    );
}

#[test]
fn a_sweep_skips_the_combinations_that_lack_a_node() {
    let never = "setup mode=strict\ncrash n4 n5\nworkload rate=20 length=1s\nuntil 4s\n";
    let not_yet = never.replace("until", "join n4\nwait 0s\njoin n5\nuntil");
    for script in [never, &not_yet] {
        assert_eq!(column(script, "--vary=nodes=3,4,5", "nodes").as_deref(), Some("5"));
        let (code, table, errors) = sweep(script, "--vary=nodes=3,4");
        assert!(code == 2 && table.is_empty(), "{table}");
        assert!(errors.contains("nodes=3: ") && errors.contains("nodes=4: "), "{errors}");
        assert!(errors.contains("“at 0s crash n5”"), "{errors}");
    }
}

#[test]
fn a_sweep_counts_the_runs_with_another_rejected_line() {
    let (code, _, warning) = sweep("put k v\nget k r=3\nuntil 4s\n", "--vary=n=2,3");
    let expected = "warning: n=2: 12 of 12 runs had a rejected line. With seed 0, “at 3s c1.2 get";
    assert!(code == 0 && warning.starts_with(expected), "{warning}");
    assert_eq!(warning.lines().count(), 1);
    assert_eq!(sweep("rf 5\nput k v\nuntil 4s\n", "").2, "", "the sweep starts with N = 5");
}

#[test]
fn csv_leaves_out_the_percentiles_that_the_table_leaves_out() {
    assert_ne!(column(MEASURED, "", "get_p50_ms").as_deref(), Some(""));
    for name in ["get_p99_ms", "get_p999_ms", "put_p999_ms", "replication_p99_ms"] {
        assert_eq!(column(MEASURED, "", name).as_deref(), Some(""), "{name}");
    }
}

#[test]
fn each_share_has_the_count_that_it_is_a_share_of() {
    // Of three gets and two puts, one get reads a written key and one put succeeds.
    let script = "put k v\nget k\nget other\ncrash all\nget k\nput k w\n";
    for (name, count) in
        [("gets", "36"), ("written_key_gets", "12"), ("puts", "24"), ("successful_puts", "12")]
    {
        assert_eq!(column(script, "", name).as_deref(), Some(count), "{name}");
    }
    let csv = sweep(script, "--csv=-").1;
    assert!(csv.contains(",keys_moved_per_run,written_key_gets,successful_puts\n"), "{csv}");

    let table = sweep(script, "").1;
    let (header, row) = table.split_once('\n').expect("two lines");
    for headings in ["stale %  of written-key gets", "lost %  of successful puts"] {
        let end = header.find(headings).expect(header) + headings.len();
        assert!(row[..end].ends_with(" 12"), "{table}");
    }
}

#[test]
fn balance_never_exceeds_the_maximum() {
    assert_eq!(column("setup nodes=3\nput k v\n", "", "balance").as_deref(), Some("1"));
    let joined = "setup nodes=3\njoin n4\nat 20s workload rate=100 keys=1000 skew=0 length=1s\n\
                  until 21s\n";
    let balance: f64 = column(joined, "", "balance").expect("a column").parse().expect("a number");
    assert!(balance < 1.0, "{balance}");
}

#[test]
fn a_saved_run_is_played_up_to_its_playhead() {
    let saved = "setup nodes=3\nat 0s workload rate=2 length=unlimited\nshow at 40s\n";
    let written = saved.replace("show at", "until");
    for command in ["run", "check", "explain"] {
        assert_eq!(dynamo(&[command, "-"], saved), dynamo(&[command, "-"], &written), "{command}");
    }
    let swept = |text| dynamo(&["sweep", "-", "--seeds", "0..1", "--csv", "-"], text).1;
    assert_eq!(swept(saved), swept(&written));
}
