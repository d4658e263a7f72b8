//! `goal result`: each kind of result is reached by the actions that cause it, and not by waiting.

use dynamo_core::Duration;
use dynamo_lessons::results::{Clicks, describe};
use dynamo_lessons::{Block, Lesson, plain, unsolved};
use dynamo_sim::{Moment, Run, Setup, Time};

use crate::run_with;

/// The replicas of `basket` are n1, n2 and n3.
fn text(setup: &str, goal: &str, requirements: &str) -> String {
    format!(
        "# Title\n```dynamo\ndynamo 1\nsetup nodes=5 positions=even {setup}\n\
         at 0s c1 put basket milk via n1\nuntil 20s\n```\n## Step\n\
         ```dynamo\ngoal {goal}\nfrom 1s\n```\n```dynamo-require\n{requirements}\n```\n"
    )
}

fn attempt(setup: &str, requirements: &str, actions: &str) -> (Lesson, Run) {
    let lesson: Lesson = text(setup, "result", requirements).parse().expect(requirements);
    let run = run_with(&lesson.script, actions);
    (lesson, run)
}

fn solved_by(setup: &str, requirements: &str, solution: &str) -> Lesson {
    let lines: String = solution.split(';').map(|it| format!("\nsolution at {it}")).collect();
    text(setup, &format!("result{lines}"), requirements).parse().expect(requirements)
}

fn at(millis: u64) -> Moment {
    Moment::at(Time::ZERO + Duration::millis(millis))
}

fn feedback(lesson: &Lesson, run: &Run, until: Moment) -> String {
    match &lesson.steps[0].feedback(run, until)[..] {
        [Block::Paragraph(text)] => plain(text),
        other => panic!("expected a paragraph, found {other:?}"),
    }
}

const STALE: &str = "1s cut n3 from n1 n2 n4 n5; 1s c1 put basket tea via n1; \
    2s c2 get basket r=1 via n3";
const SIBLINGS: &str = "1s c2 put basket tea via n2; 2s c2 get basket";
const HINT: &str = "1s crash n3; 1s c1 put basket tea via n1; 2s restart n3";
const DOWN: &str = "1s crash n2; 1s crash n3; 1s c1 put basket tea via n1; 2s c2 get basket via n1";

/// The setup, the actions, a line that they produce, and its phrase.
const CASES: &[(&str, &str, &str, &str)] = &[
    ("", STALE, "stale-read client=c2", "c2 gets a stale read"),
    ("", STALE, "stale-read", "a client gets a stale read"),
    ("", STALE, "partition", "the network is partitioned in any way"),
    ("", STALE, "command cut n3 from n1 n2 n4 n5", "a partition separates n1, n2, n4, n5 from n3"),
    (
        "",
        "1s cut n3 from n1 n2 n4 n5; 1s c1 put basket tea via n1; 2s c1 get basket r=1 via n3",
        "missed-own-write client=c1",
        "c1 misses its own write",
    ),
    (
        "",
        "1s cut n3 from n1 n2 n4 n5; 1s c1 put basket tea via n1; \
         2s c2 put basket jam w=1 via n3; 3s c2 get basket r=1 via n3",
        "missed-sibling client=c2",
        "a get by c2 misses a sibling",
    ),
    (
        "tombstone-life=2s",
        "1s snapshot n3; 2s c1 delete basket; 10s restore n3; 10s restart n3; \
         10.1s c2 get basket r=3",
        "resurrected client=c2",
        "c2 gets a deleted value back",
    ),
    ("", "1s wipe n1; 1s wipe n2; 1s wipe n3", "lost-write", "an acknowledged write is lost"),
    ("versions=lww", SIBLINGS, "discarded-write", "last write wins discards a write"),
    ("mode=strict", DOWN, "failed-put client=c1", "a put by c1 fails or times out"),
    ("mode=strict", DOWN, "failed-get client=c2", "a get by c2 fails"),
    ("", SIBLINGS, "conflict client=c2", "c2 writes a concurrent version"),
    ("", SIBLINGS, "siblings client=c2 count=2", "c2 gets 2 siblings"),
    (
        "",
        "1s c2 put basket a; 2s c2 get basket; 3s c2 put basket b",
        "merge",
        "a client merges the siblings",
    ),
    ("", HINT, "hint-stored by=n4 for=n3", "n4 stores a hint for n3"),
    ("", HINT, "hint-delivered by=n4 for=n3", "n4 delivers a hint to n3"),
    ("", HINT, "command crash n3", "n3 crashes"),
    (
        "",
        "1s wipe n3; 1s restart n3; 1.1s c1 get basket r=3",
        "read-repair node=n3",
        "a get repairs n3",
    ),
    ("", "1s wipe n3; 1s restart n3; 1.1s repair n3", "key-repaired", "anti-entropy repairs a key"),
    ("", "1s join n6 weight=2", "joined node=n6", "n6 finishes joining"),
    ("", "1s join n6 weight=2", "command join n6 weight=2", "n6 is added with weight 2"),
    ("", "1s leave n5", "left node=n5", "n5 is out of the ring"),
    ("", "1s c1 delete basket", "delete", "a delete succeeds"),
    ("", "1s c2 get basket", "fresh-read client=c2", "c2 gets the latest version"),
    ("", "1s cut n1 to n3", "command-like cut n4 to n2", "a link is blocked"),
    ("", "1s set r=1", "command set r=1", "R is set to 1"),
    ("", "1s c2 put cart x", "put client=c2 key=cart", "a write of “cart” by c2 succeeds"),
    ("", "1s c2 get basket", "get client=c2", "a get by c2 succeeds"),
];

#[test]
fn each_result_is_described_and_reached_only_by_its_actions() {
    for (setup, actions, line, phrase) in CASES {
        let line = format!("result {line}");
        let (lesson, run) = attempt(setup, &line, actions);
        // So is everything that the checklist offers for these actions.
        let (solution, from, end) = (&run.script().lines[1..], at(1_000), at(20_000));
        let clicks = Clicks { run: &run, solution, from, step: (from, end), aftermath: end };
        let variants = clicks.conditions().into_iter().flat_map(|it| it.variants).map(|it| it.1);
        let lines = variants
            .filter(|it| !it[0].starts_with("not"))
            .chain([clicks.goal(), vec![line.clone()]]);
        assert_eq!(describe(&line, &lesson.script.setup).expect("a phrase").to_string(), *phrase);
        // A put and a get that go well produce nothing else.
        let plain = run_with(&lesson.script, "1s c1 put basket tea via n1; 2s c1 get basket");
        assert_eq!(lesson.steps[0].goal_reached(&plain, at(20_000)), None, "{line}");
        for line in lines.map(|it| it.join("\n")) {
            let lesson = solved_by(setup, &line, actions);
            assert!(lesson.steps[0].goal_reached(&run, at(20_000)).is_some(), "{line}");
            assert_eq!(lesson.steps[0].goal_reached(&run, at(999)), None, "{line}");
        }
    }
}

#[test]
fn a_state_counts_only_while_it_lasts() {
    const TWO: &str = "result command-like key=basket different=2 crash n3";
    const THEN: &str = "result command-like set w=3\nresult then put";
    let behind = |more| format!("1s crash n2; 1s crash n3; 1s c1 put basket tea via n1; {more}");
    for (goal, actions, flaw) in [
        (TWO, "1s crash n1; 2s crash n2", ""),
        (TWO, "1s crash n1; 2s crash n5", "too few nodes so far."),
        (TWO, "1s crash n1; 2s restart n1; 3s crash n2", "too few nodes so far."),
        (THEN, "1s set w=3; 2s c1 put basket a", ""),
        (THEN, "1s c1 put basket a; 2s set w=3", "try it again now."),
        ("result up-to-date", &behind("2s restart n2; 2s restart n3"), ""),
        (
            "result up-to-date",
            &behind("2s restart n3"),
            "n2 is down and lacks the latest version of “basket”.",
        ),
        (
            "result up-to-date",
            &behind(
                "2s wipe n1; 2s wipe n4; 2s wipe n5; 3s restart n1; 3s restart n2; 4s repair n1",
            ),
            "lost. Start over.",
        ),
    ] {
        let (lesson, run) = attempt("", goal, actions);
        assert_eq!(
            lesson.steps[0].goal_reached(&run, at(20_000)).is_some(),
            flaw.is_empty(),
            "{actions}"
        );
        let said = feedback(&lesson, &run, at(20_000));
        assert!(said.ends_with(flaw), "{actions}: {said}");
    }
}

#[test]
fn a_merge_has_to_keep_what_the_solution_kept() {
    // The ancestor, two siblings and the merged value, with apostrophes for quotation marks.
    let actions = |values: &str| {
        let values: Vec<_> = values.split(" | ").map(|it| it.replace('\'', "\"")).collect();
        let [base, one, other, merged] = &values[..] else { panic!("{values:?}") };
        format!(
            "1s c1 put k {base:?}; 2s c2 get k; 3s c1 put k {one:?}; 3s c2 put k {other:?}; 4s c3 get k; 5s c3 put k {merged:?}"
        )
    };
    const LIST: &str = "milk | milk, tea | milk, jam";
    const REMOVAL: &str = "milk, tea | milk | milk, tea, jam";
    const USER: &str = "{'n':1,'cart':['a']} | {'n':2,'cart':['a','b']} | {'n':2,'cart':['a','c']}";
    const MERGED: &str = "{'n':3,'cart':['a','b','c']}";
    const ROWS: &str = "[{'id':1,'n':1}] | [{'id':1,'n':2}] | [{'id':1,'n':1},{'id':2}]";
    const TEAM: &str = "[{'mail':'a','is':'x'},{'mail':'b','is':'y'}] \
        | [{'mail':'a','is':'x'},{'mail':'b','is':'guest'}] \
        | [{'mail':'a','is':'x'},{'mail':'b','is':'admin'}]";
    const ADMIN: &str = "[{'mail':'a','is':'x'},{'mail':'b','is':'admin'}]";
    const LEDGER: &str = "[] | [{'is':'out','sum':20}] | [{'is':'out','sum':30}]";
    const BOTH: &str = "[{'is':'out','sum':20},{'is':'out','sum':30}]";
    const AMOUNT: &str = "tea | tea, milk 0,5 l | tea, jam";
    const FIELDS: &str = "Ada,London,admin | Ada,Paris,admin | Ada,London,guest";
    for (conflict, model, answer, flaw) in [
        // Stored results depend on these, although the merge table reads such commas differently.
        (AMOUNT, "tea, milk 0,5 l, jam", "jam tea milk 0.5 l", ""),
        (AMOUNT, "tea, milk 0,5 l, jam", "tea, jam", "loses “milk”"),
        (FIELDS, "Ada,Paris,guest", "Ada,guest,Paris", ""),
        (LIST, "milk, tea, jam, ham", "Jam,tea , milk, figs", ""),
        (LIST, "milk, tea, jam", "milk, tea", "loses “jam”"),
        (LIST, "milk, tea, jam", "milk tea jam", "with commas"),
        (LIST, "milk, tea", "milk, tea, jam", ""),
        (LIST, "milk, tea, jam", "milk | milk, x | milk, y | milk, x, y", ""),
        (LIST, "milk, tea, jam", "milk | milk, x | milk, y | milk, x", "loses “y”"),
        (REMOVAL, "milk, jam", "milk, tea, jam", "brings back “tea”"),
        (USER, MERGED, "{ 'cart': ['c', 'b', 'a'], 'n': 3 }", ""),
        (USER, MERGED, "{}", "loses “n”"),
        (USER, MERGED, "{'n':3,'cart':['a','b']}", "loses “cart: c”"),
        (USER, MERGED, "{'n':2,'cart':['a','b','c']}", "an update of “n”"),
        (USER, MERGED, "{'n':3", "not valid JSON"),
        (ROWS, "[{'id':1,'n':2},{'id':2}]", "[{'id':2},{'n':2,'id':1}]", ""),
        (ROWS, "[{'id':1,'n':2},{'id':2}]", "[{'id':1,'n':1},{'id':2}]", "an update of “1.n”"),
        (TEAM, ADMIN, "[{'is':'admin','mail':'b'},{'mail':'a','is':'x'}]", ""),
        (TEAM, ADMIN, "[{'mail':'a','is':'x'},{'mail':'b','is':'guest'}]", "an update of “b.is”"),
        (TEAM, ADMIN, &ADMIN.replace(']', ",{'mail':'b','is':'guest'}]"), "“b” twice"),
        (LEDGER, BOTH, "[{'is':'out','sum':30},{'is':'out','sum':20}]", ""),
        (LEDGER, BOTH, "[{'is':'out','sum':20}]", "loses “30”"),
        ("[1] | [1,2] | [1,3]", "[1,2,3]", "[3,1,2]", ""),
        ("[5,5] | [6,5] | [7,5]", "[8,5]", "[7,5]", "an update"),
        ("[0,0] | [8,0] | [0,47]", "[8,47]", "[47,8]", "an update"),
        ("Call. | Call Bo. | Call now.", "Call Bo now.", "Call Bo!", "loses “now”"),
    ] {
        let lesson = solved_by(
            "anti-entropy=off",
            "result complete-merge",
            &actions(&format!("{conflict} | {model}")),
        );
        let own =
            if answer.contains('|') { answer.into() } else { format!("{conflict} | {answer}") };
        let run = run_with(&lesson.script, &actions(&own));
        let said = feedback(&lesson, &run, at(6_000));
        assert_eq!(
            lesson.steps[0].goal_reached(&run, at(6_000)).is_some(),
            flaw.is_empty(),
            "{answer}: {said}"
        );
        assert!(said.contains(flaw), "{answer}: {said}");
    }
}

#[test]
fn a_result_is_judged_at_its_event_and_combines_with_other_lines() {
    for (requirements, is_reached) in [
        ("result stale-read client=c1", false),
        ("result stale-read key=cart", false),
        ("result stale-read\nrequest via n3 r=1\nlacks tea", true),
        ("result stale-read\nrequest via n1", false),
        ("result stale-read\nresult partition", true),
        ("result stale-read\nnot result partition", false),
        ("result stale-read\nresult merge", false),
        ("result command partition n5 n4 n2 n1 c1 from n3", true),
        ("result command partition n1 from n2 n3 n4 n5", false),
    ] {
        let (lesson, run) = attempt("", requirements, STALE);
        let reached = lesson.steps[0].goal_reached(&run, at(2_050));
        assert_eq!(reached.is_some(), is_reached, "{requirements}");
    }
}

#[test]
fn feedback_names_the_result_and_how_an_attempt_differs() {
    for (requirements, expected) in [
        (
            "result siblings",
            "The goal is that a client gets siblings. So far, no get has returned more than one version.",
        ),
        (
            "result stale-read client=c1",
            "The goal is that c1 gets a stale read. It happened with c2 instead.",
        ),
        (
            "result get key=*a*",
            "The goal is that a get of “*a*” succeeds. It happened with the key “basket” instead.",
        ),
        (
            "result merge\nnot result stale-read",
            "It must not happen that a client gets a stale read. Start over.",
        ),
        // Heal undoes this one.
        (
            "result merge\nnot result command-like cut n1 from n2 n3",
            "It must not be true that the network is partitioned.",
        ),
        ("result merge\nelse Merge them.", "Merge them."),
    ] {
        let (lesson, run) = attempt("", requirements, STALE);
        assert_eq!(feedback(&lesson, &run, at(3_000)), expected);
        let is_forfeited = lesson.steps[0].is_forfeited(&run, at(3_000), None);
        assert_eq!(is_forfeited, expected.ends_with("Start over."), "{requirements}");
    }
}

#[test]
fn an_invalid_result_is_rejected_with_its_line_and_what_to_write() {
    for (goal, line, expected) in [
        ("result", "result stale", "line 14: expected a result: lost-write, "),
        ("result", "result merge by=n1", "line 14: expected `result merge client=c2 key=basket`"),
        ("result", "result merge client=n1", "line 14: expected a field such as client=c2"),
        ("result", "result command c1 get k", "line 14: expected a command that is not a request"),
        ("result merge", "", "line 10: expected `goal result`, with `result merge` in a"),
    ] {
        let error = text("", goal, line).parse::<Lesson>().expect_err(line).to_string();
        assert!(error.starts_with(expected), "{error}");
    }
    let without = text("", "result", "").replace("from 1s", "solution at 1s crash n1");
    assert!(unsolved(&without).is_some_and(|it| it.text.contains("result stale-read")));
    assert_eq!(describe("result", &Setup::default()), None);
}

#[test]
fn a_phrase_that_begins_with_a_name_keeps_its_case() {
    let mut setup = Setup::default();
    setup.layout.names = vec!["oslo".into()];
    for (line, expected) in [
        ("result command crash n1", "oslo crashes"),
        ("result command heal", "The network heals"),
        ("result command-like crash n1", "A node crashes"),
        ("result stale-read client=c2", "c2 gets a stale read"),
        ("result stale-read key=cart", "A client gets a stale read of “cart”"),
    ] {
        assert_eq!(describe(line, &setup).expect(line).capitalized(), expected);
    }
}
