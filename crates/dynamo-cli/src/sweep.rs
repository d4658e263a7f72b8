//! `dynamo sweep`: random runs on all cores. A seed becomes a run, so a seed is all that a failure
//! needs to be played again. With a file, see `experiment.rs`.

use std::collections::BTreeSet;
use std::env;
use std::fs;
use std::io::{self, IsTerminal, Write};
use std::path::PathBuf;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use clap::ArgMatches;
use clap::parser::ValueSource;
use dynamo_lab::{Coverage, failure, judge_until_violation};
use dynamo_sim::swarm;

use crate::panics::with_seed;
use crate::shrink::MOST_TRIES;
use crate::{Outcome, Verdict, experiment, print, write};

/// Runs between two notes of how far a sweep is.
const NOTE_EVERY: u64 = 1_000;
/// In so many runs everything in the table of `Coverage` must have come up.
const WHOLE_SWEEP: u64 = 10_000;

#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    experiment: experiment::Arguments,
    /// How many random runs to play
    #[arg(long, default_value_t = 10_000)]
    count: u64,
    /// The first seed [default: where the last sweep in the folder stopped, or 0]
    #[arg(long, value_name = "SEED")]
    from: Option<u64>,
    /// Play only this seed
    #[arg(long)]
    seed: Option<u64>,
    /// Print the text of the run that --seed names, and play nothing
    #[arg(long, requires = "seed")]
    print: bool,
    /// Where small runs are written, and how far the sweep is
    #[arg(long, default_value = "dynamo-sweep")]
    folder: PathBuf,
}

/// Each mode of `sweep` uses only some of its flags.
pub fn warn_about_ignored_flags(matches: &ArgMatches) {
    let is_given = |flag: &str| matches.value_source(flag) == Some(ValueSource::CommandLine);
    let (mode, ignored): (_, &[&str]) = if is_given("file") {
        ("with a file; use --seeds and --output", &["count", "from", "seed", "print", "folder"])
    } else if is_given("seed") {
        ("with --seed", &["count", "from", "seeds", "shard"])
    } else {
        ("without a file; use --from and --count", &["seeds", "shard"])
    };
    for flag in ignored.iter().filter(|flag| is_given(flag)) {
        eprintln!("warning: --{flag} has no effect {mode}");
    }
}

pub fn sweep(arguments: &Arguments) -> Outcome<Verdict> {
    if let Some(source) = arguments.experiment.source() {
        return experiment::sweep(&source, &arguments.experiment);
    }
    if let Some(seed) = arguments.seed {
        if arguments.print {
            print(&swarm::script(seed).to_string())?;
        } else if fails(&check_seed(seed)) {
            return explain(arguments, seed);
        } else {
            println!("seed {seed}: no check is violated");
        }
        return Ok(Verdict::Holds);
    }
    let note = arguments.folder.join("next.txt");
    let noted = || fs::read_to_string(&note).ok()?.trim().parse().ok();
    let from = arguments.from.or_else(noted).unwrap_or(0);
    let to = from.saturating_add(arguments.count);
    println!("seeds {from} to {}: stop at any time, the next sweep goes on", to.saturating_sub(1));
    let played = play(from, to, &|next| write(&note, &next.to_string()))?;
    print(&table(&played.coverage))?;
    if let Some(seed) = played.failed {
        return explain(arguments, seed);
    }
    let missed = played.coverage.missed();
    if arguments.count < WHOLE_SWEEP || missed.is_empty() {
        return Ok(Verdict::Holds);
    }
    eprintln!("never came up in {} seeds: {}", arguments.count, missed.join(", "));
    Ok(Verdict::Violated)
}

fn check_seed(seed: u64) -> dynamo_lab::Verdict {
    with_seed(seed, || judge_until_violation(&swarm::script(seed)))
}

/// Where a sweep can resume. Seeds finish out of order, so their count does not tell.
struct Resume {
    /// The lowest seed that has not passed.
    next: u64,
    /// Higher seeds that have.
    passed: BTreeSet<u64>,
}

impl Resume {
    fn pass(&mut self, seed: u64) {
        self.passed.insert(seed);
        while self.passed.remove(&self.next) {
            self.next += 1;
        }
    }
}

fn fails(verdict: &dynamo_lab::Verdict) -> bool {
    verdict.violation().is_some() || verdict.truncation.is_some()
}

struct Played {
    /// The lowest failing seed that was met.
    failed: Option<u64>,
    coverage: Coverage,
}

/// Plays seeds on all cores until one fails; `note` is told from time to time where to go on.
fn play(from: u64, to: u64, note: &dyn Fn(u64) -> Outcome<()>) -> Outcome<Played> {
    let cores = thread::available_parallelism().map_or(1, usize::from) as u64;
    let next = AtomicU64::new(from);
    let (done, records) = (AtomicU64::new(0), AtomicU64::new(0));
    let stop = AtomicBool::new(false);
    let shared = Mutex::new(Played { failed: None, coverage: Coverage::default() });
    let resume = Mutex::new(Resume { next: from, passed: BTreeSet::new() });
    let save = || note(resume.lock().map_or(from, |resume| resume.next));
    // An earlier sweep may have left a later seed.
    save()?;
    let began = Instant::now();
    let worker = || {
        let mut coverage = Coverage::default();
        let mut failed = None;
        while !stop.load(Ordering::Relaxed) {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed >= to {
                break;
            }
            let verdict = check_seed(seed);
            coverage.add(&verdict.coverage);
            records.fetch_add(verdict.records.into(), Ordering::Relaxed);
            done.fetch_add(1, Ordering::Relaxed);
            if fails(&verdict) {
                stop.store(true, Ordering::Relaxed);
                failed = Some(seed);
            } else if let Ok(mut resume) = resume.lock() {
                resume.pass(seed);
            }
        }
        if let Ok(mut shared) = shared.lock() {
            shared.coverage.add(&coverage);
            shared.failed = shared.failed.into_iter().chain(failed).min();
        }
    };
    thread::scope(|scope| {
        let workers: Vec<_> = (0..cores).map(|_| scope.spawn(worker)).collect();
        let mut noted = 0;
        while workers.iter().any(|worker| !worker.is_finished()) {
            thread::sleep(Duration::from_millis(50));
            let done = done.load(Ordering::Relaxed);
            if done >= noted + NOTE_EVERY {
                noted = done;
                save()?;
                progress(done, to - from, began);
            }
        }
        Ok::<(), String>(())
    })?;
    let done = done.into_inner();
    let seconds = began.elapsed().as_secs_f64().max(0.001);
    println!(
        "{done} seeds in {seconds:.1} s, {:.0} a second, {:.0} records a second on {cores} cores",
        done as f64 / seconds,
        records.into_inner() as f64 / seconds
    );
    let played = shared.into_inner().map_err(|_| "A run panicked.".to_owned())?;
    save()?;
    Ok(played)
}

fn progress(done: u64, of: u64, began: Instant) {
    let rate = done as f64 / began.elapsed().as_secs_f64().max(0.001);
    let left = (of - done) as f64 / rate.max(0.001);
    let end = if io::stdout().is_terminal() { "\r" } else { "\n" };
    print!("{done} of {of}, {rate:.0} a second, {left:.0} s left   {end}");
    let _ = io::stdout().flush();
}

/// How often each thing came up that has to, three in a row.
fn table(coverage: &Coverage) -> String {
    let cells: Vec<String> =
        coverage.counts().iter().map(|(name, count)| format!("{name:<28}{count:>9}")).collect();
    cells.chunks(3).map(|row| format!("{}\n", row.join("   "))).collect()
}

/// Makes a failing run small, writes it down and says how to play it again.
fn explain(arguments: &Arguments, seed: u64) -> Outcome<Verdict> {
    let name = format!("seed {seed}");
    let verdict = check_seed(seed);
    if let (None, Some(truncation)) = (verdict.violation(), verdict.truncation) {
        eprintln!("{name}: {truncation}");
        return Ok(Verdict::Truncated);
    }
    eprintln!("{name} violates a check; making the run smaller");
    let failure = with_seed(seed, || failure(swarm::script(seed), &name, MOST_TRIES))
        .ok_or_else(|| format!("{name} failed once and does not again: that must not happen."))?;
    let file = arguments.folder.join(format!("seed-{seed}.txt"));
    write(&file, &failure.small.to_string())?;
    let program = env::args().next().unwrap_or_else(|| "dynamo".into());
    let play = format!("{program} run {}", file.display());
    println!("{}", failure.explain(&name, &play, &format!("{program} sweep --seed {seed}")));
    Ok(Verdict::Violated)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slow_seed_is_not_skipped_however_many_later_ones_pass() {
        let mut resume = Resume { next: 5, passed: BTreeSet::new() };
        (5..2_000).filter(|seed| *seed != 7).for_each(|seed| resume.pass(seed));
        assert_eq!(resume.next, 7);
        resume.pass(7);
        assert_eq!(resume.next, 2_000);
    }
}
