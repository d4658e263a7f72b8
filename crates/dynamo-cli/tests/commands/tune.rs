//! `dynamo tune`.

use super::{HOLDS, dynamo};

fn tune(options: &str) -> (i32, String, String) {
    dynamo(&format!("tune {options}").split(' ').collect::<Vec<_>>(), "")
}

#[test]
fn its_csv_has_the_configuration_and_the_columns_of_sweep() {
    let (code, csv, summary) = tune("--nodes 3 --failure partition --runs 1 --csv -");
    let (_, sweep, _) = dynamo(&["sweep", "-", "--seeds", "0..1", "--csv", "-"], HOLDS);
    let counts = ",written_key_gets,successful_puts\n";
    let (measures, _) = sweep.split_once(counts).expect("a header");
    assert!(code == 0 && csv.starts_with(&format!("n,r,w,mode,{measures},verdict,")), "{csv}");
    assert!(csv.contains(&format!(",unmet{counts}")), "{csv}");
    assert!(summary.starts_with("Your requirements conflict."), "{summary}");
    let rows: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    assert!(rows.iter().all(|row| row.len() == rows[0].len()));
    let majority = rows.iter().find(|row| row[..4] == ["3", "2", "2", "strict"]).expect("a row");
    let field = |name| majority[rows[0].iter().position(|it| *it == name).expect(name)];
    assert_eq!([field("isolated_failed_percent"), field("other_failed_percent")], ["100", "0"]);
    assert_eq!([field("verdict"), field("unmet")], ["requests-fail", "failure"]);
}

#[test]
fn it_prints_the_advice_and_the_tables_and_all_configurations_only_on_request() {
    let options =
        "--nodes 3 --p50 1502.50us --p99 36365.00us --percentile 95 --runs 1 --system cassandra";
    let [(code, short, _), (_, long, _)] = [tune(options), tune(&format!("{options} --all"))];
    let headline = "Choose QUORUM for reads and writes, with 3 replicas.";
    assert!(code == 0 && short.starts_with(headline), "{short}");
    for part in [
        "RF=3, read QUORUM, write QUORUM",
        "Recommended: QUORUM (N=3 R=2 W=2 strict)",
        "200 requests per second on 100 keys, 50% reads. Timeout 2\u{a0}s.",
        "\nWhat fails ",
        "\nStale reads ",
        "\nLatency at p95 ",
        "\nA disk is lost ",
        "disk time 1 ms",
        "own disk first",
        "Condition: Fresh",
    ] {
        assert!(short.contains(part), "{part} in {short}");
    }
    assert!(short.lines().count() <= 90 && !short.contains("verdict"), "{short}");
    assert!(long.contains("verdict") && long.contains("Can lose writes"), "{long}");
}

#[test]
fn a_candidate_gets_a_card_a_column_and_a_place_in_the_link() {
    let (code, output, _) =
        tune("--nodes 3 --percentile 95 --runs 1 --candidate 3/1/1 --candidate 2/1/1/sloppy");
    assert!(code == 0 && output.starts_with("Choose N=3 R=2 W=2 strict."), "{output}");
    for part in [
        "\nYour candidate: N=3 R=1 W=1 strict\n",
        "  N=2 R=1 W=1 sloppy\n",
        "  Yours · 2\u{a0}copies\nHealthy ",
        "&candidate=3/1/1,2/1/1/sloppy&runs=1\n",
    ] {
        assert!(output.contains(part), "{part} in {output}");
    }
}

#[test]
fn the_workload_is_stated_and_is_part_of_the_link() {
    let (_, output, _) = tune("--nodes 1 --rate 450 --keys 1,000 --timeout 1.5s --runs 1 --seed 7");
    for part in [
        "\n1 node. 450 requests per second on 1,000 keys, 50% reads. Timeout 1.5\u{a0}s.",
        "&rate=450&keys=1000&timeout=1500&",
        "&runs=1&seed=7\n",
    ] {
        assert!(output.contains(part), "{part} in {output}");
    }
}

#[test]
fn too_few_runs_get_the_option_that_suffices() {
    let (_, output, _) = tune("--nodes 1 --reads 99% --percentile 95 --runs 1");
    assert!(output.contains("For enough samples, add --runs 35."), "{output}");
}

#[test]
fn impossible_input_names_the_option_and_what_to_enter() {
    for (options, error) in [
        ("--p50 80ms --p99 20ms", "--p99: The p99 latency (20 ms) cannot be below the median"),
        ("--p50 20ms", "Enter at least 20 ms."),
        ("--p50 fast", "--p50: Enter a time from 0.001 to 2000 ms."),
        ("--target 0", "--target: Enter a time"),
        ("--nodes 0", "--nodes: Enter a whole number from 1 to 64."),
        ("--nodes 2 --failure two-down", "--nodes: This failure needs more nodes."),
        ("--nodes 2 --data-centres 3", "--data-centres: Each data centre needs a node."),
        ("--failure data-centre-lost", "--data-centres: Losing the only data centre"),
        ("--failure flood", "--failure: Enter none, one-down,"),
        ("--rate 20000", "--rate: Enter a whole number from 1 to 1,000."),
        ("--runs 0", "--runs: Enter a whole number from 1 to 1,000,000."),
        ("--timeout soon", "--timeout: Enter a time"),
        ("--reads 90", "--reads"),
        ("--percentile 50", "--percentile: Enter 95, 99 or 99.9."),
        ("--require speed", "--require: Enter none, or any of fresh,"),
        ("--system mongodb", "--system: Enter dynamo, riak, cassandra or scylladb."),
        ("--disk 1s", "--disk: Enter a time from 0.001 to 100 ms."),
        ("--p99 1,500", "--p99: “1,500” is ambiguous."),
        ("--p50 2 --p99 9 --measured-at 3/4/2", "--measured-at: R cannot exceed N. Enter 1 to 3"),
        ("--p50 2 --p99 9 --measured-at 7/4/4", "--measured-at: 7 replicas need as many nodes."),
        (
            "--p50 2 --p99 9 --measured-at 3/2/2 --data-centres 3",
            "waits 80 ms for another data centre",
        ),
        ("--p50 2 --p99 9 --measured-at 3/LOCAL_QUORUM/EACH_QUORUM", "EACH_QUORUM is not modelled"),
        ("--candidate 3/1", "--candidate: “3/1”: Enter N/R/W such as 3/2/2,"),
        ("--write-p50 2", "--write-p99: Enter both"),
        ("--write-p50 2 --write-p99 3", "--measured-at: Enter the N/R/W at which"),
    ] {
        let (code, output, said) = tune(options);
        assert!(code == 2 && output.is_empty() && said.contains(error), "{options}: {said}");
    }
}
