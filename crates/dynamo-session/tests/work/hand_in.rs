//! What a student hands in has their own answers and moves.

use dynamo_session::course::hand_in::code;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::Reader;
use dynamo_session::document::route::Route;
use dynamo_session::session::{Action, Jump};
use dynamo_session::storage::library::{Scope, Storage};
use dynamo_session::storage::workspace::Arrival;

use super::browser::{Fake, Tab};
use crate::integration::driver::script;

const PAGE: &str = "https://example.org/";
const WATCH: &str = "Watch from where the student took over: ";
const STALE_GET: &str = "c1 get basket via n3";

fn student(hash: &str) -> Tab {
    Tab::load(Fake::default(), hash, Arrival::Visit)
}

fn at_exercise() -> Tab {
    let lesson = Route::Markdown(include_str!("../steps/homework.md").into(), 4);
    student(&format!("#{}", lesson.fragment().expect("a link")))
}

fn read(reader: Reader) -> Action {
    Action::Read(reader)
}

fn text(tab: &Tab, page: Option<&str>) -> String {
    let study = tab.session.document.study().expect("a lesson");
    let results = &tab.session.results(study);
    tab.workspace.homework.text_to_hand_in(" Ada ", study, results, page)
}

#[test]
fn it_has_the_score_each_answer_and_the_moves() {
    let mut tab = at_exercise();
    assert!(text(&tab, None).contains("Score: 0% (0 of 2 points)\n\nExercise"));
    assert_eq!(text(&tab, None).matches("Not answered").count(), 2);
    tab.command("crash n5").act(read(Reader::AsksForHint)).command(STALE_GET);
    tab.act(read(Reader::Turns(99))).act(read(Reader::Answers(101, "a,c".into())));
    let code = code(tab.session.document.study().expect("a lesson"));
    let expected = format!(
        "Name: Ada
Title: Homework 5: a stale read
Code: {code}
Score: 38% (0.75 of 2 points)
Attempt: 1 on this device

Exercise: R = 1 and W = 2. Make a client read an old basket.
Solved after 1 tip, with these moves:
  1. crash n5
  2. c1.3 get basket via n3
  (c1.3 is request 3 of client c1.)
Points: 0.75 of 1

Question 1: With N = 3, W = 2 and a strict quorum, what is the smallest R that prevents this stale read?
Answer: (a) 1
Answer: (c) 3
Points: 0 of 1

This result is self-reported: the student's browser wrote it, and it can be edited.
"
    );
    assert_eq!(text(&tab, None), expected);
}

#[test]
fn its_link_plays_the_students_run_and_earns_its_viewer_nothing() {
    let mut tab = at_exercise();
    tab.command("crash n5").command(STALE_GET);
    let text = text(&tab, Some(PAGE));
    let link = text.lines().find_map(|line| line.strip_prefix(WATCH)).expect("a link");

    let mut teacher = at_exercise();
    let study = teacher.session.document.study().expect("a lesson").clone();
    teacher.follow(link.strip_prefix(PAGE).expect("the page's address"));
    assert_eq!(teacher.session.playhead(), study.begins(study.step));
    let commands = |tab: &Tab| tab.session.document.run.get().script().without_comments().lines;
    assert_eq!(commands(&teacher), commands(&tab), "{}", script(&teacher.session));
    assert!(!teacher.act(Jump::ToEnd).session.results(&study).has_work());
}

#[test]
fn a_point_that_is_earned_with_the_lesson_put_aside_has_its_moves() {
    let mut tab = at_exercise();
    tab.act(read(Reader::PlaysFreely(true))).command(STALE_GET);
    assert!(text(&tab, None).contains("Solved, with these moves:\n  1. c1.3 get basket via n3\n"));
}

#[test]
fn neither_the_authors_moves_nor_later_ones_replace_the_students() {
    let mut tab = at_exercise();
    tab.command("crash n5").act(read(Reader::GivesUp));
    tab.act(read(Reader::StartsOver)).command(STALE_GET);
    let expected = "Solution shown. The student had tried:\n  1. crash n5\nPoints: 0 of 1";
    assert!(text(&tab, None).contains(expected));
}

#[test]
fn moves_survive_a_reload_until_the_progress_is_reset() {
    let mut tab = at_exercise();
    let study = tab.session.document.study().expect("a lesson").clone();
    let results = tab.command(STALE_GET).session.results(&study);
    let restore = Action::Restore(study.id.clone(), Box::new((*results).clone()));
    assert!(text(tab.reload(Arrival::Reload).act(restore.clone()), None).contains("1. c1.3 get"));

    tab.act(Action::ForgetResults);
    let left = tab.storage.names(Scope::Browser);
    assert!(matches!(&left[..], [count] if count.starts_with("deleted-")), "{left:?}");
    // Earlier releases stored results without moves.
    assert!(text(tab.act(restore), None).contains("Solved, moves not recorded"));
}

#[test]
fn a_higher_score_of_an_earlier_visit_is_kept() {
    let mut tab = at_exercise();
    let id = tab.session.document.study().expect("a lesson").id.clone();
    tab.act(Action::Restore(id, Box::new(Results { best: Some(0.5), ..Results::default() })));
    assert!(
        text(&tab, None).contains("Score: 50%, kept from an earlier visit (now 0 of 2 points)")
    );
}

#[test]
fn a_practice_set_names_its_problems_and_has_one_code_for_all_seeds() {
    let mut tab = student("#practice=clocks:2&seed=7");
    let study = tab.session.document.study().expect("a set").clone();
    tab.act(read(Reader::Answers(1, study.tasks[0].solution.clone())));
    let text = text(&tab, Some(PAGE));
    assert!(text.contains(&format!("Problems: {PAGE}#practice=clocks:2&seed=7\n")), "{text}");
    assert!(text.contains("Score: 50%"), "{text}");
    for part in &study.problem().expect("a problem").parts {
        assert!(text.contains(&format!(" {}\n", part.answer)), "{text}");
    }
    let code_of = |hash| code(student(hash).session.document.study().expect("a set"));
    assert_eq!(code(&study), code_of("#practice=clocks:2&salt=3"));
    assert_ne!(code(&study), code_of("#practice=clocks:3&seed=7"));
}
