//! The opening of "Why?" and the notes for a wrong result, which the page and the CLI share.

use dynamo_explain::narrative;
use dynamo_explain::review::Review;

/// What is said about the last wrong result of a textbook cluster. ` / ` separates lines.
fn why(lines: &str) -> String {
    let script = format!("setup textbook {}", lines.replace("/ ", "\n"));
    let (mut run, _) = Review::play(script.parse().expect("a script"));
    let rows = narrative::tell(&mut run).rows;
    rows.iter().rfind(|row| row.is_flagged).expect("a wrong result").sentences.join(" ")
}

#[track_caller]
fn assert_says(text: &str, part: &str) {
    assert!(text.contains(part), "“{part}” is not in: {text}");
}

#[test]
fn an_opening_about_the_network_begins_with_a_capital() {
    let requests = "at 0s c1.1 put basket milk via n1 / at 15ms c2.1 get basket via n3";
    for (fault, opening) in [
        ("delay write c1.1 n1 n3 by 1s", "A message was delayed. So c2’s get missed A"),
        ("link n1 to n3 latency=constant-1s", "A link was degraded. So c2’s get missed A"),
    ] {
        assert_says(&why(&format!("r=1 w=1 / at 0s {fault} / {requests}")), opening);
    }
}

const TWO_WIPES: &str =
    "seed=2 / put basket milk w=3 / wipe n1 n2 / restart n1 n2 / get basket via n1";

#[test]
fn every_responder_that_lost_the_write_is_named() {
    let text = why(TWO_WIPES);
    assert_says(&text, "Disk faults removed version A from n1 and n2.");
    assert_eq!(text.matches("removed").count(), 1, "{text}");
}

#[test]
fn an_opening_says_how_lost_data_reached_the_get() {
    assert_says(
        &why(TWO_WIPES),
        "n1 and n2 lost data. So c1’s get missed A: n1 and n2 responded after losing A.",
    );
}

#[test]
fn a_lost_hint_is_named_once_and_with_r() {
    let text = why(
        "/ put basket milk / crash n3 / put basket tea via n1 / wipe n4 / restart n4 / restart n3 \
         / get basket via n3 r=1",
    );
    assert_says(
        &text,
        "So c1’s get missed B: the hint for n3 was lost, and R = 1 let the get wait only for n3.",
    );
    assert_says(&text, "The hint for n3 was lost from the disk of n4. With R = 1, W = 2");
    assert!(!text.contains("removed"), "{text}");
}

#[test]
fn a_loss_that_the_get_did_not_feel_is_no_cause() {
    let text = why(
        "nodes=3 hinted-handoff=off / put basket milk / crash n3 / put basket tea via n1 / wipe n2 \
         / restart n2 n3 / get basket via n3 r=1",
    );
    assert_says(&text, "So c1’s get missed B: the quorums shared no node");
    assert!(!text.contains("removed"), "{text}");
}

#[test]
fn a_crash_without_which_the_read_is_as_stale_is_not_blamed() {
    let text = why(
        "nodes=6 / put basket milk / crash n2 n3 / put basket tea via n1 / crash n1 / wait 1s \
         / restart n2 n3 / wait 20ms / get basket via n2",
    );
    assert_says(&text, "n2 and n3 were down during the put. So c1’s get missed B");
}

#[test]
fn a_wiped_hint_is_not_said_to_await_its_handoff() {
    let text = why(
        "/ put basket milk / cut n1 n4 c1 from n2 n3 n5 c2 / put basket tea / wipe n4 / restart n4 \
         / c2 get basket",
    );
    // A replay without the wipe is as stale, so the wipe is not among the faults.
    assert_says(
        &text,
        "The network was partitioned. So c2’s get missed B: the write had counted a fallback, \
         which then lost its hint.",
    );
    assert_says(&text, "The hint for n2 was lost from the disk of n4.");
}

#[test]
fn a_lost_write_is_explained_by_who_had_stored_it() {
    for (lines, holders) in [
        ("w=1 mode=strict / cut n1 c1 from n2 n3 n4 n5 / put basket milk via n1 / wipe n1", "n1"),
        // The disk is wiped before the acknowledgement arrives.
        (
            "w=1 mode=strict / at 0s cut n1 c1 from n2 n3 n4 n5 \
             / at 0s link n1 to c1 latency=constant-100ms / at 0s c1 put basket milk via n1 \
             / at 50ms wipe n1",
            "n1",
        ),
        ("/ put basket milk w=3 / wipe n1 n2 n3", "n1, n2 and n3"),
    ] {
        assert_says(&why(lines), &format!("A was lost: only {holders} had stored it."));
    }
}
