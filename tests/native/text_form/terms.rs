//! The standard terms of the field are aliases of the released keywords.

use dynamo_core::Fact;
use dynamo_sim::{Command, Run, Status};
use expect_test::expect;

use super::{script, setup, with};

fn assert_same(standard: &str, released: &str) {
    assert_eq!(script(standard), script(released), "{standard}");
}

#[test]
fn a_script_in_standard_terms_is_printed_with_the_released_keywords() {
    let standard = script(
        "nodes=6 rf=3 r=quorum w=all anti-entropy=off; at 0s kill n3; at 100ms c1 put basket milk; \
         when hint-stored restart n3; at 2s partition n1 n2 from n3 n4 n5 n6; at 3s heal; \
         at 4s decommission n5; until 30s",
    );
    expect![[r#"
        dynamo 1
        setup nodes=6 n=3 r=2 w=3 seed=1 exchange-every=never
        at 0s crash n3
        at 100ms c1.1 put basket "milk"
        when hint-kept restart n3
        at 2s cut n1 n2 from n3 n4 n5 n6
        at 3s heal
        at 4s leave n5
        until 30s
    "#]]
    .assert_eq(&standard.to_string());
}

#[test]
fn commands_settings_and_values_have_aliases() {
    for (standard, released) in [
        ("Replication_Factor=4 num_tokens=4 duplicates=1%", "n=4 tokens=4 copies=0.01"),
        ("max_hint_window=unlimited gc-grace=off anti-entropy=on", ""),
        ("max-hint-window=3h gc-grace=10 days", "max-hint-window=10800s gc-grace=864000s"),
        ("; at 0.5h set anti_entropy=10m", "; at 1800s set exchange-every=600s"),
        ("; at 0s set replica-timeout=1s", "; at 0s set answer-within=1s"),
        ("; at 0s set capacity=unlimited", "; at 0s set capacity=any"),
        ("; at 0s clock n1 -1 h", "; at 0s clock n1 -3600s"),
        ("; at 0s start n1; at 0s bootstrap n6", "; at 0s restart n1; at 0s join n6"),
        ("; at 0s removenode n1; at 0s rf 2", "; at 0s remove n1; at 0s replicas 2"),
        ("; at 0s hold n1 to n2; at 0s corrupt n1 k", "; at 0s clog n1 to n2; at 0s rot n1 k"),
        ("; at 0s drop read c1.1 n1 n2", "; at 0s lose read c1.1 n1 n2"),
        (
            "; when change-received change=decommission heal",
            "; when change-heard change=leave heal",
        ),
        // Names, keys and values are not translated.
        (
            "names=\"kill D\"; at 0s partition n1 D from n3",
            "names=\"kill D\"; at 0s cut kill n2 from n3",
        ),
    ] {
        assert_same(standard, released);
    }
}

#[test]
fn every_documented_event_name_stands_for_the_one_in_its_parentheses() {
    let (_, events) = include_str!("../../../docs/formats.md").split_once("### Protocol").unwrap();
    let pieces: Vec<&str> = events.split('`').collect();
    let pairs = pieces.windows(3).filter(|it| it[1] == " (" && Fact::NAMES.contains(&it[2]));
    let pairs: Vec<_> = pairs.collect();
    assert_eq!(pairs.len(), 33);
    for pair in pairs {
        assert_same(&format!("; when {} heal", pair[0]), &format!("; when {} heal", pair[2]));
    }
}

#[test]
fn consistency_levels_follow_n_and_the_zones() {
    let zones = "nodes=6 rf=6 zones=\"east: n1-n3, west: n4-n6\"";
    for (standard, released) in [
        ("w=QUORUM r=one rf=4", "w=3 r=1 rf=4"),
        ("rf=5; at 0s c1 get k r=all", "rf=5; at 0s c1 get k r=5"),
        ("; at 0s rf 5; at 9s set w=quorum", "; at 0s rf 5; at 9s set w=3"),
        (&format!("{zones} r=quorum"), &format!("{zones} r=4")),
        (
            &format!("{zones} r=quorum w=all mode=local-quorum"),
            &format!("{zones} w=3 mode=local-quorum"),
        ),
        (
            &format!("{zones}; at 0s c1 put k v w=quorum mode=local-quorum"),
            &format!("{zones}; at 0s c1 put k v w=2 mode=local-quorum"),
        ),
    ] {
        assert_same(standard, released);
    }
    assert_eq!(script("rf=5").setup.parse_command("set r=quorum"), "set r=3".parse());
    assert!("set r=quorum".parse::<Command>().is_err(), "N is unknown");
}

#[test]
fn durations_can_outlast_the_run() {
    let lines = "at 0s crash n3; at 1s c1 put basket v; at 2s c1 delete basket; at 3s restart n3; \
                 at 4s join n6; until 20s";
    let timed = |spec: &&dynamo_sim::script::SettingSpec| {
        setup(&format!("{}=2min", spec.name)) == "no error"
    };
    let names: Vec<_> =
        dynamo_sim::script::SETTINGS.iter().filter(timed).map(|it| it.name).collect();
    assert!(names.contains(&"gc-grace") && names.contains(&"exchange-every"), "{names:?}");
    for name in names {
        let run = Run::new(script(&format!("{name}=3650d; {lines}")));
        assert_eq!(run.script().to_string().parse().as_ref(), Ok(run.script()));
        assert_eq!(run.truncation(), None, "{name}");
        for found in dynamo_check::findings(&run) {
            assert_ne!(found.status, Status::Violated, "{name}: {found}");
        }
    }
}

#[test]
fn an_unknown_word_gets_the_closest_candidates() {
    let errors = [
        with("at 1s stop n3"),
        with("at 1s disconnect n3"),
        with("at 1s kil n3"),
        with("at 1s decomission n3"),
        with("at 1s set timeout=1s"),
        with("at 1s drop writes-ack c1.1 n1 n2"),
        with("when hint-replayed heal"),
        with("when node-down heal"),
        with("when tombstone-deleted heal"),
        setup("consistency=quorum"),
        setup("gc_grace_seconds=864000"),
        setup("max_hint_window_in_ms=10"),
        setup("hinted_handoff_enabled=false"),
        setup("datacenters=2"),
        setup("antientropy=off"),
    ];
    expect![[r#"
        line 3, column 7: stop is not recognized, did you mean `crash`, `pause` or `decommission`? Example: `crash n1 n2`
        line 3, column 7: disconnect is not recognized, did you mean `partition`, `hold` or `link`? Example: `partition n1 n2 from n3 n4 n5`
        line 3, column 7: kil is not recognized, did you mean `kill`? Example: `crash n1 n2`
        line 3, column 7: decomission is not recognized, did you mean `decommission`? Example: `decommission n3`
        line 3, column 11: timeout is not recognized, did you mean `replica-timeout` or `client-timeout`? Example: `set replica-timeout=50ms`
        line 3, column 12: writes-ack is not recognized, did you mean `write-ack`? Example: `drop write c1.1 n1 n3`
        line 3, column 6: hint-replayed is not recognized, did you mean `hint-delivered` or `hint-sent`? Example: `when hint-stored restart n3`
        line 3, column 6: node-down is not recognized, did you mean `suspected`? Example: `when hint-stored restart n3`
        line 3, column 6: tombstone-deleted is not recognized, did you mean `tombstone-collected`, `tombstone-retained` or `hint-deleted`? Example: `when hint-stored restart n3`
        line 2, column 7: consistency is not recognized, did you mean `r`, `w` or `mode`? Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: gc_grace_seconds is not recognized, did you mean `gc-grace`? Example: `setup gc-grace=30s`
        line 2, column 7: max_hint_window_in_ms is not recognized, did you mean `max-hint-window`? Example: `setup max-hint-window=30s`
        line 2, column 7: hinted_handoff_enabled is not recognized, did you mean `hinted-handoff`? Example: `setup hinted-handoff=off`
        line 2, column 7: datacenters is not recognized, did you mean `zones`, `client-zones` or `zone-delay`? Example: `setup zones="East: n1-n3, West: n4 n5"`
        line 2, column 7: antientropy is not recognized, did you mean `anti-entropy`? Example: `setup anti-entropy=never`"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn a_term_in_the_wrong_place_says_what_to_write() {
    let errors = [
        setup("rf=9"),
        setup("rf=2 n=2"),
        setup("r=most"),
        setup("r=LOCAL_QUORUM"),
        setup("max-hint-window=off"),
        setup("gc-grace=unlimited"),
        setup("capacity=20"),
        with("at 1s c1 get k r=most"),
        setup("nodes=3 names=\"A B C\"\nat 2s replace B with B"),
        with("at 1s replace n2 with N2"),
    ];
    expect![[r#"
        line 2, column 7: expected rf to be a number from 1 to the number of nodes, 5, found rf=9. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 12: expected n only once, found n=2. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: expected r to be a number from 1 to N = 3, or one, quorum or all, found r=most. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: expected r to be one, quorum or all (mode=local-quorum counts them within a zone), found r=LOCAL_QUORUM. Example: `setup nodes=5 n=3 r=2 w=2`
        line 2, column 7: expected max-hint-window to be unlimited or a duration from 1ms to 3650d, such as 3h, found max-hint-window=off. Example: `setup max-hint-window=30s`
        line 2, column 7: expected gc-grace to be off or a duration from 1ms to 3650d, such as 10d, found gc-grace=unlimited. Example: `setup gc-grace=30s`
        line 2, column 7: expected a field of the setup (write this one as `at 0s set capacity=20`), found capacity=20. Example: `set capacity=20`
        line 3, column 16: expected a node count of at least 1, or one, quorum or all, found r=most. Example: `c1 get basket via n1 r=2`
        line 3, column 22: expected a new name for the replacement (to rebuild B under its own name, use `wipe B`, `restart B` and `repair B`), found B. Example: `replace n3 with n6`
        line 3, column 23: expected a new name for the replacement (to rebuild N2 under its own name, use `wipe N2`, `restart N2` and `repair N2`), found N2. Example: `replace n3 with n6`"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn an_axis_accepts_aliases() {
    let axes = ["rf=5", "r=one,quorum,all"].map(|axis| axis.parse().unwrap());
    let cells = dynamo_lab::experiment::Experiment::new(&script(""), &axes).unwrap().cells;
    assert_eq!(cells.iter().map(|it| it.script.setup.quorum.r()).collect::<Vec<_>>(), [1, 3, 5]);
}
