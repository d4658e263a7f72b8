//! Version 0.2.6 shares the browser's storage from its own directory. Its documents arrive here, and
//! nothing that it does removes one of ours.

use std::collections::BTreeMap;

use dynamo_session::notices::Unstored;
use dynamo_session::session::{Action, Navigate, Select};
use dynamo_session::storage::library::{DocumentStatus, Scope, Storage, old_id};
use dynamo_session::storage::workspace::Arrival;
use dynamo_session::tool::Tool;

use super::browser::{Fake, Tab};
use super::{EXAMPLE, PUT, titles};

/// The entry of a run, which has the same format in both releases.
pub fn entry(title: &str, commands: &[&str]) -> String {
    let mut tab = Tab::first();
    for command in commands {
        tab.command(command);
    }
    if !title.is_empty() {
        tab.title(title);
    }
    tab.storage.shared().into_iter().find(|it| it.0.starts_with("work.")).unwrap().1
}

/// Stores a document as 0.2.6 does, with Share's choices, and makes it that of free play.
pub fn store_old(storage: &Fake, id: &str, entry: &str) {
    storage.write(Scope::Browser, &format!("document.{id}"), entry);
    storage.write(Scope::Browser, &format!("embed.{id}"), "choices");
    storage.write(Scope::Browser, "free-play", id);
}

/// The worst that 0.2.6 can do: it evicts or deletes each of its entries with all keys that end in
/// its ID, and overwrites its other keys.
fn use_old_release(storage: &Fake) {
    let names = storage.names(Scope::Browser);
    for id in names.iter().filter_map(|name| name.strip_prefix("document.")) {
        for name in &names {
            if name.ends_with(&format!(".{id}")) && !name.starts_with("imported.") {
                storage.remove(Scope::Browser, name);
            }
        }
    }
    for name in names.iter().filter(|name| name.starts_with("name.")) {
        storage.remove(Scope::Browser, name);
    }
    storage.write(Scope::Browser, "free-play", "");
    for name in ["open", "editing", "free-play", "shown", "labels", "open-draft"] {
        storage.write(Scope::Tab, name, "");
    }
}

fn visit(storage: &Fake) -> Tab {
    let areas = [storage.areas[0].clone(), Default::default()];
    let mut storage = storage.clone();
    storage.areas = areas;
    Tab::load(storage, "#free", Arrival::Visit)
}

fn choices(tab: &mut Tab, id: &str) -> Option<String> {
    tab.open(id);
    tab.workspace.embed_choices(&tab.session)
}

#[test]
fn the_old_release_removes_nothing_of_this_one() {
    let storage = Fake::default();
    store_old(&storage, "1-1", &entry("Week 7", &[PUT]));
    store_old(&storage, "2-1", &entry("", &["crash n1"]));
    let old_keys = storage.shared();
    let mut tab = visit(&storage);
    assert_eq!(tab.session.document.tree.trunk().lines.len(), 1, "free play resumes");
    tab.follow(EXAMPLE).command(PUT).act(Navigate::Reset).command("crash n2");
    tab.workspace.close(&tab.session, "#free");
    let mut ours: BTreeMap<_, _> = storage.shared();
    assert!(old_keys.iter().all(|(name, text)| ours.remove(name).as_ref() == Some(text)));
    let list = tab.list();

    use_old_release(&tab.storage);

    let left = storage.shared();
    assert!(ours.iter().all(|(name, text)| left.get(name) == Some(text)));
    let mut back = Tab::load(tab.storage.clone(), "#free", Arrival::Reload);
    assert_eq!(back.session.document.tree, tab.session.document.tree);
    assert_eq!((back.list().len(), back.list()), (4, list.clone()));
    let week = list.iter().find(|it| old_id(&it.id) == Some("1-1")).unwrap();
    assert_eq!(choices(&mut back, &week.id).as_deref(), Some("choices"));
}

#[test]
fn a_later_edit_there_arrives_beside_ours_and_a_deleted_document_does_not_return() {
    let storage = Fake::default();
    store_old(&storage, "1-1", &entry("Week 7", &[PUT]));
    let mut tab = visit(&storage);
    let id = tab.workspace.library().id_from_old("1-1").unwrap();
    tab.open(&id).command("crash n1");
    assert_eq!(titles(&visit(&storage)), ["Week 7"]);

    store_old(&storage, "1-1", &entry("Week 7", &[PUT, "crash n2"]));

    let mut later = visit(&storage);
    let rows = later.list();
    let text = |name: &str| &rows.iter().find(|it| it.entry.name() == name).unwrap().entry.text;
    assert!(text("Week 7").contains("crash n1") && !text("Week 7").contains("crash n2"));
    assert!(text("Week 7 (second version)").contains("crash n2"));
    for row in &rows {
        later.delete(&row.id);
    }
    assert_eq!(visit(&storage).list(), []);
    assert!(storage.shared().contains_key("document.1-1"));
}

#[test]
fn a_tab_of_the_old_release_keeps_its_document_and_the_edit_that_did_not_fit() {
    let storage = Fake::default();
    store_old(&storage, "1-1", &entry("Week 7", &[PUT]));
    let edited = format!("0\n{}", entry("Week 7", &[PUT, "crash n2"]));
    let tab_keys = [
        ("document.1-1", &*edited),
        ("open", "true 1-1"),
        ("editing", "1-1 1-1"),
        ("free-play", "1-1"),
    ];
    for (name, text) in tab_keys {
        storage.write(Scope::Tab, name, text);
    }
    storage.leave_room(0);

    let mut tab = Tab::load(storage, "#free", Arrival::Reload);

    assert_eq!((tab.editing(), tab.notice()), (Some("Week 7"), Unstored::Run.warning()));
    assert!(tab.reload(Arrival::Reload).session.text().contains("crash n2"));
    assert_eq!(tab.list().len(), 2);
}

#[test]
fn without_room_for_copies_all_old_documents_open_and_deleting_one_makes_room() {
    let storage = Fake::default();
    for week in 1..=3 {
        store_old(&storage, &format!("{week}-1"), &entry(&format!("Week {week}"), &[PUT]));
    }
    let old_keys = storage.shared();
    storage.leave_room(10);
    let mut tab = visit(&storage);
    let list = tab.list();
    assert_eq!(list.iter().filter(|it| it.status == DocumentStatus::Stored).count(), 3);
    assert_eq!(choices(&mut tab, &list[0].id).as_deref(), Some("choices"));

    tab.act(Select::Tool(Some(Tool::Work))).delete(&list[1].id);
    assert_eq!(visit(&storage).list().len(), 2);
    assert_eq!(tab.act(Action::Undo).list(), list);
    assert!(old_keys.iter().all(|(name, text)| storage.shared().get(name) == Some(text)));

    assert_eq!(tab.command("crash n1").notice(), Unstored::Run.warning());
    assert_eq!(tab.delete(&list[1].id).delete(&list[2].id).notice(), "");
    storage.quota.set(None);
    drop(visit(&storage));
    use_old_release(&storage);
    let mut later = visit(&storage);
    assert_eq!(choices(&mut later, &list[0].id).as_deref(), Some("choices"));
    assert!(later.session.text().contains("crash n1"));
}

#[test]
fn the_start_reads_no_old_document_but_that_of_free_play() {
    let text = entry("", &[PUT]);
    let reads = |documents| {
        let storage = Fake::default();
        (0..documents).for_each(|number| store_old(&storage, &format!("{number}-1"), &text));
        Tab::start(storage, "#free", Arrival::Visit).command(PUT).storage.reads.get()
    };
    assert_eq!(reads(200), reads(1));
}

#[test]
fn an_untouched_cluster_of_the_old_release_is_not_listed() {
    let storage = Fake::default();
    let blank = dynamo_session::session::Session::blank();
    store_old(&storage, "1-1", &format!("1\t1\town\tfalse\ttrue\tEmpty cluster\t\tRun\n{blank}"));
    assert_eq!(visit(&storage).list(), []);
}
