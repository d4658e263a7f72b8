//! A still picture tells a conflict, its merge and what last write wins discarded.

use crate::integration::driver;
use dynamo_analysis::causality::Question;
use dynamo_check::summary::Summary;
use dynamo_explain::review::report;
use dynamo_explain::walkthrough;
use dynamo_scene::layout::Size;
use dynamo_session::session::{Navigate, Session, Transport};
use dynamo_sim::{Moment, Time, TraceEvent};

use super::{Picture, SIZES};

/// The stage on a large screen, and in a presentation on it.
pub const LARGE: [Size; 2] = [Size::new(1000.0, 700.0), Size::new(1080.0, 480.0)];

const FORK: &str = r#"at 0s c1 put basket "{\"plan\":\"free\",\"seats\":1}"; at 100ms c2 get basket
    at 1s c1 put basket "{\"plan\":\"pro\",\"seats\":1}" via n1
    at 2s c2 put basket "{\"plan\":\"free\",\"seats\":2}" via n2; at 3s c3 get basket"#;

fn ended(script: &str) -> Session {
    let script = format!("dynamo 1\nsetup {}\nuntil 9s\n", script.replace("; ", "\n"));
    let session =
        Session::default().reduce(Navigate::Open(Box::new(script.parse().expect(&script))));
    session.reduce(Transport::Seek(Moment::at(Time(8_000_000))))
}

/// A stage with room for the longest wordings.
const WIDE: Size = Size::new(1400.0, 600.0);

fn texts(session: &Session, size: Size, id: &str) -> String {
    let items = Picture::of(session, size).items;
    let own = items.iter().filter(|it| it.id.starts_with(id));
    own.filter_map(|it| it.shape.text()).collect::<Vec<_>>().join(" ")
}

fn why_of_last_result(session: &Session) -> walkthrough::Story {
    let shared = &session.document.run;
    let is_end = |it: &TraceEvent| matches!(it, TraceEvent::OperationEnded { .. });
    let last = shared.get().trace().iter().rfind(|it| is_end(&it.1.event)).unwrap().0;
    shared.story(None, &Question::Event(last))
}

#[test]
fn the_ring_labels_a_conflict_until_a_write_follows_its_merge() {
    for (more, label) in [
        ("", "Conflict B C"),
        ("at 4s c3 put basket m", "D replaces B C"),
        ("at 4s c3 delete basket", "D deletes B C"),
        ("at 4s c3 put basket m; at 5s c3 put basket n", ""),
    ] {
        let session = ended(&format!("nodes=5 positions=even; {FORK}; {more}"));
        assert_eq!([WIDE, SIZES[3]].map(|size| texts(&session, size, "conflict")), [label; 2]);
    }
}

#[test]
fn a_document_is_whole_where_it_fits_and_otherwise_a_marked_excerpt() {
    let session = ended(&format!("nodes=5 positions=even; {FORK}"));
    let tile = texts(&session, LARGE[0], "node.n1.value");
    assert_eq!(tile, r#"B {"plan":"pro","seats":1} C {"plan":"free","seats":2}"#);
    let tile = texts(&session, Size::new(390.0, 287.0), "node.n2.value");
    assert_eq!(tile, "B …plan: pro C …seats: 2");
}

#[test]
fn the_chip_of_a_merge_shows_both_changes() {
    let put = |client, courses: &str| {
        format!("{client} put basket {:?}", format!(r#"{{"name":"Ada","courses":[{courses}]}}"#))
    };
    let session = ended(&format!(
        "nodes=5 positions=even; at 0s {}; at 100ms c2 get basket; at 1s {} via n1; \
         at 2s {} via n2; at 3s c1 get basket; at 4s {}",
        put("c1", r#""AI""#),
        put("c1", r#""AI","OS""#),
        put("c2", r#""AI","DB""#),
        put("c1", r#""AI","OS","DB""#),
    ));
    for size in SIZES[..3].iter().chain(&LARGE) {
        let items = Picture::of(&session, *size).items;
        let chip = |tile: &str| {
            let own = items.iter().filter(|it| it.id.starts_with(&format!("{tile}.value")));
            own.filter_map(|it| it.shape.text()).collect::<Vec<_>>().join(" ")
        };
        let (merge, sibling) = (chip("client.c1"), chip("client.c2"));
        assert!(
            merge.contains("OS") && merge.contains("DB") && sibling.contains("DB"),
            "{merge}, {sibling}"
        );
        for text in [merge, sibling] {
            assert!(
                text.contains('…') || text.contains(r#""Ada""#) && text.contains("]}"),
                "{text}"
            );
        }
    }
}

#[test]
fn the_ring_why_and_the_cli_name_the_same_discarded_write() {
    let at_once = "at 0s c1 put basket red via n2; at 0s c2 put basket blue via n3; \
                   at 0s drop write c2.1 n3 n1; at 200ms c3 get basket via n1 r=3";
    let skewed = "at 0s c1 put basket a via n1; at 1s clock n2 +1h; at 2s c1 delete basket via n2; \
                  at 3s c1 put basket b via n1; at 4s c1 get basket";
    for (script, put, loser, winner, lost) in
        [(FORK, "c1.2", "B", "C", 0), (at_once, "c2.1", "A", "B", 0), (skewed, "c1.3", "C", "B", 1)]
    {
        let session = ended(&format!("nodes=3 versions=lww; {script}"));
        let label = format!("Last write wins kept {winner} and discarded {loser}");
        assert_eq!(texts(&session, WIDE, "conflict"), label);
        let Question::Event(result) = why_of_last_result(&session).question else { unreachable!() };
        let view = driver::view(&session);
        let why = driver::why::lines(&session.document.run, &view, result).join(" ");
        let sentence = |name| format!("Last write wins discarded the acknowledged {name}:");
        assert!(
            why.replace("version ", "")
                .contains(&format!("wins discarded the acknowledged {loser}")),
            "{why}"
        );
        let run = session.document.run.get();
        let summary = Summary::of(&run);
        assert_eq!((summary.discarded_writes, summary.lost_writes), (1, lost));
        assert!(report(&run).contains(&sentence(format!("write {put}"))));
    }
}

#[test]
fn why_numbers_the_versions_where_nodes_have_letters() {
    let why = why_of_last_result(&ended(&format!("nodes=3 names=\"X Y Z\"; {FORK}")));
    assert!(why.told.last().unwrap().text.contains("2 and 3"));
    for told in why.told {
        assert!(!told.text.split([' ', '.', ',', ')']).any(|it| it == "B"), "{}", told.text);
    }
}
