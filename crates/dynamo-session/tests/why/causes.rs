//! "Why?" opens with what decided a result, and offers the run without that.

use dynamo_analysis::account::Account;
use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_explain::steps::explanation::delay;
use dynamo_explain::walkthrough::Part;
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::commands::what_if::choices::{Choice, menu};
use dynamo_session::overlays::why::Answer;
use dynamo_session::session::{Explain, Replaying, Select, Session, Transport};
use dynamo_session::shown::health::Report;
use dynamo_session::shown::replay::Comparison;
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::trace::asked;
use dynamo_sim::Moment;
use dynamo_sim::trace::Ended;

use crate::integration::answers::{assert_says, explanation};
use crate::integration::driver::why_of;
use crate::integration::driver::{after_all, caption, clicked, cluster, opened, script, view};
use crate::integration::status::summary;

/// A textbook cluster at the end of its script. ` / ` separates lines.
fn played(lines: &str) -> Session {
    let session = opened(&format!("setup textbook {}", lines.replace("/ ", "\n")));
    session.reduce(Transport::Seek(Moment::end_of(session.document.run.horizon())))
}

/// "Why?" for the last request of a script.
struct Asked {
    session: Session,
    question: Question,
    answer: Answer,
}

impl Asked {
    fn of(lines: &str) -> Asked {
        let session = played(lines);
        let view = view(&session);
        let last = view.requests.values().max_by_key(|request| request.event).expect("a request");
        let question = Question::Event(last.ended.as_ref().expect("a result").2);
        let reading = session.reduce(Explain::Why(question.clone()));
        let why = reading.explanation().expect("an explanation");
        Asked { session, question, answer: why.answer.clone() }
    }

    fn opening(&self) -> &str {
        match &self.answer {
            Answer::Steps(steps) => &steps.answer,
            Answer::Story(story) => &story.opening,
        }
    }

    fn steps(&self) -> String {
        let mut text = String::new();
        for step in self.answer.steps() {
            let lines = Vec::from_iter(step.lines.iter().map(ToString::to_string));
            text += &format!("{}: {}\n", step.title, lines.join(" / "));
        }
        text
    }

    fn events(&self) -> String {
        let story = self.session.document.run.story(None, &self.question);
        Vec::from_iter(story.told.into_iter().map(|event| event.text)).join("\n")
    }

    /// The card's remark on a success.
    fn remark(&self) -> Option<String> {
        let run = self.session.document.run.get();
        let request = asked::request(&self.session.document.run, &self.question)?;
        let view = view(&self.session);
        delay::remark(run.trace(), &view, &Account::of(run.trace(), &view, request)?)
    }

    fn offers(&self) -> Vec<Choice> {
        self.session.document.fault_offers(&self.question, self.answer.faults())
    }

    fn replay(&self, what_if: &WhatIf) -> Session {
        self.session.reduce(Replaying::Open(what_if.clone())).reduce(Replaying::Simulate)
    }

    fn with_setting(&self, clause: &str) -> Comparison {
        let run = &self.session.document.run;
        let rows = menu(run, asked::request(run, &self.question).expect("a request"));
        let choice = rows.into_iter().flat_map(|row| row.choices).find(|it| it.clause == clause);
        Comparison::of(&self.replay(&choice.expect(clause).what_if)).expect("a replay")
    }
}

const SLOW_PUT: &str = "/ set mode=strict w=3 / slow n3 10 / put basket milk via n1";
const SLOW_COORDINATOR: &str =
    "nodes=6 / put user:1042 x / get user:1042 / slow n2 10 / get user:1042";
const BYSTANDER: &str =
    "/ at 1ms put basket milk / at 1s crash n5 / at 5s c1.5 get basket / at 5.008s crash n1";
const CRASHED_SLOW_COORDINATOR: &str =
    "/ at 1ms put k1 milk / at 1s slow n3 10 / at 2s c2 get k1 via n3 / at 2.1s crash n3";
const FULL_DISK: &str = "nodes=3 hinted-handoff=off / put k tea / crash n3 / put k milk / restart n3 / fill n3 / get k r=all / c2 get k via n3 r=one";

/// Scripts, each with the opening for its last request, and the faults that it offers to leave out.
const OPENINGS: &[(&str, &str, &[&str])] = &[
    ("/ put basket milk", "The put succeeded because enough replicas stored it.", &[]),
    (
        "mode=strict / crash n2 n3 / put basket milk via n1",
        "n2 and n3 were down, and a strict quorum uses no fallbacks. So the put got only 1 of the 2 acknowledgements that it needed.",
        &["n2 had not crashed", "n3 had not crashed"],
    ),
    (
        CRASHED_SLOW_COORDINATOR,
        "The coordinator n3 crashed before it responded. So no response reached c2 in time, and the get timed out.",
        &["n3 had not crashed"],
    ),
    (
        "/ crash n3 n2 / put basket milk",
        "n2 and n3 were down. So the put waited for a timeout, counted fallback n5 toward W and took 47 ms.",
        &["n3 had not crashed", "n2 had not crashed"],
    ),
    (
        "/ put basket milk / delete basket / get basket",
        "The get found no value because c1 had deleted the key (tombstone B).",
        &[],
    ),
    (
        "/ put basket milk / set mode=strict / crash n2 / at 9s join n6 / at 9.5s crash n6 / at 9.6s put basket tea",
        "n2 and n6 were down, and W = 2 was also needed on the new ring while n6 was joining. So the put got only 1 of the 2 acknowledgements that it needed on that ring.",
        &["n2 had not crashed", "n6 had not crashed"],
    ),
    (
        BYSTANDER,
        "The coordinator n1 crashed before it responded. So no response reached c1 in time, and the get timed out.",
        &["n1 had not crashed"],
    ),
    (
        SLOW_PUT,
        "n3 was slow, and a strict W = 3 needs every replica. So the put waited for n3 and took 90 ms.",
        &["n3 had not been slow"],
    ),
    (
        "/ put basket milk / crash n3 n2 / put basket tea / crash n1 n4 n5 / restart n2 n3 / c2 get basket",
        "n2 and n3 were down during the put, and n4 and n5 crashed after the put. So c2’s get missed B: the write had counted a fallback, which had not handed off its hint.",
        &["n3 had not crashed", "n2 had not crashed", "n4 had not crashed", "n5 had not crashed"],
    ),
    (
        "/ put basket milk / cut n1 n2 n5 c1 from n3 n4 c2 / c1 put basket tea / c2 get basket",
        "The network was partitioned. So c2’s get missed B: the sloppy quorum counted a fallback that lacked it.",
        &["the network had not been partitioned"],
    ),
    (
        "/ set mode=strict w=3 / crash n3 / put basket milk",
        "n3 was down, and a strict W = 3 needs every replica. So the put got only 2 of the 3 acknowledgements that it needed.",
        &["n3 had not crashed"],
    ),
    (
        "mode=strict w=3 / crash n2 n3 / put basket milk via n1",
        "n2 and n3 were down, and a strict W = 3 needs every replica. So the put got only 1 of the 3 acknowledgements that it needed.",
        &["n2 and n3 had not crashed"],
    ),
    (
        "/ set mode=strict / cut n1 n2 n5 c1 from n3 n4 c2 / c2 put basket milk",
        "n1 and n2 were beyond the partition, and a strict quorum uses no fallbacks. So the put was not confirmed: only 1 of 2 required nodes appeared reachable.",
        &["the network had not been partitioned"],
    ),
    (
        SLOW_COORDINATOR,
        "The coordinator n2 was slow. So the get took 0.17 s.",
        &["n2 had not been slow"],
    ),
    (
        "r=1 w=1 / put k1 milk / slow n3 10 / c1 get k1 via n3 / wait 30ms / c2 get k1 via n3",
        "n3 was slow. So c2’s get missed A: the sloppy quorum counted a fallback that lacked it.",
        &["n3 had not been slow"],
    ),
    (
        FULL_DISK,
        "n3 was down during the put, and n3 had a full disk. So c2’s get missed B: the quorums shared no node, which R + W ≤ N allows.",
        &["n3 had not crashed", "n3’s disk had not been full"],
    ),
    (
        "nodes=3 / put k tea / delete k / wait 60s / get k r=all",
        "The get returned nothing because c1 had deleted the key, and every node had collected its tombstone.",
        &[],
    ),
    ("/ get k", "The get returned nothing because no put had stored the key.", &[]),
    (
        "nodes=3 versions=lww / clock n1 +20s / put k tea via n1 / delete k via n2",
        "n1 had a wrong clock. So c1’s acknowledged tombstone B was lost: last write wins kept a write with a higher timestamp.",
        &["n1’s clock had not been wrong"],
    ),
    (
        "mode=strict / put basket a / crash n2 / partition n3 from n1 n4 n5 / get basket via n1",
        "n2 was down, n3 was beyond the partition, and a strict quorum uses no fallbacks. So the get received only 1 of the 2 replies that it needed.",
        &["n2 had not crashed", "the network had not been partitioned"],
    ),
    (
        "/ crash n1 / put basket a via n5",
        "n1 was down. So the put waited for a timeout and took 70 ms.",
        &["n1 had not crashed"],
    ),
    (
        "mode=strict w=3 / fill n2 / put basket a via n1",
        "n2’s disk was full, and a strict W = 3 needs every replica. So the put got only 2 of the 3 acknowledgements that it needed.",
        &["n2’s disk had not been full"],
    ),
    (
        "mode=strict w=3 / at 0s pause n2 / at 1ms put basket a via n1 / at 60ms resume n2",
        "n2 was paused, and a strict W = 3 needs every replica. So the put waited for n2 and took 70 ms.",
        &["n2 had not been paused"],
    ),
    (
        "latency=constant-200ms replica-timeout=25ms deadline=120ms / put basket a via n1",
        "The responses took longer than client-timeout=500ms. So no response reached c1 in time, and the put timed out.",
        &[],
    ),
    (
        "mode=strict w=3 / partition n3 from n1 n2 / crash n3 / put basket a via n1",
        "n3 was down, n3 was beyond the partition, and a strict W = 3 needs every replica. So the put got only 2 of the 3 acknowledgements that it needed.",
        &["the network had not been partitioned and n3 had not crashed"],
    ),
];

#[test]
fn the_opening_has_the_cause_and_what_if_leaves_it_out() {
    let mut differences = Vec::new();
    for (lines, opening, clauses) in OPENINGS {
        let asked = Asked::of(lines);
        let offers = asked.offers();
        let offered = Vec::from_iter(offers.iter().map(|offer| offer.clause.as_str()));
        if (asked.opening(), &offered[..]) != (*opening, *clauses) {
            differences.push(format!("({lines:?}, {:?}, &{offered:?}),", asked.opening()));
        }
        for offer in &offers {
            let replay = asked.replay(&offer.what_if);
            let sentence = Comparison::of(&replay).expect("a replay").sentence;
            assert!(!sentence.contains("refused"), "{lines}: {sentence}");
            assert_eq!(script(&replay), script(&asked.session));
        }
    }
    assert!(differences.is_empty(), "\n{}", differences.join("\n"));
}

#[test]
fn a_replay_leaves_out_one_outage_with_its_restart_and_keeps_the_entry_nodes() {
    let asked =
        Asked::of("mode=strict w=3 / crash n3 / restart n3 / crash n3 / put basket a / restart n3");
    let [offer] = &asked.offers()[..] else { panic!("one offer") };
    assert_says(&offer.clause, "n3 had not crashed at ");
    let adopted = asked.replay(&offer.what_if).reduce(Replaying::Adopt);
    let text = script(&adopted);
    assert_eq!([text.matches("crash n3").count(), text.matches("restart n3").count()], [1, 1]);
    let entry = view(&asked.session).requests.values().next().and_then(|put| put.started.via);
    assert_says(&text, &format!("via {}", entry.expect("a node")));
}

#[test]
fn under_traffic_no_fault_is_left_out() {
    let asked = Asked::of(
        "mode=strict w=3 / at 0s crash n3 / at 1ms workload rate=5 length=1s / at 3s c9 put basket a",
    );
    assert!(!asked.answer.faults().is_empty() && asked.offers().is_empty());
    let refused = asked.replay(&WhatIf::without(vec![0], None));
    assert_eq!(script(&refused), script(&asked.session));
    assert!(
        refused.overlays.replay().is_none()
            && refused.notice().cloned().is_some_and(|notice| notice.is_error)
    );
}

#[test]
fn a_fault_that_another_one_hides_is_named_too() {
    let joining = "mode=strict r=3 / crash n2 / join n6 / crash n6 n3 / get basket via n1";
    assert_says(
        Asked::of(joining).opening(),
        "n2, n3 and n6 were down, and a strict R = 3 needs every replica (n6 was about to become a replica).",
    );

    let slow = |times| format!("mode=strict r=3 / slow n3 {times} / crash n3 / get basket via n1");
    assert_says(Asked::of(&slow(10)).opening(), "slow even before that");
    assert!(!Asked::of(&slow(2)).opening().contains("slow"));
}

#[test]
fn a_slow_node_is_named_on_the_card_in_the_steps_and_among_the_events() {
    let asked = Asked::of(SLOW_PUT);
    assert_says(&asked.remark().expect("a remark"), "n3 was slow");
    assert_says(&asked.steps(), "n3 was slow");
    assert_says(&asked.events(), "n3 processes data 10 times slower");
}

#[test]
fn nothing_after_the_quorum_is_a_cause() {
    let asked = Asked::of(SLOW_COORDINATOR);
    assert_eq!(asked.remark().as_deref(), Some("The coordinator n2 was slow."));
    let steps = asked.session.document.run.index().steps.all();
    let get = steps.iter().rposition(|step| !step.commands.is_empty()).expect("the get");
    let at_result = asked.session.reduce(Transport::GoTo(get));
    assert_eq!(caption(&at_result), "c1 gets A late: its coordinator n2 is slow.");
    let parts = asked.answer.steps().iter().flat_map(|step| &step.lines).flat_map(|line| &line.0);
    for part in parts {
        assert!(!matches!(part, Part::Node { is_absent: true, .. }), "{}", asked.steps());
    }
}

#[test]
fn longer_timeouts_are_advised_only_if_they_help() {
    let slow = "mode=strict / at 0s slow n2 100 / at 0s crash n3 / at 1s put basket a via n1";
    for (lines, would_help) in
        [(CRASHED_SLOW_COORDINATOR, false), (slow, true), (&format!("{slow} w=3"), false)]
    {
        assert_eq!(Asked::of(lines).steps().contains("Try "), would_help, "{lines}");
        let patient =
            played(&format!("replica-timeout=2s deadline=3s client-timeout=4s {lines} / wait 5s"));
        let view = view(&patient);
        let last = view.requests.values().max_by_key(|request| request.event).expect("a request");
        let has_succeeded = matches!(last.ended, Some((_, Ended::Stored | Ended::Found { .. }, _)));
        assert_eq!(has_succeeded, would_help, "{lines}");
    }
}

#[test]
fn a_crash_that_only_changes_the_load_balancers_draw_is_not_cited() {
    let events = Asked::of(BYSTANDER).events();
    assert!(events.contains("n1 crashes") && !events.contains("n5 crashes"), "{events}");
}

#[test]
fn a_story_tells_how_its_faults_matter() {
    let partial = "nodes=3 hinted-handoff=off / put k tea / partition n3 from n1 n2 / put k milk via n1 / heal n3 from n1 n2 / c2 get k via n3 r=one";
    assert_says(&Asked::of(partial).steps(), "The network heals");
    assert_says(&Asked::of(FULL_DISK).steps(), "Read repair then cannot store B");
    let delete =
        Asked::of("nodes=3 versions=lww / clock n1 +20s / put k tea via n1 / delete k via n2")
            .steps();
    assert_says(&delete, "acknowledged with W = 2");
    assert_says(&delete, "\nTombstone B is lost");
}

#[test]
fn a_put_during_a_membership_change_names_each_ring() {
    let leaving = r#"mode=strict key-positions="k: 10" / put k tea / at 3s decommission n2"#;
    let steps = Asked::of(&format!("nodes=4 {leaving} / at 3.3s put k milk via n4")).steps();
    assert_says(&steps, "n1 n2 n3 / New ring: n1 n3 n4");
    assert_says(&steps, "It is a future primary");
    let two = format!("nodes=6 {leaving} / at 3s decommission n3 / at 3.4s put k milk via n1");
    assert_says(&Asked::of(&two).steps(), "New ring 2:");
}

#[test]
fn a_replay_tells_a_clear_change_of_latency_before_a_disk() {
    let asked = Asked::of(
        "/ at 1ms put basket milk / at 21ms slow n3 10 / at 22ms set r=3 / at 23ms get basket",
    );
    assert_eq!(
        asked.with_setting("R had been 2").sentence,
        "The result is the same, but in the replay c1 get takes 18 ms instead of 88 ms."
    );
}

#[test]
fn a_replay_without_a_difference_says_why() {
    let healthy = Asked::of("/ put basket milk");
    assert_says(&healthy.with_setting("R had been 3").sentence, "R applies only to gets.");
    assert_says(
        &healthy.with_setting("the quorum had been strict").sentence,
        "no fallback is needed.",
    );
    let failed = Asked::of("mode=strict / crash n2 n3 / put basket milk via n1");
    assert_says(
        &failed.with_setting("R had been 1").sentence,
        "n2 and n3 were down in the replay too.",
    );
}

#[test]
fn a_replay_draws_a_stale_read_before_its_repair() {
    let asked = Asked::of(
        "nodes=3 / put k tea / partition n3 from n1 n2 / put k milk via n1 / heal / c2 get k via n3 r=one",
    );
    let [own, _] = asked.with_setting("R had been 2").sides;
    let stored = own.sight.view.nodes[&NodeId(3)].disk.values().flat_map(|it| it.siblings());
    assert_eq!(Vec::from_iter(stored.filter_map(|(_, sibling)| sibling.text())), ["tea"]);
}

#[test]
fn the_counts_of_traffic_explain_their_latest_request_and_its_client_shows_that() {
    let session = played(
        "mode=strict / at 0s workload clients=1 rate=50 length=2s / at 500ms crash n2 / at 500ms crash n3",
    );
    let report = Report::of(&session, None).expect("a report");
    assert!(why_of(&report, "Stale reads").is_none());
    let reading = session.reduce(why_of(&report, "Failed requests").expect("a failure"));
    let why = reading.explanation().expect("an explanation");
    let Answer::Steps(steps) = &why.answer else { panic!("a story") };
    let end = view(&session);
    let failures = end.requests.values().filter_map(|request| match request.ended {
        Some((_, Ended::Failed(_) | Ended::Unknown(_), result)) => Some(result),
        _ => None,
    });
    assert_eq!(steps.result, failures.max());

    assert_eq!(reading.reduce(Select::Close).selection.focus, session.selection.focus);

    // By the end of the run, the client has sent requests for other keys.
    let card = |pick| {
        let sight = RingData { pick, ..RingData::of(&reading, session.playhead()) };
        let mut items = sight.items(Frame::default()).to_vec();
        items.retain(|item| item.id.contains("client.c1"));
        format!("{items:?}")
    };
    assert_says(&card(None), "Key k");
    let explained = card(Some(Pick::Request(steps.started.request)));
    assert!(!explained.contains("Key k"), "{explained}");
}

#[test]
fn a_strict_quorum_is_not_blamed_where_no_fallback_exists() {
    for lines in [
        "nodes=3 mode=strict / crash n2 n3 / put basket milk via n1",
        "nodes=3 mode=strict / crash n3 / get basket via n1 r=3",
    ] {
        let asked = Asked::of(lines);
        assert_says(asked.opening(), "down, and the ring has no other node to be a fallback.");
    }
    let waited = Asked::of(&format!("nodes=3 {SLOW_PUT}"));
    assert!(!waited.opening().contains("strict"), "{}", waited.opening());
}

#[test]
fn a_node_that_is_down_is_only_that() {
    let down = clicked(&["slow n3 10", "crash n3"]);
    assert_eq!(summary(&down), "n3 is down.");
    assert_says(&summary(&after_all(&down, &["restart n3"])), "n3 is slow.");
}

#[test]
fn a_one_way_link_is_not_called_a_partition() {
    let blocked = clicked(&["set mode=strict", "cut n1 to n2"]);
    let failed = after_all(&blocked, &["c1 put basket a via n1 w=3"]);
    for text in
        [caption(&blocked), summary(&blocked), caption(&failed), explanation(&failed, "c1.1")]
    {
        assert!(text.replace('-', " ").to_lowercase().contains("one way"), "{text}");
        assert!(!text.contains("partition"), "{text}");
    }
}

#[test]
fn a_wipe_names_the_hint_that_it_destroys() {
    let session = clicked(&["crash n3", "c1 put basket a via n1", "wipe n4"]);
    assert_says(&caption(&session), "n4’s disk is wiped, and it loses its hint for n3.");
}

#[test]
fn last_write_wins_speaks_of_no_context() {
    let puts = [
        "c1 put basket a",
        "c2 get basket",
        "c1 put basket b",
        "c2 put basket c",
        "c3 put basket d context none",
    ];
    let session = after_all(&cluster("versions=lww"), &puts);
    for put in ["c2.2", "c3.1"] {
        let text = explanation(&session, put);
        assert!(text.contains("Concurrent with") && !text.contains("context"), "{text}");
    }
}
