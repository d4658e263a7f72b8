//! On a large cluster, the nodes of the focused key keep their values, and the ring stays true.

use std::f64::consts::TAU;

use dynamo_core::Key;
use dynamo_scene::shape::Point;
use dynamo_session::session::{Jump, UserInput};
use dynamo_session::shown::ring_data::{Frame, Magnifier, RingData};

use super::*;
use crate::integration::driver::checks::geometry::faults;
use crate::integration::driver::{after_all, asked, key};

/// The stage in windows of 1280×585 and 390×664, in the README's embed, and at 1366×641.
const LAPTOP: Size = Size::new(644.0, 415.0);
const PHONE: Size = Size::new(390.0, 281.0);
const EMBED: Size = Size::new(800.0, 432.0);
const WIDE: Size = Size::new(730.0, 479.0);
const RINGS: [&str; 2] = ["positions=even", "strategy=1 tokens=1"];

fn sight(session: &Session) -> RingData {
    RingData { has_links: true, ..RingData::of(session, session.playhead()) }
}

fn draw(sight: &RingData, size: Size) -> Picture {
    Picture { items: sight.items(Frame { size, has_power: true }), size }
}

fn text<'a>(picture: &'a Picture, id: &str) -> &'a str {
    picture.find(id).and_then(|item| item.shape.text()).unwrap_or_default()
}

fn is_magnified(picture: &Picture) -> bool {
    text(picture, "stop.scale.word") == "Not to scale"
}

fn has_tile(picture: &Picture, node: NodeId) -> bool {
    !has(picture.find(&format!("power.{node}")).unwrap(), "corner")
}

/// Put, Crash, Put.
fn hinted(setup: &str, key: &str) -> Session {
    let put = |value| command(&format!("c1 put {key} {value}"));
    let actions = [put("ab"), Action::in_turn(Preset::CrashReplica), put("cd")];
    let start = with_setup(&format!("{setup} exchange-every=never"));
    actions.into_iter().fold(start, |session, action| session.reduce(action).reduce(Jump::ToResult))
}

/// Checks the values of the primaries and the first fallback, and returns what overlaps.
fn check_values(setup: &str, key: &str, sizes: &[Size]) -> Vec<String> {
    let (sight, mut all) = (sight(&hinted(setup, key)), Vec::new());
    let list = sight.view.ring.preference(&Key::new(key).unwrap(), 3);
    for size in sizes {
        let (case, picture) =
            (Case(format!("{setup}, {key}, {} px", size.width)), draw(&sight, *size));
        for node in list.primaries().iter().chain(list.others().first()) {
            let mut parts =
                picture.items.iter().filter(|item| item.id.starts_with(&format!("node.{node}.")));
            if !(parts.any(|item| matches!(item.shape.text(), Some("ab" | "cd")))
                && has_tile(&picture, *node))
            {
                all.push(format!("{}: {node} has no value", case.0));
            }
        }
        check_room(&picture);
        all.extend(faults(&sight, &picture).iter().map(|fault| format!("{}: {fault}", case.0)));
    }
    all
}

#[test]
#[ignore = "slow"]
fn a_sloppy_quorum_has_its_values_on_up_to_thirty_nodes() {
    let mut all = Vec::new();
    for key in ["basket", "pet", "city", "user:7"] {
        for (nodes, ring) in (3..=30).flat_map(|nodes| RINGS.map(|ring| (nodes, ring))) {
            all.extend(check_values(
                &format!("nodes={nodes} {ring}"),
                key,
                &[LAPTOP, PHONE, EMBED],
            ));
        }
        all.extend(check_values("nodes=8 strategy=1 tokens=128", key, &[WIDE]));
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
}

#[test]
#[ignore = "slow"]
fn a_partition_divides_a_magnified_ring_truthfully() {
    for nodes in [7, 9, 13, 20, 30] {
        for ring in RINGS.into_iter().chain(["strategy=1 tokens=32"]) {
            let start = hinted(&format!("nodes={nodes} {ring}"), "basket");
            let split = after(&start, Action::in_turn(Preset::Partition));
            let end = after_all(&split, &["c2 put basket ef", "c1 put basket gh"]);
            // On a phone, a striped ring has no room for any tile.
            for size in
                [LAPTOP, EMBED, WIDE].into_iter().chain(RINGS.contains(&ring).then_some(PHONE))
            {
                let picture = check_at(&end, &view(&end), size);
                assert!(is_magnified(&picture) || size != PHONE);
            }
        }
    }
}

#[test]
fn the_true_ring_stays_where_it_has_values_or_positions_are_the_point() {
    let zones = r#"nodes=12 positions=even zones="east: n1-n6, west: n7-n12""#;
    let listed = r#"nodes=6 positions="n1: 1, n2: 5, n3: 9, n4: 30, n5: 60, n6: 70""#;
    let setups =
        ["nodes=5 positions=even", "nodes=12 strategy=2", "nodes=12 strategy=3", zones, listed];
    let lesson = Session::default().reduce(asked("#lesson=a-node-leaves").unwrap());
    assert!(lesson.document.is_lesson());
    for session in setups.map(with_setup).into_iter().chain([lesson]) {
        let sight = sight(&session.reduce(Select::Focus(key())));
        for size in [LAPTOP, PHONE] {
            assert!(
                draw(&sight, size).items
                    == draw(&RingData { magnifier: None, ..sight.clone() }, size).items
            );
        }
    }
}

/// The angle of a point around the circle through the first three nodes.
fn angle(picture: &Picture, at: Point) -> f64 {
    let x = picture.size.width / 2.0;
    let mut nodes = [1, 2, 3].map(|node| picture.node(NodeId(node)));
    nodes.sort_by(|one, other| one.y.total_cmp(&other.y));
    let square = |node: Point| (node.x - x) * (node.x - x) + node.y * node.y;
    let y = (square(nodes[2]) - square(nodes[0])) / (2.0 * (nodes[2].y - nodes[0].y));
    libm::atan2(at.x - x, y - at.y)
}

#[test]
fn every_key_lies_directly_before_its_first_replica() {
    for (ring, keys) in RINGS.into_iter().flat_map(|ring| [(ring, 10), (ring, 60)]) {
        let sight = sight(&after(
            &with_setup(&format!("nodes=14 {ring}")),
            Action::InTurn(UserInput::AddKeys(keys)),
        ));
        for size in [LAPTOP, PHONE] {
            let picture = draw(&sight, size);
            assert!(is_magnified(&picture));
            let marker = picture.find("key.mark").unwrap().shape.path();
            let tip: Vec<f64> =
                marker[1..].split([' ', 'L']).take(2).map(|it| it.parse().unwrap()).collect();
            let dots = sight
                .view
                .minted
                .keys()
                .map(|key| (key.clone(), picture.bounds(&format!("key.dot.{key}")).centre()));
            for (key, at) in dots.chain([(key(), Point::new(tip[0], tip[1]))]) {
                let ahead = |node: &&NodeId| {
                    (angle(&picture, picture.node(**node)) - angle(&picture, at))
                        .rem_euclid(TAU)
                        .to_bits()
                };
                assert_eq!(
                    sight.view.nodes.keys().min_by_key(ahead),
                    sight.view.primaries(&key).first(),
                    "{key} on {ring}"
                );
            }
        }
    }
}

#[test]
fn faults_and_requests_name_small_nodes_and_move_none() {
    let start = after_all(&with_setup("nodes=30 positions=even"), &["c1 put basket ab"]);
    let far = after_all(&start, &["crash n12", "c1 get basket via n20"]);
    let split = after(&far, Action::in_turn(Preset::Partition));
    for size in [LAPTOP, PHONE] {
        let [before, tagged, divided] =
            [&start, &far, &split].map(|it| check_at(it, &view(it), size));
        assert_eq!(text(&tagged, "tag.node.n12.word"), "n12 down");
        assert_eq!(text(&tagged, "coordinator.word"), "n20 coordinator");
        for node in (1..=30).map(NodeId) {
            assert_eq!([tagged.node(node), divided.node(node)], [before.node(node); 2]);
            assert!(divided.find(&format!("stop.{node}")).unwrap().is_stop);
        }
    }
}

#[test]
fn a_panel_or_an_export_keeps_the_form_and_the_seats() {
    let session = hinted("nodes=8 positions=even", "basket");
    let within = |room: Size, size| {
        draw(
            &RingData {
                magnifier: Magnifier::of(&session, Some((room.width, room.height))),
                ..sight(&session)
            },
            size,
        )
    };
    assert!(!is_magnified(&within(WIDE, PHONE)));
    let whole = within(PHONE, PHONE);
    for other in [within(PHONE, Size::new(390.0, 220.0)), within(PHONE, Size::default())] {
        assert!(is_magnified(&other));
        for node in (1..=4).map(NodeId) {
            assert!(
                (angle(&other, other.node(node)) - angle(&whole, whole.node(node))).abs() < 1e-6
            );
        }
    }
}

#[test]
fn the_primaries_of_both_rings_have_tiles_throughout_a_change() {
    let start = with_setup("nodes=12 positions=even gossip-every=200ms");
    for (change, node) in [("join n13", NodeId(13)), ("leave n2", NodeId(2))] {
        let end = after(&start, command(change));
        let primaries = |key: &Key| [view(&start).primaries(key), view(&end).primaries(key)];
        let mut keys = (0..).map(|number| Key::new(format!("k{number}")).unwrap());
        let key = keys.find(|key| primaries(key).concat().contains(&node)).unwrap();
        let mut seats = Vec::new();
        for micros in (10_000..end.playhead().time.as_micros()).step_by(50_000) {
            let sight = RingData {
                focus: Some(key.clone()),
                ..RingData::of(&end, dynamo_sim::Moment::at(dynamo_sim::Time(micros)))
            };
            if sight.view.ring == view(&start).ring {
                let picture = draw(&sight, PHONE);
                assert!(primaries(&key).concat().iter().all(|node| has_tile(&picture, *node)));
                seats.push(picture.node(node));
            }
        }
        let member = if node == NodeId(13) { &end } else { &start };
        let seat = draw(&RingData { focus: Some(key), ..sight(member) }, PHONE).node(node);
        assert!(seats.len() > 1 && seats.iter().all(|other| *other == seat), "{change}");
    }
}

#[test]
fn stripes_are_named_and_one_token_is_offered_where_values_do_not_fit() {
    let sight = RingData {
        offers_one_token: true,
        ..sight(&hinted("nodes=8 strategy=1 tokens=128", "basket"))
    };
    for (size, offer) in [(WIDE, ""), (PHONE, "Use 1 token")] {
        let picture = draw(&sight, size);
        assert!(text(&picture, "scale.note").starts_with("stripe = ") && !is_magnified(&picture));
        assert_eq!(text(&picture, "stop.tokens.word"), offer);
    }
}

#[test]
fn the_first_client_keeps_its_corner_beside_seven_nodes() {
    let client = draw(&sight(&hinted("nodes=7 positions=even", "basket")), WIDE)
        .bounds("client.c1")
        .centre();
    assert!(client.x > WIDE.width / 2.0 && client.y < WIDE.height / 4.0, "{client:?}");
}

#[test]
fn an_outage_beside_a_chart_has_only_its_headline() {
    let session =
        after(&hinted("nodes=5 positions=even", "basket"), Action::in_turn(Preset::Partition));
    let texts = |is_brief| {
        let picture = draw(
            &RingData { is_brief, mode: dynamo_analysis::overview::Mode::Keys, ..sight(&session) },
            LAPTOP,
        );
        picture
            .items
            .into_iter()
            .map(|item| item.id)
            .filter(|id| id.starts_with("legend.") || id.starts_with("reach."))
            .collect::<Vec<_>>()
    };
    assert!(texts(false).len() > 5 && !texts(true).is_empty());
    assert!(texts(true).iter().all(|id| id.starts_with("legend.risk")), "{:?}", texts(true));
}

#[test]
fn a_dot_at_the_start_of_an_arrow_is_named() {
    let start = with_setup("nodes=30 positions=even");
    let forwarded = after_all(&start, &["c1 put basket ab via n20"]);
    assert!(text(&draw(&sight(&forwarded), LAPTOP), "tag.node.n20.word").starts_with("n20"));
}

#[test]
fn percentages_come_with_their_meaning() {
    let note = |lines: &[&str]| {
        let picture = draw(&sight(&after_all(&Session::default(), lines)), WIDE);
        text(&picture, "shares.note").to_string()
    };
    assert_eq!(note(&["c1 put quiz a"]), "");
    assert_eq!(note(&["c1 put quiz a", "join n6"]), "% = share of the ring");
}

#[test]
fn a_dot_that_coordinates_is_named_although_its_arrows_leave_no_room_for_a_tag() {
    let split = ["c1 put cat a", "partition n4 n5 n6 n7 n8 c1 from n1 n2 n3 c2", "c1 delete cat"];
    let healed = ["c2 put cat calico", "heal", "c2 get cat via n3"];
    let session = after_all(&with_setup("textbook nodes=8"), &[split, healed].concat());
    let picture = draw(&sight(&session), PHONE);
    let words = [text(&picture, "coordinator"), text(&picture, "coordinator.word")].concat();
    assert!(words.starts_with("n3 coord"), "{words}");
}
