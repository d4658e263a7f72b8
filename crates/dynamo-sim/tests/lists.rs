//! Every list in a script has a limit, which its error states.

use dynamo_sim::{ParseError, Run, Script};

fn parse(line: &str) -> Result<Script, ParseError> {
    format!("dynamo 1\n{line}\n").parse()
}

/// So many items, each with its number in place of `#`.
fn list(item: &str, count: usize) -> String {
    (1..=count).map(|number| item.replace('#', &number.to_string())).collect()
}

#[test]
fn a_list_past_its_limit_is_rejected() {
    // Each line with an item for its `@`, a number of items that is too large, and the limit.
    for (line, item, count, limit) in [
        ("at 0s partition @ from @", "n1 ", 10_000, 512),
        ("at 0s partition @ from n2", "n1 ", 128, 128),
        ("at 0s hold n2 to @", "n1 ", 128, 128),
        ("at 0s heal n2 @", "from n1 ", 128, 128),
        ("at 0s partition zone a @", "from zone z# ", 128, 128),
        ("at 0s link n1 to n2 @", "loss=0 ", 600, 512),
        ("at 0s c1 get k @", "via n1 ", 600, 512),
        ("when quorum-met @ crash n1", "by=n1 ", 600, 512),
        ("@", "expect ring\n", 129, 128),
        ("setup weights=\"@: 2\"", "n1-n64 ", 10_000, 128),
        ("setup weights=\"@n1: 2\"", "n#: 2, ", 10_000, 128),
        ("setup zones=\"a: @\"", "n# ", 10_000, 128),
        ("setup zones=\"@a: n1\"", "z#: n#, ", 10_000, 128),
        ("setup client-zones=\"a: @\"", "c1-c64 ", 10_000, 128),
        ("setup latencies=\"@read: constant-1ms\"", "put: constant-1ms, ", 1_024, 1_024),
        ("setup names=\"@\"", "x# ", 10_000, 64),
        ("setup nodes=3 positions=\"n1: @\"", "# ", 10_000, 256),
        ("setup key-positions=\"@\"", "k#: 1, ", 10_000, 256),
    ] {
        let error = parse(&line.replace('@', &list(item, count))).expect_err(line).to_string();
        assert!(error.contains(&format!("at most {limit} ")), "{line}: {error}");
        assert!(error.len() < 300, "{line}: {error}");
    }
    assert!(parse(&format!("setup seeds=\"{}\"", list("n1-n64 ", 10_000))).is_err());
}

#[test]
fn a_partition_can_separate_every_node_and_client() {
    let groups = list("n# from c# from ", 64);
    let groups = groups.trim_end_matches("from ");
    let script = parse(&format!("setup nodes=64\nat 0s partition {groups}\nuntil 1ms"));
    let run = Run::new(script.expect("a script"));
    let view = run.view_at(dynamo_sim::Moment::end_of(run.script().horizon()));
    assert_eq!(view.links.cuts.iter().count(), 128 * 127);
}
