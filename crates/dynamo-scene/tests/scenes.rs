//! Scenes of whole runs.

mod badges;
mod requests;

use std::collections::BTreeSet;

use dynamo_analysis::pick::Pick;
use dynamo_core::{Key, NodeId};
use dynamo_explain::steps::label::record_label;
use dynamo_scene::layout::{Size, WIDTH};
use dynamo_scene::shape::{Item, Point, Shape, Touch, number};
use dynamo_scene::stage::in_crowd;
use dynamo_scene::{stage, svg};
use dynamo_sim::{Moment, Run, Time, View};
use dynamo_testkit::{key, run};
use expect_test::expect;

/// A write whose third node is down: a hint is kept and comes home.
const HINT: &str = "\
dynamo 1
setup nodes=5 n=3 r=2 w=2 seed=7
at 0s crash n5
at 2s c1.1 put cart \"milk\" via n1
when hint-kept restart n5
until 8s
";

/// Two sides write; cuts of every form; lost, late and doubled messages; markup in key and value.
const TROUBLE: &str = "\
dynamo 1
setup nodes=5 n=3 r=2 w=2 seed=3 loss=0.05 copies=0.1
at 1s c1.1 put cart \"milk\" via n1
at 2s cut n1 n2 c1 from n3 n4 n5 c2
at 2s c2.1 get cart via n4
at 2.5s c1.2 put cart \"milk, eggs\" via n1
at 2.5s c2.2 put cart \"milk, tea\" via n4
at 2.6s crash n4
at 3s heal
at 3s restart n4
at 5s c3.1 get cart via n5
at 6s cut n1 to n3
at 6s cut n3 n4 from c2
at 6s c2.3 put \"<b>&\\\"key\\\"</b>\" \"</text><script>\" via n5
at 7s cut n1 from n2 n3 n4 n5
at 7s c1.3 get cart via n1
until 9s
";

/// Sixty-four nodes, many clients, more messages at once than are drawn one by one.
fn crowd() -> Run {
    let mut text =
        String::from("dynamo 1\nsetup nodes=64 n=5 r=3 w=3 seed=1 latency=constant-30ms\n");
    text.push_str("at 0s crash n5\nat 0s crash n17\n");
    for client in 1..=64 {
        for operation in 1..=3 {
            let via = client % 64 + 1;
            text.push_str(&format!("at 1s c{client}.{operation} put k{client} \"v\" via n{via}\n"));
        }
    }
    let half = |from: u16, to: u16| (from..=to).map(|n| format!(" n{n}")).collect::<String>();
    text.push_str(&format!("at 1.5s cut{} from{}\nuntil 2s\n", half(1, 20), half(30, 64)));
    run(&text)
}

/// Every place in time where something happens, and one between each two.
fn moments(run: &Run) -> Vec<Moment> {
    let mut moments: Vec<Moment> = run.trace().records().iter().map(|it| it.moment).collect();
    moments.dedup();
    let between =
        |two: &[Moment]| Moment::at(Time((two[0].time.as_micros() + two[1].time.as_micros()) / 2));
    let extra: Vec<Moment> = moments.windows(2).map(between).collect();
    moments.extend(extra);
    moments.sort();
    moments
}

/// Draws a run at every `step`-th of its moments and checks what holds of every scene.
fn walk(run: &Run, focus: Option<&Key>, pick: Option<&Pick>, step: usize) {
    let mut cursor = run.cursor();
    for moment in moments(run).into_iter().step_by(step) {
        cursor.seek(run, moment);
        let items = stage(cursor.view(), focus, pick);
        let ids: BTreeSet<&str> = items.iter().map(|item| item.id.as_str()).collect();
        assert_eq!(ids.len(), items.len(), "an id stands twice at {moment}");
        for item in &items {
            let attributes = item.shape.attributes();
            let wrong = |text: &str| text.contains("NaN") || text.contains("922337203685");
            assert!(attributes.iter().all(|(_, value)| !wrong(value)), "{item:?}");
            assert!(!item.is_stop || item.title.is_some(), "{} has no words", item.id);
            assert!(!item.is_stop || item.touch.is_some(), "{} does nothing", item.id);
        }
    }
}

#[test]
fn every_moment_of_a_run_can_be_drawn() {
    let (hint, trouble) = (run(HINT), run(TROUBLE));
    walk(&hint, Some(&key("cart")), None, 1);
    walk(&hint, None, Some(&Pick::Node(NodeId(2))), 3);
    walk(&trouble, Some(&key("cart")), Some(&Pick::Node(NodeId(4))), 1);
    walk(&trouble, Some(&key("<b>&\"key\"</b>")), Some(&Pick::Node(NodeId(99))), 1);
}

/// The setup with one write of `cart`, drawn when it is done.
fn drawn(setup: &str, pick: Option<&Pick>) -> Vec<Item> {
    let write = "at 1s c1.1 put cart \"milk\" via n1\nuntil 2s\n";
    let run = run(&format!("dynamo 1\nsetup {setup}\n{write}"));
    stage(&run.view_at(Moment::at(Time(1_500_000))), Some(&key("cart")), pick)
}

/// The partitions that are drawn one by one.
fn arcs(items: &[Item]) -> Vec<&Item> {
    items.iter().filter(|item| item.id.starts_with("vnode.")).collect()
}

#[test]
fn a_ring_cut_by_tokens_shows_every_range_in_its_own_length() {
    let items = drawn("nodes=5 n=3 r=2 w=2 seed=7 strategy=1 tokens=4", None);
    let lengths: BTreeSet<String> = arcs(&items)
        .iter()
        .map(|item| match &item.shape {
            Shape::Path { d } => d.clone(),
            other => panic!("{other:?}"),
        })
        .collect();
    assert_eq!(lengths.len(), 20);
    let equal = drawn("nodes=5 n=3 r=2 w=2 seed=7 strategy=2 tokens=4", None);
    assert_eq!(arcs(&equal).len(), 64);
}

#[test]
fn thousands_of_tokens_do_not_flood_the_picture() {
    let pick = Pick::Node(NodeId(9));
    let items = drawn("nodes=64 n=3 r=2 w=2 seed=7 strategy=1 tokens=256", Some(&pick));
    assert!(arcs(&items).len() <= 3, "only where the key and its primaries lie");
    // Each of the 64 nodes has a frame, a tint, a name, a tab stop and one path of ranges.
    assert!(items.len() < 64 * 5 + 110, "{}", items.len());
    assert!(items.iter().any(|item| item.id == "vnodes"), "what the picked node owns is lit");
}

#[test]
fn a_walk_that_spreads_over_zones_numbers_its_primaries_in_each() {
    let setup = "nodes=6 n=3 r=2 w=2 seed=7 zones=\"east: n1-n5, west: n6\"";
    let items = drawn(setup, Some(&Pick::Key(key("cart"))));
    let walked = items.iter().filter(|item| item.class == "walk");
    let primaries: Vec<&str> = walked.map(|item| item.id.as_str()).collect();
    assert_eq!(primaries, ["walk.1", "walk.2", "walk.3"]);
}

#[test]
#[ignore = "slow"]
fn sixty_four_nodes_and_hundreds_of_messages_can_be_drawn() {
    let run = crowd();
    walk(&run, Some(&key("k1")), Some(&Pick::Node(NodeId(64))), 97);
    let view = run.view_at(Moment::at(Time(1_020_000)));
    assert!(view.flights.len() <= 300, "{}", view.flights.len());
    let most = moments(&run).into_iter().step_by(301).map(|moment| {
        let view = run.view_at(moment);
        (view.flights.len(), stage(&view, None, None).len())
    });
    let (flights, items) = most.max().expect("the run is not empty");
    assert!(flights > 300, "{flights} messages at once");
    assert!(items < 1_200, "{items} items");
}

#[test]
fn a_crowd_of_messages_is_one_shape_for_each_look_and_each_can_still_be_picked() {
    let run = crowd();
    let views = moments(&run).into_iter().step_by(97).map(|moment| run.view_at(moment));
    let crowds = views.filter(|view| (81..=1_000).contains(&view.flights.len()));
    let crowds: Vec<_> = crowds.map(|view| (stage(&view, None, None), view)).collect();
    let (items, view) = crowds.first().expect("a crowd that is not too large");
    let looks = items.iter().filter(|item| item.id.starts_with("crowd.")).count();
    let single = items.iter().filter(|item| item.id.starts_with("message.")).count();
    assert!((1..=20).contains(&looks), "{looks}");
    assert_eq!(single, 0, "of {}", view.flights.len());
    let has_hints =
        |(items, _): &(Vec<Item>, _)| items.iter().any(|it| it.id.starts_with("crowd.hint."));
    assert!(crowds.iter().any(has_hints), "hints are told apart in a crowd, too");
    // What carries versions of the key in focus has their hue; letters would be too small.
    let key = key("k1");
    let in_hue = |item: &Item| item.id.starts_with("crowd.") && item.class.contains(" v");
    let hued = |view: &View| stage(view, Some(&key), None).iter().filter(|it| in_hue(it)).count();
    assert!(crowds.iter().any(|(_, view)| hued(view) > 0), "a put of k1 is on its way");
    // Which one is meant says its place.
    let id = view.flights.keys().next().expect("a message");
    let picked = stage(view, None, Some(&Pick::Message(*id)));
    let drawn = picked.iter().find(|item| item.id == format!("message.{}", id.0));
    let drawn = drawn.expect("it is drawn by itself while it is picked");
    assert!(drawn.title.is_some());
    assert_eq!(in_crowd(view, Size::default(), circle(drawn), 0.5), Some(Pick::Message(*id)));
    assert_eq!(in_crowd(view, Size::default(), Point::new(-500.0, -500.0), 14.0), None);
}

#[test]
#[ignore = "slow"]
fn a_crowd_with_the_talk_that_goes_on_for_ever_can_be_drawn() {
    let run = run("dynamo 1\nsetup nodes=32 n=3 r=2 w=2 seed=5 latency=uniform-11ms-30ms\n\
                   at 0s workload clients=24 rate=1000 reads=0.5 keys=40 skew=0 length=900ms\n\
                   at 200ms crash n5\nuntil 1s\n");
    walk(&run, Some(&key("k1")), None, 131);
}

#[test]
fn one_node_alone_and_few_or_many_partitions_can_be_drawn() {
    for setup in ["nodes=1 n=1 r=1 w=1 partitions=2", "nodes=3 n=3 r=2 w=2 partitions=1024"] {
        let text =
            format!("dynamo 1\nsetup {setup} seed=1\nat 1s c1.1 put a \"b\" via n1\nuntil 2s\n");
        walk(&run(&text), Some(&key("a")), Some(&Pick::Node(NodeId(1))), 1);
    }
}

#[test]
fn every_record_that_has_a_caption_has_a_short_sentence() {
    for text in [HINT, TROUBLE] {
        let run = run(text);
        let view = run.view_at(Moment::at(run.known_until()));
        for (id, _) in run.trace().iter() {
            if let Some(label) = record_label(run.trace(), &view, id) {
                assert!(label.ends_with(['.', '?', '!']), "{label}");
                assert!(label.chars().count() < 200, "{label}");
            }
        }
    }
}

fn circle(item: &Item) -> Point {
    match item.shape {
        Shape::Circle { at, .. } | Shape::Rectangle { at, .. } | Shape::Text { at, .. } => at,
        _ => panic!("{} has no middle", item.id),
    }
}
