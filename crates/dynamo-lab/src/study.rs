//! An experiment in slices: the caller shows what is known so far, stops and goes on.

mod batch;

use dynamo_sim::randomness::Seed;
use dynamo_sim::world::{Progress, World};

use crate::experiment::Experiment;
use crate::measure::{GroupSamples, Meter, Scope};
use crate::result::{CellResult, none_played};

pub use batch::Batch;

/// What it costs to begin a run, in events, so that slices of tiny runs are not too long.
const BEGINNING: u32 = 100;

/// Runs of every cell, seed after seed, so that all curves grow alike.
#[derive(Clone, Debug)]
pub struct Sweep {
    experiment: Experiment,
    results: Vec<CellResult>,
    /// One for each cell, or none if all requests count.
    scopes: Vec<Scope>,
    /// The results of each cell's groups of clients.
    groups: Vec<Vec<CellResult>>,
    seed: u64,
    cell: usize,
    play: Option<Box<Play>>,
}

#[derive(Clone, Debug)]
struct Play {
    world: World,
    meter: Meter,
}

impl Sweep {
    /// Nothing was played yet. The first seed is 0.
    pub fn new(experiment: Experiment) -> Self {
        Sweep::within(experiment, Vec::new(), 0)
    }

    pub(crate) fn within(experiment: Experiment, scopes: Vec<Scope>, seed: u64) -> Self {
        let results = none_played(&experiment);
        let groups = (0..results.len()).map(|cell| blank_groups(&scopes, cell)).collect();
        Sweep { experiment, results, scopes, groups, seed, cell: 0, play: None }
    }

    /// The results of a cell for each group of its scope.
    pub(crate) fn groups(&self, cell: usize) -> &[CellResult] {
        &self.groups[cell]
    }

    /// What is known so far.
    pub fn results(&self) -> &[CellResult] {
        &self.results
    }

    /// How many seeds every cell has played.
    pub fn seeds(&self) -> u64 {
        self.seed
    }

    /// Goes on for about so many events, but not beyond this seed. Slices of any size show the same.
    pub fn step(&mut self, events: u32, to: u64) {
        let mut left = events;
        while left > 0 && self.seed < to {
            let (seed, cell) = (self.seed, &self.experiment.cells[self.cell]);
            let play = self.play.get_or_insert_with(|| {
                left = left.saturating_sub(BEGINNING);
                let mut script = cell.script.clone();
                script.setup.seed = Seed(seed);
                let mut meter = Meter::within(&script, scope(&self.scopes, self.cell));
                Box::new(Play { world: World::new(&script, &mut meter), meter })
            });
            while left > 0 {
                left -= 1;
                if play.world.step(play.meter.limit(), &mut play.meter) != Progress::Stepped {
                    let play = self.play.take().map(|play| play.meter.finish_groups(&play.world));
                    let (samples, by_group) = play.unwrap_or_default();
                    self.results[self.cell].add_run(seed, &samples);
                    add_to_groups(&mut self.groups[self.cell], seed, &by_group);
                    self.cell += 1;
                    if self.cell == self.experiment.cells.len() {
                        (self.cell, self.seed) = (0, seed + 1);
                    }
                    break;
                }
            }
        }
    }
}

fn scope(scopes: &[Scope], cell: usize) -> Scope {
    scopes.get(cell).cloned().unwrap_or_default()
}

fn blank_groups(scopes: &[Scope], cell: usize) -> Vec<CellResult> {
    vec![CellResult::default(); scopes.get(cell).map_or(0, |scope| scope.groups.len())]
}

fn add_to_groups(groups: &mut [CellResult], seed: u64, by_group: &GroupSamples) {
    for (result, samples) in groups.iter_mut().zip(by_group) {
        result.add_run(seed, samples);
    }
}
