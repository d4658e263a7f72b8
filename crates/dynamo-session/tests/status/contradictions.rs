//! States in which the parts of a screen could easily disagree.

use dynamo_analysis::overview::Mode;
use dynamo_analysis::replicas::merged;
use dynamo_core::NodeId;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Jump, Navigate, Select, Session, Transport, UserInput};
use strum::VariantArray;

use super::agreement::{WIDE, assert_agrees};
use super::at_rest::texts;
use super::walks::later;
use super::{PUT, RECOVER, TRAFFIC, healed, status, summary};
use crate::integration::driver::{
    after, after_all, caption, clicked, command, key, labels, opened, script, view, waited,
    with_setup,
};

fn in_mode(mode: Mode, lines: &[&str]) -> Session {
    after_all(&Session::default().reduce(Select::Mode(mode)), lines)
}

/// The caption after so many seconds of a script, whose lines are separated by ` / `.
fn caption_at(lines: &str, mode: Mode, seconds: u64) -> String {
    caption(&later(&opened(&lines.replace(" / ", "\n")), seconds).reduce(Select::Mode(mode)))
}

#[test]
fn a_replica_that_lacks_a_sibling_is_behind_in_every_mode() {
    assert_eq!(Vec::from_iter(assert_agrees(&healed())), ["count", "tile", "trees"]);
    let split = after(&clicked(&[PUT]), Action::in_turn(Preset::Partition));
    let written = later(&split.reduce(command(TRAFFIC)), 2);
    assert!(assert_agrees(&after_all(&written, &["workload off", "heal"])).contains("count"));
}

#[test]
fn a_hint_is_not_called_a_copy_that_is_up() {
    let session = in_mode(Mode::Keys, &[PUT, "crash n3", PUT]);
    assert_eq!(texts(&session, WIDE, "legend.full"), ["3 replicas or hints up"]);
}

#[test]
fn the_disk_of_a_removed_node_does_not_count() {
    let lines = [PUT, "wipe n1", "restart n1", "wipe n2", "restart n2", "crash n3", "remove n3"];
    let session = clicked(&lines);
    assert_agrees(&session);
    assert!(merged(&view(&session), &key()).is_empty());
}

#[test]
fn gossip_counts_the_nodes_that_have_tiles() {
    let session = after(&in_mode(Mode::Gossip, &["leave n5"]), Action::in_turn(Preset::AddNode));
    assert_agrees(&session);
    assert_eq!(texts(&session, WIDE, "gossip.count"), ["5 of 5 know"]);
    assert_eq!(texts(&session, WIDE, ".state").len(), 5);
    // Sometimes the node that has left passes the news on.
    let relayed = "setup textbook\nleave n5\nat 9s join n6";
    let mut sources = (0..16).flat_map(|seed| {
        let script = relayed.replace("textbook", &format!("textbook seed={seed}"));
        texts(&later(&opened(&script), 15).reduce(Select::Mode(Mode::Gossip)), WIDE, ".state")
    });
    assert!(sources.any(|tile| tile.starts_with("via n5")));

    let session = in_mode(Mode::Gossip, &["join n6", "join n7"]);
    let step = labels(&session).iter().position(|label| label == "add n7").unwrap();
    assert_eq!(texts(&session.reduce(Transport::GoTo(step)), WIDE, "n7.state"), ["joining"]);
}

#[test]
fn a_change_that_cannot_move_its_keys_waits_in_every_mode() {
    for (fault, leave, reason) in [
        ("fill n4", "leave n1", "n4 has no room for the keys of n1."),
        ("cut n3 from n5", "leave n3", "n3 cannot send its keys to n5."),
    ] {
        for &mode in Mode::VARIANTS {
            let session = in_mode(mode, &[PUT, fault, leave]);
            assert!(caption(&session).ends_with(reason), "{mode:?}: {}", caption(&session));
            assert_eq!(status(&session).problems[1].detail, reason);
        }
    }
}

#[test]
fn a_weight_that_adds_keys_is_not_said_to_gain_little() {
    let inputs =
        [UserInput::AddKeys(48), Preset::AddNode.into(), Preset::Weight(NodeId(6), 2).into()];
    let press =
        |session: Session, input| session.reduce(Action::InTurn(input)).reduce(Jump::ToResult);
    let caption = caption(&inputs.into_iter().fold(in_mode(Mode::Keys, &[]), press));
    assert!(caption.contains("%, but stores 14 more keys"), "{caption}");
}

#[test]
fn a_remedy_that_cannot_work_is_not_offered() {
    let remedies = |session: &Session| -> Vec<String> {
        let stale = status(session).problems.last().cloned().unwrap();
        stale.remedies.into_iter().map(|remedy| remedy.label).collect()
    };
    let wiped = after_all(&with_setup("textbook read-repair=off"), &[PUT, "wipe n3", "restart n3"]);
    assert_eq!(remedies(&wiped), ["Anti-entropy"]);
    assert!(remedies(&after_all(&wiped, &["fill n3"])).is_empty());
}

#[test]
fn under_lossy_traffic_recover_all_only_ends_the_faults() {
    let broken = after_all(&with_setup("textbook loss=0.1"), &[TRAFFIC, "crash n3", "crash n2"]);
    let broken = waited(&broken, 1_000);
    let recovered = broken.reduce(RECOVER);
    assert_eq!(script(&recovered).matches("restart").count(), 2);
    assert!(!script(&recovered).contains("repair n"));
    let ahead = recovered.document.run.known_until().since(broken.playhead().time);
    assert!(ahead < dynamo_core::Duration::seconds(20), "{ahead:?}");
}

#[test]
fn undo_and_redo_name_recover_all() {
    let undone = after(&clicked(&["crash n3", "cut n1 from n2"]), RECOVER).reduce(Action::Undo);
    let notice = |session: &Session| session.notice().cloned().unwrap().text;
    assert_eq!(notice(&undone), "Undone: Recover all.");
    assert_eq!(notice(&undone.reduce(Action::Redo)), "Redone: Recover all.");
    assert_eq!(notice(&undone.reduce(Action::Undo)), "Undone: partition.");
}

#[test]
fn a_repair_finishes_waits_or_fails() {
    let wiped = clicked(&[PUT, "wipe n3", "restart n3"]);
    let end = |lines| caption(&after_all(&wiped, lines));
    assert_eq!(
        end(&["repair n3"]),
        "The repair on n3 is complete: its exchanges with all peers repaired 1 key."
    );
    assert_eq!(
        end(&["fill n3", "repair n3"]),
        "The repair on n3 failed, because its disk was full."
    );
    assert_eq!(
        caption(&after_all(&wiped, &["crash n2", "repair n3"])),
        "The repair on n3 fixed 1 key, but failed at n2, which is down."
    );

    let down = "setup textbook / put cart milk / wipe n3 / repair n2 / wait 10s / restart n3";
    assert_eq!(
        summary(&later(&opened(&down.replace(" / ", "\n")), 7)),
        "n3 is down. The repair on n2 waits for n3, which is down."
    );
    for mode in [Mode::Key, Mode::Keys] {
        assert_eq!(caption_at(down, mode, 12), "The repair on n2 failed at n3, which is down.");
    }
}

#[test]
fn captions_tell_what_explain_tells() {
    let removed = "/ put basket milk w=3 / crash n3 / remove n3 / delete basket / until 80s";
    for (lines, mode, seconds, text) in [
        (
            "/ put cart milk / delete cart / crash n1",
            Mode::Key,
            40,
            "n1 is down and has not agreed",
        ),
        (
            "/ put k milk / crash n4 / delete k",
            Mode::Key,
            40,
            "n1 has a hint for n4, which is down",
        ),
        (removed, Mode::Key, 45, "n1 fences the former member n3"),
        (removed, Mode::Key, 75, "n3 is fenced and its copy is ignored, so"),
        ("/ put basket tea / fill n1 / join n6", Mode::Key, 20, "n3 keeps its old copy of basket"),
        ("/ crash n5 / leave n3 / join n6 / restart n5", Mode::Key, 60, "n3 has left. Every node"),
        (
            "r=1 w=1 / at 0s partition n1 n2 from n3 n4 n5 / at 1s workload rate=10 length=5s",
            Mode::Keys,
            3,
            "sends all clients to n3, n4 and n5",
        ),
    ] {
        let caption = caption_at(&format!("setup textbook {lines}"), mode, seconds);
        assert!(caption.contains(text), "{lines}: {caption}");
    }
}

#[test]
fn a_quorum_that_is_lowered_with_n_says_so() {
    let notice = |n| clicked(&[PUT]).reduce(Action::in_turn(Preset::Replicas(n))).notice().cloned();
    assert_eq!(notice(1).unwrap().text, "A quorum cannot exceed N, so it is lowered to 1, too.");
    assert!(notice(2).is_none());
}

#[test]
fn several_hints_are_not_paired_with_the_wrong_fallbacks() {
    let text = summary(&clicked(&["crash n2", "crash n3", PUT]));
    assert!(text.contains("2 hints for n2 and n3 wait on 2 fallbacks."), "{text}");
}

#[test]
fn undo_names_steps_only_if_nothing_else_was_edited() {
    let session = clicked(&[PUT, "crash n3", "crash n4"]);
    let undone = |text: String| {
        let edited = session.reduce(Navigate::Edit(Box::new(text.parse().unwrap())));
        edited.reduce(Action::Undo).notice().cloned().unwrap().text
    };
    let text = script(&session);
    let shorter = text.lines().filter(|line| !line.ends_with("crash n3")).collect::<Vec<_>>();
    let shorter = shorter.join("\n");
    assert_eq!(undone(shorter.clone()), "Undone: deleting crash n3.");
    assert_eq!(undone(shorter.replace("crash n4", "crash n5")), "Undone: editing the script.");
    assert_eq!(undone("at 0s c2 get other".into()), "Undone: editing the script.");
}
