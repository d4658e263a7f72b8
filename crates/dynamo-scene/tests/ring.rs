//! What a reader can tell from the shapes of the ring alone.

use std::f64::consts::TAU;

use dynamo_core::{Fact, Key, NodeId};
use dynamo_scene::layout::{CENTRE, HEIGHT, WIDTH};
use dynamo_scene::shape::Point;
use dynamo_scene::{Item, Layer, Pick, Shape, gossip, is_same_ring, layers, node_class, stage};
use dynamo_sim::trace::TraceEvent;
use dynamo_sim::{Moment, Run, Time, View};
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

fn at(run: &Run, millis: u64) -> View {
    run.view_at(Moment::at(Time(millis * 1_000)))
}

fn key(text: &str) -> Key {
    Key::new(text).unwrap()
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
        let all: Vec<f64> = part.split([' ', 'A', 'L']).map(|it| it.parse().unwrap()).collect();
        (Point::new(all[0], all[1]), Point::new(all[all.len() - 2], all[all.len() - 1]))
    };
    item.shape.path().split('M').skip(1).map(ends).collect()
}

/// The tokens that a reader sees: nodes or dots on the ring, or else the ends of coloured ranges.
fn tokens(items: &[Item]) -> Vec<(Point, NodeId)> {
    let ranges: Vec<_> =
        items.iter().filter(|it| has(it, "vnode")).map(|it| (arcs(it)[0].1, colour(it))).collect();
    let is_on_ring = |it: &&Item| {
        matches!(it.shape, Shape::Circle { .. })
            && (has(it, "node") || has(it, "token") && !has(it, "joining"))
            && point(it).distance(CENTRE) > ranges[0].0.distance(CENTRE) - 1.0
    };
    let marks: Vec<_> = items.iter().filter(is_on_ring).map(|it| (point(it), colour(it))).collect();
    if marks.is_empty() { ranges } else { marks }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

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
        // A key in the hairline gap between two ranges cannot be read.
        prop_assume!(tokens.iter().all(|(at, _)| turn(*at, start) > 0.005 && turn(start, *at) > 1e-4));
        tokens.sort_by(|a, b| turn(start, a.0).total_cmp(&turn(start, b.0)));
        let mut met: Vec<NodeId> = Vec::new();
        for (_, node) in &tokens {
            met.extend(Some(*node).filter(|it| !met.contains(it)));
        }

        // Each mark of the walk points at the next node that is met, whose card gives its role.
        let mut marks: Vec<f64> = (1..=12)
            .filter_map(|rank| Some(turn(start, point(find(&items, &format!("walk.{rank}"))?))))
            .collect();
        marks.sort_by(f64::total_cmp);
        let (mut primaries, mut fallbacks) = (Vec::new(), Vec::new());
        for (sweep, node) in marks.iter().zip(&met) {
            let role = find(&items, &format!("card.{node}.role")).unwrap().shape.text().unwrap();
            let target = tokens.iter().find(|(at, _)| turn(start, *at) > sweep - 1e-3).unwrap();
            prop_assert_eq!(target.1, *node);
            let card = find(&items, &format!("card.{node}")).unwrap();
            prop_assert_eq!(has(card, "down"), crashed.contains(&node.0));
            if role.starts_with(|c: char| c.is_ascii_digit()) && !role.contains("list") {
                primaries.push(*node);
                prop_assert!(role.starts_with(&primaries.len().to_string()));
            }
            fallbacks.extend((role == "fallback").then_some(*node));
        }
        prop_assert_eq!(&primaries, list.primaries());
        prop_assert!(has_zones || met.starts_with(&primaries));
        met.retain(|node| !primaries.contains(node));
        prop_assert_eq!(&met, list.others());
        let asked = list.replicas(view.settings.strictness, |node| crashed.contains(&node.0));
        let expected = asked.iter().filter(|it| it.hint().is_some()).map(|it| it.node);
        prop_assert_eq!(fallbacks, expected.collect::<Vec<_>>());
    }
}

#[test]
fn the_quorum_label_follows_the_coordinator_and_stays() {
    let commands = "at 1s c1 put cart milk via n1\nat 2s c1 get cart via n1\n\
                    at 3s crash n4\nat 3s crash n5\nat 3s c1 put cart eggs via n1\n\
                    at 5s c1 get cart via n1";
    let (run, key) = (run("nodes=5 mode=strict", commands), key("cart"));
    let mut cursor = run.cursor();
    let (mut labels, mut is_met) = (Vec::new(), false);
    for record in run.trace().records() {
        cursor.seek(&run, record.moment);
        match record.event {
            TraceEvent::OperationStarted(_) => is_met = false,
            TraceEvent::Noted { fact: Fact::QuorumMet { .. }, .. } => is_met = true,
            _ => {}
        }
        let items = stage(cursor.view(), Some(&key), None);
        let label = find(&items, "quorum").and_then(|it| it.shape.text()).unwrap_or("none");
        assert!(is_met || !label.ends_with('✓'), "{label} at {}", record.moment);
        if matches!(record.event, TraceEvent::Noted { fact: Fact::QuorumMet { .. }, .. }) {
            assert!(label.contains("2 of 2"), "{label}");
        }
        labels.push(label.to_string());
    }
    labels.dedup();
    expect_test::expect![[r#"
        none
        0 of 2 acks
        1 of 2 acks
        2 of 2 acks
        2 of 2 acks ✓
        none
        0 of 2 replies
        1 of 2 replies
        2 of 2 replies
        2 of 2 replies ✓
        none
        0 of 2 acks
        1 of 2 acks
        1 of 2 acks ✗
        none
        1 of 2 reachable ✗"#]]
    .assert_eq(&labels.join("\n"));
}

#[test]
fn a_join_highlights_exactly_the_keys_whose_replicas_change() {
    for kind in KINDS {
        let puts: String = (0..30).map(|it| format!("at 0s c1 put k{it} v\n")).collect();
        let run = run(&format!("nodes=7 {kind}"), &(puts + "at 1s join n8\nat 5.5s c1 get k1"));
        let (before, after) = (at(&run, 900), at(&run, 5_400));
        assert!(after.ring.member(NodeId(8)).is_some());
        for view in [&at(&run, 1_050), &after] {
            let items = stage(view, None, None);
            let ranges = arcs(find(&items, "moved").unwrap());
            for key in view.minted.keys() {
                let moves =
                    before.primaries(key).iter().any(|it| !after.primaries(key).contains(it));
                let dot =
                    items.iter().find(|it| it.pick() == Some(&Pick::Key(key.clone()))).unwrap();
                let is_inside =
                    ranges.iter().any(|(from, to)| turn(*from, point(dot)) < turn(*from, *to));
                assert_eq!((has(dot, "moved"), is_inside), (moves, moves), "{kind}: {key}");
            }
        }
        assert!(find(&stage(&at(&run, 5_600), None, None), "moved").is_none());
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
        let ring = |view| layers([Layer::Ring], view, None, Some(&key), None);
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

/// Whether a label or a node covers a point. Wide characters are a full em.
fn covers(item: &Item, to: Point) -> bool {
    let (width, height, corner) = match &item.shape {
        Shape::Circle { radius, .. } => (2.0 * radius, 2.0 * radius, *radius),
        Shape::Rectangle { width, height, corner, .. } => (*width, *height, *corner),
        Shape::Text { text, size, .. } => {
            (text.chars().map(|c| if c.is_ascii() { size * 0.5 } else { *size }).sum(), *size, 0.0)
        }
        _ => return false,
    };
    let beyond = |offset: f64, size: f64| (offset.abs() - size / 2.0 + corner).max(0.0);
    let (x, y) = (beyond(to.x - point(item).x, width), beyond(to.y - point(item).y, height));
    x * x + y * y <= corner * corner
}

#[test]
fn wide_labels_overlap_neither_the_ring_nor_each_other() {
    let labels = ["frame", "client", "key-name"];
    for (kind, nodes) in KINDS[..3].iter().flat_map(|kind| [3, 5, 12, 64].map(|it| (kind, it))) {
        for key in ["🛒购物车", "cart", "a-very-long-key-that-goes-on-and-on", "购物车购物车购物车"]
            .map(key)
        {
            let setup = format!("nodes={nodes} {kind}");
            let primaries = at(&run(&setup, ""), 0).primaries(&key);
            let put = format!("c1 put \"{key}\" \"牛奶, 鸡蛋 and much more\" via {}", primaries[0]);
            let commands = format!("at 0s {put}\nat 100ms crash {}\nat 200ms {put}", primaries[1]);
            let items = stage(&at(&run(&setup, &commands), 600), Some(&key), None);
            let case = format!("{setup}, {key}");
            assert!(has(
                find(&items, &format!("card.{}.status", primaries[1])).expect(&case),
                "stale"
            ));
            let band = arcs(find(&items, "vnode.0").unwrap())[0].0.distance(CENTRE);
            let is_solid = |it: &&Item| {
                labels.iter().any(|class| has(it, class))
                    || it.shape.text().is_none()
                        && ["node", "place"].iter().any(|class| has(it, class))
            };
            let is_node = |it: &Item| has(it, "node");
            let solid: Vec<&Item> = items.iter().filter(is_solid).collect();
            for (x, y) in (-1..142).flat_map(|x| (-1..126).map(move |y| (x, y))) {
                let to = Point::new(f64::from(x) * 5.0, f64::from(y) * 5.0);
                let mut here = solid.iter().filter(|it| covers(it, to));
                let Some(first) = here.next() else { continue };
                assert_eq!(here.next().map(|it| &it.id), None, "{case}: over {}", first.id);
                assert!(
                    is_node(first) || (to.distance(CENTRE) - band).abs() > 10.0,
                    "{case}: {}",
                    first.id
                );
                assert!((0.0..=WIDTH).contains(&to.x) && (0.0..=HEIGHT).contains(&to.y), "{case}");
            }
        }
    }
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
    assert!(["put", "write", "ack", "response"].iter().all(|it| names.contains(*it)), "{names:?}");
}

#[test]
fn zones_are_named_regions_with_the_latency_between_them() {
    let setup = r#"nodes=4 zones="east: n1 n2, west: n3 n4" client-zones="west: c2" latency=constant-1ms zone-delay=40ms"#;
    let items = stage(&at(&run(setup, ""), 0), None, None);
    let texts = |class| {
        items
            .iter()
            .filter(|it| has(it, class))
            .filter_map(|it| it.shape.text())
            .collect::<Vec<_>>()
    };
    assert_eq!(texts("region-name"), ["Zone west", "Zone east"]);
    assert_eq!(texts("note"), ["Between zones: about 41 ms each way"]);
    let is_left = |id| point(find(&items, id).unwrap()).x < CENTRE.x;
    assert!(is_left("client.c2") && is_left("region.0.name") && is_left("card.n3"));
}

#[test]
fn a_textbook_ring_shows_names_and_positions() {
    let setup = r#"nodes=3 n=2 names="A B C D" versions=clocks positions="A: 10, B: 45, C: 72, D: 60" key-positions="k: 50""#;
    let run = run(setup, "at 0s c1 put k v via C\nat 1s join D");
    let items = stage(&at(&run, 5_900), Some(&key("k")), None);
    let ids = ["key.name", "node.n4.name", "node.n4.subtitle", "card.n4.clock"];
    let texts = ids.map(|id| find(&items, id).and_then(|it| it.shape.text()));
    assert_eq!(texts, ["k at 50", "D", "60", "[C:1]"].map(Some));
    assert_eq!(find(&items, "card.n4.role").unwrap().shape.text(), Some("1st replica"));
}

#[test]
fn a_range_transfer_is_not_drawn_as_a_hint() {
    let run = run("nodes=5 positions=even", "at 0s c1 put basket milk\nat 1s join n6");
    let frames =
        (1_000..3_000).step_by(2).map(|it| stage(&at(&run, it), Some(&key("basket")), None));
    let carried: Vec<Item> =
        frames.flatten().filter(|it| it.id.starts_with("message.") && has(it, "v0")).collect();
    assert!(!carried.is_empty() && carried.iter().all(|it| !has(it, "hint-chip")));
}
