use super::*;
use crate::id::Key;

fn ring(count: u16, strategy: Strategy) -> Ring {
    let members: Vec<Member> = (1..=count).map(|node| NodeId(node).into()).collect();
    Ring::new(&members, strategy).unwrap()
}

/// Replaces the tokens with these positions and members.
fn place(ring: &mut Ring, tokens: &[(u128, u16)]) {
    ring.positions.fill(tokens.iter().map(|(at, _)| Position(*at)).collect());
    ring.tokens =
        tokens.iter().zip(0..).map(|(it, number)| Token { member: it.1, number }).collect();
}

proptest::proptest! {
    #[test]
    fn shortcuts_agree_with_a_new_ring_and_its_preference_lists(
        changes in proptest::collection::vec((0..6u8, 1..9u16, 1..4u8, 0..3usize), 1..12),
        n in 1..8u8,
    ) {
        let mut ring = ring(3, Strategy::RandomRanges { tokens: 2 });
        for (kind, node, weight, choice) in changes {
            let (node, tokens) = (NodeId(node), weight.into());
            let zone = crate::id::Zone::new(["a", "b", "c"][choice]).unwrap();
            let strategies = [
                Strategy::RandomRanges { tokens },
                Strategy::RandomOwners { tokens, partitions: 8 },
                Strategy::EqualShares { partitions: 32 },
            ];
            let next = match kind {
                0 => ring.without_member(node),
                1 => ring.with_replacement(ring.members[0].node, node),
                2 => ring.with_strategy(strategies[choice]),
                _ => ring.with_member(Member { node, weight, zone }),
            };
            ring = next.unwrap_or(ring);
            assert_eq!(Ring::try_from(RingCopy::of(&ring)).as_ref(), Ok(&ring));
            let mut primaries = ring.primaries(n);
            for (partition, _) in ring.partitions() {
                assert_eq!(primaries.of(partition), ring.preference_of(partition, n).primaries());
            }
        }
    }
}

#[test]
fn a_key_lies_at_the_md5_of_its_bytes() {
    let key = Key::new("").unwrap();
    assert_eq!(Position::of(&key).0, 0xd41d8cd98f00b204e9800998ecf8427e);
}

#[test]
fn a_position_on_a_token_belongs_to_it_and_the_top_wraps_to_partition_0() {
    let ring = ring(5, Strategy::EqualShares { partitions: 64 });
    let token = ring.token(Partition(9));
    assert_eq!(ring.partition_of(token), Partition(9));
    assert_eq!(ring.partition_of(Position(token.0 + 1)), Partition(10));
    assert_eq!(ring.partition_of(Position(0)), Partition(0));
    assert_eq!(ring.partition_of(Position(1)), Partition(1));
    assert_eq!(ring.partition_of(Position(u128::MAX)), Partition(0));
}

#[test]
fn two_tokens_on_one_place_end_one_range_and_the_walk_meets_both_nodes() {
    let mut ring = ring(3, Strategy::RandomRanges { tokens: 1 });
    place(&mut ring, &[(10, 0), (20, 1), (20, 2), (30, 0)]);
    ring.ends = Vec::from([10, 20, 30].map(Position));
    let met = |at| {
        let list = ring.preference_of(ring.partition_of(Position(at)), 3);
        list.primaries().iter().map(|node| node.0).collect::<Vec<u16>>()
    };
    assert_eq!(met(10), [1, 2, 3]);
    assert_eq!(met(11), [2, 3, 1]);
    assert_eq!(met(20), [2, 3, 1]);
    // After the last token, the first partition begins, across the top.
    assert_eq!(met(31), [1, 2, 3]);
    assert_eq!(met(0), [1, 2, 3]);
}

#[test]
fn one_token_makes_one_range_of_all_positions() {
    let ring = ring(1, Strategy::RandomRanges { tokens: 1 });
    let range = ring.range(Partition(0));
    assert!(
        [0, 1, range.end.0, range.end.0 + 1, u128::MAX]
            .iter()
            .all(|at| range.contains(Position(*at)))
    );
    assert_eq!(ring.share(NodeId(1)), 1_000_000);
}

#[test]
fn strategy_2_walks_from_the_end_of_the_range_not_from_the_key() {
    let mut ring = ring(2, Strategy::RandomOwners { tokens: 1, partitions: 2 });
    let half = 1 << 127;
    // n1 is within the first half, n2 directly after its end.
    place(&mut ring, &[(half - 5, 0), (half + 5, 1)]);
    let key = ring.partition_of(Position(half - 9));
    assert_eq!(ring.preference_of(key, 1).primaries(), [NodeId(2)]);
    assert_eq!(
        ring.preference_of(ring.partition_of(Position(half + 1)), 1).primaries(),
        [NodeId(1)]
    );
}

#[test]
fn the_marks_of_a_node_are_its_tokens_or_its_partitions() {
    let tokens = ring(3, Strategy::RandomRanges { tokens: 4 });
    let mut own = [0, 1, 2, 3].map(|number| Position::of_token(NodeId(2), number));
    own.sort();
    assert_eq!(tokens.marks_of(NodeId(2)).collect::<Vec<_>>(), own);
    assert_eq!(tokens.marks_of(NodeId(9)).count(), 0);
    let shares = ring(2, Strategy::EqualShares { partitions: 8 });
    assert_eq!(shares.marks_of(NodeId(1)).count(), 4);
}

#[test]
fn another_strategy_and_another_n_are_changes_that_keep_each_other() {
    let first = ring(4, Strategy::EqualShares { partitions: 8 });
    let second = first.with_replicas(2);
    let third = second.with_strategy(Strategy::RandomRanges { tokens: 4 }).unwrap();
    assert_eq!([&first, &second, &third].map(Ring::epoch), [0, 1, 2]);
    assert_eq!([&first, &second, &third].map(|it| it.replicas(3)), [3, 2, 2]);
}

#[test]
fn a_copy_that_names_an_owner_beyond_its_members_is_no_ring() {
    let mut copy = RingCopy::of(&ring(2, Strategy::EqualShares { partitions: 8 }));
    copy.owners[3] = 2;
    assert_eq!(Ring::try_from(copy), Err(BadRing::Nobody));
}

#[test]
fn positions_replicas_and_bad_rings_have_words() {
    let shown = |it: &dyn core::fmt::Display| alloc::format!("{it}");
    assert_eq!(shown(&Position(0xd41d_8cd9 << 96 | 7)), "d41d8cd9");
    let fallback = Role::Fallback { missing: NodeId(1) };
    let fallback = Replica { node: NodeId(4), role: fallback };
    let primary = Replica { node: NodeId(2), role: Role::Primary };
    assert_eq!([fallback, primary].map(|it| it.hint()), [Some(NodeId(1)), None]);
    let bad = Ring::new(&[NodeId(1).into()], Strategy::EqualShares { partitions: 3 });
    let why = "3 partitions, expected a power of two from 2 to 32768";
    assert_eq!(shown(&bad.unwrap_err()), why);
}
