//! The owners of the session's state work without a session, and what is open or typed is stored once.

use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::{ClientId, NodeId};
use dynamo_session::commands::forms::RequestOptions;
use dynamo_session::course::lecture::Presenter;
use dynamo_session::document::Document;
use dynamo_session::document::activity::Activity;
use dynamo_session::document::file::fresh;
use dynamo_session::navigation::Navigation;
use dynamo_session::overlays::{DialogChange, DialogKind, Layer, Overlays, Panel};
use dynamo_session::playback::Playback;
use dynamo_session::request_form::FormChange;
use dynamo_session::selection::Selection;
use dynamo_session::session::{Action, Navigate, Presenting, Select, Session, Stored, Transport};
use dynamo_session::teaching::Teaching;
use dynamo_session::tool::Tool;
use dynamo_session::tour::chapter::free_play;
use dynamo_session::tour::examples::RUNS;
use dynamo_session::trace::order::Way;
use dynamo_sim::trace::Condition;
use dynamo_sim::{Command, Time};

use crate::integration::driver::{asked, clicked, key};

fn empty_cluster() -> Playback {
    let saved = fresh(free_play());
    let document = Document::open(saved.tree, saved.shown, Time::ZERO, Activity::Own, 0);
    Playback::new(document, Selection::of(Mode::Key, Some(key())))
}

fn stage(line: &str) -> Vec<Command> {
    vec![line.parse().expect(line)]
}

fn commands(playback: &Playback) -> usize {
    playback.document.run.get().script().lines.len()
}

#[test]
fn closing_a_panel_uncovers_the_one_beneath_it() {
    let mut overlays = Overlays::default();
    let mut selection = Selection::default();
    overlays.open_tool(Tool::Faults);
    overlays.inspect(&mut selection, Some(Pick::Node(NodeId(2))));
    for expected in [Panel::Inspector, Panel::Tool(Tool::Faults), Panel::View] {
        assert_eq!(overlays.panel(&selection), expected);
        overlays.close_panel(&mut selection);
    }
}

#[test]
fn playback_gives_a_later_stage_once_the_earlier_one_has_played() {
    let mut playback = empty_cluster();
    playback
        .start_action(vec![stage("c1 put basket milk"), stage("c2 get basket")])
        .expect("valid");
    assert_eq!(commands(&playback), 1);
    playback.skip_to_result();
    assert_eq!(commands(&playback), 2);
}

#[test]
fn navigation_returns_to_a_change_and_to_a_document() {
    let mut playback = empty_cluster();
    let mut navigation = Navigation::default();
    navigation.checkpoint(&mut playback);
    playback.start_action(vec![stage("crash n1")]).expect("valid");
    navigation.play_example(&mut playback, RUNS[0]).expect("an example");
    navigation.return_to_own(&mut playback);
    assert_eq!(commands(&playback), 1);
    while navigation.can_undo_or_redo(&playback, Way::Back) {
        navigation.undo_or_redo(&mut playback, Way::Back);
    }
    assert!(playback.is_own() && commands(&playback) == 0);
}

#[test]
fn teaching_ends_a_lecture_in_the_document_that_it_began_in() {
    let mut playback = empty_cluster();
    let mut navigation = Navigation::default();
    let mut teaching = Teaching::default();
    teaching.present(&mut playback, &mut navigation, Presenting::Begin(Presenter::Teacher));
    playback.start_action(vec![stage("crash n1")]).expect("valid");
    assert!(teaching.is_lecture() && !playback.is_own());
    teaching.present(&mut playback, &mut navigation, Presenting::End);
    assert!(playback.is_own() && commands(&playback) == 0);
}

#[test]
fn an_edited_script_ends_the_lecture_and_replaces_the_presented_document() {
    let own = clicked(&["c1 put basket milk"]);
    let presenting = own.reduce(Presenting::Begin(Presenter::Teacher));
    let edited = presenting.reduce(Navigate::Edit(Box::new(own.saved())));
    assert!(!edited.is_lecture() && edited.handle() == own.handle());
}

#[test]
fn a_dialog_is_the_top_layer_and_belongs_to_no_document() {
    let help = clicked(&["c1 put basket milk"])
        .reduce(Select::Tool(Some(Tool::Faults)))
        .reduce(DialogChange::Open(DialogKind::Help));
    assert_eq!(help.layers(), [Layer::Tool, Layer::Dialog]);
    assert_eq!(help.reduce(Select::Tool(Some(Tool::Lessons))).layers(), [Layer::Dialog]);

    let example = help.reduce(Navigate::PlayExample(RUNS[0]));
    assert_eq!(example.overlays.dialog(), Some(&DialogKind::Help));
    let closed = example.reduce(DialogChange::Close);
    for back in [Action::Undo, Navigate::OwnRun.into()] {
        assert_eq!(example.reduce(back.clone()).overlays.dialog(), Some(&DialogKind::Help));
        assert_eq!(closed.reduce(back).overlays.dialog(), None);
    }
    assert_eq!(closed.reduce(DialogChange::Reopen).overlays.dialog(), Some(&DialogKind::Help));
}

fn with_draft(session: &Session) -> Session {
    let options = RequestOptions { w: "3".into(), ..RequestOptions::default() };
    session
        .reduce(FormChange::Key(Some("ca rt".into())))
        .reduce(FormChange::Options(options))
        .reduce(Select::Client(ClientId(2)))
}

fn has_draft(session: &Session) -> [bool; 3] {
    let form = session.form();
    [form.key() == Some("ca rt"), form.options().w == "3", session.selection.client.is_some()]
}

#[test]
fn the_draft_of_a_request_lasts_until_the_user_turns_to_another_document() {
    let typed = with_draft(&clicked(&["c1 put basket milk"]));
    for action in [Navigate::Reset.into(), Action::Undo, Select::Tool(Some(Tool::Log)).into()] {
        assert_eq!(has_draft(&typed.reduce(action)), [true; 3]);
    }
    let example = typed.reduce(Navigate::PlayExample(RUNS[0]));
    for fresh in [&example, &example.reduce(Navigate::OwnRun), &typed.reduce(FormChange::Clear)] {
        assert_eq!(has_draft(fresh), [false; 3]);
    }
    // A newer revision from another tab is opened in place of the document.
    assert_eq!(has_draft(&example.reduce(Stored::InPlaceOf(Box::new(typed)))), [true; 3]);
}

#[test]
fn a_merge_takes_the_options_of_the_form_only_where_there_is_one() {
    let own_w = |session: &Session| match with_draft(session).merge_put(ClientId(1), &key(), None) {
        Command::Operation(put) => put.needed,
        other => panic!("{other:?}"),
    };
    assert_eq!(own_w(&Session::default()), Some(3));
    assert_eq!(
        own_w(&Session::default().reduce(asked("#lesson=n-r-and-w").expect("a lesson"))),
        None
    );
}

#[test]
fn the_form_and_a_dialog_leave_a_search_running() {
    let condition = Condition { name: "hint-delivered", node: None };
    let searching = clicked(&["c1 put basket milk"]).reduce(Transport::RunUntil(condition));
    assert!(searching.player.search().is_some());
    assert!(with_draft(&searching).reduce(DialogChange::Close).player.search().is_some());
}
