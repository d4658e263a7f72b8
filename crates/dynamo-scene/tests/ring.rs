//! What a reader can tell from the shapes of the ring alone.

use std::f64::consts::TAU;

use dynamo_analysis::gossip;
use dynamo_analysis::requests::trail::Trail;
use dynamo_core::{Fact, NodeId};
use dynamo_scene::layout::{BAND, CENTRE};
use dynamo_scene::palette::node_class;
use dynamo_scene::shape::{Item, Point, Shape};
use dynamo_scene::stage;
use dynamo_scene::stage::{Drawing, LAYERS, Layer, is_same_ring};
use dynamo_sim::{Run, TraceEvent, View};
use dynamo_testkit::{at, key};
use proptest::prelude::*;

const KINDS: [&str; 5] = [
    "positions=even",
    "strategy=1 tokens=1",
    "strategy=3",
    "strategy=1 tokens=5",
    "strategy=2 tokens=3 partitions=16",
];

fn run(setup: &str, commands: &str) -> Run {
    let text = format!("dynamo 1\nsetup seed=7 gossip-every=200ms {setup}\n{commands}\nuntil 6s\n");
    Run::new(text.parse().unwrap_or_else(|error| panic!("{error}\n{text}")))
}

fn find<'a>(items: &'a [Item], id: &str) -> Option<&'a Item> {
    items.iter().find(|item| item.id == id)
}

fn has(item: &Item, class: &str) -> bool {
    item.class.split(' ').any(|it| it == class)
}

fn colour(item: &Item) -> NodeId {
    (1..=12).map(NodeId).find(|node| has(item, node_class(*node))).expect("a node's colour")
}

fn point(item: &Item) -> Point {
    match item.shape {
        Shape::Circle { at, .. } | Shape::Rectangle { at, .. } | Shape::Text { at, .. } => at,
        Shape::Line { from, .. } => from,
        // The key's marker is a triangle around its position.
        Shape::Path { ref d } if item.id == "key.mark" => {
            let all: Vec<f64> =
                d.split(['M', 'L', 'Z', ' ']).filter_map(|it| it.parse().ok()).collect();
            Point::new((all[0] + all[2] + all[4]) / 3.0, (all[1] + all[3] + all[5]) / 3.0)
        }
        _ => panic!("{} has no position", item.id),
    }
}

/// The clockwise angle between two points, as seen from the centre.
fn turn(from: Point, to: Point) -> f64 {
    let angle = |at: Point| libm::atan2(at.x - CENTRE.x, CENTRE.y - at.y);
    // Rounding must not make a full turn of two equal angles.
    (angle(to) - angle(from) + TAU + 1e-9) % TAU
}

/// The start and end of each part of a path.
fn arcs(item: &Item) -> Vec<(Point, Point)> {
    let ends = |part: &str| {
        let all: Vec<f64> =
            part.split([' ', 'A', 'L', 'Q']).map(|it| it.parse().unwrap()).collect();
        (Point::new(all[0], all[1]), Point::new(all[all.len() - 2], all[all.len() - 1]))
    };
    item.shape.path().split('M').skip(1).map(ends).collect()
}

/// The tokens that a reader sees: the ends of coloured ranges, or else dots or members on the ring.
fn tokens(items: &[Item]) -> Vec<(Point, NodeId)> {
    let ranges = items.iter().filter(|it| has(it, "vnode") && !has(it, "single"));
    let is_token = |it: &&Item| {
        (has(it, "node") && !has(it, "outside")
            || it.id.starts_with("token.") && !has(it, "joining"))
            && (point(it).distance(CENTRE) - BAND).abs() < 1.0
    };
    let node = |it: &Item| NodeId(it.id.rsplit('n').next().unwrap().parse().unwrap());
    let marks = items.iter().filter(is_token).map(|it| (point(it), node(it)));
    ranges.map(|it| (arcs(it)[0].1, colour(it))).chain(marks).collect()
}

proptest! {

    #[test]
    fn the_preference_list_can_be_read_off_the_geometry(
        kind in 0..KINDS.len(),
        (nodes, n) in (5..=11_u16, 2..=3_usize),
        (has_zones, has_weights) in any::<(bool, bool)>(),
        change in prop::sample::select(&["", "at 0s join n12", "at 0s leave n2"]),
        crashed in prop::collection::btree_set(1..=4_u16, 0..3),
        millis in prop::sample::select(&[30_u64, 400, 5_000]),
        name in "[a-z]{1,8}",
    ) {
        let mut setup = format!("nodes={nodes} n={n} {}", KINDS[kind]);
        if has_zones {
            setup += &format!(" zones=\"east: n1-n3, west: n4-n{nodes}\"");
        }
        if has_weights {
            setup += " weights=\"n3: 2\"";
        }
        let crashes: String = crashed.iter().map(|it| format!("\nat {millis}ms crash n{it}")).collect();
        let (view, key) = (at(&run(&setup, &format!("{change}{crashes}")), millis + 1), key(&name));
        let items = stage(&view, Some(&key), None);
        let list = view.ring.preference(&key, view.founding.n());

        // The walk starts at the key, or at the end of the dotted line that leads on from it.
        let mark = point(find(&items, "key.mark").unwrap());
        let start = find(&items, "walk.lead").map_or(mark, |lead| arcs(lead)[0].1);
        let mut tokens = tokens(&items);
        // A key in the hairline gap between two ranges cannot be read. The centroid of its marker
        // is up to 0.04 pixels, or 1.7e-4 radians, behind the key, so that gap counts too.
        prop_assume!(tokens.iter().all(|(at, _)| turn(*at, start) > 0.005 && turn(start, *at) > 2e-4));
        tokens.sort_by(|a, b| turn(start, a.0).total_cmp(&turn(start, b.0)));
        let mut met: Vec<NodeId> = Vec::new();
        for (_, node) in &tokens {
            met.extend(Some(*node).filter(|it| !met.contains(it)));
        }

        // With virtual nodes, each mark of the walk points at a range of the next node that is met.
        let mut marks: Vec<f64> = (1..=12)
            .filter_map(|rank| Some(turn(start, point(find(&items, &format!("walk.{rank}"))?))))
            .collect();
        marks.sort_by(f64::total_cmp);
        for (sweep, node) in marks.iter().zip(&met) {
            let target = tokens.iter().find(|(at, _)| turn(start, *at) > sweep - 1e-3).unwrap();
            prop_assert_eq!(target.1, *node);
        }
        let selected = stage(&view, Some(&key), Some(&dynamo_analysis::pick::Pick::Key(key.clone())));
        let is_fallback = |items: &[Item], node: NodeId| {
            let role = find(items, &format!("node.{node}.role")).and_then(|it| it.shape.text());
            role.is_some_and(|role| role.starts_with("fallback") || role.starts_with("for "))
        };
        let (mut primaries, mut fallbacks) = (Vec::new(), Vec::new());
        for node in &met {
            let tile = find(&items, &format!("node.{node}")).unwrap();
            prop_assert_eq!(has(tile, "down"), crashed.contains(&node.0));
            let role = find(&items, &format!("node.{node}.role")).and_then(|it| it.shape.text());
            let role = role.unwrap_or_default();
            if has(tile, "primary") {
                primaries.push(*node);
                prop_assert!(!role.starts_with(|c: char| c.is_ascii_digit()) || role.starts_with(&primaries.len().to_string()));
            }
            // Before a request uses a fallback, only the selected key names it.
            prop_assert!(!is_fallback(&items, *node));
            fallbacks.extend(is_fallback(&selected, *node).then_some(*node));
        }
        prop_assert_eq!(&primaries, list.primaries());
        prop_assert!(has_zones || met.starts_with(&primaries));
        met.retain(|node| !primaries.contains(node));
        prop_assert_eq!(&met, list.others());
        let asked = list.replicas(view.settings.strictness, |node| crashed.contains(&node.0));
        let expected = asked.iter().filter(|it| it.hint().is_some()).map(|it| it.node);
        let expected: Vec<NodeId> = expected.collect();
        // The smallest tiles have no room for a role.
        prop_assert!(fallbacks == expected || nodes > 6 && fallbacks.iter().all(|it| expected.contains(it)));
    }
}

#[test]
fn the_quorum_bar_follows_the_coordinator_until_the_next_fault() {
    let commands = "at 1s c1 put cart milk via n1\nat 2s c1 get cart via n1\n\
                    at 3s crash n4\nat 3s crash n5\nat 3s c1 put cart eggs via n1\n\
                    at 5s c1 get cart via n1";
    let (run, key) = (run("nodes=5 mode=strict", commands), key("cart"));
    let mut cursor = run.cursor();
    let (mut labels, mut is_met, mut trail) = (Vec::new(), false, Trail::default());
    for record in run.trace().records() {
        cursor.seek(&run, record.moment);
        match record.event {
            TraceEvent::OperationStarted(_) => is_met = false,
            TraceEvent::Noted { fact: Fact::QuorumMet { .. }, .. } => is_met = true,
            _ => {}
        }
        // The verdict shares its moment with the response that completes the quorum.
        let last = run.trace().count_until(record.moment) as u32 - 1;
        let moment =
            (0..=last).rev().map_while(|id| run.trace().get(dynamo_sim::trace::EventId(id)));
        is_met |= moment
            .take_while(|it| it.moment == record.moment)
            .any(|it| matches!(it.event, TraceEvent::Noted { fact: Fact::QuorumMet { .. }, .. }));
        let (view, focus) = (cursor.view(), Some(&key));
        trail.follow(run.trace(), view, focus, None);
        let items =
            Drawing { focus, trail: Some(&trail), ..Drawing::of(view) }.layers(LAYERS).concat();
        let label =
            find(&items, "quorum.plate").and_then(|it| it.title.as_deref()).unwrap_or("none");
        assert!(is_met || !label.ends_with('✓'), "{label} at {}", record.moment);
        if matches!(record.event, TraceEvent::Noted { fact: Fact::QuorumMet { .. }, .. }) {
            assert!(label.contains(" and "), "{label}");
        }
        labels.push(label.to_string());
    }
    labels.dedup();
    expect_test::expect![[r#"
        none
        W = 2: nobody so far
        W = 2: n1 so far
        W = 2: n1 and n4 ✓
        none
        R = 2: nobody so far
        R = 2: n1 so far
        R = 2: n1 and n4 ✓
        none
        W = 2: nobody so far
        W = 2: n1 so far
        W = 2: n1 ✗
        none
        R = 2: 1 reachable ✗"#]]
    .assert_eq(&labels.join("\n"));
}

#[test]
fn a_join_marks_the_nodes_that_know_it() {
    for kind in KINDS {
        let run = run(&format!("nodes=7 {kind}"), "at 1s join n8");
        let view = at(&run, 1_010);
        let (items, spread) = (stage(&view, None, None), gossip::latest(&view).unwrap());
        for node in view.nodes.keys() {
            let mark = find(&items, &format!("gossip.{node}")).unwrap();
            assert_eq!(has(mark, "informed"), spread.informed.contains(node));
        }
    }
}

#[test]
fn views_with_the_same_ring_draw_the_same_ring_layer() {
    let commands = "at 0s workload clients=2 rate=10 reads=0.5 keys=6 length=1s\n\
                    at 200ms crash n3\nat 600ms restart n3\nat 1s join n6\nat 3s leave n1\n\
                    at 5.5s c1 get k1";
    for kind in KINDS {
        let (run, key) = (run(&format!("nodes=5 {kind}"), commands), key("k1"));
        let views: Vec<View> = (0..6_000).step_by(25).map(|it| at(&run, it)).collect();
        let ring = |view| Drawing { focus: Some(&key), ..Drawing::of(view) }.layers([Layer::Ring]);
        let same: Vec<_> = views.windows(2).filter(|it| is_same_ring(&it[0], &it[1])).collect();
        assert!(same.len() > 220, "the layer is rarely redrawn");
        assert!(same.iter().all(|it| ring(&it[0]) == ring(&it[1])), "{kind}");
    }
}

#[test]
fn many_keys_draw_a_bounded_number_of_dots() {
    let load = "at 0s workload clients=8 rate=1000 reads=0 keys=1000 skew=0 length=3s";
    let view = at(&run("nodes=3", load), 4_000);
    assert!(view.minted.len() > 900);
    assert_eq!(stage(&view, None, None).iter().filter(|it| has(it, "key-mark")).count(), 100);
}

#[test]
fn a_message_into_a_partition_stops_at_the_boundary_and_says_what_it_is() {
    let run = run(
        "nodes=5 positions=even",
        "at 0s cut n1 n2 n5 c1 from n3 n4\nat 0s c1 put basket milk via n1",
    );
    let (mut names, mut losses) = (std::collections::BTreeSet::new(), 0);
    for view in (1..60).map(|it| at(&run, it)) {
        let items = stage(&view, Some(&key("basket")), None);
        let tear: Vec<Point> = find(&items, "cut.tear")
            .unwrap()
            .shape
            .path()
            .split(['M', 'L'])
            .skip(1)
            .map(|it| {
                it.split_once(' ')
                    .map(|(x, y)| Point::new(x.parse().unwrap(), y.parse().unwrap()))
                    .unwrap()
            })
            .collect();
        let is_on_tear = |at: Point| {
            tear.windows(2)
                .any(|it| it[0].distance(at) + at.distance(it[1]) < it[0].distance(it[1]) + 1.0)
        };
        for way in items.iter().filter(|it| has(it, "way") && has(it, "lost")) {
            assert!(is_on_tear(arcs(way)[0].1), "{}", way.id);
            losses += 1;
        }
        let named = items.iter().filter(|it| has(it, "message-name"));
        names.extend(named.map(|it| it.shape.text().unwrap().to_string()));
    }
    assert!(losses > 0);
    assert!(["ack", "response"].iter().all(|it| names.contains(*it)), "{names:?}");
}

#[test]
fn a_tile_on_the_ring_names_its_zone() {
    let racks = r#"nodes=4 zones="rack-a: n1 n2, rack-b: n3 n4""#;
    let four = r#"nodes=4 zones="east: n1, west: n2, north: n3, south: n4" zone-delay=40ms"#;
    for (setup, zones) in [
        (racks, ["rack-a", "rack-a", "rack-b", "rack-b"]),
        (four, ["east", "west", "north", "south"]),
    ] {
        let view = at(&run(setup, "at 0s c1 put basket milk"), 500);
        let items = stage(&view, Some(&key("basket")), None);
        let zone =
            |node| find(&items, &format!("node.n{node}.zone")).and_then(|it| it.shape.text());
        assert_eq!([1, 2, 3, 4].map(zone), zones.map(Some));
        assert!(!items.iter().any(|it| has(it, "region") || has(it, "site")));
    }
}

#[test]
fn a_textbook_ring_shows_names_and_positions() {
    let setup = r#"nodes=3 n=2 names="A B C D" versions=clocks positions="A: 10, B: 45, C: 72, D: 60" key-positions="k: 50""#;
    let run = run(setup, "at 0s c1 put k v via C\nat 1s join D");
    let items = stage(&at(&run, 5_900), Some(&key("k")), None);
    let ids =
        ["key.name", "node.n4.name", "node.n4.subtitle", "node.n4.clock", "node.n4.value0.letter"];
    let texts = ids.map(|id| find(&items, id).and_then(|it| it.shape.text()));
    assert_eq!(texts, ["k at 50", "D", "60", "[C:1]", "1"].map(Some));
    assert_eq!(find(&items, "node.n4.role").unwrap().shape.text(), Some("1st replica"));
}

#[test]
fn a_range_transfer_is_not_drawn_as_a_hint() {
    let run = run("nodes=5 positions=even", "at 0s c1 put basket milk\nat 1s join n6");
    let frames =
        (1_000..3_000).step_by(2).map(|it| stage(&at(&run, it), Some(&key("basket")), None));
    let carried: Vec<Item> = frames.flatten().filter(|it| it.id.starts_with("message.")).collect();
    assert!(
        carried.iter().any(|it| has(it, "v0")) && carried.iter().all(|it| !has(it, "hint-chip"))
    );
}
