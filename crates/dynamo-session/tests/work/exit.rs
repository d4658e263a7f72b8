//! The end of a presentation leads back to the whole document, from a slide and from its copy.

use dynamo_analysis::pick::Pick;
use dynamo_session::address;
use dynamo_session::overlays::Layer;
use dynamo_session::session::{Action, Merge, Navigate, Presenting, Select, Transport};
use dynamo_session::tool::Tool;
use dynamo_session::trace::asked::request_named;

use super::browser::Tab;
use super::lecture::{NEXT, PRESENT, week};
use super::{Arrival, PUT};
use crate::integration::driver::script;

/// A titled run without questions.
fn story() -> Tab {
    let mut tab = Tab::first();
    tab.command(PUT).command("crash n3").command("c1 get basket").title("Week");
    tab
}

fn open_copy(tab: &mut Tab) -> &mut Tab {
    tab.act(Transport::GoTo(0)).act(PRESENT).act(Presenting::LeaveSlide)
}

fn escape(tab: &mut Tab) -> &mut Tab {
    let action = tab.session.escape_on_copy();
    tab.act(action)
}

fn is_stored(tab: &Tab, command: &str) -> bool {
    tab.list().iter().any(|listed| listed.entry.text.contains(command))
}

#[test]
fn exit_returns_to_the_run_as_it_was() {
    for mut tab in [story(), week()] {
        let before = tab.act(Transport::GoTo(1)).session.clone();
        let stored = tab.list().len();
        let after = &tab.act(PRESENT).act(NEXT).act(NEXT).act(Presenting::End).session;
        assert_eq!(after.handle(), before.handle());
        assert_eq!(after.text(), before.text());
        assert_eq!(address::fragment(after), address::fragment(&before));
        assert_eq!(after.overlays.tool(), before.overlays.tool());
        assert!(after.presentation().interruption().is_none());
        assert_eq!(tab.list().len(), stored);
    }
}

#[test]
fn exit_returns_to_your_work() {
    let mut tab = week().another();
    let id = tab.list()[0].id.clone();
    tab.present(&id).act(NEXT).act(Presenting::End);
    assert_eq!(tab.session.overlays.tool(), Some(Tool::Work));
}

#[test]
fn escape_on_the_copy_closes_one_thing_at_a_time_and_then_exits() {
    let mut tab = story();
    let document = tab.session.handle();
    open_copy(&mut tab).command("c2 put basket tea").command("c3 get basket");
    tab.act(Action::Merge(Merge::Open(request_named("c3.1").expect("a request"))));
    tab.act(Select::Enlarge(true)).act(Select::Tool(Some(Tool::Log)));
    tab.act(Select::Pick(Some(Pick::Node(dynamo_core::NodeId(1)))));

    let mut open = vec![Layer::Merge, Layer::Enlarged, Layer::Tool, Layer::Inspector];
    while !open.is_empty() {
        assert_eq!(tab.session.layers(), open);
        assert!(escape(&mut tab).session.is_slide_copy());
        open.pop();
    }
    assert_eq!(escape(&mut tab).session.handle(), document);
    assert!(tab.session.presentation().interruption().is_none());
}

#[test]
fn a_changed_copy_stays_in_your_work_and_undo_goes_on_with_the_document() {
    let mut tab = story();
    let unchanged = open_copy(&mut tab).session.handle();
    assert!(!escape(&mut tab).session.has(unchanged));
    assert_eq!(tab.list().len(), 1);
    assert_eq!(tab.notice(), "");

    escape(open_copy(&mut tab).command("crash n2"));
    assert!(tab.notice().contains("Your work"));
    assert!(!script(&tab.session).contains("crash n2"));
    let document = tab.session.handle();
    tab.act(Action::Undo);
    assert_eq!(tab.session.handle(), document);
    assert_eq!(tab.session.document.title(), None);
    assert!(is_stored(&tab, "crash n2"));
}

#[test]
fn undo_after_a_presentation_keeps_what_was_done_in_free_play_meanwhile() {
    let mut tab = Tab::first();
    tab.command(PUT).follow("#lesson=two-writers-two-values");
    tab.act(PRESENT).act(Presenting::LeaveSlide).act(Navigate::FreePlay).command("crash n2");
    tab.act(Presenting::End).act(Action::Undo);
    assert!(is_stored(&tab, "crash n2"));
}

#[test]
fn a_reload_leaves_an_unchanged_copy_for_the_document_and_stays_on_a_changed_one() {
    let mut tab = story();
    let whole = script(&tab.session);
    open_copy(&mut tab).reload(Arrival::Reload);
    assert_eq!(script(&tab.session), whole);
    assert!(tab.editing().is_some());

    open_copy(&mut tab).command("crash n2").reload(Arrival::Reload);
    assert!(script(&tab.session).contains("crash n2"));
}

#[test]
fn the_copy_leads_to_the_whole_document_wherever_that_was_presented_from() {
    let mut editor = week();
    let lesson = editor.session.document.markdown();
    let mut list = editor.another();
    let id = list.list()[0].id.clone();
    list.present(&id);
    editor.act(PRESENT);
    for mut tab in [editor, list] {
        tab.act(Presenting::LeaveSlide).command("crash n2");
        let whole = tab.workspace.open_presented(&tab.session);
        tab.change(|_| whole);
        assert_eq!(tab.session.document.markdown(), lesson);
        assert!(tab.editing().is_some() && is_stored(&tab, "crash n2"));
    }
}
