//! "Add steps" changes the lesson itself, and its author is told what follows from that.

use dynamo_core::wire;
use dynamo_session::commands::presets::Preset;
use dynamo_session::course::predicted::Predicted;
use dynamo_session::session::{
    Action, Author, Branching, Navigate, Select, Session, Transport, UserInput,
};
use dynamo_session::storage::library::{Scope, Storage};
use dynamo_session::storage::workspace::Arrival;
use dynamo_session::tool::Tool;
use dynamo_sim::Setup;
use dynamo_sim::history::Place;

use super::browser::Tab;
use super::lecture::{PRESENT, week};
use crate::integration::driver::{labels, script};

const DONE: Select = Select::Tool(Some(Tool::Steps));

fn add_after(tab: &mut Tab, step: usize) -> &mut Tab {
    tab.change(|session| session.reduce(Author::AddSteps(Some(step - 1))))
}

#[test]
fn added_steps_make_no_branch_and_undo_restores_every_letter() {
    let actions = [Preset::CrashReplica.into(), Preset::Conflict.into(), UserInput::AddKeys(3)];
    for (step, input) in [2, 1, 10].into_iter().zip(actions) {
        let mut tab = week();
        let original = tab.session.clone();
        assert_eq!(add_after(&mut tab, step).session.adding_after(), Some(step));
        // Done does not wait for the action.
        tab.command("c1 get ledger")
            .change(|session| session.reduce(Action::InTurn(input)))
            .act(DONE);
        assert_eq!(labels(&tab.session)[step], "c1 get");
        assert!(labels(&tab.session).len() > labels(&original).len() + 1);
        assert!(tab.list().len() == 1 && !tab.list()[0].entry.text.contains("branch"));
        assert_eq!(
            tab.act(Action::Undo).act(Action::Undo).session.document.markdown(),
            original.document.markdown()
        );
    }
}

#[test]
fn the_other_branches_stay_as_they_are() {
    let places = [Place::Trunk, Place::Branch(0)];
    for (edited, other) in places.into_iter().zip(places.into_iter().rev()) {
        let mut tab = week();
        tab.act(Transport::GoTo(3)).command("crash n5");
        let before = script(&tab.act(Branching::Switch(other)).session);
        add_after(tab.act(Branching::Switch(edited)), 1).command("c1 get ledger");
        let document = tab
            .act(Action::in_turn(Preset::AddNode))
            .reload(Arrival::Reload)
            .session
            .document
            .clone();
        assert_eq!((document.place, document.tree.branches().len()), (edited, 1));
        assert_eq!(labels(&tab.session)[1], "c1 get");
        assert_eq!(script(&tab.act(Branching::Switch(other)).session), before);
    }
}

#[test]
fn the_list_a_presentation_a_trial_and_another_document_end_it() {
    let adding = week().session.reduce(Author::AddSteps(Some(0)));
    let ended: [Session; 4] = [
        adding.reduce(DONE),
        adding.reduce(PRESENT),
        adding.trial().expect("a lesson"),
        adding.reduce(Navigate::Reset),
    ];
    for session in ended {
        let back = session.reduce(Navigate::Revisit(adding.handle()));
        assert_eq!((session.adding_after(), back.adding_after()), (None, None));
        let acted = back.reduce(Action::in_turn(Preset::CrashReplica));
        assert_eq!(acted.document.place, Place::Branch(0));
        assert_eq!(acted.document.tree.trunk(), adding.document.tree.trunk());
    }
}

#[test]
fn a_stored_caption_raises_a_reminder_only_if_its_result_has_changed() {
    let merged = "put k a\nc2 get k\ndelete k\nc2 put k b";
    for (before, old_caption, reminders) in [
        ("put k a", "c1 gets A, “a”.", 0),
        ("put k b", "c1 gets A, “a”.", 1),
        (merged, "c1 gets B and C: siblings, written concurrently.", 0),
    ] {
        let mut tab = week();
        let text = format!("setup textbook\n{before}\n# [step part=predict] What?\nget k");
        tab.act(Navigate::Edit(Box::new(text.parse().expect("a script"))));
        assert_eq!(Predicted::all(&tab.session.document.run).len(), 1);
        let (id, old) = (
            tab.list()[0].id.clone(),
            format!("{} {}", wire::hash("What?").0, wire::hash(old_caption).0),
        );
        tab.storage.write(Scope::Browser, &format!("answers.{id}"), &old);
        let unchecked = tab.reload(Arrival::Reload).session.unchecked_answers();
        assert_eq!(unchecked.len(), reminders, "{before}");
        for answer in &unchecked {
            tab.change(|session| session.reduce(Author::ConfirmAnswer(Box::new(answer.clone()))));
        }
        assert_eq!(tab.reload(Arrival::Reload).session.unchecked_answers(), []);
    }
}

#[test]
fn an_answer_stays_unchecked_until_its_author_says_so() {
    let mut tab = week();
    let id = tab.list()[0].id.clone();
    let step = add_after(&mut tab, 2).command("crash n2").session.unchecked_answers()[0].step;
    for continues in [false, true] {
        tab.change(|session| {
            session.with_outline(&|outline| outline.items[step].question.prompt += "?", continues)
        });
    }
    assert_eq!(tab.another().open(&id).session.unchecked_answers().len(), 1);
    let marked = tab.reload(Arrival::Reload).session.clone();
    tab.change(|session| {
        session.reduce(Author::ConfirmAnswer(Box::new(marked.unchecked_answers()[0].clone())))
    });
    assert_eq!(tab.reload(Arrival::Reload).session.unchecked_answers(), []);
    assert_eq!(
        (tab.session.text(), tab.session.document.markdown()),
        (marked.text(), marked.document.markdown())
    );
}

#[test]
fn rewording_one_of_two_equal_prompts_moves_no_reminder_to_the_other() {
    let script = |value: &str| {
        let get = "# [step part=predict] What?\nget";
        let text = format!("setup textbook\nput k {value}\n{get} k\n{get} other");
        Navigate::Edit(Box::new(text.parse().expect("a script")))
    };
    let steps = |session: &Session| -> Vec<usize> {
        session.unchecked_answers().iter().map(|answer| answer.step).collect()
    };
    let written = week().session.reduce(script("a"));
    for (session, unchecked) in [(written.clone(), vec![]), (written.reduce(script("b")), vec![1])]
    {
        assert_eq!(steps(&session), unchecked);
        for prompt in ["Which?", ""] {
            let reworded = session
                .with_outline(&|outline| outline.items[1].question.prompt = prompt.into(), false);
            assert_eq!(steps(&reworded), if prompt.is_empty() { &[] } else { &unchecked[..] });
            assert!(!steps(&reworded.reduce(Action::Undo)).contains(&2), "{prompt}");
            if !prompt.is_empty() {
                assert_eq!(steps(&reworded.reduce(Action::Undo)), unchecked);
            }
        }
    }
}

#[test]
fn share_knows_when_an_edit_has_made_a_new_link() {
    let is_new = |tab: &mut Tab| {
        let is_new = tab.workspace.has_new_link(&tab.session);
        tab.workspace.share(&tab.session);
        is_new
    };
    assert!(!is_new(&mut week()));
    let mut tab = week();
    assert!(is_new(add_after(&mut tab, 1).command("c1 get ledger")) && is_new(&mut tab));
    assert!(!is_new(tab.act(Action::Undo)));
    assert!(is_new(tab.title("Week 6").reload(Arrival::Reload)));
    assert!(!is_new(tab.reload(Arrival::Reload)));
}

#[test]
fn looking_at_a_new_link_does_not_share_it() {
    let mut tab = week();
    tab.title("Week 6");
    assert!(tab.workspace.has_new_link(&tab.session));
    tab.reload(Arrival::Reload);
    assert!(tab.workspace.has_new_link(&tab.session));
}

/// The ways to a cluster of 7 nodes: New cluster, and Settings.
fn seven_nodes() -> [Navigate; 2] {
    let setup = Setup { nodes: 7, ..Session::blank().setup };
    [Navigate::NewCluster(7), Navigate::NewRun(Box::new(setup))]
}

fn new_lesson(title: &str) -> Tab {
    let mut tab = Tab::first();
    tab.act(Navigate::NewLesson).title(title).act(Author::AddSteps(None));
    tab
}

#[test]
fn a_lesson_without_steps_gets_the_new_cluster() {
    let nodes = |tab: &Tab| tab.session.document.tree.trunk().setup.nodes;
    for cluster in seven_nodes() {
        assert_eq!(new_lesson("").act(cluster.clone()).session.adding_after(), Some(0));

        let mut tab = new_lesson("HW 3");
        tab.act(cluster);
        assert_eq!((tab.editing(), tab.session.adding_after()), (Some("HW 3"), Some(0)));
        assert_eq!(nodes(tab.act(Action::Undo)), 5);
        tab.act(Action::Redo).command("crash n7").reload(Arrival::Reload);
        assert_eq!((tab.editing(), nodes(&tab), tab.list().len()), (Some("HW 3"), 7, 1));
        assert_eq!(labels(&tab.session), ["crash n7"]);
    }
}

#[test]
fn a_new_cluster_says_where_a_lesson_with_steps_is() {
    for cluster in seven_nodes() {
        for (title, name) in [("HW 3", "HW 3"), ("", "crash n2")] {
            let mut tab = new_lesson(title);
            let before = tab.command("crash n2").list();
            let notice = format!("This is a new cluster. “{name}” is under Tools, Your work.");
            assert_eq!(tab.act(cluster.clone()).notice(), notice);
            assert!(tab.list().contains(&before[0]));
        }
        assert_eq!(Tab::first().command("crash n2").act(cluster).notice(), "");
    }
}

#[test]
fn a_lesson_that_was_never_shared_has_no_earlier_link_after_a_restart() {
    let mut author = Tab::first();
    let text = include_str!("../driver/week-5.txt");
    author.act(Navigate::Edit(Box::new(text.parse().expect("a run"))));
    let id = author.list()[0].id.clone();

    let mut later = author.another();
    later.open(&id).title("Week 6");
    assert!(!later.workspace.has_new_link(&later.session));
    later.workspace.share(&later.session);
    later.title("Week 7");
    assert!(later.workspace.has_new_link(&later.session));
}
