//! Every result is a sentence, and the output ends with what clients experienced.

use std::collections::BTreeSet;

use dynamo_check::{Summary, findings, report};
use dynamo_sim::{Finding, Run, Script, Status, Time, swarm};

use super::{finding, play};

fn assert_is_sentence(found: &Finding, script: &Script) {
    let text = found.to_string();
    let fails = |what: &str| format!("{what}: {text}\n{script}");
    let head = format!("{} {}: ", found.status.name(), found.check);
    let sentence = text.strip_prefix(&head).unwrap_or_else(|| panic!("{}", fails("no sentence")));
    assert!(
        sentence.ends_with('.') && sentence.split(' ').count() >= 6,
        "{}",
        fails("no sentence")
    );
    if found.status == Status::Holds {
        return;
    }
    assert!(sentence.contains("; "), "{}", fails("no remedy"));
    let names = [
        found.request.map(|it| it.to_string()),
        found.key.as_ref().map(|it| it.to_string()),
        found.node.map(|it| script.setup.name(it)),
        found.change.as_ref().map(|it| it.to_string()),
    ];
    let names: Vec<String> = names.into_iter().flatten().collect();
    assert!(names.iter().all(|it| sentence.contains(it)), "{}", fails("a name is missing"));
    assert!(
        !names.is_empty() || matches!(found.status, Status::NotYetDue(_)),
        "{}",
        fails("no name")
    );
}

#[test]
fn every_result_of_a_random_run_is_a_sentence() {
    let mut kinds = BTreeSet::new();
    for seed in 0..150 {
        let mut script = swarm::script(seed);
        // Half of the runs end while faults are active.
        if seed % 2 == 1 {
            script.until = Some(Time(8_000_000));
        }
        let run = Run::new(script);
        let (found, summary) = (findings(&run), Summary::of(&run));
        for it in &found {
            assert_is_sentence(it, run.script());
            kinds.extend((it.status != Status::Holds).then_some((it.check, it.status.name())));
        }
        for (check, harm) in [
            ("register", summary.stale_reads),
            ("durability", summary.lost_writes),
            ("resurrection", summary.resurrected_values),
        ] {
            let is_ok = found.iter().any(|it| it.check == check && it.status == Status::Holds);
            assert!(harm == 0 || !is_ok, "seed {seed}: {check} is ok. {summary}");
        }
    }
    assert!(kinds.len() >= 12, "{kinds:?}");
}

#[test]
fn a_result_names_the_subject_the_cause_and_the_remedy() {
    let named = "nodes=3 positions=\"A: 10, B: 40, C: 70\"";
    let missed = "at 0s crash A; at 0s c1 put k v via B; at 1s restart A";
    for (text, check, expected) in [
        (
            format!("{named} exchange-every=never; {missed}; until 30s"),
            "convergence",
            "counted convergence: key k differs between A and its other replicas, because a write \
             was missed and anti-entropy is off; add `repair A` or set exchange-every.",
        ),
        (
            format!(
                "{named} r=1 exchange-every=never latency=constant-5ms; {missed}; at 1.1s c2 get k via A"
            ),
            "register",
            "counted register: get c2.1 of key k did not return put c1.1, because R = 1 and W = 2 \
             need not overlap with N = 3; choose R + W > N.",
        ),
        (
            format!("{named}; at 0s c1 put k v; at 1s wipe A; at 1s wipe B; at 2s wipe C"),
            "durability",
            "excused durability: put c1.1 of key k was acknowledged but is on no disk, because C was \
             wiped; raise W or N, and let repair finish between disk faults.",
        ),
    ] {
        assert_eq!(finding(&play(&text), check).to_string(), expected);
    }
}

#[test]
fn a_report_ends_with_what_clients_experienced() {
    let run = play(
        "nodes=3; at 0s c1 put k v; at 1s wipe n1; at 1s wipe n2; at 1s wipe n3; at 2s c1 get k; \
         at 4s restart n1; at 4s restart n2; at 4s restart n3; at 6s c1 get k",
    );
    let expected = "In 3 requests, clients experienced 1 failed request, 1 stale read, 1 lost write and \
                    no resurrected values.";
    assert_eq!(report(&run).lines().last(), Some(expected));
}
