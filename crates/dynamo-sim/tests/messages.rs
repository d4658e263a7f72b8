//! The errors, suggestions and warnings that a first script gets.

use dynamo_core::Fact;
use dynamo_sim::script::{COMMANDS, SETTINGS, standard_term, unused_settings};
use dynamo_sim::transcript::{rows, transcript};
use dynamo_sim::{ParseError, Run, Script};

fn parse(text: &str) -> Result<Script, ParseError> {
    format!("dynamo 1\n{}\n", text.replace("; ", "\n")).parse()
}

#[test]
fn a_small_cluster_lowers_the_default_n() {
    for (short, full) in [("nodes=1", "nodes=1 n=1 r=1 w=1"), ("w=1 nodes=2", "nodes=2 n=2 w=1")] {
        assert_eq!(parse(&format!("setup {short}")), Ok(parse(&format!("setup {full}")).unwrap()));
    }
}

#[test]
fn an_error_names_the_real_cause() {
    for (text, expected) in [
        ("setup nodes=1 n=3", "from 1 to the number of nodes, 1, found n=3"),
        ("setup nodes=1 r=2", "expected r to be a number from 1 to N = 1"),
        ("setup nodes=64 weights=\"n1: 2\"", "weights, found the default partitions=64"),
        ("at 0s Alice put dinner Wednesday", "called c1, c2 and so on, up to c64), found Alice"),
        ("at 0s c65 get k", "up to c64), found c65"),
        ("at 0s n1 delete k", "up to c64), found n1"),
        ("at 0s partition c65 from n1", "up to c64), found c65"),
        ("at 0s c1.0 get k", "a request number of at least 1"),
        ("at 0s n3 crash", "as in `crash n3`"),
        ("at 0s copies=5%", "did you mean `set duplicates=5%`?"),
        ("at 0s set nodes 3", "nodes is fixed at setup"),
        ("setup w=EACH_QUORUM", "EACH_QUORUM is not modelled"),
        ("at 0s c1 put k v w=any", "ANY is not modelled"),
        ("at 0s explode", "partition, heal"),
    ] {
        let error = parse(text).expect_err(text).to_string();
        assert!(error.contains(expected), "{text}: {error}");
    }
}

#[test]
fn every_suggestion_is_valid_in_its_place_and_a_standard_term() {
    let keywords = SETTINGS.iter().map(|it| it.name).chain(COMMANDS.iter().map(|it| it.name));
    let keywords: Vec<_> = keywords.chain(Fact::NAMES).collect();
    let mut suggestions = 0;
    for word in keywords.iter().flat_map(|it| [*it, standard_term(it)]).chain(["timeout", "dc"]) {
        for place in ["setup _=?", "at 0s set _=?", "at 0s _ ?", "when _ ?"] {
            let error = |word: &str| parse(&place.replace('_', word).replace('?', "x")).err();
            let column = place.find('_').expect("a place") + 1;
            let error = |word: &str| error(word).filter(|it| it.column == column);
            let meant = [word.into(), format!("{word}z")].map(|it| error(&it)?.meant);
            for name in meant.iter().flatten().flat_map(|it| it.split('`').skip(1).step_by(2)) {
                suggestions += 1;
                let again = error(name).map(|it| it.to_string());
                let refusals = [
                    "not recognized",
                    "a command, such as",
                    "before a setting",
                    "NAME=VALUE",
                    "a field of the setup",
                ];
                let is_refused = again.is_some_and(|it| refusals.iter().any(|no| it.contains(no)));
                assert!(!is_refused, "{place}: {name} for {word}");
                assert!(
                    keywords.iter().all(|it| *it != name || standard_term(it) == name),
                    "{name}"
                );
            }
        }
    }
    assert!(suggestions > 400, "{suggestions}");
}

#[test]
fn a_setting_gets_a_warning_exactly_where_it_changes_nothing() {
    let play = |setup: &str, set: &str| {
        let text = format!(
            "setup {setup}; at 0s set {set}; at 0s crash n3; \
             at 0s workload rate=20 keys=8 length=1s; at 1s restart n3; until 3s"
        );
        let run = Run::new(parse(&text).expect(&text));
        let rows = rows(run.trace(), run.script().horizon());
        let rows = rows.iter().filter(|it| it.who != ">").map(ToString::to_string);
        (rows.collect::<Vec<_>>(), unused_settings(run.script(), &[]))
    };
    let zones = "zones=\"a: n1 n2, b: n3-n5\"";
    for (setting, off, on) in [
        ("num_tokens=256", "", "strategy=1"),
        ("partitions=8", "strategy=1", "strategy=2"),
        ("zone-delay=5ms", "", zones),
        ("zone-latency=constant-1ms", "", zones),
        ("ring-poll-every=100ms", "", "driven=client"),
        ("flush-every=10ms", "engine=log", "engine=buffered"),
        ("buffer-write=2ms", "", "engine=buffered"),
        ("clock-pairs=1", "versions=lww", "versions=clocks"),
        ("hint-scan-every=100ms", "hinted-handoff=off", ""),
        ("late=1s", "", "duplicates=0.2"),
    ] {
        for (setup, is_used) in [(off, false), (on, true)] {
            let (rows, warnings) = match setting {
                "late=1s" => play(setup, setting),
                _ => play(&format!("{setup} {setting}"), "retries=0"),
            };
            let has_effect = rows != play(setup, "retries=0").0;
            assert_eq!((has_effect, warnings.is_empty()), (is_used, is_used), "{setup} {setting}");
        }
    }
    let run = Run::new(parse("setup num_tokens=256; at 0s set checksums=off; until 1ms").unwrap());
    let text = transcript(run.script(), run.trace(), run.script().horizon());
    assert!(
        text.contains("(num_tokens) has no effect without strategy=1 or strategy=2."),
        "{text}"
    );
    assert!(text.contains("checksums has no effect without corruption."), "{text}");
}
