//! `dynamo merge`: combines shards into the result of an unsharded sweep.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::io::BufReader;
use std::path::{Path, PathBuf};

use dynamo_lab::experiment::{labelled, name};
use dynamo_lab::result::CellResult;

use super::outputs::Outputs;
use super::row::{Row, Skipped, read_rows};
use super::shards::gaps;
use crate::{Outcome, Verdict, output};

#[derive(clap::Args)]
pub struct Arguments {
    /// Files written by `dynamo sweep --output`
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Write the combined results as JSON Lines; `-` is standard output
    #[arg(long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Write the table as CSV; `-` is standard output
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,
    /// Combine the shards even if some are missing
    #[arg(long)]
    partial: bool,
}

pub fn merge(arguments: &Arguments) -> Outcome<Verdict> {
    let outputs = Outputs::new(arguments.output.as_deref(), arguments.csv.as_deref())?;
    let mut merged = Merged::default();
    arguments.files.iter().try_for_each(|file| merged.add_file(file))?;
    let inputs: Vec<&Path> = arguments.files.iter().map(PathBuf::as_path).collect();
    output::check(&[&arguments.output, &arguments.csv], &inputs)?;
    if merged.duplicates > 0 {
        note!("identical duplicates skipped: {}", merged.duplicates);
    }
    let (rows, origins) = merged.finish()?;
    let labels: BTreeSet<_> = rows.iter().map(|row| &row.result.cell).collect();
    let is_mixed = labels.len() < rows.len();
    if is_mixed {
        note!(
            "warning: the shards come from different scripts, which are not combined. The column \
             `script` names the first file and line with each."
        );
    }
    match missing(&rows, missing_shards) {
        Some(shards) if arguments.partial => note!("warning: missing: {shards}."),
        Some(shards) => {
            return Err(format!(
                "Missing: {shards}. Add the missing files, or give --partial to merge without them."
            ));
        }
        None => {}
    }
    if let Some(seeds) = missing(&rows, unexplained_gaps) {
        note!("warning: no file has {seeds}. A shard may be missing.");
    }
    outputs.write(&rows, if is_mixed { &origins } else { &[] })
}

/// The rows of the files that have been read.
#[derive(Default)]
struct Merged {
    /// Each with the first file and line that had it.
    rows: Vec<(Row, String)>,
    seen: BTreeSet<u64>,
    duplicates: usize,
    skipped: Vec<Skipped>,
}

impl Merged {
    fn add_file(&mut self, file: &Path) -> Outcome<()> {
        let name = file.display();
        let input = fs::File::open(file).map_err(|error| format!("{name}: {error}"))?;
        let rows = read_rows(BufReader::new(input)).map_err(|error| format!("{name}, {error}"))?;
        for (line, row) in (1..).zip(rows) {
            self.add(row, format!("{name}:{line}")).map_err(|error| format!("{name}: {error}"))?;
        }
        Ok(())
    }

    fn add(&mut self, mut row: Row, origin: String) -> Outcome<()> {
        for skipped in std::mem::take(&mut row.notes.skipped) {
            if self.skipped.iter().all(|known| known.cell != skipped.cell) {
                self.skipped.push(skipped);
            }
        }
        let is_new = self.seen.insert(fingerprint(&row.result));
        let same = self.rows.iter_mut().find(|(known, _)| {
            known.result.cell == row.result.cell && known.result.run == row.result.run
        });
        match same {
            None => self.rows.push((row, origin)),
            Some((known, _)) if is_new => known.add(row)?,
            // A scheduler may run a shard twice. Any other overlap is still an error.
            Some((known, _)) => {
                known.notes.part_of.extend(row.notes.part_of);
                self.duplicates += 1;
            }
        }
        Ok(())
    }

    /// The rows that an unsharded sweep would print, and where each is from.
    fn finish(mut self) -> Outcome<(Vec<Row>, Vec<String>)> {
        for Skipped { cell, text } in &self.skipped {
            note!("skipped: {}", labelled(cell, text));
        }
        self.rows.iter_mut().for_each(|(row, _)| row.forget_complete_sweeps());
        self.rows.retain(|(row, _)| {
            let is_skipped = self.skipped.iter().any(|skipped| skipped.cell == row.result.cell);
            !is_skipped || row.notes.part_of.is_empty()
        });
        let (mut rows, origins): (Vec<Row>, Vec<String>) = self.rows.into_iter().unzip();
        let first = rows.first_mut().ok_or("The files have no results. Run the sweep again.")?;
        // A partial result can be merged again.
        if !first.notes.part_of.is_empty() {
            first.notes.skipped = self.skipped;
        }
        Ok((rows, origins))
    }
}

/// Recognizes a result without keeping it in memory.
fn fingerprint(result: &CellResult) -> u64 {
    let mut hasher = DefaultHasher::new();
    hasher.write(format!("{result:?}").as_bytes());
    hasher.finish()
}

fn missing_shards(row: &Row) -> Vec<String> {
    row.notes.part_of.iter().flat_map(|sweep| sweep.missing(&row.result.seeds)).collect()
}

/// Files of 0.2 do not say which seeds their sweep has, so only a gap between them can show.
fn unexplained_gaps(row: &Row) -> Vec<String> {
    let seeds = &row.result.seeds;
    match (seeds.first(), seeds.last()) {
        (Some(first), Some(last)) if row.notes.part_of.is_empty() => {
            gaps(first.0..last.1, seeds).iter().map(|gap| format!("seeds {gap:?}")).collect()
        }
        _ => Vec::new(),
    }
}

/// Lists what the rows lack, and names a row unless all lack the same.
fn missing(rows: &[Row], lacks: fn(&Row) -> Vec<String>) -> Option<String> {
    let mut lacking: BTreeMap<String, Vec<&Row>> = BTreeMap::new();
    for row in rows {
        lacking.entry(lacks(row).join(", ")).or_default().push(row);
    }
    lacking.remove("");
    let describe = |(what, some): (String, Vec<&Row>)| {
        let first = name(&some[0].result.cell);
        match some.len() {
            count if count == rows.len() || first.is_empty() => what,
            1 => format!("{what} for {first}"),
            count => format!("{what} for {count} rows, such as {first}"),
        }
    };
    let all: Vec<String> = lacking.into_iter().map(describe).collect();
    (!all.is_empty()).then(|| all.join("; "))
}
