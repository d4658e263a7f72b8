//! What the page answers after a few clicks. The result card is tested with the statements of `web`.

use dynamo_analysis::causality::Question;
use dynamo_analysis::overview::Mode;
use dynamo_core::{Fact, NodeId};
use dynamo_session::commands::offers::quorum_limits;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Select, Session, Transport};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Run, Time};

use super::driver::{
    after, after_all, caption, clicked, cluster, labels, opened, runs, script, submitted, view, why,
};

/// A script of `driver/cases` at its last step.
fn case(name: &str) -> Session {
    let session = opened(&runs::case_files()[name]);
    session.reduce(Transport::GoTo(labels(&session).len() - 1))
}

pub fn question(session: &Session, request: &str) -> Question {
    let view = view(session);
    let state = view.requests.values().find(|state| state.started.request.to_string() == request);
    Question::Event(state.expect(request).ended.as_ref().expect("a result").2)
}

/// The heading, texts and captions of "Why?".
pub fn explanation(session: &Session, request: &str) -> String {
    let Question::Event(result) = question(session, request) else { unreachable!() };
    why::lines(&session.document.run, &view(session), result).join("\n")
}

#[track_caller]
pub fn assert_says(text: &str, part: &str) {
    assert!(text.contains(part), "“{part}” is not in “{text}”");
}

#[test]
fn the_same_faults_are_named_once_through_every_node() {
    let split = "partition n1 n2 c2 from n3 n4 n5 c1";
    for (faults, entries, names) in [
        (&["crash n1"][..], 2..=5, &["n1 down"][..]),
        (&[split], 3..=5, &["n1 cut off", "n2 cut off"]),
        (&[split, "crash n3"], 4..=5, &["n3 down", "n1 cut off", "n2 cut off"]),
    ] {
        for entry in entries {
            let put = format!("c1 put basket milk via n{entry}");
            let text = explanation(&after_all(&clicked(faults), &[&put]), "c1.1");
            assert!(names.iter().all(|name| text.matches(name).count() == 1), "{text}");
        }
    }
}

#[test]
fn a_forward_reaches_the_first_healthy_primary_without_a_step_or_a_via() {
    let session = after(&clicked(&["crash n1"]), submitted("c1 put basket milk"));
    let dot = view(&session).requests.values().find_map(|put| put.dot).expect("a version");
    assert_eq!(dot.actor.node(), NodeId(2));
    assert_eq!(labels(&session), ["crash n1", "put", "hint"]);
    assert!(!script(&session).contains("via"));
}

#[test]
fn a_failure_leads_with_the_crashes_whichever_node_gets_the_request() {
    let outages: [(&[u16], _); 4] = [
        (&[1, 2], "n1 and n2"),
        (&[1, 3], "n1 and n3"),
        (&[2, 3], "n2 and n3"),
        (&[1, 2, 3], "n1, n2 and n3"),
    ];
    for (dead, names) in outages {
        let crash = |session, node| after_all(&session, &[&format!("crash n{node}")]);
        let broken = dead.iter().fold(clicked(&["set mode=strict"]), crash);
        for entry in (1..=5).filter(|node| !dead.contains(node)) {
            let mut session = broken.clone();
            // Suspicions grow from one request to the next.
            for request in ["put basket a", "put basket b", "put basket c", "get basket"] {
                session = after_all(&session, &[&format!("c1 {request} via n{entry}")]);
                assert_says(&caption(&session), &format!(": {names} were down"));
            }
        }
    }
}

#[test]
fn a_put_whose_fallbacks_are_down_ends_without_a_hint() {
    let session = clicked(&["crash n3", "crash n4", "crash n5", "c1 put basket milk"]);
    let text = "n3, n4 and n5 were down: no fallback stored a hint for n3.";
    assert_eq!(caption(&session), text);
    assert_says(&explanation(&session, "c1.1"), "n4 for n3, down n5 for n3, down");
    assert!(!explanation(&session, "c1.1").contains("→ n3"));
}

#[test]
fn a_step_of_several_commands_is_named_after_all_of_them_but_keeps_its_stored_label() {
    let cases = [
        ("crash n3; restart n2", "crash n3, restart n2", "restart n2"),
        ("crash n3; crash n4; restart n2", "crash n3, n4, restart n2", "restart n2"),
        ("wipe n3; restart n2", "wipe n3, restart n2", "wipe n2"),
        ("wipe n2; restart n2", "wipe n2", "wipe n2"),
        ("crash n3; set w=1", "crash n3, set W", "set W"),
        ("crash n3; set w=1; restart n2; crash n4", "4 commands", "crash n4"),
    ];
    for (commands, name, label) in cases {
        let lines = commands.replace("; ", "\nat 2s ");
        let session = opened(&format!("setup textbook\nat 1s crash n2\nat 2s {lines}\n"));
        let session = session.reduce(Transport::GoTo(1));
        let run = &session.document.run;
        let step = &run.index().steps.all()[1];
        assert_eq!((&*step.name(&run.get()), &*step.label), (name, label));
        assert_eq!(step.name_with_values(run.get().trace()), None);
    }
}

#[test]
fn a_rejected_forward_is_not_called_a_timeout_but_keeps_its_stored_label() {
    let session = case("a-rejected-forwarded-put-has-failed");
    assert_says(&explanation(&session, "c1.3"), "So the put was not confirmed");
    let run = &session.document.run;
    let step = run.index().steps.all().last().expect("a step");
    assert_eq!((&*step.name(&run.get()), &*step.label), ("put not confirmed", "put timeout"));
}

#[test]
fn a_primary_of_the_new_ring_is_not_counted_as_a_fallback() {
    let session = opened(
        "setup nodes=5 w=3 seed=1 positions=even client-timeout=500ms deadline=120ms
        at 22ms crash n2
        at 23ms leave n3
        at 661ms c1.1 put basket tea via n1
        until 1s",
    );
    let session = session.reduce(Transport::GoTo(labels(&session).len() - 1));
    // n4 stands in for n2 on the old ring, but only n5 stores a hint.
    assert_says(&explanation(&session, "c1.1"), "counted fallback n5 toward W");
}

#[test]
fn why_names_retries_rings_and_returned_tombstones() {
    let retry = explanation(&case("why-names-a-retry"), "c1.1");
    assert_says(&retry, "n1’s response was lost\nOne of them coordinates: c1 retried");
    let rings = explanation(&case("why-counts-both-rings"), "c1.2");
    assert_says(&rings, "on each ring: Old ring: n1 ✓ n3 ✓");
    assert_says(&rings, "New ring: n1 ✓ n6 ✓");
    let deleted = explanation(&case("why-does-not-deny-a-returned-tombstone"), "c2.1");
    assert_says(&deleted, "n3 returned A and B; only A had been deleted.");
}

#[test]
fn a_quorum_with_required_primaries_is_always_called_sloppy() {
    let session = case("primaries-2-has-one-name");
    for put in ["c1.1", "c1.2"] {
        assert_says(&explanation(&session, put), "Sloppy quorum");
    }
    let suggestion = session.document.suggestion(&question(&session, "c1.1")).expect("a replay");
    assert_eq!(suggestion.clause, "the sloppy quorum had required no primaries");
}

#[test]
fn the_command_line_names_the_hint_window() {
    let script = runs::case_files()["why-names-the-hint-window"].parse().expect("a script");
    let (run, review) = dynamo_explain::review::Review::play(script);
    let text = "c1.2 did not succeed: n3 was down; max-hint-window ruled out n4 and n5.";
    assert_says(&review.warnings.concat(), text);
    assert_says(&dynamo_explain::review::report(&run), text);
}

#[test]
fn a_wiped_replica_has_lost_only_what_it_had() {
    let text = |session: Session| crate::integration::status::summary(&session);
    assert_says(&text(case("a-wiped-node-lost-the-write")), "n2 lost A in the wipe");
    let late = [
        "set mode=strict",
        "c1 put basket a",
        "crash n2",
        "c1 put basket b",
        "wipe n2",
        "restart n2",
    ];
    assert_says(&text(clicked(&late)), "n2 missed B");
}

#[test]
fn a_lost_change_of_n_does_not_limit_r() {
    let session = case("a-lost-n-does-not-limit-r");
    assert_eq!(quorum_limits(&view(&session)), [5, 3]);
    assert_eq!(view(&after_all(&session, &["set r=3"])).quorum().r(), 3);
    // A change that other nodes know survives the same wipe.
    let kept = clicked(&["replicas 2 via n1", "wipe n1", "set r=3"]);
    assert_eq!(view(&kept).quorum().r(), 2);
}

#[test]
fn a_paused_node_starts_its_repair_when_it_resumes() {
    let start = |more: &str| {
        let text = runs::case_files()["a-paused-node-starts-no-repair"]
            .replace("until 3s", &format!("{more}\nuntil 3s"));
        let run = Run::new(text.parse().expect("a script"));
        let mut records = run.trace().iter().map(|(_, record)| record);
        let begun = records.find(|record| {
            matches!(dynamo_explain::steps::noted(record), Some((_, Fact::RepairStarted { .. })))
        });
        begun.map(|record| record.moment.time)
    };
    assert_eq!(start(""), None);
    assert_eq!(start("at 2500ms resume n1"), Some(Time(2_500_000)));
    assert_eq!(start("at 2500ms crash n1\nat 2500ms restart n1"), None);
}

#[test]
fn all_keys_names_the_nodes_of_each_concurrent_version() {
    let written = after_all(&cluster("nodes=6"), &["c1 put colour red"]);
    let split = after(&written, Action::in_turn(Preset::Partition));
    let session = after_all(&split, &["c1 put colour green", "c2 put colour blue"]);
    let text = caption(&session.reduce(Select::Mode(Mode::Keys)));
    assert_says(&text, "has concurrent versions: B on n1, n2 and n5; C on n3 and n4.");
}

#[test]
fn all_keys_says_where_a_key_lands_while_its_put_plays() {
    let run = &opened("setup textbook\nput basket milk\nput cart tea").document.run;
    let mut captions = Vec::new();
    for millis in 3_001..3_060 {
        let view = run.get().view_at(Moment::at(Time(millis * 1_000)));
        captions.extend(run.caption_in(
            Mode::Keys,
            &view,
            None,
            Default::default(),
            run.playing_caption(view.moment),
            None,
        ));
    }
    captions.dedup();
    assert_eq!(captions, ["cart belongs on n2, n3 and n4.", "cart is stored on n2, n3 and n4."]);
}

#[test]
fn the_log_and_the_ring_show_combining_marks_as_typed() {
    let session = opened("put basket दूध\nget basket");
    let run = &session.document.run;
    let rows = (0..run.get().trace().len() as u32).filter_map(|id| run.row_of(EventId(id)));
    assert_eq!(rows.filter(|row| row.row.what.contains("दूध")).count(), 2);
    let items = RingData::of(&session, Moment::at(Time(1_000))).items(Frame::default());
    let titles: String = items.iter().filter_map(|item| item.title.clone()).collect();
    assert!(titles.contains("दूध") && !titles.contains("\\u"), "{titles}");
}

#[test]
fn all_keys_marks_a_deleted_key() {
    let drawn = |session: &Session| {
        format!("{:?}", RingData::of(session, session.playhead()).items(Frame::default()))
    };
    let deleted =
        clicked(&["c1 put basket milk", "c1 delete basket"]).reduce(Select::Mode(Mode::Keys));
    assert_says(&caption(&deleted), "is deleted: its tombstone is on n1, n2 and n3.");
    assert_says(&drawn(&deleted), "(deleted)");
    assert!(!drawn(&after_all(&deleted, &["c1 put basket tea"])).contains("deleted"));
    let put = |session, number| after_all(&session, &[&format!("c2 put key{number} a")]);
    assert_says(&drawn(&(0..12).fold(deleted, put)), "deleted-key");
}

#[test]
fn why_knows_that_a_client_has_seen_its_own_write() {
    let text = explanation(&case("why-knows-a-clients-own-write"), "c1.5");
    assert_says(&text, "c1 wrote both, but in between a stale get replaced its context");
    assert!(!text.contains("had not read"), "{text}");
}

#[test]
fn why_says_how_a_version_has_spread_beyond_its_write_quorum() {
    let repaired = explanation(&case("why-names-the-repair"), "c1.4");
    assert_says(&repaired, "n2 had received B by read repair");
    let put = "put basket milk via n1 w=1";
    for (lines, means) in [
        (&[put][..], "from its put"),
        (&["crash n3", put, "restart n3"], "by hinted handoff"),
        (&[put, "wipe n3", "restart n3", "repair n3"], "by anti-entropy"),
    ] {
        let session = after_all(&clicked(lines), &["get basket via n3 r=1"]);
        assert_says(&explanation(&session, "c1.2"), &format!("n3 had received A {means}"));
    }
}
