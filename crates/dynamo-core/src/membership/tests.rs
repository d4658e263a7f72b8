use super::*;
use crate::ring::{Member, Strategy as Placement};
use crate::time::LocalTime;
use crate::wire;
use proptest::prelude::*;
use proptest::strategy::Strategy;

fn node(number: u16) -> NodeId {
    NodeId(number)
}

fn founding(count: u16, placement: Placement) -> Membership {
    let members: Vec<Member> = (1..=count).map(|number| node(number).into()).collect();
    Membership::founding(Shared::new(Ring::new(&members, placement).unwrap()), 3)
}

fn placements() -> [Placement; 3] {
    [
        Placement::RandomRanges { tokens: 8 },
        Placement::RandomOwners { tokens: 8, partitions: 64 },
        Placement::EqualShares { partitions: 64 },
    ]
}

/// A stamp names the same change in all histories, though perhaps in different stages.
fn change(stamp: Stamp) -> Change {
    let of = node(stamp.time as u16 % 7 + 1);
    match stamp.time % 5 {
        0 => Change::Join(of.into()),
        1 => Change::Leave(of),
        2 => Change::Remove(of),
        3 => Change::Strategy(placements()[stamp.time as usize % 3]),
        _ => Change::Replicas(stamp.time as u8 % 3 + 2),
    }
}

fn stage() -> impl Strategy<Value = Stage> {
    let nodes = || proptest::collection::vec((1u16..8, 0u16..3), 0..6);
    prop_oneof![
        nodes().prop_map(|all| Stage::Announced(all.iter().map(|it| node(it.0)).collect())),
        nodes().prop_map(|all| {
            let mut given = Map::new();
            for (name, removals) in all {
                given.insert(node(name), removals);
            }
            Stage::Agreed(given)
        }),
        Just(Stage::InEffect),
    ]
}

fn history() -> impl Strategy<Value = History> {
    let followers = proptest::option::of(proptest::collection::vec(1u16..8, 0..6));
    proptest::collection::vec((1u64..9, 1u16..4, stage(), followers), 0..8).prop_map(|all| {
        let mut history = History::default();
        for (time, by, stage, followers) in all {
            let stamp = Stamp { time, by: node(by) };
            history.followers.remove(&stamp);
            if let Some(all) = followers.filter(|_| stage == Stage::InEffect) {
                history.followers.insert(stamp, all.into_iter().map(node).collect());
            }
            history.changes.insert(stamp, ChangeRecord { change: change(stamp), stage });
        }
        history
    })
}

fn merged(a: &History, b: &History) -> History {
    let mut both = a.clone();
    both.merge(b);
    both
}

#[test]
fn a_history_that_announces_four_billion_changes_reserves_nothing_for_them() {
    let four_billion = [0xff, 0xff, 0xff, 0xff, 0x0f];
    assert_eq!(wire::read::<History>(&four_billion), None);
    let agreed = wire::bytes(&Stage::Agreed(Map::new()));
    let given = [&agreed[..agreed.len() - 1], &four_billion].concat();
    assert_eq!(wire::read::<Stage>(&given), None);
}

proptest! {
    /// INV-G1: any order, repetition and loss of messages lead to one history.
    #[test]
    fn reconciling_histories_is_associative_commutative_and_idempotent(
        a in history(), b in history(), c in history()
    ) {
        prop_assert_eq!(merged(&a, &b), merged(&b, &a));
        prop_assert_eq!(merged(&a, &merged(&b, &c)), merged(&merged(&a, &b), &c));
        prop_assert_eq!(merged(&a, &a), a.clone());
        prop_assert_eq!(merged(&merged(&a, &b), &b), merged(&a, &b));
    }

    /// INV-P2, INV-L4: equal histories give equal rings, whatever rings a node had before.
    #[test]
    #[ignore = "slow"]
    fn p32_equal_histories_make_equal_rings_in_every_strategy(a in history(), b in history()) {
        for placement in placements() {
            let start = founding(5, placement);
            let all = start.with(merged(&a, &b));
            for first in [&a, &b] {
                let on_the_way = start.with(first.clone());
                let there = on_the_way.with(merged(&on_the_way.history, &merged(&a, &b)));
                // Changes may have advanced on the way, so only the final histories can be
                // compared.
                let again = all.with(merged(&all.history, &there.history));
                let there = there.with(merged(&there.history, &all.history));
                prop_assert_eq!(&again.history, &there.history);
                prop_assert_eq!(&again.ring, &there.ring);
            }
        }
    }

    /// A known history never goes back, so an old one has no effect.
    #[test]
    #[ignore = "slow"]
    fn p33_an_old_history_changes_nothing(a in history(), b in history()) {
        let known = founding(5, placements()[2]).with(merged(&a, &b));
        let told = known.with(merged(&known.history, &a));
        prop_assert_eq!(&told, &known);
    }
}

fn announce(membership: &Membership, by: u16, change: Change) -> Membership {
    let mut history = (*membership.history).clone();
    history.announce(LocalTime(0), node(by), change);
    membership.with(history)
}

fn seen_by_all(membership: &Membership) -> Membership {
    let mut history = (*membership.history).clone();
    (1..=9).for_each(|number| history.see(node(number)));
    membership.with(history)
}

fn given_by_all(membership: &Membership) -> Membership {
    let pending = membership.agreed().expect("agreed").clone();
    let mut history = (*membership.history).clone();
    for (source, _) in pending.moves.keys() {
        history.give(pending.stamp, *source, pending.removals);
    }
    membership.with(history)
}

fn in_effect(agreed: &Membership) -> Membership {
    seen_by_all(&given_by_all(agreed))
}

#[test]
fn a_join_goes_through_its_stages_and_reads_follow_once_all_is_given() {
    for placement in placements() {
        let announced = announce(&founding(5, placement), 2, Change::Join(node(6).into()));
        assert!(announced.agreed().is_none() && announced.ring.epoch() == 0);
        let agreed = seen_by_all(&announced);
        let pending = agreed.agreed().expect("agreed");
        assert!(agreed.ring.member(node(6)).is_none() && pending.next.member(node(6)).is_some());
        assert!(pending.moves.keys().any(|(_, taker)| *taker == node(6)));
        // INV-G5: no node copies to itself.
        assert!(pending.moves.keys().all(|(source, taker)| source != taker));
        let switching = given_by_all(&agreed);
        assert_eq!(switching.ring, pending.next);
        assert!(switching.pending.is_some() && switching.agreed().is_none());
        let done = seen_by_all(&switching);
        assert!(done.pending.is_none() && done.ring == pending.next);
    }
}

/// INV-T2: whatever stages two nodes know of, a write by one node satisfies every preference list
/// by which the other reads.
#[test]
fn writes_go_to_the_owners_by_every_ring_that_a_neighbour_may_read_by() {
    for placement in placements() {
        for change in [Change::Join(node(6).into()), Change::Leave(node(2)), Change::Replicas(4)] {
            let founding = founding(5, placement);
            let announced = announce(&founding, 2, change);
            let agreed = seen_by_all(&announced);
            let switching = given_by_all(&agreed);
            let done = seen_by_all(&switching);
            // A node that knows less holds the next stage up.
            let neighbours = [
                (&founding, &announced),
                (&announced, &agreed),
                (&announced, &switching),
                (&agreed, &switching),
                (&switching, &done),
            ];
            for number in 0..100 {
                let key = Key::new(alloc::format!("k{number}")).unwrap();
                for (one, other) in neighbours {
                    for (writer, reader) in [(one, other), (other, one)] {
                        let read = reader.ring.preference(&key, 3);
                        let lists = writer.write_lists(&key);
                        assert!(lists.iter().any(|list| list.has_primaries_of(&read)));
                    }
                }
                assert_eq!(done.write_lists(&key).len(), 1);
            }
        }
    }
}

/// A change that cannot finish does not block new ones.
#[test]
fn a_node_that_died_while_it_changed_can_be_removed_and_joins_again() {
    let start = founding(4, placements()[2]);
    let leaving = announce(&start, 1, Change::Leave(node(4)));
    assert_eq!(leaving.judge(&Change::Remove(node(4))), Ok(()));
    let removed = announce(&leaving, 1, Change::Remove(node(4)));
    assert_eq!(removed.judge(&Change::Remove(node(4))), Err(BadChange::NoMember(node(4))));
    let removed = in_effect(&seen_by_all(&removed));
    assert!(removed.pending.is_none() && removed.ring.members().len() == 3);

    let joining = seen_by_all(&announce(&start, 1, Change::Join(node(5).into())));
    let failed = seen_by_all(&announce(&joining, 1, Change::Remove(node(5))));
    assert!(failed.pending.is_none() && failed.ring == start.ring);
    assert_eq!(failed.judge(&Change::Join(node(5).into())), Ok(()));
    let again = announce(&failed, 1, Change::Join(node(5).into()));
    assert!(in_effect(&seen_by_all(&again)).ring.member(node(5)).is_some());
    // The failed join does not count as a member.
    let small = founding(3, placements()[2]);
    let joining = announce(&small, 1, Change::Join(node(5).into()));
    let failed = seen_by_all(&announce(&joining, 1, Change::Remove(node(5))));
    assert_eq!(failed.judge(&Change::Remove(node(2))), Err(BadChange::TooFewLeft(3)));
}

#[test]
fn p36_two_joins_take_effect_one_after_the_other() {
    let start = founding(5, placements()[2]);
    let one = announce(&start, 1, Change::Join(node(6).into()));
    let both = announce(&one, 2, Change::Join(node(7).into()));
    let first = seen_by_all(&both);
    assert_eq!(first.agreed().expect("agreed").change.node(), Some(node(6)));
    let second = in_effect(&first);
    assert_eq!(second.agreed().expect("agreed").change.node(), Some(node(7)));
    assert!(second.ring.member(node(6)).is_some() && second.ring.member(node(7)).is_none());
    assert_eq!(in_effect(&second).ring.members().len(), 7);
}

#[test]
fn p34_a_clock_that_went_back_issues_later_stamps_all_the_same() {
    let mut history = History::default();
    let first = history.announce(LocalTime(1_000_000), node(1), Change::Leave(node(1)));
    let second = history.announce(LocalTime(5), node(2), Change::Leave(node(2)));
    assert!(second > first);
}

#[test]
fn joining_again_after_a_removal_wins_and_a_removed_joiner_never_joins() {
    let start = founding(5, placements()[2]);
    // INV-G3.
    let removed = announce(&start, 1, Change::Remove(node(5)));
    let removed = in_effect(&seen_by_all(&removed));
    assert!(removed.ring.member(node(5)).is_none());
    let back = announce(&removed, 1, Change::Join(node(5).into()));
    assert!(in_effect(&seen_by_all(&back)).ring.member(node(5)).is_some());
    // Nobody waits for a node that was removed before its join was complete.
    let joining = announce(&start, 1, Change::Join(node(6).into()));
    let void = seen_by_all(&announce(&joining, 2, Change::Remove(node(6))));
    assert!(void.pending.is_none() && void.ring.member(node(6)).is_none());
}

#[test]
fn where_the_leaving_owner_is_gone_all_others_give() {
    let start = founding(5, placements()[2]);
    let pending = seen_by_all(&announce(&start, 1, Change::Remove(node(3))));
    let moves = &pending.agreed().expect("agreed").moves;
    assert!(moves.keys().all(|(source, taker)| *source != node(3) && *taker != node(3)));
    for taker in moves.keys().map(|(_, taker)| *taker) {
        assert!(moves.keys().filter(|(_, to)| *to == taker).count() > 1);
    }
}

#[test]
fn what_cannot_be_is_refused_with_its_reason() {
    let start = founding(4, placements()[2]);
    assert_eq!(start.judge(&Change::Join(node(4).into())), Err(BadChange::Member(node(4))));
    assert_eq!(start.judge(&Change::Leave(node(9))), Err(BadChange::NoMember(node(9))));
    assert_eq!(start.judge(&Change::Leave(node(4))), Ok(()));
    let leaving = announce(&start, 1, Change::Leave(node(4)));
    assert_eq!(leaving.judge(&Change::Leave(node(4))), Err(BadChange::NoMember(node(4))));
    assert_eq!(leaving.judge(&Change::Leave(node(3))), Err(BadChange::TooFewLeft(3)));
    let mut heavy = Member::from(node(5));
    heavy.weight = 61;
    assert_eq!(start.judge(&Change::Join(heavy)), Err(BadChange::NoRing));
}

/// Whichever old owners have a write, no zone has more owners without it afterwards.
#[test]
fn transfers_never_increase_the_owners_that_lack_a_write_in_a_zone() {
    let zones = ["east", "west", "north"].map(|name| Zone::new(name).unwrap());
    let member =
        |number: u16, zone: usize| Member { zone: zones[zone].clone(), ..node(number).into() };
    let members: Vec<Member> = (1..=8).map(|it| member(it, usize::from(it > 4))).collect();
    for (placement, n) in placements().into_iter().flat_map(|it| [(it, 3), (it, 6)]) {
        let old = Ring::new(&members, placement).unwrap();
        for next in [
            old.with_member(member(9, 0)).unwrap(),
            old.with_member(member(9, 2)).unwrap(),
            old.without_member(node(3)).unwrap(),
            old.with_strategy(Placement::RandomRanges { tokens: 1 }).unwrap(),
            old.with_replicas(7),
        ] {
            for key in (0..50).map(|it| Key::new(alloc::format!("k{it}")).unwrap()) {
                let pairs = moves_at(&old, &next, &Set::new(), n, old.position(&key));
                let owners = |ring: &Ring| ring.preference(&key, n).primaries().to_vec();
                let (before, after) = (owners(&old), owners(&next));
                for subset in 1..1u32 << n {
                    let had = |it: NodeId| {
                        before
                            .iter()
                            .position(|old| *old == it)
                            .is_some_and(|at| subset >> at & 1 == 1)
                    };
                    let has =
                        |it| had(it) || pairs.iter().any(|(from, to)| *to == it && had(*from));
                    for zone in &zones {
                        let lacking =
                            |ring: &Ring, all: &[NodeId], has: &dyn Fn(NodeId) -> bool| {
                                all.iter()
                                    .filter(|it| {
                                        ring.member(**it).unwrap().zone == *zone && !has(**it)
                                    })
                                    .count()
                            };
                        assert!(
                            lacking(&next, &after, &has) <= lacking(&old, &before, &had),
                            "{key} in {zone}"
                        );
                    }
                }
            }
        }
    }
}

/// Every new owner of a key takes the place of exactly one old owner.
#[test]
fn inv_t2_every_replica_that_moves_has_one_giver_and_one_taker() {
    for placement in placements() {
        let start = founding(6, placement);
        for change in [Change::Join(node(7).into()), Change::Leave(node(2))] {
            let moving = seen_by_all(&announce(&start, 1, change));
            let pending = moving.agreed().expect("agreed");
            for number in 0..200 {
                let key = Key::new(alloc::format!("k{number}")).unwrap();
                let before: Set<NodeId> = moving.owners(&key).into();
                let list = pending.next.preference(&key, 3);
                let after: Set<NodeId> = list.primaries().iter().copied().collect();
                let gains: Vec<NodeId> = after.difference(&before).copied().collect();
                let mut taken: Vec<NodeId> = Vec::new();
                for source in before.iter() {
                    let new_owners = moving.new_owners(*source, &key);
                    assert_eq!(!new_owners.is_empty(), moving.loses(*source, &key));
                    assert!(new_owners.len() <= 1);
                    taken.extend(new_owners);
                }
                taken.sort();
                assert_eq!(taken, gains);
            }
        }
    }
}
