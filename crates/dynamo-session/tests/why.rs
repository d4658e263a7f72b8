//! "Why?": what it says about known cases, and how a reader moves through it.

mod causes;
mod proof;
mod random;
mod ring;
pub mod stories;

use std::rc::Rc;

use dynamo_analysis::pick::Pick;
use dynamo_check::diagnosis::{Cause, Conflict, diagnose};
use dynamo_explain::walkthrough::{State, Story, Walkthrough};
use dynamo_session::overlays::Panel;
use dynamo_session::overlays::why::Answer;
use dynamo_session::session::{Explain, Select, Session, Transport};
use dynamo_session::tool::Tool;
use dynamo_session::trace::findings::{Confirmation, Findings};
use dynamo_session::trace::order::Way;

use super::answers::{assert_says, explanation, question};
use super::driver::{after_all, clicked, cluster, command, view};

const SPLIT: &str = "partition n1 n2 n5 c1 from n3 n4 c2";
const STALE: [&str; 3] = [SPLIT, "c2 put basket a via n3", "c1 get basket via n1"];

fn ask(session: &Session, request: &str) -> Session {
    session.reduce(Explain::Why(question(session, request)))
}

fn answer(session: &Session) -> Answer {
    session.explanation().expect("an explanation").answer.clone()
}

fn steps(session: &Session) -> Rc<Walkthrough> {
    let Answer::Steps(steps) = answer(session) else { panic!("a story") };
    steps
}

fn story(session: &Session) -> Rc<Story> {
    let Answer::Story(story) = answer(session) else { panic!("steps") };
    story
}

#[test]
fn a_put_reads_as_its_algorithm() {
    let put = "c1 put basket a via n1";
    let session = clicked(&[put, "crash n2", "crash n3", put]);
    assert_eq!(
        explanation(&session, "c1.2"),
        "n2 and n3 were down. So the put waited for a timeout, counted fallback n4 toward W and took 42 ms.
Hash the key and go clockwise: basket → next N = 3: n1 n2 n3
One of them coordinates: n1 got it, with the context A
Store the value with a new clock: B [n1:2] replaces A [n1:1]
Send it to the other replicas: n2 down n3 down
Sloppy quorum: use fallbacks: n4 for n2 n5 for n3 after a timeout
Wait for W = 2 acknowledgements: n1 ✓ n4 ✓ and later n5
Hinted handoff: deliver the hints: Not yet: n4 → n2, n5 → n3"
    );
}

#[test]
fn a_get_names_its_read_repair() {
    let put = "c1 put basket a via n1";
    let lines = ["set mode=strict", put, "crash n3", put, "restart n3", "c1 get basket via n3"];
    let text = explanation(&clicked(&lines), "c1.3");
    assert_says(&text, "It returned B [n1:2], which replaces A [n1:1]");
    assert_says(&text, "stale nodes: n3 A → B");
}

#[test]
fn the_steps_say_what_was_special() {
    let lucky = clicked(&["c1 put basket a via n1 w=1", "c1 get basket via n1 r=1"]);
    assert_says(&explanation(&lucky, "c1.2"), "This time the quorums overlapped in n1");
    let conflict = ["c1 put basket a", "c2 put basket b", "c1 get basket", "c1 put basket c"];
    assert_says(&explanation(&clicked(&conflict), "c1.3"), "replaces the siblings A [");
    let discarded = ask(&after_all(&cluster("versions=lww"), &conflict), "c1.2");
    assert_says(&steps(&discarded).answer, "last write wins discarded the acknowledged A.");
    assert_says(&explanation(&clicked(&["c1 get basket via n1"]), "c1.1"), "n1 empty n3 empty");
}

#[test]
fn a_partition_is_called_harmless_only_after_a_replay_of_the_conflict() {
    let put = "c1 put basket a via n1";
    let lines = [put, SPLIT, put, "c2 get basket via n3", "c2 put basket b via n3"];
    let session = clicked(&lines);
    let (run, question) = (&session.document.run, question(&session, "c2.2"));
    for setup in ["", "r=1 w=1"] {
        let text = explanation(&after_all(&cluster(setup), &lines), "c2.2");
        assert!(text.contains("Concurrent with B") && !text.contains("even without"), "{text}");
    }
    let causes = diagnose(&run.get(), &run.audit(), &question).causes;
    let clears_partition = |cause: &Cause| {
        matches!(cause, Cause::Concurrent { why: Conflict::UnreadWithoutPartition, .. })
    };
    assert!(!causes.iter().any(clears_partition));
}

#[test]
fn keys_follow_the_list_and_change_only_the_ring() {
    let session = clicked(&["crash n3", "c1 put basket a via n1", "restart n3"]);
    let mut reading = ask(&session, "c1.1");
    let (first, mut moments) = (steps(&reading), Vec::new());
    assert!(first.steps.iter().all(|step| step.state == State::Done));
    for _ in &first.steps {
        reading = reading.reduce(Transport::Page(Way::Forward));
        assert!(Rc::ptr_eq(&first, &steps(&reading)));
        moments.push(reading.playhead());
    }
    assert!(moments[..5].is_sorted() && moments[5] < moments[4], "the hint follows the success");
    assert!(view(&reading).nodes[&dynamo_core::NodeId(3)].replica(&first.started.key).is_some());
    assert_eq!(reading.reduce(Explain::Turn(Way::Forward)).selection, reading.selection);
    let closed = reading.reduce(Transport::Page(Way::Forward));
    assert_eq!((closed.panel(), closed.playhead()), (Panel::View, session.playhead()));
}

#[test]
fn selecting_a_request_neither_pauses_nor_seeks_until_a_step_is_selected() {
    let playing = clicked(&["c1 put basket a"]).reduce(command("c1 get basket"));
    let put = view(&playing).requests.values().next().expect("a put").started.request;
    let picked = playing.reduce(Select::Pick(Some(Pick::Request(put))));
    assert!(picked.player.is_playing() && picked.playhead() == playing.playhead());
    let first = picked.reduce(Explain::Turn(Way::Forward));
    assert!(!first.player.is_playing() && first.playhead() < playing.playhead());
    assert_eq!(first.reduce(Explain::Step(6)).playhead(), first.playhead(), "there was no handoff");
    let closed = first.reduce(Select::Close);
    assert_eq!((closed.panel(), closed.playhead()), (Panel::View, playing.playhead()));
}

#[test]
fn a_step_of_a_story_leads_to_the_steps_of_its_request_and_back() {
    let session = clicked(&STALE);
    let asked = ask(&session, "c1.1");
    let put = story(&asked).steps[1].request.expect("the put");
    let inside = asked.reduce(Explain::Request(put)).reduce(Explain::Step(0));
    assert_eq!(steps(&inside).started.request, put);
    let back = inside.reduce(Select::Close);
    assert_eq!(back.selection, asked.selection);
    assert_eq!(back.reduce(Select::Close).playhead(), session.playhead());
}

#[test]
fn siblings_are_answered_at_once_and_name_a_fault_only_after_its_replay() {
    let rest = ["c1 put basket b via n1", "heal", "c1 get basket r=3"];
    let draft = ask(&after_all(&clicked(&STALE), &rest), "c1.3");
    let selected = |session: &Session| {
        let index = session.overlays.why().and_then(|asked| asked.step).expect("a step");
        story(session).steps[index].title.clone()
    };
    assert_says(&selected(&draft), "c1’s get uses");
    for reading in [draft.clone(), draft.reduce(Explain::Step(0))] {
        assert_eq!(selected(&reading.reduce(Explain::Confirm)), selected(&reading));
    }
    let [draft, whole] = [story(&draft), story(&draft.reduce(Explain::Confirm))];
    assert_says(&draft.opening, "siblings because c1 wrote B without A in its context.");
    assert_eq!(draft.opening, whole.opening);
    assert!(draft.steps.iter().all(|step| step.request.is_some()));
    assert_eq!(whole.steps[0].title, "The network splits");
}

#[test]
fn a_finding_opens_as_its_explanation_does() {
    let (session, mut findings) = (clicked(&STALE), Findings::default());
    let (run, view) = (&session.document.run, view(&session));
    while findings.at(run, &view).is_none() || findings.confirm(false) != Confirmation::Idle {}
    let opening = findings.at(run, &view).expect("rows").remove(0).opening.expect("a sentence");
    assert_says(
        &opening,
        "The network was partitioned. So c1’s get missed A: the write had counted",
    );
    assert_eq!(opening, story(&ask(&session, "c1.1")).opening);
}

#[test]
fn the_size_of_the_log_is_not_that_of_the_views() {
    let log = clicked(&[]).reduce(Select::Enlarge(false)).reduce(Select::Tool(Some(Tool::Log)));
    assert!(!log.overlays.is_tool_shrunk());
    assert_eq!(log.reduce(Select::Enlarge(true)).selection.enlarged, Some(false));
}

#[test]
fn a_get_that_has_given_up_on_a_replica_says_so() {
    let crashed = clicked(&["c1 put basket a via n1", "crash n3", "c1 get basket via n1"]);
    assert_says(&explanation(&crashed, "c1.2"), "it waits for a late reply from n3");

    let slow = clicked(&["c1 put basket a via n1", "slow n3 40", "c1 get basket via n1"]);
    let later = slow.reduce(Transport::Seek(dynamo_sim::Moment::at(dynamo_sim::Time(5_000_000))));
    assert_says(&explanation(&later, "c1.2"), "Not needed: enough replicas responded");
}

#[test]
fn a_replica_that_dropped_the_key_is_named() {
    let lines =
        ["c1 put inv:3 ten", "set r=1", "set w=1", "replicas 1", "crash n5", "c1 get inv:3"];
    let text = explanation(&clicked(&lines), "c1.2");
    assert_says(&text, "c1’s get missed A: the key’s replicas had changed.");
    assert_says(&text, "n1 had dropped version A when it ceased to be a replica");
}

#[test]
fn a_rejected_put_waits_for_nobody() {
    let (put, get) = ("c1 put inv:3 ten", "c1 get inv:3");
    let lines = ["set mode=strict", put, "crash n2", "crash n1", get, "crash n5", put];
    let walkthrough = steps(&ask(&clicked(&lines), "c1.3"));
    let [_, coordinate, .., quorum, _] = &walkthrough.steps[..] else { panic!("too few steps") };
    assert_eq!([coordinate.state, quorum.state], [State::Failed, State::Skipped]);
    assert_eq!(coordinate.lines.last().unwrap().to_string(), "It had not noticed n5 down");
    assert!(quorum.lines.is_empty());
}

#[test]
fn a_node_that_has_forwarded_a_put_has_asked_a_replica() {
    let lines = ["set mode=strict", "set w=3", "crash n1", "c1 put basket milk via n5"];
    let text = explanation(&clicked(&lines), "c1.1");
    assert_says(&text, "to n1 down\nAnother node coordinates: n5 then rejected it");
}

#[test]
fn a_forward_that_follows_a_rejection_is_no_timeout() {
    let put = "c1 put user:42 v";
    let grown = ["join n6", "join n7", "replicas 5", "set w=4", put];
    let broken = ["crash n6", "crash n5", put, "set mode=strict", put];
    let text = explanation(&clicked(&[grown, broken].concat()), "c1.3");
    assert_says(&text, "then n3\nOne of them coordinates: n2 rejected it without asking a replica");
}

#[test]
fn a_forwarder_that_gives_up_last_has_not_rejected_the_put() {
    let put = "c1 put cat tabby";
    let session = clicked(&["set mode=strict", put, "crash n2", "crash n1", put]);
    let text = explanation(&session, "c1.2");
    assert_says(&text, "n3 heard of no success, so it finally tried the put itself");
    assert!(!text.contains("rejected"), "{text}");
}

#[test]
fn a_join_is_no_cause_just_because_a_partition_names_its_node() {
    for change in [&["join n6"][..], &["join n6", "join n7"]] {
        let split = "partition n1 n2 n3 c1 from n4 n5 n6 c2";
        let stale = [split, "c1 put user:42 b via n2", "c2 get user:42 via n4"];
        let text = explanation(&clicked(&[change, &stale].concat()), "c2.1");
        assert_says(&text, "A network partition separates");
        assert!(!text.contains("addition of"), "{text}");
    }
}

#[test]
fn a_get_says_why_it_waited_with_enough_replies() {
    let (get, rule) = ("c1 get basket via n4", "An empty fallback counts only once");
    let session = clicked(&["crash n1", "crash n2", "crash n3", get, get]);
    assert_says(&explanation(&session, "c1.1"), rule);
    // The second get suspects the replicas, and waits for none of them.
    assert!(!explanation(&session, "c1.2").contains(rule));
}

#[test]
fn a_fallback_that_rejects_a_put_is_not_called_a_replica() {
    let down = ["crash n1", "crash n2", "crash n3", "c1 get basket via n4", "set mode=strict"];
    let session = clicked(&[&down[..], &["c1 put basket a via n4"]].concat());
    assert_says(&explanation(&session, "c1.2"), "Another node coordinates: n4 rejected it");
}

#[test]
fn a_hint_that_a_wipe_has_destroyed_is_said_to_be_lost() {
    let session = clicked(&["crash n3", "c1 put basket a via n1", "wipe n4"]);
    let asked = ask(&session, "c1.1");
    let handoff = steps(&asked).steps.last().unwrap().lines[0].to_string();
    assert_eq!(handoff, "Lost from the fallback’s disk: n4 → n3");
}

#[test]
fn a_coordinators_second_hint_is_not_lost_before_it_is_stored() {
    let session = after_all(&cluster("coordinator=asked"), &["crash n3", "c1 put basket a via n4"]);
    let put = steps(&ask(&session, "c1.1")).started.request;
    let shared = &session.document.run;
    let run = shared.get();
    let mut handoff = String::new();
    for (_, record) in run.trace().iter().filter(|(_, it)| it.moment <= session.playhead()) {
        let Some(walkthrough) = shared.walkthrough(&run.view_at(record.moment), put) else {
            continue;
        };
        handoff = walkthrough.steps[6].lines.iter().map(ToString::to_string).collect();
        assert!(!handoff.contains("Lost"), "{handoff} at {}", record.moment);
    }
    assert_eq!(handoff.matches("n4 → ").count(), 2, "{handoff}");
}

#[test]
fn a_strict_request_on_a_sloppy_cluster_is_said_to_differ() {
    let session = clicked(&["c1 put basket a mode=strict"]);
    assert_says(&explanation(&session, "c1.1"), "this request was strict, unlike the current");
}

#[test]
fn a_get_that_leaves_hints_says_that_it_has_repaired_fallbacks() {
    let session = clicked(&["c1 put basket a", "crash n2", "crash n3", "c1 get basket via n1"]);
    assert!(view(&session).nodes.values().any(|node| node.hints().next().is_some()));
    assert_says(&explanation(&session, "c1.2"), "repairs fallbacks, which store that as a hint");
    let healthy = clicked(&["c1 put basket a", "wipe n3", "restart n3", "c1 get basket via n3"]);
    assert!(!explanation(&healthy, "c1.2").contains("repairs fallbacks"));
}

#[test]
fn a_put_that_reaches_no_coordinator_ends_there_and_names_the_cause() {
    for (fault, cause) in [("crash n4", "n4 was down"), ("partition c1 from n4", "n4 was beyond")] {
        let walkthrough = steps(&ask(&clicked(&[fault, "c1 put basket a via n4"]), "c1.1"));
        assert!(walkthrough.answer.starts_with(cause), "{}", walkthrough.answer);
        assert_says(&walkthrough.answer, "So the put reached no coordinator");
        let [_, coordinate, rest @ ..] = &walkthrough.steps[..] else { panic!("too few steps") };
        assert_eq!(coordinate.state, State::Failed);
        assert!(rest.iter().all(|step| step.state == State::Skipped && step.lines.is_empty()));
    }
}

#[test]
fn steps_that_were_never_reached_share_a_row_and_keep_their_numbers() {
    let stored = ask(&clicked(&["c1 put basket a"]), "c1.1");
    assert!(answer(&stored).rows().iter().all(|row| row.len() == 1));

    // The step about fallbacks, which a strict quorum skips, does not split the row.
    for mode in ["mode=sloppy", "mode=strict"] {
        let failed = after_all(&cluster(mode), &["crash n4", "c1 put basket a via n4"]);
        let mut reading = ask(&failed, "c1.1");
        assert_eq!(answer(&reading).rows(), [0..1, 1..2, 2..7], "{mode}");
        for index in 0..7 {
            reading = reading.reduce(Explain::Turn(Way::Forward));
            assert_eq!(reading.overlays.why().and_then(|asked| asked.step), Some(index));
        }
    }
}

#[test]
fn a_merge_that_brings_a_removed_item_back_says_so() {
    let fork = [
        "c1 put basket \"milk, tea\"",
        "c2 get basket",
        "c1 put basket tea via n1",
        "c2 put basket \"milk, tea, jam\" via n2",
        "c1 get basket",
    ];
    let answer = |value: &str| {
        let session = after_all(&clicked(&fork), &[&format!("c1 put basket {value:?}")]);
        steps(&ask(&session, "c1.4")).answer.clone()
    };
    assert_says(&answer("milk, tea, jam"), "comes back, although c1 removed it.");
    assert!(!answer("tea, jam").contains("comes back"));
}
