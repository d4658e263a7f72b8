//! `dynamo sweep FILE` and `dynamo merge`: measures one script with many seeds and settings. The
//! seeds can be sharded across machines, and the merged shards equal the unsharded result.

use std::collections::BTreeSet;
use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::io::{BufRead, BufReader, Read};
use std::ops::Range;
use std::path::{Path, PathBuf};

use dynamo_lab::result::none_played;
use dynamo_lab::{Axis, CellResult, Experiment, measure, result};
use dynamo_sim::Seed;
use dynamo_sim::script::unused_settings;
use rayon::prelude::*;

use crate::output::{self, send};
use crate::panics::with_seed;
use crate::table::{csv, table};
use crate::{Outcome, Source, Verdict, print, progress};

/// The most seeds that a thread runs at a time.
const MAX_BATCH: u64 = 256;
/// More than the longest script and all histograms take as JSON.
const MAX_LINE_BYTES: u64 = 16 << 20;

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

#[derive(clap::Args)]
pub struct MergeArguments {
    /// Files written by `dynamo sweep --output`
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Write the combined results as JSON Lines; `-` is standard output
    #[arg(long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Write the table as CSV; `-` is standard output
    #[arg(long, value_name = "FILE")]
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

/// The seeds of one part. All parts together have each seed once.
fn part(seeds: &Range<u64>, (part, parts): (u64, u64)) -> Range<u64> {
    let count = u128::from(seeds.end - seeds.start);
    let end = |part: u64| seeds.start + (count * u128::from(part) / u128::from(parts)) as u64;
    end(part - 1)..end(part)
}

impl Arguments {
    pub fn source(&self) -> Option<Source> {
        let file = self.file.clone()?;
        Some(Source { file, branch: self.branch.clone() })
    }
}

pub fn sweep(source: &Source, arguments: &Arguments) -> Outcome<Verdict> {
    let outputs = Outputs::new(arguments.output.as_deref(), arguments.csv.as_deref())?;
    let experiment = Experiment::new(&source.read()?, &arguments.vary)?;
    output::check(&[&arguments.output, &arguments.csv], &[source.path()])?;
    for why in &experiment.left_out {
        note!("skipped: {why}");
    }
    warn_about_unused_settings(&experiment);
    let results = play(&experiment, &part(&arguments.seeds, arguments.shard))?;
    outputs.write(&results, &results)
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

/// Runs these seeds of every cell on all cores.
fn play(experiment: &Experiment, seeds: &Range<u64>) -> Outcome<Vec<CellResult>> {
    let blank = none_played(experiment);
    let count = seeds.end - seeds.start;
    let runs = count.saturating_mul(blank.len() as u64);
    // Small sweeps need small batches to keep every core busy.
    let size = (runs / (16 * rayon::current_num_threads() as u64)).clamp(1, MAX_BATCH);
    let bar = progress::bar(runs);
    let cell = |blank: &CellResult| {
        let batch = |index: u64| -> Outcome<CellResult> {
            // A script is not `Send`, so each batch parses its own.
            let mut script = blank.script(0).map_err(|error| error.to_string())?;
            let mut result = blank.clone();
            let from = seeds.start + index * size;
            for seed in from..seeds.end.min(from.saturating_add(size)) {
                script.setup.seed = Seed(seed);
                result.add_run(seed, &with_seed(seed, || measure(&script)));
            }
            bar.inc(result.runs());
            Ok(result)
        };
        let batches = (0..count.div_ceil(size)).into_par_iter().map(batch);
        batches.try_reduce(|| blank.clone(), |mut sum, more| sum.add(&more).map(|()| sum))
    };
    blank.par_iter().map(cell).collect()
}

pub fn merge(arguments: &MergeArguments) -> Outcome<Verdict> {
    let outputs = Outputs::new(arguments.output.as_deref(), arguments.csv.as_deref())?;
    let (mut all, mut seen, mut duplicates) = (Vec::new(), BTreeSet::new(), 0);
    let mut origins = Vec::new();
    for file in &arguments.files {
        let name = file.display();
        let input = fs::File::open(file).map_err(|error| format!("{name}: {error}"))?;
        let results =
            read_results(BufReader::new(input)).map_err(|error| format!("{name}, {error}"))?;
        for (index, result) in results.into_iter().enumerate() {
            // A scheduler may run a shard twice. Any other overlap is still an error.
            if !seen.insert((result.seeds.clone(), fingerprint(&result))) {
                duplicates += 1;
                continue;
            }
            result::merge(&mut all, vec![result]).map_err(|error| format!("{name}: {error}"))?;
            origins.resize(all.len(), format!("{name}:{}", index + 1));
        }
    }
    let inputs: Vec<&Path> = arguments.files.iter().map(PathBuf::as_path).collect();
    output::check(&[&arguments.output, &arguments.csv], &inputs)?;
    if duplicates > 0 {
        note!("identical duplicates skipped: {duplicates}");
    }
    outputs.write(&all, &labelled(&all, origins))
}

/// If two rows have the same label, their scripts differ, and a column says where each is from.
fn labelled(results: &[CellResult], origins: Vec<String>) -> Vec<CellResult> {
    let labels: BTreeSet<_> = results.iter().map(|result| &result.cell).collect();
    let mut rows = results.to_vec();
    if labels.len() < rows.len() {
        note!(
            "warning: the shards come from different scripts, which are not combined. The column \
             `script` names the first file and line with each."
        );
        for (row, origin) in rows.iter_mut().zip(origins) {
            row.cell.push(("script".into(), origin));
        }
    }
    rows
}

fn with_valid_seeds(result: CellResult) -> Outcome<CellResult> {
    let mut ranges = result.seeds.clone();
    ranges.sort_unstable();
    match ranges.iter().flat_map(|(from, to)| [from, to]).is_sorted() {
        true => Ok(result),
        false => {
            Err("expected `seeds` to be ascending ranges without overlap, such as [[0,20]]".into())
        }
    }
}

/// Recognizes a result without keeping it in memory.
fn fingerprint(result: &CellResult) -> u64 {
    let mut hasher = DefaultHasher::new();
    hasher.write(format!("{result:?}").as_bytes());
    hasher.finish()
}

/// Reads one result per line, and stops at the first line that is none.
fn read_results(mut input: impl BufRead) -> Outcome<Vec<CellResult>> {
    let mut results = Vec::new();
    loop {
        let mut line = String::new();
        let result = match input.by_ref().take(MAX_LINE_BYTES).read_line(&mut line) {
            Ok(0) => return Ok(results),
            Ok(bytes) if bytes as u64 == MAX_LINE_BYTES => {
                Err("too long for a sweep result".into())
            }
            Ok(_) => serde_json::from_str(&line).map_err(|error| error.to_string()),
            Err(error) => Err(error.to_string()),
        };
        let result = result.and_then(with_valid_seeds);
        results.push(result.map_err(|error| format!("line {}: {error}", results.len() + 1))?);
    }
}

/// Where results go. Without any file, they are printed as a table.
struct Outputs<'a> {
    json: Option<&'a Path>,
    csv: Option<&'a Path>,
}

impl<'a> Outputs<'a> {
    fn new(json: Option<&'a Path>, csv: Option<&'a Path>) -> Outcome<Self> {
        match json {
            Some(path) if json == csv => Err(format!(
                "--output and --csv both name {}. Give each its own file.",
                path.display()
            )),
            _ => Ok(Outputs { json, csv }),
        }
    }

    /// `rows` are the results as the table labels them.
    fn write(&self, results: &[CellResult], rows: &[CellResult]) -> Outcome<Verdict> {
        if let Some(path) = self.json {
            let line = |result| serde_json::to_string(result).map(|line| line + "\n");
            let lines: Result<String, _> = results.iter().map(line).collect();
            send(path, &lines.map_err(|error| error.to_string())?)?;
        }
        match self.csv {
            Some(path) => send(path, &csv(rows))?,
            None if self.json.is_none() => print(&table(rows))?,
            None => {}
        }
        let Some(warning) = result::truncation_warning(results) else { return Ok(Verdict::Holds) };
        note!("{warning} `dynamo check` with that seed names the limit.");
        Ok(Verdict::Truncated)
    }
}
