//! The picture is true and readable in any state that free play reaches. Seeded sequences of
//! actions are played through a session, and only the shapes of each state are examined.
//!
//! `STATES=FOLDER` saves the last state of each seed as a script, for screenshots.
#![cfg(not(target_arch = "wasm32"))]

use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};

use dynamo_core::{ClientId, NodeId};
use dynamo_scene::layout::Size;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Select, Session, Transport};
use dynamo_sim::View;

use crate::integration::driver::checks::picture::{SIZES, check_at, check_node_reach, check_room};
use crate::integration::driver::shapes::{self, Picture, has};
use crate::integration::driver::{Case, Dice, after, command, view, with_setup};

mod arrows;
mod conflicts;
mod counting;
mod geometry;
mod labels;
mod magnified;
mod outage;
mod overview;
mod seats;
mod steps;
mod values;

const SEEDS: u64 = 40;
const ACTIONS: usize = 14;

fn cluster(seed: u64, dice: &mut Dice) -> Session {
    let nodes = 3 + seed % 10;
    let ring = ["positions=even", "positions=even", "strategy=1 tokens=1", "strategy=3"];
    let list = |from: u64, to: u64| (from..=to).map(|it| format!(" n{it}")).collect::<String>();
    let zones = format!(
        "zones=\"east:{}, west:{}\" client-zones=\"east: c1, west: c2\" zone-delay=20ms",
        list(1, nodes / 2),
        list(nodes / 2 + 1, nodes)
    );
    let (ring, zones) = (dice.pick(&ring), dice.pick(&["", "", &zones]));
    with_setup(&format!("nodes={nodes} seed={seed} gossip-every=200ms {ring} {zones}"))
}

fn action(view: &View, dice: &mut Dice) -> Action {
    let nodes: Vec<NodeId> = view.nodes.keys().copied().collect();
    let (node, client) = (dice.pick(&nodes), dice.pick(&["c1", "c2", "c1", "c2", "c3"]));
    let value =
        dice.pick(&["milk", "\"milk, eggs, bread and much more\"", "\"牛奶和鸡蛋\"", "tea"]);
    let list = |all: &[NodeId]| all.iter().map(|it| format!("{it} ")).collect::<String>();
    let (mut some, mut others): (Vec<_>, Vec<_>) = nodes.iter().partition(|_| dice.below(3) == 0);
    if some.is_empty() || others.is_empty() {
        (some, others) = nodes.iter().partition(|it| **it == node);
    }
    let (some, others) = (list(&some), list(&others));
    match dice.below(22) {
        0..=5 => command(&format!("{client} put basket {value}")),
        6 | 7 => command(&format!("{client} get basket")),
        8 | 9 if view.links.cuts.is_empty() => Action::in_turn(Preset::Partition),
        10 => command(&format!("cut {some}c2 from {others}c1")),
        11 => command(&format!("cut {some}{} {others}", dice.pick(&["from", "to"]))),
        12 => command("heal"),
        13 => Action::in_turn(Preset::CrashReplica),
        14 if view.nodes[&node].is_up() => command(&format!("wipe {node}")),
        14 | 15 => command(&format!("restart {node}")),
        16 if nodes.len() < 12 => Action::in_turn(Preset::AddNode),
        17 => command(&format!("leave {node}")),
        18 => Action::in_turn(Preset::Tokens([8, 1][dice.below(2)])),
        _ => Action::in_turn(Preset::Conflict),
    }
}

fn check(session: &Session) -> Vec<Picture> {
    let view = view(session);
    // The lowest phone takes the place of the highest in every other cluster.
    let mut sizes = SIZES;
    if view.founding.ring.members().len() % 2 == 1 {
        sizes[2] = Size::new(390.0, 320.0);
    }
    sizes.map(|size| check_at(session, &view, size)).into()
}

#[test]
#[ignore = "slow"]
fn every_state_of_free_play_is_drawn_and_captioned_truthfully() {
    let mut kinds = BTreeSet::new();
    let mut seen: BTreeMap<&str, usize> = BTreeMap::new();
    let mut play = |seed: u64| {
        let mut dice = Dice(seed);
        let mut session = cluster(seed, &mut dice);
        let mut before = (view(&session), check(&session));
        for _ in 0..ACTIONS {
            session = after(&session, action(&before.0, &mut dice));
            let (now, pictures) = (view(&session), check(&session));
            if seed.is_multiple_of(9) {
                for size in conflicts::LARGE {
                    check_at(&session, &now, size);
                }
            }
            let members = |it: &View| (it.ring.clone(), it.nodes.len(), it.newest().history.len());
            for (old, new) in
                before.1.iter().zip(&pictures).filter(|_| members(&now) == members(&before.0))
            {
                let stays = |node: &NodeId| old.node(*node).distance(new.node(*node)) < 0.01;
                assert!(now.nodes.keys().all(stays), "a node has moved");
            }
            for class in [
                "tear",
                "site",
                "broken-head",
                "hint-chip",
                "old",
                "outside",
                "shut",
                "lost",
                "ack",
            ] {
                *seen.entry(class).or_default() +=
                    usize::from(pictures[0].items.iter().any(|it| has(it, class)));
            }
            if let Ok(folder) = std::env::var("STATES") {
                let state = format!(
                    "{}# at {}\n",
                    session.document.run.get().script(),
                    now.moment.time.as_micros()
                );
                std::fs::write(format!("{folder}/{seed}.txt"), state).expect("STATES is a folder");
            }
            before = (now, pictures);
        }
        kinds.extend(steps::check_steps(&session, &format!("seed {seed}")));
    };
    let fails = |seed: &u64| catch_unwind(AssertUnwindSafe(|| play(*seed))).is_err();
    assert_eq!(
        dynamo_seeds::seeds_with(SEEDS, &[912_508, 912_599]).filter(fails).collect::<Vec<_>>(),
        [0; 0],
        "failing seeds"
    );
    assert!(seen.values().all(|states| *states >= 20), "failures are too rare: {seen:?}");
    steps::check_scripts(kinds);
}

#[test]
#[ignore = "slow"]
fn a_single_node_and_a_client_have_room_on_their_own_side() {
    for (nodes, ring) in
        (2..=12).flat_map(|it| ["positions=even", "strategy=1 tokens=1"].map(|ring| (it, ring)))
    {
        for alone in 1..=nodes {
            let others: String =
                (1..=nodes).filter(|it| *it != alone).map(|it| format!("n{it} ")).collect();
            let session = with_setup(&format!("nodes={nodes} n=2 seed={alone} {ring}"));
            check(&after(&session, command(&format!("cut n{alone} c2 from {others}c1"))));
        }
    }
}

#[test]
fn large_clusters_fit_a_phone() {
    for nodes in [16, 24, 40, 64] {
        for ring in ["positions=even", "strategy=1 tokens=1", "strategy=3"] {
            let session =
                after(&with_setup(&format!("nodes={nodes} {ring}")), command("c1 put basket tea"));
            let to_scale = session.reduce(Select::ToScale(true));
            for size in &SIZES[..5] {
                let (_case, picture) =
                    (Case(format!("{nodes} {ring} {size:?}")), Picture::of(&to_scale, *size));
                check_room(&picture);
                check_room(&Picture::of(&session, *size));
                // On the lowest phone, the most nodes inside a ring of ranges are only dots.
                let is_dots = (nodes, ring, size.height) == (64, "strategy=3", 350.0);
                assert!(
                    is_dots
                        || (1..=nodes)
                            .all(|it| picture.find(&format!("node.n{it}.name")).is_some())
                );
            }
        }
    }
}

#[test]
fn five_nodes_make_a_large_ring_with_values() {
    let session = after(&with_setup("nodes=5 positions=even"), command("c1 put basket milk"));
    for (size, least) in SIZES.into_iter().zip([440.0, 440.0, 260.0, 220.0, 300.0]) {
        let picture = Picture::of(&session, size);
        assert!(picture.diameter() >= least, "{} in {size:?}", picture.diameter());
        assert_eq!(
            picture.items.iter().filter(|it| it.shape.text() == Some("milk")).count(),
            4,
            "{size:?}"
        );
    }
}

#[test]
fn the_usual_partition_has_each_client_inside_its_side_on_any_phone() {
    let session =
        after(&with_setup("nodes=5 positions=even"), command("cut n1 n2 n5 c1 from n3 n4 c2"));
    for width in [360.0, 390.0, 430.0] {
        for height in (350..500).step_by(10).map(f64::from) {
            let picture = Picture::of(&session, Size::new(width, height));
            assert!(!picture.items.iter().any(|it| has(it, "island")), "{width} by {height}");
        }
    }
}

#[test]
fn a_path_stays_until_the_next_thing_happens() {
    let lines = |session: &Session| {
        let picture = Picture::of(session, SIZES[0]);
        let count =
            |class| picture.items.iter().filter(|it| has(it, "way") && has(it, class)).count();
        (count("done"), count("lost"), picture.find("quorum.plate").is_some())
    };
    let session = after(
        &with_setup("nodes=5 positions=even exchange-every=never"),
        command("c1 put basket milk via n1"),
    );
    assert_eq!(lines(&session), (3, 0, true));
    let session = after(&session, command("crash n3"));
    assert_eq!(lines(&session), (0, 0, false));
    let session = after(&session, command("c1 put basket tea via n1"));
    assert_eq!(lines(&session), (3, 1, true));
    let later = session.playhead().time + dynamo_core::Duration::seconds(30);
    let session = session.reduce(Transport::Seek(dynamo_sim::Moment::at(later)));
    assert_eq!(lines(&session), (3, 1, true), "time alone changes nothing");
    let session = after(&session, command("restart n3"));
    assert_eq!(lines(&session), (1, 0, false));
    assert!(
        Picture::of(&session, SIZES[0])
            .items
            .iter()
            .any(|it| it.shape.text() == Some("hinted handoff"))
    );
    assert_eq!(lines(&after(&session, command("c1 get other"))), (0, 0, false));
}

#[test]
#[ignore = "slow"]
fn the_partition_button_separates_the_clients_and_each_writes_on_its_own_side() {
    for (nodes, ring) in
        (4..=12).flat_map(|it| ["positions=even", "strategy=3"].map(|ring| (it, ring)))
    {
        let mut session = with_setup(&format!("nodes={nodes} w=1 seed={nodes} {ring}"));
        for action in [Action::in_turn(Preset::Partition), Action::in_turn(Preset::AddNode)] {
            session = after(&session, action);
        }
        for client in [1, 2, 2, 2].map(ClientId) {
            session = after(&session, command(&format!("{client} put basket tea")));
            let (now, _case) =
                (view(&session), Case(session.document.run.get().script().to_string()));
            let picture = Picture::of(&session, SIZES[0]);
            let side = |client| picture.side(picture.bounds(&format!("client.c{client}")).centre());
            assert_ne!(side(1), side(2));
            let (_, put) = now.requests.last_of(client).expect("a put");
            let coordinator = put.coordinator.expect("the put reached a node");
            assert_eq!(picture.side(picture.node(coordinator)), side(client.0));
        }
    }
}

#[test]
fn the_first_client_is_drawn_before_its_first_request() {
    assert!(
        Picture::of(&with_setup("nodes=5 positions=even"), SIZES[0]).find("client.c1").is_some()
    );
}
