//! The chapters of the guided path, and the controls that scale the cluster.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_core::NodeId;
use dynamo_scene::overview::{share, share_range};
use dynamo_sim::View;
use dynamo_web::run::chapter::Chapter;
use dynamo_web::run::presets::Preset;
use dynamo_web::run::selection::Mode;
use dynamo_web::run::session::{Action, Session};
use dynamo_web::run::sight::Sight;
use dynamo_web::run::suggestion::Step;
use itertools::Itertools;

use super::narration::watch;

fn view(session: &Session) -> View {
    session.document.run.get().view_at(session.playhead())
}

fn caption(session: &Session) -> String {
    Sight::of(session, session.playhead()).caption(None).unwrap_or_default()
}

fn after(session: &Session, action: Action) -> Session {
    let mut session = session.reduce(action);
    while session.player.is_playing() {
        session = session.reduce(Action::Still);
    }
    session
}

/// Presses Next to the end of a chapter. Returns each label with the caption of its result.
fn follow(mut session: Session, chapter: Chapter) -> Vec<String> {
    let mut told = Vec::new();
    while let Some(next) = session.suggestion().filter(|it| it.chapter == chapter) {
        if matches!(next.step, Step::Enter(_) | Step::End) {
            break;
        }
        session = after(&session, Action::Next);
        told.push(format!("{}: {}", next.label, caption(&session)));
        assert!(
            told.len() < 30 && session.notice.as_ref().is_none_or(|it| !it.is_error),
            "{:?} {told:#?}",
            session.notice
        );
    }
    told
}

fn enter(chapter: Chapter) -> Session {
    Session::default().reduce(Action::Chapter(chapter))
}

#[test]
fn next_alone_covers_all_chapters_within_six_minutes_and_ends() {
    let (mut session, mut chapters, mut seconds) = (enter(Chapter::Handoff), Vec::new(), 0.0);
    loop {
        let next = session.suggestion().expect("a step");
        chapters.push(next.chapter);
        assert!(chapters.len() < 50, "{}", next.label);
        if next.step == Step::End {
            break;
        }
        session = session.reduce(Action::Next);
        if session.mode() == Mode::Key {
            let seen = watch(session);
            (session, seconds) = (seen.session, seconds + seen.seconds);
        } else {
            while session.player.is_playing() {
                (session, seconds) = (session.reduce(Action::Tick(20.0)), seconds + 0.02);
            }
            // The caption is read at 250 words a minute once the picture is still.
            seconds += caption(&session).split(' ').count() as f64 * 0.24;
        }
        // Two seconds to read the button and press it.
        seconds += 2.0;
    }
    println!("{} presses, {seconds} s", chapters.len());
    assert_eq!(chapters.into_iter().dedup().collect_vec(), Chapter::ALL);
    assert!(seconds <= 360.0, "{seconds} s");
}

#[test]
fn a_chapter_that_is_entered_directly_is_about_its_own_subject() {
    for (chapter, subject, earlier) in [
        (Chapter::Handoff, "Handoff complete", "partition"),
        (Chapter::Conflicts, "siblings", "crash"),
        (Chapter::Repair, "Anti-entropy", "partition"),
    ] {
        let told = follow(enter(chapter), chapter).join("\n");
        assert!(told.contains(subject) && !told.contains(earlier), "{told}");
    }
}

#[test]
fn scaling_shows_why_virtual_nodes_exist() {
    assert_eq!(
        follow(enter(Chapter::Scaling), Chapter::Scaling),
        [
            "add 96 keys: Every replica is current. Nodes store from 4 to 31 keys.",
            "add a node: n6 got 7 keys from n4. Nothing else moved.",
            "remove n5: n5 left. 24 keys went to n6.",
            "use 32 tokens each: With the new tokens, nodes own 18% to 26% of the ring; before, 2% to 40%.",
            "remove n4: n4 left. 15 keys went to n1, n2, n3 and n6.",
            "add a large node: With weight 2, n7 owns 33% of the ring, and took 34 keys.",
            "keep 3 replicas: N is now 3, so 192 replicas were copied to the next nodes.",
            "crash n3: n3 is down. Every key still has a current copy in reach.",
            "write 24 more keys: n3 is down. 18 replicas missing and 18 hints waiting.",
            "crash n1 and n6: Every copy of 11 keys is down. The data is safe on disk, but no read can reach it.",
            "restart 3 nodes: Every replica is current. Nodes store from 64 to 98 keys."
        ]
    );
}

#[test]
fn gossip_shows_the_spread_of_a_join_and_a_local_suspicion() {
    assert_eq!(
        follow(enter(Chapter::Gossip), Chapter::Gossip),
        [
            "add a node: Gossip between random pairs reached every node in 0.52 s.",
            "crash n2: n2 is down, but no node notices until a request to it times out.",
            "put as c1: Failure detection is local: only n8 suspects n2.",
            "restart n2: n2 has replied, so no node suspects it."
        ]
    );
}

#[test]
fn the_later_chapters_end_after_a_detour() {
    let line = |it: &str| Action::Do(it.parse().expect(it));
    for chapter in [Chapter::Scaling, Chapter::Gossip] {
        for detour in [
            line("crash n1"),
            Action::Preset(Preset::Partition),
            Action::Tokens(4),
            Action::Preset(Preset::RemoveNode(NodeId(2))),
        ] {
            let session = after(&after(&enter(chapter), Action::Next), detour);
            follow(session, chapter);
        }
    }
}

#[test]
fn more_tokens_in_free_play_are_compared_with_the_even_ring() {
    let even = after(&Session::default().reduce(Action::Mode(Mode::Keys)), Action::AddKeys(48));
    let more = after(&even, Action::Tokens(8));
    assert!(caption(&more).ends_with("spaced by hand, at 20% each."), "{}", caption(&more));
    assert_eq!(view(&more).minted.len(), 48);
    assert_eq!(share_range(&view(&more.reduce(Action::Undo)).ring), [20, 20]);
    assert_eq!(share_range(&view(&after(&even, Action::Tokens(1))).ring), [3, 30]);
}

#[test]
fn twice_the_weight_gives_a_node_about_twice_the_share() {
    let session = after(&after(&enter(Chapter::Scaling), Action::AddKeys(48)), Action::Tokens(128));
    let view = view(&after(&session, Action::Preset(Preset::Weight(NodeId(2), 2))));
    let own = f64::from(share(&view.ring, NodeId(2)));
    assert!((1.7..2.3).contains(&(own / ((100.0 - own) / 4.0))), "{own}");
    assert_eq!(view.nodes.values().map(|it| it.disk.len()).sum::<usize>(), 48);
}

#[test]
fn a_weight_that_cannot_be_changed_now_is_refused_with_what_to_do() {
    let down = after(&Session::default(), Action::Preset(Preset::CrashReplica));
    let refused = down.reduce(Action::Preset(Preset::Weight(NodeId(1), 2)));
    assert!(refused.notice.is_some_and(|it| it.is_error && it.text.contains("restart")));
    assert_eq!(refused.document, down.document);
}
