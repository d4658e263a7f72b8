//! A document keeps what is its own: the names of its versions, Share's choices and the request form.

use dynamo_core::Key;
use dynamo_explain::phrases::Names;
use dynamo_session::course::lecture::Presenter;
use dynamo_session::session::{Action, Jump, Navigate, Presenting, Session, Transport};
use dynamo_session::storage::workspace::Arrival;

use super::browser::Tab;
use super::{EXAMPLE, PUT};

const FIGURE_3: &str = "#open=figure-3";

/// The names of the versions of `basket`.
fn names(session: &Session) -> String {
    let run = &session.document.run;
    let view = run.get().view_at(session.reduce(Jump::ToEnd).playhead());
    let puts = run.index().puts(Some(&Key::new("basket").unwrap())).iter().enumerate();
    puts.map(|(number, put)| Names::of(&view).version(*put, number)).collect::<Vec<_>>().join(" ")
}

fn only_id(tab: &Tab) -> String {
    let [listed] = &tab.list()[..] else { panic!("{:?}", tab.list()) };
    listed.id.clone()
}

#[test]
fn typed_values_that_look_like_labels_keep_their_letters() {
    let mut tab = Tab::first();
    tab.command("c1 put basket v1").command("c1 put basket v2");
    assert_eq!(names(&tab.session), "A B");
    assert_eq!(names(&tab.reload(Arrival::Reload).session), "A B");
    assert_eq!(names(&tab.another().session), "A B");

    // Free play waits behind another run.
    tab.follow(EXAMPLE).reload(Arrival::Reload).act(Navigate::FreePlay);
    assert_eq!(names(&tab.session), "A B");

    let edited = tab.session.text().replace("nodes=5", "nodes=6");
    assert_ne!(edited, tab.session.text());
    tab.act(Navigate::Edit(Box::new(edited.parse().unwrap())));
    assert_eq!(names(&tab.session), "A B");
}

#[test]
fn a_copy_of_figure_3_keeps_its_labels_after_another_value() {
    let mut tab = Tab::first();
    tab.follow(FIGURE_3).act(Jump::ToEnd).command(PUT).title("Week 5");
    let expected = "D1 D2 D3 D4 D5 D6";
    assert_eq!(names(&tab.session), expected);
    assert_eq!(names(&tab.reload(Arrival::Reload).session), expected);
    let id = only_id(&tab);
    assert_eq!(names(&tab.another().open(&id).session), expected);
    assert_eq!(names(&tab.another().present(&id).session), expected);
}

#[test]
fn the_copy_of_a_slide_has_the_names_of_the_slide() {
    let mut tab = Tab::first();
    tab.follow(FIGURE_3).title("Week 5").act(Presenting::Begin(Presenter::Teacher));
    tab.act(Transport::GoTo(0)).act(Presenting::LeaveSlide);
    assert!(tab.session.is_slide_copy());
    assert_eq!(names(&tab.session), "D1");
    assert_eq!(names(&tab.command("crash n2").reload(Arrival::Reload).session), "D1");
}

#[test]
fn shares_choices_stay_with_their_document() {
    let choices = |tab: &Tab| tab.workspace.embed_choices(&tab.session);
    let mut tab = Tab::first();
    tab.follow(EXAMPLE);
    tab.workspace.keep_embed_choices(&tab.session, "first".into());
    assert_eq!(choices(&tab).as_deref(), Some("first"));
    assert!(tab.list().is_empty());

    // The example becomes a document only now.
    let id = only_id(tab.title("Week 5"));
    let mut later = tab.another();
    assert_eq!(choices(&later), None);
    assert_eq!(choices(later.open(&id)).as_deref(), Some("first"));
    later.workspace.keep_embed_choices(&later.session, "second".into());
    assert_eq!(choices(&tab).as_deref(), Some("second"));

    later.delete(&id);
    assert!(later.storage.shared().keys().all(|key| !key.starts_with("embed.")));
}

#[test]
fn only_another_document_resets_the_request_form() {
    let mut tab = Tab::first();
    let id = only_id(tab.command(PUT));
    let first = tab.session.visit();
    tab.act(Navigate::NewCluster(7)).command(PUT).command("c1 get basket");
    tab.act(Transport::GoTo(0)).command("crash n5").act(Action::Undo);
    let script = tab.session.saved();
    tab.act(Navigate::Edit(Box::new(script)));
    assert_eq!(tab.session.visit(), first);

    let mut visits = vec![first];
    visits.push(tab.open(&id).session.visit());
    visits.push(tab.follow(EXAMPLE).session.visit());
    visits.push(tab.act(Navigate::FreePlay).session.visit());
    assert!(visits.windows(2).all(|pair| pair[0] != pair[1]), "{visits:?}");
}
