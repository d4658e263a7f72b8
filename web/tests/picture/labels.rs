//! What the stage must not leave out: values on a phone, contexts, and labels where they belong.

use dynamo_scene::layout::Size;
use dynamo_web::run::chapter::Chapter;
use dynamo_web::run::session::{Action, Session};

use super::shapes::{Bounds, Picture, has};
use super::{SIZES, check_room, command, played};

const PHONES: [Size; 2] = [Size::new(390.0, 320.0), Size::new(440.0, 300.0)];

fn after(lines: &str) -> Session {
    lines.split("; ").fold(Session::default(), |session, line| played(&session, command(line)))
}

fn contexts(session: &Session, size: Size, prefix: &str) -> String {
    let items = Picture::of(session, size).items;
    let own = items.iter().filter(|it| it.id.starts_with(prefix) && it.id.contains("context"));
    own.filter_map(|it| it.shape.text()).collect::<Vec<_>>().join(" ")
}

#[test]
fn the_tour_has_values_on_a_phone_and_contexts_from_its_third_chapter() {
    let mut session = played(&Session::default(), Action::Chapter(Chapter::Handoff));
    while session.chapter() < Some(Chapter::Repair) {
        for picture in PHONES.map(|size| Picture::of(&session, size)) {
            check_room(&picture);
            let has_context = picture.items.iter().any(|it| has(it, "context-plate"));
            let text = session.insight().expect("an insight").text;
            assert!(
                has_context || !text.contains("context") || text.starts_with("Fallbacks"),
                "{text}"
            );
            let ids = picture.items.iter().filter_map(|it| it.id.strip_suffix(".letter"));
            for chip in ids.filter(|id| id.starts_with("node.") || id.starts_with("client.")) {
                let value = picture.find(&format!("{chip}.value"));
                assert!(value.is_some(), "{chip} at {:?}", session.insight());
            }
            assert!(!picture.items.iter().any(|it| has(it, "island")));
        }
        assert!(
            session.chapter() == Some(Chapter::Conflicts)
                || contexts(&session, SIZES[0], "").is_empty()
        );
        session = played(&session, Action::Next);
    }
    assert!(!contexts(&session, SIZES[0], "").is_empty());
}

#[test]
fn a_blind_write_has_no_context_and_a_merge_has_both_siblings() {
    let blind = after("c1 put basket milk; c2 get basket; c2 put basket tea context none");
    assert_eq!(contexts(&blind, SIZES[0], ""), "context A sent no context holds context B");
    let merging = played(&blind, command("c1 get basket")).reduce(command("c1 put basket both"));
    for size in PHONES {
        assert_eq!(contexts(&blind, size, ""), "no context");
        assert_eq!(contexts(&merging, size, "message."), "context A B");
        assert_eq!(contexts(&merging.at_result(), size, ""), "context A B");
    }
}

#[test]
fn lines_pass_behind_the_name_of_the_key() {
    let picture = Picture::of(&after("c1 put basket milk; c1 get basket via n4"), SIZES[0]);
    let plate = picture.items.iter().position(|it| has(it, "key-plate")).expect("a plate");
    assert!(Bounds::of(&picture.items[plate]).contains(picture.bounds("key.name")));
    assert!(!picture.items[plate..].iter().any(|it| has(it, "way")));
}

#[test]
fn the_button_that_heals_a_link_is_at_its_cross() {
    for (from, to) in (1..5).flat_map(|from| (from + 1..=5).map(move |to| (from, to))) {
        let session = after(&format!("cut n{from} from n{to}; c1 put basket milk"));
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
