//! `dynamo sweep FILE` and `dynamo merge`: measures one script with many seeds and settings. The
//! seeds can be sharded across machines, and the merged shards equal the unsharded result.

pub mod merge;
mod outputs;
mod row;
mod shards;

use std::ops::Range;
use std::path::PathBuf;

use dynamo_core::{BadChange, Change};
use dynamo_lab::experiment::{Axis, Experiment, labelled};
use dynamo_lab::measure::measure_with_rejections;
use dynamo_lab::rejection::Rejection;
use dynamo_lab::result::{CellResult, none_played};
use dynamo_sim::history::Saved;
use dynamo_sim::randomness::Seed;
use dynamo_sim::script::{printed_misreading, unused_settings};
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, Script};
use rayon::prelude::*;

use crate::panics::with_seed;
use crate::{Outcome, Source, Verdict, as_played, output, progress};
use outputs::Outputs;
use row::{Rejected, Row, Skipped};
use shards::Sharding;

/// The most seeds that a thread runs at a time.
const MAX_BATCH: u64 = 256;

#[derive(clap::Args)]
#[group(skip)]
pub struct Arguments {
    /// Measure this script instead of checking random ones; `-` reads standard input
    file: Option<PathBuf>,
    /// A branch of a saved file
    branch: Option<String>,
    /// Vary a setup field, setting or workload field, such as r=1..3 or
    /// latency=constant-1ms,exponential-5ms; can be repeated
    #[arg(long, value_name = "NAME=VALUES", requires = "file")]
    vary: Vec<Axis>,
    /// The seeds to run for each combination; TO is excluded
    #[arg(long, value_name = "FROM..TO", default_value = "0..1000", value_parser = seeds)]
    seeds: Range<u64>,
    /// Run only this shard of the seeds, such as 3/16
    #[arg(long, value_name = "PART/PARTS", default_value = "1/1", value_parser = shard)]
    shard: (u64, u64),
    /// Write the results as JSON Lines, for `dynamo merge`; `-` is standard output
    #[arg(long, value_name = "FILE", requires = "file")]
    output: Option<PathBuf>,
    /// Write the table as CSV; `-` is standard output
    #[arg(long, value_name = "FILE", requires = "file")]
    csv: Option<PathBuf>,
}

fn seeds(text: &str) -> Outcome<Range<u64>> {
    let ends = text
        .split_once("..")
        .and_then(|(from, to)| Some(from.trim().parse().ok()?..to.trim().parse().ok()?));
    ends.filter(|ends| !ends.is_empty()).ok_or_else(|| "expected FROM..TO, such as 0..1000".into())
}

fn shard(text: &str) -> Outcome<(u64, u64)> {
    let parts = text
        .split_once('/')
        .and_then(|(part, parts)| Some((part.trim().parse().ok()?, parts.trim().parse().ok()?)));
    let expected = || "expected PART/PARTS, from 1/16 to 16/16".into();
    parts.filter(|(part, parts)| (1..=*parts).contains(part)).ok_or_else(expected)
}

impl Arguments {
    pub fn source(&self) -> Option<Source> {
        let file = self.file.clone()?;
        Some(Source { file, branch: self.branch.clone() })
    }
}

pub fn sweep(source: &Source, arguments: &Arguments) -> Outcome<Verdict> {
    let outputs = Outputs::new(arguments.output.as_deref(), arguments.csv.as_deref())?;
    let experiment = combinations(source, &arguments.vary)?;
    output::check(&[&arguments.output, &arguments.csv], &[source.path()])?;
    for why in &experiment.left_out {
        note!("skipped: {why}");
    }
    warn_about_unused_settings(&experiment);
    let (shard, shards) = arguments.shard;
    let sharding = Sharding { seeds: (arguments.seeds.start, arguments.seeds.end), shards };
    let (mut rows, skipped) = play(&experiment, &sharding.seeds_of(shard));
    for Skipped { cell, text } in &skipped {
        note!("skipped: {}", labelled(cell, text));
    }
    for row in &mut rows {
        row.notes.part_of.insert(sharding);
        row.forget_complete_sweeps();
    }
    let first = rows.first_mut().ok_or("No combination is left. Correct the rejected line.")?;
    if !first.notes.part_of.is_empty() {
        first.notes.skipped = skipped;
    }
    outputs.write(&rows, &[])
}

/// The text is read once for each combination, because `quorum` and `crash all` depend on it.
fn combinations(source: &Source, axes: &[Axis]) -> Outcome<Experiment> {
    let (text, saved) = source.read_file()?;
    let template = |values: &[(String, String)]| {
        let varied = Saved::read_varied(&text, values);
        let varied = varied.map_err(|error| labelled(values, &error.to_string()))?;
        let script = as_played(&Saved { shown: saved.shown, ..varied });
        // The file was checked with its own zones, which `--vary zones=` replaces.
        if script.setup.omits_home_zone
            && let Some(error) = printed_misreading(&script)
        {
            return Err(format!("“{}” needs {}", error.found, error.expected));
        }
        Ok(script)
    };
    Experiment::with_templates(template, axes)
}

/// Warns about the settings that have no effect in any cell.
fn warn_about_unused_settings(experiment: &Experiment) {
    let Some(first) = experiment.cells.first() else { return };
    let varied: Vec<&str> = first.values.iter().map(|it| it.0.as_str()).collect();
    let mut warnings = unused_settings(&first.script, &varied);
    for cell in &experiment.cells {
        let own = unused_settings(&cell.script, &varied);
        warnings.retain(|it| own.contains(it));
    }
    warnings.iter().for_each(|warning| note!("warning: {warning}"));
}

/// Runs these seeds of every cell on all cores. A cell is skipped if a run lacks a node or
/// a zone.
fn play(experiment: &Experiment, seeds: &Range<u64>) -> (Vec<Row>, Vec<Skipped>) {
    let blank = none_played(experiment);
    let count = seeds.end - seeds.start;
    let runs = count.saturating_mul(blank.len() as u64);
    // Small sweeps need small batches to keep every core busy.
    let size = (runs / (16 * rayon::current_num_threads() as u64)).clamp(1, MAX_BATCH);
    let bar = progress::bar(runs);
    let cell = |blank: &CellResult| {
        let batch = |index: u64| {
            let from = seeds.start + index * size;
            let row = play_batch(blank, from..seeds.end.min(from.saturating_add(size)));
            row.inspect(|row| bar.inc(row.result.runs()))
        };
        let batches = (0..count.div_ceil(size)).into_par_iter().map(batch);
        // `try_reduce` would return whichever error a thread meets first, and not the first seed's.
        let add = |sum: Outcome<Row>, more: Outcome<Row>| {
            let mut sum = sum?;
            sum.add(more?)?;
            Ok(sum)
        };
        let row = batches.reduce(|| Ok(Row::new(blank.clone())), add);
        row.map_err(|text| Skipped { cell: blank.cell.clone(), text })
    };
    blank.par_iter().map(cell).partition_map(|row| match row {
        Ok(row) => rayon::iter::Either::Left(row),
        Err(skipped) => rayon::iter::Either::Right(skipped),
    })
}

fn play_batch(blank: &CellResult, seeds: Range<u64>) -> Outcome<Row> {
    // A script is not `Send`, so each batch parses its own.
    let mut script = blank.script(0).map_err(|error| error.to_string())?;
    let mut row = Row::new(blank.clone());
    for seed in seeds {
        script.setup.seed = Seed(seed);
        let (samples, rejections) = with_seed(seed, || measure_with_rejections(&script));
        if let Some(rejection) = rejections.iter().find(|it| it.lacks_target()) {
            return Err(format!("with seed {seed}, {}", rejection.describe(&script)));
        }
        if let Some(rejection) = rejections.iter().find(|it| !is_in_setup(it, &script)) {
            row.add_rejected(Rejected { runs: 1, seed, text: rejection.describe(&script) });
        }
        row.result.add_run(seed, &samples);
    }
    Ok(row)
}

/// A sweep starts with an N that is ordered before the first request, so that line is left with
/// nothing to change.
fn is_in_setup(rejection: &Rejection, script: &Script) -> bool {
    let sets_n = |command: &Command| {
        matches!(command, Command::Membership { change: Change::Replicas(n), .. }
            if *n == script.setup.quorum.n())
    };
    rejection.why == Refused::Membership(BadChange::Same)
        && script.lines.get(rejection.line).is_some_and(|line| sets_n(&line.command))
}
