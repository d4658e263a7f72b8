//! The full page shows the answers of an assignment only at the price of "Show me".

use dynamo_session::course::hand_in::HandIn;
use dynamo_session::course::handout::Handout;
use dynamo_session::course::lecture::Presenter;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::document::route::Route;
use dynamo_session::session::{Action, Presenting, Session, Transport};
use dynamo_session::storage::homework::{Homework, Setting};
use dynamo_session::storage::library::Library;
use dynamo_session::storage::workspace::Workspace;
use dynamo_session::trace::order::Way;

use super::Arrival;
use super::browser::{Fake, Tab};
use super::lecture::{NEXT, PRESENT, SOLUTION, week};
use crate::integration::driver::{asked, script};

/// The steps of the lesson, from 0.
const EXERCISE: usize = 6;
const REVIEW: usize = 7;
const PRACTICE: &str = "#practice=history:2&seed=7";

/// A lesson with an exercise and a graded question.
fn markdown() -> String {
    let question = "- How many ledgers are left?\n  - [x] One\n  - [ ] Two\n";
    format!("{}\n## Questions\n\n{question}", week().session.document.markdown())
}

fn following(hash: &str) -> Tab {
    Tab::load(Default::default(), hash, Arrival::Visit)
}

fn student_at(step: usize) -> Tab {
    let fragment = Route::Markdown(markdown().into(), step).fragment().expect("a link");
    following(&format!("#{fragment}"))
}

fn study(tab: &Tab) -> Study {
    tab.session.document.study().expect("a lesson").clone()
}

fn has_answer(session: &Session) -> bool {
    let slide = session.slide().expect("a slide");
    let is_review = session.document.study().is_some_and(Study::is_at_review);
    !slide.solution.is_empty() || (is_review && slide.is_answered)
}

/// Presses the clicker up to the end, and says whether a slide had the answer of a task.
fn reaches_answer(tab: &mut Tab) -> bool {
    let mut is_reached = has_answer(&tab.session);
    while tab.session.has_step(Way::Forward) {
        is_reached |= has_answer(&tab.act(NEXT).session);
    }
    is_reached
}

#[test]
fn a_link_withholds_its_answers_from_every_step_and_after_a_reload() {
    let practice = ["#practice=clocks:2", "#practice=quorum:1&salt=5", PRACTICE].map(following);
    for mut tab in [0, EXERCISE, REVIEW].map(student_at).into_iter().chain(practice) {
        assert!(!reaches_answer(tab.act(PRESENT)));
        assert!(!reaches_answer(tab.act(Transport::Rewind)));
        assert!(!reaches_answer(tab.reload(Arrival::Reload).act(PRESENT)));
        assert!(!tab.session.results(&study(&tab)).has_work());
    }
}

#[test]
fn an_author_and_a_built_in_lesson_get_every_answer_for_free() {
    let mut editor = week();
    let mut list = editor.another();
    let id = list.list()[0].id.clone();
    list.present(&id);
    editor.act(PRESENT);

    let mut file = Tab::first();
    file.open_file(&markdown()).act(PRESENT);

    let mut stored_markdown = Tab::first();
    let saved = file.save();
    let id = stored_markdown.open_file(&saved).list()[0].id.clone();
    let mut stored_markdown = stored_markdown.another();
    stored_markdown.present(&id);

    let mut built_in = following("#lesson=two-writers-two-values");
    built_in.act(PRESENT);

    for mut tab in [editor, list, file, stored_markdown, built_in] {
        assert!(reaches_answer(tab.act(Presenting::ShowAnswers)));
        assert!(!tab.session.results(&study(&tab)).has_work());
        // The address is now that of a student's link.
        assert!(reaches_answer(tab.reload(Arrival::Reload).act(PRESENT).act(Transport::Rewind)));
    }
}

#[test]
fn show_answers_gives_every_open_task_its_result_and_reveals_the_slide() {
    let mut tab = student_at(EXERCISE);
    let study = study(&tab);
    tab.act(PRESENT).act(Presenting::ShowAnswers);
    assert!(has_answer(&tab.session));
    reaches_answer(&mut tab);
    assert!(has_answer(&tab.session) && self::study(&tab).is_at_review());

    // Knowing the answers earns nothing any more.
    tab.act(Presenting::End).act(Action::Read(Reader::Turns(EXERCISE)));
    for command in SOLUTION {
        tab.command(command);
    }
    tab.act(Action::Read(Reader::Answers(101, "a".into())));
    let results = tab.session.results(&study);
    assert_eq!(results.wrong, [7, 101]);
    assert_eq!(results.score(&study), 0.0);

    let hand_in = HandIn {
        name: "Ada",
        study: &study,
        results: &results,
        moves: &|_| None,
        page: None,
        handed_in_as: None,
        attempt: None,
        assignment: None,
        is_own_practice: false,
    };
    assert!(hand_in.text().contains("Solution shown") && hand_in.text().contains("Answer shown"));
}

#[test]
fn the_source_of_an_assignment_has_the_same_price_outside_present() {
    for mut tab in [student_at(0), following(PRACTICE)] {
        assert_eq!(tab.session.withheld_tasks(Presenter::Teacher).len(), 2);
        assert!(!tab.session.can_show_answers(Presenter::Student));
        assert!(!tab.act(Presenting::ShowAnswers).session.is_asking());
        tab.reload(Arrival::Reload);
        assert!(tab.session.withheld_tasks(Presenter::Teacher).is_empty());
        assert_eq!(tab.session.results(&study(&tab)).wrong.len(), 2);
    }
    assert!(
        Tab::first().open_file(&markdown()).session.withheld_tasks(Presenter::Teacher).is_empty()
    );
}

#[test]
fn show_answers_keeps_the_points_that_were_earned() {
    let mut tab = student_at(EXERCISE);
    let study = study(&tab);
    for command in SOLUTION {
        tab.command(command);
    }
    assert!(reaches_answer(tab.act(PRESENT)) && !has_answer(&tab.session));
    assert_eq!(tab.act(Presenting::ShowAnswers).session.results(&study).score(&study), 0.5);
}

#[test]
fn an_embed_does_not_give_up_its_tasks() {
    let mut tab = student_at(EXERCISE);
    tab.act(Presenting::Begin(Presenter::Student)).act(Presenting::ShowAnswers);
    assert!(!reaches_answer(&mut tab) && !tab.session.results(&study(&tab)).has_work());
}

#[test]
fn a_problem_whose_answer_was_shown_has_its_run_afterwards() {
    let mut tab = following(PRACTICE);
    assert!(has_answer(&tab.act(PRESENT).act(Presenting::ShowAnswers).session));
    tab.act(Presenting::End);
    assert!(!tab.session.is_asking() && script(&tab.session).contains("put"));
}

#[test]
fn the_copy_of_a_slide_has_neither_the_solution_nor_a_shortcut_to_it() {
    for step in [EXERCISE, REVIEW] {
        let mut tab = student_at(step);
        let slide = tab.act(PRESENT).session.slide();
        let copy = &tab.act(Presenting::LeaveSlide).session;
        assert!(copy.is_slide_copy() && !script(copy).contains("heal"));
        assert!(copy.offers().controls && !copy.offers().shortcuts && !copy.offers().remedies);
        assert_eq!(tab.act(Presenting::Resume).session.slide(), slide);

        tab.act(Presenting::ShowAnswers).act(Presenting::LeaveSlide);
        assert!(tab.session.offers().shortcuts);
    }
}

#[test]
fn the_clicker_skips_no_assigned_exercise_outside_present_either() {
    let is_held = |tab: &Tab, presenter| tab.session.is_held_at_exercise(presenter);
    let mut student = student_at(EXERCISE);
    assert!(is_held(&student, Presenter::Teacher) && !is_held(&student, Presenter::Speaker));
    assert!(!is_held(student.act(Action::Read(Reader::GivesUp)), Presenter::Teacher));

    let built_in = following("#lesson=two-writers-two-values&step=5");
    assert!(is_held(&built_in, Presenter::Student) && !is_held(&built_in, Presenter::Teacher));
}

/// The tab that `?print` opens for a hash.
fn paper(storage: &Fake, hash: &str) -> Tab {
    let storage = storage.new_tab();
    let mut workspace = Workspace::new(Library::new(Box::new(storage.clone()), 0));
    workspace.homework = Homework::new(Box::new(storage.clone()), 0, Setting::Paper);
    let session = workspace.commit(Session::default().begun_by(asked(hash).expect(hash)));
    Tab { storage, workspace, session }
}

fn link_of(markdown: &str) -> String {
    format!("#{}", Route::Markdown(markdown.into(), 0).fragment().expect("a link"))
}

#[test]
fn a_printout_withholds_an_assignments_answers_until_they_are_paid_for() {
    for hash in [link_of(&markdown()), PRACTICE.into()] {
        let storage = Fake::default();
        let mut printout = paper(&storage, &hash);
        assert_eq!(printout.session.withheld_tasks(Presenter::Teacher).len(), 2);
        assert!(storage.shared().is_empty());
        printout.act(Presenting::ShowAnswers);
        assert!(printout.session.withheld_tasks(Presenter::Teacher).is_empty());

        let page = Tab::load(storage.new_tab(), &hash, Arrival::Visit);
        let question = page.workspace.homework.question(&page.session).expect("an attempt");
        assert_eq!(question.attempts[0].tasks_done(&question.study), 2);
    }
}

#[test]
fn a_withheld_handout_ends_at_the_open_exercise() {
    let study = study(&following(&link_of(include_str!("../steps/homework.md"))));
    let last_steps = |Handout { parts, key }: Handout| {
        (parts.concat().last().map(|it| it.step), key.last().map(|it| it.step))
    };
    assert_eq!(last_steps(Handout::of(&study)), (Some(4), Some(8)));
    assert_eq!(last_steps(Handout::of(&study).withholding(&study.tasks)), (Some(4), Some(3)));
}

#[test]
fn the_printouts_of_an_author_and_of_a_built_in_lesson_have_the_answers() {
    let is_withheld = |tab: &Tab| !tab.session.withheld_tasks(Presenter::Teacher).is_empty();
    let mut author = week();
    author.title("Week 6");
    author.workspace.share(&author.session);
    assert!(!is_withheld(&paper(&author.storage, &link_of(&author.session.document.markdown()))));
    assert!(!is_withheld(&paper(&Fake::default(), "#lesson=gossip")));

    let mut student = student_at(0);
    student.workspace.share(&student.session);
    assert!(is_withheld(&paper(&student.storage, &link_of(&markdown()))));
}
