//! Whatever a full storage has refused is stored once there is room.

use dynamo_session::storage::library::{DocumentStatus, Scope, Storage, unsaved};
use dynamo_session::storage::workspace::Arrival;

use super::PUT;
use super::browser::Tab;
use super::embedded::{answer, results, turn};

const LESSON: &str = "#lesson=the-item-that-comes-back";
const QUESTION: usize = 101;

/// A tab with a large stored run, whose ID is returned. The browser has refused a second run, Share's
/// choices for it, a note of progress and an answer.
fn with_refused_work() -> (Tab, String) {
    let mut tab = Tab::first();
    for key in ["a", "b", "c"] {
        tab.command(&format!("c1 put {key} {}", "x".repeat(4_000)));
    }
    let large = tab.list()[0].id.clone();
    tab.storage.leave_room(0);
    tab.act(dynamo_session::session::Navigate::Reset).command(PUT);
    tab.workspace.keep_embed_choices(&tab.session, "controls=all".into());
    assert!(!unsaved::write(&tab.storage, "chapters", "open quorums\n"));
    tab.follow(LESSON).act(turn(99)).act(answer(QUESTION, "a"));
    assert!(tab.workspace.has_unsaved());
    (tab, large)
}

/// Checks what another tab finds once this one has closed.
fn assert_all_is_stored(tab: &Tab) {
    assert!(!tab.workspace.has_unsaved());
    let mut later = tab.another();
    let [run] = &later.list()[..] else { panic!("{:#?}", later.list()) };
    assert_eq!(run.status, DocumentStatus::Stored);
    later.open(&run.id.clone());
    assert_eq!(later.workspace.embed_choices(&later.session).as_deref(), Some("controls=all"));
    assert_eq!(later.storage.read(Scope::Browser, "chapters").as_deref(), Some("open quorums\n"));
    assert!(results(later.follow(LESSON)).is_graded(QUESTION));
}

#[test]
fn a_deletion_makes_room_for_all_of_it() {
    let (mut tab, large) = with_refused_work();
    assert_all_is_stored(tab.delete(&large));
}

#[test]
fn room_that_another_tab_has_made_is_used_at_once_on_closing_and_after_a_reload() {
    let ways: [fn(&mut Tab); 3] = [
        |tab| _ = tab.workspace.store_unsaved(&tab.session),
        |tab| tab.workspace.close(&tab.session, LESSON),
        |tab| _ = tab.reload(Arrival::Panic),
    ];
    for way in ways {
        let (mut tab, large) = with_refused_work();
        tab.another().delete(&large);
        way(&mut tab);
        assert_all_is_stored(&tab);
    }
}

#[test]
fn what_waits_for_room_is_deleted_with_its_document() {
    let (mut tab, large) = with_refused_work();
    let waiting = tab.list().into_iter().find(|row| row.id != large).expect("the second run");
    tab.delete(&waiting.id).delete(&large);
    assert!(tab.storage.shared().keys().all(|key| !key.ends_with(&waiting.id)));
}
