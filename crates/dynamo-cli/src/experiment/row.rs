//! A row of a sweep, and its line in a result file.

use std::collections::BTreeSet;
use std::io::{BufRead, Read};

use dynamo_lab::result::CellResult;
use serde::{Deserialize, Serialize};

use super::shards::Sharding;
use crate::Outcome;

/// More than the longest script and all histograms take as JSON.
const MAX_LINE_BYTES: u64 = 16 << 20;

/// The runs of one combination.
#[derive(Clone, Serialize)]
pub struct Row {
    #[serde(flatten)]
    pub result: CellResult,
    #[serde(flatten)]
    pub notes: Notes,
}

/// What a row records beside its measures. Files of 0.2 have none of it, and neither has a complete
/// sweep that rejected no line.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Notes {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rejected: Option<Rejected>,
    /// The sweeps of which the row has only some shards.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub part_of: BTreeSet<Sharding>,
    /// In the first row of a shard: the combinations that its seeds ruled out. Other shards may have
    /// figures for them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub skipped: Vec<Skipped>,
}

/// The runs in which a line was rejected.
#[derive(Clone, Serialize, Deserialize)]
pub struct Rejected {
    pub runs: u64,
    /// The lowest of their seeds, so that the order of adding does not matter.
    pub seed: u64,
    /// The first line that was rejected with that seed, and why.
    pub text: String,
}

/// A combination in which a command named a node or a zone that did not exist.
#[derive(Clone, Serialize, Deserialize)]
pub struct Skipped {
    pub cell: Vec<(String, String)>,
    pub text: String,
}

impl Row {
    pub fn new(result: CellResult) -> Self {
        Row { result, notes: Notes::default() }
    }

    /// Adds other runs of the same combination. Fails if both have a seed.
    pub fn add(&mut self, other: Row) -> Outcome<()> {
        self.result.add(&other.result)?;
        self.notes.part_of.extend(other.notes.part_of);
        if let Some(rejected) = other.notes.rejected {
            self.add_rejected(rejected);
        }
        Ok(())
    }

    pub fn add_rejected(&mut self, more: Rejected) {
        self.notes.rejected = Some(match self.notes.rejected.take() {
            None => more,
            Some(known) => {
                let runs = known.runs.saturating_add(more.runs);
                Rejected { runs, ..if known.seed < more.seed { known } else { more } }
            }
        });
    }

    /// Forgets the sweeps whose seeds are all there, so that merged shards equal an unsharded sweep.
    pub fn forget_complete_sweeps(&mut self) {
        self.notes.part_of.retain(|sweep| !sweep.missing(&self.result.seeds).is_empty());
    }

    fn parse(line: &str) -> Outcome<Row> {
        let mut result: CellResult = serde_json::from_str(line).map_err(|it| it.to_string())?;
        let notes: Notes = serde_json::from_str(line).map_err(|it| it.to_string())?;
        result.seeds.sort_unstable();
        if !result.seeds.iter().flat_map(|(from, to)| [from, to]).is_sorted() {
            let expected = "`seeds` to be ascending ranges without overlap, such as [[0,20]]";
            return Err(format!("expected {expected}"));
        }
        if !notes.part_of.iter().all(Sharding::is_valid) {
            let expected = r#"`part_of` to be like [{"seeds":[0,20],"shards":4}]"#;
            return Err(format!("expected {expected}"));
        }
        Ok(Row { result, notes })
    }
}

/// Reads one row per line, and stops at the first line that is none.
pub fn read_rows(mut input: impl BufRead) -> Outcome<Vec<Row>> {
    let mut rows = Vec::new();
    loop {
        let mut line = String::new();
        let row = match input.by_ref().take(MAX_LINE_BYTES).read_line(&mut line) {
            Ok(0) => return Ok(rows),
            Ok(bytes) if bytes as u64 == MAX_LINE_BYTES => {
                Err("too long for a sweep result".into())
            }
            Ok(_) => Row::parse(&line),
            Err(error) => Err(error.to_string()),
        };
        rows.push(row.map_err(|error| format!("line {}: {error}", rows.len() + 1))?);
    }
}
