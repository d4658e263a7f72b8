//! What is stored about a document goes and returns with it.

use std::collections::BTreeMap;

use dynamo_session::selection::tool::Tool;
use dynamo_session::session::{Action, Navigate, Select};
use dynamo_session::storage::library::{RECENT, Scope, Storage};

use super::browser::Tab;
use super::lecture::week;

const PUT: &str = "c1 put basket milk";

fn keys_of(tab: &Tab, id: &str) -> BTreeMap<String, String> {
    let mut all = tab.storage.shared();
    all.retain(|key, text| {
        key.ends_with(&format!(".{id}")) || key.starts_with("name.") && text == id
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
    tab.change(|session| session.adding_steps(Some(1))).command("crash n2");
    let id = annotate(&tab);
    let copy = annotate(tab.another().follow("#open=the-write-that-survives").command(PUT));
    for (id, other, kinds) in
        [(&id, &copy, &["links.", "predicted."][..]), (&copy, &id, &["name."])]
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
fn an_undone_or_evicted_document_leaves_no_key() {
    let mut tab = Tab::first();
    let undone = annotate(tab.command(PUT));
    assert_eq!(keys_of(tab.act(Action::Undo), &undone), BTreeMap::new());
    let evicted = annotate(tab.command(PUT));
    for _ in 0..=RECENT {
        tab.act(Navigate::Reset).command(PUT);
    }
    assert_eq!(keys_of(&tab, &evicted), BTreeMap::new());
}
