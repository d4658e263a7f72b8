//! Captions narrate a request hop by hop, agree with the drawn state, and let a repair be watched.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_core::{Key, NodeId};
use dynamo_sim::{Script, View};
use dynamo_web::run::caption::{steps, story};
use dynamo_web::run::session::{Action, Session, Way};

fn cluster(fields: &str) -> Session {
    let script: Script = format!("dynamo 1\nsetup {fields}\n").parse().expect("a setup");
    Session::default().begun_by(Action::NewRun(Box::new(script.setup.evenly_spaced())))
}

fn view(session: &Session) -> View {
    session.document.run.get().view_at(session.playback.playhead)
}

/// The main caption, after the current step of the strip.
fn caption(session: &Session) -> String {
    let (run, view) = (&session.document.run, view(session));
    let Some(main) = story(run, &view, 1).pop() else { return String::new() };
    match steps(run, &view, main.id) {
        Some(it) => {
            let number = it.all().position(|hop| hop == it.current).expect("a listed hop") + 1;
            format!("{number}/{} {}", it.all().count(), main.text)
        }
        None => main.text,
    }
}

fn start(session: &Session, line: &str) -> Session {
    session.reduce(Action::Do(line.parse().expect("a command")))
}

/// Plays until playback pauses. Also returns how many frames that took, at 60 a second.
fn play(mut session: Session) -> (Session, usize) {
    for frames in 0..3_600 {
        if !session.playback.playing {
            return (session, frames);
        }
        session = session.reduce(Action::Tick(1000.0 / 60.0));
    }
    panic!("still playing at {}", session.playback.playhead);
}

fn after(session: &Session, lines: &[&str]) -> Session {
    lines.iter().fold(session.clone(), |it, line| play(start(&it, line)).0)
}

/// The captions that Step forward visits from a command to its result.
fn stepped(session: &Session, line: &str) -> Vec<String> {
    let mut session = start(session, line);
    let end = session.playback.outcome.as_ref().expect("a result").end;
    let mut captions = vec![caption(&session)];
    loop {
        session = session.reduce(Action::Caption(Way::Forward));
        if session.playback.playhead > end {
            return captions;
        }
        captions.push(caption(&session));
    }
}

fn stores_basket(session: &Session, node: u16) -> bool {
    view(session).nodes[&NodeId(node)].replica(&Key::new("basket").expect("a key")).is_some()
}

const PUT: &str = "c1 put basket milk via n5";

#[test]
fn step_forward_visits_each_hop_of_a_put_and_a_get() {
    let empty = cluster("nodes=5 latency=constant-4ms");
    assert_eq!(
        stepped(&empty, PUT),
        [
            "1/5 c1 asks n5 to store basket = “milk”.",
            "2/5 n5 is not a replica of the key and forwards c1's request to n1.",
            "3/5 Coordinator n1 stores version A and sends it to n2 and n3.",
            "4/5 n2 and n3 store the write and acknowledge it to n1.",
            "5/5 Quorum reached: n1 has 2 acks, counting its own, and responds to c1.",
            "5/5 c1: Put succeeded: 2 replicas acknowledged it (W = 2).",
        ]
    );
    assert_eq!(
        stepped(&after(&empty, &[PUT]), "c1 get basket via n5"),
        [
            "1/4 c1 asks n5 for basket.",
            "2/4 Coordinator n5 asks n1, n2 and n3 for basket.",
            "3/4 n1, n2 and n3 reply to n5 with version A.",
            "4/4 Quorum reached: n5 has 2 replies and responds to c1.",
            "4/4 c1: Get returned version A, “milk”.",
        ]
    );
}

#[test]
fn the_messages_that_a_caption_announces_are_in_flight_at_its_stop() {
    let mut session = start(&cluster("nodes=5 latency=constant-4ms"), PUT);
    for (kind, count) in [("put", 1), ("write", 2), ("write-ack", 2), ("put-reply", 1)] {
        session = session.reduce(Action::Caption(Way::Forward));
        let view = view(&session);
        let flights = view.flights.values().filter(|it| it.name.kind.name() == kind);
        assert_eq!(flights.count(), count, "{}", caption(&session));
    }
}

#[test]
fn the_writes_have_a_stop_of_their_own_with_w_1() {
    let captions = stepped(&cluster("nodes=5 w=1"), "c1 put basket milk via n1");
    assert!(captions[1].contains("sends it to n2 and n3"), "{captions:#?}");
}

#[test]
fn a_put_plays_in_a_few_seconds() {
    let (_, frames) = play(start(&Session::default(), PUT));
    assert!((3 * 60..6 * 60).contains(&frames), "{frames} frames");
}

#[test]
fn a_workload_has_no_hop_captions() {
    let line = "workload clients=3 rate=50 reads=0.5 keys=5 skew=0 length=2s";
    let session = start(&cluster("nodes=5 exchange-every=100ms"), line);
    let run = session.document.run.clone().known_to(dynamo_sim::Time(2_000_000));
    let is_hop = |id| {
        let text = story(&run, &run.get().view_at(run.get().trace().get(id).unwrap().moment), 1);
        text.iter().any(|it| it.text.contains("Coordinator") || it.text.contains("differ"))
    };
    assert!(run.index().keys.len() > 1);
    assert!(!run.index().story.iter().any(|(at, id)| at.time.0 < 2_000_000 && is_hop(*id)));
}

#[test]
fn a_suspicion_names_the_node_that_has_it() {
    let crashed = after(&Session::default(), &["crash n3"]);
    let first = stepped(&crashed, "c1 put basket milk via n1").join("\n");
    assert!(first.contains("n1 times out on n3, suspects it and writes to fallback n4"), "{first}");
    let written = after(&crashed, &["c1 put basket milk via n1"]);
    let second = stepped(&written, "c1 put basket tea via n1").join("\n");
    assert!(second.contains("sends it to n2 and fallback n4. It suspects n3."), "{second}");
}

#[test]
fn a_get_in_a_partition_says_what_it_missed() {
    let lines =
        [PUT, "cut n1 n2 n5 c1 from n3 n4 c2", "c2 get basket via n3", "c2 put basket tea via n3"];
    let read = after(&after(&Session::default(), &lines), &["c1 get basket via n1"]);
    assert_eq!(
        caption(&read),
        "4/4 c1: Get returned version A, “milk”. It missed version B on n3 and n4."
    );
}

#[test]
fn a_wipe_at_any_point_of_a_repair_is_not_followed_by_its_success() {
    let mut repairing = after(&Session::default(), &[PUT, "wipe n3", "restart n3"]);
    let mut wipes = 0;
    loop {
        repairing = repairing.reduce(Action::Step(Way::Forward));
        let mut wiped = start(&repairing, "wipe n3");
        assert!(caption(&wiped).starts_with("n3's disk is wiped"), "{}", caption(&wiped));
        for _ in 0..3 {
            wiped = wiped.reduce(Action::Step(Way::Forward));
            assert!(!caption(&wiped).contains("synchronized"));
        }
        wipes += 1;
        if caption(&repairing).contains("synchronized") {
            return assert!(wipes > 3);
        }
        assert!(wipes < 30, "no repair");
    }
}

#[test]
fn a_fault_is_the_main_caption_right_after_any_result() {
    let put = after(&Session::default(), &[PUT]);
    let hinted = after(&put, &["crash n3", "c1 put basket tea"]);
    for state in [&put, &hinted, &after(&hinted, &["restart n3"])] {
        assert!(caption(&after(state, &["crash n2"])).starts_with("n2 crashes"));
    }
}

#[test]
fn after_a_wipe_and_restart_a_get_comes_before_anti_entropy() {
    for seed in 1..=12 {
        // A get while the node is down makes its coordinator suspect it.
        for between in [&[][..], &["c1 get basket via n1", "c1 get basket via n1"]] {
            let wiped =
                after(&cluster(&format!("nodes=5 seed={seed} read-repair=off")), &[PUT, "wipe n3"]);
            let restarted = after(&after(&wiped, between), &["restart n3"]);
            assert!(!stores_basket(&restarted, 3), "{seed}: {}", caption(&restarted));
        }
    }
    let lines = [PUT, "wipe n3", "restart n3", "c1 get basket via n5"];
    let mut session = after(&cluster("nodes=5 read-repair=off"), &lines);
    assert!(!stores_basket(&session, 3));
    for words in ["The roots differ", "The trees differ at basket", "synchronized basket"] {
        session = session.reduce(Action::Caption(Way::Forward));
        assert!(caption(&session).contains(words), "{}", caption(&session));
    }
    assert!(stores_basket(&session, 3));
}
