//! A link or an example has one copy, however often it is opened and changed.

use dynamo_session::document::route::Route;
use dynamo_session::session::Action;
use dynamo_session::storage::workspace::Arrival;

use super::browser::Tab;
use super::{EXAMPLE, PUT};
use crate::integration::driver::script;

fn links() -> [String; 2] {
    let run = Tab::first().command(PUT).command("c1 get basket").session.link();
    let fragment = Route::Run(Box::new(run)).fragment().expect("a link");
    [format!("#{fragment}"), EXAMPLE.into()]
}

fn visit(tab: &Tab, link: &str) -> Tab {
    Tab::load(tab.storage.new_tab(), link, Arrival::Visit)
}

#[test]
fn each_visit_to_a_link_adds_a_branch_to_the_same_copy() {
    for link in links() {
        let mut first = visit(&Tab::first(), &link);
        let given = script(&first.session);
        first.command("c2 put basket rye");

        let mut second = visit(&first, &link);
        assert_eq!(script(&second.session), given, "the link shows its own run");
        second.command("c2 put basket figs");
        second.follow(&link).command("c2 put basket oats");

        let [copy] = &second.list()[..] else { panic!("{:#?}", second.list()) };
        for value in ["rye", "figs", "oats"] {
            assert!(copy.entry.text.contains(value), "{}", copy.entry.text);
        }
    }
}

#[test]
fn a_mere_visit_and_an_undone_command_leave_the_copy_as_it_was() {
    for link in links() {
        let mut first = visit(&Tab::first(), &link);
        let stored = first.command("c2 put basket rye").list()[0].entry.text.clone();
        let texts = |tab: &Tab| Vec::from_iter(tab.list().into_iter().map(|row| row.entry.text));

        let mut second = visit(&first, &link);
        assert_eq!(texts(&second), [stored.as_str()]);
        second.command("c2 put basket figs").act(Action::Undo);
        assert_eq!(texts(&second), [stored.as_str()]);
        assert_eq!(second.act(Action::Redo).list().len(), 1);
    }
}

#[test]
fn two_tabs_that_change_one_copy_lose_nothing_and_a_deleted_copy_leaves_no_key() {
    let mut first = visit(&Tab::first(), EXAMPLE);
    first.command("c2 put basket rye");
    let mut second = visit(&first, EXAMPLE);
    first.command("c2 put basket oats");
    second.command("c2 put basket figs");
    let all: String = second.list().into_iter().map(|row| row.entry.text).collect();
    assert!(all.contains("oats") && all.contains("figs"), "{all}");

    for row in second.list() {
        second.delete(&row.id);
    }
    assert!(second.storage.shared().keys().all(|key| !key.starts_with("copy-of")));
    assert!(visit(&second, EXAMPLE).session.document.tree.branches().is_empty());
}
