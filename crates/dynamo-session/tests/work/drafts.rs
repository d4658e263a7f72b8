//! A draft outlasts the browser, and still belongs to what it was typed for.

use dynamo_session::course::study::Study;
use dynamo_session::session::Session;
use dynamo_session::storage::library::DocumentKind;

use super::browser::Tab;
use super::lecture::week;
use super::{EXAMPLE, PUT, titles};

fn script(session: &Session) -> String {
    session.document.run.get().script().to_string()
}

fn type_into(tab: &mut Tab, source: &str, text: String) {
    tab.workspace.type_draft(&tab.session, source, text);
}

/// A later visit, in which the only draft is opened from Your work.
fn reopened(tab: &Tab) -> Tab {
    let mut later = tab.another();
    let draft = later.list().into_iter().find(|it| it.entry.kind == DocumentKind::Draft).unwrap();
    let next = later.workspace.open_draft(&later.session, &draft.id);
    later.change(|_| next);
    later
}

#[test]
fn a_draft_in_markdown_applies_to_its_lesson() {
    let mut tab = week();
    let title = tab.session.document.title().unwrap();
    let markdown = tab.session.document.markdown();
    let text = markdown.replacen(&title, "Renamed", 1);
    type_into(&mut tab, &markdown, text.clone());

    let mut later = reopened(&tab);

    assert!(later.workspace.is_draft_of_steps(&later.session));
    assert!(later.workspace.has_draft_for(&later.session));
    later.change(|session| session.with_markdown(Study::custom(&text, text.parse().unwrap())));
    later.workspace.discard_draft();
    assert!(!later.workspace.has_draft_for(&later.session));
    assert_eq!(titles(&later), ["Renamed"]);
    assert!(later.storage.shared().keys().all(|key| !key.starts_with("origin.")));
}

#[test]
fn a_draft_of_a_script_opens_its_run_even_if_that_is_not_stored() {
    let ways: [fn(&mut Tab) -> &mut Tab; 2] =
        [|tab| tab.title("Week 7").command(PUT), |tab| tab.follow(EXAMPLE)];
    for way in ways {
        let mut tab = Tab::first();
        let source = script(&way(&mut tab).session);
        type_into(&mut tab, &source, format!("{source}crsh n2\n"));
        let later = reopened(&tab);
        assert!(later.workspace.draft().unwrap().is_of(&script(&later.session)));
    }
}

#[test]
fn a_draft_of_a_built_in_lesson_opens_that_lesson() {
    let source = |tab: &Tab| tab.session.document.study().unwrap().source().unwrap().to_string();
    let mut tab = Tab::first();
    let text = source(tab.follow("#lesson=n-r-and-w"));
    type_into(&mut tab, &text, format!("{text}More."));
    let later = reopened(&tab);
    assert!(later.workspace.draft().unwrap().is_of(&source(&later)));
}

#[test]
fn a_draft_does_not_apply_to_a_lesson_that_has_changed() {
    let mut tab = week();
    let markdown = tab.session.document.markdown();
    type_into(&mut tab, &markdown, format!("{markdown}More."));
    let later = reopened(tab.title("Changed"));
    assert_eq!(later.editing(), Some("Changed"));
    assert!(!later.workspace.is_draft_of_steps(&later.session));
}
