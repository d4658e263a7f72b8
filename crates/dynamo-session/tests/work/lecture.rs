//! Nothing that a lecturer tries changes the lesson, its link or a result.

use dynamo_session::commands::presets::Preset;
use dynamo_session::course::lecture::Presenter;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::{
    Action, Author, Branching, Clock, Jump, Navigate, Presenting, Session, Transport, UserInput,
};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::tool::Tool;
use dynamo_session::trace::order::Way;
use dynamo_session::{address, files};
use dynamo_sim::history::Place;

use super::browser::Tab;
use crate::integration::driver::{after, after_all, caption, labels, script};

pub const PRESENT: Action = Action::Presenting(Presenting::Begin(Presenter::Teacher));
pub const NEXT: Action = Action::Transport(Transport::Page(Way::Forward));
pub const SOLUTION: [&str; 3] = ["heal", "c2 get ledger", "c2 put ledger \"rent, books, fuel\""];

/// The editor with ten steps: the sixth is predicted, and the last four are an exercise.
pub fn week() -> Tab {
    let mut tab = Tab::first();
    tab.open_file(include_str!("../driver/week-5.txt"));
    tab
}

fn homework() -> (Session, Study) {
    let session = Session::default()
        .reduce(files::opening(&week().session.document.markdown()).expect("a lesson"));
    let study = session.document.study().expect("a lesson").clone();
    (session, study)
}

fn kept(tab: &Tab) -> Vec<String> {
    tab.list()
        .into_iter()
        .filter(|listed| listed.entry.is_kept)
        .map(|listed| listed.entry.text)
        .collect()
}

#[test]
fn every_slide_can_be_left_for_a_copy_and_resumed() {
    let mut tab = week().another();
    let (stored, id) = (kept(&tab), tab.list()[0].id.clone());
    tab.present(&id);
    while tab.session.has_step(Way::Forward) {
        // In motion, and then at rest.
        for action in [NEXT, NEXT] {
            let is_moving = tab.session.player.stop().is_none();
            tab.change(|session| match is_moving {
                true => session.reduce(action).reduce(Clock::Tick(300.0)),
                false => after(session, action),
            });
            let slide = tab.session.reduce(Transport::Pause);
            let (copy, now) = (tab.act(Presenting::LeaveSlide).session.clone(), slide.playhead());
            assert_eq!(copy.playhead(), now);
            assert_eq!(copy.document.run.events_at(now), slide.document.run.events_at(now));
            assert!(dynamo_session::trace::order::last_command(&copy.document.run) <= now);
            assert!(copy.document.study().is_none() && !script(&copy).contains('#'));
            assert_eq!(tab.act(Action::Undo).session.handle(), copy.handle());
            tab.command("crash n2").change(|session| session.reduce(PRESENT));
            assert_eq!((tab.session.slide(), tab.session.playhead()), (slide.slide(), now));
            assert_eq!(kept(&tab), stored);
        }
    }
    assert!(tab.list().iter().any(|listed| listed.entry.text.contains("crash n2")));
    let slide = tab.session.slide();
    tab.act(Presenting::LeaveSlide)
        .act(Navigate::Reset)
        .follow(super::EXAMPLE)
        .act(Presenting::Resume);
    assert_eq!(tab.session.slide(), slide);
    tab.act(Presenting::LeaveSlide).act(Presenting::End);
    assert_eq!((tab.session.overlays.tool(), tab.editing()), (Some(Tool::Work), None));
}

#[test]
fn the_editor_presents_from_the_selected_step_without_its_answer_and_is_returned_to() {
    let mut tab = week();
    for (selected, slide, is_answered) in
        [(2, 2, true), (5, 5, false), (7, 6, false), (9, 6, false)]
    {
        let editor = tab.act(Transport::GoTo(selected)).session.clone();
        let shown = &tab.act(PRESENT).session;
        assert_eq!(shown.document.study().map(|study| study.step), Some(slide));
        assert_eq!(shown.slide().map(|slide| slide.is_answered), Some(is_answered));
        tab.act(Presenting::LeaveSlide).command("crash n2").act(Presenting::End);
        assert_eq!(
            (tab.session.text(), tab.session.overlays.tool()),
            (editor.text(), Some(Tool::Steps))
        );
        assert!(tab.editing().is_some() && tab.session.presentation().interruption().is_none());
    }
}

#[test]
fn a_fault_in_a_presented_run_is_not_stored() {
    let mut tab = Tab::first();
    let stored = kept(tab.command(super::PUT).title("Week"));
    assert!(script(&tab.act(PRESENT).command("crash n2").session).contains("crash n2"));
    assert_eq!(kept(tab.act(Presenting::LeaveSlide).act(Presenting::End)), stored);
    assert!(!script(&tab.session).contains("crash n2"));
}

#[test]
fn after_a_reload_a_presentation_still_ends_in_its_document() {
    let mut tab = Tab::first();
    tab.command(super::PUT)
        .title("Week")
        .act(PRESENT)
        .reload(dynamo_session::storage::workspace::Arrival::Reload);
    let stored = kept(tab.act(Presenting::End).command("crash n2"));
    assert!(matches!(&stored[..], [only] if only.contains("crash n2")), "{stored:?}");
}

#[test]
fn a_stored_run_does_not_pass_for_the_copy_of_a_slide() {
    let mut tab = week();
    tab.act(PRESENT).act(Presenting::LeaveSlide).command("crash n2");
    let experiment = tab.list().into_iter().find(|listed| !listed.entry.is_kept).expect("a run");
    tab.act(Presenting::Resume).act(Presenting::LeaveSlide);
    assert!(!tab.open(&experiment.id).session.is_slide_copy());
}

#[test]
fn a_solution_takes_a_press_for_each_step() {
    let editor = week().session;
    let mut slide = editor.reduce(PRESENT);
    for (step, sentences) in [(6, 1), (7, 1), (8, 2), (9, 3)] {
        slide = after(&slide, NEXT);
        assert_eq!(caption(&slide), caption(&editor.reduce(Transport::GoTo(step))));
        assert_eq!(slide.slide().expect("a slide").solution.len(), sentences);
    }
    assert!(!slide.has_step(Way::Forward));
}

#[test]
fn only_an_exercise_that_is_solved_by_hand_in_a_deck_earns_its_point() {
    let (start, study) = homework();
    let slide = |presenter| {
        start.reduce(Presenting::Begin(presenter)).reduce(Action::Read(Reader::Turns(6)))
    };
    let solved = after_all(&slide(Presenter::Speaker), &SOLUTION);
    assert!(solved.results(&study).right == [7] && !solved.has_step(Way::Forward));
    let copy = after_all(&slide(Presenter::Teacher).reduce(Presenting::LeaveSlide), &SOLUTION);
    for session in [
        (0..4).fold(slide(Presenter::Speaker), |session, _| after(&session, NEXT)),
        after_all(&slide(Presenter::Student), &SOLUTION).reduce(Presenting::LeaveSlide),
        copy.reduce(Presenting::End),
    ] {
        assert!(session.document.is_lesson());
        assert_eq!(session.results(&study), start.results(&study));
    }
}

#[test]
fn work_after_presenting_is_progress_and_the_last_task_completes_the_lesson() {
    let (start, study) = homework();
    let first = start.reduce(Presenting::Begin(Presenter::Student));
    let left =
        (0..12).fold(first, |session, _| after(&session, NEXT)).reduce(Presenting::LeaveSlide);
    assert_eq!(left.results(&study).step, 1);
    for session in [left.reduce(Action::Read(Reader::AsksForHint)), after_all(&left, &["heal"])] {
        assert!(session.results(&study).step == 7 && !session.results(&study).is_complete(&study));
    }
    assert!(after_all(&left, &SOLUTION).results(&study).is_complete(&study));

    let finished = Results { is_done: true, best: Some(1.0), ..Results::default() };
    assert!(finished.is_complete(&study));
    let mut reading = study;
    reading.tasks = Vec::new().into();
    assert!(!Results::default().is_complete(&reading) && finished.is_complete(&reading));
}

#[test]
#[ignore = "slow"]
fn a_branch_at_any_step_leaves_the_original_byte_for_byte() {
    let original = week().session;
    let presets = [Preset::CrashReplica, Preset::AddNode, Preset::Conflict].map(Action::in_turn);
    for step in [0, 1, 4, 7] {
        for action in presets.iter().cloned().chain([Action::InTurn(UserInput::AddKeys(3))]) {
            let branch =
                original.reduce(Transport::GoTo(step)).reduce(action).reduce(Jump::ToResult);
            let branch = after_all(&branch, &["c1 get ledger"]);
            assert_eq!(branch.document.tree.branches().len(), 1, "{}", branch.text());
            assert_eq!(branch.document.tree.trunk(), original.document.tree.trunk());
            assert_eq!(
                branch.reduce(Branching::Switch(Place::Trunk)).document.markdown(),
                original.document.markdown()
            );
        }
    }
}

#[test]
fn doing_a_later_step_early_is_a_branch_too() {
    let mut tab = Tab::first();
    let original = tab
        .command(super::PUT)
        .command("c1 get basket")
        .command("crash n2")
        .title("Week")
        .session
        .clone();
    tab.act(Transport::GoTo(0)).command("crash n2");
    assert_eq!(labels(&tab.session)[..3], ["put", "crash n2", "c1 get"]);
    assert_eq!(tab.session.document.tree.trunk(), original.document.tree.trunk());
}

#[test]
fn an_answer_has_to_be_checked_only_while_its_step_has_another_result() {
    let original =
        week().session.with_outline(&|outline| outline.items[5].caption = "So.".into(), false);
    let crashed = after_all(&original.reduce(Transport::GoTo(1)), &["crash n2"]);
    let strict =
        script(&original).replace("seed=1", "seed=1 mode=strict").parse().expect("a script");
    for edited in [
        crashed.clone(),
        original.with_commands(1, &[]).expect("no partition"),
        original.reduce(Navigate::Edit(Box::new(strict))),
    ] {
        let [changed] = &edited.unchecked_answers()[..] else { panic!("{}", script(&edited)) };
        assert!(edited.notice().is_some_and(|notice| notice.text.contains("Check the answer")));
        assert_eq!(
            edited.reduce(Author::ConfirmAnswer(Box::new(changed.clone()))).unchecked_answers(),
            []
        );
        assert_eq!(edited.reduce(Action::Undo).unchecked_answers(), []);
    }
    assert_eq!(crashed.reduce(Branching::Switch(Place::Trunk)).unchecked_answers(), []);
    let harmless = after_all(&original.reduce(Transport::GoTo(0)), &["c1 get ledger"]);
    assert_eq!(harmless.unchecked_answers(), []);
}

#[test]
fn an_exported_partition_has_no_button() {
    let session = week().session.reduce(Transport::GoTo(1));
    let sight = RingData::of(&session, session.playhead());
    let heals = |items: Vec<dynamo_scene::shape::Item>| format!("{items:?}").contains("Heal");
    assert!(heals(sight.items(Frame::default())) && !heals(sight.exported()));
}

#[test]
fn only_the_author_is_told_of_unused_lines() {
    let mut author = Tab::first();
    author.open_file(include_str!("../../../dynamo-lessons/tests/cases/slips/require-typo.md"));
    assert!(author.notice().starts_with("Line 22: "));
    assert_eq!(author.session.unused_lines(), [author.notice()]);
    let mut student = Tab::first();
    student.follow(&address::fragment(&author.session).expect("a link"));
    assert!(student.session.document.is_lesson());
    assert!(student.notice().is_empty() && student.session.unused_lines().is_empty());
}

#[test]
fn only_the_copy_of_a_slide_and_a_new_cluster_in_its_place_resume_the_lecture() {
    let own = after_all(&Session::default(), &["put basket milk"]);
    let slide =
        own.reduce(address::lesson("two-writers-two-values", 0)).reduce(PRESENT).reduce(NEXT);
    let copy = slide.reduce(Presenting::LeaveSlide);
    let cluster = copy.reduce(Navigate::Reset);
    for session in [&copy, &cluster, &cluster.reduce(Action::Undo)] {
        assert!(session.is_slide_copy() && session.reduce(PRESENT).document.is_lesson());
    }
    let untitled = Navigate::Open(Box::new("put lamp on".parse().expect("a script")));
    for other in [untitled, Navigate::PlayExample(dynamo_session::tour::examples::RUNS[0])] {
        let session = copy.reduce(other);
        assert!(!session.is_slide_copy());
        assert_eq!(script(&session.reduce(PRESENT)), script(&session));
        let resumed = session.reduce(Presenting::Resume);
        assert_eq!((script(&resumed), resumed.playhead()), (script(&slide), slide.playhead()));
    }
}

#[test]
fn slides_are_numbered_up_to_their_end_and_name_a_branch() {
    let mut tab = week();
    let id = tab.list()[0].id.clone();
    assert_eq!(tab.list()[0].entry.shown_branch(), None);
    let mut hall = tab.another();
    assert_eq!(hall.present(&id).session.presentation().branch(), None);
    let mut numbers = Vec::new();
    while hall.session.has_step(Way::Forward) {
        numbers.extend(hall.act(NEXT).session.slide_number());
    }
    numbers.dedup();
    assert_eq!(numbers[5..], ["6 of 7", "7 of 7", "7 of 7 · End"]);

    tab.act(Transport::GoTo(0)).command("crash n5");
    assert_eq!(tab.list()[0].entry.shown_branch().as_deref(), Some("crash n5"));
    assert_eq!(tab.another().present(&id).session.presentation().branch(), Some("crash n5"));
}
