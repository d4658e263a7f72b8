//! Scripts that parse, but would not do what they say.

use dynamo_sim::history::Saved;
use dynamo_sim::script::{misreading, printed_misreading};
use dynamo_sim::{Moment, Run, Script, swarm};

const ZONES: &str = "setup nodes=6 rf=6 zones=\"east: n1-n3, west: n4-n6\"";

/// The error for a script with `; ` between its lines, which must parse as it always did.
fn error(lines: &str) -> Option<String> {
    let text = lines.replace("; ", "\n");
    text.parse::<Saved>().expect(lines);
    misreading(&text).map(|error| error.to_string())
}

#[test]
fn a_level_that_a_later_line_outdates_is_an_error_with_the_remedy() {
    for (script, line, remedy) in [
        ("setup rf=3 r=quorum w=quorum; rf 5", 2, "`set r=3 w=3` after this line, or `r=2 w=2`"),
        ("set W = ALL; put k v; at 9s replicas 4; get k", 3, "`set w=4` after"),
        ("setup rf=5 r=quorum; rf 3", 2, "`set r=2` before"),
        ("setup r=quorum w=quorum; rf 5; set r=3", 2, "w=3` after"),
        ("setup r=quorum; rf 5; get k; set r=3", 2, "`set r=3` after"),
        (&format!("{ZONES} r=quorum; set mode=local-quorum"), 2, "`set r=2` before"),
        ("setup r=quorum; at 1s rf 5; at 9s set r=3; at 2s get k", 2, "`set r=3` after"),
        ("setup r=all; branch a at 1s; at 1s set r=1; branch b at 1s; at 1s rf 5", 5, "`set r=5`"),
        ("setup r=all; until 5s; branch b at 1s; at 1s rf 5", 4, "`set r=5` after"),
    ] {
        let error = error(script).expect(script);
        assert!(error.starts_with(&format!("line {line},")) && error.contains(remedy), "{error}");
    }
}

#[test]
fn levels_that_stay_right_and_the_remedies_are_accepted() {
    for script in [
        "setup r=2 w=2; rf 5; get k r=quorum",
        "setup r=one w=two; rf 5",
        "setup r=quorum; at 5s rf 5; at 1s get k; at 5s set r=3",
        "setup r=quorum w=quorum; rf 5; set r=3 w=3; get k",
        "setup r=quorum w=quorum; rf 5; set r=quorum; set w=quorum; get k",
        "setup rf=5 r=quorum; set r=2; rf 3",
        "setup rf=4 r=quorum; rf 5",
        "setup r=quorum; set mode=strict",
        "put k \"w=all\" w=all; rf 5 # r=quorum",
    ] {
        assert_eq!(error(script), None, "{script}");
    }
}

#[test]
fn a_ring_label_that_reads_as_an_id_is_an_error_with_the_remedy() {
    for (nodes, positions, label) in [
        (2, "N20: 20, N60: 60", "N20"),
        (3, "N1: 1, N8: 8, N14: 14", "N8"),
        (2, "N1: 1, N3: 3", "N3"),
        (2, "n10: 5, n20: 50", "n10"),
    ] {
        let text = format!("# A ring\nsetup nodes={nodes} n=1 positions=\"{positions}\"\n");
        let error = misreading(&text).expect(positions);
        assert_eq!((error.line, error.found.as_str()), (2, label));
        assert_eq!(text.lines().nth(1).and_then(|it| it.find(label)), Some(error.column - 1));
        assert!(printed_misreading(&text.parse().expect("a script")).is_some());
    }
}

#[test]
fn positions_of_nodes_that_may_join_are_accepted() {
    for script in [
        "setup nodes=2 positions=\"P20: 20, P60: 60\"",
        "setup nodes=2 positions=\"n1: 20, n2: 60, n9: 9\"",
        "setup nodes=5 positions=\"n6: 90, n7: 10\"",
        "setup nodes=5 positions=\"n20: 20\"; join n20",
    ] {
        assert_eq!(error(script), None, "{script}");
    }
    assert!((0..200).all(|seed| misreading(&swarm::script(seed).to_string()).is_none()));
}

#[test]
fn a_join_without_a_zone_among_zones_is_an_error_with_the_remedy() {
    for (lines, line) in [
        ("join n7", 2),
        ("bootstrap n7 weight=2 via n1 # zone=east", 2),
        ("when hint-stored add n7", 2),
        ("decommission n6; join n6", 3),
        ("join n7 zone=east; join n8", 3),
        ("join n7 zone=home; join n8", 3),
        ("until 5s; branch b at 1s; at 1s join n7", 4),
        ("until 5s; branch a at 1s; at 1s join n7 zone=home; branch b at 1s; at 1s join n7", 6),
    ] {
        let error = error(&format!("{ZONES}; {lines}")).expect(lines);
        assert!(error.starts_with(&format!("line {line},")), "{error}");
        assert!(error.contains("`zone=east` or `zone=west`"), "{error}");
    }
}

#[test]
fn a_single_typed_join_needs_its_zone_too() {
    let setup = ZONES.parse::<Script>().expect("a script").setup;
    let error = setup.parse_commands("join n7").expect_err("no zone");
    assert!(error.expected.contains("`zone=east` or `zone=west`"), "{error}");
    assert!(setup.parse_commands("join n7 zone=home").is_ok());
}

/// Lesson files and the checksums of saved files contain the printed script.
#[test]
fn a_stored_join_without_a_zone_is_printed_as_before_and_has_the_notice() {
    for lines in ["at 1s join n7", "branch b at 1s\nat 1s join n7\nshow at 1s of b"] {
        let saved: Saved = format!("{ZONES}\n{lines}").parse().expect(lines);
        assert!(saved.to_string().contains("\nat 1s join n7\n"), "{saved}");
        assert!(printed_misreading(&saved.script()).is_some(), "{saved}");

        let named: Saved = saved.to_string().replace("n7", "n7 zone=home").parse().expect(lines);
        let [stored, named] = [saved, named].map(|it| Run::new(it.script()).trace().hash());
        assert_eq!(stored, named);
    }
}

#[test]
fn a_join_whose_zone_is_clear_is_accepted_also_after_printing() {
    for script in [
        "join n6",
        "setup zones=\"home: n1-n3, away: n4 n5\"; join n6",
        &format!("{ZONES}; join n7 zone=north; crash n1; replace n1 with n8"),
        &format!("{ZONES}; join n7 Zone = home weight=2 via n1; join n8 zone=home"),
        &format!("{ZONES} names=\"A B C D E F G\"; join G zone=home via A"),
        &format!("{ZONES}; branch b at 1s; at 1s join n7 zone=home; show at 1s of b"),
    ] {
        assert_eq!(error(script), None, "{script}");
        let saved: Saved = script.replace("; ", "\n").parse().expect(script);
        assert_eq!(misreading(&saved.to_string()), None, "{saved}");
        assert_eq!(printed_misreading(&saved.script()), None, "{saved}");
        assert_eq!(saved.to_string().parse(), Ok(saved));
    }
}

/// The page and `shrink` build scripts from commands, and not from text.
#[test]
fn a_script_that_a_program_builds_names_the_zone_home() {
    let mut script: Script = ZONES.parse().expect("a script");
    script.insert(Moment::default(), "join n7".parse().expect("a command"));
    assert!(script.to_string().contains("join n7 zone=home"), "{script}");

    let random = (0..2_000).flat_map(|seed| [swarm::script(seed), swarm::calm_script(seed)]);
    let printed: Vec<String> = random.map(|script| script.to_string()).collect();
    assert!(printed.iter().any(|text| text.contains("zone=home")));
    for text in printed.iter().filter(|text| text.contains(" join ")) {
        assert_eq!(misreading(text), None, "{text}");
    }
}
