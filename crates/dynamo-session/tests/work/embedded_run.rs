//! An embed keeps its reader's commands in the tab.

use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Navigate, Select, Session};
use dynamo_session::storage::embedded::EmbeddedRun;
use dynamo_session::storage::library::Library;
use dynamo_session::storage::workspace::Workspace;

use super::browser::{Fake, Tab};
use super::{EXAMPLE, PUT};
use crate::integration::driver::{asked, script};

fn embed(storage: &Fake, identity: &str, hash: &str) -> Tab {
    let given = asked(hash).into_iter().fold(Session::default(), |it, action| it.begun_by(action));
    let mut run = EmbeddedRun::new(Box::new(storage.clone()), identity, hash, &given);
    let session = run.resume(given);
    let mut workspace = Workspace::new(Library::new(Box::new(Fake::default()), 0));
    workspace.embedded = Some(run);
    let session = workspace.commit(session);
    Tab { storage: storage.clone(), workspace, session }
}

#[test]
fn commands_return_only_to_the_same_embed_in_the_same_tab() {
    for hash in ["#free", EXAMPLE] {
        let storage = Fake::default();
        let mut first = embed(&storage, "first", hash);
        let given = script(&first.session);
        first.command(PUT).command("crash n2").act(Select::Topic(Topic::Gossip));
        first.workspace.close(&first.session, hash);

        let mut again = embed(&storage, "first", hash);
        assert_eq!(script(&again.session), script(&first.session));
        assert_eq!(again.session.selection.topic(), Topic::Gossip);
        assert_eq!(
            again.command("crash n4").session.document.tree,
            first.command("crash n4").session.document.tree
        );
        assert_eq!(script(&embed(&storage, "second", hash).session), given);
        assert_eq!(script(&embed(&storage.new_tab(), "first", hash).session), given);
        assert!(storage.shared().is_empty());
    }
}

#[test]
fn reset_undo_and_another_address_start_afresh() {
    let ways: [fn(&mut Tab); 3] = [
        |tab| _ = tab.act(Navigate::Reset),
        |tab| _ = tab.act(Action::Undo),
        |tab| _ = embed(&tab.storage, "first", EXAMPLE),
    ];
    for way in ways {
        let storage = Fake::default();
        let mut tab = embed(&storage, "first", "#free");
        way(tab.command(PUT));
        assert!(embed(&storage, "first", "#free").session.document.tree.trunk().lines.is_empty());
    }
}

#[test]
fn a_look_at_an_example_or_a_lesson_keeps_the_commands() {
    for hash in [EXAMPLE, "#lesson=gossip"] {
        let storage = Fake::default();
        let mut tab = embed(&storage, "first", "#free");
        let own = script(&tab.command(PUT).session);
        tab.follow(hash);
        assert_eq!(script(&embed(&storage, "first", "#free").session), own);
    }
}
