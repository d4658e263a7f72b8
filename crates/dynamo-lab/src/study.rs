//! An experiment in slices: the caller shows what is known so far, stops and goes on.

mod batch;

use dynamo_sim::randomness::Seed;
use dynamo_sim::world::{Progress, World};

use crate::experiment::Experiment;
use crate::measure::{Meter, Scope, Sides};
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
    /// Two for each scope.
    sides: Vec<CellResult>,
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
        let (results, sides) = (none_played(&experiment), blank_sides(&scopes));
        Sweep { experiment, results, scopes, sides, seed, cell: 0, play: None }
    }

    /// The results of a cell for the isolated clients and for the others, if any are isolated.
    pub(crate) fn sides(&self, cell: usize) -> &[CellResult] {
        let has_sides = scope(&self.scopes, cell).isolated != 0;
        self.sides.chunks(2).nth(cell).filter(|_| has_sides).unwrap_or_default()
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
                    let play = self.play.take().map(|play| play.meter.finish_sides(&play.world));
                    let (samples, sides) = play.unwrap_or_default();
                    self.results[self.cell].add_run(seed, &samples);
                    add_sides(&mut self.sides, self.cell, seed, &sides);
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
    scopes.get(cell).copied().unwrap_or_default()
}

fn blank_sides(scopes: &[Scope]) -> Vec<CellResult> {
    let (cell, run, seeds, measures) = Default::default();
    vec![CellResult { cell, run, seeds, measures }; 2 * scopes.len()]
}

fn add_sides(results: &mut [CellResult], cell: usize, seed: u64, sides: &Sides) {
    for (result, samples) in results.iter_mut().skip(2 * cell).zip(sides) {
        result.add_run(seed, samples);
    }
}
