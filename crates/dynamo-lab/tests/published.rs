//! The engine, set up as published models say, gives the published results: Table 4 of
//! "Probabilistically Bounded Staleness for Practical Partial Quorums" (Bailis and others, VLDB 2012).
//!
//! The table holds 99.9th percentiles, which one in a thousand exceeds. So about ten of our 10,000 runs
//! should exceed what is published. Chance alone makes that less than 1 or more than 24 in one case of
//! ten thousand.

use std::ops::RangeInclusive;
use std::thread;

use dynamo_core::Duration;
use dynamo_lab::experiment;
use dynamo_lab::experiment::{Axis, Experiment};
use dynamo_lab::measure::{Measure, measure};
use dynamo_lab::questions::{Published, question};
use dynamo_sim::Script;
use dynamo_sim::randomness::Seed;
use dynamo_sim::script::Trigger;

const RUNS: u64 = 10_000;
const LIKELY: RangeInclusive<u64> = 1..=24;
/// The first read of each run begins so long after the write. What counts as "at once" there.
const AT_ONCE: u64 = 2;

/// Leaves only the reads at these times, for speed.
fn keep_reads(script: &mut Script, times: [u64; 2]) {
    script.lines.retain(|line| match &line.trigger {
        Trigger::When(pattern) => times.map(Duration::micros).contains(&pattern.after),
        Trigger::At(_) => true,
    });
}

/// Counts what exceeds the published percentiles. Returns the share of reads that are fresh at once.
fn compare(name: &str, script: &Script, published: &Published) -> f64 {
    let fresh = published.fresh.expect("the table has it").max(AT_ONCE);
    let mut script = script.clone();
    keep_reads(&mut script, [AT_ONCE, fresh]);
    let (mut gets, mut slow_gets, mut slow_puts) = (0, 0, 0);
    let (mut reads_at_once, mut stale_at_once, mut stale_late) = (0, 0, 0);
    for seed in 0..RUNS {
        script.setup.seed = Seed(seed);
        // The coordinator's own hint can outlast the run, and the models have no hints.
        for sample in measure(&script).into_iter().filter(|it| it.measure != Measure::Hint) {
            let value = sample.value.expect("it ended");
            match sample.measure {
                Measure::Get => {
                    gets += 1;
                    slow_gets += u64::from(value > published.get);
                }
                Measure::Put => slow_puts += u64::from(value > published.put),
                Measure::Read => reads_at_once += u64::from(value <= AT_ONCE),
                Measure::StaleRead if value <= AT_ONCE => stale_at_once += 1,
                Measure::StaleRead => stale_late += 1,
                _ => {}
            }
        }
    }
    let cell = published.cell;
    let slow_gets = slow_gets * RUNS / gets;
    assert!(LIKELY.contains(&slow_gets), "{name} {cell}: {slow_gets} reads");
    assert!(LIKELY.contains(&slow_puts), "{name} {cell}: {slow_puts} writes");
    let stale = if fresh > AT_ONCE { stale_late } else { stale_at_once } * RUNS / reads_at_once;
    let least = if fresh > AT_ONCE { *LIKELY.start() } else { 0 };
    assert!((least..=*LIKELY.end()).contains(&stale), "{name} {cell}: {stale} stale reads");
    1.0 - f64::from(stale_at_once as u32) / f64::from(reads_at_once as u32)
}

#[test]
#[ignore = "slow"]
fn the_published_models_give_the_published_results() {
    // The share of reads that are fresh at once with R = W = 1, from section 5.5.
    let models = [("lnkd-ssd", 0.974), ("lnkd-disk", 0.439), ("ymmr", 0.893), ("wan", 0.33)];
    let play = |(name, at_once): (&'static str, f64)| {
        let question = question(name).expect("a question");
        let axes: Vec<Axis> = ["r=1..3", "w=1..3"].map(|axis| axis.parse().expect("axes")).into();
        let run = question.run.parse().expect("a run");
        let cells = Experiment::new(&run, &axes).expect("an experiment").cells;
        for published in question.published {
            let cell = cells
                .iter()
                .find(|cell| experiment::name(&cell.values) == published.cell)
                .expect("a cell");
            let fresh = compare(name, &cell.script, published);
            if published.cell == "r=1 w=1" {
                assert!((fresh - at_once).abs() < 0.015, "{name}: {fresh} are fresh at once");
            }
        }
    };
    thread::scope(|scope| {
        for model in models {
            scope.spawn(move || play(model));
        }
    });
}
