//! An unapplied edit belongs to its step.

use dynamo_core::wire;
use dynamo_session::course::lecture::Presenter;
use dynamo_session::document::unapplied::StepEdit;
use dynamo_session::session::{
    Action, Author, Branching, Jump, Navigate, Presenting, Session, Transport,
};
use dynamo_session::storage::library::{Scope, Storage};
use dynamo_session::storage::workspace::Arrival;
use dynamo_session::trace::order::Way;
use dynamo_sim::history::Place;

use super::browser::{Fake, Tab};
use super::edits::edit;
use super::old_library::{entry, store_old};
use super::{EXAMPLE, PUT, titles};
use crate::integration::driver::{Dice, labels};

const NONE: [&str; 0] = [];

impl Tab {
    fn type_in_step(&mut self, step: usize, text: &str) -> &mut Tab {
        let edit = StepEdit { text: text.into(), is_value: false };
        self.change(|it| it.reduce(Author::Type(step, Some(edit))))
    }

    fn discard_edit(&mut self, step: usize) -> &mut Tab {
        self.change(|it| it.reduce(Author::Type(step, None)))
    }

    fn apply_to_step(&mut self, step: usize, line: &str) -> &mut Tab {
        self.change(|it| it.with_commands(step, &[line.parse().unwrap()]).unwrap())
    }

    fn delete_step(&mut self, step: usize) -> &mut Tab {
        self.change(|it| it.with_commands(step, &[]).unwrap())
    }

    fn move_step(&mut self, step: usize, way: Way) -> &mut Tab {
        self.change(|it| it.with_move(step, way).unwrap())
    }

    /// Each unapplied edit, after the index of its step.
    fn edits(&self) -> Vec<String> {
        let edit = |step| Some(format!("{step} {}", self.session.document.step_edit(step)?.text));
        (0..labels(&self.session).len()).filter_map(edit).collect()
    }

    /// The edits of the open document, which must be the same after the browser was closed.
    #[track_caller]
    fn kept_edits(&self) -> Vec<String> {
        let id = self.workspace.id(self.session.handle()).expect("a stored document");
        assert_eq!(self.another().open(id).edits(), self.edits(), "in a new tab");
        self.edits()
    }
}

fn with_equal_steps() -> Tab {
    let mut tab = Tab::first();
    tab.command("crash n3").command("restart n3").command("crash n3");
    tab
}

#[test]
fn it_stays_when_an_equal_step_is_changed_or_deleted() {
    let mut tab = with_equal_steps();
    tab.type_in_step(2, "crsh").apply_to_step(0, "crash n2");
    assert_eq!(tab.kept_edits(), ["2 crsh"]);
    assert_eq!(tab.act(Action::Undo).delete_step(0).kept_edits(), ["1 crsh"]);
    assert_eq!(tab.reload(Arrival::Reload).edits(), ["1 crsh"]);
}

#[test]
fn it_moves_with_its_step_also_past_an_equal_one() {
    let mut tab = with_equal_steps();
    tab.type_in_step(2, "crsh");
    assert_eq!(tab.move_step(2, Way::Back).kept_edits(), ["1 crsh"]);
    assert_eq!(tab.move_step(1, Way::Back).kept_edits(), ["0 crsh"]);
    assert_eq!(tab.act(Action::Undo).kept_edits(), ["1 crsh"]);
    assert_eq!(tab.act(Action::Redo).kept_edits(), ["0 crsh"]);
}

#[test]
fn it_is_deleted_and_restored_with_its_step() {
    let mut tab = with_equal_steps();
    tab.type_in_step(0, "crsh");
    assert_eq!(tab.delete_step(0).kept_edits(), NONE);
    assert_eq!(
        tab.command("crash n1").act(Action::Undo).act(Action::Undo).kept_edits(),
        ["0 crsh"]
    );
    assert_eq!(tab.act(Action::Redo).kept_edits(), NONE);
}

#[test]
fn undo_takes_it_away_only_with_its_step_and_no_new_step_inherits_it() {
    let mut tab = with_equal_steps();
    tab.type_in_step(0, "first").type_in_step(2, "last");
    assert_eq!(tab.act(Action::Undo).kept_edits(), ["0 first"]);
    assert_eq!(tab.act(Action::Redo).kept_edits(), ["0 first", "2 last"]);
    assert_eq!(tab.act(Action::Undo).command("crash n3").kept_edits(), ["0 first"]);
}

#[test]
fn applying_or_discarding_it_ends_it() {
    let mut tab = with_equal_steps();
    tab.type_in_step(0, "crash n2").type_in_step(2, "crsh");
    assert_eq!(tab.apply_to_step(0, "crash n2").act(Action::Undo).kept_edits(), ["2 crsh"]);
    tab.discard_edit(2);
    assert!(tab.storage.shared().keys().all(|key| !key.starts_with("edits.")));
}

#[test]
fn it_follows_inserted_steps_and_an_edited_script() {
    let mut tab = with_equal_steps();
    tab.type_in_step(2, "crsh")
        .change(|it| it.reduce(Author::AddSteps(Some(0))))
        .command("c1 get basket");
    assert_eq!(tab.kept_edits(), ["3 crsh"]);
    let script = tab.session.document.tree.trunk().to_string();
    let (before, after) = script.split_once("\nat ").unwrap();
    let edited = format!("{before}\nat {}", after.split_once("\nat ").unwrap().1);
    assert_eq!(tab.act(Navigate::Edit(Box::new(edited.parse().unwrap()))).kept_edits(), ["2 crsh"]);
}

#[test]
fn a_branch_shares_the_edits_of_the_steps_that_it_inherits() {
    let mut tab = with_equal_steps();
    tab.type_in_step(2, "shared").act(Transport::GoTo(0)).command("c1 get basket");
    assert_eq!(tab.type_in_step(1, "own").kept_edits(), ["1 own", "3 shared"]);
    assert_eq!(tab.move_step(3, Way::Back).kept_edits(), ["1 own", "2 shared"]);
    tab.act(Branching::Rename(0, "Other".into()));
    assert_eq!(tab.kept_edits(), ["1 own", "2 shared"]);
    assert_eq!(tab.delete_step(2).kept_edits(), ["1 own"]);
    assert_eq!(tab.act(Branching::Switch(Place::Trunk)).kept_edits(), ["2 shared"]);
    assert_eq!(tab.act(Branching::Drop(0)).kept_edits(), ["2 shared"]);
}

#[test]
fn it_is_no_part_of_a_script_link_or_lesson() {
    let mut tab = with_equal_steps();
    let texts = |it: &Session| [it.text(), it.link().fragment().unwrap(), it.document.markdown()];
    let before = texts(&tab.session);
    assert_eq!(texts(&tab.type_in_step(1, "crsh").session), before);
}

#[test]
fn an_edit_of_an_example_makes_a_copy_and_shows_nowhere_else() {
    let mut tab = Tab::first();
    tab.follow(EXAMPLE).type_in_step(0, "crsh");
    assert_eq!(titles(&tab), ["The write that survives your copy"]);
    assert_eq!(tab.kept_edits(), ["0 crsh"]);
    assert_eq!(tab.reload(Arrival::Reload).edits(), ["0 crsh"]);
    assert_eq!(tab.follow(EXAMPLE).edits(), NONE);
    assert_eq!(tab.act(Navigate::FreePlay).command("crash n3").edits(), NONE);
}

#[test]
fn that_copy_lasts_as_long_as_it_differs_from_the_example() {
    let mut tab = Tab::first();
    assert_eq!(tab.follow(EXAMPLE).type_in_step(0, "crsh").discard_edit(0).list(), []);
    tab.title("Mine").type_in_step(0, "crsh").act(Action::Undo);
    assert_eq!(tab.kept_edits(), ["0 crsh"]);
    assert_eq!(tab.apply_to_step(0, "crash n2").list().len(), 1);
    assert_eq!(tab.act(Action::Undo).list(), []);
}

#[test]
fn presenting_stores_no_second_copy() {
    let mut tab = with_equal_steps();
    tab.title("Mine").type_in_step(0, "crsh").act(Presenting::Begin(Presenter::Teacher));
    assert_eq!(tab.act(Presenting::End).kept_edits(), ["0 crsh"]);
    assert_eq!(titles(&tab), ["Mine"]);
}

#[test]
fn it_is_deleted_and_restored_with_its_document() {
    let mut tab = with_equal_steps();
    let id = tab.type_in_step(0, "crsh").list()[0].id.clone();
    tab.delete(&id);
    assert!(tab.storage.shared().values().all(|text| !text.contains("crsh")));
    tab.workspace.restore(&id);
    assert_eq!(tab.open(&id).edits(), ["0 crsh"]);
}

#[test]
fn two_tabs_keep_each_others_edits() {
    let mut one = with_equal_steps();
    let mut other = one.another();
    one.type_in_step(2, "one");
    assert_eq!(other.type_in_step(1, "other").kept_edits(), ["1 other", "2 one"]);
    assert_eq!(one.delete_step(0).kept_edits(), ["0 other", "1 one"]);

    // The other tab still has the step that this one has deleted.
    assert_eq!(other.type_in_step(0, "late").kept_edits(), ["0 late", "1 other", "2 one"]);
    assert_eq!(one.kept_edits(), ["0 other", "1 one"]);
    assert!(other.notice().contains("Both versions"));
}

#[test]
fn a_full_storage_is_reported_and_the_tab_keeps_the_edit() {
    let mut tab = with_equal_steps();
    tab.storage.is_full.set(true);
    assert!(tab.type_in_step(2, "crsh").notice().contains("not saved"));
    assert_eq!(tab.reload(Arrival::Reload).edits(), ["2 crsh"]);
    tab.storage.is_full.set(false);
    assert_eq!(tab.type_in_step(2, "crsh n2").kept_edits(), ["2 crsh n2"]);
    assert!(!tab.notice().contains("not saved"));
}

#[test]
fn the_edits_of_version_0_2_6_are_imported_once() {
    let hash = wire::hash("crash n3").0;
    let storage = Fake::default();
    store_old(&storage, "1-2", &entry("", &["crash n3", "restart n3", "crash n3"]));
    let key = format!("step.1-2.{hash}.1");
    storage.write(Scope::Tab, &key, "false\ncrsh");
    let mut tab = Tab::load(storage, "#free", Arrival::Reload);
    assert_eq!(tab.kept_edits(), ["2 crsh"]);
    assert_eq!(tab.discard_edit(2).reload(Arrival::Reload).edits(), NONE);
    assert!(tab.storage.read(Scope::Tab, &key).is_some());

    tab.follow(EXAMPLE);
    tab.storage.write(Scope::Tab, &format!("step..{hash}.0"), "false\nof an example");
    assert_eq!(tab.reload(Arrival::Reload).kept_edits(), ["0 of an example"]);
    assert_eq!(tab.follow(EXAMPLE).command(PUT).edits(), NONE);
}

#[test]
fn no_change_of_a_document_passes_it_to_another_step() {
    // With the first, a branch has another command at the time of its parent's edited step.
    for seed in [907_114_531].into_iter().chain(dynamo_seeds::seeds(10)) {
        let mut dice = Dice(seed);
        let mut tab = Tab::first();
        for number in 0..20 {
            let Some((next, _)) = edit(&tab.session, number, &mut |bound| dice.below(bound)) else {
                continue;
            };
            tab.change(|_| next.reduce(Jump::ToResult));
            if dice.below(5) == 0 {
                tab.act(Action::Undo);
            }
            // Each request has its own name as its edit.
            for step in 0..labels(&tab.session).len() {
                let commands = tab.session.document.step_commands(step);
                let Some(request) = commands.first().and_then(|it| it.request()) else { continue };
                match tab.session.document.step_edit(step) {
                    Some(edit) => assert_eq!(edit.text, request.to_string(), "seed {seed}"),
                    None => _ = tab.type_in_step(step, &request.to_string()),
                }
            }
            if !tab.edits().is_empty() {
                tab.kept_edits();
            }
        }
    }
}

#[test]
fn making_room_stores_the_edits_that_were_refused() {
    let mut tab = with_equal_steps();
    tab.type_in_step(2, "crsh");
    tab.storage.is_full.set(true);
    tab.command(PUT).type_in_step(1, "restrt");
    tab.storage.is_full.set(false);
    assert_eq!(tab.delete("none").kept_edits(), ["1 restrt", "2 crsh"]);
}

#[test]
fn making_room_also_stores_the_edits_of_a_document_that_was_left() {
    for has_reloaded in [false, true] {
        let mut tab = with_equal_steps();
        let id = tab.list()[0].id.clone();
        tab.storage.is_full.set(true);
        tab.type_in_step(2, "crsh").act(Navigate::Reset);
        if has_reloaded {
            tab.reload(Arrival::Reload);
        }
        tab.storage.is_full.set(false);
        assert_eq!(tab.delete("none").another().open(&id).edits(), ["2 crsh"]);
    }
}

#[test]
fn a_further_visit_to_an_example_neither_loses_nor_leaves_an_edit_in_its_copy() {
    let mut first = Tab::first();
    let id = first.follow(EXAMPLE).command(PUT).list()[0].id.clone();
    let mut visit = first.another();
    visit.follow(EXAMPLE).type_in_step(0, "crsh").discard_edit(0);
    assert_eq!(first.another().open(&id).edits(), NONE);

    first.another().open(&id).type_in_step(1, "other");
    visit.command("crash n1");
    assert_eq!(first.another().open(&id).edits(), ["1 other"]);
}

#[test]
fn discarding_the_last_edit_of_a_copy_leaves_it_to_another_tabs_edit() {
    let mut one = Tab::first();
    let id = one.follow(EXAMPLE).type_in_step(0, "one").list()[0].id.clone();
    one.another().open(&id).type_in_step(1, "other");
    one.discard_edit(0);
    assert!(one.another().open(&id).edits().contains(&"1 other".into()));
}

#[test]
fn undoing_a_deletion_without_room_keeps_the_edits() {
    let mut tab = with_equal_steps();
    let id = tab.type_in_step(2, "crsh").list()[0].id.clone();
    tab.delete(&id).storage.is_full.set(true);
    tab.workspace.restore(&id);
    assert_eq!(tab.reload(Arrival::Reload).open(&id).edits(), ["2 crsh"]);
}
