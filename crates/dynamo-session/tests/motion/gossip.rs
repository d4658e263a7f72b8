//! A viewer can follow the news from node to node, and sees that a suspicion does not spread.

use dynamo_analysis::gossip;
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_session::commands::presets::Preset;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Clock, Jump, Select, Session, UserInput};
use itertools::Itertools;

use super::modes::{EARLIER, Viewing, watch_twice};
use super::{PUT, assert_dial, sizes, unwatched};
use crate::integration::driver::recording::{Recording, TICK, shapes};
use crate::integration::driver::{after, caption, cluster, command, view};

const ADD_NODE: Action = Action::InTurn(UserInput::Preset(Preset::AddNode));
const ANY_ACTION: [usize; 2] = [15_000, 6_000];

fn gossip_after(lines: &[&str]) -> Session {
    unwatched(lines).reduce(Select::Mode(Mode::Gossip))
}

/// The ends of the arrows of a kind.
fn arrows(session: &Session, kind: &str) -> Vec<[String; 2]> {
    let ends = |id: &str| match id.split('.').collect_vec()[..] {
        [first, from, to] if first == kind => Some([from, to].map(String::from)),
        _ => None,
    };
    shapes(session, sizes()[0]).iter().filter_map(|item| ends(&item.id)).collect()
}

/// Asserts that so many arrows appear, each while a caption names it and after it was seen to grow.
fn assert_followed(viewing: &Viewing, count: usize) {
    let Viewing { recording, least } = viewing;
    let told = arrows(&recording.rest, "told");
    for [from, to] in &told[told.len() - count..] {
        let sentence = format!("{from} tells {to}.");
        let frames = recording
            .frames
            .iter()
            .filter(|frame| caption(frame).contains(&sentence))
            .collect_vec();
        assert!(frames.len() * TICK >= *least, "{sentence} {:#?}", recording.lines());
        let knows = |frame: &Session| {
            gossip::latest(&view(frame))
                .is_some_and(|spread| spread.informed.iter().any(|node| node.to_string() == *to))
        };
        let early = frames[least / TICK - 1];
        assert!(!knows(early) && knows(frames[frames.len() - 1]), "{sentence}");
        assert!(
            shapes(early, sizes()[1]).iter().any(|item| item.class == "arrow hop"),
            "{sentence}"
        );
    }
    viewing.assert_motion();
}

#[test]
fn each_hop_has_its_caption_and_its_time_after_ordinary_free_play() {
    for earlier in EARLIER {
        for viewing in watch_twice(&gossip_after(earlier), &ADD_NODE, ANY_ACTION) {
            let (rest, texts) = (&viewing.recording.rest, viewing.recording.texts());
            let running = view(rest).nodes.values().filter(|node| node.is_up()).count();
            assert_followed(&viewing, running - 1);
            assert!(texts[0].starts_with("An administrator told n"), "{texts:?}");
            let result = if earlier == ["crash n4"] { "but not n4" } else { "reached every node" };
            assert!(caption(rest).contains(result), "{texts:?}");
        }
    }
}

#[test]
fn hops_are_followed_with_the_keys_and_tokens_that_other_modes_have_left() {
    let inputs =
        [UserInput::AddKeys(48), UserInput::Tokens(128), Preset::Weight(NodeId(5), 2).into()];
    let before = inputs.into_iter().fold(gossip_after(&[]), |session, input| {
        session.reduce(Action::InTurn(input)).reduce(Jump::ToResult)
    });
    for viewing in watch_twice(&before, &ADD_NODE, ANY_ACTION) {
        assert_followed(&viewing, 5);
    }
}

#[test]
fn the_departure_of_the_selected_node_is_followed_too() {
    let selected = gossip_after(&[]).reduce(Select::Pick(Some(Pick::Node(NodeId(3)))));
    let recording = Recording::of(&selected, Action::in_turn(Preset::RemoveNode(NodeId(3))));
    assert_followed(&Viewing { recording, least: 800 }, 4);
}

#[test]
fn the_news_stops_at_a_partition_and_continues_after_heal() {
    let split = gossip_after(&[]).reduce(Action::in_turn(Preset::Partition));
    let [first, _] = watch_twice(&split, &ADD_NODE, ANY_ACTION);
    assert_followed(&first, 3);
    let stopped = split.reduce(ADD_NODE).reduce(Jump::ToResult);
    let far = gossip::latest(&view(&stopped)).expect("a change").uninformed.iter().join(" and ");
    assert_eq!(
        caption(&stopped),
        format!("The update stops at the partition: it cannot reach {far}.")
    );
    let blocked = arrows(&stopped, "blocked");
    assert!(!blocked.is_empty() && blocked.iter().all(|[_, to]| far.contains(to)), "{blocked:?}");
    for viewing in watch_twice(&stopped, &command("heal"), ANY_ACTION) {
        assert_followed(&viewing, 2);
        assert!(arrows(&viewing.recording.frames[0], "blocked").is_empty());
        assert!(caption(&viewing.recording.rest).contains("reached every node"));
    }
}

#[test]
fn a_suspicion_comes_from_a_timeout_and_does_not_spread() {
    for earlier in EARLIER {
        let before = gossip_after(earlier);
        let key = before.selection.focus.clone().expect("a key");
        let replicas = view(&before).primaries(&key);
        let (via, down) = (replicas[0], replicas[replicas.len() - 1]);
        let crashed = before.reduce(Action::in_turn(Preset::CrashReplica));
        let viewings =
            watch_twice(&crashed, &command(&format!("put {key} tea via {via}")), [9_000, 4_000]);
        viewings.iter().for_each(Viewing::assert_motion);
        let put = &viewings[0].recording;
        assert_dial(
            put,
            &format!("{via} sends {down} a request, and waits for a reply."),
            &down.to_string(),
        );
        let local = format!("Failure detection is local: only {via} suspects n");
        assert!(caption(&put.rest).starts_with(&local), "{earlier:?}: {:?}", put.texts());
    }
}

#[test]
fn a_large_cluster_has_fewer_captions_within_the_same_limit() {
    let large = cluster("nodes=24").reduce(Select::Mode(Mode::Gossip));
    for Viewing { recording, .. } in watch_twice(&large, &ADD_NODE, ANY_ACTION) {
        let texts = recording.texts();
        assert!(texts[..4].iter().all(|text| text.contains(" tells ")), "{texts:?}");
        assert_eq!(texts[texts.len() - 2], "The gossip continues.");
    }
}

#[test]
fn with_reduced_motion_each_hop_has_a_still() {
    let next = |still: &Session| still.player.is_playing().then(|| still.reduce(Clock::Still));
    let stills = std::iter::successors(Some(gossip_after(&[]).reduce(ADD_NODE)), next);
    let texts = stills.map(|still| caption(&still)).dedup().collect_vec();
    assert_eq!(texts, Recording::of(&gossip_after(&[]), ADD_NODE).texts());
}

#[test]
fn another_mode_takes_over_in_the_middle_and_has_seen_nothing() {
    let join = Recording::of(&gossip_after(&[]), ADD_NODE);
    let switched = join.frames[20].reduce(Select::Mode(Mode::Keys));
    assert_eq!(caption(&switched), "n6 is joining. Keys travel to their new owners.");
    let unseen = Recording::of(&gossip_after(&[]), command(PUT)).rest.reduce(Action::Undo);
    let [after_gossip, fresh] = [unseen.reduce(Select::Mode(Mode::Key)), unwatched(&[])]
        .map(|before| Recording::of(&before, command(PUT)).millis());
    assert_eq!(after_gossip, fresh);
}

#[test]
fn a_request_that_brings_no_news_shows_its_result() {
    for earlier in [&[][..], &["join n6"]] {
        let entered = unwatched(earlier).reduce(Select::Topic(Topic::Gossip));
        assert!(!caption(&entered).contains("Put"), "{}", caption(&entered));
        let read = after(&entered, command("c1 get basket"));
        assert!(caption(&read).starts_with("c1 gets A"), "{}", caption(&read));
    }
}

#[test]
fn a_departure_is_told_to_end() {
    let left = after(&gossip_after(&[]), Action::in_turn(Preset::RemoveNode(NodeId(5))));
    assert!(caption(&left).ends_with(" n5 has left."), "{}", caption(&left));
}
