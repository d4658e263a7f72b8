//! The invariants of every ring, whatever its strategy, weights and zones (INV-P*, INV-L*), and
//! what moves when a node joins or leaves.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_core::ring::{Partition, Position, Replica};
use dynamo_core::{BadRing, Key, Member, NodeId, Ring, Strategy as Placement, Strictness, Zone};
use proptest::prelude::*;

/// This many neighbouring partitions have distinct owners where possible.
const SPACING: usize = 4;

fn member(node: u16, weight: u8, zone: u8) -> Member {
    let zone = Zone::new(["east", "west", "north"][usize::from(zone)]).unwrap();
    Member { node: NodeId(node), weight, zone }
}

fn equals(count: u16) -> Vec<Member> {
    (1..=count).map(|node| NodeId(node).into()).collect()
}

/// Strategies 1 and 2.
fn by_tokens() -> impl Strategy<Value = Placement> {
    prop_oneof![
        (1u16..20).prop_map(|tokens| Placement::RandomRanges { tokens }),
        (1u16..20, 3u32..9)
            .prop_map(|(tokens, q)| Placement::RandomOwners { tokens, partitions: 1 << q }),
    ]
}

fn placement() -> impl Strategy<Value = Placement> {
    let equal = (6u32..9).prop_map(|q| Placement::EqualShares { partitions: 1 << q });
    prop_oneof![by_tokens(), equal]
}

/// Up to 15 nodes of weights 1 to 3 in up to 3 zones.
fn members(from: usize) -> impl Strategy<Value = Vec<Member>> {
    let one = (1u8..4, 0u8..3);
    proptest::collection::vec(one, from..16).prop_map(|all| {
        let named = (1..).zip(all);
        named.map(|(node, (weight, zone))| member(node, weight, zone)).collect()
    })
}

fn primaries(ring: &Ring, key: &Key, n: u8) -> BTreeSet<NodeId> {
    ring.preference(key, n).primaries().iter().copied().collect()
}

fn keys() -> impl Iterator<Item = Key> {
    (0..200).map(|number| Key::new(format!("k{number}")).unwrap())
}

fn owners(ring: &Ring) -> Vec<NodeId> {
    ring.partitions().map(|(_, owner)| owner).collect()
}

fn counts(ring: &Ring) -> BTreeMap<NodeId, usize> {
    let mut counts: BTreeMap<NodeId, usize> =
        ring.members().iter().map(|member| (member.node, 0)).collect();
    for owner in owners(ring) {
        *counts.entry(owner).or_default() += 1;
    }
    counts
}

/// No node has more partitions for each unit of weight than another would have with one partition
/// more.
fn is_fair(ring: &Ring) -> bool {
    let counts = counts(ring);
    let pairs = ring.members().iter().map(|it| (counts[&it.node], usize::from(it.weight)));
    let pairs: Vec<_> = pairs.collect();
    let fair = |(has, weight): &(usize, usize)| {
        pairs.iter().all(|(other, other_weight)| has * other_weight <= (other + 1) * weight)
    };
    pairs.iter().all(fair)
}

/// The number of partitions from which the next `SPACING` owners are not distinct, also across
/// position 0.
fn crowded(ring: &Ring) -> usize {
    let owners = owners(ring);
    let window = |start: usize| {
        (start..start + SPACING).map(|at| owners[at % owners.len()]).collect::<BTreeSet<_>>()
    };
    (0..owners.len()).filter(|start| window(*start).len() < SPACING).count()
}

/// Whether no node has more than every eighth partition, twice the spacing.
fn is_roomy(ring: &Ring) -> bool {
    let weights = || ring.members().iter().map(|member| usize::from(member.weight));
    weights().max().unwrap() * 2 * SPACING <= weights().sum()
}

fn moved(before: &Ring, after: &Ring) -> usize {
    owners(before).iter().zip(owners(after)).filter(|(was, is)| **was != *is).count()
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn ranges_tile_the_ring_and_every_position_lies_in_exactly_one(
        placement in placement(), members in members(1),
        positions in proptest::collection::vec(any::<u128>(), 8),
    ) {
        let ring = Ring::new(&members, placement).unwrap();
        let ranges: Vec<(Partition, _)> =
            ring.partitions().map(|(it, _)| (it, ring.range(it))).collect();
        for two in ranges.windows(2) {
            prop_assert_eq!(two[0].1.end, two[1].1.start);
        }
        prop_assert_eq!(ranges[ranges.len() - 1].1.end, ranges[0].1.start);
        let ends = ranges.iter().take(40).flat_map(|(_, it)| [it.end.0, it.end.0.wrapping_add(1)]);
        for at in positions.into_iter().chain(ends).map(Position) {
            let holding: Vec<Partition> =
                ranges.iter().filter(|(_, it)| it.contains(at)).map(|(it, _)| *it).collect();
            prop_assert_eq!(holding, [ring.partition_of(at)]);
        }
        let shares: u32 = ring.members().iter().map(|it| ring.share(it.node)).sum();
        prop_assert!(shares.abs_diff(1_000_000) <= 16, "{}", shares);
    }

    #[test]
    fn placement_depends_on_the_members_and_not_on_their_order(
        placement in placement(), members in members(1),
    ) {
        let ring = Ring::new(&members, placement).unwrap();
        let mut turned = members.clone();
        turned.reverse();
        turned.push(members[0].clone());
        prop_assert_eq!(Ring::new(&turned, placement).unwrap(), ring);
    }

    #[test]
    fn a_preference_list_names_every_node_once_and_binds_each_substitute_to_one_place(
        placement in placement(), members in members(1), n in 1u8..6, down in any::<u32>(),
        text in "[a-z]{1,8}",
    ) {
        let ring = Ring::new(&members, placement).unwrap();
        let key = Key::new(text).unwrap();
        let list = ring.preference(&key, n);
        let mut all: Vec<NodeId> = list.primaries().iter().chain(list.others()).copied().collect();
        all.sort();
        let names: Vec<NodeId> = ring.members().iter().map(|member| member.node).collect();
        prop_assert_eq!(all, names);
        prop_assert_eq!(list.primaries().len(), usize::from(n).min(members.len()));
        let seems_down = |node: NodeId| down >> node.0 & 1 == 1;
        let replicas = list.replicas(Strictness::Sloppy, seems_down);
        let places: BTreeSet<NodeId> = replicas.iter().map(Replica::place).collect();
        let who: BTreeSet<NodeId> = replicas.iter().map(|replica| replica.node).collect();
        prop_assert!(who.iter().all(|node| !seems_down(*node)));
        prop_assert!(places.iter().all(|node| list.primaries().contains(node)));
        prop_assert_eq!((places.len(), who.len()), (replicas.len(), replicas.len()));
        let up = members.iter().filter(|member| !seems_down(member.node)).count();
        prop_assert_eq!(replicas.len(), up.min(list.primaries().len()));
        let again = Ring::new(&members, placement).unwrap().preference(&key, n);
        prop_assert_eq!(again.replicas(Strictness::Sloppy, seems_down), replicas);
    }

    #[test]
    fn primaries_spread_over_the_zones_as_evenly_as_the_zones_have_nodes(
        placement in placement(), members in members(1), n in 1u8..6,
    ) {
        let ring = Ring::new(&members, placement).unwrap();
        let size = |zone: &Zone| members.iter().filter(|member| member.zone == *zone).count();
        for key in keys().take(20) {
            let mut chosen: BTreeMap<&Zone, usize> =
                ring.members().iter().map(|member| (&member.zone, 0)).collect();
            for node in primaries(&ring, &key, n) {
                *chosen.entry(&ring.member(node).unwrap().zone).or_default() += 1;
            }
            let most = chosen.values().max().unwrap();
            for (zone, count) in &chosen {
                prop_assert!(count + 1 >= *most || *count == size(zone), "{:?}", chosen);
            }
        }
    }

    #[test]
    fn strategies_1_and_2_move_nothing_but_what_the_joiner_takes_and_the_leaver_left(
        placement in by_tokens(), members in members(2), n in 1u8..5,
    ) {
        let (joiner, others) = members.split_last().unwrap();
        let small = Ring::new(others, placement).unwrap();
        let large = small.with_member(joiner.clone()).unwrap();
        prop_assert_eq!(large.epoch(), 1);
        for key in keys() {
            let (before, after) = (primaries(&small, &key, n), primaries(&large, &key, n));
            prop_assert!(after.difference(&before).all(|node| *node == joiner.node));
            prop_assert!(before.difference(&after).count() <= 1);
        }
        let back = large.without_member(joiner.node).unwrap();
        prop_assert_eq!(back.epoch(), 2);
        for key in keys() {
            prop_assert_eq!(primaries(&back, &key, n), primaries(&small, &key, n));
        }
    }

    #[test]
    fn held_partitions_are_those_whose_keys_name_the_node(
        placement in placement(), members in members(1), n in 1u8..5,
    ) {
        let ring = Ring::new(&members, placement).unwrap();
        let node = members[0].node;
        let held = ring.held_by(node, n);
        for key in keys().take(40) {
            let is_held = held.contains(&ring.partition_of(Position::of(&key)));
            prop_assert_eq!(is_held, primaries(&ring, &key, n).contains(&node));
        }
    }

    #[test]
    fn strategy_3_stays_fair_and_spaced_through_joins_and_leaves(
        start in 1u16..24, q in 6u32..9,
        changes in proptest::collection::vec((any::<bool>(), any::<u16>()), 1..12),
    ) {
        let placement = Placement::EqualShares { partitions: 1 << q };
        let mut ring = Ring::new(&equals(start), placement).unwrap();
        for (joins, pick) in changes {
            let before = ring.clone();
            if joins || ring.members().len() == 1 {
                ring = ring.with_member(NodeId(100 + ring.epoch() as u16).into()).unwrap();
            } else {
                let leaver = pick as usize % ring.members().len();
                ring = ring.without_member(ring.members()[leaver].node).unwrap();
            }
            let share = (1usize << q) / before.members().len().max(ring.members().len());
            prop_assert!(is_fair(&ring));
            // Where there is room, only the share of this node moves, and rarely a little more.
            // Otherwise swaps keep equal owners apart.
            let is_roomy = is_roomy(&before);
            let (crowded, moved) = (crowded(&ring), moved(&before, &ring));
            prop_assert!(crowded == 0 || !is_roomy, "{} crowded", crowded);
            let bound = if is_roomy { 3 } else { 5 } * (share + 1);
            prop_assert!(moved <= bound, "{} of a share of {}", moved, share);
        }
    }

    #[test]
    fn strategy_3_shares_by_weight(
        members in members(1), q in 6u32..9, joiner in 1u8..4,
    ) {
        let ring = Ring::new(&members, Placement::EqualShares { partitions: 1 << q }).unwrap();
        prop_assert!(is_fair(&ring));
        let next = ring.with_member(member(50, joiner, 0)).unwrap();
        prop_assert!(is_fair(&next));
        let weights: usize = next.members().iter().map(|it| usize::from(it.weight)).sum();
        let share = (usize::from(joiner) << q) / weights;
        if is_roomy(&ring) && is_roomy(&next) {
            prop_assert_eq!((crowded(&ring), crowded(&next)), (0, 0));
            prop_assert!(moved(&ring, &next) <= 2 * (share + 1));
        }
    }
}

#[test]
fn equal_shares_differ_by_at_most_one_and_four_neighbours_are_distinct() {
    for partitions in [16, 64, 256] {
        for count in 1..=partitions {
            let ring = Ring::new(&equals(count), Placement::EqualShares { partitions }).unwrap();
            let counts = counts(&ring);
            assert!(counts.values().max().unwrap() - counts.values().min().unwrap() <= 1);
            // With exactly four nodes that divide Q, or with more, four neighbours can differ.
            if count > 4 || (count == 4 && partitions % 4 == 0) {
                assert_eq!(crowded(&ring), 0, "{count} nodes, {partitions} partitions");
            }
        }
    }
}

#[test]
fn a_joiner_takes_from_everybody_and_not_all_from_the_first() {
    let ring = Ring::new(&equals(4), Placement::EqualShares { partitions: 32 }).unwrap();
    let next = ring.with_member(NodeId(5).into()).unwrap();
    let counts: Vec<usize> = counts(&next).into_values().collect();
    assert!(counts.iter().all(|count| (6..=7).contains(count)), "{counts:?}");
    assert_eq!(moved(&ring, &next), 6);
}

#[test]
fn a_ring_that_cannot_be_is_refused() {
    let equal =
        |count, partitions| Ring::new(&equals(count), Placement::EqualShares { partitions });
    assert_eq!(equal(3, 100).unwrap_err(), BadRing::Partitions(100));
    assert_eq!(equal(0, 64).unwrap_err(), BadRing::Nobody);
    let too_few = BadRing::TooFewPartitions { partitions: 4, weights: 5 };
    assert_eq!(equal(5, 4).unwrap_err(), too_few);
    assert_eq!(equal(1, 64).unwrap().without_member(NodeId(1)).unwrap_err(), BadRing::Nobody);
    let stranger = equal(1, 64).unwrap().without_member(NodeId(9)).unwrap_err();
    assert_eq!(stranger, BadRing::NoMember(NodeId(9)));
    let tokens = |tokens| Ring::new(&equals(64), Placement::RandomRanges { tokens }).unwrap_err();
    assert_eq!(tokens(0), BadRing::Tokens(0));
    assert_eq!(tokens(513), BadRing::Tokens(64 * 513));
    let none = [member(1, 0, 0)];
    let weightless = Ring::new(&none, Placement::RandomRanges { tokens: 1 }).unwrap_err();
    assert_eq!(weightless, BadRing::Weightless(NodeId(1)));
}
