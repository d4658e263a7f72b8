//! Textbook rings: chosen token and key positions, and display names.

use dynamo_core::ring::{Position, RingCopy};
use dynamo_core::{Key, NodeId, Ring, Strategy};
use dynamo_sim::history::Saved;
use dynamo_sim::history::link::Link;
use dynamo_sim::script::FIELDS;
use dynamo_sim::{Moment, Run, Script, Setup, Time, swarm};
use dynamo_testkit::{key, parse};

const ABCD: &str = r#"nodes=3 n=2 positions="A: 10, B: 45, C: 72, D: 60" key-positions="K: 50""#;

fn script(setup: &str, lines: &str) -> Script {
    parse(&format!("dynamo 1\nsetup {setup}\n{lines}"))
}

/// The tokens of all members, on a scale of 100.
fn tokens(ring: &Ring) -> Vec<u32> {
    let all = ring.members().iter().flat_map(|member| ring.marks_of(member.node));
    all.map(|at| at.on_scale(100)).collect()
}

/// The nodes that have a key on disk.
fn holders(run: &Run, name: &str, millis: u64) -> String {
    let view = run.view_at(Moment::at(Time(millis * 1_000)));
    let nodes = view.nodes.iter().filter(|(_, node)| node.replica(&key(name)).is_some());
    nodes.map(|(node, _)| view.name(*node)).collect()
}

#[test]
fn the_documented_exercise_has_the_documented_result() {
    let (_, section) = include_str!("../../docs/formats.md").split_once("### Textbook").unwrap();
    let run = Run::new(
        section.split("```").nth(1).unwrap().strip_prefix("dynamo\n").unwrap().parse().unwrap(),
    );
    assert_eq!(holders(&run, "cart", 900), "AC");
    assert_eq!(holders(&run, "cart", 30_000), "CD");
}

#[test]
fn an_even_ring_follows_the_number_of_nodes_and_allows_any_strategy() {
    let even = Setup::default().evenly_spaced();
    assert_eq!(even, script("positions=Even", "").setup);
    assert_eq!((tokens(&even.ring()), even.ring().scale()), (vec![20, 40, 60, 80, 0], None));
    assert_eq!(even.ring().preference(&key("basket"), 3).primaries(), [1, 2, 3].map(NodeId));
    assert_eq!(tokens(&Setup { nodes: 4, ..even }.ring()), [25, 50, 75, 0]);
    for (more, ranges) in [("strategy=3", 64), ("tokens=16", 80), ("weights=\"n1: 3\"", 7)] {
        let script = script(&format!("positions=even {more}"), "");
        assert_eq!(script.setup.ring().partitions().len(), ranges);
        assert_eq!(script.to_string().parse(), Ok(script));
    }
}

#[test]
fn a_joiner_splits_the_largest_range_and_positions_survive_other_strategies() {
    let join = |ring: Ring, node| ring.with_member(NodeId(node).into()).unwrap();
    let even = Setup::default().evenly_spaced().ring();
    for other in [Strategy::RandomRanges { tokens: 8 }, Strategy::EqualShares { partitions: 64 }] {
        let ring = join(join(even.clone(), 6).with_strategy(other).unwrap(), 7);
        assert_eq!(Ring::try_from(RingCopy::of(&ring)).as_ref(), Ok(&ring));
        let back = ring.with_strategy(Strategy::RandomRanges { tokens: 1 }).unwrap();
        assert_eq!(tokens(&back), [20, 40, 60, 80, 0, 10, 30]);
    }
    assert_eq!(tokens(&join(script(ABCD, "").setup.ring(), 5)), [10, 45, 72, 91]);
    let reserved = script(r#"nodes=1 n=1 positions="A: 0, B: 50""#, "").setup.ring();
    assert_eq!(tokens(&join(join(reserved, 3), 2)), [0, 50, 51]);
    let crowded = script(r#"nodes=64 scale=4 positions="A: 1""#, "").setup.ring();
    assert_eq!(crowded.partitions().len(), 64);
}

#[test]
fn a_key_at_a_token_belongs_to_it() {
    let setup =
        r#"nodes=2 n=1 positions="A: 10 60, B: 30 80" key-positions="a:1: 60, b=61, c: 99""#;
    let ring = script(setup, "").setup.ring();
    let owner = |name| ring.preference(&key(name), 1).primaries()[0].0;
    assert_eq!(["a:1", "b", "c"].map(owner), [1, 2, 1]);
    assert!(ring.is_key_placed(&key("b")) && !ring.is_key_placed(&key("B")));
    for scale in [2, 7, 100, 360, 1_000_000] {
        assert!((0..scale).all(|at| Position::from_scale(at, scale).on_scale(scale) == at));
    }
}

#[test]
fn anti_entropy_and_client_libraries_use_chosen_positions() {
    for (at, replicas) in [(5, "AB"), (30, "BC"), (50, "AC")] {
        let setup = ABCD.replace("50", &at.to_string()) + " driven=client";
        let lines = "at 0s c1 put K x\nat 100ms c2 get K\nat 1s wipe C\nat 2s restart C\nuntil 30s";
        let run = Run::new(script(&setup, lines));
        assert_eq!(holders(&run, "K", 30_000), replicas);
        let view = run.view_at(Moment::at(Time(900_000)));
        let rows = dynamo_sim::transcript::rows(run.trace(), view.moment.time);
        let reads = rows.iter().filter(|row| row.what.starts_with("read "));
        assert_eq!(reads.count(), 2, "the library asks the two replicas and no other node");
    }
}

#[test]
fn names_are_read_and_printed_but_keys_and_values_stay() {
    let lines = "at 0s crash B\nat 1s c1.1 put n1 \"via n2 B\" via A\nat 1s rot C n1\n\
                 at 2s cut A c1 from C\nwhen hint-kept by=A key=B restart B\n";
    let named = script(ABCD, lines);
    assert!(named.to_string().ends_with(lines), "{named}");
    assert_eq!(named.lines[4].to_string(), "when hint-kept by=n1 key=B restart n2");
    assert_eq!(named.setup.parse_command("Crash b"), "crash n2".parse());
    let link = Link { script: named.clone(), bookmark: None, recorded: None };
    assert_eq!(Link::read(&link.fragment().unwrap()), Some(Ok(link)));
    let file = format!("{named}branch \"x\" at 3s\nat 3s join D via A\n");
    assert_eq!(file.parse::<Saved>().unwrap().to_string(), file);
    let setup = script(r#"names="A, B, Ü" weights="B: 2" seeds=Ü"#, "").setup;
    assert_eq!((setup.members()[1].weight, setup.config.seeds[0]), (2, NodeId(3)));
    assert_eq!([3, 4].map(|node| setup.name(NodeId(node))), ["Ü", "n4"]);
}

#[test]
fn shrinking_keeps_the_positions_that_matter() {
    let setup = r#"nodes=3 n=1 scale=360 positions="A: 10, B: 200, C: 201" key-positions="K: 201""#;
    let on_c = |it: &Script| {
        assert_eq!(it.to_string().parse().as_ref(), Ok(it));
        let ring = it.setup.ring();
        ring.marks_of(NodeId(3)).any(|at| at == ring.position(&key("K")))
    };
    let small = dynamo_lab::shrink(script(setup, "at 1s crash A"), 200, on_c);
    assert!(small.lines.is_empty() && on_c(&small), "{small}");
}

#[test]
fn bad_input_is_explained() {
    for (text, expected) in [
        (r#"scale=100 positions="A: 100""#, "from 0 to 99 (`100`"),
        (r#"positions="A: 1, B: 1""#, "`1` appears twice"),
        (r#"positions="A: 1, a: 2""#, "`a` appears twice"),
        (r#"scale=-8..7 positions="A: 1 8""#, "from -8 to 7 (`8`"),
        (r#"positions="A: 1.5""#, "`1.5` is not one"),
        ("scale=7..-8", "a range such as -8..7"),
        (r#"positions="A: 1, B: 2, C: 3""#, "nodes=NUMBER"),
        (r#"positions="A:""#, "even, hashed, or a list"),
        (r#"names=A positions="B: 1""#, "`B` is neither"),
        (r#"names="A C1""#, "`C1` is one"),
        (r#"names="<b>""#, "`<b>` is not one"),
        (r#"scale=8 key-positions="k: -1""#, "from 0 to 7 (`-1`"),
        ("names=\"A B\"\nat 1s crash E", "or one of A, B"),
        ("\nat 1s join n6 at 60", "in the setup line"),
    ] {
        let error = format!("dynamo 1\nsetup {text}\n").parse::<Script>().unwrap_err().to_string();
        assert!(error.contains(expected), "{text}: {error}");
    }
}

#[test]
fn random_runs_on_textbook_rings_violate_no_check() {
    for seed in dynamo_seeds::seeds(60) {
        let mut script = swarm::script(seed);
        let keys = script.lines.iter().filter_map(|line| match &line.command {
            dynamo_sim::Command::Operation(it) => Some(it.key.clone()),
            _ => None,
        });
        let keys: std::collections::BTreeSet<Key> = keys.collect();
        script.setup.layout = Default::default();
        script.setup.layout.keys = keys.into_iter().zip((0..100).step_by(15)).collect();
        let positions = FIELDS.iter().find(|field| field.name == "positions").unwrap();
        let text = if seed % 2 == 0 { "even" } else { "A: 10, B: 45, C: 72, D: 60" };
        (positions.read)(&mut script.setup, text).unwrap();
        assert_eq!(script.to_string().parse().as_ref(), Ok(&script));
        assert_eq!(dynamo_lab::judge(&script).violation(), None, "seed {seed}");
    }
}

fn example(name: &str) -> Run {
    let all = dynamo_tests::transcripts();
    Run::new(all.iter().find(|it| it.name.starts_with(name)).unwrap().script())
}

#[test]
fn figure_2_has_the_replicas_of_the_paper() {
    assert_eq!(holders(&example("figure-2-a-key"), "K", 8_000), "BCD");
    let join = example("figure-2-a-node");
    let at = |millis| ["shoes", "milk", "tea"].map(|key| holders(&join, key, millis));
    assert_eq!(
        (at(900).join(" "), at(40_000).join(" ")),
        ("ABG ABC BCD".into(), "AGX ABX BCX".into())
    );
}

#[test]
fn figure_3_has_the_clocks_of_the_paper() {
    let run = example("figure-3");
    let rows = dynamo_sim::transcript::rows(run.trace(), run.known_until());
    let on_disk = rows.iter().filter(|row| row.who.ends_with("  ="));
    let mut clocks: Vec<_> =
        on_disk.filter_map(|row| Some(&row.what[row.what.find('[')?..])).collect();
    clocks.sort();
    assert_eq!(clocks, ["[Sx:1]", "[Sx:2 Sy:1]", "[Sx:2 Sz:1]", "[Sx:2]", "[Sx:3 Sy:1 Sz:1]"]);
}

#[test]
fn transcripts_use_display_names_and_leave_user_text_alone() {
    let run = Run::new(script(ABCD, "at 0s c1 put n1 n1\nat 1s join D\nuntil 200s"));
    let run = run.with_act(Moment::at(Time(190_000_000)), "crash n2".parse().unwrap());
    let text = dynamo_sim::transcript::transcript(run.script(), run.trace(), run.known_until());
    let (_, rows) = text.split_once("----").unwrap();
    assert!(rows.contains("put n1 \"n1\"") && rows.contains("join D"), "{rows}");
    assert!(!rows.contains("n2") && !rows.contains("n3") && !rows.contains("n4"), "{rows}");
}
