//! `dynamo sweep` without a file: checks random scripts on all cores. Each script is derived from a
//! seed, so the seed is enough to reproduce a failure. With a file, see `experiment.rs`.

mod classes;

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};
use std::{env, fs};

use clap::ArgMatches;
use clap::parser::ValueSource;
use dynamo_lab::coverage::Coverage;
use dynamo_lab::failure::failure;
use dynamo_lab::judge::judge_until_violation;
use dynamo_sim::script::standard_term;
use dynamo_sim::{Script, swarm};
use rayon::prelude::*;

use crate::panics::with_seed;
use crate::shrink::MOST_TRIES;
use crate::{Outcome, Verdict, experiment, print, progress, write};
use classes::Classes;

/// Runs between two saves of the seed to resume at.
const SAVE_EVERY: u64 = 1_000;
/// A sweep of this many runs must hit every entry of `Coverage`.
const WHOLE_SWEEP: u64 = 10_000;

#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    experiment: experiment::Arguments,
    /// Number of random scripts to check
    #[arg(long, default_value_t = 10_000)]
    count: u64,
    /// First seed [default: where the last sweep in --folder stopped, or 0]
    #[arg(long, value_name = "SEED")]
    from: Option<u64>,
    /// Check only the random script with this seed
    #[arg(long)]
    seed: Option<u64>,
    /// Print the script for --seed instead of running it
    #[arg(long, requires = "seed")]
    print: bool,
    /// Generate calm scripts: many requests around a few faults that overlap with repairs
    #[arg(long)]
    calm: bool,
    /// Continue after a violation, and group the failing seeds by check and cause
    #[arg(long)]
    keep_going: bool,
    /// Directory for minimized failing scripts and the seed to resume at
    #[arg(long, default_value = "dynamo-sweep")]
    folder: PathBuf,
}

impl Arguments {
    fn script(&self, seed: u64) -> Script {
        if self.calm { swarm::calm_script(seed) } else { swarm::script(seed) }
    }

    fn check(&self, seed: u64) -> dynamo_lab::Verdict {
        with_seed(seed, || judge_until_violation(&self.script(seed)))
    }

    /// A file in the folder. Calm scripts have seeds of their own.
    fn file(&self, name: &str) -> PathBuf {
        self.folder.join(if self.calm { format!("calm-{name}") } else { name.into() })
    }
}

/// Each mode of `sweep` uses only some of its flags.
pub fn warn_about_ignored_flags(matches: &ArgMatches) {
    let is_given = |flag: &str| matches.value_source(flag) == Some(ValueSource::CommandLine);
    let (mode, ignored): (_, &[&str]) = if is_given("file") {
        (
            "with a file; use --seeds and --output",
            &["count", "from", "seed", "print", "folder", "keep_going", "calm"],
        )
    } else if is_given("seed") {
        ("with --seed", &["count", "from", "seeds", "shard", "keep_going"])
    } else {
        ("without a file; use --from and --count", &["seeds", "shard"])
    };
    for flag in ignored.iter().filter(|flag| is_given(flag)) {
        note!("warning: --{} has no effect {mode}", flag.replace('_', "-"));
    }
}

pub fn sweep(arguments: &Arguments) -> Outcome<Verdict> {
    if let Some(source) = arguments.experiment.source() {
        return experiment::sweep(&source, &arguments.experiment);
    }
    if let Some(seed) = arguments.seed {
        if arguments.print {
            print(&arguments.script(seed).to_string())?;
        } else if fails(&arguments.check(seed)) {
            return explain(arguments, seed);
        } else {
            print(&format!("seed {seed}: no check is violated\n"))?;
        }
        return Ok(Verdict::Holds);
    }
    let note = arguments.file("next.txt");
    let noted = || fs::read_to_string(&note).ok()?.trim().parse().ok();
    let from = arguments.from.or_else(noted).unwrap_or(0);
    let to = from.saturating_add(arguments.count);
    print(&format!(
        "seeds {from} to {}; if interrupted, the next sweep resumes\n",
        to.saturating_sub(1)
    ))?;
    let check = |seed| arguments.check(seed);
    let played =
        play(from..to, arguments.keep_going, check, |next| write(&note, &next.to_string()))?;
    print(&table(&played.coverage))?;
    print(&exemptions(&played.coverage))?;
    if arguments.keep_going {
        let mut verdicts = Vec::new();
        for seed in played.failed.first_seeds() {
            verdicts.push(explain(arguments, seed)?);
        }
        print(&played.failed.summary(to - from))?;
        if let Some(verdict) =
            verdicts.into_iter().min_by_key(|it| !matches!(it, Verdict::Violated))
        {
            return Ok(verdict);
        }
    } else if let Some(seed) = played.failed.first_seeds().min() {
        return explain(arguments, seed);
    }
    let missed = played.coverage.missed();
    if arguments.calm || arguments.count < WHOLE_SWEEP || missed.is_empty() {
        return Ok(Verdict::Holds);
    }
    let missed: Vec<&str> = missed.into_iter().map(standard_term).collect();
    note!("not covered by {} seeds: {}", arguments.count, missed.join(", "));
    Ok(Verdict::Violated)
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

#[derive(Default)]
struct Played {
    failed: Classes,
    coverage: Coverage,
    records: u64,
}

/// Checks seeds on all cores until one fails, or all of them with `keep_going`. `save` regularly
/// receives the seed to resume at.
fn play(
    seeds: Range<u64>,
    keep_going: bool,
    check: impl Fn(u64) -> dynamo_lab::Verdict + Sync,
    save: impl Fn(u64) -> Outcome<()> + Sync,
) -> Outcome<Played> {
    // An earlier sweep may have left a later seed.
    save(seeds.start)?;
    let total = seeds.end - seeds.start;
    let bar = progress::bar(total);
    let resume = Resume { next: seeds.start, passed: BTreeSet::new() };
    let shared = Mutex::new((Played::default(), resume));
    let stop = AtomicBool::new(false);
    // A bridge hands out seeds in order. Splitting the range would leave gaps that a resumed sweep
    // has to repeat, and could miss a lower failing seed.
    let in_order = seeds.take_while(|_| !stop.load(Ordering::Relaxed)).par_bridge();
    in_order.try_for_each(|seed| -> Outcome<()> {
        let verdict = check(seed);
        let (played, resume) = &mut *shared.lock().unwrap_or_else(PoisonError::into_inner);
        played.coverage.add(&verdict.coverage);
        played.records += u64::from(verdict.records);
        match played.failed.add(seed, &verdict) {
            Some(_) if !keep_going => stop.store(true, Ordering::Relaxed),
            Some(result) => {
                // A resumed sweep does not repeat this seed, so it is reported at once.
                bar.suspend(|| print(&format!("seed {seed}: {result}\n")))?;
                resume.pass(seed);
            }
            None => resume.pass(seed),
        }
        bar.inc(1);
        if bar.position().is_multiple_of(SAVE_EVERY) {
            save(resume.next)?;
            // A log has no bar, but should show that the sweep is alive.
            if bar.is_hidden() {
                print(&format!("{} of {total} runs\n", bar.position()))?;
            }
        }
        Ok(())
    })?;
    let (done, seconds) = (bar.position(), bar.elapsed().as_secs_f64().max(0.001));
    drop(bar);
    let (played, resume) = shared.into_inner().unwrap_or_else(PoisonError::into_inner);
    save(resume.next)?;
    print(&format!(
        "{done} seeds in {seconds:.1} s: {:.0} runs/s, {:.0} events/s on {} threads\n",
        done as f64 / seconds,
        played.records as f64 / seconds,
        rayon::current_num_threads()
    ))?;
    Ok(played)
}

/// The coverage counts in three columns.
fn table(coverage: &Coverage) -> String {
    let cells: Vec<String> = coverage
        .counts()
        .iter()
        .map(|(name, count)| format!("{:<28}{count:>9}", standard_term(name)))
        .collect();
    cells.chunks(3).map(|row| format!("{}\n", row.join("   "))).collect()
}

/// In how many runs each check ended as neither `ok` nor `violated`.
fn exemptions(coverage: &Coverage) -> String {
    let row = |check: &str, [counted, excused, not_due]: [String; 3]| {
        format!("{check:<16}{counted:>9}{excused:>9}{not_due:>13}\n")
    };
    let head = format!(
        "\n{}",
        row("runs by result", ["counted", "excused", "not-yet-due"].map(String::from))
    );
    let rows = coverage.exemptions().into_iter();
    rows.fold(head, |all, (check, runs)| all + &row(check, runs.map(|it| it.to_string())))
}

/// Minimizes a failing script, saves it and prints how to reproduce it.
fn explain(arguments: &Arguments, seed: u64) -> Outcome<Verdict> {
    let name = format!("seed {seed}");
    let verdict = arguments.check(seed);
    if let (None, Some(truncation)) = (verdict.violation(), verdict.truncation) {
        note!("{name}: {truncation}");
        return Ok(Verdict::Truncated);
    }
    note!("{name} violates a check; minimizing the script");
    let failure = with_seed(seed, || failure(arguments.script(seed), &name, MOST_TRIES))
        .ok_or_else(|| {
            format!("{name} failed but is not reproducible. This is a bug in the simulator.")
        })?;
    let file = arguments.file(&format!("seed-{seed}.txt"));
    write(&file, &failure.small.to_string())?;
    let program = env::args().next().unwrap_or_else(|| "dynamo".into());
    let play = format!("{program} run {}", file.display());
    let calm = if arguments.calm { " --calm" } else { "" };
    print(&format!(
        "{}\n",
        failure.explain(&name, &play, &format!("{program} sweep{calm} --seed {seed}"))
    ))?;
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

    #[test]
    fn a_sweep_stops_at_the_lowest_failing_seed_and_resumes_there_unless_it_keeps_going() {
        let passing = "dynamo 1\nsetup nodes=1 n=1\nuntil 1ms\n";
        let truncated = "dynamo 1\nsetup nodes=1 n=1\nat 3599s workload length=10s\n";
        let check = |seed| {
            let script = if seed == 1_500 || seed > 1_501 { truncated } else { passing };
            judge_until_violation(&script.parse().expect("a script"))
        };
        let saved = Mutex::new(Vec::new());
        let save = |next| {
            saved.lock().expect("no panic").push(next);
            Ok(())
        };
        let take_saved = || std::mem::take(&mut *saved.lock().expect("no panic"));
        let stopped = play(10..u64::MAX, false, check, save).expect("a sweep");
        assert_eq!(stopped.failed.first_seeds().min(), Some(1_500));
        let seeds = take_saved();
        assert!(matches!(seeds[..], [10, 10..=1_010, 1_500]), "{seeds:?}");

        let summary = play(1_490..1_504, true, check, save).expect("a sweep").failed.summary(14);
        assert!(summary.contains("3 of 14 seeds failed"), "{summary}");
        assert!(summary.contains("seeds 1500, 1502, 1503"), "{summary}");
        assert_eq!(take_saved(), [1_490, 1_504]);
    }
}
