//! Tries to do harm with fewer faults than an answer says it takes.

use dynamo_core::{Duration, NodeId};
use dynamo_lab::quorums::Staleness;
use dynamo_lab::risks::{Answers, Outage, Risk};
use dynamo_sim::randomness::Seed;
use dynamo_sim::trace::Ended;
use dynamo_sim::{Command, Moment, Run, Script, Time};

use super::judge::History;
use super::{answers, is_full, key, script, settings};

fn act(run: &mut Run, command: &str) -> Option<Ended> {
    let command: Command = command.parse().unwrap_or_else(|error| panic!("{command}: {error}"));
    run.act(command).unwrap_or_else(|why| panic!("{why:?}\n{}", run.script()))
}

fn history(run: &Run) -> History {
    History::since(&run.view_at(Moment::end_of(run.known_until())), Time::ZERO)
}

/// Every choice of so many nodes.
fn choices(nodes: u16, count: u8) -> impl Iterator<Item = Vec<u16>> {
    let sets = (0u32..1 << nodes).filter(move |set| set.count_ones() == u32::from(count));
    sets.map(move |set| (1..=nodes).filter(|node| set >> (node - 1) & 1 == 1).collect())
}

/// A run in which a request fails with one node fewer down, whichever node its client asks. With
/// `is_cut`, those nodes are beyond a partition instead.
fn failure(script: &Script, request: &str, outage: Outage, is_cut: bool) -> Option<Run> {
    let nodes = script.setup.nodes;
    for down in choices(nodes, outage.nodes - 1) {
        let up: Vec<u16> = (1..=nodes).filter(|it| !down.contains(it)).collect();
        let side: String = up.iter().map(|it| format!(" n{it}")).collect();
        let mut broken = Run::begin(script.clone());
        for node in &down {
            act(
                &mut broken,
                &if is_cut {
                    format!("cut n{node} from c1{side}")
                } else {
                    format!("crash n{node}")
                },
            );
        }
        for via in if up.is_empty() { down } else { up } {
            let mut run = broken.clone();
            if let Some(Ended::Failed(_) | Ended::Unknown(_)) =
                act(&mut run, &format!("c1 {request} via n{via}"))
            {
                return Some(run);
            }
        }
    }
    None
}

fn failed_put(script: &Script, answers: &Answers) -> Option<Run> {
    [false, true]
        .into_iter()
        .find_map(|is_cut| failure(script, "put basket milk", answers.failed_put?, is_cut))
}

fn failed_get(script: &Script, answers: &Answers) -> Option<Run> {
    [false, true]
        .into_iter()
        .find_map(|is_cut| failure(script, "get basket", answers.failed_get?, is_cut))
}

/// A run in which a confirmed put is on fewer disks than it should take to lose it. Every choice of
/// nodes is cut off from the coordinator, so that the put reaches as few disks as it can.
fn lost_write(script: &Script, answers: &Answers) -> Option<Run> {
    let (nodes, disks) = (script.setup.nodes, answers.lost_write?);
    for near in choices(nodes, disks - 1).filter(|it| !it.is_empty()) {
        let names = |is_near| {
            let side = (1..=nodes).filter(|it| near.contains(it) == is_near);
            side.map(|it| format!("n{it} ")).collect::<String>()
        };
        let mut run = Run::begin(script.clone());
        act(&mut run, &format!("cut {}from {}", names(true), names(false)));
        act(&mut run, &format!("c1 put basket milk via n{}", near[0]));
        for node in &near {
            act(&mut run, &format!("wipe n{node}"));
        }
        if history(&run).has_lost_write(&run.view_at(Moment::end_of(run.known_until()))) {
            return Some(run);
        }
    }
    None
}

/// Puts and gets between random partitions, slow links and heals. Hints are handed off quickly, so
/// that handoffs and gets overlap.
fn storm(script: &Script, seed: u64, has_partitions: bool) -> Run {
    let nodes = u64::from(script.setup.nodes);
    let mut run = Run::begin(script.clone());
    for setting in ["latency=constant-1ms", "hint-scan-every=30ms", "probe-every=30ms"] {
        act(&mut run, &format!("set {setting}"));
    }
    let mut count = 0u32;
    let mut draw = |below: u64| {
        count += 1;
        Seed(seed).draw("storm", &count).below(below)
    };
    for round in 0..4 {
        for request in [format!("c1 put basket v{round}"), "c2 get basket".into()] {
            let via = draw(nodes) + 1;
            for other in (1..=nodes).filter(|it| *it != via) {
                let latency = [1, 1, 11, if has_partitions { 30 } else { 11 }][draw(4) as usize];
                act(&mut run, &format!("link n{via} to n{other} latency=constant-{latency}ms"));
            }
            if has_partitions {
                act(&mut run, "heal");
                let far = (1..=nodes).filter(|it| *it != via && draw(3) == 0);
                let far: String = far.map(|it| format!(" n{it}")).collect();
                if !far.is_empty() {
                    act(&mut run, &format!("cut n{via} from{far}"));
                }
            }
            act(&mut run, &format!("{request} via n{via}"));
        }
        run.extend_to(run.known_until() + Duration::millis(draw(80)));
    }
    run
}

/// A run in which handoffs during a get make it stale. Random faults hardly ever find that race, so
/// it is staged for every split of the replicas.
fn handoff_race(script: &Script) -> Option<Run> {
    let list = script.setup.ring().preference(&key(), script.setup.quorum.n());
    let names = |nodes: &[NodeId]| nodes.iter().map(|it| format!("{it} ")).collect::<String>();
    let splits = (1..list.primaries().len()).filter(|_| !list.others().is_empty());
    let mut runs = splits.map(|split| {
        let (near, far) = list.primaries().split_at(split);
        let links = format!("{}to {}", names(list.others()), names(far));
        let text = format!(
            "{script}at 0s cut {}from {}\nat 0s clog {links}\nat 1ms c1 put basket milk via {}\n\
             at 2200ms c2 get basket via {}\nat 2215ms heal {links}\nuntil 2500ms\n",
            names(near),
            names(far),
            near[0],
            far[0],
        );
        Run::new(text.parse().unwrap())
    });
    runs.find(|run| history(run).has_stale_read())
}

/// A run with a stale read that the answer rules out, and the number of gets that were judged.
fn stale_read(script: &Script, answers: &Answers, seeds: u64) -> (Option<Run>, usize) {
    let has_partitions = match answers.stale_read {
        Some(Staleness::Never) => true,
        // No round trip is long enough for a timeout, so no fallback counts.
        Some(Staleness::Fallbacks | Staleness::Handoff) => false,
        _ => return (None, 0),
    };
    if let Some(run) = has_partitions.then(|| handoff_race(script)).flatten() {
        return (Some(run), 1);
    }
    let mut reads = 0;
    for seed in dynamo_seeds::seeds(seeds) {
        let run = storm(script, seed, has_partitions);
        let history = history(&run);
        reads += history.successful_reads();
        let is_monotonic = has_partitions && !answers.is_possible(Risk::ReadGoesBack);
        if history.has_stale_read() || is_monotonic && history.has_read_that_goes_back() {
            return (Some(run), reads);
        }
    }
    (None, reads)
}

fn assert_none(refutation: Option<Run>, answers: &Answers) {
    if let Some(run) = refutation {
        panic!("{answers:?}\n{}", run.script());
    }
}

#[test]
fn one_fault_fewer_than_an_answer_needs_does_no_harm() {
    let sizes: &[u8] = if is_full() { &[1, 2, 3, 4, 5, 6, 7, 8, 9] } else { &[5] };
    // R has no part in a put, nor W in a get.
    let is_even = |setup: &String| (1..=5).any(|it| setup.contains(&format!("r={it} w={it}")));
    for setup in sizes.iter().flat_map(|it| settings(*it)).filter(is_even) {
        let script = script(&setup);
        let answers = answers(&script).unwrap();
        assert_none(failed_put(&script, &answers), &answers);
        assert_none(failed_get(&script, &answers), &answers);
        assert_none(lost_write(&script, &answers), &answers);
    }
}

#[test]
fn random_delays_and_partitions_refute_no_answer_about_stale_reads() {
    let mut reads = 0;
    for setup in settings(5) {
        let script = script(&setup);
        let answers = answers(&script).unwrap();
        let (refutation, judged) = stale_read(&script, &answers, 4);
        assert_none(refutation, &answers);
        reads += judged;
    }
    assert!(reads > 500, "only {reads} gets succeeded");
}

#[test]
fn planted_wrong_answers_are_refuted() {
    let planted = |setup, change: fn(&mut Answers)| {
        let script = script(setup);
        let mut answers = answers(&script).unwrap();
        change(&mut answers);
        (script, answers)
    };
    for setup in ["mode=strict r=1 w=2", "mode=sloppy r=2 w=2", "r=3 w=3", "n=4 r=3 w=3"] {
        let (script, wrong) = planted(setup, |it| it.stale_read = Some(Staleness::Never));
        assert!(stale_read(&script, &wrong, 40).0.is_some(), "{setup}");
    }
    let (script, wrong) = planted("r=1 w=2", |it| it.stale_read = Some(Staleness::Fallbacks));
    assert!(stale_read(&script, &wrong, 40).0.is_some());
    let (script, wrong) = planted("w=2", |it| it.lost_write = Some(3));
    assert!(lost_write(&script, &wrong).is_some());
    for setup in ["mode=strict", "mode=sloppy", "n=1 r=1 w=1"] {
        let (script, wrong) = planted(setup, |it| it.failed_put.as_mut().unwrap().nodes += 1);
        assert!(failed_put(&script, &wrong).is_some(), "{setup}");
        let (script, wrong) = planted(setup, |it| it.failed_get.as_mut().unwrap().nodes += 1);
        assert!(failed_get(&script, &wrong).is_some(), "{setup}");
    }
}
