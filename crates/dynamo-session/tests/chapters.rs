//! The chapters of the guided path, and the controls that scale the cluster.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_analysis::overview::{Mode, share, share_range};
use dynamo_core::{ClientId, NodeId};
use dynamo_scene::layout::Size;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{
    Action, Clock, Jump, Select, Session, Touring, Transport, UserInput,
};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::insight::Insight;
use dynamo_session::tour::suggestion::TourStep;
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Time, hold};

use crate::integration::driver::{after, caption, command, script, view};
use expect_test::expect_file;
use itertools::Itertools;

use super::insights::assert_true;
use super::narration::watch;

/// Presses Next to the end of a chapter. Returns each label with the caption of its result.
fn follow(mut session: Session, chapter: Chapter) -> Vec<String> {
    let mut told = Vec::new();
    while let Some(next) = session.suggestion().filter(|it| it.chapter == chapter) {
        if matches!(next.step, TourStep::Enter(_) | TourStep::End) {
            break;
        }
        session = after(&session, Touring::Next);
        assert_true(&session);
        told.push(format!("{}: {}", next.label, caption(&session)));
        assert!(
            told.len() < 30 && session.notice().is_none_or(|it| !it.is_error),
            "{:?} {told:#?}",
            session.notice()
        );
    }
    told
}

fn enter(chapter: Chapter) -> Session {
    Session::default().reduce(Touring::Chapter(chapter))
}

/// The words on the stage of a laptop and of a phone, a line for each.
fn stage_words(session: &Session) -> String {
    let line = |(name, size)| {
        let items =
            RingData::of(session, session.playhead()).items(Frame { size, has_power: true });
        format!("{name}: {}\n", items.iter().filter_map(|item| item.shape.text()).join(" | "))
    };
    [("laptop", Size::new(838.0, 540.0)), ("phone", Size::new(390.0, 320.0))].map(line).concat()
}

/// `tour.txt` has every stop as a visitor reads it, and `UPDATE_EXPECT=1` rewrites it.
#[test]
fn the_button_alone_tells_the_story_in_at_most_36_presses_and_six_minutes() {
    let (mut session, mut chapters, mut seconds) = (enter(Chapter::Handoff), Vec::new(), 0.0);
    let (mut told, mut words, mut watching) = (String::new(), 0, 0.0);
    let mut snapshot = String::new();
    loop {
        let is_new = chapters.last() != session.chapter().as_ref();
        if session.mode() == Mode::Key && !is_new {
            let seen = watch(session);
            (words, watching) = (words + seen.words, watching + seen.seconds);
            (session, seconds) = (seen.session, seconds + seen.seconds);
        }
        while session.player.is_playing() {
            (session, seconds) = (session.reduce(Clock::Tick(20.0)), seconds + 0.02);
        }
        let (next, insight) = (session.suggestion().expect("a step"), assert_true(&session));
        let caption = RingData::of(&session, session.playhead()).caption(session.caption());
        let caption = caption.unwrap_or_default();
        assert!(!insight.text.is_empty() && !insight.text.contains(&caption), "{insight:?}");
        let Insight { heading, text, verdict, .. } = insight;
        assert_eq!(verdict, None, "the question was skipped");
        let buttons = next.prediction.map_or(next.label, |it| it.answers().join(" | "));
        let stop = format!("({caption})\n# {heading}\n{text}\n{} [{buttons}]\n\n", next.question);
        snapshot += &(stage_words(&session) + &stop);
        told += &stop;
        chapters.push(next.chapter);
        if next.step == TourStep::End {
            break;
        }
        assert!(chapters.len() <= 36, "{told}");
        // Two seconds to read the button and press it.
        (session, seconds) = (session.reduce(Touring::Next), seconds + 2.0);
    }
    expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/tests/tour.txt")].assert_eq(&snapshot);
    assert_terms_are_defined_where_they_first_appear(&told);
    assert!(chapters.into_iter().dedup().eq(Chapter::all()));
    assert!(words as f64 / watching * 60.0 <= 250.0, "{words} words in {watching} s");
    assert!(seconds <= 360.0, "{seconds} s");
}

#[test]
fn the_same_race_is_stale_with_small_quorums_only() {
    let (mut session, mut stale) = (enter(Chapter::Quorums), Vec::new());
    while session.suggestion().expect("a step").step != TourStep::TimeOut {
        session = after(&session, Touring::Next);
        let view = view(&session);
        let Some((_, get)) = view.requests.last_of(ClientId(2)) else { continue };
        let Some((_, Ended::Found { siblings }, _)) = &get.ended else { panic!("{get:?}") };
        let (put, _) = view.requests.last_of(ClientId(1)).expect("a put");
        assert!(view.nodes.values().all(|it| it.is_up()) && hold::held(&view).count() == 1);
        stale.push((get.started.needed, siblings[0].request != put));
    }
    assert_eq!(stale, [(1, true), (2, false)]);
}

#[test]
fn the_stale_read_is_shown_after_a_detour_has_ended_the_race() {
    let mut racing = enter(Chapter::Quorums);
    while hold::held(&view(&racing)).count() == 0 {
        racing = after(&racing, Touring::Next);
    }
    let (held, _) = hold::held(&view(&racing)).next().expect("a held write");
    let release = dynamo_session::trace::hold::release(&view(&racing), held).expect("a command");
    for detour in [Action::in_turn(release), command("crash n3"), command("c2 get basket via n1")] {
        let mut session = after(&racing, detour);
        let mut has_stale_read = false;
        for _ in 0..10 {
            if session.suggestion().expect("a step").step == TourStep::Repeat {
                break;
            }
            session = after(&session, Touring::Next);
            assert_true(&session);
            has_stale_read |= session.document.run.audit().flags().iter().any(|flag| flag.is_stale);
        }
        assert!(has_stale_read, "{}", script(&session));
    }
}

#[test]
fn chapters_end_after_a_detour() {
    let line = |it: &str| Action::in_turn(it.parse::<dynamo_sim::Command>().expect(it));
    for chapter in [Chapter::Quorums, Chapter::Scaling, Chapter::Gossip] {
        for detour in [
            line("crash n1"),
            Action::in_turn(Preset::Partition),
            Action::InTurn(UserInput::Tokens(4)),
            Action::Transport(Transport::Seek(Moment::at(Time(5_000_000)))),
            Action::in_turn(Preset::RemoveNode(NodeId(2))),
        ] {
            let session = after(&after(&enter(chapter), Touring::Next), detour);
            assert_true(&session);
            follow(session, chapter);
        }
    }
}

#[test]
fn more_tokens_in_free_play_are_compared_with_one_hashed_token() {
    let even = after(
        &Session::default().reduce(Select::Mode(Mode::Keys)),
        Action::InTurn(UserInput::AddKeys(48)),
    );
    let more = after(&even, Action::InTurn(UserInput::Tokens(8)));
    assert!(
        caption(&more).ends_with("3–30% with one hashed token each. The start was spaced by hand."),
        "{}",
        caption(&more)
    );
    assert_eq!(view(&more).minted.len(), 48);
    assert_eq!(share_range(&view(&more.reduce(Action::Undo)).ring), [20, 20]);
    assert_eq!(
        share_range(&view(&after(&even, Action::InTurn(UserInput::Tokens(1)))).ring),
        [3, 30]
    );
}

#[test]
fn twice_the_weight_gives_a_node_about_twice_the_share() {
    let session = after(
        &enter(Chapter::Scaling).reduce(Jump::ToResult),
        Action::InTurn(UserInput::Tokens(128)),
    );
    let view = view(&after(&session, Action::in_turn(Preset::Weight(NodeId(2), 2))));
    let own = f64::from(share(&view.ring, NodeId(2)));
    assert!((1.7..2.3).contains(&(own / ((100.0 - own) / 4.0))), "{own}");
    assert_eq!(view.nodes.values().map(|it| it.disk.len()).sum::<usize>(), 96);
}

#[test]
fn a_weight_that_cannot_be_changed_now_is_refused_with_what_to_do() {
    let down = after(&Session::default(), Action::in_turn(Preset::CrashReplica));
    let refused = down.reduce(Action::in_turn(Preset::Weight(NodeId(1), 2)));
    assert!(refused.notice().cloned().is_some_and(|it| it.is_error && it.text.contains("restart")));
    assert_eq!(refused.document, down.document);
}

fn assert_terms_are_defined_where_they_first_appear(told: &str) {
    let told = told.to_lowercase();
    // The question and the button belong to the stop that answers them.
    let stops =
        told.trim().split("\n\n").filter_map(|it| Some(it.rsplit_once('\n')?.0)).collect_vec();
    for (term, definition) in [
        ("replica", "three nodes, its *replicas*"),
        ("coordinator", "*coordinator*, which handles"),
        ("preference list", "*preference list*, which runs"),
        ("fallback", "stand in as *fallbacks*"),
        ("hint", "as a *hint*"),
        ("primaries", "primaries, the key’s own replicas"),
        ("suspect", "down: they missed a reply"),
        ("stale", "this *stale read* missed"),
        ("context", "a *context*, a record"),
        ("sibling", "both, as *siblings*"),
        ("vector clock", "a *vector clock* counts"),
        ("read repair", "this *read repair*"),
        ("last write wins", "under *last write wins*"),
        ("token", "called *tokens*"),
        ("gossip", "called *gossip*"),
    ] {
        let first = stops.iter().find(|it| it.contains(term)).expect(term);
        assert!(first.contains(definition), "{term} in {first}");
    }
    // Readers have misunderstood these, and nothing times out before the second chapter.
    for words in ["hint:", "unread", "on paper", "dot"] {
        assert!(!told.contains(words), "{words}");
    }
    assert!(!told[..told.find("chapter 2").expect("a button")].contains("timeout"));
}
