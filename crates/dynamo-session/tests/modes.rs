//! The first clicks of each mode teach its technique, also on a cluster that has been played with.

mod merkle;
mod shares;

use dynamo_analysis::overview::{Mode, Rumour};
use dynamo_scene::layout::Size;
use dynamo_session::commands::merkle::MerkleStep;
use dynamo_session::commands::presets::Preset;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Jump, Navigate, Select, Session, Transport, UserInput};
use itertools::Itertools;
use strum::VariantArray;

use super::driver::shapes::Picture;
use super::driver::{Case, asked, caption, command, key, labels, opened, script, view, waited};

/// Free play before a mode is chosen.
const PLAYED: [&[&str]; 7] = [
    &[],
    &["c2 put user ada"],
    &["c1 put basket milk", "join n6"],
    &["c1 put basket milk", "replicas 2"],
    &["c1 put basket milk", "strategy 1 tokens=32"],
    &["c1 put basket milk", "crash n3"],
    &["c1 put basket milk", "crash n1"],
];

fn press(session: &Session, input: impl Into<UserInput>) -> Session {
    session.reduce(Action::in_turn(input)).reduce(Jump::ToResult)
}

fn played(lines: &[&str], topic: Topic) -> Session {
    let click =
        |session: Session, line: &&str| session.reduce(command(line)).reduce(Jump::ToResult);
    lines.iter().fold(Session::default(), click).reduce(Select::Topic(topic))
}

fn error(session: &Session) -> &str {
    session.notice().filter(|notice| notice.is_error).map_or("", |notice| &notice.text)
}

/// The texts on the stage whose IDs contain this.
fn on_stage(session: &Session, id: &str) -> Vec<String> {
    let items = Picture::of(session, Size::new(700.0, 480.0)).items;
    let texts = items.iter().filter(|item| item.id.contains(id));
    texts.filter_map(|item| item.shape.text()).map(String::from).collect()
}

#[test]
fn choosing_a_mode_changes_nothing_in_the_run() {
    for (from, to) in
        Topic::VARIANTS.iter().copied().cartesian_product(Topic::VARIANTS.iter().copied())
    {
        let before = played(&["c1 put basket milk"], from);
        let after = before.reduce(Select::Topic(to));
        assert_eq!(after.selection.topic(), to);
        assert_eq!((script(&after), after.playhead()), (script(&before), before.playhead()));
        if to == Topic::Merkle {
            assert_eq!(after.mode(), Mode::Key);
        }
    }
}

#[test]
fn traffic_leaves_merkle_and_gossip_on_the_stage() {
    let start = |topic| played(&[], topic).reduce(command("workload rate=5")).selection.topic();
    assert_eq!(
        Topic::VARIANTS.iter().copied().map(start).collect_vec(),
        [Topic::Traffic, Topic::Traffic, Topic::Traffic, Topic::Merkle, Topic::Gossip]
    );
}

#[test]
fn the_steps_that_a_command_plays_past_leave_its_mode_alone() {
    let start = opened("setup textbook\nat 100ms put basket milk\nat 400ms get basket");
    let traffic =
        start.reduce(Transport::Rewind).reduce(command("workload rate=5 length=unlimited"));
    let resumed = traffic.reduce(Transport::Pause).reduce(Transport::Toggle);
    for session in [traffic, resumed] {
        let later = waited(&session, 3_000);
        let get = labels(&later).iter().position(|label| label.contains("get")).expect("a get");
        assert!(later.document.run.index().steps.over(later.playhead()) > get);
        assert_eq!(later.mode(), Mode::Keys);
        assert_eq!(later.reduce(Transport::GoTo(0)).reduce(Transport::GoTo(get)).mode(), Mode::Key);
    }
}

#[test]
fn a_replay_shows_each_step_in_its_own_mode() {
    let joined = press(&played(&["c1 put basket milk"], Topic::Gossip), Preset::AddNode);
    let start = joined.reduce(Transport::Rewind);
    assert_eq!(start.mode(), Mode::Key);
    assert_eq!(waited(&start.reduce(Transport::Toggle), 20_000).mode(), Mode::Gossip);
}

#[test]
#[ignore = "slow"]
fn each_mode_works_with_what_the_others_have_left() {
    for order in [Topic::AllKeys, Topic::Merkle, Topic::Gossip].into_iter().permutations(3) {
        let _case = Case(format!("{order:?}"));
        let mut session = played(
            &["c1 put basket milk", "crash n3", "c1 put basket tea", "restart n3"],
            Topic::OneKey,
        );
        for topic in order {
            session = session.reduce(Select::Topic(topic));
            session = match topic {
                Topic::AllKeys => shares::first_clicks(&session),
                Topic::Merkle => merkle::first_clicks(&session),
                _ => {
                    let joined = press(&session, Preset::AddNode);
                    let nodes = view(&joined).nodes.len();
                    assert!(on_stage(&joined, "").contains(&format!("{nodes} of {nodes} know")));
                    joined
                }
            };
        }
        let last = session.reduce(Select::Topic(Topic::OneKey)).reduce(Select::Focus(key()));
        let last = press(&last, Preset::CrashReplica)
            .reduce(command("c1 put basket jam"))
            .reduce(Jump::ToResult);
        assert_eq!(view(&last).nodes.values().flat_map(|node| node.hints()).count(), 1);
    }
}

#[test]
fn a_blocked_change_does_not_rest_on_gossip_that_spreads() {
    let cut = ("partition n3 from n1 n2 n4 n5", "the others cannot reach");
    for (fault, reason) in [("crash n3", "is down"), cut] {
        let blocked = played(&[fault, "replicas 4"], Topic::OneKey);
        let caption = caption(&blocked);
        let start = format!("The change to N = 4 waits for n3, which {reason}.");
        assert!(caption.starts_with(&start), "{caption}");
        assert!(caption.ends_with("This implementation needs every member."), "{caption}");
    }
}

#[test]
fn a_new_cluster_keeps_the_mode() {
    for &topic in Topic::VARIANTS {
        let new = played(&["c1 put basket milk"], topic).reduce(Navigate::Reset);
        assert_eq!((new.selection.topic(), view(&new).minted.len()), (topic, 0));
    }
}

#[test]
fn gossip_shows_the_end_of_a_suspicion_only_to_whoever_watched_it() {
    let outage = ["crash n3", "c1 put basket milk", "restart n3"];
    for before in [&[][..], &["join n6"]] {
        let late = played(&[before, &outage].concat(), Topic::Gossip);
        assert_eq!(caption(&late), caption(&played(before, Topic::Gossip)));
    }
    let watched =
        played(&outage[..2], Topic::Gossip).reduce(command(outage[2])).reduce(Jump::ToResult);
    assert_eq!(caption(&watched), "n3 has replied, so no node suspects it.");
}

#[test]
fn a_join_that_moves_many_keys_rests_on_its_news() {
    let mut session = played(&[], Topic::Merkle);
    for step in [MerkleStep::AddKeys, MerkleStep::MissWrite, MerkleStep::Compare] {
        session = press(&session, UserInput::Merkle(step));
    }
    for topic in [Topic::AllKeys, Topic::Gossip] {
        session = press(&session.reduce(Select::Topic(topic)), Preset::AddNode);
    }
    assert!(on_stage(&session, "").contains(&"7 of 7 know".into()), "{}", caption(&session));
}

#[test]
fn a_key_that_is_typed_during_a_conflict_keeps_the_focus() {
    let playing =
        played(&["c1 put basket milk"], Topic::OneKey).reduce(Action::in_turn(Preset::Conflict));
    let typed = playing.reduce(Select::Type(dynamo_core::Key::new("pet").unwrap()));
    assert_eq!(waited(&typed, 15_000).selection.focus, typed.selection.focus);
}

#[test]
fn a_new_cluster_has_the_chosen_size_and_is_undone() {
    let used = played(&["c1 put basket milk"], Topic::Gossip);
    let new = used.reduce(Navigate::NewCluster(9));
    assert_eq!(new.document.run.get().script().setup.nodes, 9);
    assert_eq!(new.selection.topic(), Topic::Gossip);
    assert!(new.reduce(Action::Undo).document.tree == used.document.tree);
}

#[test]
fn a_new_cluster_keeps_only_a_key_that_was_typed() {
    let pet = dynamo_core::Key::new("pet").unwrap();
    let typed = Session::default().reduce(Select::Type(pet.clone()));
    let used = press(&typed, Preset::Conflict);
    assert_eq!(used.reduce(Navigate::NewCluster(7)).selection.focus, Some(pet));
    let new = played(&["c1 put cart milk"], Topic::OneKey).reduce(Navigate::NewCluster(7));
    assert_eq!(new.selection.focus, Session::default().selection.focus);
}

#[test]
fn a_lost_disk_does_not_change_how_the_news_spread() {
    let spread = |lines: &[&str]| {
        let session = waited(&played(lines, Topic::Gossip), 5_000);
        match session.document.run.rumour(&view(&session), None, session.playhead()) {
            Rumour::Change(_, tellings, _) => tellings,
            other => panic!("{other:?}"),
        }
    };

    assert_eq!(
        spread(&["join n6", "wipe n2", "restart n2", "gossip n1 with n2"]),
        spread(&["join n6"])
    );
}

#[test]
fn another_run_does_not_open_in_the_merkle_mode_of_the_one_before() {
    let example = asked("#open=two-carts-merged-by-hand").expect("an example");
    assert_eq!(played(&[], Topic::Merkle).reduce(example).selection.topic(), Topic::OneKey);
}

#[test]
fn the_caption_accounts_for_hints_that_a_down_node_does_not_show() {
    let lines = ["crash n2", "crash n3", "c1 put basket milk via n1", "crash n4"];
    let text = caption(&played(&lines, Topic::AllKeys));
    assert!(text.contains("2 hints waiting (1 on n4)"), "{text}");
}
