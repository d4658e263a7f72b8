//! Whatever someone has written stays, unless they delete it or are told that it is not stored.
#![cfg(not(target_arch = "wasm32"))]

mod adding;
mod attempts;
mod authored;
mod belongings;
pub mod browser;
mod copies;
mod drafts;
mod edits;
mod embedded;
mod embedded_run;
mod exit;
mod free_play;
mod hand_in;
mod lecture;
mod misread;
mod old_library;
mod random;
mod released;
mod reloads;
mod removal;
mod room;
mod screen;
mod students;
mod unapplied;
mod withholding;

use browser::{Fake, Tab};
use dynamo_session::course::loose_notes::LooseNote;
use dynamo_session::course::outline::StepRole;
use dynamo_session::course::study::Reader;
use dynamo_session::document::activity::Activity;
use dynamo_session::notices::Unstored;
use dynamo_session::session::{
    Action, Author, Branching, Navigate, Select, Session, Touring, Transport,
};
use dynamo_session::storage::library::{DocumentStatus, Scope, Storage};
use dynamo_session::storage::workspace::Arrival;
use dynamo_session::tool::Tool;
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::examples::SLOPPY_AGAINST_STRICT;
use dynamo_session::trace::order::Way;
use dynamo_sim::Setup;
use dynamo_sim::history::{Place, Saved};
use dynamo_sim::randomness::Seed;

const PUT: &str = "c1 put basket milk";
const EXAMPLE: &str = "#open=the-write-that-survives";

fn titles(tab: &Tab) -> Vec<String> {
    let stored = tab.list().into_iter().filter(|it| it.status == DocumentStatus::Stored);
    stored.map(|it| format!("{} {}", it.entry.title, it.entry.remark).trim().into()).collect()
}

fn branched() -> Tab {
    let mut tab = Tab::first();
    tab.command(PUT).command("c1 put basket tea").command("c1 get basket");
    tab.act(Transport::GoTo(0)).command("crash n5");
    tab
}

#[test]
fn only_an_edit_makes_a_document() {
    let mut tab = Tab::first();
    tab.act(Touring::Return)
        .act(Touring::Next)
        .command(PUT)
        .reload(Arrival::Reload)
        .act(Touring::Next);
    tab.follow("#lesson=the-hint-that-comes-home&step=5").command("crash n3");
    tab.act(Action::Read(Reader::GivesUp)).act(Action::Read(Reader::PlaysFreely(true)));
    tab.act(Navigate::Reset).follow(EXAMPLE).act(Transport::GoTo(1)).reload(Arrival::Reload);
    assert_eq!(tab.list(), []);
    assert_eq!(titles(tab.command(PUT).command(PUT)), ["The write that survives your copy"]);
    assert_eq!(tab.act(Action::Undo).act(Action::Undo).list(), []);
}

#[test]
fn a_stored_run_keeps_its_seed_and_an_untouched_cluster_of_either_seed_is_blank() {
    for (seed, line, resumed) in [(1, "", 2424), (2424, "", 2424), (1, "at 1s crash n1\n", 1)] {
        let text = Session::blank().to_string().replace("seed=2424", &format!("seed={seed}"));
        let storage = Fake::default();
        storage.write(Scope::Browser, "own-run", &text.replace("until", &format!("{line}until")));
        let tab = Tab::load(storage, "#free", Arrival::Visit);
        assert_eq!(tab.list().is_empty(), line.is_empty());
        assert_eq!(tab.session.document.tree.trunk().setup.seed.0, resumed);
    }
}

#[test]
fn all_runs_stay_and_so_does_free_play() {
    let mut tab = Tab::first();
    tab.command(PUT).title("Week 7").act(Navigate::Reset).command("crash n1");
    for number in 0..12 {
        let mut link = Session::default().link();
        link.script.setup.seed = Seed(number);
        tab.act(Navigate::OpenLink(Box::new(link))).command(&format!("c1 put basket v{number}"));
    }
    assert_eq!(titles(&tab)[12..], ["crash n1", "Week 7"]);
    assert!(tab.list()[11].entry.text.contains("\"v0\""));
    let mut later = tab.another();
    assert_eq!(titles(later.command("crash n2"))[0], "crash n1, crash n2");
    assert_eq!(later.session.document.tree.branches(), []);
}

#[test]
fn an_untouched_cluster_is_not_listed_but_one_with_settings_is() {
    let mut tab = Tab::first();
    tab.command(PUT).act(Navigate::NewCluster(7));
    let setup = tab.session.document.tree.trunk().setup.clone();
    tab.act(Navigate::NewRun(Box::new(setup.clone())));
    tab.act(Navigate::Edit(Box::new(Session::blank().into())));
    assert_eq!(titles(&tab), ["put basket “milk”"]);

    tab.act(Navigate::NewRun(Box::new(Setup { seed: Seed(7), ..setup })));
    assert_eq!(titles(&tab), ["Empty cluster with nodes=7 seed=7", "put basket “milk”"]);
}

#[test]
fn two_tabs_keep_both_versions_and_say_so() {
    let mut one = branched();
    let (mut two, mut reader) = (one.title("Week").another(), one.another());
    let id = &one.list()[0].id;
    _ = (two.open(id), reader.open(id));
    one.command("crash n1");
    assert_eq!(titles(two.act(Branching::Switch(Place::Trunk))), ["Week"]);
    assert!(two.command("crash n2").notice().contains("Both versions"));
    assert_eq!(titles(two.command(PUT)), ["Week second version", "Week"]);
    reader.follow(EXAMPLE).act(Navigate::FreePlay);
    assert_eq!(reader.session.document.tree, one.session.document.tree);
}

#[test]
fn a_full_storage_is_reported_and_catches_up_when_there_is_room() {
    let mut tab = Tab::first();
    tab.command(PUT).title("Old").act(Navigate::Reset).title("New").storage.is_full.set(true);
    assert_eq!(tab.command(PUT).command("crash n1").notice(), Unstored::Run.warning());
    assert_eq!(tab.reload(Arrival::Reload).notice(), Unstored::Run.warning());
    assert_eq!(titles(&tab.another()), ["New", "Old"]);
    let dismiss = Action::DismissNotice(tab.session.notice().unwrap().number);
    assert_eq!(tab.act(dismiss).command("crash n2").notice(), "");
    let list = tab.list();
    assert_eq!(list[0].status, DocumentStatus::Unstored);
    tab.storage.is_full.set(false);
    let mut later = tab.delete(&list[1].id).another();
    assert_eq!(later.open(&list[0].id).session.document.tree.trunk().lines.len(), 3);
}

#[test]
fn a_deleted_document_leaves_free_play_and_undo_restores_it() {
    let mut tab = branched();
    let list = tab.act(Select::Tool(Some(Tool::Work))).list();
    assert_eq!(*tab.delete(&list[0].id).session.document.tree.trunk(), Session::blank());
    assert_eq!(tab.another().list(), []);
    assert_eq!(tab.act(Action::Undo).list(), list);
}

#[test]
fn a_panic_reopens_the_whole_document_once_and_never_erases_it() {
    let mut tab = branched();
    let (tree, list) = (tab.session.document.tree.clone(), tab.list());
    assert_eq!(tab.reload(Arrival::Panic).session.document.tree, tree);
    assert!(tab.reload(Arrival::SecondPanic).notice().contains("not reopened"));
    for it in [tab.another(), tab] {
        assert_eq!((it.session.document.tree.trunk(), &it.list()), (&Session::blank(), &list));
    }
}

#[test]
fn an_unreadable_document_is_not_overwritten() {
    for (old, new) in [("setup", "stup"), ("\t", " ")] {
        let mut tab = Tab::first();
        let storage = tab.command(PUT).storage.areas[0].clone();
        storage.borrow_mut().values_mut().for_each(|it| *it = it.replace(old, new));
        let mut tab = tab.another();
        assert!(tab.notice().contains("cannot be read: line"), "{}", tab.notice());
        (0..12).for_each(|_| _ = tab.command("crash n1").act(Navigate::Reset));
        assert!(tab.list()[12].entry.text.contains("milk"));
    }
}

#[test]
fn the_start_and_an_edit_read_no_other_document() {
    let reads = |documents| {
        let mut tab = Tab::first();
        (0..documents).for_each(|_| _ = tab.act(Navigate::Reset).title("Week"));
        tab.storage.reads.set(0);
        tab.another().command(PUT).storage.reads.get()
    };
    assert_eq!(reads(20), reads(1));
}

#[test]
fn a_trial_returns_to_the_latest_list() {
    let mut tab = Tab::first();
    let lesson = tab.follow("#lesson=n-r-and-w").session.handle();
    let trial =
        tab.act(Navigate::FreePlay).command(PUT).change(|it| it.trial().unwrap()).session.handle();
    let tree = tab.act(Navigate::FreePlay).command(PUT).session.document.tree.clone();
    assert!(!tab.act(Navigate::Revisit(lesson)).session.document.is_trial());
    assert_eq!(
        tab.act(Navigate::Revisit(trial)).act(Navigate::EndTrial).session.document.tree,
        tree
    );
}

#[test]
fn an_exercise_outlasts_its_step() {
    let mut tab = Tab::first();
    let run = &tab.command("crash n3").command(PUT).command("restart n3").session;
    let list = run.with_outline(
        &|it| {
            it.assign(4, StepRole::Exercise, &run.document.run);
            it.items[4].question.prompt = "Deliver it.".into();
        },
        false,
    );
    let moved = list.with_move(1, Way::Back).unwrap();
    let loose = LooseNote::all(&moved.document.run);
    assert_eq!(loose.iter().map(LooseNote::text).collect::<Vec<_>>(), ["Deliver it."]);
    assert!(
        !moved.reduce(Author::DeleteNote(Box::new(loose[0].clone()))).text().contains("Deliver")
    );
    let back = moved.with_move(0, Way::Forward).unwrap();
    assert_eq!(
        back.document.outline().items[4].question,
        list.document.outline().items[4].question
    );
    assert_eq!(LooseNote::all(&back.document.run), []);
}

#[test]
fn a_script_that_cannot_be_a_revision_starts_a_new_document() {
    for (old, new, count) in
        [("seed=1", "seed=2", 1), ("\nat ", "\nwhen hint-kept crash n1\nat ", 2)]
    {
        let mut tab = branched();
        let text = tab.session.document.run.get().script().to_string().replacen(old, new, 1);
        let list = tab.act(Navigate::Edit(Box::new(text.parse().unwrap()))).list();
        assert!(
            list.len() == count && list[count - 1].entry.text.contains("\nbranch "),
            "{list:?}"
        );
    }
    let pasted =
        Box::new("dynamo 1\n# Other\nsetup nodes=3\nat 1s c1 put basket milk\n".parse().unwrap());
    let mut tab = branched();
    assert_eq!(
        titles(tab.act(Navigate::Edit(pasted))),
        ["Other", "put basket “milk”, crash n5, put “tea”, c1 get"]
    );
    assert!(tab.notice().contains("new document"));
}

#[test]
fn a_small_edit_revises_a_script_of_any_length() {
    let script = |lines: &str| {
        let text = format!("dynamo 1\nsetup nodes=5\n{lines}\n");
        Action::Navigate(Navigate::Edit(Box::new(text.parse().expect(lines))))
    };
    let long: Vec<_> = (1..=20).map(|it| format!("at {it}s c1 put cart v{it}")).collect();
    for short in [
        "at 1s c1 put cart w#",
        "at 1s c1 put cart w#\nat 2s c1 get cart",
        "at 1s c1 put k# milk\nat 2s c1 get k#",
        "at 1s crash n#",
    ] {
        let mut tab = Tab::first();
        tab.act(script(&long.join("\n")));
        (0..12).for_each(|it| _ = tab.act(script(&short.replace('#', &(it % 5 + 1).to_string()))));
        assert_eq!(tab.list().len(), 2, "{short}");
        assert_eq!(tab.act(script("at 1s c2 put shelf jam")).list().len(), 3, "{short}");
    }
    let mut tab = Tab::first();
    assert_eq!(tab.title("Week 1").act(script("at 1s crash n1")).list().len(), 2);
}

#[test]
fn runs_are_named_after_their_keys_and_values_and_copies_are_numbered() {
    let mut tab = Tab::first();
    tab.command(PUT).command("c1 get basket").command("c1 get cart").act(Navigate::Reset);
    tab.command(&format!("c1 put cart {}", "x".repeat(500)));
    let names = titles(&tab);
    assert!(names[0].ends_with("xx…”") && names[0].len() < 60, "{}", names[0]);
    assert_eq!(names[1], "put basket “milk”, c1 get, c1 get cart");
    let link = tab.title("Week 1").session.link();
    let mut later = link.clone();
    later.script.setup.seed = Seed(7);
    for (link, name) in [(link, "Week 1 (your copy)"), (later, "Week 1 (your copy 2)")] {
        tab.act(Navigate::OpenLink(Box::new(link))).command(PUT).act(Action::Undo);
        assert_eq!(tab.command(PUT).editing(), Some(name));
        assert_eq!(tab.list()[0].entry.name(), name);
    }
}

#[test]
fn a_title_does_not_make_a_run_an_example_or_a_chapter() {
    for title in [SLOPPY_AGAINST_STRICT.title(), Chapter::Handoff.title()] {
        let mut tab = Tab::first();
        let link = tab.command(PUT).title(title).session.link().fragment().unwrap();
        let document = &tab.follow(&format!("#{link}")).session.document;
        assert_eq!((&document.activity, document.title()), (&Activity::Opened, Some(title.into())));
    }
}

#[test]
fn the_runs_of_every_release_are_listed_once_and_their_keys_stay() {
    for (path, count) in [
        ("0.2.0/browser/local-storage", 1),
        ("0.2.0/browser/session-storage", 1),
        ("43bc9ec/browser/local-storage", 1),
        ("43bc9ec/browser/session-storage", 2),
        ("045fec5/browser/own-run", 1),
        ("045fec5/browser/changed-example", 2),
        ("045fec5/browser/chapter", 1),
        ("fc42db3/browser/chapter", 0),
        ("fc42db3/browser/comparison", 1),
        ("fc42db3/browser/merge", 1),
        ("2c5835c/browser/lesson", 2),
        ("2c5835c/browser/changed-example", 2),
    ] {
        let file = format!("{}/../../tests/released/{path}.json", env!("CARGO_MANIFEST_DIR"));
        let json: serde_json::Value =
            serde_json::from_str(&std::fs::read_to_string(file).unwrap()).unwrap();
        let (storage, mut keys) = (Fake::default(), Vec::new());
        for (scope, area) in [(Scope::Browser, "local"), (Scope::Tab, "session")] {
            let all = if path.contains(area) { &json } else { &json[area] };
            for (name, text) in all.as_object().into_iter().flatten() {
                let (name, text) = (name.strip_prefix("dynamo.").unwrap(), text.as_str().unwrap());
                storage.write(scope, name, text);
                keys.push((scope, name, text));
            }
        }
        let mut tab = Tab::load(storage.clone(), "#free", Arrival::Visit);
        let list = tab.reload(Arrival::Reload).another().list();
        assert_eq!(list.len(), count, "{path}: {list:#?}");
        let tree = |text: &str| text.parse::<Saved>().ok().map(|it| it.tree);
        for run in keys.iter().filter(|it| it.1.ends_with("-run")).filter_map(|it| tree(it.2)) {
            assert!(list.iter().any(|it| tree(&it.entry.text).as_ref() == Some(&run)), "{path}");
        }
        list.iter().for_each(|it| _ = tab.delete(&it.id));
        assert_eq!(tab.reload(Arrival::Reload).list(), [], "{path}");
        assert!(keys.iter().all(|it| storage.read(it.0, it.1).as_deref() == Some(it.2)), "{path}");
    }
}

#[test]
fn a_reload_during_the_opening_plays_it_again() {
    let mut tab = Tab::load(Fake::default(), "#chapter=handoff", Arrival::Visit);
    tab.change(|session| crate::integration::driver::waited(session, 500));
    assert!(tab.session.player.is_playing());

    tab.reload(Arrival::Reload);

    assert!(tab.session.is_first_screen() && tab.session.player.is_playing());
}
