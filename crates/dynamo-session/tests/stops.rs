//! Where playback stops in every example, lesson and chapter. `stops.txt` records the moments, and
//! `UPDATE_EXPECT=1` rewrites it.
#![cfg(not(target_arch = "wasm32"))]

use std::fmt::Write;

use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Session, Transport};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::examples::RUNS;
use dynamo_session::trace::order::Way;
use dynamo_session::trace::stops::Stop;
use dynamo_sim::Moment;
use expect_test::expect_file;

use crate::integration::driver::{after, asked, until};

/// A line with the moment after each press of a clicker. An exercise shows its solution first.
fn stops(address: &str) -> String {
    let mut session = Session::default().reduce(asked(address).expect(address));
    if session.chapter().is_none() {
        session = session.reduce(Transport::Pause);
    }
    session = after(&session, Action::DismissNotice(0));
    let mut line = format!("{address} {}", session.playhead());
    while session.has_step(Way::Forward) {
        let is_open = session.document.is_lesson() && !session.reading().is_step_over();
        let solved = is_open.then(|| after(&session, Action::Read(Reader::GivesUp)));
        if let Some(solved) = solved.filter(|session| session.reading().is_step_over()) {
            write!(line, " ({})", solved.playhead()).expect("a string");
        }
        session = until(&session, Action::Transport(Transport::Page(Way::Forward)), |session| {
            session.is_live()
        });
        write!(line, " {}", session.playhead()).expect("a string");
        assert!(line.len() < 2_000, "no end: {line}");
    }
    line + "\n"
}

#[test]
fn examples_lessons_and_chapters_stop_where_they_did() {
    let lessons = dynamo_lessons::syllabus().into_iter().flat_map(|it| it.lessons);
    let addresses = (RUNS.iter().map(|it| format!("#open={}", it.name)))
        .chain(lessons.map(|it| format!("#lesson={}", it.name)))
        .chain(Chapter::all().map(|it| format!("#chapter={}", it.name())));
    let found: String = addresses.map(|it| stops(&it)).collect();
    expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stops.txt")].assert_eq(&found);
}

#[test]
fn the_search_for_a_result_ends_while_the_run_is_borrowed() {
    let session = Session::default();
    let (run, end) = (&session.document.run, Moment::at(session.document.run.known_until()));
    let _borrowed = run.get();
    assert_eq!(Stop::unfinished(&mut run.clone(), end).end, end);
}
