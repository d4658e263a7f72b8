//! What the ring shows of dropped messages, outages and lessons.

use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::Duration;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::{Item, Touch};
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::{Action, Clock, Jump, Navigate, Select, Session, Touring, UserInput};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::tour::chapter::Chapter;
use dynamo_sim::Script;
use dynamo_sim::trace::EventId;
use strum::VariantArray;

use super::{END, HANDOFF, messages};

fn open(text: &str) -> Session {
    let script: Script = text.parse().unwrap();
    Session::default().reduce(Navigate::Open(Box::new(script.into()))).reduce(Jump::PauseAt(END))
}

/// Twenty keys on five nodes, and then these lines.
fn with_keys(lines: &str, mode: Mode) -> Session {
    let setup = "setup positions=even latency=constant-4ms anti-entropy=off gossip-every=100ms";
    let puts: String = (0..20).map(|it| format!("at {}ms c1 put k{it} v\n", 10 + 3 * it)).collect();
    open(&format!("dynamo 1\n{setup}\n{puts}{lines}\nuntil 6s\n")).reduce(Select::Mode(mode))
}

fn items(session: &Session, size: Size) -> Vec<Item> {
    RingData::of(session, session.playhead()).items(Frame { size, has_power: false })
}

/// The text or else the title of a shape.
fn words(items: &[Item], id: &str) -> String {
    let item = items.iter().find(|it| it.id == id).expect(id);
    item.shape.text().or(item.title.as_deref()).unwrap().into()
}

/// The label and the caption of the one step that a fault adds.
fn fault(before: &Session, id: EventId, delay: Option<Duration>) -> Option<String> {
    let after = before.reduce(Action::Now(UserInput::WhatIf(id, delay)));
    let given = |it: &Session| {
        let steps = it.document.run.index().steps.all().iter();
        steps
            .filter(|it| !it.commands.is_empty() && it.requests.is_empty())
            .cloned()
            .collect::<Vec<_>>()
    };
    let mut new = given(&after);
    new.retain(|it| given(before).iter().all(|old| old.label != it.label));
    assert!(new.len() <= 1, "{new:?}");
    let (step, run) = (new.first()?, &after.document.run);
    let view = run.get().view_at(step.end);
    assert!(delay.is_some() || view.losses.iter().any(|it| it.id >= id), "{step:?}");
    Some(format!("{}: {}", step.label, run.caption(&view, Some(step.record))?.text))
}

#[test]
fn a_dropped_or_delayed_message_is_one_step_with_its_name() {
    let before = open(HANDOFF);
    for (delay, verb, done) in
        [(None, "drop", "dropped"), (Some(Duration::millis(50)), "delay", "delayed")]
    {
        let all = messages(&before.document.run).into_iter();
        let all: Vec<String> = all.filter_map(|id| fault(&before, id, delay)).collect();
        assert!(all.iter().all(|it| it.starts_with(verb)), "{all:#?}");
        for (what, way) in [("write", "n1 to n2"), ("handoff", "n4 to n3")] {
            let expected = format!("{verb} {what}: The {what} of basket from {way} is {done}.");
            assert!(all.contains(&expected), "{all:#?}");
        }
    }
}

#[test]
fn a_drop_whose_message_has_moved_says_so() {
    let session = with_keys("at 1s link n1 to n2 loss=1\nat 1s+1 link n1 to n2", Mode::Key);
    assert_eq!(session.document.run.index().steps.all().last().unwrap().label, "no effect");
}

#[test]
fn every_arrow_of_all_keys_and_gossip_selects_a_message_between_its_nodes() {
    let crash = "at 1s crash n3\nat 2s c1 put basket x via n1";
    for (lines, mode, expected) in [
        ("at 1s join n6", Mode::Keys, "drop transfer"),
        ("at 1s join n6", Mode::Gossip, "drop gossip"),
        (crash, Mode::Gossip, "lost anyway"),
        (&format!("{crash}\nat 3s restart n3"), Mode::Gossip, "drop "),
    ] {
        let session = with_keys(lines, mode);
        let items = items(&session, Size::default());
        let arrows: Vec<&str> = items.iter().filter_map(|it| it.id.strip_suffix(".head")).collect();
        assert!(!arrows.is_empty(), "{lines}");
        for arrow in arrows {
            let target = items.iter().find(|it| it.id == format!("{arrow}.target")).expect(arrow);
            let Some(Touch::Pick(Pick::Message(id))) = target.touch else { panic!("{target:?}") };
            let name = session.document.run.get().trace().message(id).unwrap().0.clone();
            assert!(arrow.ends_with(&format!("{}.{}", name.from, name.to)), "{arrow}: {name}");
            let step = fault(&session, id, None).unwrap_or("lost anyway".into());
            assert!(step.starts_with(expected), "{step}");
        }
    }
}

#[test]
fn a_phone_shows_the_client_of_a_partition_and_what_works_for_it() {
    let session = with_keys("at 1s partition c1 n1 n2 from n3 n4 n5", Mode::Keys);
    let (wide, phone) =
        (items(&session, Size::new(900.0, 640.0)), items(&session, Size::new(360.0, 290.0)));
    assert_eq!([&wide, &phone].map(|it| words(it, "reach.client")), ["client c1", "c1"]);
    for (verb, ability) in [("put", " writable"), ("get", " read fresh")] {
        let count = |kind| words(&phone, &format!("legend.{kind}.{verb}")).replace(ability, "");
        let expected =
            format!("{verb}: {} if sloppy, {} if strict", count("sloppy"), count("strict"));
        assert_eq!(words(&wide, &format!("legend.works.{verb}")), expected);
    }
}

#[test]
fn the_fallbacks_of_a_batch_are_part_of_its_step() {
    let session = with_keys("at 1ms crash n3", Mode::Keys);
    let steps = session.document.run.index().steps.all();
    assert_eq!(steps.iter().map(|it| &it.label).collect::<Vec<_>>(), ["crash n3", "20 puts"]);
}

#[test]
fn a_departed_node_is_named_as_its_tile_says() {
    for &mode in Mode::VARIANTS {
        let name = words(&items(&with_keys("at 1s leave n5", mode), Size::default()), "stop.n5");
        let expected = String::from("n5: has left");
        assert!(name.starts_with(&expected) && !name.contains("0 keys"), "{name}");
    }
}

#[test]
fn a_right_to_left_value_has_its_own_direction() {
    let session = open("dynamo 1\nsetup nodes=3\nat 1s c1 put basket \"שלום!\"\nuntil 6s\n");
    let items = items(&session, Size::default());
    let values: Vec<&str> =
        items.iter().filter_map(|it| it.shape.text()).filter(|it| it.contains('ש')).collect();
    assert_eq!(values, ["\u{2068}שלום!\u{2069}"; 4]);
}

#[test]
fn a_failure_stops_standing_out_when_the_replicas_restart_but_stays_marked() {
    let is_red = |it: &Session| {
        items(it, Size::default()).iter().any(|it| it.class.starts_with("client bad"))
    };
    let mut session = Session::default().reduce(Touring::Chapter(Chapter::Handoff));
    while !session.suggestion().unwrap().label.starts_with("restart") {
        session = session.reduce(Touring::Next);
        while session.player.is_playing() {
            session = session.reduce(Clock::Still);
        }
    }
    assert!(is_red(&session));
    session = session.reduce(Touring::Next);
    while session.player.is_playing() {
        session = session.reduce(Clock::Still);
        assert!(!is_red(&session));
    }
    for size in [Size::default(), Size::new(390.0, 340.0)] {
        let mut marks =
            items(&session, size).into_iter().filter(|it| it.class.contains("down-word"));
        assert!(marks.any(|it| it.shape.text().is_some_and(|it| it.starts_with("failed"))));
    }
}

fn lesson(name: &str, step: usize) -> Session {
    let study =
        Study::new(Some(name.into()), dynamo_lessons::source(name).unwrap().parse().unwrap());
    Session::default().reduce(Navigate::Study(study.into(), step - 1))
}

#[test]
fn a_put_during_a_join_shows_a_quorum_of_both_sets() {
    let session = lesson("a-node-joins", 4);
    let session = session.reduce(Jump::PauseAt(session.document.study().unwrap().ends(3)));
    let bar = words(&items(&session, Size::default()), "quorum.plate");
    for set in [["n1", "n2", "n3"], ["n5", "n1", "n2"]] {
        assert!(set.iter().filter(|it| bar.contains(**it)).count() >= 2, "{bar}");
    }
}

#[test]
fn a_review_shows_the_solved_exercise_without_grading_it() {
    let view = |it: &Session| it.document.run.get().view_at(it.playhead());
    let review = lesson("three-ways-to-cut-a-ring", 5);
    assert_eq!(dynamo_analysis::overview::share_range(&view(&review).ring), [19, 20]);
    let back = review.reduce(Action::Read(Reader::Turns(3)));
    assert!(
        !back.reading().is_step_over()
            && !back.results(back.document.study().unwrap()).is_graded(4)
    );
    let restored = view(&lesson("a-busy-friday", 8));
    assert!(restored.nodes[&dynamo_core::NodeId(2)].replica(&dynamo_testkit::basket()).is_some());
}
