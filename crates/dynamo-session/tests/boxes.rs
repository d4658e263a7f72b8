//! Data centres as boxes: what they show, and the commands of their inspector.

use dynamo_analysis::overview::Mode;
use dynamo_core::Zone;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::{Item, Point};
use dynamo_scene::stage::knife;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Select, Session};
use dynamo_session::shown::data_centre::actions;
use dynamo_session::shown::ring_data::RingData;
use dynamo_sim::data_centres::DataCentres;

use crate::integration::driver::checks::picture::{SIZES, check_at};
use crate::integration::driver::shapes::{Picture, has};
use crate::integration::driver::{after, command, key, script, view, waited, with_setup};

const THREE: &str = "nodes=9 n=3 positions=even zones=\"east: n1 n4 n7, west: n2 n5 n8, south: n3 n6 n9\" \
    client-zones=\"east: c1, west: c2, south: c3\" zone-delays=\"east west: 30ms, east south: 40ms, west south: 65ms\" \
    answer-within=200ms deadline=500ms client-timeout=1s";
const LAPTOP: Size = SIZES[0];

fn zone(name: &str) -> Zone {
    Zone::new(name).expect("a zone")
}

fn labels(session: &Session, name: &str) -> Vec<&'static str> {
    let all = actions(&session.document.run, &view(session), &zone(name));
    all.iter().map(|action| action.label).collect()
}

fn press(session: &Session, name: &str, label: &str) -> Session {
    let all = actions(&session.document.run, &view(session), &zone(name));
    let action = all.into_iter().find(|action| action.label == label).expect(label);
    after(session, Action::in_turn(action.input))
}

/// The pairs of data centres that are cut, as the links of the picture say.
fn cut_links(session: &Session) -> Vec<String> {
    let picture = check_at(session, &view(session), LAPTOP);
    let cut = picture.items.iter().filter(|item| has(item, "site-link") && has(item, "cut-off"));
    cut.map(|item| item.id.replace("site-link.", "")).collect()
}

/// The first point of a path.
fn start(item: &Item) -> Point {
    let path = item.shape.path();
    let mut numbers = path[1..].split([' ', 'L']).map(|number| number.parse().expect("a number"));
    Point::new(numbers.next().expect("x"), numbers.next().expect("y"))
}

fn text<'a>(picture: &'a Picture, id: &str) -> &'a str {
    picture
        .find(id)
        .and_then(|item| item.shape.text())
        .unwrap_or_else(|| panic!("{id} has no text"))
}

#[test]
fn boxes_have_their_names_and_the_delays_of_the_setup_in_every_usual_size() {
    for size in &SIZES[..5] {
        let picture = Picture::of(&with_setup(THREE), *size);
        for name in ["east", "west", "south"] {
            assert_eq!(text(&picture, &format!("site.{name}.name")), name);
            assert!(picture.find(&format!("stop.site.{name}")).is_some_and(|stop| stop.is_stop));
        }
        for (link, delay) in [("east.west", "30"), ("east.south", "40"), ("west.south", "65")] {
            assert!(text(&picture, &format!("site-link.{link}.delay0")).starts_with(delay));
        }
    }
}

#[test]
fn each_fault_of_a_box_is_undone_by_the_button_that_takes_its_place() {
    let healthy = with_setup(THREE);
    let faults = ["Cut off", "Crash all", "Slow"];
    assert_eq!(labels(&healthy, "west"), faults);
    for (index, remedy) in ["Heal", "Restart all", "Normal speed"].into_iter().enumerate() {
        let broken = press(&healthy, "west", faults[index]);
        assert_eq!(labels(&broken, "west")[index], remedy, "{}", script(&broken));
        assert_eq!(labels(&broken, "east"), faults);
        let mended = press(&broken, "west", remedy);
        assert_eq!(labels(&mended, "west"), faults);
        assert!(view(&mended).links.are_well());
    }
    let slow = view(&press(&healthy, "west", "Slow"));
    let slowed = slow.nodes.iter().filter(|(_, node)| node.machine.slow > 1);
    assert_eq!(slowed.map(|(id, _)| id.0).collect::<Vec<_>>(), [2, 5, 8]);
}

#[test]
fn healing_one_of_two_data_centres_leaves_the_other_cut_off() {
    let names = ["east", "west", "south"];
    for (first, second) in itertools::iproduct!(names, names).filter(|(one, other)| one != other) {
        let both = press(&press(&with_setup(THREE), first, "Cut off"), second, "Cut off");
        assert_eq!(cut_links(&both).len(), 3);
        for (healed, other) in [(first, second), (second, first)] {
            let session = press(&both, healed, "Heal");
            let links = cut_links(&session);
            assert!(links.len() == 2 && links.iter().all(|link| link.contains(other)), "{links:?}");
            assert!(view(&press(&session, other, "Heal")).links.are_well());
        }
    }
}

#[test]
fn a_box_heals_the_partition_of_the_usual_button_with_its_clients() {
    let setup = r#"nodes=4 zones="east: n1 n3, west: n2 n4" zone-delay=20ms"#;
    let cut = after(&with_setup(setup), Action::in_turn(Preset::Partition));
    assert!(view(&press(&cut, "west", "Heal")).links.are_well());
}

#[test]
fn a_message_to_a_data_centre_that_is_cut_off_ends_at_its_box() {
    let cut = press(&with_setup(THREE), "south", "Cut off");
    let picture = Picture::of(&after(&cut, command("c1 put basket milk")), LAPTOP);
    let south = picture.bounds("site.south");
    let is_cross = |item: &&Item| item.id.starts_with("lost.");
    let crosses: Vec<Point> = picture.items.iter().filter(is_cross).map(start).collect();
    assert!(!crosses.is_empty());
    assert!(crosses.iter().all(|at| south.distance(*at) < 20.0), "{crosses:?}");
    assert!(south.contains(picture.bounds("cut.button")));
}

#[test]
fn tiles_show_their_sides_only_if_a_partition_runs_through_a_box() {
    let sides = |cut: &str| {
        let picture = Picture::of(&after(&with_setup(THREE), command(cut)), LAPTOP);
        [1, 4].map(|node| {
            picture
                .find(&format!("node.n{node}.side"))
                .and_then(|it| it.shape.text())
                .map(String::from)
        })
    };
    assert_eq!(
        sides("cut n1 n2 n3 from n4 n5 n6 n7 n8 n9"),
        ["Side 1", "Side 2"].map(|it| Some(it.into()))
    );
    assert_eq!(sides("cut zone east from zone west zone south"), [None, None]);
}

#[test]
fn a_large_data_centre_gives_tiles_to_the_replicas_and_fallbacks_of_the_key() {
    let setup = r#"nodes=60 n=3 zones="a: n1-n20, b: n21-n40, c: n41-n60" zone-delay=5ms"#;
    let session = after(&with_setup(setup), command("c1 put basket milk"));
    let picture = Picture::of(&session, LAPTOP);
    let state = view(&session);
    let has_tile =
        |node: &&dynamo_core::NodeId| picture.bounds(&format!("node.{node}")).width() > 80.0;
    assert!(state.primaries(&key()).iter().all(|node| has_tile(&node)));
    assert!((4..=9).contains(&state.nodes.keys().filter(has_tile).count()));
    assert_eq!(DataCentres::of(&state).all().len(), 3);
}

#[test]
fn a_line_across_the_boxes_cuts_nothing() {
    let from = Point::new(0.0, 310.0);
    let to = Point::new(790.0, 310.0);
    assert!(knife(&view(&with_setup(THREE)), LAPTOP, from, to).is_none());
    assert!(knife(&view(&with_setup("nodes=9")), LAPTOP, from, to).is_some());
}

#[test]
fn all_keys_keeps_the_ring_and_names_each_zone_in_its_card() {
    let setup = r#"nodes=3 zones="east: n1, west: n2, south: n3" client-zones="west: c1""#;
    let session = with_setup(setup).reduce(Select::Mode(Mode::Keys));
    let items = RingData::of(&session, session.playhead()).exported();
    let picture = Picture { items, size: Size::default() };
    let zones = [1, 2, 3].map(|node| text(&picture, &format!("node.n{node}.zone")));
    assert_eq!(zones, ["east", "west", "south"]);
}

#[test]
fn the_buttons_of_a_box_follow_its_membership() {
    let settled = |session: &Session, line: &str| waited(&after(session, command(line)), 3_000);
    let removed = settled(&settled(&with_setup(THREE), "crash n1"), "remove n1");
    assert!(view(&removed).ring.member(dynamo_core::NodeId(1)).is_none());
    assert_eq!(labels(&removed, "east"), ["Cut off", "Crash all", "Slow"]);

    let both = press(&press(&removed, "east", "Cut off"), "west", "Cut off");
    let healed = view(&press(&both, "west", "Heal"));
    assert!(DataCentres::of(&healed).is_cut_off(&zone("east"), &healed.links.cuts));

    let joined = settled(&press(&with_setup(THREE), "west", "Cut off"), "join n10 zone=east");
    assert!(labels(&joined, "west").contains(&"Heal"));
}

#[test]
fn a_wide_lower_box_leaves_room_for_its_delays() {
    let setup = r#"nodes=24 n=3 zones="a: n1 n2, b: n3 n4, c: n5-n24" zone-delay=5ms"#;
    let picture = Picture::of(&with_setup(setup), Size::new(1_400.0, 700.0));
    for link in ["a.c", "b.c"] {
        let delay = picture.bounds(&format!("site-link.{link}.plate"));
        assert!(!picture.bounds("site.c").overlaps(delay));
    }
}
