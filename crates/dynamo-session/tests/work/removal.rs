//! What is stored about a document goes and returns with it.

use std::collections::BTreeMap;

use dynamo_session::notices::Unstored;
use dynamo_session::session::{Action, Author, Navigate, Select};
use dynamo_session::storage::library::{DocumentStatus, Scope, Storage};
use dynamo_session::tool::Tool;

use super::browser::Tab;
use super::lecture::week;

const PUT: &str = "c1 put basket milk";

fn keys_of(tab: &Tab, id: &str) -> BTreeMap<String, String> {
    let mut all = tab.storage.shared();
    all.retain(|key, text| {
        key.ends_with(&format!(".{id}")) || key.starts_with("named.") && text == id
    });
    all
}

/// Gives the newest document keys of an earlier and of a later release, and returns its ID.
fn annotate(tab: &Tab) -> String {
    let id = tab.list()[0].id.clone();
    for kind in ["answers", "future"] {
        tab.storage.write(Scope::Browser, &format!("{kind}.{id}"), "1 2");
    }
    id
}

#[test]
fn a_deleted_document_takes_only_its_own_keys_and_undo_returns_them() {
    let mut tab = week();
    tab.change(|session| session.reduce(Author::AddSteps(Some(1)))).command("crash n2");
    let id = annotate(&tab);
    let copy = annotate(tab.another().follow("#open=the-write-that-survives").command(PUT));
    for (id, other, kinds) in
        [(&id, &copy, &["links.", "predicted."][..]), (&copy, &id, &["named."])]
    {
        let (own, others) = (keys_of(&tab, id), keys_of(&tab, other));
        assert!(kinds.iter().all(|kind| own.keys().any(|key| key.starts_with(kind))), "{own:?}");
        tab.delete(id);
        assert_eq!((keys_of(&tab, id), keys_of(&tab, other)), (BTreeMap::new(), others));
        tab.act(Select::Tool(Some(Tool::Work))).act(Action::Undo);
        assert_eq!(keys_of(&tab, id), own);
    }
}

#[test]
fn an_undone_document_leaves_no_key() {
    let mut tab = Tab::first();
    let undone = annotate(tab.command(PUT));
    assert_eq!(keys_of(tab.act(Action::Undo), &undone), BTreeMap::new());
}

/// A lesson and thirty untitled runs, the last of which is open.
fn with_many_runs() -> Tab {
    let mut tab = Tab::first();
    tab.command("crash n1").title("Week 7");
    for number in 0..30 {
        tab.act(Navigate::Reset).command(&format!("c1 put basket v{number}"));
    }
    tab
}

#[test]
fn all_untitled_runs_are_deleted_at_once_and_one_undo_restores_them() {
    let mut tab = with_many_runs();
    let id = annotate(&tab);
    let (list, keys) = (tab.list(), keys_of(&tab, &id));
    assert_eq!(list.len(), 31);
    tab.act(Select::Tool(Some(Tool::Work))).delete(&list[5].id).clear_untitled();
    assert_eq!(super::titles(&tab.another()), ["Week 7"]);
    assert_eq!(keys_of(&tab, &id), BTreeMap::new());
    assert!(tab.session.document.tree.trunk().lines.is_empty());

    assert_eq!(tab.act(Action::Undo).another().list().len(), 30);
    assert_eq!(tab.act(Action::Undo).list(), list);
    assert_eq!(keys_of(&tab, &id), keys);
}

#[test]
fn deleting_all_untitled_runs_makes_room_for_the_one_that_did_not_fit() {
    let mut tab = with_many_runs();
    tab.storage.leave_room(0);
    assert_eq!(tab.command("crash n1").notice(), Unstored::Run.warning());

    tab.act(Select::Tool(Some(Tool::Work))).clear_untitled();

    assert_eq!(tab.notice(), "");
    assert_eq!(super::titles(&tab.another()), ["put basket “v29”, crash n1", "Week 7"]);
    // What no longer fits after Undo is still in the tab.
    let restored = tab.act(Action::Undo).list();
    assert_eq!(restored.iter().filter(|it| !it.status.is_deleted()).count(), 31);
    assert!(restored.iter().any(|it| it.status == DocumentStatus::Unstored));
}
