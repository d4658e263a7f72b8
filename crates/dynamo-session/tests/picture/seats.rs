//! While the key and the membership stay the same, clients keep their seats.

use dynamo_core::Key;
use dynamo_scene::layout::Seats;
use dynamo_scene::shape::Point;
use dynamo_session::session::Navigate;
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::Moment;

use super::*;
use crate::integration::driver::checks::geometry::faults;
use crate::integration::driver::{after_all, asked};

/// The stage in windows of 1280×585 and 390×664, and in the README's embed.
const STAGES: [Size; 3] =
    [Size::new(644.0, 415.0), Size::new(390.0, 281.0), Size::new(800.0, 432.0)];
const CLIENTS: [&str; 2] = ["client.c1", "client.c2"];

fn cluster(nodes: u16) -> Session {
    Session::default().begun_by(Navigate::NewCluster(nodes))
}

/// A key in each node's range.
fn keys(session: &Session) -> Vec<Key> {
    let view = view(session);
    let first_of = |node: &NodeId| {
        let mut keys = (0..).map(|number| Key::new(format!("k{number}")).unwrap());
        keys.find(|key| view.primaries(key)[0] == *node).unwrap()
    };
    view.nodes.keys().map(first_of).collect()
}

fn sight(session: &Session) -> RingData {
    RingData::of(session, session.playhead())
}

fn draw(sight: &RingData, size: Size) -> Picture {
    Picture { items: sight.items(Frame { size, has_power: true }), size }
}

/// The middles of the clients' tiles, which grow and shrink with what they show.
fn places(sight: &RingData, size: Size) -> Vec<Option<Point>> {
    let picture = draw(sight, size);
    CLIENTS.iter().map(|id| picture.find(id).map(|_| picture.bounds(id).centre())).collect()
}

fn have_moved(before: &RingData, after: &RingData, size: Size) -> bool {
    let mut pairs = places(before, size).into_iter().zip(places(after, size));
    pairs.any(|(old, new)| old.zip(new).is_some_and(|(old, new)| old.distance(new) > 36.0))
}

#[test]
fn no_request_fault_or_setting_moves_a_client() {
    let mut failures = Vec::new();
    for start in [cluster(5), cluster(7)] {
        for key in keys(&start) {
            let story = [
                command(&format!("c1 put {key} milk")),
                Action::in_turn(Preset::Partition),
                command(&format!("c2 put {key} tea")),
                command(&format!("c1 put {key} jam")),
                command("heal"),
                Action::in_turn(Preset::CrashReplica),
                command("set w=3"),
                command(&format!("c3 get {key}")),
            ];
            let mut session = start.reduce(Select::Focus(key.clone()));
            for (step, action) in story.into_iter().enumerate() {
                let before = sight(&session);
                session = after(&session, action);
                let now = sight(&session);
                for size in STAGES {
                    let mut found = faults(&now, &draw(&now, size));
                    found.extend(have_moved(&before, &now, size).then(|| "a client moved".into()));
                    if !found.is_empty() {
                        let case = (now.view.nodes.len(), &key, step, size.width);
                        failures.push(format!("{case:?}: {found:?}"));
                    }
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn basket_keeps_c1_at_the_upper_right_and_c2_at_the_left() {
    for nodes in [5, 7] {
        let seated = sight(&after_all(&cluster(nodes), &["c1 put basket milk", "c2 get basket"]));
        let divided = sight(&after(&cluster(nodes), Action::in_turn(Preset::Partition)));
        for size in STAGES {
            let layout = seated.layout(size);
            let without_seats =
                |sight: &RingData| Seats::of(&sight.view, Size { seats: Seats::NONE, ..layout });
            // Only on seven nodes does Partition need c2 in the lower corner.
            let is_as_before = layout.seats == without_seats(&seated)
                || nodes == 7 && layout.seats == without_seats(&divided);
            assert!(is_as_before, "{nodes} nodes, {} px", size.width);
            let [Some(first), Some(second)] = places(&seated, size)[..] else {
                panic!("no clients")
            };
            assert!(first.x > size.width / 2.0 && first.y < size.height / 4.0);
            assert!(second.x < size.width / 2.0);
        }
    }
}

#[test]
fn clients_stay_where_a_partition_has_moved_them_until_the_key_changes() {
    let start = after_all(&cluster(5), &["c1 put basket milk", "c2 get basket"]);
    let divided = after(&start, command("cut n1 n2 c2 from n3 n4 n5 c1"));
    let healed = after_all(&divided, &["heal", "c1 get basket"]);
    let other = Select::Focus(Key::new("lunch").unwrap());
    for size in STAGES {
        check_at(&divided, &view(&divided), size);
        assert!(have_moved(&sight(&start), &sight(&divided), size));
        assert!(!have_moved(&sight(&divided), &sight(&healed), size));
        assert!(!have_moved(&sight(&start), &RingData::of(&healed, start.playhead()), size));
        let [fresh, used] = [&start, &healed].map(|session| sight(&session.reduce(other.clone())));
        assert!(!have_moved(&fresh, &used, size));
    }
}

#[test]
fn they_also_stay_if_the_partition_came_before_any_request() {
    let divided = after(&cluster(5), command("cut n1 n2 c2 from n3 n4 n5 c1"));
    let healed = after(&divided, command("heal"));
    for size in STAGES {
        assert!(!have_moved(&sight(&divided), &sight(&healed), size));
    }
}

#[test]
fn a_built_in_lesson_has_no_seats() {
    let action = asked("#lesson=the-hint-that-comes-home").expect("a lesson");
    let sight = RingData::of(&Session::default().reduce(action), Moment::default());
    assert_eq!(sight.layout(STAGES[0]), STAGES[0]);
}

#[test]
fn a_small_node_has_its_whole_name_or_none() {
    for nodes in 6..=14 {
        for key in keys(&cluster(nodes)) {
            let session = cluster(nodes).reduce(Select::Focus(key));
            let picture = draw(&sight(&session), STAGES[1]);
            for node in view(&session).nodes.keys() {
                let name =
                    picture.find(&format!("node.{node}.name")).and_then(|it| it.shape.text());
                assert!(name.is_none_or(|name| name == node.to_string()), "{name:?} of {nodes}");
            }
        }
    }
}
