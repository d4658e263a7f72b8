//! The text form of a run: what is written is read back, and what is wrong is named.

mod drawn;
mod operations;
mod settings;
mod terms;
mod token_maps;

use dynamo_sim::{Script, Setup};
use expect_test::expect;
use proptest::prelude::*;

use drawn::{distinct, layout, line};

fn error(text: &str) -> String {
    match text.parse::<Script>() {
        Ok(_) => "no error".into(),
        Err(error) => error.to_string(),
    }
}

/// A script from the fields of its setup on, with `;` between the lines.
fn script(text: &str) -> Script {
    let text = format!(
        "dynamo 1\nsetup {}",
        text.replace("; at", "\nat").replace("; when", "\nwhen").replace("; until", "\nuntil")
    );
    text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn with(line: &str) -> String {
    error(&format!("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\n{line}\n"))
}

fn setup(line: &str) -> String {
    error(&format!("dynamo 1\nsetup {line}\n"))
}

#[test]
fn an_error_names_line_column_and_what_was_expected() {
    let errors = [
        error(""),
        error("dynamo 2"),
        error("dynamo 1\nsteup nodes=4"),
        with("at 1s crash x3"),
        with("at 1s crash"),
        with("at soon crash n3"),
        with("at 1s c1 put basket milk via n9 now"),
        with("at 1s c1 put basket \"milk"),
        with("at 1s c1 put basket \"mi\\qlk\""),
        with("at 1s c1 get basket w=2"),
        with("at 1s frobnicate n3"),
        with("when hint-lost restart n3"),
        with("at 1.0000001s heal"),
        with("at 2h heal"),
        with("at 4000s heal"),
        with("at 1s set loss=1"),
        with("at 1s set latency=pareto-1ms"),
        with("at 1s cut n1 n2"),
        with("at 1s delay write c1.1 n1 n2 40ms"),
        with("at 1s heal now"),
        with("at 1s c1.1 get a\nat 2s c1.1 get b"),
        with("until 2s\nuntil 3s"),
        with("expect durability=maybe"),
        with("at 1s crash zone"),
        with("at 1s restart zone 9east"),
        with("at 1s cut zone east"),
        with("at 1s cut zone east from zone"),
        with("at 1s set latency=pareto-1ms-0.4"),
        with("at 1s set latency=exponential-14s"),
        with("at 1s set latency=constant-1ms+2-constant-2ms"),
    ];
    expect![[r#"
        line 1, column 1: expected a command, found empty input. Example: `put basket milk`
        line 1, column 8: expected 1, the script format version that this playground reads, found 2. Example: `dynamo 1`
        line 2, column 1: steup is not recognized, did you mean `setup`? Example: `setup nodes=5 n=3 r=2 w=2`
        line 3, column 13: expected a node, such as n3, found x3. Example: `crash n1 n2`
        line 3, column 12: expected a node, such as n3, found the end of the line. Example: `crash n1 n2`
        line 3, column 4: expected a simulation time, such as 2s or 2.0004s+3, found soon. Example: `at 2s crash n1 n2`
        line 3, column 33: expected via NODE, context none, context forged, context of REQUEST, w=2 or mode=strict, found now. Example: `c1 put basket "milk and eggs" via n1 w=2`
        line 3, column 26: expected a closing quote, found the end of the line. Example: `c1 put basket "milk and eggs" via n1 w=2`
        line 3, column 24: expected a JSON escape, such as \n or \u00e9, found \. Example: `c1 put basket "milk and eggs" via n1 w=2`
        line 3, column 21: expected via NODE, r=2, mode=strict or not-found=waits, found w=2. Example: `c1 get basket via n1 r=2`
        line 3, column 7: expected a command, such as put, get, crash, restart, partition, heal or set, found frobnicate. Example: `put basket milk`
        line 3, column 6: hint-lost is not recognized, did you mean `hint-sent`, `hint-stored` or `hint-updated`? Example: `when hint-stored restart n3`
        line 3, column 4: expected a simulation time, such as 2s or 2.0004s+3, found 1.0000001s. Example: `at 2s heal`
        line 3, column 4: expected at most 3600s, found 2h. Example: `at 2s heal`
        line 3, column 4: expected at most 3600s, found 4000s. Example: `at 2s heal`
        line 3, column 11: expected a rate from 0 to 0.9, such as 0.05, found loss=1. Example: `set loss=0.05`
        line 3, column 11: expected constant-5ms, uniform-1ms-9ms (minimum, maximum), lognormal-4ms-15ms (median, 99th percentile), exponential-6ms (mean) or pareto-1ms-2.5 (minimum, shape from 0.5 to 100), with durations from 1us to 60s; optionally a tail and its probability, as in pareto-235us-10+0.0878-exponential-602us, found latency=pareto-1ms. Example: `set latency=constant-5ms`
        line 3, column 16: expected from, found the end of the line. Example: `partition n1 n2 from n3 n4 n5`
        line 3, column 30: expected by, found 40ms. Example: `delay write c1.1 n1 n3 by 50ms`
        line 3, column 12: expected a node or a client, such as n3 or c1, found now. Example: `heal`
        line 4, column 1: expected an unused request number, found c1.1. Example: `at 2s c1 get basket via n1 r=2`
        line 4, column 1: expected an `expect` line or the end of the script (commands go before `until` and `expect`), found until. Example: `until 30s`
        line 3, column 8: expected CHECK or CHECK=STATUS: ok, not-yet-due, counted, excused, violated (`expect` compares no values: the transcript shows what a get returned), found durability=maybe. Example: `expect durability`
        line 3, column 17: expected the name of a zone, such as east, found the end of the line. Example: `crash n1 n2`
        line 3, column 20: expected the name of a zone, such as east, found 9east. Example: `restart n1 n2`
        line 3, column 20: expected from, found the end of the line. Example: `partition n1 n2 from n3 n4 n5`
        line 3, column 30: expected the name of a zone, such as east, found the end of the line. Example: `partition n1 n2 from n3 n4 n5`
        line 3, column 11: expected constant-5ms, uniform-1ms-9ms (minimum, maximum), lognormal-4ms-15ms (median, 99th percentile), exponential-6ms (mean) or pareto-1ms-2.5 (minimum, shape from 0.5 to 100), with durations from 1us to 60s; optionally a tail and its probability, as in pareto-235us-10+0.0878-exponential-602us, found latency=pareto-1ms-0.4. Example: `set latency=constant-5ms`
        line 3, column 11: expected a distribution whose 99th percentile is at most 60s, found latency=exponential-14s. Example: `set latency=constant-5ms`
        line 3, column 11: expected a tail probability between 0 and 1, such as 0.0878, found latency=constant-1ms+2-constant-2ms. Example: `set latency=constant-5ms`"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn a_setup_that_cannot_be_is_refused() {
    let errors = [
        setup("nodes=3 n=4 r=1 w=1"),
        setup("nodes=5 n=3 r=0"),
        setup("nodes=5 n=3 w=4"),
        setup("w=3 n=2 nodes=5"),
        setup("nodes=65"),
        setup("engine=paper"),
        setup("versions=maybe"),
        setup("clock-pairs=0"),
        setup("flush-every=0s"),
        setup("nodes=0"),
        setup("nodes=5 nodes=6"),
        setup("nodes=five"),
        setup("colour=red"),
        setup("partitions=100"),
        setup("exchange-every=10ms"),
        setup("nodes=60 partitions=32"),
        setup("latency=uniform-9ms-1ms"),
        setup("seed=18446744073709551616"),
        setup("probe-every=0s"),
        setup("strategy=4"),
        setup("tokens=0"),
        setup("nodes=64 strategy=1 tokens=256 weights=\"n1-n64: 3\""),
        setup("partitions=8 weights=\"n1: 5\""),
        setup("weights=2"),
        setup("weights=\"n1: 17\""),
        setup("weights=\"n1: 2, n1: 3\""),
        setup("weights=\"n6: 2\""),
        setup("zones=east"),
        setup("zones=\"east: n1-n3, west: n4\""),
        setup("zones=\"east: n1-n3, west: n3-n5\""),
        setup("zones=\"east: n1-n3, east: n4 n5\""),
        setup("zones=\"9: n1-n5\""),
        setup("zones=\"east: n3-n1\""),
        setup("nodes=3 zones=\"east: n1-n3, west: n4\""),
        setup("zone-latency=far"),
        setup("latencies=\"shout: constant-1ms\""),
        setup("latencies=\"n1 to n9: constant-1ms\""),
        setup("latencies=\"write: constant\""),
    ];
    expect![[r#"
        line 2, column 15: expected n to be a number from 1 to the number of nodes, 3, found n=4. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 19: expected r to be a number from 1 to N = 3, or one, quorum or all, found r=0. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 19: expected w to be a number from 1 to N = 3, or one, quorum or all, found w=4. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: expected w to be a number from 1 to N = 2, or one, quorum or all, found w=3. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: expected nodes to be a number from 1 to 64, found nodes=65. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: expected engine to be memory, buffered or log, found engine=paper. Example: `setup engine=log`
        line 2, column 7: expected versions to be dotted, clocks or lww, found versions=maybe. Example: `setup versions=lww`
        line 2, column 7: expected clock-pairs to be a number from 1 to 64, found clock-pairs=0. Example: `setup clock-pairs=3`
        line 2, column 7: expected flush-every to be a duration from 1us to 3650d, such as 25ms, found flush-every=0s. Example: `setup flush-every=2s`
        line 2, column 7: expected nodes to be a number from 1 to 64, found nodes=0. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 15: expected nodes only once, found nodes=6. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: expected nodes to be a number from 1 to 64, found nodes=five. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: expected NAME=VALUE, such as nodes=5, n=3 or mode=strict, found colour. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: expected partitions to be a power of two from 2 to 1024, found partitions=100. Example: `setup partitions=16`
        line 2, column 7: expected exchange-every to be off or a duration from 100ms to 3650d, such as 5s, found exchange-every=10ms. Example: `setup anti-entropy=never`
        line 2, column 16: expected partitions to be at least the number of nodes, 60, found partitions=32. Example: `setup partitions=16`
        line 2, column 7: expected latency to be a minimum that does not exceed the maximum, found latency=uniform-9ms-1ms. Example: `setup latency=constant-5ms`
        line 2, column 7: expected seed to be a number from 0 to 18446744073709551615, found seed=18446744073709551616. Example: `setup seed=7`
        line 2, column 7: expected probe-every to be a duration from 1us to 3650d, such as 25ms, found probe-every=0s. Example: `setup probe-every=1s`
        line 2, column 7: expected strategy to be a number from 1 to 3, found strategy=4. Example: `setup strategy=1`
        line 2, column 7: expected tokens to be a number from 1 to 256, found tokens=0. Example: `setup tokens=4`
        line 2, column 27: expected tokens to be fewer: 49152 tokens of all nodes together, expected from 1 to 32768, found tokens=256. Example: `setup tokens=4`
        line 2, column 7: expected partitions to be at least 9, the sum of the weights, found partitions=8. Example: `setup partitions=16`
        line 2, column 7: expected weights to be nodes and their weights from 1 to 16, such as "n1: 2, n4-n6: 3", found weights=2. Example: `setup weights="n1: 2, n3-n5: 3"`
        line 2, column 7: expected weights to be nodes and their weights from 1 to 16, such as "n1: 2, n4-n6: 3", found weights=n1: 17. Example: `setup weights="n1: 2, n3-n5: 3"`
        line 2, column 7: expected weights to be n1 only once, found weights=n1: 2, n1: 3. Example: `setup weights="n1: 2, n3-n5: 3"`
        line 2, column 7: expected weights to be nodes from n1 to n5, found weights=n6: 2. Example: `setup weights="n1: 2, n3-n5: 3"`
        line 2, column 7: expected zones to be zones and their nodes, such as "east: n1-n3, west: n4 n5", found zones=east. Example: `setup zones="East: n1-n3, West: n4 n5"`
        line 2, column 7: expected zones to be every node from n1 to n5, found zones=east: n1-n3, west: n4. Example: `setup zones="East: n1-n3, West: n4 n5"`
        line 2, column 7: expected zones to be n3 only once, found zones=east: n1-n3, west: n3-n5. Example: `setup zones="East: n1-n3, West: n4 n5"`
        line 2, column 7: expected zones to be east only once, found zones=east: n1-n3, east: n4 n5. Example: `setup zones="East: n1-n3, West: n4 n5"`
        line 2, column 7: expected zones to be named with a letter, then letters, digits, `_` or `-`, in at most 16 characters (`9` is not), found zones=9: n1-n5. Example: `setup zones="East: n1-n3, West: n4 n5"`
        line 2, column 7: expected zones to be zones and their nodes, such as "east: n1-n3, west: n4 n5", found zones=east: n3-n1. Example: `setup zones="East: n1-n3, West: n4 n5"`
        line 2, column 15: expected zones to be every node from n1 to n3, found zones=east: n1-n3, west: n4. Example: `setup zones="East: n1-n3, West: n4 n5"`
        line 2, column 7: expected zone-latency to be same or constant-5ms, uniform-1ms-9ms (minimum, maximum), lognormal-4ms-15ms (median, 99th percentile), exponential-6ms (mean) or pareto-1ms-2.5 (minimum, shape from 0.5 to 100), with durations from 1us to 60s; optionally a tail and its probability, as in pareto-235us-10+0.0878-exponential-602us, found zone-latency=far. Example: `setup zone-latency=constant-9ms`
        line 2, column 7: expected latencies to be message types or links and their latencies, such as "write: exponential-6ms, n1 to n3: constant-40ms, read n1 to n2: constant-9ms", found latencies=shout: constant-1ms. Example: `setup latencies="write: constant-6ms"`
        line 2, column 7: expected latencies to be limited to nodes from n1 to n5, found latencies=n1 to n9: constant-1ms. Example: `setup latencies="write: constant-6ms"`
        line 2, column 7: expected latencies to be constant-5ms, uniform-1ms-9ms (minimum, maximum), lognormal-4ms-15ms (median, 99th percentile), exponential-6ms (mean) or pareto-1ms-2.5 (minimum, shape from 0.5 to 100), with durations from 1us to 60s; optionally a tail and its probability, as in pareto-235us-10+0.0878-exponential-602us, found latencies=write: constant. Example: `setup latencies="write: constant-6ms"`"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn keys_and_values_that_are_too_long_are_refused_and_unicode_is_not() {
    assert_eq!(with(&format!("at 1s c1 put \"{}\" \"x\"", "k".repeat(256))), "no error");
    assert_eq!(with(&format!("at 1s c1 put k \"{}\"", "v".repeat(4096))), "no error");
    let errors = [
        with(&format!("at 1s c1 put \"{}\" \"x\"", "k".repeat(257))),
        with(&format!("at 1s c1 put k \"{}\"", "v".repeat(4097))),
    ];
    expect![[r#"
        line 3, column 14: expected a key of at most 256 bytes, found kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk.... Example: `c1 put basket "milk and eggs" via n1 w=2`
        line 3, column 16: expected a value of at most 4096 bytes, found vvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvv.... Example: `c1 put basket "milk and eggs" via n1 w=2`"#]].assert_eq(&errors.join("\n"));
    assert_eq!(
        with("at 1s c1 put \"🛒 \\u00e9\\ud83d\\ude00\" \"<b>x</b> \\\"q\\\"\""),
        "no error"
    );
}

#[test]
fn limits_on_text_and_commands_are_enforced() {
    let line = "at 1s heal\n";
    let many = format!("dynamo 1\nsetup nodes=5\n{}", line.repeat(10_001));
    expect![
        "line 10003, column 1: expected at most 10000 commands, found at. Example: `at 2s heal`"
    ]
    .assert_eq(&error(&many));
    let long = format!("dynamo 1\nsetup nodes=5\n#{}\n", "x".repeat(1_000_000));
    expect!["line 1, column 1: expected a script of at most 1000000 bytes, found 1000025 bytes"]
        .assert_eq(&error(&long));
}

#[test]
fn an_operation_without_a_number_is_numbered_once() {
    let text = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\nat 1s c1 get a\nat 2s c1.1 get b\n\
                at 3s c1 get c\n";
    let script: Script = text.parse().expect("a script");
    expect![[r#"
        dynamo 1
        setup nodes=5 n=3 r=2 w=2 seed=7
        at 1s c1.2 get a
        at 2s c1.1 get b
        at 3s c1.3 get c
    "#]]
    .assert_eq(&script.to_string());
}

#[test]
fn a_run_without_a_setup_has_the_usual_one() {
    let read = |text: &str| text.parse::<Script>().unwrap();
    let lines = "at 1s c1 put cart milk\nuntil 2s\n";
    assert_eq!(
        read(&format!("dynamo 1\n# A title\n{lines}")),
        read(&format!("dynamo 1\n# A title\nsetup\n{lines}"))
    );
    assert_eq!(read("dynamo 1").setup, Setup::default());
}

#[test]
fn comments_stay_with_the_lines_that_they_stand_before() {
    let text = "dynamo 1\n# title\n# more\nsetup nodes=5 n=3 r=2 w=2 seed=7\n# why\nat 1s heal\n\
                until 2s\nexpect durability convergence=counted\n# end\n";
    let script: Script = text.parse().expect("a script");
    assert_eq!(script.to_string(), text);
    assert_eq!(script.title(), Some("title"));
}

proptest! {
    #[test]
    fn what_is_written_is_read_back(
        setup in layout(), lines in proptest::collection::vec(line(), 0..8),
    ) {
        let mut script = Script::new(setup);
        script.lines = distinct(lines);
        let text = script.to_string();
        let read: Script = text.parse().map_err(|error| {
            TestCaseError::fail(format!("{error}\n{text}"))
        })?;
        prop_assert_eq!(read, script);
    }

    #[test]
    fn hostile_text_never_panics(text in "\\PC{0,200}", lines in proptest::collection::vec("\\PC{0,40}", 0..6)) {
        let _ = text.parse::<Script>();
        let _ = with(&lines.join("\n"));
        for line in &lines {
            let _ = with(&format!("at 1s {line}"));
            let _ = with(&format!("when {line}"));
            let _ = setup(line);
        }
    }

    #[test]
    fn a_script_with_characters_changed_never_panics(
        at in any::<prop::sample::Index>(), c in any::<char>(), lines in proptest::collection::vec(line(), 1..4),
    ) {
        let mut script = Script::new(Setup::default());
        script.lines = distinct(lines);
        let mut characters: Vec<char> = script.to_string().chars().collect();
        let at = at.index(characters.len());
        characters[at] = c;
        let _ = characters.into_iter().collect::<String>().parse::<Script>();
    }
}
