//! "What can go wrong?" by experiment. The judge reads only what clients saw and what disks hold.

mod free_play;
mod judge;
mod refutation;

use dynamo_core::{Key, Value};
use dynamo_lab::quorums::Staleness;
use dynamo_lab::risks::{Answers, Conflict, Demonstration, Risk, demonstrate};
use dynamo_sim::script::MessageFault;
use dynamo_sim::{Command, Moment, Run, Script, Time};

/// The cluster of free play.
const FREE_PLAY: &str = "positions=even latency=lognormal-4ms-7ms exchange-every=never";
const TIMEOUTS: &str = "deadline=120ms client-timeout=500ms";

fn key() -> Key {
    Key::new("basket").unwrap()
}

/// Whether every cluster size is tried.
fn is_full() -> bool {
    std::env::var_os("DYNAMO_FULL").is_some()
}

fn script(setup: &str) -> Script {
    let timeouts = if setup.contains("deadline") { "" } else { TIMEOUTS };
    let text = format!("dynamo 1\nsetup {FREE_PLAY} {timeouts} {setup}\n");
    text.parse().unwrap_or_else(|error| panic!("{text}{error}"))
}

/// Every N up to 5 with every R and W, sloppy and strict.
fn settings(nodes: u8) -> Vec<String> {
    let mut all = Vec::new();
    for n in 1..=nodes.min(5) {
        for (r, w) in (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w))) {
            for mode in ["sloppy", "strict"] {
                all.push(format!("nodes={nodes} n={n} r={r} w={w} mode={mode}"));
            }
        }
    }
    all
}

fn answers(script: &Script) -> Option<Answers> {
    Answers::of(&script.setup, Run::begin(script.clone()).cursor().view())
}

fn played(mut script: Script, commands: &[(Moment, Command)], until: Time) -> Run {
    for (at, command) in commands {
        script.insert(*at, command.clone());
    }
    let mut run = Run::begin(script);
    run.extend_to(until);
    run
}

/// Replays each demonstration from its script, and checks that it does what its answer says.
fn check_demonstrations(script: &Script, start: Time) {
    let before = played(script.clone(), &[], start);
    let values = ["one", "two"].map(|it| Value::new(it).unwrap());
    for risk in Risk::QUESTIONS.concat() {
        let shown = demonstrate(&before, Moment::at(start), risk, &key(), &values);
        let Some(Demonstration { commands, end }) = shown else {
            let now = Answers::of(&script.setup, &before.view_at(Moment::end_of(start)));
            assert!(!now.is_some_and(|it| it.is_possible(risk)), "{risk:?}\n{script}");
            continue;
        };
        let run = played(script.clone(), &commands, end.time);
        let (view, about) = (run.view_at(end), format!("{risk:?}\n{}", run.script()));
        assert_eq!(run.script().to_string().parse().as_ref(), Ok(run.script()), "{about}");
        let answers = Answers::of(&script.setup, &view).unwrap();
        let history = judge::History::since(&view, start);
        let count = |is_meant: fn(&Command) -> bool| {
            commands.iter().filter(|(_, command)| is_meant(command)).count() as u8
        };
        let crashes = count(|it| matches!(it, Command::Crash(_)));
        let wipes = count(|it| matches!(it, Command::Wipe(_)));
        let losses = count(|it| matches!(it, Command::Message(_, MessageFault::Lose)));
        let cuts = count(|it| matches!(it, Command::Cut(_)));
        match risk {
            Risk::StaleRead => {
                assert!(history.has_stale_read(), "{about}");
                let needs_partition = answers.stale_read != Some(Staleness::SlowMessages);
                assert_eq!((crashes, wipes, losses, cuts), (0, 0, 0, needs_partition.into()));
            }
            Risk::ReadGoesBack => assert!(
                history.has_read_that_goes_back() && !history.has_stale_read() && wipes == 0,
                "{about}"
            ),
            Risk::FailedGet => {
                assert!(history.has_failed_get(), "{about}");
                assert_eq!(
                    (crashes, wipes, losses, cuts),
                    (answers.failed_get.unwrap().nodes, 0, 0, 0),
                    "{about}"
                );
            }
            Risk::Partition => {
                assert!(history.has_failed_put(), "{about}");
                assert_eq!((crashes, wipes, losses, cuts), (0, 0, 0, 1), "{about}");
            }
            Risk::LostWrite => {
                assert_eq!(Some(wipes), answers.lost_write, "{about}");
                let later = Time(end.time.0 + 3_000_000);
                let later = played(script.clone(), &commands, later).view_at(Moment::at(later));
                assert!(history.has_lost_write(&view) && history.has_lost_write(&later), "{about}");
            }
            Risk::FailedPut => {
                assert!(history.has_failed_put(), "{about}");
                let nodes = answers.failed_put.unwrap().nodes;
                assert_eq!((crashes, wipes, losses, cuts), (nodes, 0, 0, 0), "{about}");
            }
            Risk::Conflict => {
                let kept = if answers.conflict == Some(Conflict::Siblings) { 2 } else { 1 };
                assert_eq!(history.kept_of_concurrent_puts(), Some(kept), "{about}");
                let stamps = view
                    .requests
                    .values()
                    .filter_map(|it| Some(it.dot?.counter))
                    .collect::<Vec<_>>()
                    .into_iter();
                assert!(
                    kept == 2 || stamps.clone().max() > stamps.min().map(|it| it + 1_000),
                    "{about}"
                );
            }
        }
    }
}

#[test]
fn each_demonstration_has_its_result_for_every_n_r_and_w() {
    let sizes: &[u8] = if is_full() { &[1, 2, 3, 4, 5, 6, 7, 8, 10, 12] } else { &[5] };
    for setup in sizes.iter().flat_map(|nodes| settings(*nodes)) {
        check_demonstrations(&script(&setup), Time::ZERO);
    }
}

#[test]
fn each_demonstration_has_its_result_with_other_settings() {
    for setup in [
        "nodes=1 n=1 r=1 w=1",
        "nodes=7 n=5 r=4 w=5",
        "nodes=12 n=3 r=3 w=3",
        "nodes=12 n=3 r=1 w=1",
        "nodes=8 n=7 r=1 w=1 mode=strict",
        "deadline=60ms r=3 w=3",
        "hinted-handoff=off",
        "versions=lww",
        "versions=lww r=1 w=1",
        "versions=clocks",
        "engine=log",
        "engine=buffered r=1 w=1",
        "driven=client",
        "coordinator=first",
        "coordinator=asked",
        "detector=phi",
        "not-found=waits r=1 w=2",
        "read-repair=off r=2 w=1",
    ] {
        check_demonstrations(&script(setup), Time::ZERO);
    }
    for latency in ["", "latency=constant-1ms", "latency=constant-10ms"] {
        for quorum in ["r=1 w=1", "r=2 w=2", "r=3 w=3"] {
            let text = format!("dynamo 1\nsetup {latency} {quorum}\n");
            check_demonstrations(&text.parse().unwrap(), Time::ZERO);
        }
    }
}

#[test]
fn settings_beyond_the_arithmetic_have_no_answer() {
    let of = |setup| answers(&script(setup));
    assert_eq!(of("zones=\"east: n1-n3, west: n4 n5\""), None);
    assert_eq!(of("mode=primaries-2"), None);
    assert_eq!(of("engine=buffered").unwrap().lost_write, None);
    assert_eq!(of("mode=strict gc-grace=1s").unwrap().stale_read, None);
    assert_eq!(of("deadline=5ms").unwrap().failed_put, None);
    assert_eq!(of("hinted-handoff=off"), of("mode=strict"));
}
