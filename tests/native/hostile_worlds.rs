//! Random worlds: clients, crashes, cuts, losses, copies and delays by chance, then peace. No
//! check is ever broken, and a broken node is found and made small.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use dynamo_check::expectations::unmet;
use dynamo_core::Versioning;
use dynamo_core::storage::EngineKind;
use dynamo_lab::coverage::Coverage;
use dynamo_lab::failure::{failure, failure_with};
use dynamo_lab::judge;
use dynamo_lab::judge::judge_with;
use dynamo_sim::script::SETTINGS;
use dynamo_sim::{Finding, Script, Setup, Status, swarm};
use dynamo_tests::planted::Wrapped;
use dynamo_tests::planted::hints::ForgetsHints;
use dynamo_tests::planted::trees::SeesNoDifference;

/// Small runs that once broke a check: `tests/counterexamples/`.
fn counterexamples() -> Vec<(String, Script)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("counterexamples");
    let mut paths: Vec<_> =
        fs::read_dir(folder).expect("a folder").map(|it| it.expect("readable").path()).collect();
    paths.sort();
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).expect("text");
        let name = path.display().to_string();
        let script = text.parse().unwrap_or_else(|error| panic!("{name}: {error}"));
        (name, script)
    };
    paths.into_iter().map(read).collect()
}

fn cites_disk_fault(finding: &Finding) -> bool {
    ["`restore ", "`wipe ", "`rot ", "`misplace "].iter().any(|it| finding.to_string().contains(it))
}

#[test]
#[ignore = "slow"]
fn no_check_is_broken_in_random_worlds() {
    for (name, script) in counterexamples() {
        let verdict = judge(&script);
        assert!(verdict.violation().is_none(), "{name}: {:?}", verdict.violation());
        assert_eq!(unmet(&script, &verdict.findings), [], "{name}");
    }
    let (mut converged, mut counted) = (0, 0);
    let (mut coverage, mut failures) = (Coverage::default(), Vec::new());
    let worlds = dynamo_seeds::seeds(1_600).count();
    for seed in dynamo_seeds::seeds_with(1_600, &[410_770_947, 957_145_573]) {
        let script = swarm::script(seed);
        let config = &script.setup.config;
        let verdict = judge(&script);
        coverage.add(&verdict.coverage);
        let text = script.to_string();
        let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
        let (lies, changes) = (
            has(&["context forged"]),
            has(&[" join ", " leave ", " remove ", " replace ", " strategy ", " replicas "]),
        );
        for finding in verdict.findings {
            match (finding.check, finding.status) {
                // These lose writes by design.
                (_, Status::Counted(_) | Status::Excused)
                    if config.versions != Versioning::Dotted || lies => {}
                ("durability", Status::Counted(_)) if config.engine == EngineKind::Buffered => {}
                // A put that was coordinated twice.
                ("concurrency", Status::Counted(_)) if finding.statement.is_some() => {}
                ("convergence", Status::Holds) => converged += 1,
                // Where nodes compare trees (4.7), nobody is left behind.
                ("convergence", Status::Counted(_)) if config.exchange_every.is_none() => {
                    counted += 1;
                }
                // An operator may wipe or give up any node, and leave it down.
                ("durability" | "hints", Status::Excused) | (_, Status::NotYetDue(_))
                    if changes => {}
                // A disk fault can take a handed-off write while its acknowledgement is in flight.
                ("hints", Status::Excused) if cites_disk_fault(&finding) => {}
                ("membership", Status::Counted(_)) if changes => {}
                ("resurrection", Status::Counted(_)) if finding.statement.is_some() => {}
                ("convergence" | "hints", Status::NotYetDue(_)) => {}
                (_, Status::Holds)
                | (
                    "sessions" | "register" | "overlap" | "answers" | "liveness",
                    Status::Counted(_),
                ) => {}
                _ => failures.push(format!("{finding}\ndynamo sweep --seed {seed}")),
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    // Every command, every fault, every decision of a node and what is easily missed came up.
    let told: String = coverage.counts().iter().map(|it| format!("{} {}\n", it.0, it.1)).collect();
    println!("{told}");
    assert_eq!(coverage.missed(), [""; 0], "{told}");
    // Somebody is left behind only where nobody compares trees, which is in one world of four.
    assert!(counted > 0 && converged > worlds * 4 / 5, "{converged} converged, {counted} counted");
}

#[test]
fn a_node_that_forgets_hints_is_found_and_its_run_made_small() {
    let is_broken = |seed: &u64| {
        let verdict = judge_with::<Wrapped<ForgetsHints>>(&swarm::script(*seed));
        verdict.violation().is_some_and(|finding| finding.check == "hints")
    };
    let seed = (0..1_000).find(is_broken).expect("a failing seed");
    let failure =
        failure_with::<Wrapped<ForgetsHints>>(swarm::script(seed), &format!("seed {seed}"), 2_000)
            .expect("broken");
    assert_eq!(failure.check, "hints");
    let small = &failure.small;
    assert!(small.lines.len() <= 4, "{small}");
    assert!(small.setup.nodes <= 6, "{small}");
    // What is written down is read back, and breaks the same check.
    let read: Script = small.to_string().parse().expect("a script");
    assert_eq!(&read, small);
    let broken = judge_with::<Wrapped<ForgetsHints>>(&read);
    assert_eq!(broken.violation().map(|it| it.check), Some("hints"), "{read}");
    // Without the bug, it passes as a regression test.
    let fixed = judge(&read);
    assert_eq!((fixed.violation(), unmet(&read, &fixed.findings)), (None, vec![]), "{read}");
    let told = failure.explain("seed 9", "dynamo run x.txt", "dynamo sweep --seed 9");
    for part in
        ["seed 9 violates hints", &small.to_string(), "dynamo run x.txt", "dynamo sweep --seed 9"]
    {
        assert!(told.contains(part), "{told}");
    }
}

#[test]
fn a_node_that_sees_no_difference_is_found_by_what_it_says_and_by_what_stays_behind() {
    let broken = |check: &str| {
        (0..1_000u64).find(|seed| {
            let findings = judge_with::<Wrapped<SeesNoDifference>>(&swarm::script(*seed)).findings;
            findings.iter().any(|it| it.check == check && it.status == Status::Violated)
        })
    };
    assert!(broken("merkle").is_some());
    assert!(broken("convergence").is_some());
}

#[test]
fn a_seed_that_breaks_nothing_has_no_failure() {
    assert_eq!(failure(swarm::script(1), "seed 1", 100), None);
}

#[test]
fn the_search_draws_every_setting() {
    let (mut drawn, mut all) = (BTreeSet::new(), String::new());
    for script in dynamo_seeds::seeds(2_000).map(swarm::script) {
        let text = script.to_string();
        drawn.extend(
            text.split_whitespace().filter_map(|it| Some(it.split_once('=')?.0.to_owned())),
        );
        all += &script.setup.to_string();
    }
    let missing = SETTINGS.iter().map(|spec| spec.name).filter(|name| !drawn.contains(*name));
    // Without checksums, corrupt data is the expected result.
    assert_eq!(missing.collect::<Vec<_>>(), ["checksums"]);
    for spec in SETTINGS {
        let default = spec.field.as_ref().map(|field| (field.show)(&Setup::default()));
        for choice in
            spec.choices().iter().filter(|it| default.as_ref().is_some_and(|usual| usual != *it))
        {
            assert!(all.contains(&format!(" {}={choice}", spec.name)), "{}={choice}", spec.name);
        }
    }
}
