//! What a result cites is its cause, by experiment: without that command the result is gone, and
//! other faults do not change the citation.

use std::collections::BTreeSet;

use dynamo_check::results::confirmed_findings as findings;
use dynamo_sim::{Finding, Moment, Run, Script, Status, Time, swarm};

use super::evidence::RING;
use super::{finding, play, script};

/// A check, the single cause with its time, and the rest of the script.
const CASES: [(&str, &str, &str, &str); 11] = [
    (
        "convergence",
        "crash n3",
        "1s",
        "mode=strict anti-entropy=off; at 2s c1 put k v via n1; at 3s restart n3",
    ),
    (
        "convergence",
        "fill n3",
        "1s",
        "hinted-handoff=off anti-entropy=off; at 2s c1 put k v via n1; at 3s free n3",
    ),
    (
        "convergence",
        "link n1 to n3 loss=0.9",
        "1s",
        "mode=strict anti-entropy=off; at 2s c1 put k v via n1; at 3s link n1 to n3",
    ),
    ("convergence", "rot n2 k", "2s", "engine=log anti-entropy=off; at 1s c1 put k v via n1"),
    (
        "convergence",
        "crash n4",
        "1.1s",
        "anti-entropy=off gc-grace=4s versions=clocks; at 0s crash n3; at 1s c1 put k v via n1; \
         at 2s restart n3; at 9s c2 put k w via n1; at 10s c2 delete k via n1; at 60s restart n4",
    ),
    (
        "durability",
        "cut n1 from n2 n3 n4 n5",
        "0s",
        "versions=lww r=1 w=1; at 10s c1 put k a via n1; at 11s c2 put k b via n2; at 12s heal",
    ),
    (
        "durability",
        "clock n1 +10s",
        "0s",
        "versions=lww; at 2s c1 put k a via n1; at 3s c2 put k b via n2",
    ),
    ("durability", "wipe n1", "2s", "n=1 r=1 w=1; at 1s c1 put k v via n1; at 3s restart n1"),
    (
        "sessions",
        "cut n1 n4 from n2 n3 n5",
        "1s",
        "read-repair=off; at 2s c1 put k v via n1; at 3s c1 get k via n2; at 4s heal",
    ),
    (
        "concurrency",
        "lose taken c1.1 n1 n5",
        "0s",
        "n=1 r=1 w=1; at 0s c1.1 put k old via n5; at 5s c1.2 put k new via n1; at 20s c2.1 get k",
    ),
    (
        "resurrection",
        "crash n3",
        "2s",
        "gc-grace=1s hinted-handoff=off; at 1s c1 put k v via n1; at 3s c1 delete k via n1; \
         at 20s restart n3; at 25s c2 get k r=3 via n1",
    ),
];

/// Each happens at the time T, and ends at once or touches no replica of `k`.
const IRRELEVANT: [&str; 8] = [
    "at T cut n4 from n5; at T heal n4 from n5",
    "at T cut n2 from c9",
    "at T pause n2; at T resume n2",
    "at T link n5 to c9 loss=0.5; at T link n5 to c9",
    "at T clock n5 +3s",
    "at T set loss=0.000001; at T set loss=0",
    "at T set detector=phi; at T set detector=timeouts",
    "at T lose write c9.1 n1 n2",
];

pub fn citation(found: &Finding) -> Option<String> {
    Some(found.statement.as_ref()?.split_once("(see ")?.1.split_once(')')?.0.into())
}

/// One case also needs an earlier crash, which puts a hint on n4.
fn expected(cause: &str, time: &str, rest: &str) -> Option<String> {
    let earlier = if rest.contains("at 0s crash n3") { "`crash n3` at 0s and " } else { "" };
    Some(format!("{earlier}`{cause}` at {time}"))
}

#[test]
fn without_the_cited_command_the_result_is_gone() {
    for (check, cause, time, rest) in CASES {
        let with = finding(&play(&format!("{RING} {rest}; at {time} {cause}; until 90s")), check);
        assert_eq!(citation(&with), expected(cause, time, rest), "{with}");
        let without = finding(&play(&format!("{RING} {rest}; until 90s")), check);
        assert_eq!(without.status, Status::Holds, "{cause}: {without}");
    }
}

#[test]
fn an_irrelevant_fault_changes_no_citation() {
    for (check, cause, time, rest) in CASES {
        for at in ["0.5s", "1.5s", "2.5s"] {
            let others = IRRELEVANT.join("; ").replace('T', at);
            let text =
                format!("{RING} {rest}; at {time} {cause}; {others}; at 70s heal; until 90s");
            let found = finding(&play(&text), check);
            assert_eq!(citation(&found), expected(cause, time, rest), "{at}: {found}");
        }
    }
}

/// Whether two findings differ only in commands without which the result goes away, but returns
/// once another command is removed too. The search may step over such a cause.
fn differ_in_conditional_causes(script: &Script, both: [&Finding; 2]) -> bool {
    let result = |found: &Finding| {
        Some(found.to_string().split_once(" because ")?.0.rsplit(": ").next()?.to_string())
    };
    let occurs_without = |commands: &[&str]| {
        let mut script = script.clone();
        script.lines.retain(|line| !commands.contains(&&*line.command.to_string()));
        result(&finding(&Run::new(script), both[0].check)) == result(both[0])
    };
    let [one, other] = both.map(|found| -> BTreeSet<String> {
        citation(found)
            .unwrap_or_default()
            .split('`')
            .skip(1)
            .step_by(2)
            .map(String::from)
            .collect()
    });
    let faults = || script.lines.iter().filter(|line| line.command.request().is_none());
    one != other
        && one.symmetric_difference(&other).all(|cause| {
            !occurs_without(&[cause])
                && faults().any(|line| occurs_without(&[cause, &line.command.to_string()]))
        })
}

#[test]
fn an_irrelevant_fault_changes_no_citation_in_random_runs() {
    let others = script("nodes=1 n=1; at 0s cut n1 from c60; at 0s heal n1 from c60").lines;
    let mut compared = 0;
    for seed in dynamo_seeds::seeds_with(30, &[957_130_040]) {
        let mut script = swarm::calm_script(seed);
        script.until = Some(Time(2_000_000));
        let (plain, before) = (script.clone(), findings(&Run::new(script.clone())));
        for time in (1..20).map(|it| Moment::at(Time(it * 99_999))) {
            for line in &others {
                script.insert(time, line.command.clone());
            }
        }
        for (before, after) in before.iter().zip(findings(&Run::new(script))) {
            // Any command releases the requests in flight from having to succeed.
            if before.check != "liveness" && citation(before).is_some() {
                let is_same = citation(before) == citation(&after);
                assert!(
                    is_same || differ_in_conditional_causes(&plain, [before, &after]),
                    "seed {seed}: {before}\n{after}"
                );
                compared += 1;
            }
        }
    }
    assert!(compared >= 10, "{compared}");
}

#[test]
fn a_stale_read_cites_the_removal_that_lost_the_write() {
    let run = play(&format!(
        "{RING} mode=strict anti-entropy=off; at 0s crash n3; at 1s c1 put k old via n1; \
         at 2s restart n3; at 3s crash n1; at 3s crash n2; at 3s remove n1 via n4; \
         at 3s remove n2 via n4; at 20s join n6 via n4; at 30s crash n6; at 30s remove n6 via n4; \
         at 50s c1 get k via n4; until 60s"
    ));
    for check in ["sessions", "register"] {
        assert_eq!(
            citation(&finding(&run, check)).unwrap(),
            "`crash n3` at 0s, `crash n1` at 3s, `crash n2` at 3s, `remove n1 via n4` at 3s and \
             `remove n2 via n4` at 3s"
        );
    }
}

#[test]
fn a_lost_change_cites_the_wipe_that_destroyed_it() {
    let run = play(&format!(
        "{RING}; at 0s cut n1 from n2 n3 n4 n5; at 1s leave n5 via n1; at 2s wipe n1; \
         at 3s restart n1; at 3s heal; at 10s wipe n1; at 11s restart n1; until 60s"
    ));
    assert_eq!(
        citation(&finding(&run, "membership")).unwrap(),
        "`cut n1 from n2 n3 n4 n5` at 0s, `leave n5 via n1` at 1s and `wipe n1` at 2s"
    );
}

#[test]
fn a_write_that_came_back_is_not_said_to_be_on_no_disk() {
    let lost = "n=2 r=1 w=1 hinted-handoff=off; at 0s delay write c1.1 n1 n2 by 3s; \
                at 0s c1.1 put k v via n1; at 1s wipe n1";
    for (until, expected) in
        [("2s", "but is on no disk,"), ("9s", "but was on no disk for a time,")]
    {
        let found = finding(&play(&format!("{RING} {lost}; until {until}")), "durability");
        assert!(found.to_string().contains(expected), "{found}");
    }
}
