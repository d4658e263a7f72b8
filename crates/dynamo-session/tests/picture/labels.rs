//! What the stage must not leave out: values on a phone, contexts, and labels where they belong.

use dynamo_analysis::pick::Pick;
use dynamo_core::Key;
use dynamo_scene::layout::Size;
use dynamo_session::session::{Jump, Navigate, Select, Session, Touring, Transport};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::tour::chapter::Chapter;
use dynamo_sim::{Moment, Time};

use super::shapes::{Bounds, Picture, has};
use super::{SIZES, check_room};
use crate::integration::driver::{after, after_all, command, opened, view};

const PHONES: [Size; 2] = [Size::new(390.0, 320.0), Size::new(440.0, 300.0)];

fn free_play(lines: &str) -> Session {
    lines.split("; ").fold(Session::default(), |session, line| after(&session, command(line)))
}

fn drawn(sight: RingData, size: Size) -> Picture {
    Picture { items: sight.items(Frame { size, has_power: true }), size }
}

fn contexts(session: &Session, size: Size, prefix: &str) -> String {
    let items = Picture::of(session, size).items;
    let own = items.iter().filter(|it| it.id.starts_with(prefix) && it.id.contains("context"));
    own.filter_map(|it| it.shape.text()).collect::<Vec<_>>().join(" ")
}

#[test]
fn the_tour_has_values_on_a_phone_and_contexts_from_its_third_chapter() {
    let mut session = after(&Session::default(), Touring::Chapter(Chapter::Handoff));
    while session.chapter() < Some(Chapter::Repair) {
        for picture in PHONES.map(|size| Picture::of(&session, size)) {
            check_room(&picture);
            let has_context = picture.items.iter().any(|it| has(it, "context-word"));
            let text = session.insight().expect("an insight").text;
            assert!(
                has_context || !text.contains("context") || text.starts_with("Fallbacks"),
                "{text}"
            );
            let ids = picture.items.iter().filter_map(|it| it.id.strip_suffix(".letter"));
            for chip in ids.filter(|id| id.starts_with("node.") || id.starts_with("client.")) {
                let value = picture.find(&format!("{chip}.value"));
                // A client's warning may take the second line that the nodes' text needs.
                let flag = chip
                    .rsplit_once('.')
                    .and_then(|(tile, _)| picture.find(&format!("{tile}.flag")));
                assert!(
                    value.or(flag).is_some(),
                    "{chip} in {:?} at {:?}",
                    picture.size,
                    session.insight()
                );
            }
            assert!(!picture.items.iter().any(|it| has(it, "island")));
        }
        assert!(
            session.chapter() == Some(Chapter::Conflicts)
                || contexts(&session, SIZES[0], "").is_empty()
        );
        session = after(&session, Touring::Next);
    }
    assert!(!contexts(&session, SIZES[0], "").is_empty());
}

#[test]
fn a_blind_write_has_no_context_and_a_merge_has_both_siblings() {
    let blind = free_play("c1 put basket milk; c2 get basket; c2 put basket tea context none");
    assert_eq!(contexts(&blind, SIZES[0], ""), "context A with no context");
    let merging = after(&blind, command("c1 get basket")).reduce(command("c1 put basket both"));
    for size in PHONES {
        assert_eq!(contexts(&blind, size, "context.c2"), "no context");
        assert_eq!(contexts(&merging, size, "context.c1"), "replaces A B");
        assert_eq!(contexts(&merging.reduce(Jump::ToResult), size, "context.c1"), "replaces A B");
    }
}

#[test]
fn the_key_is_whole_and_a_conflict_has_one_place() {
    let focus = Key::new("user:1042:cart").ok();
    let session = free_play(
        r#"c1 put "user:1042:cart" milk; c2 put "user:1042:cart" tea; c3 get "user:1042:cart"; crash n1; c1 get "user:1042:cart""#,
    );
    for size in [SIZES[0], PHONES[0]] {
        let mut places = Vec::new();
        for step in &session.document.run.index().steps.all()[1..] {
            let sight = RingData { focus: focus.clone(), ..RingData::of(&session, step.end) };
            let picture = Picture { items: sight.items(Frame { size, has_power: true }), size };
            assert_eq!(
                picture.find("key.name").and_then(|it| it.shape.text()),
                Some("user:1042:cart")
            );
            places.push(picture.bounds("conflict"));
        }
        assert!(places.len() > 3 && places.iter().all(|it| *it == places[0]), "{places:?}");
    }
}

#[test]
fn a_phone_shows_the_value_and_names_a_coordinator_that_is_no_replica() {
    let session = free_play("c1 put basket milk; c1 get basket via n4");
    // Free play in windows of 390 by 664 and 393 by 659, and an embed of 360 by 560.
    for size in [(390.0, 287.0), (393.0, 282.0), (360.0, 366.0)] {
        let picture = Picture::of(&session, Size::new(size.0, size.1));
        let text = |id: &str| picture.find(id).and_then(|it| it.shape.text());
        for tile in ["node.n1", "node.n2", "node.n3", "client.c1"] {
            assert_eq!(text(&format!("{tile}.value0.value")), Some("milk"), "{size:?}");
        }
        let word = text("coordinator.word");
        assert!(matches!(word, Some("coordinator" | "n4 coordinator")), "{word:?} at {size:?}");
        for node in 1..=5 {
            let power = picture.find(&format!("power.n{node}")).expect("a power button");
            assert!(!has(power, "corner"), "n{node} hides its power button at {size:?}");
        }
        assert!(picture.bounds("node.n4").shrunk(-0.1).contains(picture.bounds("quorum.plate")));
    }
}

#[test]
fn messages_travel_outside_the_tiles_of_their_sender_and_receiver() {
    let session = free_play("c1 put basket milk via n1");
    let mut seen = 0;
    for micros in (0..session.playhead().time.as_micros()).step_by(700) {
        let sight =
            RingData { is_animated: true, ..RingData::of(&session, Moment::at(Time(micros))) };
        for size in [SIZES[0], PHONES[0]] {
            let picture = Picture { items: sight.items(Frame { size, has_power: true }), size };
            for message in picture.items.iter().filter(|it| has(it, "carrier")) {
                let is_off = |id| !picture.bounds(id).overlaps(Bounds::of(message));
                assert!(["node.n1", "client.c1"].into_iter().all(is_off), "{micros} {size:?}");
                seen += 1;
            }
        }
    }
    assert!(seen > 20, "{seen}");
}

#[test]
fn the_button_that_heals_a_link_is_at_its_cross() {
    for (from, to) in (1..5).flat_map(|from| (from + 1..=5).map(move |to| (from, to))) {
        let session = free_play(&format!("cut n{from} from n{to}; c1 put basket milk"));
        for size in [SIZES[0], SIZES[1], SIZES[4]] {
            let picture = Picture::of(&session, size);
            let cross = picture.find(&format!("cut.link.n{from}.n{to}.bar")).expect("a cross");
            let path = cross.shape.path();
            let mut numbers =
                path.split(|it: char| it == ' ' || it.is_alphabetic()).flat_map(str::parse);
            let at =
                dynamo_scene::shape::Point::new(numbers.next().unwrap(), numbers.next().unwrap());
            assert!(picture.bounds("cut.button").distance(at) < 50.0, "n{from} n{to} in {size:?}");
        }
    }
}

#[test]
fn nodes_that_have_only_a_colour_are_listed_with_their_versions() {
    let script = "dynamo 1\nsetup nodes=12 positions=even key-positions=\"basket: 10\"\n\
        at 0s crash n2\nat 1ms c1 put basket tea via n1\nuntil 1s\n";
    let session = Session::default()
        .reduce(Navigate::Open(Box::new(script.parse().expect("a script"))))
        .reduce(Transport::Seek(Moment::at(Time(500_000))));
    let holders = |size: Size| {
        let items = Picture::of(&session, size).items;
        let lines = items.iter().filter(|it| it.id.starts_with("holders."));
        lines.filter_map(|it| it.shape.text().map(String::from)).collect::<Vec<_>>()
    };
    assert_eq!(holders(Size::new(360.0, 263.0)), ["A: n3 n4", "hint A: n5"]);
    assert!(holders(Size::new(1_000.0, 700.0)).is_empty());
}

#[test]
fn a_phone_keeps_the_words_hint_and_down_on_a_ring_of_partitions() {
    let stories: [&[&str]; 2] =
        [&["crash n3", "put basket milk"], &["put basket milk", "crash n2", "put basket tea"]];
    for lines in stories {
        let session = after_all(&opened("setup nodes=5"), lines);
        for width in [320.0, 358.0, 390.0] {
            let items = Picture::of(&session, Size::new(width, width)).items;
            for word in ["hint", "down"] {
                let mut texts = items.iter().filter_map(|item| item.shape.text());
                assert!(texts.any(|text| text.contains(word)), "{word} at {width}: {lines:?}");
            }
        }
    }
}

#[test]
fn only_nodes_are_down() {
    let failed = free_play("crash n2; crash n3; crash n4; crash n5; c1 put basket milk via n1");
    for session in [&failed, &after(&failed, command("restart n2"))] {
        for size in SIZES.into_iter().chain(PHONES) {
            let items = Picture::of(session, size).items;
            for word in items.iter().filter(|item| item.shape.text() == Some("down")) {
                assert!(word.id.contains("node."), "{} in {size:?}", word.id);
            }
        }
    }
}

#[test]
fn the_name_of_a_coordinator_touches_its_tile_or_has_a_line_to_it() {
    for key in ["exam", "cart", "tea", "lunch", "wallet"] {
        let session = free_play(&format!("c1 put {key} milk"));
        let put = view(&session).requests.values().find_map(|put| put.coordinator);
        let tile = format!("node.{}", put.expect("a coordinator"));
        let picture = drawn(RingData::of(&session, session.playhead()), Size::new(390.0, 287.0));
        assert!(picture.find("coordinator.word").is_some(), "{key}");
        let touches = picture.bounds(&tile).shrunk(-4.0).overlaps(picture.bounds("coordinator"));
        assert!(touches || picture.find("coordinator.tether").is_some(), "{key}");
    }
}

#[test]
fn a_request_that_has_its_result_shows_no_timeout() {
    let session = free_play("crash n2; c1 put basket milk via n1");
    let put = view(&session).requests.values().next().expect("a put").clone();
    let end = put.ended.as_ref().expect("a result").0;
    let picked = session.reduce(Select::Pick(Some(Pick::Request(put.started.request))));
    let timer = |time| {
        let sight = RingData::of(&picked, Moment::end_of(time));
        drawn(sight, Size::new(900.0, 600.0)).find("timer.0.name").is_some()
    };
    assert!(timer(Time(end.as_micros() / 2)));
    assert!(!timer(end));
}
