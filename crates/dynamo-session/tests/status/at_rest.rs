//! What the stage and the line below its caption say at rest.

use dynamo_analysis::overview::Mode;
use dynamo_core::NodeId;
use dynamo_scene::layout::Size;
use dynamo_session::commands::presets::Preset;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{
    Action, Explain, Jump, Navigate, Select, Session, Transport, UserInput,
};
use dynamo_session::shown::Shown;
use dynamo_session::shown::health::Report;
use dynamo_session::shown::ring_data::{Frame, RingData};
use strum::VariantArray;

use super::{PUT, TRAFFIC, healed, status};
use crate::integration::answers::question;
use crate::integration::driver::{
    after, after_all, aimed, clicked, command, script, shown, waited,
};

pub const PHONE: Size = Size::new(390.0, 270.0);

pub fn on_page(session: &Session) -> Shown {
    let (status, report) = (Some(status(session)), Report::of(session, None));
    Shown { status, report, ..shown(session, session.playhead()) }
}

/// The texts of the items with this in their IDs.
pub fn texts(session: &Session, size: Size, id: &str) -> Vec<String> {
    let sight = RingData {
        hidden: on_page(session).hidden_nodes(),
        ..RingData::of(session, session.playhead())
    };
    let items = sight.items(Frame { size, has_power: true });
    items
        .iter()
        .filter(|it| it.id.contains(id))
        .filter_map(|it| it.shape.text().map(String::from))
        .collect()
}

#[test]
fn a_tile_says_that_it_lacks_a_sibling_or_is_slow() {
    let (healed, slow) = (healed(), waited(&clicked(&[TRAFFIC, "slow n3 10"]), 500));
    assert_eq!(texts(&slow, Size::new(250.0, 176.0), "condition.node.n3"), ["slow"]);
    for size in [PHONE, Size::default()] {
        assert_eq!(texts(&healed, size, "lacks"), ["lacks C"]);
    }
    for size in [Size::new(390.0, 190.0), PHONE, Size::new(730.0, 300.0), Size::default()] {
        for &mode in Mode::VARIANTS {
            let texts = texts(&slow.reduce(Select::Mode(mode)), size, "node.n3");
            assert!(
                texts.iter().any(|text| text.starts_with("slow")),
                "{size:?} {mode:?} {texts:?}"
            );
        }
    }
}

#[test]
fn a_node_that_has_left_gives_its_room_back() {
    let joined = clicked(&[PUT, "join n6"]);
    for lines in [&["leave n6"][..], &["crash n6", "remove n6"]] {
        let left = after_all(&joined, lines);
        assert!(texts(&left, PHONE, "node.n6").is_empty());
        assert_eq!(texts(&left, PHONE, "node.n2"), texts(&clicked(&[PUT]), PHONE, "node.n2"));
        assert!(
            !texts(&left.reduce(Transport::Seek(joined.playhead())), PHONE, "node.n6").is_empty()
        );
        let all_keys = left.reduce(Select::Mode(Mode::Keys));
        assert!(!texts(&all_keys, PHONE, "node.n6").is_empty());
        assert!(texts(&after_all(&all_keys, &[PUT]), PHONE, "node.n6").is_empty());
    }
}

#[test]
fn stopped_traffic_gives_the_room_of_its_chart_back() {
    let running = waited(&clicked(&[TRAFFIC]), 1_000);
    let stopped = waited(&running, 500).reduce(command("workload off"));
    let back = stopped.reduce(Transport::Seek(running.playhead()));
    assert_eq!(
        [running, stopped, back]
            .map(|it| on_page(&it.reduce(Select::Topic(Topic::AllKeys))).open_chart().is_some()),
        [true, false, true]
    );
}

#[test]
fn an_accidental_race_is_one_click_from_the_script_of_a_patient_user() {
    let start = clicked(&[PUT]);
    for action in [command(PUT), command("c1 get basket"), Action::in_turn(Preset::Conflict)] {
        let patient = after(&start, action.clone());
        let meant = after(&patient, command("crash n1"));
        let raced = waited(&start.reduce(action), 300).reduce(aimed("crash n1"));
        assert_ne!(script(&raced.reduce(Jump::ToResult)), script(&meant));
        for state in [raced.reduce(Jump::ToResult), raced] {
            assert!(state.race_offer().is_some());
            assert_eq!(state.reduce(command("crash n2")).race_offer(), None);
            let corrected = after(&state, Action::AvoidRace);
            assert_eq!((script(&corrected), corrected.race_offer()), (script(&meant), None));
            assert_eq!(script(&corrected.reduce(Action::Undo)), script(&patient));
        }
    }
    for deliberate in [start.reduce(command(PUT)).reduce(Transport::Pause), start] {
        assert_eq!(deliberate.reduce(aimed("crash n1")).race_offer(), None);
    }
}

#[test]
fn one_line_names_a_branch_and_what_is_undone() {
    let line = |session: &Session| {
        session.notice().cloned().filter(|it| it.is_brief).expect("a line").text
    };
    let session = clicked(&[PUT, "crash n3", PUT]);
    let undone = session.reduce(Action::Undo);
    assert_eq!(line(&undone), "Undone: put.");
    assert_eq!(line(&undone.reduce(Action::Undo)), "Undone: crash n3.");
    assert_eq!(line(&undone.reduce(Action::Redo)), "Redone: put.");
    assert_eq!(line(&session.reduce(Navigate::Reset).reduce(Action::Undo)), "Undone: new cluster.");
    let branched = session.reduce(Transport::GoTo(0)).reduce(command("crash n2"));
    assert!(line(&branched).contains("branch"));
    assert!(line(&branched.reduce(Action::Undo)).contains("n2"));
}

#[test]
fn the_steps_of_a_request_bring_back_only_a_former_member_that_took_part() {
    for (put, hidden) in [(PUT, &[NodeId(5)][..]), ("c1 put basket a via n5", &[])] {
        let session = clicked(&["leave n5", put]);
        let asked = session.reduce(Explain::Why(question(&session, "c1.1")));
        let why = asked.explanation();
        assert!(why.is_some());
        assert_eq!(Shown { why, ..on_page(&asked) }.hidden_nodes(), hidden);
    }
}

#[test]
fn new_cluster_says_so_only_if_nothing_else_changes() {
    let has_notice = |session: Session| session.reduce(Navigate::Reset).notice().is_some();
    assert!(has_notice(Session::default()) && !has_notice(clicked(&[PUT])));
}

#[test]
fn the_headline_says_when_all_requests_of_traffic_fail() {
    let script = "setup nodes=5 mode=strict\nat 0s workload rate=30 keys=10 length=6s\n\
                  at 1s crash n1 n2 n3 n4\nuntil 7s";
    let opened = crate::integration::driver::opened(script);
    let at = |millis: u64| {
        let moment = dynamo_sim::Moment::at(dynamo_sim::Time(millis * 1_000));
        opened.reduce(dynamo_session::session::Transport::Seek(moment))
    };
    assert!(texts(&at(1_100), PHONE, "legend.failing").is_empty());
    for size in [PHONE, Size::default()] {
        let headline = texts(&at(5_500), size, "legend.failing").join(" ");
        assert!(headline.ends_with("equests fail"), "{headline}");
        assert!(texts(&at(5_500), size, "legend.risk").is_empty());
    }
}

#[test]
fn undo_names_only_its_own_command_among_those_of_one_instant() {
    let commands = ["set mode=strict", "set w=3", "crash n3"];
    let session = commands.into_iter().fold(Session::default(), |session, line| {
        session.reduce(Action::Now(UserInput::Verbatim(line.parse().expect(line))))
    });
    let notice = session.reduce(Action::Undo).notice().cloned().expect("a notice");
    assert_eq!(notice.text, "Undone: crash n3.");
}
