//! What the captions say while the first clicks play.

use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Session};

use super::unwatched;
use crate::integration::driver::recording::Recording;
use crate::integration::driver::{
    after, after_all, caption, clicked, cluster, command, submitted, view,
};

fn texts(session: &Session, line: &str) -> Vec<String> {
    Recording::of(session, submitted(line)).texts()
}

#[test]
fn the_first_eight_requests_go_to_a_replica_and_name_their_quorum() {
    let mut session = Session::default();
    for number in 1..=8 {
        let [put, get] = ["put basket milk", "get basket"].map(|line| texts(&session, line));
        let node = if number <= 4 { "n1" } else { &put[1][..2] };
        assert_eq!(put[2], format!("{node} needs W = 2 acknowledgements."), "{put:?}");
        assert_eq!(get[1], format!("{node} needs R = 2 replies."), "{get:?}");
        session = after(&session, submitted("put basket milk"));
    }
    assert_eq!(
        texts(&clicked(&["set w=3"]), "put basket tea")[2],
        "n1 needs W = 3 acknowledgements."
    );
}

#[test]
fn it_is_said_once_that_any_node_can_coordinate_a_get() {
    let first = Recording::of(&unwatched(&[]), command("get basket via n5"));
    assert_eq!(first.texts()[1], "Any node can coordinate a get. n5 needs R = 2 replies.");
    assert_eq!(texts(&first.rest, "get basket via n4")[1], "n4 needs R = 2 replies.");
}

#[test]
fn a_put_in_a_partition_has_few_captions_and_ends_on_its_conflict() {
    let split = after(&clicked(&["put basket milk"]), Action::in_turn(Preset::Partition));
    let before = after_all(&split, &["put basket tea"]);
    for line in ["c2 put basket jam via n3", "c2 put basket jam via n4"] {
        let put =
            Recording::of(&after(&before, submitted(line)).reduce(Action::Undo), submitted(line));
        assert!(caption(&put.rest).contains("C conflicts with B."), "{:#?}", put.lines());
        assert!(put.texts().len() < 4, "{:#?}", put.lines());
    }
}

#[test]
fn a_key_is_said_to_change_hands_while_it_travels() {
    for (preset, text) in [
        (Preset::AddNode, "n6 takes over basket from n3."),
        (Preset::Replicas(4), " copies basket to its new replica n4."),
    ] {
        let mut frames = Recording::of(&unwatched(&[]), Action::in_turn(preset)).frames;
        frames.retain(|frame| {
            view(frame).flights.values().any(|flight| flight.message.as_write().is_some())
        });
        assert!(frames.len() >= 40, "{preset:?}: {} frames", frames.len());
        for frame in &frames[..40] {
            assert!(caption(frame).ends_with(text), "{}", caption(frame));
        }
    }
}

#[test]
fn a_delete_sends_a_tombstone() {
    assert_eq!(texts(&unwatched(&[]), "delete basket")[1], "n1 sends tombstone B to n2 and n3.");
}

#[test]
fn a_read_repair_names_all_of_its_replicas() {
    let lines = ["crash n2", "crash n3", "put basket milk w=1", "restart n2", "restart n3"];
    let mut texts = texts(
        &after_all(&cluster("nodes=3 exchange-every=never"), &lines),
        "get basket via n1 r=3",
    );
    texts.retain(|text| text.starts_with("Read repair"));
    assert!(
        !texts.is_empty() && texts.iter().all(|text| text.contains("n2") && text.contains("n3")),
        "{texts:?}"
    );
}

#[test]
fn a_strict_quorum_is_blamed_only_if_there_is_a_fallback() {
    for (nodes, crashed, is_blamed) in [(5, 2, true), (3, 2, false), (4, 3, false)] {
        let crashes = &["crash n2", "crash n3", "crash n4"][..crashed];
        let before = after_all(&cluster(&format!("nodes={nodes} mode=strict")), crashes);
        let texts = texts(&before, "put basket milk via n1").join(" ");
        assert_eq!(texts.contains("counts no fallbacks"), is_blamed, "{texts}");
    }
}
