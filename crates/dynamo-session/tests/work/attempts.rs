//! A student's attempt is kept until it is finished or given up, and nobody else's commands are.

use dynamo_lessons::Act;
use dynamo_session::address;
use dynamo_session::course::progress::lessons;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Author, Jump, Transport};
use dynamo_session::storage::homework::Note;
use dynamo_session::storage::workspace::Arrival;
use dynamo_sim::history::Place;

use super::browser::{Fake, Tab};
use super::lecture::{NEXT, PRESENT, SOLUTION, week};
use crate::integration::driver::{command, script};

const MERGE: &str = "#lesson=the-item-that-comes-back&step=5";
const GET: &str = "c1 get basket";
const SOLVING_PUT: &str = "c1 put basket \"eggs, jam\"";

fn student(hash: &str) -> Tab {
    Tab::load(Fake::default(), hash, Arrival::Visit)
}

/// The keys under which the device has the moves of an unfinished exercise.
fn stored(tab: &Tab) -> Vec<String> {
    let mut texts = tab.storage.shared();
    texts.retain(|_, text| text.contains("\"exercise."));
    texts.into_keys().collect()
}

fn results(tab: &Tab) -> Results {
    Results::clone(&tab.session.results(tab.session.document.study().expect("a lesson")))
}

#[test]
#[ignore = "slow"]
fn each_move_of_each_exercise_survives_a_reload() {
    for entry in lessons() {
        let lesson = dynamo_lessons::named(&entry.name).expect("a name").expect("a lesson");
        for (number, step) in (1..).zip(&lesson.steps) {
            let Act::Goal(goal) = &step.act else { continue };
            let hash = format!("#lesson={}&step={number}", entry.name);
            let mut tab = student(&hash);
            for line in &goal.solution {
                if tab.act(Action::in_turn(line.command.clone())).session.reading().is_step_over() {
                    break;
                }
                // Storing adds the score so far, which is 0.
                let state = |tab: &Tab| {
                    let results = Results { best: None, ..results(tab) };
                    (script(&tab.session), tab.session.playhead(), results)
                };
                assert_eq!(state(&tab), state(tab.reload(Arrival::Reload)), "{hash}");
            }
        }
    }
}

#[test]
fn an_attempt_returns_with_its_exercise_and_is_no_document() {
    let mut tab = student(MERGE);
    let mut idle = tab.another();
    idle.follow(MERGE);
    let attempt = script(&tab.command("crash n5").command(GET).session);
    idle.act(Transport::Pause);
    assert_eq!(script(&tab.reload(Arrival::Reload).session), attempt);
    assert_eq!(script(&tab.another().follow(MERGE).session), attempt);
    tab.act(Action::Read(Reader::Turns(3))).act(Action::Read(Reader::Turns(4)));
    assert_eq!(script(&tab.session), attempt);
    assert_eq!(script(&tab.act(PRESENT).act(NEXT).act(NEXT).follow(MERGE).session), attempt);
    assert!(tab.list().is_empty() && !results(&tab).has_work());
}

#[test]
fn a_reload_during_the_last_move_plays_it_again() {
    let mut tab = student(MERGE);
    tab.command(GET).change(|session| session.reduce(command(SOLVING_PUT)));
    assert!(results(tab.reload(Arrival::Reload)).right.is_empty());
    assert_eq!(results(tab.change(|it| it.reduce(Jump::ToResult))).right, [5]);
    assert!(stored(&tab).is_empty());
}

#[test]
fn starting_over_and_resetting_progress_delete_it() {
    for action in [Action::Read(Reader::StartsOver), Action::ForgetResults, Action::Undo] {
        let mut tab = student(MERGE);
        assert_eq!(stored(tab.command(GET)).len(), 1);
        assert_eq!(tab.act(action).reload(Arrival::Reload).session.document.place, Place::Trunk);
    }
    assert!(stored(student(MERGE).command(GET).another().act(Action::ForgetResults)).is_empty());
}

#[test]
fn a_solution_a_slide_and_a_trial_are_not_stored() {
    let mut shown = student(MERGE);
    shown.command(GET).act(Action::Read(Reader::GivesUp)).act(Action::Undo).command("crash n5");
    let mut slide = student(MERGE);
    slide.act(PRESENT).command(GET);
    let mut trial = week();
    trial.change(|session| session.trial().expect("a lesson"));
    trial.act(Action::Read(Reader::Turns(6))).command("heal");
    for mut tab in [shown, slide, trial] {
        assert_ne!(tab.session.document.place, Place::Trunk);
        assert!(stored(&tab).is_empty());
        assert_eq!(tab.reload(Arrival::Reload).session.document.place, Place::Trunk);
    }
}

#[test]
fn a_damaged_attempt_is_ignored() {
    for text in ["?", "at 3s crash n1\n", "branch a at 3s\nat 3s crash n99\n"] {
        let mut tab = student(MERGE);
        tab.command(GET).workspace.homework.keep_note(Note::UnfinishedMoves, 5, text);
        assert_eq!(script(&tab.reload(Arrival::Reload).session), script(&student(MERGE).session));
    }
}

#[test]
fn an_old_link_keeps_its_attempt_after_the_teachers_edit() {
    let mut teacher = week();
    let link = address::fragment(&teacher.session.trial().expect("a lesson")).expect("a link");
    let mut tab = teacher.another();
    tab.follow(&link).act(Action::Read(Reader::Turns(6))).command(SOLUTION[0]);
    teacher.change(|session| session.reduce(Author::AddSteps(Some(0)))).command("c1 get ledger");
    tab.reload(Arrival::Reload).command(SOLUTION[1]).command(SOLUTION[2]);
    assert_eq!(results(&tab).right, [7]);
}

#[test]
fn moving_the_playhead_of_an_older_tab_writes_nothing() {
    for moves in [&[GET][..], &[GET, SOLVING_PUT]] {
        let mut older = student(MERGE);
        for line in moves {
            older.command(line);
        }
        let end = older.session.playhead();
        older.another().follow(MERGE).command("crash n5");
        let newer = older.storage.shared();
        older.act(Transport::Rewind).act(Transport::Toggle).act(Transport::Pause);
        assert_eq!(older.storage.shared(), newer);
        assert_eq!(older.act(Transport::Seek(end)).storage.shared(), newer);
    }
}

#[test]
fn a_move_in_an_older_tab_is_stored() {
    let [restart, give_up] = [Reader::StartsOver, Reader::GivesUp].map(Action::Read);
    for action in [command("crash n4"), command(SOLVING_PUT), Action::Undo, restart, give_up] {
        let mut older = student(MERGE);
        older.command(GET).another().follow(MERGE).command("crash n5");
        let resumed = script(&older.act(action).another().follow(MERGE).session);
        assert!(!resumed.contains("crash n5"), "{resumed}");
    }
}
