//! A reload shows what was open, also where the address alone does not say it.

use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Navigate};
use dynamo_session::storage::workspace::Arrival;
use dynamo_session::tool::Tool;

use super::browser::Tab;
use super::lecture::week;

/// The lesson of `week` as the user's own run, as their copy of a link, and as a link.
fn lists() -> [Tab; 3] {
    let linked = || {
        let mut tab = Tab::first();
        tab.command("crash n1").act(Navigate::OpenLink(Box::new(week().session.link())));
        tab
    };
    let mut copy = linked();
    copy.title("My copy");
    [week(), copy, linked()]
}

#[test]
fn a_trial_stays_a_trial_and_leads_back_to_its_steps() {
    for mut tab in lists() {
        let (script, list) = (tab.session.document.tree.trunk().clone(), tab.list());
        let name = tab.editing().map(String::from);
        tab.change(|session| session.trial().unwrap()).act(Action::Read(Reader::Turns(1)));

        tab.reload(Arrival::Reload).reload(Arrival::Reload);

        assert!(tab.session.document.is_trial());
        assert_eq!(tab.session.document.study().unwrap().step, 1);
        tab.act(Navigate::EndTrial);
        assert_eq!(tab.session.overlays.tool(), Some(Tool::Steps));
        assert_eq!(*tab.session.document.tree.trunk(), script);
        assert_eq!((tab.editing().map(String::from), tab.list()), (name, list));
        assert!(!tab.reload(Arrival::Reload).session.document.is_trial());
    }
}

#[test]
fn the_students_link_is_no_trial_in_the_authors_tab() {
    let mut tab = week();
    tab.change(|session| session.trial().unwrap());
    let hash = format!("#{}", dynamo_session::address::fragment(&tab.session).unwrap());
    tab.workspace.close(&tab.session, &hash);
    let visit = Tab::load(tab.storage, &hash, Arrival::Visit);
    assert!(visit.session.document.is_lesson() && !visit.session.document.is_trial());
}

#[test]
fn a_term_of_the_glossary_stays_open() {
    let mut tab = Tab::first();
    tab.follow("#term=anti-entropy").reload(Arrival::Reload);
    let term = tab.session.document.followed_lesson().expect("the term");
    assert_eq!(term.lesson.title.to_lowercase(), "anti-entropy");
    assert!(dynamo_session::address::fragment(&tab.session).unwrap().starts_with("run="));
}

#[test]
fn a_page_from_the_back_forward_cache_reloads_its_own_document() {
    let mut cached = week();
    let name = cached.editing().map(String::from);
    Tab::load(cached.storage.clone(), "#free", Arrival::Visit).command("crash n1");
    assert_eq!(cached.reload(Arrival::Reload).editing(), name.as_deref());
}
