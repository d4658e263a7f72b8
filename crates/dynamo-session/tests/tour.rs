//! What is open: the tour with a clicker and in links, and titles that change nothing.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_analysis::overview::Mode;
use dynamo_session::address::fragment;
use dynamo_session::address::options::with_options;
use dynamo_session::session::{Action, Navigate, Session, Touring, Transport};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::examples::{RUNS, SLOPPY_AGAINST_STRICT};
use dynamo_session::trace::order::Way;
use dynamo_sim::history::Saved;

use crate::integration::driver::{after, asked, script};

fn open(hash: &str) -> Session {
    with_options(after(&Session::default(), asked(hash).expect(hash)), hash)
}

#[test]
fn a_clicker_leads_through_every_chapter_and_a_link_continues_at_its_end() {
    let mut session = open("#chapter=handoff");
    let first_lessons = [
        "Write availability",
        "Quorums: N, R and W",
        "Concurrent writes and siblings",
        "Read repair",
        "Consistent hashing",
        "Gossip",
    ];
    for (chapter, lesson) in Chapter::all().zip(first_lessons) {
        let mut presses = 0;
        while session.has_step(Way::Forward) {
            (session, presses) = (after(&session, Transport::Page(Way::Forward)), presses + 1);
            assert!(presses < 20 && session.chapter() == Some(chapter));
        }
        assert!(presses >= 3 && chapter.lessons()[0].title == lesson, "{chapter:?}");
        let linked = open(&fragment(&session).expect("a link"));
        assert_eq!((linked.suggestion(), linked.mode()), (session.suggestion(), session.mode()));
        let next = after(&session, Transport::Page(Way::Forward));
        let mut back = next.reduce(Transport::Page(Way::Back));
        for _ in 0..8 {
            back = if back.chapter() == Some(chapter) {
                back
            } else {
                back.reduce(Transport::Page(Way::Back))
            };
        }
        assert_eq!(script(&back), script(&session));
        session = next;
    }
}

#[test]
fn all_controls_continue_the_run_in_free_play() {
    let tour = after(&open("#chapter=handoff"), Touring::Next);
    let free = tour.reduce(Touring::Leave);
    assert!(free.is_own() && free.suggestion().is_none());
    assert_eq!(script(&free), script(&tour).replace("# Chapter 1: Hinted handoff\n", ""));
    assert_eq!(open(&fragment(&free).expect("a link")).chapter(), None);
    assert!(
        after(
            &free,
            Action::in_turn("restart n2".parse::<dynamo_sim::Command>().expect("a command"))
        )
        .document
        .tree
        .branches()
        .is_empty()
    );
    assert_eq!(free.reduce(Touring::Return).suggestion(), tour.suggestion());
    let again = free.reduce(Touring::Chapter(Chapter::Gossip)).reduce(Touring::Leave);
    assert_eq!(script(&again.reduce(Navigate::FreePlay)), script(&again));
    assert_eq!(script(&again.reduce(Action::Undo).reduce(Navigate::FreePlay)), script(&free));
}

#[test]
fn a_title_changes_nothing() {
    let saved = |text: &str| Box::new(text.parse::<Saved>().expect("a script"));
    let renamed = SLOPPY_AGAINST_STRICT.script().replacen("# ", "# Week 3: ", 1);
    let edited = open("#open=sloppy-against-strict")
        .reduce(Navigate::Edit(saved(&renamed.replace("seed=7", "seed=8"))));
    let file = Session::default().reduce(Navigate::Open(saved(&renamed)));
    for session in [open(&fragment(&edited).expect("a link")), edited, file] {
        assert!(session.document.comparison.is_some() && session.mode() == Mode::Keys);
    }
    for action in [Navigate::Open, Navigate::Edit] {
        let own = Session::default()
            .reduce(action(saved("dynamo 1\n# Chapter 5: Gossip\nsetup nodes=7\n")));
        assert_eq!((own.chapter(), own.mode()), (None, Mode::Key));
    }
}

#[test]
fn an_example_opens_in_its_mode_and_view() {
    for (name, staging) in RUNS.iter().filter_map(|it| Some((it.name, it.staging?))) {
        let session = open(&format!("#open={name}"));
        assert_eq!(
            (session.mode(), session.selection.view),
            (staging.arrangement.mode, staging.arrangement.view),
            "{name}"
        );
    }
}
