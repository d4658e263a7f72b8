//! Scripts without a header, clients or times, and the examples in errors. ` / ` separates lines.

use dynamo_sim::history::Saved;
use dynamo_sim::randomness::Seed;
use dynamo_sim::script::{COMMANDS, SETTINGS, standard_term};
use dynamo_sim::transcript::transcript;
use dynamo_sim::{ParseError, Run, Script};

const HANDOFF: &str = "crash n3 / put basket milk / restart n3 / get basket";

fn parse(text: &str) -> Result<Script, ParseError> {
    text.replace(" / ", "\n").parse::<Saved>().map(|saved| saved.script())
}

#[test]
fn a_short_script_is_printed_in_full() {
    let printed = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=1\nat 0s crash n3\n\
                   at 3s c1.1 put basket \"milk\"\nat 6s restart n3\nat 9s c1.2 get basket\n";
    assert_eq!(parse(HANDOFF).unwrap().to_string(), printed);
}

#[test]
fn the_default_gap_leaves_time_for_a_handoff() {
    for seed in 0..20 {
        let mut script = parse(HANDOFF).unwrap();
        script.setup.seed = Seed(seed);
        let run = Run::new(script);
        let text = transcript(run.script(), run.trace(), run.script().horizon());
        let (before_get, _) = text.rsplit_once("c1.2 get basket").unwrap();
        assert!(before_get.contains("hint delivered to n3"), "{text}");
    }
}

#[test]
fn a_short_form_means_the_same_as_its_full_form() {
    for (short, full) in [
        ("at 1s put x 1 / get x", "at 1s c1 put x 1 / at 4s c1 get x"),
        ("heal / wait 20ms / heal / heal", "at 0s heal / at 20ms heal / at 3020ms heal"),
        ("wait 1s / sleep 2 s / c2 delete x", "at 3s c2 delete x"),
        ("at 2s+3 heal / wait 0s / heal", "at 2s+3 heal / at 2s+3 heal"),
        ("wait 9s / at 1s heal / heal", "at 1s heal / at 4s heal"),
        ("heal / when conflict get x / heal", "at 0s heal / when conflict c1 get x / at 3s heal"),
        ("heal / wait 1min", "at 0s heal / until 60s"),
        ("heal / wait 1ms", "at 0s heal"),
        ("heal all / expect ring / until 1s", "at 0s heal / until 1s / expect ring"),
        ("crash n1 n2 / recover n1", "at 0s crash n1 / at 0s crash n2 / at 3s restart n1"),
        ("setup names=\"A B\" / wipe A,B", "setup names=\"A B\" / at 0s wipe A / at 0s wipe B"),
        ("partition n1,n2 | n3,n4|n5", "at 0s cut n1 n2 from n3 n4 from n5"),
        ("setup n=4,sloppy=off", "setup n=4 mode=strict"),
        ("set r=1 sloppy = on", "at 0s set r=1 / at 0s set mode=sloppy"),
        ("get x via=n2 sloppy=off", "at 0s c1 get x via n2 mode=strict"),
        ("put sloppy=off", "at 0s c1 put sloppy off"),
        ("setup conflict=lww latency=5ms", "setup versions=lww latency=constant-5ms"),
        ("workload rate=9/s", "at 0s workload rate=9"),
        ("skew n1 +5s / slow n1 off", "at 0s clock n1 +5s / at 3s slow n1 1"),
        ("add n6 / isolate n1 n3", "at 0s join n6 / at 3s cut n1 n3 from n2 n4 n5 n6"),
        ("wipe n2 / crash all", "wipe n2 / crash n1 n3 n4 n5"),
        ("crash n1 n2 / remove n1 / restart all", "crash n1 n2 / remove n1 / restart n2"),
        ("setup names=all / crash all", "setup names=all / at 0s crash n1"),
        ("slow n1 10x", "at 0s slow n1 10"),
        ("put x Milk,eggs w=1", "at 0s c1 put x \"Milk,eggs\" w=1"),
        ("put x 'a',b'", "at 0s c1 put x \"a',b\""),
        (r#"put x {"A": ["} #"]} via n1"#, r#"at 0s c1 put x "{\"A\": [\"} #\"]}" via n1"#),
        ("# Title / heal # Why", "# Title / setup / # Why / at 0s heal"),
        ("heal / # Why / wait 1s / heal", "at 0s heal / # Why / at 1s heal"),
    ] {
        assert_eq!(parse(short), Ok(parse(&format!("dynamo 1 / {full}")).expect(full)), "{short}");
    }
}

#[test]
fn a_short_form_in_a_branch_means_the_same_as_its_full_form() {
    let file = |lines: &str| {
        let text = format!("put a x / at 9s get a / branch one at 1s{lines}");
        text.replace(" / ", "\n").parse::<Saved>().expect(lines)
    };
    for (short, full) in [
        (" / at 1s get b", " / at 1s c1.3 get b"),
        (" / at 1s c2 put b y / at 2s c2 delete b", " / at 1s c2.1 put b y / at 2s c2.2 delete b"),
        (" / at 1s get b / at 2s c1.3 get b", " / at 1s c1.4 get b / at 2s c1.3 get b"),
        (" replacing 1s / at 1s get b", " replacing 1s / at 1s c1.2 get b"),
        (" / at 1s get b / show at 2s of one", " / at 1s c1.3 get b / show at 2s of one"),
        (
            " / at 1s get b / branch child at 2s of one / at 2s get b",
            " / at 1s c1.3 get b / branch child at 2s of one / at 2s c1.4 get b",
        ),
        (
            " / at 1s get b / branch sibling at 2s / at 2s get b",
            " / at 1s c1.3 get b / branch sibling at 2s / at 2s c1.3 get b",
        ),
        (" / at 1s crash n1 n2 # Why", " / # Why / at 1s crash n1 / at 1s crash n2"),
        (" / at 1s set r=1 w=3", " / at 1s set r=1 / at 1s set w=3"),
    ] {
        assert_eq!(file(short), file(full), "{short}");
        assert_eq!(file(short).to_string().parse(), Ok(file(full)), "{short}");
    }
}

#[test]
fn a_node_beyond_the_limit_is_rejected_with_the_limit() {
    for (text, reason) in [
        ("setup nodes=64 / join n65", "at most 64 nodes, with IDs up to n64"),
        ("join n70", "at most 64 nodes, with IDs up to n64"),
        ("crash n1 / replace n1 with n65", "at most 64 nodes, with IDs up to n64"),
        ("crash n64", "there is no n64"),
    ] {
        let run = Run::new(parse(text).unwrap());
        let transcript = transcript(run.script(), run.trace(), run.script().horizon());
        assert!(transcript.contains(reason), "{transcript}");
    }
}

#[test]
fn other_texts_are_not_scripts() {
    for text in [
        "",
        " / ",
        "# Notes",
        "Setup",
        "Expect delays today",
        "Wait 5 minutes",
        "Put the kettle on.",
        "Get started / ----------- / Install it first.",
        "# A lesson / ```dynamo / crash n3 / ```",
        "branch a at 1s / at 1s heal / show at 1s",
    ] {
        assert!(parse(text).is_err(), "{text}");
    }
}

/// The example in the error of a text. It is a valid line, and the error is no list of names.
fn example(text: &str) -> String {
    let error = parse(text).expect_err(text);
    let example = error.example.as_deref().expect(text);
    assert!(parse(example).or_else(|_| parse(&format!("heal / {example}"))).is_ok(), "{error}");
    let message = error.to_string();
    assert!(message.contains(example) && message.matches(", ").count() < 14, "{message}");
    example.into()
}

#[test]
fn an_error_shows_a_valid_line_of_the_kind_that_was_meant() {
    for (text, start) in [
        ("put x hello world", "c1 put basket \"milk and eggs\""),
        ("put(x, 1)", "c1 put"),
        ("put x {\"a\": 1", "c1 put"),
        ("c2 read x", "c1 get"),
        ("get user from n3", "c1 get basket via"),
        ("heal / show n3", "c1 get"),
        ("at 0s workload 100/s for 5s", "workload rate="),
        ("restart all", "restart n1 n2"),
        ("n3 crash", "crash"),
        ("crahs n3", "crash"),
        ("isolate 3", "partition"),
        ("partition n1,n2 n3,n4", "partition"),
        ("join n6 n7 zone=east", "join"),
        ("crash n3 at 2s", "at 2s crash"),
        ("2s crash n3", "at 2s crash"),
        ("at 2 heal", "at 2s heal"),
        ("wait 5", "wait"),
        ("wiat 5s", "wait"),
        ("at 1h heal / heal", "wait"),
        ("nodes 5", "setup nodes="),
        ("set n=3", "setup nodes="),
        ("heal / setup n=3", "setup"),
        ("setup colour=red", "setup"),
        ("set colour=red", "set "),
        ("set los=1%", "set loss="),
        ("// why", "#"),
        ("heal / dynamo 1", "dynamo 1"),
        ("when n3 is down", "when"),
        ("until later", "until"),
        ("frobnicate", "put"),
    ] {
        assert!(example(text).starts_with(start), "{text}: {}", example(text));
    }
}

#[test]
fn every_command_and_setting_has_its_own_example() {
    for spec in &COMMANDS {
        for arguments in ["?", "x y z"] {
            let example = example(&format!("{} {arguments}", spec.name));
            assert!(example.starts_with(standard_term(spec.name)), "{example}");
        }
    }
    for spec in SETTINGS {
        for keyword in ["setup", "set"] {
            let example = example(&format!("{keyword} {}=-1", spec.name));
            assert!(example.contains(&format!(" {}=", standard_term(spec.name))), "{example}");
        }
    }
}
