//! The advice of "Choose N, R and W", against what an experienced operator would say and against
//! scripts that aim at each guarantee.

use dynamo_core::{Key, Strictness};
use dynamo_lab::measure::Measure;
use dynamo_lab::result::CellResult;
use dynamo_lab::tune::{
    Advice, Configuration, Depth, Inputs, Rating, Requirement, Role, TuneInput, Tuning,
};
use dynamo_sim::{Run, Script};

use super::tune::{inputs, tuned, tuned_from};

pub fn advice(text: &str, runs: u64) -> Advice {
    tuned(text, runs, Depth::Advice).advice().expect(text)
}

pub fn picks(advice: &Advice) -> Vec<(Role, String)> {
    advice.picks.iter().map(|it| (it.role, it.configuration.to_string())).collect()
}

fn measured(text: &str) -> CellResult {
    CellResult::of_run(&format!("dynamo 1\n{text}\n").parse().expect(text))
}

fn count(text: &str, measure: Measure) -> u64 {
    measured(text).of(measure).total()
}

pub fn fields(it: Configuration) -> String {
    format!("n={} r={} w={} mode={}", it.n, it.r, it.w, it.mode)
}

const QUORUM: &str = "N=3 R=2 W=2 strict";
const TWO_CENTRES: &str = "nodes=6&data-centres=2&delay=35&p50=0.5&p99=2&target=20";

#[test]
fn the_recommendation_is_what_an_operator_would_choose() {
    for (text, expected) in [
        ("nodes=3&failure=one-down", QUORUM),
        ("nodes=3&failure=one-down&p50=0.25&p99=1&target=10", QUORUM),
        ("nodes=3&failure=one-down&p50=2&p99=15&percentile=99", QUORUM),
        ("nodes=6&p50=2&p99=15&failure=one-down", QUORUM),
        ("nodes=5&p50=30&p99=120&target=400", QUORUM),
        ("p50=1502.50us&p99=36365.00us", QUORUM),
        ("failure=two-down", "N=5 R=3 W=3 strict"),
        ("require=durable,available&failure=partition", "N=2 R=1 W=2 sloppy"),
        ("require=fresh,durable&reads=95", "N=2 R=1 W=2 strict"),
        (TWO_CENTRES, "N=6 R=2 W=2 local-quorum"),
        (&format!("{TWO_CENTRES}&failure=one-down"), "N=6 R=2 W=2 local-quorum"),
        ("nodes=12&data-centres=4", "N=12 R=2 W=2 local-quorum"),
        ("nodes=9&data-centres=3&failure=data-centre-lost", QUORUM),
        ("nodes=6&data-centres=2&require=fresh-everywhere,durable,available", QUORUM),
    ] {
        assert_eq!(picks(&advice(text, 1))[0], (Role::Recommended, expected.into()), "{text}");
    }
}

#[test]
fn the_recommendation_survives_what_defeats_cheaper_rows() {
    let lost_disk = |quorum: &str| {
        let text = format!(
            "setup nodes=3 {quorum} positions=even scale=6 key-positions=\"a: 5\"\n\
             at 0s c1.1 put a x via n1\n\
             when quorum-met request=c1.1 after 1us partition n1 from n2 n3\n\
             at 100ms wipe n1\nuntil 2s"
        );
        count(&text, Measure::Lost)
    };
    let advised = advice("nodes=3&failure=one-down", 1).picks[0].configuration;
    assert_eq!([lost_disk("n=2 r=2 w=1"), lost_disk(&fields(advised))], [1, 0]);

    let returning = |quorum: &str| {
        let text = format!(
            "setup nodes=6 {quorum} latency=lognormal-2ms-15ms replica-timeout=70ms deadline=175ms \
             client-timeout=350ms\nat 0s workload clients=6 rate=300 reads=0.5 keys=200 skew=0 length=10s\n\
             at 2s crash n6\nat 6s restart n6\nuntil 11s"
        );
        count(&text, Measure::StaleRead)
    };
    let advised = advice("nodes=6&p50=2&p99=15&failure=one-down", 1).picks[0].configuration;
    assert!(returning("n=2 r=1 w=2 mode=sloppy") > 0);
    assert_eq!(returning(&fields(advised)), 0);
}

#[test]
fn conflicting_requirements_give_two_sides_and_no_winner() {
    for (text, service, conflict) in [
        (
            "nodes=3&p50=0.5&p99=2&failure=partition",
            "N=3 R=1 W=1 strict",
            "availability in a partition",
        ),
        ("failure=partition", "N=3 R=2 W=2 sloppy", "fresh reads and availability in a partition"),
        ("nodes=3&failure=two-down", "N=3 R=1 W=1 strict", "with two nodes down"),
        (
            "nodes=3&data-centres=3&target=30",
            "N=3 R=1 W=1 strict",
            "the 30 ms target while healthy",
        ),
    ] {
        let tuning = tuned(&format!("{text}&percentile=95"), 1, Depth::Advice);
        let advice = tuning.advice().expect(text);
        assert_eq!(
            picks(&advice),
            [(Role::KeepsData, QUORUM.into()), (Role::KeepsServing, service.into())]
        );
        assert!(advice.reason.contains(conflict), "{}", advice.reason);
        assert!(
            advice.picks.iter().all(|pick| pick.weaknesses[0].1),
            "each side names what it gives up"
        );
        assert!(tuning.rows().iter().all(|row| row.verdict != Rating::Recommended));
    }
    assert_eq!(picks(&advice("nodes=1", 1)), [(Role::Closest, "N=1 R=1 W=1 strict".into())]);
}

#[test]
fn a_latency_within_sampling_error_of_the_target_is_a_tie() {
    let tuning = tuned("percentile=95", 2, Depth::Advice);
    let p95 = tuning.trials()[0].figures.columns[1].value.expect("an estimate");
    let close = advice(&format!("percentile=95&target={p95}"), 2);
    assert!(close.is_tie && close.reason.contains("This is a tie"), "{}", close.reason);
    assert_eq!(
        picks(&close)[..2],
        [(Role::Recommended, QUORUM.into()), (Role::Tied, "N=5 R=3 W=3 strict".into())]
    );
    assert!(!tuning.advice().expect("advice").is_tie);
}

#[test]
fn a_conflict_that_more_runs_cannot_settle_is_not_called_a_tie() {
    let cluster = "nodes=3&data-centres=3&percentile=95";
    let tuning = tuned(&format!("{cluster}&target=30"), 2, Depth::Advice);
    let service = tuning.advice().expect("advice").picks[1].configuration;
    let rows = tuning.rows();
    let row = rows.iter().find(|row| row.configuration == service).expect("its row");
    let p95 = row.trial.figures.columns[1].value.expect("an estimate");
    let reason = advice(&format!("{cluster}&target={p95}"), 2).reason;
    assert!(reason.contains("Choose which side") && reason.contains("sampling error"), "{reason}");
    assert!(!reason.contains("a tie") && !reason.contains("more runs"), "{reason}");
}

#[test]
fn nothing_is_claimed_about_requests_that_were_not_simulated() {
    let only_reads = advice("reads=100&percentile=95", 1);
    assert!(only_reads.reason.contains("95% of reads succeed"), "{}", only_reads.reason);
    assert!(!only_reads.picks[0].latency.contains("writes"));
    let few = advice("reads=50", 1);
    assert!(
        few.reason.contains("Too few samples") && !few.reason.contains("succeed"),
        "{}",
        few.reason
    );
}

#[test]
fn the_answer_is_given_in_the_terms_of_the_system() {
    let terms =
        |text: &str| advice(text, 1).picks.into_iter().map(|it| it.terms).collect::<Vec<_>>();
    let riak = terms("system=riak");
    assert_eq!(
        [&riak[0], &riak[2]],
        [
            "Riak: n_val=3 r=2 w=2 dw=2 pr=2 pw=2",
            "Riak: n_val=3 r=2 w=2 dw=2 pr=0 pw=0 node_confirms=2"
        ]
    );
    assert_eq!(
        terms("system=scylladb"),
        [
            "RF=3, read QUORUM, write QUORUM",
            "RF=5, read QUORUM, write QUORUM",
            "RF=3, read ONE, write QUORUM"
        ]
    );
    let local = terms(&format!("{TWO_CENTRES}&system=cassandra"));
    assert_eq!(local[0], "RF=3 per data centre, read LOCAL_QUORUM, write LOCAL_QUORUM");
    let all = tuned("nodes=5&data-centres=2&system=cassandra", 1, Depth::All);
    for it in all.rows().iter().map(|row| row.configuration) {
        assert!(it.mode != Strictness::Sloppy && it.n % 2 == 0, "{it}");
    }
}

#[test]
fn times_are_read_as_people_and_tools_write_them() {
    let read = |text: &str| {
        Inputs::read(&[(TuneInput::Target, text)]).map(|it| it.text(TuneInput::Target))
    };
    for (text, millis) in [
        ("1502.50us", "1.503"),
        ("36365.00us", "36.365"),
        ("1,5", "1.5"),
        ("0,125 s", "125"),
        ("375 micros", "0.375"),
        ("1.23456789", "1.235"),
    ] {
        assert_eq!(read(text), Ok(millis.into()));
    }
    assert!(read("1,500").is_err_and(|it| it.1.contains("Enter 1500 or 1.500")));
    for text in ["", "ms", "-1", "1,5,5", "0.1us", "1.é", "99999999999999d"] {
        assert!(read(text).is_err(), "{text}");
    }
    let at = |text: &str| {
        inputs(&format!("measured-at={text}&nodes=6&data-centres=2")).text(TuneInput::MeasuredAt)
    };
    assert_eq!(at("3/LOCAL_QUORUM/LOCAL_ONE"), "6/2/1/local");
}

#[test]
fn the_fitted_model_reproduces_the_measured_requests() {
    for (cluster, reads, writes) in [
        ("measured-at=3/2/2", [2.0, 10.0], None),
        ("measured-at=3/QUORUM/QUORUM&system=cassandra", [1.5, 6.0], Some([0.375, 0.74])),
        ("measured-at=6/2/2/local&nodes=6&data-centres=2", [3.0, 9.0], Some([5.0, 20.0])),
        ("measured-at=3/2/2&nodes=3&data-centres=3", [90.0, 130.0], None),
    ] {
        let mut text = format!("{cluster}&percentile=99&p50={}&p99={}", reads[0], reads[1]);
        text.extend(writes.map(|it| format!("&write-p50={}&write-p99={}", it[0], it[1])));
        let tuning = tuned(&text, 10, Depth::Advice);
        let rows = tuning.rows();
        let row = rows.iter().find(|row| row.rank == 0).expect("a recommendation");
        for (kind, [p50, p99]) in [Some(reads), writes].into_iter().flatten().enumerate() {
            let figures = &row.trial.figures;
            let ratios = [(&figures.medians[kind], p50), (&figures.columns[kind], p99)]
                .map(|(figure, measured)| figure.value.expect("an estimate") / measured);
            assert!(
                (ratios[0] - 1.0).abs() < 0.08 && (ratios[1] - 1.0).abs() < 0.2,
                "{text}: {ratios:?}"
            );
        }
    }
}

#[test]
fn disk_time_is_an_input_and_is_named_when_it_decides() {
    let lan = "nodes=3&p50=0.1&p99=0.4&target=2&percentile=95";
    let slow = tuned(lan, 1, Depth::Advice);
    assert!(slow.description().contains("disk time 1 ms"));
    assert!(slow.advice().expect("advice").reason.contains("Disk time alone adds 2 ms"));
    assert_eq!(
        picks(&advice(&format!("{lan}&disk=50us"), 1))[0],
        (Role::Recommended, QUORUM.into())
    );
}

#[test]
fn the_differences_of_the_model_are_real_and_named_and_do_not_count_against_cassandra() {
    let slow_disk = "setup nodes=3 mode=strict latency=lognormal-300us-2ms replica-timeout=2s deadline=2s \
                     client-timeout=12s\nat 0s workload clients=3 rate=200 reads=0.5 keys=50 skew=0 length=12s\n\
                     at 0s slow n2 20\nuntil 20s";
    assert!(count(slow_disk, Measure::PutFailed) > 0);
    let forwarded = "setup nodes=6 n=4 r=1 w=1 mode=strict positions=even scale=12 key-positions=\"k: 3\" \
                     latency=constant-500us zones=\"a: n1 n3 n5, b: n2 n4 n6\" client-zones=\"a: c1\" zone-delay=35ms \
                     replica-timeout=88ms deadline=220ms client-timeout=440ms\nat 0s c1 put k x via n1\nuntil 1s";
    assert!(
        measured(forwarded).of(Measure::Put).percentile(500).and_then(|it| it.value) > Some(70_000)
    );

    let [dynamo, cassandra] = ["dynamo", "cassandra"].map(|system| {
        tuned(&format!("{TWO_CENTRES}&percentile=95&system={system}"), 1, Depth::All)
    });
    let p95 = |tuning: &Tuning, name: &str| {
        let row = tuning.rows().into_iter().find(|row| row.configuration.to_string() == name);
        row.and_then(|row| row.trial.figures.columns[1].value).expect(name)
    };
    assert!(
        p95(&dynamo, "N=4 R=1 W=1 strict") > 70.0 && p95(&cassandra, "N=4 R=1 W=1 strict") < 10.0
    );
    let local = "N=6 R=2 W=2 local-quorum";
    assert!(
        (p95(&dynamo, local) - p95(&cassandra, local) - 1.0).abs() < 0.3,
        "one disk write less"
    );
    for advice in [dynamo, cassandra].map(|it| it.advice().expect("advice")) {
        assert_eq!(advice.picks[0].configuration.to_string(), local);
        assert!(
            advice.differences[0].contains("own disk first")
                && advice.differences[1].contains("WAN")
        );
    }
}

/// The requirements that scripts aimed at them break. `setup` has evenly spaced keys, and the same
/// numbering of nodes, clients and data centres as a trial.
fn broken(setup: &Script, centres: u16) -> Vec<Requirement> {
    let line =
        setup.to_string().lines().find(|it| it.starts_with("setup")).expect("a setup").to_owned();
    let nodes = setup.setup.nodes;
    let key = Key::new("k1").expect("a key");
    let list = setup.setup.ring().preference(&key, setup.setup.quorum.n());
    let (primaries, writer) = (list.primaries(), list.primaries()[0].0);
    let local = |node: u16| node % centres == writer % centres;
    let except = |node: u16| {
        (1..=nodes).filter(|it| *it != node).map(|it| format!(" n{it}")).collect::<String>()
    };
    let run = |commands: String| measured(&format!("{line}\n{commands}\nuntil 30s"));
    let put = format!("c{writer}.1 put k1 x via n{writer}");
    let mut broken = Vec::new();

    // The coordinator loses its disk, with all that it has not yet replicated.
    let after = format!("when quorum-met request=c{writer}.1 after");
    let wiped = run(format!(
        "at 0s {put}\n{after} 1us cut n{writer} from{}\n{after} 2us wipe n{writer}",
        except(writer)
    ));
    broken.extend((wiped.of(Measure::Lost).total() > 0).then_some(Requirement::Durable));

    for victim in primaries.iter().map(|it| it.0).filter(|it| *it != writer) {
        // A replica misses the write, and coordinates a read as soon as it is back.
        let missed = run(format!(
            "at 0s crash n{victim}\nat 1s {put}\n{after} 1us restart n{victim}\n\
             {after} 1s crash n{writer}\n{after} 100ms c{victim}.1 get k1 via n{victim}\n\
             at 10s c{victim}.2 get k1 via n{victim}"
        ));
        let failures = [Measure::PutFailed, Measure::GetFailed].map(|it| missed.of(it).total());
        broken.extend((failures != [0, 0]).then_some(Requirement::Available));
        if missed.of(Measure::StaleRead).total() > 0 {
            broken.push(if local(victim) {
                Requirement::Fresh
            } else {
                Requirement::FreshEverywhere
            });
        }
    }
    broken
}

#[test]
fn the_directed_scripts_break_weak_configurations() {
    let tuning = tuned("nodes=4&percentile=95", 1, Depth::All);
    for (name, requirement) in [
        ("N=3 R=3 W=1 strict", Requirement::Durable),
        ("N=3 R=1 W=2 strict", Requirement::Fresh),
        ("N=2 R=1 W=2 sloppy", Requirement::Fresh),
        ("N=3 R=1 W=3 strict", Requirement::Available),
    ] {
        let rows = tuning.rows();
        let row = rows.iter().find(|row| row.configuration.to_string() == name).expect(name);
        let broken = broken(&row.trial.result.script(0).expect("a script"), 1);
        assert!(broken.contains(&requirement) && row.unmet.has(requirement), "{name}: {broken:?}");
    }
}

#[test]
#[ignore = "slow"]
fn across_clusters_the_winner_meets_the_requirements_and_does_not_depend_on_the_seed() {
    let latencies =
        ["p50=0.2&p99=1&target=10", "p50=4&p99=15&target=300", "p50=30&p99=120&target=230"];
    let (mut case, mut winners, mut conflicts) = (0, 0, 0);
    for (nodes, centres) in [(3, 1), (4, 1), (5, 1), (8, 1), (3, 3), (4, 2), (6, 2), (7, 2), (9, 3)]
    {
        for failure in ["none", "one-down", "two-down", "partition", "data-centre-lost"] {
            if failure == "data-centre-lost" && centres == 1 {
                continue;
            }
            case += 1;
            // A target that rules out the first choice makes every row run, so only small clusters get one.
            let latency = latencies[if centres == 1 { case % 3 } else { 1 }];
            let system = ["dynamo", "cassandra"][case % 2];
            let text = format!(
                "nodes={nodes}&data-centres={centres}&failure={failure}&{latency}&system={system}&percentile=95"
            );
            let [tuning, other] = [0, 1_000].map(|seed| tuned_from(&text, seed, 1, Depth::Advice));
            let [advice, again] = [&tuning, &other].map(|it| it.advice().expect("advice"));
            assert!(advice.headline == again.headline || advice.is_tie || again.is_tie, "{text}");
            assert!(advice.picks.len() <= 3);
            let rows = tuning.rows();
            let shown = rows.iter().filter(|row| row.rank < 3);
            for row in shown.filter(|row| row.configuration.mode == Strictness::Local) {
                let mut script = row.trial.result.script(0).expect("a script");
                script.lines.clear();
                let warnings = dynamo_sim::trace::timeouts::warnings(
                    &script,
                    Run::new(script.clone()).trace(),
                    script.horizon(),
                );
                assert_eq!(warnings, [""; 0], "{text}");
            }
            let Some(winner) = rows.iter().find(|row| row.verdict == Rating::Recommended) else {
                conflicts += 1;
                continue;
            };
            winners += 1;
            let mut broken = broken(&winner.trial.result.script(0).expect("a script"), centres);
            broken.retain(|it| *it != Requirement::FreshEverywhere);
            assert_eq!(broken, [], "{text}: {}", winner.configuration);
            let [read, write, failed, ..] = &winner.trial.figures.columns;
            let target = inputs(&text).text(TuneInput::Target).parse().ok();
            assert!(failed.value < Some(1.0), "{text}: {failed:?}");
            assert!(advice.is_tie || read.value <= target && write.value <= target, "{text}");
        }
    }
    assert!(winners >= 20 && conflicts >= 10, "{winners} and {conflicts}");
}
