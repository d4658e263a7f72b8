//! Requests through a node that is joining, under every order of gossip and transfers.

use std::fmt::Debug;

use dynamo_core::config::CoordinatorChoice;
use dynamo_core::membership::Membership;
use dynamo_core::{Boot, Config, Effects, Input, LocalTime, Node, Ring, Shared};
use dynamo_sim::world::Actor;
use stateright::{Checker, HasDiscoveries, Model};

use crate::ghost::{FRESH, KNOWN};
use crate::state::Faults;
use crate::world::Call::{Get, Put};
use crate::world::World;
use crate::{NO_FAULTS, all_keep_all};

/// n2 takes the key from n1, the only member. That change does not wait for n3, which has announced
/// its own join and still has the initial ring.
fn read_during_two_joins<A: Actor + Clone + Debug>() -> World<A> {
    let config = Config { replicas: 1, ..all_keep_all() };
    let faults = Faults { gossip: 4, ..NO_FAULTS };
    World::with_joins(config, &[&[Put("c", 2), Get("c", 3)]], faults, &[(2, 1), (3, 3)])
}

/// n3 joins through n1, and may hear of that before n2 does.
fn put_during_a_join<A: Actor + Clone + Debug>() -> World<A> {
    let config = Config { replicas: 2, coordinator: CoordinatorChoice::Asked, ..all_keep_all() };
    let faults = Faults { gossip: 5, ..NO_FAULTS };
    World::with_joins(config, &[&[Put("a", 3)]], faults, &[(3, 1)])
}

fn count_states(world: World<Node>) -> usize {
    let checker = world.checker().threads(2).spawn_bfs().join();
    checker.assert_properties();
    checker.unique_state_count()
}

#[test]
fn a_read_through_a_joining_node_sees_what_was_acknowledged() {
    assert_eq!(count_states(read_during_two_joins()), 124_456);
}

#[test]
fn a_joining_node_coordinates_no_put_before_every_member_knows_it() {
    assert_eq!(count_states(put_during_a_join()), 3_378);
}

/// A joining node that considers itself a member from the start.
#[derive(Clone, Debug)]
struct AdmitsItself(Node);

impl Actor for AdmitsItself {
    fn boot(boot: Boot, config: Shared<Config>, ring: Shared<Ring>) -> Self {
        let own = ring.with_member(boot.node.into()).ok().filter(|_| boot.node.0 == 3);
        AdmitsItself(Node::new(boot, config, own.map_or(ring, Shared::new)))
    }

    fn step(&mut self, now: LocalTime, input: Input, effects: &mut Effects) {
        self.0.step(now, input, effects);
    }

    fn membership(&self) -> Option<&Membership> {
        self.0.membership()
    }
}

#[test]
fn a_joining_node_that_coordinates_is_found() {
    let worlds: [(_, World<AdmitsItself>); 2] =
        [(FRESH, read_during_two_joins()), (KNOWN, put_during_a_join())];
    for (promise, world) in worlds {
        let checker = world.checker().finish_when(HasDiscoveries::AnyOf([promise].into()));
        assert!(checker.spawn_bfs().join().discovery(promise).is_some(), "{promise}");
    }
}
