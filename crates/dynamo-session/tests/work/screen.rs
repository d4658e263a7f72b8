//! A reload returns to the presented slide and to the tour's verdict, and a chapter continues.

use dynamo_session::session::{Jump, Presenting, Select, Session, Touring, Transport};
use dynamo_session::storage::workspace::Arrival;
use dynamo_session::tool::Tool;
use dynamo_session::tour::chapter::Chapter;

use super::browser::Tab;
use super::lecture::{NEXT, PRESENT, week};
use super::{EXAMPLE, PUT};
use crate::integration::driver::script;

fn untitled() -> Tab {
    let mut tab = Tab::first();
    tab.command(PUT).command("crash n2").command("c1 put basket tea").command("c1 get basket");
    tab
}

fn titled() -> Tab {
    let mut tab = untitled();
    tab.title("Week 2");
    tab
}

fn slide(tab: &Tab) -> (bool, Option<String>, dynamo_sim::Moment) {
    (tab.session.is_lecture(), tab.session.slide_number(), tab.session.playhead())
}

#[test]
fn a_reload_returns_to_the_slide_of_a_document_from_your_work() {
    for document in [untitled, titled, week] {
        for is_interrupted in [false, true] {
            let mut tab = document().another();
            let id = tab.list()[0].id.clone();
            tab.act(dynamo_session::session::Navigate::Reset).command("c1 put other x");
            let stored = tab.list();
            tab.act(Select::Tool(Some(Tool::Work))).present(&id).act(NEXT).act(NEXT);
            let shown = slide(&tab);
            if is_interrupted {
                tab.act(Presenting::LeaveSlide);
            }
            assert_eq!(slide(tab.reload(Arrival::Reload)), shown);
            assert_eq!(tab.act(Presenting::End).session.overlays.tool(), Some(Tool::Work));
            assert_eq!(tab.list(), stored);
        }
    }
}

#[test]
fn a_reload_returns_to_the_slide_of_the_open_run_or_lesson() {
    let lesson = || {
        let mut tab = Tab::first();
        tab.follow("#lesson=gossip");
        tab
    };
    for open in [untitled, titled, lesson] {
        let mut tab = open();
        tab.act(Transport::Rewind).act(PRESENT).act(NEXT).act(NEXT);
        let shown = slide(&tab);
        assert_eq!(slide(tab.reload(Arrival::Reload)), shown);
        assert!(!tab.act(Presenting::End).reload(Arrival::Reload).session.is_lecture());
    }
}

#[test]
fn a_run_without_a_title_is_presented_as_a_copy() {
    let mut tab = untitled();
    let (given, stored) = (script(&tab.session), tab.list());
    tab.act(PRESENT).command("crash n4").act(Presenting::LeaveSlide).command("crash n5");
    tab.act(PRESENT).act(Presenting::End);
    assert_eq!(script(&tab.session), given);
    assert!(tab.session.is_own() && tab.list().contains(&stored[0]));
}

#[test]
fn a_lecture_waits_while_an_example_is_presented() {
    let mut tab = week();
    let shown = slide(tab.act(PRESENT));
    tab.act(Presenting::LeaveSlide).follow(EXAMPLE).act(PRESENT).act(Presenting::LeaveSlide);
    tab.act(Presenting::Resume).act(Presenting::End);
    assert_eq!(slide(tab.act(Presenting::Resume)), shown);
}

#[test]
fn a_verdict_of_the_tour_survives_a_reload() {
    for chapter in Chapter::all() {
        let mut tab = Tab::first();
        tab.act(Touring::Chapter(chapter));
        while tab.session.suggestion().expect("a step").prediction.is_none() {
            tab.act(Touring::Next);
        }
        let verdict = |tab: &Tab| tab.session.insight().expect("a text").verdict;
        let before = verdict(tab.act(Touring::Predict(1)));
        assert!(before.is_some(), "{chapter:?}");
        assert_eq!(verdict(tab.reload(Arrival::Reload)), before, "{chapter:?}");
    }
}

#[test]
fn every_step_of_a_chapter_can_be_continued_from_its_question() {
    for chapter in Chapter::all() {
        let mut left = Session::default().reduce(Touring::Chapter(chapter)).reduce(Jump::ToResult);
        while let Some(next) = left.suggestion().filter(|next| !next.step.ends_chapter()) {
            let continued =
                Session::default().reduce(Touring::Continue(chapter, next.question.into()));
            assert_eq!(script(&continued), script(&left), "{chapter:?}: {}", next.question);
            left = left.reduce(Touring::Next).reduce(Jump::ToResult);
        }
    }
}
