//! Captions are few and short, can be read, agree with the drawn state, and contain no script syntax.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_analysis::overview::Mode;
use dynamo_core::{Key, NodeId};
use dynamo_explain::steps::{Caption, Cue, StepKind};
use dynamo_session::commands::presets::Preset;
use dynamo_session::playback::Speed;
use dynamo_session::session::{
    Action, Clock, Navigate, Select, Session, Stored, Transport, UserInput,
};
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::tour::examples::RUNS;
use dynamo_session::trace::order::Way;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::script::SETTINGS;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Time, View};

use crate::integration::driver::{cluster, opened, view};

const FRAME: f64 = 1000.0 / 60.0;

fn line(run: &SharedRun, view: &View, held: Option<EventId>) -> Option<Caption> {
    run.caption(view, held)
}

fn caption(session: &Session) -> String {
    line(&session.document.run, &view(session), session.caption())
        .map(|it| it.text)
        .unwrap_or_default()
}

/// A session with this session's run, for somebody who has read no caption yet.
fn newcomer(session: &Session) -> Session {
    Session::default()
        .reduce(Stored::Open { saved: Box::new(session.saved()), is_own: session.is_own() })
}

fn start(session: &Session, line: &str) -> Session {
    newcomer(session)
        .reduce(Action::in_turn(line.parse::<dynamo_sim::Command>().expect("a command")))
}

/// What a viewer sees until playback pauses, at 60 frames a second.
pub struct Viewing {
    pub session: Session,
    pub captions: Vec<String>,
    pub words: usize,
    /// The time until the pause, in seconds.
    pub playing: f64,
    /// The time until the pause, plus what is left to read of the last caption at 250 words a
    /// minute.
    pub seconds: f64,
}

/// Plays until playback pauses. No caption may give way to another before it can have been read.
pub fn watch(mut session: Session) -> Viewing {
    let (mut captions, mut words, mut millis) = (Vec::new(), 0, 0.0_f64);
    // A caption that was there before Play was pressed has been read.
    let before = line(&session.document.run, &view(&session), None).map(|it| it.id);
    let is_resumed = session.player.is_playing() && session.caption().is_none();
    let (mut shown, mut read_at) = (before.filter(|_| is_resumed), 0.0);
    let state = RingData::of(&session, session.playhead()).caption(None).filter(|_| is_resumed);
    loop {
        let held = session.caption();
        let next = match session.player.fixed_caption() {
            Some(text) if captions.is_empty() && state.as_deref() == Some(text) => None,
            Some(text) => Some((None, text.to_string())),
            None if held == shown && session.player.is_playing() => None,
            None => line(&session.document.run, &view(&session), held)
                .map(|it| (Some(it.id), it.text))
                .filter(|(id, _)| *id != shown),
        };
        if let Some((id, text)) = next
            && captions.last() != Some(&text)
        {
            assert!(millis >= read_at || !session.player.is_playing(), "{captions:#?}");
            let count = text.split(' ').filter(|it| it.contains(char::is_alphanumeric)).count();
            (shown, read_at) = (id, millis.max(read_at) + count as f64 * 240.0);
            words += count;
            captions.push(text);
        }
        if !session.player.is_playing() {
            let (playing, seconds) = (millis / 1e3, millis.max(read_at) / 1e3);
            return Viewing { session, captions, words, playing, seconds };
        }
        (session, millis) = (session.reduce(Clock::Tick(FRAME)), millis + FRAME);
        assert!(millis < 90_000.0, "still playing at {}", session.playhead());
    }
}

fn watched(session: &Session, lines: &[&str]) -> Session {
    lines.iter().fold(session.clone(), |it, line| watch(start(&it, line)).session)
}

fn told(session: &Session, line: &str) -> Vec<String> {
    watch(start(session, line)).captions
}

fn stores_basket(session: &Session, node: u16) -> bool {
    view(session).nodes[&NodeId(node)].replica(&Key::new("basket").expect("a key")).is_some()
}

const PUT: &str = "c1 put basket milk via n5";

#[test]
fn a_put_has_four_captions_and_a_get_three() {
    let empty = cluster("nodes=5 latency=constant-4ms");
    assert_eq!(
        told(&empty, "c1 put basket milk via n1"),
        [
            "c1 writes basket.",
            "n1 sends A to n2 and n3.",
            "n1 needs W = 2 acknowledgements.",
            "Put succeeded: write quorum reached."
        ]
    );
    assert_eq!(told(&empty, PUT)[1], "n5 is not a replica, so it forwards to n1.");
    let get = told(&watched(&empty, &[PUT]), "c1 get basket via n2");
    assert_eq!(get, ["c1 reads basket.", "n2 needs R = 2 replies.", "c1 gets A, “milk”."]);
}

#[test]
fn versions_are_numbered_where_nodes_have_letters() {
    let captions = told(&cluster("nodes=3 names=\"A B C\""), "c1 put basket milk via n1");
    assert!(captions[1].starts_with("A sends version 1 to "), "{captions:?}");
}

#[test]
fn the_writes_have_a_caption_of_their_own_with_w_1() {
    let captions = told(&cluster("nodes=5 w=1"), "c1 put basket milk via n1");
    assert_eq!(captions[1], "n1 sends A to n2 and n3.");
}

#[test]
fn a_plain_put_plays_within_four_seconds() {
    let forwarded = watch(start(&Session::default(), PUT));
    assert!(forwarded.playing <= 7.0, "{} s, of which forwarding may take 3", forwarded.playing);
    let first = watch(start(&Session::default(), "c1 put basket milk via n1"));
    assert!(first.playing <= 4.0, "{} s", first.playing);
    let mut plain = 0;
    for seed in dynamo_seeds::seeds(100) {
        let put =
            watch(start(&cluster(&format!("nodes=5 seed={seed}")), "c1 put basket milk via n1"));
        // A slow message can cause a timeout.
        if put.captions.len() == 4 {
            plain += 1;
            assert!((2.0..=4.0).contains(&put.playing), "{seed}: {} s", put.playing);
        }
    }
    assert!(plain * 10 > dynamo_seeds::seeds(100).count() * 9, "{plain}");
}

#[test]
fn every_example_can_be_read_at_automatic_and_at_high_speed() {
    for example in RUNS {
        let opened =
            Session::default().reduce(Navigate::Open(Box::new(example.script().parse().unwrap())));
        for speed in [Speed::Automatic, Speed::Fixed(1, 1)] {
            let seen = watch(opened.reduce(Transport::Speed(speed)).reduce(Transport::Toggle));
            assert!(seen.captions.iter().all(|it| it.len() <= 90), "{:#?}", seen.captions);
        }
    }
}

#[test]
fn captions_that_come_too_quickly_are_skipped_and_do_not_stall_playback() {
    let lines = (0..400).map(|it| format!("at {}us set r={}\n", 1_000 + 100 * it, 1 + it % 2));
    let script = format!("dynamo 1\n{}until 50ms\n", lines.collect::<String>());
    let opened =
        Session::default().reduce(Navigate::Open(Box::new(script.parse().expect("a script"))));
    let seen = watch(opened.reduce(Transport::Toggle));
    assert!((3..20).contains(&seen.captions.len()) && seen.playing < 20.0, "{:?}", seen.captions);
}

#[test]
fn no_caption_of_a_command_contains_script_syntax() {
    let settings = SETTINGS.iter().filter(|it| it.is_live());
    let settings = settings.map(|it| format!("set {}={}", it.name, it.example));
    let commands = "strategy 1 tokens=8; strategy 2 tokens=8 partitions=64; strategy 3 partitions=32; \
        replicas 4; join n6 weight=2; set mode=primaries-2; set mode=local-quorum; \
        set latency=lognormal-4ms-15ms+0.01-pareto-1ms-2.5; set coordinator=asked; rot n1 k; \
        link n1 to n2 latency=constant-9ms loss=0.5; link n1 to n2; lose write c1.1 n1 n2; \
        delay write c1.1 n1 n2 by 5ms; clock n1 +2s drift=200; slow n1 4; restart n1; \
        workload clients=3 rate=5 reads=0.5 keys=5 skew=0 length=100ms";
    for command in settings.chain(commands.split("; ").map(String::from)) {
        let script = format!("dynamo 1\nat 1s {command}\nuntil 1.5s\n");
        let opened =
            Session::default().reduce(Navigate::Open(Box::new(script.parse().expect(&command))));
        let run = &opened.document.run;
        assert!(!run.index().steps.cues().is_empty(), "{command}");
        for Cue { moment, record: id, .. } in run.index().steps.cues() {
            let text = line(run, &run.get().view_at(*moment), Some(*id)).expect(&command).text;
            let is_syntax = |word: &str| {
                word.len() > 1 && word.contains('=')
                    || word.contains('-') && word.contains(|it: char| it.is_ascii_digit())
            };
            assert!(
                !text.split(' ').any(is_syntax) && !text.contains(&command),
                "{command}: {text}"
            );
        }
    }
}

#[test]
fn a_membership_change_has_a_few_captions_at_any_size() {
    for nodes in [5, 30] {
        let written = watched(&cluster(&format!("nodes={nodes}")), &[PUT]);
        let captions =
            watch(newcomer(&written).reduce(Action::in_turn(Preset::Tokens(8)))).captions;
        assert!((3..=6).contains(&captions.len()), "{captions:#?}");
    }
}

#[test]
fn a_workload_has_no_captions_for_its_requests() {
    let line = "workload clients=3 rate=50 reads=0.5 keys=5 skew=0 length=2s";
    let session = start(&cluster("nodes=5 exchange-every=100ms"), line);
    let run = session.document.run.clone().known_to(Time(2_000_000));
    assert!(run.index().keys.len() > 1);
    assert_eq!(
        run.index().steps.cues().iter().filter(|it| it.moment.time.0 < 2_000_000).count(),
        1
    );
}

#[test]
fn an_outage_is_told_from_the_hint_to_its_handoff() {
    let crashed = watched(&Session::default(), &["crash n3"]);
    let first = told(&crashed, "c1 put basket milk via n1");
    assert_eq!(first[5], "Sloppy quorum: n4 stores A as a hint for n3.");
    let written = watched(&crashed, &["c1 put basket milk via n1"]);
    assert_eq!(told(&written, "c1 put basket tea via n1")[1], "n1 sends B to n2 and fallback n4.");
    let all = told(&crashed, "c1 put basket milk via n1 w=3");
    assert_eq!(all[3..5], ["n1 waits for n3.", "n3 is down. Timeout: n1 sends A to fallback n4."]);
    assert_eq!(all[all.len() - 1], "Put succeeded: fallback n4 counted toward W.");
    // Meanwhile n4 offers the hint to the dead node, which is no handoff.
    let waited = written.reduce(Transport::Seek(dynamo_sim::Moment::at(Time(5_000_000))));
    assert_eq!(caption(&waited), first[5]);
    assert_eq!(
        told(&waited, "restart n3"),
        [
            "n3 is back. n4 suspects n3 until its next probe.",
            "Hinted handoff: n4 delivers A to n3.",
            "Handoff complete: n3 has A, and n4 deletes its hint."
        ]
    );
}

#[test]
fn a_get_in_a_partition_says_what_it_missed() {
    let lines =
        [PUT, "cut n1 n2 n5 c1 from n3 n4 c2", "c2 get basket via n3", "c2 put basket tea via n3"];
    let read = watched(&watched(&Session::default(), &lines), &["c1 get basket via n1"]);
    assert_eq!(caption(&read), "Stale read: c1 gets A and misses B.");
}

#[test]
fn a_wipe_of_several_nodes_ends_with_one_caption_for_all() {
    let script = "dynamo 1\nsetup nodes=3\nat 0s c1 put basket milk\nat 1s wipe n2\n\
                  at 1s wipe n1\nuntil 2s\n";
    let run = SharedRun::play(script.parse().expect("a script"));
    let step = run.index().steps.all().iter().find(|it| it.commands.len() == 2).cloned();
    let step = step.expect("the wipes");
    let caption = line(&run, &run.get().view_at(step.end), Some(step.record));
    assert_eq!(caption.expect("a caption").text, "n1 and n2 are down, and their disks are wiped.");
}

#[test]
fn a_wipe_at_any_point_of_a_repair_is_not_followed_by_its_success() {
    let mut repairing = watched(&cluster("nodes=5"), &[PUT, "wipe n3", "restart n3"]);
    let mut wipes = 0;
    loop {
        repairing = repairing.reduce(Transport::Step(Way::Forward));
        let mut wiped = start(&repairing, "wipe n3");
        assert!(caption(&wiped).starts_with("n3's disk is wiped"), "{}", caption(&wiped));
        for _ in 0..3 {
            wiped = wiped.reduce(Transport::Step(Way::Forward));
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
    let put = watched(&Session::default(), &[PUT]);
    let hinted = watched(&put, &["crash n3", "c1 put basket tea"]);
    for state in [&put, &hinted, &watched(&hinted, &["restart n3"])] {
        assert!(caption(&watched(state, &["crash n2"])).starts_with("n2 crashes"));
    }
}

#[test]
fn after_a_wipe_and_restart_a_get_comes_before_anti_entropy() {
    for seed in dynamo_seeds::seeds(12) {
        // A get while the node is down makes its coordinator suspect it.
        for between in [&[][..], &["c1 get basket via n1", "c1 get basket via n1"]] {
            let wiped = watched(
                &cluster(&format!("nodes=5 seed={seed} read-repair=off")),
                &[PUT, "wipe n3"],
            );
            let down = watched(&wiped, between);
            // If n3 acknowledged the put too late, a fallback has a hint for it.
            let has_hint =
                view(&down).nodes.values().any(|it| it.hints().any(|hint| hint.0 == NodeId(3)));
            let restarted = watched(&down, &["restart n3"]);
            // Playback waits for that hint, unless anti-entropy is faster and would hide the loss.
            let steps = restarted.document.run.index().steps.all();
            let mut later = steps.iter().filter(|step| step.start >= down.playhead());
            let first =
                later.find(|step| matches!(step.kind, StepKind::Handoff | StepKind::Repair));
            let is_handed_off = has_hint && first.is_some_and(|it| it.kind == StepKind::Handoff);
            let caption = caption(&restarted);
            assert_eq!(stores_basket(&restarted, 3), is_handed_off, "{seed}: {caption}");
        }
    }
    let lines = [PUT, "wipe n3", "restart n3", "c1 get basket via n5"];
    let mut session = watched(&cluster("nodes=5 read-repair=off"), &lines);
    assert!(!stores_basket(&session, 3));
    for words in ["lead to basket", "synchronized basket"] {
        session = watch(session.reduce(Transport::Advance(Way::Forward))).session;
        assert!(caption(&session).contains(words), "{}", caption(&session));
    }
    assert!(stores_basket(&session, 3));
}

#[test]
fn a_caption_does_not_outlast_its_fault() {
    let at = |lines: &str, millis: u64| {
        opened(&format!("setup nodes=5\nat 0s workload rate=20 length=unlimited\n{lines}"))
            .reduce(Select::Mode(Mode::Key))
            .reduce(Transport::Seek(Moment::at(Time(millis * 1_000))))
    };
    let play_to = |mut session: Session, millis: u64| {
        while session.playhead().time < Time(millis * 1_000) {
            assert!(session.player.is_playing());
            session = session.reduce(Clock::Tick(FRAME));
        }
        session
    };
    for (faults, remedy, words) in [
        ("at 1s crash n2\nat 1s cut n1 n2 c1 from n3 n4 n5 c2", "heal", "separates"),
        ("at 1s crash n3", "restart n3", "crashes"),
    ] {
        let scripted = at(&format!("{faults}\nat 1200ms {remedy}"), 900).reduce(Transport::Toggle);
        let scripted = play_to(scripted, 1_100);
        assert!(caption(&scripted).contains(words), "{}", caption(&scripted));
        let recovered = at(faults, 1_100).reduce(Action::InTurn(UserInput::Recover));
        for session in [recovered, scripted] {
            let text = caption(&play_to(session, 1_250));
            assert!(!text.is_empty() && !text.contains(words), "{text}");
        }
    }
}
