//! Runs of a study that are executed elsewhere, such as in a Web Worker.
//!
//! The runs of a study are numbered seed by seed, and within a seed cell by cell. A batch is a range
//! of these numbers. Batches are added in order, so a study goes through the same states as with
//! [`Sweep::step`], and either way of running can take over from the other.

use std::ops::Range;

use dynamo_core::collections::Map;
use dynamo_sim::randomness::Seed;
use serde::{Deserialize, Serialize};

use super::{Sweep, add_to_groups, blank_groups, scope};
use crate::measure::{Scope, measure_within};
use crate::result::CellResult;

/// Consecutive runs of a study, with everything that is needed to execute them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    from: u64,
    to: u64,
    /// The cells of the first runs, in order, with the seeds that each has in this batch.
    cells: Vec<CellResult>,
    scopes: Vec<Scope>,
    /// The results of each cell's groups of clients.
    groups: Vec<Vec<CellResult>>,
}

impl Batch {
    /// Executes the runs. None if a script is invalid, which those of a [`Sweep`] never are.
    pub fn run(mut self) -> Option<Batch> {
        for (cell, result) in self.cells.iter_mut().enumerate() {
            let mut script = result.script(0).ok()?;
            let (from, to) = result.seeds.pop()?;
            let mut groups = blank_groups(&self.scopes, cell);
            for seed in from..to {
                script.setup.seed = Seed(seed);
                let (samples, by_group) = measure_within(&script, scope(&self.scopes, cell));
                result.add_run(seed, &samples);
                add_to_groups(&mut groups, seed, &by_group);
            }
            self.groups.push(groups);
        }
        Some(self)
    }
}

impl Sweep {
    /// How many runs are finished, which is also the number of the next one.
    pub fn runs(&self) -> u64 {
        self.seed * self.results.len() as u64 + self.cell as u64
    }

    /// The runs with these numbers.
    pub fn batch(&self, runs: Range<u64>) -> Batch {
        let count = self.results.len() as u64;
        let cells = runs.clone().take(self.results.len()).map(|first| {
            let CellResult { run, .. } = &self.results[(first % count) as usize];
            let seed = first / count;
            let seeds = Vec::from([(seed, seed + (runs.end - first).div_ceil(count))]);
            CellResult { cell: Vec::new(), run: run.clone(), seeds, measures: Map::new() }
        });
        let cell_scope = |run| scope(&self.scopes, (run % count) as usize);
        let scopes = runs.clone().take(self.scopes.len()).map(cell_scope).collect();
        Batch { from: runs.start, to: runs.end, cells: cells.collect(), scopes, groups: Vec::new() }
    }

    /// Adds the executed batches that are next in order, and leaves later ones in `finished`.
    pub fn add(&mut self, finished: &mut Vec<Batch>) {
        let count = self.results.len() as u64;
        while let Some(next) = finished.iter().position(|batch| batch.from == self.runs()) {
            let Batch { from, to, cells, groups, .. } = finished.swap_remove(next);
            for ((run, result), groups) in (from..).zip(&cells).zip(&groups) {
                let cell = (run % count) as usize;
                // This cannot fail: no run from `from` on has been added.
                let _ = self.results[cell].add(result);
                for (sum, group) in self.groups[cell].iter_mut().zip(groups) {
                    let _ = sum.add(group);
                }
            }
            (self.seed, self.cell, self.play) = (to / count, (to % count) as usize, None);
        }
    }
}
