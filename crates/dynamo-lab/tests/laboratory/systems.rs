//! The advice for several data centres, for Riak and Cassandra, and for measured latencies.

use dynamo_check::summary::Summary;
use dynamo_lab::tune::{Advice, Aspect, Depth, NamedFault, Requirement, Role, Tuning};
use dynamo_sim::Run;

use super::advice::{advice, fields, picks};
use super::table::cell;
use super::tune::{inputs, tuned};

fn terms(advice: &Advice) -> Vec<&str> {
    advice.picks.iter().map(|it| it.terms.as_str()).collect()
}

#[test]
fn cassandra_gets_three_replicas_in_each_data_centre_or_a_warning() {
    let sites = "system=scylladb&data-centres=3&failure=data-centre-lost&percentile=95";
    let warns = |advice: &Advice| {
        let weaknesses = advice.picks.iter().flat_map(|it| &it.weaknesses);
        weaknesses.filter(|it| it.0.contains("advises against")).count()
    };
    let nine = advice(&format!("{sites}&nodes=9"), 1);
    assert_eq!(
        terms(&nine),
        [
            "RF=3 per data centre, read QUORUM, write QUORUM",
            "RF=3 per data centre, read LOCAL_QUORUM, write LOCAL_QUORUM"
        ]
    );
    assert!(warns(&nine) == 0 && nine.reason.contains("three replicas"), "{nine:?}");
    let three = advice(&format!("{sites}&nodes=3"), 1);
    assert_eq!(warns(&three), three.picks.len());
}

#[test]
fn two_nodes_down_need_five_replicas_in_each_data_centre() {
    let text = "system=cassandra&nodes=12&data-centres=2&failure=two-down&target=50&percentile=95";
    let tuning = tuned(text, 1, Depth::Advice);
    let advice = tuning.advice().expect("advice");
    assert_eq!(advice.picks[0].role, Role::Recommended);
    assert_eq!(terms(&advice)[0], "RF=5 per data centre, read LOCAL_QUORUM, write LOCAL_QUORUM");
    assert_eq!(tuning.trials()[0].figures.columns[2].value, Some(0.0), "no request fails");
}

#[test]
fn near_sites_get_three_replicas_unless_that_misses_the_target() {
    let sites = "nodes=9&data-centres=3&percentile=95";
    let near = advice(&format!("{sites}&system=cassandra&delay=1"), 1);
    assert_eq!(terms(&near)[0], "RF=3 in one data centre with 3 racks, read QUORUM, write QUORUM");
    assert!(near.reason.contains("with the fewest replicas"), "{}", near.reason);
    assert_eq!(advice(&format!("{sites}&system=riak&delay=1"), 1).picks[0].configuration.n, 3);

    let far = advice(&format!("{sites}&system=riak"), 1);
    assert!(far.reason.contains("without waiting for another data centre"), "{}", far.reason);
    let urgent = advice(&format!("{sites}&system=cassandra&delay=2&p50=0.1&p99=0.2&target=4"), 1);
    assert_eq!(terms(&urgent)[0], "RF=3 per data centre, read LOCAL_QUORUM, write LOCAL_QUORUM");
}

#[test]
fn available_means_that_the_data_can_be_read() {
    let needs = "system=riak&require=durable,available&percentile=95";
    let read = |quorum: &str| {
        let script = format!(
            "dynamo 1\nsetup nodes=7 {quorum} positions=even key-positions=\"k: 20\"\n\
             at 0s c1 put k saved\nat 1s crash n2\nat 1s crash n3\nat 3s c2 get k via n1\nuntil 4s"
        );
        let summary = Summary::of(&Run::new(script.parse().expect("a script")));
        (summary.failed_requests, summary.stale_reads)
    };
    assert_eq!(read("n=2 r=1 w=2"), (0, 1));
    for pick in advice(&format!("{needs}&nodes=7&failure=two-down"), 1).picks {
        assert_eq!(read(&fields(pick.configuration)), (0, 0), "{}", pick.configuration);
    }
    for (nodes, warns) in [(4, false), (5, true)] {
        let pick = &advice(&format!("{needs}&nodes={nodes}&failure=partition"), 1).picks[0];
        assert_eq!(pick.weaknesses.iter().any(|it| it.0.contains("not found")), warns, "{pick:?}");
    }
}

#[test]
fn riak_needs_siblings_and_enough_machines() {
    for (cluster, expected) in [
        ("system=riak&nodes=3", [true, true]),
        ("system=riak&nodes=6&data-centres=2", [true, true]),
        ("system=riak&nodes=8", [true, false]),
        ("system=cassandra&nodes=3", [false, false]),
    ] {
        let conditions = advice(&format!("{cluster}&percentile=95"), 1).conditions.concat();
        let found = ["allow_mult=true", "two primaries on one"].map(|it| conditions.contains(it));
        assert_eq!(found, expected, "{cluster}");
    }
}

#[test]
fn the_conditions_of_the_real_systems_are_stated() {
    let cassandra = advice("system=cassandra&nodes=3&percentile=95", 1);
    assert!(cassandra.conditions.concat().contains("synchronized clocks"));
    assert!(cassandra.differences.concat().contains("reads only R"));

    let sloppy = advice("system=riak&require=durable,available&percentile=95", 1);
    assert!(
        terms(&sloppy)[0].ends_with(
            "r=1 w=2 dw=2 pr=0 pw=0 notfound_ok=false, and node_confirms=2 on puts only"
        )
    );
    assert!(!sloppy.conditions.concat().contains("location"));

    let text = "system=riak&nodes=4&data-centres=3&failure=data-centre-lost&percentile=95";
    let sites = tuned(text, 1, Depth::Advice);
    assert!(
        sites.advice().expect("advice").conditions.concat().contains("each node has a location")
    );
    let lost = cell(&sites, Aspect::Failures, NamedFault::CentreLost, 0).statement;
    assert_eq!([lost.text, lost.note], ["None fail", "if replicas span the data centres"]);
}

#[test]
fn a_measurement_overrules_the_simulation() {
    let measured = "system=cassandra&nodes=3&measured-at=3/QUORUM/QUORUM&percentile=99";
    for (latencies, misses, shown) in [
        ("p50=1.5&p99=36&target=35.9", true, "reads 36 ms (measured)"),
        ("p50=1.5&p99=36&target=36&reads=100", false, "reads 36 ms (measured)"),
        ("p50=1&p99=4&write-p50=2&write-p99=200&target=199", true, "writes 200 ms (measured)"),
    ] {
        let advice = advice(&format!("{measured}&{latencies}"), 3);
        let quorum = advice.picks.iter().find(|it| it.terms.ends_with("read QUORUM, write QUORUM"));
        let quorum = quorum.expect(latencies);
        assert_eq!(quorum.unmet.has(Requirement::Target), misses, "{:?}", picks(&advice));
        assert_eq!(advice.reason.contains("You measured"), misses, "{}", advice.reason);
        assert!(quorum.latency.replace('\u{a0}', " ").contains(shown), "{}", quorum.latency);
    }
}

#[test]
fn rare_writes_get_enough_runs_or_the_number_that_suffices() {
    let common = Tuning::new(inputs("nodes=3&reads=95"));
    assert!(common.runs() >= common.runs_needed());
    let text = "nodes=3&reads=99&percentile=95";
    let needed = Tuning::new(inputs(text)).runs_needed();
    assert!(advice(text, 1).reason.contains(&format!("takes {needed} runs")));
    assert!(advice(text, needed).reason.contains("95% of reads and writes succeed"));
}

#[test]
fn compared_rows_use_one_percentile() {
    // So many requests of the safe side fail that it has too few for p99.
    let conflict = advice("nodes=3&failure=partition&percentile=99", 3);
    let percentiles: Vec<_> = conflict.picks.iter().map(|it| &it.latency[..4]).collect();
    assert_eq!(percentiles, ["p50 ", "p50 "]);
}

#[test]
fn a_latency_just_above_the_target_says_so() {
    let healthy = |target: f64| {
        let tuning = tuned(&format!("nodes=3&target={target:.1}&percentile=95"), 1, Depth::Advice);
        cell(&tuning, Aspect::Latency, NamedFault::Healthy, 0).statement
    };
    let within = healthy(300.0);
    let millis = within.text.split(' ').filter_map(|word| word.parse().ok()).fold(0.0, f64::max);

    assert_eq!(within.note, "");
    assert_eq!(healthy(millis - 0.1).note, "may miss the target");
}

#[test]
fn only_cassandra_repairs_nothing_on_a_read_at_one() {
    for system in ["cassandra", "riak"] {
        let tuning = tuned(&format!("system={system}&nodes=2&percentile=95"), 1, Depth::All);
        for row in tuning.rows() {
            let script = row.trial.result.script(0).expect("a script");
            let repairs = system == "riak" || row.configuration.r > 1;
            assert_eq!(script.setup.config.read_repair, repairs, "{system}, {}", row.configuration);
        }
    }
}

#[test]
fn riak_flushes_a_write_only_on_a_condition() {
    let conditions = advice("system=riak&nodes=3&percentile=95", 1).conditions.concat();
    assert!(conditions.contains("dw does so only with sync_on_write=all"), "{conditions}");
}

#[test]
fn a_conflict_over_the_disk_says_that_cassandra_does_not_wait_for_it() {
    let text = "system=cassandra&nodes=6&target=40&percentile=95";
    let slow = advice(&format!("{text}&disk=20"), 1);
    assert!(slow.reason.contains("Cassandra does not wait for the disk"), "{}", slow.reason);
    let conditions = slow.conditions.concat();
    assert!(conditions.contains("power failure") && conditions.contains("such as 0.05 ms"));
    assert_eq!(advice(&format!("{text}&disk=0.05"), 1).picks[0].role, Role::Recommended);
}

#[test]
fn a_failure_that_changes_the_advice_names_what_the_earlier_choice_misses() {
    let sites = "system=cassandra&nodes=9&data-centres=3&percentile=95";
    let healthy = advice(sites, 1);
    assert_eq!(
        healthy.headline,
        "Choose LOCAL_QUORUM for reads and writes, with 3 replicas per data centre"
    );
    for (text, expected) in [
        (
            format!("{sites}&failure=data-centre-lost"),
            " LOCAL_QUORUM with 9 copies does not keep acknowledged writes durable with a data centre lost.",
        ),
        (
            "failure=two-down&percentile=95".into(),
            " N=3 R=2 W=2 strict does not stay available with two nodes down.",
        ),
        ("failure=one-down&percentile=95".into(), " did not affect the choice."),
    ] {
        let reason = advice(&text, 1).reason;
        assert!(reason.ends_with(expected), "{reason}");
    }
}
