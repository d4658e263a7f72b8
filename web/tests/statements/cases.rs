//! The wording of all texts about a request, in the scripts of the driver's `cases/`.
//!
//! `EXPLAIN=FILE cargo test -p dynamo-web cases -- --nocapture` prints them for another script.

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_core::ClientId;
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::insight::Insight;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::history::BranchTree;
use dynamo_sim::view::RequestView;
use dynamo_sim::{Moment, Script};
use dynamo_web::request::answer::{Control, card};

use super::{read, runs, shown, stage};
use crate::integration::driver::why;

/// The texts about one request, each with its place on the page.
fn texts(
    run: &SharedRun,
    tree: &Rc<BranchTree>,
    request: &RequestView,
) -> Vec<(&'static str, String)> {
    let (id, played) = (request.started.request, run.get());
    let Some((.., end)) = request.ended else { return Vec::new() };
    let steps = &run.index().steps;
    let own = || steps.all().iter().filter(|step| step.requests.contains(&id));
    let result = played.trace().get(end).expect("a record").moment;
    let last = own().map(|step| step.end).max().unwrap_or(result);
    let cues = steps.cues().iter().filter(|cue| own().any(|step| step.id == cue.step));
    let captions =
        cues.filter_map(|cue| run.caption(&played.view_at(cue.moment), Some(cue.record)));
    let mut all: Vec<_> = captions.map(|caption| ("caption", caption.text)).collect();

    let mut shown = shown(run, tree, last);
    shown.focus = Some(request.started.key.clone());
    let control = |control| match control {
        Control::Node(node) => node.to_string().into(),
        _ => yew::Html::default(),
    };
    let state = shown.view.requests.get(&id).expect("a request");
    all.push(("card", read(&card(&shown, state, ClientId(1), &control)).replace('\n', " ")));
    let items = stage::draw(&shown, Mode::Key).1;
    all.extend(
        items
            .into_iter()
            .find(|it| it.id == "quorum.plate")
            .and_then(|it| Some(("bar", it.title?))),
    );
    let insight = Insight::of(run, &shown.view, &request.started.key, Chapter::Handoff);
    all.push(("tour", format!("{}. {}", insight.heading, insight.text)));
    all.push(("why", why::lines(run, &shown.view, end).join("\n")));
    all
}

/// The texts of every request, in order.
fn explained(script: &str) -> Vec<Vec<(&'static str, String)>> {
    let script: Script = script.parse().unwrap_or_else(|error| panic!("{error}"));
    let (tree, run) = (Rc::new(BranchTree::new(script.clone())), SharedRun::play(script));
    let view = run.get().view_at(Moment::end_of(run.horizon()));
    let mut requests: Vec<_> = view.requests.values().collect();
    requests.sort_by_key(|request| request.event);
    requests.into_iter().map(|request| texts(&run, &tree, request)).collect()
}

macro_rules! case {
    ($name:literal, $($place:literal: $text:literal),+ $(,)?) => {
        ($name, &[$(($place, $text)),+])
    };
}

/// A script, and what the places say about its last request. `!` marks what none of them may say.
type Case = (&'static str, &'static [(&'static str, &'static str)]);

const CASES: &[Case] = &[
    case!("a-put-is-forwarded-to-the-first-healthy-primary",
        "caption": "n5 is not a replica, so it forwards to n1.",
        "caption": "n1 is down, so n5 forwards to n2.",
        "card": "Acknowledged by n2 and n3, later by n4 (hint for n1).",
        "why": "it forwarded to n1 down, then n2",
        "why": "n5 is no replica",
    ),
    case!("a-fallback-has-to-coordinate",
        "caption": "n1 is down: n2 coordinates, and stores A as a hint for n1.",
        "card": "Stored first by n2 (hint for n1), acknowledged by n2.",
        "!": "load balancer",
    ),
    case!("an-outsider-stores-the-put-first",
        "caption": "n4 coordinates, and stores A as a hint for n1.",
        "card": "Stored first by n4 (hint for n1), acknowledged by n2 and n3.",
        "!": "later by n4",
    ),
    case!("every-node-is-a-replica",
        "caption": "n5 was down and got no hint: every node is already a replica.",
        "card": "every node is already a replica",
        "why": "Every node is already a replica",
    ),
    case!("a-late-read-is-no-late-reply",
        "caption": "the read to n3 was late",
        "card": "The read to n3 was late",
        "!": "reply was late",
    ),
    case!("a-lost-n-does-not-limit-r", "bar": "R = 3", "card": "Get succeeded"),
    case!("a-rejected-forwarded-put-has-failed",
        "caption": "c1’s put is not confirmed: n3 was down.",
        "why": "No node stored the put, but n4 had forwarded it and cannot be sure of that",
        "!": "timeout",
        "!": "imed out",
    ),
    case!("why-does-not-deny-a-returned-tombstone",
        "caption": "c2 gets A and tombstone B, although A had been deleted.",
    ),
    case!("why-names-the-hint-after-two-fallbacks",
        "why": "n5 for n3 after the success",
        "why": "n2 n3 cut off",
        "why": "n4 for n3, cut off",
    ),
    case!("why-names-the-hint-window",
        "caption": "n3 was down; max-hint-window ruled out n4 and n5",
        "card": "n3 was down; max-hint-window ruled out n4 and n5",
        "why": "max-hint-window ruled out n4 and n5",
    ),
    case!("a-full-disk",
        "caption": "n1’s disk was full: n4 stores A as a hint for n1.",
        "card": "Acknowledged by n2 and n3, later by n4 (hint for n1).",
        "card": "n1’s disk was full, so n4 became n1’s fallback.",
        "bar": "W = 2: n2 and n3 ✓",
        "why": "n1’s disk was full",
        "!": "slow",
    ),
    case!("a-stalled-leave",
        "caption": "W = 3 was also needed on the ring without n3, where n4 did not count",
        "card": "W = 3 was also needed on the ring without n3, where n4 did not count",
        "tour": "W = 3 was also needed on the ring without n3",
        "bar": "W = 3: new ring: 2 ✗",
        "why": "Old ring: n1 ✓ n2 ✓ n3 ✓",
        "why": "New ring: n1 ✓ n2 ✓ without n4",
        "why": "n1, n2 and n3 stored the put",
    ),
    case!("empty-replies",
        "caption": "n2 and n3 were empty, which did not count",
        "card": "n2 and n3 were empty, which did not count",
        "why": "n2 responded, but an empty reply does not count under not-found=waits",
        "!": "too few did",
    ),
    case!("the-second-ring",
        "caption": "W = 2 was also needed on the new ring, where n6 and n2 did not count",
        "card": "W = 2 was also needed on the new ring, where n6 and n2 did not count; n2 and n6 were down",
        "why": "Old ring: n1 ✓ n3 ✓",
        "why": "New ring: n1 ✓ without n6 n2",
    ),
    case!("what-a-wiped-node-waits-for",
        "caption": "n2 was wiped and waited for n5, because a join was in progress",
        "card": "n2 was wiped and waited for n5, because a join was in progress",
        "tour": "n2 was wiped and waited for n5, because a join was in progress",
        "why": "n2 was wiped and waited for n5, because a join was in progress",
    ),
    case!("a-late-reply",
        "caption": "n3 was slow, so n4 is its fallback.",
        "card": "n3 was slow, so n4 became n3’s fallback.",
        "why": "It asked itself and n2 n3 slow",
    ),
    case!("a-crash-before-the-response",
        "caption": "c1’s put times out: n1 crashed, but n1, n2 and n3 stored it.",
        "card": "n1 crashed, but n1, n2 and n3 stored it.",
        "why": "n1, n2 and n3 stored the put, but c1 cannot know that",
    ),
    case!("a-suspicion-after-a-restart",
        "caption": "n2 and n3 were still suspected after restarting",
        "card": "n2 and n3 were still suspected after restarting",
        "why": "n2 was still suspected after restarting",
    ),
    case!("a-hint-for-a-replica-that-counted",
        "card": "acknowledged by n1 and n2",
        "why": "Its own copy is a hint for n1",
        "!": "without n1",
    ),
    case!("a-hint-in-a-local-quorum",
        "tour": "stands in as a *fallback*.",
        "!": "a fallback counts toward W",
        "!": "Sloppy quorum",
    ),
    case!("a-paused-coordinator",
        "why": "n1 was paused",
        "why": "This request takes longer than client-timeout=250ms",
        "!": "Most requests",
    ),
    case!("a-lost-write-buffer",
        "why": "n1 and n3 crashed before they flushed version A to their disks",
        "!": "disk fault",
    ),
    case!("a-crash-and-a-pause",
        "why": "n2 down",
        "why": "n3 was paused",
        "!": "n3 down",
    ),
];

#[test]
fn every_place_names_the_reason() {
    let print = |texts: &[(&str, String)]| -> String {
        texts.iter().map(|(place, text)| format!("{place}: {text}\n")).collect()
    };
    if let Ok(paths) = std::env::var("EXPLAIN") {
        for path in paths.split_whitespace() {
            let all = explained(&std::fs::read_to_string(path).expect(path));
            all.iter().for_each(|texts| println!("{path}\n{}", print(texts)));
        }
        return;
    }
    let mut errors = String::new();
    let scripts = runs::case_files();
    for &(name, expected) in CASES {
        let texts = explained(&scripts[name]).pop().expect("a request");
        for (place, part) in expected {
            let mut own = texts.iter().filter(|(of, _)| of == place || *place == "!");
            if own.any(|(_, text)| text.contains(part)) == (*place == "!") {
                errors += &format!("{name}, {place}: “{part}” in\n{}\n", print(&texts));
            }
        }
    }
    assert!(errors.is_empty(), "{errors}");
}

#[test]
fn five_strict_puts_name_the_same_dead_nodes_and_never_the_healthy_one() {
    for texts in explained(&runs::case_files()["a-strict-failure-names-the-dead-nodes"]) {
        for place in ["caption", "card", "why"] {
            let (_, last) = texts.iter().rfind(|(of, _)| *of == place).expect(place);
            let parts: &[_] =
                if place == "why" { &["n2 down", "n3 down"] } else { &["n2 and n3 were down"] };
            assert!(parts.iter().all(|part| last.contains(part)), "{last}");
        }
        let blames_n1 = |text: &str| text.contains("n1 could not") || text.contains("n1 was");
        assert!(!texts.iter().any(|(_, text)| blames_n1(text)), "{texts:#?}");
    }
}

#[test]
fn the_card_of_a_get_names_a_write_that_was_not_confirmed() {
    let script = [
        "dynamo 1",
        "setup nodes=3 n=3 r=2 w=3 mode=strict",
        "at 0s crash n3",
        "at 100ms c1 put basket milk via n1",
        "at 2s restart n3",
        "at 3s c1 get basket via n1",
        "until 5s",
    ];
    let texts = explained(&script.join("\n")).pop().expect("a request");
    let (_, card) = texts.iter().find(|(place, _)| *place == "card").expect("a card");
    assert!(card.contains("The write of A was not confirmed."), "{card}");
}

#[test]
fn the_card_of_a_put_explains_a_timestamp_of_zero() {
    let script = [
        "dynamo 1",
        "setup nodes=3 versions=lww",
        "at 1.8s clock n1 -5s",
        "at 1.9s c1 put basket milk via n1",
        "until 5s",
    ];
    let texts = explained(&script.join("\n")).pop().expect("a request");
    let (_, card) = texts.iter().find(|(place, _)| *place == "card").expect("a card");
    assert!(
        card.contains("n1’s clock was behind and cannot go below zero, so A has t=0 ms."),
        "{card}"
    );
}

#[test]
fn a_read_repair_names_the_clocks_of_a_put_with_two_coordinators() {
    let script = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7 retries=3 anti-entropy=never\n\
        at 0s cut n1 from n2 n3 n4 n5\nat 100ms lose put-reply c1.1 n1 c1\n\
        at 100ms c1.1 put cart milk via n1\nat 2s heal\nat 6s c2.1 get cart via n4 r=3\nuntil 7s\n";
    let texts = explained(script).pop().expect("a request");
    let names_clocks = |(place, text): &(&str, String)| {
        *place == "caption" && text.ends_with(" with both clocks of A.")
    };
    assert!(texts.iter().any(names_clocks), "{texts:#?}");
}
