//! Playing, seeking, judging and acting in a run of 100,000 records: a line for each, its name and
//! its figure.
#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "this program measures time"
)]

use std::hint::black_box;
use std::time::Instant;

use dynamo_check::cursor::CheckCursor;
use dynamo_lab::judge;
use dynamo_sim::randomness::Seed;
use dynamo_sim::{Command, Moment, Run, Time};

/// Acts of the run: enough for 100,000 records.
const ACTS: u32 = 3_000;
/// Moments that are looked at in it.
const PLACES: u32 = 200;

/// Random moments of a run, the same every time.
fn places(run: &Run) -> Vec<Moment> {
    let end = run.known_until().as_micros();
    let place = |number: u32| Moment::at(Time(Seed(1).draw("place", &number).below(end)));
    (0..PLACES).map(place).collect()
}

fn millis<T>(work: impl FnOnce() -> T) -> f64 {
    let began = Instant::now();
    black_box(work());
    began.elapsed().as_secs_f64() * 1e3
}

fn tell_spread(what: &str, mut millis: Vec<f64>) {
    millis.sort_by(f64::total_cmp);
    let at = |share: f64| {
        let index = (millis.len() as f64 * share).ceil() as usize;
        millis.get(index.saturating_sub(1)).copied().unwrap_or(f64::NAN)
    };
    println!("{what}: p50 {:6.1}   p95 {:6.1}   max {:6.1} ms", at(0.5), at(0.95), at(1.0));
}

fn main() {
    let script = dynamo_tests::long_run(ACTS);
    let run = Run::new(script.clone());
    let places = places(&run);
    let records = run.trace().len() as f64;
    let rate = |millis: f64| records / millis * 1e3;
    println!("trace: {records} events");
    println!("simulate: {:.0} events per second", rate(millis(|| Run::new(script.clone()))));
    let judging = rate(millis(|| judge(run.script())));
    println!("simulate and check, without a trace: {judging:.0} events per second");
    let mut cursor = run.cursor();
    let mut seek = |at: &Moment| {
        millis(|| {
            cursor.seek(&run, *at);
            cursor.view().clone()
        })
    };
    tell_spread("seek (p95 < 50 ms)", places.iter().map(&mut seek).collect());
    let mut cursor = CheckCursor::new(run.script());
    let first = millis(|| cursor.findings(&run, Moment::at(run.known_until())));
    println!("check the whole trace: {first:.1} ms");
    let judge_at = |at: &Moment| millis(|| cursor.findings(&run, *at));
    tell_spread("seek and check (p95 < 50 ms)", places.iter().map(judge_at).collect());
    let act = |at: Moment| millis(|| run.with_act(at, Command::Heal));
    tell_spread("add a command at a random time", places.iter().map(|at| act(*at)).collect());
    let end = run.known_until().as_micros();
    let late = (1..=20).map(|back| act(Moment::at(Time(end - back * 1_000))));
    tell_spread("add a command near the end", late.collect());
}
