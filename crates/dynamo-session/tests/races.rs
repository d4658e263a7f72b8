//! An aimed command applies at the moment on screen, a message can be held, and waiting is short.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::replicas::{ReplicaStatus, statuses};
use dynamo_core::NodeId;
use dynamo_scene::layout::Size;
use dynamo_scene::stage::{GET_THROUGH, RELEASE};
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Clock, Jump, Select, Session, Transport, UserInput};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::status::Concern;
use dynamo_session::trace::hold;
use dynamo_session::trace::order::Way;
use dynamo_sim::script::Trigger;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Time};
use dynamo_testkit::basket;

use crate::integration::driver::{aimed, caption, clicked, labels, view};

const FRAME: f64 = 1000.0 / 60.0;
const PUT: &str = "c1 put basket milk via n1";

/// Plays frame by frame until a condition holds or playback pauses. Also returns the seconds.
fn play(mut session: Session, until: impl Fn(&Session) -> bool) -> (Session, f64) {
    let mut millis = 0.0;
    while session.player.is_playing() && !until(&session) {
        (session, millis) = (session.reduce(Clock::Tick(FRAME)), millis + FRAME);
        assert!(millis < 60_000.0);
    }
    (session, millis / 1_000.0)
}

/// A put that is playing, with its writes in flight.
fn mid_put(start: &Session) -> Session {
    let is_sent =
        |it: &Session| view(it).flights.values().any(|it| it.message.as_write().is_some());
    let put = play(start.reduce(aimed(PUT)), is_sent).0;
    (0..3).fold(put, |it, _| it.reduce(Clock::Tick(FRAME)))
}

fn status(session: &Session, node: u16) -> ReplicaStatus {
    statuses(&view(session), &basket())
        .iter()
        .find(|it| it.node == NodeId(node))
        .expect("a row")
        .status
}

fn last_command_at(session: &Session) -> Moment {
    match session.document.run.get().script().lines.last().expect("a line").trigger {
        Trigger::At(at) => at,
        Trigger::When(_) => panic!("a user's command has a time"),
    }
}

/// The latest write of a request to a node.
fn write_to(session: &Session, node: u16) -> EventId {
    let run = session.document.run.get();
    let is_it = |id: &EventId| {
        run.trace().message(*id).is_some_and(|(name, message)| {
            message.as_write().is_some() && name.to == NodeId(node).into()
        })
    };
    (0..session.document.run.events_at(session.playhead()) as u32)
        .map(EventId)
        .rfind(is_it)
        .expect("a write")
}

#[test]
fn faults_joins_and_other_clients_act_at_the_moment_on_screen() {
    let playing = mid_put(&Session::default());
    let presets = [Preset::CrashReplica, Preset::Partition, Preset::AddNode].map(Action::now);
    let commands = ["crash n1", "slow n2 10", "set w=3", "c2 get basket", "c2 put basket tea"];
    for action in presets.into_iter().chain(commands.map(aimed)) {
        for state in [&playing, &playing.reduce(Transport::Pause)] {
            let next = state.reduce(action.clone());
            assert_eq!(next.notice(), None);
            assert_eq!(last_command_at(&next).time, state.playhead().time, "{action:?}");
        }
    }
    let joining = play(clicked(&[PUT]).reduce(Action::now(Preset::AddNode)), |it| {
        view(it).age > 0 || it.playhead().time > Time(100_000)
    })
    .0;
    let both = joining.reduce(Action::now(Preset::AddNode));
    assert!(last_command_at(&both).time.0 <= joining.playhead().time.0 + 1_000);
    assert_eq!(view(&both.reduce(Jump::ToResult)).ring.members().len(), 7);
}

#[test]
fn a_client_waits_for_its_response_and_a_compound_action_for_the_result() {
    let playing = mid_put(&Session::default());
    let stop = playing.player.stop().expect("a result").clone();
    assert!(playing.playhead() < stop.response);
    let own = last_command_at(&playing.reduce(aimed("c1 get basket")));
    assert!(stop.response < own && own.time.0 <= stop.response.time.0 + 1_000, "{own}");
    for action in [Action::now(Preset::Conflict), Action::Now(UserInput::AddKeys(1))] {
        assert!(last_command_at(&playing.reduce(action)) >= stop.end);
    }
}

#[test]
fn a_fault_during_a_request_says_so() {
    let crashed = mid_put(&Session::default()).reduce(aimed("crash n1"));
    assert_eq!(caption(&crashed), "n1 crashes during c1’s put.");
    let end = crashed.reduce(Jump::ToResult);
    assert_eq!(labels(&end)[..2], ["crash n1 during put", "put timeout"]);
    assert_eq!(labels(&clicked(&[PUT, "crash n1"])), ["put", "crash n1"]);
}

#[test]
fn a_held_write_makes_a_stale_read_until_it_is_released() {
    let start = clicked(&[PUT, "set r=1", "set w=1"]);
    // The message is selected in flight, or by the arrow that it has left.
    for before in [mid_put(&start), start.reduce(aimed(PUT)).reduce(Jump::ToResult)] {
        let id = write_to(&before, 3);
        let held = play(before.reduce(Action::Now(UserInput::Hold(id))), |_| false).0;
        assert!(view(&held).under_way.is_empty() && status(&held, 3) == ReplicaStatus::Stale);
        let (node, get) = hold::overtaking_get(&view(&held), id).expect("an offer");
        let stale = play(held.reduce(Action::now(get)), |_| false).0;
        assert_eq!((node, &*caption(&stale)), (NodeId(3), "Stale read: c2 gets A and misses B."));
        assert_eq!(status(&stale, 3), ReplicaStatus::Stale, "read repair has not hidden the race");
        assert!(view(&stale).nodes.values().all(|it| it.hints().next().is_none()));

        let release = Action::now(hold::release(&view(&held), id).expect("a held message"));
        for state in [&held, &stale] {
            let released = state.reduce(release.clone()).reduce(Jump::ToResult);
            assert_eq!(caption(&released), "Released: B reaches n3 at last.");
            assert_eq!(status(&released, 3), ReplicaStatus::Current);
        }

        let later = stale.reduce(Transport::Seek(Moment::at(Time(5_000_000))));
        assert_eq!(status(&later, 3), ReplicaStatus::Current);
        let released = later.reduce(release).reduce(Jump::ToResult);
        assert!(caption(&released).starts_with("Released, but nothing changes: n3 has"));
        assert_eq!(labels(&released).last().expect("a step"), "release write");
    }
}

#[test]
fn a_held_message_has_its_buttons_at_any_size() {
    let put = clicked(&["set w=1", PUT]);
    let first = put.reduce(Action::Now(UserInput::Hold(write_to(&put, 3)))).reduce(Jump::ToResult);
    let both =
        first.reduce(Action::Now(UserInput::Hold(write_to(&first, 2)))).reduce(Jump::ToResult);
    for (width, height) in [(775.0, 600.0), (360.0, 340.0)] {
        let frame = Frame { size: Size::new(width, height), has_power: true };
        let stops = |session: &Session, prefix: &str| {
            let items = RingData::of(session, session.playhead()).items(frame).into_iter();
            let items = items.filter(|it| it.is_stop && it.id.starts_with(prefix));
            items.filter(|it| matches!(it.pick(), Some(Pick::Message(_)))).count()
        };
        assert_eq!([stops(&first, RELEASE), stops(&first, GET_THROUGH)], [1, 1], "{width}");
        assert_eq!(stops(&both, "stop.held."), 2, "{width}");
        assert_eq!([stops(&both, RELEASE), stops(&both, GET_THROUGH)], [0, 0], "{width}");
        let selected = both.reduce(Select::Pick(Some(Pick::Message(write_to(&both, 3)))));
        assert_eq!(stops(&selected, RELEASE), 1, "{width}");
    }
}

#[test]
fn a_repeated_action_takes_at_most_four_seconds() {
    let down = clicked(&[PUT, "crash n2", "crash n3"]);
    let keys = Session::default()
        .reduce(Select::Mode(Mode::Keys))
        .reduce(Action::Now(UserInput::AddKeys(48)))
        .reduce(Jump::ToResult);
    let gossip = clicked(&[PUT]).reduce(Select::Mode(Mode::Gossip));
    let add = Action::now(Preset::AddNode);
    for (start, action) in [
        (down.clone(), aimed(PUT)),
        (down, aimed("c2 get basket")),
        (clicked(&[PUT, "crash n1"]), aimed(PUT)),
        (clicked(&[PUT, "crash n3", PUT]), aimed("restart n3")),
        (clicked(&[PUT]), add.clone()),
        (clicked(&[PUT]), Action::now(Preset::Conflict)),
        (clicked(&[PUT]), Action::now(Preset::Replicas(5))),
        (keys.clone(), Action::Now(UserInput::AddKeys(48))),
        (keys, add.clone()),
        (gossip, add),
    ] {
        let (once, first) = play(start.reduce(action.clone()), |_| false);
        let again = once.reduce(Action::Undo).reduce(action.clone());
        let (twice, second) = play(again.clone(), |_| false);
        assert!(second <= 4.0 && second <= first + 0.1, "{action:?}: {first} s, then {second} s");
        assert_eq!(view(&twice), view(&once));
        // Each caption has a still, and All keys has few.
        let most = if again.mode() == Mode::Keys { 4 } else { 6 };
        let stills = (0..most).fold(again, |it, _| it.reduce(Clock::Still));
        assert!(!stills.player.is_playing(), "{action:?} with reduced motion");
    }
    let first = play(clicked(&["crash n2", "crash n3"]).reduce(aimed(PUT)), |_| false).1;
    assert!(first > 5.0, "new captions are held for reading: {first} s");
}

#[test]
fn a_restart_in_the_past_restarts_the_node_there() {
    for (lines, way) in [
        (&["crash n3", "restart n3"][..], Action::Transport(Transport::Step(Way::Back))),
        (&[PUT, "crash n3", "restart n3"], Action::Transport(Transport::Advance(Way::Back))),
        (&["crash n3", PUT, "restart n3", PUT], Action::Transport(Transport::Advance(Way::Back))),
    ] {
        let mut past = clicked(lines);
        while view(&past).nodes[&NodeId(3)].is_up() {
            past = past.reduce(way.clone());
        }
        let restarted = past.reduce(aimed("restart n3"));
        assert!(
            view(&restarted).nodes[&NodeId(3)].is_up() && restarted.notice().is_none(),
            "{lines:?}"
        );
        assert!(restarted.playhead().time.0 <= past.playhead().time.0 + 1_000);
        assert!(!labels(&restarted).contains(&"rejected".into()), "{lines:?}");
    }
}

#[test]
fn a_reload_keeps_all_stages_of_an_action() {
    let begun = clicked(&[PUT]).reduce(Action::now(Preset::Weight(NodeId(5), 3)));
    let stored = begun.autosave().to_string();
    assert!(stored.contains("leave n5") && stored.contains("join n5"), "{stored}");
}

#[test]
fn a_replica_that_stays_old_says_why_and_can_be_repaired() {
    let old = clicked(&[PUT, "crash n3", PUT, "crash n4", "restart n3"]);
    let stale = |session: &Session| {
        let status = crate::integration::status::status(session);
        let problem = status.problems.iter().find(|problem| problem.concern == Concern::Stale)?;
        Some(format!("{} {}", problem.headline, problem.detail))
    };
    assert_eq!(stale(&old).as_deref(), Some("n3 missed B. Its hint is on n4, which is down."));
    for line in ["repair n3", "c1 get basket via n3", "restart n4"] {
        let repaired = old.reduce(aimed(line));
        assert_eq!(status(&repaired.reduce(Jump::ToResult), 3), ReplicaStatus::Current, "{line}");
    }
    let back = old.reduce(aimed("restart n4"));
    assert_eq!(stale(&back), None);
}
