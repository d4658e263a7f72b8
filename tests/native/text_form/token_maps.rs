//! Token maps as courses on Cassandra write them.

use dynamo_core::ring::RingCopy;
use dynamo_core::{Key, NodeId, Ring, Strategy};
use dynamo_scene::stage;
use dynamo_sim::{Moment, Run, Time};
use proptest::prelude::*;

use super::script;

const EXAM: &str =
    r#"nodes=3 n=2 positions="n1: 1 5 -1, n2: -6 -3, n3: -7" key-positions="row: 7""#;
const MURMUR3: &str = r#"nodes=3 n=2 key-positions="row: 9223372036854775807" positions="A: -9223372036854775808, B: -3074457345618258603, C: 3074457345618258602""#;

fn tokens(ring: &Ring, node: u16) -> Vec<i64> {
    ring.marks_of(NodeId(node)).filter_map(|at| ring.number(at)).collect()
}

fn replicas(ring: &Ring, key: &str) -> Vec<u16> {
    ring.preference(&Key::new(key).unwrap(), 2).primaries().iter().map(|node| node.0).collect()
}

#[test]
fn the_walk_wraps_from_the_highest_position_to_the_lowest_token() {
    for (setup, expected) in [(EXAM, [3, 2]), (MURMUR3, [1, 2])] {
        for driven in ["server", "client"] {
            let run = Run::new(script(&format!("{setup} driven={driven}; at 0s c1 put row x")));
            assert_eq!(replicas(&run.script().setup.ring(), "row"), expected);
            let view = run.view_at(Moment::at(Time(1_000_000)));
            let row = Key::new("row").unwrap();
            for (node, it) in &view.nodes {
                assert_eq!(it.replica(&row).is_some(), expected.contains(&node.0), "{node}");
            }
        }
    }
}

#[test]
fn a_map_is_printed_as_given_however_it_is_punctuated() {
    let exam = script(EXAM);
    assert!(exam.to_string().contains(EXAM.split_once("n=2").unwrap().1), "{exam}");
    let copied =
        "nodes=3 n=2 positions=\"N1: 1, 5, −1; N2: –6, -3; N3: -7\" key-positions=\"row: +7\"";
    assert_eq!(script(copied), exam);
}

#[test]
fn the_range_is_given_or_contains_all_positions() {
    for (setup, range) in [
        ("positions=\"A: 99\"", (0, 99)),
        ("positions=\"A: 100\"", (0, 127)),
        ("positions=\"A: 5\" key-positions=\"k: 900\"", (0, 999)),
        ("positions=\"A: -8 7\"", (-8, 7)),
        ("positions=\"A: -75 50\"", (-100, 99)),
        ("positions=\"A: 3\" scale=1..12", (1, 12)),
    ] {
        let script = script(&format!("nodes=1 n=1 {setup}"));
        let scale = script.setup.layout.bounds();
        assert_eq!((scale.first, scale.last), range, "{setup}");
        assert_eq!(script.to_string().parse(), Ok(script));
    }
}

#[test]
fn nodes_keep_their_own_number_of_tokens_through_membership_changes() {
    let ring = script(&EXAM.replace("-7", "-7, n4: 3 -5")).setup.ring();
    assert_eq!([1, 2, 3].map(|node| tokens(&ring, node)), [vec![-1, 1, 5], vec![-6, -3], vec![-7]]);
    let joined = ring.with_member(NodeId(4).into()).unwrap();
    assert_eq!(tokens(&joined, 4), [-5, 3]);
    let replaced = joined.with_replacement(NodeId(2), NodeId(5)).unwrap();
    assert_eq!(tokens(&replaced, 5), [-6, -3]);
    let single = replaced.with_strategy(Strategy::RandomRanges { tokens: 1 }).unwrap();
    assert_eq!([1, 3, 4, 5].map(|node| tokens(&single, node)), [[1], [-7], [3], [-6]]);
}

#[test]
fn the_ring_shows_the_numbers_as_given() {
    let texts = |setup: &str, suffix: &str| {
        let view = Run::new(script(setup)).view_at(Moment::at(Time(1)));
        let items = stage(&view, Some(&Key::new("row").unwrap()), None);
        let is_wanted =
            |id: &str| id == "key.name" || id.starts_with("number") || id.ends_with(suffix);
        let items = items.iter().filter(|item| is_wanted(&item.id));
        items.filter_map(|item| item.shape.text()).collect::<Vec<_>>().join(", ")
    };
    assert_eq!(texts(EXAM, "key.name"), "-7, -6, -3, -1, 1, 5, row at 7");
    let single = r#"nodes=2 n=1 positions="A: -40, B: 25" key-positions="row: -3""#;
    assert_eq!(texts(single, "subtitle"), "row at -3, -40, 25");
    assert_eq!(texts(MURMUR3, "subtitle"), "row at 9.2e18, -9.2e18, -3.0e18, 3.0e18");
}

proptest! {
    #[test]
    fn a_key_belongs_to_the_next_token_in_any_range(
        numbers in proptest::collection::vec(any::<i64>(), 4..12), shift in 0..62, at in any::<i64>(),
    ) {
        let mut all: Vec<(i64, u16)> = Vec::new();
        for (number, node) in numbers.iter().zip([1, 2, 3, 1, 1, 2].into_iter().cycle()) {
            if all.iter().all(|(other, _)| *other != number >> shift) {
                all.push((number >> shift, node));
            }
        }
        let list = |node| all.iter().filter(|it| it.1 == node).map(|it| format!(" {}", it.0)).collect::<String>();
        prop_assume!((1..=3).all(|node| !list(node).is_empty()));
        let (at, lists) = (at >> shift, format!("A:{}, B:{}, C:{}", list(1), list(2), list(3)));
        let script = script(&format!("nodes=3 positions=\"{lists}\" key-positions=\"k: {at}\""));
        let ring = script.setup.ring();
        let next = all.iter().filter(|it| it.0 >= at).min().or(all.iter().min()).unwrap();
        prop_assert_eq!(replicas(&ring, "k")[0], next.1);
        prop_assert!(tokens(&ring, next.1).contains(&next.0));
        prop_assert_eq!(ring.partitions().len(), all.len());
        prop_assert_eq!(Ring::try_from(RingCopy::of(&ring)), Ok(ring));
        prop_assert_eq!(script.to_string().parse(), Ok(script));
    }
}
