//! What the log and the inspectors say, and which commands a node offers.

use dynamo_core::NodeId;
use dynamo_session::commands::node_menu::items;
use dynamo_session::session::Session;
use dynamo_session::shown::log::LogEntry;
use dynamo_session::shown::phrase::{Part, Phrase};
use dynamo_session::shown::{Shown, node};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::EventId;

use super::driver::{after_all, clicked, cluster, key, opened, runs, shown};

const OUTAGE: [&str; 3] = ["c1 put basket milk via n1", "crash n3", "c1 put basket tea via n1"];

fn at_rest(session: &Session) -> Shown {
    Shown { focus: Some(key()), ..shown(session, session.playhead()) }
}

/// A rejected command is left out, because it is quoted as it was typed.
fn log(shown: &Shown) -> Vec<Phrase> {
    let is_rejected = |id| {
        matches!(shown.run.get().trace().get(id).unwrap().event, TraceEvent::CommandRefused { .. })
    };
    let ids = (0..shown.events as u32).map(EventId).filter(|id| !is_rejected(*id));
    let entries = ids.filter_map(|id| Some(LogEntry::of(shown, &shown.run.row_of(id)?.row)));
    entries.flat_map(|entry| [entry.what, entry.note]).collect()
}

fn texts(phrases: &[Phrase]) -> Vec<String> {
    phrases.iter().map(ToString::to_string).collect()
}

#[test]
fn the_log_uses_the_letters_colours_and_values_of_the_ring() {
    let more =
        ["c2 put basket jam context none", "c1 get basket", "c1 delete basket", "c2 put c2.2 Ada"];
    let log = log(&at_rest(&after_all(&clicked(&OUTAGE), &more)));
    let all = texts(&log);
    for row in [
        "put basket B tea",
        "put B with context A",
        "suspects n3: timeout on put B",
        "hint B for n3",
        "stores B tea for n3",
        "get returned B tea C jam",
        "delete D with context B C",
        "put A of c2.2 succeeded",
    ] {
        assert!(all.iter().any(|text| text == row), "{row}: {all:#?}");
    }
    for (name, hue, value) in [("B", Some("v1"), "tea"), ("A", None, "Ada")] {
        let chip = Part::Version { name: name.into(), hue, value: Some(value.into()) };
        assert!(log.iter().any(|phrase| phrase.parts.contains(&chip)), "{chip:?}");
    }
}

#[test]
fn a_row_of_a_client_does_not_name_the_client_again() {
    let session = opened(
        "dynamo 1\nsetup nodes=1 n=1 r=1 w=1 retries=1\nat 0s crash n1\n\
         at 100ms c2 put basket milk\nat 2s c2 get basket\nuntil 5s\n",
    );
    let end = dynamo_sim::Moment::end_of(session.document.run.index().known_until);
    let all = texts(&log(&Shown { focus: Some(key()), ..shown(&session, end) }));
    for start in ["put: ", "get: ", "retries get"] {
        assert!(all.iter().any(|text| text.starts_with(start)), "{start}: {all:#?}");
    }
    assert!(!all.iter().any(|text| text.contains("c2's")), "{all:#?}");
}

#[test]
fn no_row_of_the_log_has_a_dot_or_the_id_of_a_request() {
    let mut rows = 0;
    for (name, script) in runs::all(4) {
        let session = opened(&script.to_string());
        let end = dynamo_sim::Moment::end_of(session.document.run.index().known_until);
        // Only the entry that a full vector clock drops has no other name.
        for text in
            texts(&log(&shown(&session, end))).iter().filter(|text| !text.contains("the clock of"))
        {
            let has_id = text.as_bytes().windows(4).any(|part| {
                matches!(part, [b'c', _, b'.', b'0'..=b'9'] | [b'n', _, b':' | b'@', b'0'..=b'9'])
            });
            assert!(!has_id, "{name}: {text}");
            rows += 1;
        }
    }
    assert!(rows > 2_000, "{rows}");
}

#[test]
fn a_node_says_why_it_suspects_another_and_what_it_waits_for() {
    let shown = at_rest(&clicked(&OUTAGE));
    let since = shown.view.nodes[&NodeId(1)].suspects[&NodeId(3)];
    let reason = node::suspicion(&shown, NodeId(1), NodeId(3), since).expect("a reason");
    assert_eq!(reason.to_string(), "No reply from n3 to put B within 25 ms.");
    let waits = |id| texts(&node::waits(&shown, NodeId(id), &shown.view.nodes[&NodeId(id)]));
    assert_eq!(waits(1), ["A late response from n3 to put B"]);
    assert_eq!(waits(4), ["A handoff of its hints to n3"]);
    assert!(waits(2).is_empty() && waits(3).is_empty());
}

#[test]
fn a_node_offers_every_membership_change_that_can_work() {
    let offers = |session: &Session, id, line: &str| {
        let Shown { run, view, .. } = at_rest(session);
        items(&run, &view, NodeId(id), true).iter().any(|item| item.command.to_string() == line)
    };
    let crashed = clicked(&["crash n3"]);
    assert!(offers(&crashed, 3, "replace n3 with n6") && offers(&crashed, 3, "remove n3"));
    assert!(offers(&crashed, 2, "leave n2") && !offers(&crashed, 2, "replace n2 with n6"));
    assert!(offers(&clicked(&["leave n5"]), 5, "join n5"));
    let zones = cluster("nodes=6 zones=\"east: n1-n3, west: n4-n6\"");
    assert!(offers(&after_all(&zones, &["leave n5"]), 5, "join n5 zone=west"));
    let full = after_all(&cluster("nodes=64"), &["crash n64"]);
    assert!(offers(&full, 64, "remove n64") && !offers(&full, 64, "replace n64 with n65"));
}

#[test]
fn the_log_marks_every_stale_read_of_traffic() {
    use dynamo_check::audit::health::ClientOutcome;
    use dynamo_session::shown::log::anomaly;

    let session = crate::integration::driver::opened(
        "setup nodes=5 seed=7\nat 0s workload clients=2 rate=40 keys=3 length=3s\n\
         at 500ms cut n1 n2 c1 from n3 n4 n5 c2\nuntil 4s",
    );
    let run = &session.document.run;
    let shown = crate::integration::driver::shown(&session, dynamo_sim::Moment::at(run.horizon()));
    let mut responses = run.health().responses(run.horizon()).to_vec();
    responses.retain(|response| response.outcome == ClientOutcome::Stale);
    assert!(!responses.is_empty());
    for response in responses {
        assert!(anomaly(&shown, &run.row_of(response.event).expect("a row").row).is_some());
    }
}
