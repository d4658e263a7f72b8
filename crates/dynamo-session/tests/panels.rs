//! One panel is visible, and closing it returns to what it covered.

use dynamo_analysis::causality::Question;
use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::overlays::Panel;
use dynamo_session::session::{
    Action, Explain, Jump, Navigate, Replaying, Select, Session, Transport,
};
use dynamo_session::tool::Tool;
use dynamo_session::trace::order::Way;
use dynamo_sim::trace::EventId;

use super::driver::{command, opened};

const NODE: Option<Pick> = Some(Pick::Node(NodeId(1)));
const WHY: Explain = Explain::Why(Question::Event(EventId(3)));

fn after(selects: &[Select]) -> Session {
    let played = Session::default().reduce(command("c1 put basket milk")).reduce(Jump::ToResult);
    selects.iter().fold(played, |session, select| session.reduce(select.clone()))
}

fn seen(session: &Session) -> (Panel, Option<Pick>) {
    (session.panel(), session.selection.pick.clone())
}

#[test]
fn the_way_back_passes_every_panel_that_was_covered() {
    let opened = [Select::View(Tab::Replicas), Select::Tool(Some(Tool::Log)), Select::Pick(NODE)];
    let mut session = after(&opened).reduce(WHY);
    for panel in [Panel::Why, Panel::Inspector, Panel::Tool(Tool::Log)] {
        assert_eq!(session.panel(), panel);
        session = session.reduce(Select::Close);
    }
    assert_eq!(
        (seen(&session), session.selection.view),
        ((Panel::View, None), Some(Tab::Replicas))
    );
}

#[test]
fn a_tool_opens_on_top_and_keeps_the_selection_and_the_time() {
    let before = after(&[Select::Pick(NODE)]);
    let session = before.reduce(WHY).reduce(Select::Tool(Some(Tool::Settings)));
    assert_eq!(seen(&session), (Panel::Tool(Tool::Settings), NODE));
    assert_eq!(session.playhead(), before.playhead());
}

#[test]
fn a_row_of_the_log_keeps_the_log_and_stays_selected_after_its_details() {
    let log = after(&[Select::Tool(Some(Tool::Log)), Select::Pick(NODE), Select::Close]);
    let marked = log.reduce(Transport::Show(EventId(3), NODE));
    assert_eq!(seen(&marked), (Panel::Tool(Tool::Log), NODE));
    let details = marked.reduce(Select::Pick(NODE));
    assert_eq!(seen(&details), (Panel::Inspector, NODE));
    assert_eq!(seen(&details.reduce(Select::Close)), seen(&marked));
}

#[test]
fn gossip_stays_on_the_node_whose_inspector_was_closed() {
    let session = after(&[Select::View(Tab::Gossip), Select::Pick(NODE), Select::Close]);
    assert_eq!(seen(&session), (Panel::View, NODE));
    assert_eq!(seen(&session.reduce(Select::Close)), (Panel::View, None));
}

#[test]
fn a_panel_fills_the_window_until_a_command_needs_the_ring() {
    for opened in [Select::WholeView(Tab::Messages), Select::Tool(Some(Tool::Settings))] {
        let session = after(&[opened, Select::Pick(NODE), Select::Fill(true), Select::Close]);
        assert!(session.fills_window());
        assert!(!session.reduce(command("set w=1")).fills_window());
        assert!(!session.reduce(Select::Close).fills_window());
    }
}

#[test]
fn the_laboratory_covers_a_sample_run_only_when_the_user_goes_back() {
    let sample = opened("setup nodes=3\nat 0s workload rate=10 keys=2 length=1s\nuntil 2s")
        .reduce(Jump::ToResult)
        .reduce(Select::Tool(Some(Tool::Laboratory)))
        .reduce(WHY);
    assert_eq!(sample.panel(), Panel::Why);

    let onward: [Action; 5] = [
        Replaying::Open(WhatIf::new(vec![("w", "3".into())])).into(),
        command("c1 put basket milk"),
        Transport::Advance(Way::Forward).into(),
        Select::Mode(Mode::Keys).into(),
        Navigate::Reset.into(),
    ];
    for action in onward {
        assert_eq!(sample.reduce(action.clone()).panel(), Panel::View, "{action:?}");
    }
    for back in [Select::Close, Select::CloseWhy, Select::Tool(Some(Tool::Laboratory))] {
        assert_eq!(sample.reduce(back).panel(), Panel::Tool(Tool::Laboratory));
    }
}
