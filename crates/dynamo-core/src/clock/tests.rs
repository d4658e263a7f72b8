use super::*;
use crate::collections::Map;
use alloc::vec::Vec;
use proptest::prelude::*;

pub(crate) fn dot(node: u16, counter: u64) -> Dot {
    let boot = Boot { node: NodeId(node), nonce: 7 };
    Dot { actor: Actor { boot, creation: 1 }, counter }
}

fn context(dots: &[Dot]) -> CausalContext {
    dots.iter().copied().collect()
}

#[test]
fn the_clocks_of_figure_3_compare_as_the_paper_says() {
    let clock = |pairs: &[(u16, u64)]| {
        let pairs = pairs.iter().map(|(node, counter)| (dot(*node, 1).actor, *counter));
        pairs.collect::<VectorClock>()
    };
    let (x, y, z) = (1, 2, 3);
    let d2 = clock(&[(x, 2)]);
    let d3 = clock(&[(x, 2), (y, 1)]);
    let d4 = clock(&[(x, 2), (z, 1)]);
    let d5 = clock(&[(x, 3), (y, 1), (z, 1)]);
    assert_eq!(d2.compare(&d3), Causality::Before);
    assert_eq!(d3.compare(&d4), Causality::Concurrent);
    assert_eq!(d5.compare(&d4), Causality::After);
    assert_eq!(d5.compare(&d5), Causality::Equal);
}

#[test]
fn a_context_can_hold_the_first_and_third_event_without_the_second() {
    let mut held = context(&[dot(1, 1), dot(1, 3)]);
    assert!(held.covers(&dot(1, 3)) && !held.covers(&dot(1, 2)));
    held.insert(dot(1, 2));
    assert_eq!(held.loose().count(), 0);
    assert_eq!(held.vector().counter(&dot(1, 1).actor), 3);
}

/// The encoding of a context that may break the invariants.
fn encoded(vector: &Map<Actor, u64>, loose: &[Dot]) -> Vec<u8> {
    postcard::to_vec(&(vector, loose)).unwrap()
}

#[test]
fn the_last_counter_there_is_can_be_seen() {
    let last = dot(1, u64::MAX);
    let bytes = encoded(&Map::from_iter([(last.actor, last.counter)]), &[last, dot(2, u64::MAX)]);
    let mut read: CausalContext = postcard::from_bytes(&bytes).unwrap();
    assert!(read.covers(&last) && read.covers(&dot(2, u64::MAX)));
    assert_eq!(read.loose().count(), 1);
    read.absorb(&read.clone());
    assert_eq!(read.highest(&last.actor), u64::MAX);
}

fn any_dots() -> impl Strategy<Value = Vec<Dot>> {
    proptest::collection::vec((1u16..4, 1u64..7).prop_map(|(n, c)| dot(n, c)), 0..12)
}

fn any_clock() -> impl Strategy<Value = VectorClock> {
    proptest::collection::vec((1u16..4, 1u64..4), 0..4).prop_map(|pairs| {
        let mut clock = VectorClock::default();
        for (node, counter) in pairs {
            clock.raise(dot(node, 1).actor, counter);
        }
        clock
    })
}

proptest! {
    #[test]
    fn the_comparison_is_antisymmetric(a in any_clock(), b in any_clock()) {
        let turned = match a.compare(&b) {
            Causality::Before => Causality::After,
            Causality::After => Causality::Before,
            same => same,
        };
        prop_assert_eq!(b.compare(&a), turned);
        prop_assert_eq!(a.compare(&b) == Causality::Equal, a == b);
    }

    #[test]
    fn the_comparison_is_transitive(a in any_clock(), b in any_clock(), c in any_clock()) {
        let precedes = |x: &VectorClock, y: &VectorClock| x.compare(y) == Causality::Before;
        prop_assert!(!(precedes(&a, &b) && precedes(&b, &c)) || precedes(&a, &c));
        let mut joined = a.clone();
        for (actor, counter) in b.iter() {
            joined.raise(*actor, counter);
        }
        // The pointwise maximum is the least clock that descends from both.
        let within = |x: &VectorClock, y: &VectorClock| {
            matches!(x.compare(y), Causality::Before | Causality::Equal)
        };
        prop_assert!(within(&a, &joined) && within(&b, &joined));
        prop_assert_eq!(within(&a, &c) && within(&b, &c), within(&joined, &c));
    }

    #[test]
    fn a_context_is_read_as_ours_are_encoded(
        pairs in proptest::collection::vec((1u16..4, 0u64..4), 0..4),
        loose in proptest::collection::vec((1u16..4, 0u64..7), 0..8),
    ) {
        let vector = Map::from_iter(pairs.iter().map(|(node, counter)| (dot(*node, 1).actor, *counter)));
        let loose: Vec<Dot> = loose.iter().map(|(node, counter)| dot(*node, *counter)).collect();
        let mut expected = context(&loose);
        for (actor, counter) in vector.iter() {
            (1..=*counter).for_each(|counter| expected.insert(Dot { actor: *actor, counter }));
        }
        prop_assert_eq!(postcard::from_bytes(&encoded(&vector, &loose)), Ok(expected));
    }

    #[test]
    fn a_context_is_the_set_of_its_dots(a in any_dots(), b in any_dots()) {
        let set = |dots: &[Dot]| dots.iter().copied().collect::<Set<_>>();
        let (sa, sb) = (set(&a), set(&b));
        let (ca, cb) = (context(&a), context(&b));
        for node in 1..4 {
            for counter in 1..8 {
                prop_assert_eq!(ca.covers(&dot(node, counter)), sa.contains(&dot(node, counter)));
            }
        }
        prop_assert_eq!(ca.includes(&cb), sb.iter().all(|dot| sa.contains(dot)));
        let mut joined = ca.clone();
        joined.absorb(&cb);
        let both: Vec<Dot> = a.iter().chain(&b).copied().collect();
        prop_assert_eq!(&joined, &context(&both));
        prop_assert!(joined.includes(&ca) && joined.includes(&cb));
        let within = |x: &Set<Dot>, y: &Set<Dot>| x.iter().all(|dot| y.contains(dot));
        prop_assert_eq!(ca.compare(&cb), Causality::of(within(&sa, &sb), within(&sb, &sa)));
    }
}
