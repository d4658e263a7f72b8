//! An author sees the key, the trees and the controls that students will.

use dynamo_session::commands::merkle::MerkleStep::{self, AddKeys, Compare, MissWrite};
use dynamo_session::commands::presets::Preset;
use dynamo_session::course::outline::StepRole;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Author, Select, Session, Transport, UserInput};
use dynamo_session::shown::{exercise, rings};
use dynamo_session::tool::Tool;
use dynamo_session::{address, files};

use crate::integration::driver::{after, caption, labels, view};

fn merkle(session: &Session, steps: &[MerkleStep]) -> Session {
    let press = |session: Session, step| after(&session, Action::InTurn(UserInput::Merkle(step)));
    steps.iter().copied().fold(session.reduce(Select::Topic(Topic::Merkle)), press)
}

#[test]
fn each_listed_step_has_the_key_of_the_students_page() {
    let author = merkle(&Session::default(), &[AddKeys, MissWrite, Compare]);
    let markdown = author.document.outline().markdown(&author.document.run);
    let mut student = Session::default().reduce(files::opening(&markdown).expect("a lesson"));
    let mut author = author.reduce(Select::Tool(Some(Tool::Steps)));
    for step in 0..labels(&author).len() {
        author = author.reduce(Transport::GoTo(step));
        student = student.reduce(Action::Read(dynamo_session::course::study::Reader::Turns(step)));
        assert_eq!(author.selection.focus, student.selection.focus, "step {step}");
    }
    let dropped = author.reduce(Transport::GoTo(1));
    assert_eq!(caption(&dropped), "c1’s next write from n1 to n3 will be dropped.");
}

#[test]
fn a_write_that_is_missed_after_the_last_step_of_a_repair_stays_missed() {
    let repaired = merkle(&Session::default(), &[AddKeys, MissWrite, Compare]);
    let last = labels(&repaired).len() - 1;
    let selected = repaired.reduce(Transport::GoTo(0)).reduce(Transport::GoTo(last));
    for session in [selected.reduce(Author::AddSteps(Some(last))), selected] {
        let missed = merkle(&session, &[MissWrite]);
        assert_eq!(missed.document.run.index().steps.repairs().len(), 1);
    }
}

#[test]
fn the_controls_of_an_exercise_have_the_labels_that_students_see() {
    let author = merkle(&Session::default(), &[AddKeys, MissWrite, Compare]);
    let (run, last) = (&author.document.run, labels(&author).len() - 1);
    let mut outline = author.document.outline();
    outline.assign(last, StepRole::Exercise, run);
    let controls = exercise::labels(&outline, last, run).expect("an exercise");
    assert!(controls.contains(&"Repair".to_string()), "{controls:?}");
}

#[test]
fn a_lesson_has_only_the_rings_that_its_run_has_had_so_far() {
    let eight = after(&Session::default(), Action::in_turn(Preset::Tokens(8)));
    let joined = after(&eight, Action::in_turn(Preset::AddNode));
    let sizes = |session: &Session| -> Vec<usize> {
        let earlier = rings::earlier(&joined.document.run, &view(session));
        earlier.iter().map(|ring| ring.partitions().len()).collect()
    };
    assert_eq!((sizes(&eight), sizes(&joined)), (vec![5], vec![5, 40]));
}

#[test]
fn merkle_is_a_mode_in_links_scripts_and_lessons() {
    let linked = address::options::with_options(Session::default(), "#free&mode=Merkle");
    let script = "setup textbook\n# [step mode=merkle] Trees\nput pet dog";
    let lesson = "# T\n```dynamo\nsetup textbook\n```\n## One\n```dynamo-view\nmode merkle\n```\n";
    let open = |text| Session::default().reduce(files::opening(text).expect(text));
    for session in [linked, open(script).reduce(Transport::GoTo(0)), open(lesson)] {
        assert_eq!(session.selection.topic(), Topic::Merkle);
    }
}
