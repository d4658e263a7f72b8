//! A lesson changes only after it was opened for editing, and one file holds all of it.

use dynamo_core::Versioning;
use dynamo_lab::risks::Risk;
use dynamo_session::course::outline::{Choice, StepRole};
use dynamo_session::files::{opened, opening};
use dynamo_session::session::{Action, Navigate, Session};
use dynamo_session::storage::workspace::{Arrival, file};
use dynamo_session::tool::Tool;
use dynamo_sim::history::Saved;
use dynamo_testkit::released::{sample, samples};

use super::browser::{Tab, show_me};
use super::{EXAMPLE, PUT, branched};

/// A lesson with a branch and a prediction.
fn lesson() -> Tab {
    let mut tab = branched();
    tab.title("Week 1").change(|it| {
        it.with_outline(
            &|it| {
                let question = &mut it.items[0].question;
                (question.role, question.prompt) = (StepRole::Predict, "Does it succeed?".into());
                question.options = vec![Choice::new(true, "Yes"), Choice::new(false, "No")];
            },
            false,
        )
    });
    tab
}

fn demonstrate(tab: &mut Tab) -> &mut Tab {
    tab.act(show_me(&tab.session, Risk::Conflict).expect("a demonstration"))
}

#[test]
fn a_later_visit_leaves_a_lesson_alone_and_a_reload_continues_it() {
    let mut tab = lesson();
    let stored = tab.list().remove(0);
    for arrival in [Arrival::Reload, Arrival::Panic] {
        assert_eq!(tab.reload(arrival).editing(), Some("Week 1"));
        tab.follow(EXAMPLE).reload(arrival).act(Navigate::FreePlay);
        assert_eq!(tab.editing(), Some("Week 1"));
    }
    let other = tab.another();
    tab.reload(Arrival::Visit);
    for mut later in [other, tab] {
        assert_eq!(later.notice(), "This is a new cluster. “Week 1” is under Tools, Your work.");
        let mut script = later.reload(Arrival::Reload).session.document.tree.trunk().clone();
        assert_eq!((&script, later.editing()), (&Session::blank(), None));
        script.setup.config.versions = Versioning::Newest;
        demonstrate(later.act(Navigate::Edit(Box::new(script.into()))));
        assert!(later.list().contains(&stored));
        assert_eq!(later.open(&stored.id).editing(), Some("Week 1"));
    }
}

#[test]
fn a_run_that_another_tab_has_titled_is_not_open_for_editing() {
    let returns: [fn(&mut Tab) -> &mut Tab; 3] = [
        |it| it.follow(EXAMPLE).act(Navigate::FreePlay),
        |it| it.reload(Arrival::Reload),
        |it| it.reload(Arrival::Panic),
    ];
    for back in returns {
        let mut one = branched();
        let mut two = one.another();
        let stored = one.title("Week 1").list().remove(0);
        assert!(back(&mut two).command(PUT).list().contains(&stored));
    }
}

#[test]
fn a_demonstration_runs_on_a_copy_that_only_an_edit_stores() {
    let mut tab = lesson();
    let (list, tree) = (tab.list(), tab.session.document.tree.clone());
    assert!(demonstrate(&mut tab).notice().contains("on a copy"));
    assert_ne!(tab.session.document.tree, tree);
    assert_eq!((tab.editing(), &tab.list()), (None, &list));
    assert_eq!(tab.act(Action::Undo).editing(), Some("Week 1"));
    assert_eq!(tab.session.document.tree, tree);
    assert_eq!(demonstrate(demonstrate(&mut tab).reload(Arrival::Reload)).list(), list);
    assert_eq!(tab.command(PUT).editing(), Some("Week 1 (your copy)"));
    assert_eq!(tab.list()[1..], list);
}

#[test]
fn a_file_opens_whole_and_for_editing_wherever_it_was_saved() {
    let mut tab = lesson();
    let (list, tree) = (tab.list(), tab.session.document.tree.clone());
    let [of_page, of_list] = [tab.save(), file::of_entry(&list[0].entry)];
    let of_trial = tab.change(|it| it.trial().unwrap()).save();
    for text in [&of_page, &of_list, &of_trial, &of_page.replace('\n', "\r\n")] {
        let mut elsewhere = Tab::first();
        assert_eq!(elsewhere.open_file(text).editing(), Some("Week 1"));
        assert_eq!(elsewhere.session.document.tree, tree);
        assert_eq!(elsewhere.session.overlays.tool(), Some(Tool::Steps));
        assert_eq!(elsewhere.command(PUT).list().len(), 1);
        assert_eq!(tab.open_file(text).list(), list);
    }
    assert!(of_page.parse::<Saved>().unwrap().recorded.is_some());
    let newer = tab.command(PUT).list();
    assert_eq!(tab.open_file(&of_page).editing(), Some("Week 1 (from a file)"));
    assert_eq!(tab.list()[1..], newer);
}

#[test]
fn a_lesson_in_markdown_returns_from_its_file_letter_for_letter() {
    let text = dynamo_lessons::source("gossip").unwrap().replacen("# Gossip", "# Rumours", 1);
    let mut tab = Tab::first();
    let saved = tab.open_file(&text).save();
    assert_eq!((tab.editing(), tab.list()), (None, vec![]), "an export is for students");
    assert_eq!(tab.open_file(&saved).editing(), Some("Rumours"));
    let list = tab.list();
    assert_eq!((&list[0].entry.text, file::of_entry(&list[0].entry)), (&text, saved));
    for name in ["Rumours (your copy)", "Rumours (your copy 2)"] {
        let Ok(Action::Navigate(Navigate::Study(edited, _))) =
            opening(&format!("{text}\n{name}\n"))
        else {
            panic!()
        };
        assert_eq!(
            tab.open_file(&text).change(|it| it.with_markdown(*edited)).editing(),
            Some(name)
        );
    }
}

#[test]
fn files_of_earlier_releases_open_as_before() {
    for sample in samples("saved/*.txt").chain([sample("2c5835c/lessons/stale-read.md")]) {
        // With its mark, a file would open for editing.
        let text = file::unmarked(&sample.text).unwrap_or(&sample.text);
        let mut tab = Tab::first();
        let before = tab.session.reduce(opening(text).unwrap()).document.clone();
        let now = tab.open_file(text).session.document.clone();
        assert_eq!(
            (&now.tree, &now.activity, tab.list()),
            (&before.tree, &before.activity, vec![])
        );
    }
}

/// The results are stored under the ID of the lesson.
#[test]
fn a_lesson_that_is_saved_and_shared_again_keeps_its_results() {
    let id = |it: &Session| it.document.study().unwrap().id.clone();
    for name in ["every-request", "every-fault", "every-message", "every-change"] {
        let text = sample(&format!("d9ca3ba/lessons/{name}.md")).text.clone();
        let (mut student, mut author) = (Tab::first(), Tab::first());
        author.open_file(&student.open_file(&text).save()).reload(Arrival::Reload);
        assert!(author.editing().is_some() && !author.session.document.is_lesson(), "{name}");
        let shared = author.session.document.markdown();
        assert_eq!(id(&Tab::first().open_file(&shared).session), id(&student.session), "{name}");
    }
}

#[test]
fn an_export_for_students_says_what_it_is() {
    let Tab { mut workspace, session, .. } = Tab::first();
    for (head, kind) in [
        ("<!doctype html><html><meta name=\"lesson\" content=\"", "web page"),
        ("PK\u{3}\u{4}\0\u{fffd}imsmanifest.xml", "SCORM package"),
        ("<!doctype html><html>", "3000000 bytes"),
    ] {
        let why = opened(&mut workspace, &session, head, 3_000_000).unwrap_err();
        assert!(why.contains(kind), "{why}");
    }
}
