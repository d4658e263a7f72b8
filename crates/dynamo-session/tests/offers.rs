//! The table of what each activity offers, row by row.

use dynamo_session::course::lecture::Presenter;
use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Navigate, Presenting, Session};
use dynamo_session::teaching::Offers;

use crate::integration::driver::{after, after_all, asked, clicked};

const AT_A_TEXT: &str = "lesson=the-hint-that-comes-home&step=1";
const AT_THE_EXERCISE: &str = "lesson=the-hint-that-comes-home&step=5";

/// The columns that say yes.
fn row(session: &Session) -> String {
    let Offers { spoilers, shortcuts, controls, status, remedies, extras } = session.offers();
    let columns = [
        ("spoilers", spoilers),
        ("shortcuts", shortcuts),
        ("controls", controls),
        ("status", status),
        ("remedies", remedies),
        ("extras", extras),
    ];
    let offered = columns.into_iter().filter(|(_, is_offered)| *is_offered);
    offered.map(|(name, _)| name).collect::<Vec<_>>().join(" ")
}

fn at(hash: &str) -> Session {
    let session = Session::default().reduce(asked(hash).expect(hash));
    assert!(!session.is_own(), "{hash} opens nothing: {:?}", session.notice());
    session
}

fn put_aside(hash: &str) -> Session {
    at(hash).reduce(Action::Read(Reader::PlaysFreely(true)))
}

fn presented(session: &Session) -> Session {
    let lecture = session.reduce(Presenting::Begin(Presenter::Teacher));
    assert!(lecture.is_lecture());
    lecture
}

/// A run becomes a lecture only if it has a text of the user's.
fn as_lecture(session: &Session) -> Session {
    presented(&session.with_title("Week 3", "", false))
}

/// An own run, an example, a link and the copy of a slide.
fn plain_runs() -> [Session; 4] {
    let own = clicked(&["c1 put basket milk"]);
    let link = Session::default().reduce(Navigate::OpenLink(Box::new(own.link())));
    let copy = presented(&at(AT_THE_EXERCISE)).reduce(Presenting::LeaveSlide);
    assert!(copy.is_slide_copy());
    [own, at("open=the-write-that-survives"), link, copy]
}

#[test]
fn a_plain_run_offers_everything() {
    for session in plain_runs() {
        assert_eq!(row(&session), "spoilers shortcuts controls status remedies extras");
    }
}

#[test]
fn its_lecture_has_no_status() {
    // Presenting the copy of a slide returns to that slide.
    let [own, example, link, _] = plain_runs();
    for session in [own, example, link] {
        assert_eq!(row(&as_lecture(&session)), "spoilers shortcuts controls extras");
    }
}

#[test]
fn the_tour_has_its_own_controls_and_texts() {
    assert_eq!(row(&at("chapter=conflicts")), "spoilers shortcuts extras");
}

#[test]
fn a_lesson_that_is_put_aside_has_no_extras() {
    let aside = put_aside(AT_A_TEXT);
    assert_eq!(row(&aside), "spoilers shortcuts controls status remedies");
    assert_eq!(row(&as_lecture(&aside)), "spoilers shortcuts controls");
}

#[test]
fn at_an_open_exercise_it_has_no_shortcuts_until_the_point_is_earned() {
    let aside = put_aside(AT_THE_EXERCISE);
    assert_eq!(row(&aside), "spoilers controls status");
    assert_eq!(row(&as_lecture(&aside)), "spoilers controls");
    let solved = after_all(&aside, &["crash n3", "crash n4", "c1 put basket tea via n1"]);
    assert_eq!(row(&solved), "spoilers shortcuts controls status remedies");
}

#[test]
fn lessons_practice_sets_terms_and_their_slides_offer_nothing() {
    for hash in [AT_A_TEXT, AT_THE_EXERCISE, "practice=clocks:2&seed=7", "term=anti-entropy"] {
        assert_eq!(row(&at(hash)), "", "{hash}");
        assert_eq!(row(&presented(&at(hash))), "", "{hash}");
    }
    assert_eq!(row(&after(&at(AT_THE_EXERCISE), Action::Read(Reader::GivesUp))), "");
}
