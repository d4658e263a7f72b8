//! What the central components decide before they draw.

use dynamo_analysis::overview::Tab;
use dynamo_analysis::pick::Pick;
use dynamo_core::{ClientId, NodeId};
use dynamo_scene::shape::Touch;
use dynamo_session::commands::forms::{OperationForm, Verb};
use dynamo_session::overlays::Panel;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Select, Session};
use dynamo_session::shown::Shown;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::tool::Tool;
use dynamo_sim::Command;
use dynamo_web::cluster::bar::Width;
use dynamo_web::page::embed::fit::Fit;
use dynamo_web::page::embed::layout::{self as embed, Choices, Situation, Space, Subject};
use dynamo_web::page::full::layout::Layout;
use dynamo_web::page::regions::{Desk, Part, Room};
use dynamo_web::page::ring::ring_data::sight;
use dynamo_web::request::submission::{Draft, Submission};
use dynamo_web::stage::intent::Intent;
use dynamo_web::stage::pointer::Button;
use dynamo_web::timeline::scale::{Scale, known_steps};

use crate::integration::driver::{clicked, key, shown};
use crate::integration::surface::{EXAMPLE, at, lesson, surface};

const COLUMN: Space = Space {
    width: Width::Conflict,
    is_wide: false,
    is_narrow: false,
    is_low: false,
    fits_totals: true,
    stage: (720.0, 420.0),
};
const PHONE: Space = Space {
    width: Width::Buttons,
    is_narrow: true,
    fits_totals: false,
    stage: (360.0, 360.0),
    ..COLUMN
};

fn on_screen(session: &Session) -> Shown {
    shown(session, session.playhead())
}

fn embedded(query: &str, session: &Session, space: Space, choices: Choices) -> embed::Layout {
    let shown = &on_screen(session);
    Situation { session, shown, surface: surface(query, session), space, choices }.layout()
}

#[test]
fn more_opens_beside_the_ring_or_else_in_its_place() {
    let open = Choices { is_more_open: true, ..Choices::default() };
    let regions = |query, space| embedded(query, &at(EXAMPLE), space, open).regions;
    assert_eq!(regions("embed&controls=all", COLUMN).side, Some(Part::More));
    assert_eq!(regions("embed&controls=all", PHONE).stage, Part::More);
    // A wrong field asks for More, which these do not have.
    for query in ["embed", "embed&controls=put,key"] {
        assert!(regions(query, PHONE).find(|part| part == Part::More).is_none());
    }
}

#[test]
fn an_embed_without_commands_opens_no_inspector_and_invites_to_play() {
    let session = at(EXAMPLE).reduce(Select::Pick(Some(Pick::Node(NodeId(1)))));
    let layout = |query| embedded(query, &session, COLUMN, Choices::default());
    assert!(layout("embed&controls=all").wanted.panel == Panel::Inspector);
    assert!(layout("embed").wanted.panel == Panel::View);
    assert!(layout("embed").is_inviting && !layout("embed&controls=none").is_inviting);
}

#[test]
fn a_view_shares_a_wide_stage_and_the_switch_decides_a_narrow_one() {
    let session = clicked(&["c1 put basket milk"]).reduce(Select::View(Tab::Versions));
    let fit = |space, switched| {
        embedded("embed", &session, space, Choices { switched, ..Choices::default() }).fit
    };
    assert_eq!(fit(COLUMN, None), Fit::RingAndView);
    assert_eq!(fit(PHONE, Some(Subject::View)), Fit::View);
    assert_eq!(fit(PHONE, Some(Subject::Ring)), Fit::Ring);
}

#[test]
fn the_row_of_all_keys_has_the_tokens_until_there_is_a_fault_or_traffic() {
    let has_tokens = |lines: &[&str]| {
        let session = clicked(lines).reduce(Select::Topic(Topic::AllKeys));
        embedded("embed&controls=all", &session, COLUMN, Choices::default()).bar.has_tokens
    };
    assert!(has_tokens(&["c1 put basket milk"]));
    assert!(!has_tokens(&["crash n3", "restart n3"]));
    assert!(!has_tokens(&["workload clients=1 rate=20 keys=5"]));
}

#[test]
fn the_page_has_its_views_beside_the_ring_or_below_the_controls() {
    let layout = |session: &Session, room| Layout::of(session, &on_screen(session), room);
    let free = Session::default();
    let wide = layout(&free, Room::Wide);
    assert_eq!(wide.regions.panel, Some(Part::Desk(Desk::Controls)));
    assert_eq!(wide.regions.side, Some(Part::Views));
    assert!(wide.has_status() && !wide.has_views_in_desk);
    assert!(layout(&free, Room::Compact).has_views_in_desk);
    assert_eq!(layout(&free, Room::Presenting).wanted.view, None);

    let merkle = free.reduce(Select::Topic(Topic::Merkle));
    assert_eq!(layout(&merkle, Room::Wide).regions.stage, Part::Views);
    let log = free.reduce(Select::Tool(Some(Tool::Log)));
    assert_eq!(layout(&log, Room::Wide).visible_tool(), Some(Tool::Log));
}

#[test]
fn the_ring_has_a_shortcut_only_if_activity_and_surface_agree() {
    let offers = |query, session: &Session| {
        sight(session, &on_screen(session), surface(query, session), false).offers_one_token
    };
    assert!(offers("", &Session::default()));
    assert!(!offers("embed&controls=time", &Session::default()));
    assert!(!offers("", &lesson()));
}

#[test]
fn a_power_button_toggles_its_node_and_the_tile_selects_it() {
    let session = clicked(&["c1 put basket milk", "crash n3"]);
    let sight = RingData::of(&session, session.playhead());
    let press =
        |node, button| Intent::of(&sight, Some(Touch::Pick(Pick::Node(NodeId(node)))), button);
    assert_eq!(press(2, Some(Button::Power)), Some(Intent::Give(Command::Crash(NodeId(2)))));
    assert_eq!(press(3, Some(Button::Power)), Some(Intent::Give(Command::Restart(NodeId(3)))));
    assert_eq!(press(3, None), Some(Intent::Select(Pick::Node(NodeId(3)))));
    assert_eq!(Intent::of(&sight, None, None), Some(Intent::Deselect));
}

#[test]
fn the_form_sends_a_request_or_says_what_it_needs() {
    let submit = |session: &Session, verb, key: &str, value: &str| {
        let form = OperationForm { key: key.into(), value: value.into(), ..Default::default() };
        Draft::new(&on_screen(session), ClientId(1), form).submit(verb, session)
    };
    let empty = Session::default();
    let sent = submit(&empty, Verb::Put, "basket", "milk");
    assert!(matches!(sent, Submission::Send(request) if request.key == key()));
    assert!(matches!(submit(&empty, Verb::Put, "", "milk"), Submission::Invalid(_)));
    assert_eq!(submit(&empty, Verb::Delete, "basket", ""), Submission::NeedsRead);

    let siblings = clicked(&["c2 put basket tea", "c3 put basket jam", "c1 get basket"]);
    let advice = "Enter a value to replace A and B, or merge them.";
    assert_eq!(submit(&siblings, Verb::Put, "basket", ""), Submission::NeedsValue(advice.into()));
}

#[test]
fn the_time_bar_names_later_steps_except_in_a_lesson() {
    assert!(matches!(Scale::of(&Session::default(), None), Scale::Time(_)));
    let count = |session: &Session| session.document.run.index().steps.all().len();
    let example = at(EXAMPLE);
    assert_eq!(Scale::of(&example, None), Scale::Steps);
    assert_eq!(known_steps(&example), count(&example));
    let lesson = lesson();
    assert!(known_steps(&lesson) < count(&lesson));
}
